/*
Copyright 2026 The Crossplane Authors.

Licensed under the Apache License, Version 2.0 (the "License");
you may not use this file except in compliance with the License.
You may obtain a copy of the License at

    http://www.apache.org/licenses/LICENSE-2.0

Unless required by applicable law or agreed to in writing, software
distributed under the License is distributed on an "AS IS" BASIS,
WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
See the License for the specific language governing permissions and
limitations under the License.
*/

package monitoring

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
)

// Each alert on deadlines selects the series that counts its kind of Subscription, and its kubectl
// command prints fields that such a Subscription has.
func TestDeadlineAlerts(t *testing.T) {
	past, soon := metav1.NewTime(time.Now().Add(-time.Hour)), metav1.NewTime(time.Now().Add(72*time.Hour))
	causes := map[string]func(*v1alpha1.Subscription){
		"ApiPlatformExpiryOverdue":         func(s *v1alpha1.Subscription) { s.Spec.ExpiresAt = &past },
		"ApiPlatformOverlapOverdue":        func(s *v1alpha1.Subscription) { s.Status.AtProvider.Retiring = &v1alpha1.Retiring{Until: past} },
		"ApiPlatformRotationOverdue":       func(s *v1alpha1.Subscription) { s.Status.AtProvider.NextRotationAt = &past },
		"ApiPlatformSubscriptionsExpiring": func(s *v1alpha1.Subscription) { s.Spec.ExpiresAt = &soon },
	}
	rules, _ := rules(t)
	for alert, cause := range causes {
		t.Run(alert, func(t *testing.T) {
			i := slices.IndexFunc(rules, func(r rule) bool { return r.Alert == alert })
			if i < 0 {
				t.Fatal("there is no such alert")
			}
			s := &v1alpha1.Subscription{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "shop"}}
			s.Status.AtProvider.Status = string(v1alpha1.SubscriptionActive)
			cause(s)
			if series := countedIn(t, s); len(series) != 1 || rules[i].Expr != "max("+series[0]+") > 0" {
				t.Errorf("the expression is %s, but the Subscription is counted in %v", rules[i].Expr, series)
			}

			object, err := runtime.DefaultUnstructuredConverter.ToUnstructured(s)
			if err != nil {
				t.Fatal(err)
			}
			command := regexp.MustCompile("`kubectl get gwsub [^`]+`").FindString(rules[i].Annotations["description"])
			paths := regexp.MustCompile(`[=:]\.([\w.]+)`).FindAllStringSubmatch(command, -1)
			if len(paths) == 0 {
				t.Error("the description has no command that lists the Subscriptions")
			}
			for _, path := range paths {
				if value, _, _ := unstructured.NestedString(object, strings.Split(path[1], ".")...); value == "" {
					t.Errorf("the Subscription has no field %s", path[1])
				}
			}
		})
	}
}

// countedIn returns the selectors of the series that count a Subscription.
func countedIn(t *testing.T, s *v1alpha1.Subscription) []string {
	t.Helper()
	m, r := metrics.New("test"), prometheus.NewPedanticRegistry()
	if err := m.Register(r, func() []connection.State { return nil }); err != nil {
		t.Fatal(err)
	}
	m.ExportDeadlines(slices.Values([]*v1alpha1.Subscription{s}), time.Now)
	families, err := r.Gather()
	if err != nil {
		t.Fatal(err)
	}
	var out []string
	for _, f := range families {
		for _, one := range f.GetMetric() {
			if strings.HasPrefix(f.GetName(), "apiplatform_subscriptions_") && one.GetGauge().GetValue() > 0 {
				label := one.GetLabel()[0]
				out = append(out, f.GetName()+"{"+label.GetName()+`="`+label.GetValue()+`"}`)
			}
		}
	}
	return out
}

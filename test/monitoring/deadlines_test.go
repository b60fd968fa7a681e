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

// deadlineCauses returns a resource for each alert on deadlines.
func deadlineCauses(past, soon metav1.Time) map[string]runtime.Object {
	name := metav1.ObjectMeta{Namespace: "team", Name: "shop"}
	subscription := func(cause func(*v1alpha1.Subscription)) runtime.Object {
		s := &v1alpha1.Subscription{ObjectMeta: name}
		s.Status.AtProvider.Status = string(v1alpha1.SubscriptionActive)
		cause(s)
		return s
	}
	key := func(cause func(*v1alpha1.ApiKey)) runtime.Object {
		k := &v1alpha1.ApiKey{ObjectMeta: name}
		k.Status.Deployed, k.Status.AtProvider.CreationStamp, k.Status.AtProvider.IssuedAt = true, new(metav1.MicroTime(past)), &past
		cause(k)
		return k
	}
	return map[string]runtime.Object{
		"ApiPlatformExpiryOverdue":         subscription(func(s *v1alpha1.Subscription) { s.Spec.ExpiresAt = &past }),
		"ApiPlatformOverlapOverdue":        subscription(func(s *v1alpha1.Subscription) { s.Status.AtProvider.Retiring = &v1alpha1.Retiring{Until: past} }),
		"ApiPlatformRotationOverdue":       subscription(func(s *v1alpha1.Subscription) { s.Status.AtProvider.NextRotationAt = &past }),
		"ApiPlatformSubscriptionsExpiring": subscription(func(s *v1alpha1.Subscription) { s.Spec.ExpiresAt = &soon }),
		"ApiPlatformKeyExpiryOverdue":      key(func(k *v1alpha1.ApiKey) { k.Spec.ForProvider.ExpiresAt, k.Status.AtProvider.ExpiresAt = &past, &soon }),
		"ApiPlatformKeyOverlapOverdue":     key(func(k *v1alpha1.ApiKey) { k.Status.AtProvider.Retiring = &v1alpha1.SecondAPIKey{Until: past} }),
		"ApiPlatformKeyRotationOverdue":    key(func(k *v1alpha1.ApiKey) { k.Status.AtProvider.NextRotationAt = &past }),
		"ApiPlatformKeysExpiring":          key(func(k *v1alpha1.ApiKey) { k.Status.AtProvider.ExpiresAt = &soon }),
	}
}

// Each alert on deadlines selects the series that counts its kind of resource, and its kubectl
// command prints fields that such a resource has.
func TestDeadlineAlerts(t *testing.T) {
	past, soon := metav1.NewTime(time.Now().Add(-time.Hour)), metav1.NewTime(time.Now().Add(72*time.Hour))
	rules, _ := rules(t)
	for alert, cause := range deadlineCauses(past, soon) {
		t.Run(alert, func(t *testing.T) {
			i := slices.IndexFunc(rules, func(r rule) bool { return r.Alert == alert })
			if i < 0 {
				t.Fatal("there is no such alert")
			}
			if series := countedIn(t, cause); len(series) != 1 || rules[i].Expr != "max("+series[0]+") > 0" {
				t.Errorf("the expression is %s, but the resource is counted in %v", rules[i].Expr, series)
			}
			object, err := runtime.DefaultUnstructuredConverter.ToUnstructured(cause)
			if err != nil {
				t.Fatal(err)
			}
			command := regexp.MustCompile("`kubectl get gw(sub|key) [^`]+`").FindString(rules[i].Annotations["description"])
			paths := regexp.MustCompile(`[=:]\.([\w.]+)`).FindAllStringSubmatch(command, -1)
			if len(paths) == 0 {
				t.Error("the description has no command that lists the resources")
			}
			for _, path := range paths {
				if value, _, _ := unstructured.NestedString(object, strings.Split(path[1], ".")...); value == "" {
					t.Errorf("the resource has no field %s", path[1])
				}
			}
		})
	}
}

// countedIn returns the selectors of the series that count a Subscription or an ApiKey.
func countedIn(t *testing.T, o runtime.Object) []string {
	t.Helper()
	m, r := metrics.New("test"), prometheus.NewPedanticRegistry()
	if err := m.Register(r, func() []connection.State { return nil }); err != nil {
		t.Fatal(err)
	}
	switch o := o.(type) {
	case *v1alpha1.Subscription:
		m.ExportDeadlines(slices.Values([]*v1alpha1.Subscription{o}), time.Now)
	case *v1alpha1.ApiKey:
		m.ExportKeyDeadlines(slices.Values([]*v1alpha1.ApiKey{o}), time.Now)
	}
	families, err := r.Gather()
	if err != nil {
		t.Fatal(err)
	}
	var out []string
	for _, f := range families {
		for _, one := range f.GetMetric() {
			if f.GetName() != "apiplatform_build_info" && one.GetGauge().GetValue() > 0 {
				label := one.GetLabel()[0]
				out = append(out, f.GetName()+"{"+label.GetName()+`="`+label.GetValue()+`"}`)
			}
		}
	}
	return out
}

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

package providerconfig

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/google/go-cmp/cmp"
	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/logtest"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func newReconciler(e *scenario.Env, log logging.Logger, m *metrics.Metrics) *reconciler {
	// The scenario's API server has no status subresource for provider configs.
	kube := interceptor.NewClient(e.Kube, interceptor.Funcs{SubResourceUpdate: func(ctx context.Context, c client.Client, _ string, o client.Object, _ ...client.SubResourceUpdateOption) error {
		return c.Update(ctx, o)
	}})
	return &reconciler{
		kind: v1alpha1.ClusterProviderConfigKind, new: func() config { return &v1alpha1.ClusterProviderConfig{} },
		client: kube, gateways: e.Pool, users: &scheduling.Users{}, writes: &scheduling.Writes{}, clock: e.Clock, poll: time.Minute,
		reporter: newReporter(log, e.Events, m),
	}
}

// exported returns the series of the conditions, each as its labels' values.
func exported(t *testing.T, m *metrics.Metrics) (series []string) {
	t.Helper()
	registry := prometheus.NewPedanticRegistry()
	framework.Must(t, registry.Register(m))
	families, err := registry.Gather()
	framework.Must(t, err)
	for _, f := range families {
		if f.GetName() != "apiplatform_gateway_condition" {
			continue
		}
		for _, one := range f.GetMetric() {
			var values []string
			for _, l := range one.GetLabel() {
				values = append(values, l.GetValue())
			}
			series = append(series, strings.Join(values, "/"))
		}
	}
	return series
}

// contract: A18
func TestReports(t *testing.T) {
	e, log, m := scenario.NewEnv(t, scenario.Options{}), &logtest.Log{}, metrics.New("test")
	r, name := newReconciler(e, log.Logger(), m), types.NamespacedName{Name: scenario.ConfigName}
	want := func(events int, lines ...string) {
		t.Helper()
		before := len(e.Events.All())
		for range 4 {
			e.Advance(2 * time.Minute)
			_, err := r.Reconcile(t.Context(), reconcile.Request{NamespacedName: name})
			framework.Must(t, err)
		}
		if diff := cmp.Diff(lines, log.Take("config", "condition", "status", "reason")); diff != "" {
			t.Errorf("the log: -want, +got:\n%s", diff)
		}
		if got := e.Events.All()[before:]; len(got) != events {
			t.Errorf("want %d events, got %v", events, got)
		}
	}
	const changed, still = "A provider config's condition has changed | ClusterProviderConfig/default | ", "A provider config still has a problem | ClusterProviderConfig/default | "
	want(1, changed+"Ready | True | Available")
	want(0)

	end := e.Gateway.Inject(emulator.Always(emulator.Match{}, emulator.Denied(http.StatusUnauthorized)))
	want(2, changed+"Ready | False | Unauthorized", changed+"Authenticated | False | Unauthorized")
	if got := e.Events.All()[2]; got.Type != "Warning" || got.Reason != "Unauthorized" || got.Message != "Authenticated is False: read the condition's message" {
		t.Errorf("the event is %+v", got)
	}
	if got := exported(t, m); len(got) != 5 || !slices.Contains(got, "ClusterProviderConfig/default//Unauthorized/False/Authenticated") {
		t.Errorf("the series are %q", got)
	}

	r = newReconciler(e, log.Logger(), m)
	want(0, still+"Ready | False | Unauthorized", still+"Authenticated | False | Unauthorized")
	end()
	want(2, changed+"Ready | True | Available", changed+"Authenticated | True | Accepted")

	pc := r.new()
	framework.Must(t, e.Kube.Get(t.Context(), name, pc))
	framework.Must(t, e.Kube.Delete(t.Context(), pc))
	want(0)
	if got := exported(t, m); len(got) > 0 {
		t.Errorf("the deleted provider config has the series %q", got)
	}
}

// The resources leave an outage to their provider config, also while its deletion waits for them.
//
// contract: A18
func TestReportsWhileADeletionWaits(t *testing.T) {
	e, log := scenario.NewEnv(t, scenario.Options{}), &logtest.Log{}
	r, ref := newReconciler(e, log.Logger(), metrics.New("test")), connection.Ref{Kind: v1alpha1.ClusterProviderConfigKind, Name: scenario.ConfigName}
	pc := &v1alpha1.ClusterProviderConfig{}
	want := func(text string) {
		t.Helper()
		framework.Must(t, e.Kube.Get(t.Context(), types.NamespacedName{Name: ref.Name}, pc))
		_, err := r.delete(t.Context(), ref, pc, 1)
		framework.Must(t, err)
		if got := log.String(); !strings.Contains(got, text) {
			t.Errorf("the log lacks %s:\n%s", text, got)
		}
	}
	e.Gateway.Inject(emulator.Always(emulator.Match{}, emulator.Denied(http.StatusUnauthorized)))
	framework.Must(t, r.probe(t.Context(), ref))
	want(`"reason":"Unauthorized"`)
	want(`"endpoint":"` + e.Gateway.URL())

	const login = "gateway-admin"
	framework.Must(t, e.Kube.Patch(t.Context(), pc, client.RawPatch(types.MergePatchType, []byte(`{"spec": {"credentials": {"source": "Basic",
		"basic": {"username": "admin", "passwordSecretRef": {"namespace": "system", "name": "`+login+`", "key": "password"}}}}}`))))
	want(login)
	for _, event := range e.Events.All() {
		if strings.Contains(event.Message, login) {
			t.Errorf("tenants may read the event %+v", event)
		}
	}
}

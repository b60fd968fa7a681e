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

package contract

import (
	"fmt"
	"net/http"
	"os"
	"slices"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/export"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// applyExport applies the output of export, and waits until all of its resources are ready.
func (w *world) applyExport(args ...string) (applied []resource.Managed) {
	w.t.Helper()
	r := clitest.Run[export.Command](w.t, clitest.Options{Cluster: client.NewNamespacedClient(w.kube, w.ns)}, append(args, "-n", w.ns, "--provider-config", "gateway")...)
	objects, err := yamlfile.Parse([]byte(r.Stdout))
	if r.Code != 0 || err != nil {
		w.t.Fatalf("export ended with %d (%v): %s", r.Code, err, r.Stderr)
	}
	for _, o := range objects {
		if err := w.kube.Apply(w.t.Context(), client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("kubectl")); err != nil {
			w.t.Fatalf("cannot apply %s %s: %v", o.GetKind(), o.GetName(), err)
		}
		typed, err := w.kube.Scheme().New(o.GroupVersionKind())
		mg, ok := typed.(resource.Managed)
		if !ok {
			w.t.Fatalf("%s is no managed resource: %v", o.GetKind(), err)
		}
		mg.SetNamespace(o.GetNamespace())
		mg.SetName(o.GetName())
		applied = append(applied, mg)
	}
	w.ready(applied...)
	return applied
}

// contract: E2
func TestExportAndTakeOver(t *testing.T) {
	inEither(t, func(t *testing.T, w *world) {
		requests, err := os.ReadFile("../../internal/cli/export/testdata/gateway.yaml")
		if err != nil {
			t.Fatal(err)
		}
		clitest.Fill(t, w.gw.Do, string(requests))
		w.gw.Do(http.MethodPost, "/certificates", map[string]string{"name": "Partner CA", "certificate": certtest.CA("partner")})
		framework.Edit(w.t, w.kube, &v1alpha1.ProviderConfig{ObjectMeta: w.named("gateway")}, func(c *v1alpha1.ProviderConfig) { c.Spec.Certificates = v1alpha1.CertificatesAllow })
		subscriptions := w.gw.Subscriptions()

		kinds := map[string]bool{}
		for _, mg := range w.applyExport() {
			kinds[fmt.Sprintf("%T", mg)] = true
			if mg.GetCondition(gatewayv1alpha1.TypeDrifted).Status != corev1.ConditionFalse {
				t.Errorf("%T %s: %s", mg, mg.GetName(), conditionsOf(mg))
			}
		}
		if len(kinds) != 10 || w.writes() > 0 {
			t.Fatalf("want ten kinds and no write, got %v and %d writes", kinds, w.writes())
		}

		w.applyExport("--manage")
		w.polled(subscriptions[0].ID, 2)
		var written []string
		for _, r := range w.gw.Requests(emulator.Match{Writes: true}) {
			written = append(written, r.Method+" "+r.ID)
		}
		slices.Sort(written)
		if diff := cmp.Diff([]string{"PUT Orders_V1", "PUT acme", "PUT chat", "PUT stock", "PUT tools"}, slices.Compact(written)); diff != "" {
			t.Errorf("writes (-want, +got):\n%s", diff)
		}
		if diff := cmp.Diff(subscriptions, w.gw.Subscriptions()); diff != "" {
			t.Errorf("subscriptions (-before, +after):\n%s", diff)
		}
	})
}

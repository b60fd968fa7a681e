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

package scheduling_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// These kinds have a BeforeRemoval.
//
// contract: A19
func TestFinalizerRemovalOutlastsLabels(t *testing.T) {
	t.Parallel()
	for _, g := range []grantor{tokenGrantor(), keyGrantor()} {
		t.Run(g.kind, func(t *testing.T) {
			w, labeled := newWorld(t, g), false
			// A tool sets a label in each reconcile, just before the provider patches the finalizers.
			w.Around = func(_ string, _ client.ObjectKey, reconcile func()) {
				labeled = false
				reconcile()
			}
			w.Intercept(interceptor.Funcs{Patch: func(ctx context.Context, kube client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
				if body, _ := p.Data(o); !labeled && strings.Contains(string(body), `"finalizers"`) {
					labeled = true
					w.patch(w.resource(), fmt.Sprintf(`{metadata: {labels: {seen: %q}}}`, o.GetResourceVersion()))
				}
				return kube.Patch(ctx, o, p, opts...)
			}})
			framework.Must(t, w.Kube.Delete(t.Context(), w.resource()))
			if w.runPolls(); w.resource() != nil {
				t.Errorf("the labels keep the resource: %s", w.conditions())
			}
			w.wantPasses(false)
		})
	}
}

// No garbage collector runs here. So its finalizer stays, as it does while a consumer has one on the connection Secret.
func TestForegroundDeletion(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		of            grantor
		paused, waits bool
	}{
		"Token":              {of: tokenGrantor()},
		"Key":                {of: keyGrantor()},
		"Paused":             {of: tokenGrantor(), paused: true, waits: true},
		"NoConnectionSecret": {of: apiGrantor(), waits: true},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, tc.of)
			if tc.paused {
				w.change(`{metadata: {annotations: {crossplane.io/paused: "true"}}}`)
			}
			w.deleteWith(metav1.FinalizerDeleteDependents)
			w.wantPasses(tc.paused)
			if mg := w.resource(); (mg != nil) != tc.waits || tc.waits && !meta.FinalizerExists(mg, metav1.FinalizerDeleteDependents) {
				t.Errorf("want a wait for the garbage collector: %t, got %s", tc.waits, w.conditions())
			}
		})
	}
}

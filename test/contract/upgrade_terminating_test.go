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
	"net/http"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// upgradeTerminating takes over deletions that have begun. A rename finishes, an API whose deletion waited is
// soft-deleted, the manifest of a soft-deleted API brings it back, and no token or key ends.
func upgradeTerminating(t *testing.T, g emulator.Generation, dir string) {
	w, objects, recorded := resumeRecording(t, g, dir)
	defer w.empty()

	for _, o := range objects {
		if isNew(&o) {
			w.ready(w.asManaged(o))
		}
		if o.GetDeletionTimestamp() == nil {
			continue
		}
		framework.Gone(w.t, w.kube, patience, w.asManaged(o))
		i := slices.IndexFunc(objects, func(next unstructured.Unstructured) bool {
			return next.GetDeletionTimestamp() == nil && next.GetKind() == o.GetKind() && externalName(&next) == externalName(&o)
		})
		if i >= 0 {
			w.ready(w.asManaged(objects[i]))
			continue
		}
		_, doc := w.gw.Do(http.MethodGet, "/"+gateway.Kind(o.GetKind()).Path()+"/"+externalName(&o), nil)
		state, _, _ := unstructured.NestedString(doc, "spec", "deploymentState")
		mark, _, _ := unstructured.NestedString(doc, "metadata", "annotations", gatewayv1alpha1.AnnotationSoftDeleted)
		if state != "undeployed" || mark == "" {
			t.Errorf("%s %s is not soft-deleted: %v", o.GetKind(), o.GetName(), doc)
		}
	}
	// A renamed ApiKey rewrites its key's record, which another key holds meanwhile.
	had, now := recorded.ids(), recordingOf(w.gw, nil)
	now.Keys = slices.DeleteFunc(now.Keys, func(k recordedKey) bool { return k.isHolder() && !had[k.Name] })
	for _, r := range w.gw.Requests(emulator.Match{Method: http.MethodDelete}) {
		if r.Kind != emulator.APIKeys || had[r.ID] {
			t.Errorf("DELETE of %s %q at the gateway", r.Kind, r.ID)
		}
	}
	if diff := cmp.Diff(had, now.ids(), cmpopts.EquateEmpty()); diff != "" {
		t.Errorf("the gateway has other objects: -before, +after:\n%s", diff)
	}
	for id, token := range recorded.Tokens {
		if s, _ := w.gw.Subscription(id); s.Status != "ACTIVE" || !w.gw.HoldsToken(id, token) {
			t.Errorf("subscription %q is %s, or has another token", id, s.Status)
		}
	}
	for name, value := range recorded.KeyValues {
		if _, ok := w.gw.APIKeyWithValue(value); !ok {
			t.Errorf("key %q has another value", name)
		}
	}
}

// isNew reports whether no provider has seen a managed resource yet.
func isNew(o *unstructured.Unstructured) bool {
	conditions, _, _ := unstructured.NestedSlice(o.Object, "status", "conditions")
	return isManaged(o) && len(conditions) == 0
}

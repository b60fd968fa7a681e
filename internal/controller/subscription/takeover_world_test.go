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

package subscription

import (
	"net/http"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func (w *world) exclusive() {
	w.t.Helper()
	w.config(func(c *configv1alpha1.ClusterProviderConfig) { c.Spec.Ownership = configv1alpha1.OwnershipExclusive })
}

func (w *world) shared() {
	w.t.Helper()
	w.config(func(c *configv1alpha1.ClusterProviderConfig) { c.Spec.Ownership = configv1alpha1.OwnershipShared })
}

// lose Subscriptions with their cluster: no finalizer runs. It returns their manifests.
func (w *world) lose(names ...string) (manifests []*v1alpha1.Subscription) {
	w.t.Helper()
	for _, name := range names {
		was := w.stored(name)
		w.edit(name, func(cr *v1alpha1.Subscription) { cr.Finalizers = nil })
		w.remove(name)
		cr := &v1alpha1.Subscription{Spec: was.Spec, ObjectMeta: metav1.ObjectMeta{
			Namespace: was.Namespace, Name: was.Name, UID: types.UID("new-" + string(was.UID)), Generation: 1,
		}}
		if request := was.Annotations[v1alpha1.AnnotationRotateToken]; request != "" {
			annotated(v1alpha1.AnnotationRotateToken, request)(cr)
		}
		manifests = append(manifests, cr)
	}
	w.restart()
	return manifests
}

// Values of withSecret.
const gitAlone, gitAndSecret = false, true

// rebuild loses Subscription s, and applies its manifest again.
func (w *world) rebuild(withSecret bool, changes ...change) {
	w.t.Helper()
	cr := w.lose("s")[0]
	for _, name := range []string{"tok", "conn"} {
		if s := w.secret(name); s != nil {
			w.deleteSecret(name)
			if s.UID, s.ResourceVersion, s.OwnerReferences = "", "", nil; withSecret || name == "tok" {
				w.add(s)
			}
		}
	}
	for _, change := range changes {
		change(cr)
	}
	w.add(cr)
}

// wantCalls checks which tokens pass the router, once the router has every write.
func (w *world) wantCalls(pass bool, tokens ...string) {
	w.t.Helper()
	w.wait(routerWait)
	w.wantWorking(pass, tokens...)
}

// wantUnchanged runs a function that must leave the gateway's subscriptions as they are.
func (w *world) wantUnchanged(run func()) {
	w.t.Helper()
	before := w.Subscriptions()
	run()
	if after := w.Subscriptions(); !slices.EqualFunc(before, after, func(a, b emulator.Subscription) bool { return a.ID == b.ID && a.UpdatedAt.Equal(b.UpdatedAt) }) {
		w.t.Errorf("the gateway had %+v, and has %+v", before, after)
	}
}

// twin makes a subscription of application app by hand, a moment after the last one.
func (w *world) twin(token string, more ...string) string {
	w.t.Helper()
	w.wait(time.Second)
	fields := map[string]any{"apiId": "books", "applicationId": "app", "subscriptionToken": token}
	for pair := range slices.Chunk(more, 2) {
		fields[pair[0]] = pair[1]
	}
	return w.byHand(fields)
}

func (w *world) posts() int { return w.count(http.MethodPost) }

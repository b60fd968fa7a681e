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
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// rename replaces Subscription s by Subscription renamed, as a GitOps tool does that applies and then
// prunes. The garbage collector is as fast as it can be.
func (w *world) rename(changes ...change) {
	w.t.Helper()
	old := w.stored("s")
	w.add(subscription("renamed", append([]change{func(cr *v1alpha1.Subscription) { cr.Spec = *old.Spec.DeepCopy() }}, changes...)...))
	w.remove("s")
	w.awaitGone("s")
	if metav1.IsControlledBy(w.secret("conn"), old) {
		w.deleteSecret("conn")
	}
}

// contract: A14
func TestARenamedSubscriptionKeepsItsGeneratedToken(t *testing.T) {
	for gname, g := range sorted(generations()) {
		for name, c := range sorted(map[string]change{
			"Deleted":  adopt(v1alpha1.SubscriptionAdoptNever),
			"Orphaned": policies(xpv2.ManagementActionObserve, xpv2.ManagementActionCreate, xpv2.ManagementActionUpdate),
		}) {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w, token := settled(t, g, generated, c)
				w.rename()
				wantApplied(t, w.settle("renamed"))
				if w.only(); w.published() != token {
					t.Error("the Secret has another token")
				}
				w.wantCalls(true, token)

				w.edit("renamed", status(v1alpha1.SubscriptionRevoked))
				w.settle("renamed")
				w.wantCalls(false, token)
			})
		}
	}
}

// contract: A14
func TestAnotherSubscriptionDoesNotInheritAToken(t *testing.T) {
	for name, tc := range sorted(map[string]struct{ old, renamed change }{
		"Application": {generated, application("other")},
		"API":         {generated, api("films")},
		"Revoked":     {status(v1alpha1.SubscriptionRevoked), status(v1alpha1.SubscriptionActive)},
	}) {
		t.Run(name, func(t *testing.T) {
			w, token := settled(t, emulator.Legacy, generated, tc.old)
			w.addAPI("films")
			w.rename(tc.renamed)
			if w.settle("renamed"); w.published() == token {
				t.Error("the Secret has the old token")
			}
			w.wantCalls(false, token)
		})
	}
}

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

package gateway

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// A revert or a renewal lets a Subscription's token pass again, or says that the token is lost. Neither ends a
// revocation that the provider has found at the gateway.
//
// contract: S19, S27, S30, A14
func TestSubscriptionReverts(t *testing.T) {
	o := optionsFromEnvironment(t)
	generations := nightly.AllOr(map[string]emulator.Generation{"Legacy": emulator.Legacy, "InPlace": emulator.InPlace}, "Legacy")
	if o.Gateway.URL != "" {
		generations = map[string]emulator.Generation{"Real": o.Generation}
	}
	for name, generation := range generations {
		t.Run(name, func(t *testing.T) {
			o.Generation = generation
			w := emptyWorld(t, o)
			w.configure(w.Gateway.URL)
			w.playSideBySide(map[string]func(*world){
				"SuspendedImport":   (*world).revertSuspensionOfImport,
				"FoundRevoked":      (*world).revertBesideFoundRevocation,
				"RenamedAndRenewed": (*world).renameAndRenew,
				"PrunedImport":      (*world).revertPruneOfImport,
			})
		})
	}
}

func (w *world) revertSuspensionOfImport() {
	c, token := w.newImport(w.addAPIByHand(life.Subscriptions))
	w.apply(c.manifest())
	w.awaitStatus(c.parent, token, http.StatusOK)
	w.suspendAndRevert(c, token)
	w.wantStatus("the token after the revert", c.parent, token, http.StatusOK)
}

func (w *world) revertBesideFoundRevocation() {
	c, token := w.newImport(w.addAPIByHand(life.Subscriptions))
	w.awaitStatus(c.parent, token, http.StatusOK)
	_, err := w.client.UpdateSubscription(w.ctx, meta.GetExternalName(c.manifest()), gateway.SubscriptionUpdate{Status: gateway.SubscriptionRevoked})
	framework.Must(w.t, err)
	stop := w.keepStatus("the revoked token", c.parent, token, http.StatusForbidden)
	w.apply(c.manifest())
	w.suspendAndRevert(c, token)
	c.own = token
	w.resumeOnlyOnRequest(c, stop)
}

// suspendAndRevert adds the line status: INACTIVE, and removes it once the router refuses the token.
func (w *world) suspendAndRevert(c *consumer, token string) {
	w.setSuspended(c, true)
	w.awaitDone(c.manifest())
	w.awaitStatus(c.parent, token, http.StatusForbidden)
	w.editSubscription(c, func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.Status = nil })
	w.awaitDone(c.manifest())
}

func (w *world) renameAndRenew() {
	old := w.newPlain(w.addAPIByHand(life.Subscriptions))
	token, id := w.admit(old), meta.GetExternalName(w.get(old))
	w.editSubscription(old, func(cr *v1alpha1.Subscription) { cr.Spec.ExpiresAt = new(metav1.NewTime(time.Now().Add(-time.Hour))) })
	w.awaitStatus(old.parent, token, http.StatusForbidden)

	next := w.renamed(old)
	next.adjust = func(o resource.ModernManaged) {
		meta.SetExternalName(o, id)
		if cr, ok := o.(*v1alpha1.Subscription); ok {
			cr.Spec.ExpiresAt = new(metav1.NewTime(time.Now().AddDate(1, 0, 0)))
		}
	}
	w.applyThenPrune(old.manifest(), next.manifest())
	w.wantStatus("the renewed token", next.parent, token, http.StatusOK)
}

func (w *world) revertPruneOfImport() {
	c, token := w.newImport(w.addAPIByHand(life.Subscriptions))
	w.apply(c.manifest())
	w.awaitStatus(c.parent, token, http.StatusOK)
	framework.Delete(w.t, w.kube, c.manifest())
	w.awaitGone(c.manifest())
	w.deleteSecretOf(c)

	w.admit(c)
	w.wantStatus("the pruned token", c.parent, token, http.StatusForbidden)
	w.await(func() error {
		all := &corev1.EventList{}
		framework.Must(w.t, w.kube.List(w.ctx, all, client.InNamespace(namespace), client.MatchingFields{"involvedObject.name": c.name}))
		if !slices.ContainsFunc(all.Items, func(e corev1.Event) bool {
			return e.Type == corev1.EventTypeWarning && e.Reason == "TokenLost" && strings.Contains(e.Message, meta.GetExternalName(c.manifest()))
		}) {
			return fmt.Errorf("%s has no Warning TokenLost", c.name)
		}
		return nil
	})
}

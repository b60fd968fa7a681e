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
	"net/http"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configs "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// A cluster that is rebuilt from Git lacks the revocations that were made with kubectl.
func TestRevocationSurvivesRebuild(t *testing.T) {
	nightly.Only(t, "TestDefaults, which renames a revoked Subscription")
	w, o := legacyWorld(t)
	for _, ownership := range []configs.OwnershipPolicy{configs.OwnershipShared, configs.OwnershipExclusive} {
		p := w.addAPIByHand(life.Subscriptions)
		revoked, active := w.newOwn(p), w.newOwn(p)
		w.admit(active)
		// The revocation must not pass to another API's subscription with the same token.
		sharing := w.newPlain(w.addAPIByHand(life.Subscriptions))
		sharing.spec.OwnSecret = revoked.spec.OwnSecret
		w.admit(sharing)
		stopSharing := w.keepStatus("the token at another API", sharing.parent, revoked.own, http.StatusOK)
		stopRevoked, stopActive := w.admitAndRevoke(revoked), w.keepStatus("the active token", p, active.own, http.StatusOK)
		found := &v1alpha1.Subscription{}
		w.read(revoked.name, found)
		id := found.Status.AtProvider.ID
		framework.Must(t, w.RestartProvider(w.ctx, o, func() {
			framework.Edit(t, w.kube, &configs.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: "default"}}, func(c *configs.ClusterProviderConfig) {
				c.Spec.Ownership = ownership
			})
			for _, c := range []*consumer{revoked, active, sharing} {
				w.editSubscription(c, func(cr *v1alpha1.Subscription) { cr.Finalizers = nil })
				framework.Delete(t, w.kube, c.manifest())
				w.deleteSecretOf(c)
				framework.Create(t, w.kube, c.manifest())
			}
		}))
		w.awaitDone(active.manifest())
		if ownership == configs.OwnershipExclusive {
			// A takeover needs proof, and a legacy gateway does not show which of an API's subscriptions has the token.
			w.awaitAdvice(revoked, "set the annotation crossplane.io/external-name")
			w.editSubscription(revoked, func(cr *v1alpha1.Subscription) { meta.SetExternalName(cr, id) })
		}
		w.awaitDone(sharing.manifest())
		stopSharing()
		w.resumeOnlyOnRequest(revoked, stopRevoked)
		stopActive()
	}
}

func (w *world) renameRevoked() {
	old := w.newOwn(w.addAPIByHand(life.Subscriptions))
	stop := w.admitAndRevoke(old)
	next := w.renamed(old)
	w.applyThenPrune(old.manifest(), next.manifest())
	w.resumeOnlyOnRequest(next, stop)
}

// admitAndRevoke makes the manual's emergency revocation, and expects a refusal of each call until stop is called.
func (w *world) admitAndRevoke(c *consumer) (stop func()) {
	w.admit(c)
	patch := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"forProvider":{"status":"REVOKED"}}}`))
	framework.Must(w.t, w.kube.Patch(w.ctx, c.manifest(), patch, client.FieldOwner("emergency")))
	return w.keepStatus("the revoked token", c.parent, c.own, http.StatusForbidden)
}

// resumeOnlyOnRequest judges the new resource of a revoked token, whose manifest has no status.
func (w *world) resumeOnlyOnRequest(c *consumer, stop func()) {
	w.t.Helper()
	cr := &v1alpha1.Subscription{ObjectMeta: metav1.ObjectMeta{Name: c.name}}
	w.awaitDone(cr)
	stop()
	if said := cr.GetCondition(v1alpha1.TypeApplied).Message; !strings.Contains(said, string(v1alpha1.SubscriptionActive)) {
		w.t.Errorf("Applied does not say how to resume the subscription: %q", said)
	}
	w.resume(c)
	w.awaitStatus(c.parent, c.own, http.StatusOK)
}

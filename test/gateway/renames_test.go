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
	"strconv"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configs "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/xds"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// Under Exclusive, a new Subscription may take over a subscription of its application. A renamed one must not.
//
// contract: A14, S45
func TestExclusiveRenameKeepsTheToken(t *testing.T) {
	nightly.Only(t, "TestExclusiveRenameBesideUnowned, which needs no process")
	w, _ := legacyWorld(t)
	framework.Edit(t, w.kube, &configs.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: "default"}}, func(c *configs.ClusterProviderConfig) {
		c.Spec.Ownership = configs.OwnershipExclusive
	})
	old := w.newPlain(w.addAPIByHand(life.Subscriptions))
	value := w.admit(old)
	unowned, _ := w.addByHand(old.parent, old.spec.Application, "")
	stop := w.keepStatus("the unowned subscription", old.parent, unowned, http.StatusOK)

	next := w.renamed(old)
	w.applyThenPrune(old.manifest(), next.manifest())
	stop()
	if w.published(next) != value {
		t.Error("the connection Secret lacks its former token")
	}
	w.wantStatus("the customer", next.parent, value, http.StatusOK)
}

func (w *world) renameExportedAPI(k life.Kind) {
	p := w.addAPIByHand(k)
	exported := func(name string) v1alpha1.Managed {
		api := p.manifest()
		api.SetName(name)
		meta.SetExternalName(api, p.Handle)
		return api
	}
	old, name := exported(p.Handle), w.newName(w.prefix)
	w.apply(old)
	value, _ := w.addByHand(p, "by-hand", "")
	stop := w.keepStatus("the customer", p, value, http.StatusOK)
	w.applyThenPrune(old, exported(name))

	// The new resource manages the API.
	before := exported(name)
	p.revision++
	framework.Must(w.t, w.kube.Patch(w.ctx, exported(name), client.MergeFrom(before)))
	w.awaitDone(exported(name))
	stop()
	for _, r := range w.routers() {
		if got := w.call(r, p.call(0, value)).UpstreamHeader.Get(revisionHeader); r.config != nil && got != strconv.Itoa(p.revision) {
			w.t.Errorf("the backend gets the revision %q, want %d", got, p.revision)
		}
	}
}

// renameExportedPlans renames a plan that has a subscriber, and a plan that gets one afterwards.
func (w *world) renameExportedPlans() {
	const limit = 100000
	p := w.addAPIByHand(life.Subscriptions)
	for _, inUse := range []bool{true, false} {
		plan, err := w.client.CreateSubscriptionPlan(w.ctx, gateway.SubscriptionPlanWrite{PlanName: w.newName(w.prefix), ThrottleLimitCount: new(int64(limit)), ThrottleLimitUnit: string(v1alpha1.ThrottleLimitUnitMonth)})
		framework.Must(w.t, err)
		exported := func() *v1alpha1.SubscriptionPlan {
			o := &v1alpha1.SubscriptionPlan{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: w.newName(w.prefix)}}
			o.Spec.ForProvider = v1alpha1.SubscriptionPlanParameters{PlanName: plan.PlanName, ThrottleLimitCount: new(int64(limit)), ThrottleLimitUnit: new(v1alpha1.ThrottleLimitUnitMonth)}
			meta.SetExternalName(o, plan.ID)
			return o
		}
		old := exported()
		w.apply(old)
		if !inUse {
			w.applyThenPrune(old, exported())
		}
		value, _ := w.addByHand(p, plan.PlanName, plan.ID)
		stop := w.keepStatus("the subscriber", p, value, http.StatusOK)
		if inUse {
			w.applyThenPrune(old, exported())
		}
		stop()
		for _, r := range w.routers() {
			if snapshots, isReal := r.config.(*xds.Snapshots); isReal && snapshots.LimitOf(value) != limit {
				w.t.Errorf("the router gives the subscriber the limit %d, want %d", snapshots.LimitOf(value), limit)
			}
		}
	}
}

func (w *world) renameImport(k life.Kind) {
	c, value := w.newImport(w.addAPIByHand(k))
	w.apply(c.manifest())
	w.renameTwice(c, value)
}

func (w *world) renameGenerated(k life.Kind) {
	c := w.newPlain(w.addAPIByHand(k))
	value, externalName := w.admit(c), meta.GetExternalName(w.get(c))
	c.adjust = func(o resource.ModernManaged) { meta.SetExternalName(o, externalName) }
	w.renameTwice(c, value)
}

// renameByFormerID renames a Subscription whose manifest has the ID from before a rotation.
func (w *world) renameByFormerID() {
	c := w.newPlain(w.addAPIByHand(life.Subscriptions))
	first, formerID := w.admit(c), meta.GetExternalName(w.get(c))
	w.rotate(c)
	w.wantRotated(c, first)
	value := w.published(c)
	stop := w.keepStatus("the customer", c.parent, value, http.StatusOK)

	next := w.renamed(c)
	next.adjust = func(o resource.ModernManaged) { meta.SetExternalName(o, formerID) }
	next.secret = next.name + "-connection"
	framework.Create(w.t, w.kube, next.manifest())
	w.awaitAdvice(next, "delete it if you have renamed it")
	w.delete(c)
	w.awaitGone(c.manifest())
	w.await(func() error {
		if w.published(next) != value {
			return fmt.Errorf("the new connection Secret lacks the token: %s", conditionsOf(w.get(next)))
		}
		return nil
	})
	stop()
}

// renameTwice expects that no call fails, and that the deletion of the last resource ends the credential.
func (w *world) renameTwice(c *consumer, value string) {
	stop := w.keepStatus("the customer", c.parent, value, http.StatusOK)
	published, externalName := w.published(c), meta.GetExternalName(w.get(c))
	for range 2 {
		old := c
		c = w.renamed(old)
		w.applyThenPrune(old.manifest(), c.manifest())
	}
	stop()
	// A deletion and a create can fall between two polls of the router, and so refuse no call in this run.
	if got := meta.GetExternalName(w.get(c)); got != externalName {
		w.t.Errorf("the external name is %s, want %s: the credential was deleted and created again", got, externalName)
	}
	w.await(func() error {
		if w.published(c) != published {
			return fmt.Errorf("the connection Secret lacks its former value: %s", conditionsOf(w.get(c)))
		}
		return nil
	})
	w.delete(c)
	w.awaitGone(c.manifest())
	w.wantStatus("the deleted credential", c.parent, value, c.parent.refusal())
}

func (w *world) renameSecret(k life.Kind) {
	c := w.newPlain(w.addAPIByHand(k))
	value := w.admit(c)
	stop := w.keepStatus("the customer", c.parent, value, http.StatusOK)
	c.secret = w.newName(w.prefix)
	w.editConsumer(c, func(o resource.ModernManaged) {
		o.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: c.secret})
	})
	w.await(func() error {
		if w.published(c) == "" {
			return fmt.Errorf("the new Secret has no value: %s", conditionsOf(w.get(c)))
		}
		return nil
	})
	if w.published(c) != value {
		w.t.Fatal("the new Secret has another value")
	}
	w.awaitDone(c.manifest())
	stop()
	framework.Must(w.t, w.unsettled(c))
}

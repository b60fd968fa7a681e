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

package life

import (
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscriptionplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// An estate is a gateway with two customers from before the provider, and the manifests that import them.
type estate struct {
	*scenario.Manager

	t    *testing.T
	plan *v1alpha1.SubscriptionPlan
	// supplied names its plan by reference, and has its token in a Secret. unknown names no plan, so the provider
	// copies the plan's ID into its spec.
	supplied, unknown *v1alpha1.Subscription
}

const suppliedToken, unknownToken = "the-token-that-was-supplied", "the-token-that-only-the-customer-has"

func newEstate(t *testing.T, g emulator.Options) *estate {
	t.Helper()
	o := scenario.Options{Clock: scenario.NewClock(), Gateway: g}
	e := &estate{t: t, Manager: scenario.NewManager(t, o, scenario.Scheduled(subscriptionplan.Kind), scenario.Scheduled(subscription.Kind))}
	e.Gateway.AddAPI("books")
	gold, _ := e.Gateway.AddPlan("Gold")
	e.plan = &v1alpha1.SubscriptionPlan{}
	e.plan.Spec.ForProvider.PlanName = gold.PlanName
	imports(e.plan, "gold", gold.ID)

	customer := func(name, token string) *v1alpha1.Subscription {
		s, _ := e.Gateway.AddSubscription(emulator.Subscription{APIHandle: "books", ApplicationID: name, SubscriptionPlanID: gold.ID}, token)
		cr := asSubscription(Subscriptions.Manifest(Spec{Parent: "books", Application: name}))
		cr.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: name})
		imports(cr, name, s.ID)
		return cr
	}
	e.supplied, e.unknown = customer("supplied", suppliedToken), customer("unknown", unknownToken)
	e.supplied.Spec.ForProvider.SubscriptionPlanIDRef = &v1alpha1.Reference{Name: e.plan.Name}
	e.supplied.Spec.ForProvider.SubscriptionTokenSecretRef = &v1alpha1.TokenSecretReference{Name: ownSecret}
	e.Add(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: ownSecret}, Data: map[string][]byte{v1alpha1.DefaultTokenKey: []byte(suppliedToken)}})
	for _, manifest := range e.manifests() {
		e.Add(clone(manifest))
	}
	e.sync()
	return e
}

func imports(o object, name, id string) {
	o.SetNamespace(team)
	o.SetName(name)
	o.SetManagementPolicies(manageAll)
	meta.SetExternalName(o, id)
}

func (e *estate) manifests() []object { return []object{e.plan, e.supplied, e.unknown} }

func (e *estate) live(manifest object) object {
	e.t.Helper()
	o := clone(manifest)
	framework.Must(e.t, e.Kube.Get(e.t.Context(), client.ObjectKeyFromObject(o), o))
	return o
}

// sync sets the external-names of the manifests again. That must write nothing, and the provider must leave them.
func (e *estate) sync() {
	e.t.Helper()
	e.Settle()
	writes := e.GatewayWrites()
	for _, manifest := range e.manifests() {
		o := e.live(manifest)
		meta.SetExternalName(o, meta.GetExternalName(manifest))
		framework.Must(e.t, e.Kube.Update(e.t.Context(), o))
	}
	if e.Settle(); e.GatewayWrites() != writes {
		e.t.Errorf("the unchanged manifests have caused %d writes", e.GatewayWrites()-writes)
	}
	e.wantReadyAsInGit()
}

func (e *estate) wantReadyAsInGit() {
	e.t.Helper()
	for _, manifest := range e.manifests() {
		if o := e.live(manifest); !isReady(o) || !isInSync(o) || meta.GetExternalName(o) != meta.GetExternalName(manifest) {
			e.t.Fatalf("%s is not Ready under the external-name of its manifest: %v, %+v", o.GetName(), o.GetAnnotations(), o.GetCondition(v1alpha1.TypeApplied))
		}
	}
}

func (e *estate) loseData() {
	e.Gateway.Clear()
	e.Gateway.AddAPI("books")
	e.Settle()
}

func (e *estate) wantCall(pass bool, token string) {
	e.t.Helper()
	if e.Gateway.LetThrough("books", token) != pass {
		e.t.Errorf("a call with %q passes: %t", token, !pass)
	}
}

// contract: P1, S27, S39
func TestImportsSurviveDataLoss(t *testing.T) {
	for name, g := range map[string]emulator.Options{
		"UpgradeFrom110": {Generation: emulator.Legacy, Version: emulator.Version110},
		"InPlace":        {Generation: emulator.InPlace},
	} {
		t.Run(name, func(t *testing.T) {
			e := newEstate(t, g)
			if g.Version == emulator.Version110 {
				e.Gateway.SetVersion(emulator.Version120)
			}
			e.loseData()
			e.sync()
			e.wantCall(true, suppliedToken)
			generated := &corev1.Secret{}
			framework.Must(t, e.Kube.Get(t.Context(), client.ObjectKeyFromObject(e.unknown), generated))

			// More losses than the baseline has room for former IDs.
			for range 6 {
				e.loseData()
				e.wantReadyAsInGit()
			}
			e.wantCall(true, suppliedToken)
			e.wantCall(true, string(generated.Data[v1alpha1.DefaultTokenKey]))
			if n := e.Events.Count("TokenLost"); n != 1 {
				t.Errorf("%d events TokenLost, want one, for the customer whose token no Secret had", n)
			}
			gold, _ := e.Gateway.Plan("Gold")
			for _, s := range e.Gateway.Subscriptions() {
				if s.SubscriptionPlanID != gold.ID {
					t.Errorf("the subscription of %s has lost its plan", s.ApplicationID)
				}
			}

			o := e.live(e.supplied)
			Subscriptions.Suspend(o, true)
			o.SetGeneration(o.GetGeneration() + 1)
			framework.Must(t, e.Kube.Update(t.Context(), o))
			e.Settle()
			e.wantCall(false, suppliedToken)
		})
	}
}

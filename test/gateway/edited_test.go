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
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// A legacy gateway cannot change a token. The Subscription must say so, although no process knows the former token.
//
// contract: S28
func TestTokenEditedAroundRestart(t *testing.T) {
	nightly.Only(t, "TestEditedTokenIsReported, which needs no process")
	w, o := legacyWorld(t)
	p := w.newParent(gateway.KindRestAPI, life.Subscriptions, 1)
	w.createByHand(p)
	before, during, after, labelled := w.addPlainPair(p), w.addPlainPair(p), w.addPlainPair(p), w.addPlainPair(p)
	observed := w.addPlain(p, v1alpha1.OriginImported, xpv2.ManagementActionObserve)

	edit := func(all ...*consumer) {
		for _, c := range all {
			w.writeSecret(c.spec.OwnSecret, "token", editedToken(c))
		}
	}
	edit(observed)
	edit(before...)
	w.awaitRefusedEdit(before)
	framework.Must(t, w.RestartProvider(w.ctx, o, func() { edit(during...) }))
	w.awaitRefusedEdit(during)
	edit(after...)
	w.editConsumer(observed, func(o resource.ModernManaged) {
		o.SetManagementPolicies(xpv2.ManagementPolicies{xpv2.ManagementActionAll})
	})
	for _, c := range labelled {
		source := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: c.spec.OwnSecret}}
		framework.Edit(t, w.kube, source, func(s *corev1.Secret) { s.Labels = map[string]string{"new": "label"} })
	}
	w.awaitRefusedEdit(append(after, observed))
	w.awaitSettledCheck(labelled)
	w.awaitRefusedEdit(before)
	w.wantTokens(p, http.StatusOK)
	if got := len(w.list(p)); got != len(p.consumers) {
		t.Errorf("the gateway has %d subscriptions, want %d: a token check has left one behind", got, len(p.consumers))
	}

	for _, c := range p.consumers {
		w.editConsumer(c, func(o resource.ModernManaged) { c.Suspend(o, true) })
	}
	for _, c := range p.consumers {
		w.awaitSubscription(c, "its suspension", func(cr *v1alpha1.Subscription) bool {
			return cr.Status.AtProvider.Status == string(v1alpha1.SubscriptionInactive)
		})
	}
	w.wantTokens(p, http.StatusForbidden)
}

func legacyWorld(t *testing.T) (*world, sandbox.Options) {
	t.Helper()
	o := optionsFromEnvironment(t)
	if o.Gateway.URL != "" && o.Generation != emulator.Legacy {
		t.Skip("set GATEWAY_GENERATION=legacy for a real gateway before 2026.10.0")
	}
	o.Generation = emulator.Legacy
	w := emptyWorld(t, o)
	w.configure(w.Gateway.URL)
	return w, o
}

func editedToken(c *consumer) string { return "edited-" + c.own }

func (w *world) addPlainPair(p *parent) []*consumer {
	return []*consumer{w.addPlain(p, v1alpha1.OriginCreated), w.addPlain(p, v1alpha1.OriginImported)}
}

// addPlain adds a Subscription without a connection Secret, whose subscription must not be replaced.
func (w *world) addPlain(p *parent, origin v1alpha1.Origin, policies ...xpv2.ManagementAction) *consumer {
	return w.addSubscription(p, func(cr *v1alpha1.Subscription) {
		cr.SetManagementPolicies(policies)
		if origin == v1alpha1.OriginCreated {
			cr.Spec.ReplacementPolicy = v1alpha1.ReplaceNever
			return
		}
		existing, err := w.client.CreateSubscription(w.ctx, gateway.SubscriptionCreate{APIID: p.Handle, ApplicationID: cr.Name, SubscriptionToken: gateway.Secret(w.firstToken(cr.Name))})
		framework.Must(w.t, err)
		meta.SetExternalName(cr, existing.ID)
	})
}

func (w *world) firstToken(name string) string { return "token-of-" + w.prefix + "-" + name }

// addSubscription adds a Subscription with a token of its own, and waits until it is Applied.
func (w *world) addSubscription(p *parent, change func(*v1alpha1.Subscription)) *consumer {
	name := w.newName("subscription")
	c := &consumer{Kind: life.Subscriptions, name: name, parent: p, own: w.firstToken(name)}
	c.spec.OwnSecret = name + "-source"
	w.writeSecret(c.spec.OwnSecret, "token", c.own)
	cr := &v1alpha1.Subscription{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}}
	cr.Spec.ForProvider = v1alpha1.SubscriptionParameters{APIID: &p.Handle, ApplicationID: &name, SubscriptionTokenSecretRef: &v1alpha1.TokenSecretReference{Name: c.spec.OwnSecret}}
	change(cr)
	framework.Create(w.t, w.kube, cr)
	p.consumers = append(p.consumers, c)
	w.awaitSubscription(c, "Applied", isApplied)
	return c
}

func isApplied(cr *v1alpha1.Subscription) bool {
	return cr.GetCondition(v1alpha1.TypeApplied).Status == corev1.ConditionTrue
}

func (w *world) awaitSubscription(c *consumer, state string, reached func(*v1alpha1.Subscription) bool) {
	w.t.Helper()
	w.await(func() error {
		cr := &v1alpha1.Subscription{}
		if w.read(c.name, cr); !reached(cr) {
			return fmt.Errorf("%s does not report %s: %+v", c.name, state, cr.Status)
		}
		return nil
	})
}

func (w *world) awaitRefusedEdit(all []*consumer) {
	w.t.Helper()
	for _, c := range all {
		w.awaitSubscription(c, "LegacyGateway", func(cr *v1alpha1.Subscription) bool {
			applied := cr.GetCondition(v1alpha1.TypeApplied)
			return applied.Status == corev1.ConditionFalse && applied.Reason == v1alpha1.ReasonLegacyGateway
		})
	}
}

// awaitSettledCheck waits until the provider has seen the latest version of the token's Secret, and reports Applied.
func (w *world) awaitSettledCheck(all []*consumer) {
	w.t.Helper()
	for _, c := range all {
		source := &corev1.Secret{}
		w.read(c.spec.OwnSecret, source)
		w.awaitSubscription(c, "Applied", func(cr *v1alpha1.Subscription) bool {
			version := cr.Status.AtProvider.Token
			if seen := cr.Status.AtProvider.SeenToken; seen != nil && seen.Check == "" {
				version = &seen.TokenVersion
			}
			return version != nil && version.ResourceVersion == source.ResourceVersion && isApplied(cr)
		})
	}
}

// wantTokens expects that status for each original token, and a refusal for each edited token.
func (w *world) wantTokens(p *parent, status int) {
	w.t.Helper()
	for _, r := range w.settledRouters() {
		for _, c := range p.consumers {
			if original, edited := w.call(r, p.call(0, c.own)).Status, w.call(r, p.call(0, editedToken(c))).Status; original != status || !isRefusal(edited) {
				w.t.Errorf("%s gets %d with its original token and %d with the edited token, want %d and a refusal", c.name, original, edited, status)
			}
		}
	}
}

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
	"crypto/sha256"
	"fmt"
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// The invariants in this file are those of the callers, who see only the router. Unlike the others, they accept no
// condition or event as an excuse.

// A customer has a subscription or key that was made by hand, and that no resource manages.
type customer struct {
	// of is the consumer whose API the customer calls.
	of    *consumer
	value string
	isKey bool
}

// addCustomer reports whether the gateway has accepted the customer.
func (w *world) addCustomer(c *consumer, isKey bool) (added bool) {
	value := w.newStranger()
	if isKey {
		added = w.Gateway.AddAPIKey("/rest-apis/"+c.api, w.newName(rival), value)
	} else {
		plan, _ := w.Gateway.Plan(plans[0])
		_, added = w.Gateway.AddSubscription(emulator.Subscription{APIHandle: c.api, ApplicationID: rival, SubscriptionPlanID: plan.ID}, value)
	}
	if added {
		w.customers = append(w.customers, customer{of: c, value: value, isKey: isKey})
	}
	return added
}

// admits reports whether the router admits a customer. An API asks only for the life's kind of credential, so for
// the other kind it is enough that the router has the value.
func (w *world) admits(h customer) bool {
	if h.isKey == w.Keys {
		return w.passes(h.of, h.value)
	}
	hash := fmt.Sprintf("%x", sha256.Sum256([]byte(h.value)))
	return slices.ContainsFunc(w.Gateway.RouterCredentials(h.of.api), func(r emulator.RouterCredential) bool { return r.Hash == hash })
}

// dropLostCustomers follows a step in which the user, or a loss of data, has deleted credentials at the gateway.
func (w *world) dropLostCustomers() {
	w.customers = slices.DeleteFunc(w.customers, func(h customer) bool { return !w.admits(h) })
}

// judgeCredentials checks the three invariants, once the provider has caught up.
func (w *world) judgeCredentials() {
	w.wantOnlyIssuedURLsOpen()
	for _, h := range w.customers {
		if !w.admits(h) {
			w.fail(h.of, "a customer whom no resource manages has lost a credential that nobody asked to end", h.value)
		}
	}
	for _, c := range w.consumers {
		w.wantHeldValueToWork(c)
		w.wantEndedValuesRefused(c)
	}
}

// wantHeldValueToWork checks that a credential that nobody asked to end can still be made to work. It then notes the
// credential that the callers hold now.
func (w *world) wantHeldValueToWork(c *consumer) {
	if w.Keys && w.Shared && w.isTaken(c, c.held) || w.asksForSuspendedKey(c) {
		c.held = "" // Two manifests ask for one value, which the gateway gives to only one key.
	}
	if c.held != "" && !w.passes(c, c.held) && !mayDelete(w.get(c)) {
		// The provider cannot make the credential again while its management policies forbid that.
		w.commit(c, func(o object) { o.SetManagementPolicies(manageAll) })
		w.catchUp()
	}
	if c.held != "" && !w.passes(c, c.held) && !w.tookOverStranger(c) {
		w.fail(c, "a credential that nobody asked to end no longer works", c.held)
	}
	o, value := w.get(c), w.currentValue(c)
	applied := isReady(o) && o.GetCondition(v1alpha1.TypeApplied).Status == corev1.ConditionTrue && !w.kind.view(o).closed
	// Narrower policies may hold back an end that the user has asked for.
	heldBack := !mayDelete(o) && (c.dismissed[value] || w.stalled(c) != nil)
	if c.held = ""; applied && !heldBack && !c.reported[value] && w.passesAsOurs(c, value) && !w.isTaken(c, value) {
		c.held = value
	}
}

// tookOverStranger reports whether a consumer has the subscription that another client made for its application.
// With ownership: Exclusive, the user asks for that one in place of a new subscription (S45).
func (w *world) tookOverStranger(c *consumer) bool {
	id := w.kind.view(w.get(c)).ids
	return w.Exclusive && slices.ContainsFunc(w.strangers, func(value string) bool { return w.Gateway.HoldsToken(id[0], value) })
}

// currentValue returns the value that a consumer's callers should use. No Secret has the token of an import.
func (w *world) currentValue(c *consumer) string {
	if w.Own {
		return w.own()
	}
	if value := w.published(c); value != "" || w.Keys {
		return value
	}
	id := w.kind.view(w.get(c)).ids[0]
	if i := slices.IndexFunc(w.values, func(value string) bool { return w.Gateway.HoldsToken(id, value) }); i >= 0 {
		return w.values[i]
	}
	return ""
}

// wantOnlyIssuedURLsOpen checks that a credential opens only the URL that it was issued for. It holds at any moment.
func (w *world) wantOnlyIssuedURLsOpen() {
	for _, api := range w.Gateway.APIs() {
		spec, _ := api.Document["spec"].(map[string]any)
		path, _ := spec["context"].(string)
		opens := func(value string) bool { return w.passesAt(api.Handle, value) }
		// Several consumers exist only to share a value, so each value was issued for all their URLs.
		if i := slices.IndexFunc(w.values, opens); i >= 0 && !slices.ContainsFunc(w.consumers, func(c *consumer) bool { return slices.Contains(c.paths, path) }) {
			w.fail(w.consumers[0], "a credential opens "+path+", for which it was not issued", w.values[i])
		}
		for _, h := range w.customers {
			if !slices.Contains(h.of.paths, path) && !slices.Contains(w.values, h.value) && opens(h.value) {
				w.fail(h.of, "a customer's credential opens "+path+", for which it was not issued", h.value)
			}
		}
	}
}

// wantEndedValuesRefused checks that an ended credential returns only if somebody asked for that. It then notes the
// values that have ended: those that a spec has withdrawn, and those that other values have replaced.
func (w *world) wantEndedValuesRefused(c *consumer) {
	current, withdrawn := w.inSecrets(c), w.isWithdrawn(c)
	if cr, ok := w.get(c).(v1alpha1.Credential); ok && !may(cr, xpv2.ManagementActionUpdate) {
		// An observer keeps its value in the old Secret after a rename of that Secret.
		current = append(current, string(w.secret(cr.CredentialStatus().ConnectionSecretName).Data[w.kind.SecretKey()]))
	}
	for _, value := range w.values {
		passes := w.passesAsOurs(c, value)
		if passes && c.ended[value] {
			w.fail(c, "an ended credential works again, and nobody asked for that", value)
		}
		if replaced := !slices.Contains(current, value) && !w.gatewayHas(c, value); replaced || withdrawn && !passes {
			c.ended[value] = true
		}
	}
}

// isWithdrawn reports whether a consumer's spec ends access, and Git does not ask for the opposite.
func (w *world) isWithdrawn(c *consumer) bool {
	if inGit := w.kind.view(c.git); inGit.closed || !inGit.omitsStatus {
		return inGit.closed
	}
	// A team's withdrawal lasts only as long as its APIAccess controls the resource.
	return w.kind.view(w.get(c)).closed && w.stalled(c) == nil
}

// askForReturn notes that a user has asked for an earlier state: by a resumption, a revert or a restore.
func (w *world) askForReturn() {
	for _, c := range w.consumers {
		clear(c.ended)
	}
}

// forgetTraceless follows a loss of the cluster or of the gateway's data. If the other has no trace of a withdrawal
// either, then a user's own value looks like one that was never applied, and its manifest asks for it.
func (w *world) forgetTraceless(c *consumer) {
	if v := w.kind.view(w.get(c)); w.Own && !v.closed && !v.showsInactive && !w.gatewayHas(c, w.own()) {
		delete(c.ended, w.own())
	}
}

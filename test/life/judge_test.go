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
	"net/http"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kstatus "sigs.k8s.io/cli-utils/pkg/kstatus/status"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// judge lets the provider catch up, and checks the invariants by calls to the router.
func (w *world) judge() {
	if w.down {
		for _, c := range w.consumers {
			w.wantOneAnswer(c)
			w.wantTeamsWithdrawal(c)
		}
		return
	}
	w.catchUpInTime()
	w.countUnowned()
	w.judgeCredentials()
	w.checkExpected()
	for _, c := range w.consumers {
		w.wantTrueStates(c)
		if shown := w.showLostTokens(c); w.deleteUnowned(c) || shown {
			w.dropLostCustomers()
			w.catchUp()
			w.countUnowned()
			w.wantTrueStates(c)
		}
		w.wantTeamsWithdrawal(c)
		w.wantLeaksRefused(c)
		w.wantReadyToWork(c)
		w.wantEditAppliedOrReported(c)
		w.wantOpenWithdrawalsShown(c)
		w.wantNamedAccessPending(c)
		w.wantValidToRest(c)
		w.wantGoodValuesKept(c)
		w.wantNoTokenCheck(c)
		w.wantRouterKeysListed(c)
		w.wantStateOfRouter(c, w.wantOneAnswer(c))
	}
}

func (w *world) checkExpected() {
	for _, check := range w.expect {
		check()
	}
	w.expect = nil
}

func may(o object, action xpv2.ManagementAction) bool {
	return slices.Contains(o.GetManagementPolicies(), action) || slices.Contains(o.GetManagementPolicies(), xpv2.ManagementActionAll)
}

// mayDelete is true only for the policy sets that allow every write.
func mayDelete(o object) bool { return may(o, xpv2.ManagementActionDelete) }

func isReady(o object) bool { return o.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue }

func stateOf(leaks []v1alpha1.Leak, value string) v1alpha1.LeakState {
	if i := slices.IndexFunc(leaks, func(l v1alpha1.Leak) bool { return leak.Matches(l, value) }); i >= 0 {
		return leaks[i].State
	}
	return ""
}

// wantTrueStates checks that the router refuses each value that the plugin would call ended.
func (w *world) wantTrueStates(c *consumer) {
	leaks := w.kind.view(w.get(c)).leaks
	for _, value := range w.values {
		state := stateOf(leaks, value)
		if (state == v1alpha1.LeakRemoved || state == v1alpha1.LeakSuspended) && w.passesAsOurs(c, value) {
			w.fail(c, "a value passes although its leak is "+string(state), value)
		}
		if state == v1alpha1.LeakRemoved {
			c.removed[value] = true
		}
	}
}

// showLostTokens does what a Subscription asks of its user after a restart: a Secret has each leaked token for a while,
// so that the provider can ask the gateway about it. It reports whether the Subscription has asked.
func (w *world) showLostTokens(c *consumer) (shown bool) {
	for _, value := range w.values {
		o := w.get(c)
		isOpen := slices.ContainsFunc(leak.Record(w.kind.view(o).leaks).Open(), func(l v1alpha1.Leak) bool { return leak.Matches(l, value) })
		if !isOpen || !strings.Contains(o.GetCondition(v1alpha1.TypeApplied).Message, "the provider has lost the token in a restart") {
			continue
		}
		s, was := w.newOwnSecret(value), asSubscription(o).Spec.ForProvider.SubscriptionTokenSecretRef
		s.Name = w.newName("leaked")
		w.Add(s)
		name := func(ref *v1alpha1.TokenSecretReference) {
			w.patch(c, func(o object) { asSubscription(o).Spec.ForProvider.SubscriptionTokenSecretRef = ref })
			w.catchUp()
		}
		name(&v1alpha1.TokenSecretReference{Name: s.Name})
		if w.deleteUnowned(c) {
			w.catchUp()
		}
		name(was)
		framework.Must(w.t, w.Kube.Delete(w.t.Context(), s))
		shown = true
	}
	return shown
}

// deleteUnowned does what a resource with an open leak asks of its user: it deletes the subscriptions or keys
// that no resource owns, which the provider never does. It reports whether there were any.
func (w *world) deleteUnowned(c *consumer) (deleted bool) {
	o := w.get(c)
	v, message := w.kind.view(o), o.GetCondition(v1alpha1.TypeApplied).Message
	advices := []string{
		"no resource owns", "delete that subscription", "delete the unused subscriptions", "delete that key at the gateway", "to end access, delete the key at the gateway",
	}
	asks := slices.ContainsFunc(advices, func(advice string) bool { return strings.Contains(message, advice) })
	if len(leak.Record(v.leaks).Open()) == 0 || !asks {
		return false
	}
	for _, k := range w.Gateway.APIKeys() {
		if k.Parent == "/rest-apis/"+c.api && !w.ownsKey(c, k) {
			w.Gateway.Do(http.MethodDelete, k.Parent+"/api-keys/"+k.Name, nil)
			deleted = true
		}
	}
	for _, s := range w.Gateway.Subscriptions() {
		if s.APIHandle != c.api || slices.Contains(v.ids, s.ID) {
			continue
		}
		if v.lostImport && s.ID == v.formerIDs[0] && s.Status != gateway.SubscriptionActive {
			continue // The manual says to keep it, because it has the only copy of the customer's token.
		}
		if slices.Contains(v.formerIDs, s.ID) && mayDelete(o) {
			w.fail(c, "the user has to delete a subscription that the resource has replaced")
		}
		status, _ := w.Gateway.Do(http.MethodDelete, "/subscriptions/"+s.ID, nil)
		deleted = deleted || status == http.StatusNoContent
	}
	return deleted
}

// wantLeaksRefused checks that a reported value is refused, and a value whose leak was Removed from then on.
// If the policies forbid every way to end a value, the leak can only stay open, which wantTrueStates checks.
func (w *world) wantLeaksRefused(c *consumer) {
	o := w.get(c)
	for _, value := range w.values {
		switch {
		case !w.passesAsOurs(c, value):
		case c.reported[value] && !w.mayEnd(c):
		case c.removed[value]:
			w.fail(c, "a value whose leak was Removed passes again", value)
		case c.reported[value]:
			w.fail(c, "a reported value passes", value)
		}
	}
	// A leak that is never called ended would satisfy every other invariant.
	if isReady(o) && mayDelete(o) && len(leak.Record(w.kind.view(o).leaks).Open()) > 0 {
		w.fail(c, "the resource is Ready, and a leak is still open")
	}
}

// mayEnd reports whether the policies allow a way to end a consumer's value. An update suspends a subscription.
// A key has to be deleted, which the policy Update allows only if another key replaces it.
func (w *world) mayEnd(c *consumer) bool {
	o := w.get(c)
	replaceable := !w.hasForeignSecret(c) && !c.reported[w.own()]
	return may(o, xpv2.ManagementActionUpdate) && (!w.Keys || mayDelete(o) || replaceable)
}

// wantRouterKeysListed checks that the router has no key that the gateway has deleted, since no step could end it.
func (w *world) wantRouterKeysListed(c *consumer) {
	for _, served := range w.Gateway.RouterCredentials(c.api) {
		listed := slices.ContainsFunc(w.Gateway.APIKeys(), func(k emulator.APIKey) bool { return k.Parent == "/rest-apis/"+c.api && k.Name == served.KeyName })
		if served.KeyName != "" && !listed {
			w.fail(c, "the router has the deleted key "+served.KeyName)
		}
	}
}

// wantReadyToWork checks that a call with the connection Secret of a Ready resource passes.
func (w *world) wantReadyToWork(c *consumer) {
	o, value := w.get(c), w.published(c)
	v := w.kind.view(o)
	c.foundInactive = c.foundInactive && !v.active
	c.hadValue[value] = c.hadValue[value] || w.gatewayHas(c, value) && !w.isTaken(c, value)
	switch {
	case c.foundInactive && v.keepsStatus:
		saysSo := strings.Contains(o.GetCondition(v1alpha1.TypeApplied).Message, "status to ACTIVE")
		if isReady(o) && !v.closed && asSubscription(o).Status.KeptStatus != "" && may(o, xpv2.ManagementActionUpdate) && !saysSo {
			w.fail(c, "the resource keeps a withdrawal that its spec lacks, and Applied does not say so")
		}
	case !isReady(o) || v.closed && may(o, xpv2.ManagementActionUpdate):
	case !v.active && may(o, xpv2.ManagementActionUpdate):
		w.fail(c, "the resource is Ready, and its spec grants access, but the gateway does not")
	case w.Legacy && slices.Contains(w.overwrites, value) && doubtsToken(o) && (!mayCheck(o) || slices.Contains(c.unprovable, value)):
		// Only a token check tells this edit from a new label on the Secret (S28).
	case slices.Contains(w.overwrites, value) && doubtsToken(o) && !may(o, xpv2.ManagementActionUpdate):
		// On an in-place gateway, only an update does.
	case v.active && value != "" && !w.hasForeignSecret(c) && !c.reported[value] && !w.secretWorks(c):
		w.fail(c, "the resource is Ready, and a call with its Secret's URL, header and value is refused", value)
	case w.Legacy && c.hadValue[value] && value == w.own() && o.GetCondition(v1alpha1.TypeTokenInForce).Reason == "Unknown":
		// A legacy gateway does not show that a restore has given the published token to a stranger (S47).
	case !w.Exclusive && w.Own && mayDelete(o) && !w.hasForeignSecret(c) && w.isTaken(c, value):
		// Only a takeover may count any subscription's 409 as proof.
		w.fail(c, "the resource is Ready, and has published a stranger's value", value)
	}
}

func doubtsToken(o object) bool {
	return o.GetCondition(v1alpha1.TypeTokenInForce).Reason == "Unknown" || strings.Contains(o.GetCondition(v1alpha1.TypeDrifted).Message, "may have another subscriptionToken")
}

// wantOpenWithdrawalsShown checks that a withdrawn value that passes raises the alert, and keeps kstatus from
// reporting a success. It also checks that the alert is silent for a resource that may write, and is in sync.
func (w *world) wantOpenWithdrawalsShown(c *consumer) {
	o, value := w.get(c), w.published(c)
	mg, ok := o.(v1alpha1.Managed)
	if !ok {
		w.t.Fatalf("%T is none of our kinds", o)
	}
	pending := withdrawal.Judge(mg, w.Now()).Pending
	if stored := mg.CommonStatus().Withdrawal.PendingWithdrawal; stored != pending {
		w.fail(c, "status.pendingWithdrawal differs from the alert's cause: "+pending)
	}
	// A subscription or key that the resource does not own is not that resource's to end.
	withdrawn := w.kind.view(o).closed && *mg.CommonStatus().Deployed && !w.hasForeignSecret(c) || c.reported[value] && stateOf(w.kind.view(o).leaks, value) != ""
	if withdrawn && value != "" && w.passes(c, value) && !w.isTaken(c, value) && (pending == "" || w.KStatus(o).Status == kstatus.CurrentStatus) {
		w.fail(c, "a withdrawn value passes, and the resource does not show that", value)
	}
	// Only a user can end a subscription of the application that the resource has never owned.
	others := slices.DeleteFunc(w.unowned(c), func(s emulator.Subscription) bool { return s.Status != gateway.SubscriptionActive })
	if v := w.kind.view(o); v.closed && *mg.CommonStatus().Deployed {
		for _, s := range others {
			if pending == "" || slices.Contains(v.formerIDs, s.ID) && mayDelete(o) {
				w.fail(c, "access has ended, and the application has the active subscription "+s.ID+"; pending is: "+pending)
			}
		}
	}
	if pending != "" && isReady(o) && mayDelete(o) && isInSync(o) && len(others) == 0 {
		w.fail(c, "the resource is in sync, and still raises the alert: "+pending)
	}
}

// wantNamedAccessPending checks that a withdrawal is pending if the manifest ends access, and the router admits a
// caller by the subscription or key that the manifest names. The resource need not own that subscription or key.
func (w *world) wantNamedAccessPending(c *consumer) {
	o := w.get(c)
	name := meta.GetExternalName(o)
	if name == "" || !w.kind.view(o).closed || w.pending(o) != "" {
		return
	}
	for _, value := range w.values {
		s, _ := w.holder(c, value)
		k, _ := w.Gateway.APIKeyWithValue(value)
		// Once a Subscription has its own subscription, another application's is a customer's, whatever its ID.
		cr := asSubscription(o)
		ofAnother := cr != nil && cr.Status.Deployed && cr.Status.AtProvider.ApplicationID != s.ApplicationID
		if (s.ID == name && !ofAnother || gateway.APIKeyFamily(k.Name) == name) && w.passes(c, value) {
			w.fail(c, "the manifest ends access, the router admits the caller, and no withdrawal is pending", value)
		}
	}
}

func (w *world) pending(o object) string {
	mg, _ := o.(v1alpha1.Managed)
	return withdrawal.Judge(mg, w.Now()).Pending
}

// expectOthersSpared expects a report to end none of the other values in a resource's Secrets.
func (w *world) expectOthersSpared(c *consumer, reported string) {
	if w.hasForeignSecret(c) || w.kind.view(w.get(c)).closed {
		return
	}
	if mayRecreate := mayDelete(w.get(c)) && !w.isTaken(c, w.own()) && !c.reported[w.own()]; w.needsDeleteToTell(c) && !mayRecreate {
		return
	}
	spared := w.inSecrets(c)
	if w.needsDeleteToTell(c) && asSubscription(w.get(c)).Status.AtProvider.Origin != v1alpha1.OriginCreated {
		// Nothing proves the published token of such a subscription, so its successor gets the spec's token (S50).
		spared = []string{w.own()}
	}
	// A report of what has overwritten a generated token means that token (see TestLeakOfAScrubbedSecret).
	scrubbed := reported == w.published(c) && slices.Contains(w.overwrites, reported)
	if slices.Contains(spared, reported) && !w.gatewayHas(c, reported) && !scrubbed {
		spared = w.values // The provider can ask the gateway about this value, and so knows that it is no other.
	}
	for _, value := range spared {
		if value != reported && !c.reported[value] && w.passesAsOurs(c, value) {
			w.expectToPass(c, value, "the report of another value has ended a value")
		}
	}
}

// needsDeleteToTell reports whether a reported leak may cost a consumer's good token a suspension. On a legacy
// gateway, only a delete shows whether the subscription has the user's token, or a sibling has it.
func (w *world) needsDeleteToTell(c *consumer) bool {
	owned := w.kind.view(w.get(c)).ids
	hasSibling := slices.ContainsFunc(w.Gateway.Subscriptions(), func(s emulator.Subscription) bool { return s.APIHandle == c.api && !slices.Contains(owned, s.ID) })
	return !w.Keys && w.Legacy && w.Own && hasSibling
}

func (w *world) expectToPass(c *consumer, value, otherwise string) {
	w.expect = append(w.expect, func() {
		if !w.passes(c, value) {
			w.fail(c, otherwise, value)
		}
	})
}

// hasForeignSecret reports whether a resource has refused the Secret that its spec names, which it then neither
// reads nor writes.
func (w *world) hasForeignSecret(c *consumer) bool {
	s := w.secret(c.secret)
	return s.Name != "" && !metav1.IsControlledBy(s, w.get(c))
}

// expectValueKept expects a restore to keep the published value, if that has not leaked and the gateway still
// has it. was is the resource in the backup.
func (w *world) expectValueKept(c *consumer, was object) {
	value := w.published(c)
	// A suspended or expired ApiKey is Ready without a key, so its restore ends a later key.
	hadNoKey := w.Keys && w.kind.view(was).closed
	if !isReady(was) || hadNoKey || !mayDelete(was) || c.reported[value] || !w.gatewayHas(c, value) {
		return
	}
	w.expect = append(w.expect, func() {
		if w.published(c) != value || !w.gatewayHas(c, value) {
			w.fail(c, "the restore has replaced a good value", value)
		}
	})
}

// gatewayHas also finds the token of a suspended subscription.
func (w *world) gatewayHas(c *consumer, value string) bool {
	_, held := w.holder(c, value)
	return held || w.passes(c, value)
}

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
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// The invariants in this file say that the provider does no more than it was asked to.

// wantGoodValuesKept checks that no value was replaced or ended without a cause that a user gave. It then notes
// the values that are good now.
func (w *world) wantGoodValuesKept(c *consumer) {
	o, published := w.get(c), w.published(c)
	for i, value := range c.good {
		switch {
		case i == 0 && c.wasPublished && published != value:
			w.fail(c, "the published value was replaced without a cause", value)
		case w.isValid(c) && !w.passes(c, value), mayDelete(o) && w.gatewayHas(c, value) && !w.passes(c, value):
			w.fail(c, "a value was ended without a cause", value)
		}
	}
	c.good, c.wasPublished = nil, published != ""
	current := w.inSecrets(c)
	if len(current) == 0 || w.Own && w.own() != current[0] {
		return // The user has asked for another value, which may yet be applied.
	}
	if w.isValid(c) && !w.kind.view(o).closed && w.passesAsOurs(c, current[0]) {
		c.good = slices.DeleteFunc(current, func(value string) bool { return !w.passesAsOurs(c, value) })
		c.good = append(c.good[:1], slices.DeleteFunc(c.good[1:], func(value string) bool { return value == c.good[0] })...)
	}
}

// wantNoSuspension checks, after each reconcile, that the provider has suspended no good value even for a moment.
func (w *world) wantNoSuspension(c *consumer, granted []string) {
	if len(granted) == 0 || w.needsDeleteToTell(c) && len(w.kind.view(w.get(c)).leaks) > 0 {
		return
	}
	for _, value := range granted {
		if s, ok := w.holder(c, value); ok && s.Status != string(v1alpha1.SubscriptionActive) {
			w.fail(c, "a value was suspended without a cause", value)
		}
	}
}

// isValid reports whether the provider can apply a consumer's spec without the help of a user.
func (w *world) isValid(c *consumer) bool {
	o := w.get(c)
	v := w.kind.view(o)
	unusable := w.Own && (c.reported[w.own()] || stateOf(v.leaks, w.own()) != "" || w.isTaken(c, w.own()))
	if !mayDelete(o) || w.hasForeignSecret(c) || unusable || w.Keys && v.closed {
		return false
	}
	switch o.GetCondition(v1alpha1.TypeApplied).Reason { //nolint:exhaustive // No other reason excuses a resource.
	case v1alpha1.ReasonTokenSecretMissing:
		// Only a user may end the old token of an overlap early, to get a token in place of a lost one.
		return w.Own || len(v.ids) < 2 || w.published(c) != "" || !strings.Contains(o.GetCondition(v1alpha1.TypeApplied).Message, "it comes when the overlap ends")
	case v1alpha1.ReasonLegacyGateway:
		return !w.Legacy
	case v1alpha1.ReasonImmutableField:
		return !w.hasLostItsAPI(c)
	case v1alpha1.ReasonConflict, v1alpha1.ReasonAdoptionRefused, v1alpha1.ReasonAmbiguousAttempt:
		// Only a user can choose among subscriptions or keys that the resource does not own. And without its checksum,
		// the old token of an overlap can return only once that overlap has ended.
		returnsEarly := w.Own && len(v.ids) > 1 && w.gatewayHas(c, w.own())
		return !w.hasUnowned(c) && !returnsEarly && !w.asksForSuspendedKey(c) && !w.asksForTwoIDs(o)
	}
	return true
}

// hasLostItsAPI reports whether a rebuilt ApiKey had no key while its API got another context. Its selector then cannot
// tell that API from a stranger's, and its message has to name the way out.
func (w *world) hasLostItsAPI(c *consumer) bool {
	key, ok := w.get(c).(*v1alpha1.ApiKey)
	return ok && w.API == byLabels && len(c.paths) > 1 && !key.Status.Deployed && key.Status.AtProvider.ParentID == "" &&
		strings.Contains(key.GetCondition(v1alpha1.TypeApplied).Message, "replace the selector by idRef")
}

// asksForSuspendedKey reports whether a new ApiKey reads the Secret of a suspended one, whose key must not pass again.
func (w *world) asksForSuspendedKey(c *consumer) bool {
	key, ok := w.get(c).(*v1alpha1.ApiKey)
	return ok && w.Shared && !key.Status.Deployed &&
		slices.ContainsFunc(w.consumers, func(other *consumer) bool { return other != c && w.kind.view(w.get(other)).closed })
}

// asksForTwoIDs reports whether a Subscription without a subscription has an external-name that differs from its
// externalRefId. It creates nothing until the user removes one of them (S3).
func (w *world) asksForTwoIDs(o object) bool {
	if !w.ExternalRefID {
		return false
	}
	cr, name := asSubscription(o), meta.GetExternalName(o)
	exists := slices.ContainsFunc(w.Gateway.Subscriptions(), func(s emulator.Subscription) bool { return s.ID == name })
	return !cr.Status.Deployed && name != "" && name != *cr.Spec.ForProvider.ExternalRefID && !exists
}

// wantValidToRest checks that a valid resource is Ready once the faults have stopped, and that it sends no
// further write, not even one that the gateway refuses. Waking it must change nothing, or an event was missed.
func (w *world) wantValidToRest(c *consumer) {
	if w.isValid(c) && !isReady(w.get(c)) {
		w.Advance(time.Hour) // The provider pauses after a change was undone several times.
		w.catchUp()
	}
	if !w.isValid(c) {
		return
	}
	if !isReady(w.get(c)) {
		w.fail(c, "a valid resource does not become Ready")
	}
	writes, before := c.writes, w.stateOf(c)
	w.wake(c)
	if w.step(); c.writes > writes {
		w.fail(c, "a valid resource goes on writing")
	}
	if w.stateOf(c) != before {
		w.fail(c, "waking a settled resource has changed it from "+before)
	}
}

// stateOf describes a consumer's resource, without its labels, and its connection Secret.
func (w *world) stateOf(c *consumer) string {
	o := w.get(c)
	o.SetLabels(nil)
	o.SetResourceVersion("")
	return fmt.Sprintf("%s %q", transitionTime.ReplaceAllString(w.describe(o), ""), w.secret(c.secret).Data)
}

func isTokenCheck(s emulator.Subscription) bool {
	return strings.HasPrefix(s.ApplicationID, "token-check-")
}

func (w *world) wantNoTokenCheck(c *consumer) {
	left := slices.ContainsFunc(w.Gateway.Subscriptions(), func(s emulator.Subscription) bool { return s.APIHandle == c.api && isTokenCheck(s) })
	if left && may(w.get(c), xpv2.ManagementActionUpdate) {
		w.fail(c, "the subscription of a token check is left")
	}
}

// deleteTokenChecks does what the manual asks if a resource is lost in the middle of a token check.
func (w *world) deleteTokenChecks(c *consumer) {
	for _, s := range w.Gateway.Subscriptions() {
		if s.APIHandle == c.api && isTokenCheck(s) {
			w.Gateway.DeleteSubscription(s.ID)
		}
	}
}

// The provider must know its own update. If it blamed another client, it would hold back the next repair for ten minutes.
func TestPlanChangeInASecondOverlap(t *testing.T) {
	spectest.Runs(t, 3)
	rapid.Check(t, func(t *rapid.T) {
		w := newWorld(t, setup{Overlap: true})
		for _, step := range []string{"rotate", "rotate", "change plan"} {
			steps[step](w)
			w.judge()
		}
		if events := fmt.Sprint(w.Events.All()); strings.Contains(events, "Rewritten") {
			t.Errorf("another client is blamed: %s", events)
		}
	})
}

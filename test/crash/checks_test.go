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

package crash

import (
	"net/http"
	"reflect"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// violation returns an error for a state that is never allowed.
func (c *scene) violation() error {
	if err := c.provider.Err(); err != nil && c.trap.victim() == nil {
		return err
	}
	if err := errors.Join(c.duplicates(), c.foreignChanges(), c.audit.err()); err != nil {
		return err
	}
	for _, mg := range c.about {
		if is := mg.GetCondition(gatewayv1alpha1.TypeApplied); is.Reason == gatewayv1alpha1.ReasonAmbiguousAttempt {
			return errors.Errorf("there is nothing ambiguous here: %s", is.Message)
		}
	}
	return nil
}

// duplicates checks that the gateway neither has nor has created more objects than there are
// managed resources. The inactive subscription of a token check is no duplicate, and hasSubscription
// checks that it is gone in the end.
func (c *scene) duplicates() error {
	asked, are, created := map[emulator.Kind]int{}, map[emulator.Kind]int{}, map[emulator.Kind]int{}
	for _, s := range c.topics() {
		asked[s.at]++
	}
	for of, is := range c.things() {
		s, _ := is.(emulator.Subscription)
		isCheck := strings.HasPrefix(s.ApplicationID, tokenCheckPrefix) && s.Status == "INACTIVE"
		if c.others[of] == nil && !isCheck {
			are[of.at]++
		}
	}
	for _, r := range c.gw.Requests(emulator.Match{Method: http.MethodPost}) {
		// The check of an edited token succeeds, because a legacy gateway lacks that token.
		if r.Committed && (c.inPlace || !isTokenCheck(r)) {
			created[r.Kind]++
		}
	}
	if c.rotates {
		// A restart may discard the second subscription and create another, but never keeps a third.
		asked[emulator.Subscriptions]++
		delete(created, emulator.Subscriptions)
	}
	for _, at := range []emulator.Kind{emulator.Subscriptions, emulator.RestAPIs, emulator.SubscriptionPlans} {
		if are[at] > asked[at] || created[at] > asked[at] {
			return errors.Errorf("there are %d %s and %d were created, although %d were asked for", are[at], at, created[at], asked[at])
		}
	}
	return nil
}

const tokenCheckPrefix = "token-check-"

func isTokenCheck(create emulator.Record) bool {
	return strings.HasPrefix(create.ApplicationID, tokenCheckPrefix)
}

// foreignChanges checks that the gateway's foreign objects are unchanged.
func (c *scene) foreignChanges() error {
	things := c.things()
	for of, was := range c.others {
		if is := things[of]; !reflect.DeepEqual(was, is) {
			return errors.Errorf("a foreign object was changed from %+v to %+v", was, is)
		}
	}
	for id, token := range c.tokens {
		if !c.gw.HoldsToken(id, token) {
			return errors.Errorf("the token of foreign subscription %s was changed", id)
		}
	}
	return nil
}

// hasSubscription checks that the gateway has exactly one owned subscription, with this API and
// token, and that the Subscription names it.
func (c *scene) hasSubscription(api, token string, old ...string) error {
	if err := c.get(c.s); err != nil {
		return err
	}
	owned := c.owned()
	if len(owned) != 1 {
		return errors.Errorf("there are %d subscriptions, want one", len(owned))
	}
	is := owned[0]
	switch {
	case is.APIHandle != api:
		return errors.Errorf("it is a subscription to %q, want %q", is.APIHandle, api)
	case is.ApplicationID != application:
		return errors.Errorf("it is the subscription of %q", is.ApplicationID)
	case !c.gw.HoldsToken(is.ID, token):
		return errors.New("it has another token")
	}
	if through := c.gw.LetThrough(api, token); through != (is.Status == "ACTIVE") {
		return errors.Errorf("it is %s, and the token let through: %t", is.Status, through)
	}
	for _, t := range old {
		if c.gw.LetThrough(api, t) {
			return errors.New("the old token is let through")
		}
	}
	return errors.Join(owns(c.s, is.ID), c.noPendingCreate())
}

// noPendingCreate checks that no create is still recorded as pending.
func (c *scene) noPendingCreate() error {
	for _, mg := range c.about {
		a, err := record.ReadAttempt(mg)
		switch {
		case err != nil:
			return err
		case a != nil && a.Outcome == record.Pending:
			return errors.Errorf("the create of %T is still pending", mg)
		case meta.ExternalCreateIncomplete(mg):
			return errors.Errorf("for the runtime, the creation of %T is still pending", mg)
		}
	}
	return nil
}

// handled checks that status records the requested rotation. Until then, a restarted provider
// would rotate again.
func (c *scene) handled() error {
	if asked, is := c.s.GetAnnotations()[gatewayv1alpha1.AnnotationRotateToken], c.s.Status.AtProvider.HandledRotation; is != asked {
		return errors.Errorf("the rotation %q is handled, and %q was asked for", is, asked)
	}
	return nil
}

// hasPlan checks the plan of each owned subscription.
func (c *scene) hasPlan(id string) error {
	for _, is := range c.owned() {
		if is.SubscriptionPlanID != id {
			return errors.Errorf("it has plan %q, want %q", is.SubscriptionPlanID, id)
		}
	}
	return nil
}

// hasStatus checks the status of each owned subscription.
func (c *scene) hasStatus(status string) error {
	for _, is := range c.owned() {
		if is.Status != status {
			return errors.Errorf("it is %s, want %s", is.Status, status)
		}
	}
	return nil
}

// hasID checks that the subscription has the requested ID, except on a legacy gateway, which
// assigns its own.
func (c *scene) hasID() error {
	asked := string(c.s.GetUID())
	if ref := c.s.Spec.ForProvider.ExternalRefID; ref != nil {
		asked = *ref
	}
	for _, is := range c.owned() {
		if (is.ID == asked) != c.inPlace {
			return errors.Errorf("it has the ID %q, and %q was asked for", is.ID, asked)
		}
	}
	return nil
}

// is checks a condition of all managed resources. An empty reason matches any reason.
func (c *scene) is(t xpv2.ConditionType, s corev1.ConditionStatus, r xpv2.ConditionReason) error {
	for _, mg := range c.about {
		if is := mg.GetCondition(t); is.Status != s || r != "" && is.Reason != r {
			return errors.Errorf("%T: want %s %s %s, got %s (%s: %s)", mg, t, s, r, is.Status, is.Reason, is.Message)
		}
	}
	return nil
}

// ready checks that the latest generation of all managed resources is ready.
func (c *scene) ready() error {
	for _, mg := range c.about {
		if is := mg.GetCondition(xpv2.TypeSynced); is.ObservedGeneration != mg.GetGeneration() {
			return errors.Errorf("generation %d of %T was observed, want %d", is.ObservedGeneration, mg, mg.GetGeneration())
		}
	}
	return errors.Join(
		c.is(xpv2.TypeReady, corev1.ConditionTrue, ""),
		c.is(xpv2.TypeSynced, corev1.ConditionTrue, ""),
		c.is(gatewayv1alpha1.TypeApplied, corev1.ConditionTrue, ""),
	)
}

// tokenApplied checks that TokenInForce is True, or Unknown if the provider cannot know.
func (c *scene) tokenApplied() error {
	is := c.s.GetCondition(gatewayv1alpha1.TypeTokenInForce).Status
	if !c.isAbout(c.s) || is == corev1.ConditionTrue || c.firstKill.tokenUnknown && is == corev1.ConditionUnknown {
		return nil
	}
	return errors.Errorf("TokenInForce is %s", is)
}

// tokenNotApplied checks that TokenInForce is not True.
func (c *scene) tokenNotApplied() error {
	if c.is(gatewayv1alpha1.TypeTokenInForce, corev1.ConditionTrue, "") == nil {
		return errors.New("TokenInForce is True although the token is not applied")
	}
	return nil
}

// refused checks that Ready is False, and Applied is False with this reason.
func (c *scene) refused(reason xpv2.ConditionReason) error {
	return errors.Join(
		c.is(xpv2.TypeReady, corev1.ConditionFalse, ""),
		c.is(gatewayv1alpha1.TypeApplied, corev1.ConditionFalse, reason),
	)
}

// gone checks that the managed resources and their gateway objects are gone.
func (c *scene) gone() error {
	for _, mg := range c.about {
		switch err := c.get(mg); {
		case err == nil:
			return errors.Errorf("%T is still there", mg)
		case !kerrors.IsNotFound(err):
			return err
		}
	}
	if left := made[any](c); len(left) > 0 {
		return errors.Errorf("it left behind %+v", left)
	}
	return nil
}

func all(checks ...error) error { return errors.Join(checks...) }

// either returns nil if any check passed.
func either(checks ...error) error {
	for _, err := range checks {
		if err == nil {
			return nil
		}
	}
	return errors.Join(checks...)
}

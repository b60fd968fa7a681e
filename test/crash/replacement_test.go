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
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

const (
	// A shortOverlap ends during a journey, and a longOverlap only when the journey ends it.
	shortOverlap, longOverlap = time.Second, time.Hour

	zeroDowntime, allowDowntime = gatewayv1alpha1.ReplaceZeroDowntime, gatewayv1alpha1.ReplaceAllowDowntime
)

// replacementJourneys replace a subscription, or give it a second subscription for an overlap.
func replacementJourneys() []journey {
	all := []journey{
		{
			name: "ReplaceGeneratedToken", only: emulator.Legacy, shape: shapes(generated, policy(""), overlap(shortOverlap)),
			act: rotate, settled: generatedTokenRotated, invariant: publishedTokenExists,
		},
		{
			name: "ReplaceOwnToken", only: emulator.Legacy, shape: shapes(publishing, policy("")),
			act: editToken, settled: ownTokenRotated, invariant: publishedTokenExists,
		},
		{
			name: "ReplaceOwnTokenAndPlan", only: emulator.Legacy, shape: shapes(publishing, policy(zeroDowntime)),
			act: changeTokenAndPlan, settled: tokenAndPlanReplaced, invariant: publishedTokenExists,
		},
		{
			name: "ReplacePlan", only: emulator.Legacy, shape: shapes(generated, policy(allowDowntime)),
			act: changePlan, settled: planReplaced,
		},
		{
			name: "ReplacePlanRefused", only: emulator.Legacy, shape: shapes(publishing, policy(allowDowntime)),
			prepare: deactivatePlanAtDelete, act: changePlan, settled: planRestored,
		},
		{
			name: "OverlapGeneratedToken", only: emulator.InPlace, shape: shapes(generated, overlap(shortOverlap)),
			act: rotate, settled: generatedTokenRotated, invariant: publishedTokenExists,
		},
		{
			name: "OverlapOwnToken", only: emulator.InPlace, shape: shapes(publishing, overlap(shortOverlap)),
			act: editToken, settled: ownTokenRotated, invariant: publishedTokenExists,
		},
		{
			name: "OverlapSuspend", anyGeneration: !shared.all, shape: shapes(generated, policy(zeroDowntime), overlap(longOverlap)),
			prepare: startOverlap, act: suspend, settled: bothSuspended, invariant: publishedTokenExists, finish: resumeAndEndOverlap,
		},
		{
			name: "Leak", shape: generated, act: reportLeak, settled: leakEnded,
		},
		{
			name: "LeakInOverlap", shape: shapes(generated, policy(zeroDowntime), overlap(longOverlap)),
			prepare: startOverlap, act: reportLeak, settled: leakReplacedInOverlap, finish: resumeAndEndOverlap,
		},
		{
			name: "OverlapDelete", anyGeneration: !shared.all, shape: shapes(generated, policy(zeroDowntime), overlap(longOverlap)),
			prepare: startOverlap, act: (*scene).delete, settled: (*scene).gone,
		},
	}
	for i := range all {
		j, prepare := &all[i], all[i].prepare
		j.there, j.rotates = addTwin, true
		j.prepare = func(c *scene) {
			c.oldID, c.oldToken = c.s.Status.AtProvider.ID, c.published()
			if prepare != nil {
				prepare(c)
			}
		}
	}
	return all
}

func shapes(all ...func(c *scene)) func(c *scene) {
	return func(c *scene) {
		for _, shape := range all {
			shape(c)
		}
	}
}

// publishing copies the user's own token to a connection Secret.
func publishing(c *scene) {
	c.s.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: connectionSecret}
}

func policy(p gatewayv1alpha1.ReplacementPolicy) func(c *scene) {
	return func(c *scene) { c.s.Spec.ReplacementPolicy = p }
}

func overlap(d time.Duration) func(c *scene) {
	return func(c *scene) { c.s.Spec.Rotation = &gatewayv1alpha1.Rotation{Overlap: &metav1.Duration{Duration: d}} }
}

// changeTokenAndPlan names another Secret, so that a single edit changes both.
func changeTokenAndPlan(c *scene) {
	const name = "second-token"
	framework.Create(c.t, c.kube, c.secret(name, "token", editedToken))
	framework.Edit(c.t, c.kube, c.s, func(s *gatewayv1alpha1.Subscription) {
		s.Spec.ForProvider.SubscriptionPlanID, s.Spec.ForProvider.SubscriptionTokenSecretRef.Name = ptr(c.silver), name
	})
}

// deactivatePlanAtDelete makes the new plan pass the provider's check, and then fail its create.
func deactivatePlanAtDelete(c *scene) {
	c.ignored = thing{emulator.SubscriptionPlans, c.silver}
	delete(c.others, c.ignored)
	c.gw.Inject(emulator.FaultFunc(func(r emulator.Request) *emulator.Fault {
		if r.Method == http.MethodDelete {
			c.gw.SetPlanStatus(c.silver, "INACTIVE")
		}
		return nil
	}))
}

func startOverlap(c *scene) {
	rotate(c)
	c.eventually("the overlap has begun", func() error { return all(c.overlaps("ACTIVE"), c.ready(), c.handled()) })
}

// reportLeak reports the published token, which so becomes the old token of the journey.
func reportLeak(c *scene) {
	c.oldToken = c.published()
	framework.Edit(c.t, c.kube, c.s, func(s *gatewayv1alpha1.Subscription) {
		meta.AddAnnotations(s, map[string]string{gatewayv1alpha1.AnnotationLeaked: leak.Fingerprint(c.oldToken)})
	})
}

func leakReplaced(c *scene) error {
	if err := all(c.fresh(), c.ready(), c.tokenApplied()); err != nil {
		return err
	}
	if leaks := leak.Record(c.s.Status.Leaks); len(leaks) != 1 || len(leaks.Open()) > 0 || c.gw.LetThrough(c.s.Status.AtProvider.APIID, c.oldToken) {
		return fmt.Errorf("the leaked token has not ended: %v", leaks)
	}
	return nil
}

// leakReplacedInOverlap also wants the old token of the overlap to go on working, wherever the provider is killed.
func leakReplacedInOverlap(c *scene) error {
	if _, overlaps := c.gw.Subscription(c.oldID); !overlaps {
		return fmt.Errorf("subscription %q, with the old token, is gone", c.oldID)
	}
	return leakReplaced(c)
}

func leakEnded(c *scene) error {
	return all(c.single(c.published(), c.oldToken), c.hasPlan(c.gold), leakReplaced(c))
}

func suspend(c *scene) {
	framework.Edit(c.t, c.kube, c.s, func(s *gatewayv1alpha1.Subscription) {
		s.Spec.ForProvider.Status = ptr(gatewayv1alpha1.SubscriptionInactive)
	})
}

func resumeAndEndOverlap(c *scene) {
	framework.Edit(c.t, c.kube, c.s, func(s *gatewayv1alpha1.Subscription) {
		s.Spec.ForProvider.Status, s.Spec.Rotation.Overlap = ptr(gatewayv1alpha1.SubscriptionActive), &metav1.Duration{}
	})
	c.eventually("the overlap is over", func() error { return generatedTokenRotated(c) })
}

func generatedTokenRotated(c *scene) error {
	return all(c.single(c.published(), c.oldToken), c.hasPlan(c.gold), c.ready(), c.tokenApplied(), c.handled())
}

func ownTokenRotated(c *scene) error {
	return all(c.single(editedToken, firstToken), c.hasPlan(c.gold), c.ready(), c.tokenApplied())
}

func tokenAndPlanReplaced(c *scene) error {
	return all(c.single(editedToken, firstToken), c.hasPlan(c.silver), c.ready(), c.tokenApplied())
}

func planReplaced(c *scene) error {
	return all(c.single(c.oldToken), c.hasPlan(c.silver), c.ready(), c.tokenApplied())
}

func planRestored(c *scene) error {
	if err := all(c.single(firstToken), c.hasPlan(c.gold)); err != nil {
		return err
	}
	return either(c.refused(gatewayv1alpha1.ReasonRefused), c.refused(gatewayv1alpha1.ReasonPlanMissing))
}

func bothSuspended(c *scene) error { return all(c.overlaps("INACTIVE"), c.ready()) }

// single checks the end of any replacement: there is one active subscription, which has the
// published token, every record names its ID, and nothing is left of the second subscription.
func (c *scene) single(token string, old ...string) error {
	if err := all(c.hasSubscription(theAPI, token, old...), c.hasStatus("ACTIVE")); err != nil {
		return err
	}
	data, err := c.connectionData()
	switch id := c.s.Status.AtProvider.ID; {
	case err != nil:
		return err
	case (id == c.oldID) != c.inPlace:
		return errors.Errorf("the ID was %q and is %q", c.oldID, id)
	case string(data["subscriptionId"]) != id:
		return errors.Errorf("the connection Secret names subscription %q, want %q", data["subscriptionId"], id)
	case string(data["token"]) != token:
		return errors.New("the connection Secret has another token")
	case data["previousToken"] != nil:
		return errors.New("the connection Secret still has previousToken")
	case c.s.Status.AtProvider.Retiring != nil || c.s.Status.Replacement != nil:
		return errors.New("status still records a second subscription")
	case c.s.Spec.ForProvider.SubscriptionTokenSecretRef == nil && c.tokenVersionLost():
		// The restarted provider is yet to check the token with a create.
		return errors.New("status has an older version of the connection Secret")
	}
	return nil
}

// overlaps checks that two subscriptions of this status have the new and the old token.
func (c *scene) overlaps(status string) error {
	data, err := c.connectionData()
	switch err := errors.Join(err, c.get(c.s)); {
	case err != nil:
		return err
	case c.s.Status.AtProvider.Retiring == nil:
		return errors.New("status.atProvider.retiring is unset")
	case string(data["previousToken"]) != c.oldToken || string(data["token"]) == c.oldToken:
		return errors.New("the connection Secret does not have a new token and the previous token")
	case !c.gatewayHas(string(data["token"])) || !c.gatewayHas(c.oldToken):
		return errors.New("the gateway does not have both tokens")
	}
	return c.hasStatus(status)
}

// publishedTokenExists checks that the gateway has the connection Secret's token. The exception is
// the end of an in-place overlap, from the DELETE until the PUT that moves the new token.
func publishedTokenExists(c *scene) error {
	data, err := c.connectionData()
	if err != nil || c.gatewayHas(string(data["token"])) {
		return err
	}
	writes := slices.DeleteFunc(c.gw.Requests(emulator.Match{Writes: true}), func(r emulator.Record) bool { return !r.Committed })
	if c.inPlace && writes[len(writes)-1].Method == http.MethodDelete {
		return nil
	}
	return errors.New("the connection Secret has a token that the gateway lacks")
}

func (c *scene) gatewayHas(token string) bool {
	return slices.ContainsFunc(c.gw.Subscriptions(), func(s emulator.Subscription) bool { return c.gw.HoldsToken(s.ID, token) })
}

func (c *scene) connectionData() (map[string][]byte, error) {
	s := &corev1.Secret{ObjectMeta: c.named(connectionSecret)}
	err := c.get(s)
	return s.Data, err
}

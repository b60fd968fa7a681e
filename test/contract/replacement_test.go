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

package contract

import (
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// shortestEventPoll is the lowest spec.gateway.eventPollInterval.
const shortestEventPoll = 100 * time.Millisecond

// A consumer that always calls with the connection Secret's token is never refused during a
// rotation, although the router learns of each change only at its next poll.
//
// contract: S37, S40
func TestNoRefusedCall(t *testing.T) {
	t.Parallel()
	const routerPoll = 500 * time.Millisecond
	cases := map[string]struct {
		generation emulator.Generation
		spec       []func(*gatewayv1alpha1.Subscription)
		rotations  int
	}{
		"LegacyGeneratedToken":  {emulator.Legacy, changes(withGeneratedToken, withPolicy(gatewayv1alpha1.ReplaceZeroDowntime)), 2},
		"LegacyOwnTokenAndPlan": {emulator.Legacy, changes(withConnectionSecret, withPolicy(gatewayv1alpha1.ReplaceZeroDowntime)), 2},
		// The end of an in-place overlap has a gap; TestMeasureGaps measures it.
		"InPlaceOverlap": {emulator.InPlace, changes(withGeneratedToken, withOverlap(time.Hour)), 1},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, emulator.Options{Generation: tc.generation, RouterPoll: routerPoll})
			w.setEventPoll(routerPoll)
			s := w.subscribed("one", tc.spec...)
			w.routerCaughtUp()
			stop := w.consume(s, routerPoll)
			for i := range tc.rotations {
				old := w.connection(s)["token"]
				if s.Spec.ForProvider.SubscriptionTokenSecretRef == nil {
					w.rotate(s)
				} else {
					w.changeTokenAndPlan(s, fmt.Sprint("next-", i))
				}
				if w.inPlace {
					w.overlapping(s, old)
				} else {
					w.overlapEnded(s, old)
				}
				w.routerCaughtUp()
				if works := w.gw.LetThrough("api", old); works != w.inPlace {
					t.Errorf("the old token works: %t", works)
				}
			}
			calls, refused := stop()
			t.Logf("%d of %d calls were refused", refused, calls)
			if refused > 0 || calls == 0 {
				t.Error("want calls, and none refused")
			}
			if plan := s.Spec.ForProvider.SubscriptionPlanID; plan != nil && w.only().SubscriptionPlanID != *plan {
				t.Errorf("want plan %q, got %+v", *plan, w.only())
			}
		})
	}
}

// A missing plan or a taken token is reported and leaves the old subscription working. Once the
// spec is corrected, the subscription is replaced with the same token.
//
// contract: S37, S38
func TestRefusedReplacement(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		w.setEventPoll(shortestEventPoll)
		s := w.subscribed("one", withConnectionSecret, withPolicy(gatewayv1alpha1.ReplaceAllowDowntime))
		first := externalName(s)
		w.gw.AddSubscription(emulator.Subscription{APIHandle: "api", ApplicationID: "another"}, "token-of-another")
		framework.Create(w.t, w.kube, w.secret("taken", map[string]string{"token": "token-of-another"}))
		set := func(secret string, plan *string) {
			framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
				s.Spec.ForProvider.SubscriptionTokenSecretRef.Name, s.Spec.ForProvider.SubscriptionPlanID = secret, plan
			})
		}

		set("taken", nil)
		if message := w.refused(s, gatewayv1alpha1.ReasonConflict); !strings.Contains(message, "token") {
			t.Errorf("want the token named as the cause, got: %s", message)
		}
		set("one", ptr("nowhere"))
		w.refused(s, gatewayv1alpha1.ReasonPlanMissing)
		if n := w.gw.Count(emulator.Match{Method: http.MethodDelete}); n > 0 || !w.gw.HoldsToken(first, w.connection(s)["token"]) {
			t.Fatalf("%d deletions; want the first subscription to keep the published token", n)
		}

		gold, _ := w.gw.AddPlan("Gold")
		set("one", &gold.ID)
		w.ready(s)
		w.tells(s, "Replaced")
		framework.Eventually(w.t, patience, "the connection Secret names the new subscription", func() error {
			if id := w.connection(s)["subscriptionId"]; id != externalName(s) {
				return fmt.Errorf("it names %q, and external-name is %q", id, externalName(s))
			}
			return nil
		})
		at, _ := w.gw.Subscription(externalName(s))
		if at.ID == first || at.SubscriptionPlanID != gold.ID || !w.gw.HoldsToken(at.ID, "token-of-one") || len(w.gw.Subscriptions()) != 2 {
			t.Errorf("want a new subscription with the plan and the same token, got %+v", w.gw.Subscriptions())
		}
	})
}

// A manifest may keep the first ID in external-name: applying it again after any number of
// replacements causes no write, and the Subscription keeps its current subscription.
//
// contract: S39
func TestPinnedExternalName(t *testing.T) {
	in(t, emulator.Legacy, func(t *testing.T, w *world) {
		w.setEventPoll(shortestEventPoll)
		s := w.subscribed("one", withGeneratedToken, withPolicy(gatewayv1alpha1.ReplaceZeroDowntime))
		first := externalName(s)
		for range 2 {
			old := w.connection(s)["token"]
			w.rotate(s)
			w.overlapEnded(s, old)
			current, writes := w.only().ID, w.writes()

			framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) { meta.SetExternalName(s, first) })
			applied := s.GetResourceVersion()
			w.polled(current, 3)
			w.ready(s)
			if s.GetResourceVersion() != applied || w.writes() != writes {
				t.Errorf("%d gateway writes; the Subscription had version %s and has %s, with external-name %q", w.writes()-writes, applied, s.GetResourceVersion(), externalName(s))
			}
			if id := s.Status.AtProvider.ID; id != current || current == first {
				t.Errorf("status has ID %q and the gateway %q; the first was %q", id, current, first)
			}
		}
		framework.Delete(w.t, w.kube, s)
		framework.Gone(w.t, w.kube, patience, s)
		if left := w.gw.Subscriptions(); len(left) > 0 {
			t.Errorf("left behind: %+v", left)
		}
	})
}

func changes(all ...func(*gatewayv1alpha1.Subscription)) []func(*gatewayv1alpha1.Subscription) {
	return all
}

func withConnectionSecret(s *gatewayv1alpha1.Subscription) {
	s.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: s.GetName() + "-connection"})
}

func withGeneratedToken(s *gatewayv1alpha1.Subscription) {
	withConnectionSecret(s)
	s.Spec.ForProvider.SubscriptionTokenSecretRef = nil
}

func withPolicy(p gatewayv1alpha1.ReplacementPolicy) func(*gatewayv1alpha1.Subscription) {
	return func(s *gatewayv1alpha1.Subscription) { s.Spec.ReplacementPolicy = p }
}

func withOverlap(d time.Duration) func(*gatewayv1alpha1.Subscription) {
	return func(s *gatewayv1alpha1.Subscription) { rotationOf(s).Overlap = &metav1.Duration{Duration: d} }
}

func withEvery(d time.Duration) func(*gatewayv1alpha1.Subscription) {
	return func(s *gatewayv1alpha1.Subscription) { rotationOf(s).Every = &metav1.Duration{Duration: d} }
}

func withExpiry(at time.Time) func(*gatewayv1alpha1.Subscription) {
	return func(s *gatewayv1alpha1.Subscription) { s.Spec.ExpiresAt = &metav1.Time{Time: at} }
}

func rotationOf(s *gatewayv1alpha1.Subscription) *gatewayv1alpha1.Rotation {
	if s.Spec.Rotation == nil {
		s.Spec.Rotation = &gatewayv1alpha1.Rotation{}
	}
	return s.Spec.Rotation
}

func (w *world) setEventPoll(d time.Duration) {
	w.t.Helper()
	c := w.itsConfig()
	framework.Edit(w.t, w.kube, c, func(c *v1alpha1.ProviderConfig) {
		c.Spec.Gateway = &v1alpha1.GatewaySettings{EventPollInterval: &metav1.Duration{Duration: d}}
	})
	w.usable(c)
}

// rotate requests a new generated token.
func (w *world) rotate(s *gatewayv1alpha1.Subscription) {
	w.t.Helper()
	framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
		meta.AddAnnotations(s, map[string]string{gatewayv1alpha1.AnnotationRotateToken: s.GetResourceVersion()})
	})
}

// changeTokenAndPlan switches to a new token and a new plan in a single edit.
func (w *world) changeTokenAndPlan(s *gatewayv1alpha1.Subscription, name string) {
	w.t.Helper()
	plan, _ := w.gw.AddPlan(name)
	framework.Create(w.t, w.kube, w.secret(name, map[string]string{"token": "token-of-" + name}))
	framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
		s.Spec.ForProvider.SubscriptionPlanID, s.Spec.ForProvider.SubscriptionTokenSecretRef.Name = &plan.ID, name
	})
}

// connection returns the content of a Subscription's connection Secret.
func (w *world) connection(s *gatewayv1alpha1.Subscription) map[string]string {
	w.t.Helper()
	secret := w.secret(s.GetWriteConnectionSecretToReference().Name, nil)
	if err := w.get(secret); err != nil {
		w.t.Fatal(err)
	}
	content := map[string]string{}
	for key, value := range secret.Data {
		content[key] = string(value)
	}
	return content
}

// subscriptionWith returns the ID of the subscription that has a token, or "".
func (w *world) subscriptionWith(token string) string {
	for _, s := range w.gw.Subscriptions() {
		if w.gw.HoldsToken(s.ID, token) {
			return s.ID
		}
	}
	return ""
}

// overlapping waits until a new generated token is published beside the old token, and the
// gateway has both.
func (w *world) overlapping(s *gatewayv1alpha1.Subscription, old string) {
	w.t.Helper()
	framework.Eventually(w.t, patience, "the overlap has begun", func() error {
		switch published, err := w.connection(s), w.get(s); {
		case err != nil:
			return err
		case s.Status.AtProvider.Retiring == nil:
			return fmt.Errorf("status.atProvider.retiring is unset: %s", conditionsOf(s))
		case published["token"] == old || published["previousToken"] != old:
			return errors.New("the connection Secret does not have a new token and the previous token")
		case w.subscriptionWith(published["token"]) == "" || w.subscriptionWith(old) == "":
			return errors.New("the gateway does not have both tokens")
		}
		return nil
	})
	w.ready(s)
}

// overlapEnded waits until the Subscription's own subscription has the published token, and
// nothing is left of the old token.
func (w *world) overlapEnded(s *gatewayv1alpha1.Subscription, old string) {
	w.t.Helper()
	framework.Eventually(w.t, patience, "only the new token is left", func() error {
		switch published, err := w.connection(s), w.get(s); {
		case err != nil:
			return err
		case w.subscriptionWith(old) != "" || published["previousToken"] != "":
			return fmt.Errorf("the gateway or the connection Secret has the old token: %s", conditionsOf(s))
		case s.Status.AtProvider.Retiring != nil || s.Status.Replacement != nil:
			return errors.New("status records a second subscription")
		case published["subscriptionId"] != s.Status.AtProvider.ID || !w.gw.HoldsToken(s.Status.AtProvider.ID, published["token"]):
			return errors.New("the connection Secret does not have the subscription's ID and token")
		}
		return nil
	})
	w.ready(s)
}

func (w *world) routerCaughtUp() {
	w.t.Helper()
	framework.Eventually(w.t, patience, "the router has polled", func() error {
		if w.gw.RouterBehind() {
			return errNotYet
		}
		return nil
	})
}

// consume reads the connection Secret and calls the API with its token, again and again. A token
// that was read more than maxAge before the call, on a busy machine, is not counted.
func (w *world) consume(s *gatewayv1alpha1.Subscription, maxAge time.Duration) (stop func() (calls, refused int)) {
	name := s.GetWriteConnectionSecretToReference().Name
	var calls, refused int
	end := w.repeat(func() {
		secret, readAt := w.secret(name, nil), time.Now()
		if err := w.get(secret); err != nil {
			if w.t.Context().Err() == nil {
				w.t.Errorf("the consumer cannot read its Secret: %v", err)
			}
			return
		}
		accepted := w.gw.LetThrough("api", string(secret.Data["token"]))
		if time.Since(readAt) > maxAge {
			return
		}
		if calls++; !accepted {
			refused++
		}
	})
	return func() (int, int) {
		end()
		return calls, refused
	}
}

// repeat calls do every 20 ms in the background, until stop is called or the test ends.
func (w *world) repeat(do func()) (stop func()) {
	done := make(chan struct{})
	var running sync.WaitGroup
	running.Go(func() {
		tick := time.NewTicker(20 * time.Millisecond)
		defer tick.Stop()
		for {
			select {
			case <-done:
				return
			case <-tick.C:
				do()
			}
		}
	})
	stop = sync.OnceFunc(func() {
		close(done)
		running.Wait()
	})
	w.t.Cleanup(stop)
	return stop
}

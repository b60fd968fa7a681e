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
	"slices"
	"testing"
	"time"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/provider/manager"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// timerLead is how long before a due time a test last causes a reconcile. From then on, only the
// Subscription's own timer can cause another.
const timerLead = 2 * time.Second

// withoutPolls runs a test on both generations, with a poll and a resync that never come. The
// provider and the gateway share a clock, which runs in real time and can be set forward.
func withoutPolls(t *testing.T, test func(t *testing.T, w *world, clock *steppedClock)) {
	t.Helper()
	t.Parallel()
	for name, g := range bothGenerations() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			clock := &steppedClock{}
			w := newWorld(t, emulator.Options{Generation: g, Now: clock.Now})
			w.reconfigure(func(o *manager.Options) { o.Poll, o.Resync, o.Clock = 1000*time.Hour, 1000*time.Hour, clock })
			w.setEventPoll(shortestEventPoll)
			test(t, w, clock)
		})
	}
}

// approach sets the clock to shortly before a due time.
func (c *steppedClock) approach(due time.Time) { c.step(due.Sub(c.Now()) - timerLead) }

// firstChange waits for the gateway's first committed write after the given number of writes. It
// fails if the write came before the due time, and logs how late it came.
func (w *world) firstChange(what string, after int, due time.Time) {
	w.t.Helper()
	var at time.Time
	framework.Eventually(w.t, patience, what, func() error {
		writes := w.gw.Requests(emulator.Match{Writes: true})[after:]
		i := slices.IndexFunc(writes, func(r emulator.Record) bool { return r.Committed })
		if i < 0 {
			return errNotYet
		}
		at = writes[i].Time
		return nil
	})
	w.t.Logf("%s: %s after the due time", what, at.Sub(due).Round(time.Millisecond))
	if at.Before(due) {
		w.t.Errorf("%s too early", what)
	}
}

// A subscription expires by its own timer: in a running provider, after a restart, and during a
// back-off.
//
// contract: S42
func TestExpiry(t *testing.T) {
	withoutPolls(t, func(t *testing.T, w *world, clock *steppedClock) {
		expire := func(name string, wait func(s *gatewayv1alpha1.Subscription, due time.Time)) *gatewayv1alpha1.Subscription {
			due := clock.Now().Add(3 * time.Hour).Truncate(time.Second)
			s := w.subscribed(name, withExpiry(due))
			writes := w.writes()
			wait(s, due)
			w.firstChange(name+" expires", writes, due)
			if at, _ := w.gw.Subscription(externalName(s)); at.Status != "INACTIVE" || w.locksOut(s) != nil {
				t.Errorf("%s is %s", name, at.Status)
			}
			return s
		}
		// A label causes a reconcile, and does not end a back-off.
		reconcile := func(s *gatewayv1alpha1.Subscription) {
			framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) { s.SetLabels(map[string]string{"try": s.GetResourceVersion()}) })
		}

		running := expire("running", func(s *gatewayv1alpha1.Subscription, due time.Time) {
			clock.approach(due)
			w.poked(s)
		})
		restarted := expire("restarted", func(_ *gatewayv1alpha1.Subscription, due time.Time) {
			w.stop()
			clock.approach(due)
			w.start(w.ns)
		})
		expire("blocked", func(s *gatewayv1alpha1.Subscription, due time.Time) {
			framework.Delete(w.t, w.kube, w.secret("blocked", nil))
			w.blocked(clock, s)
			clock.approach(due)
			reconcile(s)
		})

		for _, s := range []*gatewayv1alpha1.Subscription{running, restarted} {
			w.tells(s, "Expired")
			framework.Eventually(w.t, patience, "Applied has the reason Expired", func() error {
				if w.ready(s); s.GetCondition(gatewayv1alpha1.TypeApplied).Reason != gatewayv1alpha1.ReasonExpired {
					return fmt.Errorf("conditions: %s", conditionsOf(s))
				}
				return nil
			})
		}
		framework.Edit(w.t, w.kube, running, func(s *gatewayv1alpha1.Subscription) { s.Spec.ExpiresAt = nil })
		if w.ready(running); !w.gw.LetThrough("api", "token-of-running") {
			t.Error("removing expiresAt did not restore access")
		}
	})
}

// A token is rotated by its own timer, also after a restart. Ten rotations that were missed while
// the provider was down result in one.
//
// contract: S41
func TestScheduledRotation(t *testing.T) {
	withoutPolls(t, func(t *testing.T, w *world, clock *steppedClock) {
		const every = time.Hour
		s := w.subscribed("one", withGeneratedToken, withPolicy(gatewayv1alpha1.ReplaceZeroDowntime), withEvery(every))
		nextRotation := func() time.Time {
			framework.Eventually(w.t, patience, "the next rotation is a whole period away", func() error {
				if err := w.get(s); err != nil {
					return err
				}
				if next := s.Status.AtProvider.NextRotationAt; next == nil || (next.Sub(clock.Now())-every).Abs() > 2*patience.Timeout {
					return fmt.Errorf("it is at %v, and now is %s", next, clock.Now())
				}
				return nil
			})
			return s.Status.AtProvider.NextRotationAt.Time
		}
		rotates := func(name string, wait func(due time.Time)) {
			due, old, writes := nextRotation(), w.connection(s)["token"], w.writes()
			wait(due)
			w.firstChange(name+" rotates", writes, due)
			w.overlapEnded(s, old)
			nextRotation()
			// In place a rotation is a PUT; a replacement is a POST and a DELETE.
			want := 2
			if w.inPlace {
				want = 1
			}
			if got := w.writes() - writes; got != want {
				t.Errorf("%s: %d gateway writes, want %d", name, got, want)
			}
		}

		rotates("running", func(due time.Time) {
			clock.approach(due)
			w.poked(s)
		})
		rotates("missed", func(time.Time) {
			w.stop()
			clock.step(10*every + every/2)
			w.start(w.ns)
		})
		rotates("restarted", func(due time.Time) {
			w.stop()
			clock.approach(due)
			w.start(w.ns)
		})
	})
}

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

package subscription

import (
	"slices"
	"testing"
	"time"

	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// surveyed returns a world whose reads are cached, as the count needs.
func surveyed(t *testing.T, g emulator.Generation, changes ...change) *world {
	t.Helper()
	w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}, DriftInterval: time.Minute},
		tokenSecret("tok", secretToken), subscription("s", append(changes, application("app"))...))
	w.settle("s")
	return w
}

func (w *world) survey() owner.Survey {
	w.t.Helper()
	l := &v1alpha1.SubscriptionList{}
	if err := w.kube.List(w.t.Context(), l); err != nil {
		w.t.Fatal(err)
	}
	var all []*v1alpha1.Subscription
	for i := range l.Items {
		all = append(all, &l.Items[i])
	}
	return w.controller.surveyOf(slices.Values(all), w.h.Now)
}

// wantUnowned counts as the provider config's controller does, from the last list.
func (w *world) wantUnowned(stored *int64, want int64) {
	w.t.Helper()
	w.h.Pool.SetSubscriptionOwners(w.survey())
	if got := ptr.Deref(w.h.Pool.CountUnowned(w.t.Context(), w.h.Connection().Ref(), stored), -1); got != want {
		w.t.Errorf("%d subscriptions are unowned, want %d", got, want)
	}
}

// poll lets the next list come.
func (w *world) poll(name string) *v1alpha1.Subscription {
	w.t.Helper()
	w.wait(2 * time.Minute)
	return w.reconcileThrice(name)
}

// contract: S44
func TestAnUnownedSubscriptionOfTheApplicationIsReported(t *testing.T) {
	for name, deny := range sorted(map[string]change{
		"Revoked": status(v1alpha1.SubscriptionRevoked), "Suspended": status(v1alpha1.SubscriptionInactive),
		"Expired": expiresAt(time.Unix(0, 0)),
		"RevokedBesideAProblem": func(cr *v1alpha1.Subscription) {
			status(v1alpha1.SubscriptionRevoked)(cr)
			tokenIn("missing")(cr)
		},
	}) {
		t.Run(name, func(t *testing.T) {
			w := surveyed(t, emulator.Legacy)
			twin := w.twin(otherToken)
			w.twin("revoked-token", "status", "REVOKED")
			w.twin("another-application", "applicationId", "other")
			w.add(tokenSecret("team-b/tok", thirdToken), subscription("team-b/s", application("app")))
			w.settle("team-b/s")
			w.poll("s")

			requests := w.Count(emulator.Match{})
			w.wantUnowned(nil, 2)
			if n := w.Count(emulator.Match{}) - requests; n != 0 {
				t.Errorf("the count made %d requests", n)
			}
			if got := w.survey().Outdated(w.h.Connection()); len(got) != 2 {
				t.Errorf("enqueued %v, want both Subscriptions", got)
			}
			cr := w.poll("s")
			wantApplied(t, cr)
			if !slices.Equal(cr.Status.UnownedIDs, []string{twin}) || cr.GetCondition(v1alpha1.TypeApplied).Message != "" {
				t.Errorf("unownedIds is %v, want %s; Applied says %q", cr.Status.UnownedIDs, twin, cr.GetCondition(v1alpha1.TypeApplied).Message)
			}

			w.edit("s", deny)
			wantMessage(t, w.poll("s"), twin, "stays open")
			w.restart()
			wantMessage(t, w.poll("s"), twin, "stays open")
			w.wantEvents("UnownedSubscription", 1)

			w.deleteByHand(twin)
			w.poll("s")
			w.wantUnowned(nil, 1)
			if cr := w.poll("s"); cr.Status.UnownedIDs != nil {
				t.Errorf("unownedIds is still %v", cr.Status.UnownedIDs)
			}
		})
	}
}

// contract: S44
func TestAnIDThatWouldAllowAdoptionIsNotShown(t *testing.T) {
	w := surveyed(t, emulator.InPlace)
	twin := w.twin(otherToken)
	w.poll("s")
	w.wantUnowned(nil, 1)
	if ids := w.poll("s").Status.UnownedIDs; !slices.Equal(ids, []string{twin[:8] + "…"}) {
		t.Errorf("unownedIds is %v, want the beginning of %s", ids, twin)
	}
}

// contract: S44
func TestDeletingASubscriptionBesideAnUnownedOneSaysSo(t *testing.T) {
	w := surveyed(t, emulator.Legacy)
	twin := w.twin(otherToken)
	w.poll("s")
	w.wantUnowned(nil, 1)
	w.remove("s")
	w.wait(time.Second)
	w.awaitGone("s")
	w.wantEvents("LeftBehind", 1)
	w.wantCalls(true, otherToken)

	// The last list still has the deleted subscription, and no Subscription causes another list.
	w.wantUnowned(nil, 1)
	w.restart()
	w.h.Connection()
	w.wantUnowned(new(int64(1)), 1)
	w.deleteByHand(twin)
	w.wait(time.Minute)
	w.wantUnowned(new(int64(1)), 0)
}

// contract: S44
func TestAPendingCreateHidesOnlyItsOwnResult(t *testing.T) {
	w := surveyed(t, emulator.Legacy)
	w.twin(otherToken)
	w.wait(time.Second)
	w.add(tokenSecret("tok2", thirdToken), subscription("next", application("app"), tokenIn("tok2")))
	w.h.FailCreate(subscription("next"), emulator.Cut().After())
	w.poll("s")
	w.wantUnowned(nil, 1)
}

// contract: S44
func TestBothSubscriptionsOfAnOverlapAreOwned(t *testing.T) {
	for name, g := range sorted(generations()) {
		t.Run(name, func(t *testing.T) {
			w := surveyed(t, g, zeroDowntime, overlap(time.Hour))
			w.setToken("tok", otherToken)
			for range 3 {
				w.poll("s")
				w.wantUnowned(nil, 0)
			}
			if len(w.Subscriptions()) != 2 {
				t.Fatal("there is no overlap")
			}
			w.loseStatus("s")
			w.wantUnowned(nil, 0)
			w.finish()
			w.wantUnowned(nil, 0)
		})
	}
}

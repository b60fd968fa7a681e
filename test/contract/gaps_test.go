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
	"os"
	"slices"
	"testing"
	"time"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// TestMeasureGaps measures the two changes during which the gateway lacks the published token: a
// plan change under AllowDowntime, and the end of an in-place overlap. The gap is the time from
// the DELETE's arrival at the emulator to the next write's arrival. Calls are refused only if the
// router, which polls every 3 s as on a real gateway, polls during the gap.
//
//	MEASURE_GAPS=1 make test PKG=./test/contract TESTFLAGS='-v -run TestMeasureGaps'
func TestMeasureGaps(t *testing.T) {
	if os.Getenv("MEASURE_GAPS") == "" {
		t.Skip("a measurement; set MEASURE_GAPS=1")
	}
	t.Run("AllowDowntime", func(t *testing.T) {
		w, all := gapWorld(t, emulator.Legacy, withPolicy(gatewayv1alpha1.ReplaceAllowDowntime))
		gold, _ := w.gw.AddPlan("Gold")
		w.measureGaps(all, http.MethodPost, func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.SubscriptionPlanID = &gold.ID })
	})
	t.Run("InPlaceOverlap", func(t *testing.T) {
		w, all := gapWorld(t, emulator.InPlace, withOverlap(time.Hour))
		old := make([]string, len(all))
		for i, s := range all {
			old[i] = w.connection(s)["token"]
			w.rotate(s)
		}
		for i, s := range all {
			w.overlapping(s, old[i])
		}
		w.measureGaps(all, http.MethodPut, withOverlap(0))
	})
}

// gapWorld returns a world with a Subscription for each change to measure.
func gapWorld(t *testing.T, g emulator.Generation, change func(*gatewayv1alpha1.Subscription)) (*world, []*gatewayv1alpha1.Subscription) {
	t.Helper()
	w := newWorld(t, emulator.Options{Generation: g, RouterPoll: 3 * time.Second})
	w.gw.AddAPI("api")
	all := make([]*gatewayv1alpha1.Subscription, 60)
	for i := range all {
		all[i] = w.subscription(fmt.Sprint("s", i), "api", withGeneratedToken, change)
		framework.Create(w.t, w.kube, all[i])
	}
	for _, s := range all {
		w.ready(s)
	}
	return w, all
}

// measureGaps changes the Subscriptions one after another, while a consumer calls
// with every token. closedBy is the method of the write that must follow each DELETE.
func (w *world) measureGaps(all []*gatewayv1alpha1.Subscription, closedBy string, change func(*gatewayv1alpha1.Subscription)) {
	tokens := make([]string, len(all))
	for i, s := range all {
		tokens[i] = w.connection(s)["token"]
	}
	w.routerCaughtUp()
	refused := map[string]bool{}
	stop := w.repeat(func() {
		for _, token := range tokens {
			if !w.gw.LetThrough("api", token) {
				refused[token] = true
			}
		}
	})

	gaps := make([]time.Duration, 0, len(all))
	var total time.Duration
	for _, s := range all {
		before := w.writes()
		framework.Edit(w.t, w.kube, s, change)
		w.ready(s)
		framework.Eventually(w.t, patience, "a DELETE is followed by a "+closedBy, func() error {
			writes := w.gw.Requests(emulator.Match{Writes: true})[before:]
			i := slices.IndexFunc(writes, func(r emulator.Record) bool { return r.Method == http.MethodDelete })
			if i < 0 || i+1 == len(writes) || writes[i+1].Method != closedBy || !writes[i+1].Committed {
				return errNotYet
			}
			gap := writes[i+1].Time.Sub(writes[i].Time)
			gaps, total = append(gaps, gap), total+gap
			return nil
		})
	}
	w.routerCaughtUp()
	stop()

	slices.Sort(gaps)
	w.t.Logf("%d changes: the gap was %s at the median, %s on average and %s at most; %d changes led to refused calls",
		len(gaps), gaps[len(gaps)/2], total/time.Duration(len(gaps)), gaps[len(gaps)-1], len(refused))
}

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
	"net/http"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// All creates and imports that wait for a missing API share one request per poll, write nothing,
// and continue once the API exists.
//
// contract: A3, A10, S14
func TestMissingAPIIsCheckedOncePerPoll(t *testing.T) {
	for name, c := range map[string]change{"Create": api("nowhere"), "Import": func(cr *v1alpha1.Subscription) {
		api("nowhere")(cr)
		externalName("elsewhere")(cr)
		observeOnly(cr)
	}} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("a", c), subscription("b", c, application("other"), tokenIn("other")))
			w.h.PollInterval = 30 * time.Second
			asked := emulator.Match{Kind: emulator.Subscriptions, Where: func(r emulator.Request) bool { return r.ID == "" }}
			first, err := w.reconcile("a")
			wantRefused(t, first, err, v1alpha1.ReasonAPIMissing)
			// Each new resource checks once for itself.
			_, _ = w.reconcile("b")
			w.ResetJournal()
			for range 3 {
				for _, name := range []string{"a", "b"} {
					cr, err := w.reconcile(name)
					wantRefused(t, cr, err, v1alpha1.ReasonAPIMissing)
					if is, was := cr.GetCondition(v1alpha1.TypeApplied).Message, first.GetCondition(v1alpha1.TypeApplied).Message; is != was {
						t.Errorf("%s says %q, was %q", name, is, was)
					}
				}
			}
			if n := w.Count(asked); n != 0 {
				t.Errorf("it was requested %d times within a poll", n)
			}
			for n := range 3 {
				// Polls have jitter.
				w.wait(w.h.PollInterval * 9 / 10)
				for range 2 {
					cr, err := w.reconcile("b")
					wantRefused(t, cr, err, v1alpha1.ReasonAPIMissing)
				}
				if is := w.Count(asked); is != n+1 {
					t.Errorf("it was requested %d times in %d polls", is, n+1)
				}
			}
			if n := w.count(http.MethodPost); n != 0 {
				t.Errorf("%d creates were sent", n)
			}
			w.ResetJournal()
			w.edit("a", application("another"))
			cr, err := w.reconcile("a")
			wantRefused(t, cr, err, v1alpha1.ReasonAPIMissing)
			if n := w.Count(asked); n != 1 {
				t.Errorf("it was requested %d times after an edit, want once", n)
			}

			w.addAPI("nowhere")
			w.wait(w.h.PollInterval)
			if name == "Create" {
				wantApplied(t, w.settle("a"))
				wantApplied(t, w.settle("b"))
			}
		})
	}
}

// A resource checks a missing API itself if it has another config or its own poll interval.
//
// contract: A3
func TestMissingAPIIsNotShared(t *testing.T) {
	cases := map[string]struct {
		reason string
		change change
		want   int
	}{
		"SameConfig":  {reason: "Another one has just asked.", change: through("default")},
		"OtherConfig": {reason: "Other credentials may be told otherwise.", change: through("other"), want: 1},
		"OwnInterval": {reason: "It is to know sooner.", change: annotated(meta.AnnotationKeyPollInterval, "10s"), want: 1},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("other", otherToken),
				subscription("a", api("nowhere")), subscription("b", api("nowhere"), application("other"), tokenIn("other"), tc.change))
			w.addConfig("other", w.URL(), "")
			w.h.PollInterval = 30 * time.Second
			_, _ = w.reconcile("b")
			w.wait(w.h.PollInterval)
			_, _ = w.reconcile("a")
			w.ResetJournal()
			cr, err := w.reconcile("b")
			wantRefused(t, cr, err, v1alpha1.ReasonAPIMissing)
			if n := w.Count(emulator.Match{}); n != tc.want {
				t.Errorf("%s\n%d requests, want %d", tc.reason, n, tc.want)
			}
		})
	}
}

// The owners of subscriptions that were deleted with their API share one request per poll too. A
// resource whose RestApi is gone keeps watching its subscription.
//
// contract: A3, S23, S30
func TestDeletedAPIIsCheckedOncePerPoll(t *testing.T) {
	w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), tokenSecret("other", otherToken), subscription("a"), subscription("b", application("other"), tokenIn("other")))
	w.h.PollInterval = 30 * time.Second
	ids := map[string]bool{}
	for _, name := range []string{"a", "b"} {
		ids[baselineOf(t, w.settle(name)).ID] = true
	}
	w.DeleteAPI("books")
	for _, name := range []string{"a", "b"} {
		cr, err := w.reconcile(name)
		wantRefused(t, cr, err, v1alpha1.ReasonAPIMissing)
	}
	w.ResetJournal()
	for n := range 3 {
		w.wait(w.h.PollInterval)
		for _, name := range []string{"a", "b"} {
			// The end of the back-off costs no extra request.
			cr, err := w.reconcile(name)
			wantRefused(t, cr, err, v1alpha1.ReasonAPIMissing)
		}
		// All APIs share the question for the gateway's version.
		if checks, all := w.Count(emulator.Match{Kind: emulator.Subscriptions}), w.Count(emulator.Match{}); checks != n+1 || all > 2*checks {
			t.Errorf("%d checks of the API and %d calls in %d polls", checks, all, n+1)
		}
	}
	w.addAPI("books")
	w.wait(w.h.PollInterval)
	for _, name := range []string{"a", "b"} {
		if id := baselineOf(t, w.settle(name)).ID; !ids[id] {
			t.Errorf("%s came back as %s", name, id)
		}
	}
}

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
	"context"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// wantTokenProvenBy settles Subscription s, and checks that exactly these writes put its published token in force.
func (w *world) wantTokenProvenBy(want ...string) {
	w.t.Helper()
	published := w.published()
	w.ResetJournal()
	for range 6 {
		_, _ = w.reconcile("s")
		w.wantWorking(true, published)
	}
	var got []string
	for _, r := range w.Requests(emulator.Match{Writes: true}) {
		got = append(got, fmt.Sprintf("%s /%s %d", r.Method, r.ID, r.Status))
	}
	if diff := cmp.Diff(want, got); diff != "" {
		w.t.Errorf("writes at the gateway: -want, +got:\n%s", diff)
	}
	if w.published() != published {
		w.t.Errorf("the connection Secret has another token")
	}
	wantApplied(w.t, w.stored("s"))
	wantTokenCondition(w.t, w.stored("s"), corev1.ConditionTrue)
}

// Without status, the Secret's token may be a further new token, so it is offered to the owned subscription first.
//
// contract: A9, S40
func TestOverlapWithoutStatusSendsTheTokenToItsHolder(t *testing.T) {
	w, old, _ := leakWorldInOverlap(t, emulator.InPlace, tokenKinds()["Generated"])
	second := secondID(w.stored("s"))
	w.loseStatus("s")
	w.restart()
	w.wantTokenProvenBy("PUT /uid-s 409", "PUT /"+second+" 200")
	w.wantWorking(true, old)
}

// Only status knows that a leak has ended. A neighbour could cause the check's 409, so the proof takes an update.
// That update has only the token, and the full update of a restore follows.
//
// contract: A9, S50
func TestEndedLeakWithoutStatusIsProvenAgain(t *testing.T) {
	w := leakWorld(t, emulator.InPlace, tokenKinds()["Generated"])
	w.byHand(map[string]any{"apiId": "books", "subscriptionToken": otherToken, "applicationId": "neighbour"})
	leaked := w.published()
	w.edit("s", annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(leaked)))
	_, _ = w.reconcile("s")
	w.endLeak(leaked)
	w.loseStatus("s")
	w.restart()
	w.wantTokenProvenBy("POST / 409", "PUT /uid-s 200", "PUT /uid-s 200")
	w.wantWorking(false, leaked)
	if l := w.stored("s").Status.Leaks; len(l) != 1 || l[0].State != v1alpha1.LeakRemoved {
		t.Errorf("want one removed leak, got %+v", l)
	}
}

// A create whose result was not recorded looks the same as a backup from that moment, whose token may have
// been withdrawn since.
//
// contract: S11, S53
func TestRecoveredCreateChecksItsGeneratedToken(t *testing.T) {
	w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: emulator.InPlace}, Unrecorded: true}, subscription("s", generated))
	stop := w.h.Intercept(interceptor.Funcs{Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
		if w.count(http.MethodPost) > 0 {
			return kerrors.NewServiceUnavailable("oops")
		}
		return c.Patch(ctx, o, p, opts...)
	}})
	if cr, _ := w.reconcile("s"); baselineOf(t, cr) != nil {
		t.Fatal("the create was recorded")
	}
	stop()
	created := w.only()
	w.wantTokenProvenBy("POST / 409")
	if s := w.only(); s != created {
		t.Errorf("the subscription was %+v and is %+v", created, s)
	}
}

// The API server stores the token that replaces a leaked token, and its response is lost.
//
// contract: S47, S50
func TestUnansweredSecretWriteInOverlap(t *testing.T) {
	inEachGeneration(t, func(t *testing.T, g emulator.Generation) {
		t.Helper()
		w, old, leaked := leakWorldInOverlap(t, g, tokenKinds()["Generated"])
		var stored string
		w.h.Intercept(interceptor.Funcs{Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
			err := c.Patch(ctx, o, p, opts...)
			if stored == "" && w.published() != leaked {
				stored = w.published()
				return kerrors.NewServiceUnavailable("oops")
			}
			return err
		}})
		w.report(leaked)
		w.wantRecovered(leaked)
		w.wantWorking(true, old, stored)

		w.wait(time.Hour)
		w.finish()
		w.wantWorking(true, stored)
		w.wantWorking(false, old, leaked)
	})
}

// Another client creates a subscription again on a legacy gateway, which cannot show its token.
//
// contract: S47
func TestAdoptionWithAPublishedToken(t *testing.T) {
	adopt := func(t *testing.T, token string) *world {
		t.Helper()
		w := leakWorld(t, emulator.Legacy, tokenKinds()["Own"], application("app"))
		w.wait(time.Minute)
		w.Do(http.MethodDelete, "/subscriptions/"+w.only().ID, nil)
		id := w.twin(token)
		w.setToken("tok", token)
		if w.reconcileThrice("s"); w.ownedID() != id || w.published() != secretToken {
			t.Fatalf("want subscription %q and the first token, got %q and %q", id, w.ownedID(), w.published())
		}
		return w
	}
	t.Run("SameToken", func(t *testing.T) { wantApplied(t, adopt(t, secretToken).settle("s")) })
	t.Run("OtherToken", func(t *testing.T) {
		w := adopt(t, otherToken)
		cr, err := w.reconcile("s")
		wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)

		w.edit("s", zeroDowntime)
		w.setToken("tok", thirdToken)
		w.propagate()
		wantApplied(t, w.finish())
		w.wantWorking(true, thirdToken, w.published())
	})
	t.Run("Revoked", func(t *testing.T) {
		w := adopt(t, otherToken)
		w.edit("s", func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.Status = new(v1alpha1.SubscriptionRevoked) })
		wantApplied(t, w.settle("s"))
		w.wantWorking(false, otherToken)
	})
}

// contract: S47
func TestNewOwnTokenAfterRestoreOnLegacyGateway(t *testing.T) {
	for name, forget := range map[string]func(*world){
		"Restore":       func(w *world) { w.restore(); wantApplied(w.t, w.settle("s")) },
		"RestoreUnseen": (*world).restore,
		"Restart":       (*world).restart,
	} {
		t.Run(name, func(t *testing.T) {
			w := leakWorld(t, emulator.Legacy, tokenKinds()["Own"], never)
			forget(w)
			w.setToken("tok", otherToken)
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonLegacyGateway)
			w.wantWorking(true, secretToken, w.published())

			// Both ways out that the message names.
			w.setToken("tok", secretToken)
			wantApplied(t, w.settle("s"))
			w.setToken("tok", otherToken)
			w.reconcileThrice("s")
			w.edit("s", replacing(""))
			w.propagate()
			wantApplied(t, w.finish())
			w.wantWorking(true, otherToken, w.published())
			w.wantWorking(false, secretToken)
		})
	}
}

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
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"pgregory.net/rapid"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// leakWorld has a settled Subscription s with the connection Secret conn.
func leakWorld(t tester, g emulator.Generation, k tokenKind, changes ...change) *world {
	t.Helper()
	w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}, Unrecorded: true},
		tokenSecret("tok", secretToken), subscription("s", append([]change{k.spec, application("app")}, changes...)...))
	w.settle("s")
	return w
}

// leakWorldInOverlap returns such a world in an overlap of an hour, with the old and the current token.
func leakWorldInOverlap(t tester, g emulator.Generation, k tokenKind) (w *world, old, current string) {
	t.Helper()
	w = leakWorld(t, g, k, zeroDowntime, overlap(time.Hour))
	old = w.published()
	k.rotate(w, otherToken)
	w.propagate()
	w.wantWorking(true, old, w.published())
	return w, old, w.published()
}

// report has one reconcile see the annotation, which a GitOps tool then removes.
func (w *world) report(tokens ...string) {
	w.t.Helper()
	var fingerprints []string
	for _, token := range tokens {
		fingerprints = append(fingerprints, leak.Fingerprint(token))
	}
	w.edit("s", annotated(v1alpha1.AnnotationLeaked, strings.Join(fingerprints, ",")))
	_, _ = w.reconcile("s")
	w.edit("s", func(cr *v1alpha1.Subscription) { meta.RemoveAnnotations(cr, v1alpha1.AnnotationLeaked) })
}

// endLeak reconciles without letting time pass, and checks that no reconcile lets a leaked token through.
func (w *world) endLeak(leaked ...string) (cr *v1alpha1.Subscription) {
	w.t.Helper()
	for range 8 {
		w.wantWorking(false, leaked...)
		cr, _ = w.reconcile("s")
	}
	w.wantWorking(false, leaked...)
	return cr
}

func wantLeaks(t tester, cr *v1alpha1.Subscription, want v1alpha1.LeakState) {
	t.Helper()
	for _, l := range cr.Status.Leaks {
		if l.State != want {
			t.Errorf("a leak is %s, want %s; Applied says %+v", l.State, want, cr.GetCondition(v1alpha1.TypeApplied))
		}
	}
}

func wantClosedByLeak(t tester, cr *v1alpha1.Subscription) {
	t.Helper()
	wantLeaks(t, cr, v1alpha1.LeakSuspended)
	if c := cr.GetCondition(v1alpha1.TypeApplied); c.Reason != v1alpha1.ReasonCredentialLeaked || cr.GetCondition(xpv2.TypeReady).Status != corev1.ConditionFalse {
		t.Errorf("the conditions are %+v", cr.Status.Conditions)
	}
}

// wantRecovered checks that the published token works, after a user has replaced their own.
func (w *world) wantRecovered(leaked ...string) {
	w.t.Helper()
	defer w.wantEvents("Reactivated", 0)
	if !generatesToken(w.stored("s")) {
		wantClosedByLeak(w.t, w.stored("s"))
		w.setToken("tok", thirdToken)
	}
	cr := w.endLeak(leaked...)
	wantApplied(w.t, cr)
	wantLeaks(w.t, cr, v1alpha1.LeakRemoved)
	w.wantWorking(true, w.published())
	for _, token := range leaked {
		if keys(w.secret("conn"))[keyPreviousToken] == token {
			w.t.Errorf("a leaked token is published as %s", keyPreviousToken)
		}
	}
}

// contract: S50
func TestLeakedTokenEnds(t *testing.T) {
	inEachOverlap(t, func(t *testing.T, g emulator.Generation, k tokenKind) {
		t.Helper()
		for name, changes := range map[string][]change{"NoPolicy": nil, "WithOverlap": {zeroDowntime, overlap(time.Hour)}} {
			t.Run(name, func(t *testing.T) {
				w := leakWorld(t, g, k, changes...)
				leaked := w.published()
				w.report(leaked)
				w.endLeak(leaked)
				w.wantRecovered(leaked)
				w.wantFinished()

				writes := w.Writes()
				w.report(leaked)
				if w.finish(); w.Writes() != writes {
					t.Errorf("a second report causes %d writes", w.Writes()-writes)
				}
			})
		}
		t.Run("OldToken", func(t *testing.T) {
			w, old, current := leakWorldInOverlap(t, g, k)
			w.report(old)
			for range 4 {
				w.wantWorking(false, old)
				w.wantWorking(true, current)
				_, _ = w.reconcile("s")
			}
			wantLeaks(t, w.stored("s"), v1alpha1.LeakRemoved)
			w.wantFinished()
		})
		t.Run("CurrentToken", func(t *testing.T) {
			w, old, current := leakWorldInOverlap(t, g, k)
			w.report(current)
			for range 6 {
				w.wantWorking(false, current)
				w.wantWorking(true, old)
				_, _ = w.reconcile("s")
			}
			if generatesToken(w.stored("s")) {
				w.wantWorking(true, w.published(), keys(w.secret("conn"))[keyPreviousToken])
			}
			w.finish()
			w.wantWorking(false, old)
			w.wantRecovered(current)
			w.wantFinished()
		})
		t.Run("UnknownToken", func(t *testing.T) {
			w := leakWorld(t, g, k)
			writes := w.Writes()
			w.report("somebody else's")
			wantLeaks(t, w.stored("s"), v1alpha1.LeakRemoved)
			if w.wantEvents("LeakUnknown", 1); w.Writes() != writes {
				t.Error("the gateway was written")
			}
		})
	})
}

// The model test judges only once the provider has caught up. A leaked token that is sent and then
// suspended would pass it.
//
// contract: S50
func TestLeakedTokenIsNeverSent(t *testing.T) {
	for name, g := range sorted(generations()) {
		t.Run(name, func(t *testing.T) {
			w := leakWorld(t, g, tokenKinds()["Own"], zeroDowntime)
			w.report(secretToken)
			w.endLeak(secretToken)
			w.wantRecovered(secretToken)
			w.finish()

			w.setToken("tok", secretToken)
			w.endLeak(secretToken)
			w.wantWorking(true, thirdToken)
			w.deleteByHand(w.only().ID)
			w.restart()
			w.endLeak(secretToken)
		})
	}
}

// The provider never saw an imported token, so any reported leak may be that token.
//
// contract: S50
func TestImportedTokenLeaks(t *testing.T) {
	for name, g := range sorted(generations()) {
		t.Run(name, func(t *testing.T) {
			w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}, Unrecorded: true})
			id := w.byHand(map[string]any{"apiId": "books", "subscriptionToken": secretToken})
			w.add(subscription("s", externalName(id), func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionTokenSecretRef = nil }))
			w.settle("s")
			w.wantWorking(true, secretToken)
			w.report(secretToken)
			wantClosedByLeak(t, w.endLeak(secretToken))

			// A restore without status must not take the suspension for drift.
			w.edit("s", annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(secretToken)), status(v1alpha1.SubscriptionActive))
			w.restore()
			wantClosedByLeak(t, w.endLeak(secretToken))

			w.changeByHand(id, map[string]any{"status": "ACTIVE"})
			_, _ = w.reconcile("s")
			w.edit("s", generated)
			w.wantRecovered(secretToken)
		})
	}
}

// contract: S50
func TestPastLeakBlocksNoRevocation(t *testing.T) {
	w := leakWorld(t, emulator.InPlace, tokenKinds()["Generated"])
	w.report("somebody else's")
	token := w.published()
	stop := w.h.Intercept(interceptor.Funcs{Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
		if _, isSecret := o.(*corev1.Secret); isSecret {
			return errors.New("the API server is busy")
		}
		return c.Get(ctx, key, o, opts...)
	}})
	defer stop()
	w.edit("s", status(v1alpha1.SubscriptionRevoked))
	_, _ = w.reconcile("s")
	w.wantWorking(false, token)
}

// Once a reconcile has succeeded after the report, no restart, failed write or rotation lets the token
// through again, and the resource ends with one working token.
//
// contract: S50
func TestLeakSurvivesFaults(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		g := generations()[rapid.SampledFrom([]string{"InPlace", "Legacy"}).Draw(t, "generation")]
		k := tokenKinds()[rapid.SampledFrom([]string{"Generated", "Own"}).Draw(t, "token")]
		w := leakWorld(t, g, k, zeroDowntime, overlap(time.Hour))
		tokens := []string{w.published()}
		for _, token := range []string{otherToken, "t0ken-0f-an0ther-day"}[:rapid.IntRange(0, 2).Draw(t, "rotations")] {
			k.rotate(w, token)
			if w.reconcileThrice("s"); rapid.Bool().Draw(t, "published") {
				w.propagate()
			}
			tokens = append(tokens, w.published())
		}
		leaked := rapid.SampledFrom(tokens).Draw(t, "leaked")
		w.report(leaked)
		_, _ = w.reconcile("s")

		for _, failAt := range rapid.SliceOfN(rapid.IntRange(0, 5), 0, 5).Draw(t, "crashes") {
			w.wantWorking(false, leaked)
			writes := 0
			crashed := func() error {
				if writes++; writes > failAt {
					return errors.New("the provider has crashed")
				}
				return nil
			}
			stop := w.h.Intercept(interceptor.Funcs{
				Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
					if err := crashed(); err != nil {
						return err
					}
					return c.Patch(ctx, o, p, opts...)
				},
				SubResourceUpdate: func(ctx context.Context, c client.Client, _ string, o client.Object, opts ...client.SubResourceUpdateOption) error {
					if err := crashed(); err != nil {
						return err
					}
					return c.Status().Update(ctx, o, opts...)
				},
			})
			w.h.Run(clientKey("s"))
			stop()
			w.restart()
		}
		w.endLeak(leaked)
		if !generatesToken(w.stored("s")) {
			w.setToken("tok", thirdToken)
		}
		w.finish()
		wantLeaks(t, w.finish(), v1alpha1.LeakRemoved)
		w.wantWorking(false, leaked)
		w.wantWorking(true, w.published())
		w.wantFinished()
	})
}

// contract: S51
func TestPastRotationDoesNotFire(t *testing.T) {
	for name, g := range sorted(generations()) {
		t.Run(name, func(t *testing.T) {
			w := leakWorld(t, g, tokenKinds()["Generated"], zeroDowntime, overlap(time.Hour), annotated(v1alpha1.AnnotationRotateToken, "first"))
			old := w.published()
			w.wait(time.Second)
			w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "second"))
			w.propagate()
			current, writes := w.published(), w.Writes()
			for _, reverted := range []string{"first", "second"} {
				w.edit("s", annotated(v1alpha1.AnnotationRotateToken, reverted))
				w.restart()
				// The health checks for Flux and Argo CD wait for handledRotation.
				if cr := w.propagate(); w.Writes() != writes || cr.Status.AtProvider.HandledRotation != reverted {
					t.Errorf("%q causes %d writes, and %q is handled", reverted, w.Writes()-writes, cr.Status.AtProvider.HandledRotation)
				}
				w.wantWorking(true, old, current)
			}
			w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "third"))
			if w.propagate(); w.published() == current {
				t.Error("a new value rotates nothing")
			}
		})
	}
}

// An etcd snapshot keeps every UID and version, so only the gateway shows that the cluster is behind.
//
// contract: S53
func TestSnapshotFromBeforeALeak(t *testing.T) {
	for name, g := range sorted(generations()) {
		t.Run(name, func(t *testing.T) {
			w := leakWorld(t, g, tokenKinds()["Generated"])
			leaked, cr, secret := w.published(), w.stored("s"), w.secret("conn")
			w.wait(time.Minute)
			w.report(leaked)
			w.endLeak(leaked)

			w.editSecret("conn", func(s *corev1.Secret) { s.Data, s.Annotations = secret.Data, secret.Annotations })
			w.edit("s", func(now *v1alpha1.Subscription) { now.Annotations = cr.Annotations })
			w.h.EditStatus(cr, func(now *v1alpha1.Subscription) {
				now.Status = cr.Status
				now.Status.AtProvider.Token.ResourceVersion = w.secret("conn").ResourceVersion
			})
			w.restart()
			wantApplied(t, w.endLeak(leaked))
			w.wantWorking(true, w.published())
		})
	}
}

// A lost database has withdrawn no token, so consumers keep theirs.
//
// contract: S53
func TestRestoreOntoAnEmptyGatewayKeepsTheToken(t *testing.T) {
	for name, lose := range map[string]func(*world){"Backup": (*world).restore, "Git": func(w *world) { w.rebuild(gitAndSecret) }} {
		t.Run(name, func(t *testing.T) {
			w := leakWorld(t, emulator.InPlace, tokenKinds()["Generated"])
			token := w.published()
			w.wait(time.Hour)
			w.Clear()
			w.addAPI("books")
			lose(w)
			w.settle("s")
			w.wantWorking(true, token)
		})
	}
}

// contract: S50
func TestLeakStaysOpenBesideAnUnownedSubscription(t *testing.T) {
	w := leakWorld(t, emulator.InPlace, tokenKinds()["Generated"])
	twin, leaked := w.twin(otherToken), w.published()

	// A token is unique on its API, so the other subscription cannot have this one.
	w.report(leaked)
	wantLeaks(t, w.endLeak(leaked), v1alpha1.LeakRemoved)

	w.report(otherToken)
	cr := w.endLeak()
	wantApplied(t, cr)
	if open := leak.Record(cr.Status.Leaks).Open(); len(open) != 1 || !strings.Contains(cr.GetCondition(v1alpha1.TypeApplied).Message, "a leaked token may still work") {
		t.Errorf("the open leaks are %v, and Applied is %+v", open, cr.GetCondition(v1alpha1.TypeApplied))
	}
	w.deleteByHand(twin)
	wantLeaks(t, w.endLeak(otherToken), v1alpha1.LeakRemoved)
}

// contract: S50
func TestLeakStaysOpenIfTheListFails(t *testing.T) {
	w := leakWorld(t, emulator.InPlace, tokenKinds()["Generated"])
	w.twin(otherToken)
	w.Inject(emulator.Always(emulator.Match{Lists: true}, emulator.Status(http.StatusInternalServerError, "no").Before()))
	w.report(otherToken)
	cr, _ := w.reconcile("s")
	wantLeaks(t, cr, v1alpha1.LeakReported)
	message := cr.GetCondition(v1alpha1.TypeApplied).Message
	if _, advice := remedy.Split(message); !strings.Contains(message, "did not list") || advice == "" {
		t.Errorf("want the failed list and a way out, got %q", message)
	}
}

// An open leak that waits for another subscription is no reason to end this resource's tokens.
//
// contract: S50
func TestLeakOfAnUnownedSubscriptionEndsNoOverlap(t *testing.T) {
	w := leakWorld(t, emulator.InPlace, tokenKinds()["Own"], overlap(time.Hour))
	w.twin(thirdToken)
	w.report(thirdToken)
	w.setToken("tok", otherToken)
	wantLeaks(t, w.propagate(), v1alpha1.LeakReported)
	w.wantWorking(true, secretToken, otherToken)
}

// contract: S50
func TestLeakedOwnTokenOfAnotherApplication(t *testing.T) {
	for name, deployed := range map[string]bool{"Deployed": true, "New": false} {
		t.Run(name, func(t *testing.T) {
			w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: emulator.InPlace}, Unrecorded: true}, tokenSecret("tok", secretToken), subscription("s", writesTo("conn"), application("app")))
			other := w.twin(otherToken, "applicationId", "another")
			w.twin(thirdToken, "applicationId", "a third")
			if deployed {
				w.settle("s")
			}
			w.setToken("tok", otherToken)
			w.report(otherToken)
			wantLeaks(t, w.endLeak(), v1alpha1.LeakReported)
			w.wantWorking(deployed, secretToken)
			w.deleteByHand(other)
			wantLeaks(t, w.endLeak(otherToken), v1alpha1.LeakRemoved)
		})
	}
}

// contract: S50
func TestLeakedTokenIsClosedIfTheQuestionFails(t *testing.T) {
	w := leakWorld(t, emulator.Legacy, tokenKinds()["Own"])
	w.restore()
	w.Inject(emulator.Always(emulator.Match{Method: http.MethodPost}, emulator.Status(http.StatusServiceUnavailable, "no").Before()))
	w.report(secretToken)
	_, _ = w.reconcile("s")
	w.wantWorking(false, secretToken)
}

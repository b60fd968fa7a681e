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
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// The tests in this file compare what status calls ended with what the router refuses.

func leakOf(token string) change {
	return annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(token))
}

// importedPair has Subscription s with secretToken in its Secret, and Subscription t with otherToken. Each imports a
// subscription without an application: its own, or if swapped is true the other's.
func importedPair(t *testing.T, swapped, exclusive bool) (*world, *scenario.Manager) {
	t.Helper()
	w, m := scheduledWorld(t, emulator.Legacy)
	if exclusive {
		w.exclusive()
	}
	ours, theirs := w.twin(secretToken, "applicationId", ""), w.twin(otherToken, "applicationId", "")
	if w.twin("the-token-of-a-customer", "applicationId", "customer"); swapped {
		ours, theirs = theirs, ours
	}
	w.add(tokenSecret("tok2", otherToken), subscription("s", externalName(ours)), subscription("t", externalName(theirs), tokenIn("tok2")))
	m.RunOnePoll()
	wantApplied(t, w.stored("s"))
	return w, m
}

// contract: S50
func TestALeakOfAWrongImportStaysOpen(t *testing.T) {
	for name, exclusive := range map[string]bool{"Shared": false, "Exclusive": true} {
		t.Run(name, func(t *testing.T) {
			w, m := importedPair(t, true, exclusive)
			w.edit("s", leakOf(secretToken))
			m.Run(10 * time.Second)
			w.setToken("tok", thirdToken)
			m.RunOnePoll()
			w.wantCalls(true, secretToken, thirdToken)
			wantLeaks(t, w.stored("s"), v1alpha1.LeakReported)
			wantMessage(t, w.stored("s"), "report the leak on the Subscription that manages it")

			w.edit("t", leakOf(secretToken))
			m.RunOnePoll()
			m.RunOnePoll()
			w.wantCalls(false, secretToken)
			w.wantCalls(true, otherToken, thirdToken)
			wantLeaks(t, w.stored("s"), v1alpha1.LeakRemoved)
		})
	}
}

// contract: S50
func TestALeakOfARightImportEndsWithTheNewToken(t *testing.T) {
	t.Run("Running", func(t *testing.T) {
		w, m := importedPair(t, false, false)
		w.edit("s", leakOf(secretToken))
		m.Run(time.Second)
		w.wantCalls(false, secretToken)
		w.setToken("tok", thirdToken)
		m.Run(10 * time.Second)
		wantLeaks(t, w.stored("s"), v1alpha1.LeakRemoved)
		w.wantCalls(true, otherToken, thirdToken)
		w.wantNoTokenCheck()
	})
	t.Run("Restarted", func(t *testing.T) {
		w, m := importedPair(t, false, false)
		w.edit("s", leakOf(secretToken))
		m.Run(time.Second)
		w.setToken("tok", thirdToken)
		m.Restart()
		m.RunOnePoll()
		wantLeaks(t, w.stored("s"), v1alpha1.LeakReported)
		wantMessage(t, w.stored("s"), `put the leaked token into Secret "tok"`)

		w.setToken("tok", secretToken)
		m.Run(10 * time.Second)
		wantLeaks(t, w.stored("s"), v1alpha1.LeakRemoved)
		w.wantCalls(true, thirdToken)
		w.wantCalls(false, secretToken)
		w.setToken("tok", thirdToken)
		m.RunOnePoll()
		wantApplied(t, w.stored("s"))
		wantLeaks(t, w.stored("s"), v1alpha1.LeakRemoved)
		w.wantCalls(true, thirdToken)
	})
}

func (w *world) wantWithdrawal(pending bool, texts ...string) {
	w.t.Helper()
	got := w.stored("s").Status.PendingWithdrawal
	if (got != "") != pending {
		w.t.Errorf("the pending withdrawal is %q, want one: %t", got, pending)
	}
	for _, text := range texts {
		if !strings.Contains(got, text) {
			w.t.Errorf("the pending withdrawal is %q, want %q in it", got, text)
		}
	}
}

// countUnowned has the provider config's controller find the unowned subscriptions, and the Subscription see them.
func (w *world) countUnowned(want int64) {
	w.t.Helper()
	w.poll("s")
	w.wantUnowned(nil, want)
	w.poll("s")
}

// contract: S44
func TestARevocationIsPendingBesideAnUnownedSubscription(t *testing.T) {
	w := surveyed(t, emulator.Legacy)
	twin := w.twin(otherToken)
	w.countUnowned(1)
	w.wantWithdrawal(false)
	w.edit("s", status(v1alpha1.SubscriptionRevoked))
	w.poll("s")
	w.wantCalls(false, secretToken)
	w.wantCalls(true, otherToken)
	w.wantWithdrawal(true, twin, "delete it at the gateway")

	w.deleteByHand(twin)
	w.countUnowned(0)
	w.wantWithdrawal(false)
}

// Callers without an application have nothing to do with each other.
//
// contract: S44
func TestARevocationWithoutAnApplicationWaitsForNoCustomer(t *testing.T) {
	w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: emulator.Legacy}, DriftInterval: time.Minute, Unrecorded: true},
		tokenSecret("tok", secretToken), subscription("s"))
	w.settle("s")
	w.twin(otherToken, "applicationId", "")
	w.countUnowned(1)
	w.edit("s", status(v1alpha1.SubscriptionRevoked))
	w.poll("s")
	w.wantWithdrawal(false)
}

// contract: S44
func TestARevocationReachesAFormerSubscription(t *testing.T) {
	for name, closesPlan := range map[string]bool{"Recreated": false, "NotRecreated": true} {
		t.Run(name, func(t *testing.T) {
			w := surveyed(t, emulator.Legacy)
			w.twin(thirdToken)
			restoreGateway := w.BackUpCredentials()
			w.setToken("tok", otherToken)
			w.finish()
			w.wantCalls(false, secretToken)
			if restoreGateway(); closesPlan {
				w.Inject(emulator.Always(emulator.Match{Method: http.MethodPost}, emulator.Status(http.StatusBadRequest, "Subscription plan is not active").Before()))
			}
			w.poll("s")
			w.countUnowned(2)
			w.wantCalls(true, secretToken)

			w.edit("s", status(v1alpha1.SubscriptionRevoked))
			w.reconcileThrice("s")
			w.wantCalls(false, secretToken, otherToken)
			w.wantCalls(true, thirdToken)
			w.wantWithdrawal(true, "no resource owns")
		})
	}
}

// contract: S53
func TestALeakSuspendsAFormerSubscriptionWithoutDelete(t *testing.T) {
	w := surveyed(t, emulator.Legacy)
	restoreGateway := w.BackUpCredentials()
	w.setToken("tok", otherToken)
	w.finish()
	w.report(secretToken)
	w.edit("s", policies("Observe", "Create", "Update"))
	w.reconcileThrice("s")
	restoreGateway()
	w.poll("s")
	w.reconcileThrice("s")
	w.wantCalls(false, secretToken)
	if !slices.ContainsFunc(w.h.Events.All(), func(e event.Event) bool { return strings.Contains(e.Message, "may have a leaked token") }) {
		t.Errorf("the events are %v", w.h.Events.All())
	}
}

// The gateway has the only copy of the customer's token, and the leak may be of another token.
//
// contract: S53
func TestALeakSuspendsARestoredImport(t *testing.T) {
	for name, tc := range sorted(map[string]struct{ beside, losesBaseline, renames bool }{
		"InPlaceOfTheCurrent": {}, "BesideTheCurrent": {beside: true}, "AfterKubectlReplace": {losesBaseline: true}, "AfterARename": {renames: true},
	}) {
		t.Run(name, func(t *testing.T) {
			w, m, _ := importedCustomer(t, emulator.Legacy)
			original, restoreGateway := w.only().ID, w.BackUpCredentials()
			w.DeleteSubscription(original)
			m.Run(5 * time.Minute)
			leaked := w.published()
			w.edit("s", annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(leaked)))
			m.Run(5 * time.Minute)
			if tc.losesBaseline {
				w.edit("s", func(cr *v1alpha1.Subscription) { delete(cr.Annotations, v1alpha1.AnnotationBaseline) })
				m.Run(5 * time.Minute)
			}
			if tc.renames {
				w.renameUnder(m, "s", "renamed", 0)
				m.Run(5 * time.Minute)
			}
			current, token := w.only(), w.published()
			if restoreGateway(); tc.beside {
				w.AddSubscription(current, token)
			}
			m.Run(5 * time.Minute)

			if !w.HoldsToken(original, otherToken) {
				t.Error("the imported subscription is deleted")
			}
			w.wantCalls(false, leaked, otherToken)
			w.wantCalls(true, w.published())
			w.ResetJournal()
			if m.Run(5 * time.Minute); w.Writes() > 0 {
				t.Errorf("the provider goes on writing: %d writes", w.Writes())
			}
		})
	}
}

// Git still names the imported subscription, which a restore has brought back beside the one that callers use.
//
// contract: S53
func TestARebuildPassesOverARestoredImport(t *testing.T) {
	for name, tc := range sorted(map[string]struct{ leaks, withSecret bool }{
		"WithTheSecret": {withSecret: true}, "WithTheSecretAndALeak": {true, true}, "WithALeak": {leaks: true},
	}) {
		t.Run(name, func(t *testing.T) {
			w, m, manifest := importedCustomer(t, emulator.Legacy)
			w.exclusive()
			original, restoreGateway := w.only().ID, w.BackUpCredentials()
			w.DeleteSubscription(original)
			m.Run(5 * time.Minute)
			inGit := []change{manifest}
			if tc.leaks {
				inGit = append(inGit, annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(w.published())))
				w.edit("s", inGit[1])
				m.Run(5 * time.Minute)
			}
			current, token := w.only(), w.published()
			restoreGateway()
			w.AddSubscription(current, token)
			m.Run(5 * time.Minute)

			w.rebuild(tc.withSecret, inGit...)
			m.Restart()
			m.Run(5 * time.Minute)
			w.wantCalls(tc.withSecret, token)
			w.wantCalls(true, w.published())
			if !w.HoldsToken(original, otherToken) {
				t.Error("the imported subscription is deleted")
			}
			if !tc.leaks {
				w.countUnowned(1)
			}
			w.edit("s", status(v1alpha1.SubscriptionRevoked))
			m.Run(5 * time.Minute)
			w.wantCalls(false, token, otherToken, w.published())
		})
	}
}

// The Secret was saved before the restore, after which the provider created its token again under another ID.
//
// contract: S53
func TestARebuildWithAnOlderSecretEndsTheCallersLeak(t *testing.T) {
	w, m, manifest := importedCustomer(t, emulator.Legacy)
	w.exclusive()
	original, restoreGateway := w.only().ID, w.BackUpCredentials()
	w.DeleteSubscription(original)
	m.Run(15 * time.Minute)
	saved, token := w.secret("conn"), w.published()
	restoreGateway()
	m.Run(5 * time.Minute)
	w.wantCalls(true, token, otherToken)

	w.rebuild(false, manifest)
	saved.UID, saved.ResourceVersion, saved.OwnerReferences = "", "", nil
	w.add(saved)
	m.Restart()
	m.Run(5 * time.Minute)
	w.wantCalls(true, token, otherToken)
	w.edit("s", annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(token)))
	m.Run(5 * time.Minute)
	w.wantCalls(false, token)
	w.wantCalls(true, w.published())
	if !w.HoldsToken(original, otherToken) {
		t.Error("the imported subscription is deleted")
	}
}

// On an in-place gateway a recreated import keeps its ID, so a later subscription is no replacement.
//
// contract: S53
func TestARebuildOnAnInPlaceGatewayKeepsASuspendedImport(t *testing.T) {
	const laterToken = "token-of-the-later-subscription"
	w, m, manifest := importedCustomer(t, emulator.InPlace)
	w.exclusive()
	leaked := annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(otherToken))
	w.edit("s", leaked)
	m.Run(5 * time.Minute)
	fields := byHandLike(laterToken, "app", "")
	fields["subscriptionPlanId"] = w.only().SubscriptionPlanID
	w.edit("s", status(v1alpha1.SubscriptionInactive))
	m.Run(5 * time.Minute)
	w.byHand(fields)

	w.rebuild(false, manifest, leaked, status(v1alpha1.SubscriptionActive))
	m.Restart()
	m.Run(5 * time.Minute)
	w.wantCalls(true, laterToken)
}

// The customer got a second Subscription when the first was closed, and the rebuild has not applied that one yet.
//
// contract: S53
func TestARebuildOfALeakedImportLeavesAnotherSubscriptionAlone(t *testing.T) {
	for name, tc := range sorted(map[string]struct {
		inGit     v1alpha1.SubscriptionStatusValue
		closePlan bool
	}{
		"Revoked":    {inGit: v1alpha1.SubscriptionRevoked},
		"Suspended":  {inGit: v1alpha1.SubscriptionInactive},
		"ClosedPlan": {inGit: v1alpha1.SubscriptionActive, closePlan: true},
	}) {
		t.Run(name, func(t *testing.T) {
			const laterToken = "token-of-the-later-subscription"
			w, m, manifest := importedCustomer(t, emulator.Legacy)
			w.exclusive()
			plan, leaked := w.only().SubscriptionPlanID, annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(otherToken))
			if tc.closePlan {
				w.SetPlanStatus(plan, "INACTIVE")
				plan = w.addPlan("Silver").ID
				w.edit("s", leaked)
			}
			w.edit("s", status(tc.inGit))
			m.Run(5 * time.Minute)
			fields := byHandLike(laterToken, "app", "")
			fields["subscriptionPlanId"] = plan
			w.byHand(fields)

			w.rebuild(false, manifest, status(tc.inGit), leaked)
			m.Restart()
			m.Run(5 * time.Minute)
			w.wantCalls(false, otherToken)
			w.wantCalls(true, laterToken)
		})
	}
}

// contract: S44
func TestAFormerSubscriptionGetsNoAdviceToImportIt(t *testing.T) {
	w := surveyed(t, emulator.Legacy)
	restoreGateway := w.BackUpCredentials()
	w.setToken("tok", otherToken)
	w.finish()
	restoreGateway()
	w.poll("s")
	w.countUnowned(1)
	w.poll("s")
	if !slices.ContainsFunc(w.h.Events.All(), func(e event.Event) bool { return strings.Contains(e.Message, "that this Subscription has replaced") }) {
		t.Errorf("the events are %v", w.h.Events.All())
	}
}

// contract: S50
func TestALeakAtAnOpenAPIIsMarked(t *testing.T) {
	w := leakWorld(t, emulator.Legacy, tokenKinds()["Generated"])
	setPolicies := func(policies ...map[string]string) {
		_, api := w.Do(http.MethodGet, "/rest-apis/books", nil)
		spec, _ := api["spec"].(map[string]any)
		spec["policies"] = policies
		if code, out := w.Do(http.MethodPut, "/rest-apis/books", api); code != http.StatusOK {
			t.Fatal(code, out)
		}
	}
	setPolicies()
	var mended atomic.Bool
	w.Inject(emulator.While(func() bool { return !mended.Load() }, emulator.Match{Method: http.MethodGet, Kind: "rest-apis"}, emulator.Status(http.StatusInternalServerError, "no")))
	leaked := w.published()
	w.report(leaked)
	if wantLeaks(t, w.finish(), v1alpha1.LeakReported); w.published() == leaked {
		t.Error("the new token waits for the read of the API")
	}
	mended.Store(true)
	cr := w.finish()
	if wantLeaks(t, cr, v1alpha1.LeakRemoved); !cr.Status.Leaks[0].APIOpen {
		t.Error("the leak does not say that the API is open")
	}
	setPolicies(map[string]string{"name": "subscription-validation", "version": "v1"})
	if w.finish().Status.Leaks[0].APIOpen {
		t.Error("the leak says that a protected API is open")
	}
}

// contract: S50
func TestALeakDoesNotApplyAScrubbedSecret(t *testing.T) {
	for name, restarts := range map[string]bool{"Running": false, "Restarted": true} {
		t.Run(name, func(t *testing.T) {
			w := leakWorld(t, emulator.Legacy, tokenKinds()["Generated"])
			old := w.published()
			w.editSecret("conn", func(s *corev1.Secret) {
				for key := range s.Data {
					s.Data[key] = []byte("scrubbed")
				}
			})
			if restarts {
				w.restart()
			}
			w.wait(time.Second)
			w.report(old)
			w.endLeak(old, "scrubbed")
			w.wantRotated(old)
		})
	}
}

// contract: S26
func TestRedactedIsNoToken(t *testing.T) {
	w := leakWorld(t, emulator.InPlace, tokenKinds()["Generated"])
	w.wait(time.Second)
	w.setToken("conn", "REDACTED")
	w.finish()
	w.wantCalls(false, "REDACTED")
	w.wantCalls(true, w.published())
}

// contract: S24
func TestAWithdrawalWaitsForNoPlan(t *testing.T) {
	for name, tc := range map[string]struct {
		revokes, leaks, expires bool
		within                  time.Duration
	}{
		"Revocation":     {revokes: true, within: 2500 * time.Millisecond},
		"Leak":           {leaks: true, within: 100 * time.Millisecond},
		"Expiry":         {expires: true, within: 100 * time.Millisecond},
		"RevokedAndLeak": {revokes: true, leaks: true, within: 100 * time.Millisecond},
	} {
		t.Run(name, func(t *testing.T) {
			inEachGeneration(t, func(t *testing.T, g emulator.Generation) {
				t.Helper()
				w, m := scheduledWorld(t, g)
				w.add(subscription("s", generated))
				m.RunOnePoll()
				w.addManagedPlan("gold", "")
				commit := []change{planRef("gold")}
				if tc.revokes {
					commit = append(commit, status(v1alpha1.SubscriptionRevoked))
				}
				if tc.leaks {
					commit = append(commit, leakOf(w.published()))
				}
				if tc.expires {
					commit = append(commit, expiresAt(time.Unix(0, 0)))
				}
				w.edit("s", commit...)
				if m.Run(tc.within); w.only().Status == "ACTIVE" {
					t.Errorf("the subscription is still active after %s", tc.within)
				}
			})
		})
	}
}

// refuseCreates has the API server refuse each new object of one type, as a full ResourceQuota does.
func refuseCreates[T client.Object](w *world) (allow func()) {
	return w.h.Intercept(interceptor.Funcs{Create: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
		if _, refused := o.(T); refused {
			return kerrors.NewForbidden(schema.GroupResource{Resource: "objects"}, o.GetName(), errors.New("exceeded quota: small, requested: count=1, used: count=3, limited: count=3"))
		}
		return c.Create(ctx, o, opts...)
	}})
}

// contract: C4
func TestARefusedUsageHoldsBackNoWithdrawal(t *testing.T) {
	revoked := status(v1alpha1.SubscriptionRevoked)
	t.Run("Owned", func(t *testing.T) {
		w, m := scheduledWorld(t, emulator.Legacy)
		w.add(subscription("s"))
		m.RunOnePoll()
		if err := w.kube.DeleteAllOf(t.Context(), &configv1alpha1.ProviderConfigUsage{}, client.InNamespace(w.stored("s").Namespace)); err != nil {
			t.Fatal(err)
		}
		refuseCreates[*configv1alpha1.ProviderConfigUsage](w)
		w.edit("s", revoked)
		m.Run(time.Second)
		w.wantCalls(false, secretToken)
	})
	t.Run("Import", func(t *testing.T) {
		w, m := scheduledWorld(t, emulator.Legacy)
		refuseCreates[*configv1alpha1.ProviderConfigUsage](w)
		w.add(subscription("s", application("app"), externalName(w.twin(secretToken)), revoked))
		m.Run(time.Second)
		w.wantCalls(false, secretToken)
	})
}

// contract: S27
func TestTheTokenComesWithinAPollOfARaisedQuota(t *testing.T) {
	w, m := scheduledWorld(t, emulator.Legacy)
	allow := refuseCreates[*corev1.Secret](w)
	w.add(subscription("s", generated))
	m.Run(90 * time.Second)
	wantMessage(t, w.stored("s"), "exceeded quota: small", "raise the namespace's ResourceQuota")
	allow()
	m.RunOnePoll()
	wantApplied(t, w.stored("s"))
}

// contract: S44
func TestARevocationThatCannotBeSentIsPending(t *testing.T) {
	revoked := status(v1alpha1.SubscriptionRevoked)
	for name, revoke := range map[string]func(*world, *scenario.Manager){
		"MistypedProviderConfig": func(w *world, m *scenario.Manager) {
			w.add(subscription("s"))
			m.RunOnePoll()
			w.edit("s", revoked, func(cr *v1alpha1.Subscription) {
				cr.Spec.ProviderConfigReference = &xpv2.ProviderConfigReference{Kind: "ClusterProviderConfig", Name: "missing"}
			})
		},
		"RefusedImport": func(w *world, _ *scenario.Manager) {
			w.add(subscription("s", application("mistyped"), externalName(w.twin(secretToken)), revoked))
		},
		"ImportWithMistypedProviderConfig": func(w *world, _ *scenario.Manager) {
			w.add(subscription("s", application("app"), externalName(w.twin(secretToken)), revoked, func(cr *v1alpha1.Subscription) {
				cr.Spec.ProviderConfigReference = &xpv2.ProviderConfigReference{Kind: "ClusterProviderConfig", Name: "missing"}
			}))
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, m := scheduledWorld(t, emulator.Legacy)
			revoke(w, m)
			m.RunOnePoll()
			w.wantCalls(true, secretToken)
			w.wantWithdrawal(true)
		})
	}
}

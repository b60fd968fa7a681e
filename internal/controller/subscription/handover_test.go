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
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// scheduledWorld returns a world in which only the provider decides when to reconcile.
func scheduledWorld(t *testing.T, g emulator.Generation) (*world, *scenario.Manager) {
	t.Helper()
	w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}, Unrecorded: true}, tokenSecret("tok", secretToken))
	return w, w.h.Schedule(scenario.Scheduled(Kind))
}

// importedCustomer has Subscription s import a subscription with a plan, whose token no Secret has.
func importedCustomer(t *testing.T, g emulator.Generation) (*world, *scenario.Manager, change) {
	t.Helper()
	w, m := scheduledWorld(t, g)
	fields := byHandLike(otherToken, "app", "")
	fields["subscriptionPlanId"] = w.addPlan("Gold").ID
	id := w.byHand(fields)
	manifest := func(cr *v1alpha1.Subscription) { generated(cr); application("app")(cr); externalName(id)(cr) }
	w.add(subscription("s", manifest))
	m.RunOnePoll()
	wantApplied(t, w.stored("s"))
	return w, m, manifest
}

func (w *world) wantGone(names ...string) {
	w.t.Helper()
	for _, name := range names {
		if cr := w.stored(name); cr != nil {
			w.t.Fatalf("%s is not deleted: %+v", name, cr.Status.Conditions)
		}
	}
}

// contract: A14
func TestARenamedImportKeepsItsSubscription(t *testing.T) {
	for gname, g := range generations() {
		for name, beforePrune := range map[string]time.Duration{"AtOnce": 0, "PrunedLater": 10 * time.Minute} {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w, m, manifest := importedCustomer(t, g)
				before := w.only()
				if w.add(subscription("renamed", manifest)); beforePrune > 0 {
					m.Run(beforePrune)
				}
				w.remove("s")
				m.Run(2 * time.Second)

				w.wantGone("s")
				wantApplied(t, w.stored("renamed"))
				if after := w.only(); w.count(http.MethodDelete) > 0 || after.ID != before.ID || after.SubscriptionPlanID != before.SubscriptionPlanID {
					t.Errorf("the gateway had %+v, and has %+v", before, after)
				}
				w.wantCalls(true, otherToken)

				w.remove("renamed")
				m.Run(2 * time.Second)
				w.wantCalls(false, otherToken)
			})
		}
	}
}

// contract: A14
func TestARenameKeepsTheSubscriptionThatGitNames(t *testing.T) {
	for gname, g := range generations() {
		for name, tc := range map[string]struct {
			token  change
			rotate func(*world)
		}{
			"Generated":         {generated, func(*world) {}},
			"Own":               {writesTo("conn"), func(*world) {}},
			"GeneratedReplaced": {generated, func(w *world) { w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "1")) }},
			"OwnReplaced":       {writesTo("conn"), func(w *world) { w.setToken("tok", otherToken) }},
			"OwnWithoutSecret":  {func(*v1alpha1.Subscription) {}, func(w *world) { w.setToken("tok", otherToken) }},
		} {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w, m := scheduledWorld(t, g)
				w.add(subscription("s", tc.token, application("app"), zeroDowntime))
				m.RunOnePoll()
				inGit := meta.GetExternalName(w.stored("s"))
				tc.rotate(w)
				m.RunOnePoll()
				id, token := w.only().ID, otherToken
				if w.secret("conn") != nil {
					token = w.published()
				}

				w.add(subscription("renamed", tc.token, application("app"), zeroDowntime, externalName(inGit)))
				m.RunOnePoll()
				w.remove("s")
				m.Run(2 * time.Second)
				w.wantGone("s")
				m.RunOnePoll()
				if cr := w.stored("renamed"); !spec.PreviousOf(cr).Applied || cr.Status.AtProvider.ID != id || meta.GetExternalName(cr) != inGit {
					t.Errorf("the successor has the external-name %q and the status %+v", meta.GetExternalName(cr), cr.Status)
				}
				if w.only().ID != id || w.secret("conn") != nil && w.published() != token {
					t.Error("the successor has another subscription or token")
				}
				w.wantCalls(true, token)
			})
		}
	}
}

// contract: A14
func TestARenameOfResourceAndSecretKeepsTheToken(t *testing.T) {
	for gname, g := range generations() {
		for name, token := range map[string]change{"Generated": generated, "Own": writesTo("conn")} {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w, m := scheduledWorld(t, g)
				w.add(subscription("s", token, application("app")))
				m.RunOnePoll()
				published := w.published()
				w.add(subscription("renamed", token, application("app"), writesTo("next"), externalName(w.only().ID)))
				m.RunOnePoll()
				wantMessage(t, w.stored("renamed"), `Subscription "s" has the same external name`)

				w.prune(m, "s")
				m.Run(5 * time.Second)
				if s := w.secret("next"); s == nil || string(s.Data[keyToken]) != published {
					t.Fatal("the new Secret lacks the token")
				}
				m.RunOnePoll()
				wantApplied(t, w.stored("renamed"))
				wantTokenCondition(t, w.stored("renamed"), corev1.ConditionTrue)
				w.wantCalls(true, published)
			})
		}
	}
}

// contract: A14
func TestARenameThatKeepsItsExternalNameByMistake(t *testing.T) {
	billedTo := func(id string) change {
		return func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.BillingCustomerID = &id }
	}
	w, m := scheduledWorld(t, emulator.Legacy)
	w.add(subscription("s", generated, billedTo("first")))
	m.RunOnePoll()
	published := w.published()
	w.add(subscription("renamed", generated, billedTo("next"), externalName(w.only().ID)))
	w.remove("s")
	m.RunOnePoll()
	w.wantGone("s")
	if w.wantCalls(true, published); w.only().BillingCustomerID != "next" {
		t.Errorf("the gateway has %+v", w.only())
	}
}

// contract: A14
func TestASuccessorRotatesLikeItsPredecessor(t *testing.T) {
	tokens := []string{"a-token-of-the-third-day", "a-token-of-the-fourth-day"}
	for name, tc := range map[string]struct {
		token  change
		rotate func(w *world, m *scenario.Manager, round int)
	}{
		"Requested": {generated, func(w *world, _ *scenario.Manager, round int) {
			w.edit("renamed", annotated(v1alpha1.AnnotationRotateToken, strconv.Itoa(round)))
		}},
		"Scheduled": {func(cr *v1alpha1.Subscription) { generated(cr); every(2 * time.Hour)(cr) }, func(_ *world, m *scenario.Manager, _ int) { m.Run(2 * time.Hour) }},
		"Own":       {writesTo("conn"), func(w *world, _ *scenario.Manager, round int) { w.setToken("tok", tokens[round]) }},
	} {
		t.Run(name, func(t *testing.T) {
			w, m := scheduledWorld(t, emulator.Legacy)
			w.add(subscription("s", tc.token, application("app")))
			m.RunOnePoll()
			w.add(subscription("renamed", tc.token, application("app"), externalName(w.only().ID)))
			w.prune(m, "s")
			m.RunOnePoll()
			for round := range tokens {
				old := w.published()
				tc.rotate(w, m, round)
				m.RunOnePoll()
				w.wantCalls(false, old)
				w.wantCalls(true, w.published())
			}
		})
	}
}

// contract: A14
func TestAHandOverKeepsAnOverlap(t *testing.T) {
	rotateOwn := func(w *world) { w.setToken("tok", otherToken) }
	for gname, g := range generations() {
		for name, tc := range map[string]struct {
			token, renamed change
			rotate         func(*world)
		}{
			"Generated":        {generated, generated, func(w *world) { w.edit("s", annotated(v1alpha1.AnnotationRotateToken, "1")) }},
			"Own":              {writesTo("conn"), writesTo("conn"), rotateOwn},
			"OwnToOtherSecret": {writesTo("conn"), writesTo("next"), rotateOwn},
		} {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w, m := scheduledWorld(t, g)
				w.add(subscription("s", tc.token, application("app"), overlap(time.Hour)))
				m.RunOnePoll()
				inGit, old := meta.GetExternalName(w.stored("s")), w.published()
				tc.rotate(w)
				m.RunOnePoll()
				current := w.published()

				w.add(subscription("renamed", tc.renamed, application("app"), overlap(time.Hour), externalName(inGit)))
				w.prune(m, "s")
				for range 100 {
					m.Run(time.Second)
					w.wantWorking(true, old, current)
				}
				m.Run(time.Hour)
				w.only()
				w.wantCalls(false, old)
				w.wantCalls(true, current)
			})
		}
	}
}

// contract: A14
func TestADeletionEndsATokenThatNobodyTakesOver(t *testing.T) {
	for name, add := range map[string]func(w *world, manifest change){
		"OtherApplication": func(w *world, manifest change) { w.add(subscription("renamed", manifest, application("other"))) },
		"OtherAPI":         func(w *world, manifest change) { w.add(subscription("renamed", manifest, api("films"))) },
		"OtherNamespace":   func(w *world, manifest change) { w.add(subscription("team-b/renamed", manifest)) },
		"Paused":           func(w *world, manifest change) { w.add(subscription("renamed", manifest, paused)) },
		"ObserveOnly":      func(w *world, manifest change) { w.add(subscription("renamed", manifest, observeOnly)) },
	} {
		t.Run(name, func(t *testing.T) {
			w, m, manifest := importedCustomer(t, emulator.Legacy)
			add(w, manifest)
			m.RunOnePoll()
			w.remove("s")
			m.Run(time.Second)
			w.wantGone("s")
			w.wantCalls(false, otherToken)
		})
	}
}

// contract: A14
func TestTheTokenOfAnAccessHasNoSuccessor(t *testing.T) {
	w, m := scheduledWorld(t, emulator.Legacy)
	w.add(subscription("s", generated))
	m.RunOnePoll()
	published := w.published()
	w.add(subscription("renamed", generated, writesTo("next"), externalName(w.only().ID)))
	w.edit("s", ofAccess("first"))
	w.prune(m, "s")
	w.wantCalls(false, published)
}

// contract: A14
func TestTheAdviceForAnImmutableFieldKeepsTheToken(t *testing.T) {
	for gname, g := range generations() {
		for name, token := range map[string]change{"Generated": generated, "Own": writesTo("conn")} {
			t.Run(gname+"/"+name, func(t *testing.T) {
				w, m := scheduledWorld(t, g)
				w.add(subscription("s", token, application("app")))
				m.RunOnePoll()
				published := w.published()
				w.edit("s", func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.BillingCustomerID = new("next") })
				m.RunOnePoll()
				wantMessage(t, w.stored("s"), "rename the Subscription", "the same Secrets", "keeps the token")

				w.renameUnder(m, "s", "renamed", time.Minute)
				m.RunOnePoll()
				if w.only().BillingCustomerID != "next" || w.published() != published {
					t.Errorf("another token is published, or the gateway has %+v", w.only())
				}
				w.wantCalls(true, published)
				w.edit("renamed", status(v1alpha1.SubscriptionInactive))
				m.Run(time.Second)
				w.wantCalls(false, published)
			})
		}
	}
}

// contract: A14
func TestASuccessorNamesAClosedPlanFirst(t *testing.T) {
	setPlan := func(w *world, status string) {
		w.Do(http.MethodPut, "/subscription-plans/"+w.Plans()[0].ID, map[string]string{"status": status})
	}
	for name, token := range map[string]change{"Generated": generated, "Own": writesTo("conn"), "OwnWithoutSecret": func(*v1alpha1.Subscription) {}} {
		for way, follow := range map[string]func(*world){
			"PlanOpened": func(w *world) { setPlan(w, "ACTIVE") },
			"OnlyRenamed": func(w *world) {
				w.edit("renamed", func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.BillingCustomerID = nil })
			},
		} {
			t.Run(name+"/"+way, func(t *testing.T) {
				w, m := scheduledWorld(t, emulator.Legacy)
				plan := planID(w.addPlan("Gold").ID)
				w.add(subscription("s", token, plan, application("app")))
				m.RunOnePoll()
				published := secretToken
				if w.secret("conn") != nil {
					published = w.published()
				}
				setPlan(w, "INACTIVE")
				w.add(subscription("renamed", token, plan, application("app"), func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.BillingCustomerID = new("next") }))
				m.RunOnePoll()
				if c := w.stored("renamed").GetCondition(v1alpha1.TypeApplied); c.Reason != v1alpha1.ReasonPlanMissing || strings.Contains(c.Message, "delete the old") {
					t.Errorf("Applied has the reason %s: %s", c.Reason, c.Message)
				}

				follow(w)
				m.RunOnePoll()
				w.prune(m, "s")
				m.RunOnePoll()
				w.wantCalls(true, published)
			})
		}
	}
}

// The successor's reference has a typo. It owns the subscription all the same, and sends its withdrawals.
//
// contract: A14
func TestASuccessorWithAProblemOwnsTheSubscription(t *testing.T) {
	refersTo := func(name string) change {
		return func(cr *v1alpha1.Subscription) {
			cr.Spec.ForProvider.APIID, cr.Spec.ForProvider.APIIDRef = nil, &v1alpha1.Reference{Name: name}
		}
	}
	correct := func(w *world) {
		w.edit("renamed", api("books"), func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.APIIDRef = nil })
	}
	for name, tc := range map[string]struct {
		do     func(*world)
		passes bool
	}{
		"Corrected": {correct, true},
		"Deleted":   {func(w *world) { w.remove("renamed") }, false},
		"Revoked":   {func(w *world) { w.edit("renamed", status(v1alpha1.SubscriptionRevoked)) }, false},
		"Leaked":    {func(w *world) { w.edit("renamed", annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(otherToken))) }, false},
		"Reverted": {func(w *world) {
			w.add(subscription("s", generated, application("app"), externalName(w.only().ID), func(cr *v1alpha1.Subscription) { cr.UID = "again" }))
			w.remove("renamed")
		}, true},
	} {
		t.Run(name, func(t *testing.T) {
			w, m, manifest := importedCustomer(t, emulator.Legacy)
			w.add(subscription("renamed", manifest, refersTo("mistyped")))
			w.remove("s")
			m.Run(time.Second)
			w.wantGone("s")
			m.Run(20 * time.Minute)
			w.wantCalls(true, otherToken)
			tc.do(w)
			m.Run(2 * time.Second)
			w.wantCalls(tc.passes, otherToken)
		})
	}
}

// An admission policy refuses the write that gives the Secret to the successor.
//
// contract: A14
func TestAWithdrawalDoesNotWaitForTheHandOver(t *testing.T) {
	for name, withdraw := range map[string]func(token string) change{
		"Revoked": func(string) change { return status(v1alpha1.SubscriptionRevoked) },
		"Leaked":  func(token string) change { return annotated(v1alpha1.AnnotationLeaked, leak.Fingerprint(token)) },
	} {
		for _, of := range []string{"s", "renamed"} {
			t.Run(name+"/"+of, func(t *testing.T) {
				w, m := scheduledWorld(t, emulator.Legacy)
				w.add(subscription("s", generated))
				m.RunOnePoll()
				token, refuses := w.published(), true
				w.h.Intercept(interceptor.Funcs{Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
					if _, isSecret := o.(*corev1.Secret); isSecret && refuses {
						return kerrors.NewForbidden(corev1.Resource("secrets"), o.GetName(), errors.New("a policy denies this"))
					}
					return c.Patch(ctx, o, p, opts...)
				}})
				w.add(subscription("renamed", generated, writesTo("next"), externalName(w.only().ID)))
				w.remove("s")
				m.Run(20 * time.Minute)
				w.wantCalls(true, token)
				w.edit(of, withdraw(token))
				m.Run(2 * time.Second)
				w.wantCalls(false, token)

				refuses = false
				m.Settle()
				w.wantGone("s")
				w.wantCalls(false, token)
			})
		}
	}
}

// The provider reads the successor, and then its predecessor hands over and leaves.
//
// contract: A14
func TestAPruneDuringTheSuccessorsFirstReconcile(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w, m := scheduledWorld(t, g)
			w.add(subscription("s", generated))
			m.RunOnePoll()
			token, pruned, reconciling := w.published(), false, ""
			m.Around = func(_ string, key client.ObjectKey, reconcile func()) {
				reconciling = key.Name
				reconcile()
				reconciling = ""
			}
			w.add(subscription("renamed", generated, writesTo("next"), externalName(w.only().ID)))
			w.h.Intercept(interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, l client.ObjectList, opts ...client.ListOption) error {
				if _, ok := l.(*v1alpha1.SubscriptionList); ok && reconciling == "renamed" && !pruned {
					pruned = true
					w.remove("s")
					w.awaitGone("s")
				}
				return c.List(ctx, l, opts...)
			}})
			m.RunOnePoll()
			if s := w.secret("next"); !pruned || s == nil || string(s.Data[keyToken]) != token {
				t.Error("the new Secret lacks the token")
			}
			w.wantCalls(true, token)
		})
	}
}

// contract: A14
func TestAnotherOwnTokenIsNoRename(t *testing.T) {
	for gname, g := range generations() {
		t.Run(gname, func(t *testing.T) {
			w, m := scheduledWorld(t, g)
			id := w.byHand(byHandLike(secretToken, "app", ""))
			w.add(subscription("s", application("app"), externalName(id)))
			m.RunOnePoll()
			w.h.Add(tokenSecret("another", otherToken))
			w.add(subscription("renamed", application("app"), externalName(id), tokenIn("another")))
			w.remove("s")
			m.RunOnePoll()
			w.wantCalls(false, secretToken)
			w.wantCalls(true, otherToken)
		})
	}
}

// contract: A14
func TestARevocationPassesToNoOtherAPI(t *testing.T) {
	w, m := scheduledWorld(t, emulator.Legacy)
	w.addAPI("films")
	w.add(subscription("s", application("app"), status(v1alpha1.SubscriptionRevoked)))
	m.RunOnePoll()
	w.add(subscription("other", application("app"), api("films"), tokenIn("late")))
	w.remove("s")
	m.Run(5 * time.Second)
	w.h.Add(tokenSecret("late", otherToken))
	m.RunOnePoll()
	if s := w.only(); s.Status != string(v1alpha1.SubscriptionActive) {
		t.Errorf("the gateway has %+v", s)
	}
}

// contract: A14
func TestARenameReadsOnlyItsOwnSubscription(t *testing.T) {
	w, m := scheduledWorld(t, emulator.Legacy)
	const n = 10
	manifest := func(prefix string, i int, more ...change) *v1alpha1.Subscription {
		return subscription(fmt.Sprint(prefix, i), append(more, generated, application(fmt.Sprint("app", i)), writesTo(fmt.Sprint("conn", i)))...)
	}
	for i := range n {
		w.add(manifest("old", i))
	}
	m.RunOnePoll()
	w.ResetJournal()
	for i := range n {
		w.add(manifest("new", i, externalName(meta.GetExternalName(w.stored(fmt.Sprint("old", i))))))
		m.Step()
		w.remove(fmt.Sprint("old", i))
	}
	m.Run(time.Second)
	for i := range n {
		wantApplied(t, w.stored(fmt.Sprint("new", i)))
	}
	for _, r := range w.Requests(emulator.Match{Kind: emulator.Subscriptions}) {
		if r.Method != http.MethodGet || r.ID == "" && r.Query.Has("apiId") {
			t.Errorf("%s of %q with %v", r.Method, r.ID, r.Query)
		}
	}
}

// A restart of v0.14.0 could leave a successor with its baseline, and without its status.
//
// contract: A14
func TestASuccessorWithOnlyABaselineGetsTheToken(t *testing.T) {
	for name, g := range generations() {
		t.Run(name, func(t *testing.T) {
			w, m := scheduledWorld(t, g)
			w.add(subscription("s", generated, application("app")))
			m.RunOnePoll()
			published, baseline := w.published(), w.stored("s").Annotations[v1alpha1.AnnotationBaseline]
			w.add(subscription("renamed", generated, application("app"), externalName(w.only().ID), annotated(v1alpha1.AnnotationBaseline, baseline)))
			w.prune(m, "s")
			m.RunOnePoll()
			wantApplied(t, w.stored("renamed"))
			if w.wantCalls(true, published); w.published() != published {
				t.Error("the Secret has another token")
			}
		})
	}
}

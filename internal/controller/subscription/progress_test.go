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
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/go-logr/logr/funcr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kstatus "sigs.k8s.io/cli-utils/pkg/kstatus/status"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func newUnrecordedWorld(t *testing.T, changes ...change) *world {
	t.Helper()
	o := scenario.Options{Gateway: emulator.Options{Generation: emulator.InPlace}, Unrecorded: true}
	return newWorldWith(t, o, tokenSecret("tok", secretToken), subscription("a", changes...))
}

func (w *world) wantPending(want bool) {
	w.t.Helper()
	if got := withdrawal.Judge(w.stored("a"), w.h.Now()).Pending; (got != "") != want {
		w.t.Fatalf("the pending withdrawal is %q, want one: %t", got, want)
	}
}

// A subscription that was deleted with its API needs no revocation, although status still has it as ACTIVE.
func TestNoPendingWithdrawalWithoutSubscription(t *testing.T) {
	w := newUnrecordedWorld(t)
	w.settle("a")
	w.Do(http.MethodDelete, "/rest-apis/books", nil)
	w.wait(2 * time.Minute)
	w.edit("a", status(v1alpha1.SubscriptionRevoked))
	w.h.ReconcileTimes(2, w.stored("a"))
	w.wantPending(false)

	w.addAPI("books")
	w.edit("a", status(v1alpha1.SubscriptionActive))
	w.settle("a")
	w.edit("a", status(v1alpha1.SubscriptionRevoked))
	w.wantPending(true)
}

// contract: A17
func TestPendingWithdrawalInOverlap(t *testing.T) {
	for _, g := range []emulator.Generation{emulator.Legacy, emulator.InPlace} {
		t.Run(string(g), func(t *testing.T) {
			w, old := overlapping(t, g, tokenKinds()["Own"])
			fail := func(m emulator.Match) func() {
				return w.Inject(emulator.While(func() bool { return true }, m, emulator.Status(http.StatusInternalServerError, "oops")))
			}
			want := func(passes bool) {
				t.Helper()
				pending := withdrawal.Judge(w.h.Run(clientKey("s")).Stored, w.h.Now()).Pending
				if got := w.LetThrough("books", old) || w.LetThrough("books", otherToken); got != passes || pending != "" != passes {
					t.Fatalf("a token passes: %t, want %t; the pending withdrawal is %q", got, passes, pending)
				}
			}
			mend := fail(emulator.Match{Method: http.MethodPut, ID: secondID(w.stored("s"))})
			w.edit("s", status(v1alpha1.SubscriptionRevoked))
			want(true)
			mend()
			want(false)
			fail(emulator.Match{})
			w.restart()
			want(false)
		})
	}
}

// contract: A17
func TestNoPendingWithdrawalBehindFinalizer(t *testing.T) {
	w := newUnrecordedWorld(t)
	w.settle("a")
	w.h.RefuseFinalizerRemoval()
	w.remove("a")
	for range 2 {
		w.h.Run(clientKey("a"))
		w.wantWorking(false, secretToken)
		w.wantPending(false)
		w.restart()
	}
}

func noPolicies(cr *v1alpha1.Subscription) { cr.Spec.ManagementPolicies = xpv2.ManagementPolicies{} }

// contract: A17
func TestKStatus(t *testing.T) {
	cases := map[string]struct {
		reason string
		edit   []change
		want   kstatus.Status
		// says is a part of the message that Helm and Flux print.
		says string
	}{
		"Revoked":        {reason: "The gateway has the revocation.", edit: []change{status(v1alpha1.SubscriptionRevoked)}, want: kstatus.CurrentStatus},
		"UnknownPlan":    {reason: "The plan may be in the same commit.", edit: []change{planName("Tin")}, want: kstatus.InProgressStatus, says: `"Tin"`},
		"ImmutableField": {reason: "Only an edit helps.", edit: []change{application("another")}, want: kstatus.FailedStatus, says: "applicationId"},
		"OnlyObserved": {
			reason: "The resource is Ready, but may not send the revocation.", want: kstatus.FailedStatus, says: "add Update",
			edit: []change{status(v1alpha1.SubscriptionRevoked), policies(xpv2.ManagementActionObserve)},
		},
		"ExternalName":  {reason: "Only an edit helps.", edit: []change{annotated(meta.AnnotationKeyExternalName, "another")}, want: kstatus.FailedStatus, says: "external-name"},
		"ObservedDrift": {reason: "The user has forbidden the update.", edit: []change{planName("Gold"), policies(xpv2.ManagementActionObserve)}, want: kstatus.CurrentStatus},
		"NoPolicies":    {reason: "A pause is no failure.", edit: []change{noPolicies}, want: kstatus.CurrentStatus},
		"PausedPlan": {
			reason: "The edit ends no access.", want: kstatus.CurrentStatus,
			edit: []change{planName("Gold"), annotated(meta.AnnotationKeyReconciliationPaused, "true")},
		},
		"NoPoliciesRevoked": {reason: "The token still passes.", edit: []change{noPolicies, status(v1alpha1.SubscriptionRevoked)}, want: kstatus.FailedStatus, says: "REVOKED"},
		"PausedEdit": {
			reason: "A paused resource keeps its conditions.", want: kstatus.FailedStatus, says: meta.AnnotationKeyReconciliationPaused,
			edit: []change{status(v1alpha1.SubscriptionRevoked), annotated(meta.AnnotationKeyReconciliationPaused, "true")},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newUnrecordedWorld(t, application("shop"))
			w.addPlan("Gold")
			w.settle("a")
			w.edit("a", tc.edit...)
			w.h.WantKStatus(w.stored("a"), kstatus.InProgressStatus)
			if got := w.h.KStatus(w.h.Run(clientKey("a")).Stored); got.Status != tc.want || !strings.Contains(got.Message, tc.says) {
				t.Errorf("%s\nwant %s with %q, got %+v", tc.reason, tc.want, tc.says, got)
			}
		})
	}
}

// contract: A17
func TestForbiddenRotationFails(t *testing.T) {
	for name, forbid := range map[string]change{"Observed": policies(xpv2.ManagementActionObserve), "Paused": noPolicies} {
		t.Run(name, func(t *testing.T) {
			w := newUnrecordedWorld(t, generated, annotated(v1alpha1.AnnotationRotateToken, "1"))
			w.settle("a")
			w.edit("a", forbid)
			w.h.WantKStatus(w.h.Run(clientKey("a")).Stored, kstatus.CurrentStatus)
			w.edit("a", annotated(v1alpha1.AnnotationRotateToken, "2"))
			w.h.WantKStatus(w.h.Run(clientKey("a")).Stored, kstatus.FailedStatus)
		})
	}
}

// contract: A17
func TestForbiddenChangeOfTokenFails(t *testing.T) {
	w := newUnrecordedWorld(t)
	w.settle("a")
	w.edit("a", policies(xpv2.ManagementActionObserve))
	w.h.WantKStatus(w.settle("a"), kstatus.CurrentStatus)
	w.setToken("tok", otherToken)
	w.h.WantKStatus(w.settle("a"), kstatus.FailedStatus)
	w.restart()
	w.h.WantKStatus(w.settle("a"), kstatus.FailedStatus)
	w.edit("a", policies(xpv2.ManagementActionAll))
	w.h.WantKStatus(w.settle("a"), kstatus.CurrentStatus)
}

// Helm creates the new resource before it deletes the old one.
//
// contract: A17
func TestConflictHasAGracePeriod(t *testing.T) {
	for name, isRename := range map[string]bool{"Rename": true, "Copy": false} {
		t.Run(name, func(t *testing.T) {
			w := newUnrecordedWorld(t)
			w.settle("a")
			w.add(subscription("b"))
			want := func(s kstatus.Status) { t.Helper(); w.h.WantKStatus(w.h.Run(clientKey("b")).Stored, s) }
			want(kstatus.InProgressStatus)
			w.wait(progress.GracePeriod - time.Second)
			w.h.Restart()
			want(kstatus.InProgressStatus)
			w.wait(time.Second)
			if isRename {
				w.h.DeleteAndWait(w.stored("a"))
				want(kstatus.CurrentStatus)
				return
			}
			want(kstatus.FailedStatus)
			w.h.Restart()
			want(kstatus.FailedStatus)
			w.edit("b", application("another"))
			want(kstatus.InProgressStatus)
		})
	}
}

func TestUpdateNamesChanges(t *testing.T) {
	w := newUnrecordedWorld(t, planName("Bronze"))
	w.addPlan("Bronze")
	w.addPlan("Gold")
	var log strings.Builder
	w.h.Log = logging.NewLogrLogger(funcr.New(func(_, line string) { log.WriteString(line + "\n") }, funcr.Options{Verbosity: 1}))
	w.settle("a")
	w.edit("a", planName("Gold"))
	w.settle("a")
	w.setToken("tok", otherToken)
	w.edit("a", status(v1alpha1.SubscriptionRevoked))
	w.settle("a")

	want := []string{"Changed plan Bronze to Gold", "Changed status ACTIVE to REVOKED, subscriptionToken"}
	if got := w.h.Events.Messages(events.ReasonUpdated); !slices.Equal(got, want) {
		t.Errorf("want the events %q, got %q", want, got)
	}
	for _, part := range []string{
		`"phase"="create" "cause"="the gateway has no subscription of this resource" "action"="Create" "reason"="Missing"`,
		`"phase"="update" "cause"="the gateway may differ in subscriptionPlanId" "action"="Update" "reason"="Differs" "fields"=["spec.forProvider.subscriptionPlanId"]`,
		"The gateway has the spec",
		`"verb"="create" "target"="Subscription" "reason"="Missing" "outcome"="success"`,
		`"changes"="status ACTIVE to REVOKED, subscriptionToken" "outcome"="success"`,
	} {
		if !strings.Contains(log.String(), part) {
			t.Errorf("the log lacks %s:\n%s", part, &log)
		}
	}
	if strings.Contains(log.String(), secretToken) || strings.Contains(log.String(), otherToken) {
		t.Errorf("the log has a token:\n%s", &log)
	}
}

func TestWaitingWarnsOnlyAfterAMinute(t *testing.T) {
	w := newUnrecordedWorld(t, api("music"))
	last := func() event.Event {
		w.h.Run(clientKey("a"))
		all := w.h.Events.All()
		return all[len(all)-1]
	}
	if e := last(); e.Type != event.TypeNormal || !strings.Contains(e.Message, "music") {
		t.Errorf("want a normal event about the API, got %+v", e)
	}
	last()
	w.h.EditStatus(w.stored("a"), func(cr *v1alpha1.Subscription) {
		for i := range cr.Status.Conditions {
			cr.Status.Conditions[i].LastTransitionTime = metav1.NewTime(time.Now().Add(-time.Minute))
		}
	})
	if e := last(); e.Type != event.TypeWarning {
		t.Errorf("want a warning, got %+v", e)
	}
}

func TestStatusShowsPlanAndIssueTime(t *testing.T) {
	w := newUnrecordedWorld(t, generated)
	gold := w.addPlan("Gold")
	// As for an APIAccess, the plan is given by its ID, and its SubscriptionPlan is in another namespace.
	plan := &v1alpha1.SubscriptionPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "platform", Name: "gold"}}
	plan.Status.AtProvider = v1alpha1.SubscriptionPlanObservation{ID: gold.ID, PlanName: "Gold", Endpoint: w.h.Connection().Endpoint().String()}
	w.add(plan)
	w.edit("a", planID(gold.ID))

	created := w.h.Run(clientKey("a")).Stored.Status.AtProvider
	if created.SubscriptionPlanName != "Gold" || created.TokenIssuedAt == nil {
		t.Fatalf("the first status lacks the plan's name or the token's time: %+v", created)
	}
	// Earlier releases stored no time for a token that was never rotated.
	w.h.EditStatus(w.stored("a"), func(cr *v1alpha1.Subscription) { cr.Status.AtProvider.TokenIssuedAt = nil })
	w.wait(time.Hour)
	w.restart()
	if got := w.settle("a").Status.AtProvider.TokenIssuedAt; !got.Equal(created.TokenIssuedAt) {
		t.Errorf("the token was issued at %s, and status says %s", created.TokenIssuedAt, got)
	}
}

// contract: A17
func TestObserverOfAnUnknownIDFails(t *testing.T) {
	w := newUnrecordedWorld(t, policies(xpv2.ManagementActionObserve), annotated(meta.AnnotationKeyExternalName, "mistyped"))
	w.h.WantKStatus(w.h.Run(clientKey("a")).Stored, kstatus.InProgressStatus)
	w.h.Advance(progress.GracePeriod)
	w.h.WantKStatus(w.h.Run(clientKey("a")).Stored, kstatus.FailedStatus)
}

func TestObservedSubscriptionIsGoneBeforeItsImport(t *testing.T) {
	w := newUnrecordedWorld(t, application("app"), policies(xpv2.ManagementActionObserve))
	id := w.byHand(byHandLike(secretToken, "app", ""))
	w.edit("a", annotated(meta.AnnotationKeyExternalName, id))
	w.h.Run(clientKey("a"))
	w.DeleteSubscription(id)
	// The missing plan keeps the subscription from being created.
	w.edit("a", policies(xpv2.ManagementActionAll), planName("Tin"))
	if at := w.h.Run(clientKey("a")).Stored.Status.AtProvider; at.ID != id || !at.Missing {
		t.Errorf("status does not say that the subscription is gone: %+v", at)
	}
}

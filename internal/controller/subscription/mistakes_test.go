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
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// These tests make a newcomer's mistakes, and follow the advice in the message.

func newLegacyWorldWithPlans(t *testing.T, changes ...change) *world {
	t.Helper()
	w := newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: emulator.Legacy}, Unrecorded: true}, tokenSecret("tok", secretToken))
	w.addPlan("Gold")
	w.addPlan("Bronze")
	w.addAPI("films", "Bronze")
	w.addRestAPI("film-api", "films")
	w.add(subscription("s", append([]change{apiNamed("film-api"), planName("Bronze")}, changes...)...))
	return w
}

func apiNamed(name string) change {
	return func(cr *v1alpha1.Subscription) {
		cr.Spec.ForProvider.APIID, cr.Spec.ForProvider.APIIDRef = nil, &v1alpha1.Reference{Name: name}
	}
}

// wantAdvice reconciles, and checks that the remedy in Applied has all of some texts. It returns the problem.
func (w *world) wantAdvice(t *testing.T, texts ...string) string {
	t.Helper()
	cr, _ := w.reconcile("s")
	problem, advice := remedy.Split(cr.GetCondition(v1alpha1.TypeApplied).Message)
	for _, text := range texts {
		if !strings.Contains(advice, text) {
			t.Errorf("the remedy for %q is %q, which lacks %q", problem, advice, text)
		}
	}
	if strings.Contains(problem, string(cr.GetUID())) || strings.Contains(problem, "cannot create") {
		t.Errorf("the problem describes a request: %s", problem)
	}
	return problem
}

// contract: G9
func TestReferenceToAnotherNamespace(t *testing.T) {
	w := newLegacyWorldWithPlans(t, apiNamed("films"))
	w.wantAdvice(t, "another namespace", "apiId ", "subscriptionPlanName")

	w.edit("s", func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.APIIDRef = nil }, api("films"))
	wantApplied(t, w.settle("s"))
}

// contract: G9
func TestPlanThatTheAPIDoesNotList(t *testing.T) {
	w := newLegacyWorldWithPlans(t, planName("Gold"))
	if problem := w.wantAdvice(t, `spec.forProvider.subscriptionPlans of RestApi "film-api"`); strings.Contains(problem, "token works") {
		t.Errorf("there is no subscription, but the problem is: %s", problem)
	}
}

// contract: G9
func TestRefusedPlanChangeOnALegacyGateway(t *testing.T) {
	w := newLegacyWorldWithPlans(t, allowDowntime)
	w.settle("s")
	w.edit("s", planName("Gold"))
	if problem := w.wantAdvice(t, "subscriptionPlans"); !strings.Contains(problem, "the plan is unchanged and the token works") || !w.LetThrough("films", secretToken) {
		t.Errorf("the problem is: %s", problem)
	}

	w.setToken("tok", otherToken)
	if problem := w.wantAdvice(t, "subscriptionPlans"); !strings.Contains(problem, "the new token is not in force") || w.LetThrough("films", otherToken) {
		t.Errorf("the token is new too, and the problem is: %s", problem)
	}

	w.edit("s", status(v1alpha1.SubscriptionInactive))
	w.h.ReconcileTimes(2, w.stored("s"))
	if problem := w.wantAdvice(t, "subscriptionPlans"); strings.Contains(problem, "token works") || w.LetThrough("films", secretToken) {
		t.Errorf("the subscription is suspended, and the problem is: %s", problem)
	}
}

// contract: G9
func TestRotationUnderNever(t *testing.T) {
	for name, overlaps := range map[string]bool{"Overlap": true, "NoOverlap": false} {
		t.Run(name, func(t *testing.T) {
			w := newLegacyWorldWithPlans(t)
			w.edit("s", never)
			w.settle("s")
			w.setToken("tok", "the-next-token")
			w.wantAdvice(t, "remove replacementPolicy: Never", "spec.rotation.overlap")

			if w.edit("s", replacing("")); overlaps {
				w.edit("s", overlap(time.Hour))
			}
			for range 10 {
				_, _ = w.reconcile("s")
				w.wait(10 * time.Second)
			}
			said := w.h.Events.Messages("TokenRotated")
			if len(said) != 1 || strings.Contains(said[0], "overlap") != overlaps || w.LetThrough("films", secretToken) != overlaps {
				t.Errorf("the events are %q, and the old token passes: %t", said, w.LetThrough("films", secretToken))
			}
		})
	}
}

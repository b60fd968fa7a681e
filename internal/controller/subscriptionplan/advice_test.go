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

package subscriptionplan_test

import (
	"maps"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario/lifecycletest"
)

func called(namespace, name string) func(plan) {
	return func(mg plan) { mg.Namespace, mg.Name, mg.UID = namespace, name, types.UID("uid-2-"+name) }
}

// startWithGold returns a scenario in which the fixture's resource owns its plan.
func startWithGold(t *testing.T) (*lifecycletest.Scenario[plan], plan) {
	t.Helper()
	s := fixture.StartWith(t, scenario.Options{Unrecorded: true}, fixture.Resource())
	return s, s.SettleReady(fixture.Resource())
}

// Both ways out keep the plan that the subscription is on.
func TestAdviceForAPrunedPlan(t *testing.T) {
	for name, follow := range map[string]func(s *lifecycletest.Scenario[plan], pruned plan) plan{
		"SameName": func(s *lifecycletest.Scenario[plan], pruned plan) plan {
			s.Edit(pruned, fixture.Adopt, fixture.Policies(xpv2.ManagementActionObserve))
			s.ReconcileUntilGone(pruned)
			return fixture.Resource(called(pruned.Namespace, pruned.Name), fixture.Adopt)
		},
		"OtherName": func(_ *lifecycletest.Scenario[plan], pruned plan) plan {
			return fixture.Resource(called(pruned.Namespace, "gold-2"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			s, pruned := startWithGold(t)
			id := meta.GetExternalName(pruned)
			s.Gateway.AddAPI("books")
			s.Gateway.AddSubscription(emulator.Subscription{APIHandle: "books", SubscriptionPlanID: id}, "token-1")
			s.Delete(pruned)
			s.WantCondition(s.WantTransientError(pruned), xpv2.TypeSynced, corev1.ConditionFalse,
				// The composition function looks for these texts.
				"delete failed: the plan is in use",
				"set spec.adoptionPolicy to IfUnique in its manifest or Composition",
				`patch spec.managementPolicies of SubscriptionPlan "gold" to [Observe]`,
				". Or create a SubscriptionPlan with another metadata.name and the same planName in this namespace")

			next := follow(s, pruned)
			s.Add(next)
			s.WantExternalName(s.SettleReady(next), id)
			if next.Name != pruned.Name {
				s.ReconcileUntilGone(pruned)
			}
			if !s.Gateway.LetThrough("books", "token-1") {
				t.Error("the subscription no longer works")
			}
		})
	}
}

func TestAdviceForATakenName(t *testing.T) {
	const holder = `SubscriptionPlan "gold" in the same namespace; choose another spec.forProvider.planName`
	t.Run("SameNamespace", func(t *testing.T) {
		s, gold := startWithGold(t)
		second := fixture.Resource(called(gold.Namespace, "second"))
		s.Add(second)
		if m := s.WantRefused(second, v1alpha1.ReasonConflict, holder).GetCondition(v1alpha1.TypeApplied).Message; strings.Contains(m, "Exclusive") || strings.Contains(m, "IfUnique") {
			t.Errorf("no takeover can work: %s", m)
		}
		s.Edit(second, named("Silver"))
		s.SettleReady(second)

		s.Edit(second, named("Gold"))
		s.WantRefused(second, v1alpha1.ReasonConflict, holder)
	})
	// The message is the same for another tenant's plan as for a plan without an owner.
	const anonymous = `the plan name "Gold" is taken at the gateway; choose another spec.forProvider.planName`
	t.Run("OtherNamespace", func(t *testing.T) {
		s, _ := startWithGold(t)
		second := fixture.Resource(called("team-b", "second"))
		s.Add(second)
		s.WantRefused(second, v1alpha1.ReasonConflict, anonymous, "IfUnique")
		s.Edit(second, named("Silver"))
		s.SettleReady(second)
	})
	t.Run("NoOwner", func(t *testing.T) {
		mg := fixture.Resource()
		s := fixture.StartWith(t, scenario.Options{Unrecorded: true}, mg)
		s.Gateway.AddPlan("Gold")
		s.WantRefused(mg, v1alpha1.ReasonConflict, anonymous, "IfUnique")
		s.Edit(mg, fixture.Adopt)
		s.SettleReady(mg)
	})
}

func TestAdviceForACopiedManifest(t *testing.T) {
	for name, removed := range map[string][]string{"AllAnnotations": nil, "WithoutExternalName": {meta.AnnotationKeyExternalName}} {
		t.Run(name, func(t *testing.T) {
			s, gold := startWithGold(t)
			copied := fixture.Resource(called(gold.Namespace, "silver"), named("Silver"))
			copied.Annotations, copied.Finalizers = maps.Clone(gold.Annotations), gold.Finalizers
			meta.RemoveAnnotations(copied, removed...)
			s.Add(copied)
			s.WantRefused(copied, v1alpha1.ReasonConflict, v1alpha1.AnnotationBaseline, `by SubscriptionPlan "gold"`, "remove that annotation and crossplane.io/external-name")

			s.Edit(copied, func(mg plan) { meta.RemoveAnnotations(mg, v1alpha1.AnnotationBaseline, meta.AnnotationKeyExternalName) })
			s.SettleReady(copied)
			s.SettleReady(gold)
			s.WantObjects("Gold", "Silver")
		})
	}
}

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

package diff

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// outcomeOfStep returns the action that diff prints for a step.
func outcomeOfStep(s writeplan.Step) Action {
	switch {
	case s.Reason == writeplan.InProgress, s.Reason == writeplan.Named:
		// The provider has begun that work, or the manifest only says which object it describes.
		return Unchanged
	case s.Reason == writeplan.Unverified:
		return Unknown
	case s.Action == writeplan.Create:
		return Create
	case s.Action == writeplan.Replace:
		return Replace
	case s.Action == writeplan.Delete && s.Reason != writeplan.OverlapEnded && s.Reason != writeplan.Leaked:
		return Delete
	}
	// Also where one credential ends, since the access stays.
	return Update
}

// outcomeOfPlan returns the action of the step that matters most.
func outcomeOfPlan(p writeplan.Plan) Action {
	for _, action := range []Action{Delete, Replace, Create, Update, Unknown} {
		if slices.ContainsFunc(p.Steps, func(s writeplan.Step) bool { return outcomeOfStep(s) == action }) {
			return action
		}
	}
	return Unchanged
}

// readPlan turns an item's plan into its findings. Observed is the resource after Observe. It returns the
// problem that the controller would report in place of a write, or after it.
func (p *preview) readPlan(ctx context.Context, it *item, observed managedResource) error {
	var changes []writeplan.Change
	for _, s := range it.plan.Steps {
		if s.Reason == writeplan.Takeover {
			it.note(fmt.Sprintf("it takes over %q at the gateway, because the provider config's spec.ownership is Exclusive", it.plan.ID))
		}
		changes = append(changes, s.Changes...)
		it.note(s.Notes...)
	}
	writes := len(changes) > 0
	it.write = outcomeOfPlan(it.plan)
	it.addChanges(ctx, append(changes, it.plan.HeldBack...))
	it.showLeak()
	if problem := it.plan.Problem; problem != nil {
		if writes {
			it.note("the status is applied anyway")
		}
		return &rules.Problem{Reason: problem.Reason, Message: problem.Message}
	}
	appliesSpec := func(s writeplan.Step) bool {
		// The provider tidies up after a key even while it refuses the ApiKey's spec.
		tidiesUp := it.plan.Key != nil && s.Reason == writeplan.InProgress
		return s.Action != writeplan.Adopt && !tidiesUp
	}
	if !slices.ContainsFunc(it.plan.Steps, appliesSpec) {
		if err := it.readConditions(observed); err != nil {
			return err
		}
	}
	if err := p.expect(ctx, it); err != nil {
		return err
	}
	if it.plan.Subscription != nil {
		return p.checkSubscription(ctx, it, it.plan.Subscription)
	}
	if it.plan.Key != nil {
		p.checkKey(ctx, it)
	}
	return nil
}

// readConditions is for a resource without a write. It returns the problem in its condition Applied.
func (it *item) readConditions(mg managedResource) error {
	applied, drifted := mg.GetCondition(v1alpha1.TypeApplied), mg.GetCondition(v1alpha1.TypeDrifted)
	asked := progress.EndsAccess(applied.Reason) || applied.Reason == v1alpha1.ReasonReplacing
	if applied.Status == corev1.ConditionFalse && !asked {
		return &rules.Problem{Reason: applied.Reason, Message: applied.Message}
	}
	if s, ok := mg.(*v1alpha1.Subscription); ok && it.stored == nil && withdrawal.KeptStatus(s) != "" {
		it.note(applied.Message)
	}
	if drifted.Status == corev1.ConditionTrue {
		it.note("spec.managementPolicies lacks Update, so this stays: " + drifted.Message)
	}
	return nil
}

// showLeak adds the consequences of a leak that take the provider more than the one reconcile which diff runs.
func (it *item) showLeak() {
	it.endsLeak = it.plan.EndsLeak
	if key := it.plan.Key; key != nil && key.Closes {
		it.write = Delete
	}
	s := it.plan.Subscription
	if s == nil || !it.endsLeak && s.ActivatesFrom == "" {
		return
	}
	if it.write == Unchanged || it.write == Unknown {
		it.write = Update
	}
	if it.endsLeak {
		it.note("a token has leaked, so it stops working; a suspension for that reason lasts until the gateway has a new token")
	}
	if s.ActivatesFrom != "" {
		rest := slices.DeleteFunc(it.Changes, func(c Change) bool { return c.Path == pathStatus })
		it.Changes = slices.Insert(rest, 0, Change{Path: pathStatus, From: s.ActivatesFrom, To: gateway.SubscriptionActive})
	}
}

const notReadyAfterwards = "the resource is not Ready afterwards: "

// refusePart records the problem that the resource reports after its write.
func (it *item) refusePart(reason, message string) {
	it.reason, it.partlyRefused = reason, true
	it.note(notReadyAfterwards + message)
}

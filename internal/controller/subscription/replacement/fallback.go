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

package replacement

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/replaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/timing"
)

// fallBack turns an in-place overlap into a legacy gateway's, which both generations can finish. The resource owns the
// subscription with the published token from now on. No request is sent.
func (r *Replacer) fallBack(ctx context.Context, step Step) error {
	state, at := r.CR.Status.Replacement, r.CR.Status.AtProvider
	r.memory.sentToken = ""
	if step.second == nil {
		// The published token is gone with its subscription, so a new replacement has to apply it.
		r.tokens.Ledger.Unconfirm()
		r.Found.Unready = lacksNewToken(step.Baseline)
		return r.save(ctx, step.Baseline, nil)
	}
	next := &v1alpha1.Replacement{SecondID: at.ID, SecondCreationStamp: at.CreationStamp, SecondStatus: at.Status, Phase: v1alpha1.ReplacementRetiring, Since: state.Since}
	if state.Phase == v1alpha1.ReplacementRotating {
		// The further token has ended the first overlap. No caller has it, so its rotation starts again.
		next.Since = r.sinceOfEndedOverlap()
	}
	r.Recorder.Event(r.CR, replacedEvent(at.ID, step.second.ID))
	b := r.own(ctx, step.Inputs, step.second)
	r.tokens.Ledger.Replaced(at.Token)
	return r.save(ctx, b, next)
}

// keepsID returns the problem of an overlap whose fallBack the replacement policy forbids.
func (r *Replacer) keepsID() *rules.Problem {
	return rules.Problemf(v1alpha1.ReasonLegacyGateway, "the overlap began on a later version of the gateway, and this legacy gateway cannot move its token, so both tokens go on working; "+
		"finish the gateway's upgrade, or, to keep the new token's subscription in place of the old one, %s", replaceable.Advice(r.CR))
}

// sinceOfEndedOverlap returns the start of an overlap that is over now.
func (r *Replacer) sinceOfEndedOverlap() metav1.MicroTime {
	now := r.Now()
	end := timing.OverlapEnd(now, ptr.Deref(r.CR.Spec.Rotation, v1alpha1.Rotation{}).Overlap, r.Target.EventPoll())
	return *conditions.Microseconds(now.Add(-end.Sub(now)))
}

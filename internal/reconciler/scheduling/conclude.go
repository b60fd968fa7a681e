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

package scheduling

import (
	"context"
	"errors"
	"iter"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/selfservice"
)

// scrapeTimeout bounds the reads that counting withdrawals may need, well within Prometheus's ten seconds.
const scrapeTimeout = 2 * time.Second

// conclude is the last step of every reconcile of every kind. It sets the fields that kstatus reads.
func (c *Connector[T]) conclude(ctx context.Context, mg T) {
	ours, ok := resource.Managed(mg).(v1alpha1.Managed)
	if !ok {
		return
	}
	noteIgnoredAnnotations(mg)
	status := ours.CommonStatus()
	*status.ObservedGeneration = mg.GetGeneration()

	state, withdrawing := stateFrom(ctx), ""
	if w := status.Withdrawal; w != nil {
		// The runtime writes status after it has begun to remove the finalizer only if that has failed.
		w.DeletedAtGateway = meta.WasDeleted(mg) && (w.DeletedAtGateway || state.Finalizing && c.policiesOf(mg).ShouldDelete())
		withdrawing = c.kind.pendingWithdrawal(ctx, c.options, mg)
		w.PendingWithdrawal = withdrawing
	}
	reportFinalizers(mg, withdrawing)
	cause, retryAt := progress.Conclude(mg, withdrawing, state.outlook(), c.options.Clock.Now())
	if withdrawing != "" {
		RetryAtEachPoll(ctx)
	}
	c.awaitLogin(ctx, withdrawing)
	// Only a retry can show that the problem has outlasted its grace period.
	ReconcileAt(ctx, retryAt)
	if cause != nil && !strings.HasSuffix(cause.Message, withdrawing) {
		// Helm and Flux print this message.
		cause.Message = strings.TrimPrefix(cause.Message+"; "+withdrawing, "; ")
	}
	for _, t := range []xpv2.ConditionType{v1alpha1.TypeReconciling, v1alpha1.TypeStalled} {
		if cause != nil && cause.Type == t {
			conditions.Set(mg, *cause)
		} else {
			conditions.Drop(status.Conditions, t)
		}
	}
	c.logProblem(ctx, mg)
	if cause == nil {
		c.logFor(mg).Debug("The gateway has the spec")
	} else {
		c.logFor(mg).Debug("The gateway lacks a part of the spec", "condition", cause.Type, "reason", cause.Reason, "message", cause.Message)
	}
}

// outlook says whether the problem in the condition Applied can end without an edit.
func (s *reconcileState) outlook() progress.Outlook {
	var problem interface{ Outlook() progress.Outlook }
	var blocked *blockedError
	switch {
	case errors.As(s.err, &problem):
		return problem.Outlook()
	case s.Created, s.err != nil && !errors.As(s.err, &blocked):
		// Applied may be left from an earlier reconcile, whose problem this one has not met.
		return progress.Passing
	}
	return progress.Unsure
}

func verdictOn(mg resource.Managed, veto selfservice.Veto, now time.Time) withdrawal.Verdict {
	ours, _ := mg.(v1alpha1.Managed)
	return veto.Judge(ours, now)
}

// pendingWithdrawal describes a withdrawal that the gateway does not have yet, or returns "".
func (k *Kind[T]) pendingWithdrawal(ctx context.Context, o Options, mg T) string {
	ours, _ := resource.Managed(mg).(v1alpha1.Managed)
	pending := k.judge(ctx, o, mg).PendingEvenIfPaused(ours, o.Clock.Now())
	// A reconcile that succeeds has recorded all that it has read in status.
	recorded := mg.GetCondition(xpv2.TypeSynced).Status == corev1.ConditionTrue && mg.GetCondition(v1alpha1.TypeDrifted).Status != corev1.ConditionTrue
	if pending == "" && !recorded && k.Withdrawal != nil {
		return k.Withdrawal(ctx, mg, o.Clock.Now())
	}
	return pending
}

// CountWithdrawals returns the value of the metric of pending withdrawals.
func (k *Kind[T]) CountWithdrawals(ctx context.Context, o Options, all iter.Seq[T]) (n int) {
	ctx, cancel := context.WithTimeout(ctx, scrapeTimeout)
	defer cancel()
	for mg := range all {
		if k.pendingWithdrawal(ctx, o, mg) != "" {
			n++
		}
	}
	return n
}

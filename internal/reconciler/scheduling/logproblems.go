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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
)

// The default log has a line when a resource's problem begins, and one when it ends. A new process logs the problems
// that it finds once more, because the former pod's log is usually gone.

// A problem is the condition that says why the gateway lacks a resource's spec. The zero value is no problem.
type problem struct {
	reason     xpv2.ConditionReason
	message    string
	generation int64
	// mayPass is true for a problem that ordinary commits and single failed requests cause too. It is logged only
	// after usualWait.
	mayPass bool
}

// isSame ignores a new message for the same spec, which can be a count that changes with each reconcile.
func (p problem) isSame(q problem) bool {
	return p.reason == q.reason && (p.message == q.message || p.generation == q.generation)
}

// A problemLog is what a Memory knows of a resource's problems.
type problemLog struct {
	// logged is the problem whose end is still to be logged.
	logged problem
	// reason is that of the latest problem, logged or not, and since is when it began.
	reason xpv2.ConditionReason
	since  time.Time
}

// decideProblem returns a resource's problem. It returns false if the conditions do not show whether there is one:
// during a pause, or an outage that the provider config reports.
func decideProblem(mg resource.Managed, outage func() bool) (problem, bool) {
	applied, synced := mg.GetCondition(v1alpha1.TypeApplied), mg.GetCondition(xpv2.TypeSynced)
	unavailable := applied.Reason == v1alpha1.ReasonGatewayUnavailable
	intended := progress.EndsAccess(applied.Reason) || applied.Reason == v1alpha1.ReasonReplacing || applied.Reason == v1alpha1.ReasonNothingToTakeOver
	switch {
	case synced.Reason == xpv2.ReasonReconcilePaused:
		return problem{}, false
	case applied.Status == corev1.ConditionFalse && !unavailable && !intended:
		return problem{applied.Reason, applied.Message, mg.GetGeneration(), progress.AwaitsObject(applied.Reason) || applied.Reason == xpv2.ReasonDeleting}, true
	case synced.Status != corev1.ConditionFalse:
		return problem{}, true
	case outage():
		return problem{}, false
	case unavailable:
		return problem{applied.Reason, applied.Message, mg.GetGeneration(), true}, true
	}
	return problem{synced.Reason, synced.Message, mg.GetGeneration(), true}, true
}

// isOutage reports whether the provider config's conditions explain a reconcile's error.
func isOutage(pool *connection.Pool, config connection.Ref, err error) bool {
	if p := connection.ProblemOf(err); p != "" {
		// No provider config can report that a resource names a missing one, or one that it may not use.
		return p != connection.ProblemConfigMissing && p != connection.ProblemNotAllowed
	}
	h, ok := pool.Health(config)
	return ok && (h.Reachable.Status != connection.StatusTrue || h.Authenticated.Status != connection.StatusTrue || h.Authorized.Status == connection.StatusFalse)
}

// logProblem logs the beginning or the end of a problem, once the reconcile has set the conditions.
func (e environmentBuilder) logProblem(ctx context.Context, mg resource.ModernManaged) {
	state := stateFrom(ctx)
	if state.memory == nil || state.stored == nil {
		return
	}
	l := &state.memory.problems
	p, known := decideProblem(mg, func() bool { return isOutage(e.options.Gateways, ConfigOf(mg), state.err) })
	if !known {
		// The first failure after an outage must not look as if it had lasted all that time.
		l.reason = ""
		return
	}
	if p.reason != l.reason {
		l.reason, l.since = p.reason, e.options.Clock.Now()
		if was := state.stored.GetCondition(v1alpha1.TypeApplied); was.Status == corev1.ConditionFalse && was.Reason == p.reason && was.LastTransitionTime.Time.Before(l.since) {
			l.since = was.LastTransitionTime.Time
		}
	}
	if p.isSame(l.logged) || p.mayPass && e.options.Clock.Since(l.since) < usualWait {
		return
	}
	fields := resourceFields(mg)
	end := func() {
		if l.logged.reason != "" {
			e.log.Info("A resource's problem has ended", append(fields, "reason", string(l.logged.reason))...)
		}
	}
	if p.reason == "" {
		end()
	} else {
		e.log.Info("A resource has a problem", append(fields, "reason", string(p.reason), "message", p.message, "since", l.since.UTC().Format(time.RFC3339))...)
		state.memory.WhenGone("log", end)
	}
	l.logged = p
}

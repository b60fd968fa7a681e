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

package providerconfig

import (
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
)

// A reporter tells of the conditions of provider configs in the log, in events and in a metric. It compares
// them with its own last report, so that a failed write of status neither hides a change nor repeats it.
type reporter struct {
	log      logging.Logger
	recorder event.Recorder
	metrics  *metrics.Metrics

	mu   sync.Mutex
	last map[connection.Ref]report
}

type report struct {
	uid        types.UID
	conditions []xpv2.Condition
}

func newReporter(log logging.Logger, recorder event.Recorder, m *metrics.Metrics) *reporter {
	return &reporter{log: log, recorder: recorder, metrics: m, last: map[connection.Ref]report{}}
}

// conditionsOf returns the conditions that a provider config has, with Ready first.
func conditionsOf(pc config) (all []xpv2.Condition) {
	for _, t := range []xpv2.ConditionType{
		xpv2.TypeReady, v1alpha1.TypeReachable, v1alpha1.TypeAuthenticated, v1alpha1.TypeAuthorized, v1alpha1.TypeWritable, v1alpha1.TypeHasCapacity,
	} {
		if c := pc.GetCondition(t); c.Reason != "" {
			all = append(all, c)
		}
	}
	return all
}

// setConditions sets conditions on a provider config, and reports those that have changed.
func (r *reporter) setConditions(ref connection.Ref, endpoint string, pc config, cs ...xpv2.Condition) {
	stored := conditionsOf(pc)
	pc.SetConditions(cs...)
	now := conditionsOf(pc)
	r.metrics.SetConditions(ref, now...)

	r.mu.Lock()
	last, known := r.last[ref]
	r.last[ref] = report{pc.GetUID(), now}
	r.mu.Unlock()
	if known = known && last.uid == pc.GetUID(); !known {
		last.conditions = stored
	}
	for _, c := range now {
		var was xpv2.Condition
		if i := slices.IndexFunc(last.conditions, func(o xpv2.Condition) bool { return o.Type == c.Type }); i >= 0 {
			was = last.conditions[i]
		}
		if isWorthReporting(was, c) {
			r.logCondition("A provider config's condition has changed", ref, endpoint, c)
			r.recorder.Event(pc, eventOf(ref, c))
		} else if !known && isProblem(c) {
			// The former pod's log, which has the change, is usually gone.
			r.logCondition("A provider config still has a problem", ref, endpoint, c)
		}
	}
}

// forget removes a provider config that is gone.
func (r *reporter) forget(ref connection.Ref) {
	r.metrics.Forget(ref)
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.last, ref)
}

// isProblem is false for a condition that only says that nothing is known yet.
func isProblem(c xpv2.Condition) bool { return c.Status != corev1.ConditionTrue && c.Message != "" }

// isWorthReporting reports whether a condition's change is worth a line and an event. Of the checks that
// pass for the first time, only Ready is.
func isWorthReporting(was, is xpv2.Condition) bool {
	if was.Status == is.Status && was.Reason == is.Reason && was.Message == is.Message {
		return false
	}
	return isProblem(is) || is.Status == corev1.ConditionTrue && (is.Type == xpv2.TypeReady || isProblem(was))
}

func (r *reporter) logCondition(line string, ref connection.Ref, endpoint string, c xpv2.Condition) {
	fields := []any{"config", ref.Path(), "endpoint", endpoint, "condition", string(c.Type), "status", string(c.Status), "reason", string(c.Reason)}
	if c.Message != "" {
		fields = append(fields, "message", c.Message)
	}
	r.log.Info(line, append(fields, "since", c.LastTransitionTime.UTC().Format(time.RFC3339))...)
}

// eventOf returns an event with the condition's own reason.
func eventOf(ref connection.Ref, c xpv2.Condition) event.Event {
	if ref.Namespace == "" && slices.Contains([]xpv2.ConditionReason{xpv2.ConditionReason(gateway.ReasonUnauthorized), "Misconfigured", xpv2.ReasonDeleting}, c.Reason) {
		// These messages can name the user and the Secret, and this event goes to the namespace default, which tenants may read.
		c.Message = "read the condition's message"
	}
	message := fmt.Sprintf("%s is %s", c.Type, c.Status)
	if c.Message != "" {
		message += ": " + c.Message
	}
	// A commit that deletes a provider config with its resources makes it wait for them.
	if isProblem(c) && c.Reason != xpv2.ReasonDeleting {
		return event.Warning(event.Reason(c.Reason), errors.New(message))
	}
	return event.Normal(event.Reason(c.Reason), message)
}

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
	"slices"
	"strings"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
)

// The default log has a line for each request that writes to a gateway. The connection reports the request, and its
// context says why it was sent.

type stepsKey struct{}

// withSteps returns the context for the writes that carry out the steps.
func withSteps(ctx context.Context, steps []writeplan.Step) context.Context {
	return context.WithValue(ctx, stepsKey{}, steps)
}

func stepsFrom(ctx context.Context) []writeplan.Step {
	steps, _ := ctx.Value(stepsKey{}).([]writeplan.Step)
	return steps
}

// withdrawalSteps stand for the writes that end access outside any plan.
func withdrawalSteps() []writeplan.Step { return []writeplan.Step{{Reason: "Withdrawal"}} }

// reasonsOf returns the reasons of all steps, because a request cannot be matched with one of them.
func reasonsOf(steps []writeplan.Step) string {
	var reasons []string
	for _, s := range steps {
		if !slices.Contains(reasons, string(s.Reason)) {
			reasons = append(reasons, string(s.Reason))
		}
	}
	if len(reasons) == 0 {
		return string(writeplan.InProgress)
	}
	return strings.Join(reasons, ",")
}

// A writeFailure has no ID and no message, which can differ between the retries of one write.
type writeFailure struct {
	kind    gateway.Kind
	verb    gateway.Verb
	outcome string
}

// loggedFailures are those of a resource's writes since it was last edited or settled.
type loggedFailures struct {
	// mu is for a reconcile that sends several writes at once.
	mu  sync.Mutex
	all []writeFailure
}

// add reports whether a failure is new.
func (l *loggedFailures) add(f writeFailure) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if slices.Contains(l.all, f) {
		return false
	}
	l.all = append(l.all, f)
	return true
}

func (l *loggedFailures) reset() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.all = nil
}

// logWrite passes all fields with the line, which costs less than a logger for the resource.
func (e environmentBuilder) logWrite(ctx context.Context, mg resource.ModernManaged, m *Memory, c gateway.Call, err error) {
	outcome := metrics.Outcome(err)
	if failed := gateway.AsError(err); failed != nil && !failed.Sent {
		// The gateway or its login is down, which the provider config reports once for all resources.
		return
	}
	if err != nil && !m.failures.add(writeFailure{c.Kind, c.Verb, outcome}) {
		return
	}
	steps := stepsFrom(ctx)
	fields := append(resourceFields(mg), "verb", string(c.Verb), "target", targetOf(c), "reason", reasonsOf(steps))
	if changes := events.Changes(steps); changes != "" {
		fields = append(fields, "changes", changes)
	}
	if fields = append(fields, "outcome", outcome); err != nil {
		// The gateway's message can quote a secret. The line of the resource's problem has the condition, which holds none.
		if failed := gateway.AsError(err); failed != nil && failed.HTTPStatus != 0 {
			fields = append(fields, "httpStatus", failed.HTTPStatus)
		}
		e.log.Info("A write to the gateway failed", fields...)
		return
	}
	e.log.Info("Wrote to the gateway", fields...)
}

// targetOf names the gateway's object, which can be of another kind than the resource, such as an API's secret.
func targetOf(c gateway.Call) string {
	// A legacy gateway ignores the ID that the create of a subscription asks for.
	if c.ID == "" || c.Kind == gateway.KindSubscription && c.Verb == gateway.VerbCreate {
		return string(c.Kind)
	}
	return string(c.Kind) + "/" + c.ID
}

// resourceFields name a resource and its provider config in a line of the default log.
func resourceFields(mg resource.ModernManaged) []any {
	return []any{"namespace", mg.GetNamespace(), "name", mg.GetName(), "config", ConfigOf(mg).Path()}
}

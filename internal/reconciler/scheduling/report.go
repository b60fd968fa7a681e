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
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
)

// This file has the debug lines and the events that tell of every kind's reconciles.

// usualWait is how long a resource may wait for another object before that is worth a warning. A
// commit's objects are applied together, and reach the gateway in any order.
const usualWait = time.Minute

func (e environmentBuilder) logFor(mg resource.Managed) logging.Logger {
	return e.log.WithValues("namespace", mg.GetNamespace(), "name", mg.GetName())
}

func (e *commonExternal[T]) planOf(mg T) writeplan.Plan {
	if planner, ok := e.TypedExternalClient.(writeplan.Planner[T]); ok {
		return planner.Plan(mg)
	}
	return writeplan.Plan{}
}

// notePlan records and logs the writes that Observe has decided on, and returns them. It logs no values, which can be secret.
func (e *commonExternal[T]) notePlan(ctx context.Context, mg T) []writeplan.Step {
	p := e.planOf(mg)
	stateFrom(ctx).repeat.finding = findingOf(p)
	log := e.connector.logFor(mg)
	if p.Phase != "" {
		log = log.WithValues("phase", p.Phase, "cause", p.Cause)
	}
	for _, s := range p.Steps {
		var fields []string
		for _, c := range s.Changes {
			fields = append(fields, c.Path)
		}
		log.Debug("Writing to the gateway", "action", s.Action, "reason", s.Reason, "fields", fields)
	}
	return p.Steps
}

// withShownChanges replaces the planned changes of fields by those that status shows. Only the changes of
// secrets stay, because status has no secret.
func withShownChanges(steps []writeplan.Step, before, after map[string]string) []writeplan.Step {
	steps = slices.Clone(steps)
	for i, s := range steps {
		steps[i].Changes = slices.DeleteFunc(slices.Clone(s.Changes), func(c writeplan.Change) bool { return !c.Secret })
	}
	var changes []writeplan.Change
	for _, name := range slices.Sorted(maps.Keys(after)) {
		if before[name] != after[name] {
			changes = append(changes, writeplan.Field(name, before[name], after[name]))
		}
	}
	if len(changes) == 0 {
		return steps
	}
	return slices.Insert(steps, 0, writeplan.Step{Action: writeplan.Update, Reason: writeplan.Differs, Changes: changes})
}

// A runtimeRecorder corrects the events of crossplane-runtime.
type runtimeRecorder struct{ event.Recorder }

// Event drops the runtime's event of an update, which commonExternal.Update has replaced. It turns a
// warning into a normal event while the resource has only begun to wait for another object.
func (r runtimeRecorder) Event(o runtime.Object, e event.Event) {
	if e.Reason == events.ReasonUpdated {
		return
	}
	if mg, ok := o.(resource.Managed); ok && e.Type == event.TypeWarning && !meta.WasDeleted(mg) {
		applied := mg.GetCondition(v1alpha1.TypeApplied)
		waits := progress.AwaitsObject(applied.Reason) && strings.Contains(e.Message, applied.Message)
		if waits && time.Since(applied.LastTransitionTime.Time) < usualWait {
			e = events.Waiting(applied.Message)
		}
	}
	r.Recorder.Event(o, e)
}

// WithAnnotations returns a recorder that makes the same corrections.
func (r runtimeRecorder) WithAnnotations(keysAndValues ...string) event.Recorder {
	return runtimeRecorder{r.Recorder.WithAnnotations(keysAndValues...)}
}

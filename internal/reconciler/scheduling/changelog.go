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
	"sync/atomic"

	changelogs "github.com/crossplane/crossplane-runtime/v2/apis/changelogs/proto/v1alpha1"
	"github.com/crossplane/crossplane-runtime/v2/pkg/feature"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
)

// The runtime tells Crossplane's change log of its own Create, Update and Delete. This file tells it of the other
// writes to a gateway: a withdrawal that is sent alone, the update of a resource whose deletion waits, and a cleanup
// in Observe.

type changeLogState struct {
	// writes counts the reconcile's writes to the gateway.
	writes atomic.Int64
	unsent []change
}

// A change is an entry for the change log. Like the runtime's, it has the resource as it was before the write.
type change struct {
	before resource.Managed
	reason string
	err    error
}

// changeLogger returns nil unless change logs are enabled.
func (o Options) changeLogger() managed.ChangeLogger {
	if !o.Features.Enabled(feature.EnableAlphaChangeLogs) || o.ChangeLogOptions == nil {
		return nil
	}
	return o.ChangeLogOptions.ChangeLogger
}

// writeOutsideRuntime calls a function that may write to the gateway, although the runtime has not asked for that
// write. The steps give the reason to the default log and the change log.
func (c *Connector[T]) writeOutsideRuntime(ctx context.Context, mg T, steps []writeplan.Step, write func(context.Context, T) error) error {
	ctx = withSteps(ctx, steps)
	if c.options.changeLogger() == nil {
		return write(ctx, mg)
	}
	log := &stateFrom(ctx).changeLog
	before, _ := mg.DeepCopyObject().(T)
	writes := log.writes.Load()
	err := write(ctx, mg)
	// Most calls find nothing to write.
	if log.writes.Load() > writes {
		log.unsent = append(log.unsent, change{before: before, reason: reasonsOf(steps), err: err})
	}
	return err
}

// observe calls a kind's Observe, which may remove the gateway secrets that an interrupted update or deletion has left.
func (c *Connector[T]) observe(ctx context.Context, external managed.TypedExternalClient[T], mg T) (o managed.ExternalObservation, err error) {
	err = c.writeOutsideRuntime(ctx, mg, nil, func(ctx context.Context, mg T) (err error) {
		o, err = external.Observe(ctx, mg)
		return err
	})
	return o, err
}

// sendChanges follows all writes of a reconcile, so that a slow change log delays neither a withdrawal nor its status.
func (r *reconciler[T]) sendChanges(ctx context.Context, mg T, changes []change) {
	for _, c := range changes {
		// Connector.maintain works on a copy that is not deleted.
		c.before.SetDeletionTimestamp(mg.GetDeletionTimestamp())
		if err := r.options.changeLogger().Log(ctx, c.before, changelogs.OperationType_OPERATION_TYPE_UPDATE, c.err, managed.AdditionalDetails{"reason": c.reason}); err != nil {
			r.logFor(mg).Info("Cannot send an entry to the change log", "error", err)
		}
	}
}

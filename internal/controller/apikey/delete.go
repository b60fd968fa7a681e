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

package apikey

import (
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// The router can keep a key that is deleted early: before the gateway's controller has handled its creation. An
// event of the parent brings the key to the router, and the key's own events then find nothing to act on. Only
// another key of the same name ends it there. If no new value takes the name, a placeholder does:
//
//	store the name in status -> delete the key -> post a placeholder -> wait for the controller -> delete it
//
// https://github.com/wso2/api-platform/blob/gateway/v1.2.0/gateway/gateway-controller/pkg/eventlistener/apikey_processor.go

const (
	// pollsToHandle is how many event polls a busy controller may be behind. No request shows how far it is.
	pollsToHandle = 10
	// maxEventDelay is the time after which a write of a parent surely has no event in the controller's queue.
	maxEventDelay = 10 * time.Minute
)

// handledBy returns when even a busy controller has handled a write.
func (e *external) handledBy(written time.Time) time.Time {
	poll := e.Target.EventPoll()
	return written.Add(pollsToHandle*poll + e.Gateway.RouterBacklogAt(written, poll))
}

// isEarly reports whether the router may miss the deletion of a key now.
func (e *external) isEarly(parent gateway.APIKeyParent, k gateway.APIKey) bool {
	switch r := recordOf(k); {
	case !parent.Kind.SendsKeysAlong(), staleEntry(e.cr, k.Name) != nil: // A stale name has its own repair.
		return false
	case k.Held() != "": // Nobody knows a holder's value.
		return false
	case r.IsPlaceholder():
		return e.Now().Before(r.KeepUntil)
	default:
		// The time of issue is on the provider's clock, which helps if the gateway's clock is behind.
		return e.Now().Before(e.handledBy(k.CreatedAt)) || e.Now().Before(e.handledBy(r.IssuedAt))
	}
}

// deleteKeys deletes the keys in s.remove, and notes the early deletions for postPlaceholders.
func (e *external) deleteKeys(ctx context.Context, s step) error {
	at, known := &e.cr.Status.AtProvider, len(e.cr.Status.AtProvider.DeletedEarly)
	for _, k := range s.family {
		if slices.Contains(s.remove, k.Name) && e.isEarly(s.id.Parent, k) {
			at.DeletedEarly = append(at.DeletedEarly, v1alpha1.DeletedAPIKey{ID: k.Name, CreatedAt: metav1.NewTime(k.CreatedAt)})
		}
	}
	if len(at.DeletedEarly) > known {
		// Only a crash needs the stored names, so the API server must not hold up the withdrawal.
		short, cancel := context.WithTimeout(ctx, time.Second)
		_ = persist.RecordKey(short, e.Kube, e.cr)
		cancel()
	}
	for _, name := range s.remove {
		e.refused = e.refused || s.keys.published != nil && s.keys.published.Name == name
		if err := e.deleteKey(ctx, s, name); err != nil {
			return err
		}
	}
	return nil
}

// forgetDeleted drops the early deletions under names that have a key again.
func (e *external) forgetDeleted(names ...string) {
	at := &e.cr.Status.AtProvider
	at.DeletedEarly = slices.DeleteFunc(at.DeletedEarly, func(d v1alpha1.DeletedAPIKey) bool { return slices.Contains(names, d.ID) })
}

// postPlaceholders ends the keys that were deleted early at the router.
func (e *external) postPlaceholders(ctx context.Context, s step) error {
	for _, deleted := range slices.Clone(e.cr.Status.AtProvider.DeletedEarly) {
		err := e.explain(ctx, s, e.postPlaceholder(ctx, s.id, deleted))
		refused := errors.As(err, new(*rules.Problem)) || gateway.ReasonOf(err) == gateway.ReasonForbidden
		if refused && meta.WasDeleted(e.cr) && e.Now().After(e.handledBy(deleted.CreatedAt.Time).Add(time.Minute)) {
			// A refusal that lasts, as for a full quota, must not block the resource's deletion for good.
			e.Recorder.Event(e.cr, event.Warning(event.Reason(v1alpha1.TypeStaleAtRouter), errors.Errorf("the router may accept the deleted %s until the gateway's controller restarts, because the gateway refuses a placeholder for it; %s", s.id, specnote.AfterRestart)))
		} else if err != nil {
			return err
		}
		e.forgetDeleted(deleted.ID)
	}
	return nil
}

func (e *external) postPlaceholder(ctx context.Context, id gateway.APIKeyID, deleted v1alpha1.DeletedAPIKey) error {
	if written, err := e.Gateway.ParentWrittenAt(ctx, id.Parent); err == nil && written.Add(maxEventDelay).Before(deleted.CreatedAt.Time) {
		return nil
	}
	// A POST overwrites, and a request that failed may have left a key under the name.
	keys, err := e.Gateway.ListAPIKeys(ctx, id.Parent)
	if err == nil && named(keys, deleted.ID) == nil {
		err = e.Gateway.PostAPIKey(ctx, id.Parent, translate.APIKeyPlaceholder(deleted.ID, e.owner(), e.handledBy(e.Now()).Add(time.Second-1)))
	}
	if gateway.ReasonOf(err) == gateway.ReasonMissingDependency {
		return nil // The router drops the keys of a deleted parent.
	}
	return err
}

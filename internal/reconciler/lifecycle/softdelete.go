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

package lifecycle

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/irreplaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// The gateway deletes an artifact together with its subscriptions and keys, and never returns their values. If nobody
// could create one of them again, the provider soft-deletes the artifact: it undeploys it, marks it, and lets the
// resource go. Kubernetes cannot undo a deletion, so a resource that waited instead would ignore a revert in Git.
// A later resource of the same namespace finds the mark, and takes the artifact back (handle_decide.go).

const (
	// otherDeletionsWait lets the other deletions of a commit arrive, which may end the credentials that keep an artifact.
	otherDeletionsWait = time.Second
	// maxUndecided limits the wait for those deletions, and for a failed list to succeed.
	maxUndecided = 30 * time.Second
)

// A keepError says why an artifact has to stay at the gateway.
type keepError struct {
	error
	// patience is how long the reason may still end by itself. The artifact is undeployed meanwhile.
	patience time.Duration
}

func (k keepError) Unwrap() error { return k.error }

// Keep marks the error of a CheckDelete whose artifact is to be soft-deleted. The error completes "because".
func Keep(why error) error { return keepError{error: why} }

// An undecidedDeletion has the time at which a deletion first found a reason to keep the artifact.
type undecidedDeletion struct{ since time.Time }

func (s scope[M]) parent(handle string) gateway.APIKeyParent {
	return gateway.APIKeyParent{Kind: gateway.Kind(s.def.GroupVersionKind.Kind), Handle: handle}
}

// checkCredentials returns a keepError if the deletion of an artifact may destroy a subscription or key that
// nobody can create again. Otherwise it may return a warning to record before the deletion.
func (s scope[M]) checkCredentials(ctx context.Context, mg M, handle string) (*event.Event, error) {
	parent := s.parent(handle)
	finder := irreplaceable.Finder{Kube: s.Kube, Cache: s.Cache, Gateway: s.Gateway, Endpoint: s.Target.Endpoint, Now: s.Now(), Read: s.Read}
	switch consents := withdrawal.DeletesCredentials(mg); {
	case !parent.Kind.HasCredentials(), consents && !parent.Kind.TakesSubscriptions():
		return nil, nil
	case consents:
		// The list only serves the warning, so its failure must not block the deletion.
		listed, _ := finder.Subscriptions(ctx, parent)
		return warnOfSubscriptions(listed), nil
	}

	found, err := finder.Find(ctx, parent)
	if err != nil {
		keep := keepError{error: fmt.Errorf("the provider cannot tell whether a deletion would destroy tokens or keys that nobody can create again: %w", err)}
		if !gateway.IsHidden(err) {
			keep.patience = maxUndecided
		}
		return nil, keep
	}
	if found.Lost.IsEmpty() {
		return warnOfSubscriptions(found.All.Subscriptions), nil
	}
	keep := keepError{error: fmt.Errorf("a deletion would destroy %s that nobody can create again", found.Lost)}
	switch {
	case found.Managed && found.Ending:
		keep.patience = maxUndecided
	case found.Managed:
		keep.patience = otherDeletionsWait
	}
	return nil, keep
}

func warnOfSubscriptions(listed []gateway.Subscription) *event.Event {
	if len(listed) == 0 {
		return nil
	}
	return new(event.Warning("DeletesSubscriptions",
		fmt.Errorf("the gateway deletes %s, and any keys, together with the API", conditions.Count(len(listed), "subscription"))))
}

// softDelete undeploys the artifact and leaves it at the gateway, with the secrets that it uses.
func (e *external[M, O, D]) softDelete(ctx context.Context, mg M, keep keepError) error {
	undecided := scheduling.Recall[undecidedDeletion](e.Memory)
	if undecided.since = cmp.Or(undecided.since, e.Now()); e.Now().Sub(undecided.since) < keep.patience {
		return scheduling.RetryAfter(Offline(fmt.Errorf("the %s is undeployed, and is soft-deleted within %s if this still holds: %w; %s",
			e.def.Noun, maxUndecided, keep.error, remedy.Retried)), otherDeletionsWait)
	}

	// The update is sent even if a read shows its result, because only its response proves the undeploy: see
	// UndeployIsUnanswered.
	sent, err := e.sendUndeploy(ctx, mg, func(w Withdrawer[M, O], observed *O) *Withdrawal[O] {
		return w.SoftDelete(observed, translate.SoftDeletion{Owner: e.OwnerOf(mg).String(), Address: addressInSpec(mg)})
	})
	if err != nil {
		conditions.Set(mg, conditions.NotApplied(xpv2.ReasonDeleting, err.Error()))
	}
	if !sent {
		return err
	}
	api := e.parent(e.next.identity.ID)
	e.Recorder.Event(mg, event.Warning("SoftDeleted", fmt.Errorf("the %s %q is undeployed and stays at the gateway, because %w; %s; %s",
		e.def.Noun, api.Handle, keep.error, remedy.RestoreSoftDeleted(api), remedy.DeleteSoftDeleted(api))))
	scheduling.Deleted(ctx)
	return nil
}

func addressInSpec(mg resource.ModernManaged) string {
	api, _ := mg.(v1alpha1.Managed)
	return translate.AddressInSpec(api)
}

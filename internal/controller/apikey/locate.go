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
	"cmp"
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewayidentity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// Keys of a baseline's fields. They are permanent.
const fieldParent, fieldIssuer, fieldIssuedAt, fieldCurrent, fieldStale, fieldChecksum = "parent", "issuer", "issuedAt", "current", "stale", "checksum"

func idInStatus(cr apiKey) gateway.APIKeyID {
	at := cr.Status.AtProvider
	return gateway.NewAPIKeyID(at.ParentKind+"/"+at.ParentID, at.ID)
}

// A location is what one reconcile found out about a resource's key.
type location struct {
	id gateway.APIKeyID
	// baseline says where the key is, or may be after a create. It is zero if nothing says so.
	baseline record.Baseline
	// current is the recorded name of the published key, if a rotation has made it differ from id.Name.
	current string
	// pending is true if the outcome of the last create is unknown.
	pending bool
	// leaving is true if the spec names another key, and this one is being deleted.
	leaving bool

	spec resolvedParent
	// family has the keys with this name or a rotation's suffix, whoever owns them. keys are those that the
	// resource owns, adopts or watches. Both are empty if the parent is missing.
	family, keys  []gateway.APIKey
	parentMissing bool
	// watchedBefore is true if the resource has shown this key while it only observed, which sets no external name.
	watchedBefore bool
	// rival is true if another ApiKey in this cluster owns the name.
	rival  bool
	action action
}

// loadRecords returns where the baseline annotation, status or a pending create says that the key is.
func loadRecords(cr apiKey) (location, error) {
	r, err := rules.LoadRecords(cr, nil)
	if err != nil {
		return location{}, err
	}
	b, a := r.Baseline, r.Attempt
	l := location{pending: a != nil && a.Outcome == record.Pending}
	switch at := cr.Status.AtProvider; {
	case cr.Status.Deployed && (b == nil || gateway.NewAPIKeyID(b.Fields[fieldParent], b.ID) != idInStatus(cr)):
		l.id, l.baseline = idInStatus(cr), record.Baseline{ID: at.ID, Endpoint: at.Endpoint, GatewayID: at.GatewayID}
	case b != nil:
		l.id, l.baseline = gateway.NewAPIKeyID(b.Fields[fieldParent], b.ID), *b
	case l.pending:
		l.id, l.baseline = gateway.NewAPIKeyID(a.APIID, a.RequestedID), record.Baseline{ID: a.RequestedID, Endpoint: a.Endpoint}
	}
	l.current = cmp.Or(l.baseline.Fields[fieldCurrent], cr.Status.AtProvider.CurrentID)
	return l, nil
}

// locate reads the key that the records name. It reads the key that the spec names instead only if the resource
// does not own the recorded key, and no pending create can still make that key.
func (e *external) locate(ctx context.Context) (location, error) {
	l, err := loadRecords(e.cr)
	if err == nil {
		err = e.rename.AwaitPredecessor(ctx, e.Env, e.cr)
		if e.awaitsPredecessor = err != nil; errors.As(err, new(*rules.Problem)) && meta.GetExternalName(e.cr) != "" {
			withdrawal.SetCheck(e.cr, true) // The key that it names is the other resource's, so a suspended copy raises no alarm.
		}
	}
	if err == nil {
		l.spec, err = e.resolveParent(ctx, l)
	}
	if err != nil {
		return l, err
	}
	e.noteAddress(l)
	desired := gateway.APIKeyID{Parent: l.spec.APIKeyParent, Name: cmp.Or(meta.GetExternalName(e.cr), l.id.Name, e.cr.GetName())}
	if l.id.Name != "" {
		if l, err = e.read(ctx, l); err != nil || l.action == elsewhere || meta.WasDeleted(e.cr) || l.action == manage && e.mustEnd(l) {
			return l, err
		}
		if l.id == desired {
			if l.action == manage && e.leadsBack(l) {
				if l.leaving, err = e.leavesParent(ctx, l, desired); l.leaving || err != nil {
					return l, err
				}
			}
			l.spec.problem = e.explainSoftDeletedParent(ctx, l)
			return l, nil
		}
		if l.leaving = l.action == manage && len(translate.WithoutPlaceholders(l.keys)) == 0 || l.action == create && e.hasRepairLeft(l); l.leaving {
			return l, nil
		}
		if l.action == manage {
			if l.leaving, err = e.leavesParent(ctx, l, desired); l.leaving || err != nil {
				return l, err
			}
			return l, rules.Problemf(v1alpha1.ReasonImmutableField, "this object owns the %s, so spec.forProvider.parent and the annotation crossplane.io/external-name cannot change; "+
				"restore them, or apply the change as a new ApiKey, and then delete this one. A generated key stays only with the same connection Secret and URL", l.id)
		}
		if err := e.awaitCreate(l); err != nil {
			return l, err
		}
		if l.spec.refusal != nil {
			// The records stay, so that the key comes back with its parent.
			e.showNoKey()
			return l, l.spec.refusal
		}
		if e.cr.Status.Deployed {
			e.lead(l).NoteLoss(e.cr.CredentialStatus(), l.id.Parent.Handle)
		}
		meta.RemoveAnnotations(e.cr, v1alpha1.AnnotationBaseline, v1alpha1.AnnotationCreateAttempt)
		e.clearStatus()
	}
	if l.spec.problem != nil {
		return e.locateUnderAwaited(ctx, l.spec, desired)
	}
	if l.spec.refusal != nil {
		e.recheckWatched(ctx)
		return l, l.spec.refusal
	}
	if !translate.IsAPIKeyName(desired.Name) {
		return l, rules.Problemf(v1alpha1.ReasonRefused, "%q cannot be the name of a key; set the annotation crossplane.io/external-name to 3 to 63 lower-case letters and digits, with single hyphens or underscores between them", desired.Name)
	}
	l, err = e.read(ctx, location{id: desired, spec: l.spec})
	e.noteAddress(l)
	return l, err
}

// recheckWatched keeps status true about a key that the resource has only observed, while its spec leads elsewhere.
func (e *external) recheckWatched(ctx context.Context) {
	if id := idInStatus(e.cr); e.cr.Status.AtProvider.CreationStamp != nil {
		keys, err := e.Gateway.ObserveAPIKeys(ctx, e.Read, id.Parent, id.Name)
		if err == nil && len(keys) == 0 || gateway.ReasonOf(err) == gateway.ReasonMissingDependency {
			e.showNoKey()
		}
	}
}

// read adds the key, and the action that follows, to a location.
func (e *external) read(ctx context.Context, l location) (location, error) {
	read, lagging := e.Read, e.Lag.Pending(e.Now())
	// A key that works under its recorded parent does not wait for the parent in its spec.
	waits := lastReason(e.cr) == v1alpha1.ReasonConflict || lastReason(e.cr) == v1alpha1.ReasonParentMissing && e.cr.Status.AtProvider.CreationStamp == nil
	if lagging != nil || waits || len(leak.Record(e.cr.Status.Leaks).Open()) > 0 {
		read = read.Live() // The cached list may be older than the reason for this reconcile.
	}
	family, err := e.Gateway.ObserveAPIKeys(ctx, read, l.id.Parent, l.id.Name)
	if l.family, l.parentMissing = family, gateway.ReasonOf(err) == gateway.ReasonMissingDependency; err != nil && !l.parentMissing {
		return l, rules.ReadFailed(ctx, err)
	}
	if l.keys, err = e.ownKeys(ctx, l); err != nil {
		return l, err
	}
	key, own := named(family, l.id.Name), len(l.keys) > 0
	if lagging != nil && !own && key == nil && !l.parentMissing {
		return l, lagging
	}
	e.Lag.End()
	e.forgetDeleted(names(family)...)
	f := facts{own: own, present: own || key != nil, foreign: !own && key != nil && hasRecord(*key), deleting: meta.WasDeleted(e.cr), observeOnly: e.ObserveOnly()}
	var orphaned []gateway.APIKey
	if f.own && l.baseline.Endpoint == e.Target.Endpoint {
		e.Target.GatewayID = cmp.Or(e.Target.GatewayID, l.baseline.GatewayID) // A restart must not erase the ID.
	} else if !f.own {
		if orphaned, err = e.findOwner(ctx, &l, &f); err != nil {
			return l, err
		}
	}
	switch l.action = decide(f); {
	case l.action == adopt && len(orphaned) > 0:
		l.keys = orphaned
	case !own && (l.action == adopt || l.action == watch):
		l.keys, l.watchedBefore = []gateway.APIKey{*key}, hasShown(e.cr, *key)
	}
	return l, e.noteMove(ctx, l, own)
}

// ownKeys returns the keys of a location's family that the resource owns.
func (e *external) ownKeys(ctx context.Context, l location) ([]gateway.APIKey, error) {
	keys := slices.DeleteFunc(slices.Clone(l.family), func(k gateway.APIKey) bool { return !l.id.Covers(k.Name) || !e.owns(k) })
	if len(keys) == 0 || e.cr.Status.Deployed {
		return keys, nil
	}
	// The record may name an earlier resource of this name, which has handed the key over.
	rivals, err := e.rivals(ctx, l.id)
	if slices.ContainsFunc(rivals, func(o v1alpha1.ApiKey) bool {
		return slices.Contains(o.Status.AtProvider.FormerOwners, client.ObjectKeyFromObject(e.cr).String())
	}) {
		return nil, err
	}
	return keys, err
}

// findOwner completes the facts of a name under which the resource owns no key. It returns the keys whose owner is gone.
func (e *external) findOwner(ctx context.Context, l *location, f *facts) (orphaned []gateway.APIKey, err error) {
	if err := e.Target.Identify(ctx, gatewayidentity.Shared(e.Gateway, e.Read), l.baseline.GatewayID); err != nil {
		return nil, rules.Unavailable(err)
	}
	if f.elsewhere, err = e.isElsewhere(ctx, *l); err != nil {
		return nil, err
	}
	rivals, err := e.rivals(ctx, l.id)
	if err != nil {
		return nil, err
	}
	// Another owner's rotated key has a suffix, so its first name looks free. Creating a key there would hide
	// the rotated key, as after a rebuild under another cluster ID. Long names are exempt: they are cut to
	// make room for the suffix, so the rotated key may be unrelated.
	rotated := l.baseline.ID == "" && gateway.APIKeyFamily(l.id.Name) == l.id.Name && !f.present && slices.ContainsFunc(l.family, hasRecord)
	l.rival = len(rivals) > 0
	if f.foreign = f.foreign || rotated || l.rival; f.foreign && !l.rival && !f.observeOnly && !f.deleting {
		orphaned, err = e.orphanedKeys(ctx, *l)
		f.present, f.foreign = f.present || len(orphaned) > 0, len(orphaned) == 0
	}
	return orphaned, err
}

// rivals returns the other ApiKeys whose status has a key.
func (e *external) rivals(ctx context.Context, id gateway.APIKeyID) ([]v1alpha1.ApiKey, error) {
	owners := &v1alpha1.ApiKeyList{}
	err := e.Kube.List(ctx, owners, client.MatchingFields{indexOwns: e.Target.Endpoint + id.String()})
	return slices.DeleteFunc(owners.Items, func(o v1alpha1.ApiKey) bool { return o.UID == e.cr.UID || successor.HasTaken(e.cr, &o) }), errors.Wrap(err, "cannot list the other ApiKeys")
}

// owns goes by the owner in a key's record. If another client's PUT has erased the record, it compares the
// key's creation time with status.
func (e *external) owns(k gateway.APIKey) bool {
	if hasRecord(k) {
		return e.isOwner(recordOf(k).Owner)
	}
	return e.cr.Status.Deployed && isInStatus(e.cr, k)
}

func isInStatus(cr apiKey, k gateway.APIKey) bool {
	at := cr.Status.AtProvider
	return hasStamp(k, at.CreationStamp) || at.Pending != nil && hasStamp(k, at.Pending.CreationStamp) || at.Retiring != nil && hasStamp(k, at.Retiring.CreationStamp)
}

func hasShown(cr apiKey, k gateway.APIKey) bool {
	// A refused import clears status, and leaves only the open check.
	check := cr.Status.AccessCheck
	return isInStatus(cr, k) || check != nil && !check.Ended
}

type action string

const (
	create    action = "create"
	manage    action = "manage"    // The key is the resource's own.
	adopt     action = "adopt"     // The key has no owner any more, and is imported if the resource has its value.
	watch     action = "watch"     // The key is only shown.
	ignore    action = "ignore"    // For this resource there is no key.
	conflict  action = "conflict"  // Another owner has the name.
	elsewhere action = "elsewhere" // The key is at another gateway.
)

// facts decide the action. Foreign is true if the key's record names another owner, or if another
// resource owned the key until it was deleted externally.
type facts struct{ present, own, foreign, elsewhere, observeOnly, deleting bool }

func decide(f facts) action {
	switch {
	case f.observeOnly && f.present && !f.foreign:
		return watch
	case f.observeOnly:
		return ignore
	case f.own:
		return manage
	case f.elsewhere:
		return elsewhere
	case f.deleting:
		return ignore
	case f.foreign:
		return conflict
	case f.present:
		return adopt
	}
	return create
}

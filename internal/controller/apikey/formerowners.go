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
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A key's record names its owner. After a rename, or the import of an orphaned key, the record still names a former
// owner, and status.atProvider.formerOwners says that the key is this resource's. The resource then rewrites the record,
// so that it finds the key after a rebuild. It uses the writes of a new expiry, which refuse no call:
//
//	post a holder with the new record -> PUT the key, which erases the old record

func (e *external) owner() string {
	return translate.APIKeyOwner(e.OwnerOf(e.cr).String())
}

// isOwner reports whether the owner in a record is this resource, or one whose keys it has got.
func (e *external) isOwner(owner string) bool {
	return owner == e.owner() || slices.ContainsFunc(e.cr.Status.AtProvider.FormerOwners, func(former string) bool { return e.inRecord(former) == owner })
}

// inRecord returns the form in which a key's record has an entry of formerOwners.
func (e *external) inRecord(former string) string {
	return translate.APIKeyOwner(e.Options.ClusterID + "/" + former)
}

// forgetFormerOwners drops the owners that no record names any more.
func (e *external) forgetFormerOwners(family []gateway.APIKey) {
	at := &e.cr.Status.AtProvider
	at.FormerOwners = slices.DeleteFunc(at.FormerOwners, func(former string) bool {
		return !slices.ContainsFunc(family, func(k gateway.APIKey) bool { return cmp.Or(recordOf(k).Owner, heldOwner(k)) == e.inRecord(former) })
	})
}

// heldOwner returns the owner in the record that a holder has for another key, or "".
func heldOwner(k gateway.APIKey) string {
	return recordOf(gateway.APIKey{ExternalRefID: k.Held()}).Owner
}

// orphanedKeys returns the keys with the resource's external name whose owner was in this cluster, and is gone.
// The resource may import them if it has their value.
func (e *external) orphanedKeys(ctx context.Context, l location) ([]gateway.APIKey, error) {
	keys := slices.DeleteFunc(slices.Clone(l.family), func(k gateway.APIKey) bool { return !l.id.Covers(k.Name) || !hasRecord(k) })
	if len(keys) == 0 || meta.GetExternalName(e.cr) == "" {
		return nil, nil
	}
	for _, k := range keys {
		former, ok := record.ParseOwner(recordOf(k).Owner)
		// The cache lacks the resources of a namespace that another provider reconciles.
		if !ok || former.Cluster != e.Options.ClusterID || !e.Options.Reconciles(former.Namespace) {
			return nil, nil
		}
		o := &v1alpha1.ApiKey{}
		err := e.Kube.Get(ctx, client.ObjectKey{Namespace: former.Namespace, Name: former.Name}, o)
		if client.IgnoreNotFound(err) != nil || err == nil && slices.Contains(evidenceOf(o).IDs, l.id.Name) {
			return nil, errors.Wrap(err, "cannot read the owner of the key")
		}
	}
	return keys, nil
}

// mayImport reports whether the resource has named the keys that it would adopt, and has the value of one.
func (e *external) mayImport(l location, known gateway.Secret) bool {
	hasValue := func(k gateway.APIKey) bool {
		return translate.EndsLikeAPIKey(known, &k) && (!hasRecord(k) || recordOf(k).IsOf(known))
	}
	return meta.GetExternalName(e.cr) != "" && slices.ContainsFunc(l.keys, hasValue)
}

// noteFormerOwners records whose keys the resource imports.
func (e *external) noteFormerOwners(keys []gateway.APIKey) {
	for _, k := range keys {
		if former, ok := record.ParseOwner(recordOf(k).Owner); ok && !e.isOwner(recordOf(k).Owner) {
			e.cr.Status.AtProvider.FormerOwners = append(e.cr.Status.AtProvider.FormerOwners, former.Namespace+"/"+former.Name)
		}
	}
}

// findInheritedName gives a resource the name of the key that it got in a rename, before its cluster was rebuilt. Git
// lacks that name. A create would leave that key working, where no suspension reaches it.
func (e *external) findInheritedName(ctx context.Context, l location, keys []gateway.APIKey) error {
	key := find(translate.WithoutPlaceholders(keys), func(k gateway.APIKey) bool { return recordOf(k).Owner == e.owner() && !l.id.Covers(k.Name) })
	if key == nil || meta.GetExternalName(e.cr) != "" || e.cr.Status.Deployed || e.Preview {
		return nil
	}
	name := gateway.APIKeyFirstName(key.Name)
	e.setBaseline(gateway.APIKeyID{Parent: l.id.Parent, Name: name}, key.Name, issueOf(*key))
	if err := persist.RecordOwnership(ctx, e.Kube, e.cr); err != nil {
		return err
	}
	e.cr.Status.FormerNames = []string{name}
	return scheduling.RetryAfter(errors.Errorf("found the key %q, which this ApiKey has received in a rename; reading it", key.Name), 0)
}

// planRecord adds the rewrite of a record to a step that has no other write. If the parent's quota has no room for a
// holder, the record stays until the key's next write, because a deletion would refuse calls.
func (e *external) planRecord(ctx context.Context, s step) step {
	key := s.keys.desired
	isFormer := key != nil && hasRecord(*key) && recordOf(*key).Owner != e.owner()
	if !isFormer || s.reason != "" || e.noHolder || !e.Policies.ShouldUpdate() || !worksAt(e.Now())(*key) || valueOf(*key, s.value.secret) == "" {
		return s
	}
	if e.erasure(*key).Check() != nil {
		return s // The key works with its former record too.
	}
	if key.Holder == "" {
		keys, err := e.Gateway.ListAPIKeys(ctx, s.id.Parent)
		if err != nil {
			scheduling.KeepPolling(ctx) // The key works, so this is no error.
			return s
		}
		if e.noHolder = !gateway.HasRoomForHolder(keys, key.CreatedBy); e.noHolder {
			return s
		}
	}
	s.rewrites, s.reason = key, writeplan.InProgress
	return s
}

// rewriteRecord puts the resource's own record on a key.
func (e *external) rewriteRecord(ctx context.Context, s step) error {
	key := *s.rewrites
	s.record.Stale = staleEntry(e.cr, key.Name) != nil
	write := translate.APIKey(key.Name, e.cr.Spec.ForProvider, s.value.secret, s.record)
	write.ExpiresAt, key.ExternalRefID = key.ExpiresAt, write.ExternalRefID
	holder := key.NewHolder(translate.NewAPIKeyValue())

	var err error
	if key.Holder != "" {
		// Status shows meanwhile that the key is this resource's.
		err = e.Gateway.DeleteAPIKey(ctx, s.id.Parent, holder.Name)
	}
	if err == nil {
		err = e.Gateway.PostAPIKey(ctx, s.id.Parent, holder)
	}
	if err == nil {
		err = e.Gateway.PutAPIKey(ctx, s.id.Parent, write)
	}
	if err = e.explain(ctx, s, err); errors.As(err, new(*rules.Problem)) && key.Holder == "" {
		// The key works as it is. planRepair deletes a holder that was posted in vain.
		e.noHolder = true
		return nil
	}
	return err
}

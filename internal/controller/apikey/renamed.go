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
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/secretaccess"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// prepareSuccessors gives the successors of a deleted ApiKey its leaks and its suspension, and only then its connection Secret.
func prepareSuccessors(ctx context.Context, kube client.Client, cr apiKey) error {
	if err := successor.PassLeaks(ctx, kube, cr, cr.Status.Leaks, &v1alpha1.ApiKeyList{}, leaksFor); err != nil {
		return err
	}
	suspended, err := successorsToSuspend(ctx, kube, cr)
	if err != nil {
		return err
	}
	for i := range suspended {
		o := &suspended[i]
		if err := kube.Patch(ctx, o, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"suspended":true}}`))); client.IgnoreNotFound(err) != nil {
			return errors.Wrapf(err, "cannot suspend the successor %q", o.Name)
		}
	}
	others, err := namingKey(ctx, kube, cr)
	for i := range others {
		o := &others[i]
		// The cache does not show the patch yet.
		o.Spec.Suspended = o.Spec.Suspended || slices.ContainsFunc(suspended, func(s v1alpha1.ApiKey) bool { return s.UID == o.UID })
		if err := passSecret(ctx, kube, cr, o); err != nil {
			return err
		}
	}
	return err
}

// namingKey returns the ApiKeys that have the key name of a deployed ApiKey.
func namingKey(ctx context.Context, kube client.Reader, cr apiKey) ([]v1alpha1.ApiKey, error) {
	if !cr.Status.Deployed {
		return nil, nil
	}
	l := &v1alpha1.ApiKeyList{}
	err := kube.List(ctx, l, client.MatchingFields{indexNames: cr.Namespace + "/" + keyNameOf(cr)})
	return l.Items, errors.Wrap(err, "cannot list the successors")
}

// leaksFor returns all leaks for an ApiKey that may send the deleted one's value.
func leaksFor(deleted, o apiKey, all leak.Record) leak.Record {
	if sameSource(deleted, o) || namesKeyOf(deleted, o) {
		return all
	}
	return nil
}

// sameSource reports whether two ApiKeys of a namespace take a user's value from the same entry of a Secret.
func sameSource(a, b apiKey) bool {
	x, y := a.Spec.ForProvider.APIKeySecretRef, b.Spec.ForProvider.APIKeySecretRef
	return x != nil && y != nil && x.Name == y.Name && cmp.Or(x.Key, keyValue) == cmp.Or(y.Key, keyValue)
}

// indexSource finds ApiKeys by the Secret entry that has their user's value.
const indexSource = "apikey.source"

func sourceKeys(cr apiKey) []string {
	if ref := cr.Spec.ForProvider.APIKeySecretRef; ref != nil {
		return []string{cr.Namespace + "/" + ref.Name + "/" + cmp.Or(ref.Key, keyValue)}
	}
	return nil
}

// sharingValue returns the other ApiKeys that would send an ApiKey's own value to its gateway, sorted by name.
func sharingValue(ctx context.Context, kube client.Reader, cr apiKey) ([]v1alpha1.ApiKey, error) {
	l := &v1alpha1.ApiKeyList{}
	for _, key := range sourceKeys(cr) {
		if err := kube.List(ctx, l, client.MatchingFields{indexSource: key}); err != nil {
			return nil, errors.Wrap(err, "cannot list the ApiKeys with the same value")
		}
	}
	slices.SortFunc(l.Items, func(a, b v1alpha1.ApiKey) int { return cmp.Compare(a.Name, b.Name) })
	return slices.DeleteFunc(l.Items, func(o v1alpha1.ApiKey) bool { return !successor.IsNeighbour(&o, cr) }), nil
}

// refuseSuspendedValue keeps a new ApiKey from sending the value of a suspended ApiKey. A suspension deletes the key,
// so the gateway would report no conflict.
func (e *external) refuseSuspendedValue(ctx context.Context) error {
	if e.cr.Status.Deployed || e.cr.Status.AtProvider.ID != "" {
		return nil
	}
	others, err := sharingValue(ctx, e.Kube, e.cr)
	if i := slices.IndexFunc(others, func(o v1alpha1.ApiKey) bool { return o.Spec.Suspended }); i >= 0 {
		scheduling.KeepPolling(ctx)
		return rules.Problemf(v1alpha1.ReasonConflict, "ApiKey %q takes its key from the same Secret and is suspended, so this ApiKey does not let that key pass again; "+
			"if you have renamed that ApiKey, delete it, which suspends this one. Otherwise supply another key", others[i].Name)
	}
	return err
}

// successorsToSuspend returns the successors of a suspended ApiKey. An emergency suspension is not in Git, so they
// would create the key again. A composed successor is left to its composite, which could not undo the patch.
func successorsToSuspend(ctx context.Context, kube client.Reader, cr apiKey) ([]v1alpha1.ApiKey, error) {
	if !cr.Spec.Suspended {
		return nil, nil
	}
	sharers, err := sharingValue(ctx, kube, cr)
	if err != nil {
		return nil, err
	}
	naming, err := namingKey(ctx, kube, cr)
	naming = slices.DeleteFunc(naming, func(o v1alpha1.ApiKey) bool { return sameSource(cr, &o) })
	return slices.DeleteFunc(append(sharers, naming...), func(o v1alpha1.ApiKey) bool { return !getsSuspension(ctx, kube, cr, &o) }), err
}

func getsSuspension(ctx context.Context, kube client.Reader, deleted, o apiKey) bool {
	isNew := !meta.WasDeleted(o) && !o.Status.Deployed && o.Status.AtProvider.ID == ""
	if !namesKeyOf(deleted, o) && !(isNew && sameSource(deleted, o)) || o.Spec.Suspended || metav1.GetControllerOf(o) != nil {
		return false
	}
	ours, theirs := ownValueOf(ctx, kube, deleted), ownValueOf(ctx, kube, o)
	return ours == "" || theirs == "" || ours == theirs
}

// passSecret gives the connection Secret to a successor that has taken over the key, or its suspension. The garbage
// collector would otherwise delete the only copy of a generated value.
func passSecret(ctx context.Context, kube client.Client, cr, o apiKey) error {
	hasKey := o.Status.Deployed && idInStatus(o) == idInStatus(cr) && o.Status.AtProvider.Endpoint == cr.Status.AtProvider.Endpoint
	sameParent := equality.Semantic.DeepEqual(o.Spec.ForProvider.Parent, cr.Spec.ForProvider.Parent)
	isSuspended := cr.Spec.Suspended && o.Spec.Suspended && namesKeyOf(cr, o) && sameParent
	if meta.WasDeleted(o) || !mayGetSecret(cr, o) || !hasKey && !isSuspended {
		return nil
	}
	s, err := connectionsecret.Read(ctx, kube, cr)
	if s == nil || !metav1.IsControlledBy(s, cr) {
		return resource.Ignore(secretaccess.IsDenied, err)
	}
	if !hasKey && (value{connection: s}).isWithdrawn(cr, nil) {
		return nil // The Secret is from a backup, and the successor could not tell that a rotation has replaced its value.
	}
	return connectionsecret.Give(ctx, kube, s, o, v1alpha1.ApiKeyGroupVersionKind, connectionsecret.Change{})
}

// namesKeyOf reports whether an ApiKey that owns no key yet names a deleted ApiKey's key, and may have its value.
func namesKeyOf(deleted, o apiKey) bool {
	waits := !meta.WasDeleted(o) && !o.Status.Deployed && (o.Spec.ForProvider.APIKeySecretRef != nil || mayGetSecret(deleted, o))
	return waits && successor.IsNeighbour(o, deleted) && keyNameOf(o) == keyNameOf(deleted)
}

// inheritSecretName has a successor begin with the connection Secret of the deleted ApiKey whose key it names. If the
// Secret was renamed too, the generated value then moves to the new Secret as after an edit.
func (e *external) inheritSecretName(ctx context.Context) error {
	if e.cr.Spec.ForProvider.APIKeySecretRef != nil || meta.WasDeleted(e.cr) || len(e.cr.Status.FormerConnectionSecrets) > 0 {
		return nil
	}
	others := &v1alpha1.ApiKeyList{}
	err := e.Kube.List(ctx, others, client.MatchingFields{indexNames: e.cr.Namespace + "/" + keyNameOf(e.cr)})
	for i := range others.Items {
		o := &others.Items[i]
		hasOtherKey := e.cr.Status.AtProvider.ID != "" && idInStatus(e.cr) != idInStatus(o)
		if meta.WasDeleted(o) && o.Status.Deployed && successor.IsNeighbour(o, e.cr) && !hasOtherKey && mayGetSecret(o, e.cr) {
			e.cr.Status.ConnectionSecretName = connectionsecret.Name(o)
		}
	}
	return errors.Wrap(err, "cannot list the ApiKeys with the same key name")
}

// mayGetSecret reports whether an ApiKey may get the connection Secret of a deleted ApiKey. A composed Secret stays in its
// composite, because deleting an access is how a team ends its key.
func mayGetSecret(deleted, o apiKey) bool {
	name, theirs := connectionsecret.Name(deleted), connectionsecret.Name(o)
	bothGenerate := deleted.Spec.ForProvider.APIKeySecretRef == nil && o.Spec.ForProvider.APIKeySecretRef == nil
	return name != "" && (theirs == name || theirs != "" && bothGenerate) && (metav1.GetControllerOf(deleted) == nil || meta.HaveSameController(deleted, o))
}

func keyNameOf(cr apiKey) string { return cmp.Or(meta.GetExternalName(cr), cr.Name) }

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
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/selection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/succession"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// A rename is an ApiKey's part in package successor.
type rename = successor.Credentials[apiKey]

func newRename(k *scheduling.Kind[apiKey]) rename {
	return rename{
		Kind: k, Noun: "key", ValueKey: keyValue,
		Evidence: evidenceOf, ResolveAPI: resolveAPI, Fits: fits, Complete: completeHandover, LeaksFor: leaksFor,
	}
}

func evidenceOf(cr apiKey) successor.Evidence {
	p := cr.Spec.ForProvider
	e := successor.Evidence{
		IDs: []string{cmp.Or(meta.GetExternalName(cr), cr.Name)}, APIKind: p.Parent.Kind, APIHandle: ptr.Deref(p.Parent.ID, ""), Referenced: p.Parent.ID == nil,
		DefaultID: meta.GetExternalName(cr) == "", Revoked: keepsSuspension(cr),
		// A composite would not undo a suspension that it has not asked for.
		Revives: !cr.Spec.Suspended && metav1.GetControllerOfNoCopy(cr) != nil,
	}
	if ref := p.APIKeySecretRef; ref != nil {
		e.Source = &v1alpha1.SecretKeyReference{Name: ref.Name, Key: ref.Key}
	}
	var id gateway.APIKeyID
	switch b, err := record.ReadBaseline(cr); {
	case cr.Status.Deployed:
		id = idInStatus(cr)
	case b != nil:
		id = gateway.NewAPIKeyID(b.Fields[fieldParent], b.ID)
	default:
		e.Owns, e.Creating = err != nil, record.MayOwn(cr, nil)
		return e
	}
	e.Owns, e.IDs, e.APIKind, e.APIHandle = true, []string{id.Name}, string(id.Parent.Kind), id.Parent.Handle
	return e
}

// keepsSuspension is true if the successor of an ApiKey is suspended too, because an emergency suspension is not in Git.
func keepsSuspension(cr apiKey) bool { return cr.Spec.Suspended && !cr.Status.SuspendedByRename }

func resolveAPI(ctx context.Context, kube client.Reader, cr apiKey, issued selection.Issued) (v1alpha1.Managed, error) {
	return rules.ResolveAPI[apiKey, v1alpha1.Managed](ctx, kube, parentReferences[cr.Spec.ForProvider.Parent.Kind], cr, issued)
}

// fits is false if the successor asks for another name or issuer, which the gateway cannot give an existing key.
func fits(old, next apiKey, v succession.Verdict) (bool, error) {
	otherName := meta.GetExternalName(next) != "" && v.Link != succession.ByName
	return !otherName && next.Spec.ForProvider.Issuer == old.Spec.ForProvider.Issuer, nil
}

func completeHandover(h *writeplan.Handover, old, next apiKey, inherits bool) {
	asked, _ := h.To.(apiKey)
	// A repeated hand-over finds its own suspension in the spec, but only if the old resource keeps one.
	next.Status.SuspendedByRename = asked.Spec.Suspended && !keepsSuspension(old)
	next.Spec.Suspended = asked.Spec.Suspended || keepsSuspension(old)
	if inherits {
		at := &next.Status.AtProvider
		at.FormerOwners = slices.DeleteFunc(append(at.FormerOwners, client.ObjectKeyFromObject(old).String()), func(owner string) bool {
			return owner == client.ObjectKeyFromObject(next).String()
		})
	} else if !h.Object {
		// An ApiKey has no application, so only its external name can say that a reused Secret is for another caller.
		name := meta.GetExternalName(asked)
		isOtherKey := name != "" && !slices.Contains(evidenceOf(old).IDs, name)
		// If the Secret is from a backup, the successor could not tell that a rotation has replaced its value.
		h.Secrets = slices.DeleteFunc(h.Secrets, func(s *corev1.Secret) bool { return isOtherKey || value{connection: s}.isWithdrawn(old, nil) })
	}
}

// leaksFor returns all leaks for an ApiKey that may send the deleted one's value.
func leaksFor(_ context.Context, _ client.Reader, deleted, o apiKey, all leak.Record, succeeds bool) leak.Record {
	if succeeds || sameSource(deleted, o) {
		return all
	}
	return nil
}

// sameSource reports whether two ApiKeys of a namespace take a user's value from the same entry of a Secret.
func sameSource(a, b apiKey) bool {
	x, y := a.Spec.ForProvider.APIKeySecretRef, b.Spec.ForProvider.APIKeySecretRef
	return x != nil && y != nil && x.Name == y.Name && cmp.Or(x.Key, keyValue) == cmp.Or(y.Key, keyValue)
}

// planHandover returns the step of a deleted resource whose successor gets the key, or false.
func (e *external) planHandover(ctx context.Context) (_ step, found bool, _ error) {
	h, err := e.rename.FindObject(ctx, e.Kube, e.cr)
	if h == nil {
		return step{}, false, err
	}
	e.found.deleting = true
	return step{exists: true, handover: h}, true, nil
}

// handOver takes the place of a delete. While it fails, this resource sends the withdrawals of both.
func (e *external) handOver(ctx context.Context, h *writeplan.Handover) error {
	err := e.rename.HandOver(ctx, e.Kube, e.cr, h)
	next, _ := h.To.(apiKey)
	if err == nil || next.Status.Deployed {
		return err
	}
	suspended := e.cr.Spec.Suspended
	defer func() { e.cr.Spec.Suspended = suspended }()
	e.cr.Spec.Suspended = suspended || withdrawal.IsEndedBySpec(next, e.Now())
	if e.rename.ShareLeaks(e.cr, next) || e.withdraws() {
		_ = scheduling.Maintain(ctx) // The next try of the hand-over repeats a failed withdrawal.
	}
	return err
}

// awaitsSecret reports whether a deleted ApiKey has passed its key to this resource, but not its connection Secret
// yet. v0.14.0 handed over in that order.
func (e *external) awaitsSecret(ctx context.Context) bool {
	others, _ := e.rename.WithID(ctx, e.Kube, e.cr, e.cr.Status.AtProvider.ID) // The cache has the index, so the list cannot fail.
	return slices.ContainsFunc(others, func(old apiKey) bool {
		return successor.HasTaken(e.cr, old) && meta.FinalizerExists(old, managed.FinalizerName)
	})
}

// refuseSuspendedValue keeps a new ApiKey from sending the value of a suspended ApiKey. A suspension deletes the key,
// so the gateway would report no conflict.
func (e *external) refuseSuspendedValue(ctx context.Context) error {
	ref, others := e.cr.Spec.ForProvider.APIKeySecretRef, &v1alpha1.ApiKeyList{}
	if ref == nil || e.cr.Status.Deployed || e.cr.Status.AtProvider.ID != "" {
		return nil
	}
	if err := e.Kube.List(ctx, others, client.MatchingFields{scheduling.IndexSecret: e.cr.Namespace + "/" + ref.Name}); err != nil {
		return errors.Wrap(err, "cannot list the ApiKeys with the same value")
	}
	var suspended []string
	for i := range others.Items {
		if o := &others.Items[i]; o.Spec.Suspended && sameSource(e.cr, o) && successor.IsNeighbour(o, e.cr) {
			suspended = append(suspended, o.Name)
		}
	}
	if len(suspended) == 0 {
		return nil
	}
	scheduling.KeepPolling(ctx)
	return rules.Problemf(v1alpha1.ReasonConflict, "ApiKey %q takes its key from the same Secret and is suspended, so this ApiKey does not let that key pass again; "+
		"if you have renamed that ApiKey and kept its API, delete it, which suspends this one. Otherwise supply another key", slices.Min(suspended))
}

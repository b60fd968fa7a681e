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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/selection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// An ApiKey that is renamed with its key's name, and with its value or its connection Secret, hands the key over. It
// gives the key a record that names the successor, with the writes of a new expiry, which refuse no call:
//
//	post a holder with the successor's record -> PUT the key, which erases the old record -> wait for the successor
//
// Until the successor's status shows the key, the deleted resource stays responsible for it. So the key ends if the
// successor is deleted too, as with their namespace.

// A nextOwner is a successor with the value in its Secret.
type nextOwner struct {
	apiKey
	value gateway.Secret
}

// planHandOver changes the step of a deletion that would delete a key which a successor names. waits is true
// while the successor has yet to take the key.
func (e *external) planHandOver(ctx context.Context, s step) (_ step, waits bool, err error) {
	given := e.givenAway(s.location)
	key := cmp.Or(given, s.keys.current())
	if key == nil || !e.cr.Status.Deployed {
		return s, false, nil
	}
	others := &v1alpha1.ApiKeyList{}
	if err := e.Kube.List(ctx, others, client.MatchingFields{indexNames: e.cr.Namespace + "/" + s.id.Name}); err != nil {
		return s, false, errors.Wrap(err, "cannot list the other ApiKeys")
	}
	hasTaken := func(o v1alpha1.ApiKey) bool { return o.UID != e.cr.UID && o.Status.Deployed && idInStatus(&o) == s.id }
	var next *nextOwner
	taken := given != nil && slices.ContainsFunc(others.Items, hasTaken)
	if !taken {
		next = e.findSuccessor(ctx, s, *key, others.Items)
	}
	switch {
	case given != nil && (taken || next != nil):
		// The key's record has the flag Stale, so the repair of that name is now the successor's job.
		at := &e.cr.Status.AtProvider
		at.Stale = slices.DeleteFunc(at.Stale, func(n v1alpha1.StaleAPIKey) bool { return n.ID == key.Name })
		return s, !taken, nil
	case next == nil:
		if given != nil {
			s.remove = append(s.remove, given.Name)
		}
		if holder := key.NewHolder("").Name; given != nil && given.Holder != "" || named(s.family, holder) != nil {
			s.remove = append(s.remove, holder) // A holder with the successor's record would stay for good.
		}
	case len(s.remove) > 1:
		// The successor could not tell when an overlap ends.
		s.remove = names(without(s.keys.all(), key))
	default:
		s.remove, s.nextOwner = nil, next
	}
	if len(s.remove) > 0 || s.nextOwner != nil {
		s.reason = writeplan.ResourceDeleted
	}
	return s, false, nil
}

// givenAway returns the key that the resource has handed over, or nil. No other ApiKey can put its record under a
// name that this resource's status reserves.
func (e *external) givenAway(l location) *gateway.APIKey {
	name := cmp.Or(e.cr.Status.AtProvider.CurrentID, l.id.Name)
	return find(l.family, func(k gateway.APIKey) bool {
		return k.Name == name && e.cr.Status.AtProvider.CreationStamp != nil && !e.owns(k) && e.Neighbour(recordOf(k).Owner) != ""
	})
}

// findSuccessor returns the ApiKey that names the key and has its value, or nil. A failed read counts as no successor,
// because it must not hold up a deletion.
func (e *external) findSuccessor(ctx context.Context, s step, key gateway.APIKey, others []v1alpha1.ApiKey) *nextOwner {
	ended := e.suspended() || withdrawal.IsEndedBySpec(e.cr, e.Now()) || len(leak.Record(e.cr.Status.Leaks).Open()) > 0 || !worksAt(e.Now())(key)
	if ended || !e.Policies.ShouldUpdate() {
		return nil
	}
	slices.SortFunc(others, func(a, b v1alpha1.ApiKey) int { return cmp.Compare(a.Name, b.Name) })
	for i := range others {
		o := &others[i]
		manages := !meta.IsPaused(o) && managed.NewManagementPoliciesResolver(true, o.GetManagementPolicies()).ShouldUpdate()
		sameIssuer := o.Spec.ForProvider.Issuer == e.cr.Spec.ForProvider.Issuer
		if !namesKeyOf(e.cr, o) || !manages || !sameIssuer || withdrawal.IsEndedBySpec(o, e.Now()) || !e.hasParent(ctx, o, s.id.Parent) {
			continue
		}
		value := ownValueOf(ctx, e.Kube, o)
		if o.Spec.ForProvider.APIKeySecretRef == nil && s.value.connection != nil && metav1.IsControlledBy(s.value.connection, e.cr) {
			value = s.value.stored(keyValue) // The successor gets this Secret.
		}
		leaks, _ := leak.Record(e.cr.Status.Leaks).With(o.Annotations[v1alpha1.AnnotationLeaked])
		if hasValue := value != "" && mayHave(key, value, []gateway.Secret{value}); hasValue && translate.EndsLikeAPIKey(value, &key) && !leaks.Has(value.Reveal()) {
			return &nextOwner{o, value}
		}
	}
	return nil
}

// hasParent reports whether another ApiKey's spec leads to a parent, or to a resource that asks for its handle.
func (e *external) hasParent(ctx context.Context, o apiKey, parent gateway.APIKeyParent) bool {
	p := o.Spec.ForProvider.Parent
	if p.Kind != string(parent.Kind) || p.ID != nil {
		return p.Kind == string(parent.Kind) && *p.ID == parent.Handle
	}
	mg, _ := rules.ResolveAPI[apiKey, v1alpha1.KeyParent](ctx, e.Kube, parentReferences[p.Kind], o, selection.Issued{Handle: parent.Handle})
	return mg != nil && cmp.Or(mg.CommonStatus().ID, meta.GetExternalName(mg), mg.GetName()) == parent.Handle
}

// ownValueOf returns the value in an ApiKey's spec.forProvider.apiKeySecretRef, or "" if none can be read.
func ownValueOf(ctx context.Context, kube client.Reader, o apiKey) gateway.Secret {
	s, ref := &corev1.Secret{}, o.Spec.ForProvider.APIKeySecretRef
	if ref == nil || kube.Get(ctx, client.ObjectKey{Namespace: o.Namespace, Name: ref.Name}, s) != nil {
		return ""
	}
	text, _ := savedtext.Token(string(s.Data[cmp.Or(ref.Key, keyValue)])) // Empty if unusable.
	return gateway.Secret(text)
}

// sendHandOver gives the resource's key the record of its successor.
func (e *external) sendHandOver(ctx context.Context, s step) error {
	key, owner := *s.keys.current(), translate.APIKeyOwner(e.OwnerOf(s.nextOwner).String())
	record := translate.APIKeyRecord{Owner: owner, IssuedAt: e.issuedAt(s, &key), Stale: staleEntry(e.cr, key.Name) != nil}
	write := translate.APIKey(key.Name, e.cr.Spec.ForProvider, s.nextOwner.value, record)
	write.ExpiresAt = key.ExpiresAt
	err := e.explain(ctx, s, e.putRecord(ctx, s, key, write))
	if !errors.As(err, new(*rules.Problem)) {
		return err
	}
	// Without a holder, the key is deleted and created again at once, as for a new expiry.
	s.remove = []string{key.Name}
	if err := e.deleteKeys(ctx, s); err != nil {
		return e.explain(ctx, s, err)
	}
	return e.explain(ctx, s, e.Gateway.PostAPIKey(ctx, s.id.Parent, write))
}

// putRecord gives a key another record without deleting the key. It returns a problem if that is not possible.
func (e *external) putRecord(ctx context.Context, s step, key gateway.APIKey, write gateway.APIKeyWrite) error {
	key.ExternalRefID = write.ExternalRefID
	holder := key.NewHolder(translate.NewAPIKeyValue())
	if key.Holder != "" || named(s.family, holder.Name) != nil {
		// Status shows meanwhile that the key is this resource's.
		if err := e.Gateway.DeleteAPIKey(ctx, s.id.Parent, holder.Name); err != nil {
			return err
		}
	}
	keys, err := e.Gateway.ListAPIKeys(ctx, s.id.Parent)
	if err != nil {
		return err
	}
	if !gateway.HasRoomForHolder(keys, key.CreatedBy) {
		return rules.Problemf(v1alpha1.ReasonQuotaExceeded, "the quota of keys has no room for a holder; delete a key")
	}
	if err := e.Gateway.PostAPIKey(ctx, s.id.Parent, holder); err != nil {
		return err
	}
	if err = e.Gateway.PutAPIKey(ctx, s.id.Parent, write); err != nil && !gateway.MayHaveBeenApplied(err) {
		return cmp.Or(e.Gateway.DeleteAPIKey(ctx, s.id.Parent, holder.Name), err)
	}
	return err
}

// awaitSuccessor is the result of a deletion whose key has the successor's record.
func awaitSuccessor() error {
	return rules.WaitFor(2*time.Second, "waiting for the renamed ApiKey to take over the key; if this lasts, see its conditions, or delete it too, which ends the key")
}

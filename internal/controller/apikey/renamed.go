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

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/successor"
)

// handOver keeps the leaks and the suspension of a deleted ApiKey from being forgotten. A generated value is not passed on.
func handOver(ctx context.Context, kube client.Client, cr apiKey) error {
	if err := successor.PassLeaks(ctx, kube, cr, cr.Status.Leaks, &v1alpha1.ApiKeyList{}, leaksFor); err != nil {
		return err
	}
	return passSuspension(ctx, kube, cr)
}

// leaksFor returns all leaks for an ApiKey that may send the deleted one's value.
func leaksFor(deleted, o apiKey, all leak.Record) leak.Record {
	x, y := deleted.Spec.ForProvider.APIKeySecretRef, o.Spec.ForProvider.APIKeySecretRef
	sameSource := x != nil && y != nil && x.Name == y.Name && cmp.Or(x.Key, keyValue) == cmp.Or(y.Key, keyValue)
	if sameSource || namesKeyOf(deleted, o) {
		return all
	}
	return nil
}

// passSuspension suspends the successor of a suspended ApiKey. An emergency suspension is not in Git, so the successor
// would create the key again. A composed successor is left to its composite, which could not undo the patch.
func passSuspension(ctx context.Context, kube client.Client, cr apiKey) error {
	if !cr.Spec.Suspended || !cr.Status.Deployed {
		return nil
	}
	others := &v1alpha1.ApiKeyList{}
	if err := kube.List(ctx, others, client.MatchingFields{indexNames: cr.Namespace + "/" + keyNameOf(cr)}); err != nil {
		return errors.Wrap(err, "cannot list the successors to suspend")
	}
	for i := range others.Items {
		o := &others.Items[i]
		if !namesKeyOf(cr, o) || o.Spec.Suspended || metav1.GetControllerOf(o) != nil {
			continue
		}
		if ours, theirs := ownValueOf(ctx, kube, cr), ownValueOf(ctx, kube, o); ours != "" && theirs != "" && ours != theirs {
			continue
		}
		if err := kube.Patch(ctx, o, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"suspended":true}}`))); client.IgnoreNotFound(err) != nil {
			return errors.Wrapf(err, "cannot suspend the successor %q", o.Name)
		}
	}
	return nil
}

// namesKeyOf reports whether an ApiKey that owns no key yet names a deleted ApiKey's key, and brings a value for it.
func namesKeyOf(deleted, o apiKey) bool {
	waits := !meta.WasDeleted(o) && !o.Status.Deployed && o.Spec.ForProvider.APIKeySecretRef != nil
	return waits && o.Namespace == deleted.Namespace && keyNameOf(o) == keyNameOf(deleted) && scheduling.ConfigOf(o) == scheduling.ConfigOf(deleted)
}

func keyNameOf(cr apiKey) string { return cmp.Or(meta.GetExternalName(cr), cr.Name) }

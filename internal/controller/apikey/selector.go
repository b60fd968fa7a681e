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

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/secretaccess"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/selection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

var selectorWords = selection.Words{Kind: v1alpha1.ApiKeyKind, Credential: "key", Selector: "parent.idSelector", Reference: "idRef"}

// chooseParent returns the resource that the spec names or selects, or nil, and what the key was issued for.
func (e *external) chooseParent(ctx context.Context, l location) (v1alpha1.KeyParent, selection.Issued, error) {
	issued := selection.Issued{Handle: l.id.Parent.Handle, Address: e.cr.Status.APIAddress}
	if issued.Address != "" {
		// A resource that has only observed its key has no other record of the handle.
		issued.Handle = cmp.Or(issued.Handle, e.cr.Status.AtProvider.ParentID)
	}
	choose := func() (v1alpha1.KeyParent, error) {
		return rules.ResolveAPI[apiKey, v1alpha1.KeyParent](ctx, e.Kube, parentReferences[e.cr.Spec.ForProvider.Parent.Kind], e.cr, issued)
	}
	mg, err := choose()
	if err != nil || mg == nil || !e.cr.SelectsAPI() || issued.Address != "" || issued.FitOf(mg.CommonStatus()) == selection.Same {
		return mg, issued, err
	}
	if l.baseline.Fields == nil && !e.cr.Status.Deployed {
		issued.Handle = "" // A create that was only tried has issued nothing.
	}
	// After a restore, only the connection Secret may have a record.
	s, err := e.issuedSecret(ctx)
	if s == nil {
		if issued.Handle != "" || secretaccess.IsDenied(err) {
			err = nil // A withdrawal must not wait for the Secret, and the key does not move without it.
		}
		return mg, issued, err
	}
	issued = selection.Issued{Handle: cmp.Or(issued.Handle, string(s.Data[keyParentID])), Address: s.Annotations[v1alpha1.AnnotationAPIAddress]}
	mg, err = choose()
	return mg, issued, err
}

// issuedSecret returns the resource's connection Secret, if the gateway has ever had its value.
func (e *external) issuedSecret(ctx context.Context) (*corev1.Secret, error) {
	if connectionsecret.Name(e.cr) == "" {
		return nil, nil
	}
	s, err := connectionsecret.Read(ctx, e.Kube, e.cr)
	if s == nil || !connectionsecret.BelongsTo(s, e.cr, true) || s.Annotations[v1alpha1.AnnotationTokenIssuedAt]+s.Annotations[v1alpha1.AnnotationAPIAddress] == "" {
		return nil, err
	}
	return s, nil
}

// judgeChoice returns the address of the parent that a selector has chosen, or the problem that keeps the key from it.
func (e *external) judgeChoice(issued selection.Issued, parent v1alpha1.CommonStatus) (address string, refusal *rules.Problem) {
	switch {
	case !e.cr.SelectsAPI():
		return "", nil
	case issued.FitOf(parent) == selection.Other:
		return "", rules.Problemf(v1alpha1.ReasonImmutableField, "%s", issued.Refusal(selectorWords, parent.ID)).Final()
	}
	return cmp.Or(selection.AddressOf(parent), issued.Address), nil
}

// noteAddress keeps status.apiAddress up to date.
func (e *external) noteAddress(l location) {
	if !e.cr.SelectsAPI() {
		e.cr.Status.APIAddress = ""
	} else if l.spec.address != "" && (l.baseline.ID != "" || len(l.keys) > 0) {
		e.cr.Status.APIAddress = l.spec.address
	}
}

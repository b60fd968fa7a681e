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

package references

import (
	"cmp"
	"context"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/selection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

var selectorWords = selection.Words{Kind: v1alpha1.SubscriptionKind, Credential: "token", Selector: "apiIdSelector", Reference: "apiIdRef"}

// withAPI adds the resource's API to d, and keeps status.apiAddress up to date.
func (r Resolver) withAPI(ctx context.Context, in spec.Inputs, d spec.Desired) (_ spec.Desired, err error) {
	if !r.CR.SelectsAPI() {
		r.CR.Status.APIAddress = ""
		d.APIID, d.APIProblem, err = r.ResolveAPI(ctx, r.CR, in)
		return d, err
	}
	issued := recordedAPI(r.CR, in)
	api, err := r.selectAPI(ctx, issued)
	if err != nil {
		return d, err
	}
	var foreign bool
	if api != nil && issued.Address == "" && issued.FitOf(api.CommonStatus()) != selection.Same {
		if issued, foreign, err = r.withSecret(ctx, in, issued); err != nil {
			// The token must not move without that record, and a revocation must not wait for it.
			d.APIProblem = rules.Problemf(v1alpha1.ReasonTokenSecretMissing, "%v; if this lasts, check the API server and the provider's permissions", err)
			return d, nil
		}
		if api, err = r.selectAPI(ctx, issued); err != nil {
			return d, err
		}
	}
	if d.APIID, d.APIProblem = r.nameOf(ctx, r.CR, api); d.APIProblem != nil {
		return d, nil //nolint:nilerr // The problem is in the result.
	}
	switch at := api.CommonStatus(); {
	case issued.FitOf(at) == selection.Other:
		d.APIRefusal = rules.Problemf(v1alpha1.ReasonImmutableField, "%s", issued.Refusal(selectorWords, at.ID)).Final()
		if foreign {
			d.APIRefusal = kubestore.ForeignSecret(r.CR, connectionsecret.Name(r.CR))
		}
		if in.Baseline == nil {
			d.APIID, d.APIProblem = "", d.APIRefusal
		}
	case in.Baseline != nil:
		r.CR.Status.APIAddress = cmp.Or(selection.AddressOf(at), issued.Address)
	}
	return d, nil
}

func (r Resolver) selectAPI(ctx context.Context, issued selection.Issued) (v1alpha1.SubscribedAPI, error) {
	return rules.ResolveAPI[*v1alpha1.Subscription, v1alpha1.SubscribedAPI](ctx, r.Kube, APIOf(r.CR), r.CR, issued)
}

// recordedAPI returns what the resource itself records about the API of its token.
func recordedAPI(cr *v1alpha1.Subscription, in spec.Inputs) selection.Issued {
	issued := selection.Issued{Address: cr.Status.APIAddress}
	if in.Baseline != nil {
		issued.Handle = in.Baseline.Fields[spec.FieldAPIID]
	} else if in.Attempt != nil {
		issued.Handle = in.Attempt.APIID
	}
	return amongKind(cr, issued)
}

// amongKind turns the name of an API into a handle that a selector can compare. An API of another kind than apiKind
// gets a text that no handle has.
func amongKind(cr *v1alpha1.Subscription, issued selection.Issued) selection.Issued {
	switch api := gateway.ParseAPIName(issued.Handle); {
	case api.Kind == translate.APIKindOf(cr):
		issued.Handle = api.Handle
	case api.Handle != "":
		issued.Handle = api.Path()
	}
	return issued
}

// withSecret adds what the connection Secret records, which is all there is after a restore or a rename.
func (r Resolver) withSecret(ctx context.Context, in spec.Inputs, issued selection.Issued) (_ selection.Issued, foreign bool, _ error) {
	s, err := kubestore.Writer{Env: r.Env}.ReadSecretIDs(ctx)
	switch {
	case in.Baseline == nil:
		// A create that was only tried has issued nothing. Another Subscription's Secret counts, because that
		// Subscription may pass it on at any moment.
		return amongKind(r.CR, s.IssuedFor()), s.OwnedByAnother(r.CR), err
	case in.Baseline.HasID(s.ID) && !s.OwnedByAnother(r.CR):
		issued.Address = s.IssuedFor().Address
	}
	return issued, false, err
}

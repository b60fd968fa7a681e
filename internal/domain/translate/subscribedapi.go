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

package translate

import (
	"cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// APIKindOf returns the kind of API that a Subscription's spec names.
func APIKindOf(cr *v1alpha1.Subscription) gateway.Kind {
	return cmp.Or(gateway.Kind(cr.Spec.ForProvider.APIKind), gateway.KindRestAPI)
}

// APINameFor returns the gateway.APIKeyParent.APIName of a handle of that kind.
func APINameFor(cr *v1alpha1.Subscription, handle string) string {
	return gateway.APIKeyParent{Kind: APIKindOf(cr), Handle: handle}.APIName()
}

// APINameInStatus returns the name of the API that has a Subscription's subscription, or "".
func APINameInStatus(cr *v1alpha1.Subscription) string {
	at := &cr.Status.AtProvider
	return gateway.APIKeyParent{Kind: gateway.Kind(at.APIKind), Handle: at.APIID}.APIName()
}

// APIFields returns the values of apiKind and apiId for the name of an API. A RestApi needs no kind.
func APIFields(name string) (v1alpha1.SubscriptionAPIKind, string) {
	if api := gateway.ParseAPIName(name); api.Kind != gateway.KindRestAPI {
		return v1alpha1.SubscriptionAPIKind(api.Kind), api.Handle
	}
	return "", name
}

// APINameOf returns the name of the API in the status of a RestApi or an Mcp, or "".
func APINameOf(api v1alpha1.SubscribedAPI) string {
	return gateway.APIKeyParent{Kind: gateway.Kind(api.SubscriptionTerms().Kind), Handle: api.CommonStatus().ID}.APIName()
}

// SubscriptionValidation is for an API's status, where Subscriptions read it. They warn even if the API offers no plans.
func SubscriptionValidation(s gateway.AnySpec) v1alpha1.SubscriptionValidation {
	switch everyOperation, everyCall := ChecksSubscriptions(s); {
	case !everyOperation:
		return v1alpha1.SubscriptionValidationMissing
	case !everyCall:
		return v1alpha1.SubscriptionValidationConditional
	}
	return v1alpha1.SubscriptionValidationEnforced
}

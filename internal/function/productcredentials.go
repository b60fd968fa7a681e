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

package function

import (
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// A product passes its annotation delete-credentials on to its RestApis and LlmProxies. It does so at once, because
// Crossplane does not call the function when the whole product is deleted. It writes only the value "true", so any
// other value on such a resource is a person's, and stays.

// passOnDeleteCredentials annotates the desired APIs. It runs after the comparison with the observed resources, so that
// the product stays ready meanwhile.
func (c productFacts) passOnDeleteCredentials(v *decision) {
	if !c.DeletesCredentials {
		return
	}
	for name, desired := range v.Composed {
		isAPI := strings.HasPrefix(name, prefixAPI) || strings.HasPrefix(name, prefixProxy)
		if value, isSet := deleteCredentialsOn(c.Observed[name]); isAPI && (!isSet || value == "true") {
			annotate(desired.Object, v1alpha1.AnnotationDeleteCredentials, "true")
		}
	}
}

func deleteCredentialsOn(api *resource) (value string, isSet bool) {
	if api != nil {
		value, isSet = api.Object.GetAnnotations()[v1alpha1.AnnotationDeleteCredentials]
	}
	return value, isSet
}

// owesDeleteCredentials reports whether the product has to compose a removed API until that has the annotation.
// The deletion of any but a kept API is decided by the time that the annotation could arrive.
func (c productFacts) owesDeleteCredentials(api *resource) bool {
	_, isSet := deleteCredentialsOn(api)
	return c.DeletesCredentials && !isSet && (!meta.WasDeleted(api.Object) || waitsForCallers(api))
}

// takesDeleteCredentialsBack reports whether a removed API may still have the annotation that its product has lost in
// the same commit. Composing the API once removes that annotation, unless a person has set it. Status records that round.
func (c productFacts) takesDeleteCredentialsBack(api *resource) bool {
	value, _ := deleteCredentialsOn(api)
	return !c.DeletesCredentials && value == "true" && !meta.WasDeleted(api.Object) && !partOf(c.Status.APIs, api.Object.GetName()).Withdrawn
}

// endKeptAPI composes the deleted RestApi of a kept API once more, so that it gets the annotation. If that RestApi
// has gone meanwhile, Crossplane creates it again, and its management policies then keep it from creating the API.
func (c productFacts) endKeptAPI(v *decision, name string, planRefs []any) {
	api := c.removedAPI(c.Observed[name], planRefs)
	api["spec"] = with(fields(api, "spec"), "managementPolicies", []any{string(xpv2.ManagementActionObserve), string(xpv2.ManagementActionDelete)})
	keepWhileUsed(api)
	v.Composed[name] = desiredResource{Object: api, Ready: true}
}

// refuseDeleteCredentials reports an invalid value of the annotation, which no XRD can validate. The value counts as
// "false". The product is still composed, because a withdrawal must not wait for the correction.
func (c productFacts) refuseDeleteCredentials(v *decision) {
	if c.DeleteCredentialsErr == nil {
		return
	}
	v.NotReady = true
	for i := range v.Conditions {
		if ready := &v.Conditions[i]; ready.Type == TypeAPIsReady || ready.Type == TypeModelReady {
			ready.Status, ready.Reason = isFalse, string(v1alpha1.ReasonRefused)
			ready.Message = strings.TrimSuffix(c.DeleteCredentialsErr.Error()+"; "+ready.Message, "; ")
		}
	}
}

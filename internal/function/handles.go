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
	"cmp"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// An API's handle at the gateway is the name of its RestApi, unless the product gives the API an externalName.

// ownedHandle returns the handle of the API that a RestApi has created or taken over, or "". It goes by the
// annotations, because a restore may lack status.
func ownedHandle(api *resource) string {
	if api == nil || api.Object.GetAnnotations()[v1alpha1.AnnotationBaseline] == "" {
		return ""
	}
	return cmp.Or(text(api.Object.Object, "status", "atProvider", "id"), meta.GetExternalName(api.Object))
}

// setHandle gives a desired RestApi its handle. A RestApi keeps the handle that it owns, because the provider would
// apply no other edit while the annotation differs.
func setHandle(desired map[string]any, externalName string, observed *resource) {
	handle := cmp.Or(ownedHandle(observed), externalName)
	if isDefault := externalName == "" && handle == text(desired, "metadata", "name"); handle != "" && !isDefault {
		annotate(desired, meta.AnnotationKeyExternalName, handle)
	}
}

// checkHandle reports an externalName that was added to, or removed from, an API that exists under another handle.
func checkHandle(externalName string, p part) part {
	switch owned := ownedHandle(p.observed); {
	case owned == "" || owned == cmp.Or(externalName, p.object):
	case externalName != "":
		p.reason, p.failsProduct = reasonImmutable, true
		p.message = fmt.Sprintf("externalName cannot change the handle from %q to %q once the API exists; remove externalName, or add the API under another name", owned, externalName)
	case p.message == "":
		// This is only a warning, because the handle may be inherited in a rename, or from an annotation that somebody gave the RestApi.
		p.message = fmt.Sprintf("a rebuild from Git finds its handle only by its displayName and version; set its externalName to %q", owned)
	}
	return p
}

// deployedAPIName returns the name of the RestApi whose API the gateway reports for a deployed Subscription, or "".
func (c accessFacts) deployedAPIName(sub *resource) string {
	handle := sub.subscription().Status.AtProvider.APIID
	if !deployed(sub) || handle == "" {
		return ""
	}
	if c.Product != nil && c.Spec.ProductRef.Namespace == "" {
		for _, p := range c.Product.Status.APIs {
			if p.ID == handle {
				return p.RestAPI
			}
		}
	}
	return handle
}

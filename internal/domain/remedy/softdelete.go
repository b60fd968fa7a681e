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

package remedy

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// RestoreSoftDeleted says how a soft-deleted API serves its callers again.
func RestoreSoftDeleted(api gateway.APIKeyParent) string {
	return fmt.Sprintf("to bring it back with its tokens and keys, apply its manifest again in the same namespace, "+
		"or give a new %s there the same context and hosts, and the annotation crossplane.io/external-name: %s", api.Kind, api.Handle)
}

// DeleteSoftDeleted says how to delete a soft-deleted API. The request also works while the API's namespace is Terminating.
func DeleteSoftDeleted(api gateway.APIKeyParent) string {
	return fmt.Sprintf(`to delete the %s with its tokens and keys, apply its manifest with deploymentState: undeployed and the annotation %s: "true", and delete that resource; `+
		"or send DELETE /%s/%s to the gateway's management API", api.Kind, v1alpha1.AnnotationDeleteCredentials, api.Kind.Path(), url.PathEscape(api.Handle))
}

// SoftDeletedUsers ends the message of the deletion of an LLM provider that proxies use. It is
// empty if none of them is soft-deleted.
func SoftDeletedUsers(users []gateway.APIKeyParent) string {
	if len(users) == 0 {
		return ""
	}
	// The order of a list may change, and the message must not.
	first := slices.MinFunc(users, func(a, b gateway.APIKeyParent) int { return strings.Compare(a.Path(), b.Path()) })
	more := ""
	if len(users) > 1 {
		more = fmt.Sprintf(", like %d more", len(users)-1)
	}
	return fmt.Sprintf(". The soft-deleted %s %q uses it%s; %s", first.Kind, first.Handle, more, DeleteSoftDeleted(first))
}

// OnSoftDeleted is the message of a Subscription or ApiKey whose API is soft-deleted.
func OnSoftDeleted(api gateway.APIKeyParent) string {
	return fmt.Sprintf("the %s of API %q was deleted, so the API is soft-deleted and its calls get 404; %s", api.Kind, api.Handle, RestoreSoftDeleted(api))
}

// LeftSubscription says how to get back, or delete, the subscription that a deleted Subscription has left.
func LeftSubscription(id string) string {
	return fmt.Sprintf("to bring it back, import it with the annotation crossplane.io/external-name: %s, and set spec.forProvider.status to ACTIVE; "+
		`to delete it, import it with the annotation %s: "true" and delete that resource, or send DELETE /subscriptions/%s to the gateway's management API`,
		id, v1alpha1.AnnotationDeleteCredentials, url.PathEscape(id))
}

// UsedByLeftovers says why a plan, template or secret stays at the gateway, and how to get it back or delete it.
const UsedByLeftovers = "only soft-deleted APIs or suspended subscriptions without a resource use it; to manage it again, apply its manifest, " +
	"which for a plan needs spec.adoptionPolicy: IfUnique; kubectl apiplatform doctor says how to delete it"

// SoftDeletedElsewhere has both ways on for a new API that would get the customers of a soft-deleted API at another URL.
func (r Reader) SoftDeletedElsewhere(api gateway.APIKeyParent) string {
	return fmt.Sprintf("to bring it back, restore those; to let its tokens and keys open this API, set %s to Takeover; to begin without them, send DELETE /%s/%s to the gateway's management API",
		r.adoptionField(), api.Kind.Path(), url.PathEscape(api.Handle))
}

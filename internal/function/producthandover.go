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
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/succession"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
)

// An API from before its product can have subscriptions and keys that only the gateway knows, and whose values nobody
// can make again. The function cannot see them, so it leaves the last step of such an API's removal to the provider: it
// drops the RestApi with grant.AnnotationKeepWhileUsed. The annotation is there from the start, because Crossplane does
// not call the function when the whole product is deleted.

const leftToProvider = "no access uses it, so it is about to be deleted, unless the gateway has other subscriptions or keys for it"

// keepWhileUsed annotates a desired RestApi. Call it after the comparison with the observed resource. A RestApi from
// an earlier release lacks the annotation, and would otherwise make its product unready.
func keepWhileUsed(api map[string]any) { annotate(api, grant.AnnotationKeepWhileUsed, "true") }

// hasOutsideHandle reports whether a RestApi owns an API that may be from before its product. The handle that a renamed
// entry has inherited does not count, or a rename would keep the API serving after the entry's removal.
func (c productFacts) hasOutsideHandle(api *resource) bool {
	handle := ownedHandle(api)
	if handle == "" || handle == api.Object.GetName() {
		return false
	}
	return grant.KeepsWhileUsed(api.Object) || !strings.HasPrefix(handle, objectName(c.Name, ""))
}

// waitsForCallers reports whether a RestApi is deleted, and the provider keeps its API while that is in use.
func waitsForCallers(api *resource) bool {
	return api != nil && meta.WasDeleted(api.Object) && grant.KeepsWhileUsed(api.Object)
}

// explainWait returns the provider's account of who uses the API, and of how to end the wait.
func explainWait(api *resource) string {
	if synced, _ := conditionOf(api.Object, typeSynced); synced.Status == isFalse {
		return strings.TrimPrefix(synced.Message, deleteFailed)
	}
	return leftToProvider
}

// needsAPILookup reports whether the decision depends on RestApis that the product does not compose.
func (c productFacts) needsAPILookup() bool {
	apis, _ := c.removed()
	return len(apis) > 0 || slices.ContainsFunc(c.Status.APIs, func(p partStatus) bool { return p.Withdrawn })
}

// observeDroppedAPIs adds the RestApis whose deletion waits to Observed. Crossplane forgets a resource as soon as it
// has asked for its deletion, so only the product's status remembers them.
func (c productFacts) observeDroppedAPIs() {
	for _, o := range c.APIs {
		if p := partOf(c.Status.APIs, o.GetName()); p.Withdrawn && grant.KeepsWhileUsed(o) && c.Observed[prefixAPI+p.Name] == nil {
			c.Observed[prefixAPI+p.Name] = &resource{Object: o, dropped: true}
		}
	}
}

// observeFormerAPIs adds the RestApis to Observed that a deleted product of the same name has left waiting. Composing
// such a RestApi unseen could remove grant.AnnotationKeepWhileUsed, which ends every call.
func (l lookup) observeFormerAPIs(c productFacts) {
	for _, a := range c.Spec.APIs {
		name := prefixAPI + a.Name
		if c.Observed[name] != nil {
			continue
		}
		// lookBeforeComposing asks for the same object, so this costs no further lookup.
		if r, _ := l.managed(requireNamePrefix+name, v1alpha1.RestApiKind, c.Namespace, objectName(c.Name, a.Name)); waitsForCallers(r) && !isForeign(r.Object) {
			r.dropped, c.Observed[name] = true, r
		}
	}
}

// isBack reports whether an entry was removed from spec.apis and then added again, while its deleted RestApi
// still keeps the API at the gateway for that API's callers.
func (c productFacts) isBack(a productAPI) bool {
	api, usage := c.Observed[prefixAPI+a.Name], c.Observed[prefixAPIUsage+a.Name]
	if !waitsForCallers(api) || ownedHandle(api) != cmp.Or(a.ExternalName, api.Object.GetName()) {
		return false
	}
	// The deletion of a namespace can reach the RestApi before the product. The entry has then never left, and Crossplane
	// could not create the RestApi again. An entry that returns gets a new Usage, which a Terminating namespace refuses.
	// Crossplane may lack the permission to read the Namespace itself.
	hasNewUsage := usage != nil && !usage.Object.GetCreationTimestamp().Time.Before(api.Object.GetDeletionTimestamp().Time)
	return api.dropped || hasNewUsage
}

// deletionNote says beforehand what a product's deletion does, because Crossplane does not call the function for a
// deleted product.
func (c productFacts) deletionNote() string {
	if c.DeletesCredentials {
		return ". It has the annotation " + v1alpha1.AnnotationDeleteCredentials + ", so that ends every token and key of its APIs for good"
	}
	if !slices.ContainsFunc(c.Spec.APIs, func(a productAPI) bool { return a.ExternalName != "" }) {
		return ""
	}
	return ". An API with externalName then stays while it has subscriptions or keys, and a foreground deletion waits for it; see the condition Applied of its RestApi"
}

// successorOf returns the name of another RestApi that asks for the handle of a removed API, or "". That may be the
// RestApi of a new entry, which does not exist yet.
func (c productFacts) successorOf(api *resource) string {
	handle := ownedHandle(api)
	if handle == "" {
		return ""
	}
	old := describeAPI(api.Object, handle)
	var candidates []succession.Resource
	for _, a := range c.Spec.APIs {
		entry, object := old, objectName(c.Name, a.Name)
		entry.Name, entry.Acts, entry.IDs = object, true, []string{cmp.Or(ownedHandle(c.Observed[prefixAPI+a.Name]), a.ExternalName, object)}
		candidates = append(candidates, entry)
	}
	for _, o := range c.APIs {
		candidates = append(candidates, describeAPI(o, cmp.Or(meta.GetExternalName(o), o.GetName())))
	}
	if i, _ := succession.Choose(old, candidates); i >= 0 {
		return candidates[i].Name
	}
	return ""
}

// describeAPI describes a RestApi for the rule of succession.
func describeAPI(api *unstructured.Unstructured, handle string) succession.Resource {
	policies, isSet, _ := unstructured.NestedStringSlice(api.Object, "spec", "managementPolicies")
	// It takes an update to change the owner of an API.
	mayUpdate := !isSet || slices.Contains(policies, string(xpv2.ManagementActionAll)) || slices.Contains(policies, string(xpv2.ManagementActionUpdate))
	config := func(field, otherwise string) string {
		return cmp.Or(text(api.Object, "spec", "providerConfigRef", field), otherwise)
	}
	return succession.Resource{
		Name: api.GetName(), Config: config("kind", "ClusterProviderConfig") + "/" + config("name", "default"), IDs: []string{handle},
		Acts: mayUpdate && !meta.WasDeleted(api) && !meta.IsPaused(api), DeletesCredentials: withdrawal.DeletesCredentials(api),
	}
}

// blocksHandOver matches the Subscriptions that cannot follow an API to another RestApi: those of accesses, and those
// that refer to the present RestApi. The others know the API only by its handle, which stays.
func blocksHandOver(api *resource) func(s map[string]any) bool {
	uses := usesAPI(api)
	return func(s map[string]any) bool {
		ofAccess := text(s, "metadata", "labels", grant.LabelProduct) != ""
		return ofAccess && uses(s) || text(s, "spec", "forProvider", "apiIdRef", "name") == api.Object.GetName()
	}
}

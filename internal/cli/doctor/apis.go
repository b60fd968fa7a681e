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

package doctor

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// These begin the check's lines about APIs that may be managed in another way.
const (
	unmanagedAPIs = "APIs that no resource in this cluster manages"
	unjudgedAPIs  = "whether a resource manages these APIs"
)

// checkUnmanagedAPIs names the artifacts of all kinds that no resource manages.
func checkUnmanagedAPIs(out findings, f *facts) {
	out.needs(f, "the owners of some or all APIs", gateway.RoutedKinds()...)
	ownIDs, isSoftDeleted, credentials := clusterIDs(f.cluster), f.SoftDeleted(), countCredentials(f)
	softDeleted := map[gateway.Kind][]Object{}
	var stillServed, open, others, unjudged []Object
	for i := range f.Artifacts {
		a := &f.Artifacts[i]
		api, created := gateway.APIKeyParent{Kind: a.Kind(), Handle: a.Metadata.Name}, cmp.Or(a.Status, &gateway.ResourceStatus{}).CreatedAt
		if f.cluster.Owner(api.Kind, api.Handle, created) != nil || gateway.ServesOnlyModels(a.Spec) {
			continue
		}
		owner, hasOwner := record.ParseOwner(a.Metadata.Annotations[v1alpha1.AnnotationOwner])
		named, observers := f.cluster.Get(api.Kind, owner.Namespace, owner.Name), f.cluster.Observers(api.Kind, api.Handle, created)
		o, exposure := Object{Kind: api.Kind, Name: api.Handle}, exposureOf(a)
		switch {
		case isSoftDeleted[api] && a.Routed().Deployed:
			o.Detail = details(formerResource(owner, ownIDs), credentials[api], exposure)
			stillServed = append(stillServed, o)
		case isSoftDeleted[api]:
			o.Detail = details(formerResource(owner, ownIDs), credentials[api])
			softDeleted[api.Kind] = append(softDeleted[api.Kind], o)
		case named != nil && named.ID == "":
			// The resource has no status yet, as after a rebuild. The check resources reports it.
		case f.cluster == nil, hasOwner && !ownIDs.Has(owner.Cluster):
			if o.Detail = exposure; hasOwner {
				o.Parent = fmt.Sprintf("cluster %q", owner.Cluster)
			}
			unjudged = append(unjudged, o)
		default:
			if o.Detail = details(formerResource(owner, ownIDs), observedBy(observers), exposure); exposure != "" {
				open = append(open, o)
			} else {
				others = append(others, o)
			}
		}
	}
	out.group(Error, "soft-deleted APIs that the gateway still serves, under the context that its management API shows",
		"To end an API's calls and keep its keys, apply its manifest in the same namespace with deploymentState: undeployed, wait until the resource is Ready, and delete it again.", stillServed)
	for _, kind := range gateway.RoutedKinds() {
		reportSoftDeleted(out, softDeleted[kind])
	}
	// The open APIs have a note of their own, because the text shows only the first objects of each.
	const manage = manageOrDelete + " kubectl apiplatform export --manage --take-over prints manifests. Where a resource only observes, set its spec.managementPolicies to ['*']."
	out.group(Note, unmanagedAPIs+", and that take calls without a token or key", "Unless they are meant to be public, give them a policy such as subscription-validation or api-key-auth. "+manage, open)
	out.group(Note, unmanagedAPIs, manage, others)
	switch {
	case len(unjudged) == 0:
	case f.cluster == nil:
		// An import without the management policy Update writes no owner, so the gateway alone cannot tell.
		out.skip(unjudgedAPIs, f.clusterErr.Error(), unjudged)
	default:
		out.skip(unjudgedAPIs, "their owners were not found in this cluster; if those are gone, kubectl apiplatform export --take-over prints manifests", unjudged)
	}
}

// reportSoftDeleted reports the soft-deleted artifacts of one kind.
func reportSoftDeleted(out findings, objects []Object) {
	if len(objects) == 0 {
		return
	}
	api := gateway.APIKeyParent{Kind: objects[0].Kind, Handle: objects[0].Name}
	each := ""
	if len(objects) > 1 {
		api.Handle, each = "HANDLE", "HANDLE stands for an API's handle. "
	}
	out.group(Warning, "soft-deleted APIs, whose resources were deleted; calls get 404, and the gateway keeps their tokens and keys",
		each+sentence(remedy.RestoreSoftDeleted(api))+" "+sentence(remedy.DeleteSoftDeleted(api)), objects)
}

// clusterIDs returns the IDs under which the cluster's resources own objects. Only the provider's flags have its ID.
func clusterIDs(c *inventory.Cluster) sets.Set[string] {
	ids := sets.New[string]()
	if c == nil {
		return ids
	}
	for _, r := range c.Resources {
		if owner, ok := record.ParseOwner(ownerIn(r)); ok {
			ids.Insert(owner.Cluster)
		}
	}
	return ids
}

func formerResource(owner record.Owner, ownIDs sets.Set[string]) string {
	if owner.Name == "" {
		return ""
	}
	text := "its resource was " + owner.Namespace + "/" + owner.Name
	if !ownIDs.Has(owner.Cluster) {
		text += fmt.Sprintf(" in cluster %q", owner.Cluster)
	}
	return text
}

func observedBy(observers []*inventory.Resource) string {
	if len(observers) == 0 {
		return ""
	}
	return "observed by " + observers[0].String()
}

// exposureOf says which calls of an artifact need no credential, or returns "".
func exposureOf(a *gateway.AnyArtifact) string {
	var open, guarded bool
	for _, o := range a.Spec.Served() {
		// An agent's card is meant to be public.
		if !o.Denied && o.Name != gateway.PublicCardOperation {
			hasGuard := len(routing.GuardOf(o)) > 0
			open, guarded = open || !hasGuard, guarded || hasGuard
		}
	}
	switch {
	case !open || !a.Routed().Deployed:
		return ""
	case guarded:
		return "some operations are open"
	}
	return "open to all callers"
}

// countCredentials says how many subscriptions and keys each artifact has.
func countCredentials(f *facts) map[gateway.APIKeyParent]string {
	subscriptions, keys := map[gateway.APIKeyParent]int{}, map[gateway.APIKeyParent]int{}
	for _, s := range f.Subscriptions {
		subscriptions[s.Parent()]++
	}
	for _, k := range f.Keys {
		keys[k.Parent]++
	}
	counts := map[gateway.APIKeyParent]string{}
	for api, n := range subscriptions {
		counts[api] = fmt.Sprintf("subscriptions: %d", n)
	}
	for api, n := range keys {
		counts[api] = details(counts[api], fmt.Sprintf("keys: %d", n))
	}
	return counts
}

func details(texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(text string) bool { return text == "" }), "; ")
}

func sentence(text string) string { return strings.ToUpper(text[:1]) + text[1:] + "." }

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

package sandbox

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// This file decides which objects of a gateway the sandbox may delete.

func observed(mg *unstructured.Unstructured, field string) string {
	text, _, _ := unstructured.NestedString(mg.Object, "status", "atProvider", field)
	return text
}

// originOf returns where a resource's object comes from, or "" if the resource does not say so yet.
func (h *history) originOf(mg *unstructured.Unstructured) v1alpha1.Origin {
	if h.deletedAPIs[ownAPIOf(mg)] != "" && ownsObject(mg) {
		// A resource that brings a soft-deleted API back reports an import.
		return v1alpha1.OriginCreated
	}
	if gateway.Kind(mg.GetKind()) != gateway.KindAPIKey {
		return v1alpha1.Origin(observed(mg, "origin"))
	}
	// An ApiKey reports no origin, but records each create before it records that it owns the key.
	attempt, _ := record.ReadAttempt(mg)
	switch {
	case !ownsObject(mg):
		return ""
	case attempt == nil:
		return v1alpha1.OriginImported
	case attempt.Outcome == record.Refused && !h.createdKeys[keyOf(mg, attempt)]:
		// A refused create of a resumed key overwrites the record of its first create, which only createdKeys still has.
		return v1alpha1.OriginImported
	default:
		return v1alpha1.OriginCreated
	}
}

// An ownKey has the key's name, because an ApiKey that has left its key can go on to import another one.
type ownKey struct {
	resource     types.UID
	parent, name string
}

func keyOf(mg *unstructured.Unstructured, a *record.Attempt) ownKey {
	return ownKey{resource: mg.GetUID(), parent: a.APIID, name: a.RequestedID}
}

// An ownAPI has the creation time, because somebody else may use the handle of a deleted API.
type ownAPI struct {
	gateway.APIKeyParent

	created string
}

func ownAPIOf(mg *unstructured.Unstructured) ownAPI {
	return ownAPI{gateway.APIKeyParent{Kind: gateway.Kind(mg.GetKind()), Handle: observed(mg, "id")}, observed(mg, "creationStamp")}
}

func ownsObject(mg *unstructured.Unstructured) bool {
	deployed, _, _ := unstructured.NestedBool(mg.Object, "status", "deployed")
	return deployed || mg.GetAnnotations()[v1alpha1.AnnotationBaseline] != ""
}

// A history remembers what the cluster forgets when a user backs out or deletes a resource, or when a resource creates
// its object again.
type history struct {
	mu sync.Mutex
	// takeovers are the resources that have ever owned an object that they did not create.
	takeovers   map[types.UID]bool
	createdKeys map[ownKey]bool
	// orphans describes the created objects whose resources were deleted without them.
	orphans map[types.UID]string
	// deletedAPIs describes the created APIs whose resources were deleted. The provider may have soft-deleted them.
	deletedAPIs map[ownAPI]string
	// secrets has the resource of each gateway secret that the provider has written.
	secrets map[string]writer
}

type writer struct {
	uid  types.UID
	name string
}

func newHistory() *history {
	return &history{
		takeovers: map[types.UID]bool{}, createdKeys: map[ownKey]bool{}, orphans: map[types.UID]string{},
		deletedAPIs: map[ownAPI]string{}, secrets: map[string]writer{},
	}
}

func (h *history) record(mg *unstructured.Unstructured) {
	h.mu.Lock()
	defer h.mu.Unlock()
	origin := h.originOf(mg)
	if origin != v1alpha1.OriginCreated {
		if origin != "" && ownsObject(mg) {
			h.takeovers[mg.GetUID()] = true
		}
		return
	}
	if attempt, _ := record.ReadAttempt(mg); attempt != nil && gateway.Kind(mg.GetKind()) == gateway.KindAPIKey {
		h.createdKeys[keyOf(mg, attempt)] = true
	}
	policies, _, _ := unstructured.NestedStringSlice(mg.Object, "spec", "managementPolicies")
	deletesObject := slices.Contains(policies, "*") || slices.Contains(policies, "Delete")
	if meta.WasDeleted(mg) && !deletesObject && !h.takeovers[mg.GetUID()] {
		h.orphans[mg.GetUID()] = describe(mg)
	} else {
		delete(h.orphans, mg.GetUID())
	}
	if api := ownAPIOf(mg); meta.WasDeleted(mg) && deletesObject && !h.takeovers[mg.GetUID()] && api.Kind.HasKeys() && api.Handle != "" {
		h.deletedAPIs[api] = describe(mg)
	}
}

// mayBeSoftDeleted returns a copy of deletedAPIs, with one entry for each handle.
func (h *history) mayBeSoftDeleted() map[gateway.APIKeyParent]string {
	h.mu.Lock()
	defer h.mu.Unlock()
	apis := map[gateway.APIKeyParent]string{}
	for api, name := range h.deletedAPIs {
		apis[api.APIKeyParent] = name
	}
	return apis
}

// recordSecrets takes only the handles that an update adds. A manifest that was copied from another cluster lists
// that cluster's secrets from the start.
func (h *history) recordSecrets(before, after *unstructured.Unstructured) {
	h.mu.Lock()
	defer h.mu.Unlock()
	had := strings.Split(before.GetAnnotations()[v1alpha1.AnnotationSecrets], ",")
	for handle := range strings.SplitSeq(after.GetAnnotations()[v1alpha1.AnnotationSecrets], ",") {
		if handle != "" && !slices.Contains(had, handle) {
			h.secrets[handle] = writer{after.GetUID(), after.GetKind() + " " + after.GetNamespace() + "/" + after.GetName()}
		}
	}
}

// leftovers returns a copy of orphans, and the resource's name for each secret.
func (h *history) leftovers() (orphans map[types.UID]string, secrets map[string]string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	secrets = map[string]string{}
	for handle, w := range h.secrets {
		// An object that was taken over stays, and needs its secrets. Nobody must be led to delete them.
		if !h.takeovers[w.uid] {
			secrets[handle] = w.name
		}
	}
	return maps.Clone(h.orphans), secrets
}

// A fate is what the cleanup does with the object of a resource.
type fate int

const (
	// ignored objects may be a customer's, so no message names them.
	ignored fate = iota
	listed
	deleted
)

func (h *history) fateOf(mg *unstructured.Unstructured, isExample bool) fate {
	h.mu.Lock()
	defer h.mu.Unlock()
	origin := h.originOf(mg)
	attempt, _ := record.ReadAttempt(mg)
	switch {
	case h.takeovers[mg.GetUID()]:
		return ignored
	case origin == "" && attempt != nil && attempt.AbsentBefore && attempt.Outcome != record.Refused:
		// A create was sent, and its result is not in status yet.
		return listed
	case origin != v1alpha1.OriginCreated:
		return ignored
	case len(h.takeovers) > 0 && !isExample:
		// An object that was taken over may depend on this one in ways that the gateway hides, as a proxy does on a key.
		return listed
	default:
		return deleted
	}
}

// uses reports whether child is a Subscription or ApiKey that may use the object of another resource.
func uses(child, mg *unstructured.Unstructured) bool {
	if kind := gateway.Kind(mg.GetKind()); gateway.Kind(child.GetKind()) == gateway.KindSubscription {
		return kind == gateway.KindRestAPI || kind == gateway.KindSubscriptionPlan
	}
	return observed(child, "parentKind") == mg.GetKind() && observed(child, "parentId") == observed(mg, "id")
}

// isInUse reports whether an object has subscriptions or keys, which the gateway would delete with their parent.
func isInUse(ctx context.Context, gw *gateway.Client, mg *unstructured.Unstructured) (bool, error) {
	var (
		subscriptions []gateway.Subscription
		keys          []gateway.APIKey
		err           error
	)
	kind, id := gateway.Kind(mg.GetKind()), observed(mg, "id")
	if kind == gateway.KindSubscriptionPlan {
		subscriptions, err = gw.ListSubscriptions(ctx, gateway.SubscriptionFilter{})
		return slices.ContainsFunc(subscriptions, func(s gateway.Subscription) bool { return s.SubscriptionPlanID == id }), err
	}
	if kind == gateway.KindRestAPI {
		subscriptions, err = gw.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: id})
	}
	if err == nil && kind.HasKeys() {
		keys, err = gw.ListAPIKeys(ctx, gateway.APIKeyParent{Kind: kind, Handle: id})
	}
	if gateway.ReasonOf(err) == gateway.ReasonMissingDependency {
		return false, nil
	}
	return len(subscriptions)+len(translate.WithoutPlaceholders(keys)) > 0, err
}

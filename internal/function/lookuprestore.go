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
	"encoding/base64"
	"maps"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// Names of the requirements by which an access finds its members.
const (
	requireOwnSubscriptions = "own-subscriptions"
	requireOwnKeys          = "own-keys"
	requireSecret           = "secret"
	suffixOfRoot            = "-of-root"
)

// Crossplane's labels on a composed resource.
const (
	labelComposite = "crossplane.io/composite"
	labelClaimName = "crossplane.io/claim-name"
)

// A rootComposite is the outermost composite resource around an access or product, or else that access or
// product itself. Crossplane labels and names the composed resources of every level after it:
// https://github.com/crossplane/crossplane/blob/v2.4.0/internal/controller/apiextensions/composite/composition_render.go
type rootComposite struct {
	// Claim is empty if the composite resource has none.
	Name, Claim string
}

func rootOf(xr map[string]any) rootComposite {
	return rootComposite{
		Name:  cmp.Or(text(xr, "metadata", "labels", labelComposite), text(xr, "metadata", "name")),
		Claim: text(xr, "metadata", "labels", labelClaimName),
	}
}

// withMembers adds the Subscriptions or the ApiKey of an access to its facts.
func (l lookup) withMembers(c accessFacts) accessFacts {
	members := c.decideMembers(l.labelled(c))
	if len(members) == 0 {
		return c
	}
	if len(members) > 1 && c.Namespace != "" {
		// A restored status names the Secret too, so only the Secret shows which Subscription has it.
		c.Secret = l.teamSecret(c.Namespace, c.secretName())
	}
	c.Members = withKeptFirst(members, c.Secret)
	return c.about(c.Members[0])
}

// labelled returns the Subscriptions and ApiKeys that have Crossplane's label for an access. It avoids a kind
// that the access cannot have, because the lookup fails if that kind is not activated.
func (l lookup) labelled(c accessFacts) (found []*unstructured.Unstructured) {
	observed := c.decideMembers(nil)
	var subscriptions, keys bool
	switch {
	case c.Namespace == "":
	case len(observed) > 0:
		subscriptions = observed[0].role() == nameSubscription
	case !c.LookedUp:
	case c.Product == nil || c.Product.Excluded:
		// The product may be restored later, and a suspension must not wait for it.
		subscriptions, keys = true, true
	default:
		keys = c.Product.Spec.LLM != nil
		subscriptions = !keys
	}
	own, root := c.ownSelector(), c.rootSelector()
	find := func(requirement, kind string) {
		more, _ := l.byLabels(requirement, gatewayAPIVersion, kind, c.Namespace, own)
		found = append(found, more...)
		if !maps.Equal(own, root) {
			// This also finds the resources of the composite's other accesses, which decideMembers leaves out.
			more, _ = l.byLabels(requirement+suffixOfRoot, gatewayAPIVersion, kind, c.Namespace, root)
			found = append(found, more...)
		}
	}
	if subscriptions {
		find(requireOwnSubscriptions, v1alpha1.SubscriptionKind)
	}
	if keys {
		find(requireOwnKeys, v1alpha1.ApiKeyKind)
	}
	return found
}

// ownSelector selects what the access composed while it was no part of another composite.
func (c accessFacts) ownSelector() map[string]string {
	if c.isClaim() {
		return map[string]string{labelClaimName: c.Name}
	}
	return map[string]string{labelComposite: c.Name}
}

// rootSelector selects what the access composes as a part of another composite.
func (c accessFacts) rootSelector() map[string]string {
	switch {
	case c.isClaim():
		return c.ownSelector()
	case c.Root.Claim != "":
		// A claim that returns from Git gets a composite with another name.
		return map[string]string{labelClaimName: c.Root.Claim}
	}
	return map[string]string{labelComposite: c.Root.Name}
}

// isAbandoned reports whether a stored Usage has no access. That happens if it is restored after its access,
// which has composed another by then. The Usages that the plugin's diff simulates have no UID and no controller.
func isAbandoned(usage *unstructured.Unstructured) bool {
	return usage.GetUID() != "" && metav1.GetControllerOf(usage) == nil
}

func (l lookup) teamSecret(namespace, name string) teamSecret {
	s, _ := l.byName(requireSecret, "v1", "Secret", namespace, name)
	if s == nil {
		return teamSecret{}
	}
	id, _ := base64.StdEncoding.DecodeString(text(s.Object, "data", keySubscriptionID)) // The API server has encoded it.
	owner := metav1.GetControllerOf(s)
	if owner == nil || len(id) == 0 {
		return teamSecret{}
	}
	return teamSecret{Holder: string(owner.UID), IDs: []string{string(id), s.GetAnnotations()[v1alpha1.AnnotationSecondSubscription]}}
}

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
	"encoding/base64"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// Names of the requirements by which an access finds its members.
const (
	requireOwnSubscriptions = "own-subscriptions"
	requireOwnKeys          = "own-keys"
	requireSecret           = "secret"
)

// Crossplane's labels on a composed resource.
const (
	labelComposite = "crossplane.io/composite"
	labelClaimName = "crossplane.io/claim-name"
)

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
	// Select by the name, and not by the access's own labels, which a team can set.
	labels := map[string]string{labelComposite: c.Name}
	if c.isClaim() {
		labels = map[string]string{labelClaimName: c.Name}
	}
	if subscriptions {
		found, _ = l.byLabels(requireOwnSubscriptions, gatewayAPIVersion, v1alpha1.SubscriptionKind, c.Namespace, labels)
	}
	if keys {
		more, _ := l.byLabels(requireOwnKeys, gatewayAPIVersion, v1alpha1.ApiKeyKind, c.Namespace, labels)
		found = append(found, more...)
	}
	return found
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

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
	"maps"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// A restore removes owner references. If an access arrives before its Subscription, Crossplane forgets that
// Subscription and composes a second one, and either may get the restored Secret. So an access always looks
// for its resources by their labels, and composes all of them, which lets a suspension, a leak or a deletion
// reach the token. It then keeps the Subscription that has the Secret, and removes the others.

// prefixRestored starts the composition name of a restored Subscription that found nameSubscription taken.
// The Subscription keeps that name, because Crossplane deletes a resource whose composition name changes.
const prefixRestored = "restored-"

// A member is a Subscription or ApiKey of an access.
type member struct {
	*resource

	// Name is its composition name.
	Name string
	// IsObserved is false if only its labels led to it.
	IsObserved bool
	// IsControlled is true if the access is its controller.
	IsControlled bool
}

// role returns the composition name under which decideAccess knows a member.
func (m member) role() string {
	if m.Object.GetKind() == v1alpha1.ApiKeyKind {
		return nameKey
	}
	return nameSubscription
}

// subscriptionID returns the subscription that a Subscription has recorded, or "". Unlike status, the
// annotation is part of every restore.
func (m member) subscriptionID() string { return meta.GetExternalName(m.Object) }

// hasRecorded reports whether a Subscription names a subscription as its own, or as the second one of a replacement.
func (m member) hasRecorded(id string) bool {
	return id == m.subscriptionID() || id == text(m.Object.Object, "status", "replacement", "secondId")
}

// A teamSecret is what the function reads of the Secret that several Subscriptions name.
type teamSecret struct {
	// Holder is the UID of the Secret's controller. It is empty until the Secret names a subscription.
	Holder string
	// IDs are the subscription that the Secret names, and the other subscription of an overlap. A team can
	// forge them, so they may delay the removal of a duplicate, but never release one.
	IDs []string
}

func (s teamSecret) isHeldBy(m member) bool {
	return s.Holder != "" && s.Holder == string(m.Object.GetUID())
}

// secretName returns the Secret that the spec asks for.
func (c accessFacts) secretName() string { return cmp.Or(c.Spec.SecretName, c.Name) }

// decideMembers returns the observed Subscriptions or ApiKey of an access, and those of the labelled
// resources that are its own.
func (c accessFacts) decideMembers(labelled []*unstructured.Unstructured) (members []member) {
	isControlled := func(o *unstructured.Unstructured) bool {
		owner := metav1.GetControllerOf(o)
		return owner != nil && string(owner.UID) == c.CompositeUID
	}
	for _, name := range slices.Sorted(maps.Keys(c.Observed)) {
		if name == nameSubscription || name == nameKey || strings.HasPrefix(name, prefixRestored) {
			members = append(members, member{resource: c.Observed[name], Name: name, IsObserved: true, IsControlled: isControlled(c.Observed[name].Object)})
		}
	}
	for _, o := range labelled {
		// Crossplane can miss a resource that the access controls: until its cache shows the new composition
		// name of a restored Subscription, two resources have the same name, and it observes one of them.
		m := member{resource: &resource{Object: o}, IsControlled: isControlled(o)}
		isOurs := m.IsControlled || c.wasComposedHere(o)
		isListed := slices.ContainsFunc(members, func(other member) bool { return other.Object.GetName() == o.GetName() })
		if !isOurs || isListed || meta.WasDeleted(o) {
			continue
		}
		switch {
		case len(members) == 0:
			m.Name = m.role()
		case m.role() == nameSubscription && members[0].role() == nameSubscription:
			m.Name = prefixRestored + o.GetName()
		default:
			// An ApiKey has the same name after a restore, so another ApiKey is no duplicate of this access's resource.
			continue
		}
		members = append(members, m)
	}
	return members
}

// wasComposedHere reports whether a resource without a controller was composed for an earlier copy of this access.
func (c accessFacts) wasComposedHere(o *unstructured.Unstructured) bool {
	// The labels alone prove nothing: a team can set them on its access, and Crossplane copies them.
	access, _, composed := grant.AccessOf(o)
	// The first releases did not annotate the name, and the labels of a nested access have another name. The
	// Secret's default name is then the only sign, and a team cannot rename its access to match.
	hasNameInSecret := o.GetAnnotations()[grant.AnnotationAccess] == "" && c.secretName() == c.Name
	hasName := composed && (access.Name == c.Name || hasNameInSecret)
	// A claim and an APIAccess can have the same name. So can an APIAccess and the claim of its parent.
	hasKind := grant.IsOfClaim(o) == c.isClaim() || c.Root.Claim != "" && o.GetLabels()[labelClaimName] == c.Root.Claim
	// A Subscription with another Secret was left behind on purpose, and its callers may still use it.
	hasSecret := text(o.Object, "spec", "writeConnectionSecretToRef", "name") == c.secretName()
	return metav1.GetControllerOf(o) == nil && hasName && hasKind && hasSecret
}

func (c accessFacts) isClaim() bool { return c.Name != c.CompositeName }

// withKeptFirst moves the member that the access keeps to the front. That is the one with the Secret, because
// the Secret is deleted with its controller. Until one has the Secret, it is the one with a subscription.
func withKeptFirst(members []member, secret teamSecret) []member {
	i := slices.IndexFunc(members, secret.isHeldBy)
	if i < 0 {
		i = slices.IndexFunc(members, func(m member) bool { return m.subscriptionID() != "" })
	}
	if i <= 0 {
		return members
	}
	return slices.Concat(members[i:i+1], members[:i], members[i+1:])
}

// about returns the facts with a member as the access's Subscription or ApiKey.
func (c accessFacts) about(m member) accessFacts {
	c.Observed = maps.Clone(c.Observed)
	c.Observed[m.role()] = m.resource
	if c.TakesOver = onlyTakesOver(m.Object); c.TakesOver {
		delete(c.Observed, m.role())
	}
	return c
}

// decideWithMembers is decideAccess for all members of an access.
func decideWithMembers(c accessFacts) decision {
	if len(c.Members) == 0 {
		return decideAccess(c)
	}
	kept, duplicates := c.Members[0], c.Members[1:]
	if len(duplicates) > 0 {
		// A leak may have been reported to one Subscription, while another has the token.
		for _, m := range c.Members {
			c.Status.Leaks, _ = c.Status.Leaks.With(m.Object.GetAnnotations()[v1alpha1.AnnotationLeaked])
		}
	}
	v := decideAccess(c)
	desired, isDesired := v.Composed[kept.role()]
	if delete(v.Composed, kept.role()); isDesired {
		kept.compose(&v, desired)
	}
	for _, m := range duplicates {
		v.Waiting = true
		desired, isDesired := decideAccess(c.about(m)).Composed[nameSubscription]
		switch action := decideDuplicate(m, kept, c.Secret); {
		case action == duplicateDrop || !isDesired:
			continue
		case action == duplicateRelease:
			_ = unstructured.SetNestedStringSlice(desired.Object, []string{"Observe", "Update"}, "spec", "managementPolicies") // It fails only if spec is not a map.
		}
		desired.Ready = false
		m.compose(&v, desired)
	}
	return v
}

// compose adds a member's desired state to a decision.
func (m member) compose(v *decision, desired desiredResource) {
	if !m.IsObserved {
		// Crossplane applies the desired state to the object with this name, and so becomes its controller.
		desired.Object = with(desired.Object, "metadata", with(fields(desired.Object, "metadata"), "name", m.Object.GetName()))
	}
	v.Composed[m.Name] = desired
}

// A duplicateAction says what becomes of a Subscription beside the one that the access keeps.
type duplicateAction int

const (
	// duplicateKeep composes it like the kept Subscription.
	duplicateKeep duplicateAction = iota
	// duplicateRelease also lets it only observe and update, so that its deletion leaves the subscription alone.
	duplicateRelease
	// duplicateDrop has Crossplane delete it.
	duplicateDrop
)

func decideDuplicate(m, kept member, secret teamSecret) duplicateAction {
	id := m.subscriptionID()
	switch {
	case !m.IsObserved || !m.IsControlled:
		// Crossplane deletes only what it observes and controls, and would leave this one behind.
		return duplicateKeep
	case !secret.isHeldBy(kept) && id == "" && isBlocked(m):
		// It has nothing, and as a rival it can keep the other Subscription from taking over a subscription.
		return duplicateDrop
	case !secret.isHeldBy(kept):
		// It may get the Secret at any moment, and its deletion would then end the token.
		return duplicateKeep
	case id != "" && !kept.hasRecorded(id) && slices.Contains(secret.IDs, id):
		// Only the Secret says that the kept Subscription has this subscription, and a team can write the Secret.
		// A release could leave the token active without an owner, and a deletion could end the token in use.
		return duplicateKeep
	case id != "" && !kept.hasRecorded(id):
		// It has another subscription, whose token is not in the Secret. The deletion ends that token.
		return duplicateDrop
	case mayDelete(m):
		// Both may have recorded the Secret's subscription, and the provider may take this one for the owner.
		return duplicateRelease
	}
	return duplicateDrop
}

// isBlocked reports whether the provider refuses a Subscription because of another resource or subscription.
func isBlocked(m member) bool {
	applied, _ := conditionOf(m.Object, TypeApplied)
	return applied.Reason == string(v1alpha1.ReasonConflict) || applied.Reason == string(v1alpha1.ReasonAdoptionRefused)
}

func mayDelete(m member) bool {
	policies, _, _ := unstructured.NestedStringSlice(m.Object.Object, "spec", "managementPolicies")
	return len(policies) == 0 || slices.Contains(policies, "*") || slices.Contains(policies, "Delete")
}

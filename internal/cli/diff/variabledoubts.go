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

package diff

import (
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// This file has one rule: a result that rests on an unknown value is unknown, also for the resources that
// depend on it. The controllers and the function have judged stand-ins, so a refusal needs proof to stay.
//
// Add no further cases. For any other spelling or field, the answer is to substitute the variables first.

func dependsOnUnknown(label string) string {
	return "its result depends on an unknown value, through " + label
}

// isHidden reports whether unknown values leave open what the gateway has for an item afterwards.
func (it *item) isHidden() bool {
	// Any other stored resource keeps its object, whatever the credential that it reads.
	needsValue := it.stored == nil || it.Kind == v1alpha1.CertificateKind
	return it.unknowns.opaque || it.retracted || it.action() == Unknown && !it.failed && needsValue
}

// doubtfulTargets returns the objects of which a reference may find something else than it does now.
func (p *preview) doubtfulTargets() (all []target) {
	for _, m := range p.change.given {
		if !m.isResource() && hasPlaceholder(placeholdersOf(m.doc), m.key.String()) {
			all = append(all, target{m.kind, m.key.Namespace, []string{m.key.Name}, fullName{objectName: m.objectName}.String()})
		}
	}
	for _, r := range p.others {
		if r.action() == Unknown && r.ComposedBy != "" {
			all = append(all, target{r.Kind, r.Namespace, []string{r.Name}, r.String()})
		}
	}
	for _, c := range p.composites {
		if c.Kind == kindProduct && c.unknowns.opaque {
			all = append(all, target{kindProduct, c.Namespace, []string{c.Name}, c.String()}, target{"", c.Namespace, []string{c.Name + ".${PART}"}, c.String()})
		}
	}
	for _, it := range p.items {
		if it.isHidden() || it.unknowns.has(reachesOthers) {
			all = append(all, p.targetOf(it))
		} else if it.unknowns.hasField("labels.") {
			all = append(all, target{it.Kind, it.Namespace, nil, it.String()})
		}
	}
	return all
}

// retractUnproven takes back the refusals and conflicts that the true values may not have. Each can be the cause of another.
func (p *preview) retractUnproven() {
	targets := p.doubtfulTargets()
	for again := true; again; {
		again = false
		for _, it := range p.items {
			if it.doubt.problem || !it.isRefusedOrConflict() && !it.partlyRefused || p.refersToMissingObject(it, targets) {
				continue
			}
			if it.mayFailByOwnValue() {
				it.retract(errOpaque.Error())
			} else if cause := p.doubtfulCause(it, targets); cause != "" {
				it.retract(dependsOnUnknown(cause))
			}
			if it.retracted {
				targets, again = append(targets, p.targetOf(it)), true
			}
		}
	}
}

// refersToMissingObject reports whether an item is refused for naming an object that does not exist, whatever the variables are.
func (p *preview) refersToMissingObject(it *item, targets []target) bool {
	reason := xpv2.ConditionReason(it.reason)
	if slices.Contains(valueMissing, reason) {
		refs := valueReferences(it.mg)
		if reason == v1alpha1.ReasonValueSecretMissing {
			refs = append(refs, reference{kind: v1alpha1.ApiKeyKind, namespace: it.Namespace}) // Any ApiKey may write that Secret.
		}
		return !it.unknowns.has(fieldOfValue.MatchString) && firstTarget(targets, refs) == ""
	}
	kind, isMissing := missingKinds[reason]
	if !isMissing || it.unknowns.has(referringFields[kind].MatchString) {
		return false
	}
	if s, ok := it.mg.(*v1alpha1.Subscription); ok && kind == v1alpha1.RestApiKind {
		kind = string(translate.APIKindOf(s))
	}
	refs := slices.DeleteFunc(referencesIn(ownSpec(fieldsOf(it.mg)), it.Namespace), func(ref reference) bool { return kind != "" && ref.kind != kind })
	if kind != v1alpha1.SubscriptionPlanKind {
		return len(refs) > 0 && firstTarget(targets, refs) == ""
	}
	// PlanMissing is also the reason for a plan that exists, and that an API with an unknown value may offer.
	return slices.ContainsFunc(refs, func(ref reference) bool {
		isNamed := func(other *item) bool {
			return ref == reference{kind: other.Kind, namespace: other.Namespace, name: other.Name}
		}
		return ref.namespace != "" && ref.name != "" && !slices.ContainsFunc(p.items, isNamed) &&
			p.stored.Get(gateway.Kind(kind), ref.namespace, ref.name) == nil && firstTarget(targets, []reference{ref}) == ""
	})
}

func (it *item) mayFailByOwnValue() bool {
	switch u := it.unknowns; {
	case it.isTaken() && it.hasNameOrRoute():
		// A made-up text equals no name or route at the gateway.
		return u.has(isOutsideForProvider) || u.mayAvoid(it)
	case strings.HasSuffix(it.reason, "Missing"), strings.HasSuffix(it.reason, "Pending"):
		return u.has(reachesOthers)
	default:
		return u.has(affectsGateway)
	}
}

// mayAvoid reports whether an unknown choice, which was compared with its default, may end an item's conflict.
func (u unknowns) mayAvoid(conflict *item) bool {
	return conflict.reason == string(v1alpha1.ReasonRouteConflict) && u.has(choiceOfRoute.MatchString)
}

// isTaken is true of every conflict but that of an import which does not match.
func (it *item) isTaken() bool {
	return it.action() == Conflict && it.reason != string(v1alpha1.ReasonAdoptionRefused)
}

// doubtfulCause names the object whose unknown value may cause an item's refusal, or returns "".
func (p *preview) doubtfulCause(it *item, targets []target) string {
	switch {
	case it.reason == "" && len(p.unknownLabels[it.Namespace]) > 0:
		// Only a provider config refuses without a reason, and it can allow namespaces by label.
		return kindNamespace + " " + it.Namespace
	case len(targets) == 0:
		return ""
	case it.isTaken():
		return p.doubtfulRival(it)
	}
	refs := append(valueReferences(it.mg), referencesIn(ownSpec(fieldsOf(it.mg)), it.Namespace)...)
	if it.connection == nil {
		refs = append(refs, reference{kind: kindNamespace, name: it.Namespace})
	}
	return firstTarget(targets, refs)
}

// doubtfulRival names a resource that may leave a name or a route to an item. It returns "" if any rival keeps its own.
func (p *preview) doubtfulRival(it *item) (label string) {
	var yielding []target
	for _, other := range p.items {
		mayMove := other.isHidden() && !other.unknowns.asInBase
		if other != it && (mayMove || other.unknowns.mayAvoid(it)) {
			yielding = append(yielding, p.targetOf(other))
		}
	}
	for _, rival := range it.rivals {
		if label = firstTarget(yielding, []reference{rival}); label == "" {
			break
		}
	}
	return label
}

// retract doubts an item's refusal, and drops the notes that may rest on it. It keeps a write that goes ahead anyway,
// and the note on a removed token check.
func (it *item) retract(why string) {
	it.doubt.write = !it.writes()
	it.doubt.problem, it.retracted = true, true
	it.notes = slices.DeleteFunc(it.notes, func(n note) bool { return !n.opens })
	it.note(why)
}

// retractUnprovenComposites does the same for the function's refusals, before the parts are compared. The
// products come before their accesses.
func (p *preview) retractUnprovenComposites() {
	targets := p.doubtfulTargets()
	for _, c := range p.composites {
		if c.Pruned || c.unknowns.opaque || !c.meetsNewObstacle() {
			continue
		}
		refs, product := referencesIn(ownSpec(c.object), c.Namespace), productOf(c.object, c.Namespace)
		if c.Kind != kindProduct {
			refs = append(refs, reference{kind: kindProduct, namespace: product.key.Namespace, name: product.key.Name})
		}
		cause := firstTarget(targets, refs)
		// The function does not tell a new access whether a product that it may not use exists.
		isKeptOut := c.refusal() == grant.ReasonNamespaceNotAllowed || c.refusal() == reasonProductMissing
		if isKeptOut && p.mayAllow(product, c.Namespace, targets) {
			cause = kindNamespace + " " + c.Namespace
		}
		switch {
		case c.unknowns.has(reachesOthers):
			c.giveUp(errOpaque.Error())
		case cause != "":
			c.giveUp(dependsOnUnknown(cause))
		}
		if c.Kind == kindProduct && c.unknowns.opaque {
			targets = p.doubtfulTargets()
		}
	}
}

// mayAllow reports whether a product may select a namespace by a label that is unknown.
func (p *preview) mayAllow(product fullName, namespace string, targets []target) bool {
	object := p.inCluster.objects[product]
	if doc := p.change.objects[product]; doc != nil {
		object = doc.Object()
	}
	if object == nil {
		return false
	}
	selector := compact(fieldsAt(object, "spec", "allowedNamespaces"))
	return firstTarget(targets, []reference{{kind: kindNamespace, name: namespace}}) != "" ||
		slices.ContainsFunc(p.unknownLabels[namespace], func(label string) bool { return strings.Contains(selector, compact(label)) })
}

// refusal returns the reason for which the function does not accept a composite, or "".
func (c *composite) refusal() string {
	for _, now := range c.last.conditions {
		if now.kind == typeAccepted && now.status == "False" {
			return now.reason
		}
	}
	return ""
}

func (c *composite) meetsNewObstacle() bool {
	reason := c.refusal()
	return c.failed && c.saw != nil || reason != "" && (c.isEdited() || reason != storedCondition(c.stored, typeAccepted).reason)
}

func (c *composite) giveUp(why string) {
	c.doubt.write, c.doubt.problem, c.unknownValues, c.notes = true, true, c.unknowns.notes, []note{{text: why}}
	c.unknowns.opaque, c.failed, c.parts = true, false, nil
}

// mayLeave reports whether all that keep a pruned resource's object in use have an unknown result.
func (d *deletions) mayLeave(it *item, holders map[gatewayObject]*item) bool {
	unknown := 0
	for _, other := range d.items {
		stored := d.storedResource(other.name())
		if other.isHidden() && !other.unknowns.asInBase && stored != nil && slices.Contains(d.users[it], it.object(other.Kind, stored.CommonStatus().ID)) {
			unknown++
		}
	}
	return unknown > 0 && unknown == len(d.staying(it, holders))
}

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
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
)

// Crossplane applies a desired resource to whichever object has its name. It overwrites an object that somebody else
// made, and later deletes that object with the composite resource:
// https://github.com/crossplane/crossplane/blob/v2.4.0/internal/controller/apiextensions/composite/composition_functions.go
//
// So the function looks up each fixed name before it composes that name for the first time. Crossplane applies only
// a response whose requirements it has answered, so a name that is not looked up yet can count as free.
const (
	// requireNamePrefix is followed by the composition name of the resource.
	requireNamePrefix = "name-of-"
	// An access looks up the names to which its Subscription would refer.
	requireReferredAPI  = "referred-api"
	requireReferredPlan = "referred-plan"

	// annotationCompositionName is on each composed resource. Unlike the owner reference, it survives a restore.
	annotationCompositionName = "crossplane.io/composition-resource-name"

	reasonConflict = string(v1alpha1.ReasonConflict)
)

// TakenNames holds the objects that have the name of a desired resource, although no composition made them. Its keys
// are the composition names of the desired resources.
type TakenNames map[string]*unstructured.Unstructured

// isForeign reports whether an object exists, and no composition made it.
func isForeign(o *unstructured.Unstructured) bool {
	return o != nil && o.GetAnnotations()[annotationCompositionName] == ""
}

// lookBeforeComposing returns a decision that composes no taken name. decide is called again if there is one, so that
// it can report the conflict, and leave out what depends on the resource.
func (l lookup) lookBeforeComposing(members []member, decide func(TakenNames) decision) decision {
	v, taken := decide(nil), TakenNames{}
	for name, r := range v.Composed {
		_, isObserved := l.req.GetObserved().GetResources()[name]
		isMember := slices.ContainsFunc(members, func(m member) bool { return m.Name == name })
		if desired := (unstructured.Unstructured{Object: r.Object}); !isObserved && !isMember && desired.GetName() != "" {
			if o, _ := l.byName(requireNamePrefix+name, desired.GetAPIVersion(), desired.GetKind(), desired.GetNamespace(), desired.GetName()); isForeign(o) {
				taken[name] = o
			}
		}
	}
	if len(taken) == 0 {
		return v
	}
	v = decide(taken)
	maps.DeleteFunc(v.Composed, func(name string, _ desiredResource) bool { return taken[name] != nil })
	// Crossplane derives readiness only from the composed resources.
	v.NotReady, v.Waiting = true, true
	return v
}

// explainTaken names an object that has the name of a desired resource, and the way out.
func explainTaken(o *unstructured.Unstructured) string {
	advice := "delete that object, or give the product another name"
	switch o.GetKind() {
	case v1alpha1.RestApiKind:
		advice = "for another API, choose another name in spec.apis. " + remedy.OfferExisting()
	case v1alpha1.SubscriptionPlanKind:
		advice = "give the plan another name in spec.plans, or offer the existing plan with subscriptionPlanRef in place of forProvider"
	case v1alpha1.ApiKeyKind, v1alpha1.LlmProxyKind:
		advice = "delete that object, which ends the calls that depend on it"
	}
	return fmt.Sprintf("%s %q already exists, and no composition made it, so it is left alone; %s", o.GetKind(), o.GetName(), advice)
}

// takenConfigMap returns the conflict of a product's ConfigMap, which has no condition of its own, or "".
func (c productFacts) takenConfigMap() string {
	if o := cmp.Or(c.Taken[nameRoster], c.Taken[nameTerms]); o != nil {
		return explainTaken(o)
	}
	return ""
}

// withTakenParts checks whether a plain RestApi or SubscriptionPlan has a name that the access asks for. In the product's
// own namespace, a Subscription refers to its API and plan by name, and would get a token for somebody else's API. An ID in the
// product's status proves that the product has the name, so an access to a ready product looks up nothing.
func (l lookup) withTakenParts(c accessFacts) accessFacts {
	if c.Product == nil || c.Spec.ProductRef.Namespace != "" {
		return c
	}
	current, _ := c.currentTarget(c.Observed[nameSubscription])
	current = cmp.Or(current, &target{})
	ifTaken := func(requirement, kind, name, referred string, parts []partStatus) string {
		object := objectName(c.Spec.ProductRef.Name, name)
		if object == referred || partOf(parts, object).ID != "" {
			return ""
		}
		if o, _ := l.byName(requirement, gatewayAPIVersion, kind, c.Namespace, object); !isForeign(o) {
			return ""
		}
		return object
	}
	if api := c.Product.Spec.api(c.requestedAPI()); api.Name != "" {
		c.TakenAPI = ifTaken(requireReferredAPI, v1alpha1.RestApiKind, api.Name, current.APIObject, c.Product.Status.APIs)
	}
	if plan, offered := c.Product.Spec.plan(c.Spec.Plan); offered && plan.SubscriptionPlanRef == nil {
		c.TakenPlan = ifTaken(requireReferredPlan, v1alpha1.SubscriptionPlanKind, plan.Name, current.PlanObject, c.Product.Status.Plans)
	}
	return c
}

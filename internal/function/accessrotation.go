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
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/replaceable"
)

// rotationSpec returns a Subscription's replacementPolicy and rotation, from its product. If the product is
// missing or closed to the access, the Subscription keeps its current settings.
//
// Durations are parsed, and left out if the Subscription's CRD would refuse them.
func (c accessFacts) rotationSpec(t target, sub *resource, ownToken bool) map[string]any {
	var policy string
	var r rotation
	switch {
	case c.hasProductOf(t):
		policy, r = c.Product.Spec.ReplacementPolicy, c.Product.Spec.Rotation
	case sub != nil:
		spec := fields(sub.Object.Object, "spec")
		policy, r = text(spec, "replacementPolicy"), rotation{Overlap: text(spec, "rotation", "overlap"), Every: text(spec, "rotation", "every")}
	}
	if ownToken {
		// The CRD forbids rotation.every with a team's own token. The API server would reject every update
		// of the Subscription, including a suspension.
		r.Every = ""
	}

	spec, durations := map[string]any{}, map[string]any{}
	if policy != "" {
		spec["replacementPolicy"] = policy
	}
	for name, value := range map[string]string{"overlap": r.Overlap, "every": r.Every} {
		if d, err := time.ParseDuration(value); err == nil {
			// The CRD has no unit below milliseconds.
			durations[name] = d.Truncate(time.Millisecond).String()
		}
	}
	if len(durations) > 0 {
		spec["rotation"] = durations
	}
	return spec
}

// writtenBy reports whether a Subscription wrote the Secret that has this subscription ID.
// Crossplane reads whichever Secret the spec names, and a team may name any Secret.
func writtenBy(id string, subscription *unstructured.Unstructured) bool {
	o := subscription.Object
	// During a replacement, the Secret and the status change a moment apart.
	ids, _, _ := unstructured.NestedStringSlice(o, "status", "formerIds")
	ids = append(ids, text(o, "status", "atProvider", "id"), text(o, "status", "replacement", "secondId"))
	switch {
	case id == "":
		return false
	case slices.Contains(ids, id):
		return true
	}
	// A replacement by delete and create puts a new ID into the Secret before status shows that ID. Until
	// the provider reports the outcome, accept the Secret that status.connectionSecretName names.
	applied, reported := conditionOf(subscription, TypeApplied)
	name := text(o, "status", "connectionSecretName")
	return (!reported || applied.Reason == reasonReplacing) && flag(o, "status", "deployed") &&
		name != "" && name == text(o, "spec", "writeConnectionSecretToRef", "name")
}

// explainLegacy returns the message for a change that a legacy gateway cannot make in place. It gives the
// remedies for the administrator and for the access's owner.
func (c accessFacts) explainLegacy(t target, sub *resource, detail string) string {
	inForce, _ := conditionOf(sub.Object, TypeTokenInForce)
	plan := c.appliedPlan(sub).Name
	generated := fields(sub.Object.Object, "spec", "forProvider", "subscriptionTokenSecretRef") == nil
	policy := v1alpha1.ReplacementPolicy(text(sub.Object.Object, "spec", "replacementPolicy"))
	newToken := inForce.Reason == string(v1alpha1.ReasonLegacyGateway)
	allow := func(change string, needed v1alpha1.ReplacementPolicy) string {
		return fmt.Sprintf(needsReplacement+"the administrator of APIProduct %s has to set spec.replacementPolicy to %s", change, t.Product, needed)
	}
	const restores = "the owner of this access restores the Secret, or gives the annotation rotate-token a new value"
	switch rotates := replaceable.OnRequest(sub.subscription()); {
	case generated && !sub.Keys[keyToken] && rotates:
		return "the Secret has lost the generated token, which stays valid until " + restores
	case generated && !sub.Keys[keyToken]:
		return "the Secret has lost the generated token, and " + allow("a token", v1alpha1.ReplaceZeroDowntime) + ", or the owner of this access restores the Secret"
	case newToken && generated && rotates:
		return "the Secret has another value than the generated token, which stays valid until " + restores
	case newToken && plan != t.Plan:
		return c.allowRotation("plan and token", t, sub) + fmt.Sprintf("; until then, plan %q and the earlier token stay in use", plan)
	case newToken:
		return c.allowRotation("a token", t, sub) + "; until then, the earlier token stays valid"
	case plan == t.Plan:
		return fmt.Sprintf("the administrator of APIProduct %s has to resolve this: %s", t.Product, detail)
	case policy == v1alpha1.ReplaceAllowDowntime:
		return fmt.Sprintf("this legacy gateway can change a plan only by replacing the subscription, and the provider cannot confirm which token the gateway has: the owner of this access has to set spec.plan back to %q, or rotate the token, which ends the current one", plan)
	case rotates:
		return allow("a plan", v1alpha1.ReplaceAllowDowntime) + fmt.Sprintf(", or the owner of this access rotates the token, which ends the current one, or sets spec.plan back to %q", plan)
	default:
		return allow("a plan", v1alpha1.ReplaceAllowDowntime) + fmt.Sprintf(", or the owner of this access sets spec.plan back to %q", plan)
	}
}

const needsReplacement = "this legacy gateway can change %s only by replacing the subscription: "

// allowRotation says who has to do what, so that a requested rotation replaces the subscription.
func (c accessFacts) allowRotation(change string, t target, sub *resource) string {
	advice := fmt.Sprintf("the administrator of APIProduct %s has to set spec.replacementPolicy to %s", t.Product, v1alpha1.ReplaceZeroDowntime)
	switch {
	case !replaceable.OnlyNeverForbids(sub.subscription()):
	case c.productSetsNever(t):
		advice = removeNever(t)
	default:
		// An earlier release has stored the value as a default. Crossplane removes only the fields that it has set.
		advice = "the platform team has to " + replaceable.Advice(sub.subscription())
	}
	return fmt.Sprintf(needsReplacement, change) + advice
}

func (c accessFacts) productSetsNever(t target) bool {
	return c.hasProductOf(t) && c.Product.Spec.ReplacementPolicy == string(v1alpha1.ReplaceNever)
}

func removeNever(t target) string {
	return fmt.Sprintf("the administrator of APIProduct %s has to remove its replacementPolicy: Never", t.Product)
}

// maxRotateToken is the longest value of the annotation rotate-token that is copied as it is.
const maxRotateToken = 1024

// boundedRotateToken replaces a longer value by its hash. Otherwise the annotations of the Subscription
// could exceed the API server's limit, and Crossplane could no longer update it.
func boundedRotateToken(value string) string {
	if len(value) <= maxRotateToken {
		return value
	}
	return fmt.Sprintf("%x", sha256.Sum256([]byte(value)))
}

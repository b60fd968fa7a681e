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

package translate

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// The functions in this file describe a write in the terms of a manifest, and return the object as the
// gateway will have it. Observed is nil for a create. They ignore errors of encoding, because the
// comparison that asked for the write has encoded the same values.

// DescribeArtifact describes the write of an artifact. Compare is its kind's comparison.
func DescribeArtifact[S gateway.ArtifactSpec[S]](desired gateway.ArtifactWrite[S], observed *gateway.Artifact[S],
	compare func(gateway.ArtifactWrite[S], *gateway.Artifact[S]) ([]Change, error),
) (*gateway.Artifact[S], writeplan.Write) {
	after := &gateway.Artifact[S]{Metadata: gateway.Metadata{Name: desired.Name, Labels: desired.Labels, Annotations: desired.Annotations}, Spec: desired.Spec}
	var w writeplan.Write
	routes := &writeplan.Artifact{Spec: desired.Spec, After: after.Routed()}
	if observed != nil {
		changes, _ := compare(desired, observed)
		host, was := desired.Spec.Summary().Vhost, observed.Spec.Summary().Vhost
		if IsPrivateHost(host) || IsPrivateHost(was) {
			// A private host is random, and is in no manifest.
			changes = slices.DeleteFunc(changes, func(c Change) bool { return host != was && strings.HasPrefix(c.Path, "spec.vhost") })
		}
		if w = describeChanges(changes); host != was && IsPrivateHost(host) {
			w.Notes = append(w.Notes, "it moves to a private host while it is undeployed, which frees its routes")
		}
		if FollowsNewestValidation(observed.Spec) && !FollowsNewestValidation(desired.Spec) {
			w.Notes = append(w.Notes, "the policy "+subscriptionPolicy+" gets a version, also if the spec has none, so that an upgrade of the gateway cannot end the limits of plans")
		}
		routes.Before = new(observed.Routed())
		served := observed.Spec
		if IsSoftDeletedArtifact(observed) {
			// The return is compared with what was served before the deletion. A public operation would otherwise count
			// as opened, and a merge gate would block the revert.
			_ = json.Unmarshal([]byte(`{"deploymentState": "deployed"}`), &served) // Each spec has that field.
		}
		routes.Unchecked, routes.Checks = Opened(served, desired.Spec), routing.ChangedChecks(served, desired.Spec)
		routes.Opened = slices.Clone(routes.Unchecked)
		for _, c := range routes.Checks {
			if c.Weakens && !slices.Contains(routes.Opened, c.Operation) {
				routes.Opened = append(routes.Opened, c.Operation)
			}
		}
	}
	w.Document, w.Artifact = document(routes.After.Kind, after.Metadata, desired.Spec), routes
	return after, w
}

// DescribeLLMProviderTemplate describes the write of a template.
func DescribeLLMProviderTemplate(desired gateway.LLMProviderTemplateWrite, observed *gateway.LLMProviderTemplate) (*gateway.LLMProviderTemplate, writeplan.Write) {
	after := &gateway.LLMProviderTemplate{Metadata: gateway.Metadata{Name: desired.Name, Labels: desired.Labels, Annotations: desired.Annotations}, Spec: desired.Spec}
	var w writeplan.Write
	if observed != nil {
		changes, _ := LLMProviderTemplateChanges(desired, observed)
		w = describeChanges(changes)
	}
	w.Document = document(gateway.KindLLMProviderTemplate, after.Metadata, desired.Spec)
	return after, w
}

// describeChanges leaves out the provider's own annotations, and says what their changes mean.
func describeChanges(changes []Change) (w writeplan.Write) {
	for _, c := range changes {
		switch c.Path {
		case join("metadata.annotations", v1alpha1.AnnotationOwner), join("metadata.annotations", v1alpha1.AnnotationFormerAddress):
		case join("metadata.annotations", v1alpha1.AnnotationSoftDeleted):
			w.Notes = append(w.Notes, "it was soft-deleted, and comes back with the subscriptions and keys that it still has")
		case FieldsAnnotationPath:
			if len(changes) == 1 {
				w.Notes = append(w.Notes, "the provider records at the gateway which tls blocks, fault policies and price fields the spec sets")
			}
		case join("metadata.annotations", v1alpha1.AnnotationInputs):
			desired, observed := inputsIn(c.Desired), inputsIn(c.Observed)
			if !maps.Equal(desired.Secrets, observed.Secrets) || !slices.Equal(desired.Auth, observed.Auth) || !reflect.DeepEqual(desired.AuthParams, observed.AuthParams) {
				w.Changes = append(w.Changes, writeplan.Secret("credentials"))
			}
			for _, name := range slices.Sorted(maps.Keys(desired.Objects)) {
				if desired.Objects[name] != observed.Objects[name] {
					w.Notes = append(w.Notes, "the update applies the current state of "+name)
				}
			}
		default:
			_, field, _ := strings.Cut(c.Path, ".")
			w.Changes = append(w.Changes, writeplan.Change{Path: writeplan.ForProvider + field, From: c.Observed, To: c.Desired})
		}
	}
	return w
}

func inputsIn(annotation any) Inputs {
	text, _ := annotation.(string)
	return ReadInputs(map[string]string{v1alpha1.AnnotationInputs: text})
}

func document[S any](kind gateway.Kind, metadata gateway.Metadata, spec S) *gateway.Document {
	raw, _ := json.Marshal(spec) //nolint:errchkjson // See the top of this file.
	return &gateway.Document{Kind: kind, Metadata: metadata, Spec: raw}
}

// DescribeManagedSecret describes the write of a gateway secret.
func DescribeManagedSecret(desired gateway.ManagedSecretWrite, observed *gateway.ManagedSecret) (*gateway.ManagedSecret, writeplan.Write) {
	after := &gateway.ManagedSecret{Name: desired.Name, DisplayName: desired.DisplayName, Description: desired.Description}
	w := writeplan.Write{Document: document(gateway.KindManagedSecret, gateway.Metadata{Name: desired.Name}, map[string]string{"displayName": desired.DisplayName, "description": desired.Description})}
	if observed == nil {
		return after, w
	}
	for _, path := range DiffManagedSecret(desired, observed) {
		switch path {
		case "spec.displayName":
			w.Changes = append(w.Changes, writeplan.Field("displayName", observed.DisplayName, desired.DisplayName))
		case "spec.description":
			// The rest of a description is its owner.
			from, _ := SplitSecretDescription(observed.Description)
			if to, _ := SplitSecretDescription(desired.Description); from != to {
				w.Changes = append(w.Changes, writeplan.Field("description", from, to))
			}
		default:
			w.Changes = append(w.Changes, writeplan.Secret("value"))
		}
	}
	return after, w
}

// Describe describes the update of a subscription plan, given the spec and the plan that were compared.
func (d PlanDiff) Describe(spec v1alpha1.SubscriptionPlanParameters, observed *gateway.SubscriptionPlan) (w writeplan.Write) {
	before, _ := decode(observed)
	after, _ := decode(spec)
	from, _ := before.(map[string]any)
	to, _ := after.(map[string]any)
	if observed.Conditions != nil {
		from[fieldConditions] = conditionsTree(PlanConditions(observed))
	}
	if spec.Conditions != nil {
		to[fieldConditions] = conditionsTree(spec.Conditions)
	}
	for _, path := range d.Paths {
		name := strings.TrimPrefix(path, writeplan.ForProvider)
		w.Changes = append(w.Changes, writeplan.Change{Path: path, From: from[name], To: to[name]})
	}
	return w
}

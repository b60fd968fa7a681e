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

package commits

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// The commits in this file are made for every kind in the estate, because a fault is often in one kind alone.

// forEachResource returns the commits that rename a resource, and those whose create gets a 500.
func forEachResource(t *testing.T, all manifests) map[string]commit {
	t.Helper()
	commits := map[string]commit{}
	for _, o := range all.only(isManaged) {
		name := o.GetName()
		part := all.around(t, name)
		generatesKey := o.GetKind() == "ApiKey" && field(o, "spec.forProvider.apiKeySecretRef.name") == ""
		needed := part[:slices.Index(part, o)]
		for prefix, c := range map[string]commit{
			"Rename-":      {history: after(part), content: part.replace(t, name, name+"-2"), keepsCredentials: !generatesKey},
			"ServerError-": {history: after(needed), content: needed.with(manifests{o}), serverError: &emulator.Match{Method: http.MethodPost}},
		} {
			commits[prefix+name] = c
			if c.legacy = o.GetKind() == "Subscription"; c.legacy {
				commits[prefix+name+"-on-legacy"] = c
			}
		}
	}
	return commits
}

// forEachObserver returns the commits that observe something that the gateway lacks.
func forEachObserver(t *testing.T, all manifests) map[string]commit {
	t.Helper()
	const mistyped = `metadata: {annotations: {crossplane.io/external-name: 5f1c2a9e-0000-4000-8000-000000000000}}`
	commits := map[string]commit{}
	for _, o := range all.only(isManaged) {
		name := o.GetName()
		part := all.around(t, name)
		needed, observer := part[:slices.Index(part, o)], manifests{o}.patch(t, name, onlyObserved).patch(t, name, mistyped)
		c := commit{history: after(needed), content: needed.with(observer), waits: name, calls: map[string]string{name: refused}}
		if o.GetKind() == "Subscription" {
			// The other kinds report a missing object, which may yet arrive. A Subscription refuses the import.
			c.waits, c.fails = "", name
		}
		commits["Wrong-observed-"+strings.ToLower(o.GetKind())] = c
	}
	return commits
}

// forEachArtifact returns the commits that undeploy and deploy an artifact, and those that have a variable.
func forEachArtifact(t *testing.T, all manifests) map[string]commit {
	t.Helper()
	all = all.patch(t, "the-graph", keyPolicy).with(keyOf(t, "GraphQLApi", "the-graph")).with(keyOf(t, "Agent", "the-agent"))

	commits := map[string]commit{}
	for _, o := range all.only(func(o *unstructured.Unstructured) bool { return gateway.Kind(o.GetKind()).IsRouted() }) {
		name := o.GetName()
		part, calls := all.around(t, name), map[string]string{}
		at := slices.Index(part, o)
		for _, dependent := range part[at+1:] {
			calls[dependent.GetName()] = refused
		}
		undeployed := part.patch(t, name, `spec: {forProvider: {deploymentState: undeployed}}`)
		commits["Undeploy-"+name] = commit{history: after(part), content: undeployed, calls: calls, offline: true}
		commits["Redeploy-"+name] = commit{history: after(part, undeployed), content: part, keepsCredentials: true}

		alone, variables := part[:at+1], []string{"${DOMAIN}", "example.com", "${STAGE}", "blue"}
		edited := manifests{o}.replace(t, ".example.org", ".${DOMAIN}:8080", "displayName: ", "displayName: ${STAGE} ")
		// These kinds then let anybody spend a credential. An open RestApi or GraphQLApi may be intended.
		var notes []string
		if o.GetKind() != "GraphQLApi" && o.GetKind() != "RestApi" {
			notes = []string{"specs"}
		}
		commits["Variable-opens-"+name] = commit{
			history: after(alone), variables: variables, gate: "open", notes: notes,
			content: alone.with(edited.replace(t, "api-key-auth", "cors", "subscription-validation", "cors", "subscriptionPlanRefs:\n    - name: the-plan", "subscriptionPlanRefs: []")),
		}
		commits["Variable-takes-route-of-"+name] = commit{
			history: after(alone), variables: variables, gate: "conflict", content: alone.with(edited.replace(t, name, "copy")), waits: "copy",
		}
	}
	return commits
}

// keyOf returns an ApiKey with a connection Secret.
func keyOf(t *testing.T, kind, parent string) manifests {
	t.Helper()
	return parse(t, fmt.Sprintf(`apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata: {name: %[2]s-key}
spec: {forProvider: {parent: {kind: %[1]s, idRef: {name: %[2]s}}}, writeConnectionSecretToRef: {name: %[2]s-key}}`, kind, parent))
}

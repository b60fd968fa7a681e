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

package main

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// servedBy describes the first API in some manifests, which is a RestApi or a part of an APIProduct.
func servedBy(objects ...*unstructured.Unstructured) gateway.Summary {
	for _, o := range objects {
		api, _, _ := unstructured.NestedMap(o.Object, "spec")
		if parts, _ := api["apis"].([]any); len(parts) > 0 {
			api, _ = parts[0].(map[string]any)
		}
		text := func(field string) string { s, _, _ := unstructured.NestedString(api, "forProvider", field); return s }
		if text("context") != "" {
			return gateway.Summary{DisplayName: text("displayName"), Version: text("version"), Context: text("context")}
		}
	}
	return gateway.Summary{}
}

// clashes describes the objects of the gateway that have a name or a path of the scenario's, or returns "".
func (t *scenario) clashes(ctx context.Context) (string, error) {
	found, err := t.gatewayObjects(ctx)
	if err != nil {
		return "", errors.Wrap(err, "cannot read from the gateway")
	}
	ours := t.served.ResolvedContext() + "/"
	overlaps := func(r gateway.Route) bool {
		prefix, wildcard := strings.CutSuffix(r.Path, "*")
		return strings.HasPrefix(r.Path, ours) || wildcard && strings.HasPrefix(ours, prefix)
	}
	for _, kind := range gateway.RoutedKinds() {
		all, err := t.gateway.ListArtifacts(ctx, kind)
		if err != nil && !gateway.LacksKind(err) {
			return "", errors.Wrap(err, "cannot read from the gateway")
		}
		for _, a := range all {
			s := a.Spec.Summary()
			sameName := kind == gateway.KindRestAPI && s.DisplayName == t.served.DisplayName && s.Version == t.served.Version
			if !slices.Contains(t.apis, a.Metadata.Name) && (sameName || slices.ContainsFunc(a.Routed().Routes, overlaps)) {
				found = append(found, fmt.Sprintf("%s %q, named %q, at %q", kind, a.Metadata.Name, s.DisplayName, s.ResolvedContext()))
			}
		}
	}
	return strings.Join(found, "; "), nil
}

// keepOnlyConnection reduces the quickstart to the provider config and its Secret.
func (t *scenario) keepOnlyConnection() {
	t.quickstart = slices.DeleteFunc(t.quickstart, func(o *unstructured.Unstructured) bool {
		return o.GetKind() != v1alpha1.ClusterProviderConfigKind && o.GetName() != passwordSecret
	})
}

// connectionOnly is the setup for a gateway at which the examples would clash. It writes nothing there.
type connectionOnly struct {
	*scenario
	clash string
}

func (t *scenario) withoutExamples(clash string) setup {
	t.keepOnlyConnection()
	return connectionOnly{t, clash}
}

func (c connectionOnly) steps() []step {
	return []step{{
		name: "Connect the gateway: examples/quickstart/1-gateway.yaml",
		do:   c.apply, until: c.appliedAreReady, within: 2 * stepTimeout,
	}}
}

func (c connectionOnly) instructions(ctx context.Context) string {
	return fmt.Sprintf(`
The examples are not applied, because the gateway already has: %s.
In another terminal, run:

%s
Then follow docs/adopt.md. Ctrl-C stops the sandbox.
`, c.clash, c.shellSetup(ctx))
}

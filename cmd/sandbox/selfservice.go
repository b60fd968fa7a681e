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

	"github.com/crossplane-contrib/provider-apiplatform/examples"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox"
)

// selfService is the scenario for a sandbox with Crossplane: a platform team offers a product
// to two teams, each with its own namespace.
type selfService struct {
	*scenario

	// teams are the roles, the admission policy, the namespaces and the bindings.
	teams   []*unstructured.Unstructured
	product *unstructured.Unstructured
}

func newSelfService(box *sandbox.Sandbox) (*selfService, error) {
	t, err := newScenario(box)
	if err != nil {
		return nil, err
	}
	s := &selfService{scenario: t}
	t.keepOnlyConnection()
	access, err := readObjects(examples.Files, "access")
	if err != nil {
		return nil, err
	}
	s.teams = slices.DeleteFunc(access, func(o *unstructured.Unstructured) bool {
		return !strings.HasPrefix(o.GetKind(), "ClusterRole") && !strings.HasPrefix(o.GetKind(), "ValidatingAdmissionPolicy")
	})
	teams, err := readObjects(examples.Files, "access/teams")
	if err != nil {
		return nil, err
	}
	for _, o := range teams {
		switch o.GetKind() {
		case "APIProduct":
			s.product = o
		case "APIAccess": // The user requests access, with teamCommands.
		default:
			s.teams = append(s.teams, o)
		}
	}
	if s.product == nil {
		return nil, errors.New("examples/access/teams has no APIProduct")
	}
	t.apis, t.plans = composedNames(s.product, "apis"), composedNames(s.product, "plans")
	t.served = servedBy(s.product)
	return s, nil
}

// composedNames are the names at the gateway of a product's APIs or plans.
func composedNames(product *unstructured.Unstructured, field string) []string {
	parts, _, _ := unstructured.NestedSlice(product.Object, "spec", field)
	var names []string
	for _, p := range parts {
		if part, ok := p.(map[string]any); ok {
			names = append(names, fmt.Sprint(product.GetName(), ".", part["name"]))
		}
	}
	return names
}

func (s *selfService) steps() []step {
	return []step{
		{
			name: "Create the roles, their admission policies and the namespaces platform, shop and mobile: examples/access/roles.yaml, examples/access/policy.yaml, examples/access/owner.yaml, examples/access/teams/1-namespaces.yaml",
			do:   func(ctx context.Context) error { return s.applyAll(ctx, s.teams...) },
		},
		{
			name:   "The platform team connects the gateway and offers a product: examples/quickstart/1-gateway.yaml, examples/access/teams/2-product.yaml",
			do:     func(ctx context.Context) error { return errors.Join(s.apply(ctx), s.applyAll(ctx, s.product)) },
			until:  func(ctx context.Context) error { return s.ready(ctx, s.product) },
			within: 4 * stepTimeout,
		},
	}
}

// teamCommands are also in test/crossplane/sandbox.md, where a test runs them.
const teamCommands = `As the team shop, browse the catalogue, request access, read the token and suspend the access:

  kubectl get apiproducts -A --as=dev --as-group=shop
  kubectl apply -f examples/access/teams/3-access.yaml --as=dev --as-group=shop
  kubectl -n shop wait apiaccess/jukebox --for=condition=Ready --timeout=1m --as=dev --as-group=shop
  kubectl -n shop get secret jukebox -o jsonpath='{.data.token}' --as=dev --as-group=shop | base64 -d
  kubectl -n shop patch apiaccess jukebox --type merge -p '{"spec":{"suspended":true}}' --as=dev --as-group=shop

As the team mobile, request a plan that needs approval, with a claim:

  kubectl apply -f examples/access/teams/4-claim.yaml --as=dev --as-group=mobile
  kubectl -n mobile get apiaccess,claim --as=dev --as-group=mobile

As the product's owner, approve the request with the kubectl plugin (docs/plugin.md#install), and look at the gateway:

  kubectl apiplatform access list -n platform --as=ada --as-group=owners
  kubectl apiplatform access approve -n platform mobile/player --as=ada --as-group=owners
`

// instructions suggests commands to try as each team.
func (s *selfService) instructions(ctx context.Context) string {
	return fmt.Sprintf(`
Crossplane is running, with the provider, function and configuration installed. In another terminal, run:

%s
%s  %s

docs/self-service.md explains these objects. To give a team a model, and see 200 and then 429 once its
budget is spent, follow "Try it" in docs/models.md. Ctrl-C stops the sandbox.
`, s.shellSetup(ctx), teamCommands, s.listCommand(s.apis[0]))
}

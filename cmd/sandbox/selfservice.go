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
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/examples"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox"
)

const (
	// Names in examples/access.
	productName = "books"
	accessName  = "web-shop"
)

// selfService is the scenario for a sandbox with Crossplane: a platform team offers a product,
// and another team requests access.
type selfService struct {
	*scenario

	product, access *unstructured.Unstructured
	asked           time.Time
}

func newSelfService(box *sandbox.Sandbox) (*selfService, error) {
	t, err := newScenario(box)
	if err != nil {
		return nil, err
	}
	s := &selfService{scenario: t}
	// Keep only the quickstart's provider config and its Secret.
	var gateway []*unstructured.Unstructured
	for _, o := range t.quickstart {
		if o.GetKind() == v1alpha1.ClusterProviderConfigKind || o.GetName() == passwordSecret {
			gateway = append(gateway, o)
		}
	}
	t.quickstart = gateway
	objects, err := readObjects(examples.Files, "access")
	if err != nil {
		return nil, err
	}
	for _, o := range objects {
		switch o.GetKind() + " " + o.GetName() {
		case "APIProduct " + productName:
			s.product = o
		case "APIAccess " + accessName:
			s.access = o
		}
	}
	if s.product == nil || s.access == nil {
		return nil, errors.Errorf("examples/access has no APIProduct %s or no APIAccess %s", productName, accessName)
	}
	t.apis, t.plans = composedNames(s.product, "apis"), composedNames(s.product, "plans")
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
			name:   "The platform team connects the gateway and offers a product: examples/quickstart/1-gateway.yaml, examples/access/product.yaml",
			do:     func(ctx context.Context) error { return errors.Join(s.apply(ctx), s.applyOne(ctx, s.product)) },
			until:  func(ctx context.Context) error { return s.ready(ctx, s.product) },
			within: 4 * stepTimeout,
		},
		{
			name: "A product team requests access: examples/access/access.yaml",
			do: func(ctx context.Context) error {
				s.asked = time.Now()
				return s.applyOne(ctx, s.access)
			},
			until:  s.hasSecret,
			within: 2 * stepTimeout,
			report: s.reportAccess,
		},
	}
}

func (s *selfService) applyOne(ctx context.Context, o *unstructured.Unstructured) error {
	err := s.kube.Apply(ctx, client.ApplyConfigurationFromUnstructured(o.DeepCopy()), client.FieldOwner("sandbox"), client.ForceOwnership)
	return errors.Wrapf(err, "cannot apply %s %s", o.GetKind(), o.GetName())
}

// hasSecret returns an error until the team's Secret is complete.
func (s *selfService) hasSecret(ctx context.Context) error {
	secret := &corev1.Secret{}
	if err := s.kube.Get(ctx, client.ObjectKey{Namespace: namespace, Name: accessName}, secret); err != nil {
		return errors.Join(err, s.ready(ctx, s.access))
	}
	for _, key := range []string{"token", "subscriptionId"} {
		if len(secret.Data[key]) == 0 {
			return errors.Errorf("Secret %s has no %s yet", accessName, key)
		}
	}
	return nil
}

func (s *selfService) reportAccess(ctx context.Context) ([]string, error) {
	secret := &corev1.Secret{}
	if err := s.kube.Get(ctx, client.ObjectKey{Namespace: namespace, Name: accessName}, secret); err != nil {
		return nil, err
	}
	took := time.Since(s.asked)
	sub, err := s.gateway.GetSubscription(ctx, string(secret.Data["subscriptionId"]))
	if err != nil {
		return nil, err
	}
	return []string{
		fmt.Sprintf("Secret %s was written after %.1f s, with the token and the subscription ID", accessName, took.Seconds()),
		fmt.Sprintf("gateway: subscription %s, %s", sub.ID, sub.Status),
	}, nil
}

// instructions suggests commands to try on the product and the access.
func (s *selfService) instructions(ctx context.Context) string {
	return fmt.Sprintf(`
Crossplane is running, with the provider, function and configuration installed. In another terminal, run:

%s
The gateway's management API is at %s (user %s).

As a product team:

  kubectl get apiaccess %[4]s
  kubectl get secret %[4]s -o jsonpath='{.data.token}' | base64 -d
  kubectl patch apiaccess %[4]s --type merge -p '{"spec":{"plan":"gold"}}'
  kubectl annotate apiaccess %[4]s gateway.apiplatform.crossplane.io/rotate-token="$(date)" --overwrite
  kubectl patch apiaccess %[4]s --type merge -p '{"spec":{"suspended":true}}'
  kubectl apply -f examples/access/claim.yaml
  kubectl get apiaccesses.legacy.apiplatform.crossplane.io

As the platform team:

  kubectl get apiproduct,restapi,subscriptionplan,subscription
  kubectl get pkg
  kubectl delete apiproduct %[5]s        # refused while a team has access
  curl -s -u %[6]s '%[2]s/subscriptions'

docs/self-service.md explains these objects. Ctrl-C stops the sandbox.
`, s.shellSetup(ctx), s.gateway.Location(), s.box.Gateway.Username, accessName, productName, s.curlUser())
}

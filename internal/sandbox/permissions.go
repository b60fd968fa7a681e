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

package sandbox

import (
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/examples"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
)

// productsRole names the provider's ClusterRole in examples/access/roles.yaml, and its binding.
const productsRole = "provider-apiplatform-products"

// grantProducts lets a provider that Crossplane installs read products, accesses and Namespaces. It
// comes before the installation, because a later grant would restart the provider during the user's first
// commands.
func (s *Sandbox) grantProducts(ctx context.Context) error {
	content, err := examples.Files.ReadFile("access/roles.yaml")
	if err != nil {
		return errors.Wrap(err, "cannot read examples/access/roles.yaml")
	}
	objects, err := yamlfile.Parse(content)
	if err != nil {
		return errors.Wrap(err, "cannot parse examples/access/roles.yaml")
	}
	kube, err := client.New(s.ControlPlane.RESTConfig(), client.Options{})
	if err != nil {
		return errors.Wrap(err, "cannot build a client for the control plane")
	}
	for _, o := range slices.DeleteFunc(objects, func(o *unstructured.Unstructured) bool { return o.GetName() != productsRole }) {
		if err := kube.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("sandbox")); err != nil {
			return errors.Wrapf(err, "cannot apply %s %s", o.GetKind(), o.GetName())
		}
	}
	return nil
}

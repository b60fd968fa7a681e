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

package contract

import (
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// movesToRecord returns a Subscription and an ApiKey that have left their credentials at a former gateway.
func (w *world) movesToRecord(former *emulator.Server) (*gatewayv1alpha1.Subscription, *gatewayv1alpha1.ApiKey) {
	w.t.Helper()
	const name, api = "moved", "taken-over"
	former.AddAPI(api)
	config := w.itsConfig()
	if err := w.get(config); err != nil {
		w.t.Fatal(err)
	}
	config.ObjectMeta, config.Spec.Endpoint = w.named(name), former.URL()
	framework.Create(w.t, w.kube, config, w.secret(name, map[string]string{"token": "token-of-" + name}))
	s := w.subscription(name, api, through(name))
	k := w.apiKey("moved-key", gatewayv1alpha1.APIKeyParent{Kind: gatewayv1alpha1.RestApiKind, ID: new(api)})
	k.SetProviderConfigReference(s.GetProviderConfigReference().DeepCopy())
	w.createReady(s, k)

	framework.Edit(w.t, w.kube, config, func(c *v1alpha1.ProviderConfig) {
		c.Spec.Endpoint = w.gw.URL()
		meta.AddAnnotations(c, map[string]string{v1alpha1.AnnotationAcceptGateway: w.gw.URL()})
	})
	w.workingValue(k.Name, "")
	framework.Eventually(w.t, patience, "both resources have moved, and name the former gateway", func() error {
		for _, o := range []resource.Managed{s, k} {
			if err := w.get(o); err != nil {
				return err
			}
			if o.GetAnnotations()[recordedFormerGateways] == "" || !w.gw.HoldsToken(externalName(s), "token-of-"+name) {
				return errNotYet
			}
		}
		return nil
	})
	return s, k
}

// placeholderToRecord returns an ApiKey that was suspended just after its creation, and so has only a placeholder.
func (w *world) placeholderToRecord() *gatewayv1alpha1.ApiKey {
	w.t.Helper()
	k := w.apiKey("early-key", gatewayv1alpha1.APIKeyParent{Kind: gatewayv1alpha1.RestApiKind, ID: new("taken-over")})
	w.useClusterConfig(k) // Its slow event poll keeps the placeholder for ten minutes.
	w.createReady(k)
	framework.Edit(w.t, w.kube, k, func(k *gatewayv1alpha1.ApiKey) { k.Spec.Suspended = true })
	w.placeholdersAre(externalName(k))
	return k
}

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
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// artifactsToRecord returns resources with each form of credential, after one rotation. No two of
// them share a route.
func (w *world) artifactsToRecord() []resource.Managed {
	w.t.Helper()
	const fromSecret = `{"valueFrom":{"secretKeyRef":{"name":"vendor","key":"key"}}}`
	undeployed := new(gatewayv1alpha1.DeploymentState("undeployed"))

	withKeys := w.apiWithParameter("with-keys", fromSecret)
	sendsSecret := withKeys.Spec.ForProvider.Policies[0]
	withKeys.Spec.ForProvider.Policies = []gatewayv1alpha1.Policy{needsKey, sendsSecret}
	undeployedAPI := w.api("undeployed-api")
	undeployedAPI.Spec.ForProvider.DeploymentState = undeployed

	mcp := &gatewayv1alpha1.Mcp{ObjectMeta: w.named("tools"), Spec: gatewayv1alpha1.McpSpec{ManagedResourceSpec: w.spec(), ForProvider: gatewayv1alpha1.McpParameters{
		ArtifactParameters: artifactNamed("tools"), Upstream: backendWith(vendorSecret),
	}}}
	provider := func(name string) *gatewayv1alpha1.LlmProvider {
		p := w.providerWithManagedSecret(name, "shared")
		p.Spec.ForProvider.Context, p.Spec.ForProvider.GlobalPolicies = new("/"+name), []gatewayv1alpha1.Policy{needsKey}
		return p
	}
	vendor, sharing, undeployedProvider := provider("vendor"), provider("sharing"), provider("undeployed-provider")
	f := &vendor.Spec.ForProvider
	f.Upstream, f.Template, f.TemplateRef = backendWith(vendorSecret), "", &gatewayv1alpha1.Reference{Name: "template"}
	f.Upstream.Auth.ValuePrefix, f.GlobalPolicies = "Bearer ", []gatewayv1alpha1.Policy{needsKey, sendsSecret}
	undeployedProvider.Spec.ForProvider.Upstream, undeployedProvider.Spec.ForProvider.DeploymentState = backendWith(vendorSecret), undeployed

	key := w.apiKey("key-of-chat", gatewayv1alpha1.APIKeyParent{Kind: gatewayv1alpha1.LlmProviderKind, IDRef: &gatewayv1alpha1.Reference{Name: "vendor"}})
	proxy := &gatewayv1alpha1.LlmProxy{ObjectMeta: w.named("chat"), Spec: gatewayv1alpha1.LlmProxySpec{ManagedResourceSpec: w.spec(), ForProvider: gatewayv1alpha1.LlmProxyParameters{
		ArtifactParameters: artifactNamed("chat"),
		Provider: gatewayv1alpha1.LlmProxyProvider{IDRef: &gatewayv1alpha1.Reference{Name: "vendor"}, Auth: &gatewayv1alpha1.ProviderAuth{
			Auth: gatewayv1alpha1.Auth{Header: "X-API-Key"}, APIKeyRef: &gatewayv1alpha1.Reference{Name: "key-of-chat"},
		}},
		AdditionalProviders: []gatewayv1alpha1.AdditionalProvider{{ID: "sharing"}},
		LlmPolicies:         gatewayv1alpha1.LlmPolicies{GlobalPolicies: []gatewayv1alpha1.Policy{needsKey}},
	}}}

	source := w.secret(vendorSecret, map[string]string{"key": "first-vendor-key"})
	framework.Create(w.t, w.kube, source)
	all := []resource.Managed{w.managedSecret("shared"), withKeys, undeployedAPI, mcp, vendor, sharing, undeployedProvider, key, proxy}
	for _, o := range all {
		w.createReady(o)
	}
	w.updatesAfter(func() {
		framework.Edit(w.t, w.kube, source, func(s *corev1.Secret) { s.Data["key"] = []byte("second-vendor-key") })
	}, map[emulator.Kind]int{emulator.LLMProviders: 3, emulator.MCPProxies: 1})
	return all
}

func (w *world) keysToRecord() []resource.Managed {
	w.t.Helper()
	api := gatewayv1alpha1.APIKeyParent{Kind: gatewayv1alpha1.RestApiKind, IDRef: &gatewayv1alpha1.Reference{Name: "with-keys"}}
	rotated := w.apiKey("rotated-key", api)
	rotated.Spec.ForProvider.ExpiresIn = &gatewayv1alpha1.APIKeyLifetime{Duration: 90, Unit: "days"}
	own := w.apiKey("own-key", api)
	own.Spec.ForProvider.APIKeySecretRef = &gatewayv1alpha1.APIKeySecretReference{Name: "own-key-value"}
	own.Spec.ForProvider.ExpiresAt = &metav1.Time{Time: time.Date(2099, time.January, 1, 0, 0, 0, 0, time.UTC)}
	team := w.apiKey("key-of-team", gatewayv1alpha1.APIKeyParent{Kind: gatewayv1alpha1.LlmProxyKind, ID: new("chat")})
	framework.Create(w.t, w.kube, w.secret("own-key-value", map[string]string{"apiKey": "the-value-of-a-key-that-its-owner-has-chosen"}))
	w.createReady(rotated, own, team)

	first := w.workingValue(rotated.Name, "")
	framework.Edit(w.t, w.kube, rotated, func(k *gatewayv1alpha1.ApiKey) {
		meta.AddAnnotations(k, map[string]string{gatewayv1alpha1.AnnotationRotateToken: "once"})
	})
	w.workingValue(rotated.Name, first)
	return []resource.Managed{rotated, own, team}
}

// keyRotationsToRecord returns ApiKeys with spec.rotation: in an overlap, after one, and suspended.
func (w *world) keyRotationsToRecord() []resource.Managed {
	w.t.Helper()
	add := func(name string, overlap time.Duration) *gatewayv1alpha1.ApiKey {
		k := w.rotatingKey(name, gatewayv1alpha1.RestApiKind, "with-keys")
		k.Spec.Rotation.Overlap, k.Spec.Rotation.Every = &metav1.Duration{Duration: overlap}, &metav1.Duration{Duration: 720 * time.Hour}
		w.createReady(k)
		first := w.workingValue(name, "")
		w.rotateKey(k, "once")
		w.workingValue(name, first)
		return k
	}
	overlapping, overlapped, suspended := add("overlapping-key", time.Hour), add("overlap-ended-key", time.Second), add("suspended-key", time.Second)
	framework.Eventually(w.t, patience, "status records the overlap of "+overlapping.Name, func() error {
		err := w.get(overlapping)
		if at := overlapping.Status.AtProvider; err == nil && (at.Retiring == nil || at.HandledRotation != "once") {
			return errNotYet
		}
		return err
	})
	w.keyRotated(overlapped, "once")
	// After a rotation, the value has to return under another name than the ApiKey's.
	w.keyRotated(suspended, "once")
	framework.Edit(w.t, w.kube, suspended, func(k *gatewayv1alpha1.ApiKey) { k.Spec.Suspended = true })
	return []resource.Managed{overlapping, overlapped, suspended}
}

// agentToRecord returns an Agent that has a credential for its backend, and a key for that Agent.
func (w *world) agentToRecord() []resource.Managed {
	w.t.Helper()
	agent := &gatewayv1alpha1.Agent{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(w.parse(planner)[0].Object, agent); err != nil {
		w.t.Fatal(err)
	}
	agent.Spec.ForProvider.Upstream = backendWith(vendorSecret)
	key := w.apiKey("key-of-agent", gatewayv1alpha1.APIKeyParent{Kind: gatewayv1alpha1.AgentKind, IDRef: &gatewayv1alpha1.Reference{Name: agent.Name}})
	w.createReady(agent, key)
	return []resource.Managed{agent, key}
}

// graphQLAPIsToRecord returns a GraphQLApi with a key, and an undeployed GraphQLApi with the same context.
func (w *world) graphQLAPIsToRecord() []resource.Managed {
	w.t.Helper()
	api := &gatewayv1alpha1.GraphQLApi{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(w.parse(countries)[0].Object, api); err != nil {
		w.t.Fatal(err)
	}
	former := api.DeepCopy()
	former.Name, former.Spec.ForProvider.DisplayName = "former-countries", "Former countries"
	former.Spec.ForProvider.DeploymentState = new(gatewayv1alpha1.DeploymentStateUndeployed)
	key := w.apiKey("key-of-graphql", gatewayv1alpha1.APIKeyParent{Kind: gatewayv1alpha1.GraphQLApiKind, IDRef: &gatewayv1alpha1.Reference{Name: api.Name}})
	w.createReady(api, former, key)
	return []resource.Managed{api, former, key}
}

// keyValues returns the values that Secrets have of the gateway's keys, by the keys' names.
func (w *world) keyValues() map[string]string {
	w.t.Helper()
	secrets, values := &corev1.SecretList{}, map[string]string{}
	if err := w.kube.List(w.t.Context(), secrets, client.InNamespace(w.ns)); err != nil {
		w.t.Fatal(err)
	}
	for _, s := range secrets.Items {
		for _, entry := range []string{"apiKey", "previousApiKey"} {
			if key, ok := w.gw.APIKeyWithValue(string(s.Data[entry])); ok {
				values[key.Name] = string(s.Data[entry])
			}
		}
	}
	return values
}

func (w *world) certificatesToRecord() []resource.Managed {
	w.t.Helper()
	ref := &gatewayv1alpha1.CertificateKeyReference{Name: "ca"}
	framework.Create(w.t, w.kube, w.secret("ca", map[string]string{"ca.crt": certtest.CA("a")}),
		&corev1.ConfigMap{ObjectMeta: w.named("ca"), Data: map[string]string{"ca.crt": certtest.CA("b") + certtest.CA("c")}})
	w.gw.AddCertificate("by-hand", certtest.CA("d"))
	imported := w.certificate("imported-ca", gatewayv1alpha1.CertificateParameters{Certificate: new(certtest.CA("d"))})
	meta.SetExternalName(imported, "by-hand")
	all := []resource.Managed{
		imported,
		w.certificate("from-secret", gatewayv1alpha1.CertificateParameters{CertificateSecretRef: ref}),
		w.certificate("from-config-map", gatewayv1alpha1.CertificateParameters{CertificateConfigMapRef: ref}),
	}
	w.createReady(all...)
	return append(all, w.bundleToRecord("backends", gatewayv1alpha1.CertificateUsageUpstream))
}

// bundleToRecord returns a Certificate with two CAs, whose source has lost a third CA.
func (w *world) bundleToRecord(name string, usage gatewayv1alpha1.CertificateUsage) *gatewayv1alpha1.Certificate {
	w.t.Helper()
	remaining := certtest.CA(name+"-1") + certtest.CA(name+"-2")
	c := w.certificate(name, gatewayv1alpha1.CertificateParameters{Usage: usage, Certificate: new(remaining + certtest.CA(name+"-3"))})
	w.createReady(c)
	framework.Edit(w.t, w.kube, c, func(c *gatewayv1alpha1.Certificate) { c.Spec.ForProvider.Certificate = &remaining })
	framework.Eventually(w.t, patience, "the removed CA has left the gateway", func() error {
		if err := w.get(c); err != nil {
			return err
		}
		at := c.Status.AtProvider
		stored := slices.DeleteFunc(w.gw.Certificates(), func(e emulator.Certificate) bool { return !strings.HasPrefix(e.Name, name+"-") })
		if len(at.Authorities) != 2 || len(at.RemovedAuthorities) != 1 || len(stored) != len(at.AllEntries()) {
			return fmt.Errorf("the gateway has %d entries, and status is %+v", len(stored), at)
		}
		return nil
	})
	return c
}

// clientCABundleToRecord returns a Certificate that has an entry at the gateway for each of its client CAs,
// and an API that accepts them.
func (w *world) clientCABundleToRecord() []resource.Managed {
	w.t.Helper()
	bundle, api := w.bundleToRecord("partners", gatewayv1alpha1.CertificateUsageDownstream), w.api("for-partners")
	api.Spec.ForProvider.Policies = []gatewayv1alpha1.Policy{{Name: "mtls-auth", Params: &runtime.RawExtension{Raw: []byte(`{"accept":[{"ca":"partners"}]}`)}}}
	w.createReady(api)
	return []resource.Managed{bundle, api}
}

// mutualTLSToRecord returns a client CA, an identity, and an API that names both and has a fault policy.
func (w *world) mutualTLSToRecord() []resource.Managed {
	w.t.Helper()
	leaf := certtest.Issued("gateways", recordedIdentity, time.Date(2100, time.January, 1, 0, 0, 0, 0, time.UTC))
	secret := w.secret("identity", map[string]string{corev1.TLSCertKey: leaf, corev1.TLSPrivateKeyKey: certtest.Key(recordedIdentity)})
	secret.Type = corev1.SecretTypeTLS
	framework.Create(w.t, w.kube, secret)
	api := w.api("mutual-tls")
	p := &api.Spec.ForProvider
	p.Policies = []gatewayv1alpha1.Policy{{Name: "mtls-auth", Params: &runtime.RawExtension{Raw: []byte(`{"accept":[{"ca":"callers"}]}`)}}}
	p.FaultPolicies = []gatewayv1alpha1.Policy{{Name: "log-message"}}
	p.Upstream.Main = gatewayv1alpha1.Upstream{Ref: new("ledger")}
	p.UpstreamDefinitions = []gatewayv1alpha1.UpstreamDefinition{{
		Name: "ledger", Upstreams: []gatewayv1alpha1.UpstreamTarget{{URL: "https://ledger.example.org"}}, TLS: &gatewayv1alpha1.UpstreamTLS{Identity: "identity"},
	}}
	all := []resource.Managed{
		w.certificate("callers", gatewayv1alpha1.CertificateParameters{Usage: gatewayv1alpha1.CertificateUsageDownstream, Certificate: new(certtest.CA("callers"))}),
		w.certificate("identity", gatewayv1alpha1.CertificateParameters{
			Usage: gatewayv1alpha1.CertificateUsageIdentity, TLSSecretRef: &gatewayv1alpha1.TLSSecretReference{Name: secret.Name},
		}),
		api,
	}
	w.createReady(all...)
	return all
}

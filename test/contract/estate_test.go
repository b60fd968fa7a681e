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
	_ "embed"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
	"github.com/crossplane-contrib/provider-apiplatform/test/kinds"
)

// estate has every kind of managed resource, linked by references. No resource's name is part of
// another word, so replacing the name renames the resource and its references.
// test/commits deploys it too.
//
//go:embed testdata/estate.yaml
var estate string

// The credentials that the estate's owner has chosen.
const estateToken, estateKey = "token-of-the-partner", "key-of-the-bot-0123456789-0123456789-0123456789"

const estateAgentKey = "key-of-the-traveller-0123456789-0123456789"

func estateValues(ca string) map[string]string {
	return map[string]string{
		"token": estateToken, "apiKey": estateKey, "backend": "backend-key", "tools": "tools-key", "vendor": "vendor-key", "ca": ca,
		"agentKey": estateAgentKey, "planner": "planner-key",
	}
}

// parse returns manifests in the world's namespace, with its provider config.
func (w *world) parse(manifests string) []*unstructured.Unstructured {
	w.t.Helper()
	all, err := yamlfile.Parse([]byte(completed(manifests)))
	if err != nil {
		w.t.Fatal(err)
	}
	for _, o := range all {
		o.SetNamespace(w.ns)
	}
	return all
}

// sync applies manifests as a GitOps tool does.
func (w *world) sync(all ...*unstructured.Unstructured) {
	w.t.Helper()
	for _, o := range all {
		if err := w.kube.Apply(w.t.Context(), client.ApplyConfigurationFromUnstructured(o.DeepCopy()), client.FieldOwner("git"), client.ForceOwnership); err != nil {
			w.t.Fatalf("cannot apply %s %s: %v", o.GetKind(), o.GetName(), err)
		}
	}
}

// typed returns the managed resource that a manifest names, without reading it.
func (w *world) typed(o *unstructured.Unstructured) resource.Managed {
	w.t.Helper()
	empty, err := w.kube.Scheme().New(o.GroupVersionKind())
	mg, ok := empty.(resource.Managed)
	if !ok {
		w.t.Fatalf("%s is no managed resource: %v", o.GetKind(), err)
	}
	mg.SetNamespace(w.ns)
	mg.SetName(o.GetName())
	return mg
}

// available waits until the resources are Ready and Synced. Unlike ready, it allows an overlap.
func (w *world) available(all ...*unstructured.Unstructured) {
	w.t.Helper()
	for _, o := range all {
		framework.Eventually(w.t, patience, o.GetKind()+" "+o.GetName()+" is ready", func() error {
			mg := w.typed(o)
			if err := w.get(mg); err != nil {
				return err
			}
			if synced := mg.GetCondition(xpv2.TypeSynced); synced.Status != "True" || synced.ObservedGeneration != mg.GetGeneration() || mg.GetCondition(xpv2.TypeReady).Status != "True" {
				return fmt.Errorf("conditions: %s", conditionsOf(mg))
			}
			return nil
		})
	}
}

// newEstate deploys the estate, and returns its manifests and its CA.
func (w *world) newEstate() (all []*unstructured.Unstructured, ca string) {
	w.t.Helper()
	all, ca = w.parse(estate), certtest.CA("estate")
	w.gw.SetVersion(emulator.Version2026100) // No older gateway has every kind.
	w.allowCertificates()
	framework.Create(w.t, w.kube, w.secret("values", estateValues(ca)))
	w.sync(all...)
	w.available(all...)
	return all, ca
}

// A caller calls the router with a credential.
type caller struct {
	kind emulator.Kind
	// handle begins the handle of the artifact to call.
	handle string
	// secret and key locate a generated credential. Without them, the credential is value.
	secret, key, value string
	// backend is a credential that the artifact's backend must get.
	backend string
}

func estateCallers() []caller {
	return []caller{
		{kind: emulator.RestAPIs, handle: "the-api", secret: "shop", key: "token", backend: "backend-key"},
		{kind: emulator.RestAPIs, handle: "the-api", value: estateToken, backend: "backend-key"},
		{kind: emulator.MCPProxies, handle: "the-mcp", backend: "tools-key"},
		{kind: emulator.LLMProviders, handle: "the-vendor", value: estateKey, backend: "vendor-key"},
		{kind: emulator.Agents, handle: "the-agent", value: estateAgentKey, backend: "planner-key"},
		{kind: emulator.GraphQLAPIs, handle: "the-graph"},
		{kind: emulator.LLMProxies, handle: "the-proxy", secret: "team", key: "apiKey", backend: "vendor-key"},
	}
}

// current returns the caller with the credential that its Secret has now.
func (w *world) current(c caller) caller {
	if s := w.secret(c.secret, nil); c.secret != "" {
		_ = w.get(s) // Without a Secret there is no credential, and the call fails.
		c.value = string(s.Data[c.key])
	}
	return c
}

// call returns an error unless the call reaches the backend with the backend's credential.
func (c caller) call(gw *emulator.Server) error {
	all := gw.Artifacts(c.kind)
	i := slices.IndexFunc(all, func(a emulator.Artifact) bool { return strings.HasPrefix(a.Handle, c.handle) })
	if i < 0 {
		return fmt.Errorf("the gateway has no %s", c.handle)
	}
	if a := gw.CallWith(c.kind, all[i].Handle, c.value); a.Status != http.StatusOK || !strings.Contains(fmt.Sprint(a.UpstreamHeader), c.backend) {
		return fmt.Errorf("a call to %s with the credential from %q gets %+v", c.handle, c.secret, a)
	}
	return nil
}

// allCallsPass waits until each caller gets through with its current credential, and returns them.
func (w *world) allCallsPass(callers []caller) []caller {
	w.t.Helper()
	passing := make([]caller, len(callers))
	for i, c := range callers {
		framework.Eventually(w.t, patience, "a call passes", func() error {
			passing[i] = w.current(c)
			return passing[i].call(w.gw)
		})
	}
	return passing
}

// census counts the gateway's objects of each kind.
func (w *world) census() map[string]int {
	n := map[string]int{
		"plans": len(w.gw.Plans()), "subscriptions": len(w.gw.Subscriptions()), "secrets": len(w.gw.Secrets()),
		"templates": len(w.gw.Templates()), "certificates": len(w.gw.Certificates()), "APIs": len(w.gw.APIs()), "agents": len(w.gw.Artifacts(emulator.Agents)),
		"GraphQL APIs": len(w.gw.Artifacts(emulator.GraphQLAPIs)),
	}
	for _, kind := range aiCollections {
		n[string(kind)] = len(w.gw.Artifacts(kind))
	}
	keys := w.gw.APIKeys()
	for _, k := range keys {
		// A key that was handed over keeps its record in a holder (Y3). The two count as one.
		holds := func(o emulator.APIKey) bool {
			return o.Parent == k.Parent && gateway.APIKey{Name: o.Name, CreatedAt: o.CreatedAt}.NewHolder("").Name == k.Name
		}
		if !slices.ContainsFunc(keys, holds) {
			n["keys"]++
		}
	}
	return n
}

func (w *world) censusIs(want map[string]int) {
	w.t.Helper()
	framework.Eventually(w.t, patience, fmt.Sprint("the gateway has ", want), func() error {
		if got := w.census(); fmt.Sprint(got) != fmt.Sprint(want) {
			return fmt.Errorf("it has %v", got)
		}
		return nil
	})
}

func TestEstateHasEveryKind(t *testing.T) {
	for _, plural := range kinds.Managed() {
		if singular := strings.TrimSuffix(strings.Replace(plural, "ies", "y", 1), "s"); !strings.Contains(strings.ToLower(estate), "\nkind: "+singular+"\n") {
			t.Errorf("the estate has no %s, so their renaming and rebuilding is not tested", plural)
		}
	}
}

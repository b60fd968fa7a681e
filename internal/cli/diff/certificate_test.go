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

package diff

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// contract: X7, X8
func TestNewIdentity(t *testing.T) {
	gw, key := startGateway(t, emulator.Options{}), certtest.Key("gateway")
	resources := resourceYAML("Certificate", "gateway", "", "forProvider: {usage: identity, tlsSecretRef: {name: tls}}") +
		resourceYAML("RestApi", "billing", "", `forProvider: {displayName: Billing, version: v1.0, context: /billing, upstream: {main: {ref: b}},
  upstreamDefinitions: [{name: b, upstreams: [{url: "https://backend.test"}], tls: {identity: gateway}}], operations: [{method: GET, path: /}]}`)
	want := func(source string, parts ...string) {
		t.Helper()
		r := clitest.Run[Command](t, clitest.Options{Stdin: resources + "\n---\n" + source}, "-f", "-", "--endpoint", gw.URL())
		for _, part := range parts {
			if out := r.Stdout + r.Stderr; !strings.Contains(out, part) || strings.Contains(out, strings.Split(key, "\n")[1]) {
				t.Errorf("want %q and no key, got %+v", part, r)
			}
		}
	}
	secret := fmt.Sprintf("{apiVersion: v1, kind: Secret, metadata: {name: tls}, stringData: {tls.crt: %q, tls.key: %q}}", certtest.CA("gateway"), key)
	want(secret, "Certificate default/gateway: refused", "needs gateway 2026.10.0")

	gw.SetVersion(emulator.Version2026100)
	want(secret, "Certificate default/gateway: create", "RestApi default/billing: create")
	want("{apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: issued}, spec: {secretName: tls}}",
		"Certificate default/gateway: cannot be compared", "comes from Certificate issued", "RestApi default/billing: cannot be compared")
}

// contract: X10, X11
func TestRolloverIsPredicted(t *testing.T) {
	w := newWorld(t, emulator.InPlace)
	w.Gateway.SetVersion(emulator.Version2026100)
	old, renewed := certtest.CA("partners"), certtest.CA("partners#2")
	manifests := func(source string) string {
		return resourceYAML("Certificate", "partners", "", "forProvider: {usage: downstream, certificateSecretRef: {name: ca}}") +
			resourceYAML("RestApi", "billing", "", apiSpec("billing", ", policies: [{name: mtls-auth, params: {accept: [{ca: partners}]}}]")) +
			fmt.Sprintf("\n---\n{apiVersion: v1, kind: Secret, metadata: {name: ca}, stringData: {ca.crt: %q}}", source)
	}
	for _, step := range []struct {
		source           string
		certificate, api Action
		locksOut         bool
	}{
		{old, Create, Create, false},
		{old + renewed, Update, Update, false},
		{renewed + old, Unchanged, Unchanged, false},
		{renewed, Update, Update, true},
		{certtest.Until("partners#2", time.Now().AddDate(1, 0, 0)), Replace, Update, false},
		{old, Replace, Update, true},
	} {
		got := w.predict(manifests(step.source))
		c, api := got["Certificate/partners"], got["RestApi/billing"]
		if c.Action != step.certificate || api.Action != step.api || strings.Contains(strings.Join(c.Notes, ""), "the source has lost") != step.locksOut {
			t.Fatalf("want %s and %s, and a lock-out: %t; got %+v", step.certificate, step.api, step.locksOut, got)
		}
		w.apply(manifests(step.source))
		w.settle()
		w.settle() // The former entry waits for the router.
	}

	// Only trust-manager knows what an edited Bundle makes of the Secret.
	bundle := "{apiVersion: trust.cert-manager.io/v1alpha1, kind: Bundle, metadata: {name: ca}, spec: {sources: [], target: {secret: {key: ca.crt}}}}"
	run := clitest.Run[Command](t, clitest.Options{Cluster: w.Kube, Stdin: bundle}, "-f", "-", "--endpoint", w.Gateway.URL())
	if !strings.Contains(run.Stdout, "Certificate default/partners: cannot be compared") || !strings.Contains(run.Stdout, "removes a CA") {
		t.Errorf("got %+v", run)
	}
}

// contract: M7
func TestMisspeltCAIsPredicted(t *testing.T) {
	w := newWorld(t, emulator.InPlace)
	w.Gateway.SetVersion(emulator.Version2026100)
	manifests := func(ca string) string {
		return resourceYAML("Certificate", "partners", "", fmt.Sprintf("forProvider: {usage: downstream, certificate: %q}", certtest.CA("partners"))) +
			resourceYAML("RestApi", "billing", "", apiSpec("billing", ", policies: [{name: mtls-auth, params: {accept: [{ca: "+ca+"}]}}]"))
	}
	w.apply(manifests("partners"))
	w.settle()
	run := clitest.Run[Command](t, clitest.Options{Cluster: w.Kube, Stdin: manifests("partnres")}, "-f", "-", "--endpoint", w.Gateway.URL())
	if !strings.Contains(run.Stdout, "RestApi default/billing: refused") || !strings.Contains(run.Stdout, "all callers will be refused") {
		t.Errorf("got %+v", run)
	}
}

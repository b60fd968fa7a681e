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

package export

import (
	"net/http"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// contract: X7, X8
func TestMutualTLS(t *testing.T) {
	gw := filled(t)
	gw.SetVersion(emulator.Version2026100)
	gw.AddCertificate("Backend_CA", certtest.CA("backend"))
	gw.AddCertificate("unused", certtest.CA("unused"))
	gw.AddClientCA("Partner_CA", certtest.CA("partner"))
	gw.AddIdentity("Our_Identity", certtest.CA("gateway"), certtest.Key("gateway"))
	clitest.Fill(t, gw.Do, `- {path: /rest-apis, body: {kind: RestApi, metadata: {name: billing}, spec: {displayName: Billing, version: v1.0, context: /billing, upstream: {main: {ref: b}},
   upstreamDefinitions: [{name: b, upstreams: [{url: "https://backend.test"}], tls: {identity: Our_Identity, trustedCAs: [Backend_CA]}}],
   operations: [{method: GET, path: /, policies: [{name: mtls-auth, version: v1, params: {accept: [{ca: Partner_CA}]}}]}]}}}`)
	gw.Do(http.MethodPost, "/certificates", map[string]any{
		"name": "edge", "certificate": certtest.CA("edge"), "usage": "downstream", "role": "relay", "match": map[string]any{"dnsSANs": []string{"lb.test"}},
	})
	contains(t, run(t, gw, clitest.Options{}, 0).Stdout, "role: relay", "- lb.test")
	for _, args := range [][]string{{"--manage"}, {"--manage", "--api", "billing"}} {
		r := run(t, gw, clitest.Options{}, 0, args...)
		contains(t, r.Stdout, "usage: downstream", "usage: identity", "identity: our-identity", "- backend-ca", "ca: partner-ca")
		contains(t, r.Stdout+r.Stderr, "spec.forProvider.tlsSecretRef", `manage Certificate "our-identity`)
		if strings.Contains(r.Stdout+r.Stderr, "PRIVATE KEY") || strings.Contains(r.Stdout, "name: unused") != (len(args) == 1) {
			t.Errorf("%v: got %+v", args, r)
		}
	}
}

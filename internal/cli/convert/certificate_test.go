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

package convert

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// contract: X7, X8
func TestMutualTLS(t *testing.T) {
	body := func(name, more string) string {
		return fmt.Sprintf("name: %s\ncertificate: %q\n%s\n---\n", name, certtest.CA(name), more)
	}
	key, secrets := certtest.Key("Our_Identity"), filepath.Join(t.TempDir(), "secrets.yaml")
	identity := fmt.Sprintf("usage: identity\nprivateKey: %q", key)
	r := run(t, body("Our_Identity", identity)+body("Partner_CA", "usage: downstream\nrole: client")+body("edge", "usage: downstream\nrole: relay")+
		`{kind: RestApi, metadata: {name: billing}, spec: {displayName: Billing, version: v1.0, context: /billing, upstream: {main: {ref: b}},
   upstreamDefinitions: [{name: b, upstreams: [{url: "https://backend.test"}], tls: {identity: Our_Identity, trustedCAs: [Backend_CA]}}],
   operations: [{method: GET, path: /, policies: [{name: mtls-auth, version: v1, params: {accept: [{ca: Partner_CA}]}}]}]}}`, "--new", "--secrets-file", secrets)
	for _, part := range []string{"usage: downstream", "tlsSecretRef:", "identity: our-identity", "- backend-ca", "ca: partner-ca", `"Backend_CA", which is not in the input`, "role is relay"} {
		if r.Code != 0 || !strings.Contains(r.Stdout+r.Stderr, part) {
			t.Fatalf("want %q, got %+v", part, r)
		}
	}
	line, written := strings.Split(key, "\n")[1], read(t, secrets)
	if strings.Count(r.Stdout, "Observe") != 1 || strings.Contains(r.Stdout+r.Stderr, line) || !strings.Contains(written, line) || !strings.Contains(written, "kubernetes.io/tls") {
		t.Errorf("got %+v and\n%s", r, written)
	}
	if r = run(t, body("other", identity), "--new"); r.Code == 0 || !strings.Contains(r.Stderr, "not the private key") || strings.Contains(r.Stdout+r.Stderr, line) {
		t.Errorf("got %+v", r)
	}
}

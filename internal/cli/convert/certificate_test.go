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

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// contract: X7, X8
func TestMutualTLS(t *testing.T) {
	body := func(name, more string) string {
		return fmt.Sprintf("name: %s\ncertificate: %q\n%s\n---\n", name, certtest.CA(name), more)
	}
	key, secrets := certtest.Key("Our_Identity"), filepath.Join(t.TempDir(), "secrets.yaml")
	identity := fmt.Sprintf("usage: identity\nprivateKey: %q", key)
	r := run(t, body("Our_Identity", identity)+body("Partner_CA", "usage: downstream\nrole: client")+body("edge", "usage: downstream\nrole: relay\nmatch: {dnsSANs: [lb.test]}")+
		`{kind: RestApi, metadata: {name: billing}, spec: {displayName: Billing, version: v1.0, context: /billing, upstream: {main: {ref: b}},
   upstreamDefinitions: [{name: b, upstreams: [{url: "https://backend.test"}], tls: {identity: Our_Identity, trustedCAs: [Backend_CA]}}],
   operations: [{method: GET, path: /, policies: [{name: mtls-auth, version: v1, params: {accept: [{ca: Partner_CA}]}}]}]}}`, "--new", "--secrets-file", secrets)
	for _, part := range []string{"usage: downstream", "tlsSecretRef:", "identity: our-identity", "- backend-ca", "ca: partner-ca", `"Backend_CA", which is not in the input`, "role: relay", "- lb.test"} {
		if r.Code != 0 || !strings.Contains(r.Stdout+r.Stderr, part) {
			t.Fatalf("want %q, got %+v", part, r)
		}
	}
	line, written := strings.Split(key, "\n")[1], read(t, secrets)
	if strings.Contains(r.Stdout, "Observe") || strings.Contains(r.Stdout+r.Stderr, line) || !strings.Contains(written, line) || !strings.Contains(written, "kubernetes.io/tls") {
		t.Errorf("got %+v and\n%s", r, written)
	}
	if r = run(t, body("other", identity), "--new"); r.Code == 0 || !strings.Contains(r.Stderr, "not the private key") || strings.Contains(r.Stdout+r.Stderr, line) {
		t.Errorf("got %+v", r)
	}
}

// contract: F2
func TestCertificateName(t *testing.T) {
	const (
		spec     = "{displayName: Shop CA, usage: upstream, certificate: {valueFrom: {name: ca, key: ca.crt}}}"
		by0101   = "status: {id: ID}\n"
		seen0112 = "status: {id: ID, uploadedSHA256: 'sha256:00'}\n"
	)
	for name, tc := range map[string]struct {
		status string
		// atGateway has the gateway's certificates. ID stands for the first. Without any, no gateway is asked.
		atGateway     []string
		want, warning string
	}{
		"Operator0112":       {status: seen0112, atGateway: []string{"ca", "Shop CA"}, want: "ca"},
		"Operator0101":       {status: by0101, atGateway: []string{"Shop CA", "ca"}, want: "Shop CA"},
		"UpgradedOperator":   {status: seen0112, atGateway: []string{"Shop CA", "ca"}, want: "Shop CA"},
		"FromGit":            {atGateway: []string{"ca"}, want: "ca"},
		"FromGitTwoNames":    {atGateway: []string{"ca", "Shop CA"}, want: "Shop CA", warning: "may be the gateway's certificate"},
		"Deleted":            {status: "status: {id: gone}\n", atGateway: []string{"other"}, want: "Shop CA", warning: "is not at the gateway"},
		"AlreadyTakenOver":   {status: "status: {id: gone}\n", atGateway: []string{translate.BundleName("Shop CA", "c/shop/ca", "upstream", nil)}, want: "Shop CA"},
		"NoGatewayFrom0101":  {status: by0101, want: "Shop CA"},
		"NoGatewayAfter0112": {status: seen0112, want: "ca", warning: "to look the name up"},
		"NoGatewayFromGit":   {want: "Shop CA", warning: "to look the name up"},
	} {
		t.Run(name, func(t *testing.T) {
			args, status := []string{"--manage"}, tc.status
			if tc.atGateway != nil {
				gw := startGateway(t)
				for _, name := range tc.atGateway {
					gw.AddCertificate(name, certtest.CA("shop"))
				}
				args, status = append(args, "--endpoint", gw.URL()), strings.ReplaceAll(status, "ID", gw.Certificates()[len(tc.atGateway)-1].ID)
			}
			r := run(t, source("Certificate", "ca", spec)+status, args...)
			got := resources(t, r.Stdout)["Certificate/ca"].Text("metadata", "annotations", "crossplane.io/external-name")
			if got != tc.want || !strings.Contains(r.Stderr, tc.warning) || strings.Contains(r.Stdout, "Observe") != (tc.warning != "") {
				t.Errorf("want the name %q and the warning %q, got %+v", tc.want, tc.warning, r)
			}
		})
	}
}

// contract: F2, X8
func TestOperatorsIdentity(t *testing.T) {
	identity := func(keyFrom string) string {
		return source("Certificate", "client", "{displayName: Our client, usage: identity, role: default, certificate: {valueFrom: {name: tls, key: tls.crt}}, privateKey: {valueFrom: "+keyFrom+"}}")
	}
	api := source("RestApi", "billing", `{displayName: Billing, version: v1.0, context: /billing, upstream: {main: {ref: b}}, operations: [{method: GET, path: /}],
  upstreamDefinitions: [{name: b, upstreams: [{url: "https://backend.test"}], tls: {identity: client}}]}`)
	r := run(t, identity("{name: tls, key: tls.key}")+api, "--manage")
	c := resources(t, r.Stdout)["Certificate/client"]
	if r.Code != 0 || strings.Contains(r.Stderr, "Warning") || c.Text("spec", "forProvider", "tlsSecretRef", "name") != "tls" ||
		c.Text("spec", "forProvider", "role") != "default" || c.Text("metadata", "annotations", "crossplane.io/external-name") != "client" {
		t.Errorf("got %+v", r)
	}
	r = run(t, identity("{name: tls, key: tls.key}")+strings.Replace(api, "{name: billing}", "{name: billing, namespace: team}", 1), "-n", "shop")
	if !strings.Contains(r.Stderr, `"team/billing" names the certificate "client" of the namespace shop`) {
		t.Errorf("got %+v", r)
	}
	for _, keyFrom := range []string{"{name: other, key: tls.key}", "{name: tls, key: key.pem}"} {
		if r = run(t, identity(keyFrom)); r.Code == 0 || !strings.Contains(r.Stderr, "tls.key and tls.crt of one Secret") {
			t.Errorf("%s: got %+v", keyFrom, r)
		}
	}
}

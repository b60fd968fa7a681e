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

package emulator

import (
	"crypto/sha256"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

func issuedBy(ca, name string) string { return certtest.Issued(ca, name, notAfter) }

func behindMTLS(params string) string {
	return "context: /a, " + oneRoute + ", policies: [{name: mtls-auth, version: v1, params: {" + params + "}}]"
}

func toTLSBackend(settings string) string {
	return `context: /a, operations: [{method: GET, path: /}], upstream: {main: {ref: b}},
		upstreamDefinitions: [{name: b, upstreams: [{url: "https://backend:8443"}], tls: {` + settings + `}}]`
}

func certificatePath(g *Gateway, name string) string {
	return "/certificates/" + pool(g.Certificates()).named(name)[0].ID
}

func TestCallersCertificate(t *testing.T) {
	shop := issuedBy("partners", "shop")
	block, _ := pem.Decode([]byte(shop))
	pinned := fmt.Sprintf(`accept: [{ca: partners, thumbprints: ["sha256:%X"]}]`, sha256.Sum256(block.Bytes))
	for name, tc := range map[string]struct {
		params, certificate string
		want                int
	}{
		"AnyClientCA":     {"", shop, 200},
		"NoCertificate":   {"", "", 401},
		"OwnStatus":       {"onFailureStatusCode: 403", "", 403},
		"Expired":         {"", certtest.Issued("partners", "shop", notBefore), 401},
		"CAAsCaller":      {"", certtest.CA("partners"), 401},
		"CAOfBackends":    {"", issuedBy("backends", "shop"), 401},
		"CAOfARelay":      {"", issuedBy("relays", "shop"), 401},
		"AnotherClientCA": {"accept: [{ca: staff}]", shop, 401},
		"SecondAccept":    {"accept: [{ca: staff}, {ca: partners}]", shop, 200},
		"Name":            {"accept: [{ca: partners, match: {dnsSANs: [till, shop]}}]", shop, 200},
		"AnotherName":     {"accept: [{ca: partners, match: {dnsSANs: [till]}}]", shop, 401},
		"OneListOfTwo":    {`accept: [{ca: partners, match: {dnsSANs: [shop], uriSANs: ["urn:shop"]}}]`, shop, 401},
		"Pinned":          {pinned, shop, 200},
		"NotPinned":       {pinned, issuedBy("partners", "till"), 401},
	} {
		t.Run(name, func(t *testing.T) {
			g := New(Options{Version: Version2026100})
			g.AddClientCA("partners", certtest.CA("partners"))
			g.AddClientCA("staff", certtest.CA("staff"))
			g.AddCertificate("backends", certtest.CA("backends"))
			g.Do(http.MethodPost, "/certificates", upload{Name: "relays", Usage: usageDownstream, Role: roleRelay, Certificate: certtest.CA("relays")})
			apply(t, g, RestAPIs, "a", behindMTLS(tc.params))
			if got := g.CallWith(RestAPIs, "a", "", WithCertificate(tc.certificate)).Status; got != tc.want {
				t.Errorf("want %d, got %d", tc.want, got)
			}
		})
	}
}

func TestChainOfAClientCA(t *testing.T) {
	root, issuing, sibling := certtest.CA("root"), certtest.Intermediate("root", "issuing", notAfter), certtest.Intermediate("root", "sibling", notAfter)
	for name, tc := range map[string]struct {
		entry  string
		stored bool
	}{
		"Chain":       {issuing + root, true},
		"RootFirst":   {root + issuing, true},
		"Repeated":    {root + root, false},
		"RepeatedEnd": {issuing + issuing + root, false},
		"Renewed":     {root + certtest.Until("root", notAfter), false},
		"Siblings":    {issuing + sibling + root, false},
		"Unrelated":   {root + certtest.CA("other"), false},
	} {
		t.Run(name, func(t *testing.T) {
			g := New(Options{Version: Version2026100})
			if stored := g.AddClientCA("partners", tc.entry); stored != tc.stored {
				t.Fatalf("stored is %t", stored)
			}
			if !tc.stored {
				return
			}
			apply(t, g, RestAPIs, "a", behindMTLS(""))
			if got := g.CallWith(RestAPIs, "a", "", WithCertificate(issuedBy("sibling", "shop")+sibling)).Status; got != http.StatusOK {
				t.Errorf("the caller of a sibling CA gets %d", got)
			}
		})
	}
}

func TestListenerAsksByServerName(t *testing.T) {
	g := New(Options{Version: Version2026100})
	g.AddClientCA("partners", certtest.CA("partners"))
	apply(t, g, RestAPIs, "public", "context: /public, "+oneRoute)
	want := func(serverName string, status int, asksAll bool) {
		t.Helper()
		got := g.Call(Call{Host: "a.example.org", Path: "/a/", ServerName: serverName, Certificate: issuedBy("partners", "shop")})
		if asked := g.CallWith(RestAPIs, "public", "").AskedForCertificate; got.Status != status || asked != asksAll {
			t.Errorf("with the server name %q: %+v; another API's caller is asked: %t", serverName, got, asked)
		}
	}
	apply(t, g, RestAPIs, "a", behindMTLS(""))
	want("", http.StatusOK, true)

	send(t, g, http.MethodPut, RestAPIs, "a", behindMTLS("")+", vhosts: {main: a.example.org}")
	want("A.example.org", http.StatusOK, false)
	want("b.example.org", http.StatusUnauthorized, false)
	want("", http.StatusUnauthorized, false)
}

func backendOf(ca, host, clientCAs string) Backend {
	return Backend{Certificate: issuedBy(ca, host), PrivateKey: certtest.Key(host), ClientCAs: clientCAs}
}

func TestBackendsHandshake(t *testing.T) {
	const untrusted, refused = "does not trust the backend", "refuses the router's identity"
	named, fallback := issuedBy("gateways", "named"), issuedBy("defaults", "fallback")
	server := certtest.IssuedFor("gateways", "server", notAfter, x509.ExtKeyUsageServerAuth)
	for name, tc := range map[string]struct {
		settings          string
		backend           Backend
		failure, identity string
	}{
		"GatewayWideTrust":  {backend: backendOf("backends", "backend", "")},
		"PublicCA":          {},
		"PublicCAReplaced":  {settings: "trustedCAs: [backends]", failure: untrusted},
		"TrustReplaced":     {settings: "trustedCAs: [others]", backend: backendOf("backends", "backend", ""), failure: untrusted},
		"CAOfCallers":       {backend: backendOf("partners", "backend", ""), failure: untrusted},
		"AnotherHost":       {backend: backendOf("backends", "other", ""), failure: untrusted},
		"HostNotVerified":   {settings: "verifyHostName: false", backend: backendOf("backends", "other", "")},
		"NamedIdentity":     {settings: "identity: named, trustedCAs: [backends]", backend: backendOf("backends", "backend", certtest.CA("gateways")), identity: named},
		"DefaultIdentity":   {backend: backendOf("backends", "backend", certtest.CA("defaults")), identity: fallback},
		"NotForClients":     {settings: "identity: server", backend: backendOf("backends", "backend", certtest.CA("gateways")), failure: refused, identity: server},
		"IdentityOfOtherCA": {settings: "identity: named", backend: backendOf("backends", "backend", certtest.CA("defaults")), failure: refused, identity: named},
	} {
		t.Run(name, func(t *testing.T) {
			g := New(Options{Version: Version2026100})
			g.AddCertificate("backends", certtest.CA("backends"))
			g.AddCertificate("others", certtest.CA("others"))
			g.AddClientCA("partners", certtest.CA("partners"))
			g.AddIdentity("server", server, certtest.Key("server"))
			g.AddIdentity("named", named, certtest.Key("named"))
			g.Do(http.MethodPost, "/certificates", upload{Name: "fallback", Usage: usageIdentity, Role: roleDefault, Certificate: fallback, PrivateKey: certtest.Key("fallback")})
			g.SetBackend("backend:8443", tc.backend)
			apply(t, g, RestAPIs, "a", toTLSBackend(tc.settings))
			a := g.CallWith(RestAPIs, "a", "")
			if (a.Status == http.StatusOK) != (tc.failure == "") || !strings.Contains(a.TLSError, tc.failure) || a.Identity != tc.identity {
				t.Errorf("want the failure %q and the identity %q, got %+v", tc.failure, tc.identity, a)
			}
		})
	}
}

func TestRenewedIdentityIsPresented(t *testing.T) {
	g, renewed := New(Options{Version: Version2026100}), issuedBy("gateways", "new")
	g.AddIdentity("id", issuedBy("gateways", "old"), certtest.Key("old"))
	apply(t, g, RestAPIs, "a", toTLSBackend("identity: id"))
	g.Do(http.MethodPut, certificatePath(g, "id"), upload{Certificate: renewed, PrivateKey: certtest.Key("new")})
	if a := g.CallWith(RestAPIs, "a", ""); a.Identity != renewed || g.Presents("id") != renewed || g.Trusts(renewed) || g.TrustsClients(renewed) {
		t.Errorf("want the new certificate presented, and not trusted; got %+v", a)
	}
}

// The gateway's 409 does not cover the router's delay after an update, and outlasts a deleted API.
func TestDeletingACADuringTheRoutersDelay(t *testing.T) {
	now := notBefore
	g := New(Options{Version: Version2026100, RouterPoll: time.Second, Now: func() time.Time { return now }})
	poll := func() { now = now.Add(time.Second) }
	call := func() int { return g.CallWith(RestAPIs, "a", "", WithCertificate(issuedBy("partners", "shop"))).Status }
	remove := func(name string) int {
		status, _ := g.Do(http.MethodDelete, certificatePath(g, name), nil)
		return status
	}
	want := func(step string, want, got int) {
		t.Helper()
		if got != want {
			t.Fatalf("%s: want %d, got %d", step, want, got)
		}
	}
	g.AddClientCA("old", certtest.CA("partners"))
	g.AddClientCA("new", certtest.CA("partners"))
	apply(t, g, RestAPIs, "a", behindMTLS("accept: [{ca: old}]"))
	want("delete a CA that only the database's API names", 409, remove("old"))
	poll()
	want("call", 200, call())

	send(t, g, http.MethodPut, RestAPIs, "a", behindMTLS("accept: [{ca: new}]"))
	want("delete the CA that the API named before", 200, remove("old"))
	want("call before the poll", 401, call())
	poll()
	want("call after the poll", 200, call())

	g.DeleteAPI("a")
	want("delete the CA of a deleted API before the poll", 409, remove("new"))
	poll()
	want("delete that CA after the poll", 200, remove("new"))
}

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

package conformance

import (
	"context"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// shortLived returns a self-signed certificate and its key. A gateway refuses an expired client CA or
// identity, and the key follows from the subject, so the subject is random and the life is an hour.
func shortLived() (certificate, key string) {
	subject := token()
	return certtest.Until(subject, time.Now().Add(time.Hour)), certtest.Key(subject)
}

func expired(subject string) string {
	return certtest.Until(subject, time.Date(2001, time.February, 3, 4, 5, 6, 0, time.UTC))
}

// upload returns a valid body for a usage, with further fields.
func (g *gatewayUnderTest) upload(usage string, fields obj) obj {
	certificate, key := shortLived()
	body := obj{"name": g.name(), "usage": usage, "certificate": certificate}
	switch usage {
	case "identity":
		body["privateKey"] = key
	case "upstream":
		body["certificate"] = expired("one")
	}
	maps.Copy(body, fields)
	return body
}

// certificate uploads a certificate, which is deleted after the test, and returns its name and path.
func (g *gatewayUnderTest) certificate(t *testing.T, usage string, fields obj) (name, path string) {
	t.Helper()
	created := g.create(t, certificatesPath, g.upload(usage, fields))
	path = certificatesPath + "/" + created["id"].(string)
	t.Cleanup(func() { g.deleteOnceFree(t, path) })
	return created["name"].(string), path
}

// deleteOnceFree deletes a certificate. A deleted API keeps its certificates until the controller's next poll.
func (g *gatewayUnderTest) deleteOnceFree(t *testing.T, path string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.WithoutCancel(t.Context()), time.Minute)
	defer cancel()
	for tick := time.Tick(100 * time.Millisecond); ; <-tick {
		a, err := g.send(ctx, request{method: http.MethodDelete, url: g.url + g.basePath + path})
		if err != nil {
			t.Errorf("cannot delete %s: %v", path, err)
		}
		if a.status != http.StatusConflict {
			return
		}
	}
}

// listedCertificate returns the certificate with a name from a filtered list, or nil.
func (g *gatewayUnderTest) listedCertificate(t *testing.T, query, name string) obj {
	t.Helper()
	all := objects(g.get(t, certificatesPath+query)["certificates"])
	if i := slices.Index(values(all, "name"), name); i >= 0 {
		return all[i]
	}
	return nil
}

func objects(list any) (all []obj) {
	items, _ := list.([]any)
	for _, item := range items {
		all = append(all, item.(obj))
	}
	return all
}

func usageChecks() []check {
	return []check{
		{fact: "the client finds out whether certificates have a usage", run: func(t *testing.T, g *gatewayUnderTest) {
			_, path := g.certificate(t, "upstream", nil)
			want := g.do(t, request{method: http.MethodPut, url: path, body: obj{}}).status == http.StatusBadRequest
			g.deleteOnceFree(t, path)
			got, err := g.typed(t, g.admin).SupportsMutualTLS(t.Context())
			succeeded(t, err)
			wantEqual(t, "SupportsMutualTLS", want, got)
		}},
		{fact: "an older gateway drops usage, role and privateKey, and trusts the certificate for backends", noUsages: true, run: func(t *testing.T, g *gatewayUnderTest) {
			for usage, role := range map[string]string{"downstream": "client", "identity": "default"} {
				name, _ := g.certificate(t, usage, obj{"role": role, "certificate": expired(usage)})
				wantEqual(t, "fields", []string{"count", "id", "issuer", "name", "notAfter", "status", "subject"}, slices.Sorted(maps.Keys(g.listedCertificate(t, "", name))))
				if g.emulator != nil && !g.emulator.Trusts(expired(usage)) {
					t.Errorf("want the %s certificate trusted for backends", usage)
				}
			}
		}},
		{fact: "an older gateway ignores the filter usage, even with a bad value", noUsages: true, run: func(t *testing.T, g *gatewayUnderTest) {
			name, _ := g.certificate(t, "upstream", nil)
			for _, query := range []string{"?usage=bad", "?usage=identity"} {
				wantEqual[any](t, query, name, g.listedCertificate(t, query, name)["name"])
			}
		}},
		{fact: "a list is filtered by usage, and shows the fields of each usage but no PEM", usages: true, run: func(t *testing.T, g *gatewayUnderTest) {
			hasFieldError(t, g.want(t, http.StatusBadRequest, http.MethodGet, certificatesPath+"?usage=bad", nil), "usage")
			match := obj{"dnsSANs": []any{"lb.example.com"}}
			for _, c := range []struct{ sent, want obj }{
				{obj{"usage": nil}, obj{"usage": "upstream"}},
				{nil, obj{"usage": "downstream", "role": "client", "referencedByApis": 0.0}},
				{obj{"role": "relay", "match": match}, obj{"usage": "downstream", "role": "relay", "match": match, "referencedByApis": 0.0}},
				{nil, obj{"usage": "identity", "keyAlgorithm": "Ed25519", "chainLength": 1.0, "referencedByApis": 0.0}},
			} {
				name, _ := g.certificate(t, c.want["usage"].(string), c.sent)
				for _, usage := range []string{"upstream", "downstream", "identity"} {
					wantEqual(t, "listed under "+usage, usage == c.want["usage"], g.listedCertificate(t, "?usage="+usage, name) != nil)
				}
				got := g.listedCertificate(t, "", name)
				for _, varying := range []string{"id", "name", "subject", "issuer", "notAfter", "warnings"} {
					delete(got, varying)
				}
				maps.Copy(c.want, obj{"count": 1.0, "isLeaf": false, "status": "success"})
				wantEqual(t, "listed", c.want, got)
			}
		}},
		{fact: "an invalid upload is 400, and names the field", usages: true, run: func(t *testing.T, g *gatewayUnderTest) {
			one, key := shortLived()
			two, _ := shortLived()
			for _, c := range []struct {
				usage, field string
				sent         obj
			}{
				{"upstream", "name", obj{"name": g.name() + " / ü"}},
				{"upstream", "novel", obj{"novel": true}},
				{"upstream", "certificate", obj{"certificate": "text"}},
				{"upstream", "certificate", obj{"certificate": expired("one") + key}},
				{"upstream", "privateKey", obj{"privateKey": key}},
				{"upstream", "role", obj{"role": "client"}},
				{"sideways", "usage", nil},
				{"downstream", "role", obj{"role": "default"}},
				{"downstream", "match", obj{"match": obj{"dnsSANs": []any{"a"}}}},
				{"downstream", "match", obj{"role": "relay", "match": obj{}}},
				{"downstream", "match.uriSANs", obj{"role": "relay", "match": obj{"uriSANs": []any{}}}},
				{"downstream", "certificate", obj{"certificate": one + two}},
				{"downstream", "certificate", obj{"certificate": expired("one")}},
				{"identity", "privateKey", obj{"privateKey": nil}},
				{"identity", "privateKey", obj{"privateKey": key}},
				{"identity", "certificate", obj{"certificate": expired("one"), "privateKey": certtest.Key("one")}},
			} {
				a := g.do(t, request{method: http.MethodPost, url: certificatesPath, body: g.upload(c.usage, c.sent)})
				if id, ok := a.body["id"].(string); ok {
					g.tidy(t, certificatesPath+"/"+id)
				}
				wantEqual(t, "status", http.StatusBadRequest, a.status)
				hasFieldError(t, a, c.field)
			}
		}},
		{fact: "a client CA is described by the bottom of its chain, and a leaf gets a warning", usages: true, run: func(t *testing.T, g *gatewayUnderTest) {
			root, leaf, end := token(), token(), time.Now().Add(time.Hour)
			created := g.create(t, certificatesPath, g.upload("downstream", obj{"certificate": certtest.Until(root, end) + certtest.Issued(root, leaf, end)}))
			wantEqual[any](t, "subject", "CN="+leaf, created["subject"])
			wantEqual(t, "warnings", []string{"CLIENT_CA_IS_LEAF", "CERT_EXPIRES_SOON"}, values(objects(created["warnings"]), "code"))
		}},
		{fact: "a name that any usage has taken is 409", usages: true, run: func(t *testing.T, g *gatewayUnderTest) {
			name, _ := g.certificate(t, "upstream", nil)
			g.refused(t, http.StatusConflict, "already exists", http.MethodPost, certificatesPath, g.upload("identity", obj{"name": name}))
		}},
		{fact: "a second default identity is 409, and a PUT keeps the role", usages: true, run: func(t *testing.T, g *gatewayUnderTest) {
			for path := range g.inventory(t) {
				if g.emulator == nil && !strings.HasPrefix(path, templatesPath) {
					t.Skip("needs an empty gateway, or other people's backends would get this identity")
				}
			}
			name, path := g.certificate(t, "identity", obj{"role": "default"})
			g.refused(t, http.StatusConflict, "role: default", http.MethodPost, certificatesPath, g.upload("identity", obj{"name": name, "role": "default"}))
			wantEqual(t, "role", "default", g.want(t, http.StatusOK, http.MethodPut, path, g.upload("identity", nil)).body["role"])
		}},
		{fact: "the client uploads one CA as two relays, and reads each match", usages: true, run: func(t *testing.T, g *gatewayUnderTest) {
			c := g.typed(t, g.admin)
			certificate, _ := shortLived()
			for _, match := range []*gateway.CertificateMatch{nil, {DNSSANs: []string{"b.example.com", "a.example.com"}, URISANs: []string{"urn:lb"}}} {
				created, err := c.CreateCertificate(t.Context(), gateway.CertificateWrite{
					Name: g.name(), PEM: certificate, Usage: gateway.UsageDownstream, Role: gateway.RoleRelay, Match: match,
				})
				succeeded(t, err)
				g.tidy(t, certificatesPath+"/"+created.ID)
				all, err := c.ListCertificates(t.Context())
				succeeded(t, err)
				listed := all[slices.IndexFunc(all, func(l gateway.Certificate) bool { return l.ID == created.ID })]
				wantEqual(t, "role", gateway.RoleRelay, listed.Role)
				wantEqual(t, "match", match, listed.Match)
			}
		}},
		{fact: "a PUT renews an identity under its ID and name, and no other usage", usages: true, run: func(t *testing.T, g *gatewayUnderTest) {
			name, path := g.certificate(t, "identity", nil)
			before := g.listedCertificate(t, "", name)
			certificate, key := shortLived()
			renewal := obj{"certificate": certificate, "privateKey": key}
			hasFieldError(t, g.want(t, http.StatusBadRequest, http.MethodPut, path, obj{"certificate": certificate}), "privateKey")
			g.want(t, http.StatusOK, http.MethodPut, path, renewal)
			if after := g.listedCertificate(t, "", name); after["id"] != before["id"] || after["subject"] == before["subject"] {
				t.Errorf("want the same ID and a new subject: before %v, after %v", before, after)
			}
			g.want(t, http.StatusMethodNotAllowed, http.MethodGet, path, nil)
			g.want(t, http.StatusNotFound, http.MethodPut, certificatesPath+"/"+g.name(), renewal)
			for _, usage := range []string{"upstream", "downstream"} {
				_, path := g.certificate(t, usage, nil)
				hasFieldError(t, g.want(t, http.StatusBadRequest, http.MethodPut, path, renewal), "usage")
			}
		}},
	}
}

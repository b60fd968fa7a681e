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
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

const certificatesPath = "/certificates"

// certificates returns the listed certificates. An empty list is null on gateways without usages.
func (g *gatewayUnderTest) certificates(t *testing.T) []obj {
	t.Helper()
	body := g.get(t, certificatesPath)
	items, _ := body["certificates"].([]any)
	if body["totalCount"] != float64(len(items)) || len(items) == 0 && (body["certificates"] != nil) != g.hasUsages {
		t.Errorf("GET %s: %v", certificatesPath, body)
	}
	out := []obj{}
	for _, i := range items {
		out = append(out, i.(obj))
	}
	return out
}

func certificateChecks() []check {
	// Anyone can derive the key of a test certificate, so a gateway is only given expired ones.
	expiry := time.Date(2001, time.February, 3, 4, 5, 6, 0, time.UTC)
	one, two := certtest.Until("one", expiry), certtest.Until("two", expiry.AddDate(0, 1, 0))
	return []check{
		{fact: "a bundle is described by its first certificate, even if expired, and its PEM is never returned", noUsages: true, run: func(t *testing.T, g *gatewayUnderTest) {
			name := g.name()
			created := g.create(t, certificatesPath, obj{"name": name, "certificate": certtest.Key("one") + one + two})
			delete(created, "message")
			wantEqual(t, "created", obj{
				"id": created["id"], "name": name, "subject": "CN=one", "issuer": "CN=one", "notAfter": "2001-02-03 04:05:06", "count": 2.0, "status": "success",
			}, created)
			listed := g.certificates(t)[0]
			// Some databases return the time in the gateway's zone.
			listed["notAfter"] = created["notAfter"]
			wantEqual(t, "listed first", created, listed)
		}},
		{fact: "a taken name is 500, and the same bundle may have two names", noUsages: true, run: func(t *testing.T, g *gatewayUnderTest) {
			name := g.name()
			g.create(t, certificatesPath, obj{"name": name, "certificate": one})
			g.refused(t, http.StatusInternalServerError, "Failed to save certificate", http.MethodPost, certificatesPath, obj{"name": name, "certificate": two})
			g.create(t, certificatesPath, obj{"name": name + " / ü", "certificate": one})
		}},
		{fact: "a bundle needs a name and valid certificates", noUsages: true, run: func(t *testing.T, g *gatewayUnderTest) {
			key := certtest.Key("one")
			g.want(t, http.StatusBadRequest, http.MethodPost, certificatesPath, obj{"certificate": one})
			g.refused(t, http.StatusBadRequest, "no valid certificates", http.MethodPost, certificatesPath, obj{"name": g.name(), "certificate": key})
			g.refused(t, http.StatusBadRequest, "Invalid certificate", http.MethodPost, certificatesPath,
				obj{"name": g.name(), "certificate": one + strings.ReplaceAll(key, "PRIVATE KEY", "CERTIFICATE")})
		}},
		{fact: "a bundle can be neither read singly nor updated", since120: true, noUsages: true, run: func(t *testing.T, g *gatewayUnderTest) {
			path := certificatesPath + "/" + g.create(t, certificatesPath, obj{"name": g.name(), "certificate": one})["id"].(string)
			g.want(t, http.StatusMethodNotAllowed, http.MethodGet, path, nil)
			g.want(t, http.StatusMethodNotAllowed, http.MethodPut, path, obj{})
		}},
		{fact: "a developer may only list", since120: true, run: func(t *testing.T, g *gatewayUnderTest) {
			as, ok := g.others["developer"]
			if !ok {
				t.Skip("needs a developer")
			}
			c := g.typed(t, as)
			if _, err := c.ListCertificates(t.Context()); err != nil {
				t.Error(err)
			}
			_, err := c.CreateCertificate(t.Context(), gateway.CertificateWrite{Name: g.name(), PEM: one})
			for _, err := range []error{err, c.DeleteCertificate(t.Context(), g.name()), c.ReloadCertificates(t.Context())} {
				failed(t, err, gateway.ReasonForbidden, "")
			}
		}},
		{fact: "the client uploads, lists, reloads and deletes by ID", run: func(t *testing.T, g *gatewayUnderTest) {
			c, name := g.typed(t, g.admin), g.name()
			created, err := c.CreateCertificate(t.Context(), gateway.CertificateWrite{Name: name, PEM: one})
			if err != nil {
				t.Fatal(err)
			}
			g.tidy(t, certificatesPath+"/"+created.ID)
			want := gateway.Certificate{ID: created.ID, Name: name, Subject: "CN=one", Issuer: "CN=one", NotAfter: expiry, Count: 1}
			if g.hasUsages {
				want.Usage = gateway.UsageUpstream
			}
			wantEqual(t, "created", want, *created)
			isListed := func() bool {
				all, err := c.ListCertificates(t.Context())
				if err != nil {
					t.Fatal(err)
				}
				return slices.ContainsFunc(all, func(l gateway.Certificate) bool { return l.ID == created.ID })
			}
			failed(t, c.DeleteCertificate(t.Context(), name), gateway.ReasonNotFound, "")
			if err := c.ReloadCertificates(t.Context()); err != nil || !isListed() {
				t.Errorf("after a reload: error %v, or not listed", err)
			}
			if err := c.DeleteCertificate(t.Context(), created.ID); err != nil || isListed() {
				t.Errorf("after the delete: error %v, or still listed", err)
			}
		}},
	}
}

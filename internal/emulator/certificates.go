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
	"crypto/x509"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"time"
)

// A Certificate is a stored bundle.
type Certificate struct {
	ID       string `json:"id"`
	Name     string `json:"name"`
	Subject  string `json:"subject,omitempty"`
	Issuer   string `json:"issuer,omitempty"`
	NotAfter string `json:"notAfter"`
	Count    int    `json:"count"`
	Message  string `json:"message,omitempty"`
	Status   string `json:"status"`

	// Usage, Role and Match are stored since gateway 2026.10.0. A bundle from an older gateway has
	// the usage upstream.
	Usage string `json:"-"`
	Role  string `json:"-"`
	Match *SANs  `json:"-"`

	// PEM is stored as it was sent, and never returned.
	PEM string `json:"-"`
	// key is the private key of an identity.
	key string
}

// A trustStore has the stored bundles, newest first, and the bundles that the router trusts. The
// two differ after a failed reload.
type trustStore struct {
	stored, loaded pool
	reloadFails    bool
}

// reload answers 500 with the message if it fails, and reports whether it succeeded.
func (s *trustStore) reload(w http.ResponseWriter, failure string) bool {
	if s.reloadFails {
		fail(w, http.StatusInternalServerError, failure)
		return false
	}
	s.loaded = slices.Clone(s.stored)
	return true
}

// describeBundle does not look at the dates.
func describeBundle(usage, text string) (Certificate, error) {
	chain, err := parseCertificates(text)
	if err != nil {
		return Certificate{}, err
	}
	shown := shownOf(usage, chain)
	return Certificate{
		Subject: shown.Subject.String(), Issuer: shown.Issuer.String(), NotAfter: shown.NotAfter.Format(time.DateTime),
		Count: len(chain), Status: "success", Usage: usage, PEM: text,
	}, nil
}

// shownOf returns the certificate by which responses describe a bundle.
func shownOf(usage string, chain []*x509.Certificate) *x509.Certificate {
	if usage == usageDownstream {
		return bottomOf(chain)
	}
	return chain[0]
}

func (g *Gateway) listCertificates(w http.ResponseWriter, _ *http.Request) {
	if g.failedOnDatabase(w, "Failed to list certificates") {
		return
	}
	// An empty list is null.
	var all []Certificate
	size := 0
	for _, c := range g.store.trust.stored {
		all, size = append(all, c), size+len(c.PEM)
	}
	writeJSON(w, http.StatusOK, map[string]any{"status": "success", "certificates": all, "totalCount": len(all), "totalBytes": size})
}

func (g *Gateway) createCertificate(w http.ResponseWriter, r *http.Request) {
	var body struct {
		Name        string `json:"name"`
		Certificate string `json:"certificate"`
	}
	if err := json.NewDecoder(r.Body).Decode(&body); err != nil {
		fail(w, http.StatusBadRequest, "Invalid request body: "+err.Error())
		return
	}
	s := &g.store.trust
	switch c, err := describeBundle(usageUpstream, body.Certificate); {
	case body.Name == "" || body.Certificate == "":
		fail(w, http.StatusBadRequest, "name and certificate are required fields")
	case err != nil:
		fail(w, http.StatusBadRequest, "Invalid certificate: "+err.Error())
	case g.databaseDown.Load() || slices.ContainsFunc(s.stored, func(other Certificate) bool { return other.Name == body.Name }):
		fail(w, http.StatusInternalServerError, "Failed to save certificate")
	default:
		c.ID, c.Name = g.store.newID(), body.Name
		s.stored = slices.Insert(s.stored, 0, c)
		committed(w)
		if s.reload(w, "Certificate saved but failed to reload") {
			c.Message = "Certificate uploaded and SDS updated successfully"
			writeJSON(w, http.StatusCreated, c)
		}
	}
}

func (g *Gateway) deleteCertificate(w http.ResponseWriter, r *http.Request) {
	s, id := &g.store.trust, r.PathValue("id")
	switch i := slices.IndexFunc(s.stored, func(c Certificate) bool { return c.ID == id }); {
	case g.databaseDown.Load():
		fail(w, http.StatusNotFound, "Certificate not found or failed to delete: failed to delete certificate")
	case i < 0:
		fail(w, http.StatusNotFound, "Certificate not found or failed to delete: configuration not found")
	default:
		s.stored = slices.Delete(s.stored, i, i+1)
		committed(w)
		if s.reload(w, "Certificate deleted but failed to reload") {
			writeJSON(w, http.StatusOK, message{Status: "success", Message: "Certificate deleted and SDS updated successfully", ID: id})
		}
	}
}

func (g *Gateway) reloadCertificates(w http.ResponseWriter, _ *http.Request) {
	if g.store.trust.reload(w, "Failed to reload certificates") {
		writeJSON(w, http.StatusOK, message{Status: "success", Message: "Certificates reloaded and SDS updated successfully"})
	}
}

// Certificates returns the stored bundles, newest first.
func (g *Gateway) Certificates() []Certificate {
	g.store.lock()
	defer g.store.mu.Unlock()
	return slices.Clone(g.store.trust.stored)
}

// Trusts reports whether the router's trust for backends contains the PEM text.
func (g *Gateway) Trusts(text string) bool {
	g.store.lock()
	defer g.store.mu.Unlock()
	return strings.Contains(g.store.trust.loaded.ofUsage(usageUpstream).bundle(), text)
}

// AddCertificate uploads a bundle by hand. It reports false if the gateway refuses the bundle.
func (g *Gateway) AddCertificate(name, text string) bool {
	status, _ := g.Do(http.MethodPost, "/certificates", map[string]string{"name": name, "certificate": text})
	return status == http.StatusCreated
}

// SetReloadFails makes every reload of the trust store fail, or work again. Meanwhile an upload or
// a delete changes the database, answers 500, and does not change what the router trusts.
func (g *Gateway) SetReloadFails(fails bool) {
	g.store.lock()
	defer g.store.mu.Unlock()
	g.store.trust.reloadFails = fails
}

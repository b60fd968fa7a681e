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
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"
)

// This file has the certificate routes of gateway 2026.10.0, where each bundle has a usage. As on
// older gateways, a write reaches the router without waiting for a poll.

const (
	usageUpstream   = "upstream"
	usageDownstream = "downstream"
	usageIdentity   = "identity"

	roleClient  = "client"
	roleRelay   = "relay"
	roleDefault = "default"

	expiresSoon = 30 * 24 * time.Hour
)

// rolesOf has the usages, each with the roles that a request may give it.
var rolesOf = map[string][]string{
	usageUpstream:   {""},
	usageDownstream: {"", roleClient, roleRelay},
	usageIdentity:   {"", roleDefault},
}

var unknownUsage = fieldError{"usage", "usage must be upstream, downstream or identity"}

// A pool is a list of bundles.
type pool []Certificate

func (p pool) where(keep func(Certificate) bool) pool {
	return slices.DeleteFunc(slices.Clone(p), func(c Certificate) bool { return !keep(c) })
}

func (p pool) ofUsage(usage string) pool {
	return p.where(func(c Certificate) bool { return c.Usage == usage })
}

func (p pool) ofRole(role string) pool {
	return p.where(func(c Certificate) bool { return c.Role == role })
}

func (p pool) named(names ...string) pool {
	return p.where(func(c Certificate) bool { return slices.Contains(names, c.Name) })
}

func (p pool) indexOf(id string) int {
	return slices.IndexFunc(p, func(c Certificate) bool { return c.ID == id })
}

// bundle returns all certificates as one PEM text.
func (p pool) bundle() string {
	texts := make([]string, len(p))
	for i, c := range p {
		texts[i] = c.PEM
	}
	return strings.Join(texts, "\n")
}

// A poolEntry is a bundle as it appears in responses.
type poolEntry struct {
	Certificate

	Usage            string    `json:"usage"`
	Role             string    `json:"role,omitempty"`
	Match            *SANs     `json:"match,omitempty"`
	IsLeaf           bool      `json:"isLeaf"`
	KeyAlgorithm     string    `json:"keyAlgorithm,omitempty"`
	ChainLength      int       `json:"chainLength,omitempty"`
	Warnings         []warning `json:"warnings,omitempty"`
	ReferencedByAPIs *int      `json:"referencedByApis,omitempty"`
}

// entry describes a stored bundle, for a list or for the response to a write.
func (c Certificate) entry(now time.Time, written bool) poolEntry {
	// The bundle was parsed before it was stored.
	chain, _ := parseCertificates(c.PEM)
	shown := shownOf(c.Usage, chain)
	e := poolEntry{Certificate: c, Usage: c.Usage, Role: c.Role, Match: c.Match, IsLeaf: !shown.IsCA}
	if c.Usage == usageIdentity {
		e.KeyAlgorithm, e.ChainLength = shown.PublicKeyAlgorithm.String(), c.Count
	}
	if written {
		e.Warnings = uploadWarnings(c.Usage, shown, now)
	}
	if shown.NotAfter.Before(now.Add(expiresSoon)) && (!written || c.Usage != usageUpstream) {
		e.Warnings = append(e.Warnings, warning{"CERT_EXPIRES_SOON", "notAfter", "the certificate is valid until " + c.NotAfter})
	}
	return e
}

func (g *Gateway) listPool(w http.ResponseWriter, r *http.Request) {
	s, usage := g.store, r.URL.Query().Get("usage")
	if repeated(w, r.URL.Query(), "usage") {
		return
	}
	if usage != "" && rolesOf[usage] == nil {
		failFields(w, http.StatusBadRequest, "invalid usage filter", unknownUsage)
		return
	}
	if g.failedOnDatabase(w, "Failed to list certificates") {
		return
	}
	all, size, users := []poolEntry{}, 0, s.certificateUsers()
	for _, c := range s.trust.stored {
		if differs(usage, c.Usage) {
			continue
		}
		e := c.entry(s.now(), false)
		if c.Usage != usageUpstream {
			e.ReferencedByAPIs = ptr(len(referencesTo(c.Name, users)))
		}
		all, size = append(all, e), size+len(c.PEM)
	}
	writeJSON(w, http.StatusOK, map[string]any{"status": "success", "certificates": all, "totalCount": len(all), "totalBytes": size})
}

func (g *Gateway) addToPool(w http.ResponseWriter, r *http.Request) {
	c, ok := g.readUpload(w, r, nil)
	if !ok || g.failedOnDatabase(w, "Failed to save certificate") {
		return
	}
	s := &g.store.trust
	switch defaults := s.stored.ofRole(roleDefault); {
	case c.Role == roleDefault && len(defaults) > 0:
		fail(w, http.StatusConflict, fmt.Sprintf("gateway identity %s already has role: default", defaults[0].Name))
	case len(s.stored.named(c.Name)) > 0:
		fail(w, http.StatusConflict, fmt.Sprintf("a certificate named %s already exists", c.Name))
	default:
		c.ID = g.store.newID()
		s.stored = slices.Insert(s.stored, 0, c)
		committed(w)
		if s.reload(w, "Certificate saved but failed to reload") {
			c.Message = "Certificate uploaded and SDS updated successfully"
			writeJSON(w, http.StatusCreated, c.entry(g.store.now(), true))
		}
	}
}

func (g *Gateway) updateIdentity(w http.ResponseWriter, r *http.Request) {
	if g.failedOnDatabase(w, "the certificate could not be read") {
		return
	}
	s := &g.store.trust
	i := s.stored.indexOf(r.PathValue("id"))
	if i < 0 {
		fail(w, http.StatusNotFound, "certificate not found")
		return
	}
	if s.stored[i].Usage != usageIdentity {
		failFields(w, http.StatusBadRequest, invalidUpload, fieldError{"usage", "only an identity can be updated"})
		return
	}
	c, ok := g.readUpload(w, r, &s.stored[i])
	if !ok {
		return
	}
	s.stored[i] = c
	committed(w)
	if s.reload(w, "certificate updated but failed to update SDS") {
		c.Message = "Certificate updated and SDS updated successfully"
		writeJSON(w, http.StatusOK, c.entry(g.store.now(), true))
	}
}

func (g *Gateway) deleteFromPool(w http.ResponseWriter, r *http.Request) {
	if g.failedOnDatabase(w, "the certificate could not be read") {
		return
	}
	stored := g.store.trust.stored
	if i := stored.indexOf(r.PathValue("id")); i >= 0 {
		if why, references := g.store.keeps(stored[i]); len(references) > 0 {
			failFields(w, http.StatusConflict, why, references...)
			return
		}
	}
	g.deleteCertificate(w, r)
}

// TrustsClients reports whether one of the router's CAs for callers contains the PEM text.
func (g *Gateway) TrustsClients(text string) bool {
	g.store.lock()
	defer g.store.mu.Unlock()
	return strings.Contains(g.store.trust.loaded.ofUsage(usageDownstream).bundle(), text)
}

// Presents returns the chain that the router has for an identity, as PEM, or "".
func (g *Gateway) Presents(name string) string {
	g.store.lock()
	defer g.store.mu.Unlock()
	return g.store.trust.loaded.ofUsage(usageIdentity).named(name).bundle()
}

// AddClientCA uploads a CA of callers by hand. It reports false if the gateway refuses the CA.
func (g *Gateway) AddClientCA(name, text string) bool {
	status, _ := g.Do(http.MethodPost, "/certificates", upload{Name: name, Usage: usageDownstream, Certificate: text})
	return status == http.StatusCreated
}

// AddIdentity uploads an identity by hand. It reports false if the gateway refuses the identity.
func (g *Gateway) AddIdentity(name, text, key string) bool {
	status, _ := g.Do(http.MethodPost, "/certificates", upload{Name: name, Usage: usageIdentity, Certificate: text, PrivateKey: key})
	return status == http.StatusCreated
}

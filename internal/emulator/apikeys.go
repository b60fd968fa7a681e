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
	"cmp"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"
)

// An APIKey is a snapshot of an API key.
type APIKey struct {
	// Parent is the path of the key's parent, such as /rest-apis/books.
	Parent        string
	Name          string
	ExternalRefID string
	Issuer        string
	CreatedBy     string
	CreatedAt     time.Time
	ExpiresAt     *time.Time
}

type keyRow struct {
	APIKey

	// id is new after every POST, also one over an existing key.
	id       uint64
	parentID string
	// parentExists is false once the parent is deleted, even if another parent gets its handle.
	parentExists func() bool
	hash         tokenHash
	masked       string
	source       string
}

type keyRequest struct {
	Name          string     `json:"name"`
	APIKey        string     `json:"apiKey"`
	ExternalRefID string     `json:"externalRefId"`
	Issuer        string     `json:"issuer"`
	ExpiresAt     *time.Time `json:"expiresAt"`
}

var keyNameRule = regexp.MustCompile(`^[a-z0-9]+([_-][a-z0-9]+)*$`)

// A keyCall is a request about the keys of a parent that exists.
type keyCall struct {
	w    http.ResponseWriter
	r    *http.Request
	kind Kind

	parent       string
	parentID     string
	parentExists func() bool
	user         string
	admin        bool
}

// keyRoutes adds the routes of API keys. Regeneration and expiresIn are not emulated.
func (g *Gateway) keyRoutes(mux *http.ServeMux, v Version) {
	parents := []Kind{RestAPIs}
	for _, k := range v.artifactKinds() {
		if k.hasKeys {
			parents = append(parents, k.collection)
		}
	}
	for _, kind := range parents {
		for _, route := range []struct {
			method, path string
			handler      func(keyCall)
		}{
			{http.MethodGet, "", g.listKeys},
			{http.MethodPost, "", g.postKey},
			{http.MethodPut, "/{name}", g.putKey},
			{http.MethodDelete, "/{name}", g.deleteKey},
		} {
			pattern := route.method + " " + v.basePath() + "/" + string(kind) + "/{id}/api-keys" + route.path
			mux.Handle(pattern, g.guard(v, []Role{RoleAdmin, RoleConsumer}, g.withKeyParent(kind, route.handler)))
		}
	}
}

func (g *Gateway) withKeyParent(kind Kind, next func(keyCall)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		handle := r.PathValue("id")
		id := g.store.parentID(kind, handle)
		user, _, _ := r.BasicAuth()
		c := keyCall{
			w: w, r: r, kind: kind, parent: "/" + string(kind) + "/" + handle, parentID: id,
			parentExists: func() bool { return g.store.parentID(kind, handle) == id },
			user:         cmp.Or(user, "sys_noauth_user"), admin: g.access.refuse(r, []Role{RoleAdmin}) == nil,
		}
		switch {
		case g.databaseDown.Load():
			c.fail("failed to retrieve API configuration")
		case id == "" && kind == Agents:
			fail(w, http.StatusNotFound, "Agent not found")
		case id == "" && kind == LLMProxies:
			fail(w, http.StatusNotFound, fmt.Sprintf("LLM proxy '%s' not found", handle))
		case id == "":
			fail(w, http.StatusNotFound, fmt.Sprintf("configuration not found: API configuration handle '%s' not found", handle))
		default:
			next(c)
		}
	}
}

// fail answers 500. Only the keys of an LLM provider get the reason.
func (c keyCall) fail(reason string) {
	if c.kind == RestAPIs {
		reason = "internal server error"
	}
	if c.kind != RestAPIs && c.kind != LLMProviders {
		reason = "Failed to " + map[string]string{http.MethodGet: "list API keys", http.MethodPost: "create API key", http.MethodPut: "update API key", http.MethodDelete: "revoke API key"}[c.r.Method]
	}
	fail(c.w, http.StatusInternalServerError, reason)
}

// liveKeys returns all keys, newest first, after dropping those of deleted parents.
func (s *store) liveKeys() []*keyRow {
	s.keys = slices.DeleteFunc(s.keys, func(k *keyRow) bool { return !k.parentExists() })
	return s.keys
}

func (s *store) key(parent, name string) *keyRow {
	for _, k := range s.liveKeys() {
		if k.Parent == parent && k.Name == name {
			return k
		}
	}
	return nil
}

func (k *keyRow) document() map[string]any {
	return map[string]any{
		"name": k.Name, "apiId": k.Parent[strings.LastIndex(k.Parent, "/")+1:], "status": "active", "source": k.source,
		"createdAt": k.CreatedAt, "createdBy": k.CreatedBy, "expiresAt": k.ExpiresAt,
	}
}

func (g *Gateway) listKeys(c keyCall) {
	var docs []map[string]any // An empty list is null.
	for _, k := range g.store.liveKeys() {
		if k.Parent != c.parent || !c.admin && k.CreatedBy != c.user {
			continue
		}
		doc := k.document()
		if doc["apiKey"] = k.masked; k.ExternalRefID != "" {
			doc["externalRefId"] = k.ExternalRefID
		}
		docs = append(docs, doc)
	}
	writeJSON(c.w, http.StatusOK, map[string]any{"status": "success", "totalCount": len(docs), "apiKeys": docs})
}

func (c keyCall) bind() (keyRequest, bool) {
	var req keyRequest
	body, err := io.ReadAll(c.r.Body)
	if err = cmp.Or(err, decodeFlat(c.r, body, &req)); err != nil {
		fail(c.w, http.StatusBadRequest, "Invalid request body")
	}
	req.Name, req.APIKey, req.ExternalRefID = strings.TrimSpace(req.Name), strings.TrimSpace(req.APIKey), strings.TrimSpace(req.ExternalRefID)
	return req, err == nil
}

// setValue gives a key the value and expiry of a request, or answers why it cannot.
func (g *Gateway) setValue(c keyCall, k *keyRow, req keyRequest) bool {
	const pastExpiry = "failed to generate API key: API key expiration time must be in the future"
	hash, lengths := hashOf(req.APIKey), g.store.keyLengths
	if lengths == nil && g.store.version.since200() {
		lengths = &[2]int{36, 128}
	}
	expired := req.ExpiresAt != nil && req.ExpiresAt.Before(g.store.now())
	taken := slices.ContainsFunc(g.store.liveKeys(), func(o *keyRow) bool { return o != k && o.hash == hash })
	switch {
	case lengths != nil && (len(req.APIKey) < lengths[0] || len(req.APIKey) > lengths[1]):
		fail(c.w, http.StatusBadRequest, fmt.Sprintf("invalid API key value: it must have %d to %d characters", lengths[0], lengths[1]))
		return false
	case expired && g.store.version.since2026100() && c.kind != Agents:
		fail(c.w, http.StatusBadRequest, pastExpiry)
		return false
	case expired:
		c.fail(pastExpiry)
		return false
	case taken && c.kind == Agents:
		fail(c.w, http.StatusConflict, "An API key with that name already exists for this Agent")
		return false
	case taken:
		fail(c.w, http.StatusConflict, "failed to save API key to database: configuration already exists: API key value already exists")
		return false
	}
	k.hash, k.ExpiresAt, k.masked = hash, req.ExpiresAt, "********"
	if n := len(req.APIKey); n > 5 {
		k.masked = "***" + req.APIKey[n-5:]
	}
	committed(c.w)
	return true
}

// postKey overwrites an existing key, whoever created it.
func (g *Gateway) postKey(c keyCall) {
	req, ok := c.bind()
	if !ok {
		return
	}
	s, quota, used := g.store, cmp.Or(g.options.APIKeyQuota, 10), 0
	for _, k := range s.liveKeys() {
		if k.Parent == c.parent && k.CreatedBy == c.user {
			used++
		}
	}
	req.Name = cmp.Or(req.Name, fmt.Sprintf("key-%d", s.next()))
	switch {
	case used >= quota:
		c.fail(fmt.Sprintf("API key limit exceeded: user has %d active keys, maximum allowed is %d", used, quota))
		return
	case len(req.Name) < 3 || len(req.Name) > 63 || !keyNameRule.MatchString(req.Name):
		c.fail("failed to generate API key: invalid name")
		return
	}
	source := "external"
	if req.APIKey == "" {
		source, req.APIKey = "local", "apip_"+strings.ReplaceAll(randomID()+randomID(), "-", "")
	}
	existing := s.key(c.parent, req.Name)
	k := cmp.Or(existing, &keyRow{APIKey: APIKey{Parent: c.parent, Name: req.Name, CreatedBy: c.user, CreatedAt: s.nextUpdatedAt()}, parentID: c.parentID, parentExists: c.parentExists, source: source})
	if !g.setValue(c, k, req) {
		return
	}
	k.ExternalRefID, k.Issuer = cmp.Or(req.ExternalRefID, k.ExternalRefID), cmp.Or(k.Issuer, strings.TrimSpace(req.Issuer))
	if existing == nil {
		s.keys = slices.Insert(s.keys, 0, k)
	}
	k.id = s.next()
	s.publish(originOf(c.r), event{topic: topicKey, key: k.id})
	doc, text := k.document(), "API key registered successfully"
	if source == "local" {
		doc["apiKey"], text = req.APIKey, "API key generated successfully"
	}
	writeJSON(c.w, http.StatusCreated, map[string]any{"status": "success", "message": text, "apiKey": doc})
}

func (g *Gateway) putKey(c keyCall) {
	req, ok := c.bind()
	switch k := g.store.key(c.parent, c.r.PathValue("name")); {
	case !ok:
	case req.APIKey == "":
		fail(c.w, http.StatusBadRequest, "apiKey is required")
	case k == nil:
		fail(c.w, http.StatusNotFound, fmt.Sprintf("configuration not found: API key '%s' not found", c.r.PathValue("name")))
	case k.source == "local":
		fail(c.w, http.StatusBadRequest, "operation not allowed: updates are only allowed for externally generated API keys")
	case k.CreatedBy != c.user:
		c.fail("not authorized to update API key")
	case g.setValue(c, k, req):
		k.ExternalRefID = ""
		g.store.publish(originOf(c.r), event{topic: topicKey, key: k.id})
		writeJSON(c.w, http.StatusOK, map[string]any{"status": "success", "message": "API key updated successfully", "apiKey": k.document()})
	}
}

// deleteKey also succeeds for a name that no key has.
func (g *Gateway) deleteKey(c keyCall) {
	if k := g.store.key(c.parent, c.r.PathValue("name")); k != nil {
		if !c.admin && k.CreatedBy != c.user {
			c.fail("API key revocation failed")
			return
		}
		g.store.raceWithDeletion(k)
		g.store.keys = slices.DeleteFunc(g.store.keys, func(o *keyRow) bool { return o == k })
		g.store.publish(originOf(c.r), event{topic: topicKey, deleted: true, artifact: k.parentID, key: k.id})
		committed(c.w)
	}
	writeJSON(c.w, http.StatusOK, message{Status: "success", Message: "API key revoked successfully"})
}

// APIKeys returns the keys of all parents, newest first.
func (g *Gateway) APIKeys() []APIKey {
	g.store.lock()
	defer g.store.mu.Unlock()
	out := []APIKey{}
	for _, k := range g.store.liveKeys() {
		out = append(out, k.APIKey)
	}
	return out
}

// APIKeyWithValue returns the key that has a value, expired or not.
func (g *Gateway) APIKeyWithValue(value string) (APIKey, bool) {
	g.store.lock()
	defer g.store.mu.Unlock()
	for _, k := range g.store.liveKeys() {
		if k.hash == hashOf(value) {
			return k.APIKey, true
		}
	}
	return APIKey{}, false
}

// LimitAPIKeyLength makes the gateway refuse values of other lengths from now on, as 2.0.0-alpha does by its settings
// min_key_length and max_key_length. The earlier releases have those settings, and ignore them.
func (g *Gateway) LimitAPIKeyLength(least, most int) {
	g.store.lock()
	defer g.store.mu.Unlock()
	g.store.keyLengths = &[2]int{least, most}
}

// AddAPIKey creates or overwrites a key by hand, under a parent such as /rest-apis/books.
func (g *Gateway) AddAPIKey(parent, name, value string) bool {
	status, _ := g.Do(http.MethodPost, parent+"/api-keys", keyRequest{Name: name, APIKey: value})
	return status == http.StatusCreated
}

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
	"encoding/hex"
	"slices"
	"time"
)

// A router has what the gateway's controller has sent to Envoy and the policy engine.
type router struct {
	// artifacts, deployed or not, by internal ID.
	artifacts map[string]*servedArtifact
	// snapshot counts the changes of artifacts. It decides between twins.
	snapshot int
	// withheld has the routes that a start has got wrong, until the next change of any artifact.
	withheld map[*servedArtifact][]route

	// tokens are those of ACTIVE subscriptions, and tokenOf has them by subscription ID.
	tokens  map[apiToken]bool
	tokenOf map[string]apiToken

	// keys are the API keys, by the parent's internal ID and by name.
	keys map[string]map[string]servedKey
	// keyIDs is the controller's memory, which refuses a second ID under one name.
	keyIDs map[string]map[string]uint64

	// counters are the policy engine's memory, which outlasts an artifact and the controller.
	counters map[quotaKey][]counter
}

type servedArtifact struct {
	seq      uint64
	kind     Kind
	id       string
	handle   string
	name     string
	deployed bool
	routes   []route

	certificates certificateFields
}

type apiToken struct {
	api  string
	hash tokenHash
}

type servedKey struct {
	hash      tokenHash
	issuer    string
	expiresAt *time.Time
}

func newRouter() *router {
	return &router{
		artifacts: map[string]*servedArtifact{},
		tokens:    map[apiToken]bool{}, tokenOf: map[string]apiToken{},
		keys: map[string]map[string]servedKey{}, keyIDs: map[string]map[string]uint64{},
		counters: map[quotaKey][]counter{},
	}
}

// apply does what the gateway's controller does for an event.
func (s *store) apply(e event) {
	switch {
	case e.topic == topicEverything:
		s.loadEverything()
	case e.topic == topicSubscriptions:
		s.loadSubscriptions()
	case e.topic == topicKey && e.deleted:
		s.router.revokeKey(e.artifact, e.key)
	case e.topic == topicKey:
		if i := slices.IndexFunc(s.keys, func(k *keyRow) bool { return k.id == e.key }); i >= 0 {
			s.router.rememberKey(s.keys[i])
		}
	case e.topic == topicArtifact && e.deleted:
		s.router.remove(e.artifact)
		if e.kind == RestAPIs || e.kind == MCPProxies && s.version.since200() {
			s.loadSubscriptions()
		}
	case e.topic == topicArtifact && e.kind == ModelEndpoints:
		s.loadModelEndpoints()
	case e.topic == topicArtifact && e.kind == RestAPIs:
		s.loadAPI(s.apis[e.artifact])
	case e.topic == topicArtifact:
		for _, a := range s.artifacts[e.kind] {
			if a.uuid == e.artifact {
				s.loadArtifact(e.kind, a)
			}
		}
	}
	if e.topic == topicArtifact && (e.kind == RestAPIs || e.kind == MCPProxies) && s.version.since200() {
		s.loadSubscriptions()
	}
}

// loadSubscriptions has the effect of reading all subscriptions, at the cost of the changed ones.
func (s *store) loadSubscriptions() {
	r := s.router
	for id := range s.changedSubs {
		delete(r.tokens, r.tokenOf[id])
		delete(r.tokenOf, id)
	}
	for id := range s.changedSubs {
		if sub := s.subs[id]; sub != nil && sub.status == statusActive {
			token := apiToken{sub.apiUUID, sub.hash}
			r.tokens[token], r.tokenOf[id] = true, token
		}
	}
	s.changedSubs = map[string]bool{}
}

// loadAPI renders a REST API for the router, which keeps what it has if that fails. Unlike the
// other kinds, a REST API brings its keys along, past the controller's memory.
func (s *store) loadAPI(a *apiRow) {
	if a == nil {
		return
	}
	spec, err := rendered(s, a.doc.Spec)
	if err != nil {
		return
	}
	a.built = spec
	if s.version.before120() {
		spec.Policies = lastOfEachName(spec.Policies)
	}
	s.router.serve(&servedArtifact{
		seq: a.seq, kind: RestAPIs, id: a.uuid, handle: a.handle(), name: spec.DisplayName, deployed: a.deployed,
		routes: s.skipMissingPolicies(RestAPIs, apiRoutes(spec)), certificates: apiCertificates(spec),
	})
	for _, k := range s.keys {
		if k.parentID == a.uuid {
			s.router.serveKey(k)
		}
	}
}

// loadArtifact renders an artifact for the router, which keeps what it has if that fails.
func (s *store) loadArtifact(kind Kind, a *artifactRow) {
	spec, err := s.renderArtifact(kind, a.doc.Spec)
	if err != nil {
		return
	}
	built, err := s.build(spec)
	if err != nil {
		return
	}
	a.built = built
	s.router.serve(&servedArtifact{
		seq: a.seq, kind: kind, id: a.uuid, handle: a.doc.Metadata.Name, name: spec.DisplayName, deployed: a.deployed,
		routes: s.skipMissingPolicies(kind, artifactRoutes(kind, built)), certificates: artifactCertificates(kind, spec),
	})
}

func (s *store) loadEverything() {
	snapshot, counters := s.router.snapshot, s.router.counters
	s.router = newRouter()
	s.router.counters = counters
	for _, a := range s.apis {
		s.loadAPI(a)
	}
	for kind, rows := range s.artifacts {
		for _, a := range rows {
			s.loadArtifact(kind, a)
		}
	}
	s.provisionEndpoint()
	s.loadModelEndpoints()
	for _, k := range s.liveKeys() {
		s.router.rememberKey(k)
	}
	for id := range s.subs {
		s.changedSubs[id] = true
	}
	s.loadSubscriptions()
	s.router.snapshot = snapshot + 1
}

func (r *router) serve(a *servedArtifact) {
	r.rebuild()
	r.releaseCounters(r.artifacts[a.id], a)
	r.artifacts[a.id] = a
	r.snapshot++
}

func (r *router) remove(artifact string) {
	r.rebuild()
	delete(r.artifacts, artifact)
	delete(r.keys, artifact)
	delete(r.keyIDs, artifact)
	r.snapshot++
}

// rememberKey serves a key, unless the controller remembers another key under its name. That is
// so after a POST over an existing key, and after a lost DELETE.
func (r *router) rememberKey(k *keyRow) {
	if id, ok := r.keyIDs[k.parentID][k.Name]; ok && id != k.id {
		return
	}
	inner(r.keyIDs, k.parentID)[k.Name] = k.id
	r.serveKey(k)
}

func (r *router) serveKey(k *keyRow) {
	inner(r.keys, k.parentID)[k.Name] = servedKey{hash: k.hash, issuer: k.Issuer, expiresAt: k.ExpiresAt}
}

// revokeKey does nothing for an ID that the controller does not remember.
func (r *router) revokeKey(parent string, id uint64) {
	for name, remembered := range r.keyIDs[parent] {
		if remembered == id {
			delete(r.keyIDs[parent], name)
			delete(r.keys[parent], name)
		}
	}
}

// inner returns the map under a key, and makes it if there is none.
func inner[V any](m map[string]map[string]V, key string) map[string]V {
	if m[key] == nil {
		m[key] = map[string]V{}
	}
	return m[key]
}

// A RouterCredential is a key or an active token that the router has.
type RouterCredential struct {
	// KeyName is empty for a token. Hash is the SHA-256 of the value, in hexadecimal.
	KeyName, Hash string
}

// RouterCredentials returns the keys and tokens of the artifacts with a handle, even those that no list shows.
func (g *Gateway) RouterCredentials(handle string) (all []RouterCredential) {
	g.store.lock()
	defer g.store.mu.Unlock()
	r := g.store.router
	for id, a := range r.artifacts {
		if a.handle != handle {
			continue
		}
		for name, k := range r.keys[id] {
			all = append(all, RouterCredential{KeyName: name, Hash: hex.EncodeToString(k.hash[:])})
		}
		for token := range r.tokens {
			if token.api == id {
				all = append(all, RouterCredential{Hash: hex.EncodeToString(token.hash[:])})
			}
		}
	}
	return all
}

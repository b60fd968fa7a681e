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

package contract

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"k8s.io/apimachinery/pkg/util/uuid"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// A recording is what a gateway has, beside what is stored in a cluster.
type recording struct {
	// Version of the gateway, unless it is the emulator's default.
	Version emulator.Version `json:",omitempty"`

	APIs          []emulator.API
	Plans         []emulator.Plan
	Subscriptions []emulator.Subscription
	Templates     []emulator.Template
	// Documents are the secrets, MCP proxies, LLM providers, LLM proxies, agents and GraphQL APIs.
	Documents    []recordedDocument
	Keys         []recordedKey
	Certificates []recordedCertificate
	// KeyValues are the values of the keys, by their names. They are made up.
	KeyValues map[string]string
	// ReplacedKeys name the keys that a crash has left beside their successors. They must be deleted.
	ReplacedKeys []string `json:",omitempty"`
	// DeletedEarly name the keys that were deleted just before a crash. Each must get a placeholder.
	DeletedEarly []string `json:",omitempty"`
	// Namespace is the only one that the objects fit, since the handles of secrets and the names of
	// certificates have a hash of it. If it is empty, the objects have recordedNamespace, and fit any.
	Namespace string
	// Tokens of subscriptions, by their IDs. They are made up.
	Tokens map[string]string
	// At is the time of the recording, if it has an overlap, a schedule or an expiry.
	At time.Time `json:",omitzero"`
}

// A recordedDocument is an object as GET answers it, with the credentials that GET hides.
type recordedDocument struct {
	Kind                 emulator.Kind
	Handle               string
	Document             map[string]any
	CreatedAt, UpdatedAt time.Time
}

type recordedKey struct {
	Parent, Name, ExternalRefID, Issuer, CreatedBy string
	CreatedAt                                      time.Time
	ExpiresAt                                      *time.Time
}

// isPlaceholder does not use the provider's parser, so that a change of the format fails the test.
func (k recordedKey) isPlaceholder() bool { return strings.HasPrefix(k.ExternalRefID, "crossplane:0:") }

func (k recordedKey) parentHandle() string { return k.Parent[strings.LastIndex(k.Parent, "/")+1:] }

// isHolder reports whether the key only holds the record of another key, as after a rename.
func (k recordedKey) isHolder() bool { return strings.HasPrefix(k.ExternalRefID, "held:") }

func (r recording) placeholders() (names []string) {
	for _, k := range selected(r.Keys, recordedKey.isPlaceholder) {
		names = append(names, k.Name)
	}
	return names
}

type recordedCertificate struct {
	ID, Name, PEM string
	// Usage is empty for a CA of backends.
	Usage string `json:",omitempty"`
}

// recordedIdentity is the subject of the only identity in a recording, from which certtest derives the key.
const recordedIdentity = "the-identity"

func (c recordedCertificate) addTo(gw *emulator.Server) bool {
	switch c.Usage {
	case "identity":
		return gw.AddIdentity(c.Name, c.PEM, certtest.Key(recordedIdentity))
	case "downstream":
		return gw.AddClientCA(c.Name, c.PEM)
	default:
		return gw.AddCertificate(c.Name, c.PEM)
	}
}

func recordingOf(gw *emulator.Server, tokens map[string]string) recording {
	r := recording{APIs: gw.APIs(), Plans: gw.Plans(), Subscriptions: gw.Subscriptions(), Templates: gw.Templates(), Tokens: tokens}
	for _, s := range gw.Secrets() {
		r.Documents = append(r.Documents, recordedDocument{emulator.Secrets, s.Handle, s.Document, s.CreatedAt, s.UpdatedAt})
	}
	for _, kind := range slices.Concat(aiCollections, []emulator.Kind{emulator.Agents, emulator.GraphQLAPIs}) {
		for _, a := range gw.Artifacts(kind) {
			a.Document["spec"] = a.Stored
			r.Documents = append(r.Documents, recordedDocument{kind, a.Handle, a.Document, a.CreatedAt, a.UpdatedAt})
		}
	}
	for _, k := range gw.APIKeys() {
		r.Keys = append(r.Keys, recordedKey{k.Parent, k.Name, k.ExternalRefID, k.Issuer, k.CreatedBy, k.CreatedAt, k.ExpiresAt})
	}
	for _, c := range gw.Certificates() {
		if c.Usage == "upstream" {
			c.Usage = ""
		}
		r.Certificates = append(r.Certificates, recordedCertificate{c.ID, c.Name, c.PEM, c.Usage})
	}
	return r
}

func readRecording(t *testing.T, dir string, texts *strings.Replacer) (r recording) {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(dir, "gateway.json"))
	if err == nil {
		err = json.Unmarshal([]byte(texts.Replace(string(content))), &r)
	}
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// without drops the corrected objects, and the update times of the subscriptions that may be written.
func (r recording) without(corrected []correction, mayPut map[string]int) recording {
	r.APIs = slices.DeleteFunc(r.APIs, func(a emulator.API) bool { return slices.Contains(corrected, correction{emulator.RestAPIs, a.Handle}) })
	r.Documents = slices.DeleteFunc(r.Documents, func(d recordedDocument) bool { return slices.Contains(corrected, correction{d.Kind, d.Handle}) })
	for i, s := range r.Subscriptions {
		if mayPut[s.ID] > 0 {
			r.Subscriptions[i].UpdatedAt = time.Time{}
		}
	}
	return r
}

// servedGraphQLAPIs returns the GraphQL APIs that a release up to v0.15.0 has undeployed without effect.
func (r recording) servedGraphQLAPIs() (found []correction) {
	for _, d := range r.Documents {
		context, _ := dig(d.Document, []any{"spec", "context"}).(string)
		if d.Kind == emulator.GraphQLAPIs && dig(d.Document, []any{"spec", "deploymentState"}) == "undeployed" && strings.Contains(context, ".invalid") {
			found = append(found, correction{d.Kind, d.Handle})
		}
	}
	return found
}

// unversionedValidations returns the REST APIs that have a subscription-validation without a version on an operation.
func (r recording) unversionedValidations() (found []correction) {
	for _, a := range r.APIs {
		policy := dig(a.Document, []any{"spec", "operations", 0, "policies", 0})
		if dig(policy, []any{"name"}) == "subscription-validation" && dig(policy, []any{"version"}) == "" {
			found = append(found, correction{emulator.RestAPIs, a.Handle})
		}
	}
	return found
}

// ids returns the IDs, handles and names of all objects.
func (r recording) ids() map[string]bool {
	ids := map[string]bool{}
	for _, a := range r.APIs {
		ids[a.Handle] = true
	}
	for _, p := range r.Plans {
		ids[p.ID] = true
	}
	for _, s := range r.Subscriptions {
		ids[s.ID] = true
	}
	for _, t := range r.Templates {
		ids[t.Handle] = true
	}
	for _, d := range r.Documents {
		ids[d.Handle] = true
	}
	for _, k := range r.Keys {
		ids[k.Name] = true
	}
	for _, c := range r.Certificates {
		ids[c.ID] = true
	}
	return ids
}

// A replay lets a gateway give the IDs and times that were recorded.
type replay struct {
	mu sync.Mutex
	id string
	at time.Time
	// clock gives the time while no recorded time is set.
	clock steppedClock
}

func (r *replay) set(id string, at time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.id, r.at = id, at
}

func (r *replay) newID() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.id != "" {
		return r.id
	}
	return string(uuid.NewUUID())
}

func (r *replay) now() time.Time {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.at.IsZero() {
		return r.at
	}
	return r.clock.Now()
}

// fill gives the world's gateway what the recorded gateway had.
func (w *world) fill(want recording, r *replay) {
	w.t.Helper()
	type event struct {
		at  time.Time
		id  string
		add func() bool
	}
	var events []event
	// do sends a request as the provider's user, whom the gateway stores with a key.
	do := func(method, path string, body map[string]any) func() bool {
		return func() bool {
			raw, err := json.Marshal(body)
			req, answer := httptest.NewRequestWithContext(w.t.Context(), method, emulator.BasePath+path, bytes.NewReader(raw)), httptest.NewRecorder()
			req.Header.Set("Content-Type", "application/json")
			req.SetBasicAuth(user, password)
			w.gw.ServeHTTP(answer, req)
			return err == nil && answer.Code < http.StatusBadRequest
		}
	}
	for _, c := range slices.Backward(want.Certificates) {
		events = append(events, event{id: c.ID, add: func() bool { return c.addTo(w.gw) }})
	}
	for _, d := range want.Documents {
		if status, ok := d.Document["status"].(map[string]any); ok && d.Kind == emulator.GraphQLAPIs {
			status["state"] = "deployed" // The emulator of releases up to v0.15.0 undeployed this kind, which no gateway does.
		}
		path := "/" + string(d.Kind)
		events = append(events, event{d.CreatedAt, "", do(http.MethodPost, path, d.Document)})
		if !d.UpdatedAt.Equal(d.CreatedAt) {
			events = append(events, event{d.UpdatedAt, "", do(http.MethodPut, path+"/"+d.Handle, d.Document)})
		}
	}
	for _, k := range want.Keys {
		body := map[string]any{"name": k.Name, "apiKey": want.KeyValues[k.Name], "externalRefId": k.ExternalRefID, "issuer": k.Issuer, "expiresAt": k.ExpiresAt}
		if k.isPlaceholder() || k.isHolder() {
			body["apiKey"] = "a-value-that-nobody-knows-of-the-placeholder-" + k.Name
		}
		events = append(events, event{k.CreatedAt, "", do(http.MethodPost, k.Parent+"/api-keys", body)})
	}
	for _, a := range want.APIs {
		document := map[string]any{"apiVersion": a.Document["apiVersion"], "kind": a.Document["kind"], "metadata": a.Document["metadata"], "spec": a.Document["spec"]}
		events = append(events, event{a.CreatedAt, a.InternalID, do(http.MethodPost, "/rest-apis", document)})
		if !a.UpdatedAt.Equal(a.CreatedAt) {
			events = append(events, event{a.UpdatedAt, "", do(http.MethodPut, "/rest-apis/"+a.Handle, document)})
		}
	}
	for _, p := range want.Plans {
		body := map[string]any{"planName": p.PlanName, "billingPlan": p.BillingPlan, "stopOnQuotaReach": p.StopOnQuotaReach, "expiryTime": p.ExpiryTime, "status": p.Status}
		if p.ThrottleLimitUnit != "" {
			body["throttleLimitCount"], body["throttleLimitUnit"] = p.ThrottleLimitCount, p.ThrottleLimitUnit
		}
		events = append(events, event{p.CreatedAt, p.ID, do(http.MethodPost, "/subscription-plans", body)})
		if !p.UpdatedAt.Equal(p.CreatedAt) {
			events = append(events, event{p.UpdatedAt, "", do(http.MethodPut, "/subscription-plans/"+p.ID, map[string]any{})})
		}
	}
	for _, t := range want.Templates {
		document := map[string]any{"apiVersion": t.Document["apiVersion"], "kind": t.Document["kind"], "metadata": t.Document["metadata"], "spec": t.Document["spec"]}
		events = append(events, event{t.CreatedAt, "", do(http.MethodPost, "/llm-provider-templates", document)})
	}
	for _, s := range want.Subscriptions {
		events = append(events, event{s.CreatedAt, "", func() bool { _, ok := w.gw.AddSubscription(s, want.Tokens[s.ID]); return ok }})
		if !s.UpdatedAt.Equal(s.CreatedAt) {
			events = append(events, event{s.UpdatedAt, "", func() bool { return w.gw.EditSubscription(s.ID, func(*emulator.Subscription) {}) }})
		}
	}
	slices.SortStableFunc(events, func(a, b event) int { return a.at.Compare(b.at) })
	for _, e := range events {
		r.set(e.id, e.at)
		if !e.add() {
			w.t.Fatalf("the gateway cannot be given what it had at %s", e.at)
		}
	}
	r.set("", time.Time{})
	if diff := cmp.Diff(want, recordingOf(w.gw, want.Tokens), cmpopts.EquateEmpty(), cmpopts.IgnoreFields(recording{}, "Version", "At", "Namespace", "KeyValues", "ReplacedKeys", "DeletedEarly")); diff != "" {
		w.t.Fatalf("the gateway has not what it had: -recorded, +filled:\n%s", diff)
	}
	w.gw.ResetJournal()
}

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

package diff

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// This file has the part of TestPredictions in which the router judges what diff says about callers.

// withChecks spells out the policies in a manifest. The emulator lets every call pass jwt-auth.
var withChecks = strings.NewReplacer(
	"<token>", "{name: subscription-validation, version: v1}",
	"<jwt>", "{name: jwt-auth, version: v1}",
	"<key>", "{name: api-key-auth, version: v1, params: {key: X-API-Key, in: header}}",
	"<other header>", "{name: api-key-auth, version: v1, params: {key: api-key, in: header}}",
	"<key on admin>", "{name: api-key-auth, version: v1, paths: [{path: /admin, methods: [GET], params: {key: X-API-Key, in: header}}]}",
).Replace

// checkedEstate is written like estate. The name of each Subscription and ApiKey begins with that of its parent.
const checkedEstate = `---
kind: RestApi
metadata: {name: books}
spec:
  forProvider:
    displayName: Books
    version: v1.0
    context: «/books¦/novels»
    upstream: {main: {url: "http://books.example.org"}}
    policies: [«<jwt>, <token>¦<jwt>¦<token>¦<token>, <key>¦<other header>, <token>¦<key>¦»]
    operations:
    - {method: GET, path: /items, policies: [«¦<token>¦<key>»]}
    - {method: GET, path: «/admin¦"/{id}"¦/other», policies: [«<key>¦<token>¦<jwt>¦»]}
    - {method: GET, path: "/*", policies: [«¦<token>¦<key>»]}
---
kind: Subscription
metadata: {name: books-app}
spec:
  writeConnectionSecretToRef: {name: books-app}
  forProvider: {apiIdRef: {name: books}, applicationId: app, status: «ACTIVE¦ACTIVE¦REVOKED»}
---
kind: ApiKey
metadata: {name: books-partner}
spec:
  writeConnectionSecretToRef: {name: books-partner}
  forProvider: {parent: {kind: RestApi, idRef: {name: books}}}
---
kind: LlmProvider
metadata: {name: vendor}
spec:
  forProvider:
    displayName: Vendor
    version: v1.0
    context: «/vendor¦/models¦/chat»
    template: openai
    accessControl: {mode: allow_all}
    upstream: {url: "https://vendor.example.org"}
    «¦globalPolicies: [<key>]¦globalPolicies: [<other header>]¦globalPolicies: [<jwt>, <key>]¦globalPolicies: [<jwt>]¦operationPolicies: [<key on admin>]»
---
kind: LlmProvider
metadata: {name: spare}
spec:
  forProvider:
    displayName: Spare
    version: v1.0
    context: /spare
    template: openai
    accessControl: {mode: allow_all}
    upstream: {url: "https://spare.example.org"}
    globalPolicies: [«¦<key>»]
---
kind: ApiKey
metadata: {name: vendor-link}
spec:
  writeConnectionSecretToRef: {name: vendor-link}
  forProvider: {parent: {kind: LlmProvider, idRef: {name: vendor}}}
---
kind: LlmProxy
metadata: {name: chat}
spec:
  forProvider:
    displayName: Chat
    version: v1.0
    context: «/chat¦/talk»
    globalPolicies: [«<key>¦<key>, <jwt>¦<jwt>¦<other header>»]
    additionalProviders: [{id: spare}]
    provider:
      idRef: {name: vendor}
      «¦auth: {header: X-API-Key, apiKeyRef: {name: vendor-link}}¦auth: {header: api-key, apiKeyRef: {name: vendor-link}}¦auth: {type: none}»
---
kind: ApiKey
metadata: {name: chat-team}
spec:
  writeConnectionSecretToRef: {name: chat-team}
  forProvider: {parent: {kind: LlmProxy, idRef: {name: chat}}}
`

// editChoices draws a third of the choices again.
func (all drafts) editChoices(random *rand.Rand) (edits []string) {
	for _, d := range all {
		for _, c := range d.choices {
			if next := random.IntN(len(c.alternatives)); random.IntN(3) == 0 && next != c.chosen {
				edits = append(edits, fmt.Sprintf("%s %q -> %q", d, c.alternatives[c.chosen], c.alternatives[next]))
				c.chosen = next
			}
		}
	}
	return edits
}

// A caller calls a path below an artifact's context. Token and key name the resources whose credentials it sends,
// and provider the additional provider that it asks a proxy for.
type caller struct{ artifact, path, token, key, provider string }

// A reply is the router's answer to a caller. Entitled is true if the caller has credentials, and none is revoked.
type reply struct {
	emulator.Answer

	entitled bool
}

func (r reply) lacksCredential() bool {
	return r.Status == http.StatusUnauthorized || r.Status == http.StatusForbidden
}

// callEverything calls each artifact with every combination of its published credentials. The callers follow a new
// context or header, which diff shows as a changed field.
func (w *world) callEverything(all drafts) map[caller]reply {
	replies := map[caller]reply{}
	for _, d := range all {
		if !gateway.Kind(d.kind).IsRouted() {
			continue
		}
		credentials := func(kind string) map[string]string {
			values := map[string]string{"": ""}
			for _, holder := range all.ofKind(kind) {
				if strings.HasPrefix(holder.name, d.name) {
					values[holder.name] = w.credentialOf(kind, holder.name)
				}
			}
			return values
		}
		base := textAt(fieldsOf(w.get(d.kind, d.name)), "status", "atProvider", "context")
		for token, tokenValue := range credentials(v1alpha1.SubscriptionKind) {
			s, _ := w.get(v1alpha1.SubscriptionKind, token).(*v1alpha1.Subscription)
			revoked := s != nil && s.Status.AtProvider.Status != gateway.SubscriptionActive
			for key, keyValue := range credentials(v1alpha1.ApiKeyKind) {
				header := http.Header{"Subscription-Key": {tokenValue}, "X-API-Key": {keyValue}, "Api-Key": {keyValue}}
				for _, to := range []struct{ path, provider string }{{"/items", ""}, {"/admin", ""}, {"/a/b", ""}, {"/items", "spare"}} {
					answer := w.Gateway.Call(emulator.Call{Path: base + to.path, Header: header, Provider: to.provider})
					if answer.Handle != d.name {
						w.t.Fatalf("%s%s does not reach %s: %+v", base, to.path, d, answer)
					}
					replies[caller{d.String(), to.path, token, key, to.provider}] = reply{answer, token+key != "" && !revoked}
				}
			}
		}
	}
	return replies
}

func hasNote(r Result, text string) bool {
	return slices.ContainsFunc(r.Notes, func(note string) bool { return strings.Contains(note, text) })
}

// checkCallers demands a failed gate or a note for each caller that a change lets in or turns away.
func (w *world) checkCallers(predicted map[string]Result, before, after map[caller]reply) {
	for c, was := range before {
		is, own, announced := after[c], predicted[c.artifact], true
		// A call that has reached an LLM provider has passed the proxy's checks.
		switch {
		case was.lacksCredential() && was.ProviderHandle == "" && is.Status == http.StatusOK:
			announced = own.Opens || hasNote(own, "CHECK REPLACED") || predicted["Subscription/"+c.token].Resumes
		case was.Status != http.StatusOK || !is.lacksCredential() || !was.entitled || !is.entitled:
		case is.ProviderHandle == "":
			announced = hasNote(own, "a call must pass every check")
		default:
			text := fmt.Sprintf("sends no credential where the LLM provider %q", is.ProviderHandle)
			announced = own.Reason != "" || hasNote(own, text) || hasNote(predicted["LlmProvider/"+is.ProviderHandle], text)
		}
		if !announced {
			w.t.Errorf("%+v goes from %d to %d, and diff says only %s %q", c, was.Status, is.Status, own.Action, own.Notes)
		}
	}
}

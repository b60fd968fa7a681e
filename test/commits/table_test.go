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

package commits

import (
	"maps"
	"net/http"
	"slices"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// A commit is one case. Unless it names a resource in fails or waits, it needs no further edit.
type commit struct {
	// history are the commits that are deployed before it.
	history []manifests
	content manifests
	// company is added to the history and to the content.
	company company

	// legacy selects a gateway that cannot change a subscription in place.
	legacy bool
	// preview selects gateway 2.0.0-alpha.
	preview bool
	// atGateway makes what the gateway has from other clients.
	atGateway func(s *site)
	// lastCommits are deployed after atGateway, and before the commit. Unlike the history, they may fail.
	lastCommits []commit
	// serverError matches the one request that gets a 500.
	serverError *emulator.Match
	// oneByOne lets the provider reconcile each resource before the next is applied.
	oneByOne bool
	// variables are pairs of a text that diff sees, and the value that the deployment tool gives it.
	variables []string
	// prunesNamespace gives diff a base with the namespace's own manifest, which the commit lacks.
	prunesNamespace bool

	// fails names the resource that needs an edit.
	fails string
	// mends names the resource that the last commit has made fail. An edit of its Secret leaves its generation as it
	// is, so it stays Failed until the provider has checked that edit.
	mends string
	// waits names the resource that refers to a missing object, which another commit may yet bring.
	waits string
	// calls has the results of credential.call by resource. Any other credential must pass.
	calls map[string]string
	// keepsCredentials demands that the tokens and keys of the last commit still work.
	keepsCredentials bool
	// finding is a part of doctor's warning about a commit that deploys.
	finding string
	// notes are the checks for which doctor has a note.
	notes []string
	// gate is an outcome for which diff --fail-on must fail.
	gate string
	// passesGate is true if diff must pass the check of the example workflow.
	passesGate bool
	// diffSays is a part of diff's output.
	diffSays string
	// offline is true if the commit undeploys an artifact. No connection Secret may change then.
	offline bool
}

func after(history ...manifests) []manifests { return history }

const (
	paused       = `metadata: {annotations: {crossplane.io/paused: "true"}}`
	noPolicies   = `spec: {managementPolicies: []}`
	onlyObserved = `spec: {managementPolicies: [Observe]}`
	revoked      = `spec: {forProvider: {status: REVOKED}}`
	twoChecks    = `spec: {forProvider: {policies: [{name: jwt-auth, version: v1}, {name: subscription-validation, version: v1}]}}`
	otherHeader  = `spec: {forProvider: {globalPolicies: [{name: api-key-auth, version: v1, params: {key: api-key, in: header}}]}}`
	publicHealth = `spec: {forProvider: {policies: [], operations: [{method: GET, path: /, policies: [{name: subscription-validation, version: v1}]}, {method: GET, path: /health}]}}`
)

// unowned is doctor's warning that no resource can revoke a token or key, which is true of one that is only observed.
const unowned = "Warning [owners]"

func table(t *testing.T) map[string]commit {
	t.Helper()
	all := estate(t)
	books, keys := all.around(t, "the-partner"), all.around(t, "the-bot").with(all.around(t, "the-traveller"))
	models := all.around(t, "the-team")
	reversed := slices.Clone(all)
	slices.Reverse(reversed)
	mutualTLS := defaultConfig(t).with(certificateSources(t)).with(example(t, "mutual-tls/callers.yaml"))
	orders := defaultConfig(t).with(example(t, "restapi/import.yaml"))
	revocation, isRefused := books.patch(t, "the-partner", revoked), map[string]string{"the-partner": refused}

	neverReplaced := books.patch(t, "the-partner", `spec: {replacementPolicy: Never}`)
	commits := map[string]commit{
		"Order-dependencies-last": {content: reversed, oneByOne: true},
		"Order-new-plan-last": {
			history: after(books), oneByOne: true,
			content: books.replace(t, "the-plan", "gold").without(example(t, "subscriptionplan/full.yaml")).
				with(example(t, "subscriptionplan/full.yaml").replace(t, "Gold", "Platinum")),
		},

		"Pause-by-annotation": {history: after(all), content: all.patch(t, everyResource, paused)},
		"Pause-by-policies":   {history: after(all), content: all.patch(t, everyResource, noPolicies)},
		"Pause-by-observing":  {history: after(all), content: all.patch(t, everyResource, onlyObserved), finding: unowned},
		"Pause-ends":          {history: after(books, books.patch(t, everyResource, paused)), content: revocation, calls: isRefused},

		// The examples have more imports.
		"Import-and-manage": {
			history: after(defaultConfig(t)), atGateway: addAPI("orders-v1"),
			content: orders.patch(t, "legacy-orders", `spec: {managementPolicies: ["*"]}`),
		},

		"Close-plan": {history: after(books), content: books.patch(t, "the-plan", `spec: {forProvider: {status: INACTIVE}}`), notes: []string{"plans"}},
		"Revoke-beside-a-public-operation": {
			history: after(books.patch(t, "the-api", publicHealth)), content: revocation.patch(t, "the-api", publicHealth),
			calls: isRefused, notes: []string{"policies"},
		},

		"Suspend-key": {history: after(keys), content: keys.patch(t, "the-bot", `spec: {suspended: true}`), calls: map[string]string{"the-bot": refused}},

		"Remove-one-of-two-checks": {history: after(books.patch(t, "the-api", twoChecks)), content: books, gate: "open", keepsCredentials: true},

		"Rename-client-ca": {history: after(mutualTLS), content: mutualTLS.replace(t, ": partners\n", ": customers\n")},
		"Swap-two-keys": {
			history: after(keys), content: keys.replace(t, botKey, travellerKey, travellerKey, botKey),
			calls: map[string]string{"the-bot": "the-vendor", "the-traveller": "the-agent"},
		},

		"ServerError-revocation": {history: after(books), content: revocation, serverError: &emulator.Match{Method: http.MethodPut}, calls: isRefused},
		"ServerError-update":     {history: after(books), content: books.replace(t, "books.example", "novels.example"), serverError: &emulator.Match{Method: http.MethodPut}},
		"ServerError-read":       {history: after(defaultConfig(t)), content: books, serverError: &emulator.Match{Method: http.MethodGet}},
		"ServerError-prune":      {history: after(books), content: defaultConfig(t), serverError: &emulator.Match{Method: http.MethodDelete}},

		"Wrong-policy-version":      {history: after(books), content: books.replace(t, "version: v1\n", "version: v9\n"), fails: "the-api"},
		"Wrong-observed-revocation": {history: after(books), content: revocation.patch(t, "the-partner", onlyObserved), fails: "the-partner"},
		"Wrong-paused-revocation":   {history: after(books), content: revocation.patch(t, "the-partner", noPolicies), fails: "the-partner"},
		"Wrong-copy-of-plan":        {history: after(books), content: books.with(example(t, "subscriptionplan/full.yaml")), fails: "gold"},
		"Wrong-taken-handle": {
			history: after(defaultConfig(t)), atGateway: addAPI("hello"), content: defaultConfig(t).with(example(t, "restapi/simple.yaml")), fails: "hello",
			notes: []string{"owners"},
		},
		"Wrong-token-on-legacy": {
			history: after(neverReplaced), legacy: true, content: neverReplaced.replace(t, "token-of-a-partner", "another-token"), fails: "the-partner", calls: isRefused,
		},
		"Rotate-token-on-legacy": {history: after(books), legacy: true, content: books.replace(t, "token-of-a-partner", "another-token")},
		"Wrong-key-header": {
			history: after(models), content: models.patch(t, "the-vendor", otherHeader), gate: "refused", fails: "the-proxy", calls: map[string]string{"the-team": refused},
		},
		"Wrong-plan-name": {history: after(books), content: books.patch(t, "the-partner", `spec: {forProvider: {subscriptionPlanIdRef: {name: the-paln}}}`), waits: "the-partner"},
		"Wrong-ca-name":   {history: after(mutualTLS), content: mutualTLS.replace(t, "ca: partners", "ca: partnres"), fails: "payments"},
	}
	maps.Copy(commits, gateCommits(t))
	maps.Copy(commits, forEachResource(t, all))
	maps.Copy(commits, forEachArtifact(t, all))
	maps.Copy(commits, forEachObserver(t, all))
	return commits
}

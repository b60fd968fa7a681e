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
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: G7
func TestChecksAreComparedByName(t *testing.T) {
	const (
		subscriber = "{kind: Subscription, metadata: {name: app}, spec: {writeConnectionSecretToRef: {name: app}, forProvider: {apiId: own, applicationId: app, status: ACTIVE}}}"
		keyHolder  = "{kind: ApiKey, metadata: {name: app}, spec: {writeConnectionSecretToRef: {name: app}, forProvider: {parent: {kind: RestApi, id: own}}}}"
		removed    = "need not pass subscription-validation: GET /a"
		replaced   = "fails subscription-validation gets into these operations afterwards, if it passes api-key-auth"
		needKey    = "subscribers are refused unless they pass api-key-auth"
	)
	get := func(path, checks string) string {
		return fmt.Sprintf("{method: GET, path: %q, policies: [%s]}", path, checks)
	}
	api := func(checks string, operations ...string) string {
		return withField(apiAt("own", "/own", cmp.Or(strings.Join(operations, ", "), openGet("/a"))), "policies: ["+checks+"]")
	}
	sometimes := func(name string) string {
		return "{name: " + name + `, version: v1, executionCondition: 'request.Method == "GET"'}`
	}
	both := api("<jwt>, <token>")
	type notes = []string
	for name, tc := range map[string]struct {
		before, after, holder string
		code                  int
		want                  notes
	}{
		"OverlayReplacesTheList": {both, api("{name: jwt-auth, version: v1, params: {issuers: [prod]}}"), subscriber, 1, notes{removed}},
		"OtherLosesItsCondition": {api(sometimes("jwt-auth") + ", {name: subscription-validation, version: v1}"), api("<jwt>"), "", 1, notes{removed}},
		"OneGetsACondition":      {both, api("<jwt>, " + sometimes("subscription-validation")), subscriber, 1, notes{removed}},
		"ReplacedForSomeCalls":   {both, api("<jwt>, " + sometimes("api-key-auth")), subscriber, 1, notes{removed, needKey}},
		"FallsToAWildcard":       {api("<jwt>", get("/a", "<token>"), openGet("/*")), api("<jwt>", openGet("/*")), subscriber, 1, notes{removed}},
		"AnotherAPITakesCalls":   {strings.Replace(api("<jwt>, <token>", openGet("/*")), "name: own}", "name: wide}", 1), strings.Replace(api("<jwt>"), "v1.0", "v2.0", 1), "", 1, notes{"CHECK BYPASSED"}},
		"Replaced":               {both, api("<jwt>, <key>"), subscriber, 0, notes{replaced, needKey}},
		"Either":                 {api("<token>"), api("<token>, <key>"), subscriber, 0, notes{needKey}},
		"BesideAKey":             {api("<key>"), api("<key>", get("/a", "<jwt>")), keyHolder, 0, notes{"keys are refused unless they pass jwt-auth"}},
		"OnlyRevokedCallers":     {api("<token>"), api("<token>, <key>"), strings.Replace(subscriber, "ACTIVE", "REVOKED", 1), 0, nil},
		"TheCallersOwnCheck":     {api("<jwt>"), both, subscriber, 0, nil},
		"NewOperation":           {api("<jwt>", get("/a", "<token>")), api("<jwt>", get("/a", "<token>"), openGet("/b"), get("/c", "<key>")), subscriber, 0, nil},
		"AnotherOrder":           {both, api("<token>, <jwt>"), subscriber, 0, nil},
		"AnotherLevel":           {both, api("<token>", get("/a", "<jwt>, <token>")), subscriber, 0, nil},
		"AnotherVersion":         {both, api("{name: jwt-auth, version: v2}, <token>"), subscriber, 0, nil},
		"OtherParams":            {api("<key>, <token>"), api("<other header>, <token>"), subscriber, 0, nil},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, files := newWorld(t, emulator.Legacy), withChecks(documents([]string{tc.after}))
			w.sync("", withChecks(documents([]string{tc.before, tc.holder})))
			r := w.predict(files)["RestApi/own"]
			got := slices.DeleteFunc(slices.Clone(r.Notes), func(note string) bool { return strings.HasPrefix(note, "no object at the gateway uses") })
			if code := w.exitCode(files, "--fail-on", "open,resume,refused,conflict"); code != tc.code || r.Action == Unchanged || !slices.EqualFunc(got, tc.want, strings.Contains) {
				t.Errorf("want exit code %d and %q, got %d and %+v", tc.code, tc.want, code, r)
			}
		})
	}
}

func providerWith(checks string) string {
	return withChecks(artifactLine("LlmProvider", "vendor", vendor+"accessControl: {mode: allow_all}, globalPolicies: ["+checks+"]"))
}

// contract: G1
func TestProxyMeetsItsProviderAfterTheCommit(t *testing.T) {
	const link = "{kind: ApiKey, metadata: {name: link}, spec: {writeConnectionSecretToRef: {name: link}, forProvider: {parent: {kind: LlmProvider, id: vendor}}}}"
	keyless := artifactLine("LlmProxy", "chat", "provider: {id: vendor}")
	sends := func(header string) string {
		return artifactLine("LlmProxy", "chat", "provider: {id: vendor, auth: {header: "+header+", apiKeyRef: {name: link}}}")
	}
	swap := strings.NewReplacer("/vendor", "/chat", "/chat", "/vendor").Replace
	type lines = []string
	public, keyed, moved := providerWith(""), providerWith("<key>"), providerWith("<other header>")
	for name, tc := range map[string]struct {
		before, after lines
		reason        string
	}{
		"ProviderGetsAKey":  {lines{public, keyless}, lines{keyed, keyless}, "AuthMissing"},
		"AnotherHeader":     {lines{keyed, link, sends("X-API-Key")}, lines{moved, link, sends("X-API-Key")}, "AuthHeaderMismatch"},
		"NewPair":           {nil, lines{keyed, keyless}, "AuthMissing"},
		"ProxyInOtherFiles": {lines{public, keyless}, lines{keyed}, "AuthMissing"},
		"BothGetAKey":       {lines{public, keyless}, lines{keyed, link, sends("X-API-Key")}, ""},
		"BothGetTheHeader":  {lines{keyed, link, sends("X-API-Key")}, lines{moved, link, sends("api-key")}, ""},
		"ContextsSwap":      {lines{public, keyless}, lines{swap(keyed), swap(keyless)}, "AuthMissing"},
		"BothSwapAndAgree":  {lines{keyed, link, sends("X-API-Key")}, lines{swap(moved), link, swap(sends("api-key"))}, ""},
		"ProviderMendsIt":   {lines{keyed, link, sends("api-key")}, lines{moved, link, sends("api-key")}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, files := newWorld(t, emulator.Legacy), documents(tc.after)
			w.sync("", documents(tc.before))
			got, code := w.predict(files), w.exitCode(files, "--fail-on", "refused")
			w.sync("", files)
			applied := w.get("LlmProxy", "chat").GetCondition(v1alpha1.TypeApplied)
			isTrue := string(applied.Reason) == tc.reason || tc.reason == "" && applied.Status == "True" && !strings.Contains(fmt.Sprint(got), "CALLERS ARE REFUSED")
			if got["LlmProxy/chat"].Reason != tc.reason || code != min(len(tc.reason), 1) || !isTrue {
				t.Errorf("Applied is %+v, and diff exits with %d: %+v", applied, code, got)
			}
		})
	}
	t.Run("BrokenProxyIsUndeployed", func(t *testing.T) {
		t.Parallel()
		w := newWorld(t, emulator.Legacy)
		w.sync("", documents(lines{keyed, keyless}))
		if code := w.exitCode(documents(lines{keyed, withField(keyless, "deploymentState: undeployed")}), "--fail-on", "refused"); code != 0 {
			t.Errorf("diff exits with %d", code)
		}
	})
	t.Run("BrokenBeforeInOtherFiles", func(t *testing.T) {
		t.Parallel()
		w := newWorld(t, emulator.Legacy)
		w.sync("", documents(lines{keyed, keyless}))
		if got := w.predict(documents(lines{withField(keyed, "labels: {a: b}")})); len(got) != 1 || len(got["LlmProvider/vendor"].Notes) > 0 {
			t.Errorf("got %+v", got)
		}
	})
}

// contract: G1
func TestProductFollowsItsProvidersHeader(t *testing.T) {
	const product = `---
apiVersion: access.apiplatform.crossplane.io/v1alpha1
kind: APIProduct
metadata: {name: chat}
spec:
  llm: {providerRef: {name: vendor}, context: /chat}
  plans: [{name: trial, approval: Manual, budget: {requests: [{count: 100, per: 1h}]}}]
  approvals: [{namespace: default, name: bot, plan: trial}]
---
{apiVersion: access.apiplatform.crossplane.io/v1alpha1, kind: APIAccess, metadata: {name: bot}, spec: {productRef: {name: chat}, plan: trial, application: bot}}
`
	w, moved := newWorld(t, emulator.Legacy), documents([]string{providerWith("<other header>")})
	w.offer(documents([]string{providerWith("<key>")}) + product)
	for _, files := range []string{moved, moved + product} {
		if got := w.outputOf(files); got.Code != 0 || strings.Contains(got.Stdout, "CALLERS ARE REFUSED") {
			t.Errorf("another header gives %s", got.Stdout)
		}
	}
	if got := w.outputOf(strings.Replace(moved, "in: header", "in: query", 1)); got.Code != 1 || !strings.Contains(got.Stdout, "AuthHeaderMismatch") {
		t.Errorf("a key in the query gives %s", got.Stdout)
	}
}

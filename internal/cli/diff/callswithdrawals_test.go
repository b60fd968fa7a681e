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
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// A change that is meant to end access, and would not, fails the gate of the example workflow.
//
// contract: G5
func TestWithdrawalWithoutEffect(t *testing.T) {
	const (
		waitingYAML = "---\n{apiVersion: access.apiplatform.crossplane.io/v1alpha1, kind: APIAccess, metadata: {namespace: team, name: new}, " +
			"spec: {productRef: {namespace: default, name: maps}, plan: gold, application: new}}\n"
		subscription = "---\n{apiVersion: gateway.apiplatform.crossplane.io/v1alpha1, kind: Subscription, metadata: {name: own}, " +
			"spec: {forProvider: {apiId: maps.v1, applicationId: own}, writeConnectionSecretToRef: {name: own}}}\n"
		stale  = "{namespace: team, name: gone, plan: free}, {namespace: team, name: former, plan: free, expiresAt: '2020-01-01T00:00:00Z'}"
		paused = ", annotations: {crossplane.io/paused: 'true'}}"
	)
	denying := func(entry string) string { return productYAML + "  denials: [" + stale + ", " + entry + "]\n" }
	revoked := strings.Replace(subscription, "applicationId: own", "applicationId: own, status: REVOKED", 1)
	leaked := strings.Replace(paused, "'true'", "'true', gateway.apiplatform.crossplane.io/leaked: "+strings.Repeat("a", 64), 1)
	pause := strings.NewReplacer("metadata: {name: own}", "metadata: {name: own"+paused, "{name: home}", "{name: home"+paused).Replace
	observe := strings.NewReplacer("spec: {", "spec: {managementPolicies: [Observe], ").Replace
	// The cluster's value fits the first variable, and does not fit the second.
	known := strings.NewReplacer("applicationId: own", "applicationId: '${ENV}'", "application: home", "application: '${ENV}'").Replace
	unknown := strings.NewReplacer("applicationId: own", "applicationId: 'new-${ENV}'", "application: home", "application: 'new-${ENV}'").Replace
	suspended := strings.Replace(homeYAML, "plan: free", "plan: free, suspended: true", 1)
	w := newWorld(t, emulator.InPlace)
	w.offer(teamYAML + denying("") + homeYAML + guestsYAML + waitingYAML + subscription)

	for name, tc := range map[string]struct {
		files       string
		code        int
		hasNoEffect bool
	}{
		"MistypedName":     {denying("{namespace: team, name: ap, plan: free}"), 1, true},
		"OtherPlan":        {denying("{namespace: team, name: app, plan: gold}"), 1, true},
		"UnknownPlan":      {denying("{namespace: team, name: app, plan: fre}"), 1, true},
		"Holder":           {denying("{namespace: team, name: app, plan: free}"), 1, false},
		"Request":          {denying("{namespace: team, name: new, plan: gold}"), 0, false},
		"Expired":          {denying("{namespace: team, name: app, plan: free, expiresAt: '2020-01-01T00:00:00Z'}"), 1, true},
		"ChangedExpiry":    {strings.Replace(denying(""), "2020-", "2021-", 1), 1, true},
		"OlderDenial":      {denying(""), 0, false},
		"PausedAccess":     {strings.NewReplacer("{name: home}", "{name: home"+paused, "plan: free", "plan: free, suspended: true").Replace(homeYAML), 1, true},
		"PausedExpired":    {pause(strings.Replace(homeYAML, "plan: free", "plan: free, expiresAt: '2020-01-01T00:00:00Z'", 1)), 1, true},
		"PausedRevoked":    {strings.Replace(revoked, "metadata: {name: own}", "metadata: {name: own"+paused, 1), 1, true},
		"PausedLeak":       {strings.Replace(subscription, "metadata: {name: own}", "metadata: {name: own"+leaked, 1), 1, true},
		"PausedAccessLeak": {strings.Replace(homeYAML, "{name: home}", "{name: home"+leaked, 1), 1, true},
		"OnlyPaused":       {strings.Replace(subscription, "metadata: {name: own}", "metadata: {name: own"+paused, 1), 0, false},
		"ObserveRevoked":   {strings.Replace(revoked, "spec: {", "spec: {managementPolicies: [Observe], ", 1), 1, true},
		"Revoked":          {revoked, 0, false},

		"PausedBesideVariable":       {pause(known(revoked)), 1, true},
		"PausedBesideNewVariable":    {pause(unknown(revoked)), 1, true},
		"ObservedBesideVariable":     {observe(known(revoked)), 1, true},
		"ObservedBesideNewVariable":  {observe(unknown(revoked)), 1, true},
		"AccessBesideVariable":       {pause(known(suspended)), 1, true},
		"AccessBesideNewVariable":    {pause(unknown(suspended)), 1, true},
		"DenialBesideVariable":       {strings.Replace(denying("{namespace: team, name: ap, plan: free}"), "method: GET, path: /}", "method: '${METHOD}', path: /a}", 1), 1, true},
		"PausedWithVariable":         {pause(unknown(subscription)), 0, false},
		"PausedWithVariableAsStatus": {pause(strings.Replace(revoked, "REVOKED", "'RE${STATUS}'", 1)), 0, false},
		"PausedWithVariableAsLeak":   {strings.Replace(subscription, "metadata: {name: own}", "metadata: {name: own"+strings.Replace(leaked, strings.Repeat("a", 64), "'${LEAK}'", 1), 1), 0, false},
	} {
		t.Run(name, func(t *testing.T) {
			got := clitest.Run[Command](t, clitest.Options{Cluster: w.Kube, Stdin: tc.files}, "-f", "-", "-o", "markdown", "--fail-on", "refused,conflict,delete,suspend")
			heading, _, _ := strings.Cut(got.Stdout, "\n")
			if got.Code != tc.code || strings.Contains(got.Stdout, noEffect) != tc.hasNoEffect || tc.hasNoEffect && !strings.Contains(heading, "1 refused") {
				t.Errorf("want exit code %d, and no effect to be %t, got %+v", tc.code, tc.hasNoEffect, got)
			}
		})
	}
}

// holds are edits that limit what the provider may do with the resource "shop".
func holds() map[string]fields {
	allowing := func(policies ...any) fields { return fields{"spec": fields{"managementPolicies": policies}} }
	return map[string]fields{
		"Paused":      {"metadata": fields{"annotations": fields{"crossplane.io/paused": "true"}}},
		"ObserveOnly": allowing("Observe"),
		"NoUpdate":    allowing("Observe", "Create", "Delete", "LateInitialize"),
		"Orphaning":   allowing("Observe", "Create", "Update", "LateInitialize"),
	}
}

func holding(t *testing.T, files string, hold fields) string {
	t.Helper()
	objects := comparedObjects(t, files)
	for i, o := range objects {
		if textAt(o, "metadata", "name") == "shop" {
			objects[i] = merge(o, nil, hold)
		}
	}
	return asFile(objects)
}

// judgeWithdrawal applies a withdrawal, and wants it refused exactly if the router then lets the call pass.
func (w *world) judgeWithdrawal(kind, files string, passes func() bool) {
	w.t.Helper()
	if !passes() {
		w.t.Fatal("the call does not pass before the withdrawal")
	}
	predicted := w.predict(files)[kind+"/shop"]
	w.sync("", files)
	w.settle() // A removed CA waits for the router.
	// A leaked own token is suspended, and its resource is refused until it has another.
	if hasNoEffect := predicted.Action == Refused && len(predicted.Changes) == 0; hasNoEffect != passes() {
		w.t.Errorf("the call passes: %t, but diff predicted %+v", passes(), predicted)
	}
	if predicted.Reason != "" || !passes() {
		return
	}
	if later := w.predict(files)[kind+"/shop"]; later.Action != Unchanged || !strings.Contains(fmt.Sprint(later.Notes), "the gateway may still") {
		w.t.Errorf("want only a note in a later change, got %+v", later)
	}
}

// contract: G5
func TestHeldCredential(t *testing.T) {
	for holderName, h := range holders() {
		for holdName, hold := range holds() {
			for _, end := range []string{"Suspend", "Expire", "Leak"} {
				t.Run(holderName+"/"+holdName+"/"+end, func(t *testing.T) {
					t.Parallel()
					w := newWorld(t, emulator.InPlace)
					w.sync("", h.files())
					value := w.credentialOf(h.kind, "shop")
					w.sync("", holding(t, h.files(), hold))
					edit := map[string][]string{"Suspend": h.suspend, "Expire": h.expire, "Leak": leaking(value)}[end]
					w.judgeWithdrawal(h.kind, holding(t, h.files(edit), hold), func() bool { return w.passes(value) })
				})
			}
		}
	}
}

// contract: G5
func TestHeldAPIOrCA(t *testing.T) {
	const mcp = "upstream: {url: 'http://b'}"
	partners, others := certtest.CA("partners"), certtest.CA("others")
	caller := certtest.Issued("partners", "client", time.Now().AddDate(1, 0, 0))
	ca := func(name, source string) string {
		return resourceYAML("Certificate", name, "", "forProvider: {usage: downstream, "+source+"}")
	}
	inline := func(name, pem string) string { return ca(name, fmt.Sprintf("certificate: %q", pem)) }
	inSecret := func(pem string) string {
		return ca("shop", "certificateSecretRef: {name: ca}") + fmt.Sprintf("---\n{apiVersion: v1, kind: Secret, metadata: {name: ca}, stringData: {ca.crt: %q}}\n", pem)
	}
	api := func(name, more string) string { return resourceYAML("RestApi", name, "", apiSpec("shop", more)) }
	accepting := func(name, accept string) string {
		return api(name, ", policies: [{name: mtls-auth, params: {accept: ["+accept+"]}}]")
	}
	both := inline("partners", partners) + inline("others", others)
	for name, tc := range map[string]struct{ kind, path, before, after string }{
		"UndeployAPI": {"RestApi", "/shop", api("shop", ""), api("shop", ", deploymentState: undeployed")},
		"UndeployMcp": {"Mcp", "/shop/mcp", documents([]string{artifactLine("Mcp", "shop", mcp)}), documents([]string{artifactLine("Mcp", "shop", mcp+", deploymentState: undeployed")})},
		"CAOfAPI":     {"RestApi", "/shop", both + accepting("shop", "{ca: partners}, {ca: others}"), both + accepting("shop", "{ca: others}")},
		"InlineCA":    {"Certificate", "/shop", inline("shop", partners+others) + accepting("api", "{ca: shop}"), inline("shop", others) + accepting("api", "{ca: shop}")},
		"CAInSecret":  {"Certificate", "/shop", inSecret(partners+others) + accepting("api", "{ca: shop}"), inSecret(others) + accepting("api", "{ca: shop}")},
	} {
		for holdName, hold := range holds() {
			t.Run(name+"/"+holdName, func(t *testing.T) {
				t.Parallel()
				w := newWorldWith(t, emulator.Options{Version: emulator.Version2026100, Generation: emulator.InPlace})
				w.sync("", tc.before)
				w.sync("", holding(t, tc.before, hold))
				w.judgeWithdrawal(tc.kind, holding(t, tc.after, hold), func() bool {
					return w.Gateway.Call(emulator.Call{Path: tc.path, Certificate: caller}).Status == http.StatusOK
				})
			})
		}
	}
}

// An import may describe access that has ended, but cannot end any while it only observes.
//
// contract: G5
func TestWithdrawalInObservedImport(t *testing.T) {
	for _, status := range []string{"ACTIVE", "REVOKED"} {
		w := newWorld(t, emulator.InPlace)
		w.Gateway.AddAPI("books")
		s, _ := w.Gateway.AddSubscription(emulator.Subscription{APIID: "books", Status: status}, "token")
		files := resourceYAML("Subscription", "shop", s.ID, "managementPolicies: [Observe], forProvider: {apiId: books, status: REVOKED}")
		if r := w.predict(files)["Subscription/shop"]; (r.Action == Refused) != (status == "ACTIVE") {
			t.Errorf("the gateway has %s, and diff predicted %+v", status, r)
		}
	}
}

// contract: G1
func TestVariableIsNoRemovedCA(t *testing.T) {
	files := func(ca, more string) string {
		return resourceYAML("Certificate", "partners", "", fmt.Sprintf("forProvider: {usage: downstream, certificate: %q}", certtest.CA("partners"))) +
			resourceYAML("RestApi", "shop", "", apiSpec("shop", more+", policies: [{name: mtls-auth, params: {accept: [{ca: '"+ca+"'}]}}]"))
	}
	w := newWorldWith(t, emulator.Options{Version: emulator.Version2026100, Generation: emulator.InPlace})
	w.sync("", files("partners", ""))
	for _, ca := range []string{"other", "${ENV}-ca"} {
		for _, more := range []string{"", ", deploymentState: undeployed"} {
			if r := w.predict(holding(t, files(ca, more), holds()["Paused"]))["RestApi/shop"]; (r.Action == Refused) != (ca == "other" || more != "") {
				t.Errorf("a paused API that accepts %s%s is %+v", ca, more, r)
			}
		}
	}
}

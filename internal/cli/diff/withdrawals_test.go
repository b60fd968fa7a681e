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
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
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
		"PausedRevoked":    {strings.Replace(revoked, "metadata: {name: own}", "metadata: {name: own"+paused, 1), 1, true},
		"PausedLeak":       {strings.Replace(subscription, "metadata: {name: own}", "metadata: {name: own"+leaked, 1), 1, true},
		"PausedAccessLeak": {strings.Replace(homeYAML, "{name: home}", "{name: home"+leaked, 1), 1, true},
		"OnlyPaused":       {strings.Replace(subscription, "metadata: {name: own}", "metadata: {name: own"+paused, 1), 0, false},
		"ObserveRevoked":   {strings.Replace(revoked, "spec: {", "spec: {managementPolicies: [Observe], ", 1), 1, true},
		"Revoked":          {revoked, 0, false},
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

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
	"time"

	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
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

// contract: G1
func TestVariableIsNoRemovedCA(t *testing.T) {
	accepting := func(ca string) *v1alpha1.RestApi {
		api := &v1alpha1.RestApi{}
		framework.Must(t, yaml.Unmarshal([]byte("{status: {deployed: true, atProvider: {id: a, state: deployed, acceptedCAs: [partners]}}, "+
			"spec: {forProvider: {policies: [{name: mtls-auth, version: v1, params: {accept: [{ca: '"+ca+"'}]}}]}}}"), api))
		return api
	}
	for ca, paths := range map[string][]string{"other": nil, "${ENV}-ca": {"spec.forProvider.policies[0].params.accept[0].ca"}} {
		it := &item{findings: findings{write: Unchanged, inert: true}, stored: accepting("partners"), mg: accepting(ca), unknowns: unknowns{paths: paths}}
		if it.findWithdrawalWithoutEffect(time.Now()); (it.action() == Refused) != (paths == nil) {
			t.Errorf("a paused API that accepts %s is %s", ca, it.action())
		}
		undeployed := accepting(ca)
		undeployed.Spec.ForProvider.DeploymentState, it.mg = new(v1alpha1.DeploymentStateUndeployed), undeployed
		if it.findWithdrawalWithoutEffect(time.Now()); it.action() != Refused {
			t.Errorf("a paused API that accepts %s, and is undeployed, is %s", ca, it.action())
		}
	}
}

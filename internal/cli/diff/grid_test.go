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
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kstatus "sigs.k8s.io/cli-utils/pkg/kstatus/status"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// An ending is one way to end a token, a key, a CA or an API.
type ending struct {
	of     grantor
	commit func(w *accessWorld)
	// needsDelete is true if the gateway can only delete the object, which takes the management policy Delete.
	needsDelete bool
	// deletes is true if the commit deletes the resource.
	deletes bool
}

func endings() map[string]ending {
	setting := func(patch string) func(*accessWorld) { return func(w *accessWorld) { w.edit(w.id(), patch) } }
	reporting := func(id string) func(*accessWorld) {
		return func(w *accessWorld) {
			w.edit(id, fmt.Sprintf(`{metadata: {annotations: {%s: %q}}}`, v1alpha1.AnnotationLeaked, leak.Fingerprint(w.credential)))
		}
	}
	deleting := func(g grantor) ending {
		return ending{of: g, deletes: true, commit: func(w *accessWorld) {
			// Without the policy Delete, deleting a resource asks to keep its object, and is no withdrawal.
			if policies := w.resource().GetManagementPolicies(); !policiesOf(w.resource()).ShouldDelete() {
				w.change(fmt.Sprintf(`{spec: {managementPolicies: %s}}`, compact(append(policies, xpv2.ManagementActionDelete))))
			}
			delete(w.files, w.id())
		}}
	}
	return map[string]ending{
		"RevokeToken":        {of: tokenGrantor(true), commit: setting(`{spec: {forProvider: {status: REVOKED}}}`)},
		"SuspendToken":       {of: tokenGrantor(false).inPlace(), commit: setting(`{spec: {forProvider: {status: INACTIVE}}}`)},
		"ExpireToken":        {of: tokenGrantor(false), commit: setting(`{spec: {expiresAt: "2020-01-01T00:00:00Z"}}`)},
		"LeakOwnToken":       {of: tokenGrantor(true), commit: reporting("Subscription/shop")},
		"LeakGeneratedToken": {of: tokenGrantor(false), commit: reporting("Subscription/shop")},
		"LeakTokenInPlace":   {of: tokenGrantor(false).inPlace(), commit: reporting("Subscription/shop")},
		"DeleteToken":        deleting(tokenGrantor(false)),

		"DenyAccess": {of: accessGrantor(), commit: func(w *accessWorld) {
			w.edit("APIProduct/maps", `{spec: {denials: [{namespace: default, name: home, plan: free}]}}`)
		}},
		"SuspendAccess": {of: accessGrantor(), commit: func(w *accessWorld) { w.edit("APIAccess/home", `{spec: {suspended: true}}`) }},
		"LeakOfAccess":  {of: accessGrantor(), commit: reporting("APIAccess/home")},

		"SuspendKey":       {of: keyGrantor(true), needsDelete: true, commit: setting(`{spec: {suspended: true}}`)},
		"ExpireKey":        {of: keyGrantor(false), needsDelete: true, commit: setting(`{spec: {forProvider: {expiresAt: "2020-01-01T00:00:00Z"}}}`)},
		"LeakOwnKey":       {of: keyGrantor(true), needsDelete: true, commit: reporting("ApiKey/shop")},
		"LeakGeneratedKey": {of: keyGrantor(false), commit: reporting("ApiKey/shop")},
		"DeleteKey":        deleting(keyGrantor(true)),

		"ReplaceCA": {of: caGrantor(), commit: setting(fmt.Sprintf(`{spec: {forProvider: {certificate: %q}}}`, certtest.CA("next")))},
		"StopAcceptingCA": {of: acceptingGrantor(), commit: setting(
			`{spec: {forProvider: {policies: [{name: mtls-auth, version: v1, params: {accept: [{ca: good}]}}]}}}`)},
		"DeleteCA": deleting(caGrantor()),

		"UndeployAPI": {of: apiGrantor(), commit: setting(`{spec: {forProvider: {deploymentState: undeployed}}}`)},
		"DeleteAPI":   deleting(apiGrantor()),
	}
}

// A situation is the state of a resource before its withdrawal.
type situation struct {
	enter    func(w *accessWorld)
	imported bool
	// stops reports whether the provider cannot, or may not, carry out a withdrawal. If it is nil, all arrive.
	stops func(e ending) bool
	// leave ends the state, after which a stopped withdrawal has to arrive.
	leave func(w *accessWorld)
}

func situations() map[string]situation {
	changing := func(patch string) func(*accessWorld) { return func(w *accessWorld) { w.change(patch) } }
	always := func(ending) bool { return true }
	failing := func(patch func(grantor) string) func(*accessWorld) {
		return func(w *accessWorld) {
			if w.change(patch(w.grantor)); w.resource().GetCondition(v1alpha1.TypeApplied).Status == corev1.ConditionTrue {
				w.t.Fatalf("the edit is applied: %s", w.conditions())
			}
		}
	}
	managing := changing(`{spec: {managementPolicies: ["*"]}}`)
	return map[string]situation{
		"Live":        {enter: func(*accessWorld) {}},
		"Imported":    {enter: func(*accessWorld) {}, imported: true},
		"RefusedEdit": {enter: failing(func(g grantor) string { return g.refused })},
		"Paused": {
			enter: changing(`{metadata: {annotations: {crossplane.io/paused: "true"}}}`), stops: always,
			leave: func(w *accessWorld) { w.patch(`{metadata: {annotations: {crossplane.io/paused: null}}}`) },
		},
		"ObserveOnly": {
			enter: changing(`{spec: {managementPolicies: [Observe]}}`), stops: func(e ending) bool { return !e.deletes }, leave: managing,
		},
		"Orphaning": {
			enter: changing(`{spec: {managementPolicies: [Observe, Create, Update, LateInitialize]}}`), stops: func(e ending) bool { return e.needsDelete }, leave: managing,
		},
		"DanglingReference": {
			enter: failing(func(g grantor) string { return g.dangling }),
			stops: func(e ending) bool { return strings.Contains(e.of.dangling, "providerConfigRef") },
			leave: func(w *accessWorld) {
				w.patch(fmt.Sprintf(`{metadata: {generation: %d}, spec: {providerConfigRef: {name: default}}}`, w.resource().GetGeneration()+1))
			},
		},
		"Terminating": {enter: (*accessWorld).holdDeletion, stops: func(e ending) bool { return e.deletes }, leave: (*accessWorld).releaseDeletion},
		"RefusedLogin": {
			enter: func(w *accessWorld) {
				w.Gateway.SetUsers([]emulator.User{{Name: "other", Password: "other"}}, nil)
				w.apply()
			},
			stops: always, leave: func(w *accessWorld) { w.Gateway.SetUsers(nil, nil) },
		},
	}
}

// Each way to end access meets each state of its resource. Either the router refuses the call, or everything that
// people and tools look at says that access has not ended. A new way or state belongs here, and not in a test of its own.
//
// contract: A17, G5
func TestWithdrawalGrid(t *testing.T) {
	t.Parallel()
	for way, e := range endings() {
		for state, s := range situations() {
			t.Run(way+"/"+state, func(t *testing.T) {
				t.Parallel()
				w := newAccessWorld(t, e.of, s.imported)
				s.enter(w)
				w.wantPasses(true)
				e.commit(w)
				if s.stops == nil || !s.stops(e) {
					w.apply()
					w.wantPasses(false)
					return
				}
				if gate := w.gate(); gate.Code == 0 {
					t.Errorf("diff passes: %+v", gate)
				}
				w.apply()
				w.wantPasses(true)
				w.wantNotEnded()
				s.leave(w)
				w.applyAndRun(11 * time.Minute)
				w.wantPasses(false)
			})
		}
	}
}

func (w *accessWorld) wantNotEnded() {
	w.t.Helper()
	mg := w.resource()
	// A paused resource keeps its conditions, and gets only Synced and Stalled or Reconciling.
	if mg.GetCondition(v1alpha1.TypeApplied).Status == corev1.ConditionTrue && !isPaused(mg) {
		w.t.Errorf("Applied is true: %s", w.conditions())
	}
	if mg.CommonStatus().Withdrawal.PendingWithdrawal == "" {
		w.t.Errorf("status has no pending withdrawal: %s", w.conditions())
	}
	if w.KStatus(mg).Status == kstatus.CurrentStatus {
		w.t.Errorf("kstatus calls the resource current: %s", w.conditions())
	}
	if n := w.manager.PendingWithdrawals(); n != 1 {
		w.t.Errorf("the metric counts %d pending withdrawals, want 1", n)
	}
	if finding := w.diagnose(); !strings.Contains(strings.ToLower(finding), "access has not ended") || strings.Contains(finding, "provider runs") {
		w.t.Errorf("want doctor to say that access has not ended, and not to blame the provider, got %q", finding)
	}
}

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

package life

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"pgregory.net/rapid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// TestUnownedAccess has the lives of TestAdoptedLife that promise more than its invariants.
//
// contract: A17
func TestUnownedAccess(t *testing.T) {
	token, key, ownKey := setup{Legacy: true}, setup{Keys: true}, setup{Keys: true, Own: true}
	for name, life := range map[string]struct {
		setup  setup
		origin string
		live   func(*adoption)
	}{
		"RevocationOvertakesTheAPI":      {token, byLostCluster, endsWhileAPIWaits},
		"OwnKeyOvertakesTheAPI":          {key, byThisCluster, endsWhileAPIWaits},
		"SuspendedKeyIsDeletedByHand":    {key, byHand, func(a *adoption) { a.suspend(); followsAdvice(a) }},
		"LeakedKeyIsDeletedByHand":       {key, byHand, func(a *adoption) { a.commit(a.c, Report(a.value)); followsAdvice(a) }},
		"LostClustersKeyIsDeletedByHand": {key, byLostCluster, func(a *adoption) { a.suspend(); followsAdvice(a) }},
		"SuspendedKeyGetsItsValue":       {ownKey, byHand, func(a *adoption) { a.suspend(); correctsValue(a) }},
		"LeakedKeyGetsItsValue":          {ownKey, byHand, func(a *adoption) { a.commit(a.c, Report(a.value)); correctsValue(a) }},
		"LeakedKeyWithoutCreate":         {ownKey, byHand, func(a *adoption) { a.switchPolicies(noCreate); a.commit(a.c, Report(a.value)); correctsValue(a) }},
		"OverwrittenKeyWithoutCreate": {ownKey, byHand, func(a *adoption) {
			// After a second POST, the router misses the key's deletion.
			a.kind.byHand(a.Gateway, a.c.api, a.value)
			a.switchPolicies(noCreate)
			a.suspend()
			a.wantAccess(false)
		}},
		"OtherSubscriptionsStayQuiet": {token, byHand, othersStayQuiet},
		"OtherKeysStayQuiet":          {ownKey, byHand, othersStayQuiet},
		"LostCreateOfAResumedKey":     {key, byThisCluster, losesCreate},
		"UndeployBeforeATakeover":     {token, byLostCluster, undeploysWhileAPIWaits},
		"LostClustersKeyWithoutExternalName": {key, byLostCluster, func(a *adoption) {
			a.commit(a.c, dropExternalName)
			a.suspend()
			followsAdvice(a)
		}},
		"ObservedKeyWithoutExternalName": {ownKey, byHand, func(a *adoption) {
			a.lose(a.c)
			a.c.git.SetName(meta.GetExternalName(a.c.git))
			dropExternalName(a.c.git)
			a.applyGit()
			a.switchPolicies(onlyObserve)
			a.suspend()
			a.wantAccess(true)
			if a.switchPolicies(manageAll); !strings.Contains(a.wantAccess(true), meta.AnnotationKeyExternalName) {
				a.fail(a.c, "the message does not ask for the external name")
			}
		}},
		"SubscriptionWasReplaced": {setup{Legacy: true, Exclusive: true}, byLostCluster, func(a *adoption) {
			a.deleteOf(a.c)
			a.kind.byHand(a.Gateway, a.c.api, a.value)
			a.toggle(apiWaits)
			a.suspend()
			a.wantAccess(true)
			a.toggle(apiWaits)
			a.wantAccess(false)
		}},
		"ParentIsCorrectedInAnOutage": {key, byHand, func(a *adoption) {
			a.commit(a.c, func(o object) {
				asKey(o).Spec.ForProvider.Parent = v1alpha1.APIKeyParent{Kind: v1alpha1.RestApiKind, ID: new("misspelt")}
			})
			a.suspend()
			a.catchUp()
			a.toggle(outage)
			a.commit(a.c, func(o object) { referTo(o, a.c.api) })
			a.wantAccess(true)
		}},
		"FormerSubscriptionIsBackAtAnObserver": {token, byHand, func(a *adoption) {
			for _, step := range []func() bool{a.restart, a.deleteAtGateway, a.applyAgain, func() bool { return a.switchPolicies(onlyObserve) }} {
				step()
				a.judge()
			}
			a.restoreGateway()
			a.judge()
			a.expire()
			a.judge()
		}},
		"SecretNamesTheSubscription": {token, byThisCluster, func(a *adoption) {
			a.judge()
			a.commit(a.c, dropExternalName)
			a.lose(a.c)
			a.applyGit()
			a.restoreSecrets()
			a.toggle(apiMisspelt)
			a.suspend()
			a.wantAccess(true)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			spectest.Runs(t, 1)
			rapid.Check(t, func(t *rapid.T) { life.live(newAdoption(t, life.setup, life.origin)) })
		})
	}
}

func dropExternalName(o object) { meta.RemoveAnnotations(o, meta.AnnotationKeyExternalName) }

// wantAccess checks whether a withdrawn credential still passes, and that exactly then its withdrawal is pending.
// It returns the message of the condition Applied.
func (a *adoption) wantAccess(passes bool) string {
	a.t.Helper()
	a.judge()
	o := a.get(a.c)
	if a.passes(a.c, a.value) != passes || (a.pending(o) != "") != passes {
		a.fail(a.c, either(passes, "want a call that passes, and a pending withdrawal", "want a refused call, and no pending withdrawal"))
	}
	return o.GetCondition(v1alpha1.TypeApplied).Message
}

func endsWhileAPIWaits(a *adoption) {
	a.toggle(apiWaits)
	// A paused RestApi has no status, even if this cluster owns its API.
	api := a.apiOf(a.c)
	obstacles["a pause"](api)
	framework.Must(a.t, a.Kube.Update(a.t.Context(), api))
	a.judge()
	a.suspend()
	a.wantAccess(false)

	a.toggle(apiWaits)
	a.suspend()
	if a.judge(); !isReady(a.get(a.c)) || !a.passes(a.c, either(a.Keys, a.published(a.c), a.value)) {
		a.fail(a.c, "access has not come back")
	}
}

var advisedDeletion = regexp.MustCompile(`curl -u USER -X DELETE '[^']*(/rest-apis/[^']*)'`)

// followsAdvice deletes a key with the command that its resource gives under any management policies.
func followsAdvice(a *adoption) {
	var command []string
	for _, policies := range []xpv2.ManagementPolicies{manageAll, noDelete, onlyObserve} {
		a.switchPolicies(policies)
		if command = advisedDeletion.FindStringSubmatch(a.wantAccess(true)); command == nil {
			a.fail(a.c, "the message has no command that deletes the key")
		}
	}
	a.Gateway.Do(http.MethodDelete, command[1], nil)
	a.wantAccess(false)
	// The proof outlasts an outage.
	a.toggle(outage)
	a.wantAccess(false)
}

func correctsValue(a *adoption) {
	a.toggle(wrongValue)
	if !strings.Contains(a.wantAccess(true), `the value in Secret "own" is wrong`) {
		a.fail(a.c, "the message does not say that the value is wrong")
	}
	a.toggle(wrongValue)
	a.wantAccess(false)
}

func othersStayQuiet(a *adoption) {
	a.judge()
	for name, edit := range map[string]func(object){
		"copy-of-manifest": func(object) {},
		"copy-of-resource": func(o object) { o.SetAnnotations(a.get(a.c).GetAnnotations()) },
		"new":              func(o object) { dropExternalName(o); referTo(o, "misspelt") },
		"new-with-a-name":  func(o object) { meta.SetExternalName(o, "absent"); o.SetManagementPolicies(onlyObserve) },
	} {
		o := clone(a.c.git)
		o.SetName(name)
		o.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: name})
		a.kind.Suspend(o, true)
		edit(o)
		a.Add(o)
		a.judge()
		framework.Must(a.t, a.Kube.Get(a.t.Context(), client.ObjectKeyFromObject(o), o))
		if a.pending(o) != "" || !a.passes(a.c, a.value) {
			a.t.Fatalf("%s raises an alarm, or has ended another resource's access: %s", name, a.describe(o))
		}
	}
}

func losesCreate(a *adoption) {
	a.judge()
	a.value = a.published(a.c)
	a.suspend()
	a.wantAccess(false)
	a.failNth(1, emulator.Cut().After())
	a.suspend()
	a.step()
	a.toggle(outage)
	a.suspend()
	a.wantAccess(true)
	a.toggle(outage)
	a.wantAccess(false)
}

func undeploysWhileAPIWaits(a *adoption) {
	a.toggle(apiWaits)
	api := a.apiOf(a.c)
	api.Spec.ForProvider.DeploymentState = new(v1alpha1.DeploymentStateUndeployed)
	framework.Must(a.t, a.Kube.Update(a.t.Context(), api))
	for _, serves := range []bool{true, false} {
		a.judge()
		if api = a.apiOf(a.c); a.passes(a.c, a.value) != serves || (api.Status.PendingWithdrawal != "") != serves {
			a.t.Fatalf("want served calls and a pending withdrawal to be %t: %s", serves, a.describe(api))
		}
		a.Gateway.DeleteAPI(a.c.api)
	}
}

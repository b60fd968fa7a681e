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

package lifecycletest

import (
	"fmt"
	"net/http"
	"reflect"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/events"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// ArtifactFields are paths in the spec.forProvider of an artifact. A path is empty if the kind lacks the field.
type ArtifactFields struct {
	// Policies holds the policies of all routes.
	Policies string
	// URL and Auth are those of the backend.
	URL, Auth string
	// Link is the handle of another object that the artifact needs.
	Link string
}

// An undeployScenario has an artifact that serves calls, and sends the value of a Secret to its backend.
type undeployScenario[T resource.ModernManaged] struct {
	*Scenario[T]

	paths ArtifactFields
	mg    T
}

const backendKey = "the-key-of-the-backend"

func backendSecret() *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: "backend"}, Data: map[string][]byte{"key": []byte(backendKey)}}
}

// RunUndeploy runs the scenarios of an undeploy beside an edit that cannot be applied.
func (f *Fixture[T]) RunUndeploy(t *testing.T, paths ArtifactFields) {
	type state = undeployScenario[T]
	run := func(name string, applies bool, play func(state)) {
		if !applies {
			return
		}
		t.Run(name, func(t *testing.T) {
			s := f.startUndeploy(t, paths, emulator.Options{})
			s.setPolicy("v1")
			s.wantServed()
			play(s)
		})
	}
	run("MissingSecret", true, state.missingSecret)
	run("DeniedSecret", true, func(s state) { s.DenySecrets(); s.wantUndeployedAlone() })
	run("MissingReference", paths.Link != "", func(s state) { s.set(paths.Link, `"absent"`); s.wantUndeployedAlone() })
	run("RefusedSpec", true, func(s state) { s.setPolicy("v9"); s.wantUndeployedAlone() })
	run("TakenName", true, func(s state) { s.takeOthersName(); s.wantUndeployedAlone() })
	run("RouteConflict", true, state.routeConflict)
	run("EditedExternalName", true, func(s state) { s.Edit(s.mg, f.ExternalName("other")); s.wantUndeployedAlone() })
	run("InvalidExternalName", true, func(s state) { s.Edit(s.mg, f.ExternalName("a/b")); s.wantUndeployedAlone() })
	run("RestoredWithoutStatus", true, func(s state) { s.deleteSecret(); s.dropStatus(s.mg); s.wantUndeployedAlone() })
	run("PostponedDeletion", true, state.postponedDeletion)
	run("FailedDeletion", true, state.failedDeletion)
	run("LostPolicy", true, state.lostPolicy)
	run("LostGatewaySecret", true, state.lostGatewaySecret)
	run("RefusedBackend", f.Collection != emulator.LLMProxies, state.refusedBackend)
	run("RemovedAuth", paths.Auth != "", state.removedAuth)
	run("LostRequest", true, func(s state) { s.failsOnce(emulator.Cut().Before()) })
	run("LostAnswer", true, func(s state) { s.failsOnce(emulator.Cut().After()) })
	run("ReplicaDies", true, state.replicaDies)
	run("ReplicaDiesDuringAWait", true, func(s state) { s.deleteSecret(); s.replicaDies() })
	run("DeployedAgainDuringARefusal", true, func(s state) { s.setPolicy("v9"); s.wantKeptUndeployed() })
	run("DeployedAgainDuringAWait", true, func(s state) { s.deleteSecret(); s.wantKeptUndeployed() })
	run("NoUpdatePolicy", true, func(s state) { s.Edit(s.mg, f.Policies(observe, create, remove)); s.wantLeftAlone() })
	run("OtherOwner", true, func(s state) { s.SetOwner(f.Name, foreignOwner); s.wantLeftAlone() })
	run("Renamed", true, state.renamed)
	run("ImpossibleUntilCorrected", paths.URL != "", state.impossibleUntilCorrected)
	run("ImpossibleUntilDeleted", paths.URL != "", func(s state) { s.impossible(); s.DeleteAndWait(s.mg); s.wantCall(http.StatusNotFound) })

	if _, hasKeys := any(f.Resource()).(v1alpha1.KeyParent); hasKeys {
		t.Run("HandMadeKey", func(t *testing.T) { f.runHandMadeKey(t, paths) })
	}
	if paths.Auth != "" && f.Collection != emulator.Agents {
		t.Run("GatewayKeepsNoCredential", func(t *testing.T) {
			s := f.startUndeploy(t, paths, emulator.Options{Version: emulator.Version110})
			s.paths.Policies = ""
			s.wantServed()
			s.deleteSecret()
			s.wantUndeployed()
			s.wantQuiet()
			s.redeploy()
		})
	}
}

func (f *Fixture[T]) startUndeploy(t *testing.T, paths ArtifactFields, o emulator.Options) undeployScenario[T] {
	t.Helper()
	mg := f.Resource()
	s := undeployScenario[T]{Scenario: f.StartWith(t, scenario.Options{Unrecorded: true, Gateway: o}, mg, backendSecret()), paths: paths, mg: mg}
	if paths.Auth != "" {
		s.set(paths.Auth, `{"type": "api-key", "header": "X-Auth", "valueSecretRef": {"name": "backend", "key": "key"}}`)
	}
	return s
}

func (s undeployScenario[T]) missingSecret() {
	served := s.object(s.f.Name)
	s.deleteSecret()
	s.set("displayName", `"Edited"`)
	s.wantUndeployedAlone()
	s.WantRefused(s.mg, v1alpha1.ReasonValueSecretMissing)
	s.wantQuiet()

	s.deployByHand(served)
	s.ReconcileTimes(1, s.mg)
	s.wantCall(http.StatusNotFound)
	s.redeploy()
}

// deployByHand undoes an undeploy. The state of a GraphQL API has no effect, so it gets its served spec back.
func (s undeployScenario[T]) deployByHand(served object) {
	s.t.Helper()
	s.editByHand(s.f.Name, func(doc fields) {
		if s.f.Collection == emulator.GraphQLAPIs {
			doc["spec"] = served.field("spec")
		}
		s.setJSON(doc, "spec.deploymentState", `"deployed"`)
	})
	s.wantCall(http.StatusOK)
}

func (s undeployScenario[T]) routeConflict() {
	other := s.f.resourceFor("other", s.f.Change)
	s.Add(other)
	s.SettleReady(other)
	s.Edit(s.mg, s.f.Change)
	s.WantRefused(s.mg, v1alpha1.ReasonRouteConflict)
	s.undeploy()
	s.deleteByHand("other") // It would answer the call.
	s.wantCall(http.StatusNotFound)
}

func (s undeployScenario[T]) postponedDeletion() {
	s.Edit(s.mg, func(mg T) { meta.AddFinalizer(mg, "example.org/backup") })
	s.Delete(s.mg)
	s.wantUndeployedAlone()
	// One read shows that the artifact is the resource's own to delete, and another compares it with the spec.
	s.wantOnlyReads(2)
}

func (s undeployScenario[T]) failedDeletion() {
	s.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodDelete}, emulator.Status(http.StatusInternalServerError, "boom")))
	s.Delete(s.mg)
	s.wantUndeployedAlone()
}

func (s undeployScenario[T]) lostPolicy() {
	s.Gateway.RestartWithout("set-headers")
	s.deleteSecret()
	s.wantUndeployed()
	s.wantQuiet()
	s.Gateway.RestartWithout()
	s.redeploy()
}

func (s undeployScenario[T]) lostGatewaySecret() {
	s.deleteSecret()
	s.deleteGatewaySecrets()
	s.wantUndeployed()
	s.wantQuiet()
	s.redeploy()
}

// refusedBackend stands for a network access control that permits a list of hosts.
func (s undeployScenario[T]) refusedBackend() {
	s.Gateway.PermitHosts("other.example.org")
	s.undeploy()
	s.wantPending(true)
	s.WantCondition(s.Get(s.mg), xpv2.TypeSynced, corev1.ConditionFalse, `let it permit the host "undeployed.invalid."`)

	s.Gateway.PermitHosts("undeployed.invalid.")
	s.Restart()
	s.ReconcileTimes(1, s.mg)
	s.wantCall(http.StatusNotFound)
	s.wantPending(false)

	s.Gateway.PermitHosts()
	s.set("deploymentState", `"deployed"`)
	s.wantServed()
}

// removedAuth leaves an MCP proxy with a placeholder, whose value the gateway hides and does not keep.
func (s undeployScenario[T]) removedAuth() {
	s.set(s.paths.Auth, "null")
	s.SettleReady(s.mg)
	s.deleteSecret()
	s.wantUndeployedAlone()
}

func (s undeployScenario[T]) failsOnce(fault emulator.Fault) {
	s.deleteSecret()
	s.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPut}, fault))
	s.undeploy()
	s.wantPending(true)
	s.ReconcileTimes(1, s.mg)
	s.wantCall(http.StatusNotFound)
	s.wantPending(false)
}

// replicaDies stores the undeploy, and tells neither the provider nor the router.
func (s undeployScenario[T]) replicaDies() {
	stop := s.Gateway.Inject(emulator.Always(emulator.Match{Method: http.MethodPut, Kind: s.f.Collection}, emulator.ReplicaDies()))
	s.undeploy()
	s.Restart()
	s.ReconcileTimes(1, s.mg)
	s.wantCall(http.StatusOK)
	s.wantPending(true)

	stop()
	s.Advance(time.Minute)
	s.ReconcileTimes(1, s.mg)
	s.wantCall(http.StatusNotFound)
	s.wantPending(false)
	s.wantQuiet()
}

// impossible has the gateway lose a secret that the backend's URL needs, so that it refuses every copy.
func (s undeployScenario[T]) impossible() {
	s.Gateway.AddSecret("path", "v1")
	s.set(s.paths.URL, strconv.Quote(`https://backend.example.org/{{ secret "path" }}`))
	s.wantServed()
	s.deleteSecret()
	s.deleteGatewaySecrets()
	s.undeploy()
	s.wantCall(http.StatusOK)
	s.wantPending(true)
	s.WantCondition(s.Get(s.mg), xpv2.TypeSynced, corev1.ConditionFalse, "so that the whole spec can be applied", "delete the resource")
}

func (s undeployScenario[T]) impossibleUntilCorrected() {
	s.impossible()
	s.Add(backendSecret())
	s.set(s.paths.URL, `"https://backend.example.org"`)
	s.wantUndeployed()
}

func (s undeployScenario[T]) set(path, value string) {
	s.setInSpec(s.mg, optInField{path: path}, value)
}

func (s undeployScenario[T]) setPolicy(version string) {
	const header = `{"name": "X-Policy", "value": {"valueFrom": {"secretKeyRef": {"name": "backend", "key": "key"}}}}`
	s.set(s.paths.Policies, fmt.Sprintf(`[{"name": "set-headers", "version": %q, "params": {"request": {"headers": [%s]}}}]`, version, header))
}

func (s undeployScenario[T]) takeOthersName() {
	other := s.addByHand("other")
	for _, name := range []string{"displayName", "version"} {
		s.set(name, strconv.Quote(other.text("spec", name)))
	}
}

func (s undeployScenario[T]) deleteSecret() {
	framework.Must(s.t, s.Kube.Delete(s.t.Context(), backendSecret()))
}

func (s undeployScenario[T]) deleteGatewaySecrets() {
	for _, secret := range s.Gateway.Secrets() {
		s.Gateway.Do(http.MethodDelete, "/secrets/"+secret.Handle, nil)
	}
}

func (s undeployScenario[T]) undeploy() {
	s.set("deploymentState", `"undeployed"`)
	s.ReconcileTimes(1, s.mg)
}

// redeploy checks that only the whole spec deploys the artifact again.
func (s undeployScenario[T]) redeploy() {
	s.t.Helper()
	s.set("deploymentState", `"deployed"`)
	s.ReconcileTimes(1, s.mg)
	s.wantCall(http.StatusNotFound)
	s.Add(backendSecret())
	s.wantServed()
}

func (s undeployScenario[T]) wantCall(want int) emulator.Answer {
	s.t.Helper()
	got := s.Gateway.CallWith(s.f.Collection, s.f.Name, "")
	if got.Status != want {
		s.t.Fatalf("a call gets %d, want %d; the errors were %v", got.Status, want, s.Errors)
	}
	return got
}

func (s undeployScenario[T]) wantServed() {
	s.t.Helper()
	s.SettleReady(s.mg)
	got := s.wantCall(http.StatusOK).UpstreamHeader
	for header, path := range map[string]string{"X-Policy": s.paths.Policies, "X-Auth": s.paths.Auth} {
		if path != "" && got.Get(header) != backendKey {
			s.t.Errorf("the backend gets %s: %q, want its key", header, got.Get(header))
		}
	}
}

func (s undeployScenario[T]) wantPending(want bool) {
	s.t.Helper()
	mg, _ := resource.Managed(s.Get(s.mg)).(v1alpha1.Managed)
	if got := mg.CommonStatus().Withdrawal.PendingWithdrawal; strings.Contains(got, "undeployed") != want {
		s.t.Errorf("status.pendingWithdrawal is %q, want a pending undeploy: %t", got, want)
	}
}

func (s undeployScenario[T]) wantUndeployed() {
	s.t.Helper()
	s.undeploy()
	s.wantCall(http.StatusNotFound)
	s.wantPending(false)
	if spec := fmt.Sprint(s.object(s.f.Name).field("spec")); !strings.Contains(spec, ".invalid") {
		s.t.Errorf("the artifact has no private host, and so keeps its routes: %s", spec)
	}
}

func (s undeployScenario[T]) wantUndeployedAlone() {
	s.t.Helper()
	before := s.object(s.f.Name)
	s.wantUndeployed()
	after := s.object(s.f.Name)
	kept := []string{"metadata", "spec.upstream", "spec.provider"}
	if s.f.Collection == emulator.GraphQLAPIs {
		kept = []string{"metadata.labels"} // Its backends move into an annotation.
	}
	for _, field := range append(kept, "spec.displayName", "spec."+s.paths.Policies) {
		if path := strings.Split(field, "."); !reflect.DeepEqual(before.field(path...), after.field(path...)) {
			s.t.Errorf("the undeploy has changed %s from %v to %v", field, before.field(path...), after.field(path...))
		}
	}
}

func (s undeployScenario[T]) wantLeftAlone() {
	s.t.Helper()
	s.deleteSecret()
	s.undeploy()
	s.wantCall(http.StatusOK)
}

// wantQuiet allows a later reconcile only the read of Observe, which a running provider answers from its cache.
func (s undeployScenario[T]) wantQuiet() {
	s.t.Helper()
	s.wantOnlyReads(1)
}

func (s undeployScenario[T]) wantOnlyReads(reads int) {
	s.t.Helper()
	s.Gateway.ResetJournal()
	updates := s.Events.Count(events.ReasonUpdated)
	s.Advance(time.Hour)
	s.ReconcileTimes(1, s.mg)
	s.WantEvents(events.ReasonUpdated, updates)
	if n := s.Gateway.Count(emulator.Match{Kind: s.f.Collection, ID: s.f.Name}); n > reads || s.Gateway.Writes() > 0 {
		s.t.Errorf("a later reconcile sends %d requests for the artifact, and %d writes, want only %d reads", n, s.Gateway.Writes(), reads)
	}
}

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
	"net/http"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// The scenarios in this file delete an artifact that has a key which no resource manages. They run the provider's
// scheduler, and give it less than a poll for each step.

const (
	handMadeKey = "the-key-that-somebody-has-made-by-hand"
	// atOnce is too short for a poll.
	atOnce = 2 * time.Second
)

type keyScenario[T resource.ModernManaged] struct {
	undeployScenario[T]

	provider *scenario.Manager
	manifest T
}

func (f *Fixture[T]) runHandMadeKey(t *testing.T, paths ArtifactFields) {
	run := func(name string, play func(keyScenario[T])) {
		t.Run(name, func(t *testing.T) {
			s := keyScenario[T]{undeployScenario: f.startUndeploy(t, paths, emulator.Options{})}
			s.setPolicy("v1")
			s.manifest = s.Get(s.mg)
			s.wantServed()
			if !s.Gateway.AddAPIKey("/"+string(f.Collection)+"/"+f.Name, "by-hand", handMadeKey) {
				t.Fatal("cannot add the key")
			}
			s.provider = s.Schedule(scenario.Scheduled(f.Kind))
			s.provider.RunOnePoll()
			play(s)
		})
	}
	run("ManifestReturns", func(s keyScenario[T]) {
		s.wantDeletionWaits()
		s.Edit(s.mg, f.Policies(observe))
		s.wantResourceGone()
		s.wantKey(true)
		s.wantBackWith(s.manifest)
	})
	run("SuccessorComesLater", func(s keyScenario[T]) {
		s.wantDeletionWaits()
		f.called("successor")(s.manifest)
		meta.SetExternalName(s.manifest, f.Name)
		s.wantBackWith(s.manifest)
		s.wantResourceGone()
	})
	run("ConsentWhileTerminating", func(s keyScenario[T]) {
		s.wantDeletionWaits()
		s.Edit(s.mg, consent[T]("yes"))
		s.provider.Run(atOnce)
		s.wantKey(true)
		s.Edit(s.mg, consent[T]("true"))
		s.wantResourceGone()
		s.wantKey(false)
		s.WantObjects()
	})
	run("ConsentBeforehand", func(s keyScenario[T]) {
		s.Edit(s.mg, consent[T]("true"))
		s.Delete(s.mg)
		s.wantResourceGone()
		s.wantKey(false)
	})
	run("KeyIsDeletedByHand", func(s keyScenario[T]) {
		s.wantDeletionWaits()
		s.Gateway.Do(http.MethodDelete, "/"+string(f.Collection)+"/"+f.Name+"/api-keys/by-hand", nil)
		s.provider.RunOnePoll()
		s.wantResourceGone()
		s.WantObjects()
	})
	run("KeysAreUnknown", func(s keyScenario[T]) {
		s.Gateway.Inject(emulator.Always(emulator.Match{Kind: emulator.APIKeys, Lists: true}, emulator.Denied(http.StatusForbidden)))
		s.wantDeletionWaits()
	})
	run("NoUpdatePolicy", func(s keyScenario[T]) {
		s.Edit(s.mg, f.Policies(observe, create, remove))
		s.wantDeletionWaits()
	})
	run("BackendSecretGoesToo", func(s keyScenario[T]) {
		s.deleteSecret()
		s.wantDeletionWaits()
	})
	run("DeployedAgainByHand", func(s keyScenario[T]) {
		s.wantDeletionWaits()
		s.editByHand(f.Name, func(doc fields) { s.setJSON(doc, "spec.deploymentState", `"deployed"`) })
		s.provider.RunOnePoll()
		s.wantOffline()
	})
	run("LostAnswer", func(s keyScenario[T]) {
		puts := emulator.Match{Method: http.MethodPut, Kind: f.Collection}
		answer := s.Gateway.Inject(emulator.Always(puts, emulator.Cut().After()))
		s.Delete(s.mg)
		if s.provider.Run(atOnce); s.provider.PendingWithdrawals() != 1 {
			s.t.Errorf("an undeploy without a response counts as done")
		}
		answer()
		s.provider.RunOnePoll()
		s.wantOffline()
	})
}

func consent[T resource.ModernManaged](value string) func(T) {
	return func(mg T) { meta.AddAnnotations(mg, map[string]string{v1alpha1.AnnotationDeleteCredentials: value}) }
}

func (s keyScenario[T]) wantDeletionWaits() {
	s.t.Helper()
	s.Delete(s.mg)
	s.provider.Run(atOnce)
	s.wantOffline()
	writes, version := s.GatewayWrites(), s.Get(s.mg).GetResourceVersion()
	if s.provider.Run(5 * scenario.Poll); s.GatewayWrites() != writes || s.Get(s.mg).GetResourceVersion() != version {
		s.t.Errorf("the provider goes on writing while the deletion waits")
	}
}

func (s keyScenario[T]) wantOffline() {
	s.t.Helper()
	s.wantKey(true)
	s.wantCall(http.StatusNotFound)
	got := s.Get(s.mg)
	s.WantCondition(got, v1alpha1.TypeApplied, corev1.ConditionFalse, "[Observe]", v1alpha1.AnnotationDeleteCredentials+"=true")
	if reason := got.GetCondition(v1alpha1.TypeApplied).Reason; reason != xpv2.ReasonDeleting || s.provider.PendingWithdrawals() != 0 {
		s.t.Errorf("want the reason Deleting and no pending withdrawal, got %s and %d", reason, s.provider.PendingWithdrawals())
	}
}

func (s keyScenario[T]) wantKey(want bool) {
	s.t.Helper()
	if _, got := s.Gateway.APIKeyWithValue(handMadeKey); got != want {
		s.t.Fatalf("the gateway has the key: %t, want %t", got, want)
	}
}

func (s keyScenario[T]) wantResourceGone() {
	s.t.Helper()
	if s.provider.Run(atOnce); s.Exists(s.mg) {
		s.t.Fatalf("the resource stays: %s", s.Get(s.mg).GetCondition(xpv2.TypeSynced).Message)
	}
}

func (s keyScenario[T]) wantBackWith(manifest T) {
	s.t.Helper()
	manifest.SetResourceVersion("")
	manifest.SetUID("uid-applied-again")
	s.Add(manifest)
	s.provider.Run(atOnce)
	s.WantReady(s.Get(manifest))
	s.wantCall(http.StatusOK)
	s.wantKey(true)
}

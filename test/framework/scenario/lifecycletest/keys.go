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
	"sigs.k8s.io/controller-runtime/pkg/client"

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
		s.wantSoftDeleted()
		s.wantBackWith(s.manifest)
	})
	run("RefusedBackend", func(s keyScenario[T]) {
		s.Gateway.PermitHosts("undeployed.invalid.")
		s.wantSoftDeleted()
		s.Gateway.PermitHosts()
		s.wantBackWith(s.manifest)
	})
	run("ReturnsWithTheHandle", func(s keyScenario[T]) {
		s.wantSoftDeleted()
		f.called("successor")(s.manifest)
		meta.SetExternalName(s.manifest, f.Name)
		s.wantBackWith(s.manifest)
	})
	run("ReturnsWithTheDisplayName", func(s keyScenario[T]) {
		s.wantSoftDeleted()
		s.provider.Restart()
		f.called("successor")(s.manifest)
		s.wantBackWith(s.manifest)
	})
	run("RenamedWithTheDisplayName", func(s keyScenario[T]) {
		s.provider.Around = func(_ string, _ client.ObjectKey, reconcile func()) {
			reconcile()
			s.wantCall(http.StatusOK)
		}
		f.called("successor")(s.manifest)
		s.applyAgain(s.manifest)
		s.Delete(s.mg)
		s.wantResourceGone()
		s.wantServedBy(s.manifest)
	})
	run("OtherURL", func(s keyScenario[T]) {
		s.wantSoftDeleted()
		s.applyAgain(s.manifest)
		s.setInSpec(s.manifest, optInField{path: "context"}, `"/months-later"`)
		s.provider.RunOnePoll()
		s.WantCondition(s.Get(s.manifest), v1alpha1.TypeApplied, corev1.ConditionFalse, "another context or other hosts")
		s.wantCall(http.StatusNotFound)

		s.Edit(s.manifest, f.Adopt)
		s.provider.Run(atOnce)
		s.wantCall(http.StatusOK)
	})
	run("OtherNamespace", func(s keyScenario[T]) {
		s.wantSoftDeleted()
		secret := backendSecret()
		secret.Namespace = otherTeam
		s.Add(secret)
		s.manifest.SetNamespace(otherTeam)
		meta.SetExternalName(s.manifest, f.Name)
		s.applyAgain(s.manifest)
		s.provider.RunOnePoll()
		s.WantCondition(s.Get(s.manifest), v1alpha1.TypeApplied, corev1.ConditionFalse, "Takeover")
		s.wantCall(http.StatusNotFound)

		s.Edit(s.manifest, f.Adopt)
		s.provider.Run(atOnce)
		s.wantCall(http.StatusOK)
		s.wantKey(true)
	})
	run("Consent", func(s keyScenario[T]) {
		s.Edit(s.mg, consent[T]("true"))
		s.Delete(s.mg)
		s.wantResourceGone()
		s.wantKey(false)
	})
	run("ConsentAfterwards", func(s keyScenario[T]) {
		s.wantSoftDeleted()
		consent[T]("true")(s.manifest)
		s.applyAgain(s.manifest)
		s.set("deploymentState", `"undeployed"`)
		s.provider.Run(atOnce)
		s.wantCall(http.StatusNotFound)
		s.Delete(s.mg)
		s.wantResourceGone()
		s.wantKey(false)
		s.WantObjects()
		if left := s.Gateway.Secrets(); len(left) > 0 {
			s.t.Errorf("the gateway keeps the secrets %v", left)
		}
	})
	run("InvalidConsent", func(s keyScenario[T]) {
		s.Edit(s.mg, consent[T]("yes"))
		s.provider.Run(atOnce)
		s.WantCondition(s.Get(s.mg), v1alpha1.TypeApplied, corev1.ConditionFalse, `is "yes"; set it to "true" or "false"`)
		s.wantSoftDeleted()
	})
	run("KeysAreHidden", func(s keyScenario[T]) {
		s.Gateway.Inject(emulator.Always(emulator.Match{Kind: emulator.APIKeys, Lists: true}, emulator.Denied(http.StatusForbidden)))
		s.wantSoftDeleted()
	})
	run("ListFailsOnce", func(s keyScenario[T]) {
		s.Gateway.Do(http.MethodDelete, "/"+string(f.Collection)+"/"+f.Name+"/api-keys/by-hand", nil)
		s.Gateway.Inject(emulator.FailOnce(emulator.Match{Kind: emulator.APIKeys, Lists: true}, emulator.Status(http.StatusInternalServerError, "boom")))
		s.Delete(s.mg)
		s.wantResourceGone()
		s.WantObjects()
	})
	run("ListKeepsFailing", func(s keyScenario[T]) {
		s.Gateway.Inject(emulator.Always(emulator.Match{Kind: emulator.APIKeys, Lists: true}, emulator.Status(http.StatusInternalServerError, "boom")))
		s.Delete(s.mg)
		s.provider.Run(atOnce)
		s.wantCall(http.StatusNotFound)
		s.provider.RunOnePoll()
		s.wantResourceGone()
		s.wantKey(true)
	})
	run("NoUpdatePolicy", func(s keyScenario[T]) {
		s.Edit(s.mg, f.Policies(observe, create, remove))
		s.wantSoftDeleted()
		f.Policies(observe, create, remove)(s.manifest)
		s.wantBackWith(s.manifest)
	})
	run("BackendSecretGoesToo", func(s keyScenario[T]) {
		s.deleteSecret()
		s.wantSoftDeleted()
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
		s.wantResourceGone()
		s.wantCall(http.StatusNotFound)
	})
}

func consent[T resource.ModernManaged](value string) func(T) {
	return func(mg T) { meta.AddAnnotations(mg, map[string]string{v1alpha1.AnnotationDeleteCredentials: value}) }
}

func (s keyScenario[T]) wantSoftDeleted() {
	s.t.Helper()
	s.Delete(s.mg)
	s.wantResourceGone()
	s.wantKey(true)
	s.wantCall(http.StatusNotFound)
	s.WantEvents("SoftDeleted", 1)
	if err := s.Gateway.CanRestart(); err != nil {
		s.t.Errorf("the gateway cannot restart: %v", err)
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

// applyAgain creates a resource from a copy of an earlier one.
func (s keyScenario[T]) applyAgain(manifest T) {
	manifest.SetResourceVersion("")
	manifest.SetUID("uid-applied-again")
	s.Add(manifest)
}

func (s keyScenario[T]) wantBackWith(manifest T) {
	s.t.Helper()
	s.applyAgain(manifest)
	s.provider.Run(atOnce)
	s.wantServedBy(manifest)
}

func (s keyScenario[T]) wantServedBy(mg T) {
	s.t.Helper()
	s.WantReady(s.Get(mg))
	s.wantCall(http.StatusOK)
	s.wantKey(true)
	s.WantObjects(s.f.Name)
	if secrets := s.Gateway.Secrets(); len(secrets) != 1 {
		s.t.Errorf("want only the secret of the present owner, got %v", secrets)
	}
}

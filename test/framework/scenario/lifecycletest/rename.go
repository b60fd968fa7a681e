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

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// A rename has a resource that owns its object, and a new resource with the same external name.
type rename[T resource.ModernManaged] struct {
	*Scenario[T]

	provider  *scenario.Manager
	old, next T
}

func (f *Fixture[T]) startRename(t *testing.T, changes ...func(T)) rename[T] {
	t.Helper()
	r := rename[T]{old: f.Resource()}
	r.Scenario, r.provider = f.StartScheduled(t, r.old)
	r.provider.RunOnePoll()
	r.next = f.Resource(append([]func(T){f.called("successor"), f.createdAt(later), f.ExternalName(r.object(f.Name).id)}, changes...)...)
	r.Gateway.ResetJournal()
	r.Add(r.next)
	return r
}

// runRename runs the scenarios of a resource that is renamed in Git: apply, then prune.
func (f *Fixture[T]) runRename(t *testing.T) {
	t.Run("PruneLater", func(t *testing.T) {
		r := f.startRename(t, f.Change)
		r.provider.Run(20 * scenario.Poll)
		r.Delete(r.old)
		r.wantPassedOn()
	})
	t.Run("PruneAtOnce", func(t *testing.T) {
		r := f.startRename(t)
		r.Delete(r.old)
		r.wantPassedOn()
	})
	t.Run("RestartAtEachStep", func(t *testing.T) {
		r := f.startRename(t)
		r.Delete(r.old)
		for _, mg := range []T{r.old, r.next} {
			r.Restart()
			r.ReconcileTimes(1, mg)
		}
		r.provider.Restart()
		r.wantPassedOn()
	})
	if !f.byHandle() {
		t.Run("NewName", func(t *testing.T) {
			r := f.startRename(t, f.renamed(otherName))
			r.provider.RunOnePoll()
			r.Delete(r.old)
			r.wantPassedOn()
			r.WantObjects(otherName)
		})
	}

	pause := func(mg T) { meta.AddAnnotations(mg, map[string]string{meta.AnnotationKeyReconciliationPaused: "true"}) }
	for name, change := range map[string]func(T){
		"Observer":       f.Policies(observe),
		"Paused":         pause,
		"OtherNamespace": func(mg T) { mg.SetNamespace(otherTeam) },
		"OtherConfig": func(mg T) {
			mg.SetProviderConfigReference(&xpv2.ProviderConfigReference{Kind: "ProviderConfig", Name: "other"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := f.startRename(t, change)
			r.provider.RunOnePoll()
			r.Delete(r.old)
			r.wantDeleted()
		})
	}
	if f.byHandle() {
		f.runHandOver(t)
		return
	}
	for name, leave := range map[string]func(rename[T]){
		"SuccessorIsDeleted": func(r rename[T]) { r.Delete(r.next) },
		"SuccessorObserves":  func(r rename[T]) { r.Edit(r.next, f.Policies(observe)) },
	} {
		t.Run(name, func(t *testing.T) {
			r := f.startRename(t)
			// The successor is never reconciled, so it takes nothing over.
			r.provider.Around = func(_ string, key client.ObjectKey, reconcile func()) {
				if key.Name != r.next.GetName() {
					reconcile()
				}
			}
			r.Delete(r.old)
			r.provider.Run(atOnce)
			r.WantCondition(r.Get(r.old), xpv2.TypeSynced, corev1.ConditionFalse, `"successor"`)
			leave(r)
			r.wantDeleted()
		})
	}
}

// runHandOver runs the scenarios of the kinds whose deleted resource does the whole hand-over.
func (f *Fixture[T]) runHandOver(t *testing.T) {
	t.Run("SuccessorIsNeverReconciled", func(t *testing.T) {
		r := f.startRename(t)
		r.provider.Around = func(_ string, key client.ObjectKey, reconcile func()) {
			if key.Name != r.next.GetName() || r.old.GetName() == key.Name {
				reconcile()
			}
		}
		r.Delete(r.old)
		if r.provider.Run(atOnce); r.Exists(r.old) || r.deletes() > 0 {
			t.Fatalf("the old resource stays: %t, after %d deletes", r.Exists(r.old), r.deletes())
		}
		r.Delete(r.next)
		r.old = r.next
		r.wantDeleted()
	})
	t.Run("Orphaned", func(t *testing.T) {
		r := f.startRename(t)
		r.Edit(r.old, f.Policies(observe, xpv2.ManagementActionCreate, xpv2.ManagementActionUpdate))
		r.provider.RunOnePoll()
		r.Delete(r.old)
		r.wantPassedOn()
	})
}

func (r rename[T]) deletes() int {
	return r.Gateway.Count(emulator.Match{Method: http.MethodDelete, Kind: r.f.Collection})
}

func (r rename[T]) wantPassedOn() {
	r.t.Helper()
	if r.provider.Run(atOnce); r.Exists(r.old) || r.deletes() > 0 {
		r.t.Fatalf("the old resource stays: %t, after %d deletes", r.Exists(r.old), r.deletes())
	}
	r.WantReady(r.Get(r.next))
	r.WantCondition(r.Get(r.next), v1alpha1.TypeApplied, corev1.ConditionTrue)
}

func (r rename[T]) wantDeleted() {
	r.t.Helper()
	if r.provider.Run(atOnce); r.Exists(r.old) || r.deletes() != 1 {
		r.t.Errorf("the old resource stays: %t, after %d deletes", r.Exists(r.old), r.deletes())
	}
}

// renamed judges each reconcile of a rename by a call, which needs the artifact's secrets at the gateway.
func (s undeployScenario[T]) renamed() {
	next := s.Get(s.mg)
	next.SetResourceVersion("")
	next.SetFinalizers(nil)
	next.SetAnnotations(map[string]string{meta.AnnotationKeyExternalName: s.f.Name})
	s.f.called("successor")(next)
	provider, secrets := s.Schedule(scenario.Scheduled(s.f.Kind)), len(s.Gateway.Secrets())
	provider.Around = func(_ string, _ client.ObjectKey, reconcile func()) {
		reconcile()
		s.wantCall(http.StatusOK)
	}
	s.Add(next)
	s.dropStatus(next)
	provider.RunOnePoll()
	s.Delete(s.mg)
	provider.Run(atOnce)
	if s.Exists(s.mg) || len(s.Gateway.Secrets()) != secrets || s.Gateway.CanRestart() != nil {
		s.t.Errorf("the old resource stays: %t; the gateway has %d secrets for %d, and its restart: %v", s.Exists(s.mg), len(s.Gateway.Secrets()), secrets, s.Gateway.CanRestart())
	}
	s.mg = next
	s.wantServed()
}

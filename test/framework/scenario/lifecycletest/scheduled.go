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
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// The scenarios in this file run the provider's scheduler, so a resource is reconciled only if something wakes it.

// StartScheduled starts an unrecorded scenario under a scenario.Manager.
func (f *Fixture[T]) StartScheduled(t scenario.TB, resources ...client.Object) (*Scenario[T], *scenario.Manager) {
	t.Helper()
	s := f.StartWith(t, scenario.Options{Unrecorded: true}, resources...)
	return s, s.Schedule(scenario.Scheduled(f.Kind))
}

func (f *Fixture[T]) wokenByFreeName(t *testing.T) {
	mg := f.Resource()
	s, m := f.StartScheduled(t, mg)
	s.addByHand(f.Name)
	m.WantLongBackoff(mg)
	s.deleteByHand(f.Name)
	m.RunOnePoll()
	s.WantReady(s.Get(mg))
}

// An object that is deleted while the gateway refuses its update is created again.
func (f *Fixture[T]) wokenDuringRefusal(t *testing.T) {
	mg := f.Resource()
	s, m := f.StartScheduled(t, mg)
	m.RunOnePoll()
	accept := s.Gateway.Inject(emulator.Always(emulator.Match{Method: http.MethodPut, Kind: f.Collection}, emulator.Status(http.StatusBadRequest, "refused")))
	s.Edit(mg, f.Change)
	m.WantLongBackoff(mg)
	accept()
	s.deleteByHand(f.Name)
	m.RunOnePoll()
	s.WantReady(s.Get(mg))
}

// Callers are locked out while a recreate is refused, so it is repeated at each poll.
func (f *Fixture[T]) refusedRecreate(t *testing.T) {
	mg := f.Resource()
	s, m := f.StartScheduled(t, mg)
	m.RunOnePoll()
	s.deleteByHand(f.Name)
	accept := s.Gateway.Inject(emulator.Always(emulator.Match{Method: http.MethodPost, Kind: f.Collection}, emulator.Status(http.StatusBadRequest, "refused")))
	m.Run(8 * time.Minute)
	accept()
	m.RunOnePoll()
	s.WantReady(s.Get(mg))
}

func (f *Fixture[T]) refusedWritesPause(t *testing.T) {
	for _, method := range []string{http.MethodPost, http.MethodPut, http.MethodDelete} {
		for _, status := range scenario.Refusals() {
			t.Run(fmt.Sprint(method, status), func(t *testing.T) {
				mg := f.Resource()
				s, m := f.StartScheduled(t, mg)
				s.StampWrites()
				s.Gateway.Inject(emulator.Always(emulator.Match{Method: method, Kind: f.Collection}, emulator.Status(status, "refused")))
				switch method {
				case http.MethodPut:
					m.RunOnePoll()
					s.Edit(mg, f.Change)
				case http.MethodDelete:
					m.RunOnePoll()
					s.Delete(mg)
				}
				m.WantPauses()
			})
		}
	}
}

func (f *Fixture[T]) waitsForConfig(t *testing.T) {
	mg := f.Resource()
	s, m := f.StartScheduled(t, mg)
	s.AllowNamespace(team, false)
	m.WantLongBackoff(mg)
	s.AllowNamespace(team, true)
	m.Run(time.Second)
	s.WantReady(s.Get(mg))
}

// An update that the gateway accepts without a field changes the object, which must not have it repeated.
func (f *Fixture[T]) droppedOptInWaits(t *testing.T, o optInField) {
	mg := f.Resource()
	s, m := f.StartScheduled(t, mg)
	s.setInSpec(mg, o, o.value)
	m.WantLongBackoff(mg)
}

// wantKeptUndeployed checks that an undeploy which another client undoes is sent again within a poll, however
// long the rest of the spec has been stuck.
func (s undeployScenario[T]) wantKeptUndeployed() {
	m, served := s.Schedule(scenario.Scheduled(s.f.Kind)), s.object(s.f.Name)
	s.set("deploymentState", `"undeployed"`)
	s.set("displayName", `"Edited"`)
	m.WantLongBackoff(s.mg)
	s.wantCall(http.StatusNotFound)

	s.deployByHand(served)
	m.RunOnePoll()
	s.wantCall(http.StatusNotFound)
}

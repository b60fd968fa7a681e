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
	"encoding/json"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// FaultPolicies is a value for RunOptInField.
const FaultPolicies = `[{"name": "log-message", "version": "v1"}]`

// RunOptInField runs the scenarios of a field of gateway 2026.10.0 that is unknown until a spec sets it.
// The path is relative to spec.forProvider, and the value is JSON.
func (f *Fixture[T]) RunOptInField(t *testing.T, path, value string) {
	f.RunOptInFieldSince(t, "2026.10.0", path, value)
}

// RunOptInFieldSince is RunOptInField for a field that another release of the gateway has added.
func (f *Fixture[T]) RunOptInFieldSince(t *testing.T, since, path, value string) {
	field := optInField{since: since, path: path, value: value}
	for name, run := range map[string]func(*testing.T, optInField){
		"SetAndRemoved": f.optInSetAndRemoved, "SetAtGateway": f.optInSetAtGateway, "TakenIntoSpec": f.optInTakenIntoSpec,
		"Import": f.optInImport, "OlderGateway": f.optInOnOlderGateway, "DroppedFieldWaits": f.droppedOptInWaits,
	} {
		t.Run(name, func(t *testing.T) { run(t, field) })
	}
}

type optInField struct{ since, path, value string }

func (o optInField) atGateway() string { return "spec." + o.path }

func (o optInField) inSpec() string { return "spec.forProvider." + o.path }

func (s *Scenario[T]) setJSON(doc fields, path, value string) {
	s.t.Helper()
	var decoded any
	framework.Must(s.t, json.Unmarshal([]byte(value), &decoded))
	framework.Must(s.t, unstructured.SetNestedField(doc, decoded, strings.Split(path, ".")...))
}

func (s *Scenario[T]) setInSpec(mg T, o optInField, value string) {
	s.t.Helper()
	s.Edit(mg, func(mg T) {
		doc, err := runtime.DefaultUnstructuredConverter.ToUnstructured(mg)
		framework.Must(s.t, err)
		s.setJSON(doc, o.inSpec(), value)
		framework.Must(s.t, runtime.DefaultUnstructuredConverter.FromUnstructured(doc, mg))
	})
}

func (s *Scenario[T]) setAtGateway(o optInField) {
	s.t.Helper()
	s.editByHand(s.f.Name, func(doc fields) {
		unstructured.RemoveNestedField(doc, "spec", "vhosts") // See addUnknownField.
		s.setJSON(doc, o.atGateway(), o.value)
	})
	s.Gateway.ResetJournal()
}

// wantManaged checks that the gateway has both the field and its annotation, or neither.
func (s *Scenario[T]) wantManaged(o optInField, want bool) {
	s.t.Helper()
	for _, path := range [][]string{strings.Split(o.atGateway(), "."), {"metadata", "annotations", v1alpha1.AnnotationFields}} {
		if has := s.object(s.f.Name).field(path...) != nil; has != want {
			s.t.Errorf("the gateway has %v: %t, want %t", path, has, want)
		}
	}
}

func (f *Fixture[T]) startWithOptIns(t *testing.T, changes ...func(T)) (*Scenario[T], T) {
	mg := f.Resource(changes...)
	s := f.Start(t, mg)
	s.Gateway.SetVersion(emulator.Version2026100)
	return s, mg
}

func (f *Fixture[T]) optInSetAndRemoved(t *testing.T, o optInField) {
	s, mg := f.startWithOptIns(t)
	s.setInSpec(mg, o, o.value)
	s.wantUnknownInStatus(s.SettleReady(mg))
	s.wantManaged(o, true)

	s.setInSpec(mg, o, "null")
	s.SettleReady(mg)
	s.wantManaged(o, false)
	s.WantEvents("ErasesFields", 0)
}

func (f *Fixture[T]) optInSetAtGateway(t *testing.T, o optInField) {
	s, mg := f.startWithOptIns(t)
	s.SettleReady(mg)
	s.setAtGateway(o)
	s.wantUnknownInStatus(s.SettleReady(mg), o.atGateway())
	s.WantWrites(0)

	s.Edit(mg, f.Change)
	s.wantUnknownInStatus(s.SettleReady(mg))
	s.wantManaged(o, false)
	s.WantEvents("ErasesFields", 1)
}

func (f *Fixture[T]) optInTakenIntoSpec(t *testing.T, o optInField) {
	s, mg := f.startWithOptIns(t)
	s.SettleReady(mg)
	s.setAtGateway(o)
	s.Edit(mg, f.Policies(observe))
	s.setInSpec(mg, o, o.value)
	s.WantCondition(s.Settle(mg), v1alpha1.TypeDrifted, corev1.ConditionFalse)

	s.Edit(mg, f.Policies(observe, update))
	s.wantUnknownInStatus(s.SettleReady(mg))
	s.wantManaged(o, true)
	s.WantWrites(1)
	s.WantEvents("ErasesFields", 0)
}

func (f *Fixture[T]) optInImport(t *testing.T, o optInField) {
	s, mg := f.startWithOptIns(t, f.ExternalName(f.Name))
	s.addByHand(f.Name)
	s.setAtGateway(o)
	s.WantRefused(mg, v1alpha1.ReasonRefused, o.atGateway(), "spec.unknownFields")
	s.WantWrites(0)

	s.setInSpec(mg, o, o.value)
	s.SettleReady(mg)
	s.wantManaged(o, true)
	s.WantEvents("ErasesFields", 0)
}

func (f *Fixture[T]) optInOnOlderGateway(t *testing.T, o optInField) {
	mg := f.Resource()
	s := f.Start(t, mg)
	s.setInSpec(mg, o, o.value)
	s.wantNotTrue(s.WantSuccess(mg), xpv2.TypeReady)
	s.Advance(time.Minute)
	s.WantRefused(mg, v1alpha1.ReasonRefused, o.inSpec(), o.since)

	s.Gateway.SetVersion(emulator.Version2026100)
	s.SettleReady(mg)
	s.wantManaged(o, true)
}

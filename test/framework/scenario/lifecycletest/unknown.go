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
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// unknownPath is a field that no release has, and unknownValue a part of its value.
const unknownPath, unknownValue = "spec.resilience.retry", 587

// RunUnknownFields runs the scenarios of artifacts on a gateway with a field that the provider lacks.
func (f *Fixture[T]) RunUnknownFields(t *testing.T) {
	t.Run("Takeover", func(t *testing.T) { f.firstWriteIsRefused(t, f.Adopt) })
	t.Run("Import", func(t *testing.T) { f.firstWriteIsRefused(t, f.ExternalName(f.Name)) })
	t.Run("WithoutCreate", func(t *testing.T) { f.firstWriteIsRefused(t, f.Adopt, f.Policies(observe, update)) })
	t.Run("Observed", func(t *testing.T) { f.unknownFieldIsDrift(t, observe) })
	t.Run("OwnedWithoutUpdate", func(t *testing.T) { f.unknownFieldIsDrift(t, observe, create) })
	t.Run("AfterConflict", f.unknownFieldAfterConflict)
	t.Run("Owned", f.unknownFieldOfOwnObject)
}

func (f *Fixture[T]) startNewer(t *testing.T, mg T) *Scenario[T] {
	return f.StartWith(t, scenario.Options{Gateway: emulator.Options{Version: emulator.Version20260924}}, mg)
}

func (s *Scenario[T]) addUnknownField() {
	s.t.Helper()
	s.Gateway.StoreFutureField()
	s.editByHand(s.f.Name, func(doc fields) {
		// An API's default hosts would be a difference once an update has stored them.
		unstructured.RemoveNestedField(doc, "spec", "vhosts")
		framework.Must(s.t, unstructured.SetNestedField(doc, fields{"statusCodes": []any{float64(unknownValue)}}, strings.Split(unknownPath, ".")...))
	})
	s.Gateway.ResetJournal()
}

func (s *Scenario[T]) wantUnknownField(want bool) {
	s.t.Helper()
	if has := s.object(s.f.Name).field(strings.Split(unknownPath, ".")...) != nil; has != want {
		s.t.Errorf("the gateway has %s: %t, want %t", unknownPath, has, want)
	}
}

func (s *Scenario[T]) wantUnknownInStatus(got T, want ...string) {
	s.t.Helper()
	doc, err := runtime.DefaultUnstructuredConverter.ToUnstructured(got)
	framework.Must(s.t, err)
	paths, _, _ := unstructured.NestedStringSlice(doc, "status", "atProvider", "unknownFields")
	if !slices.Equal(paths, want) {
		s.t.Errorf("status has the unknown fields %q, want %q", paths, want)
	}
	for _, typ := range []xpv2.ConditionType{v1alpha1.TypeApplied, v1alpha1.TypeDrifted} {
		if message := got.GetCondition(typ).Message; strings.Contains(message, fmt.Sprint(unknownValue)) {
			s.t.Errorf("%s shows the value: %s", typ, message)
		}
	}
}

func (s *Scenario[T]) allowErasure(mg T) {
	s.t.Helper()
	s.Edit(mg, func(mg T) { framework.Must(s.t, json.Unmarshal([]byte(`{"spec": {"unknownFields": "Erase"}}`), mg)) })
}

func (f *Fixture[T]) firstWriteIsRefused(t *testing.T, changes ...func(T)) {
	mg := f.Resource(changes...)
	s := f.startNewer(t, mg)
	s.addByHand(f.Name)
	s.addUnknownField()
	s.WantNothingOwned(s.WantRefused(mg, v1alpha1.ReasonRefused, unknownPath, "spec.unknownFields"))
	s.WantWrites(0)

	s.allowErasure(mg)
	s.wantUnknownInStatus(s.SettleReady(mg))
	s.wantUnknownField(false)
	s.WantEvents("ErasesFields", 1)
}

func (f *Fixture[T]) unknownFieldIsDrift(t *testing.T, actions ...xpv2.ManagementAction) {
	mg := f.Resource(f.ExternalName(f.Name), f.Policies(actions...))
	s := f.startNewer(t, mg)
	s.addByHand(f.Name)
	s.addUnknownField()
	got := s.Settle(mg)
	s.WantCondition(got, v1alpha1.TypeDrifted, corev1.ConditionTrue, unknownPath)
	s.wantUnknownInStatus(got, unknownPath)

	s.Edit(mg, f.Policies(xpv2.ManagementActionAll))
	s.WantRefused(mg, v1alpha1.ReasonRefused, unknownPath)
	s.WantWrites(0)
}

// Another client creates the object between Observe and Create.
func (f *Fixture[T]) unknownFieldAfterConflict(t *testing.T) {
	mg := f.Resource(f.Adopt)
	s := f.startNewer(t, mg)
	s.beforePost(func() {
		s.addByHand(f.Name)
		s.addUnknownField()
	})
	s.wantError(mg)
	s.WantRefused(mg, v1alpha1.ReasonRefused, unknownPath)
	if n := s.Gateway.Count(emulator.Match{Method: http.MethodPut}); n > 0 {
		t.Errorf("the provider sent %d updates", n)
	}
	s.wantUnknownField(true)
}

func (f *Fixture[T]) unknownFieldOfOwnObject(t *testing.T) {
	mg := f.Resource()
	s := f.Start(t, mg)
	s.SettleReady(mg)
	s.Gateway.SetVersion(emulator.Version20260924)
	s.addUnknownField()
	got := s.SettleReady(mg)
	s.WantCondition(got, v1alpha1.TypeApplied, corev1.ConditionTrue, unknownPath)
	s.wantUnknownInStatus(got, unknownPath)
	s.WantWrites(0)

	s.Edit(mg, f.Change)
	s.wantUnknownInStatus(s.SettleReady(mg))
	s.WantWrites(1)
	s.WantEvents("ErasesFields", 1)
}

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

package restapi_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: U6
func TestVersionOfSubscriptionPolicy(t *testing.T) {
	version := func(v string) func(*v1alpha1.RestApi) {
		return func(mg *v1alpha1.RestApi) {
			mg.Spec.ForProvider.Policies = []v1alpha1.Policy{{Name: "subscription-validation", Version: &v}}
		}
	}
	mg := fixture.Resource(version("v2"))
	s := fixture.StartWith(t, scenario.Options{Gateway: emulator.Options{Policies: map[string][]string{"subscription-validation": {"v1", "v2"}}}}, mg)
	s.WantCondition(s.SettleReady(mg), v1alpha1.TypeApplied, corev1.ConditionTrue, "subscription-validation v2", "limits")
	s.Edit(mg, func(mg *v1alpha1.RestApi) { mg.Spec.ForProvider.Policies[0].Version = nil })
	s.WantCondition(s.SettleReady(mg), v1alpha1.TypeApplied, corev1.ConditionTrue, "has no version", "set version: v1")
	s.Edit(mg, version("v1"))
	if note := s.SettleReady(mg).GetCondition(v1alpha1.TypeApplied).Message; note != "" {
		t.Errorf("Applied says %q", note)
	}
}

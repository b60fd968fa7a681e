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

package llmprovider_test

import (
	"net/http"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

var alpha = scenario.Options{Unrecorded: true, Gateway: emulator.Options{Version: emulator.Version200Alpha}}

// contract: U13
func TestModelHoldsItsProvider(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.StartWith(t, alpha, mg)
	s.SettleReady(mg)
	s.Gateway.AddModel("chat", fixture.Name, nil)
	s.Edit(mg, func(mg provider) { mg.Spec.ForProvider.DeploymentState = new(v1alpha1.DeploymentStateUndeployed) })
	if got := s.WantRefused(mg, v1alpha1.ReasonRefused, "its calls still pass", `Models: "chat"`, "give them another target"); !got.CommonStatus().UndeployPending {
		t.Error("the undeploy is not pending")
	}

	s.Delete(mg)
	got, _ := s.Reconcile(mg)
	if message := got.GetCondition(xpv2.TypeSynced).Message; !strings.Contains(message, `the LLM provider is in use by Models: "chat"`) {
		t.Errorf("the deletion says %q", message)
	}
	s.WantObjects(fixture.Name)
	s.Gateway.Do(http.MethodDelete, "/models/chat", nil)
	s.ReconcileUntilGone(mg)
	s.WantObjects()
}

// contract: U13
func TestProviderForModelsGetsNoRouteByAnImport(t *testing.T) {
	mg := fixture.Resource(fixture.ExternalName(fixture.Name))
	s := fixture.StartWith(t, alpha, mg)
	s.Gateway.AddProviderForModels(fixture.Name)
	s.WantRefused(mg, v1alpha1.ReasonRefused, "spec.exposure")
	s.WantWrites(0)
}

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
	"net/http"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
)

func setExpressions(s harness, p configv1alpha1.TemplateExpressionsPolicy) {
	s.EditConfig(func(c *configv1alpha1.ClusterProviderConfig) { c.Spec.TemplateExpressions = p })
}

func withParams(raw string) func(restAPI) {
	return func(mg restAPI) { mg.Spec.ForProvider.Policies[0].Params.Raw = []byte(raw) }
}

func wantExpressionDenied(s harness, mg restAPI) {
	s.Gateway.ResetJournal()
	s.WantRefused(mg, v1alpha1.ReasonRefused, "spec.forProvider.policies[0].params.template", "spec.templateExpressions")
	s.WantWrites(0)
}

// A provider config that denies template expressions lets none through, in a create or an update.
// An API that already has them is left alone.
func TestExpressionsDenied(t *testing.T) {
	escaped := withParams(`{"template":"\u007b\u007b env \"X\" }}"}`)
	mg := fixture.Resource()
	s := fixture.Start(t, mg)
	setExpressions(s, configv1alpha1.TemplateExpressionsDeny)
	wantExpressionDenied(s, mg)
	s.Edit(mg, escaped)
	wantExpressionDenied(s, mg)
	s.Edit(mg, withParams(`{"template":"{ { env"}`))
	s.SettleReady(mg)
	s.Edit(mg, escaped)
	wantExpressionDenied(s, mg)

	setExpressions(s, configv1alpha1.TemplateExpressionsAllow)
	s.Edit(mg, func(mg restAPI) { mg.Spec.ForProvider = fixture.Resource().Spec.ForProvider })
	s.SettleReady(mg)
	setExpressions(s, configv1alpha1.TemplateExpressionsDeny)
	s.Gateway.ResetJournal()
	s.SettleReady(mg)
	s.WantWrites(0)

	// An update of any field would send the expression again.
	s.Edit(mg, fixture.Change)
	wantExpressionDenied(s, mg)
	s.Advance(time.Minute)
	_, doc := s.Gateway.Do(http.MethodGet, "/rest-apis/books", nil)
	s.Gateway.Do(http.MethodPut, "/rest-apis/books", doc)
	wantExpressionDenied(s, mg)

	s.Delete(mg)
	s.WantSuccess(mg)
	s.WantObjects()
}

// A takeover and a re-create are writes too.
func TestExpressionsDeniedInOtherWrites(t *testing.T) {
	for name, policies := range map[string][]xpv2.ManagementAction{
		"Takeover":         {xpv2.ManagementActionAll},
		"TakeoverNoCreate": {xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate},
	} {
		t.Run(name, func(t *testing.T) {
			mg := fixture.Resource(fixture.ExternalName("library"), fixture.Policies(policies...), fixture.Adopt)
			s := fixture.Start(t, mg)
			setExpressions(s, configv1alpha1.TemplateExpressionsDeny)
			s.Gateway.AddAPI("library")
			wantExpressionDenied(s, mg)
		})
	}
	t.Run("Recreate", func(t *testing.T) {
		mg := fixture.Resource()
		s := fixture.Start(t, mg)
		s.Settle(mg)
		setExpressions(s, configv1alpha1.TemplateExpressionsDeny)
		s.Gateway.DeleteAPI("books")
		wantExpressionDenied(s, mg)
	})
}

// An observe-only resource sends nothing, so its expressions do not matter.
func TestExpressionsObserved(t *testing.T) {
	mg := fixture.Resource(fixture.ExternalName("library"), fixture.Policies(xpv2.ManagementActionObserve))
	s := fixture.Start(t, mg)
	setExpressions(s, configv1alpha1.TemplateExpressionsDeny)
	s.Gateway.AddAPI("library")
	s.WantCondition(s.WantSuccess(mg), xpv2.TypeReady, corev1.ConditionTrue)
}

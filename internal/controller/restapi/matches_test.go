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
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

const lookahead = "(?!v1).*"

func matchingHeader(expression string) func(restAPI) {
	return func(mg restAPI) {
		mg.Spec.ForProvider.Operations = []v1alpha1.Operation{{Match: &v1alpha1.OperationMatch{
			Method: "GET", Path: v1alpha1.PathMatch{Value: "/"},
			Headers: []v1alpha1.HeaderMatch{{Name: "x-version", Value: expression, Type: new(v1alpha1.HeaderMatchType(gateway.MatchExpression))}},
		}}}
	}
}

// contract: O9
func TestInvalidExpression(t *testing.T) {
	mg := fixture.Resource(matchingHeader(lookahead))
	s := fixture.Start(t, mg)
	s.WantRefused(mg, v1alpha1.ReasonRefused, "does not compile")
	s.Edit(mg, matchingHeader("v[2-9]"))
	s.SettleReady(mg)
	s.Edit(mg, matchingHeader(lookahead))
	s.WantRefused(mg, v1alpha1.ReasonRefused, "does not compile")
	s.WantWrites(1)

	s.Edit(mg, func(mg restAPI) { mg.Spec.ForProvider.DeploymentState = new(v1alpha1.DeploymentStateUndeployed) })
	s.SettleReady(mg)
	s.Edit(mg, func(mg restAPI) { mg.Spec.ForProvider.DeploymentState = nil })
	s.WantRefused(mg, v1alpha1.ReasonRefused, "does not compile")
}

// The gateway's operator may have raised the router's limit.
//
// contract: O9
func TestLargeExpression(t *testing.T) {
	mg := fixture.Resource(matchingHeader(".{1,64}"))
	if c := fixture.Start(t, mg).SettleReady(mg).GetCondition(v1alpha1.TypeApplied); !strings.Contains(c.Message, "400 instructions") {
		t.Errorf("Applied is %+v", c)
	}
}

// An earlier release has sent the expression. The API stays Ready, and takes edits.
//
// contract: O9
func TestStoredInvalidExpression(t *testing.T) {
	mg := fixture.Resource(matchingHeader("STAND-IN"))
	s := fixture.Start(t, mg)
	s.SettleReady(mg)
	a, _ := s.Gateway.API("books")
	stored, _ := json.Marshal(a.Document)
	if status, answer := s.Gateway.Do(http.MethodPut, "/rest-apis/books", json.RawMessage(strings.Replace(string(stored), "STAND-IN", lookahead, 1))); status != http.StatusOK {
		t.Fatal(status, answer)
	}
	s.Edit(mg, matchingHeader(lookahead))
	s.Edit(mg, withContext("/moved"))
	if got := s.SettleReady(mg); got.Status.AtProvider.Context != "/moved" || !strings.Contains(got.GetCondition(v1alpha1.TypeApplied).Message, "does not compile") {
		t.Errorf("the status is %+v", got.Status)
	}
	s.Edit(mg, matchingHeader("*"))
	s.WantRefused(mg, v1alpha1.ReasonRefused, "does not compile")
}

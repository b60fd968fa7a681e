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
	"maps"
	"net/http"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// asFilms turns the fixture's resource into that of another API.
func asFilms(mg restAPI) {
	mg.Name, mg.UID = "films", "uid-films"
	mg.Spec.ForProvider.DisplayName, mg.Spec.ForProvider.Context = "Films", "/films"
}

func TestAdviceForACopiedManifest(t *testing.T) {
	for name, tc := range map[string]struct{ externalName, reason string }{
		"AllAnnotations":      {"books", "Conflict"},
		"WithoutExternalName": {"", "Conflict"},
		"EditedExternalName":  {"films", "ImmutableField"},
	} {
		t.Run(name, func(t *testing.T) {
			s := fixture.StartWith(t, scenario.Options{Unrecorded: true}, fixture.Resource())
			books, copied := s.SettleReady(fixture.Resource()), fixture.Resource(asFilms)
			copied.Annotations, copied.Finalizers = maps.Clone(books.Annotations), books.Finalizers
			meta.SetExternalName(copied, tc.externalName)
			s.Add(copied)
			got, _ := s.Reconcile(copied)
			if c := got.GetCondition(v1alpha1.TypeApplied); string(c.Reason) != tc.reason || !strings.Contains(c.Message, v1alpha1.AnnotationBaseline) {
				t.Errorf("Applied is %+v", c)
			}

			s.Edit(copied, func(mg restAPI) {
				meta.RemoveAnnotations(mg, v1alpha1.AnnotationBaseline)
				if tc.reason == "Conflict" {
					meta.RemoveAnnotations(mg, meta.AnnotationKeyExternalName)
				}
			})
			s.SettleReady(copied)
			s.SettleReady(books)
			s.WantObjects("books", "films")
		})
	}
}

func TestAdviceForATakenHandle(t *testing.T) {
	for namespace, want := range map[string]string{
		"team-a": `the handle "books" is taken at the gateway by RestApi "books" in the same namespace; choose another`,
		"team-b": `the handle "books" is taken at the gateway; choose another`,
	} {
		t.Run(namespace, func(t *testing.T) {
			second := fixture.Resource(asFilms, fixture.ExternalName("books"))
			second.Namespace = namespace
			s := fixture.StartWith(t, scenario.Options{Unrecorded: true}, fixture.Resource(), second)
			s.SettleReady(fixture.Resource())
			s.WantRefused(second, v1alpha1.ReasonConflict, want)
			s.Edit(second, fixture.ExternalName("films"))
			s.SettleReady(second)
		})
	}
}

func TestAdviceForASecondCluster(t *testing.T) {
	for owner, want := range map[string]string{
		"cluster-2/team-a/books": `by the cluster "cluster-2"; to manage the API from here`,
		"cluster-2/team-b/books": "is taken at the gateway; choose another",
	} {
		mg := fixture.Resource()
		s := fixture.StartWith(t, scenario.Options{Unrecorded: true}, mg)
		s.Gateway.AddAPI("books")
		s.SetOwner("books", owner)
		s.WantRefused(mg, v1alpha1.ReasonConflict, want, "Takeover")
		s.Edit(mg, fixture.Adopt)
		s.SettleReady(mg)
	}
}

// Subscriptions warn by this field, so it has to agree with the router. The API offers no plans.
func TestSubscriptionValidationInStatus(t *testing.T) {
	mg := fixture.Resource(func(mg restAPI) { mg.Spec.ForProvider.Policies = nil })
	s := fixture.StartWith(t, scenario.Options{Unrecorded: true}, mg)
	want := func(v v1alpha1.SubscriptionValidation) {
		t.Helper()
		if got := s.Settle(mg).Status.AtProvider.SubscriptionValidation; got != v {
			t.Errorf("subscriptionValidation is %q, want %q", got, v)
		}
	}
	wantCall := func(status int) {
		t.Helper()
		if got := s.Gateway.CallWith(emulator.RestAPIs, "books", "no-token").Status; got != status {
			t.Errorf("a call without a subscription gets %d, want %d", got, status)
		}
	}
	want(v1alpha1.SubscriptionValidationMissing)
	wantCall(http.StatusOK)

	s.Edit(mg, func(mg restAPI) {
		mg.Spec.ForProvider.Policies = []v1alpha1.Policy{{Name: "subscription-validation", Version: new("v1")}}
	})
	want(v1alpha1.SubscriptionValidationEnforced)
	wantCall(http.StatusForbidden)

	s.Edit(mg, func(mg restAPI) { mg.Spec.ForProvider.Policies[0].ExecutionCondition = new("false") })
	want(v1alpha1.SubscriptionValidationConditional)

	// An unset template value leaves the policy unconditional.
	s.Edit(mg, func(mg restAPI) { mg.Spec.ForProvider.Policies[0].ExecutionCondition = new("") })
	want(v1alpha1.SubscriptionValidationEnforced)
	wantCall(http.StatusForbidden)

	s.Edit(mg, func(mg restAPI) { mg.Spec.ForProvider.DeploymentState = new(v1alpha1.DeploymentState("undeployed")) })
	want("")
}

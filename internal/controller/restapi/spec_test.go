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
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: R4
func TestAtProvider(t *testing.T) {
	mg := fixture.Resource()
	if at := fixture.Start(t, mg).SettleReady(mg).Status.AtProvider; at.Context != "/books/v1.0" || at.State != "deployed" {
		t.Errorf("atProvider is %+v", at)
	}
}

func TestUndeployed(t *testing.T) {
	mg := fixture.Resource(func(mg restAPI) { mg.Spec.ForProvider.DeploymentState = new(v1alpha1.DeploymentStateUndeployed) })
	if state := fixture.Start(t, mg).SettleReady(mg).Status.AtProvider.State; state != "undeployed" {
		t.Errorf("the state is %q", state)
	}
}

// The labels and annotations of the Kubernetes object are not sent to the gateway.
//
// contract: R3
func TestObjectMetadataIsNotSent(t *testing.T) {
	mg := fixture.Resource(func(mg restAPI) {
		mg.Labels, mg.Annotations = map[string]string{"here": "only"}, map[string]string{"here": "only"}
		mg.Spec.ForProvider.Annotations = map[string]string{"there": "too"}
	})
	s := fixture.Start(t, mg)
	s.SettleReady(mg)
	s.Edit(mg, func(mg restAPI) { mg.Labels["late"], mg.Annotations["late"] = "label", "annotation" })
	s.SettleReady(mg)
	a, _ := s.Gateway.API("books")
	want := map[string]any{
		"name": "books", "labels": map[string]any{"team": "a"},
		"annotations": map[string]any{"there": "too", v1alpha1.AnnotationOwner: "cluster-1/team-a/books"},
	}
	if diff := cmp.Diff(want, a.Document["metadata"]); diff != "" {
		t.Errorf("metadata: -want, +got:\n%s", diff)
	}
	s.WantWrites(1)
}

// The pair of displayName and version is unique, and the gateway checks it before the handle.
//
// contract: R1, R5
func TestDisplayNameTaken(t *testing.T) {
	mg := fixture.Resource(func(mg restAPI) { mg.Spec.ForProvider.DisplayName = "other" })
	s := fixture.Start(t, mg)
	s.Gateway.AddAPI("other")
	got := s.WantRefused(mg, v1alpha1.ReasonConflict, "displayName", "version")
	s.WantNothingOwned(got)
	s.WantExternalName(got, "")
	s.Edit(mg, func(mg restAPI) { mg.Spec.ForProvider.DisplayName = "Books" })
	s.WantExternalName(s.SettleReady(mg), "books")
}

// The gateway's complaint appears in the condition, with the field of the spec.
//
// contract: R5
func TestInvalidSpec(t *testing.T) {
	mg := fixture.Resource(withContext("no-slash"))
	s := fixture.Start(t, mg)
	s.WantNothingOwned(s.WantRefused(mg, v1alpha1.ReasonRefused, "spec.forProvider.context"))
	s.Edit(mg, withContext("/books"))
	s.SettleReady(mg)

	s.Edit(mg, withContext("no-slash"))
	if !s.WantRefused(mg, v1alpha1.ReasonRefused).Status.Deployed {
		t.Error("the API no longer counts as deployed")
	}
}

// contract: R6
func TestDeleteReportsSubscriptions(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.Start(t, mg)
	s.Settle(mg)
	for _, token := range []string{"token-1", "token-2"} {
		if _, ok := s.Gateway.AddSubscription(emulator.Subscription{APIHandle: "books"}, token); !ok {
			t.Fatal("cannot subscribe")
		}
	}
	s.Edit(mg, func(mg restAPI) { mg.Annotations[v1alpha1.AnnotationDeleteCredentials] = "true" })
	s.DeleteAndWait(mg)
	if got := s.Events.Messages("DeletesSubscriptions"); len(got) != 1 || !strings.Contains(got[0], "2 subscriptions") {
		t.Errorf("the events are %q", got)
	}
	s.WantObjects()
}

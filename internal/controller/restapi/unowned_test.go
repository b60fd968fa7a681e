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
	"slices"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/restapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// ownedApplications stands in for the Subscriptions, which own the subscriptions of these applications.
type ownedApplications []string

func (o ownedApplications) Unowned(_ *connection.Gateway, active []connection.ActiveSubscription) []connection.ActiveSubscription {
	return slices.DeleteFunc(active, func(s connection.ActiveSubscription) bool { return slices.Contains(o, s.ApplicationID) })
}

func (ownedApplications) Outdated(*connection.Gateway) []types.NamespacedName { return nil }

// A counted scenario has the API books, and the API films that no resource manages.
type counted struct {
	harness

	t  *testing.T
	mg restAPI
}

func startCounted(t *testing.T) counted {
	t.Helper()
	mg := fixture.Resource()
	s := counted{fixture.StartWith(t, scenario.Options{DriftInterval: time.Minute, Unrecorded: true}, mg), t, mg}
	s.SettleReady(mg)
	s.Gateway.AddAPI("films")
	return s
}

func (s counted) subscribe(api, application string) string {
	s.t.Helper()
	added, ok := s.Gateway.AddSubscription(emulator.Subscription{APIHandle: api, ApplicationID: application}, "token-of-"+application)
	if !ok {
		s.t.Fatalf("cannot subscribe %s", application)
	}
	return added.ID
}

// wantAfter lets time pass, counts as the provider config's controller does, and reconciles the RestApi.
func (s counted) wantAfter(d time.Duration, want int64, owned ...string) {
	s.t.Helper()
	s.Advance(d)
	s.Pool.SetSubscriptionOwners(ownedApplications(owned))
	s.Pool.SetAPIReports(restapi.Reports(slices.Values([]restAPI{s.Get(s.mg)})))
	s.Pool.CountUnowned(s.t.Context(), s.Connection().Ref(), nil)
	if got := s.Settle(s.mg).Status.AtProvider.UnownedSubscriptions; got != want {
		s.t.Errorf("%d subscriptions are unowned, want %d", got, want)
	}
}

func subscriptionLists() emulator.Match {
	return emulator.Match{Method: http.MethodGet, Kind: emulator.Subscriptions}
}

// contract: S49
func TestUnownedSubscriptionsAreCounted(t *testing.T) {
	s := startCounted(t)
	s.wantAfter(time.Minute, 0)
	s.subscribe("films", "stranger")
	s.wantAfter(time.Minute, 0)
	before := s.Gateway.Count(subscriptionLists())
	s.wantAfter(time.Minute, 0)
	if n := s.Gateway.Count(subscriptionLists()) - before; n != 1 {
		t.Errorf("%d lists in a poll, want 1", n)
	}

	first := s.subscribe("books", "first")
	s.subscribe("books", "second")
	s.wantAfter(time.Minute, 2)
	s.wantAfter(time.Minute, 1, "second")
	s.Gateway.SetSubscriptionStatus(first, "INACTIVE")
	s.wantAfter(time.Minute, 0, "second")
}

// contract: S49
func TestUnownedSubscriptionsStayWhileTheyAreUnknown(t *testing.T) {
	s := startCounted(t)
	s.subscribe("books", "first")
	s.wantAfter(time.Minute, 1)

	s.Restart()
	s.Edit(s.mg, withContext("/new"))
	if got := s.SettleReady(s.mg).Status.AtProvider.UnownedSubscriptions; got != 1 {
		t.Errorf("%d subscriptions are unowned after a restart, want 1", got)
	}
	s.Gateway.Inject(emulator.FailOnce(subscriptionLists(), emulator.Status(http.StatusInternalServerError, "oops")))
	s.wantAfter(time.Minute, 1)
	s.wantAfter(time.Minute, 1)
}

// contract: S49
func TestASubscriptionWhoseOwnerShowsLateIsNotCounted(t *testing.T) {
	s := startCounted(t)
	s.Advance(time.Minute)
	s.subscribe("books", "first")
	s.subscribe("books", "second")
	s.wantAfter(time.Second, 0)
	s.wantAfter(time.Second, 0, "first")
	s.wantAfter(time.Minute, 1, "first")
}

// contract: S49
func TestUnownedSubscriptionsNeedNoRole(t *testing.T) {
	s := startCounted(t)
	s.Gateway.Inject(emulator.Always(subscriptionLists(), emulator.Denied(http.StatusForbidden)))
	for range 3 {
		s.wantAfter(time.Minute, 0)
	}
	if h, _ := s.Pool.Health(s.Connection().Ref()); h.Authorized.Status != connection.StatusTrue {
		t.Errorf("Authorized is %+v", h.Authorized)
	}
	if n := s.Gateway.Count(subscriptionLists()); n != 1 {
		t.Errorf("%d lists, want 1", n)
	}
}

// A recreated API has another internal ID.
//
// contract: S49
func TestUnownedSubscriptionsOfARecreatedAPI(t *testing.T) {
	s := startCounted(t)
	s.subscribe("books", "first")
	s.wantAfter(time.Minute, 1)
	s.Gateway.Do(http.MethodDelete, "/rest-apis/books", nil)
	s.wantAfter(2*time.Minute, 0)
	s.subscribe("books", "second")
	s.wantAfter(time.Minute, 1)
}

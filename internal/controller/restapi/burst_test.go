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
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewaysecrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// Deleted APIs that wait together search once for the users of their secrets, and a user still blocks.
//
// contract: A10, K5
func TestBurstRemovesSecrets(t *testing.T) {
	s := startKeyed(t, scenario.Options{DriftInterval: 30 * time.Second})
	var all []restAPI
	for i := range 5 {
		mg := fixture.Resource(withKeys("a"))
		mg.Name, mg.UID = fmt.Sprint("api-", i), ""
		mg.Spec.ForProvider.DisplayName, mg.Spec.ForProvider.Context = mg.Name, "/"+mg.Name
		s.Add(mg)
		s.SettleReady(mg)
		all = append(all, s.Get(mg))
	}
	var env lifecycle.Env
	env.Gateway, env.Recorder, env.Options.ClusterID, env.Read.Since = s.Connection(), s.Events, scenario.ClusterID, s.Now()
	s.Advance(time.Second)
	s.Gateway.ResetJournal()

	for _, mg := range all {
		if err := gatewaysecrets.Remove(t.Context(), env, mg); err == nil {
			t.Errorf("%s still uses its secret, which did not block the removal", mg.Name)
		}
		if err := env.Gateway.DeleteRestAPI(t.Context(), mg.Name); err != nil {
			t.Fatal(err)
		}
		if err := gatewaysecrets.Remove(t.Context(), env, mg); err != nil {
			t.Error(err)
		}
	}
	s.wantSecrets()
	for _, kind := range []emulator.Kind{emulator.RestAPIs, emulator.Secrets} {
		if n := s.Gateway.Count(emulator.Match{Kind: kind, Lists: true}); n != 1 {
			t.Errorf("%d lists of %s, want 1", n, kind)
		}
	}
}

// The provider learns that an API is gone while it still has the API's secret in its cache.
func TestRecreationChecksSecrets(t *testing.T) {
	s := startKeyed(t, scenario.Options{DriftInterval: 30 * time.Second})
	s.SettleReady(s.mg)
	if err := s.Connection().DeleteRestAPI(t.Context(), fixture.Name); err != nil {
		t.Fatal(err)
	}
	s.Gateway.Clear()
	s.Gateway.ResetJournal()
	s.Advance(time.Second)

	s.WantSuccess(s.mg)
	s.wantServed(firstValue)
	s.wantRequests(1, http.MethodPost, emulator.RestAPIs)
}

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

package manager

import (
	"io"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/go-logr/logr"
	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
)

// contract: A16
func TestHasExpired(t *testing.T) {
	now := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)
	cases := map[string]struct {
		reason     string
		writtenAgo []time.Duration
		serverTime time.Time
		want       bool
	}{
		"Expired":      {reason: "Its holder has stopped by now.", writtenAgo: []time.Duration{16 * time.Second}, serverTime: now, want: true},
		"Rounded":      {reason: "The true age can be a second less.", writtenAgo: []time.Duration{15 * time.Second}, serverTime: now},
		"SlowHolder":   {reason: "The holder's clock is an hour behind, but it has just renewed.", writtenAgo: []time.Duration{0}, serverTime: now},
		"TwoManagers":  {reason: "Only the last write counts.", writtenAgo: []time.Duration{time.Hour, 0, time.Hour}, serverTime: now},
		"NoManagers":   {reason: "The age is unknown.", serverTime: now},
		"NoServerTime": {reason: "The age is unknown.", writtenAgo: []time.Duration{time.Hour}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			l := &coordinationv1.Lease{Spec: coordinationv1.LeaseSpec{
				LeaseDurationSeconds: new(int32(15)), RenewTime: &metav1.MicroTime{Time: now.Add(-time.Hour)},
			}}
			for _, ago := range tc.writtenAgo {
				l.ManagedFields = append(l.ManagedFields, metav1.ManagedFieldsEntry{Time: &metav1.Time{Time: now.Add(-ago)}})
			}
			if got := hasExpired(l, tc.serverTime); got != tc.want {
				t.Errorf("%s hasExpired() = %t", tc.reason, got)
			}
		})
	}
}

// A replica is ready if it leads or could take over.
//
// contract: A16
func TestElectionReady(t *testing.T) {
	const (
		ok        = http.StatusOK
		forbidden = http.StatusForbidden
		notFound  = http.StatusNotFound
	)
	// A round has the API server's answers to one attempt of the election.
	type round struct{ get, write int }
	cases := map[string]struct {
		reason      string
		rounds      []round
		want        bool
		wantDryRuns int
	}{
		"NotBegun":     {reason: "Nothing is known yet."},
		"First":        {reason: "It has created the Lease.", rounds: []round{{notFound, ok}}, want: true},
		"Standby":      {reason: "One dry run is enough.", rounds: []round{{ok, ok}, {ok, ok}}, want: true, wantDryRuns: 1},
		"Overtaken":    {reason: "The leader renewed before the dry run.", rounds: []round{{ok, http.StatusConflict}}, want: true, wantDryRuns: 1},
		"NoNamespace":  {reason: "The Lease cannot be created.", rounds: []round{{notFound, notFound}}},
		"MayNotUpdate": {reason: "It could not take over.", rounds: []round{{ok, forbidden}}, wantDryRuns: 1},
		"Granted":      {reason: "A late permission needs no restart.", rounds: []round{{ok, forbidden}, {ok, ok}}, want: true, wantDryRuns: 2},
		"Withdrawn":    {reason: "It may no longer read the Lease.", rounds: []round{{ok, ok}, {get: forbidden}}, wantDryRuns: 1},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			var answers round
			dryRuns := 0
			cfg := &rest.Config{Host: "http://api.invalid", Transport: roundTripper(func(r *http.Request) (*http.Response, error) {
				status := answers.write
				if r.Method == http.MethodGet {
					status = answers.get
				}
				if r.URL.Query().Get("dryRun") == metav1.DryRunAll {
					dryRuns++
				} else if r.Method == http.MethodPut {
					t.Error("the standby replica wrote to the leader's Lease")
				}
				w := httptest.NewRecorder()
				w.Header().Set("Content-Type", "application/json")
				w.WriteHeader(status)
				if status == ok {
					_, _ = io.WriteString(w, `{"apiVersion":"coordination.k8s.io/v1","kind":"Lease","metadata":{"name":"l"},"spec":{"holderIdentity":"another"}}`)
				}
				return w.Result(), nil
			})}
			e, err := newElection(cfg, Options{LeaderElection: true, LeaderElectionNamespace: "ns", LeaderElectionID: "l", RenewDeadline: time.Minute, Logger: logr.Discard()})
			if err != nil {
				t.Fatal(err)
			}
			for _, answers = range tc.rounds {
				_, _, _ = e.lock.Get(t.Context())
				if answers.get == notFound {
					_ = e.lock.Create(t.Context(), resourcelock.LeaderElectionRecord{})
				}
			}
			if err := e.ready(nil); (err == nil) != tc.want || dryRuns != tc.wantDryRuns {
				t.Errorf("%s ready() = %v, after %d dry runs", tc.reason, err, dryRuns)
			}
		})
	}
}

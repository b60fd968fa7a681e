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

package gateway_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// noFailures is a gate that fails a test with each failed call.
type noFailures struct{ *testing.T }

func (t noFailures) Enter(_ context.Context, c gateway.Call) (func(gateway.Outcome), error) {
	return func(o gateway.Outcome) {
		if o.Err != nil {
			t.Errorf("%+v counts against the gateway's health: %v", c, o.Err)
		}
	}, nil
}

// contract: U5
func TestDocumentsOfEveryVersion(t *testing.T) {
	for _, version := range []emulator.Version{emulator.Version110, emulator.Version120, emulator.Version20260924} {
		t.Run(string(version), func(t *testing.T) {
			e := emulator.New(emulator.Options{Version: version})
			s := httptest.NewServer(e)
			t.Cleanup(s.Close)
			t.Cleanup(e.Close)
			endpoint, err := gateway.ParseEndpoint(s.URL)
			if err != nil {
				t.Fatal(err)
			}
			c := gateway.New(gateway.Options{Endpoint: endpoint, Transport: s.Client().Transport, Gate: noFailures{t}})
			if documents, err := c.ListDocuments(t.Context()); err != nil || len(documents) == 0 {
				t.Errorf("want the built-in templates, got %d documents and %v", len(documents), err)
			}
		})
	}
}

// contract: U13
func TestOlderGatewaysAreSeldomAskedForModels(t *testing.T) {
	for version, want := range map[emulator.Version]int{emulator.Version110: 0, emulator.Version120: 0, emulator.Version2026100: 1} {
		t.Run(string(version), func(t *testing.T) {
			e, now, asked, proxyRefuses := emulator.New(emulator.Options{Version: version}), time.Now(), atomic.Int64{}, atomic.Bool{}
			s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if strings.Contains(r.URL.Path, "/model") {
					if asked.Add(1); proxyRefuses.Load() {
						http.Error(w, "not on the list", http.StatusForbidden)
						return
					}
				}
				e.ServeHTTP(w, r)
			}))
			t.Cleanup(s.Close)
			endpoint, err := gateway.ParseEndpoint(s.URL)
			if err != nil {
				t.Fatal(err)
			}
			c := gateway.New(gateway.Options{Endpoint: endpoint, Transport: s.Client().Transport, Gate: noFailures{t}, Now: func() time.Time { return now }})
			hasEndpoint := func() bool {
				documents, err := c.ListDocuments(t.Context())
				if err != nil {
					t.Fatal(err)
				}
				return slices.ContainsFunc(documents, func(d gateway.Document) bool { return d.Kind == gateway.KindModelEndpoint })
			}
			if first, second := hasEndpoint(), hasEndpoint(); first || second || asked.Load() != int64(want) {
				t.Errorf("got %d requests for models, want %d", asked.Load(), want)
			}
			e.SetVersion(emulator.Version200Alpha)
			if now = now.Add(time.Duration(want) * 10 * time.Minute); !hasEndpoint() {
				t.Error("the upgrade is not noticed")
			}
			if proxyRefuses.Store(true); hasEndpoint() {
				t.Error("the proxy has not refused the list")
			}
		})
	}
}

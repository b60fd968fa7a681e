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
	"net/http/httptest"
	"testing"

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

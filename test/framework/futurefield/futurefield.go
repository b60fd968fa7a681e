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

// Package futurefield makes the emulator answer with a field that no release of the gateway has.
package futurefield

import (
	"net/http"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// AddOneOfEach adds a certificate, a secret, a plan, a subscription and a key, whose answers have
// the field future.
func AddOneOfEach(t *testing.T, gw *emulator.Server) {
	t.Helper()
	gw.AddAPI("books")
	gw.AddCertificate("ca", certtest.CA("ca"))
	gw.AddSecret("vendor", "hidden-secret")
	gw.AddPlan("Gold")
	gw.AddSubscription(emulator.Subscription{APIHandle: "books"}, "hidden-token")
	gw.AddAPIKey("/rest-apis/books", "shop", "hidden-value-of-the-key-of-the-shop-0123")
	gw.ResetJournal()
	gw.Inject(emulator.Always(emulator.Match{Method: http.MethodGet}, emulator.Rewrite(func(o map[string]any) {
		if spec, hasSpec := o["spec"].(map[string]any); !hasSpec {
			o["future"] = "hidden-value"
		} else if o["kind"] == "Secret" {
			spec["future"] = "hidden-value"
		}
	})))
}

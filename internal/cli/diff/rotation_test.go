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

package diff

import (
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: G1, S37
func TestRotationOnALegacyGateway(t *testing.T) {
	never := []string{"writeConn", "replacementPolicy: Never, writeConn"}
	for name, rotate := range map[string][]string{"GeneratedToken": annotating(v1alpha1.AnnotationRotateToken, "1"), "OwnToken": {"-first", "-second"}} {
		t.Run(name+"/NoPolicy", func(t *testing.T) {
			t.Parallel()
			w, h := newWorld(t, emulator.Legacy), holders()[name]
			w.sync("", h.files())
			old := w.credentialOf(h.kind, "shop")
			if r := w.predict(h.files(moveToSilver))["Subscription/shop"]; r.Action != Refused {
				t.Errorf("for a new plan, diff predicts %+v", r)
			}
			if r := w.predict(h.files(rotate))["Subscription/shop"]; r.Action != Replace {
				t.Errorf("diff predicts %+v, want %s", r, Replace)
			}
			if w.sync("", h.files(rotate)); w.passes(old) || !w.passes(w.credentialOf(h.kind, "shop")) {
				t.Error("the token is not rotated")
			}
		})
		t.Run(name+"/Never", func(t *testing.T) {
			t.Parallel()
			w, h := newWorld(t, emulator.Legacy), holders()[name]
			w.sync("", h.files(never))
			old := w.credentialOf(h.kind, "shop")
			r := w.predict(h.files(never, rotate))["Subscription/shop"]
			if r.Action != Refused || !strings.Contains(strings.Join(r.Notes, "\n"), "remove replacementPolicy: Never") {
				t.Errorf("diff predicts %+v", r)
			}
			if w.sync("", h.files(never, rotate)); !w.passes(old) {
				t.Error("the token is rotated")
			}

			if r := w.predict(h.files(rotate))["Subscription/shop"]; r.Action != Replace {
				t.Errorf("without the policy, diff predicts %+v, want %s", r, Replace)
			}
			if w.sync("", h.files(rotate)); w.passes(old) || !w.passes(w.credentialOf(h.kind, "shop")) {
				t.Error("the token is not rotated")
			}
		})
	}
}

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

package certificate_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: U14
func TestUnknownFields(t *testing.T) {
	for name, tc := range map[string]struct {
		edit func(cert)
		want string
	}{
		"Erase":     {func(mg cert) { mg.Spec.UnknownFields = v1alpha1.UnknownFieldsErase }, first},
		"RemovedCA": {with(second), second},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.Gateway.AddCertificate("by hand", first)
			w.Gateway.Inject(emulator.Always(emulator.Match{Method: http.MethodGet}, emulator.Rewrite(func(o map[string]any) {
				if o["subject"] != nil {
					o["hosts"] = []string{"a.example.com"}
				}
			})))
			mg := w.add("a", first, named("by hand"))
			w.reports(mg, v1alpha1.ReasonRefused, "hosts")
			if n := w.GatewayWrites(); n > 0 {
				t.Errorf("%d writes", n)
			}
			w.Edit(mg, tc.edit)
			if c := w.ready(mg).GetCondition(v1alpha1.TypeApplied); !strings.Contains(c.Message, "hosts") || w.Events.Count("ErasesFields") != 1 {
				t.Errorf("Applied is %+v, and the events are %v", c, w.Events.All())
			}
			w.has(tc.want)
		})
	}
}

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

package apikey_test

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/apikey"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: A3, Y15
func TestRefusedWritesPause(t *testing.T) {
	for name, tc := range map[string]struct {
		refused string
		cause   func(world, key)
	}{
		"Create":       {http.MethodPost, func(w world, _ key) { w.Add(newKey(called("other"))) }},
		"LeakedCreate": {http.MethodPost, func(w world, _ key) { w.Add(newKey(called("other"), leaked("an earlier value"))) }},
		"Placeholder":  {http.MethodPost, func(w world, k key) { w.Edit(k, suspended(true)) }},
		"Rotate":       {http.MethodPost, func(w world, k key) { w.Edit(k, rotate("1")) }},
		"Overlap":      {http.MethodPost, func(w world, k key) { w.Edit(k, overlap(time.Hour), rotate("1")) }},
		"Leak":         {http.MethodPost, func(w world, k key) { w.Edit(k, leaked(w.published())) }},
		"Suspend":      {http.MethodDelete, func(w world, k key) { w.Edit(k, suspended(true)) }},
		"Delete":       {http.MethodDelete, func(w world, k key) { w.Delete(k) }},
	} {
		for _, status := range scenario.Refusals() {
			t.Run(fmt.Sprint(name, status), func(t *testing.T) {
				k := newKey()
				w, catchUp := startBusy(t, k)
				catchUp()
				m := w.Schedule(scenario.Scheduled(apikey.Kind))
				m.StampWrites()
				m.Run(time.Second)
				w.Gateway.Inject(emulator.Always(emulator.Match{Method: tc.refused}, emulator.Status(status, "refused")))
				tc.cause(w, k)
				m.WantPauses()
			})
		}
	}
}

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
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// addUnknownField gives each listed key the field allowedIps, or only the keys that the provider has not written.
func (w world) addUnknownField(all bool) {
	w.Gateway.Inject(emulator.Always(emulator.Match{Method: http.MethodGet}, emulator.Rewrite(func(o map[string]any) {
		if o["createdBy"] != nil && (all || o["externalRefId"] == nil) {
			o["allowedIps"] = []string{"192.0.2.1"}
		}
	})))
	w.Advance(time.Hour)
}

// contract: U14
func TestUnknownFields(t *testing.T) {
	held := func(t *testing.T) (world, key) {
		t.Helper()
		w, k := startImport(t, emulator.Options{}, first)
		w.addUnknownField(false)
		if c := w.rest(k).GetCondition(v1alpha1.TypeApplied); c.Reason != v1alpha1.ReasonRefused || !strings.Contains(c.Message, "allowedIps") {
			t.Fatalf("Applied is %+v", c)
		}
		w.wantWrites(0)
		w.wantCalls(true, first)
		return w, k
	}
	t.Run("Erase", func(t *testing.T) {
		w, k := held(t)
		w.Edit(k, func(k key) { k.Spec.UnknownFields = v1alpha1.UnknownFieldsErase })
		w.wantImported(k, first)
		w.wantEvents("ErasesFields", 1)
	})
	for name, withdraw := range map[string]func(world, key){
		"Suspension": func(w world, k key) { w.Edit(k, suspended(true)) },
		"Leak":       func(w world, k key) { w.Edit(k, leaked(first)) },
		"Expiry":     func(w world, k key) { w.Edit(k, expiresIn(1)); w.rest(k); w.Advance(48 * time.Hour) },
	} {
		t.Run(name, func(t *testing.T) {
			w, k := held(t)
			withdraw(w, k)
			w.rest(k)
			w.wantCalls(false, first)
		})
	}
	t.Run("RevertOfTheImport", func(t *testing.T) {
		w, k := held(t)
		w.DeleteAndWait(k)
		w.wantCalls(true, first)
	})
	t.Run("OwnKey", func(t *testing.T) {
		w, k := startImport(t, emulator.Options{}, first)
		w.wantImported(k, first)
		w.addUnknownField(true)
		if c := w.rest(k).GetCondition(v1alpha1.TypeApplied); !strings.Contains(c.Message, "allowedIps") {
			t.Errorf("Applied is %+v", c)
		}
		w.setOwn(second)
		if w.wantImported(k, second); w.Events.Count("ErasesFields") == 0 {
			t.Error("no event names the field")
		}
		w.deleteOverTime(k)
		w.wantCalls(false, first, second)
	})
}

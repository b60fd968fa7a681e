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

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	kstatus "sigs.k8s.io/cli-utils/pkg/kstatus/status"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: A17
func TestOnlyALastingErrorFails(t *testing.T) {
	k := newKey()
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	for _, want := range []kstatus.Status{kstatus.InProgressStatus, kstatus.FailedStatus} {
		w.failNextPost(emulator.Status(http.StatusInternalServerError, "failed"))
		got, _ := w.Reconcile(k)
		w.WantKStatus(got, want)
		w.Advance(progress.GracePeriod)
	}
	w.WantKStatus(w.Settle(k), kstatus.CurrentStatus)
}

// contract: A17
func TestForbiddenEndOfAValueFails(t *testing.T) {
	for name, end := range map[string]func(world, key){
		"Suspended": func(w world, k key) { w.Edit(k, func(k key) { k.Spec.Suspended = true }) },
		"Changed":   func(w world, _ key) { w.setOwn(strings.Repeat("b", 40)) },
	} {
		t.Run(name, func(t *testing.T) {
			k := newKey(own)
			w := startWith(t, scenario.Options{Unrecorded: true}, k)
			w.setOwn(strings.Repeat("a", 40))
			w.Settle(k)
			w.Edit(k, policies(xpv2.ManagementActionObserve, xpv2.ManagementActionCreate))
			w.WantKStatus(w.Settle(k), kstatus.CurrentStatus)
			end(w, k)
			w.WantKStatus(w.Settle(k), kstatus.FailedStatus)
		})
	}
}

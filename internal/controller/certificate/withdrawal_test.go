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
	"fmt"
	"net/http"
	"testing"
	"time"

	kstatus "sigs.k8s.io/cli-utils/pkg/kstatus/status"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// A removed CA is a pending withdrawal from the edit until its callers are refused: first during an outage, and
// then while an API still names the CA.
//
// contract: A17
func TestRemovedCAIsPending(t *testing.T) {
	w := newMutualWorld(t)
	downstream := func(mg cert) { mg.Spec.ForProvider.Usage = v1alpha1.CertificateUsageDownstream }
	mg := w.add("a", first, downstream)
	follow := func() { w.deploy("orders", fmt.Sprintf(acceptsCA, w.Get(mg).Status.AtProvider.Name)) }
	want := func(pending bool) {
		t.Helper()
		stored, now := w.Get(mg), w.Now()
		shown := withdrawal.Judge(stored, now).Pending != "" || w.Kind.Withdrawal(t.Context(), stored, now) != ""
		current := w.KStatus(stored).Status == kstatus.CurrentStatus
		if doctorSees := withdrawal.Stored(stored) != ""; shown != pending || doctorSees != pending || current == pending {
			t.Fatalf("want pending %t, got %t, and current %t: %+v", pending, shown, current, stored.Status)
		}
	}
	w.ready(mg)
	follow()
	w.Advance(routerPoll)
	want(false)

	mend := w.Gateway.Inject(emulator.While(func() bool { return true }, emulator.Match{}, emulator.Status(http.StatusServiceUnavailable, "down")))
	w.Edit(mg, with(second), downstream)
	w.serves(mg, 2)
	want(true)

	mend()
	w.Advance(2 * time.Minute)
	w.serves(mg, 4)
	want(true)

	follow()
	for range 10 {
		w.ReconcileTimes(1, mg)
		w.Advance(time.Second)
	}
	if answer := w.Gateway.CallWith(emulator.RestAPIs, "orders", "", emulator.WithCertificate(leaf("caller"))); answer.Status == http.StatusOK {
		t.Fatal("the removed CA's caller still passes")
	}
	want(false)
}

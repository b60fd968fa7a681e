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

package mutualtls_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	kstatus "sigs.k8s.io/cli-utils/pkg/kstatus/status"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// setAccept edits the API's accept list, and reconciles the API once.
func (w *world) setAccept(api *v1alpha1.RestApi, cas ...string) {
	w.t.Helper()
	framework.Must(w.t, w.Kube.Get(w.t.Context(), keyOf(api), api))
	api.Spec.ForProvider.Policies[0] = accept(cas...)
	api.Generation++
	framework.Must(w.t, w.Kube.Update(w.t.Context(), api))
	w.reconcileAfter(0, api)
}

func (w *world) reconcileAfter(d time.Duration, api *v1alpha1.RestApi) {
	w.t.Helper()
	w.Advance(d)
	w.Reconcile["RestApi"](keyOf(api))
	framework.Must(w.t, w.Kube.Get(w.t.Context(), keyOf(api), api))
	w.always()
}

func (w *world) hasWarned(text string) bool {
	return slices.ContainsFunc(w.Events.All(), func(e event.Event) bool { return e.Type == event.TypeWarning && strings.Contains(e.Message, text) })
}

// contract: M7, A17
func TestMisspeltCA(t *testing.T) {
	for name, tc := range map[string]struct {
		others        []string
		first, lasted string
	}{
		"Alone":         {nil, "all callers will be refused within a minute", "all callers will be refused: "},
		"BesideAnother": {[]string{"good"}, `the callers of "partners" will be refused within a minute`, "there is no Certificate"},
	} {
		t.Run(name, func(t *testing.T) {
			with := func(ca string) []string { return append([]string{ca}, tc.others...) }
			w, api := start(t, emulator.Version2026100), payments(accept(with("partners")...))
			w.apply(ca("partners", forCallers), ca("good", forCallers), api)
			w.setAccept(api, with("partnres")...)
			w.wantProblem(api, v1alpha1.ReasonCertificateMissing, tc.first)
			w.WantKStatus(api, kstatus.InProgressStatus)
			if pending := withdrawal.Judge(api, w.Now()).Pending; !w.hasWarned(tc.first) || pending == "" {
				t.Fatalf("want a warning and a pending withdrawal, got %v and %q", w.Events.All(), pending)
			}

			// The deployment fails while the callers still pass. A second typo gains no time.
			w.reconcileAfter(50*time.Second, api)
			w.WantKStatus(api, kstatus.FailedStatus)
			w.setAccept(api, with("pratners")...)
			w.reconcileAfter(10*time.Second, api)
			w.wantCall("partners", http.StatusOK)
			w.reconcileAfter(6*time.Second, api)
			w.wantCall("partners", http.StatusUnauthorized)
			w.wantProblem(api, v1alpha1.ReasonCertificateMissing, tc.lasted)
			if pending := withdrawal.Judge(api, w.Now()).Pending; pending != "" {
				t.Fatal(pending)
			}

			w.setAccept(api, with("partners")...)
			w.reconcileAfter(6*time.Second, api)
			w.WantKStatus(api, kstatus.CurrentStatus)
			w.wantCall("partners", http.StatusOK)
		})
	}
}

// contract: M7
func TestCorrectionWithinAMinuteRefusesNoCall(t *testing.T) {
	w, _, api := startWithCallers(t, certtest.CA("good"))
	w.always = func() { w.wantCall("good", http.StatusOK) }
	w.setAccept(api, "partnres")
	w.reconcileAfter(50*time.Second, api)
	w.setAccept(api, "partners")

	// The next missing Certificate gets a minute of its own.
	w.setAccept(api, "good")
	w.reconcileAfter(25*time.Second, api)
	w.reconcileAfter(25*time.Second, api)
	w.apply(ca("good", forCallers))
	w.wantReady(api)
}

func TestRenamedCertificateCausesNoWarning(t *testing.T) {
	w, _, api := startWithCallers(t, certtest.CA("good"))
	if w.applyWithEdit(api, accept("good"), ca("good", forCallers)); w.hasWarned("will be refused") {
		t.Errorf("the events are %v", w.Events.All())
	}
}

// contract: M7
func TestCALeavesTheSourceWhileACertificateIsMissing(t *testing.T) {
	w, partners, api := startWithCallers(t, certtest.CA("stolen")+certtest.CA("good"))
	w.setAccept(api, "partnres")
	w.setSource(partners, certtest.CA("good"))
	w.wantCall("stolen", http.StatusUnauthorized)
}

// contract: A17
func TestForbiddenRemovalOfACAFails(t *testing.T) {
	for name, policies := range map[string]xpv2.ManagementPolicies{"Paused": {}, "Observed": {xpv2.ManagementActionObserve}} {
		t.Run(name, func(t *testing.T) {
			w, api := start(t, emulator.Version2026100), payments(accept("stolen", "good"))
			w.apply(ca("stolen", forCallers), ca("good", forCallers), api)
			w.edit(api, func() { api.Spec.ManagementPolicies = policies })
			w.setAccept(api, "good", "stolen")
			w.WantKStatus(api, kstatus.CurrentStatus)
			w.setAccept(api, "good")
			w.reconcileAfter(time.Minute, api)
			w.WantKStatus(api, kstatus.FailedStatus)
			w.wantCall("stolen", http.StatusOK)
		})
	}
}

// contract: M7
func TestLongMissingCertificateDelaysNoRemoval(t *testing.T) {
	w, api := start(t, emulator.Version2026100), payments(accept("stolen", "good"))
	w.apply(ca("stolen", forCallers), ca("good", forCallers), api)
	w.setAccept(api, "stolen", "good", "next")
	w.reconcileAfter(time.Hour, api)
	w.setAccept(api, "good", "next")
	w.reconcileAfter(6*time.Second, api)
	w.wantCall("stolen", http.StatusUnauthorized)
	w.wantCall("good", http.StatusOK)
}

// contract: A17
func TestForbiddenUndeployFails(t *testing.T) {
	for name, policies := range map[string]xpv2.ManagementPolicies{"Paused": {}, "Observed": {xpv2.ManagementActionObserve}} {
		t.Run(name, func(t *testing.T) {
			w, api := start(t, emulator.Version2026100), payments(accept("good"))
			api.Spec.ForProvider.Policies = nil
			w.apply(api)
			w.edit(api, func() {
				api.Spec.ManagementPolicies, api.Spec.ForProvider.DeploymentState = policies, new(v1alpha1.DeploymentStateUndeployed)
			})
			w.reconcileAfter(time.Minute, api)
			w.WantKStatus(api, kstatus.FailedStatus)
		})
	}
}

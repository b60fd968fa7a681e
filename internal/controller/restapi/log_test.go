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

package restapi_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/logtest"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// A loggedAPI is a scenario with one API, and the provider's default log.
type loggedAPI struct {
	harness

	t   *testing.T
	mg  restAPI
	log *logtest.Log
}

func startLogged(t *testing.T, changes ...func(restAPI)) loggedAPI {
	s := loggedAPI{t: t, mg: fixture.Resource(changes...), log: &logtest.Log{}}
	s.harness = fixture.StartWith(t, scenario.Options{Unrecorded: true}, s.mg)
	s.Log = s.log.Logger()
	return s
}

// wantLog reconciles the API several times, over some minutes.
func (s loggedAPI) wantLog(want ...string) {
	s.t.Helper()
	for range 4 {
		s.ReconcileTimes(1, s.mg)
		s.Advance(time.Minute)
	}
	if diff := cmp.Diff(want, s.log.Take("name", "verb", "reason", "changes", "outcome")); diff != "" {
		s.t.Errorf("the log: -want, +got:\n%s", diff)
	}
}

func (s loggedAPI) refuse(method string) (end func()) {
	return s.Gateway.Inject(emulator.Always(emulator.Match{Method: method}, emulator.Status(http.StatusBadRequest, "the context is reserved")))
}

// contract: A18
func TestLogOfALife(t *testing.T) {
	s := startLogged(t)
	s.wantLog("Wrote to the gateway | books | create | Missing | success")
	s.wantLog()

	accept := s.refuse(http.MethodPut)
	s.Edit(s.mg, withContext("/other"))
	s.ReconcileTimes(1, s.mg)
	// Only the condition may quote the gateway, because its message for a withdrawal can hold a secret.
	if got := s.log.String(); strings.Count(got, "the context is reserved") != 1 || !strings.Contains(got, `"httpStatus":400`) || !strings.Contains(got, `"namespace":"team-a"`) {
		t.Errorf("the log lacks the cause or the namespace:\n%s", got)
	}
	s.wantLog(
		"A write to the gateway failed | books | update | Differs | context /books/$version to /other | invalid",
		"A resource has a problem | books | Refused")
	s.wantLog()

	// The new process's log has to explain the alert too.
	s.Restart()
	s.wantLog(
		"A write to the gateway failed | books | update | Differs | context /books/$version to /other | invalid",
		"A resource has a problem | books | Refused")

	accept()
	s.wantLog(
		"Wrote to the gateway | books | update | Differs | context /books/$version to /other | success",
		"A resource's problem has ended | books | Refused")

	s.DeleteAndWait(s.mg)
	s.wantLog("Wrote to the gateway | books | delete | ResourceDeleted | success")
}

// contract: A18
func TestLogOfARefusedCreate(t *testing.T) {
	s := startLogged(t)
	s.refuse(http.MethodPost)
	s.wantLog("A write to the gateway failed | books | create | Missing | invalid", "A resource has a problem | books | Refused")
	s.Edit(s.mg, withContext("/other"))
	s.wantLog("A write to the gateway failed | books | create | Missing | invalid")
	s.DeleteAndWait(s.mg)
	s.wantLog("A resource's problem has ended | books | Refused")
}

// contract: A18
func TestLogHasNoPasswordOfAURL(t *testing.T) {
	s := startLogged(t)
	s.SettleReady(s.mg)
	for _, url := range []string{
		"http://svc:hidden@b.test", "http://svc:hidden/hidden@b.test", "http://svc:hidden%hi@b.test", "http://b.test:80x/?key=hidden", `http://svc:"hidden": hidden@b.test`,
	} {
		s.Edit(s.mg, func(mg restAPI) { mg.Spec.ForProvider.Upstream.Main.URL = &url })
		s.ReconcileTimes(2, s.mg)
		if got := s.log.String() + s.Get(s.mg).GetCondition(xpv2.TypeSynced).Message; strings.Contains(got, "hidden") {
			t.Fatalf("the log or the condition has a password of %s:\n%s", url, got)
		}
	}
	if got := s.log.String(); !strings.Contains(got, "upstream.main.url: Invalid URL format") {
		t.Errorf("the log lacks the field:\n%s", got)
	}
}

// contract: A18
func TestLogLeavesAnOutageToTheProviderConfig(t *testing.T) {
	for name, fault := range map[string]emulator.Fault{
		"Cut": emulator.Cut(), "Proxy": emulator.HTML(http.StatusBadGateway), "Login": emulator.Denied(http.StatusUnauthorized),
	} {
		t.Run(name, func(t *testing.T) {
			s := startLogged(t)
			s.SettleReady(s.mg)
			s.log.Take()
			end := s.Gateway.Inject(emulator.Always(emulator.Match{}, fault))
			s.wantLog()
			end()
			s.wantLog()
		})
	}
}

// A provider config stays Ready while its gateway throttles.
// contract: A18
func TestLogOfAFailureThatNoProviderConfigReports(t *testing.T) {
	s := startLogged(t)
	s.SettleReady(s.mg)
	s.log.Take()
	end := s.Gateway.Inject(emulator.Always(emulator.Match{}, emulator.HTML(http.StatusTooManyRequests)))
	s.wantLog("A resource has a problem | books | GatewayUnavailable")
	end()
	s.wantLog("A resource's problem has ended | books | GatewayUnavailable")
}

// No provider config can report this problem. It is no news at first, because the config may be in the same commit.
// contract: A18
func TestLogOfAMissingProviderConfig(t *testing.T) {
	use := func(kind string) func(restAPI) {
		return func(mg restAPI) {
			mg.Spec.ProviderConfigReference = &xpv2.ProviderConfigReference{Kind: kind, Name: scenario.ConfigName}
		}
	}
	s := startLogged(t, use("ProviderConfig"))
	s.ReconcileTimes(2, s.mg)
	if got := s.log.Take(); len(got) > 0 {
		t.Errorf("logged at once: %q", got)
	}
	s.wantLog("A resource has a problem | books | GatewayUnavailable")
	if got := s.Get(s.mg).GetCondition(xpv2.TypeSynced).Message; !strings.Contains(got, "set spec.providerConfigRef.kind to ClusterProviderConfig") {
		t.Errorf("the message is %q", got)
	}
	s.Edit(s.mg, use("ClusterProviderConfig"))
	s.wantLog("Wrote to the gateway | books | create | Missing | success", "A resource's problem has ended | books | GatewayUnavailable")
}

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

package monitoring

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// served returns the text of /metrics.
func served(t *testing.T, m *metrics.Metrics, states ...connection.State) string {
	t.Helper()
	registry, answer := prometheus.NewPedanticRegistry(), httptest.NewRecorder()
	framework.Must(t, m.Register(registry, func() []connection.State { return states }))
	promhttp.HandlerFor(registry, promhttp.HandlerOpts{}).ServeHTTP(answer, httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/metrics", http.NoBody))
	return answer.Body.String()
}

// lasting returns what the alerts make of a state that stays the same, while its calls are repeated.
func lasting(t *testing.T, d time.Duration, text string) outcome {
	t.Helper()
	_, file := rules(t)
	a := ask(t, file, nil, retrying(d, scrapes{"provider": text}))
	if len(a.Problems) > 0 {
		t.Fatal(a.Problems)
	}
	return a.Outcomes[len(a.Outcomes)-1]
}

// refusedCalls have the error of the call that gives a provider config each of these reasons.
var refusedCalls = map[string]error{
	"Forbidden":     &gateway.Error{Reason: gateway.ReasonForbidden, Sent: true},
	"ReadOnly":      &gateway.Error{Reason: gateway.ReasonReadOnly, Sent: true},
	"NoCredentials": &gateway.Error{Reason: gateway.ReasonUnavailable},
}

var createAPI = gateway.Call{Kind: gateway.KindRestAPI, Verb: gateway.VerbCreate}

// Each reason of a provider config that needs a person fires one alert, which names the provider config. The
// reasons come from the manual, in which test/docs finds every reason of the sources.
//
// contract: A18
func TestEachReasonOfAProviderConfigFires(t *testing.T) {
	_, section, _ := strings.Cut(read(t, "docs", "conditions.md"), "## Conditions of a provider config\n")
	section, _, _ = strings.Cut(section, "\n## ")
	ref := connection.Ref{Kind: v1alpha1.ProviderConfigKind, Namespace: "team", Name: "shop"}
	firing := func(status corev1.ConditionStatus, reason string, types ...string) outcome {
		m, state := metrics.New("test"), connection.State{Ref: ref}
		var all []xpv2.Condition
		for _, of := range types {
			all = append(all, xpv2.Condition{Type: xpv2.ConditionType(of), Status: status, Reason: xpv2.ConditionReason(reason)})
		}
		if slices.Contains(types, string(v1alpha1.TypeReachable)) {
			state.Reachable = connection.Status(status)
		}
		if slices.Contains(types, string(v1alpha1.TypeAuthenticated)) {
			state.Authenticated = connection.Status(status)
		}
		m.SetConditions(ref, all...)
		m.Called(ref, createAPI, refusedCalls[reason], 0)
		return lasting(t, faultLasts, served(t, m, state))
	}

	rows := 0
	for line := range strings.Lines(section) {
		row := strings.Split(line, "|")
		if !strings.HasPrefix(line, "| `") {
			continue
		}
		rows++
		for reason := range strings.FieldsSeq(names(row[2])) {
			status := corev1.ConditionFalse
			if reason == "NoCredentials" {
				// The gateway has not seen any credentials.
				status = corev1.ConditionUnknown
			}
			o := firing(status, reason, strings.Fields(names(row[1]))...)
			if len(o.Firing) != 1 || !strings.Contains(o.Descriptions[o.Firing[0]], "ProviderConfig team/shop") {
				t.Errorf("%s: want one alert that names the provider config, got %q", reason, o.Descriptions)
			}
		}
	}
	if rows == 0 {
		t.Fatal("docs/conditions.md has no table of a provider config's reasons")
	}

	if o := firing(corev1.ConditionFalse, "OfALaterVersion", "Ready"); len(o.Firing) != 1 {
		t.Errorf("an unknown reason fires %v", o.Firing)
	}
	harmless, _, _ := strings.Cut(section, " need no action")
	for reason := range strings.FieldsSeq(names(harmless)) {
		status := corev1.ConditionTrue
		if reason == "NotYetKnown" {
			status = corev1.ConditionUnknown
		}
		if o := firing(status, reason, "Reachable", "Authenticated", "Authorized", "Writable", "HasCapacity"); len(o.Fired) > 0 {
			t.Errorf("%s needs no action, but fires %v", reason, o.Fired)
		}
	}
}

// contract: A18
func TestNotSyncedNamesTheTeam(t *testing.T) {
	const alert = "ApiPlatformNotSynced"
	for name, tc := range map[string]struct {
		// reasons are those of the resources whose Applied is False.
		reasons   []xpv2.ConditionReason
		notSynced int
		// series is the number of alerts, and want a part of the first one's description.
		series int
		want   string
	}{
		"Healthy":   {},
		"OnPurpose": {reasons: []xpv2.ConditionReason{gatewayv1alpha1.ReasonSuspended, gatewayv1alpha1.ReasonExpired, gatewayv1alpha1.ReasonWithdrawn, gatewayv1alpha1.ReasonReplacing, gatewayv1alpha1.ReasonNothingToTakeOver}},
		"Refused":   {[]xpv2.ConditionReason{gatewayv1alpha1.ReasonRefused, gatewayv1alpha1.ReasonRefused}, 0, 1, "2 resources of kind ApiKey in namespace team have reported Refused"},
		"Paused":    {[]xpv2.ConditionReason{gatewayv1alpha1.ReasonSuspended}, 1, 1, "1 resources of kind ApiKey have not been Synced"},
		// The failing resource may be Synced, and must not hide the one that is not.
		"Both": {[]xpv2.ConditionReason{gatewayv1alpha1.ReasonRefused}, 1, 2, "1 resources of kind ApiKey"},
	} {
		t.Run(name, func(t *testing.T) {
			all := []resource.Managed{&gatewayv1alpha1.ApiKey{}}
			for _, reason := range tc.reasons {
				key := &gatewayv1alpha1.ApiKey{}
				key.SetNamespace("team")
				key.SetConditions(xpv2.Condition{Type: gatewayv1alpha1.TypeApplied, Status: corev1.ConditionFalse, Reason: reason})
				all = append(all, key)
			}
			m, gvk := metrics.New("test"), gatewayv1alpha1.SchemeGroupVersion.WithKind(string(gateway.KindAPIKey)).String()
			m.ExportFailing(gateway.KindAPIKey, slices.Values(all))
			text := served(t, m) + fmt.Sprintf("crossplane_managed_resource_exists{gvk=%q} 9\ncrossplane_managed_resource_synced{gvk=%q} %d\n", gvk, gvk, 9-tc.notSynced)

			if got := lasting(t, 2*faultLasts, text).Descriptions[alert]; !strings.Contains(got, tc.want) {
				t.Errorf("the description is %q, want %q", got, tc.want)
			}
			rules, _ := rules(t)
			expr := rules[slices.IndexFunc(rules, func(r rule) bool { return r.Alert == alert })].Expr
			if got := ask(t, "", []string{expr}, []phase{{time.Minute, scrapes{"provider": text}}}).Outcomes[0].Values[0]; len(got) != tc.series {
				t.Errorf("want %d alerts, got the values %v", tc.series, got)
			}
		})
	}
}

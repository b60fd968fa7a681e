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

package providerconfig

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

func TestEmptySelector(t *testing.T) {
	for name, tc := range map[string]struct {
		selector *metav1.LabelSelector
		warns    bool
	}{
		"Unset":      {},
		"Empty":      {&metav1.LabelSelector{}, true},
		"NoLabels":   {&metav1.LabelSelector{MatchLabels: map[string]string{}}, true},
		"Label":      {selector: &metav1.LabelSelector{MatchLabels: map[string]string{"team": "true"}}},
		"Expression": {selector: &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "team", Operator: metav1.LabelSelectorOpExists}}}},
	} {
		t.Run(name, func(t *testing.T) {
			pc := &v1alpha1.ClusterProviderConfig{Spec: v1alpha1.ClusterProviderConfigSpec{AllowedNamespaces: tc.selector}}
			ready := withSelectorNote(pc, []xpv2.Condition{xpv2.Available()})[0]
			if ready.Status != corev1.ConditionTrue || strings.Contains(ready.Message, "every namespace") != tc.warns {
				t.Errorf("Ready is %+v, want a warning: %t", ready, tc.warns)
			}
		})
	}
}

func TestAdviceForAProxysRefusal(t *testing.T) {
	b := scenario.NewEnv(t, scenario.Options{})
	r := &reconciler{gateways: b.Pool, clock: b.Clock, poll: time.Minute}
	ref := connection.Ref{Kind: v1alpha1.ClusterProviderConfigKind, Name: scenario.ConfigName}
	probe := func() *xpv2.ConditionedStatus {
		err := r.probe(t.Context(), ref)
		health, _ := b.Pool.Health(ref)
		return &xpv2.ConditionedStatus{Conditions: conditions(1, health, err)}
	}
	allowAtProxy := b.Gateway.Inject(emulator.Always(emulator.Match{}, emulator.Raw(http.StatusForbidden, "text/html", "<h1>Access denied</h1>")))
	got := probe()
	if c := got.GetCondition(xpv2.TypeReady); c.Status != corev1.ConditionFalse || !strings.Contains(c.Message, "allow the request at the proxy") || strings.Contains(c.Message, "role") {
		t.Errorf("Ready is %+v", c)
	}
	if c := got.GetCondition(v1alpha1.TypeAuthenticated); c.Status != corev1.ConditionUnknown {
		t.Errorf("the gateway has not seen the credentials, but Authenticated is %+v", c)
	}

	allowAtProxy()
	if c := probe().GetCondition(xpv2.TypeReady); c.Status != corev1.ConditionTrue {
		t.Errorf("Ready is %+v", c)
	}
}

func TestAdviceForAWrongEndpoint(t *testing.T) {
	// The gateway's admin port answers so.
	adminPort := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(adminPort.Close)
	for name, tc := range map[string]struct{ endpoint, want string }{
		"Collection":      {"GATEWAY/api/management/v1/rest-apis", "change the endpoint to GATEWAY/api/management/v1"},
		"OtherCollection": {"GATEWAY/api/management/v1/subscriptions/", "change the endpoint to GATEWAY/api/management/v1"},
		"Object":          {"GATEWAY/api/management/v1/rest-apis/books", "change the endpoint to GATEWAY/api/management/v1"},
		"NoBasePath":      {"GATEWAY/rest-apis", "change the endpoint to GATEWAY/api/management/v1"},
		"AdminPort":       {adminPort.URL, "9090"},
	} {
		t.Run(name, func(t *testing.T) {
			b := scenario.NewEnv(t, scenario.Options{})
			fill := strings.NewReplacer("GATEWAY", "http://"+b.Gateway.Address()).Replace
			b.EditConfig(func(c *v1alpha1.ClusterProviderConfig) { c.Spec.Endpoint = fill(tc.endpoint) })
			r := &reconciler{gateways: b.Pool, clock: b.Clock, poll: time.Minute}
			ref := connection.Ref{Kind: v1alpha1.ClusterProviderConfigKind, Name: scenario.ConfigName}
			err := r.probe(t.Context(), ref)
			// A resource's request gets a 404 too, which must not pass for the gateway's answer about an API.
			if _, err := b.Connection().ListSubscriptions(t.Context(), gateway.SubscriptionFilter{APIID: "books"}); gateway.ReasonOf(err) != gateway.ReasonBadAnswer {
				t.Errorf("a list fails with %v", err)
			}
			health, _ := b.Pool.Health(ref)
			if ready := conditions(1, health, err)[0]; ready.Reason != "BadAnswer" || !strings.Contains(ready.Message, fill(tc.want)) {
				t.Errorf("Ready is %+v", ready)
			}
		})
	}
}

func TestAdviceForTheOtherKind(t *testing.T) {
	b := scenario.NewEnv(t, scenario.Options{})
	b.Add(&v1alpha1.ProviderConfig{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "own"}})
	want := func(kind, name, namespace, advice string) {
		t.Helper()
		_, err := b.Pool.For(t.Context(), connection.Ref{Kind: kind, Name: name}, namespace)
		if connection.ProblemOf(err) != connection.ProblemConfigMissing || !strings.Contains(err.Error(), advice) {
			t.Errorf("%s %s in %s: got %v, want %q", kind, name, namespace, err, advice)
		}
	}
	want(v1alpha1.ProviderConfigKind, scenario.ConfigName, "team", "; set spec.providerConfigRef.kind to ClusterProviderConfig")
	want(v1alpha1.ClusterProviderConfigKind, "own", "team", "; set spec.providerConfigRef.kind to ProviderConfig")
	want(v1alpha1.ClusterProviderConfigKind, "own", "other-team", "; create it")
	b.AllowNamespace("team", false)
	want(v1alpha1.ProviderConfigKind, scenario.ConfigName, "team", "; create it")
}

func TestUnfinishedURLs(t *testing.T) {
	const manifest = `{"spec":{"endpoint":"http://gateway:","gateway":{"invocationURL":"https://.example.org"},"credentials":{"oauth2":{"tokenURL":"https://:8443"}}}}`
	for _, pc := range []config{&v1alpha1.ProviderConfig{}, &v1alpha1.ClusterProviderConfig{}} {
		if err := json.Unmarshal([]byte(manifest), pc); err != nil {
			t.Fatal(err)
		}
		ready := withURLNotes(pc, []xpv2.Condition{xpv2.Available()})[0]
		for _, field := range []string{"endpoint", "invocationURL", "tokenURL"} {
			if ready.Status != corev1.ConditionTrue || !strings.Contains(ready.Message, field) {
				t.Errorf("%T: Ready is %+v, want a warning of %s", pc, ready, field)
			}
		}
	}
}

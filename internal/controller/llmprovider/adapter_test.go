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

package llmprovider_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario/lifecycletest"
)

type harness = *lifecycletest.Scenario[provider]

const vendorKey = "sk-of-the-vendor"

var puts = emulator.Match{Method: http.MethodPut, Kind: emulator.LLMProviders}

func withKey(mg provider) {
	mg.Spec.ForProvider.Upstream.Auth = &v1alpha1.Auth{Header: "Authorization", ValuePrefix: "Bearer ", ValueSecretRef: &v1alpha1.SecretKeyReference{Name: "vendor", Key: "key"}}
}

func guarded(mg provider) {
	mg.Spec.ForProvider.GlobalPolicies = []v1alpha1.Policy{{Name: "api-key-auth"}}
}

func start(t *testing.T, o emulator.Options, mg provider) harness {
	t.Helper()
	return fixture.StartWith(t, scenario.Options{Gateway: o}, mg,
		&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: mg.Namespace, Name: "vendor"}, Data: map[string][]byte{"key": []byte(vendorKey)}})
}

func built(s harness) emulator.Artifact {
	a, _ := s.Gateway.Artifact(emulator.LLMProviders, fixture.Name)
	return a
}

func wantKey(t *testing.T, s harness, want bool) {
	t.Helper()
	a := built(s)
	if has := a.Credentials["upstream.auth"] == "Bearer "+vendorKey; has != want || !want && len(a.Credentials) > 0 {
		t.Errorf("the credentials are %q; want the vendor's key: %t", a.Credentials, want)
	}
}

func wantUnreachable(t *testing.T, s harness) {
	t.Helper()
	wantKey(t, s, false)
	if host, _ := built(s).Stored["vhost"].(string); !strings.HasSuffix(host, ".invalid") {
		t.Errorf("the host is %q", host)
	}
}

// contract: L2
func TestKeyDoesNotFollowURL(t *testing.T) {
	for _, version := range []emulator.Version{emulator.Version110, emulator.Version120} {
		t.Run(string(version), func(t *testing.T) {
			mg := fixture.Resource(withKey)
			s := start(t, emulator.Options{Version: version}, mg)
			s.EditConfig(func(c *configv1alpha1.ClusterProviderConfig) {
				c.Spec.TemplateExpressions = configv1alpha1.TemplateExpressionsDeny
			})
			s.SettleReady(mg)
			wantKey(t, s, true)
			s.Edit(mg, func(mg provider) { mg.Spec.ForProvider.Upstream.URL = new(`https://{{ env "HOST" }}`) })
			s.WantRefused(mg, v1alpha1.ReasonRefused, "spec.forProvider.upstream.url")
			s.Edit(mg, func(mg provider) {
				mg.Spec.ForProvider.Upstream = v1alpha1.AuthenticatedUpstream{Upstream: v1alpha1.Upstream{URL: new("https://other.example.org")}}
			})
			s.SettleReady(mg)
			wantKey(t, s, false)
		})
	}
}

// contract: L3
func TestUndeployedFromTheStart(t *testing.T) {
	mg := fixture.Resource(withKey, func(mg provider) { mg.Spec.ForProvider.DeploymentState = new(v1alpha1.DeploymentStateUndeployed) })
	s := start(t, emulator.Options{}, mg)
	s.Gateway.Inject(emulator.FailOnce(puts, emulator.Cut().Before()))
	s.WantSuccess(mg)
	wantUnreachable(t, s)

	s.Restart()
	s.SettleReady(mg)
	if a := built(s); a.Deployed || a.CredentialWasLive {
		t.Errorf("got %+v", a)
	}
	wantKey(t, s, true)
}

// contract: L3
func TestCreateNeedsNoUpdatePolicy(t *testing.T) {
	mg := fixture.Resource(withKey, fixture.Policies(xpv2.ManagementActionObserve, xpv2.ManagementActionCreate))
	s := start(t, emulator.Options{}, mg)
	s.SettleReady(mg)
	wantKey(t, s, true)
}

// contract: L4
func TestDroppedPolicy(t *testing.T) {
	t.Run("OnCreate", func(t *testing.T) {
		mg := fixture.Resource(withKey, guarded)
		s := start(t, emulator.Options{}, mg)
		s.Gateway.SetUnknownFields("globalPolicies")
		s.WantSuccess(mg)
		s.Advance(time.Minute)
		s.WantRefused(mg, v1alpha1.ReasonRefused, "spec.forProvider.globalPolicies")
		if wantUnreachable(t, s); built(s).CredentialWasLive {
			t.Error("the key was live")
		}
		s.Gateway.SetUnknownFields()
		s.SettleReady(mg)
		wantKey(t, s, true)
	})
	t.Run("OnUpdate", func(t *testing.T) {
		mg := fixture.Resource(withKey)
		s := start(t, emulator.Options{}, mg)
		s.Gateway.SetUnknownFields("globalPolicies")
		s.SettleReady(mg)
		s.Edit(mg, guarded)
		s.Gateway.ResetJournal()
		s.WantRefused(mg, v1alpha1.ReasonRefused, "spec.forProvider.globalPolicies")
		s.WantWrites(1)
		wantUnreachable(t, s)
	})
	t.Run("Gateway110", func(t *testing.T) {
		mg := fixture.Resource(withKey, guarded)
		s := start(t, emulator.Options{Version: emulator.Version110}, mg)
		s.WantRefused(mg, v1alpha1.ReasonRefused, "spec.forProvider.globalPolicies: use policies")
		s.WantWrites(0)
	})
}

// contract: L5
func TestKeptWhileProxyNamesIt(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.Start(t, mg)
	s.SettleReady(mg)
	s.Gateway.AddLLMProvider("other", "openai")
	s.Gateway.AddLLMProxy("default", fixture.Name)
	s.Gateway.AddLLMProxy("additional", "other", fixture.Name)
	s.Gateway.ResetJournal()
	s.Delete(mg)
	s.WantCondition(s.WantTransientError(mg), xpv2.TypeSynced, corev1.ConditionFalse, `"additional", "default"`)
	s.Gateway.Do(http.MethodDelete, "/llm-proxies/default", nil)
	s.WantCondition(s.WantTransientError(mg), xpv2.TypeSynced, corev1.ConditionFalse, `: "additional";`)
	s.Gateway.Do(http.MethodDelete, "/llm-proxies/additional", nil)
	heal := s.Gateway.Inject(emulator.Always(emulator.Match{Kind: emulator.LLMProxies}, emulator.Status(http.StatusInternalServerError, "down")))
	s.WantTransientError(mg)
	s.WantWrites(0)
	heal()
	s.ReconcileUntilGone(mg)
	s.WantObjects("other")
}

// contract: L6
func TestOpenProviderSaysSo(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.Start(t, mg)
	s.WantCondition(s.SettleReady(mg), v1alpha1.TypeApplied, corev1.ConditionTrue, "anybody", "api-key-auth")
	s.Edit(mg, guarded)
	if note := s.SettleReady(mg).GetCondition(v1alpha1.TypeApplied).Message; note != "" {
		t.Errorf("Applied says %q", note)
	}
}

// addTemplate adds a template to the gateway, and a resource whose status shows it.
func addTemplate(t *testing.T, s harness, namespace, name string) *v1alpha1.LlmProviderTemplate {
	t.Helper()
	s.Gateway.AddTemplate(name + "-handle")
	template := &v1alpha1.LlmProviderTemplate{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name, Labels: map[string]string{"vendor": "acme"}}}
	s.Add(template)
	show(t, s, template, v1alpha1.LlmProviderTemplateObservation{ID: name + "-handle", Endpoint: s.Gateway.Endpoint(), Revision: "1"})
	return template
}

func show(t *testing.T, s harness, template *v1alpha1.LlmProviderTemplate, at v1alpha1.LlmProviderTemplateObservation) {
	t.Helper()
	template.Status.AtProvider = at
	if err := s.Kube.Status().Update(t.Context(), template); err != nil {
		t.Fatal(err)
	}
}

// contract: L7
func TestTemplateLinks(t *testing.T) {
	mg := fixture.Resource(withKey, func(mg provider) { mg.Spec.ForProvider.Template = "nowhere" })
	s := start(t, emulator.Options{}, mg)
	s.WantRefused(mg, v1alpha1.ReasonTemplateMissing, `spec.forProvider.template: the gateway has no template "nowhere"`)
	s.Edit(mg, func(mg provider) {
		mg.Spec.ForProvider.Template, mg.Spec.ForProvider.TemplateRef = "", &v1alpha1.Reference{Name: "b"}
	})
	s.WantRefused(mg, v1alpha1.ReasonTemplateMissing, "spec.forProvider.templateRef: there is no")
	b := addTemplate(t, s, mg.Namespace, "b")
	at := b.Status.AtProvider
	show(t, s, b, v1alpha1.LlmProviderTemplateObservation{})
	s.WantRefused(mg, v1alpha1.ReasonTemplateMissing, "not at the gateway yet")
	show(t, s, b, v1alpha1.LlmProviderTemplateObservation{ID: at.ID, Endpoint: "https://elsewhere.example.org"})
	s.WantRefused(mg, v1alpha1.ReasonRefused, "another gateway")
	s.WantWrites(0)

	show(t, s, b, at)
	s.SettleReady(mg)
	addTemplate(t, s, mg.Namespace, "a")
	s.Edit(mg, func(mg provider) {
		mg.Spec.ForProvider.TemplateRef, mg.Spec.ForProvider.TemplateSelector = nil, &v1alpha1.Selector{MatchLabels: b.Labels}
	})
	if got := s.SettleReady(mg).Status.AtProvider.Template; got != "b-handle" {
		t.Errorf("the selector moved on to %q", got)
	}
}

// contract: L8
func TestOneUpdateForEachRevision(t *testing.T) {
	mg := fixture.Resource(withKey, guarded, func(mg provider) { mg.Spec.ForProvider.Template = "acme-handle" })
	s := start(t, emulator.Options{}, mg)
	template := addTemplate(t, s, "platform", "acme")
	revision := s.SettleReady(mg).Status.AtProvider.Revision
	s.Gateway.ResetJournal()
	for i, next := range []string{"2", "3", "4", "5", "6"} {
		at := template.Status.AtProvider
		at.Revision = next
		show(t, s, template, at)
		got := s.WantSuccess(mg).Status.AtProvider.Revision
		if s.WantWrites(i + 1); got == revision {
			t.Errorf("template revision %s does not reach the proxies", next)
		}
		revision = got
	}
	if err := s.Kube.Delete(t.Context(), template); err != nil {
		t.Fatal(err)
	}
	s.Restart()
	s.SettleReady(mg)
	s.WantWrites(5)
}

// contract: K2
func TestKeyArrivesWhole(t *testing.T) {
	const plain, quoted = `a%b"c\d`, "a'b"
	for version, want := range map[emulator.Version]string{emulator.Version110: plain, emulator.Version120: quoted} {
		mg := fixture.Resource(withKey)
		secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: mg.Namespace, Name: "vendor"}, Data: map[string][]byte{"key": []byte(plain)}}
		s := fixture.StartWith(t, scenario.Options{Unrecorded: true, Gateway: emulator.Options{Version: version}}, mg, secret)
		s.SettleReady(mg)
		secret.Data["key"] = []byte(quoted)
		if err := s.Kube.Update(t.Context(), secret); err != nil {
			t.Fatal(err)
		}
		if want == quoted {
			s.SettleReady(mg)
		} else {
			s.WantRefused(mg, v1alpha1.ReasonRefused, "spec.forProvider.upstream.auth.valueSecretRef", "contains '")
		}
		if got, err := s.Gateway.CallWith(emulator.LLMProviders, fixture.Name, "").UpstreamHeader.Get("Authorization"), s.Gateway.CanRestart(); got != "Bearer "+want || err != nil {
			t.Errorf("gateway %s sends %q; restart: %v", version, got, err)
		}
	}
}

// contract: L6
func TestBudgetOfCompressedAnswers(t *testing.T) {
	mg := fixture.Resource(guarded, func(mg provider) {
		chats := v1alpha1.PolicyPath{LlmRoute: v1alpha1.LlmRoute{Path: "/*", Methods: []v1alpha1.RouteMethod{"POST"}}}
		mg.Spec.ForProvider.OperationPolicies = []v1alpha1.OperationPolicy{{PathPolicy: v1alpha1.PathPolicy{Name: "llm-cost-based-ratelimit", Paths: []v1alpha1.PolicyPath{chats}}}}
	})
	s := fixture.StartWith(t, scenario.Options{Unrecorded: true}, mg)
	s.WantCondition(s.SettleReady(mg), v1alpha1.TypeApplied, corev1.ConditionTrue, "Accept-Encoding")
}

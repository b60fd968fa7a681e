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

package managedsecret_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/managedsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario/lifecycletest"
)

type (
	secret  = *v1alpha1.ManagedSecret
	harness = *lifecycletest.Scenario[secret]
	fields  = map[string]any
)

const handle, firstValue = "vendor", "first-value-of-the-vendor"

func source(namespace, value string) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "source"}, Data: map[string][]byte{"key": []byte(value)}}
}

var fixture = &lifecycletest.Fixture[secret]{
	Kind:       managedsecret.Kind,
	Collection: emulator.Secrets,
	Name:       handle,
	New: func(string) secret {
		return &v1alpha1.ManagedSecret{Spec: v1alpha1.ManagedSecretSpec{
			AdoptionPolicy: v1alpha1.HandleAdoptionNever,
			ForProvider:    v1alpha1.ManagedSecretParameters{DisplayName: "Key", ValueSecretRef: &v1alpha1.SecretKeyReference{Name: "source", Key: "key"}},
		}}
	},
	Needs: func(namespace string) []client.Object { return []client.Object{source(namespace, firstValue+"\n")} },
	Owner: func(doc fields) string {
		description, _, _ := unstructured.NestedString(doc, "spec", "description")
		_, owner := translate.SplitSecretDescription(description)
		return owner
	},
	SetOwner: func(doc fields, owner string) {
		_ = unstructured.SetNestedField(doc, translate.ManagedSecret("", v1alpha1.ManagedSecretParameters{}, "", owner).Description, "spec", "description")
	},
	Adopt:     func(mg secret) { mg.Spec.AdoptionPolicy = v1alpha1.HandleAdoptionTakeover },
	AddByHand: func(g *emulator.Server, name string) bool { return g.AddSecret(name, "made-by-hand") },
	Field:     []string{"spec", "displayName"}, Value: "Key", OtherValue: "Other",
	Change: func(mg secret) { mg.Spec.ForProvider.DisplayName = "Other" },
}

// contract: K7, R1, S30, S31, S32, S33, S34, S36, A8, A10, A11
func TestLifecycle(t *testing.T) { fixture.RunCommon(t) }

// contract: K7, R1, R2, S30, S32, S33, S34, S36, A1, A5, A8, A11
func TestLifecycleByHandle(t *testing.T) { fixture.RunByHandle(t) }

// contract: K7
func TestBodies(t *testing.T) { fixture.RunBodies(t) }

// start is unrecorded, because a retired secret has a random value.
func start(t *testing.T, changes ...func(secret)) (harness, secret) {
	t.Helper()
	mg := fixture.Resource(changes...)
	return fixture.StartWith(t, scenario.Options{Unrecorded: true}, mg), mg
}

func setValue(t *testing.T, s harness, mg secret, value string) {
	t.Helper()
	if err := s.Kube.Update(t.Context(), source(mg.GetNamespace(), value)); err != nil {
		t.Fatal(err)
	}
}

func wantValue(t *testing.T, s harness, want string) {
	t.Helper()
	if got, _ := s.Gateway.Secret(handle); got.Value != want {
		t.Errorf("the gateway has the value %q, want %q", got.Value, want)
	}
}

// Each rotation is one PUT and a new updateStamp, however fast rotations follow each other.
//
// contract: K2, K3
func TestRotation(t *testing.T) {
	s, mg := start(t, func(mg secret) { mg.Spec.ForProvider.DisplayName = "" })
	stamp := s.SettleReady(mg).Status.AtProvider.UpdateStamp
	wantValue(t, s, firstValue)
	s.Gateway.ResetJournal()
	for _, value := range []string{"two", "three", "four", "five\nlines"} {
		setValue(t, s, mg, value)
		next := s.WantSuccess(mg).Status.AtProvider.UpdateStamp
		if !stamp.Before(next) {
			t.Errorf("updateStamp was %v and is %v", stamp, next)
		}
		stamp = next
		wantValue(t, s, value)
	}
	setValue(t, s, mg, "\ufefffive\r\nlines\r\n")
	s.Restart()
	s.SettleReady(mg)
	setValue(t, s, mg, `{{ env "PASSWORD" }}`)
	s.WantRefused(mg, v1alpha1.ReasonRefused, "spec.forProvider.valueSecretRef", "without {{")
	s.WantWrites(4)
	s.WantEvents("Drifted", 0)
}

func addProvider(t *testing.T, s harness, name string, spec fields) {
	t.Helper()
	spec["displayName"], spec["version"], spec["template"], spec["accessControl"] = name, "v1.0", "openai", fields{"mode": "allow_all"}
	if code, answer := s.Gateway.Do(http.MethodPost, "/llm-providers", fields{
		"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "LlmProvider", "metadata": fields{"name": name}, "spec": spec,
	}); code != http.StatusCreated {
		t.Fatalf("cannot add %s: %d %v", name, code, answer)
	}
}

// contract: K5
func TestDeleteInUse(t *testing.T) {
	s, mg := start(t)
	s.SettleReady(mg)
	addProvider(t, s, "chat", fields{"upstream": fields{"url": `http://example.org/{{ secret "vendor" }}`}})
	s.Delete(mg)
	s.WantCondition(s.WantTransientError(mg), xpv2.TypeSynced, corev1.ConditionFalse, `LlmProvider "chat"`, "remove Delete")
	s.Gateway.DeleteLLMProvider("chat")

	for _, kind := range []emulator.Kind{emulator.RestAPIs, emulator.MCPProxies, emulator.LLMProviders, emulator.LLMProxies, emulator.LLMProviderTemplates} {
		heal := s.Gateway.Inject(emulator.Always(emulator.Match{Kind: kind}, emulator.Status(http.StatusInternalServerError, "down")))
		s.WantTransientError(mg)
		heal()
	}
	wantValue(t, s, firstValue)
	s.ReconcileUntilGone(mg)
	s.WantObjects()
}

// contract: U5
func TestDeleteInUseByNewerKind(t *testing.T) {
	s, mg := start(t)
	s.Gateway.SetVersion(emulator.Version2026100)
	s.SettleReady(mg)
	s.Delete(mg)
	upstream := fields{"url": `http://example.org/{{ secret "vendor" }}`}
	for _, user := range []struct {
		collection  emulator.Kind
		kind        string
		add, remove func()
	}{
		{emulator.Agents, "Agent", func() {
			s.Gateway.Do(http.MethodPost, "/agents", fields{"kind": "Agent", "metadata": fields{"name": "planner"}, "spec": fields{
				"displayName": "Planner", "version": "v1.0", "upstream": upstream,
				"a2a": fields{"protocolVersion": "1.0", "operationConfigs": fields{"transports": []fields{{"protocolBinding": "JSONRPC"}}}},
			}})
		}, func() { s.Gateway.Do(http.MethodDelete, "/agents/planner", nil) }},
		{emulator.GraphQLAPIs, "GraphQLApi", func() {
			s.Gateway.Do(http.MethodPost, "/graphql-apis", fields{"kind": "GraphQLApi", "metadata": fields{"name": "planner"}, "spec": fields{
				"displayName": "Planner", "version": "v1.0", "context": "/planner", "upstream": fields{"main": upstream},
			}})
		}, func() { s.Gateway.Do(http.MethodDelete, "/graphql-apis/planner", nil) }},
	} {
		user.add()
		s.WantCondition(s.WantTransientError(mg), xpv2.TypeSynced, corev1.ConditionFalse, user.kind+` "planner"`)
		if err := s.Gateway.CanRestart(); err != nil {
			t.Fatal(err)
		}
		user.remove()

		heal := s.Gateway.Inject(emulator.Always(emulator.Match{Kind: user.collection}, emulator.Status(http.StatusInternalServerError, "down")))
		s.WantTransientError(mg)
		heal()
	}
	s.ReconcileUntilGone(mg)
	s.WantObjects()
}

// contract: K5
func TestDeleteBesideHiddenAuth(t *testing.T) {
	s, mg := start(t)
	s.SettleReady(mg)
	addProvider(t, s, "chat", fields{"upstream": fields{
		"url": "http://example.org", "auth": fields{"type": "api-key", "header": "X-Key", "value": `{{ secret "vendor" }}`},
	}})
	s.DeleteAndWait(mg)
	if err := s.Gateway.CanRestart(); err != nil {
		t.Error(err)
	}
	if left, _ := s.Gateway.Secret(handle); left.Value == firstValue {
		t.Error("the value is left at the gateway")
	}
	if m := s.Events.Messages("SecretOverwritten"); len(m) != 1 || !strings.Contains(m[0], `LlmProvider "chat"`) {
		t.Errorf("events: %q", m)
	}

	// The handle is free again.
	s.Advance(time.Minute)
	again := fixture.Resource()
	again.SetUID("another")
	s.Add(again)
	s.WantOrigin(s.SettleReady(again), v1alpha1.OriginCreated)
	wantValue(t, s, firstValue)
}

// contract: K5
func TestDeleteAtGateway110(t *testing.T) {
	mg := fixture.Resource()
	s := fixture.StartWith(t, scenario.Options{Unrecorded: true, Gateway: emulator.Options{Version: emulator.Version110}}, mg)
	s.SettleReady(mg)
	s.DeleteAndWait(mg)
	if left := s.Gateway.Secrets(); len(left) > 0 {
		t.Errorf("%d secrets are left", len(left))
	}
}

// contract: K6
func TestReservedHandle(t *testing.T) {
	taken := strings.ToUpper(translate.OwnSecretPrefix) + "theirs"
	s, mg := start(t, fixture.ExternalName(taken), fixture.Adopt)
	s.Gateway.AddSecret(taken, "theirs")
	s.WantRefused(mg, v1alpha1.ReasonRefused, "reserved", "external-name")
	s.DeleteAndWait(mg)
	s.WantWrites(0)
}

// contract: K6
func TestObserverCannotGuessValue(t *testing.T) {
	s, mg := start(t, fixture.Policies(xpv2.ManagementActionObserve), func(mg secret) { mg.Spec.ForProvider.DisplayName = handle })
	s.Gateway.AddSecret(handle, "not-the-guess")
	s.WantCondition(s.WantSuccess(mg), v1alpha1.TypeDrifted, corev1.ConditionFalse)
	s.WantWrites(0)
}

// contract: K2
func TestPlaceholder(t *testing.T) {
	s, mg := start(t, fixture.Adopt)
	setValue(t, s, mg, "null")
	s.WantRefused(mg, v1alpha1.ReasonRefused, "valueSecretRef", "placeholder")

	s.Gateway.AddSecret(handle, "null")
	s.Restart()
	if note := s.SettleReady(mg).GetCondition(v1alpha1.TypeApplied).Message; !strings.Contains(note, "looks like a placeholder") {
		t.Errorf("for a placeholder that the gateway has, the note is %q", note)
	}

	setValue(t, s, mg, firstValue)
	s.SettleReady(mg)
	setValue(t, s, mg, "null")
	s.WantRefused(mg, v1alpha1.ReasonRefused, "placeholder")
	wantValue(t, s, firstValue)
}

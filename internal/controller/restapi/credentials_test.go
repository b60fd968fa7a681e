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
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

const firstValue, secondValue, otherValue = "first-value-of-the-key", "second-value-of-the-key", "value-of-another-key"

// withKeys takes parameters from keys of the Secret "keys".
func withKeys(keys ...string) func(restAPI) {
	var list []string
	for _, key := range keys {
		list = append(list, fmt.Sprintf(`{"value":{"valueFrom":{"secretKeyRef":{"name":"keys","key":%q}}}}`, key))
	}
	return withParams(`{"valueFrom":"header","request":{"headers":[` + strings.Join(list, ",") + `]}}`)
}

type keyed struct {
	harness

	t  *testing.T
	mg restAPI
}

// startKeyed starts with an API that uses the key "a", under templateExpressions: Deny.
func startKeyed(t *testing.T, o scenario.Options, changes ...func(restAPI)) keyed {
	t.Helper()
	o.Unrecorded = true
	mg := fixture.Resource(append([]func(restAPI){withKeys("a")}, changes...)...)
	s := keyed{fixture.StartWith(t, o, mg, keysIn(mg.GetNamespace(), firstValue+"\r\n")), t, mg}
	setExpressions(s.harness, configv1alpha1.TemplateExpressionsDeny)
	return s
}

func keysIn(namespace, a string) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "keys"}, Data: map[string][]byte{"a": []byte(a), "b": []byte(otherValue)}}
}

func (s keyed) rotate(a string) {
	s.t.Helper()
	if err := s.Kube.Update(s.t.Context(), keysIn(s.mg.GetNamespace(), a)); err != nil {
		s.t.Fatal(err)
	}
}

// wantServed checks that the gateway has exactly these secrets, that the API was built from them,
// and that no value is in the stored API or the resource.
func (s keyed) wantServed(values ...string) {
	s.t.Helper()
	s.wantSecrets(values...)
	api, _ := s.Gateway.Artifact(emulator.RestAPIs, fixture.Name)
	visible, err := json.Marshal([]any{api.Document, s.Get(s.mg), s.Events.All()})
	if err != nil || api.Outdated {
		s.t.Errorf("outdated: %t, %v", api.Outdated, err)
	}
	for _, v := range values {
		if !strings.Contains(fmt.Sprint(api.Rendered), "value:"+v+"]") || strings.Contains(string(visible), v) {
			s.t.Errorf("want %q in the rendered API only, got %v and %s", v, api.Rendered, visible)
		}
	}
}

func (s keyed) wantSecrets(values ...string) {
	s.t.Helper()
	var got []string
	for _, secret := range s.Gateway.Secrets() {
		got = append(got, secret.Value)
	}
	if slices.Sort(got); !slices.Equal(got, values) {
		s.t.Errorf("the gateway's secrets are %q, want %q", got, values)
	}
	if err := s.Gateway.CanRestart(); err != nil {
		s.t.Error(err)
	}
}

func (s keyed) wantRequests(want int, method string, kind emulator.Kind) {
	s.t.Helper()
	if got := s.Gateway.Count(emulator.Match{Method: method, Kind: kind}); got != want {
		s.t.Errorf("%d requests %s %s, want %d", got, method, kind, want)
	}
}

func (s keyed) failOnce(method string, kind emulator.Kind, f emulator.Fault) {
	s.t.Helper()
	s.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: method, Kind: kind}, f))
	s.WantTransientError(s.mg)
	s.Restart()
}

// contract: K1, K3
func TestSecretRotation(t *testing.T) {
	s := startKeyed(t, scenario.Options{})
	s.SettleReady(s.mg)
	s.wantServed(firstValue)
	s.WantWrites(2)

	s.Gateway.ResetJournal()
	s.rotate(firstValue)
	s.Restart()
	s.SettleReady(s.mg)
	s.WantWrites(0)

	// Rotations in a row are no contest.
	for i := range 5 {
		s.rotate(fmt.Sprint(secondValue, i))
		s.WantReady(s.WantSuccess(s.mg))
		s.wantServed(fmt.Sprint(secondValue, i))
	}
	s.SettleReady(s.mg)
	s.wantRequests(5, http.MethodPut, emulator.RestAPIs)
	s.WantWrites(10)
	s.WantEvents("Drifted", 0)
}

// contract: K3
func TestSecretRotationInterrupted(t *testing.T) {
	for _, kind := range []emulator.Kind{emulator.Secrets, emulator.RestAPIs} {
		t.Run(string(kind), func(t *testing.T) {
			s := startKeyed(t, scenario.Options{})
			s.SettleReady(s.mg)
			s.rotate(secondValue)
			s.failOnce(http.MethodPut, kind, emulator.Cut().After())
			s.SettleReady(s.mg)
			s.wantServed(secondValue)
			s.wantRequests(1, http.MethodPut, emulator.Secrets)
			s.wantRequests(1, http.MethodPut, emulator.RestAPIs)
		})
	}
}

// contract: K3, K6
func TestSecretChangedAtGateway(t *testing.T) {
	s := startKeyed(t, scenario.Options{})
	s.SettleReady(s.mg)
	secret := s.Gateway.Secrets()[0]
	overwrite := func(description string) {
		secret.Document["spec"] = map[string]any{"displayName": "Mine", "description": description, "value": otherValue}
		s.Gateway.Do(http.MethodPut, "/secrets/"+secret.Handle, secret.Document)
	}
	for _, change := range []func(){
		func() { overwrite("") },
		func() { overwrite(secret.Description) },
		func() { s.Gateway.Do(http.MethodDelete, "/secrets/"+secret.Handle, nil) },
	} {
		change()
		s.SettleReady(s.mg)
		s.wantServed(firstValue)
	}

	overwrite("[" + v1alpha1.AnnotationOwner + "=cluster-2/x/y]")
	s.WantRefused(s.mg, v1alpha1.ReasonConflict, "another owner")
	s.DeleteAndWait(s.mg)
	s.wantSecrets(otherValue)
}

// contract: K4
func TestSecretsAreRemoved(t *testing.T) {
	s := startKeyed(t, scenario.Options{}, withKeys("a", "b", "a"))
	s.SettleReady(s.mg)
	s.wantServed(firstValue, otherValue)
	s.Edit(s.mg, withKeys("b"))
	s.WantSuccess(s.mg)
	s.wantServed(otherValue)

	// Neither the spec nor the API names the secret after this update.
	s.Edit(s.mg, withKeys(), func(mg restAPI) { delete(mg.Annotations, v1alpha1.AnnotationSecrets) })
	s.failOnce(http.MethodPut, emulator.RestAPIs, emulator.Cut().After())
	s.SettleReady(s.mg)
	s.wantSecrets()
	s.Gateway.ResetJournal()
	s.SettleReady(s.mg)
	s.wantRequests(0, "", emulator.Secrets)

	s.Edit(s.mg, withKeys("a"))
	s.SettleReady(s.mg)
	s.Delete(s.mg)
	s.failOnce(http.MethodDelete, emulator.RestAPIs, emulator.Cut().After())
	s.ReconcileUntilGone(s.mg)
	s.wantSecrets()
}

// contract: K1, K4
func TestSecretOfRefusedAPI(t *testing.T) {
	s := startKeyed(t, scenario.Options{})
	s.Gateway.Inject(emulator.Always(emulator.Match{Method: http.MethodPost, Kind: emulator.RestAPIs}, emulator.Status(http.StatusBadRequest, "invalid value "+firstValue)))
	s.WantRefused(s.mg, v1alpha1.ReasonRefused, "invalid value [redacted]")
	if all := fmt.Sprint(s.Errors, s.Events.All(), s.Get(s.mg)); strings.Contains(all, firstValue) {
		t.Errorf("the value is in %s", all)
	}
	s.DeleteAndWait(s.mg)
	s.wantSecrets()
}

// contract: K5
func TestSecretUsedByCopy(t *testing.T) {
	s := startKeyed(t, scenario.Options{})
	s.SettleReady(s.mg)
	api, _ := s.Gateway.API(fixture.Name)
	spec, _ := api.Document["spec"].(map[string]any)
	spec["displayName"], api.Document["metadata"] = "Copy", map[string]any{"name": "copy"}
	s.Gateway.Do(http.MethodPost, "/rest-apis", api.Document)
	s.Delete(s.mg)
	for range 2 {
		s.WantCondition(s.WantTransientError(s.mg), xpv2.TypeSynced, corev1.ConditionFalse, `RestApi "copy"`)
	}
	s.wantSecrets(firstValue)
	s.Gateway.DeleteAPI("copy")
	s.ReconcileUntilGone(s.mg)
	s.wantSecrets()
}

// contract: K6
func TestSecretOfAnotherTeam(t *testing.T) {
	s := startKeyed(t, scenario.Options{})
	settled := s.SettleReady(s.mg)
	rival := fixture.Resource(fixture.ExternalName("rival"), withParams(fmt.Sprintf(`{"value":"{{ secret \"%s\" }}"}`, s.Gateway.Secrets()[0].Handle)))
	rival.Namespace, rival.UID, rival.Spec.ForProvider.DisplayName = "team-b", "rival", "Rival"
	rival.Spec.ForProvider.Context = "/rival"
	rival.Annotations[v1alpha1.AnnotationSecrets] = settled.Annotations[v1alpha1.AnnotationSecrets]
	s.Add(rival, keysIn("team-b", secondValue))
	s.WantRefused(rival, v1alpha1.ReasonRefused, "spec.templateExpressions")
	s.Edit(rival, withKeys("a"))
	s.SettleReady(rival)
	s.wantSecrets(firstValue, secondValue)
	s.DeleteAndWait(rival)
	s.wantServed(firstValue)
}

// contract: K2
func TestBadSecretReference(t *testing.T) {
	const field = "spec.forProvider.policies[0].params.request.headers[0].value"
	reference := func(json string) func(restAPI) {
		return withParams(`{"request":{"headers":[{"value":{"valueFrom":{"secretKeyRef":` + json + `}}}]}}`)
	}
	for name, tc := range map[string]struct {
		change      func(restAPI)
		value, want string
		missing     bool
	}{
		"NoSecret":   {change: reference(`{"name":"nowhere","key":"a"}`), missing: true, want: `no Secret "nowhere"`},
		"NoKey":      {change: withKeys("c"), missing: true, want: `no key "c"`},
		"Namespace":  {change: reference(`{"name":"keys","key":"a","namespace":"team-b"}`), want: "no other fields"},
		"KeyLeftOut": {change: reference(`{"name":"keys"}`), want: "name and key"},
		"Path":       {change: reference(`{"name":"../keys","key":"a"}`), want: "name and key"},
		"Blank":      {value: " \n", want: "blank"},
		"Unfilled":   {value: "Bearer <no value>\n", want: "placeholder"},
		"OnlyScheme": {value: "Bearer ", want: "placeholder"},
		"Binary":     {value: "\xff\xfa", want: "UTF-8"},
		"Expression": {value: `{{ secret "theirs" }}`, want: "without {{"},
		"TooLong":    {value: strings.Repeat("x", gateway.MaxSecretValue+1), want: "10240 bytes"},
	} {
		t.Run(name, func(t *testing.T) {
			s := startKeyed(t, scenario.Options{})
			s.SettleReady(s.mg)
			if s.rotate(tc.value); tc.change != nil {
				s.Edit(s.mg, tc.change)
			}
			reason := v1alpha1.ReasonRefused
			if tc.missing {
				reason = v1alpha1.ReasonValueSecretMissing
			}
			s.WantRefused(s.mg, reason, field, tc.want)
			s.WantWrites(2)
			s.DeleteAndWait(s.mg)
			s.wantSecrets()
		})
	}
}

// contract: K1
func TestSecretsWithoutAdminRole(t *testing.T) {
	s := startKeyed(t, scenario.Options{})
	s.Gateway.Inject(emulator.Always(emulator.Match{Kind: emulator.Secrets}, emulator.Denied(http.StatusForbidden)))
	s.WantRefused(s.mg, v1alpha1.ReasonRefused, "policies[0].params", "role admin")
	s.WantWrites(0)

	s.Gateway.ResetJournal()
	s.Edit(s.mg, withKeys())
	s.SettleReady(s.mg)
	s.Edit(s.mg, withKeys("a"), fixture.Policies(xpv2.ManagementActionObserve, xpv2.ManagementActionDelete))
	s.WantCondition(s.WantSuccess(s.mg), v1alpha1.TypeDrifted, corev1.ConditionTrue)
	s.DeleteAndWait(s.mg)
	s.wantRequests(0, "", emulator.Secrets)
}

// contract: K1
func TestObserverDoesNotCompareASecret(t *testing.T) {
	for header, want := range map[string]corev1.ConditionStatus{
		`{"value":"literal"}`:            corev1.ConditionFalse,
		`{"value":7}`:                    corev1.ConditionFalse,
		`{"value":["literal"]}`:          corev1.ConditionTrue,
		`{"value":"literal","name":"X"}`: corev1.ConditionTrue,
		`{}`:                             corev1.ConditionTrue,
	} {
		t.Run(header, func(t *testing.T) {
			s := startKeyed(t, scenario.Options{}, withParams(`{"valueFrom":"header","request":{"headers":[`+header+`]}}`))
			s.SettleReady(s.mg)
			s.Edit(s.mg, withKeys("absent"), fixture.Policies(xpv2.ManagementActionObserve))
			s.WantCondition(s.WantSuccess(s.mg), v1alpha1.TypeDrifted, want)

			s.Edit(s.mg, withKeys("a"), fixture.Policies(xpv2.ManagementActionAll))
			s.SettleReady(s.mg)
			s.wantServed(firstValue)
		})
	}
}

// A resource that stops using secrets, or goes without deleting anything, no longer has them listed.
//
// contract: K3
func TestSecretSubscriptionsEnd(t *testing.T) {
	s := startKeyed(t, scenario.Options{DriftInterval: time.Minute}, withKeys("a", "b"))
	wantSubscriptions := func(want int) {
		t.Helper()
		for slot := range 2 {
			subscriber := connection.Subscriber{Kind: gateway.KindManagedSecret}
			subscriber.Name.Namespace, subscriber.Name.Name = s.mg.GetNamespace(), fmt.Sprintf("RestApi/books/%d", slot)
			if got := s.Pool.IsSubscribed(subscriber); got != (slot < want) {
				t.Errorf("slot %d is subscribed: %t", slot, got)
			}
		}
	}
	s.SettleReady(s.mg)
	wantSubscriptions(2)
	s.Edit(s.mg, withKeys("b"), fixture.Policies(xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate))
	s.SettleReady(s.mg)
	wantSubscriptions(1)
	s.DeleteAndWait(s.mg)
	wantSubscriptions(0)
	s.wantSecrets(otherValue)
}

// contract: K2
func TestOnlyAHeaderMustBeOneLine(t *testing.T) {
	const oneLine, twoLines = `a%b'c"d\e`, "two\nlines"
	s := startKeyed(t, scenario.Options{})
	s.rotate(oneLine)
	s.SettleReady(s.mg)
	s.rotate(twoLines)
	s.WantRefused(s.mg, v1alpha1.ReasonRefused, "params.request.headers[0].value", "several lines")
	s.wantServed(oneLine)

	s.Edit(s.mg, withParams(`{"value":{"valueFrom":{"secretKeyRef":{"name":"keys","key":"a"}}}}`))
	s.SettleReady(s.mg)
	s.wantServed(twoLines)
}

// contract: K2
func TestPlaceholderInUse(t *testing.T) {
	const placeholder = "${BACKEND_KEY}"
	s := startKeyed(t, scenario.Options{})
	s.SettleReady(s.mg)
	// An earlier release has written the placeholder.
	path := "/secrets/" + s.Get(s.mg).Annotations[v1alpha1.AnnotationSecrets]
	_, doc := s.Gateway.Do(http.MethodGet, path, nil)
	doc["spec"] = map[string]string{"displayName": "keys", "value": placeholder}
	if status, answer := s.Gateway.Do(http.MethodPut, path, doc); status != http.StatusOK {
		t.Fatal(status, answer)
	}
	s.rotate(placeholder)
	s.Restart()
	if note := s.SettleReady(s.mg).GetCondition(v1alpha1.TypeApplied).Message; !strings.Contains(note, `key "a" of Secret "keys" looks like a placeholder`) {
		t.Errorf("the note is %q", note)
	}
	s.wantServed(placeholder)

	s.rotate(secondValue)
	s.SettleReady(s.mg)
	s.rotate(placeholder)
	s.WantRefused(s.mg, v1alpha1.ReasonRefused, "placeholder")
	s.wantServed(secondValue)
}

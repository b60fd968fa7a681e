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
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/apikey"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

type key = *v1alpha1.ApiKey

const (
	team, books = "team-a", "/rest-apis/books"

	// The two values end alike, so the gateway's mask does not tell them apart.
	first, second = "the-first-value-of-a-key-for-production", "the-second-value-of-a-key-for-production"
	theirs        = "the-value-of-a-key-of-somebody-else-1234"

	// ownValueWrites are those for a user's new value without spec.rotation: the PUT that tries the value, and
	// the update.
	ownValueWrites = 2
	// importWrites are the POST that tries the value, the update, and the repair of the key's name.
	importWrites = 3
)

// A world has the API books, and a Secret "own" with the first value.
type world struct {
	*scenario.Harness[key]

	t *testing.T
}

func start(t *testing.T, keys ...client.Object) world {
	t.Helper()
	return startWith(t, scenario.Options{}, keys...)
}

func startWith(t *testing.T, o scenario.Options, keys ...client.Object) world {
	t.Helper()
	o.Clock = cmp.Or(o.Clock, scenario.NewClock())
	o.Populate = func(g *emulator.Gateway) {
		// The API is older than its keys. delete_test.go has the keys that come and go beside an edit.
		o.Clock.Advance(-time.Hour)
		addAPI(t, g, "books")
		o.Clock.Advance(time.Hour)
	}
	w := world{t: t}
	w.Harness = scenario.New(t, func(kube client.Client) *scheduling.Kind[key] {
		kind := apikey.Kind(kube)
		connect := kind.Client
		kind.Client = func(ctx context.Context, k key, env scheduling.Environment) (managed.TypedExternalClient[key], error) {
			c, err := connect(ctx, k, env)
			return checkedClient{c, func() { w.wantPublishedValueWorks(k) }}, err
		}
		return kind
	}, o, keys...)
	w.Add(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: "own"}, Data: map[string][]byte{"apiKey": []byte(first + "\r\n")}})
	t.Cleanup(func() { w.wantNoLeak(w.Events.All(), fmt.Sprint(w.Errors)) })
	return w
}

// A checkedClient runs a check at the end of every reconcile, after the write of status.
type checkedClient struct {
	managed.TypedExternalClient[key]

	check func()
}

func (c checkedClient) Disconnect(ctx context.Context) error {
	c.check()
	return c.TypedExternalClient.Disconnect(ctx)
}

// wantPublishedValueWorks checks that the router accepts the value in the connection Secret of a ready
// ApiKey. While the router is behind, the gateway must at least have a valid key with that value.
// If the ready ApiKey says that its access has ended, the gateway must have no such key.
func (w world) wantPublishedValueWorks(reconciled key) {
	w.t.Helper()
	k, exists := w.Find(client.ObjectKeyFromObject(reconciled))
	// If the API server has refused the new status, the stored one says nothing about this reconcile.
	if !exists || k.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue || reconciled.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue || k.Spec.WriteConnectionSecretToReference == nil {
		return
	}
	s := &corev1.Secret{}
	framework.Must(w.t, client.IgnoreNotFound(w.Kube.Get(w.t.Context(), client.ObjectKey{Namespace: k.Namespace, Name: k.Spec.WriteConnectionSecretToReference.Name}, s)))
	value := string(s.Data["apiKey"])
	if value == "" {
		return
	}
	at, stored := w.Gateway.APIKeyWithValue(value)
	valid := stored && (at.ExpiresAt == nil || at.ExpiresAt.After(w.Now()))
	switch {
	case progress.EndsAccess(k.GetCondition(v1alpha1.TypeApplied).Reason):
		if valid && k.GetCondition(xpv2.TypeReady).ObservedGeneration == k.Generation && strings.HasPrefix(at.Name, k.Status.AtProvider.ID) {
			w.t.Errorf("at %s, %s is ready and has ended, but its published value is valid; status is %+v", w.Now().Format(time.TimeOnly), k.Name, k.Status.Conditions)
		}
	case withdrawal.Judge(k, w.Now()).End.Reason != "" && k.GetCondition(v1alpha1.TypeApplied).Status == corev1.ConditionUnknown:
		// Ready keeps its value while the gateway is unavailable.
	case !valid || !w.Gateway.RouterBehind() && !w.passesAt(at.Parent, value):
		w.t.Errorf("at %s, %s is ready, but its published value is refused; status is %+v, and the keys are %+v", w.Now().Format(time.TimeOnly), k.Name, k.Status.Conditions, w.Gateway.APIKeys())
	}
}

// addAPI adds an API that asks for a key.
func addAPI(t *testing.T, g *emulator.Gateway, handle string) {
	t.Helper()
	g.AddAPI(handle)
	askForKey(t, g, "/rest-apis/"+handle, "policies")
}

// addProvider adds an LLM provider that asks for a key.
func (w world) addProvider(handle string) {
	w.t.Helper()
	w.Gateway.AddLLMProvider(handle, "openai")
	askForKey(w.t, w.Gateway.Gateway, "/llm-providers/"+handle, "globalPolicies")
}

func askForKey(t *testing.T, g *emulator.Gateway, path, field string) {
	t.Helper()
	_, doc := g.Do(http.MethodGet, path, nil)
	spec, _ := doc["spec"].(map[string]any)
	spec[field] = []any{map[string]any{"name": "api-key-auth", "version": "v1", "params": map[string]string{"key": "X-API-Key", "in": "header"}}}
	if status, answer := g.Do(http.MethodPut, path, doc); status != http.StatusOK {
		t.Fatal(status, answer)
	}
}

// newKey returns an ApiKey "shop" of the API books, with a generated value.
func newKey(changes ...func(key)) key {
	k := &v1alpha1.ApiKey{ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: "shop"}}
	k.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionAll}
	k.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: "shop"}
	k.Spec.ForProvider.Parent = v1alpha1.APIKeyParent{Kind: v1alpha1.RestApiKind, ID: new("books")}
	for _, change := range changes {
		change(k)
	}
	return k
}

func own(k key) { k.Spec.ForProvider.APIKeySecretRef = &v1alpha1.APIKeySecretReference{Name: "own"} }

func otherTeam(k key) { k.Namespace = "team-b" }

func called(name string) func(key) {
	return func(k key) { k.Name, k.Spec.WriteConnectionSecretToReference.Name = name, name }
}

func externalName(name string) func(key) { return func(k key) { meta.SetExternalName(k, name) } }

func policies(p ...xpv2.ManagementAction) func(key) {
	return func(k key) { k.Spec.ManagementPolicies = p }
}

func parent(kind, id string) func(key) {
	return func(k key) { k.Spec.ForProvider.Parent = v1alpha1.APIKeyParent{Kind: kind, ID: &id} }
}

func rotate(request string) func(key) {
	return func(k key) { meta.AddAnnotations(k, map[string]string{v1alpha1.AnnotationRotateToken: request}) }
}

// secret returns a Secret of the team, which is empty if it does not exist.
func (w world) secret(name string) *corev1.Secret {
	w.t.Helper()
	s := &corev1.Secret{}
	framework.Must(w.t, client.IgnoreNotFound(w.Kube.Get(w.t.Context(), client.ObjectKey{Namespace: team, Name: name}, s)))
	return s
}

func (w world) editSecret(name string, change func(*corev1.Secret)) {
	w.t.Helper()
	s := w.secret(name)
	change(s)
	framework.Must(w.t, w.Kube.Update(w.t.Context(), s))
}

func (w world) setOwn(value string) {
	w.t.Helper()
	w.editSecret("own", func(s *corev1.Secret) { s.Data["apiKey"] = []byte(value) })
}

func (w world) published() string { return string(w.secret("shop").Data["apiKey"]) }

// ready settles a key with a number of gateway writes, checks that it is ready and that its
// published value works, and returns that value.
func (w world) ready(k key, writes int) string {
	w.t.Helper()
	w.Gateway.ResetJournal()
	got := w.Settle(k)
	w.wantWrites(writes)
	for _, typ := range []xpv2.ConditionType{xpv2.TypeReady, xpv2.TypeSynced, v1alpha1.TypeApplied} {
		if c := got.GetCondition(typ); c.Status != corev1.ConditionTrue {
			w.t.Fatalf("%s is %s: %s %s", typ, c.Status, c.Reason, c.Message)
		}
	}
	s := w.secret(got.Spec.WriteConnectionSecretToReference.Name)
	value := string(s.Data["apiKey"])
	if at := w.holder(value); at.Name != string(s.Data["name"]) || at.Name != cmp.Or(got.Status.AtProvider.CurrentID, meta.GetExternalName(got)) || meta.GetExternalName(got) != got.Status.AtProvider.ID || !got.Status.Deployed || len(s.Data["nextApiKey"]) > 0 {
		w.t.Errorf("the gateway has %+v, status is %+v, and the Secret has %d keys", at, got.Status, len(s.Data))
	}
	w.wantNoLeak(got)
	return value
}

// refused reconciles a key once, with a number of gateway writes, and checks its condition Applied, and that
// it is not ready.
func (w world) refused(k key, writes int, reason xpv2.ConditionReason, text string) key {
	w.t.Helper()
	return w.notApplied(k, writes, reason, text, corev1.ConditionFalse)
}

// ended is refused for a key that the gateway has ended as the spec asks, and that is therefore ready.
func (w world) ended(k key, writes int, reason xpv2.ConditionReason, text string) key {
	w.t.Helper()
	return w.notApplied(k, writes, reason, text, corev1.ConditionTrue)
}

func (w world) notApplied(k key, writes int, reason xpv2.ConditionReason, text string, ready corev1.ConditionStatus) key {
	w.t.Helper()
	w.Gateway.ResetJournal()
	got, _ := w.Reconcile(k)
	w.wantWrites(writes)
	if c := got.GetCondition(v1alpha1.TypeApplied); c.Status != corev1.ConditionFalse || c.Reason != reason || !strings.Contains(c.Message, text) {
		w.t.Errorf("Applied is %s, %s: %s; want %s with %q", c.Status, c.Reason, c.Message, reason, text)
	}
	if got.GetCondition(xpv2.TypeReady).Status != ready {
		w.t.Errorf("Ready is %+v", got.GetCondition(xpv2.TypeReady))
	}
	w.wantNoLeak(got)
	return got
}

// holder returns the key that has a value, with which a call must pass.
func (w world) holder(value string) emulator.APIKey {
	w.t.Helper()
	k, ok := w.Gateway.APIKeyWithValue(value)
	if !ok {
		w.t.Fatalf("no key has the value %q: %+v", value, w.Gateway.APIKeys())
	}
	if !w.passesAt(k.Parent, value) || w.passesAt(k.Parent, "") {
		w.t.Errorf("%s refuses the value of key %q, or asks for no key", k.Parent, k.Name)
	}
	return k
}

// passesAt reports whether the router lets a call to a parent through.
func (w world) passesAt(parent, value string) bool {
	kind, handle, _ := strings.Cut(parent[1:], "/")
	return w.Gateway.CallWith(emulator.Kind(kind), handle, value).Status == http.StatusOK
}

// wantCalls checks whether calls to the API books pass.
func (w world) wantCalls(pass bool, values ...string) {
	w.t.Helper()
	for i, value := range values {
		if w.passesAt(books, value) != pass {
			w.t.Fatalf("at %s, a call with value %d passes: %t; the keys are %+v", w.Now().Format(time.TimeOnly), i+1, !pass, w.Gateway.APIKeys())
		}
	}
}

// writes counts the writes to the gateway. An update is a DELETE and a POST, and counts once.
func (w world) writes() int {
	n, all := 0, w.Gateway.Requests(emulator.Match{Writes: true})
	for i, r := range all {
		if i == 0 || r.Method != http.MethodPost || all[i-1].Method != http.MethodDelete {
			n++
		}
	}
	return n
}

func (w world) wantWrites(want int) {
	w.t.Helper()
	if got := w.writes(); got != want {
		w.t.Errorf("%d writes to the gateway, want %d", got, want)
	}
}

func (w world) wantKeys(want int) {
	w.t.Helper()
	if got := w.Gateway.APIKeys(); len(got) != want {
		w.t.Errorf("the gateway has %+v, want %d keys", got, want)
	}
}

func (w world) wantEvents(reason event.Reason, want int) {
	w.t.Helper()
	if got := w.Events.Messages(reason); len(got) != want {
		w.t.Errorf("events %s: %q, want %d", reason, got, want)
	}
}

// wantNoLeak checks that no value shows, not even its end, nor the record with its digest.
func (w world) wantNoLeak(shown ...any) {
	w.t.Helper()
	raw, err := json.Marshal(shown)
	framework.Must(w.t, err)
	for _, part := range []string{"-value-of-", "***", "crossplane:"} {
		if strings.Contains(string(raw), part) {
			w.t.Errorf("%q shows in %s", part, raw)
		}
	}
}

func (w world) failNextPost(f emulator.Fault) {
	w.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, f))
}

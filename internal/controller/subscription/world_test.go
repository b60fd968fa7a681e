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

package subscription

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"iter"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

const (
	team = "team-a"
	// secretToken must not appear in any message or resource.
	secretToken = "t0ken-0f-the-first-day"
	otherToken  = "t0ken-0f-the-second-day"
)

// sorted iterates over a map by key, so that a scenario is recorded in the same order each time.
func sorted[V any](m map[string]V) iter.Seq2[string, V] {
	return func(yield func(string, V) bool) {
		for _, k := range slices.Sorted(maps.Keys(m)) {
			if !yield(k, m[k]) {
				return
			}
		}
	}
}

// A tester is a test, or one run of a property.
type tester = scenario.TB

// A testGateway is an emulated gateway with one API named books.
type testGateway struct {
	*emulator.Server

	t        tester
	sellsMCP bool
}

// A world is a scenario of Subscriptions. Its methods take the names of resources.
type world struct {
	testGateway

	h    *scenario.Harness[*v1alpha1.Subscription]
	kube client.Client

	// controller is the provider's memory, which a restart replaces.
	controller *controller
	// others are the gateways beside the first.
	others []testGateway
	// staleUntil is until when cached reads may hide an external change.
	staleUntil time.Time
}

// generations are both generations of gateways.
func generations() map[string]emulator.Generation {
	return map[string]emulator.Generation{"InPlace": emulator.InPlace, "Legacy": emulator.Legacy}
}

// newGateway starts another gateway, which reports the given ID if there is one.
func (w *world) newGateway(g emulator.Generation, id string) testGateway {
	w.t.Helper()
	s := testGateway{Server: w.h.NewGateway(emulator.Options{Generation: g, GatewayID: id}), t: w.t}
	s.addAPI("books")
	w.others = append(w.others, s)
	return s
}

func newWorld(t tester, g emulator.Generation, objects ...client.Object) *world {
	t.Helper()
	return newWorldWith(t, scenario.Options{Gateway: emulator.Options{Generation: g}}, objects...)
}

func newWorldWith(t tester, o scenario.Options, objects ...client.Object) *world {
	t.Helper()
	w := &world{}
	w.h = scenario.New(t, func(kube client.Client) *scheduling.Kind[*v1alpha1.Subscription] {
		w.controller = newController()
		return newKind(w.controller, kube)
	}, o, objects...)
	w.testGateway, w.kube = testGateway{Server: w.h.Gateway, t: t}, w.h.Kube
	// Unless a test sets a poll interval, every reconcile checks for a missing API.
	w.h.PollInterval = time.Nanosecond
	// The settling times in these tests follow from the default timeout.
	w.config(func(c *configv1alpha1.ClusterProviderConfig) { c.Spec.Timeout = nil })
	w.addAPI("books")
	return w
}

// restart the provider, which takes a moment.
func (w *world) restart() {
	w.wait(2 * time.Second)
	w.h.Restart()
}

func (w *world) add(objects ...client.Object) {
	w.t.Helper()
	w.h.Add(objects...)
}

func (s testGateway) addAPI(handle string, plans ...string) emulator.API {
	s.t.Helper()
	a, ok := s.AddAPI(handle, plans...)
	if !ok {
		s.t.Fatalf("cannot add API %s", handle)
	}
	return a
}

func (s testGateway) addPlan(name string) emulator.Plan {
	s.t.Helper()
	p, ok := s.AddPlan(name)
	if !ok {
		s.t.Fatalf("cannot add plan %s", name)
	}
	return p
}

// byHand creates a subscription at the gateway, bypassing the provider.
func (s testGateway) byHand(fields map[string]any) string {
	s.t.Helper()
	status, out := s.Do(http.MethodPost, "/subscriptions", fields)
	id, _ := out["id"].(string)
	if status != http.StatusCreated {
		s.t.Fatalf("cannot create a subscription by hand: %d %v", status, out)
	}
	return id
}

// changeByHand changes a subscription at the gateway, bypassing the provider.
func (s testGateway) changeByHand(id string, fields map[string]any) {
	s.t.Helper()
	if status, out := s.Do(http.MethodPut, "/subscriptions/"+id, fields); status != http.StatusOK {
		s.t.Fatalf("cannot change a subscription by hand: %d %v", status, out)
	}
}

func (s testGateway) deleteByHand(id string) {
	s.t.Helper()
	if status, out := s.Do(http.MethodDelete, "/subscriptions/"+id, nil); status != http.StatusNoContent {
		s.t.Fatalf("cannot delete a subscription by hand: %d %v", status, out)
	}
}

// only is the one subscription at the gateway.
func (s testGateway) only() emulator.Subscription {
	s.t.Helper()
	all := s.Subscriptions()
	if len(all) != 1 {
		s.t.Fatalf("%d subscriptions at the gateway, want 1: %+v", len(all), all)
	}
	return all[0]
}

// config changes the provider config.
func (w *world) config(change func(*configv1alpha1.ClusterProviderConfig)) {
	w.t.Helper()
	w.h.EditConfig(change)
}

// declare the generation of the gateway.
func (w *world) declare(g configv1alpha1.GatewayGeneration) {
	w.t.Helper()
	w.config(func(c *configv1alpha1.ClusterProviderConfig) {
		c.Spec.Gateway = &configv1alpha1.GatewaySettings{Generation: g, InvocationURL: "https://api.example.org"}
	})
}

// declareReal declares the generation the gateway has.
func (w *world) declareReal(g emulator.Generation) {
	w.t.Helper()
	w.declare(configv1alpha1.GatewayGeneration(g))
}

// tokenSecret holds a token under the default key.
func tokenSecret(name, token string) *corev1.Secret {
	key := clientKey(name)
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name}, Data: map[string][]byte{"token": []byte(token)}}
}

// setToken changes a Secret.
func (w *world) setToken(name, token string) {
	w.t.Helper()
	w.editSecret(name, func(s *corev1.Secret) { s.Data["token"] = []byte(token) })
}

func (w *world) editSecret(name string, change func(*corev1.Secret)) {
	w.t.Helper()
	s := w.secret(name)
	if s == nil {
		w.t.Fatalf("no Secret %s", name)
	}
	change(s)
	if err := w.kube.Update(w.t.Context(), s); err != nil {
		w.t.Fatal(err)
	}
}

// secret returns a Secret, or nil if there is none.
func (w *world) secret(name string) *corev1.Secret {
	w.t.Helper()
	s := &corev1.Secret{}
	err := w.kube.Get(w.t.Context(), clientKey(name), s)
	if kerrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		w.t.Fatal(err)
	}
	return s
}

func (w *world) deleteSecret(name string) {
	w.t.Helper()
	if err := w.kube.Delete(w.t.Context(), w.secret(name)); err != nil {
		w.t.Fatal(err)
	}
}

// subscription is a managed resource that subscribes to books with the token in
// Secret tok.
func subscription(name string, change ...func(*v1alpha1.Subscription)) *v1alpha1.Subscription {
	key := clientKey(name)
	cr := &v1alpha1.Subscription{
		ObjectMeta: metav1.ObjectMeta{Namespace: key.Namespace, Name: key.Name, UID: types.UID("uid-" + name), Generation: 1},
		Spec: v1alpha1.SubscriptionSpec{
			ManagedResourceSpec: xpv2.ManagedResourceSpec{
				ManagementPolicies:      xpv2.ManagementPolicies{xpv2.ManagementActionAll},
				ProviderConfigReference: &xpv2.ProviderConfigReference{Kind: configv1alpha1.ClusterProviderConfigKind, Name: "default"},
			},
			AdoptionPolicy: v1alpha1.SubscriptionAdoptIfUnique,
			ForProvider: v1alpha1.SubscriptionParameters{
				APIID:                      new("books"),
				SubscriptionTokenSecretRef: &v1alpha1.TokenSecretReference{Name: "tok"},
			},
		},
	}
	for _, c := range change {
		c(cr)
	}
	return cr
}

type change = func(*v1alpha1.Subscription)

func externalRef(id string) change {
	return func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.ExternalRefID = &id }
}

func externalName(id string) change {
	return func(cr *v1alpha1.Subscription) { meta.SetExternalName(cr, id) }
}

func application(id string) change {
	return func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.ApplicationID = &id }
}

func api(handle string) change {
	return func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.APIID = &handle }
}

func planID(id string) change {
	return func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionPlanID = &id }
}

func planName(name string) change {
	return func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.SubscriptionPlanName = &name }
}

func status(s v1alpha1.SubscriptionStatusValue) change {
	return func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.Status = &s }
}

func adopt(p v1alpha1.SubscriptionAdoptionPolicy) change {
	return func(cr *v1alpha1.Subscription) { cr.Spec.AdoptionPolicy = p }
}

func tokenIn(secret string) change {
	return func(cr *v1alpha1.Subscription) {
		cr.Spec.ForProvider.SubscriptionTokenSecretRef = &v1alpha1.TokenSecretReference{Name: secret}
	}
}

// generated takes a generated token, written to Secret conn.
func generated(cr *v1alpha1.Subscription) {
	cr.Spec.ForProvider.SubscriptionTokenSecretRef = nil
	writesTo("conn")(cr)
}

func writesTo(secret string) change {
	return func(cr *v1alpha1.Subscription) {
		cr.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: secret}
	}
}

func policies(p ...xpv2.ManagementAction) change {
	return func(cr *v1alpha1.Subscription) { cr.Spec.ManagementPolicies = p }
}

func annotated(key, value string) change {
	return func(cr *v1alpha1.Subscription) { meta.AddAnnotations(cr, map[string]string{key: value}) }
}

// stored is a Subscription as the API server has it, or nil if it is gone.
func (w *world) stored(name string) *v1alpha1.Subscription {
	w.t.Helper()
	cr, _ := w.h.Find(clientKey(name))
	return cr
}

// edit a Subscription as a user does.
func (w *world) edit(name string, changes ...change) {
	w.t.Helper()
	w.h.Edit(subscription(name), changes...)
}

// remove a Subscription as a user does.
func (w *world) remove(name string) {
	w.t.Helper()
	w.h.Delete(subscription(name))
}

// reconcile reconciles a Subscription once. It returns the stored resource (nil if that is gone) and
// the error of the external client.
func (w *world) reconcile(name string) (*v1alpha1.Subscription, error) {
	w.t.Helper()
	return w.reconcileUnless(name, func(_, _ *v1alpha1.Subscription) bool { return false })
}

// reconcileUnless is reconcile, but does not judge a status that isOutdated.
func (w *world) reconcileUnless(name string, isOutdated func(before, after *v1alpha1.Subscription) bool) (*v1alpha1.Subscription, error) {
	w.t.Helper()
	before := w.stored(name)
	wasBroken := w.readyButRefused(before)
	mayBeStale := !w.h.Now().After(w.staleUntil)
	r := w.h.Run(clientKey(name))
	// A reconcile that cannot store status, fails or reads from the cache need not notice an external change.
	mustNotice := r.ExternalErr == nil && !mayBeStale
	if r.RuntimeErr == nil && (mustNotice || !wasBroken) && w.readyButRefused(r.Stored) && !isOutdated(before, r.Stored) {
		w.t.Errorf("%s is Ready, but the router refuses the token in its connection Secret: %+v", name, r.Stored.Status)
	}
	return r.Stored, r.ExternalErr
}

// allowOnePoll gives the provider the poll that it may take to notice an external change (S30).
func (w *world) allowOnePoll() { w.staleUntil = w.h.Now().Add(w.h.DriftInterval) }

// readyButRefused reports whether a Subscription is Ready and grants access, while no router lets its
// published token through. Every reconcile of every scenario is checked for that.
func (w *world) readyButRefused(cr *v1alpha1.Subscription) bool {
	w.t.Helper()
	if cr == nil || cr.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue || connectionSecretName(cr) == "" {
		return false
	}
	at, s := cr.Status.AtProvider, w.secret(cr.Namespace+"/"+connectionSecretName(cr))
	if at.Status != string(v1alpha1.SubscriptionActive) || s == nil || !metav1.IsControlledBy(s, cr) || len(s.Data[keyToken]) == 0 {
		return false
	}
	return !slices.ContainsFunc(append([]testGateway{w.testGateway}, w.others...), func(g testGateway) bool {
		return g.RouterBehind() || g.LetThrough(at.APIID, string(s.Data[keyToken]))
	})
}

// reconcileUnread is a reconcile that creates or adopts, and cannot observe the result. Status then
// has the acknowledged create, and not yet the subscription.
func (w *world) reconcileUnread(name string) (*v1alpha1.Subscription, error) {
	w.t.Helper()
	stop := w.h.Intercept(interceptor.Funcs{Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
		if _, isConfig := o.(*configv1alpha1.ClusterProviderConfig); isConfig && baselineOf(w.t, w.stored(name)) != nil {
			return kerrors.NewServiceUnavailable("oops")
		}
		return c.Get(ctx, key, o, opts...)
	}})
	defer stop()
	return w.reconcile(name)
}

// settle reconciles until a reconcile succeeds without a write to the gateway.
func (w *world) settle(name string) *v1alpha1.Subscription {
	w.t.Helper()
	var err error
	for range 8 {
		before := w.Writes()
		var cr *v1alpha1.Subscription
		if cr, err = w.reconcile(name); err == nil && w.Writes() == before && cr.Status.Deployed && cr.Status.AtProvider.APIInternalID != "" {
			return cr
		}
	}
	w.t.Fatalf("%s does not settle: %v", name, err)
	return nil
}

// awaitGone reconciles until a deleted Subscription is gone.
func (w *world) awaitGone(name string) {
	w.t.Helper()
	var err error
	for range 4 {
		var cr *v1alpha1.Subscription
		if cr, err = w.reconcile(name); cr == nil {
			return
		}
		w.wait(2 * time.Minute)
	}
	w.t.Fatalf("%s is not deleted: %v", name, err)
}

// wait lets time pass.
func (w *world) wait(d time.Duration) { w.h.Advance(d) }

// wantCount checks the value of a counter.
func (w *world) wantCount(name string, want float64, labels ...string) {
	w.t.Helper()
	if n := w.h.Counter(name, labels...); n != want {
		w.t.Errorf("%s %v: %v are counted, want %v", name, labels, n, want)
	}
}

// count requests at the gateway.
func (s testGateway) count(method string) int {
	return s.Count(emulator.Match{Method: method, Kind: emulator.Subscriptions})
}

// wantNoLeak fails the test if an error, event or resource has one of the secrets, or its hash.
func (w *world) wantNoLeak(secrets ...string) {
	w.t.Helper()
	var said []string
	for _, err := range w.h.Errors {
		said = append(said, err.Error())
	}
	for _, ev := range w.h.Events.All() {
		said = append(said, string(ev.Reason), ev.Message)
		for k, v := range ev.Annotations {
			said = append(said, k, v)
		}
	}
	l := &v1alpha1.SubscriptionList{}
	if err := w.kube.List(w.t.Context(), l); err != nil {
		w.t.Fatal(err)
	}
	for _, cr := range l.Items {
		raw, err := json.Marshal(cr)
		if err != nil {
			w.t.Fatal(err)
		}
		said = append(said, string(raw))
	}
	for _, s := range secrets {
		sum := sha256.Sum256([]byte(s))
		for _, form := range []string{s, hex.EncodeToString(sum[:])} {
			for _, text := range said {
				if strings.Contains(strings.ToLower(text), strings.ToLower(form)) {
					w.t.Errorf("a secret shows: %s", text)
				}
			}
		}
	}
}

// wantApplied fails the test unless the spec of a Subscription is applied.
func wantApplied(t tester, cr *v1alpha1.Subscription) {
	t.Helper()
	for _, c := range []xpv2.ConditionType{xpv2.TypeReady, xpv2.TypeSynced, v1alpha1.TypeApplied} {
		if got := cr.GetCondition(c); got.Status != corev1.ConditionTrue {
			t.Errorf("%s is %s: %s %s", c, got.Status, got.Reason, got.Message)
		}
	}
	if !cr.Status.Deployed {
		t.Errorf("not deployed")
	}
	if id := meta.GetExternalName(cr); id == "" || id != cr.Status.AtProvider.ID {
		t.Errorf("external-name is %q, and status reports %q", id, cr.Status.AtProvider.ID)
	}
}

// wantTokenCondition checks the status of the condition TokenInForce.
func wantTokenCondition(t tester, cr *v1alpha1.Subscription, want corev1.ConditionStatus) {
	t.Helper()
	if got := cr.GetCondition(v1alpha1.TypeTokenInForce); got.Status != want {
		t.Errorf("TokenInForce is %s, want %s: %s %s", got.Status, want, got.Reason, got.Message)
	}
}

// wantRefused fails the test unless a reconcile was refused, and reports that reason.
func wantRefused(t tester, cr *v1alpha1.Subscription, err error, reason xpv2.ConditionReason) {
	t.Helper()
	if !scheduling.IsBlocked(err) && !scheduling.IsRetryAfter(err) {
		t.Errorf("not a refusal: %v", err)
	}
	got := cr.GetCondition(v1alpha1.TypeApplied)
	if got.Status != corev1.ConditionFalse || got.Reason != reason {
		t.Errorf("Applied is %s, want False for %s: %s %s", got.Status, reason, got.Reason, got.Message)
	}
	if r := cr.GetCondition(xpv2.TypeReady); r.Status == corev1.ConditionTrue {
		t.Errorf("Ready is True")
	}
	if s := cr.GetCondition(xpv2.TypeSynced); s.Status != corev1.ConditionFalse || !strings.Contains(s.Message, got.Message) {
		t.Errorf("Synced is %s: %s", s.Status, s.Message)
	}
}

// baselineOf returns the baseline of a Subscription.
func baselineOf(t tester, cr *v1alpha1.Subscription) *record.Baseline {
	t.Helper()
	b, err := record.ReadBaseline(cr)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// attemptOf returns the record of a Subscription's last create.
func attemptOf(t tester, cr *v1alpha1.Subscription) *record.Attempt {
	t.Helper()
	a, err := record.ReadAttempt(cr)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

// clientKey of an object: namespace/name, or the name alone if it is the team's.
func clientKey(name string) client.ObjectKey {
	if namespace, name, ok := strings.Cut(name, "/"); ok {
		return client.ObjectKey{Namespace: namespace, Name: name}
	}
	return client.ObjectKey{Namespace: team, Name: name}
}

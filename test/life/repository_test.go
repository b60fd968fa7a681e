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

package life

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/apikey"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/restapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscriptionplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// This file has a team that runs its gateway from Git: its APIs, their callers, and the first revision.

// A source says where a caller's credential comes from.
type source string

const (
	// generated and supplied credentials were created by the provider, with its own value or with one from Git.
	generated source = "generated"
	supplied  source = "supplied"
	// exported is a subscription that was imported without its token, as kubectl apiplatform export writes it.
	exported source = "exported"
	// importedWithValue has its value in Git too.
	importedWithValue source = "imported with its value"
	// handMade has no resource.
	handMade source = "hand-made"
)

// A standing is a caller's state in the first revision.
type standing string

const (
	active    standing = ""
	suspended standing = "suspended"
	expired   standing = "expired"
	// foundSuspended is an imported subscription that is INACTIVE at the gateway, and has no status in its manifest.
	foundSuspended standing = "found suspended"
)

// A cast is the setup of a repository.
type cast struct {
	Legacy, Exclusive bool
	// Order is the order in which the provider reconciles the kinds that are due together.
	Order []string
	APIs  []castAPI
}

type castAPI struct {
	// Keys is true if the API asks for a key and not for a token, and Exported if it is older than its RestApi.
	Keys, Exported bool
	Callers        []castCaller
}

type castCaller struct {
	Source   source
	Standing standing
	// API says how the resource names its API.
	API spelling
}

var (
	apiRoles = []string{"books", "films"}

	controllers = map[string]scenario.ScheduledKind{
		v1alpha1.SubscriptionPlanKind: scenario.Scheduled(subscriptionplan.Kind), v1alpha1.RestApiKind: scenario.Scheduled(restapi.Kind),
		v1alpha1.SubscriptionKind: scenario.Scheduled(subscription.Kind), v1alpha1.ApiKeyKind: scenario.Scheduled(apikey.Kind),
	}
	parentsFirst = []string{v1alpha1.SubscriptionPlanKind, v1alpha1.RestApiKind, v1alpha1.SubscriptionKind, v1alpha1.ApiKeyKind}
)

func drawCast(t *rapid.T) cast {
	s := cast{Legacy: !rapid.Bool().Draw(t, "in place"), Exclusive: oneIn(t, 4, "exclusive"), Order: rapid.Permutation(parentsFirst).Draw(t, "order")}
	for range rapid.IntRange(1, len(apiRoles)).Draw(t, "APIs") {
		api := castAPI{Keys: oneIn(t, 3, "keys"), Exported: rapid.Bool().Draw(t, "exported")}
		for range rapid.IntRange(1, 3).Draw(t, "callers") {
			api.Callers = append(api.Callers, drawCaller(t, api.Keys))
		}
		s.APIs = append(s.APIs, api)
	}
	return s
}

func drawCaller(t *rapid.T, isKey bool) castCaller {
	// The import of a key needs its value.
	sources := []source{generated, handMade, either(isKey, generated, exported), supplied, importedWithValue}
	c := castCaller{Source: rapid.SampledFrom(sources).Draw(t, "source")}
	if c.Source == handMade {
		return c
	}
	c.API = rapid.SampledFrom([]spelling{byReference, byLabels, byValue}).Draw(t, "spelling of the API")
	if oneIn(t, 4, "withdrawn") {
		c.Standing = rapid.SampledFrom([]standing{suspended, expired, either(isKey || c.isCreated(), suspended, foundSuspended)}).Draw(t, "standing")
	}
	return c
}

func oneIn(t *rapid.T, n int, name string) bool { return rapid.IntRange(1, n).Draw(t, name) == n }

func (c castCaller) isCreated() bool { return c.Source == generated || c.Source == supplied }

// wasFoundSuspended is true for an import whose status stays until its spec says ACTIVE, also if its manifest repeats
// that status (S30).
func (c castCaller) wasFoundSuspended() bool {
	return !c.isCreated() && (c.Standing == suspended || c.Standing == foundSuspended)
}

// A caller is an application with a token or key, through all the names of its resource.
type caller struct {
	castCaller

	// role and api are the roles of its Subscription or ApiKey, and of its RestApi.
	role, api string
	kind      kind
	// externalName names the subscription or key that was made by hand.
	externalName string
	// values are all that it has had. held is the one that has to work while Git grants access, or "" if that one has ended.
	values []string
	held   string
	// reported are the values that a commit has reported as leaked.
	reported []string
}

func (c *caller) isKey() bool { return c.kind == kind(keys{}) }

// secretRole is the role of the Secret with the caller's own value.
func (c *caller) secretRole() string { return c.role + "-own" }

// A repository is Git, with the cluster and the gateway that it drives.
type repository struct {
	*scenario.Manager
	cast

	t       *rapid.T
	head    revision
	callers []*caller
	// applied has the keys of an inventory.
	applied map[string]applied
	// contexts are all that Git has had.
	contexts []string
	// steady are the calls that have to pass after each reconcile.
	steady []call
	names  int
}

func newRepository(t *rapid.T, s cast) *repository {
	t.Logf("cast: %+v", s)
	if s.Order == nil {
		s.Order = parentsFirst
	}
	var kinds []scenario.ScheduledKind
	for _, name := range s.Order {
		kinds = append(kinds, controllers[name])
	}
	o := scenario.Options{Gateway: emulator.Options{Generation: either(s.Legacy, emulator.Legacy, emulator.InPlace)}}
	r := &repository{Manager: scenario.NewManager(t, o, kinds...), cast: s, t: t, applied: map[string]applied{}}
	r.head, r.Around = revision{files: map[string]client.Object{}, adrift: map[string]bool{}}, r.watchReconcile
	if s.Exclusive {
		r.EditConfig(func(c *configv1alpha1.ClusterProviderConfig) { c.Spec.Ownership = configv1alpha1.OwnershipExclusive })
	}

	for _, name := range plans {
		plan := &v1alpha1.SubscriptionPlan{}
		plan.Spec.ForProvider.PlanName = name
		r.head.add(strings.ToLower(name), plan)
	}
	for i, api := range s.APIs {
		r.addAPI(apiRoles[i], api)
	}
	r.sync()
	r.Run(round)
	for i, api := range s.APIs {
		for _, c := range api.Callers {
			r.addCaller(r.head, apiRoles[i], c)
		}
	}
	r.sync()
	r.settle()
	r.wantGrantedAccess()
	return r
}

// add gives Git a resource, with the fields that an API server would default.
func (v revision) add(role string, o object) {
	o.SetNamespace(team)
	o.SetName(role)
	o.SetManagementPolicies(manageAll)
	o.SetProviderConfigReference(&xpv2.ProviderConfigReference{Kind: configv1alpha1.ClusterProviderConfigKind, Name: scenario.ConfigName})
	v.files[role] = o
}

// newName returns a name that begins with its role.
func (r *repository) newName(role string) string {
	r.names++
	return fmt.Sprintf("%s-%d", role, r.names)
}

func (r *repository) newValue(c *caller) string {
	c.values = append(c.values, r.newName(c.role)+"-is-long-enough-to-be-the-value-of-a-key")
	return c.values[len(c.values)-1]
}

func (r *repository) kindAt(api string) kind {
	return either[kind](r.APIs[slices.Index(apiRoles, api)].Keys, keys{}, subscriptions{})
}

func (r *repository) addAPI(role string, s castAPI) {
	k := r.kindAt(role)
	api := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{roleLabel: role}}}
	api.Spec.ForProvider = v1alpha1.RestApiParameters{
		DisplayName: role, Version: "v1.0", Context: "/" + role, Policies: []v1alpha1.Policy{k.Policy(k.Header())},
		Operations: []v1alpha1.Operation{{Method: new(v1alpha1.HTTPMethod(http.MethodGet)), Path: new("/")}},
	}
	api.Spec.ForProvider.Upstream.Main.URL = new("http://backend.example.com")
	if s.Exported {
		r.Gateway.AddAPI(role)
		meta.SetExternalName(api, role)
	}
	r.contexts = append(r.contexts, api.Spec.ForProvider.Context)
	r.head.add(role, api)
}

// handleOf returns the handle that an API of the head has at the gateway, or "".
func (r *repository) handleOf(role string) string {
	if r.head.api(role) == nil {
		return ""
	}
	return meta.GetExternalName(r.live(r.head.api(role)))
}

// addCaller gives a revision a new caller. Its role is its API's with a number, as in books1.
func (r *repository) addCaller(v revision, api string, s castCaller) *caller {
	c := &caller{castCaller: s, role: fmt.Sprint(api, len(r.callersOf(api))+1), api: api, kind: r.kindAt(api)}
	r.callers = append(r.callers, c)
	if s.Source != generated {
		c.held = r.newValue(c)
	}
	if !s.isCreated() {
		r.makeByHand(c)
	}
	if s.Source != handMade {
		r.addManifests(v, c)
	}
	return c
}

func (r *repository) callersOf(api string) []*caller {
	return slices.DeleteFunc(slices.Clone(r.callers), func(c *caller) bool { return c.api != api })
}

func (r *repository) makeByHand(c *caller) {
	if c.isKey() {
		c.externalName = r.newName(c.role)
		r.Gateway.AddAPIKey("/rest-apis/"+r.handleOf(c.api), c.externalName, c.held)
		return
	}
	plan, _ := r.Gateway.Plan(plans[0])
	s, _ := r.Gateway.AddSubscription(emulator.Subscription{APIHandle: r.handleOf(c.api), ApplicationID: c.role, SubscriptionPlanID: plan.ID}, c.held)
	if c.externalName = s.ID; c.wasFoundSuspended() {
		r.Gateway.SetSubscriptionStatus(s.ID, string(v1alpha1.SubscriptionInactive))
	}
}

func (r *repository) addManifests(v revision, c *caller) {
	s := Spec{ParentKind: v1alpha1.RestApiKind, Parent: r.handleOf(c.api), Application: c.role}
	if c.Source == supplied || c.Source == importedWithValue {
		s.OwnSecret = c.secretRole()
		v.files[s.OwnSecret] = &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: s.OwnSecret}, Data: map[string][]byte{c.kind.SecretKey(): []byte(c.held)}}
	}
	o := c.kind.Manifest(s)
	v.add(c.role, o)
	o.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: c.role})
	if c.externalName != "" {
		meta.SetExternalName(o, c.externalName)
	}
	if c.API != byValue {
		c.API.nameAPI(o, v.api(c.api).Name, c.api)
	}
	if !c.isKey() {
		asSubscription(o).Spec.ForProvider.SubscriptionPlanIDRef = &v1alpha1.Reference{Name: strings.ToLower(plans[0])}
	}
	if c.Standing == suspended {
		c.kind.Suspend(o, true)
	}
	if c.Standing == expired {
		c.kind.expire(o, r.in(-time.Hour))
	}
}

func (r *repository) in(d time.Duration) *metav1.Time {
	return new(metav1.NewTime(r.Now().Add(d).Truncate(time.Second)))
}

// watchReconcile does what the cluster and the callers do after each reconcile.
func (r *repository) watchReconcile(kind string, key client.ObjectKey, reconcile func()) {
	before := r.Gateway.Writes()
	if before > 1000 {
		r.fail("the provider does not stop writing")
	}
	reconcile()
	writes := r.Gateway.Requests(emulator.Match{Writes: true})[before:]
	for _, w := range writes {
		r.t.Logf("  %s %s %s: %s %s: %d", r.Now().Format(time.TimeOnly), kind, key.Name, w.Method, w.ID, w.Status)
	}
	if kind == v1alpha1.SubscriptionKind || kind == v1alpha1.ApiKeyKind {
		r.noteValues()
		r.collectGarbage()
	}
	if len(writes) > 0 {
		r.wantSteadyCalls()
	}
}

// noteValues gives each caller the values in its Secrets, whose names begin with its role.
func (r *repository) noteValues() {
	for _, s := range r.secrets() {
		role, _, _ := strings.Cut(s.Name, "-")
		c := r.caller(role)
		for _, key := range []string{c.kind.SecretKey(), "previousToken", "previousApiKey", "nextApiKey"} {
			if value := string(s.Data[key]); value != "" && !slices.Contains(c.values, value) {
				c.values = append(c.values, value)
			}
		}
	}
}

// caller returns nil for the role of an API or a plan.
func (r *repository) caller(role string) *caller {
	if i := slices.IndexFunc(r.callers, func(c *caller) bool { return c.role == role }); i >= 0 {
		return r.callers[i]
	}
	return nil
}

// published returns the value in the connection Secret that the head names for a caller, or "".
func (r *repository) published(c *caller) string {
	if o := r.head.resource(c); o != nil {
		name := metav1.ObjectMeta{Namespace: team, Name: o.GetWriteConnectionSecretToReference().Name}
		if s, ok := r.live(&corev1.Secret{ObjectMeta: name}).(*corev1.Secret); ok {
			return string(s.Data[c.kind.SecretKey()])
		}
	}
	return ""
}

// fail ends the life, with the state that explains the failure.
func (r *repository) fail(format string, args ...any) {
	r.t.Helper()
	for _, mg := range r.resources() {
		applied := mg.GetCondition(v1alpha1.TypeApplied)
		r.t.Logf("%T %s (%s), terminating: %t, ready: %s, %s: %s", mg, mg.GetName(), meta.GetExternalName(mg), meta.WasDeleted(mg),
			mg.GetCondition(xpv2.TypeReady).Status, applied.Reason, cmp.Or(applied.Message, mg.GetCondition(xpv2.TypeSynced).Message))
	}
	for _, s := range r.Gateway.Subscriptions() {
		r.t.Logf("subscription %s of %s to %s: %s", s.ID, s.ApplicationID, s.APIHandle, s.Status)
	}
	for _, k := range r.Gateway.APIKeys() {
		r.t.Logf("key %s of %s", k.Name, k.Parent)
	}
	r.t.Fatalf(format, args...)
}

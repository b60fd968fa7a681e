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
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/restapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscriptionplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// A setup is the part of a life that no step changes, except that an upgrade of the gateway ends Legacy.
type setup struct {
	Keys, Legacy, Exclusive bool
	// Own is true if the user supplies the value. Only then can a second resource share the value, and can
	// a resource do without a connection Secret.
	Own, Shared, Unpublished bool
	Overlap                  bool
	Replacement              v1alpha1.ReplacementPolicy
	// Imported is true if the gateway has the first value before the resource exists.
	Imported bool
	// Customers is true if each API has a subscription and a key that were made by hand.
	Customers bool
	// API and Plan say how a resource names them. ExternalRefID is true if a Subscription asks for an ID.
	API, Plan     spelling
	ExternalRefID bool
	// Policies are those of an import. If there are none, the life draws them.
	Policies string
}

func (s setup) spec(api string) Spec {
	spec := Spec{ParentKind: v1alpha1.RestApiKind, Parent: api, Application: application, Plan: new(plans[0]), Replacement: s.Replacement}
	if s.Own {
		spec.OwnSecret = ownSecret
	}
	if s.Overlap {
		spec.Overlap = &metav1.Duration{Duration: overlap}
	}
	return spec
}

func drawSetup(t *rapid.T) (s setup) {
	flip := func(name string) bool { return rapid.Bool().Draw(t, name) }
	s.Keys = rapid.IntRange(0, 2).Draw(t, "kind") == 2
	s.Legacy, s.Own, s.Overlap = flip("legacy"), flip("own"), flip("overlap")
	if s.Own {
		s.Shared = flip("shared")
		// The CRD refuses an ApiKey's rotation without a connection Secret.
		s.Unpublished = flip("unpublished") && (!s.Keys || !s.Overlap)
	}
	if !s.Keys {
		s.Exclusive = flip("exclusive")
		s.Replacement = rapid.SampledFrom([]v1alpha1.ReplacementPolicy{"", v1alpha1.ReplaceNever, v1alpha1.ReplaceZeroDowntime, v1alpha1.ReplaceAllowDowntime}).Draw(t, "replacement")
		s.Plan = rapid.SampledFrom([]spelling{byValue, byReference, byLabels}).Draw(t, "spelling of the plan")
		s.ExternalRefID = flip("externalRefId")
	}
	// The import of a key needs its value.
	s.Imported = (s.Own || !s.Keys) && flip("imported")
	s.API = rapid.SampledFrom([]spelling{byValue, byReference, byLabels, byController}).Draw(t, "spelling of the API")
	s.Customers = flip("customers")
	return s
}

// A consumer is one resource, through all its names and clusters.
type consumer struct {
	// api is the API's handle, apiName the name of its RestApi, and role that RestApi's label. secret names the
	// connection Secret.
	api, apiName, role, secret string
	// invocation has the API's context and header in Git. The gateway may have earlier ones.
	invocation v1alpha1.Invocation
	// paths are the contexts that Git has had for the API.
	paths []string
	// git is the manifest that a rebuild applies.
	git object

	// reported are the values whose report the cluster has, and removed those that status has called Removed.
	reported, removed map[string]bool
	// hadValue has the values that the resource has published while its own subscription or key had them.
	hadValue map[string]bool
	// foundInactive is true if the resource may have found its subscription, or its predecessor's, inactive. A spec
	// without a status leaves it so.
	foundInactive bool
	// good are the current value, and then any old value of an overlap, that passed at the last judgement. It is
	// empty once a user has given a cause to end them.
	good []string
	// held is the value that the callers used at the last judgement, also if no Secret has it. It is empty once
	// somebody has asked to end it.
	held string
	// dismissed are the values for which a user has asked for a successor. ended are those that were withdrawn or
	// replaced, until somebody asks for their return.
	dismissed, ended map[string]bool
	// renamedCreated is true if the resource has taken over, in a rename, a subscription that the provider has created.
	renamedCreated bool
	// wasPublished is true if the connection Secret had a value at the last judgement.
	wasPublished bool
	// predatesWipe has the values that were restored from a backup of before a wipe of the gateway.
	predatesWipe map[string]bool

	// unprovable are the tokens of which a legacy gateway cannot tell whether the resource's subscription has them.
	unprovable []string
	// reconciles counts the reconciles, and writes their writes to the gateway.
	reconciles, writes int
}

// A world is a cluster, a gateway, and what their user remembers.
type world struct {
	*scenario.Manager
	setup

	t         *rapid.T
	kind      kind
	kindName  string
	consumers []*consumer

	// values are all that the resources have had, oldest first.
	values []string
	// names counts the names and values that steps have made up.
	names int
	// down is true while the provider is stopped.
	down bool

	// overwrites are the values that a user has put into a connection Secret.
	overwrites []string
	// strangers are the values of subscriptions and keys that other clients have made.
	strangers []string
	// customers are the strangers whom nobody has asked to lock out.
	customers []customer
	// ahead is how far the clock of the gateway's replica that takes the next write is ahead.
	ahead atomic.Int64

	// faults counts the writes that a step has made fail.
	faults atomic.Int64

	// stall is the last withdrawal that Crossplane has not put into a resource, or nil.
	stall *stall

	// undo reverts the last edit, unless it is nil.
	undo *undo
	// chosen is the consumer of all steps, or nil if each step draws one.
	chosen *consumer
	// answer is the result of all flips, or nil if each flip draws one.
	answer *bool
	// interrupted is true if a step was taken during the present reconcile.
	interrupted bool

	clusterBackup  *clusterBackup
	restoreGateway func()
	// expect holds the checks that the last steps have asked of the next judgement.
	expect []func()
}

func newWorld(t *rapid.T, s setup) *world {
	w := &world{t: t, setup: s, kind: subscriptions{}}
	if s.Keys {
		w.kind = keys{}
	}
	o := scenario.Options{Clock: scenario.NewClock(), Gateway: emulator.Options{Generation: emulator.InPlace}}
	if o.Gateway.Now = w.gatewayClock(o.Clock); s.Legacy {
		o.Gateway.Generation = emulator.Legacy
	}
	name, controller := w.kind.scheduled()
	w.kindName, w.Manager = name, scenario.NewManager(t, o, scenario.Scheduled(subscriptionplan.Kind), scenario.Scheduled(restapi.Kind), controller)
	w.Around = w.checkReconcile
	w.EditConfig(func(c *configv1alpha1.ClusterProviderConfig) {
		c.Spec.Gateway = &configv1alpha1.GatewaySettings{InvocationURL: Router}
	})
	if s.Exclusive {
		w.EditConfig(func(c *configv1alpha1.ClusterProviderConfig) { c.Spec.Ownership = configv1alpha1.OwnershipExclusive })
	}
	w.deployPlans()

	first := w.newValue()
	if s.Own {
		w.Add(w.newOwnSecret(first))
	}
	apis := []string{"north"}
	if s.Shared {
		apis = append(apis, "south")
	}
	for i, api := range apis {
		c := &consumer{
			api: api, apiName: api, role: api, secret: api, git: w.kind.Manifest(s.spec(api)),
			reported: map[string]bool{}, removed: map[string]bool{}, hadValue: map[string]bool{}, predatesWipe: map[string]bool{},
			dismissed: map[string]bool{}, ended: map[string]bool{},
		}
		w.addAPI(c)
		c.git.SetNamespace(team)
		c.git.SetName(api)
		c.git.SetManagementPolicies(manageAll)
		if !s.Unpublished {
			c.git.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: api})
		}
		// A gateway accepts the value of a key only once.
		if s.Imported && (i == 0 || !s.Keys) {
			meta.SetExternalName(c.git, w.kind.byHand(w.Gateway, api, first))
			if c.git.SetManagementPolicies(policySets[s.Policies]); s.Policies == "" {
				c.git.SetManagementPolicies(w.drawPolicies())
			}
		}
		w.spell(c)
		w.consumers = append(w.consumers, c)
	}
	w.Advance(time.Minute)
	w.applyGit()
	w.judge()
	for _, c := range w.consumers {
		// The life's own kind comes last, because chooseTakenValue takes the latest stranger's value.
		if s.Customers && !(w.addCustomer(c, !s.Keys) && w.addCustomer(c, s.Keys)) {
			t.Fatal("the gateway refuses a customer")
		}
	}
	w.backUp()
	return w
}

// gatewayClock follows the cluster's clock, and gives each of the gateway's writes a millisecond of its own.
func (w *world) gatewayClock(cluster *scenario.Clock) func() time.Time {
	var mu sync.Mutex
	var last time.Time
	return func() time.Time {
		mu.Lock()
		defer mu.Unlock()
		last = slices.MaxFunc([]time.Time{last, cluster.Now()}, time.Time.Compare).Add(time.Millisecond)
		return last.Add(time.Duration(w.ahead.Load()))
	}
}

func (w *world) drawPolicies() xpv2.ManagementPolicies {
	return policySets[rapid.SampledFrom(slices.Sorted(maps.Keys(policySets))).Draw(w.t, "policies")]
}

func (w *world) newName(prefix string) string {
	w.names++
	return fmt.Sprintf("%s-%d", prefix, w.names)
}

func (w *world) newValue() string {
	value := w.newName("a-value-that-is-long-enough-for-a-key")
	w.values = append(w.values, value)
	return value
}

func (w *world) newOwnSecret(value string) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: ownSecret}, Data: map[string][]byte{w.kind.SecretKey(): []byte(value)}}
}

func clone(o object) object {
	copied, _ := o.DeepCopyObject().(object)
	return copied
}

func (w *world) applyGit() {
	for _, c := range w.consumers {
		w.Add(clone(c.git))
	}
}

// get returns a consumer's resource in the cluster.
func (w *world) get(c *consumer) object {
	o := w.kind.Empty()
	framework.Must(w.t, w.Kube.Get(w.t.Context(), client.ObjectKeyFromObject(c.git), o))
	return o
}

// patch changes a resource in the cluster alone.
func (w *world) patch(c *consumer, change func(object)) {
	o := w.get(c)
	before := specOf(w.t, o)
	if change(o); specOf(w.t, o) != before {
		o.SetGeneration(o.GetGeneration() + 1)
	}
	framework.Must(w.t, w.Kube.Update(w.t.Context(), o))
}

func specOf(t *rapid.T, o client.Object) string {
	var parts struct{ Spec json.RawMessage }
	framework.Must(t, json.Unmarshal(mustJSON(t, o), &parts))
	return string(parts.Spec)
}

// commit changes a resource in Git and in the cluster.
func (w *world) commit(c *consumer, change func(object)) {
	w.undo = nil
	change(c.git)
	w.patch(c, change)
}

func (w *world) secrets() []corev1.Secret {
	l := &corev1.SecretList{}
	framework.Must(w.t, w.Kube.List(w.t.Context(), l))
	return l.Items
}

// secret returns a Secret, which is empty if it does not exist.
func (w *world) secret(name string) *corev1.Secret {
	s := &corev1.Secret{}
	framework.Must(w.t, client.IgnoreNotFound(w.Kube.Get(w.t.Context(), client.ObjectKey{Namespace: team, Name: name}, s)))
	return s
}

// published returns the value in a consumer's connection Secret, or "".
func (w *world) published(c *consumer) string {
	return string(w.secret(c.secret).Data[w.kind.SecretKey()])
}

// own returns the value in the user's Secret, or "".
func (w *world) own() string { return string(w.secret(w.ownName()).Data[w.kind.SecretKey()]) }

// ownName returns the name of the user's Secret, which all manifests share.
func (w *world) ownName() string {
	if !w.Own {
		return ownSecret
	}
	return *w.kind.nameOfOwn(w.consumers[0].git)
}

// inSecrets returns the values that a consumer's Secrets hold.
func (w *world) inSecrets(c *consumer) (values []string) {
	for _, name := range []string{c.secret, w.ownName()} {
		data := w.secret(name).Data
		for _, key := range []string{w.kind.SecretKey(), "previousToken", "previousApiKey", "nextApiKey"} {
			if len(data[key]) > 0 {
				values = append(values, string(data[key]))
			}
		}
	}
	return values
}

// passes reports whether the router lets a call to a consumer's API through.
func (w *world) passes(c *consumer, value string) bool { return w.passesAt(c.api, value) }

func (w *world) passesAt(api, value string) bool {
	return w.Gateway.CallWith(emulator.RestAPIs, api, value).Status == http.StatusOK
}

// exists reads a resource again, if the cluster still has it.
func (w *world) exists(o object) bool {
	err := w.Kube.Get(w.t.Context(), client.ObjectKeyFromObject(o), o)
	framework.Must(w.t, client.IgnoreNotFound(err))
	return err == nil
}

// lose removes a resource without its finalizer.
func (w *world) lose(c *consumer) {
	w.deleteTokenChecks(c)
	w.patch(c, func(o object) { o.SetFinalizers(nil) })
	framework.Must(w.t, w.Kube.Delete(w.t.Context(), w.get(c)))
}

// collectGarbage deletes the Secrets of a resource that is gone.
func (w *world) collectGarbage(gone object) {
	for _, s := range w.secrets() {
		if metav1.IsControlledBy(&s, gone) {
			framework.Must(w.t, w.Kube.Delete(w.t.Context(), &s))
		}
	}
}

// round is longer than each of the provider's waits for the router and for an unanswered request.
const round = scenario.Poll

// catchUp runs the provider until it is done. It fails if a resource that is left alone goes on writing.
func (w *world) catchUp() {
	earlier, before, quiet := "", w.fingerprint(), 0
	for range 24 {
		w.Run(round)
		after := w.fingerprint()
		if quiet++; after != before {
			earlier, before, quiet = before, after, 0
		}
		if quiet == 2 {
			return
		}
	}
	w.t.Logf("the last change was from\n%s\nto\n%s", earlier, before)
	w.fail(w.consumers[0], "the provider does not stop writing")
}

// wake enqueues a consumer by a new label.
func (w *world) wake(c *consumer) {
	w.patch(c, func(o object) { meta.AddLabels(o, map[string]string{"label": w.newName("label")}) })
}

// step reconciles the consumers that are due, once.
func (w *world) step() { w.Step(w.kindName) }

// checkReconcile checks the invariants that hold after each reconcile of a consumer.
func (w *world) checkReconcile(kind string, key client.ObjectKey, reconcile func()) {
	i := slices.IndexFunc(w.consumers, func(c *consumer) bool { return c.git.GetName() == key.Name })
	if kind != w.kindName || i < 0 {
		reconcile()
		return
	}
	c := w.consumers[i]
	granted := slices.DeleteFunc(slices.Clone(c.good), func(value string) bool { return !w.passes(c, value) })
	before := w.Gateway.Writes()
	w.interrupted = false
	was, chosen := w.get(c), w.chosenValue(c)
	reconcile()
	w.noteUnprovable(c, was, chosen, w.chosenValue(c))
	c.reconciles++
	at, o := w.Now().Format(time.TimeOnly), w.get(c)
	for _, r := range w.Gateway.Requests(emulator.Match{Writes: true})[before:] {
		c.writes++
		w.t.Logf("  %s %s: %s %s: %d, committed: %t", at, key.Name, r.Method, r.ID, r.Status, r.Committed)
	}
	if failure := o.GetCondition(xpv2.TypeSynced).Message; failure != "" {
		w.t.Logf("  %s %s: %s", at, key.Name, failure)
	}
	w.noteValues(c)
	if !w.interrupted {
		w.WantNoFalseSuccess(o) // Otherwise status is that of the resource before the step.
	}
	// A step during the reconcile may have given a cause.
	w.wantNoSuspension(c, slices.DeleteFunc(granted, func(value string) bool { return !slices.Contains(c.good, value) }))
}

func (w *world) noteValues(c *consumer) {
	for _, value := range w.inSecrets(c) {
		if !slices.Contains(w.values, value) {
			w.values = append(w.values, value)
		}
	}
}

var transitionTime = regexp.MustCompile(`"lastTransitionTime":"[^"]*"`)

// fingerprint changes with each write to the gateway or a Secret, and with each new state of a resource. It
// leaves out the record of a refused create, whose retries only the back-off limits.
func (w *world) fingerprint() string {
	all := fmt.Sprint(len(slices.DeleteFunc(w.Gateway.Requests(emulator.Match{Writes: true}), func(r emulator.Record) bool { return !r.Committed })))
	for _, s := range w.secrets() {
		all += " " + s.ResourceVersion
	}
	for _, c := range w.consumers {
		o := w.get(c)
		if o.GetCondition(xpv2.TypeSynced).Status == corev1.ConditionTrue {
			o.SetResourceVersion("") // The API server in memory also counts a write that changes nothing.
			// The manager's client skips a write that changes only these times, which are from the real clock.
			all += transitionTime.ReplaceAllString(w.describe(o), "")
		}
		v := w.kind.view(o)
		leaks := v.leaks // fmt prints a time in an unexported field as its address.
		v.leaks = nil
		all += fmt.Sprint(v, leaks, o.GetCondition(v1alpha1.TypeApplied).Message)
	}
	return all
}

func (w *world) describe(o object) string {
	text, err := json.Marshal(o)
	framework.Must(w.t, err)
	return string(text)
}

// fail ends the life, with the state that explains the failure.
func (w *world) fail(c *consumer, problem string, values ...string) {
	w.t.Helper()
	w.t.Logf("setup: %+v\nresource: %s\nSecrets: %q\nsubscriptions: %+v\nkeys: %+v", w.setup, w.describe(w.get(c)), w.inSecrets(c), w.Gateway.Subscriptions(), w.Gateway.APIKeys())
	for _, value := range values {
		holder, _ := w.holder(c, value)
		w.t.Logf("value %d is %q, with the hash %.4s, in subscription %q", slices.Index(w.values, value), value, leak.Fingerprint(value), holder.ID)
	}
	w.t.Fatalf("%s: %s", c.api, problem)
}

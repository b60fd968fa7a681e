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

package contract

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	kjson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/uuid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/test/narrow"
	"github.com/crossplane-contrib/provider-apiplatform/test/release"
)

const (
	// What in a recording stands for what is another each time.
	recordedNamespace, recordedURL, recordedGateway = "the-namespace", "http://gateway.example.org:9090", "the-gateway"
	// recordedCluster is the same each time: marks at the gateway bear its name.
	recordedCluster = "the-cluster"

	// Annotations whose names are as permanent as the recordings.
	recordedTokenMemory = "gateway.apiplatform.crossplane.io/token-memory"
	recordedAttempt     = "gateway.apiplatform.crossplane.io/create-attempt"
)

// Today's build takes over what every release stored: all objects become ready, no spec
// changes, and nothing is written at the gateway. Deleting the objects then leaves nothing
// that they owned.
//
// One write is allowed, which changes nothing at the gateway: a Subscription is sent once if
// nothing that was kept says which token the gateway has (see mayPut). In a recording that
// happens only without status, and the release does the same after such a restore.
//
// A folder whose name ends in -by-hand holds states that a recording cannot catch, such as a
// pending create.
//
// contract: A9, S11, S12, S17, S26, S27, A11
func TestUpgrade(t *testing.T) {
	t.Parallel()
	generations := recordedGenerations()
	if dir := release.Freezing(t); dir != "" {
		for name, g := range generations {
			t.Run("Record/"+name, func(t *testing.T) { recordRelease(t, g, filepath.Join(dir, name)) })
		}
	}
	for _, file := range release.Glob(t, "*/gateway.json") {
		dir := filepath.Dir(file)
		version, name := filepath.Base(filepath.Dir(dir)), filepath.Base(dir)
		generation, _, _ := strings.Cut(name, "-")
		g, ok := generations[generation]
		if !ok {
			t.Errorf("the name of %s begins with no gateway generation", dir)
			continue
		}
		for variant, keep := range map[string]bool{"WithStatus": true, "WithoutStatus": false} {
			t.Run(version+"/"+name+"/"+variant, func(t *testing.T) {
				t.Parallel()
				upgrade(t, g, dir, keep)
			})
		}
	}
}

// recordedGenerations are those of gateways, by what folders of recordings are named after.
func recordedGenerations() map[string]emulator.Generation {
	return map[string]emulator.Generation{"inplace": emulator.InPlace, "legacy": emulator.Legacy}
}

// onlyObserved tells whether nothing may be written because of a managed resource.
func onlyObserved(o *unstructured.Unstructured) bool {
	policies, _, _ := unstructured.NestedStringSlice(o.Object, "spec", "managementPolicies")
	return slices.Equal(policies, []string{string(xpv2.ManagementActionObserve)})
}

// well waits until managed resources are ready, and nothing is said against it.
func (w *world) well(objects ...resource.Managed) {
	w.t.Helper()
	for _, o := range objects {
		w.eventually(fmt.Sprintf("%T %s is well", o, o.GetName()), func() error {
			if err := w.get(o); err != nil {
				return err
			}
			for _, t := range []xpv2.ConditionType{xpv2.TypeReady, xpv2.TypeSynced, gatewayv1alpha1.TypeApplied} {
				if o.GetCondition(t).Status != corev1.ConditionTrue {
					return fmt.Errorf("conditions: %s", conditionsOf(o))
				}
			}
			for _, t := range []xpv2.ConditionType{gatewayv1alpha1.TypeContested, gatewayv1alpha1.TypeDrifted} {
				if o.GetCondition(t).Status == corev1.ConditionTrue {
					return fmt.Errorf("conditions: %s", conditionsOf(o))
				}
			}
			return nil
		})
	}
}

func inCluster(o *controller.Options) { o.ClusterID = recordedCluster }

// A recording is what a gateway has, beside what is stored in a cluster.
type recording struct {
	APIs          []emulator.API
	Plans         []emulator.Plan
	Subscriptions []emulator.Subscription
	Templates     []emulator.Template
	// Tokens of subscriptions, by their IDs. They are made up.
	Tokens map[string]string
	// At is the time of the recording, if it has an overlap, a schedule or an expiry.
	At time.Time `json:",omitzero"`
}

func recordingOf(gw *emulator.Server, tokens map[string]string) recording {
	return recording{APIs: gw.APIs(), Plans: gw.Plans(), Subscriptions: gw.Subscriptions(), Templates: gw.Templates(), Tokens: tokens}
}

// placeholder in a recording for what an API server gives an object.
func placeholder(what string, o unstructured.Unstructured) string {
	return what + "(" + strings.ToLower(o.GetKind()) + "/" + o.GetName() + ")"
}

// A replay lets a gateway give the IDs and times that were recorded.
type replay struct {
	mu sync.Mutex
	id string
	at time.Time
}

func (r *replay) set(id string, at time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.id, r.at = id, at
}

func (r *replay) newID() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.id != "" {
		return r.id
	}
	return string(uuid.NewUUID())
}

func (r *replay) now() time.Time {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.at.IsZero() {
		return r.at
	}
	return time.Now()
}

// upgrade to this build from what an earlier one stored.
func upgrade(t *testing.T, g emulator.Generation, dir string, keepStatus bool) {
	r := &replay{}
	// Nobody else's objects are about the same gateway.
	w := newWorld(t, emulator.Options{Generation: g, GatewayID: "gateway-" + string(uuid.NewUUID()), Now: r.now, NewID: r.newID})
	w.stop()
	objects, texts := w.unpacked(dir, keepStatus)
	recorded := w.filled(dir, texts, r)
	tokens, clock := recorded.Tokens, &steppedClock{}
	if !recorded.At.IsZero() {
		// The provider continues from then, so that nothing is due however old the release is.
		clock.step(time.Until(recorded.At))
	}
	w.configure = func(o *controller.Options) { o.ClusterID, o.Clock = recordedCluster, clock }
	before := recordingOf(w.gw, nil)

	mayPut := w.mayPut(objects, keepStatus)
	writable := maps.Clone(mayPut)

	w.start(w.ns)
	var all []resource.Managed
	observed := map[string]bool{}
	for _, o := range objects {
		var mg resource.Managed
		switch o.GetKind() {
		case gatewayv1alpha1.RestApiKind:
			mg = &gatewayv1alpha1.RestApi{}
		case gatewayv1alpha1.SubscriptionPlanKind:
			mg = &gatewayv1alpha1.SubscriptionPlan{}
		case gatewayv1alpha1.SubscriptionKind:
			mg = &gatewayv1alpha1.Subscription{}
		case gatewayv1alpha1.LlmProviderTemplateKind:
			mg = &gatewayv1alpha1.LlmProviderTemplate{}
		default:
			continue
		}
		all = append(all, mg)
		mg.SetNamespace(o.GetNamespace())
		mg.SetName(o.GetName())
		id := askedID(&o)
		// A plan that is observed by its name has an ID in status alone.
		recordedID, _, _ := unstructured.NestedString(o.Object, "status", "atProvider", "id")
		if recordedID == "" {
			recordedID = id
		}
		if onlyObserved(&o) {
			observed[recordedID] = true
		}
		w.well(mg)
		w.polled(recordedID, 3)
		w.well(mg)
		if externalName(mg) != id {
			t.Errorf("%s %s: external-name %q, was %q", o.GetKind(), o.GetName(), externalName(mg), id)
		}
		now := o.DeepCopy()
		if err := w.get(now); err != nil {
			t.Fatal(err)
		}
		if spec, _ := o.Object["spec"].(map[string]any); o.GetKind() == gatewayv1alpha1.SubscriptionKind && spec["replacementPolicy"] == nil {
			// The API server adds the default of a field that the release did not have.
			spec["replacementPolicy"] = string(gatewayv1alpha1.ReplaceNever)
		}
		if diff := cmp.Diff(o.Object["spec"], now.Object["spec"]); diff != "" {
			t.Errorf("%s %s: the spec changes: -stored, +now:\n%s", o.GetKind(), o.GetName(), diff)
		}
	}
	if len(all) == 0 {
		t.Error("no managed resource was stored")
	}
	asked, probes := false, mayProbe(objects, keepStatus)
	for _, req := range w.gw.Requests(emulator.Match{Writes: true}) {
		if probes > 0 && req.Method == http.MethodPost && req.Kind == emulator.Subscriptions && req.Status == http.StatusConflict {
			probes--
			continue
		}
		if !mayPut[req.ID] || req.Method != http.MethodPut {
			t.Errorf("%s of %s %q at the gateway", req.Method, req.Kind, req.ID)
		}
		// One that is refused asks what the gateway can do, once, and changes nothing.
		if req.Committed || w.inPlace && asked {
			delete(mayPut, req.ID)
		}
		asked = asked || !req.Committed
	}
	for id, token := range tokens {
		if !w.gw.HoldsToken(id, token) {
			t.Errorf("subscription %q has another token", id)
		}
	}
	after := recordingOf(w.gw, nil)
	for i := range after.Subscriptions {
		if writable[after.Subscriptions[i].ID] {
			after.Subscriptions[i].UpdatedAt = before.Subscriptions[i].UpdatedAt
		}
	}
	if diff := cmp.Diff(before, after); diff != "" {
		t.Errorf("the gateway has something else: -before, +after:\n%s", diff)
	}

	for _, mg := range all {
		w.delete(mg)
	}
	for _, mg := range all {
		w.gone(mg)
	}
	left := map[string]bool{}
	for _, a := range w.gw.APIs() {
		left[a.Handle] = true
	}
	for _, p := range w.gw.Plans() {
		left[p.ID] = true
	}
	for _, s := range w.gw.Subscriptions() {
		left[s.ID] = true
	}
	for _, template := range w.gw.Templates() {
		left[template.Handle] = true
	}
	if diff := cmp.Diff(observed, left); diff != "" {
		t.Errorf("deletion must leave exactly what was only observed: -want, +got:\n%s", diff)
	}
}

// mayProbe returns how many creates may get a 409. Without status, a Subscription that has an
// overlap sends such a create to find out whether its token is new.
func mayProbe(objects []unstructured.Unstructured, keepStatus bool) (n int) {
	for _, o := range objects {
		if _, overlaps, _ := unstructured.NestedString(o.Object, "spec", "rotation", "overlap"); overlaps && !keepStatus {
			n++
		}
	}
	return n
}

// askedID is the ID at the gateway of what was stored, or was to get as it was asked
// for.
func askedID(o *unstructured.Unstructured) string {
	if id := externalName(o); id != "" {
		return id
	}
	var attempt struct {
		AskedID string `json:"askedId"`
	}
	_ = json.Unmarshal([]byte(o.GetAnnotations()[recordedAttempt]), &attempt)
	return attempt.AskedID
}

// mayPut are the subscriptions that may be written once, by ID: nothing that is kept
// knows which token the gateway has. What was written since a create, or created by
// another, is known to status alone; and the Secret may be another one by now.
func (w *world) mayPut(objects []unstructured.Unstructured, keepStatus bool) map[string]bool {
	w.t.Helper()
	if !w.inPlace {
		// A legacy gateway keeps the token that a subscription was created with.
		return nil
	}
	secrets := &corev1.SecretList{}
	if err := w.kube.List(w.t.Context(), secrets, client.InNamespace(w.ns)); err != nil {
		w.t.Fatal(err)
	}
	lost := func(token map[string]any) bool {
		return token != nil && !slices.ContainsFunc(secrets.Items, func(s corev1.Secret) bool {
			return token["uid"] == string(s.GetUID()) && token["resourceVersion"] == s.GetResourceVersion()
		})
	}
	may := map[string]bool{}
	for _, o := range objects {
		if o.GetKind() != gatewayv1alpha1.SubscriptionKind || onlyObserved(&o) {
			continue
		}
		id := askedID(&o)
		last, _, _ := unstructured.NestedMap(o.Object, "status", "atProvider", "token")
		if _, has, _ := unstructured.NestedMap(o.Object, "status", "atProvider"); has && keepStatus {
			may[id] = lost(last)
			continue
		}
		var created map[string]any
		_ = json.Unmarshal([]byte(o.GetAnnotations()[recordedTokenMemory]), &created)
		at, _ := w.gw.Subscription(id)
		may[id] = created == nil || lost(created) || last != nil && !reflect.DeepEqual(created, last) || !at.UpdatedAt.Equal(at.CreatedAt)
	}
	return may
}

// unpacked are the objects of a recording, put into the API server, and what
// replaces the recording's placeholders.
func (w *world) unpacked(dir string, keepStatus bool) ([]unstructured.Unstructured, *strings.Replacer) {
	w.t.Helper()
	content, err := os.ReadFile(filepath.Join(dir, "objects.yaml"))
	if err != nil {
		w.t.Fatal(err)
	}
	// Plain texts are replaced at once, what the API server gives as it is known.
	texts := []string{recordedNamespace, w.ns, recordedURL, w.gw.URL(), recordedGateway, w.gw.GatewayID()}
	var out []unstructured.Unstructured
	objects, err := manifest.Parse(content)
	if err != nil {
		w.t.Fatal(err)
	}
	for _, parsed := range objects {
		o := *parsed
		created := render(w.t, o, texts)
		created.SetAnnotations(nil)
		if o.GetKind() == v1alpha1.ClusterProviderConfigKind {
			created.SetLabels(map[string]string{narrow.Label: w.ns})
		}
		delete(created.Object, "status")
		for _, field := range []string{"uid", "creationTimestamp", "generation"} {
			unstructured.RemoveNestedField(created.Object, "metadata", field)
		}
		err := w.kube.Create(w.t.Context(), &created)
		if kerrors.IsAlreadyExists(err) {
			// Every world has them.
			err = w.get(&created)
		}
		if err != nil {
			w.t.Fatalf("cannot store %s %s: %v", o.GetKind(), o.GetName(), err)
		}
		texts = append(texts, placeholder("uid", o), string(created.GetUID()), placeholder("version", o), created.GetResourceVersion())
		if o.GetKind() == v1alpha1.ClusterProviderConfigKind {
			w.t.Cleanup(func() { _ = w.kube.Delete(context.Background(), &created) })
		}
		out = append(out, o)
	}
	for i := range out {
		out[i] = render(w.t, out[i], texts)
		if out[i].GetKind() == "Secret" {
			continue // Its version is referred to.
		}
		now := out[i].DeepCopy()
		edit(w, now, func(now *unstructured.Unstructured) { now.SetAnnotations(out[i].GetAnnotations()) })
		if status, has := out[i].Object["status"]; has && keepStatus {
			w.setStatus(now, status)
		}
	}
	return out, strings.NewReplacer(texts...)
}

// setStatus of an object, which others may be writing too.
func (w *world) setStatus(o *unstructured.Unstructured, status any) {
	w.t.Helper()
	for {
		o.Object["status"] = status
		err := w.kube.Status().Update(w.t.Context(), o)
		if err == nil {
			return
		}
		if !kerrors.IsConflict(err) {
			w.t.Fatal(err)
		}
		if err := w.get(o); err != nil {
			w.t.Fatal(err)
		}
	}
}

// render an object with what is known of placeholders.
func render(t *testing.T, o unstructured.Unstructured, texts []string) unstructured.Unstructured {
	t.Helper()
	raw, err := json.Marshal(o.Object)
	if err != nil {
		t.Fatal(err)
	}
	out := unstructured.Unstructured{}
	if err := kjson.Unmarshal([]byte(strings.NewReplacer(texts...).Replace(string(raw))), &out.Object); err != nil {
		t.Fatal(err)
	}
	return out
}

// filled with what the recorded gateway had is the world's. It returns the recording.
func (w *world) filled(dir string, texts *strings.Replacer, r *replay) recording {
	w.t.Helper()
	content, err := os.ReadFile(filepath.Join(dir, "gateway.json"))
	if err != nil {
		w.t.Fatal(err)
	}
	var want recording
	if err := json.Unmarshal([]byte(texts.Replace(string(content))), &want); err != nil {
		w.t.Fatal(err)
	}
	type event struct {
		at  time.Time
		id  string
		add func() bool
	}
	var events []event
	// do as the gateway's own interface does it.
	do := func(method, path string, body map[string]any) func() bool {
		return func() bool {
			status, _ := w.gw.Do(method, path, body)
			return status < http.StatusBadRequest
		}
	}
	for _, a := range want.APIs {
		document := map[string]any{"apiVersion": a.Document["apiVersion"], "kind": a.Document["kind"], "metadata": a.Document["metadata"], "spec": a.Document["spec"]}
		events = append(events, event{a.CreatedAt, a.InternalID, do(http.MethodPost, "/rest-apis", document)})
		if !a.UpdatedAt.Equal(a.CreatedAt) {
			events = append(events, event{a.UpdatedAt, "", do(http.MethodPut, "/rest-apis/"+a.Handle, document)})
		}
	}
	for _, p := range want.Plans {
		body := map[string]any{"planName": p.PlanName, "billingPlan": p.BillingPlan, "stopOnQuotaReach": p.StopOnQuotaReach, "expiryTime": p.ExpiryTime, "status": p.Status}
		if p.ThrottleLimitUnit != "" {
			body["throttleLimitCount"], body["throttleLimitUnit"] = p.ThrottleLimitCount, p.ThrottleLimitUnit
		}
		events = append(events, event{p.CreatedAt, p.ID, do(http.MethodPost, "/subscription-plans", body)})
		if !p.UpdatedAt.Equal(p.CreatedAt) {
			events = append(events, event{p.UpdatedAt, "", do(http.MethodPut, "/subscription-plans/"+p.ID, map[string]any{})})
		}
	}
	for _, t := range want.Templates {
		document := map[string]any{"apiVersion": t.Document["apiVersion"], "kind": t.Document["kind"], "metadata": t.Document["metadata"], "spec": t.Document["spec"]}
		events = append(events, event{t.CreatedAt, "", do(http.MethodPost, "/llm-provider-templates", document)})
	}
	for _, s := range want.Subscriptions {
		events = append(events, event{s.CreatedAt, "", func() bool { _, ok := w.gw.AddSubscription(s, want.Tokens[s.ID]); return ok }})
		if !s.UpdatedAt.Equal(s.CreatedAt) {
			events = append(events, event{s.UpdatedAt, "", func() bool { return w.gw.EditSubscription(s.ID, func(*emulator.Subscription) {}) }})
		}
	}
	slices.SortFunc(events, func(a, b event) int { return a.at.Compare(b.at) })
	for _, e := range events {
		r.set(e.id, e.at)
		if !e.add() {
			w.t.Fatalf("the gateway cannot be given what it had at %s", e.at)
		}
	}
	r.set("", time.Time{})
	if diff := cmp.Diff(want, recordingOf(w.gw, want.Tokens), cmpopts.EquateEmpty(), cmpopts.IgnoreFields(recording{}, "At")); diff != "" {
		w.t.Fatalf("the gateway has not what it had: -recorded, +filled:\n%s", diff)
	}
	return want
}

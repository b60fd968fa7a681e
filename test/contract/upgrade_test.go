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
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	kjson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/uuid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/provider/manager"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/narrow"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/release"
)

const (
	// What in a recording stands for what is another each time.
	recordedNamespace, recordedURL, recordedGateway = "the-namespace", "http://gateway.example.org:9090", "the-gateway"
	// recordedCluster is the same each time: marks at the gateway bear its name.
	recordedCluster = "the-cluster"
	// recordedExclusive names the ProviderConfig that has ownership Exclusive.
	recordedExclusive = "exclusive"

	// Annotations whose names are as permanent as the recordings.
	recordedTokenMemory    = "gateway.apiplatform.crossplane.io/token-memory"
	recordedAttempt        = "gateway.apiplatform.crossplane.io/create-attempt"
	recordedFormerGateways = "gateway.apiplatform.crossplane.io/former-gateways"
	recordedMovedAt        = "gateway.apiplatform.crossplane.io/moved-at"
)

// A correction is an object that today's build updates once when it takes it over from a release.
type correction struct {
	kind   emulator.Kind
	handle string
}

// corrections lists them by release. The changelog must name each.
func corrections() map[string][]correction {
	return map[string][]correction{
		"v0.2.0": {{emulator.RestAPIs, "undeployed-api"}, {emulator.LLMProviders, "undeployed-provider"}},
	}
}

// Today's build takes over what every release stored: all objects become ready, no spec
// changes, and nothing but the corrections is written at the gateway. A replacement in
// progress finishes, a placeholder stays until its time, and a suspended key resumes with its
// value. Deleting the objects then leaves nothing that they owned, except imports without a token.
//
// One write is allowed, which changes nothing at the gateway: a Subscription is sent once if
// nothing that was kept says which token the gateway has (see mayPut). In a recording that
// happens only without status, and the release does the same after such a restore.
//
// A release's recording has only the resources whose stored form no earlier recording has: see pruned.
// A folder whose name ends in -by-hand holds states that a recording cannot catch, such as a
// pending create, the subscription of an interrupted token check, a key beside its trial key, or
// a deleted key that has no placeholder yet. A folder whose name ends in -unanswered holds pending
// withdrawals, which do need writes: see upgradeUnanswered. One whose name ends in -terminating holds
// deletions that have begun: see upgradeTerminating.
//
// contract: A9, S11, S12, S17, S26, S27, A11
func TestUpgrade(t *testing.T) {
	t.Parallel()
	// Only a nightly run restores the other recordings without status too.
	alwaysWithoutStatus := []string{"v0.4.0/legacy", "v0.1.0/inplace-by-hand", "v0.5.0/legacy-by-hand", "v0.6.0/legacy-by-hand"}
	generations := recordedGenerations()
	if dir := release.Freezing(t); dir != "" {
		for name, g := range generations {
			t.Run("Record/"+name, func(t *testing.T) { recordRelease(t, g, filepath.Join(dir, name)) })
			t.Run("Record/"+name+unansweredSuffix, func(t *testing.T) { recordUnanswered(t, g, filepath.Join(dir, name+unansweredSuffix)) })
			t.Run("Record/"+name+terminatingSuffix, func(t *testing.T) { recordTerminating(t, g, filepath.Join(dir, name+terminatingSuffix)) })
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
		t.Run(version+"/"+name, func(t *testing.T) {
			t.Parallel()
			if strings.HasSuffix(name, unansweredSuffix) {
				upgradeUnanswered(t, g, dir)
				return
			}
			if strings.HasSuffix(name, terminatingSuffix) {
				upgradeTerminating(t, g, dir)
				return
			}
			for variant, keep := range map[string]bool{"WithStatus": true, "WithoutStatus": false} {
				if !keep && !nightly.On() && !slices.Contains(alwaysWithoutStatus, version+"/"+name) {
					continue
				}
				t.Run(variant, func(t *testing.T) { upgrade(t, g, dir, keep) })
			}
		})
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

// well waits until managed resources are ready, and nothing is said against it. A suspended ApiKey
// has to report its suspension in place of Applied.
func (w *world) well(objects ...resource.Managed) {
	w.t.Helper()
	for _, o := range objects {
		framework.Eventually(w.t, patience, fmt.Sprintf("%T %s is well", o, o.GetName()), func() error {
			if err := w.get(o); err != nil {
				return err
			}
			wanted := []xpv2.ConditionType{xpv2.TypeReady, xpv2.TypeSynced, gatewayv1alpha1.TypeApplied}
			if k, ok := o.(*gatewayv1alpha1.ApiKey); ok && k.Spec.Suspended {
				if k.GetCondition(gatewayv1alpha1.TypeApplied).Reason != gatewayv1alpha1.ReasonSuspended || k.Status.AtProvider.CreationStamp != nil {
					return fmt.Errorf("conditions: %s", conditionsOf(o))
				}
				wanted = []xpv2.ConditionType{xpv2.TypeReady, xpv2.TypeSynced}
			}
			for _, t := range wanted {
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

func inCluster(o *manager.Options) { o.ClusterID = recordedCluster }

// placeholder in a recording for what an API server gives an object.
func placeholder(what string, o unstructured.Unstructured) string {
	return what + "(" + strings.ToLower(o.GetKind()) + "/" + o.GetName() + ")"
}

// upgrade to this build from what an earlier one stored.
func upgrade(t *testing.T, g emulator.Generation, dir string, keepStatus bool) {
	r, raw := &replay{}, readRecording(t, dir, strings.NewReplacer())
	if raw.Namespace == "" {
		t.Parallel() // Otherwise the variants take turns in the recording's namespace.
	}
	// Nobody else's objects are about the same gateway.
	w := newWorldIn(t, shared.plane, shared.kube, raw.Namespace,
		emulator.Options{Generation: g, Version: raw.Version, GatewayID: "gateway-" + string(uuid.NewUUID()), Now: r.now, NewID: r.newID})
	defer w.empty()
	w.stop()
	objects, texts := w.unpacked(dir, keepStatus)
	recorded, clock := readRecording(t, dir, texts), &steppedClock{}
	w.fill(recorded, r)
	if !recorded.At.IsZero() {
		// The provider continues from then, so that nothing is due however old the release is.
		clock.step(time.Until(recorded.At))
	}
	w.configure = func(o *manager.Options) { o.ClusterID, o.Clock = recordedCluster, clock }
	mayPut, corrected := w.mayPut(objects, keepStatus), corrections()[filepath.Base(filepath.Dir(dir))]
	corrected = slices.Concat(corrected, recorded.servedGraphQLAPIs(), recorded.unversionedValidations())
	before := recordingOf(w.gw, nil).without(corrected, mayPut)
	leftovers := selected(before.Subscriptions, isOfTokenCheck)
	before.Subscriptions = slices.DeleteFunc(before.Subscriptions, isOfTokenCheck)
	mayDelete := slices.Clone(recorded.ReplacedKeys)
	for _, s := range leftovers {
		delete(recorded.Tokens, s.ID)
		mayDelete = append(mayDelete, s.ID)
	}
	for _, name := range recorded.ReplacedKeys {
		delete(recorded.KeyValues, name)
		before.Keys = slices.DeleteFunc(before.Keys, func(k recordedKey) bool { return k.Name == name })
	}
	w.start(w.ns)
	if !keepStatus || len(leftovers) > 0 {
		w.hastenTokenCheck(clock)
	}

	if keepStatus && len(recorded.DeletedEarly) > 0 {
		w.placeholdersAre(recorded.DeletedEarly...)
		before.Keys = append(before.Keys, selected(recordingOf(w.gw, nil).Keys, recordedKey.isPlaceholder)...)
	}
	all, replacing, observed := w.takenOver(objects)
	framework.Eventually(w.t, patience, "the replaced keys are deleted", func() error {
		if slices.ContainsFunc(w.gw.APIKeys(), func(k emulator.APIKey) bool { return slices.Contains(recorded.ReplacedKeys, k.Name) }) {
			return errNotYet
		}
		return nil
	})
	if keepStatus {
		w.endedAccessStaysEnded(objects, recorded.DeletedEarly, clock.Now())
	}
	w.publicOperationsAreKept(objects)
	w.onlyWrote(corrected, mayDelete, maps.Clone(mayPut), mayProbe(objects, keepStatus), len(recorded.DeletedEarly))
	for id, token := range recorded.Tokens {
		if !w.gw.HoldsToken(id, token) {
			t.Errorf("subscription %q has another token", id)
		}
	}
	if diff := cmp.Diff(recorded.KeyValues, w.keyValues(), cmpopts.EquateEmpty()); diff != "" {
		t.Errorf("the Secrets have other values of keys: -before, +after:\n%s", diff)
	}
	if diff := cmp.Diff(before, recordingOf(w.gw, nil).without(corrected, mayPut)); diff != "" {
		t.Errorf("the gateway has something else: -before, +after:\n%s", diff)
	}
	w.replaceResumesNothing(objects)
	for _, s := range replacing {
		w.finishReplacement(s)
	}
	w.endPlaceholders(clock, all)
	for _, mg := range all {
		if k, ok := mg.(*gatewayv1alpha1.ApiKey); ok && k.Spec.Suspended {
			w.resumeKey(k, objects)
		}
	}

	// An API that is deleted before its imported customers is soft-deleted.
	for _, credentials := range []bool{true, false} {
		for _, mg := range all {
			if _, is := mg.(gatewayv1alpha1.Credential); is == credentials {
				framework.Delete(w.t, w.kube, mg)
			}
		}
	}
	for _, mg := range all {
		framework.Gone(w.t, w.kube, patience, mg)
	}
	maps.Copy(observed, w.suspendedImports(objects))
	if diff := cmp.Diff(observed, recordingOf(w.gw, nil).ids()); diff != "" {
		t.Errorf("deletion must leave only what was observed, and imports without a token: -want, +got:\n%s", diff)
	}
}

// suspendedImports checks that each deleted import whose token the provider never had is left, and not ACTIVE.
// It returns their IDs, and the handles of their APIs.
func (w *world) suspendedImports(stored []unstructured.Unstructured) map[string]bool {
	w.t.Helper()
	left := map[string]bool{}
	for _, o := range stored {
		at, _, _ := unstructured.NestedMap(o.Object, "status", "atProvider")
		_, given, _ := unstructured.NestedMap(o.Object, "spec", "forProvider", "subscriptionTokenSecretRef")
		if o.GetKind() != gatewayv1alpha1.SubscriptionKind || onlyObserved(&o) || at["origin"] != "Imported" || at["token"] != nil || given {
			continue
		}
		s, ok := w.gw.Subscription(externalName(&o))
		if !ok || s.Status == "ACTIVE" {
			w.t.Errorf("Subscription %s: want its subscription left and suspended, and the gateway has %+v", o.GetName(), s)
		}
		left[s.ID], left[s.APIHandle] = true, true
	}
	return left
}

// isOfTokenCheck reports whether the provider created a subscription only to ask about a token.
func isOfTokenCheck(s emulator.Subscription) bool {
	return strings.HasPrefix(s.ApplicationID, "token-check-")
}

// hastenTokenCheck skips the time for which a new provider puts off the check of a token, if the
// recording has a Subscription under ownership Exclusive. That time begins at the first reconcile.
func (w *world) hastenTokenCheck(clock *steppedClock) {
	w.t.Helper()
	s := &gatewayv1alpha1.Subscription{ObjectMeta: w.named(recordedExclusive)}
	if kerrors.IsNotFound(w.get(s)) {
		return
	}
	framework.Eventually(w.t, patience, s.Name+" has been reconciled", func() error {
		err := w.get(s)
		if err == nil && len(s.Status.Conditions) == 0 {
			return errNotYet
		}
		return err
	})
	clock.step(32 * time.Second) // The config's timeout, and the 30 seconds that a write may be late.
	w.prodded(s)
}

// takenOver waits until the stored managed resources are well, also after some polls, and checks that
// they kept their specs and IDs. It returns them, those among them that are being replaced, and the
// IDs of the objects that are only observed.
func (w *world) takenOver(objects []unstructured.Unstructured) (all []resource.Managed, replacing []*gatewayv1alpha1.Subscription, observed map[string]bool) {
	w.t.Helper()
	objects = slices.DeleteFunc(slices.Clone(objects), func(o unstructured.Unstructured) bool { return o.GroupVersionKind().Group != gatewayv1alpha1.Group })
	if len(objects) == 0 {
		w.t.Fatal("no managed resource was stored")
	}
	observed = map[string]bool{}
	var settled []resource.Managed
	var reads []emulator.Match
	for _, o := range objects {
		mg := w.asManaged(o)
		all = append(all, mg)
		if s, ok := mg.(*gatewayv1alpha1.Subscription); ok && beingReplaced(s) {
			replacing = append(replacing, s)
		} else {
			settled = append(settled, mg)
		}
		// A plan that is observed by its name has an ID in status alone.
		id, _, _ := unstructured.NestedString(o.Object, "status", "atProvider", "id")
		if id == "" {
			id = w.idToKeep(&o)
		}
		if onlyObserved(&o) {
			observed[id] = true
		}
		reads = append(reads, w.readsOf(o.GetKind(), id))
	}

	w.well(settled...)
	for _, s := range replacing {
		w.says(s, gatewayv1alpha1.TypeApplied, corev1.ConditionFalse, "is being applied")
	}
	before := make([]int, len(reads))
	for i, m := range reads {
		before[i] = w.gw.Count(m)
	}
	for i, m := range reads {
		framework.Eventually(w.t, patience, objects[i].GetName()+" is read three more times", func() error {
			if w.gw.Count(m) < before[i]+3 {
				return errNotYet
			}
			return nil
		})
	}
	w.well(settled...)

	for _, o := range objects {
		now := o.DeepCopy()
		if err := w.get(now); err != nil {
			w.t.Fatal(err)
		}
		if id := w.idToKeep(&o); externalName(now) != id {
			w.t.Errorf("%s %s: external-name %q, was %q", o.GetKind(), o.GetName(), externalName(now), id)
		}
		if was, is := o.GetAnnotations()[recordedFormerGateways], now.GetAnnotations()[gatewayv1alpha1.AnnotationFormerGateways]; is != was {
			w.t.Errorf("%s %s: the former gateways are %q, and were %q", o.GetKind(), o.GetName(), is, was)
		}
		if was, is := o.GetAnnotations()[recordedMovedAt], now.GetAnnotations()[gatewayv1alpha1.AnnotationMovedAt]; was != "" && is != was {
			w.t.Errorf("%s %s: the time of the move is %q, and was %q", o.GetKind(), o.GetName(), is, was)
		}
		if diff := cmp.Diff(o.Object["spec"], now.Object["spec"]); diff != "" {
			w.t.Errorf("%s %s: the spec changes: -stored, +now:\n%s", o.GetKind(), o.GetName(), diff)
		}
	}
	return all, replacing, observed
}

func (w *world) asManaged(o unstructured.Unstructured) gatewayv1alpha1.Managed {
	w.t.Helper()
	typed, err := w.kube.Scheme().New(o.GroupVersionKind())
	if err == nil {
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, typed)
	}
	mg, ok := typed.(gatewayv1alpha1.Managed)
	if err != nil || !ok {
		w.t.Fatalf("%s %s is no managed resource: %v", o.GetKind(), o.GetName(), err)
	}
	return mg
}

// endedAccessStaysEnded checks that an upgrade raises no alarm for a token or key that the release had ended.
// The stored status counts too, because the function and the plugin can read it before the provider updates it.
func (w *world) endedAccessStaysEnded(stored []unstructured.Unstructured, deletedEarly []string, now time.Time) {
	w.t.Helper()
	for _, o := range stored {
		// Without status, a withdrawal is rightly pending until the gateway has answered.
		if !isManaged(&o) || o.Object["status"] == nil {
			continue
		}
		mg := w.asManaged(o)
		before := withdrawal.Judge(mg, now)
		if before.End.Reason == "" {
			continue
		}
		// A key that was deleted early has not ended until it has a placeholder.
		if want := slices.Contains(deletedEarly, externalName(mg)); (before.Pending != "") != want {
			w.t.Errorf("%s %s as stored: want a pending withdrawal: %t, got %+v", o.GetKind(), o.GetName(), want, before)
		}
		if err := w.get(mg); err != nil {
			w.t.Fatal(err)
		}
		after := withdrawal.Judge(mg, now)
		if after.Pending != "" || after.End.Reason != before.End.Reason {
			w.t.Errorf("%s %s after the takeover: want %s and nothing pending, got %+v", o.GetKind(), o.GetName(), before.End.Reason, after)
		}
	}
}

// replaceResumesNothing runs kubectl replace on each Subscription whose token is refused. Its manifest lacks what the
// provider has written: the annotations, and the status that releases up to v0.14.0 copied into the spec of an import.
func (w *world) replaceResumesNothing(stored []unstructured.Unstructured) {
	w.t.Helper()
	ended := map[*gatewayv1alpha1.Subscription]emulator.Subscription{}
	for _, o := range stored {
		if o.GetKind() != gatewayv1alpha1.SubscriptionKind || onlyObserved(&o) {
			continue
		}
		s, _ := w.asManaged(o).(*gatewayv1alpha1.Subscription)
		before, exists := w.gw.Subscription(externalName(s))
		if !exists || before.Status == string(gatewayv1alpha1.SubscriptionActive) {
			continue
		}
		manifest := &gatewayv1alpha1.Subscription{ObjectMeta: w.named(s.Name), Spec: s.Spec}
		if s.Status.AtProvider.Origin == gatewayv1alpha1.OriginImported {
			meta.SetExternalName(manifest, before.ID)
			manifest.Spec.ForProvider.Status = nil
		}
		w.replace(manifest)
		ended[manifest] = before
	}
	for s, before := range ended {
		// The replace has left status as it was, so Ready does not show that the provider has seen it.
		framework.Eventually(w.t, patience, s.Name+" has its baseline again", func() error {
			if err := w.get(s); err != nil || s.Annotations[gatewayv1alpha1.AnnotationBaseline] != "" {
				return err
			}
			return errNotYet
		})
		w.polled(before.ID, 2)
		w.ready(s)
		if now, _ := w.gw.Subscription(before.ID); now.Status == string(gatewayv1alpha1.SubscriptionActive) || externalName(s) != before.ID {
			w.t.Errorf("Subscription %s after kubectl replace: subscription %q is %s; want %q to stay %s", s.Name, externalName(s), now.Status, before.ID, before.Status)
		}
	}
}

// publicOperationsAreKept checks that a RestApi lists the same public operations, and that they do not
// count as a way around a revocation.
func (w *world) publicOperationsAreKept(stored []unstructured.Unstructured) {
	w.t.Helper()
	for _, o := range stored {
		public, _, _ := unstructured.NestedStringSlice(o.Object, "status", "atProvider", "publicOperations")
		if len(public) == 0 {
			continue
		}
		api := &gatewayv1alpha1.RestApi{ObjectMeta: w.named(o.GetName())}
		if err := w.get(api); err != nil {
			w.t.Fatal(err)
		}
		if got := api.Status.AtProvider.PublicOperations; !slices.Equal(got, public) {
			w.t.Errorf("RestApi %s: the public operations are %q, and were %q", api.Name, got, public)
		}
		for _, other := range stored {
			spec, _, _ := unstructured.NestedMap(other.Object, "spec", "forProvider")
			if spec["apiId"] != externalName(api) || spec["status"] != string(gatewayv1alpha1.SubscriptionRevoked) {
				continue
			}
			s := &gatewayv1alpha1.Subscription{ObjectMeta: w.named(other.GetName())}
			if w.says(s, gatewayv1alpha1.TypeApplied, corev1.ConditionTrue, public...); withdrawal.IsIgnored(s) {
				w.t.Errorf("Subscription %s reports that its API ignores the revocation", s.Name)
			}
		}
	}
}

// readsOf matches the requests that read the object of a managed resource.
func (w *world) readsOf(kind, id string) emulator.Match {
	if of, ok := map[string]emulator.Kind{
		gatewayv1alpha1.LlmProviderTemplateKind: emulator.LLMProviderTemplates,
		gatewayv1alpha1.ManagedSecretKind:       emulator.Secrets,
		gatewayv1alpha1.McpKind:                 emulator.MCPProxies,
		gatewayv1alpha1.LlmProviderKind:         emulator.LLMProviders,
		gatewayv1alpha1.LlmProxyKind:            emulator.LLMProxies,
		gatewayv1alpha1.AgentKind:               emulator.Agents,
		gatewayv1alpha1.GraphQLApiKind:          emulator.GraphQLAPIs,
		gatewayv1alpha1.ApiKeyKind:              emulator.APIKeys,
		gatewayv1alpha1.CertificateKind:         emulator.Certificates,
	}[kind]; ok {
		return emulator.Match{Method: http.MethodGet, Kind: of, Where: func(r emulator.Request) bool { return r.ID == id || r.IsList() }}
	}
	return looks(w.gw, id)
}

// onlyWrote checks that the gateway got each correction once, and no other write but the deletion of the
// leftovers, the missing placeholders, and those that mayPut and mayProbe allow.
func (w *world) onlyWrote(corrected []correction, leftovers []string, mayPut map[string]int, probes, placeholders int) {
	w.t.Helper()
	asked, missing := false, slices.Clone(corrected)
	for _, req := range w.gw.Requests(emulator.Match{Writes: true}) {
		if i := slices.Index(missing, correction{req.Kind, req.ID}); i >= 0 && req.Method == http.MethodPut && req.Committed {
			missing = slices.Delete(missing, i, i+1)
			continue
		}
		if req.Method == http.MethodDelete && slices.Contains(leftovers, req.ID) {
			continue
		}
		if placeholders > 0 && req.Method == http.MethodPost && req.Kind == emulator.APIKeys {
			placeholders--
			continue
		}
		if probes > 0 && req.Method == http.MethodPost && req.Kind == emulator.Subscriptions && req.Status == http.StatusConflict {
			probes--
			continue
		}
		if mayPut[req.ID] <= 0 || req.Method != http.MethodPut {
			w.t.Errorf("%s of %s %q at the gateway", req.Method, req.Kind, req.ID)
			continue
		}
		// One that is refused asks what the gateway can do, once, and changes nothing.
		if req.Committed || w.inPlace && asked {
			mayPut[req.ID]--
		}
		asked = asked || !req.Committed
	}
	if len(missing) > 0 {
		w.t.Errorf("these objects were not corrected: %v", missing)
	}
}

func beingReplaced(s *gatewayv1alpha1.Subscription) bool {
	return s.GetCondition(gatewayv1alpha1.TypeApplied).Reason == gatewayv1alpha1.ReasonReplacing
}

// finishReplacement shortens the wait of a recorded replacement, which must then publish the token
// that the release has sent, and end the old token.
func (w *world) finishReplacement(s *gatewayv1alpha1.Subscription) {
	w.t.Helper()
	old, next := w.connection(s)["token"], w.token(s.Spec.ForProvider.SubscriptionTokenSecretRef.Name)
	if old == next {
		w.t.Errorf("Subscription %s has published its token before the router can know it", s.Name)
	}
	w.gw.ResetJournal()
	framework.Edit(w.t, w.kube, w.clusterConfig(w.ns, nil), func(c *v1alpha1.ClusterProviderConfig) { c.Spec.Gateway.EventPollInterval.Duration = shortestEventPoll })
	w.prodded(s)
	w.overlapEnded(s, old)
	if creates := w.gw.Count(emulator.Match{Method: http.MethodPost}); creates > 0 || w.connection(s)["token"] != next {
		w.t.Errorf("Subscription %s: %d creates; want none, and the new token published", s.Name, creates)
	}
}

func (w *world) placeholdersAre(names ...string) {
	w.t.Helper()
	framework.Eventually(w.t, patience, fmt.Sprintf("the placeholders are %q", names), func() error {
		if got := recordingOf(w.gw, nil).placeholders(); !slices.Equal(got, names) {
			return fmt.Errorf("they are %q", got)
		}
		return nil
	})
}

// endPlaceholders skips the time for which placeholders are kept. The provider must then delete them.
func (w *world) endPlaceholders(clock *steppedClock, all []resource.Managed) {
	w.t.Helper()
	if len(recordingOf(w.gw, nil).placeholders()) == 0 {
		return
	}
	// Otherwise the deletion of the resumed key would wait for another slow placeholder.
	framework.Edit(w.t, w.kube, w.clusterConfig(w.ns, nil), func(c *v1alpha1.ClusterProviderConfig) { c.Spec.Gateway.EventPollInterval.Duration = shortestEventPoll })
	clock.step(15 * time.Minute)
	w.prodded(all...)
	w.placeholdersAre()
}

// resumeKey ends a recorded suspension. The gateway must then get the value that the release published.
func (w *world) resumeKey(k *gatewayv1alpha1.ApiKey, stored []unstructured.Unstructured) {
	w.t.Helper()
	framework.Edit(w.t, w.kube, k, func(k *gatewayv1alpha1.ApiKey) { k.Spec.Suspended = false })
	w.ready(k)
	name := k.GetWriteConnectionSecretToReference().Name
	value := base64.StdEncoding.EncodeToString([]byte(w.workingValue(name, "")))
	if !slices.ContainsFunc(stored, func(o unstructured.Unstructured) bool {
		published, _, _ := unstructured.NestedString(o.Object, "data", "apiKey")
		return o.GetName() == name && published == value
	}) {
		w.t.Errorf("ApiKey %s has resumed with another value", k.Name)
	}
}

// has reports whether an object is the world's own, and not one that every namespace gets.
func (w *world) has(o client.Object) bool {
	return (o.GetNamespace() == w.ns || o.GetName() == w.ns) && o.GetName() != "kube-root-ca.crt"
}

// empty stops the provider and removes the world's objects, so that its namespace can be used again.
func (w *world) empty() {
	w.t.Helper()
	w.stop()
	for _, gvk := range storedKinds {
		l := &unstructured.UnstructuredList{}
		l.SetGroupVersionKind(gvk)
		if err := w.kube.List(w.t.Context(), l, client.InNamespace(w.ns)); err != nil {
			w.t.Fatal(err)
		}
		for _, o := range l.Items {
			if !w.has(&o) {
				continue
			}
			err := w.kube.Patch(w.t.Context(), &o, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`)))
			if err == nil {
				err = w.kube.Delete(w.t.Context(), &o)
			}
			if client.IgnoreNotFound(err) != nil {
				w.t.Fatal(err)
			}
		}
	}
}

// mayProbe returns how many creates may get a 409. Without status, a Subscription that has an
// overlap or a generated token, or was taken over under ownership Exclusive, sends such a create to
// find out whether the gateway has its token.
func mayProbe(objects []unstructured.Unstructured, keepStatus bool) (n int) {
	for _, o := range objects {
		_, overlaps, _ := unstructured.NestedString(o.Object, "spec", "rotation", "overlap")
		config, _, _ := unstructured.NestedString(o.Object, "spec", "providerConfigRef", "name")
		_, own, _ := unstructured.NestedMap(o.Object, "spec", "forProvider", "subscriptionTokenSecretRef")
		hasStatus := keepStatus && o.Object["status"] != nil
		if o.GetKind() == gatewayv1alpha1.SubscriptionKind && !hasStatus && (overlaps || !own || config == recordedExclusive) {
			n++
		}
		if strings.Contains(o.GetAnnotations()[recordedAttempt], `"byClock":true`) {
			n++ // The token tells the result of a lost create from a stranger's subscription.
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

// idToKeep is the ID that a stored resource must have after the upgrade. A legacy gateway ignores the ID
// that a create asks for, so the result of a pending create is the subscription that has its token.
func (w *world) idToKeep(o *unstructured.Unstructured) string {
	w.t.Helper()
	secret, _, _ := unstructured.NestedString(o.Object, "spec", "forProvider", "subscriptionTokenSecretRef", "name")
	if !w.inPlace && secret != "" && externalName(o) == "" {
		return w.subscriptionWith(w.token(secret))
	}
	return askedID(o)
}

// mayPut counts the updates that each subscription may get, by ID: one if nothing that is kept
// knows which token the gateway has. What was written since a create, or created by
// another, is known to status alone; and the Secret may be another one by now.
func (w *world) mayPut(objects []unstructured.Unstructured, keepStatus bool) map[string]int {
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
	may := map[string]int{}
	for _, o := range objects {
		if o.GetKind() != gatewayv1alpha1.SubscriptionKind || onlyObserved(&o) {
			continue
		}
		id := askedID(&o)
		last, _, _ := unstructured.NestedMap(o.Object, "status", "atProvider", "token")
		if _, has, _ := unstructured.NestedMap(o.Object, "status", "atProvider"); has && keepStatus {
			if lost(last) {
				may[id]++
			}
			continue
		}
		var created map[string]any
		_ = json.Unmarshal([]byte(o.GetAnnotations()[recordedTokenMemory]), &created)
		at, _ := w.gw.Subscription(id)
		if created == nil || lost(created) || last != nil && !reflect.DeepEqual(created, last) || !at.UpdatedAt.Equal(at.CreatedAt) {
			may[id]++
		}
		if o.GetAnnotations()[gatewayv1alpha1.AnnotationLeaked] != "" {
			// Only status knew that the leak had ended, and the new proof takes an update of its own (S50).
			may[id]++
		}
		if phase, _, _ := unstructured.NestedString(o.Object, "status", "replacement", "phase"); phase == string(gatewayv1alpha1.ReplacementBridging) {
			// The owned subscription refuses the token, because the overlap's temporary subscription has it (S40).
			second, _, _ := unstructured.NestedString(o.Object, "status", "replacement", "secondId")
			may[second]++
		}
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
	objects, err := yamlfile.Parse(content)
	if err != nil {
		w.t.Fatal(err)
	}
	for _, parsed := range objects {
		o := *parsed
		created := render(w.t, o, texts)
		if o.GetKind() != "Secret" {
			created.SetAnnotations(nil)
		}
		if o.GetKind() == v1alpha1.ClusterProviderConfigKind {
			created.SetLabels(map[string]string{narrow.Label: w.ns})
		}
		delete(created.Object, "status")
		for _, field := range []string{"uid", "creationTimestamp", "generation", "deletionTimestamp", "deletionGracePeriodSeconds"} {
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
		out = append(out, o)
	}
	for i := range out {
		out[i] = render(w.t, out[i], texts)
		if out[i].GetKind() == "Secret" {
			continue // Its version is referred to.
		}
		now := out[i].DeepCopy()
		framework.Edit(w.t, w.kube, now, func(now *unstructured.Unstructured) {
			now.SetAnnotations(out[i].GetAnnotations())
			if now.GetKind() == v1alpha1.ProviderConfigKind {
				now.Object["spec"] = out[i].Object["spec"] // The world made its own.
			}
		})
		if status, has := out[i].Object["status"]; has && keepStatus {
			w.setStatus(now, status)
		}
		if out[i].GetDeletionTimestamp() != nil {
			framework.Delete(w.t, w.kube, now) // Its finalizer keeps it.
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

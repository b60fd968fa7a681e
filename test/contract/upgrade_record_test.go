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
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	kyaml "sigs.k8s.io/yaml"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/release"
)

// storedKinds are the kinds that are recorded, in the order in which they are
// stored: what others refer to by UID comes first.
var storedKinds = []schema.GroupVersionKind{
	v1alpha1.ProviderConfigGroupVersionKind,
	v1alpha1.ClusterProviderConfigGroupVersionKind,
	gatewayv1alpha1.SubscriptionPlanGroupVersionKind,
	gatewayv1alpha1.RestApiGroupVersionKind,
	gatewayv1alpha1.SubscriptionGroupVersionKind,
	gatewayv1alpha1.LlmProviderTemplateGroupVersionKind,
	gatewayv1alpha1.ManagedSecretGroupVersionKind,
	gatewayv1alpha1.McpGroupVersionKind,
	gatewayv1alpha1.LlmProviderGroupVersionKind,
	gatewayv1alpha1.LlmProxyGroupVersionKind,
	gatewayv1alpha1.AgentGroupVersionKind,
	gatewayv1alpha1.GraphQLApiGroupVersionKind,
	gatewayv1alpha1.ApiKeyGroupVersionKind,
	gatewayv1alpha1.CertificateGroupVersionKind,
	corev1.SchemeGroupVersion.WithKind("ConfigMap"),
	corev1.SchemeGroupVersion.WithKind("Secret"),
	v1alpha1.ProviderConfigUsageGroupVersionKind,
}

func newWorldToRecord(t *testing.T, g emulator.Generation, dir string) (*world, emulator.Version) {
	t.Helper()
	namespace := strings.ReplaceAll("release-"+filepath.Base(filepath.Dir(dir))+"-"+filepath.Base(dir), ".", "-")
	version := emulator.Version2026100
	if g == emulator.Legacy {
		version = emulator.Version20260924 // The only legacy gateway that has agents.
	}
	w := newWorldIn(t, shared.plane, shared.kube, namespace, emulator.Options{Generation: g, Version: version, GatewayID: recordedGateway})
	w.reconfigure(inCluster)
	w.setEventPoll(shortestEventPoll)
	return w, version
}

// recordRelease brings objects into the states that users have, and writes what this build
// stored and what the gateway has into dir, without what earlier releases have recorded.
func recordRelease(t *testing.T, g emulator.Generation, dir string) {
	w, version := newWorldToRecord(t, g, dir)
	defer w.empty()
	w.allowCertificates()
	slow := w.clusterConfig(w.ns, nil)
	// A replacement through this config waits long enough to be recorded.
	slow.Spec.Gateway = &v1alpha1.GatewaySettings{EventPollInterval: &metav1.Duration{Duration: time.Minute}}
	framework.Create(w.t, w.kube, slow)
	all := w.plansToRecord()
	all = append(all, w.apisToRecord()...)
	template := w.template("template")
	w.createReady(template)
	all = append(all, template)
	all = append(all, w.artifactsToRecord()...)
	all = append(all, w.keysToRecord()...)
	all = append(all, w.keyRotationsToRecord()...)
	all = append(all, w.agentToRecord()...)
	if w.inPlace {
		all = append(all, w.graphQLAPIsToRecord()...)
		all = append(all, w.mutualTLSToRecord()...)
		all = append(all, w.clientCABundleToRecord()...)
	}
	all = append(all, w.certificatesToRecord()...)
	plan, subscription := w.takeoversToRecord()
	all = append(all, plan)
	leakedToken, leakedKey := w.leaksToRecord()
	former := w.gateway(emulator.Options{Generation: g, Version: version, GatewayID: "former-gateway"}, emulator.Listen{})
	movedToken, movedKey := w.movesToRecord(former)
	publicAPI, revoked := w.publicOperationToRecord()
	all = append(all, publicAPI, leakedKey, movedKey, w.placeholderToRecord())
	lostToken, others := w.lossesToRecord()
	all = append(all, others...)
	renamedTokens, others := w.renamesToRecord()
	all = append(all, others...)
	subscriptions := append(w.subscriptionsToRecord(), subscription, leakedToken, movedToken, revoked, lostToken)
	subscriptions = slices.Concat(subscriptions, renamedTokens, w.endedToRecord())
	for _, s := range subscriptions {
		w.polled(externalName(s), 3)
		all = append(all, s)
	}
	subscriptions = append(subscriptions, w.replacementToRecord())
	w.well(all...)
	w.stop()

	tokens := map[string]string{}
	for _, o := range subscriptions {
		if token := "token-of-" + o.Name; w.gw.HoldsToken(externalName(o), token) {
			tokens[externalName(o)] = token // No Secret has the token of an exported Subscription.
		}
		s := w.secret("", nil)
		if ref := o.Spec.ForProvider.SubscriptionTokenSecretRef; ref != nil {
			s.Name = ref.Name
		} else {
			s.Name = o.GetWriteConnectionSecretToReference().Name
		}
		if err := w.get(s); client.IgnoreNotFound(err) != nil {
			t.Fatal(err)
		}
		for _, key := range []string{"token", "previousToken"} {
			if token, ok := s.Data[key]; ok {
				tokens[w.subscriptionWith(string(token))] = string(token)
			}
		}
	}
	tokens[w.subscriptionWith(replacedToken)] = replacedToken
	for _, s := range w.gw.Subscriptions() {
		if tokens[s.ID] == "" {
			t.Fatalf("no Secret has the token of the subscription of %s", s.ApplicationID)
		}
	}
	r := recordingOf(w.gw, tokens)
	r.Version, r.At, r.Namespace, r.KeyValues = version, time.Now(), w.ns, w.keyValues()
	w.write(dir, r, former.URL())
}

func (w *world) useClusterConfig(o resource.ModernManaged) {
	o.SetProviderConfigReference(&xpv2.ProviderConfigReference{Kind: v1alpha1.ClusterProviderConfigKind, Name: w.ns})
}

func withoutLateInitialize() xpv2.ManagementPolicies {
	return xpv2.ManagementPolicies{xpv2.ManagementActionObserve, xpv2.ManagementActionCreate, xpv2.ManagementActionUpdate, xpv2.ManagementActionDelete}
}

func (w *world) plansToRecord() []resource.Managed {
	w.t.Helper()
	// existing makes a plan by hand, with a limit and an expiry that no spec mentions.
	existing := func(name, status string) string {
		code, plan := w.gw.Do(http.MethodPost, "/subscription-plans", map[string]any{
			"planName": name, "status": status, "billingPlan": "BY-HAND", "stopOnQuotaReach": false,
			"throttleLimitCount": 50, "throttleLimitUnit": "Min", "expiryTime": "2099-06-30T12:00:00+05:30",
		})
		id, _ := plan["id"].(string)
		if id == "" {
			w.t.Fatalf("cannot add plan %s: %d %v", name, code, plan)
		}
		return id
	}
	gold := w.plan("gold", "Gold")
	gold.Spec.ForProvider.ThrottleLimitCount, gold.Spec.ForProvider.ThrottleLimitUnit = ptr(int64(1)<<53), ptr(gatewayv1alpha1.ThrottleLimitUnitMonth)
	gold.Labels = map[string]string{"tier": "gold"}
	silver := w.plan("silver", "Silver")
	w.useClusterConfig(silver)
	imported := w.plan("bronze", "Bronze")
	meta.SetExternalName(imported, existing("Bronze", "ACTIVE"))
	notFilled := w.plan("not-late-initialized", "Retired")
	meta.SetExternalName(notFilled, existing("Retired", "INACTIVE"))
	notFilled.SetManagementPolicies(withoutLateInitialize())
	existing("Adopted", "ACTIVE")
	adopted := w.plan("adopted", "Adopted")
	adopted.Spec.AdoptionPolicy = gatewayv1alpha1.SubscriptionPlanAdoptionIfUnique
	existing("Observed", "ACTIVE")
	observed := w.plan("observed", "Observed")
	observed.Spec.ForProvider.StopOnQuotaReach = ptr(false)
	observed.SetManagementPolicies(xpv2.ManagementPolicies{xpv2.ManagementActionObserve})
	framework.Create(w.t, w.kube, gold, silver, imported, notFilled, adopted, observed)
	all := []resource.Managed{gold, silver, imported, notFilled, adopted, observed}

	// Unstructured, because the Go type would rewrite the time in UTC.
	for name, expiry := range map[string]string{"offset": "2099-12-31T23:59:59+05:30", "expired": "2020-01-01T00:00:00Z"} {
		plan := w.plan(name, name)
		content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(plan)
		if err == nil {
			err = unstructured.SetNestedField(content, expiry, "spec", "forProvider", "expiryTime")
		}
		if err != nil {
			w.t.Fatal(err)
		}
		o := &unstructured.Unstructured{Object: content}
		o.SetGroupVersionKind(gatewayv1alpha1.SubscriptionPlanGroupVersionKind)
		framework.Create(w.t, w.kube, o)
		all = append(all, plan)
	}
	w.well(all...)
	return all
}

func (w *world) apisToRecord() []resource.Managed {
	w.t.Helper()
	api := w.api("api", "Bronze")
	api.Spec.ForProvider.SubscriptionPlanRefs = []gatewayv1alpha1.Reference{{Name: "gold"}, {Name: "silver"}}

	full := &gatewayv1alpha1.RestApi{}
	example, err := os.ReadFile(filepath.Join("..", "..", "examples", "restapi", "full.yaml"))
	if err == nil {
		err = kyaml.UnmarshalStrict(example, full)
	}
	if err != nil {
		w.t.Fatal(err)
	}
	full.SetNamespace(w.ns)
	w.useClusterConfig(full)

	w.gw.AddAPI("imported-handle")
	imported := w.api("imported")
	meta.SetExternalName(imported, "imported-handle")
	w.gw.AddAPI("taken-over")
	takenOver := w.api("taken-over")
	takenOver.Spec.AdoptionPolicy = gatewayv1alpha1.RestApiAdoptionTakeover

	observed := w.api("observed")
	observed.SetManagementPolicies(xpv2.ManagementPolicies{xpv2.ManagementActionObserve})
	meta.SetExternalName(observed, "observed")
	if code, answer := w.gw.Do(http.MethodPost, "/rest-apis", map[string]any{
		"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "RestApi", "metadata": map[string]any{"name": "observed"}, "spec": observed.Spec.ForProvider,
	}); code != http.StatusCreated {
		w.t.Fatalf("cannot add an API: %d %v", code, answer)
	}

	framework.Create(w.t, w.kube, api, full, imported, takenOver, observed)
	all := []resource.Managed{api, full, imported, takenOver, observed}
	w.well(all...)
	return all
}

func (w *world) subscriptionsToRecord() []*gatewayv1alpha1.Subscription {
	w.t.Helper()
	var all []*gatewayv1alpha1.Subscription
	add := func(name string, change ...func(s *gatewayv1alpha1.Subscription)) *gatewayv1alpha1.Subscription {
		s := w.subscription(name, "api", change...)
		if s.Spec.ForProvider.SubscriptionTokenSecretRef != nil {
			framework.Create(w.t, w.kube, w.secret(name, map[string]string{"token": "token-of-" + name}))
		}
		framework.Create(w.t, w.kube, s)
		w.well(s)
		all = append(all, s)
		return s
	}
	existing := func(name, api string) string {
		s, ok := w.gw.AddSubscription(emulator.Subscription{APIHandle: api, ApplicationID: "app-" + name, BillingCustomerID: "by-hand", Status: "INACTIVE"}, "token-of-"+name)
		if !ok {
			w.t.Fatal("cannot add subscription", name)
		}
		return s.ID
	}
	published := func(s *gatewayv1alpha1.Subscription) {
		s.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: s.GetName() + "-connection"})
	}
	generated := func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.SubscriptionTokenSecretRef = nil }
	bronze := w.plan("bronze", "Bronze")
	w.well(bronze)

	add("by-value", func(s *gatewayv1alpha1.Subscription) {
		f := &s.Spec.ForProvider
		f.ExternalRefID, f.SubscriptionPlanID, f.BillingCustomerID = ptr("chosen-id"), ptr(externalName(bronze)), ptr("customer")
	})
	add("by-reference", func(s *gatewayv1alpha1.Subscription) {
		f := &s.Spec.ForProvider
		f.APIID, f.APIIDRef, f.SubscriptionPlanIDRef = nil, &gatewayv1alpha1.Reference{Name: "api"}, &gatewayv1alpha1.Reference{Name: "gold"}
		w.useClusterConfig(s)
	})
	add("by-selector", func(s *gatewayv1alpha1.Subscription) {
		s.Spec.ForProvider.SubscriptionPlanIDSelector = &gatewayv1alpha1.Selector{MatchLabels: map[string]string{"tier": "gold"}}
	})
	add("by-name", published, func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.SubscriptionPlanName = ptr("Bronze") })
	add("generated", generated, published)
	existing("adopted", "api")
	add("adopted")
	add("imported", func(s *gatewayv1alpha1.Subscription) { meta.SetExternalName(s, existing("imported", "api")) })
	add("observed", func(s *gatewayv1alpha1.Subscription) {
		meta.SetExternalName(s, existing("observed", "observed"))
		s.SetManagementPolicies(xpv2.ManagementPolicies{xpv2.ManagementActionObserve})
		s.Spec.ForProvider.APIID, s.Spec.ForProvider.Status = ptr("observed"), ptr(gatewayv1alpha1.SubscriptionInactive)
	})
	revoked := add("revoked")
	framework.Edit(w.t, w.kube, revoked, func(s *gatewayv1alpha1.Subscription) {
		s.Spec.ForProvider.Status = ptr(gatewayv1alpha1.SubscriptionRevoked)
	})
	w.ready(revoked)

	replaceable := withPolicy(gatewayv1alpha1.ReplaceAllowDowntime)
	add("scheduled", generated, published, replaceable, withEvery(720*time.Hour), withExpiry(time.Now().Add(time.Hour)))
	add("expired", withExpiry(time.Now().Add(-time.Hour)))
	overlapping := add("overlapping", generated, published, replaceable, withOverlap(time.Hour))
	old := w.connection(overlapping)["token"]
	w.rotate(overlapping)
	w.overlapping(overlapping, old)
	overlapped := add("overlap-ended", generated, published, replaceable, withOverlap(time.Second))
	old = w.connection(overlapped)["token"]
	w.rotate(overlapped)
	w.overlapEnded(overlapped, old)
	moved := add("plan-changed", replaceable)
	framework.Edit(w.t, w.kube, moved, func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.SubscriptionPlanName = ptr("Bronze") })
	w.ready(moved)
	if !w.inPlace {
		return all
	}

	add("edited")
	framework.Edit(w.t, w.kube, w.secret("edited", nil), func(s *corev1.Secret) { s.Data["token"] = []byte("edited-token") })
	rotated := add("rotated", generated, published)
	framework.Edit(w.t, w.kube, rotated, func(s *gatewayv1alpha1.Subscription) {
		meta.AddAnnotations(s, map[string]string{gatewayv1alpha1.AnnotationRotateToken: "once"})
	})
	framework.Eventually(w.t, patience, "both tokens are rotated", func() error {
		if err := w.get(rotated); err != nil {
			return err
		}
		if got := rotated.Status.AtProvider.HandledRotation; got != "once" {
			return fmt.Errorf("the handled rotation is %q", got)
		}
		if !w.gw.LetThrough("api", "edited-token") {
			return errors.New("the gateway refuses the edited token")
		}
		return nil
	})
	return all
}

// publicOperationToRecord returns an API with one operation that needs no subscription, and a revoked Subscription to it.
func (w *world) publicOperationToRecord() (*gatewayv1alpha1.RestApi, *gatewayv1alpha1.Subscription) {
	w.t.Helper()
	api := w.api("partly-public")
	p := &api.Spec.ForProvider
	p.Operations[0].Policies = []gatewayv1alpha1.Policy{{Name: "subscription-validation"}}
	p.Operations = append(p.Operations, gatewayv1alpha1.Operation{Method: p.Operations[0].Method, Path: new("/health")})
	s := w.subscription("revoked-beside-public", api.Name)
	framework.Create(w.t, w.kube, w.secret(s.Name, map[string]string{"token": "token-of-" + s.Name}))
	w.createReady(api, s)
	framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
		s.Spec.ForProvider.Status = new(gatewayv1alpha1.SubscriptionRevoked)
	})
	w.says(s, gatewayv1alpha1.TypeApplied, corev1.ConditionTrue, "GET /health")
	return api, s
}

// takeoversToRecord returns a plan and a Subscription that took over what a lost cluster left at the
// gateway. They have their own provider config, so that the other resources stay under ownership Shared.
func (w *world) takeoversToRecord() (*gatewayv1alpha1.SubscriptionPlan, *gatewayv1alpha1.Subscription) {
	w.t.Helper()
	const name = recordedExclusive
	config := w.itsConfig()
	if err := w.get(config); err != nil {
		w.t.Fatal(err)
	}
	config.ObjectMeta, config.Spec.Ownership = w.named(name), v1alpha1.OwnershipExclusive
	framework.Create(w.t, w.kube, config)

	leftPlan, hasPlan := w.gw.AddPlan("Exclusive")
	left, hasSubscription := w.gw.AddSubscription(emulator.Subscription{APIHandle: "taken-over", ApplicationID: "app-" + name, SubscriptionPlanID: leftPlan.ID}, "token-of-"+name)
	if !hasPlan || !hasSubscription {
		w.t.Fatal("cannot add the plan and the subscription to take over")
	}
	s := w.subscription(name, "taken-over", through(name), withConnectionSecret)
	// Only the config's ownership must explain the takeover.
	s.Spec.AdoptionPolicy, s.Spec.ForProvider.SubscriptionPlanIDRef = gatewayv1alpha1.SubscriptionAdoptIfExclusive, &gatewayv1alpha1.Reference{Name: name}
	plan := w.plan(name, "Exclusive")
	plan.SetProviderConfigReference(s.GetProviderConfigReference().DeepCopy())
	framework.Create(w.t, w.kube, w.secret(name, map[string]string{"token": "token-of-" + name}))
	w.createReady(plan, s)
	w.says(s, gatewayv1alpha1.TypeTokenInForce, corev1.ConditionTrue)
	if externalName(plan) != leftPlan.ID || externalName(s) != left.ID {
		w.t.Fatalf("want plan %s and subscription %s taken over, got %s and %s", leftPlan.ID, left.ID, externalName(plan), externalName(s))
	}
	return plan, s
}

// replacedToken is the token that the recorded replacement is about to end.
const replacedToken = "token-of-replacing"

// replacementToRecord returns a Subscription whose new token is at the gateway, and not published yet.
func (w *world) replacementToRecord() *gatewayv1alpha1.Subscription {
	w.t.Helper()
	s := w.subscribed("replacing", withConnectionSecret, withPolicy(gatewayv1alpha1.ReplaceZeroDowntime), withOverlap(time.Second), throughCluster(w.ns))
	framework.Edit(w.t, w.kube, w.secret("replacing", nil), func(s *corev1.Secret) { s.Data["token"] = []byte("next-token-of-replacing") })
	framework.Eventually(w.t, patience, "the new token waits for the router", func() error {
		if err := w.get(s); err != nil {
			return err
		}
		if r := s.Status.Replacement; r == nil || r.Phase != gatewayv1alpha1.ReplacementPropagating || r.SecondCreationStamp == nil || !beingReplaced(s) {
			return fmt.Errorf("the replacement is %+v", r)
		}
		return nil
	})
	return s
}

// write what is stored, and what the gateway has, into files. It writes nothing if earlier releases
// have it all.
func (w *world) write(dir string, r recording, formerURLs ...string) {
	w.t.Helper()
	texts := []string{w.gw.URL(), recordedURL}
	for _, url := range formerURLs {
		texts = append(texts, url, "http://former-gateway.example.org:9090")
	}
	_, hasEveryKind := recordedGenerations()[filepath.Base(dir)]
	versions := map[string]string{}
	var objects []*unstructured.Unstructured
	for _, gvk := range storedKinds {
		l := &unstructured.UnstructuredList{}
		l.SetGroupVersionKind(gvk)
		if err := w.kube.List(w.t.Context(), l); err != nil {
			w.t.Fatal(err)
		}
		n := len(objects)
		for _, o := range l.Items {
			if !w.has(&o) {
				continue
			}
			texts = append(texts, string(o.GetUID()), placeholder("uid", o))
			versions[string(o.GetUID())+" "+o.GetResourceVersion()] = placeholder("version", o)
			o.SetManagedFields(nil)
			o.SetResourceVersion("")
			objects = append(objects, &o)
		}
		if len(objects) == n && hasEveryKind && (gvk.Kind != gatewayv1alpha1.GraphQLApiKind || w.inPlace) {
			w.t.Errorf("nothing of kind %s is stored", gvk.Kind)
		}
	}
	var earlier []storedState
	for _, path := range release.Earlier(w.t, filepath.Base(dir)) {
		earlier = append(earlier, readState(w.t, path))
	}
	added := storedState{objects, r}.pruned(earlier...)
	if len(added.objects) == 0 {
		return
	}
	replacer := strings.NewReplacer(texts...)
	var out bytes.Buffer
	for _, o := range added.objects {
		timeless(o.Object, versions)
		raw, err := kyaml.Marshal(o.Object)
		if err != nil {
			w.t.Fatal(err)
		}
		out.WriteString("---\n")
		out.WriteString(replacer.Replace(string(raw)))
	}
	gateway, err := json.MarshalIndent(added.gateway, "", "  ")
	if err != nil {
		w.t.Fatal(err)
	}
	if err := os.MkdirAll(dir, 0o755); err != nil { //nolint:gosec // It is to be read by everybody.
		w.t.Fatal(err)
	}
	for name, content := range map[string]string{"objects.yaml": out.String(), "gateway.json": replacer.Replace(string(gateway)) + "\n"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o644); err != nil {
			w.t.Fatal(err)
		}
	}
}

// timeless replaces the resource versions of objects that are referred to as they
// are now, by UID, wherever that is.
func timeless(v any, versions map[string]string) {
	switch v := v.(type) {
	case map[string]any:
		uid, _ := v["uid"].(string)
		at, _ := v["resourceVersion"].(string)
		if version, ok := versions[uid+" "+at]; ok {
			v["resourceVersion"] = version
		}
		for k, below := range v {
			if text, ok := below.(string); ok {
				v[k] = timelessText(text, versions)
			}
			timeless(below, versions)
		}
	case []any:
		for _, below := range v {
			timeless(below, versions)
		}
	}
}

// timelessText is timeless for the JSON in an annotation.
func timelessText(text string, versions map[string]string) string {
	for key, version := range versions {
		if uid, at, _ := strings.Cut(key, " "); strings.Contains(text, uid) {
			text = strings.ReplaceAll(text, `"resourceVersion":"`+at+`"`, `"resourceVersion":"`+version+`"`)
		}
	}
	return text
}

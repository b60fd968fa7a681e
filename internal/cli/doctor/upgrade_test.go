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

package doctor

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// onUpgrade returns a line for each object in the notes of the check upgrade, and for each of its gaps.
func (f *fixture) onUpgrade() (lines []string) {
	f.Helper()
	run := clitest.Run[Command](f, f.Options, "--endpoint", f.gw.URL(), "-o", "json", "--skip", "resources,permissions,approvals,owners,policies")
	var r Report
	if err := json.Unmarshal([]byte(run.Stdout), &r); err != nil || run.Code != 0 {
		f.Fatalf("got %+v, want exit 0", run)
	}
	for _, n := range r.Notes {
		for label, text := range map[string]string{"lost": "empty database", "replaced": "replaces it", "unconfirmed": "not confirmed"} {
			for _, o := range n.Objects {
				if n.Check == "upgrade" && strings.Contains(n.Problem, text) {
					lines = append(lines, strings.TrimSuffix(label+" "+string(o.Kind)+"/"+o.Name+": "+o.Detail, ": "))
				}
			}
		}
	}
	if slices.ContainsFunc(r.NotChecked, func(g Gap) bool { return g.Check == "upgrade" }) {
		lines = append(lines, "not checked")
	}
	slices.Sort(lines)
	return lines
}

// contract: G3
func TestUpgradeNamesTokens(t *testing.T) {
	type sub = v1alpha1.Subscription
	token := func(s *sub, status corev1.ConditionStatus, reason xpv2.ConditionReason) {
		s.SetConditions(xpv2.Condition{Type: v1alpha1.TypeTokenInForce, Status: status, Reason: reason})
	}
	imported := func(s *sub) {
		s.Status.AtProvider.Token = nil
		token(s, corev1.ConditionUnknown, "Unknown")
	}
	f := newFixture(t, emulator.Options{})
	f.addAPI("books", "/books", validated)
	f.addAPI("by-hand", "/by-hand", validated)
	api := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "books"}}
	api.Status.Deployed, api.Status.AtProvider.ID, api.Status.AtProvider.Endpoint = true, "books", f.gw.Endpoint()
	cluster, plans := fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithObjects(api), map[string]string{}
	for name, namespace := range map[string]string{"open": "shop", "closed": "shop", "foreign": "platform", "by-hand": ""} {
		live, _ := f.gw.AddPlan(name)
		if plans[name] = live.ID; namespace != "" {
			p := &v1alpha1.SubscriptionPlan{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}}
			p.Status.Deployed, p.Status.AtProvider.ID, p.Status.AtProvider.Endpoint = true, live.ID, f.gw.Endpoint()
			cluster.WithObjects(p)
		}
	}
	for name, tc := range map[string]struct {
		api, plan, status string
		change            func(*sub)
	}{
		"plain":        {plan: "open"},
		"imported":     {change: imported},
		"revoked":      {status: "REVOKED", change: imported},
		"lost-secret":  {change: func(s *sub) { token(s, corev1.ConditionFalse, v1alpha1.ReasonLegacyGateway) }},
		"paused":       {change: func(s *sub) { s.Annotations = map[string]string{meta.AnnotationKeyReconciliationPaused: "true"} }},
		"no-create":    {change: func(s *sub) { s.Spec.ManagementPolicies = xpv2.ManagementPolicies{"Observe", "Update"} }},
		"closed-plan":  {plan: "closed"},
		"foreign-plan": {plan: "foreign"},
		"lost-plan":    {plan: "by-hand"},
		"lost-api":     {api: "by-hand"},
		"supplied": {change: func(s *sub) {
			imported(s)
			s.Spec.ForProvider.SubscriptionTokenSecretRef = &v1alpha1.TokenSecretReference{Name: "theirs"}
		}},
	} {
		if tc.api == "" {
			tc.api = "books"
		}
		live, _ := f.gw.AddSubscription(emulator.Subscription{APIHandle: tc.api, SubscriptionPlanID: plans[tc.plan], Status: tc.status}, "SECRET-"+name)
		s := &sub{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name}}
		s.Status.Deployed = true
		s.Status.AtProvider = v1alpha1.SubscriptionObservation{ID: live.ID, Endpoint: f.gw.Endpoint(), SubscriptionPlanID: plans[tc.plan], Token: &v1alpha1.TokenVersion{}}
		if tc.plan != "" {
			s.Spec.ForProvider.SubscriptionPlanID = new(plans[tc.plan])
		}
		if token(s, corev1.ConditionTrue, "InForce"); tc.change != nil {
			tc.change(s)
		}
		cluster.WithObjects(s)
	}
	f.gw.SetPlanStatus(plans["closed"], "INACTIVE")
	f.want(f.onUpgrade(), "not checked")

	f.Cluster = cluster.Build()
	withAnyDatabase := []string{"replaced Subscription/lost-secret", "unconfirmed Subscription/supplied"}
	f.want(f.onUpgrade(), append([]string{
		"lost RestApi/by-hand: no resource manages it",
		`lost Subscription/closed-plan: the plan "closed" is INACTIVE`,
		"lost Subscription/foreign-plan: its subscriptionPlanId names a plan of another namespace, which gets a new ID",
		"lost Subscription/imported: no Secret has its token",
		"lost Subscription/lost-api: its API would be lost",
		"lost Subscription/lost-plan: its plan would be lost",
		"lost Subscription/lost-secret: no Secret has its token",
		"lost Subscription/no-create: Subscription shop/no-create lacks the management policy Create",
		"lost Subscription/paused: Subscription shop/paused is paused",
		"lost SubscriptionPlan/by-hand: no resource manages it",
	}, withAnyDatabase...)...)

	f.gw.SetVersion(emulator.Version20260924)
	f.want(f.onUpgrade(), withAnyDatabase...)
	f.gw.SetVersion(emulator.Version2026100)
	f.gw.SetGeneration(emulator.InPlace)
	f.want(f.onUpgrade())
}

// contract: G3
func TestUpgradeNamesEachKind(t *testing.T) {
	f := newFixture(t, emulator.Options{})
	f.Cluster = fake.NewClientBuilder().WithScheme(manifest.Scheme()).Build()
	f.want(f.onUpgrade())

	f.gw.AddSecret("password", "SECRET")
	f.gw.AddTemplate("acme")
	f.gw.AddLLMProvider("vendor", "acme")
	f.do(http.MethodPost, "/llm-providers/vendor/api-keys", fields{"name": "customer", "apiKey": strings.Repeat("SECRET", 7)})
	const why = ": no resource manages it"
	f.want(f.onUpgrade(), "lost ApiKey/customer"+why, "lost LlmProvider/vendor"+why, "lost LlmProviderTemplate/acme"+why, "lost ManagedSecret/password"+why)
}

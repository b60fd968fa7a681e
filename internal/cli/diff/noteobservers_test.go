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

package diff

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/agent"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/apikey"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/certificate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/graphqlapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/llmprovider"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/llmprovidertemplate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/llmproxy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/managedsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/mcp"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/restapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscriptionplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

const (
	onlyObserve = "managementPolicies: [Observe], "
	lacksUpdate = "managementPolicies: [Observe, Create, Delete], "
)

// newHandMadeWorld has an object of each kind that no resource owns, and returns the ID of its subscription.
func newHandMadeWorld(t *testing.T) (w *world, subscriptionID string) {
	t.Helper()
	w = newWorldWith(t, emulator.Options{Version: emulator.Version2026100})
	gw := w.Gateway
	gw.AddAPI("by-hand")
	gw.AddPlan("Gold")
	s, _ := gw.AddSubscription(emulator.Subscription{APIID: "by-hand", ApplicationID: "old"}, ownValue)
	gw.AddAPIKey("/rest-apis/by-hand", "old-key", ownValue)
	gw.AddSecret("old-secret", ownValue)
	gw.AddClientCA("old-ca", certtest.CA("old"))
	gw.AddTemplate("old-template")
	gw.AddMCP("old-mcp")
	gw.AddAgent("old-agent")
	gw.AddGraphQLAPI("old-graph")
	gw.AddLLMProvider("old-vendor", "openai")
	gw.AddLLMProxy("old-proxy", "old-vendor")
	return w, s.ID
}

func (w *world) scheduleAllKinds() *scenario.Manager {
	return w.Schedule(scenario.Scheduled(certificate.Kind), scenario.Scheduled(managedsecret.Kind), scenario.Scheduled(subscriptionplan.Kind),
		scenario.Scheduled(restapi.Kind), scenario.Scheduled(subscription.Kind), scenario.Scheduled(mcp.Kind),
		scenario.Scheduled(llmprovidertemplate.Kind), scenario.Scheduled(llmprovider.Kind), scenario.Scheduled(apikey.Kind),
		scenario.Scheduled(llmproxy.Kind), scenario.Scheduled(agent.Kind), scenario.Scheduled(graphqlapi.Kind))
}

// The provider judges the note: diff names an observer if and only if that observer reports the loss within a poll.
//
// contract: G1
func TestNewOwnerCutsOffObservers(t *testing.T) {
	const backend = `upstream: {url: "http://backend.example.com"}`
	artifact := func(handle, more string) string {
		return fmt.Sprintf("forProvider: {displayName: %s, version: v1.0, context: /%[1]s, %s}", handle, more)
	}
	for kind, tc := range map[string]struct {
		externalName, spec string
		// instead is a part of the observer's advice.
		instead string
	}{
		"SubscriptionPlan":    {spec: "adoptionPolicy: IfUnique, forProvider: {planName: Gold}", instead: "subscriptionPlanName"},
		"RestApi":             {externalName: "by-hand", spec: apiSpec("by-hand", ""), instead: "apiId"},
		"Mcp":                 {externalName: "old-mcp", spec: artifact("old-mcp", backend), instead: "apiId"},
		"GraphQLApi":          {externalName: "old-graph", spec: artifact("old-graph", `upstream: {main: {url: "http://backend.example.com"}}`), instead: "parent.id"},
		"Agent":               {externalName: "old-agent", spec: artifact("old-agent", backend+`, a2a: {protocolVersion: "1.0", operationConfigs: {transports: [{protocolBinding: JSONRPC}]}}`), instead: "parent.id"},
		"LlmProviderTemplate": {externalName: "old-template", spec: "forProvider: {displayName: old-template}", instead: "template"},
		"LlmProvider":         {externalName: "old-vendor", spec: artifact("old-vendor", backend+", template: openai, accessControl: {mode: allow_all}"), instead: "provider.id"},
		"LlmProxy":            {externalName: "old-proxy", spec: artifact("old-proxy", "provider: {id: old-vendor}"), instead: "parent.id"},
		"ManagedSecret":       {externalName: "old-secret", spec: "forProvider: {valueSecretRef: {name: values, key: value}}", instead: "valueSecretRef"},
		"ApiKey":              {externalName: "old-key", spec: "forProvider: {parent: {kind: RestApi, id: by-hand}, apiKeySecretRef: {name: values, key: value}}", instead: "valueSecretRef"},
		"Certificate":         {externalName: "old-ca", spec: fmt.Sprintf("forProvider: {usage: %s, certificate: %q}", v1alpha1.CertificateUsageDownstream, certtest.CA("old")), instead: "Certificate of its own"},
		"Subscription":        {externalName: "SUBSCRIPTION", spec: "forProvider: {apiId: by-hand, applicationId: old, subscriptionTokenSecretRef: {name: values, key: value}}"},
	} {
		// An owner without Update may write nothing to the gateway.
		for name, policies := range map[string]string{"Owner": "", "OwnerWithoutUpdate": lacksUpdate, "SecondObserver": onlyObserve} {
			t.Run(kind+"/"+name, func(t *testing.T) {
				t.Parallel()
				w, id := newHandMadeWorld(t)
				externalName := strings.Replace(tc.externalName, "SUBSCRIPTION", id, 1)
				w.offer(documents([]string{valuesLine}) + resourceYAML(kind, "observer", externalName, onlyObserve+tc.spec))
				provider := w.scheduleAllKinds()
				provider.Run(3 * time.Minute)
				if observer := w.get(kind, "observer"); observer.CommonStatus().ID == "" {
					t.Fatalf("the observer sees nothing: %s", compact(observer.CommonStatus().Conditions))
				}

				commit := resourceYAML(kind, "platform", externalName, policies+tc.spec)
				predicted := w.predict(commit)[kind+"/platform"]
				notes := strings.Join(predicted.Notes, "\n")
				w.put(w.objects(commit)[kind+"/platform"])
				provider.RunOnePoll()

				applied := w.get(kind, "observer").GetCondition(v1alpha1.TypeApplied)
				lost := applied.Status == corev1.ConditionFalse
				if strings.Contains(notes, kind+" default/observer") != lost || name == "Owner" && lost != (tc.instead != "") {
					t.Errorf("the observer reports %q, and diff predicted %+v", applied.Message, predicted)
				}
				if lost && (!strings.Contains(applied.Message, tc.instead) || !strings.Contains(notes, tc.instead)) {
					t.Errorf("want %q in the observer's message %q, and in the note %q", tc.instead, applied.Message, notes)
				}
			})
		}
	}
}

// contract: G1
func TestDependantsOfAnObserver(t *testing.T) {
	const gold = "forProvider: {planName: Gold}}}"
	subscriber := func(namespace, name, plan string) string {
		return fmt.Sprintf("{kind: Subscription, metadata: {namespace: %s, name: %s}, spec: {writeConnectionSecretToRef: {name: %[2]s}, forProvider: {apiId: by-hand, applicationId: %[2]s, %[3]s}}}", namespace, name, plan)
	}
	observer, owner := "{kind: SubscriptionPlan, metadata: {name: gold, labels: {tier: gold}}, spec: {"+onlyObserve+gold, "{kind: SubscriptionPlan, metadata: {name: platform}, spec: {adoptionPolicy: IfUnique, "+gold
	byReference, byName := subscriber("default", "by-reference", "subscriptionPlanIdRef: {name: gold}"), subscriber("default", "by-reference", "subscriptionPlanName: Gold")
	w, _ := newHandMadeWorld(t)
	w.offer(documents([]string{
		observer, byReference, subscriber("default", "by-selector", "subscriptionPlanIdSelector: {matchLabels: {tier: gold}}"),
		apiLine("books", "/books", ", subscriptionPlanRefs: [{name: gold}]"),
		subscriber("default", "by-name", "subscriptionPlanName: Gold"), subscriber("team", "other-namespace", "subscriptionPlanIdRef: {name: gold}"),
		subscriber("default", "other-selector", "subscriptionPlanIdSelector: {matchLabels: {tier: silver}}"),
	}))
	dependants := []string{"RestApi default/books", "Subscription default/by-reference", "Subscription default/by-selector"}
	named := func(base, files []string) string {
		return strings.Join(w.predictPruning(documents(base), documents(files))["SubscriptionPlan/platform"].Notes, "\n")
	}
	if got := named(nil, []string{owner}); !strings.Contains(got, ": "+strings.Join(dependants, ", ")+";") {
		t.Errorf("want exactly the dependants %v, got %q", dependants, got)
	}
	if got := named(nil, []string{owner, byName}); strings.Contains(got, "by-reference") || !strings.Contains(got, "by-selector") {
		t.Errorf("a commit that follows the advice for one Subscription gives %q", got)
	}
	if got := named([]string{observer}, []string{owner}); strings.Contains(got, "default/gold") {
		t.Errorf("a commit that prunes the observer gives %q", got)
	}
	if got := named(nil, []string{owner, strings.Replace(observer, "name: gold", "name: added", 1)}); !strings.Contains(got, "default/added") {
		t.Errorf("a commit that adds an observer gives %q", got)
	}

	// The advice works, and the note does not return with each later commit.
	w.offer(documents([]string{owner}))
	if reason := w.get(v1alpha1.SubscriptionKind, "by-reference").GetCondition(v1alpha1.TypeApplied).Reason; reason != v1alpha1.ReasonPlanPending {
		t.Errorf("the dependant reports %s", reason)
	}
	w.offer(documents([]string{byName}))
	if applied := w.get(v1alpha1.SubscriptionKind, "by-reference").GetCondition(v1alpha1.TypeApplied); applied.Status != corev1.ConditionTrue {
		t.Errorf("with the plan's name, the dependant reports %v", applied)
	}
	if got := w.predict(documents([]string{owner})); slices.ContainsFunc(got["SubscriptionPlan/platform"].Notes, func(n string) bool { return strings.Contains(n, "observe") }) {
		t.Errorf("the applied commit gives %+v", got)
	}
}

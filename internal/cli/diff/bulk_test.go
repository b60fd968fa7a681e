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
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configs "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	plugin "github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// A bulkCommit changes many resources of a cluster in the same way.
type bulkCommit struct {
	name string
	// oneAPI puts all Subscriptions on one API and one plan. Otherwise each API and each plan has two.
	oneAPI bool
	// edit returns a manifest as the commit leaves it, or "" to remove it.
	edit func(kind, manifest string) string
	// elsewhere says that other files have the Subscriptions, so that neither side of the commit does.
	elsewhere bool
	// stuck adds a Subscription that is refused on both sides.
	stuck bool
}

func bulkCommits() []bulkCommit {
	remove := func(kinds ...string) func(string, string) string {
		return func(kind, manifest string) string {
			if slices.Contains(kinds, kind) {
				return ""
			}
			return manifest
		}
	}
	replace := func(inKind string, oldNew ...string) func(string, string) string {
		return func(kind, manifest string) string {
			if kind == inKind {
				return strings.NewReplacer(oldNew...).Replace(manifest)
			}
			return manifest
		}
	}
	api, plan, subscription := v1alpha1.RestApiKind, v1alpha1.SubscriptionPlanKind, v1alpha1.SubscriptionKind
	rename := []string{"metadata: {name: ", "metadata: {name: new-"}
	addCustomer := func(kind, manifest string) string {
		if kind != subscription {
			return manifest
		}
		return manifest + strings.NewReplacer("app-", "guest-", "crossplane.io/external-name", "example.org/like", "token-", "spare-").Replace(manifest)
	}
	return []bulkCommit{
		{name: "Nothing", edit: remove()},
		{name: "NothingBesideAProblem", edit: remove(), stuck: true},
		{name: "NothingOnOneAPI", oneAPI: true, edit: remove()},
		{name: "NothingOnOneAPIBesideAProblem", oneAPI: true, edit: remove(), stuck: true},
		{name: "AddSubscriptions", edit: addCustomer},
		{name: "AddSubscriptionsToOneAPI", oneAPI: true, edit: addCustomer},
		{name: "RotateTokens", edit: replace(subscription, "token-", "spare-")},
		{name: "ClosePlans", edit: replace(plan, "planName:", "status: INACTIVE, planName:")},
		{name: "RenameSubscriptionsOfOneAPI", oneAPI: true, edit: replace(subscription, rename...)},
		{name: "RenameAPIs", edit: replace(api, rename...)},
		{name: "RenamePlans", edit: func(kind, manifest string) string {
			return replace(plan, rename...)(kind, strings.Replace(manifest, "IdRef: {name: ", "IdRef: {name: new-", 1))
		}},
		{name: "DeleteSubscriptionsOfOneAPI", oneAPI: true, edit: remove(subscription)},
		{name: "DeleteAPIsInUse", edit: remove(api), elsewhere: true},
		{name: "DeletePlansInUse", edit: remove(plan)},
		{name: "DeletePlansInUseElsewhere", edit: remove(plan), elsewhere: true},
		{name: "DeleteAll", edit: remove(api, plan, subscription)},
	}
}

// A bulkWorld is a gateway and a cluster as the provider leaves them. Running the provider would take minutes.
type bulkWorld struct {
	tb      testing.TB
	commit  bulkCommit
	gateway *emulator.Server
	objects []client.Object

	base, files strings.Builder
}

// prepare returns a function that runs diff on the commit, for n Subscriptions.
func (c bulkCommit) prepare(tb testing.TB, n int) func() clitest.Result {
	tb.Helper()
	w := &bulkWorld{tb: tb, commit: c, gateway: startGateway(tb, emulator.Options{Generation: emulator.InPlace})}
	config := &configs.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: "default"}}
	config.Spec.Endpoint, config.Spec.Credentials.Source = w.gateway.URL(), configs.CredentialsNone
	var api string
	var plan emulator.Plan
	for i := range n {
		if i == 0 || i%2 == 0 && !c.oneAPI {
			api = fmt.Sprint("api-", i)
			w.addAPI(api)
			plan = w.addPlan(fmt.Sprint("plan-", i))
		}
		w.addSubscription(i, api, plan)
	}
	if c.stuck {
		stuck := resourceYAML(v1alpha1.SubscriptionKind, "stuck", "", "writeConnectionSecretToRef: {name: stuck}, forProvider: {apiId: missing}")
		w.base.WriteString(stuck)
		w.files.WriteString(stuck)
	}
	cluster := fake.NewClientBuilder().WithScheme(plugin.Scheme()).WithObjects(append(w.objects, config)...).Build()
	base, files := writeFolder(tb, map[string]string{"a.yaml": w.base.String()}), writeFolder(tb, map[string]string{"a.yaml": w.files.String()})
	return func() clitest.Result {
		r := clitest.Run[Command](tb, clitest.Options{Cluster: cluster}, "-f", files, "--base", base)
		if r.Code > 1 {
			tb.Fatalf("exit code %d: %.500s %.500s", r.Code, r.Stdout, r.Stderr)
		}
		return r
	}
}

// add reads a manifest into mg, and adds it to the cluster and the files.
func (w *bulkWorld) add(mg managedResource, kind, name, id, spec string, baseline record.Baseline) {
	manifest := resourceYAML(kind, name, id, spec)
	if kind != v1alpha1.SubscriptionKind || !w.commit.elsewhere {
		w.base.WriteString(manifest)
		w.files.WriteString(w.commit.edit(kind, manifest))
	}
	for doc, err := range input.Parse(name, manifest) {
		if err != nil {
			w.tb.Fatal(err)
		}
		if object := doc.Object(); len(schema.Admit(w.tb.Context(), object)) > 0 || !decode(object, mg) {
			w.tb.Fatal("invalid manifest:", manifest)
		}
	}
	mg.SetNamespace("default")
	mg.SetUID(types.UID(name))
	*mg.CommonStatus().Deployed = true
	baseline.ID, baseline.Endpoint, baseline.GatewayID = id, w.endpoint(), w.gateway.GatewayID()
	record.WriteBaseline(mg, baseline)
	w.objects = append(w.objects, mg)
}

func (w *bulkWorld) endpoint() string { return normalised(w.gateway.URL()) }

func (w *bulkWorld) addAPI(name string) {
	owner := record.Owner{Cluster: "cluster", Namespace: "default", Name: name}.String()
	body := fmt.Appendf(nil, `{"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "RestApi", "metadata": {"name": %q, "annotations": {%q: %q}}, "spec": {"displayName": %[1]q,
		"version": "v1.0", "context": "/%[1]s", "upstream": {"main": {"url": "http://backend.example.com"}}, "operations": [{"method": "GET", "path": "/"}]}}`, name, v1alpha1.AnnotationOwner, owner)
	if status, answer := w.gateway.Do(http.MethodPost, "/rest-apis", json.RawMessage(body)); status != http.StatusCreated {
		w.tb.Fatal(answer)
	}
	mg := &v1alpha1.RestApi{}
	w.add(mg, v1alpha1.RestApiKind, name, name, apiSpec(name, ""), record.Baseline{Owner: owner})
	mg.Status.AtProvider = v1alpha1.RestApiObservation{ID: name, DisplayName: name, Version: "v1.0", Context: "/" + name, Endpoint: w.endpoint(), Origin: v1alpha1.OriginCreated}
}

func (w *bulkWorld) addPlan(name string) emulator.Plan {
	plan, _ := w.gateway.AddPlan(name)
	mg := &v1alpha1.SubscriptionPlan{}
	w.add(mg, v1alpha1.SubscriptionPlanKind, name, plan.ID, "forProvider: {planName: "+name+"}", record.Baseline{})
	mg.Status.AtProvider = v1alpha1.SubscriptionPlanObservation{ID: plan.ID, PlanName: name, Status: plan.Status, Endpoint: w.endpoint(), Origin: v1alpha1.OriginCreated}
	return plan
}

func (w *bulkWorld) addSubscription(i int, api string, plan emulator.Plan) {
	name, token := fmt.Sprint("app-", i), fmt.Sprint("token-", i)
	for _, value := range []string{token, fmt.Sprint("spare-", i)} {
		w.objects = append(w.objects, &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: value, UID: types.UID(value), ResourceVersion: "1"}, Data: map[string][]byte{v1alpha1.DefaultTokenKey: []byte(value)},
		})
	}
	s, _ := w.gateway.AddSubscription(emulator.Subscription{APIID: api, ApplicationID: name, SubscriptionPlanID: plan.ID}, token)
	mg := &v1alpha1.Subscription{}
	spec := fmt.Sprintf("forProvider: {apiId: %s, applicationId: %s, subscriptionPlanIdRef: {name: %s}, subscriptionTokenSecretRef: {name: %s}}", api, name, plan.PlanName, token)
	w.add(mg, v1alpha1.SubscriptionKind, name, s.ID, spec, record.Baseline{APIInternalID: s.APIID, Fields: map[string]string{"apiId": api, "applicationId": name}})
	mg.Status.AtProvider = v1alpha1.SubscriptionObservation{
		ID: s.ID, ExternalRefID: s.ID, APIID: api, APIInternalID: s.APIID, ApplicationID: name, SubscriptionPlanID: plan.ID, Status: s.Status,
		Endpoint: w.endpoint(), Origin: v1alpha1.OriginCreated, CreationStamp: new(metav1.NewMicroTime(s.CreatedAt)), UpdatedAt: new(metav1.NewMicroTime(s.UpdatedAt)),
		Token: &v1alpha1.TokenVersion{UID: token, Key: v1alpha1.DefaultTokenKey, ResourceVersion: "1"},
	}
}

// allocations counts the work of a commit in a way that does not depend on the machine.
func allocations(t *testing.T, commit string, n int) float64 {
	t.Helper()
	all := bulkCommits()
	run := all[slices.IndexFunc(all, func(c bulkCommit) bool { return c.name == commit })].prepare(t, n)
	return testing.AllocsPerRun(1, func() { run() })
}

func TestAProblemOfTheBaseDoesNotDoubleTheWork(t *testing.T) {
	for commit, limit := range map[string]float64{"NothingOnOneAPI": 1.2, "Nothing": 1.35} {
		if ratio := allocations(t, commit+"BesideAProblem", 40) / allocations(t, commit, 40); ratio > limit {
			t.Errorf("%s: one refused Subscription causes %.2f times the allocations, want at most %.2f", commit, ratio, limit)
		}
	}
}

func TestDeletingPlansInUseGrowsLinearly(t *testing.T) {
	if few, many := allocations(t, "DeletePlansInUse", 20), allocations(t, "DeletePlansInUse", 100); many > 5*few {
		t.Errorf("%.0f allocations for 20 Subscriptions, and %.0f for 100", few, many)
	}
}

// The CPU time for each Subscription should be about the same at both sizes. It includes the emulator and the cluster.
func BenchmarkBulkCommits(b *testing.B) {
	for _, c := range bulkCommits() {
		for _, n := range []int{500, 4000} {
			b.Run(fmt.Sprint(c.name, "/", n), func(b *testing.B) {
				run := c.prepare(b, n)
				start := cpuTime(b)
				for b.Loop() {
					run()
				}
				b.ReportMetric(float64((cpuTime(b)-start).Microseconds())/float64(b.N*n), "cpu-µs/subscription")
			})
		}
	}
}

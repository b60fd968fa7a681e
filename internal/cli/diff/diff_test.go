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
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	plugin "github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func startGateway(t testing.TB, o emulator.Options) *emulator.Server {
	t.Helper()
	gw, err := emulator.Start(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(gw.Close)
	return gw
}

// resourceYAML returns a manifest. An external name of "" is left out.
func resourceYAML(kind, name, externalName, spec string) string {
	annotations := ""
	if externalName != "" {
		annotations = ", annotations: {crossplane.io/external-name: " + externalName + "}"
	}
	return fmt.Sprintf("---\napiVersion: %s\nkind: %s\nmetadata: {name: %s%s}\nspec: {%s}\n", gatewayv1alpha1.SchemeGroupVersion, kind, name, annotations, spec)
}

// apiSpec is the spec of the emulator's AddAPI, with further fields.
func apiSpec(name, more string) string {
	return fmt.Sprintf(`forProvider: {displayName: %s, version: v1.0, context: /%[1]s, upstream: {main: {url: "http://backend.example.com"}}, operations: [{method: GET, path: /}]%s}`, name, more)
}

// contract: G2
func TestWithoutCluster(t *testing.T) {
	const observe = "managementPolicies: [Observe], "
	const token = "---\napiVersion: v1\nkind: Secret\nmetadata: {name: token}\nstringData: {token: SECRET}\n"
	subscribe := func(api string) string {
		return "forProvider: {apiId: " + api + ", applicationId: shop, subscriptionTokenSecretRef: {name: token}}"
	}
	for name, tc := range map[string]struct {
		gateway   emulator.Options
		manifests string
		args      []string
		code      int
		// stdout has the beginning of each line.
		stdout []string
		stderr string
	}{
		"Observed":        {manifests: resourceYAML("RestApi", "a", "books", observe+apiSpec("books", ""))},
		"ObservedAt110":   {gateway: emulator.Options{Version: emulator.Version110}, manifests: resourceYAML("RestApi", "a", "books", observe+apiSpec("books", ""))},
		"ObservedDrifted": {manifests: resourceYAML("RestApi", "a", "books", observe+apiSpec("other", "")), stdout: []string{"RestApi default/a: unchanged", "  spec.managementPolicies lacks Update"}},
		"ObservedMissing": {manifests: resourceYAML("RestApi", "a", "none", observe+apiSpec("none", "")), code: 1, stdout: []string{"RestApi default/a: refused", "  the gateway has no API"}},
		"Paused":          {manifests: resourceYAML("RestApi", "a", "", "managementPolicies: [], "+apiSpec("a", "")), stdout: []string{"RestApi default/a: unchanged", "  it is paused"}},
		"Import": {
			manifests: resourceYAML("RestApi", "a", "books", strings.NewReplacer("path: /}", "path: /}, {method: PUT, path: /}", "//backend.example.com", "//me:SECRET@b.example.com?key=SECRET").Replace(
				apiSpec("books", ", policies: [{name: p, version: v1, params: {limit: 5, key: SECRET}}]"))),
			code: 1, stderr: "1 update",
			stdout: []string{
				"RestApi default/a: update",
				`  spec.forProvider.operations: + {"method":"PUT","path":"/"}`,
				`  spec.forProvider.policies: (not set) -> [{"name":"p","params":{"key":"***","limit":5},"version":"v1"}]`,
				`  spec.forProvider.upstream.main.url: "http://backend.example.com" -> "http://***@b.example.com?***"`,
				"  " + writeplan.OwnerNote,
				`  no object at the gateway uses the policy "p" v1`,
				"  spec.forProvider.upstream.main.url has a user or password",
				"  spec.forProvider.upstream.main.url has a query",
			},
		},
		"HandleTaken":      {manifests: resourceYAML("RestApi", "books", "", apiSpec("books", "")), code: 1, stdout: []string{"RestApi default/books: conflict", "  "}},
		"DisplayNameTaken": {manifests: resourceYAML("RestApi", "a", "", apiSpec("books", "")), code: 1, stdout: []string{"RestApi default/a: conflict", "  the object books at the gateway has the displayName"}},
		"DisplayNameFreed": {
			manifests: resourceYAML("RestApi", "a", "", strings.Replace(apiSpec("books", ""), "/books", "/new", 1)) + resourceYAML("RestApi", "b", "books", strings.Replace(apiSpec("books", ""), "v1.0", "v0.9", 1)),
			code:      1, stdout: []string{"RestApi default/a: create", "RestApi default/b: update", `  spec.forProvider.version: "v1.0" -> "v0.9"`, "  " + writeplan.OwnerNote},
		},
		"RouteTaken": {
			manifests: resourceYAML("RestApi", "a", "", strings.Replace(apiSpec("a", ""), "/a", "/books", 1)),
			code:      1, stdout: []string{"RestApi default/a: conflict", `  RestApi "books" has the route GET /books;`},
		},
		"RouteFreed": {
			manifests: resourceYAML("RestApi", "a", "", strings.Replace(apiSpec("a", ""), "/a", "/books", 1)) + resourceYAML("RestApi", "b", "books", apiSpec("books", ", deploymentState: undeployed")),
			code:      1, stdout: []string{"RestApi default/a: create", "RestApi default/b: update", "  spec.forProvider.deploymentState", "  it moves to a private host", "  " + writeplan.OwnerNote},
		},
		"SameRouteTwice": {
			manifests: resourceYAML("RestApi", "a", "", apiSpec("a", "")) + resourceYAML("RestApi", "b", "", strings.Replace(apiSpec("b", ""), "/b,", "/a,", 1)),
			code:      1, stdout: []string{"RestApi default/a: create", "RestApi default/b: conflict", `  RestApi "a" has the route GET /a;`},
		},
		"SameHandleTwice": {
			manifests: resourceYAML("RestApi", "a", "new", apiSpec("a", "")) + resourceYAML("RestApi", "b", "new", apiSpec("b", "")),
			code:      1, stdout: []string{"RestApi default/a: create", "RestApi default/b: conflict", `  RestApi default/a has the handle "new" too`},
		},
		"OtherOwner":    {manifests: resourceYAML("ManagedSecret", "mine", "", observe+"forProvider: {}"), code: 1, stdout: []string{"ManagedSecret default/mine: refused", "  "}},
		"OwnByFlag":     {manifests: resourceYAML("ManagedSecret", "mine", "", observe+"forProvider: {}"), args: []string{"--cluster-id", "c1"}},
		"MissingAPI":    {manifests: token + resourceYAML("Subscription", "s", "", subscribe("none")), code: 1, stdout: []string{"Subscription default/s: refused", `  the gateway has no API "none"`}},
		"MissingSecret": {manifests: resourceYAML("Subscription", "s", "", subscribe("books")), code: 1, stdout: []string{"Subscription default/s: cannot be compared", "  there is no cluster"}},
		"SecondSubscription": {
			manifests: token + resourceYAML("Subscription", "s", "", subscribe("books")), code: 1,
			stdout: []string{"Subscription default/s: create", "  no resource owns subscription id-"},
		},
		"ImportLegacy": {manifests: token + resourceYAML("Subscription", "s", "SUBSCRIPTION", subscribe("books"))},
		"ImportInPlace": {
			gateway: emulator.Options{Generation: emulator.InPlace}, manifests: token + resourceYAML("Subscription", "s", "SUBSCRIPTION", subscribe("books")), code: 1,
			stdout: []string{"Subscription default/s: cannot be compared", "  the gateway does not show the token"},
		},
		"OneBadObject": {
			manifests: resourceYAML("RestApi", "a", "", apiSpec("a", ", typo: SECRET")) + resourceYAML("RestApi", "b", "", apiSpec("b", "")),
			code:      2, stdout: []string{"RestApi default/b: create"}, stderr: "standard input:5: RestApi default/a would not be admitted: spec.forProvider.typo",
		},
		"BadSecret":      {manifests: strings.NewReplacer("stringData", "data").Replace(token), code: 2, stderr: "must be base64"},
		"UnknownKind":    {manifests: resourceYAML("RestAPI", "a", "", ""), code: 2, stderr: "is not a kind"},
		"OperatorObject": {manifests: "{apiVersion: gateway.api-platform.wso2.com/v1, kind: RestApi, metadata: {name: a}}", code: 2, stderr: "kubectl apiplatform convert"},
		"Twice":          {manifests: strings.Repeat(resourceYAML("RestApi", "a", "books", observe+apiSpec("books", "")), 2), code: 2, stderr: "is also at standard input:2"},
		"NothingToDo":    {manifests: "{apiVersion: apps/v1, kind: Deployment}", code: 2, stderr: "no managed resource"},
	} {
		t.Run(name, func(t *testing.T) {
			ids := 0
			tc.gateway.NewID = func() string { ids++; return fmt.Sprint("id-", ids) }
			gw := startGateway(t, tc.gateway)
			gw.AddAPI("books")
			s, _ := gw.AddSubscription(emulator.Subscription{APIID: "books", ApplicationID: "shop"}, "SECRET")
			gw.Do(http.MethodPost, "/secrets", fields{"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "Secret", "metadata": fields{"name": "mine"},
				"spec": fields{"displayName": "mine", "value": "SECRET", "description": "[" + gatewayv1alpha1.AnnotationOwner + "=c1/default/mine]"}})
			gw.ResetJournal()

			got := clitest.Run[Command](t, clitest.Options{Stdin: strings.ReplaceAll(tc.manifests, "SUBSCRIPTION", s.ID)}, append(tc.args, "-f", "-", "--endpoint", gw.URL())...)
			lines := strings.Split(got.Stdout, "\n")
			lines = lines[:len(lines)-1]
			ok := got.Code == tc.code && len(lines) == len(tc.stdout) && strings.Contains(got.Stderr, tc.stderr) && !strings.Contains(got.Stdout+got.Stderr, "SECRET")
			for i := 0; ok && i < len(lines); i++ {
				ok = strings.HasPrefix(lines[i], tc.stdout[i])
			}
			if !ok || gw.Writes() > 0 {
				t.Errorf("exit %d after %d writes, with\n%s%swant exit %d with %q and %q", got.Code, gw.Writes(), got.Stdout, got.Stderr, tc.code, tc.stdout, tc.stderr)
			}
		})
	}
}

func TestGatewayTextStaysText(t *testing.T) {
	gw := startGateway(t, emulator.Options{})
	gw.AddAPI("books")
	gw.Inject(emulator.Always(emulator.Match{ID: "books"}, emulator.Rewrite(func(api map[string]any) {
		api["metadata"].(fields)["labels"] = fields{"a\x1b[2J\nb": "\u202e"}
	})))
	got := clitest.Run[Command](t, clitest.Options{Stdin: resourceYAML("RestApi", "a", "books", apiSpec("books", ""))}, "-f", "-", "--endpoint", gw.URL())
	if strings.ContainsAny(got.Stdout, "\x1b\u202e") || strings.Count(got.Stdout, "\n") != 3 {
		t.Errorf("the output is %q", got.Stdout)
	}
}

// contract: G2
func TestLastAppliedConfigurationIsMasked(t *testing.T) {
	gw := startGateway(t, emulator.Options{})
	gw.AddAPI("books")
	gw.Inject(emulator.Always(emulator.Match{ID: "books"}, emulator.Rewrite(func(api map[string]any) {
		api["metadata"].(fields)["annotations"] = fields{corev1.LastAppliedConfigAnnotation: `{"value":"SECRET"}`}
	})))
	for _, format := range []string{"text", "json"} {
		got := clitest.Run[Command](t, clitest.Options{Stdin: resourceYAML("RestApi", "a", "books", apiSpec("books", ""))}, "-f", "-", "--endpoint", gw.URL(), "-o", format)
		if strings.Contains(got.Stdout+got.Stderr, "SECRET") || !strings.Contains(got.Stdout, corev1.LastAppliedConfigAnnotation) {
			t.Errorf("%s: got %+v", format, got)
		}
	}
}

func TestConfigsWithOneName(t *testing.T) {
	withAPI, empty := startGateway(t, emulator.Options{}), startGateway(t, emulator.Options{})
	withAPI.AddAPI("books")
	shared := &v1alpha1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: "default"}}
	shared.Spec.Endpoint, shared.Spec.Credentials.Source = empty.URL(), v1alpha1.CredentialsNone
	local := &v1alpha1.ProviderConfig{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "default"}}
	local.Spec.Endpoint, local.Spec.Credentials.Source = withAPI.URL(), v1alpha1.CredentialsNone
	cluster := fake.NewClientBuilder().WithScheme(plugin.Scheme()).WithObjects(shared, local).Build()
	for ref, want := range map[string]string{
		"": "books: create",
		"providerConfigRef: {kind: ClusterProviderConfig, name: default}, ": "books: create",
		"providerConfigRef: {kind: ProviderConfig, name: default}, ":        "books: conflict",
	} {
		got := clitest.Run[Command](t, clitest.Options{Cluster: cluster, Stdin: resourceYAML("RestApi", "books", "", ref+apiSpec("books", ""))}, "-f", "-")
		if got.Code != 1 || !strings.Contains(got.Stdout, want) {
			t.Errorf("%q: want %q, got %+v", ref, want, got)
		}
	}
}

func TestAFailedReadIsAnError(t *testing.T) {
	gw := startGateway(t, emulator.Options{})
	gw.Inject(emulator.Always(emulator.Match{Kind: "subscription-plans"}, emulator.Denied(http.StatusForbidden)))
	manifests := resourceYAML("SubscriptionPlan", "a", "", "forProvider: {planName: A}") + resourceYAML("RestApi", "b", "", apiSpec("b", ""))
	got := clitest.Run[Command](t, clitest.Options{Stdin: manifests}, "-f", "-", "--endpoint", gw.URL())
	if got.Code != 2 || !strings.Contains(got.Stdout, "default/a: cannot be compared") || !strings.Contains(got.Stdout, "default/b: create") {
		t.Errorf("got %+v", got)
	}
}

func TestRequestsDoNotGrowWithSubscriptions(t *testing.T) {
	requests := func(n int) int {
		gw := startGateway(t, emulator.Options{})
		gw.AddAPI("books")
		var manifests strings.Builder
		for i := range n {
			s, _ := gw.AddSubscription(emulator.Subscription{APIID: "books"}, fmt.Sprint("token-", i))
			manifests.WriteString(resourceYAML("Subscription", fmt.Sprint("s", i), s.ID, fmt.Sprintf("writeConnectionSecretToRef: {name: s%d}, forProvider: {apiId: books}", i)))
		}
		gw.ResetJournal()
		if got := clitest.Run[Command](t, clitest.Options{Stdin: manifests.String()}, "-f", "-", "--endpoint", gw.URL()); got.Code != 0 {
			t.Fatalf("got %+v", got)
		}
		return gw.Count(emulator.Match{})
	}
	if few, many := requests(2), requests(20); few != many {
		t.Errorf("%d requests for 2 subscriptions, and %d for 20", few, many)
	}
}

func TestWithCluster(t *testing.T) {
	gw := startGateway(t, emulator.Options{Generation: emulator.InPlace})
	gw.AddAPI("books")
	s, _ := gw.AddSubscription(emulator.Subscription{APIID: "books"}, "token")
	config := func(name, endpoint string) *v1alpha1.ClusterProviderConfig {
		c := &v1alpha1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: name}}
		c.Spec.Endpoint, c.Spec.Credentials.Source = endpoint, v1alpha1.CredentialsNone
		return c
	}
	stopped := startGateway(t, emulator.Options{})
	stopped.Stop()
	// Only the cluster could reach this address, and every run names the emulator.
	const inCluster = "http://gateway.invalid/api/management/v1"
	stored := &gatewayv1alpha1.Subscription{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "s", UID: "uid"}}
	stored.Spec.ForProvider = gatewayv1alpha1.SubscriptionParameters{APIID: new("books"), SubscriptionTokenSecretRef: &gatewayv1alpha1.TokenSecretReference{Name: "token"}}
	stored.Status.Deployed, stored.Status.AtProvider = true, gatewayv1alpha1.SubscriptionObservation{ID: s.ID, Endpoint: inCluster, APIID: "books"}
	record.WriteBaseline(stored, record.Baseline{ID: s.ID, Endpoint: inCluster, GatewayID: gw.GatewayID(), APIInternalID: s.APIID, Fields: map[string]string{"apiId": "books"}})
	cluster := fake.NewClientBuilder().WithScheme(plugin.Scheme()).WithObjects(config("default", inCluster), config("other", stopped.URL()), stored).
		WithInterceptorFuncs(interceptor.Funcs{Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
			if _, ok := o.(*corev1.Secret); ok {
				return kerrors.NewForbidden(corev1.Resource("secrets"), key.Name, errors.New("no role"))
			}
			return c.Get(ctx, key, o)
		}}).Build()

	subscription := func(name, externalName, secret string) string {
		return resourceYAML("Subscription", name, externalName, "forProvider: {apiId: books, subscriptionTokenSecretRef: {name: "+secret+"}}")
	}
	for name, tc := range map[string]struct {
		manifests string
		code      int
		want      string
	}{
		"HiddenSecretDoesNotMatter": {subscription("s", "", "token"), 0, ""},
		"HiddenSecretMatters":       {subscription("s", "", "new-token"), 2, "cannot be compared"},
		"OwnedByAnotherResource":    {subscription("t", s.ID, "token"), 1, "has the same external name"},
		"OtherGateway": {
			subscription("s", "", "token") + resourceYAML("RestApi", "a", "", "providerConfigRef: {kind: ClusterProviderConfig, name: other}, "+apiSpec("a", "")),
			2, "leads to another gateway",
		},
	} {
		got := clitest.Run[Command](t, clitest.Options{Cluster: cluster, Stdin: tc.manifests}, "-f", "-", "--endpoint", gw.URL())
		if got.Code != tc.code || !strings.Contains(got.Stdout, tc.want) {
			t.Errorf("%s: got %+v, want exit %d with %q", name, got, tc.code, tc.want)
		}
	}
}

func TestApplied(t *testing.T) {
	manifest := fields{"metadata": fields{"name": "p"}, "spec": fields{"forProvider": fields{"planName": "New"}}}
	for name, tc := range map[string]struct {
		reason string
		change func(*gatewayv1alpha1.SubscriptionPlan)
		want   fields
	}{
		"ClientSide": {"A field of the last manifest goes, and one that a patch added stays.", func(p *gatewayv1alpha1.SubscriptionPlan) {
			p.Annotations[corev1.LastAppliedConfigAnnotation] = `{"metadata":{"annotations":{}},"spec":{"forProvider":{"planName":"Old","billingPlan":"b"}}}`
		}, fields{"planName": "New", "status": "INACTIVE"}},
		"ServerSide": {"Only the fields of an apply go.", func(p *gatewayv1alpha1.SubscriptionPlan) {
			p.ManagedFields = []metav1.ManagedFieldsEntry{{Operation: metav1.ManagedFieldsOperationApply, FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:forProvider":{".":{},"f:status":{}}}}`)}}
		}, fields{"planName": "New", "billingPlan": "b"}},
		"HelmThenPatch": {"Helm also removes a field of its chart that a patch has taken over.", func(p *gatewayv1alpha1.SubscriptionPlan) {
			p.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: "helm", FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:forProvider":{"f:planName":{}}}}`)}}
		}, fields{"planName": "New"}},
		"Unknown": {"Without a record of the last manifest, only late-initialised fields stay.", func(p *gatewayv1alpha1.SubscriptionPlan) {
			record.WriteBaseline(p, record.Baseline{ID: "id", LateInitialized: []string{"billingPlan"}})
		}, fields{"planName": "New", "billingPlan": "b"}},
	} {
		stored := &gatewayv1alpha1.SubscriptionPlan{ObjectMeta: metav1.ObjectMeta{Name: "p", Annotations: map[string]string{"crossplane.io/external-name": "id"}}}
		stored.Spec.ForProvider = gatewayv1alpha1.SubscriptionPlanParameters{PlanName: "Old", BillingPlan: new("b"), Status: new(gatewayv1alpha1.SubscriptionPlanInactive)}
		tc.change(stored)
		got, err := applied(stored, manifest)
		if err != nil {
			t.Fatal(err)
		}
		if d := cmp.Diff(tc.want, got["spec"].(fields)["forProvider"]); d != "" {
			t.Errorf("%s: %s -want +got:\n%s", name, tc.reason, d)
		}
		if id := got["metadata"].(fields)["annotations"].(fields)["crossplane.io/external-name"]; id != "id" {
			t.Errorf("%s: the external name is %v", name, id)
		}
	}
}

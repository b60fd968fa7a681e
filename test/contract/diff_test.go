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
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/diff"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/narrow"
)

// allKinds lack their apiVersion and providerConfigRef, which completed adds.
const allKinds = `apiVersion: v1
kind: Secret
metadata: {name: values}
stringData: {token: SECRET-token-1, vendor: SECRET-vendor-1, tools: SECRET-tools-1, param: SECRET-param-1}
---
kind: ManagedSecret
metadata: {name: tools}
spec:
  forProvider:
    valueSecretRef: {name: values, key: tools}
---
kind: SubscriptionPlan
metadata: {name: gold}
spec:
  forProvider: {planName: Gold, throttleLimitCount: 100, throttleLimitUnit: Hour}
---
kind: SubscriptionPlan
metadata: {name: silver}
spec:
  forProvider: {planName: Silver}
---
kind: RestApi
metadata: {name: books}
spec:
  forProvider:
    displayName: Books
    version: v1.0
    context: /books/$version
    vhosts: {main: books.example.org}
    upstream: {main: {url: "http://books.example.org"}}
    subscriptionPlanRefs: [{name: gold}, {name: silver}]
    policies:
    - name: subscription-validation
      version: v1
      params: {signingKey: {valueFrom: {secretKeyRef: {name: values, key: param}}}}
    operations: [{method: GET, path: /books}]
---
kind: Subscription
metadata: {name: shop}
spec:
  replacementPolicy: Never
  forProvider:
    apiIdRef: {name: books}
    subscriptionPlanName: Gold
    applicationId: shop
    subscriptionTokenSecretRef: {name: values, key: token}
---
kind: Subscription
metadata: {name: app}
spec:
  replacementPolicy: AllowDowntime
  writeConnectionSecretToRef: {name: app}
  forProvider: {apiId: books, applicationId: app, subscriptionPlanIdRef: {name: gold}, status: ACTIVE}
---
kind: Mcp
metadata: {name: tools}
spec:
  forProvider:
    displayName: Tools
    version: v1.0
    context: /tools
    policies: [{name: api-key-auth, version: v1, params: {key: X-API-Key, in: header}}]
    upstream:
      url: https://tools.example.org
      auth: {header: Authorization, valueManagedSecretRef: {name: tools}}
---
kind: LlmProviderTemplate
metadata: {name: acme}
spec:
  forProvider:
    displayName: Acme
    totalTokens: {location: payload, identifier: $.total}
---
kind: LlmProvider
metadata: {name: vendor}
spec:
  forProvider:
    displayName: Vendor
    version: v1.0
    context: /vendor
    globalPolicies: [{name: api-key-auth, version: v1, params: {key: X-API-Key, in: header}}]
    templateRef: {name: acme}
    accessControl: {mode: allow_all}
    upstream:
      url: https://vendor.example.org
      auth: {header: Authorization, valueSecretRef: {name: values, key: vendor}}
---
kind: ApiKey
metadata: {name: proxy-key, annotations: {gateway.apiplatform.crossplane.io/rotate-token: first}}
spec:
  writeConnectionSecretToRef: {name: proxy-key}
  forProvider:
    parent: {kind: LlmProvider, idRef: {name: vendor}}
---
kind: LlmProxy
metadata: {name: chat}
spec:
  forProvider:
    displayName: Chat
    version: v1.0
    context: /chat
    globalPolicies: [{name: api-key-auth, version: v1, params: {key: X-API-Key, in: header}}]
    provider:
      id: vendor
      auth: {header: X-API-Key, apiKeyRef: {name: proxy-key}}
---
kind: ApiKey
metadata: {name: team-key}
spec:
  rotation: {overlap: 1h}
  writeConnectionSecretToRef: {name: team-key}
  forProvider:
    parent: {kind: LlmProxy, idRef: {name: chat}}
    expiresAt: "2100-01-01T00:00:00Z"
---
kind: Certificate
metadata: {name: backend}
spec:
  forProvider:
    certificate: FIRST_CA
`

func completed(manifests string) string {
	return strings.NewReplacer(
		"---\n", "---\napiVersion: "+gatewayv1alpha1.SchemeGroupVersion.String()+"\n",
		"\nspec:\n", "\nspec:\n  providerConfigRef: {kind: ProviderConfig, name: gateway}\n",
	).Replace(manifests)
}

// predict returns the action and the paths for each resource that diff does not call unchanged.
func (w *world) predict(cluster client.Reader, manifests string) map[string]string {
	w.t.Helper()
	run := clitest.Run[diff.Command](w.t, clitest.Options{Cluster: cluster, Stdin: completed(manifests)}, "-n", w.ns, "-f", "-", "-o", "json")
	var report diff.Report
	if err := json.Unmarshal([]byte(run.Stdout), &report); err != nil || strings.Contains(run.Stdout+run.Stderr, "SECRET") {
		w.t.Fatalf("diff printed a secret, or no report: %+v", run)
	}
	predicted := map[string]string{}
	for _, r := range report.Resources {
		text := strings.TrimSpace(string(r.Action) + " " + r.Reason)
		for _, c := range r.Changes {
			text += " " + strings.TrimPrefix(c.Path, "spec.forProvider.")
		}
		if r.Action == diff.Unknown {
			text += fmt.Sprint(r.Notes)
		}
		if r.Action != diff.Unchanged {
			predicted[r.Kind+"/"+r.Name] = text
		}
	}
	if (run.Code == 0) != (len(predicted) == 0) {
		w.t.Errorf("diff predicts %v, and ends with %+v", predicted, run)
	}
	return predicted
}

func (w *world) applyAll(manifests string) {
	w.t.Helper()
	for text := range strings.SplitSeq(completed(manifests), "---\n") {
		o := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(text), o); err != nil {
			w.t.Fatal(err)
		}
		o.SetNamespace(w.ns)
		if err := w.kube.Apply(w.t.Context(), client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("git")); err != nil {
			w.t.Fatal(err)
		}
	}
}

// leaves returns the scalars of a JSON value by path.
func leaves(path string, value any) map[string]string {
	out := map[string]string{}
	switch v := value.(type) {
	case map[string]any:
		for key, item := range v {
			maps.Copy(out, leaves(strings.TrimPrefix(path+"."+key, "."), item))
		}
	case []any:
		for i, item := range v {
			maps.Copy(out, leaves(fmt.Sprintf("%s[%d]", path, i), item))
		}
	default:
		out[path] = fmt.Sprint(v)
	}
	return out
}

// contract: G1
func TestDiffAgreesWithTheProvider(t *testing.T) {
	inBoth(t, func(t *testing.T, w *world) {
		cluster, err := client.New(narrow.Config(w.plane.RESTConfig(), w.ns), client.Options{Scheme: newScheme()})
		if err != nil {
			t.Fatal(err)
		}
		framework.Edit(w.t, w.kube, &v1alpha1.ProviderConfig{ObjectMeta: w.named("gateway")}, func(c *v1alpha1.ProviderConfig) {
			c.Spec.Certificates, c.Spec.TemplateExpressions = v1alpha1.CertificatesAllow, v1alpha1.TemplateExpressionsDeny
		})
		firstCA := strconv.Quote(certtest.CA("first"))
		manifests := strings.Replace(allKinds, "FIRST_CA", firstCA, 1)
		settle := func() {
			t.Helper()
			w.applyAll(manifests)
			framework.Eventually(w.t, patience, "diff finds no difference", func() error {
				if left := w.predict(cluster, manifests); len(left) > 0 {
					return fmt.Errorf("it predicts %v", left)
				}
				return nil
			})
		}

		created := w.predict(cluster, manifests)
		if actions := sets.New(slices.Collect(maps.Values(created))...); len(created) != 13 || !actions.Equal(sets.New("create")) || w.writes() > 0 {
			t.Fatalf("diff predicts %v for an empty gateway, and sent %d writes", created, w.writes())
		}
		settle()

		byGeneration := func(legacy, inPlace string) string {
			if w.inPlace {
				return inPlace
			}
			return legacy
		}
		collections := map[string]emulator.Kind{
			"RestApi": "rest-apis", "SubscriptionPlan": "subscription-plans", "Subscription": "subscriptions", "Mcp": "mcp-proxies", "ApiKey": "api-keys",
			"LlmProviderTemplate": "llm-provider-templates", "LlmProvider": "llm-providers", "LlmProxy": "llm-proxies", "Certificate": "certificates",
		}
		for _, step := range []struct {
			edits []string
			want  map[string]string
		}{
			{[]string{"path: /books", "path: /novels", "http://books", "http://novels", "Count: 100", "Count: 5", "status: ACTIVE", "status: REVOKED", "2100-", "2101-", firstCA, strconv.Quote(certtest.CA("second"))}, map[string]string{
				"RestApi/books": "update operations[0].path upstream.main.url", "SubscriptionPlan/gold": "update throttleLimitCount",
				"Subscription/app": "update status", "ApiKey/team-key": "update expiresAt", "Certificate/backend": "replace certificate",
			}},
			{[]string{"$.total", "$.all", "SECRET-tools-1", "SECRET-tools-2"}, map[string]string{
				"LlmProviderTemplate/acme": "update totalTokens.identifier", "LlmProvider/vendor": "update", "LlmProxy/chat": "update",
				"ManagedSecret/tools": "update value", "Mcp/tools": "update credentials",
			}},
			{[]string{"rotate-token: first", "rotate-token: second", "IdRef: {name: gold}", "IdRef: {name: silver}"}, map[string]string{
				"ApiKey/proxy-key": "update apiKey", "LlmProxy/chat": "update credentials",
				"Subscription/app": byGeneration("replace subscriptionPlanId", "update subscriptionPlanId"),
			}},
			{[]string{"metadata: {name: team-key}", "metadata: {name: team-key, annotations: {" + gatewayv1alpha1.AnnotationRotateToken + ": now}}"}, map[string]string{
				"ApiKey/team-key": "update apiKey",
			}},
			{[]string{"rotation: {overlap: 1h}", "rotation: {overlap: 1h}\n  suspended: true"}, map[string]string{"ApiKey/team-key": "delete"}},
		} {
			manifests = strings.NewReplacer(step.edits...).Replace(manifests)
			if d := cmp.Diff(step.want, w.predict(cluster, manifests)); d != "" {
				t.Fatalf("after the edits %q: -want +got:\n%s", step.edits, d)
			}
			_, before := w.gw.Do(http.MethodGet, "/rest-apis/books", nil)
			w.gw.ResetJournal()
			settle()

			for kind, collection := range collections {
				predicted := slices.ContainsFunc(slices.Collect(maps.Keys(step.want)), func(name string) bool { return strings.HasPrefix(name, kind+"/") })
				written := w.gw.Count(emulator.Match{Kind: collection, Writes: true}) > 0
				if predicted != written {
					t.Errorf("after the edits %q: a write of a %s is predicted: %t, and was sent: %t", step.edits, kind, predicted, written)
				}
			}
			_, after := w.gw.Do(http.MethodGet, "/rest-apis/books", nil)
			was, is := leaves("", before["spec"]), leaves("", after["spec"])
			changed := slices.DeleteFunc(slices.Sorted(maps.Keys(is)), func(path string) bool { return was[path] == is[path] })
			if want := strings.TrimPrefix(step.want["RestApi/books"], "update "); strings.Join(changed, " ") != want || len(was) != len(is) {
				t.Errorf("the provider changed %v of the API, and diff predicted %q", changed, want)
			}
		}

		for name, tc := range map[string]struct{ from, to, want string }{
			"immutable":         {"applicationId: shop", "applicationId: other", "refused ImmutableField"},
			"plan":              {"subscriptionPlanName: Gold", "subscriptionPlanName: Silver", byGeneration("refused LegacyGateway", "update") + " subscriptionPlanId"},
			"token":             {"SECRET-token-1", "SECRET-token-2", byGeneration("refused LegacyGateway", "update") + " subscriptionToken"},
			"removed field":     {"    subscriptionPlanName: Gold\n", "", byGeneration("refused LegacyGateway", "update") + " subscriptionPlanId"},
			"without an Update": {"replacementPolicy: Never\n  forProvider:", "managementPolicies: [Observe]\n  forProvider:\n    status: REVOKED", "refused"},
		} {
			if got := w.predict(cluster, strings.Replace(manifests, tc.from, tc.to, 1)); got["Subscription/shop"] != tc.want || len(got) > 1 {
				t.Errorf("%s: diff predicts %v, want %q", name, got, tc.want)
			}
		}

		onlySecret, _, _ := strings.Cut(strings.Replace(manifests, "SECRET-vendor-1", "SECRET-vendor-2", 1), "---\n")
		run := clitest.Run[diff.Command](t, clitest.Options{Cluster: cluster, Stdin: onlySecret}, "-n", w.ns, "-f", "-", "--provider-config", "gateway")
		if run.Code != 1 || !strings.HasPrefix(run.Stdout, "LlmProvider "+w.ns+"/vendor: update\n  credentials: changed, not shown\n") {
			t.Errorf("a Secret alone gives %+v", run)
		}

		alias, err := w.gw.Serve(t.Context(), emulator.Listen{})
		if err != nil {
			t.Fatal(err)
		}
		defer alias.Close()
		run = clitest.Run[diff.Command](t, clitest.Options{Cluster: cluster, Stdin: completed(manifests)}, "-n", w.ns, "-f", "-", "--provider-config", "gateway", "--endpoint", alias.URL())
		if run != (clitest.Result{}) {
			t.Errorf("applied manifests give %+v through a port-forward", run)
		}
	})
}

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
	"cmp"
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

const (
	liveSecret = "---\napiVersion: v1\nkind: Secret\nmetadata: {name: values}\nstringData: {token: SECRET-1, vendor: SECRET-2}\n"
	liveEstate = `---
kind: SubscriptionPlan
metadata: {name: gold}
spec: {forProvider: {planName: Gold, throttleLimitCount: 9, throttleLimitUnit: Hour}}
---
kind: RestApi
metadata: {name: books}
spec:
  forProvider:
    displayName: Books
    version: v1.0
    context: /books
    subscriptionPlans: [Gold]
    upstream: {main: {url: "http://books.example.org/v1"}}
    policies: [{name: cors, version: v1, params: {template: "${literal}"}}]
    operations: [{method: GET, path: /items}]
---
kind: Subscription
metadata: {name: shop}
spec: {forProvider: {apiId: books, applicationId: shop, status: ACTIVE, subscriptionTokenSecretRef: {name: values}}}
---
kind: Mcp
metadata: {name: tools}
spec:
  forProvider:
    displayName: Tools
    version: v1.0
    context: /tools
    upstream: {url: "https://tools.example.org", auth: {header: Authorization, valueSecretRef: {name: values, key: vendor}}}
`
)

// A prediction has edits of the live estate, and the resources that are then not unchanged, each
// with its action and a part of its notes.
type prediction struct {
	edits []string
	more  string
	want  map[string]string
}

func (w *world) check(cases map[string]prediction) {
	w.t.Helper()
	for name, tc := range cases {
		results := w.predict(withAPIVersion(strings.NewReplacer(tc.edits...).Replace(liveSecret+liveEstate) + tc.more))
		for resource := range tc.want {
			if _, ok := results[resource]; !ok {
				w.t.Errorf("%s: no result for %s", name, resource)
			}
		}
		for resource, r := range results {
			action, note, _ := strings.Cut(cmp.Or(tc.want[resource], string(Unchanged)), ": ")
			got := strings.TrimSpace(fmt.Sprint(r.Action, " ", r.Reason))
			for _, c := range r.Changes {
				got += " " + strings.TrimPrefix(c.Path, forProvider)
			}
			if got != action || !strings.Contains(strings.Join(r.Notes, "\n"), note) {
				w.t.Errorf("%s: %s is %q with %q, want %q with %q", name, resource, got, r.Notes, action, note)
			}
		}
	}
}

func newLiveWorld(t *testing.T, generation emulator.Generation) *world {
	t.Helper()
	w := newWorld(t, generation)
	w.apply(withAPIVersion(liveSecret + liveEstate))
	w.settle()
	return w
}

func subscriptionYAML(parameters string) string {
	return resourceYAML("Subscription", "new", "", "writeConnectionSecretToRef: {name: new}, forProvider: {applicationId: new, "+parameters+"}")
}

func TestFactsAtHand(t *testing.T) {
	type want = map[string]string
	w := newLiveWorld(t, emulator.InPlace)
	second := w.NewGateway(emulator.Options{})
	second.AddAPI("west")
	config := &v1alpha1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: "second"}}
	config.Spec.Endpoint, config.Spec.Credentials.Source = second.URL(), v1alpha1.CredentialsNone
	w.Add(config, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "shop"}})
	const atSecond = "providerConfigRef: {kind: ClusterProviderConfig, name: second}, "
	api := func(more string) string { return resourceYAML("RestApi", "new", "", apiSpec("new", more)) }
	in := func(namespace string) string {
		return strings.Replace(api(""), "{name: new", "{name: new, namespace: "+namespace, 1)
	}
	const expression = `, policies: [{name: cors, version: v1, params: {a: '{{ secret "key" }}'}}]`
	w.check(map[string]prediction{
		"Applied": {},
		"PlanNotOffered": {
			more: api(", subscriptionPlans: [Silver]") + subscriptionYAML("apiIdRef: {name: new}, subscriptionPlanName: Gold"),
			want: want{"RestApi/new": "create", "Subscription/new": `refused PlanMissing: does not offer the plan "Gold"`},
		},
		"PlanInactive": {
			edits: []string{"planName: Gold", "planName: Gold, status: INACTIVE"}, more: subscriptionYAML("apiId: books, subscriptionPlanIdRef: {name: gold}"),
			want: want{"SubscriptionPlan/gold": "update status", "Subscription/new": "refused PlanMissing: INACTIVE"},
		},
		"NoSuchPlanID": {more: subscriptionYAML("apiId: books, subscriptionPlanId: none"), want: want{"Subscription/new": "refused PlanMissing"}},
		"TokenTaken":   {more: subscriptionYAML("apiId: books, subscriptionTokenSecretRef: {name: values}"), want: want{"Subscription/new": "conflict Conflict: Subscription default/shop has the same token"}},
		"TokenOfAnotherAPI": {
			more: api("") + subscriptionYAML("apiId: new, subscriptionTokenSecretRef: {name: values}"), want: want{"RestApi/new": "create", "Subscription/new": "create"},
		},
		"RouteTaken": {
			more: strings.NewReplacer("/new", "/books", "path: /", "path: /items").Replace(api("")) + subscriptionYAML("apiIdRef: {name: new}"),
			want: want{"RestApi/new": "conflict RouteConflict", "Subscription/new": "refused ApiMissing"},
		},
		"NoNamespace":       {more: in("none"), want: want{"RestApi/new": `refused Refused: no namespace "none"`}},
		"Namespace":         {more: in("shop"), want: want{"RestApi/new": "create"}},
		"NamespaceInFiles":  {more: in("new") + "---\n{apiVersion: v1, kind: Namespace, metadata: {name: new}}", want: want{"RestApi/new": "create"}},
		"NoGatewaySecret":   {more: api(expression), want: want{"RestApi/new": `refused Refused: no secret "key"`}},
		"SecretInFiles":     {more: api(expression) + resourceYAML("ManagedSecret", "key", "", "forProvider: {valueSecretRef: {name: values, key: vendor}}"), want: want{"RestApi/new": "create", "ManagedSecret/key": "create"}},
		"UnusedPolicy":      {more: api(", policies: [{name: corz, version: v1}]"), want: want{"RestApi/new": `create: uses the policy "corz"`}},
		"SameAtTwoGateways": {more: api("") + resourceYAML("RestApi", "too", "new", atSecond+apiSpec("new", "")), want: want{"RestApi/new": "create", "RestApi/too": "create"}},
		"OwnGateway":        {more: resourceYAML("RestApi", "west", "", atSecond+apiSpec("west", "")), want: want{"RestApi/west": "conflict Conflict"}},
		"PlanOfOtherGateway": {
			more: strings.Replace(subscriptionYAML("apiId: west, subscriptionPlanName: Gold"), "spec: {", "spec: {"+atSecond, 1), want: want{"Subscription/new": "refused PlanMissing"},
		},
	})
}

// contract: G1
func TestUnknownValues(t *testing.T) {
	type want = map[string]string
	const (
		encrypted = `"ENC[AES256_GCM,data:SECRET,iv:a,tag:b,type:str]"`
		sealed    = "---\n{apiVersion: bitnami.com/v1alpha1, kind: SealedSecret, metadata: {name: values}, spec: {encryptedData: {token: %s}}}\n"
		external  = "---\n{apiVersion: external-secrets.io/v1, kind: ExternalSecret, metadata: {name: e}, spec: {target: {name: other}, dataFrom: [{}]}}\n"
	)
	token := want{"Subscription/shop": `unknown: key "token" of Secret values`}
	for _, generation := range []emulator.Generation{emulator.Legacy, emulator.InPlace} {
		w := newLiveWorld(t, generation)
		w.Add(&unstructured.Unstructured{Object: fields{
			"apiVersion": "bitnami.com/v1alpha1", "kind": "SealedSecret", "metadata": fields{"namespace": "default", "name": "values"}, "spec": fields{"encryptedData": fields{"token": "old"}},
		}})
		w.check(map[string]prediction{
			"SOPS": {
				edits: []string{"stringData: {token: SECRET-1, vendor: SECRET-2}", "sops: {version: 3.9.0}\ndata: {token: " + encrypted + ", vendor: " + encrypted + "}"},
				want:  want{"Subscription/shop": "unknown: decrypted", "Mcp/tools": "unknown: decrypted"},
			},
			"Flux":         {edits: []string{"SECRET-1", `"${TOKEN}"`}, want: token},
			"FluxIsOff":    {edits: []string{"SECRET-2", `"${A}"`, "{name: values}\n", "{name: values, labels: {kustomize.toolkit.fluxcd.io/substitute: disabled}}\n"}, want: want{"Mcp/tools": "refused Refused: placeholder"}},
			"VaultPath":    {edits: []string{"SECRET-1", `"<path:kv/data/shop#token>"`}, want: token},
			"VaultKey":     {edits: []string{"SECRET-1", "<token>", "{name: values}\n", "{name: values, annotations: {avp.kubernetes.io/path: kv}}\n"}, want: token},
			"InBase64":     {edits: []string{"stringData: {token: SECRET-1,", "data: {token: " + base64.StdEncoding.EncodeToString([]byte("<path:a#b>")) + "}\nstringData: {"}, want: token},
			"OtherKey":     {edits: []string{"SECRET-1", `"${TOKEN}"`, "SECRET-2", "SECRET-3"}, want: want{"Subscription/shop": "unknown", "Mcp/tools": "update credentials"}},
			"OtherField":   {edits: []string{"SECRET-1", `"${TOKEN}"`, "ACTIVE", "REVOKED"}, want: want{"Subscription/shop": "update status: unknown"}},
			"SealedAsIs":   {edits: []string{liveSecret, fmt.Sprintf(sealed, "old")}},
			"SealedAgain":  {edits: []string{liveSecret, fmt.Sprintf(sealed, "new")}, want: token},
			"NewExternal":  {more: external + subscriptionYAML("apiId: books, subscriptionTokenSecretRef: {name: other}"), want: want{"Subscription/new": "create: ExternalSecret e"}},
			"MoveExternal": {edits: []string{"Ref: {name: values", "Ref: {name: other"}, more: external, want: want{"Subscription/shop": "unknown", "Mcp/tools": "unknown"}},
			"InAField":     {edits: []string{"books.example.org", "${HOST}"}, want: want{"RestApi/books": "unknown: upstream.main.url"}},
			"InANumber":    {edits: []string{"Count: 9", `Count: "${LIMIT}"`}, want: want{"SubscriptionPlan/gold": "unknown: throttleLimitCount"}},
			"InALabel":     {edits: []string{"{name: gold}", `{name: gold, labels: {env: "${ENV}"}}`}},
			"BesideAnEdit": {edits: []string{"books.example.org", "${HOST}", "/items", "/all"}, want: want{"RestApi/books": "update operations[0].path: unknown"}},
			"InAChoice": {
				more: resourceYAML("SubscriptionPlan", "new", "", `forProvider: {planName: New, status: "${STATUS}"}`),
				want: want{"SubscriptionPlan/new": "create: status"},
			},
			"NotAdmitted": {
				more: resourceYAML("SubscriptionPlan", "new", "", `forProvider: {planName: New, throttleLimitCount: 1, throttleLimitUnit: "${UNIT}"}`) + subscriptionYAML("apiId: books, subscriptionPlanIdRef: {name: new}"),
				want: want{"SubscriptionPlan/new": "unknown: throttleLimitUnit", "Subscription/new": "unknown"},
			},
		})
	}
}

func TestEditedConfigMapOfACertificate(t *testing.T) {
	w := newWorld(t, emulator.Legacy)
	bundle := func(name string) string {
		return fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: ca}, data: {ca.crt: %q}}", certtest.CA(name))
	}
	first := bundle("first")
	w.Add(w.objects(first)["ConfigMap/ca"])
	w.apply(resourceYAML("Certificate", "backend", "", "forProvider: {certificateConfigMapRef: {name: ca}}"))
	w.settle()
	w.wantOutput(first)
	w.wantOutput(bundle("second"), "Certificate default/backend: replace", "it is not in the files")
	if got := w.predictPruning(first, ""); got["ConfigMap/ca"].Action != Delete || got["Certificate/backend"].Action != Refused {
		t.Errorf("a pruned ConfigMap gives %v", got)
	}
}

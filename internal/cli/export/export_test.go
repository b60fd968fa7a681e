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

package export

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
)

var update = flag.Bool("update", false, "Rewrite the expected output in testdata.")

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// filled returns a gateway with the objects of testdata/gateway.yaml.
func filled(t *testing.T, users ...emulator.User) *emulator.Server {
	t.Helper()
	ids := 0
	gw := must(emulator.Start(t.Context(), emulator.Options{Users: users, NewID: func() string { ids++; return fmt.Sprintf("id-%d", ids) }}))
	t.Cleanup(gw.Close)
	clitest.Fill(t, gw.Do, string(must(os.ReadFile("testdata/gateway.yaml"))))
	return gw
}

func run(t *testing.T, gw *emulator.Server, o clitest.Options, code int, args ...string) clitest.Result {
	t.Helper()
	r := clitest.Run[Command](t, o, append(args, "--endpoint", gw.URL())...)
	if r.Code != code || gw.Writes() > 0 || strings.Contains(r.Stdout+r.Stderr, "hidden-") {
		t.Fatalf("want exit code %d, no write and no secret; got %d, %d writes and\n%s%s", code, r.Code, gw.Writes(), r.Stdout, r.Stderr)
	}
	return r
}

// names returns kind/name of each manifest, without the hash at the end of a name.
func names(r clitest.Result) (all []string) {
	for _, o := range must(yamlfile.Parse([]byte(r.Stdout))) {
		name := o.GetName()
		if i := strings.LastIndex(name, "-"); len(name)-i == 11 && i > 0 {
			name = name[:i] + "-#"
		}
		all = append(all, o.GetKind()+"/"+name)
	}
	return all
}

func contains(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("%q is not in\n%s", part, text)
		}
	}
}

// api returns the request for an API. The metadata and the spec are YAML flow fields.
func api(handle, metadata, spec string) string {
	return fmt.Sprintf("- {path: /rest-apis, body: {kind: RestApi, metadata: {name: %q, %s}, spec: {displayName: x%x, version: v1, context: /x, operations: [{method: GET, path: /}], %s}}}\n", handle, metadata, handle, spec)
}

const backend = `upstream: {main: {url: "http://backend"}}, `

// contract: E3
func TestOutput(t *testing.T) {
	gw := filled(t)
	r := run(t, gw, clitest.Options{}, 0, "--manage", "-n", "shop")
	const file = "testdata/managed.yaml"
	if *update {
		must(0, os.WriteFile(file, []byte(r.Stdout), 0o600))
	}
	if diff := cmp.Diff(string(must(os.ReadFile(file))), r.Stdout); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
	contains(t, r.Stderr, "without a cluster", `LlmProvider "vendor" is only observed`)
	tokens := fmt.Sprintf("subscriptions: %d, keys: %d", strings.Count(r.Stdout, "\nkind: Subscription\n"), strings.Count(r.Stdout, "\nkind: ApiKey\n"))
	if contains(t, r.Stderr, tokens); strings.Count(r.Stderr, "only in the gateway's database") != 1 {
		t.Errorf("want one sentence on the tokens:\n%s", r.Stderr)
	}

	r = run(t, gw, clitest.Options{}, 0)
	if n := len(names(r)); strings.Count(r.Stdout, "managementPolicies:\n    - Observe\n") != n || strings.Contains(r.Stdout, "namespace:") {
		t.Errorf("want %d resources that only observe, without a namespace:\n%s", n, r.Stdout)
	}
}

func TestOneAPI(t *testing.T) {
	gw := filled(t)
	want := []string{"ManagedSecret/backend-key", "SubscriptionPlan/gold-plan", "RestApi/orders-v1", "Subscription/orders-v1-web-shop-#", "ApiKey/orders-v1-partner-a-#"}
	if diff := cmp.Diff(want, names(run(t, gw, clitest.Options{}, 0, "--api", "Orders_V1"))); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
	contains(t, run(t, gw, clitest.Options{}, 2, "--api", "typo").Stderr, `no RestApi with the handle "typo"`)
}

// contract: E2, E3
func TestUnfaithfulManifestsAreComments(t *testing.T) {
	gw := filled(t)
	before := names(run(t, gw, clitest.Options{}, 0))
	clitest.Fill(t, gw.Do, api("literals", `annotations: {kubectl.kubernetes.io/last-applied-configuration: hidden-7}`,
		backend+`policies: [{name: p, version: v1, params: {password: hidden-7, key: X-Key, token: [hidden-10], store: "redis://u:hidden-12@h", add: {header: Authorization, value: Bearer hidden-13}, clientSecret: {value: hidden-11}, headers: [{name: X-Api-Key, value: hidden-8}]}}]`)+
		api("userinfo", "", `upstream: {main: {url: "http://me:hidden-9@backend"}}`)+
		api("refused", `labels: {note: "a\n---\nkind: Secret\e[2J"}`, backend+"subscriptionPlans: ["+strings.Repeat("x", 256)+"]")+
		"- {path: /subscriptions, body: {apiId: literals, subscriptionToken: t}}\n")
	r := run(t, gw, clitest.Options{}, 1)
	if diff := cmp.Diff(before, slices.DeleteFunc(names(r), func(n string) bool { return n == "Subscription/literals-#" })); diff != "" || strings.Contains(r.Stdout, "\x1b") {
		t.Errorf("-want, +got:\n%s\n%s", diff, r.Stdout)
	}
	contains(t, r.Stdout, "\n    apiId: literals\n", "#   name: literals\n", "secretKeyRef:", "key: X-Key", "url: http://backend")
	contains(t, r.Stdout, "params.password looks like a secret", "headers[0].value looks like a secret",
		"token[0] looks like a secret", "clientSecret.value looks like a secret", "store looks like a secret", "add.value looks like a secret")
	contains(t, r.Stderr, "may repeat a credential", "password in a URL", "would refuse spec.forProvider.subscriptionPlans[0]", "Written as comments: 3")
}

// The credential has the same place in a Secret before and after the provider has moved it into a gateway secret.
//
// contract: E2, E3
func TestCredentialInAPolicyIsObserved(t *testing.T) {
	for _, value := range []string{"Bearer hidden-1", `{{ secret "xp-secret-1" }}`} {
		gw := filled(t)
		gw.AddSecret("xp-secret-1", "hidden-1")
		clitest.Fill(t, gw.Do, api("billing", "", backend+"policies: [{name: set-headers, version: v1, params: {request: {headers: [{name: Authorization, value: '"+value+"'}]}}}]"))
		r := run(t, gw, clitest.Options{}, 0, "--api", "billing", "--manage")
		contains(t, r.Stdout, "\n  managementPolicies:\n    - Observe\n", "name: billing-restapi\n", `into key "value-1" of Secret "billing-restapi"`)
		contains(t, r.Stderr, `RestApi "billing" is only observed`)
	}
}

func TestDeniedExpressions(t *testing.T) {
	for value, denied := range map[string]bool{`{{ env "KEY" }}`: true, `{{ secret "xp-secret-1" }}`: false} {
		mg := &v1alpha1.RestApi{}
		p, d := &mg.Spec.ForProvider, &draft{resource: mg}
		must(0, json.Unmarshal(fmt.Appendf(nil, `{"annotations":{"a":"{{"},"policies":[{"params":{"token":%q}}]}`, value), p))
		must(0, removeSecrets(d, p))
		must(0, (&exporter{options: options{expressionsDenied: true}}).checkExpressions(d))
		if len(d.needs) != 1 || strings.Contains(d.needs[0], "denies") != denied {
			t.Errorf("%s: got the steps %q", value, d.needs)
		}
	}
}

// contract: E4
func TestOwnersAndNames(t *testing.T) {
	gw := filled(t)
	clitest.Fill(t, gw.Do, api("theirs", "annotations: {apiplatform.crossplane.io/owner: other/ns/theirs}", backend)+api("Stock", "", backend)+
		"- {path: /subscriptions, body: {apiId: theirs, subscriptionToken: t}}\n")
	gold := gw.Plans()[slices.IndexFunc(gw.Plans(), func(p emulator.Plan) bool { return p.PlanName == "Gold Plan" })]
	plan := &v1alpha1.SubscriptionPlan{ObjectMeta: metav1.ObjectMeta{Namespace: "platform", Name: "gold"}}
	// The provider reaches the gateway at another address.
	plan.Status.Deployed, plan.Status.AtProvider = true, v1alpha1.SubscriptionPlanObservation{ID: gold.ID, Endpoint: "http://gateway.invalid", CreationStamp: new(metav1.NewMicroTime(gold.CreatedAt))}
	elsewhere := &v1alpha1.Mcp{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "tools"}}
	elsewhere.Status.Deployed, elsewhere.Status.AtProvider = true, v1alpha1.ArtifactObservation{ID: "tools", Endpoint: "http://other.invalid"}
	cluster := fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithObjects(plan, elsewhere).Build()

	r := run(t, gw, clitest.Options{Cluster: cluster}, 0, "--manage")
	contains(t, r.Stderr, `Skipped SubscriptionPlan "Gold Plan": it belongs to SubscriptionPlan platform/gold`, `Skipped RestApi "theirs": it belongs to other/ns/theirs`, `of API "theirs" is only observed`)
	contains(t, r.Stdout, "subscriptionPlanName: Gold Plan", "apiId: theirs", "name: stock\n  annotations:\n    crossplane.io/external-name: stock\n")
	got := strings.Join(names(r), " ")
	contains(t, got, "ManagedSecret/unused SubscriptionPlan/gold-plan-# RestApi/orders-v1 RestApi/stock RestApi/stock-# Mcp/tools-# Subscription/")
}

// contract: E5
func TestRequests(t *testing.T) {
	gw := filled(t)
	requests := func() int {
		gw.ResetJournal()
		run(t, gw, clitest.Options{}, 0)
		return gw.Count(emulator.Match{})
	}
	few := requests()
	for i := range 50 {
		gw.AddSubscription(emulator.Subscription{APIHandle: "stock"}, fmt.Sprint(i))
	}
	if many := requests(); many != few {
		t.Errorf("50 more subscriptions raised the requests from %d to %d", few, many)
	}
}

// contract: E5
func TestRoles(t *testing.T) {
	gw := filled(t, emulator.User{Name: "dev", Password: "pw", Roles: []emulator.Role{emulator.RoleDeveloper}})
	r := run(t, gw, clitest.Options{Env: map[string]string{"APIPLATFORM_USERNAME": "dev", "APIPLATFORM_PASSWORD": "pw"}}, 1)
	if diff := cmp.Diff([]string{"RestApi/orders-v1", "RestApi/stock", "Mcp/tools", "LlmProvider/vendor", "LlmProxy/chat"}, names(r)); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
	contains(t, r.Stderr, "objects of kind Subscription may be missing", "lack the role")
	contains(t, run(t, gw, clitest.Options{}, 2).Stderr, "cannot log in to the gateway", "credentials were not accepted")
}

// contract: E3
func TestFolder(t *testing.T) {
	gw, dir := filled(t), filepath.Join(t.TempDir(), "new")
	clitest.Fill(t, gw.Do, `[{path: /subscription-plans, body: {planName: "../../Up"}}]`)
	want := len(names(run(t, gw, clitest.Options{}, 0)))
	run(t, gw, clitest.Options{}, 0, "-d", dir)
	if r := run(t, gw, clitest.Options{}, 0, "-d", dir); r.Stdout != "" || len(must(os.ReadDir(dir))) != want {
		t.Errorf("want %d files and no output, got %v and %q", want, must(os.ReadDir(dir)), r.Stdout)
	}
	observes := func() bool {
		return strings.Contains(string(must(os.ReadFile(filepath.Join(dir, "subscriptionplan-up.yaml")))), "Observe")
	}
	if r := run(t, gw, clitest.Options{}, 2, "-d", dir, "--manage"); !observes() || !strings.Contains(r.Stderr, "add --overwrite") {
		t.Errorf("a file was replaced without --overwrite: %s", r.Stderr)
	}
	// A second link to the old file shows whether that file was written in place.
	file, link := filepath.Join(dir, "subscriptionplan-up.yaml"), filepath.Join(t.TempDir(), "old")
	must(0, os.Chmod(file, 0o600))
	must(0, os.Link(file, link))
	if run(t, gw, clitest.Options{}, 0, "-d", dir, "--manage", "--overwrite"); observes() {
		t.Error("--overwrite kept a file")
	}
	if mode := must(os.Stat(file)).Mode().Perm(); mode != 0o600 || !strings.Contains(string(must(os.ReadFile(link))), "Observe") {
		t.Errorf("--overwrite wrote in place, or changed the mode to %v", mode)
	}
}

// contract: U4
func TestUnknownFields(t *testing.T) {
	gw := must(emulator.Start(t.Context(), emulator.Options{Version: emulator.Version20260924}))
	t.Cleanup(gw.Close)
	gw.StoreFutureField()
	clitest.Fill(t, gw.Do, api("retrying", "", backend+"resilience: {retry: {statusCodes: [587]}}"))
	r := run(t, gw, clitest.Options{}, 0, "--manage")
	contains(t, r.Stderr, "spec.resilience.retry", "is only observed")
	contains(t, r.Stdout, "spec.resilience.retry", "spec.unknownFields", "- Observe")
	if strings.Contains(r.Stdout+r.Stderr, "587") {
		t.Errorf("the output has the value:\n%s%s", r.Stdout, r.Stderr)
	}
}

// contract: U7
func TestAuthPolicy(t *testing.T) {
	gw := must(emulator.Start(t.Context(), emulator.Options{Version: emulator.Version20260924}))
	t.Cleanup(gw.Close)
	clitest.Fill(t, gw.Do, `- {path: /mcp-proxies, body: {kind: Mcp, metadata: {name: tools}, spec: {displayName: Tools, version: v1, context: /tools, specVersions: ["2026-07-28"],
   upstream: {url: "http://backend", auth: {type: oauth2, policyParams: {clientId: gateway, clientSecret: hidden-secret}}}}}}`)
	r := run(t, gw, clitest.Options{}, 0, "--manage")
	contains(t, r.Stdout, "the gateway does not return the policyParams of an auth", "- Observe", "type: oauth2", "policyParams: {}", "specVersions:")
}

// contract: E3
func TestValuesForABackend(t *testing.T) {
	policy := func(params string) string {
		return backend + "policies: [{name: p, version: v1, params: {" + params + "}}]"
	}
	address := func(url string) string { return `upstream: {main: {url: "` + url + `"}}` }
	const check = "are no credentials: spec.forProvider."
	for spec, want := range map[string]struct {
		code    int
		message string
	}{
		policy("request: {headers: [{name: X-Auth-Key, value: hidden-1}]}"):                   {0, "value looks like a secret"},
		policy("queryRewrite: {rules: [{action: Add, name: key, value: hidden-1}]}"):          {0, "value looks like a secret"},
		policy(`endpoint: "https://b?code=hidden-1"`):                                         {0, "endpoint looks like a secret"},
		address("https://hidden-1@b"):                                                         {1, "in a URL"},
		address("https://b?api_key=hidden-1"):                                                 {1, "in a URL"},
		policy("request: {headers: [{name: X-Sesame, value: open}]}"):                         {0, check + "policies[0].params.request.headers[0].value"},
		policy(`headers: {X-Sesame: 'open{{ env "X" }}'}`):                                    {0, check + "policies[0].params.headers.X-Sesame"},
		policy(`endpoint: 'https://{{ env "U" }}:open@b'`):                                    {0, check + "policies[0].params.endpoint"},
		policy(`headers: {X-Sesame: 'Bearer {{ env "X" }}'}`):                                 {},
		policy("headers: {X-Sesame: open}"):                                                   {0, check + "policies[0].params.headers.X-Sesame"},
		address("https://b?sesame=open"):                                                      {0, check + "upstream.main.url"},
		policy("key: X-Key, allowedHeaders: [A], response: {headers: [{name: A, value: b}]}"): {},
	} {
		gw := filled(t)
		clitest.Fill(t, gw.Do, api("sender", "", spec))
		r := run(t, gw, clitest.Options{}, want.code)
		if contains(t, r.Stderr, want.message); want.message == "" && strings.Contains(r.Stderr, check) {
			t.Errorf("%s: a false warning: %s", spec, r.Stderr)
		}
	}
}

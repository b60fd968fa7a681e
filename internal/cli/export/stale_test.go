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
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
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
)

// exported returns a gateway, and a folder with its export.
func exported(t *testing.T) (gw *emulator.Server, dir string) {
	t.Helper()
	gw, dir = filled(t), t.TempDir()
	run(t, gw, clitest.Options{}, 0, "--manage", "-d", dir)
	return gw, dir
}

func remove(t *testing.T, gw *emulator.Server, paths ...string) {
	t.Helper()
	for _, path := range paths {
		if status, answer := gw.Do(http.MethodDelete, path, nil); status >= http.StatusMultipleChoices {
			t.Fatalf("DELETE %s: %d %v", path, status, answer)
		}
	}
}

func subscriptionOf(gw *emulator.Server, api string) emulator.Subscription {
	all := gw.Subscriptions()
	return all[slices.IndexFunc(all, func(s emulator.Subscription) bool { return s.APIHandle == api })]
}

func contents(dir string) map[string]string {
	all := map[string]string{}
	for _, file := range must(filepath.Glob(filepath.Join(dir, "*.*"))) {
		all[file] = string(must(os.ReadFile(file)))
	}
	return all
}

// wantNamed checks which files of a folder the warnings start with. A # stands for the hash in a name.
func wantNamed(t *testing.T, r clitest.Result, dir string, want ...string) {
	t.Helper()
	var got []string
	for _, m := range regexp.MustCompile(`(?mi)^warning: `+regexp.QuoteMeta(dir)+`.([^:]+):`).FindAllStringSubmatch(r.Stderr, -1) {
		got = append(got, regexp.MustCompile(`-[0-9a-f]{10}\.`).ReplaceAllString(m[1], "-#."))
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("files in warnings: -want, +got:\n%s\n%s", diff, r.Stderr)
	}
}

// contract: E4
func TestStaleFilesAreNamedAndKept(t *testing.T) {
	gw, dir := exported(t)
	wantNamed(t, run(t, gw, clitest.Options{}, 0, "--manage", "-d", dir), dir)
	before := contents(dir)

	// A key's name is unique only within its parent.
	clitest.Fill(t, gw.Do, `[{path: /rest-apis/stock/api-keys, body: {name: partner_a, apiKey: hidden-7-hidden-7-hidden-7-hidden-7-hidden-7}}]`)
	remove(t, gw, "/subscriptions/"+subscriptionOf(gw, "Orders_V1").ID, "/rest-apis/Orders_V1", "/secrets/unused", "/mcp-proxies/tools")
	for _, args := range [][]string{{"--overwrite"}, nil} {
		r := run(t, gw, clitest.Options{}, 0, append(args, "--manage", "-d", dir)...)
		wantNamed(t, r, dir, "apikey-orders-v1-partner-a-#.yaml", "managedsecret-unused.yaml", "mcp-tools.yaml", "restapi-orders-v1.yaml", "subscription-orders-v1-web-shop-#.yaml")
		contains(t, r.Stderr, `the gateway has no RestApi "Orders_V1"`)
	}
	after := contents(dir)
	maps.DeleteFunc(after, func(file, _ string) bool { return before[file] == "" })
	if diff := cmp.Diff(before, after); diff != "" {
		t.Errorf("files were changed or deleted: -want, +got:\n%s", diff)
	}
}

// contract: E4
func TestStaleFileOfRenamedObject(t *testing.T) {
	gw, dir := exported(t)
	gold := subscriptionOf(gw, "Orders_V1").SubscriptionPlanID
	if status, answer := gw.Do(http.MethodPut, "/subscription-plans/"+gold, map[string]string{"planName": "Platinum"}); status != http.StatusOK {
		t.Fatal(status, answer)
	}
	// The other plan takes over the name gold-plan, and so leaves its own file behind.
	r := run(t, gw, clitest.Options{}, 0, "--manage", "-d", dir, "--overwrite")
	wantNamed(t, r, dir, "subscriptionplan-gold-plan-#.yaml")
	contains(t, r.Stderr, "is now in subscriptionplan-gold-plan.yaml")
}

// contract: E4
func TestUnreadObjectsAreNotStale(t *testing.T) {
	gw, dir := exported(t)
	narrowed := func() clitest.Result {
		return run(t, gw, clitest.Options{}, 0, "--manage", "-d", dir, "--api", "stock")
	}
	wantNamed(t, narrowed(), dir)

	remove(t, gw, "/subscriptions/"+subscriptionOf(gw, "stock").ID)
	wantNamed(t, narrowed(), dir, "subscription-stock-#.yaml")

	remove(t, gw, "/subscriptions/"+subscriptionOf(gw, "Orders_V1").ID, "/rest-apis/Orders_V1")
	wantNamed(t, narrowed(), dir, "apikey-orders-v1-partner-a-#.yaml", "restapi-orders-v1.yaml", "subscription-orders-v1-web-shop-#.yaml", "subscription-stock-#.yaml")

	// A developer may list APIs, but no secrets, plans, subscriptions or keys.
	gw = filled(t, emulator.User{Name: "dev", Password: "pw", Roles: []emulator.Role{emulator.RoleDeveloper}})
	remove(t, gw, "/mcp-proxies/tools")
	developer := clitest.Options{Env: map[string]string{"APIPLATFORM_USERNAME": "dev", "APIPLATFORM_PASSWORD": "pw"}}
	wantNamed(t, run(t, gw, developer, 1, "-d", dir, "--overwrite"), dir, "mcp-tools.yaml")
}

// contract: E4
func TestFileOfReplacedSubscriptionIsNotStale(t *testing.T) {
	gw, dir := exported(t)
	file := must(filepath.Glob(filepath.Join(dir, "subscription-stock-*")))[0]
	remove(t, gw, "/subscriptions/"+subscriptionOf(gw, "stock").ID)
	gw.AddSubscription(emulator.Subscription{APIHandle: "stock"}, "rotated")

	owner := &v1alpha1.Subscription{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: strings.TrimSuffix(strings.TrimPrefix(filepath.Base(file), "subscription-"), ".yaml")}}
	owner.Status.Deployed, owner.Status.AtProvider = true, v1alpha1.SubscriptionObservation{ID: subscriptionOf(gw, "stock").ID, Endpoint: gw.URL()}
	cluster := fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithObjects(owner).Build()
	wantNamed(t, run(t, gw, clitest.Options{Cluster: cluster}, 0, "--manage", "-d", dir), dir)
}

// contract: E4
func TestUsersFiles(t *testing.T) {
	const (
		head = "apiVersion: gateway.apiplatform.crossplane.io/v1alpha1\nkind: RestApi\n"
		gone = head + "metadata:\n  name: gone\n  annotations: {crossplane.io/external-name: gone}\n"
	)
	gw, dir := exported(t)
	must(0, os.Mkdir(filepath.Join(dir, "staging"), 0o700))
	for name, text := range map[string]string{
		"broken.yaml":       gone + "spec: [\n",
		"merged.yml":        "kind: Namespace\n---\n" + gone,
		"windows.YAML":      "\ufeff" + strings.ReplaceAll(gone, "\n", "\r\n"),
		"new.yaml":          head + "metadata: {name: new}\n",
		"other-config.yaml": gone + "spec: {providerConfigRef: {kind: ClusterProviderConfig, name: staging}}\n",
		"operator.yaml":     strings.Replace(gone, "gateway.apiplatform.crossplane.io", "gateway.api-platform.wso2.com", 1),
		"template.yaml":     "{{ if .Values.enabled }}\n- [",
		"built-in.yaml":     strings.NewReplacer("RestApi", "LlmProviderTemplate", "gone", "openai").Replace(gone),
		"notes.txt":         gone,
		"staging/api.yaml":  gone,
	} {
		must(0, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	before := contents(dir)
	wantNamed(t, run(t, gw, clitest.Options{}, 0, "--manage", "-d", dir, "--overwrite"), dir, "broken.yaml", "merged.yml", "windows.YAML")
	if diff := cmp.Diff(before, contents(dir)); diff != "" {
		t.Errorf("files were changed or deleted: -want, +got:\n%s", diff)
	}
}

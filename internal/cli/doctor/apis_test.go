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
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// onOwners returns the check owners as text, and a line for each object that it names.
func (f *fixture) onOwners(code int) (text string, lines []string) {
	f.Helper()
	args := []string{"--endpoint", f.gw.URL(), "--skip", notOfSecrets + ",policies,contexts,expiry"}
	run := clitest.Run[Command](f, f.Options, append(args, "-o", "json")...)
	var r Report
	if err := json.Unmarshal([]byte(run.Stdout), &r); err != nil || run.Code != code {
		f.Fatalf("got %+v, want exit %d", run, code)
	}
	add := func(label string, objects []Object) {
		for _, o := range objects {
			lines = append(lines, strings.TrimSuffix(fmt.Sprintf("%s %s/%s: %s", label, o.Kind, o.Name, o.Detail), ": "))
		}
	}
	for _, finding := range slices.Concat(r.Findings, r.Notes) {
		add(string(finding.Severity), finding.Objects)
	}
	for _, gap := range r.NotChecked {
		add("not checked", gap.Objects)
	}
	return clitest.Run[Command](f, f.Options, args...).Stdout, lines
}

// contract: G3
func TestUnmanagedAPIs(t *testing.T) {
	f := newFixture(t, emulator.Options{})
	f.addAPI("guarded", "/guarded", validated)
	f.addAPI("watched", "/watched", validated)
	f.addAPI("imported", "/imported", nil)
	f.addAPI("open", "/open", nil)
	f.addAPI("half", "/half", fields{"operations": []fields{{"method": "GET", "path": "/"}, {"method": "PUT", "path": "/", "policies": validated["policies"]}}})
	f.gw.AddLLMProvider("vendor", "openai")
	for _, owner := range []string{"here/shop/billing", "here/shop/orphan", "here/shop/rebuilt", "other/shop/billing"} {
		f.addAPIOf(owner, "value")
	}
	resource := func(name, id string, owns bool) client.Object {
		mg := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name}}
		if mg.Status.Deployed, mg.Status.AtProvider.ID, mg.Status.AtProvider.Endpoint = owns, id, f.gw.Endpoint(); owns {
			record.WriteBaseline(mg, record.Baseline{ID: id, Owner: "here/shop/" + name})
		}
		return mg
	}
	f.Cluster = fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithObjects(
		resource("billing", "here-shop-billing", true), resource("import", "imported", true), resource("watcher", "watched", false), resource("rebuilt", "", false)).Build()

	text, lines := f.onOwners(0)
	f.want(lines,
		"note LlmProvider/vendor: open to all callers",
		"note RestApi/half: some operations are open",
		"note RestApi/here-shop-orphan: its resource was shop/orphan; open to all callers",
		"note RestApi/open: open to all callers",
		"note RestApi/guarded",
		"note RestApi/watched: observed by RestApi shop/watcher",
		"not checked RestApi/other-shop-billing: open to all callers")
	if !strings.Contains(text, `cluster "other": RestApi/other-shop-billing`) {
		t.Errorf("the other cluster is not named in\n%s", text)
	}

	// Only the cluster knows who manages an API, because an import without the policy Update writes no owner.
	f.Cluster = nil
	if _, lines = f.onOwners(0); len(lines) != 10 || slices.ContainsFunc(lines, func(l string) bool { return !strings.HasPrefix(l, "not checked") }) {
		t.Errorf("without a cluster, got %q", lines)
	}
}

// contract: G3, R18
func TestSoftDeletedAPI(t *testing.T) {
	// The provider sends an undeploy without policies if the gateway refuses its own copy.
	for name, undeploy := range map[string]fields{"Whole": nil, "WithoutPolicies": {"policies": nil}} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, emulator.Options{})
			f.withOwnAPI()
			f.addAPIOf("here/shop/books", translate.SecretExpression(f.addSecretOf("here/shop/books")))
			f.gw.AddSubscription(emulator.Subscription{APIID: "here-shop-books"}, "SECRET")
			f.gw.AddAPIKey("/rest-apis/here-shop-books", "partner", "")
			clitest.SoftDelete(t, f.gw.Do, "/rest-apis/here-shop-books", "here/shop/books", undeploy)

			text, lines := f.onOwners(1)
			f.want(lines, "warning RestApi/here-shop-books: its resource was shop/books; subscriptions: 1; keys: 1")
			for _, way := range []string{"crossplane.io/external-name: here-shop-books", "DELETE /rest-apis/here-shop-books"} {
				if !strings.Contains(text, way) {
					t.Errorf("%q is not in\n%s", way, text)
				}
			}
			f.Cluster = nil
			if _, lines = f.onOwners(1); !slices.Contains(lines, `warning RestApi/here-shop-books: its resource was shop/books in cluster "here"; subscriptions: 1; keys: 1`) {
				t.Errorf("without a cluster, got %q", lines)
			}

			f.do(http.MethodDelete, "/rest-apis/here-shop-books", nil)
			f.do(http.MethodDelete, "/rest-apis/here-shop-billing", nil)
			_, lines = f.onOwners(0)
			if slices.ContainsFunc(lines, func(l string) bool { return strings.Contains(l, "RestApi/") }) {
				t.Errorf("after the deletion, got %q", lines)
			}
		})
	}
}

// contract: G3
func TestManyUnmanagedAPIsStayReadable(t *testing.T) {
	f := newFixture(t, emulator.Options{})
	f.withOwnAPI()
	for i := range 30 {
		f.addAPI(fmt.Sprint("guarded-", i), fmt.Sprint("/guarded-", i), validated)
		f.addAPI(fmt.Sprint("deleted-", i), fmt.Sprint("/deleted-", i), nil)
		clitest.SoftDelete(t, f.gw.Do, fmt.Sprint("/rest-apis/deleted-", i), "here/shop/gone", nil)
	}
	f.addAPI("wide-open", "/open", nil)
	text, lines := f.onOwners(1)
	if len(lines) != 61 || strings.Count(text, "\n") > 40 || !strings.Contains(text, "RestApi/wide-open") || !strings.Contains(text, "DELETE /rest-apis/HANDLE") {
		t.Errorf("got %d objects, and\n%s", len(lines), text)
	}
}

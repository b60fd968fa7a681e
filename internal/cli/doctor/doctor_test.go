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
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

type fields = map[string]any

type fixture struct {
	*testing.T
	gw *emulator.Server
	clitest.Options
}

func newFixture(t *testing.T, o emulator.Options) *fixture {
	t.Helper()
	gw, err := emulator.Start(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(gw.Close)
	return &fixture{T: t, gw: gw}
}

func (f *fixture) do(method, path string, body any) {
	f.Helper()
	if status, answer := f.gw.Do(method, path, body); status >= 300 {
		f.Fatalf("%s %s: %d %v", method, path, status, answer)
	}
}

// addAPI creates an API with one operation, and with the fields of more.
func (f *fixture) addAPI(handle, context string, more fields) {
	f.Helper()
	spec := fields{"displayName": handle, "version": "v1.0", "context": context,
		"upstream": fields{"main": fields{"url": "http://backend.example.com"}}, "operations": []any{fields{"method": "GET", "path": "/"}}}
	for key, value := range more {
		spec[key] = value
	}
	f.do(http.MethodPost, "/rest-apis", fields{"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "RestApi", "metadata": fields{"name": handle}, "spec": spec})
}

// check runs doctor, and returns one line for each finding, note and gap. Nearly every API of these tests is made by
// hand, so it leaves the lines about that to apis_test.go and upgrade_test.go.
func (f *fixture) check(code int, args ...string) (about Gateway, lines []string) {
	f.Helper()
	f.gw.ResetJournal()
	run := clitest.Run[Command](f, f.Options, append(args, "--skip", "upgrade", "-o", "json", "--endpoint", f.gw.URL())...)
	var r Report
	if err := json.Unmarshal([]byte(run.Stdout), &r); err != nil || run.Code != code || f.gw.Writes() > 0 || strings.Contains(run.Stdout, "SECRET") {
		f.Fatalf("got %+v after %d writes, want exit %d", run, f.gw.Writes(), code)
	}
	r.Notes = slices.DeleteFunc(r.Notes, func(n Finding) bool { return strings.HasPrefix(n.Problem, unmanagedAPIs) })
	r.NotChecked = slices.DeleteFunc(r.NotChecked, func(g Gap) bool { return g.Subject == unjudgedAPIs })
	names := func(objects []Object) (text string) {
		for _, o := range objects {
			text += " " + o.Name
		}
		return text
	}
	for _, finding := range slices.Concat(r.Findings, r.Notes) {
		if lines = append(lines, finding.Check+" "+string(finding.Severity)+names(finding.Objects)); finding.Remedy == "" {
			f.Errorf("%+v has no remedy", finding)
		}
	}
	for _, gap := range r.NotChecked {
		lines = append(lines, gap.Check+" not checked"+names(gap.Objects))
	}
	return r.Gateway, lines
}

func (f *fixture) want(got []string, want ...string) {
	f.Helper()
	if d := cmp.Diff(want, got); d != "" {
		f.Errorf("-want +got:\n%s", d)
	}
}

var validated = fields{"policies": []any{fields{"name": "subscription-validation", "version": "v1"}}}

func TestHealthyGateway(t *testing.T) {
	for version, o := range map[string]emulator.Options{"1.1.0": {Version: emulator.Version110}, "1.2.0 or later": {}} {
		f := newFixture(t, o)
		f.gw.AddAPI("books")
		about, lines := f.check(0)
		if f.want(lines); !about.Reachable || about.Version != version || about.Role != "admin" || about.Generation != "" {
			t.Errorf("got %+v", about)
		}
	}
}

// contract: G3
func TestStartup(t *testing.T) {
	f := newFixture(t, emulator.Options{})
	f.gw.AddSecret("gone", "SECRET")
	f.gw.AddSecret("kept", "SECRET")
	for _, secret := range []string{"gone", "kept"} {
		f.addAPI("uses-"+secret, "/"+secret, fields{"policies": []any{fields{"name": "set-headers", "version": "v1", "params": fields{"key": `{{ secret "` + secret + `" }}`}}}})
	}
	f.gw.AddTemplate("acme")
	f.gw.AddLLMProvider("vendor", "acme")
	f.gw.AddLLMProvider("spare", "openai")
	f.gw.AddLLMProvider("built-in", "openai")
	f.gw.AddLLMProxy("chat", "vendor", "spare")
	f.do(http.MethodPost, "/mcp-proxies", fields{"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "Mcp", "metadata": fields{"name": "tools"}, "spec": fields{
		"displayName": "tools", "version": "v1.0", "context": "/tools",
		"upstream": fields{"url": "http://tools.example.com", "auth": fields{"type": "api-key", "header": "Authorization", "value": "SECRET"}},
	}})
	_, lines := f.check(0, "--skip", "contexts")
	f.want(lines, "specs note built-in spare vendor", "specs note chat", "specs note tools", "specs note chat", "startup not checked tools")

	for _, path := range []string{"/secrets/gone", "/llm-provider-templates/acme", "/llm-provider-templates/openai", "/llm-providers/spare"} {
		f.do(http.MethodDelete, path, nil)
	}
	_, lines = f.check(1, "--skip", "contexts")
	if f.want(lines, "startup error uses-gone", "startup error vendor built-in", "startup error chat",
		"specs note built-in vendor", "specs note chat", "specs note tools", "specs note chat", "startup not checked tools"); f.gw.CanRestart() == nil {
		t.Error("the gateway can restart")
	}
}

func TestPoliciesAndContexts(t *testing.T) {
	f := newFixture(t, emulator.Options{})
	f.addAPI("checked", "/checked", validated)
	f.addAPI("subscribed", "/a/$version", nil)
	f.addAPI("offers-plans", "/a/v1.0", fields{"subscriptionPlans": []any{"Gold"}})
	f.addAPI("other-host", "/a/v1.0", fields{"vhosts": fields{"main": "a.example.org"}})
	f.addAPI("public", "/public", nil)
	for _, api := range []string{"checked", "subscribed"} {
		f.gw.AddSubscription(emulator.Subscription{APIID: api}, "SECRET")
	}
	about, lines := f.check(1)
	f.want(lines, "policies error offers-plans subscribed", "contexts error offers-plans subscribed", "expiry not checked", "owners not checked")
	if about.Generation != "Legacy" || about.ID != f.gw.GatewayID() {
		t.Errorf("got %+v", about)
	}
}

func TestMcpWithoutSubscriptionPolicy(t *testing.T) {
	f := newFixture(t, emulator.Options{Version: emulator.Version200Alpha})
	f.gw.AddMCP("public")
	f.gw.AddMCP("subscribed")
	f.do(http.MethodPost, "/subscriptions", fields{"apiId": "subscribed", "subscriptionToken": "SECRET"})
	f.addAPI("subscribed", "/books", nil) // It shares only the handle.
	_, lines := f.check(1)
	f.want(lines, "policies error subscribed", "expiry not checked", "owners not checked")
}

func TestConditionalSubscriptionPolicy(t *testing.T) {
	f := newFixture(t, emulator.Options{})
	f.addAPI("sometimes", "/sometimes", fields{
		"subscriptionPlans": []any{"Gold"}, "policies": []any{fields{"name": "subscription-validation", "version": "v1", "executionCondition": "false"}},
	})
	_, lines := f.check(1)
	f.want(lines, "policies warning sometimes")
}

func TestPublicOperation(t *testing.T) {
	f := newFixture(t, emulator.Options{})
	add := func(handle, public, condition string) {
		policy := fields{"name": "subscription-validation", "version": "v1", "executionCondition": condition}
		f.addAPI(handle, "/"+handle, fields{"subscriptionPlans": []string{"Gold"}, "operations": []fields{
			{"method": "GET", "path": public}, {"method": "GET", "path": "/items", "policies": []fields{policy}},
		}})
	}
	add("books", "/health", "")
	if run := clitest.Run[Command](t, f.Options, "--endpoint", f.gw.URL()); run.Code != 0 || !strings.Contains(run.Stdout, "RestApi/books (GET /health)") {
		t.Errorf("got %+v", run)
	}
	add("never", "/health", "false")
	add("wide", "/*", "")
	_, lines := f.check(1)
	f.want(lines, "policies error never wide", "policies note books", "specs note wide")
}

func TestIdentityExpiry(t *testing.T) {
	f := newFixture(t, emulator.Options{Version: emulator.Version2026100})
	soon := time.Now().Add(72 * time.Hour)
	f.gw.AddClientCA("callers", certtest.Until("callers", soon))
	f.gw.AddIdentity("gateway", certtest.Until("gateway", soon), certtest.Key("gateway"))
	_, lines := f.check(1)
	f.want(lines, "expiry warning callers", "expiry warning gateway")
}

func TestOwnersAndExpiry(t *testing.T) {
	f := newFixture(t, emulator.Options{Generation: emulator.InPlace})
	f.addAPI("books", "/books", validated)
	soon := time.Now().Add(72 * time.Hour).Truncate(time.Second)
	f.gw.AddCertificate("soon", certtest.Until("soon", soon))
	f.gw.AddCertificate("late", certtest.Until("late", soon.AddDate(1, 0, 0)))
	f.do(http.MethodPost, "/rest-apis/books/api-keys", fields{"name": "old-key", "apiKey": strings.Repeat("SECRET", 7), "expiresAt": soon})
	f.do(http.MethodPost, "/subscription-plans", fields{"planName": "Trial", "expiryTime": soon})
	config := &v1alpha1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: "default"}}
	config.Spec.Endpoint, config.Spec.Credentials.Source = f.gw.URL(), v1alpha1.CredentialsNone
	config.Spec.Gateway = &v1alpha1.GatewaySettings{Generation: v1alpha1.GatewayGenerationLegacy}
	cluster := fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithObjects(config)
	for _, id := range []string{"owned", "observed", "stray"} {
		f.do(http.MethodPost, "/subscriptions", fields{"externalRefId": id, "apiId": "books", "subscriptionToken": "SECRET-" + id})
		mg := &gatewayv1alpha1.Subscription{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: id}}
		mg.Spec.ExpiresAt, mg.Status.Deployed = new(metav1.NewTime(soon)), id == "owned"
		if mg.Status.AtProvider.ID, mg.Status.AtProvider.Endpoint = id, f.gw.Endpoint(); id != "stray" {
			cluster.WithObjects(mg)
		}
	}
	rotated := &gatewayv1alpha1.ApiKey{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "shop"}}
	rotated.Status.Deployed, rotated.Status.AtProvider = true, gatewayv1alpha1.ApiKeyObservation{
		ID: "shop", ParentKind: "RestApi", ParentID: "books", Endpoint: f.gw.Endpoint(),
		CurrentID: "shop-r00000002", Retiring: &gatewayv1alpha1.SecondAPIKey{ID: "shop-r00000001"}, Pending: &gatewayv1alpha1.SecondAPIKey{ID: "shop-r00000003"},
	}
	for _, name := range []string{"shop-r00000001", "shop-r00000002", "shop-r00000003"} {
		f.gw.AddAPIKey("/rest-apis/books", name, "")
	}
	f.Cluster = cluster.WithObjects(rotated).WithInterceptorFuncs(failing(map[string]error{"APIProduct": &meta.NoKindMatchError{}})).Build()

	_, lines := f.check(1, "--provider-config", "default")
	// No provider has given these resources a condition.
	f.want(lines, "resources error shop observed owned", "access warning", "expiry warning soon", "expiry warning old-key", "expiry warning Trial", "expiry warning team/owned", "owners warning observed stray", "owners warning old-key", "policies note books")
	_, lines = f.check(0, "--days", "1", "--skip", "owners,resources")
	f.want(lines, "policies note books")
}

// Crossplane would revert an edit of a composed Subscription.
func TestExpiryOfAnAccess(t *testing.T) {
	soon := time.Now().Add(72 * time.Hour).UTC().Truncate(time.Second)
	for cause, remedy := range map[string]string{
		grant.AnnotationSunset: "the API's successor", grant.AnnotationApprovedUntil: "access approve NAMESPACE/NAME --plan gold --expires", "other": "spec.expiresAt in its APIAccess",
	} {
		f := newFixture(t, emulator.Options{Generation: emulator.InPlace})
		f.addAPI("books", "/books", validated)
		f.do(http.MethodPost, "/subscriptions", fields{"externalRefId": "id", "apiId": "books", "subscriptionToken": "SECRET"})
		mg := &gatewayv1alpha1.Subscription{ObjectMeta: metav1.ObjectMeta{
			Namespace: "shop", Name: "jukebox-1a2b", Labels: map[string]string{grant.LabelProduct: "books"},
			Annotations: map[string]string{grant.AnnotationAccess: "jukebox", grant.AnnotationPlan: "gold", cause: soon.Format(time.RFC3339)},
		}}
		mg.Spec.ExpiresAt, mg.Status.Deployed, mg.Status.AtProvider.ID, mg.Status.AtProvider.Endpoint = new(metav1.NewTime(soon)), true, "id", f.gw.Endpoint()
		f.Cluster = fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithObjects(mg).Build()

		got := clitest.Run[Command](t, f.Options, "--endpoint", f.gw.URL(), "--skip", "resources")
		if !strings.Contains(got.Stdout, remedy) || !strings.Contains(got.Stdout, "APIAccess/jukebox in shop") || strings.Contains(got.Stdout, "jukebox-1a2b") {
			t.Errorf("%s: want the access and %q, got %+v", cause, remedy, got)
		}
	}
}

// The gateway's list has one date for each entry, and a Certificate's status knows which expiry makes calls fail.
//
// contract: X5
func TestExpiryOfABundle(t *testing.T) {
	f := newFixture(t, emulator.Options{Version: emulator.Version2026100})
	soon := time.Now().Add(72 * time.Hour).Truncate(time.Second)
	f.gw.AddClientCA("old", certtest.Until("partners", soon))
	f.gw.AddClientCA("renewed", certtest.CA("partners"))
	stored := f.gw.Certificates()
	for notAfter, want := range map[time.Time][]string{soon.AddDate(1, 0, 0): nil, soon: {"expiry warning renewed"}} {
		mg := &gatewayv1alpha1.Certificate{ObjectMeta: metav1.ObjectMeta{Namespace: "team", Name: "partners"}}
		mg.Status.Deployed, mg.Status.AtProvider = true, gatewayv1alpha1.CertificateObservation{
			ID: stored[0].ID, NotAfter: new(metav1.NewTime(notAfter)), Entries: []gatewayv1alpha1.CertificateEntry{{ID: stored[0].ID}, {ID: stored[1].ID}},
		}
		f.Cluster = fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithObjects(mg).WithInterceptorFuncs(failing(map[string]error{"APIProduct": &meta.NoKindMatchError{}})).Build()
		_, lines := f.check(len(want))
		f.want(lines, want...)
	}
}

func TestAccess(t *testing.T) {
	f := newFixture(t, emulator.Options{Users: []emulator.User{{Name: "dev", Password: "SECRET", Roles: []emulator.Role{emulator.RoleDeveloper}}}})
	about, lines := f.check(2)
	if f.want(lines, "access error"); about.Reachable {
		t.Errorf("without credentials: %+v", about)
	}

	f.Env = map[string]string{connect.EnvUsername: "dev", connect.EnvPassword: "SECRET"}
	about, lines = f.check(1)
	if f.want(lines, "access warning", "startup not checked", "startup not checked", "expiry not checked", "fields not checked"); about.Role != "developer" {
		t.Errorf("as a developer: %+v", about)
	}

	f.gw.Inject(emulator.Always(emulator.Match{Kind: emulator.MCPProxies}, emulator.Status(http.StatusInternalServerError, "down")))
	_, lines = f.check(2, "--skip", "access,startup,capacity,expiry")
	// An Mcp may have subscriptions, so those are incomplete too.
	f.want(lines, "policies not checked", "contexts not checked", "fields not checked", "owners not checked", "owners not checked", "specs not checked")
}

func TestManyObjectsStayReadable(t *testing.T) {
	var objects []Object
	for i := range 10000 {
		objects = append(objects, Object{Kind: "Subscription", Name: fmt.Sprint(i), Parent: fmt.Sprintf("RestApi/api-%02d", i%100), Detail: "\x1b[2J\n"})
	}
	r, text := &Report{}, &strings.Builder{}
	findings{r, "owners"}.group(Warning, "strays", "Delete them.", objects)
	r.writeText(text, false)
	if got := text.String(); strings.Count(got, "\n") > 15 || strings.Contains(got, "\x1b") ||
		!strings.Contains(got, "strays (10000)") || !strings.Contains(got, " and 98 more\n") || !strings.Contains(got, "and 9000 more; -o json") {
		t.Errorf("the text is\n%s", got)
	}
}

// contract: U4
func TestUnknownFields(t *testing.T) {
	f := newFixture(t, emulator.Options{Version: emulator.Version20260924})
	f.addAPI("plain", "/plain", nil)
	f.gw.StoreFutureField()
	f.addAPI("retrying", "/retrying", fields{"resilience": fields{"retry": fields{"statusCodes": []int{503}}}})
	_, lines := f.check(1)
	f.want(lines, "fields warning retrying")
}

// contract: U8
func TestAuthThatStopsAnUpgrade(t *testing.T) {
	f := newFixture(t, emulator.Options{})
	for _, authType := range []string{"none", "other"} {
		f.do(http.MethodPost, "/llm-providers", fields{"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "LlmProvider", "metadata": fields{"name": authType}, "spec": fields{
			"displayName": authType, "version": "v1.0", "context": "/" + authType, "template": "openai", "accessControl": fields{"mode": "deny_all"},
			"upstream": fields{"url": "http://vendor.example.com", "auth": fields{"type": authType}},
		}})
	}
	_, lines := f.check(1)
	f.want(lines, "startup warning other", "startup not checked other")
	if f.gw.SetVersion(emulator.Version20260924); f.gw.CanRestart() == nil {
		t.Error("the upgraded gateway can start")
	}
}

// contract: U6
func TestVersionOfSubscriptionPolicy(t *testing.T) {
	f := newFixture(t, emulator.Options{Policies: map[string][]string{"subscription-validation": {"v1", "v2"}}})
	f.addAPI("known", "/known", validated)
	f.addAPI("later", "/later", fields{"policies": []any{fields{"name": "subscription-validation", "version": "v2"}}})
	f.addAPI("newest", "/newest", fields{"policies": []any{fields{"name": "subscription-validation"}}})
	_, lines := f.check(1)
	f.want(lines, "policies warning newest", "policies warning later")
}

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

package why

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	clienttesting "k8s.io/client-go/testing"
	"k8s.io/utils/ptr"
	"pgregory.net/rapid"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A world is an emulated gateway, and the resources that the provider would have for it.
type world struct {
	*testing.T

	gw      *emulator.Server
	objects []client.Object
	// cluster is built from the objects at the first question.
	cluster client.Reader
}

func newWorld(t *testing.T) *world {
	t.Helper()
	gw, err := emulator.Start(t.Context(), emulator.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(gw.Close)
	return &world{T: t, gw: gw}
}

// endpoint returns the gateway's address as a status has it.
func (w *world) endpoint() string {
	w.Helper()
	e, err := gateway.ParseEndpoint(w.gw.URL())
	if err != nil {
		w.Fatal(err)
	}
	return e.String()
}

func (w *world) do(method, path, body string) {
	w.Helper()
	if status, answer := w.gw.Do(method, path, json.RawMessage(body)); status >= 300 {
		w.Fatalf("%s %s %s: %d %v", method, path, body, status, answer)
	}
}

func (w *world) add(collection, kind, handle, spec string) {
	w.Helper()
	body := fmt.Sprintf(`{"apiVersion":"gateway.api-platform.wso2.com/v1","kind":%q,"metadata":{"name":%q},"spec":%s}`, kind, handle, spec)
	w.do(http.MethodPost, collection, body)
	w.do(http.MethodPut, collection+"/"+handle, body) // A create ignores deploymentState.
}

func (w *world) addAPI(handle string, s gateway.RestAPISpec) {
	w.Helper()
	s.DisplayName, s.Version, s.Upstream.Main.URL = handle, "v1.0", "http://backend.example.org"
	spec, err := json.Marshal(s)
	if err != nil {
		w.Fatal(err)
	}
	w.add("/rest-apis", "RestApi", handle, string(spec))
}

func holds(t xpv2.ConditionType) xpv2.Condition {
	return xpv2.Condition{Type: t, Status: corev1.ConditionTrue}
}

func (w *world) publish(mg v1alpha1.Managed, name, key, value string) *corev1.Secret {
	mg.SetNamespace("default")
	mg.SetName(name)
	mg.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: name})
	s := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}, Type: resource.SecretTypeConnection, Data: map[string][]byte{key: []byte(value)}}
	w.objects = append(w.objects, mg, s)
	return s
}

func valueOf(name string) string { return "s3cret-" + name + strings.Repeat("x", 36) }

func (w *world) subscribeAtGateway(name, api, status, plan string) string {
	w.Helper()
	body := map[string]string{"apiId": api, "subscriptionToken": valueOf(name), "status": status}
	if plan != "" {
		body["subscriptionPlanId"] = plan
	}
	code, answer := w.gw.Do(http.MethodPost, "/subscriptions", body)
	id, _ := answer["id"].(string)
	if id == "" {
		w.Fatalf("cannot subscribe: %d %v", code, answer)
	}
	return id
}

func (w *world) subscribe(name, api, status, plan string) (*v1alpha1.Subscription, *corev1.Secret) {
	w.Helper()
	s := &v1alpha1.Subscription{}
	s.Spec.ForProvider.Status = ptr.To(v1alpha1.SubscriptionStatusValue(status))
	s.Status.Deployed = true
	s.Status.AtProvider = v1alpha1.SubscriptionObservation{ID: w.subscribeAtGateway(name, api, status, plan), APIID: api, Status: status, Endpoint: w.endpoint()}
	s.SetConditions(holds(v1alpha1.TypeTokenInForce))
	return s, w.publish(s, name, "token", valueOf(name))
}

func (w *world) addKey(name, api string, suspended bool) *v1alpha1.ApiKey {
	w.Helper()
	if !suspended {
		w.do(http.MethodPost, "/rest-apis/"+api+"/api-keys", fmt.Sprintf(`{"name":%q,"apiKey":%q,"externalRefId":"crossplane:1:0123456789abcdef:owner"}`, name, valueOf(name)))
	}
	k := &v1alpha1.ApiKey{}
	k.Spec.Suspended, k.Status.Deployed = suspended, true
	k.Status.AtProvider = v1alpha1.ApiKeyObservation{ID: name, ParentKind: "RestApi", ParentID: api, Endpoint: w.endpoint()}
	k.SetConditions(holds(v1alpha1.TypeApplied))
	w.publish(k, name, "apiKey", valueOf(name))
	return k
}

// ask runs the command, with the value of the named caller if there is one.
func (w *world) ask(caller string, args ...string) clitest.Result {
	w.Helper()
	if w.cluster == nil {
		// The default tracker takes longer to build than a case takes to run.
		tracker := clienttesting.NewObjectTracker(manifest.Scheme(), serializer.NewCodecFactory(manifest.Scheme()).UniversalDecoder())
		w.cluster = fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithObjectTracker(tracker).WithObjects(w.objects...).Build()
	}
	o := clitest.Options{
		Cluster: w.cluster,
		Env:     map[string]string{"APIPLATFORM_USERNAME": "admin", "APIPLATFORM_PASSWORD": "admin"},
	}
	if args = append(args, "--endpoint", w.gw.URL()); caller != "" {
		o.Stdin, args = valueOf(caller)+"\n", append(args, "--credential-stdin")
	}
	got := clitest.Run[Command](w, o, args...)
	if strings.Contains(got.Stdout+got.Stderr, "s3cret") {
		w.Errorf("a credential is printed: %+v", got)
	}
	return got
}

var (
	tokenPolicy = gateway.Policy{Name: "subscription-validation", Version: "v1"}
	keyPolicy   = gateway.Policy{Name: "api-key-auth", Version: "v1", Params: gateway.Params(`{"key":"X-Key","in":"header"}`)}
)

func books(policies ...gateway.Policy) gateway.RestAPISpec {
	return gateway.RestAPISpec{Context: "/books/$version", Policies: policies, Operations: []gateway.Operation{{Method: "GET", Path: "/{id}"}, {Method: "POST", Path: "/"}}}
}

func compose(mg v1alpha1.Managed) {
	mg.SetLabels(map[string]string{grant.LabelProduct: "music", grant.LabelProductNamespace: "platform"})
	mg.SetAnnotations(map[string]string{grant.AnnotationAccess: "jukebox", grant.AnnotationPlan: "gold"})
}

// contract: G8
func TestReports(t *testing.T) {
	const url = "http://api.example.org/books/v1.0/1"
	edited := func(edit func(*gateway.RestAPISpec)) *gateway.RestAPISpec {
		s := books(tokenPolicy)
		edit(&s)
		return &s
	}
	with := func(policies ...gateway.Policy) *gateway.RestAPISpec { return ptr.To(books(policies...)) }
	cors := gateway.Policy{Name: "cors", Version: "v1"}
	preflighted := func(policies ...gateway.Policy) *gateway.RestAPISpec {
		s := with(policies...)
		s.Operations = append(s.Operations, gateway.Operation{Method: "OPTIONS", Path: "/{id}"})
		return s
	}
	subscribed := func(status string, edit func(*v1alpha1.Subscription)) func(*world) {
		return func(w *world) {
			s, _ := w.subscribe("shop", "books", status, "")
			edit(s)
		}
	}
	active := subscribed("ACTIVE", func(*v1alpha1.Subscription) {})
	leaked := func(name string, state v1alpha1.LeakState) func(*v1alpha1.Subscription) {
		return func(s *v1alpha1.Subscription) {
			s.Status.Leaks = []v1alpha1.Leak{{SHA256: leak.Fingerprint(valueOf(name)), State: state}}
		}
	}
	conditional := gateway.Policy{Name: tokenPolicy.Name, Version: "v1", ExecutionCondition: "request.Method == 'POST'"}
	llm := func(w *world) {
		w.add("/llm-providers", "LlmProvider", "vendor", `{"displayName":"vendor","version":"v1.0","context":"/vendor","template":"openai","upstream":{"url":"http://vendor.example.org"},
			"accessControl":{"mode":"allow_all","exceptions":[{"path":"/files","methods":["GET"]}]},
			"operationPolicies":[{"name":"api-key-auth","version":"v1","paths":[{"path":"/*","methods":["*"],"params":{"key":"X-Llm","in":"header"}}]}]}`)
		w.add("/llm-proxies", "LlmProxy", "team", `{"displayName":"team","version":"v1.0","context":"/team","provider":{"id":"vendor"}}`)
	}
	cases := map[string]struct {
		api    *gateway.RestAPISpec
		setup  func(*world)
		caller string
		args   []string
		code   int
		want   []string
	}{
		"NoToken":      {code: 1, want: []string{`GET /books/v1.0/{id} of RestApi "books"`, "subscription-validation v1", "a token in the header Subscription-Key", "403: the call has no token"}},
		"Open":         {api: with(), want: []string{"Passes"}},
		"WrongMethod":  {args: []string{"delete", url}, code: 1, want: []string{"404: no operation has this method", "use GET"}},
		"WrongVersion": {args: []string{"GET", "http://h/books/v1/1"}, code: 1, want: []string{"call it under /books/v1.0"}},
		"WrongPath":    {args: []string{"GET", url + "/2"}, code: 1, want: []string{"no operation has this path"}},
		"NoContext":    {args: []string{"GET", "http://h/films"}, code: 1, want: []string{"context of no API"}},
		"Dots":         {api: with(), args: []string{"GET", "http://h//films/../books/v1.0/1"}},
		"WrongHost":    {api: edited(func(s *gateway.RestAPISpec) { s.Vhosts = &gateway.Vhosts{Main: "books.example.org"} }), code: 1, want: []string{"only on the host books.example.org"}},
		"HostHeader":   {api: edited(func(s *gateway.RestAPISpec) { s.Vhosts = &gateway.Vhosts{Main: "b.org"} }), args: []string{"GET", url, "-H", "Host: b.org"}, code: 1, want: []string{"403"}},
		"HostTaken": {code: 1, want: []string{"other routes name the host api.example.org"}, setup: func(w *world) {
			w.addAPI("films", gateway.RestAPISpec{Context: "/films", Vhosts: &gateway.Vhosts{Main: "api.example.org"}, Operations: books().Operations})
		}},
		"UndeployedByProduct": {
			api: edited(func(s *gateway.RestAPISpec) {
				s.DeploymentState, s.Vhosts = "undeployed", &gateway.Vhosts{Main: strings.Repeat("s3cret", 5) + ".invalid"}
			}),
			setup: func(w *world) {
				api := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: "platform", Name: "books", Labels: map[string]string{grant.LabelProduct: "music"}}}
				api.Status.Deployed, api.Status.AtProvider.ID, api.Status.AtProvider.Endpoint = true, "books", w.endpoint()
				w.objects = append(w.objects, api)
			},
			code: 1, want: []string{"undeployed", "set deploymentState: deployed in APIProduct platform/music"},
		},
		"Twin": {setup: func(w *world) { w.addAPI("twin", books()) }, code: 2, want: []string{"has this route too"}},
		"Plan": {caller: "shop", want: []string{"the current value of Subscription default/shop", "Gold, INACTIVE (existing subscriptions go on), 5 calls per Min"}, setup: func(w *world) {
			w.do(http.MethodPost, "/subscription-plans", `{"planName":"Gold","throttleLimitCount":5,"throttleLimitUnit":"Min"}`)
			w.subscribe("shop", "books", "ACTIVE", w.gw.Plans()[0].ID)
			w.gw.SetPlanStatus(w.gw.Plans()[0].ID, "INACTIVE")
		}},
		"PlanWithConditions": {caller: "shop", want: []string{"Gold, ACTIVE, 1000 calls per 7 days (for subscription-validation v1: 1000 calls per Day)"}, setup: func(w *world) {
			w.gw.SetVersion(emulator.Version200Alpha)
			w.do(http.MethodPost, "/subscription-plans", `{"planName":"Gold","conditions":[{"type":"request-count","params":{"limits":[{"count":1000,"timeAmount":7,"timeUnit":"DAY"}]}}]}`)
			w.subscribe("shop", "books", "ACTIVE", w.gw.Plans()[0].ID)
		}},
		"Revoked":         {setup: subscribed("REVOKED", func(*v1alpha1.Subscription) {}), caller: "shop", code: 1, want: []string{"is REVOKED", "status: ACTIVE in Subscription default/shop"}},
		"SuspendedAccess": {setup: subscribed("INACTIVE", func(s *v1alpha1.Subscription) { compose(s) }), caller: "shop", code: 1, want: []string{"spec.suspended: false in APIAccess default/jukebox"}},
		"Withdrawn": {caller: "shop", code: 1, want: []string{"it has no approval", "in APIProduct platform/music"}, setup: subscribed("INACTIVE", func(s *v1alpha1.Subscription) {
			compose(s)
			s.Status.Grant = &v1alpha1.ProductGrant{Withdrawn: "it has no approval"}
		})},
		"Expired": {caller: "shop", code: 1, want: []string{"extend spec.expiresAt"}, setup: subscribed("INACTIVE", func(s *v1alpha1.Subscription) {
			s.Spec.ExpiresAt = &metav1.Time{Time: time.Now().Add(-time.Hour)}
		})},
		"LeakRemoved":  {setup: subscribed("ACTIVE", leaked("old", v1alpha1.LeakRemoved)), caller: "old", code: 1, want: []string{"has leaked", "new token in Secret default/shop"}},
		"LeakReported": {setup: subscribed("ACTIVE", leaked("shop", v1alpha1.LeakReported)), caller: "shop", code: 2, want: []string{"has yet to end"}},
		"Previous": {caller: "old", want: []string{"the previous value", "until 2099-01-01"}, setup: func(w *world) {
			s, secret := w.subscribe("shop", "books", "ACTIVE", "")
			id := w.subscribeAtGateway("old", "books", "ACTIVE", "")
			secret.Data["previousToken"] = []byte(valueOf("old"))
			s.Status.Replacement = &v1alpha1.Replacement{SecondID: id, Phase: v1alpha1.ReplacementRetiring}
			s.Status.AtProvider.Retiring = &v1alpha1.Retiring{ID: id, Until: metav1.Date(2099, 1, 1, 0, 0, 0, 0, time.UTC)}
		}},
		"OtherAPI": {caller: "shop", code: 1, want: []string{"for films", "for another API"}, setup: func(w *world) {
			w.gw.AddAPI("films")
			w.subscribe("shop", "films", "ACTIVE", "")
		}},
		"Mistyped":     {setup: active, caller: "typo", code: 1, want: []string{"mistyped"}},
		"Unowned":      {setup: func(w *world) { w.subscribeAtGateway("shop", "books", "ACTIVE", "") }, caller: "shop", code: 2, want: []string{"never reveals a token"}},
		"NotInForce":   {setup: subscribed("ACTIVE", func(s *v1alpha1.Subscription) { s.Status.Conditions = nil }), caller: "shop", code: 2, want: []string{"TokenInForce"}},
		"Key":          {api: with(keyPolicy), setup: func(w *world) { w.addKey("app", "books", false) }, caller: "app", want: []string{"a key in the header X-Key"}},
		"SuspendedKey": {api: with(keyPolicy), setup: func(w *world) { w.addKey("app", "books", true) }, caller: "app", code: 1, want: []string{"401", "spec.suspended: false in ApiKey default/app"}},
		"Placeholder": {api: with(keyPolicy), caller: "app", code: 1, want: []string{"401", "spec.suspended: false"}, setup: func(w *world) {
			w.addKey("app", "books", true)
			w.do(http.MethodPost, "/rest-apis/books/api-keys", `{"name":"app","externalRefId":"crossplane:0:000000006774859e:owner"}`)
		}},
		"TokenForKey":     {api: with(keyPolicy), setup: active, caller: "shop", code: 1, want: []string{"401: the route needs a key"}},
		"TokenAndKey":     {api: with(keyPolicy, tokenPolicy), setup: active, caller: "shop", code: 2, want: []string{"one at a time"}},
		"JWT":             {api: with(gateway.Policy{Name: "jwt-auth", Version: "v1"}, tokenPolicy), code: 2, want: []string{"jwt-auth v1 is beyond", "it gets 403"}},
		"JWTAfterRefusal": {api: with(tokenPolicy, gateway.Policy{Name: "jwt-auth", Version: "v1"}), code: 1},
		"Condition":       {api: with(conditional), code: 2, want: []string{"executionCondition"}},
		"ConditionPassed": {api: with(conditional), setup: active, caller: "shop"},
		"InArguments":     {args: []string{"GET", "http://u:s3cret@h/books/v1.0/s3cret?k=s3cret", "-H", "Subscription-Key: s3cret"}, code: 2, want: []string{"in an argument is ignored"}},
		"BadURL":          {args: []string{"GET", "/books?k=s3cret"}, code: 2, want: []string{"http://"}},
		"BadHeader":       {args: []string{"GET", url, "-H", "s3cret"}, code: 2, want: []string{"NAME: VALUE"}},
		"JSON":            {args: []string{"GET", url, "-o", "json"}, code: 1, want: []string{`"verdict": "refused"`, `"status": 403`}},
		"CORSAfterKey":    {api: preflighted(keyPolicy, cors), args: []string{"OPTIONS", url}, code: 1, want: []string{"401", "Fix:      for a browser's preflight, put the policy cors before api-key-auth in"}},
		"CORSAfterToken":  {api: preflighted(tokenPolicy, cors), args: []string{"OPTIONS", url}, code: 1, want: []string{"403", "cors before subscription-validation"}},
		"CORSAndGet":      {api: preflighted(keyPolicy, cors), code: 1, want: []string{"Fix:      send one"}},
		"OptionsNoCORS":   {api: preflighted(keyPolicy), args: []string{"OPTIONS", url}, code: 1, want: []string{"Fix:      send one"}},
		"LLMKey":          {setup: llm, args: []string{"POST", "http://h/vendor/chat"}, code: 1, want: []string{"401", "X-Llm"}},
		"LLMDenied":       {setup: llm, args: []string{"GET", "http://h/vendor/files"}, code: 1, want: []string{"404: the access control"}},
		"LLMProxy":        {setup: llm, args: []string{"POST", "http://h/team/chat"}, code: 2, want: []string{"on to an LLM provider"}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.addAPI("books", ptr.Deref(tc.api, books(tokenPolicy)))
			if tc.setup != nil {
				tc.setup(w)
			}
			if tc.args == nil {
				tc.args = []string{"GET", url}
			}
			got := w.ask(tc.caller, tc.args...)
			if got.Code != tc.code {
				t.Errorf("got exit code %d, want %d:\n%s%s", got.Code, tc.code, got.Stdout, got.Stderr)
			}
			for _, want := range tc.want {
				if !strings.Contains(got.Stdout+got.Stderr, want) {
					t.Errorf("want %q in:\n%s%s", want, got.Stdout, got.Stderr)
				}
			}
		})
	}
}

func pick[T any](t *rapid.T, label string, from ...T) T {
	return rapid.SampledFrom(from).Draw(t, label)
}

func drawAPI(t *rapid.T) gateway.RestAPISpec {
	respond := gateway.Policy{Name: "respond", Version: "v1", Params: gateway.Params(`{"statusCode":503}`)}
	policies := func() []gateway.Policy {
		return pick(t, "policies", nil, nil, nil, []gateway.Policy{tokenPolicy}, []gateway.Policy{tokenPolicy}, []gateway.Policy{keyPolicy}, []gateway.Policy{respond})
	}
	s := gateway.RestAPISpec{
		Context: pick(t, "context", "/a", "/a/b", "/a/$version", "/"), Policies: policies(),
		DeploymentState: pick(t, "state", "deployed", "deployed", "deployed", "deployed", "deployed", "undeployed"),
	}
	if host := pick(t, "vhost", "", "", "", "", "", "", "x.org", "*.org", "x.*", "x.org;y.org", "x.org:8080"); host != "" {
		s.Vhosts = &gateway.Vhosts{Main: host}
	}
	if pick(t, "sandbox", false, false, true) {
		s.Upstream.Sandbox = &gateway.Upstream{URL: "http://sandbox.example.org"}
	}
	for range rapid.IntRange(1, 5).Draw(t, "operations") {
		o := gateway.Operation{Method: pick(t, "method", "GET", "GET", "GET", "GET", "POST"), Path: pick(t, "path", "/*", "/", "/b", "/b/", "/{id}", "/{id}.json", "/b/*", "/b/{id}", "/{id}/*"), Policies: policies()}
		if kind := pick(t, "match", "", "", "Exact", "PathPrefix"); kind != "" {
			headers := pick(t, "headers", nil, []gateway.HeaderMatch{{Name: "X-V", Value: "1"}}, []gateway.HeaderMatch{{Name: "X-V", Type: gateway.MatchExpression, Value: "[12]"}})
			o.Match, o.Method, o.Path = &gateway.OperationMatch{Method: o.Method, Path: gateway.PathMatch{Type: kind, Value: o.Path}, Headers: headers}, "", ""
		}
		s.Operations = append(s.Operations, o)
	}
	return s
}

// contract: G8
func TestVerdictIsTheRouters(t *testing.T) {
	seen := map[string]int{}
	rapid.Check(t, func(rt *rapid.T) {
		// Each run of the command leaves idle connections, which end with the gateway.
		gw, err := emulator.Start(t.Context(), emulator.Options{})
		if err != nil {
			rt.Fatal(err)
		}
		defer gw.Close()
		w, callers := &world{T: t, gw: gw}, []string{"", "typo"}
		var paths []string
		for i := range rapid.IntRange(1, 3).Draw(rt, "APIs") {
			api, spec := fmt.Sprint("api-", i), drawAPI(rt)
			w.addAPI(api, spec)
			for _, o := range spec.Served() {
				paths = append(paths, strings.NewReplacer("$version", "v1.0", "{id}", "b", "*", "b/c").Replace(spec.Context+o.Path))
			}
			w.subscribe(api+"-token", api, pick(rt, "status", "ACTIVE", "ACTIVE", "INACTIVE", "REVOKED"), "")
			w.addKey(api+"-key", api, pick(rt, "suspended", false, false, true))
			if callers = append(callers, api+"-token", api+"-key"); pick(rt, "unowned", false, false, false, true) {
				w.subscribeAtGateway(api+"-unowned", api, "ACTIVE", "")
				callers = append(callers, api+"-unowned")
			}
		}
		for range 4 {
			caller, version := pick(rt, "caller", callers...), pick(rt, "X-V", "1", "1", "2", "3")
			c := emulator.Call{
				Method: pick(rt, "method", "GET", "GET", "GET", "GET", "GET", "POST"), Host: pick(rt, "host", "x.org", "x.org", "localhost", "X.org:8080", "y.org", "x.net", "sandbox-x"),
				Path: pick(rt, "path", paths...), Header: http.Header{"X-V": {version}},
			}
			c.Path = pick(rt, "spelling", c.Path, c.Path, c.Path, c.Path+"/", c.Path+".json", c.Path[:max(strings.LastIndex(c.Path, "/"), 1)])
			if caller != "" {
				c.Header.Set("Subscription-Key", valueOf(caller))
				c.Header.Set("X-Key", valueOf(caller))
			}
			got := w.ask(caller, c.Method, "http://"+c.Host+c.Path, "-H", "X-V: "+version, "-o", "json")
			var r Report
			if err := json.Unmarshal([]byte(got.Stdout), &r); err != nil {
				rt.Fatalf("%v: %+v", err, got)
			}
			if r.Verdict == Unknown {
				seen["unknown"]++
				continue
			}
			want, status := gw.Call(c), max(r.Status, http.StatusOK)
			if status != want.Status || (r.Verdict == Passes) != (status == http.StatusOK) || want.Handle != "" && !strings.Contains(r.Route, want.Handle) {
				rt.Fatalf("%s %s%s: the router answers %d from %q, but got %s", c.Method, c.Host, c.Path, want.Status, want.Handle, got.Stdout)
			}
			seen[fmt.Sprint(status)]++
			seen["decided"]++
		}
	})
	// A command that cannot tell would never be wrong.
	if t.Log(seen); !t.Failed() && (seen["unknown"]*4 > seen["decided"] || min(seen["200"], seen["401"], seen["403"], seen["404"], seen["503"]) == 0) {
		t.Errorf("too few verdicts of some kind: %v", seen)
	}
}

// An adopted subscription keeps a token that is in no Secret, and its customer must not be told to send another.
//
// contract: G8
func TestAdoptedTokenIsNotMistyped(t *testing.T) {
	w := newWorld(t)
	w.addAPI("books", books(tokenPolicy))
	s, secret := w.subscribe("shop", "books", "ACTIVE", "")
	s.Spec.WriteConnectionSecretToReference, s.Status.Conditions, secret.Data = nil, nil, nil
	if !w.gw.LetThrough("books", valueOf("shop")) {
		t.Fatal("the router refuses the token")
	}
	got := w.ask("shop", "GET", "http://example.org/books/v1.0/1")
	if got.Code != 2 || strings.Contains(got.Stdout, "mistyped") || !strings.Contains(got.Stdout, "adopted") {
		t.Errorf("got %+v", got)
	}
}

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

package openapi

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// contract: F4
func TestAPIManagerExtensions(t *testing.T) {
	const (
		paths      = "paths: {/members: {get: {}}}\n"
		info       = "info: {title: Staff, version: 1.0.0}\n"
		stale      = "openapi: 3.0.1\n" + info + "servers: [{url: 'https://stale.internal/old'}]\n"
		production = "x-wso2-production-endpoints: {type: http, urls: ['http://staff-runtime:8290/staff']}\n"
		sandbox    = "x-wso2-sandbox-endpoints: {urls: ['http://staff-trial:8290']}\n"
		runtime    = "http://staff-runtime:8290/staff"
	)
	type api struct{ Context, Main, Sandbox string }
	for name, tc := range map[string]struct {
		document, args string
		// want is empty if the command fails.
		want api
		says string
	}{
		"Production": {document: stale + production + paths, want: api{"/staff", runtime, ""}},
		"Swagger":    {document: "swagger: '2.0'\nhost: stale.internal\n" + info + production + paths, want: api{"/staff", runtime, ""}},
		"Named": {
			document: stale + paths + "x-wso2-production-endpoints: '#/x-wso2-endpoints/b'\nx-wso2-endpoints: [{a: {urls: ['http://a']}}, {b: {urls: ['" + runtime + "']}}]\n",
			want:     api{"/staff", runtime, ""},
		},
		"OfThePath":          {document: stale + "paths:\n  /members:\n    get: {}\n    " + production, want: api{"/staff", runtime, ""}},
		"StaleServerOfAPath": {document: stale + production + "paths: {/members: {servers: [{url: 'http://stale'}], get: {}}}\n", want: api{"/staff", runtime, ""}},
		"OfOneOperation": {
			document: stale + production + "paths: {/members: {get: {}, put: {x-wso2-production-endpoints: {urls: ['http://writer']}}}}\n",
			want:     api{"/staff", runtime, ""}, says: "sends PUT /members to http://writer",
		},
		"Balanced": {
			document: stale + paths + "x-wso2-production-endpoints: {type: load_balance, urls: ['http://one', 'http://two']}\n",
			want:     api{"/staff", "http://one", ""}, says: "also names http://two",
		},
		"WithoutURL":   {document: stale + paths + "x-wso2-production-endpoints: {type: awslambda}\n", says: "--upstream"},
		"UnknownName":  {document: stale + paths + "x-wso2-production-endpoints: '#/x-wso2-endpoints/b'\n", says: "--upstream"},
		"Sandbox":      {document: stale + production + sandbox + paths, want: api{"/staff", runtime, "http://staff-trial:8290"}, says: "the controller of gateway 1.2.0 restarts"},
		"LocalSandbox": {document: stale + production + strings.Replace(sandbox, "staff-trial", "localhost", 1) + paths, want: api{"/staff", runtime, "http://localhost:8290"}, says: "cannot reach"},
		"BasePath":     {document: stale + production + paths + "x-wso2-basePath: hr/{version}/\n", want: api{"/hr/1.0.0", runtime, ""}},
		"Expression":   {document: stale + production + paths + "x-wso2-basePath: '/{{ env \"KEY\" }}'\n", says: "--context-path"},
		"VersionFlag":  {document: stale + production + paths + "x-wso2-basePath: /hr/{version}\n", args: "--api-version v2 --name staff", want: api{"/hr/v2", runtime, ""}},
		"Flags": {
			document: stale + production + sandbox + paths + "x-wso2-basePath: /hr\n", args: "--upstream http://new/staff --context-path /people",
			want: api{"/people", "http://new/staff", ""}, says: "x-wso2-sandbox-endpoints is left out",
		},
	} {
		r := run(t, tc.document, strings.Fields(tc.args+" --auth none")...)
		var printed v1alpha1.RestApi
		if err := yaml.Unmarshal([]byte(r.Stdout), &printed); err != nil {
			t.Fatal(err)
		}
		p := printed.Spec.ForProvider
		got := api{Context: p.Context, Main: ptr.Deref(p.Upstream.Main.URL, "")}
		if p.Upstream.Sandbox != nil {
			got.Sandbox = ptr.Deref(p.Upstream.Sandbox.URL, "")
		}
		others := strings.Count(r.Stderr, "\n") - strings.Count(r.Stderr, "OPEN TO EVERYBODY")
		if diff := cmp.Diff(tc.want, got); diff != "" || (r.Code == 0) != (tc.want != api{}) || !strings.Contains(r.Stderr, tc.says) || tc.says == "" && others > 0 {
			t.Errorf("%s: exit code %d, -want, +got:\n%s\n%s", name, r.Code, diff, r.Stderr)
		}
	}
}

func TestAPIManagerPublicOperation(t *testing.T) {
	r := run(t, pets+"  /health: {get: {x-auth-type: None}}\nsecurity: [{default: []}]\n", "--auth", "subscription")
	if r.Code != 0 || !strings.Contains(r.Stderr, "need credentials at the gateway: GET /health;") {
		t.Errorf("got %+v", r)
	}
}

// contract: F4
func TestAPIManagerProtectsByDefault(t *testing.T) {
	const base = "x-wso2-basePath: /pets\n"
	if r := run(t, pets+base); r.Code != 2 || !strings.Contains(r.Stderr, "--auth") {
		t.Errorf("without --auth: %+v", r)
	}
	if r := run(t, pets+"  /users: {get: {x-auth-type: Application & Application User}}\n"); r.Code != 2 {
		t.Errorf("with only x-auth-type: %+v", r)
	}
	if r := run(t, pets+base+"x-wso2-disable-security: true\n"); r.Code != 0 {
		t.Errorf("with security disabled: %+v", r)
	}
	public := "  /a: {get: {x-auth-type: None}}\n  /b: {get: {x-wso2-disable-security: true}}\n  /c: {x-wso2-disable-security: true, get: {}}\n"
	if r := run(t, pets+public+base, "--auth", "api-key"); r.Code != 0 || !strings.Contains(r.Stderr, "at the gateway: GET /a, GET /b, GET /c;") {
		t.Errorf("with public operations: %+v", r)
	}

	limited := "  /a: {get: {x-throttling-tier: 10KPerMin}}\n  /b: {get: {x-throttling-tier: Unlimited}}\n" + base +
		"x-wso2-cors: {corsConfigurationEnabled: true}\nx-wso2-mutual-ssl: mandatory\n"
	if r := run(t, pets+limited, "--auth", "subscription"); strings.Count(r.Stderr, "\n") != 1 || !strings.Contains(r.Stderr, "x-throttling-tier, x-wso2-cors, x-wso2-mutual-ssl") {
		t.Errorf("with limits: %+v", r)
	}
	unlimited := "  /b: {get: {x-throttling-tier: Unlimited}}\n" + base + "x-wso2-cors: {corsConfigurationEnabled: false}\n"
	if r := run(t, pets+unlimited, "--auth", "subscription"); r.Stderr != "" {
		t.Errorf("without limits: %+v", r)
	}
}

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

package convert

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

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

var update = flag.Bool("update", false, "write the recordings in testdata")

func read(t testing.TB, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// run converts standard input, with the secrets file in a new folder unless the arguments name one.
func run(t *testing.T, stdin string, args ...string) clitest.Result {
	t.Helper()
	env := map[string]string{connect.EnvUsername: "admin", connect.EnvPassword: "admin"}
	if !slices.Contains(args, "--secrets-file") {
		args = append(args, "--secrets-file", filepath.Join(t.TempDir(), "secrets.yaml"))
	}
	r := clitest.Run[Command](t, clitest.Options{Stdin: stdin, Env: env}, append(args, "-f", "-")...)
	if strings.Contains(r.Stdout+r.Stderr, "hunter2") {
		t.Errorf("a secret was printed:\n%s%s", r.Stdout, r.Stderr)
	}
	return r
}

// resources checks that the output is valid, and returns its documents by kind and name.
func resources(t *testing.T, stdout string) map[string]*input.Document {
	t.Helper()
	all := map[string]*input.Document{}
	for doc, err := range input.Parse("output", stdout) {
		if err != nil {
			t.Fatal(err)
		}
		if problems := schema.Check(t.Context(), doc.Object()); len(problems) > 0 {
			t.Errorf("%s: %v", doc.Text("metadata", "name"), problems)
		}
		all[doc.Text("kind")+"/"+doc.Text("metadata", "name")] = doc
	}
	return all
}

func source(kind, name, spec string) string {
	return fmt.Sprintf("---\napiVersion: %s/v1\nkind: %s\nmetadata: {name: %s}\nspec: %s\n", sourceGroup, kind, name, spec)
}

// contract: F2
func TestDialects(t *testing.T) {
	for name, args := range map[string][]string{"operator": nil, "gateway": {"--new", "-n", "shop"}} {
		dir := t.TempDir()
		secrets, recording := filepath.Join(dir, "secrets.yaml"), "testdata/"+name+".txt"
		r := run(t, read(t, "testdata/"+name+".yaml"), append(args, "--secrets-file", secrets)...)
		if r.Code != 0 {
			t.Fatalf("%s: exit code %d:\n%s", name, r.Code, r.Stderr)
		}
		resources(t, r.Stdout)
		got := strings.ReplaceAll(r.Stderr, dir, "") + r.Stdout + "# The secrets file:\n" + read(t, secrets)
		if *update {
			if err := os.WriteFile(recording, []byte(got), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		if diff := cmp.Diff(read(t, recording), got); diff != "" {
			t.Errorf("%s: -want, +got:\n%s", name, diff)
		}
	}
}

func TestManage(t *testing.T) {
	text := read(t, "testdata/operator.yaml") + source("ApiKey", "generated", "{parentRef: {name: orders}}") +
		source("Subscription", "tokenless", "{apiId: orders}") + "status: {id: s-1}\n" +
		source("GraphQLApi", "countries", countries) +
		source("Agent", "planner", `{displayName: Planner, version: v1.0, upstream: {url: "http://planner"}, a2a: {protocolVersion: "1.0", operationConfigs: {transports: [{protocolBinding: JSONRPC}]}}}`)
	all := resources(t, run(t, text, "--manage").Stdout)
	if len(all) != len(kinds)+2 {
		t.Errorf("got %d resources", len(all))
	}
	for name, doc := range all {
		observed, want := input.Field(doc.Root, "spec", "managementPolicies") != nil, name == "ApiKey/generated" || name == "Subscription/tokenless"
		if observed != want || doc.Text("metadata", "annotations", "crossplane.io/external-name") == "" {
			t.Errorf("%s: observed is %t, want %t, and an external name", name, observed, want)
		}
	}
}

// With status: ACTIVE in Git, each sync would undo a revocation by kubectl, and the import one at the gateway.
//
// contract: F2
func TestActiveSubscriptionHasNoStatus(t *testing.T) {
	for _, mode := range [][]string{nil, {"--manage"}, {"--new"}} {
		for status, want := range map[string]string{"ACTIVE": "", "active": "", "INACTIVE": "INACTIVE", "revoked": "REVOKED"} {
			r := run(t, source("SubscriptionPlan", "p", "{planName: P, status: ACTIVE}")+"status: {id: p-1}\n"+
				source("Subscription", "s", "{apiId: a, subscriptionToken: hunter2, status: "+status+"}")+"status: {id: s-1}\n", mode...)
			all := resources(t, r.Stdout)
			if r.Code != 0 || len(all) != 2 {
				t.Fatalf("%s %v: %+v", status, mode, r)
			}
			got, warned := all["Subscription/s"].Text("spec", "forProvider", "status"), strings.Contains(r.Stderr, "would undo a revocation")
			if got != want || warned != (want == "") {
				t.Errorf("%s %v: got the status %q, want %q, and a warning only if it is dropped:\n%s", status, mode, got, want, r.Stderr)
			}
			if got := all["SubscriptionPlan/p"].Text("spec", "forProvider", "status"); got != "ACTIVE" {
				t.Errorf("%v: the plan has the status %q", mode, got)
			}
		}
	}
}

// contract: F3
func TestRefusalsDoNotStopOtherObjects(t *testing.T) {
	const mcp = "{displayName: M, version: v1, context: /m, upstream: {url: 'http://m', auth: {type: api-key, header: K%s}}, policies: [{name: p, params: {a: %s}}]}"
	for name, tc := range map[string]struct{ text, want string }{
		"NoID":           {source("Subscription", "s", "{apiId: a, subscriptionToken: hunter2}"), `:2: Subscription "s": status.id is missing; name the gateway`},
		"NoPlanID":       {source("SubscriptionPlan", "p", "{planName: P}"), "status.id is missing"},
		"InternalID":     {source("Subscription", "s", "{apiId: 5a0e0c1e-0000-4000-8000-000000000001}") + "status: {id: x}\n", "is an internal ID"},
		"Schema":         {source("LlmProviderTemplate", "t", "\n  displayName: T\n  totalTokens: {location: body, identifier: x}"), `:7: LlmProviderTemplate "t": spec.totalTokens.location is not valid: supported values`},
		"DisplayName":    {source("Mcp", "m", strings.Replace(fmt.Sprintf(mcp, ", value: hunter2", "1"), "displayName: M", "displayName: Menü", 1)), "ASCII letters"},
		"Expression":     {source("Mcp", "m", fmt.Sprintf(mcp, `, value: 'hunter2{{ env "K" }}'`, "1")), "has an expression that a Secret cannot replace"},
		"NoCredential":   {source("Mcp", "m", fmt.Sprintf(mcp, "", "1")), "auth.value is missing"},
		"ConfigMap":      {source("Mcp", "m", fmt.Sprintf(mcp, ", value: hunter2", "{valueFrom: {configMapKeyRef: {name: c, key: k}}}")), `add the ConfigMap "c"`},
		"OtherNamespace": {source("Mcp", "m", fmt.Sprintf(mcp, ", value: hunter2", "{valueFrom: {secretKeyRef: {name: c, key: k, namespace: x}}}")), "copy the Secret there"},
		"URLPassword":    {source("RestApi", "a", "{upstream: {main: {url: 'http://me:hunter2@b'}}}"), "spec.upstream.main.url has a password in a URL; remove"},
		"URLExpression":  {source("Mcp", "m", fmt.Sprintf(mcp, ", value: hunter2", `'redis://u:hunter2@h/{{ env "DB" }}'`)), "params.a has a password in a URL"},
		"NonASCIIKey":    {source("ApiKey", "key", "{parentRef: {name: a}, apiKey: hunter2é}"), "spec.apiKey cannot be used"},
		"NoPEM":          {source("Certificate", "c", "{certificate: {value: hunter2}}"), "spec.certificate cannot be used"},
		"Deleting":       {source("LlmProviderTemplate", "t, deletionTimestamp: x", "{displayName: T}"), "is about to delete"},
		"Twice":          {source("LlmProviderTemplate", "good", "{displayName: T}"), "is already in standard input:2"},
		"Kind":           {source("RestAPI", "a", "{}"), `the kind "RestAPI" is not one of`},
		"NoSpec":         {source("RestApi", "a", ""), "spec must be an object"},
		"Syntax":         {"a: b: hunter2\n", ":1: invalid YAML"},
	} {
		r := run(t, tc.text+source("LlmProviderTemplate", "good", "{displayName: Good}"))
		if all := resources(t, r.Stdout); r.Code != 1 || !strings.Contains(r.Stderr, tc.want) || !strings.Contains(r.Stderr, "output is incomplete") || len(all) != 1 || all["LlmProviderTemplate/good"] == nil {
			t.Errorf("%s: want exit code 1, one resource and %q, got %+v", name, tc.want, r)
		}
	}
	if r := run(t, source("Subscription", "s", "{apiId: a}"), "--new"); r.Code != 2 || !strings.Contains(r.Stderr, "could duplicate") {
		t.Errorf("a new subscription without a token: %+v", r)
	}
}

// contract: F3
func TestLookup(t *testing.T) {
	gw, err := emulator.Start(t.Context(), emulator.Options{Generation: emulator.Legacy})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(gw.Close)
	gw.AddAPI("orders")
	plan, _ := gw.AddPlan("Silver")
	ids, internalID := map[string]string{}, ""
	for _, name := range []string{"web", "app", "twin-1", "twin-2", "pair-1", "pair-2", "lone", "ap"} {
		application, _, _ := strings.Cut(name, "-")
		_, s := gw.Do("POST", "/subscriptions", map[string]string{"apiId": "orders", "applicationId": application, "subscriptionPlanId": plan.ID, "subscriptionToken": name})
		ids[name], internalID = s["id"].(string), s["apiId"].(string)
	}
	gw.ResetJournal()
	subscription := func(name, api, more string) string {
		application, _, _ := strings.Cut(name, "-")
		return source("Subscription", name, fmt.Sprintf("{apiId: %s, applicationId: %s, subscriptionPlanId: silver%s}", api, application, more))
	}
	r := run(t, source("SubscriptionPlan", "silver", "{planName: Silver}")+source("SubscriptionPlan", "absent", "{planName: Absent}")+
		subscription("web", "orders", "")+subscription("app", internalID, "")+subscription("ap", "orders", ", externalRefId: ignored")+
		subscription("pair-1", "orders", "")+subscription("pair-2", "orders", "")+"status: {id: "+ids["pair-2"]+"}\n"+
		subscription("twin-1", "orders", "")+subscription("lone-1", "orders", "")+subscription("lone-2", "orders", "")+subscription("absent", "orders", ""),
		"--endpoint", gw.Endpoint())

	got := map[string]string{}
	for name, doc := range resources(t, r.Stdout) {
		got[name] = doc.Text("metadata", "annotations", "crossplane.io/external-name") + doc.Text("spec", "forProvider", "apiId")
	}
	want := map[string]string{"SubscriptionPlan/silver": plan.ID}
	for _, name := range []string{"web", "app", "ap", "pair-1", "pair-2"} {
		want["Subscription/"+name] = ids[name] + "orders"
	}
	if diff := cmp.Diff(want, got); diff != "" || r.Code != 1 || strings.Count(r.Stderr, "Error:") != 5 || gw.Writes() != 0 {
		t.Errorf("exit code %d, %d writes, -want, +got:\n%s\n%s", r.Code, gw.Writes(), diff, r.Stderr)
	}
}

// contract: F3
func TestNewRefusesExistingSubscriptions(t *testing.T) {
	gw, err := emulator.Start(t.Context(), emulator.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(gw.Close)
	gw.AddAPI("orders")
	plan, _ := gw.AddPlan("Silver")
	_, s := gw.Do("POST", "/subscriptions", map[string]string{"apiId": "orders", "applicationId": "web", "subscriptionPlanId": plan.ID, "subscriptionToken": "t"})
	id := s["id"].(string)
	for name, tc := range map[string]struct {
		application, plan, more string
		refused                 bool
	}{
		"PlanByName":       {"web", "silver", "", true},
		"PlanByID":         {"web", plan.ID, "", true},
		"PlanNotInInput":   {"web", "unknown", "", true},
		"SameID":           {"app", "silver", "status: {id: " + id + "}\n", true},
		"OtherApplication": {"app", "silver", "", false},
		"OtherPlan":        {"web", "gold", "", false},
	} {
		r := run(t, source("SubscriptionPlan", "silver", "{planName: Silver}")+source("SubscriptionPlan", "gold", "{planName: Gold}")+
			source("Subscription", "s", fmt.Sprintf("{apiId: orders, applicationId: %s, subscriptionPlanId: %s, subscriptionToken: {value: hunter2}}", tc.application, tc.plan))+tc.more,
			"--new", "--endpoint", gw.Endpoint())
		if (resources(t, r.Stdout)["Subscription/s"] == nil) != tc.refused || strings.Contains(r.Stderr, id) != tc.refused || (r.Code == 1) != tc.refused {
			t.Errorf("%s: want refused to be %t, got %+v", name, tc.refused, r)
		}
	}
}

// contract: F2
func TestGeneratedSecrets(t *testing.T) {
	const mcp = "{displayName: M, version: v1, context: /m, upstream: {url: 'http://m'}, policies: [{name: p, params: {url: %s}}]}"
	for name, other := range map[string]string{
		"Param":      source("Mcp", "z", fmt.Sprintf(mcp, "{valueFrom: {secretKeyRef: {name: m-mcp, key: k}}}")),
		"Credential": source("ApiKey", "key", "{parentRef: {name: a}, apiKey: {valueFrom: {name: m-mcp, key: k}}}"),
	} {
		path := filepath.Join(t.TempDir(), "secrets.yaml")
		r := run(t, source("Mcp", "m", fmt.Sprintf(mcp, "'redis://u:hunter2@host'"))+other, "--secrets-file", path)
		if got := read(t, path); r.Code != 0 || !strings.Contains(got, "url: redis://u:hunter2@host") || !strings.Contains(got, "name: m-mcp-") {
			t.Errorf("%s: want the URL in a Secret whose name is not m-mcp, got\n%s%+v", name, got, r)
		}
	}
}

// contract: F2
func TestSecretsFile(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "secrets.yaml")
	convert := func(value string, args ...string) clitest.Result {
		return run(t, source("Secret", "s", "{value: "+value+"}"), append(args, "--secrets-file", path)...)
	}
	check := func(step string, r clitest.Result, code int, value string) {
		t.Helper()
		files, _ := filepath.Glob(dir + "/*")
		info, err := os.Stat(path)
		if err != nil || r.Code != code || (r.Stdout == "") != (code != 0) || info.Mode().Perm() != 0o600 || len(files) != 1 || !strings.Contains(read(t, path), value) {
			t.Errorf("%s: %+v, file %v, %v, folder %v", step, r, info, err, files)
		}
	}
	check("new", convert("hunter2-a"), 0, "hunter2-a")
	check("repeated", convert("hunter2-a"), 0, "hunter2-a")
	check("other content", convert("hunter2-b"), 2, "hunter2-a")
	if err := os.Chmod(path, 0o400); err != nil {
		t.Fatal(err)
	}
	check("overwrite", convert("hunter2-b", "--overwrite"), 0, "hunter2-b")
}

// The dialect depends on a document's content alone, not on its syntax or its order of fields, and
// an object of any dialect is either refused with a place or converted to valid resources.
func FuzzDialect(f *testing.F) {
	for _, name := range []string{"operator", "gateway"} {
		for seed := range strings.SplitSeq(read(f, "testdata/"+name+".yaml"), "---\n") {
			f.Add(seed)
		}
	}
	f.Fuzz(func(t *testing.T, text string) {
		b := newBatch(options{create: len(text)%2 == 0})
		for doc, err := range input.Parse("input", text) {
			if err != nil {
				continue
			}
			s := detect(doc)
			if (s.kind != "") != (s.dialect != "") || s.kind != "" && (s.foreign || !slices.Contains(kinds, s.kind)) {
				t.Fatalf("the shape %+v contradicts itself", s)
			}
			raw, _ := json.Marshal(doc.Object())
			for again, err := range input.Parse("json", string(raw)) {
				if err == nil && s.kind != "" && detect(again) != s {
					t.Fatalf("the shape is %+v, but in JSON %+v", s, detect(again))
				}
			}
			_ = b.add(doc)
		}
		if err := b.convert(t.Context(), func() {}); err != nil {
			t.Skip(err)
		}
		for _, o := range b.objects {
			if (len(o.resources) == 0 && o.sameAs == nil) == (len(o.errors) == 0) || slices.ContainsFunc(o.errors, func(e *input.Error) bool { return e.Line < 1 }) {
				t.Fatalf("%d resources, and the errors %v", len(o.resources), o.errors)
			}
			for _, resource := range o.resources {
				if problems := schema.Check(t.Context(), resource); len(problems) > 0 {
					t.Fatalf("the resource is not valid: %v", problems)
				}
			}
		}
	})
}

func TestForeignFilesInAFolder(t *testing.T) {
	const plan = "{apiVersion: gateway.api-platform.wso2.com/v1, kind: SubscriptionPlan, metadata: {name: gold}, spec: {planName: Gold}}"
	folder := t.TempDir()
	convert := func(files map[string]string) clitest.Result {
		for name, text := range files {
			if err := os.WriteFile(filepath.Join(folder, name), []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		return clitest.Run[Command](t, clitest.Options{}, "--new", "-f", folder)
	}
	got := convert(map[string]string{
		"plan.yaml": plan, "package.json": `{"name": "x"}`, "openapi.yaml": "openapi: 3.0.0", "values.yaml": "certificate: {enabled: true}", "template.yaml": "name: {{ .Name }}",
	})
	if got.Code != 0 || len(resources(t, got.Stdout)) != 1 {
		t.Errorf("with other tools' files: %+v", got)
	}
	if got := convert(map[string]string{"broken.yaml": plan[:len(plan)-1]}); got.Code != 1 || !strings.Contains(got.Stderr, "broken.yaml") {
		t.Errorf("with a broken file of the gateway: %+v", got)
	}
}

func TestEmptyFile(t *testing.T) {
	const plan = "{planName: Gold}"
	for name, text := range map[string]string{"Nothing": "", "Comment": "# later\n---\n", "EmptyList": "{apiVersion: v1, kind: List, items: []}"} {
		file := filepath.Join(t.TempDir(), "before.yaml")
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if r := run(t, text); r.Code != 2 || !strings.Contains(r.Stderr, "standard input: the file is empty") {
			t.Errorf("%s alone: %+v", name, r)
		}
		if r := run(t, plan, "--new", "-f", file); r.Code != 0 || !strings.Contains(r.Stderr, "before.yaml: the file is empty") || strings.Count(r.Stderr, "is empty") != 1 {
			t.Errorf("%s beside another file: %+v", name, r)
		}
	}
}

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
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// test/crossplane runs the remedy, on the managed fields of a real API server.
//
// contract: G3
func TestApprovals(t *testing.T) {
	const apply, update, plans = metav1.ManagedFieldsOperationApply, metav1.ManagedFieldsOperationUpdate, `"f:plans":{},`
	owns := func(manager string, operation metav1.ManagedFieldsOperationType, more string, names ...string) metav1.ManagedFieldsEntry {
		for i, name := range names {
			names[i] = fmt.Sprintf(`"k:{\"name\":\"%s\",\"namespace\":\"team\",\"plan\":\"gold\"}":{".":{},"f:name":{}}`, name)
		}
		return metav1.ManagedFieldsEntry{Manager: manager, Operation: operation, FieldsV1: metav1.NewFieldsV1(`{"f:spec":{` + more + `"f:approvals":{` + strings.Join(names, ",") + `}}}`)}
	}
	type entries = []metav1.ManagedFieldsEntry
	for name, tc := range map[string]struct {
		managers entries
		// want has a part of each finding.
		want []string
	}{
		"AllInGit":       {managers: entries{owns("argocd-controller", apply, plans, "a", "b'"), owns("kubectl-patch", update, "", "b'")}},
		"NoGitOps":       {managers: entries{owns("kubectl-client-side-apply", update, plans, "a"), owns("kubectl-patch", update, "", "b'"), owns("crossplane", apply, "")}},
		"SecondManifest": {managers: entries{owns("argocd-controller", apply, plans, "a"), owns("portal", apply, "", "b'")}},
		"Patched": {
			entries{owns("argocd-controller", apply, plans, "b'"), owns("kubectl-patch", update, "", "a")},
			[]string{`for team/a, which the manifest that argocd-controller applies lacks; its field manager is kubectl-patch`},
		},
		"FormerDeployer": {
			entries{owns("kubectl", apply, plans, "a"), owns("argocd-controller", apply, plans, "b'")},
			[]string{"for team/a,"},
		},
		"LastEntryFirst": {
			entries{owns("argocd-controller", apply, plans, "c"), owns("kubectl-patch", update, "", "a")},
			[]string{`"path":"/spec/approvals/1/name","value":"b'\''"`, `{"op":"remove","path":"/spec/approvals/0"}]'`},
		},
	} {
		t.Run(name, func(t *testing.T) {
			product := unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"approvals": []any{
				map[string]any{"namespace": "team", "name": "a", "plan": "gold"}, map[string]any{"namespace": "team", "name": "b'", "plan": "gold"},
			}}}}
			product.SetManagedFields(tc.managers)
			r := &Report{}
			checkApprovals(findings{r, "approvals"}, &facts{products: []unstructured.Unstructured{product}})
			if len(r.Findings) != len(tc.want) {
				t.Fatalf("want %d findings, got %+v", len(tc.want), r.Findings)
			}
			for i, f := range r.Findings {
				if !strings.Contains(f.Problem+f.Remedy, tc.want[i]) {
					t.Errorf("want %q in %+v", tc.want[i], f)
				}
			}
		})
	}
}

func TestEffectOfRemoval(t *testing.T) {
	const entry, expired = "{namespace: a, name: b, plan: gold", ", expiresAt: '2020-01-01T00:00:00Z'"
	const open, manual = "plans: [{name: gold}], ", "plans: [{name: gold, approval: Manual}], "
	for _, tc := range []struct{ spec, list, want string }{
		{manual + "approvals: [" + entry + "}]", "approvals", "stops working"},
		{manual + "approvals: [" + entry + expired + "}]", "approvals", "still refused"},
		{open + "approvals: [" + entry + "}]", "approvals", "keeps the plan"},
		{open + "approvals: [" + entry + expired + "}]", "approvals", "works again"},
		{open + "approvals: [" + entry + ", expiresAt: '2200-01-01T00:00:00Z'}]", "approvals", "beyond 2200"},
		{"approvals: [" + entry + "}]", "approvals", "removed plan"},
		{manual + "llm: {}, approvals: [" + entry + "}, " + entry + "en}]", "approvals", `plan "golden" counts`},
		{open + "denials: [" + entry + "}]", "denials", "works again"},
		{open + "denials: [" + entry + expired + "}]", "denials", "keeps the plan"},
		{manual + "denials: [" + entry + "}]", "denials", "still refused"},
	} {
		var rules grant.Rules
		if err := yaml.Unmarshal([]byte("{"+tc.spec+"}"), &rules); err != nil {
			t.Fatal(err)
		}
		r, without := removeEntry(rules, tc.list, 0)
		if got := effectOfRemoval(rules, without, r, time.Now()); !strings.Contains(got, tc.want) {
			t.Errorf("%s: want %q, got %q", tc.spec, tc.want, got)
		}
	}
}

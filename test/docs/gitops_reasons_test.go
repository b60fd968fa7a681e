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

package docs

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
)

const composites = "access.apiplatform.crossplane.io"

// health is the verdict of Argo CD, and of Flux.
type health struct{ argo, flux string }

// matches returns the first group of each match in the files that fit a pattern.
func matches(t *testing.T, pattern, expression string) (all []string) {
	t.Helper()
	files, _ := filepath.Glob(filepath.Join(root(t), pattern))
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, groups(string(text), expression)...)
	}
	if len(all) == 0 {
		t.Fatalf("%s has nothing like %s", pattern, expression)
	}
	return all
}

func groups(text, expression string) (all []string) {
	for _, m := range regexp.MustCompile(expression).FindAllStringSubmatch(text, -1) {
		all = append(all, m[1])
	}
	return all
}

// documentedHealth returns what the table in docs/health.md says of a reason. A whole name goes
// before a suffix such as …Missing.
func documentedHealth(t *testing.T) func(reason string) health {
	t.Helper()
	table := matches(t, "docs/health.md", `\| Reason \| Argo CD \| Flux \|\n.*\n((?:\|.*\n)+)`)[0]
	rows, other := map[string]health{}, health{}
	for row := range strings.Lines(table) {
		cells := strings.Split(strings.Trim(row, "| \n"), " | ")
		h := health{cells[1], strings.Replace(cells[2], "Waits", "InProgress", 1)}
		if strings.HasPrefix(cells[0], "Any other") {
			other = h
		}
		for _, name := range groups(cells[0], "`([^`]+)`") {
			rows[name] = h
		}
	}
	return func(reason string) health {
		if h, ok := rows[reason]; ok {
			return h
		}
		for name, h := range rows {
			if suffix, ok := strings.CutPrefix(name, "…"); ok && strings.HasSuffix(reason, suffix) {
				return h
			}
		}
		return other
	}
}

// appliedReasons returns the reasons of the blocks of constants whose comment goes on like this.
func appliedReasons(t *testing.T, comment string) []string {
	t.Helper()
	blocks := matches(t, "apis/gateway/v1alpha1/*.go", `// Reasons of the condition Applied`+comment+`\n(?://.*\n)*const \(((?s:.*?))\n\)`)
	return groups(strings.Join(blocks, "\n"), `ConditionReason = "(\w+)"`)
}

// A report is the condition of an object that has a reason.
type report struct{ condition, status, reason string }

// endings are the reasons of the condition Applied that say that access has ended as intended.
var endings = []string{"Expired", "Suspended", "Withdrawn"}

// reporting returns an object that was healthy, and now has this condition.
func reporting(apiGroup, kind string, r report, atProvider map[string]any) map[string]any {
	reports := map[string]report{"Ready": {"Ready", "True", "Available"}, "Synced": {"Synced", "True", "ReconcileSuccess"}, r.condition: r}
	switch {
	case apiGroup != group, r.status == "True", r.reason == "Replacing", slices.Contains(endings, r.reason):
	case r.status == "Unknown":
		reports["Synced"] = report{"Synced", "False", "ReconcileError"}
	default:
		reports["Ready"], reports["Synced"] = report{"Ready", "False", "Unavailable"}, report{"Synced", "False", "ReconcileError"}
	}
	var conditions []any
	for _, name := range slices.Sorted(maps.Keys(reports)) {
		conditions = append(conditions, map[string]any{
			"type": name, "status": reports[name].status, "reason": reports[name].reason, "message": "why",
			"observedGeneration": 2, "lastTransitionTime": "2030-01-02T00:00:00Z",
		})
	}
	status := map[string]any{"conditions": conditions}
	if atProvider != nil {
		status["atProvider"] = atProvider
	}
	spec := map[string]any{}
	if apiGroup == group {
		spec["forProvider"] = map[string]any{}
	}
	return map[string]any{
		"apiVersion": apiGroup + "/" + version, "kind": kind, "metadata": map[string]any{"name": "any", "generation": 2},
		"spec": spec, "status": status,
	}
}

func addCondition(o map[string]any, r report) {
	status, _ := o["status"].(map[string]any)
	others, _ := status["conditions"].([]any)
	status["conditions"] = append(others, map[string]any{"type": r.condition, "status": r.status, "reason": r.reason, "message": "why"})
}

// conclude gives the made-up states of managed resources the fields that the provider derives from them.
func conclude(t *testing.T, objects ...map[string]any) {
	t.Helper()
	scheme := runtime.NewScheme()
	if err := v1alpha1.SchemeBuilder.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	for _, o := range objects {
		typed, _ := scheme.New((&unstructured.Unstructured{Object: o}).GroupVersionKind())
		mg, isManaged := typed.(v1alpha1.Managed)
		if !isManaged {
			continue
		}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o, mg); err != nil {
			t.Fatal(err)
		}
		if k, ok := mg.(*v1alpha1.ApiKey); ok {
			k.Spec.Suspended = progress.EndsAccess(k.GetCondition(v1alpha1.TypeApplied).Reason)
		}
		status, _ := o["status"].(map[string]any)
		status["observedGeneration"] = mg.GetGeneration()
		now := mg.GetCondition(v1alpha1.TypeApplied).LastTransitionTime.Time
		if c := progress.Decide(mg, withdrawal.Judge(mg, now).Pending); c != nil {
			others, _ := status["conditions"].([]any)
			status["conditions"] = append(others, map[string]any{"type": string(c.Type), "status": string(c.Status), "reason": string(c.Reason), "message": c.Message})
		}
	}
}

// applied returns the condition Applied that a kind has with a reason.
func applied(kind, reason string) report {
	switch {
	case reason == "Applied", kind != "ApiKey" && slices.Contains(endings, reason):
		return report{"Applied", "True", reason}
	case slices.Contains([]string{"GatewayUnavailable", "ReconcileError", "Creating", "Pending"}, reason):
		return report{"Applied", "Unknown", reason}
	}
	return report{"Applied", "False", reason}
}

// accessReports returns the conditions that the composition function itself gives an APIAccess.
func accessReports(t *testing.T) (all []report) {
	t.Helper()
	const constant = `\n\treason\w+ += "(\w+)"`
	for _, reason := range matches(t, "internal/function/conditions.go", constant) {
		all = append(all, applied("APIAccess", reason))
	}
	for _, reason := range append(matches(t, "internal/function/access.go", constant), "ImmutableField") {
		switch reason {
		case "Published", "NotPublished", "Unknown":
			// These are about the Secret and the token.
		case "Accepted", "Withdrawn", "GatewayKept":
			all = append(all, report{"Accepted", "True", reason})
		case "LookingUp":
			all = append(all, report{"Accepted", "Unknown", reason})
		case "Suspended", "NotAccepted":
			all = append(all, applied("APIAccess", reason))
		default:
			all = append(all, report{"Accepted", "False", reason})
		}
	}
	return all
}

// The health checks for Argo CD and Flux agree with their table for every kind and reason.
func TestHealthOfEveryReason(t *testing.T) {
	documented := documentedHealth(t)
	var objects []map[string]any
	var names []string
	var want []health
	add := func(apiGroup, kind string, r report, atProvider map[string]any, as string) {
		objects, names = append(objects, reporting(apiGroup, kind, r, atProvider)), append(names, kind+" "+r.condition+" "+r.reason)
		want = append(want, documented(as))
		// The function's own tests cover its choice between these two conditions.
		if c := map[string]string{"InProgress": "Reconciling", "Failed": "Stalled"}[documented(as).flux]; c != "" && apiGroup == composites {
			addCondition(objects[len(objects)-1], report{c, "True", r.reason})
		}
	}
	walk := func(apiGroup, kind string, r report) {
		as := r.reason
		if r.status == "True" && r.condition != "Applied" {
			as = "Applied"
		}
		add(apiGroup, kind, r, nil, as)
	}

	ofSubscriptions := slices.DeleteFunc(appliedReasons(t, `\.`), func(r string) bool { return r == "RouteConflict" || r == "TemplateMissing" })
	for _, kind := range managedKinds() {
		reasons := appliedReasons(t, `.*`)
		if kind == "Subscription" {
			reasons = ofSubscriptions
		}
		for _, reason := range reasons {
			walk(group, kind, applied(kind, reason))
		}
	}
	for _, reason := range ofSubscriptions {
		walk(composites, "APIAccess", applied("APIAccess", reason))
	}
	for _, r := range accessReports(t) {
		walk(composites, "APIAccess", r)
	}
	for _, parts := range []string{"ApisReady", "PlansReady", "ModelReady"} {
		for status, reason := range map[string]string{"True": "Ready", "False": "NotReady", "Unknown": "GatewayUnavailable"} {
			walk(composites, "APIProduct", report{parts, status, reason})
		}
	}

	// A renamed access waits for the old access's Secret.
	add(composites, "APIAccess", report{"Accepted", "False", "SecretNameTaken"}, nil, "Pending")

	// A key that is still at the gateway has ended only if the gateway has expired it.
	const created, past, future = "2030-01-01T00:00:00.000000Z", "2030-01-01T00:00:00Z", "2030-01-03T00:00:00Z"
	for _, reason := range endings {
		add(group, "ApiKey", applied("ApiKey", reason), map[string]any{"id": "any", "creationStamp": created, "expiresAt": past}, reason)
		add(group, "ApiKey", applied("ApiKey", reason), map[string]any{"id": "any", "creationStamp": created, "expiresAt": future}, "Pending")
		add(group, "ApiKey", applied("ApiKey", reason), map[string]any{"id": "any", "creationStamp": created}, "Pending")

		// The router may accept a key that the gateway lacks.
		for _, stale := range []string{"Repairing", "RestartNeeded"} {
			add(group, "ApiKey", applied("ApiKey", reason), map[string]any{"id": "any", "stale": []any{map[string]any{"id": "any", "since": past}}}, stale)
			addCondition(objects[len(objects)-1], report{"StaleAtRouter", "True", stale})
		}
	}

	conclude(t, objects...)
	argo, flux := verdicts(t, "argocd.yaml", objects), verdicts(t, "flux.yaml", objects)
	for i, name := range names {
		if got := (health{argo[i].Status, flux[i].Status}); got != want[i] {
			t.Errorf("%s: got %v (%s), want %v", name, got, flux[i].Message, want[i])
		}
	}
	t.Logf("%d states", len(names))
}

// The health checks take their verdict from the fields of kstatus, whatever the other conditions say.
func TestHealthFollowsKstatus(t *testing.T) {
	healthy, waits, failed := health{"Healthy", "Current"}, health{"Progressing", "InProgress"}, health{"Degraded", "Failed"}
	both, ofComposites := []string{group, composites}, []string{composites}
	kinds := map[string][]string{group: managedKinds(), composites: {"APIProduct", "APIAccess"}, configGroup: {"ProviderConfig", "ClusterProviderConfig"}}
	var objects []map[string]any
	var names []string
	var want []health
	for _, c := range []struct {
		reason   string
		groups   []string
		added    report
		observed int64
		want     health
	}{
		{"A denied token may still pass.", both, report{"Reconciling", "True", "NotApplied"}, 2, waits},
		{"A withdrawal is stuck.", both, report{"Stalled", "True", "NotApplied"}, 2, failed},
		{"The failure is that of the former spec.", both, report{"Stalled", "True", "Refused"}, 1, waits},
		{"The success is that of the former spec.", []string{group, composites, configGroup}, report{"Applied", "True", "Applied"}, 1, waits},
		{"An observer only reports a shared route.", []string{group}, report{"Applied", "False", "RouteConflict"}, 2, healthy},
		{"A function cannot remove Reconciling.", ofComposites, report{"Reconciling", "False", "Nothing"}, 2, healthy},
		{"A function cannot remove Stalled.", ofComposites, report{"Stalled", "False", "Nothing"}, 2, healthy},
		{"As an exception, Crossplane's own error counts.", ofComposites, report{"Synced", "False", "ReconcileError"}, 2, health{"Degraded", "InProgress"}},
	} {
		for _, apiGroup := range c.groups {
			for _, kind := range kinds[apiGroup] {
				o := reporting(apiGroup, kind, report{"Ready", "True", "Available"}, nil)
				addCondition(o, c.added)
				if err := unstructured.SetNestedField(o, c.observed, "status", "observedGeneration"); err != nil {
					t.Fatal(err)
				}
				objects, names, want = append(objects, o), append(names, kind+": "+c.reason), append(want, c.want)
			}
		}
	}
	for _, kind := range kinds[composites] {
		o := reporting(composites, kind, report{}, nil)
		delete(o, "status")
		// Flux waits for an object that its rule cannot evaluate.
		objects, names, want = append(objects, o), append(names, kind+": As an exception, a new resource waits."), append(want, health{"Progressing", "Unknown"})
	}
	argo, flux := verdicts(t, "argocd.yaml", objects), verdicts(t, "flux.yaml", objects)
	for i, name := range names {
		if got := (health{argo[i].Status, flux[i].Status}); got != want[i] {
			t.Errorf("%s Got %v (%s), want %v", name, got, flux[i].Message, want[i])
		}
	}
}

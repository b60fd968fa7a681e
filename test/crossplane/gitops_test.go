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

package crossplane

import (
	"encoding/json"
	"net/http"
	"os/exec"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/diff"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/doctor"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// entriesLeaveGit has an approval and a denial made by kubectl patch, recorded in a manifest, and then removed
// from the manifest. Both stay: diff says so, and doctor's commands end them.
func entriesLeaveGit(w *world) {
	example, err := w.example("access/teams/2-product.yaml")[0].MarshalJSON()
	if err != nil {
		w.t.Fatal(err)
	}
	manifest := strings.NewReplacer("music", "games", "Music", "Games").Replace(string(example))
	product := w.object(manifest)
	ask := w.variant(w.example("access/teams/3-access.yaml")[0], "arcade", "productRef: {namespace: platform, name: games}, plan: gold")
	w.apply(product, ask)

	const entries = `{"approvals":[{"namespace":"shop","name":"arcade","plan":"gold"},{"namespace":"shop","name":"it's","plan":"gold"}],"denials":[{"namespace":"shop","name":"casino","plan":"gold"}]}`
	if err := w.kube.Patch(w.t.Context(), product.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(`{"spec":`+entries+`}`)), client.FieldOwner("kubectl-patch")); err != nil {
		w.t.Fatal(err)
	}
	recorded := product.DeepCopy()
	overlay(recorded.Object, w.object(`{"apiVersion":"`+product.GetAPIVersion()+`","kind":"APIProduct","spec":`+entries+`}`).Object)
	w.apply(recorded)
	call := emulator.Call{Method: http.MethodGet, Path: "/games/v1.0/albums", Header: http.Header{"Subscription-Key": {string(w.secretOf(ask, "token").Data["token"])}}}
	w.answers(call, http.StatusOK)
	w.has(ready, product, ask)
	if commands := w.removals("platform/games"); len(commands) > 0 {
		w.t.Errorf("doctor would remove entries that the manifest has: %q", commands)
	}

	predicted := clitest.Run[diff.Command](w.t, clitest.Options{Env: map[string]string{"KUBECONFIG": w.kubeconfig}, Stdin: manifest}, "-f", "-", "--fail-on", "refused")
	if predicted.Code != 1 || strings.Count(predicted.Stdout, "because the field manager kubectl-patch owns it") != 2 {
		w.t.Errorf("want diff to fail, and to say that the approvals and the denial stay, got %+v", predicted)
	}
	w.apply(product)
	commands := w.removals("platform/games")
	if len(commands) != 3 {
		w.t.Fatalf("want a command for each of three entries, got %q", commands)
	}
	w.answers(call, http.StatusOK)

	w.shell(strings.Join(commands, "\n"))
	w.answers(call, http.StatusForbidden)
	for _, list := range []string{"approvals", "denials"} {
		if left, _, _ := unstructured.NestedSlice(w.get(product).Object, "spec", list); len(left) > 0 {
			w.t.Errorf("spec.%s still has %v", list, left)
		}
	}
	ownerWorksWithGit(w, product, ask, call)
	w.then("ByHand", decisionsHold)
}

// ownerWorksWithGit has the access shop/arcade approved through Git, and denied past it. A sync is a server-side
// apply with the field manager of Argo CD or Flux.
func ownerWorksWithGit(w *world, product, ask *unstructured.Unstructured, call emulator.Call) {
	owner, inGit := w.asOwner(), product.DeepCopy()
	sync := func(tool string) {
		w.t.Helper()
		if err := w.kube.Apply(w.t.Context(), client.ApplyConfigurationFromUnstructured(inGit.DeepCopy()), client.FieldOwner(tool), client.ForceOwnership); err != nil {
			w.t.Fatal(err)
		}
	}
	overlay(inGit.Object, map[string]any{"spec": map[string]any{"denials": []any{}}})
	sync("argocd-controller")
	toCommit := owner.decides(1, "approve", "shop/arcade", "--note", "yes: #1")
	if entries, _, _ := unstructured.NestedSlice(w.get(product).Object, "spec", "approvals"); len(entries) > 0 {
		w.t.Errorf("approve has bypassed Git: %v", entries)
	}
	overlay(inGit.Object, w.object("apiVersion: "+product.GetAPIVersion()+"\nkind: APIProduct\n"+toCommit.Stdout).Object)
	sync("argocd-controller")
	owner.decides(0, "approve", "shop/arcade")
	w.confirmed(ask, call, http.StatusOK)

	if denied := owner.decides(0, "deny", "shop/arcade"); !strings.Contains(denied.Stdout, "name: arcade") {
		w.t.Errorf("deny prints no entry: %+v", denied)
	}
	w.confirmed(ask, call, http.StatusForbidden)
	for _, tool := range []string{"argocd-controller", "kustomize-controller"} {
		sync(tool)
		if entries, _, _ := unstructured.NestedSlice(w.get(product).Object, "spec", "denials"); len(entries) != 1 {
			w.t.Errorf("after a sync by %s, the denials are %v", tool, entries)
		}
	}
	for _, m := range w.get(product).GetManagedFields() {
		// Before each apply, Flux takes over the fields of these managers.
		if strings.HasPrefix(m.Manager, "kubectl") && strings.Contains(m.FieldsV1.String(), "arcade") {
			w.t.Errorf("Flux would undo what %s wrote", m.Manager)
		}
	}
	_, removal, _ := strings.Cut(owner.decides(1, "approve", "shop/arcade").Stderr, "run: ")
	owner.shell(removal)
	w.answers(call, http.StatusOK)
}

func (w *world) shell(script string) {
	w.t.Helper()
	shell := exec.CommandContext(w.t.Context(), "sh", "-ec", script)
	shell.Env = slices.Concat(shared.pages.reader.Env, []string{"KUBECONFIG=" + w.kubeconfig})
	if out, err := shell.CombinedOutput(); err != nil {
		w.t.Fatalf("%s: %v: %s", script, err, out)
	}
}

// removals returns the commands that doctor prints for the approvals and denials of a product.
func (w *world) removals(product string) (commands []string) {
	w.t.Helper()
	var report doctor.Report
	run := clitest.Run[doctor.Command](w.t, clitest.Options{Env: map[string]string{"KUBECONFIG": w.kubeconfig}}, "-o", "json")
	if err := json.Unmarshal([]byte(run.Stdout), &report); err != nil {
		w.t.Fatalf("%v: %+v", err, run)
	}
	for _, f := range report.Findings {
		if _, command, ok := strings.Cut(f.Remedy, "remove it with: "); ok && strings.Contains(f.Problem, product) {
			commands = append(commands, command)
		}
	}
	return commands
}

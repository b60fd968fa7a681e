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

package configuration

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/access"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/doctor"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
)

// A cluster has the self-service kinds and the shipped roles, but no Crossplane.
type cluster struct {
	*testing.T
	kubeconfig string
	env        []string
}

func (c cluster) try(script string) (string, error) {
	shell := exec.CommandContext(c.Context(), "bash", "-eo", "pipefail", "-c", script)
	shell.Dir, shell.Env = root(c.T), c.env
	out, err := shell.CombinedOutput()
	return string(out), err
}

func (c cluster) run(script string) string {
	c.Helper()
	out, err := c.try(script)
	if err != nil {
		c.Fatalf("%s: %v: %s", script, err, out)
	}
	return out
}

func (c cluster) options() clitest.Options {
	return clitest.Options{Env: map[string]string{"KUBECONFIG": c.kubeconfig}}
}

const asOwner = "-n platform --as ada --as-group owners"

func (c cluster) doctor(args string) []doctor.Finding {
	c.Helper()
	var report doctor.Report
	got := clitest.Run[doctor.Command](c, c.options(), strings.Fields(args+" -o json")...)
	if err := json.Unmarshal([]byte(got.Stdout), &report); err != nil {
		c.Fatalf("%v: %+v", err, got)
	}
	return report.Findings
}

// decide runs access approve or deny, and reports whether the command warns of the next apply.
func (c cluster) decide(args string) bool {
	c.Helper()
	got := clitest.Run[access.Command](c, c.options(), strings.Fields(args+" --timeout 1ms "+asOwner)...)
	if !strings.Contains(got.Stderr, "is recorded") {
		c.Fatalf("%s: %+v", args, got)
	}
	return strings.Contains(got.Stderr, "the next apply")
}

// contract: G3, G9
func TestWithKubectl(t *testing.T) {
	log.SetLogger(logr.Discard())
	crds := t.TempDir()
	if err := WriteCRDs(root(t), crds); err != nil {
		t.Fatal(err)
	}
	kubectl, err := controlplane.FindBinary(t.Context(), "kubectl")
	if err != nil {
		t.Fatal(err)
	}
	configs, _ := filepath.Glob(filepath.Join(root(t), "package", "crds", "*providerconfigs.yaml"))
	cp, err := controlplane.Start(t.Context(), controlplane.Options{CRDs: append(configs, crds)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(cp.Stop)
	env := append(os.Environ(), "KUBECONFIG="+cp.Kubeconfig(), "KUBERC=off", "KUBECACHEDIR="+t.TempDir(), "PATH="+filepath.Dir(kubectl)+string(os.PathListSeparator)+os.Getenv("PATH"))
	in := func(t *testing.T) cluster { return cluster{t, cp.Kubeconfig(), env} }
	in(t).run(`kubectl apply -f examples/access/roles.yaml -f examples/access/owner.yaml -f examples/access/teams/1-namespaces.yaml
		kubectl -n mobile create rolebinding view-accesses --clusterrole apiplatform-access-view --group mobile
		kubectl -n platform create configmap apiplatform-accesses-music --from-literal 'accesses.json={"accesses":[{"namespace":"shop","name":"jukebox","plan":"bronze"}]}'`)
	t.Run("NextApply", func(t *testing.T) { nextApply(t, in) })
	t.Run("AgainstTheManifest", func(t *testing.T) { againstTheManifest(in(t)) })
	t.Run("PlainApply", func(t *testing.T) { plainApply(t, in) })
	t.Run("AnyTool", func(t *testing.T) { anyTool(in(t)) })
	if nightly.On() {
		t.Run("Helm", func(t *testing.T) { clientSideHelm(in(t)) }) // It may have to build Helm.
	}
	t.Run("CreatedThenApplied", func(t *testing.T) { createdThenApplied(in(t)) })
	t.Run("Claims", func(t *testing.T) { claimsAreAccesses(in(t)) })
	t.Run("ClaimWarning", func(t *testing.T) { claimsAreWarned(in(t)) })
}

const (
	manifestFile  = " examples/access/teams/2-product.yaml\n"
	clientSide    = "kubectl apply -f" + manifestFile
	serverSide    = "kubectl apply --server-side -f" + manifestFile
	deleteProduct = "kubectl delete --ignore-not-found -f" + manifestFile
)

// nextApply has the owner make three decisions. doctor must name as many as the next apply would undo. After a
// restore it cannot know the manifest, and also names the approval that the manifest demands for gold.
func nextApply(t *testing.T, in func(*testing.T) cluster) {
	const (
		// Argo CD applies with kubectl's code.
		argoClientSide = "kubectl apply --field-manager argocd-controller -f" + manifestFile
		argo           = "kubectl apply --server-side --force-conflicts --field-manager argocd-controller -f" + manifestFile
		fluxApply      = "kubectl apply --server-side --force-conflicts --field-manager kustomize-controller -f" + manifestFile
		// Before it applies, Flux merges the fields of kubectl's managers into its own.
		flux = `kubectl -n platform get apiproduct music --show-managed-fields -o json | jq '.metadata.managedFields |= (
			def taken: .manager | test("^kubectl|^kustomize-controller");
			map(select(taken | not)) + [reduce (.[] | select(taken)) as $m ({}; . * $m) + {manager: "kustomize-controller", operation: "Apply"}])' | kubectl replace -f -
			` + fluxApply
		restore = "backup=$(kubectl -n platform get apiproduct music -o json)\n" + deleteProduct + `kubectl create --field-manager restore -f - <<< "$backup"`
		edit    = `KUBE_EDITOR="sed -i -e 's/^    name: bronze/&\n    approval: Manual/' -e 's/^    name: v1/&\n    deprecation: {sunset: \"2020-01-01T00:00:00Z\"}/'" ` +
			"kubectl edit apiproduct music " + asOwner + " --field-manager "
	)
	for name, tc := range map[string]struct {
		// The owner decides after first. doctor runs between then and next.
		first, editor, then, next string
		followsRemedy, refused    bool
		warned, lost              int
	}{
		"TheManualsWay":       {first: serverSide, editor: "owner", next: serverSide},
		"ClientSide":          {first: clientSide, editor: "owner", next: clientSide, warned: 2, refused: true},
		"SwitchToServerSide":  {first: clientSide, editor: "kubectl-edit", then: serverSide, next: serverSide},
		"BackToClientSide":    {first: serverSide + clientSide, editor: "owner", next: clientSide, warned: 2, refused: true},
		"Restored":            {first: serverSide, editor: "owner", then: restore, next: serverSide},
		"RestoredByTheManual": {first: clientSide, editor: "owner", then: strings.Replace(restore, "-o json", "-o json | jq -f examples/backup/without-status.jq", 1), next: serverSide},
		"RestoredAnnotation":  {first: clientSide, editor: "owner", then: restore, next: serverSide, warned: 4, lost: 3},
		"RestoredAndMended":   {first: clientSide, editor: "owner", then: restore, followsRemedy: true, next: serverSide, warned: 4},
		"ArgoCD":              {first: argo, editor: "kubectl-edit", next: argo},
		"ArgoCDClientSide":    {first: argoClientSide, editor: "owner", next: argoClientSide, warned: 2, refused: true},
		"SwitchToArgoCD":      {first: clientSide, editor: "owner", then: argo, next: argo},
		"Flux":                {first: fluxApply, editor: "owner", next: flux},
		"FluxAndPlainEdit":    {first: fluxApply, editor: "kubectl-edit", next: flux, warned: 2, lost: 2},
	} {
		t.Run(name, func(t *testing.T) {
			c := in(t)
			c.run(deleteProduct + tc.first + edit + tc.editor)
			if c.decide("deny shop/jukebox") {
				t.Error("deny warns, although the manifest has no denials")
			}
			c.run(tc.then)
			warned := 0
			for _, f := range c.doctor(asOwner) {
				warned += len(f.Objects)
				if _, command, _ := strings.Cut(f.Remedy, "run: "); tc.followsRemedy {
					c.run(command)
				}
				if len(f.Objects) == 0 && tc.next == serverSide {
					t.Errorf("without Git, doctor objects to the owner's entry: %+v", f)
				}
			}
			if out, err := c.try(tc.next); (err != nil) != tc.refused || tc.refused && !strings.Contains(out, "--server-side") {
				t.Fatalf("want a refusal %t, got %v: %s", tc.refused, err, out)
			}
			var spec grant.Rules
			if err := json.Unmarshal([]byte(c.run("kubectl -n platform get apiproduct music -o jsonpath={.spec}")), &spec); err != nil {
				t.Fatal(err)
			}
			lost := 0
			for _, holds := range []bool{spec.APIs[0].Deprecation.End() != "", spec.Plans[0].Approval == grant.ApprovalManual, len(spec.Denials) == 1} {
				if !holds {
					lost++
				}
			}
			if warned != tc.warned || lost != tc.lost {
				t.Errorf("want %d warnings and %d lost decisions, got %d and %d: %+v", tc.warned, tc.lost, warned, lost, spec)
			}
		})
	}
}

// plainApply tries a client-side apply after each decision that ends tokens.
func plainApply(t *testing.T, in func(*testing.T) cluster) {
	const (
		sunset = `.spec.apis[0].deprecation.sunset = "2020-01-01T00:00:00Z"`
		manual = `.spec.plans[0].approval = "Manual"`
		denial = `.spec.denials += [{namespace: "shop", name: "jukebox", plan: "bronze"}]`
		other  = `.spec.denials = [range(999) | {namespace: "mobile", name: "app-\(.)", plan: "bronze"}]`
	)
	// edited prints the manifest after a jq filter.
	edited := func(filter string) string {
		return "kubectl create --dry-run=client -o json -f" + strings.TrimSuffix(manifestFile, "\n") + " | jq '" + filter + "'"
	}
	// patched has the owner patch the spec as a jq filter changes it.
	patched := func(filter string) string {
		return "kubectl -n platform get apiproduct music -o json | jq '" + filter + " | {spec}' | kubectl patch apiproduct music --type merge --patch-file /dev/stdin " + asOwner
	}
	for name, tc := range map[string]struct{ first, decision, next, refusal string }{
		"Sunset":            {".", sunset, ".", `the sunset of API "v1"`},
		"BesideAnotherEdit": {".", sunset, `.spec.description = "new"`, `the sunset of API "v1"`},
		"EarlierSunset":     {strings.Replace(sunset, "2020", "2999", 1), sunset, strings.Replace(sunset, "2020", "2999", 1), `the sunset of API "v1"`},
		"Manual":            {".", manual, ".", `approval: Manual of plan "bronze"`},
		"AutomaticInGit":    {`.spec.plans[0].approval = "Automatic"`, manual, `.spec.plans[0].approval = "Automatic"`, `approval: Manual of plan "bronze"`},
		"Denial":            {other, denial, other, "the denial of shop/jukebox"},
		"Copied":            {".", sunset + " | " + manual, sunset + " | " + manual, ""},
		"SoonerInGit":       {".", sunset, strings.Replace(sunset, "2020", "2019", 1), ""},
		"DenialIsLeftAlone": {".", denial, `.spec.description = "new"`, ""},
		"TheManifestsOwn":   {sunset + " | " + manual + " | " + other, `.spec.description = "new"`, ".spec.denials = []", ""},
	} {
		t.Run(name, func(t *testing.T) {
			c := in(t)
			c.run(deleteProduct + edited(tc.first) + " | kubectl apply -f -\n" + patched(tc.decision))
			out, err := c.try(edited(tc.next) + " | kubectl apply -f -")
			if (err != nil) != (tc.refusal != "") || !strings.Contains(out, tc.refusal) {
				t.Fatalf("want the refusal %q, got %v: %.2000s", tc.refusal, err, out)
			}
			if tc.refusal != "" {
				// The message's way to drop the decision on purpose.
				c.run(edited(tc.next+" | {spec}") + " | kubectl -n platform patch apiproduct music --type merge --patch-file /dev/stdin")
				c.run(edited(tc.next) + " | kubectl apply -f -")
			}
		})
	}
}

const (
	setSunset  = `kubectl patch apiproduct music --field-manager owner --type json -p '[{"op":"add","path":"/spec/apis/0/deprecation","value":{"sunset":"2020-01-01T00:00:00Z"}}]' ` + asOwner + "\n"
	dropSunset = `kubectl patch apiproduct music --type json -p '[{"op":"remove","path":"/spec/apis/0/deprecation"}]' `
)

func (c cluster) wantSunsetKept(script string) {
	c.Helper()
	if out, err := c.try(script); err == nil || !strings.Contains(out, `the sunset of API "v1"`) {
		c.Errorf("%s: want a refusal, got %v: %s", script, err, out)
	}
}

// anyTool drops an owner's sunset under several names.
func anyTool(c cluster) {
	c.run(deleteProduct + serverSide + setSunset)
	c.wantSunsetKept(dropSunset + "-n platform --field-manager terraform")
	c.wantSunsetKept("kubectl replace -f" + manifestFile)
	for _, onPurpose := range []string{asOwner + " --field-manager a-portal", "-n platform", "-n platform --field-manager owner"} {
		c.run(dropSunset + onPurpose + "\n" + setSunset)
	}
}

// clientSideHelm upgrades a release as Helm 3 does.
func clientSideHelm(c cluster) {
	helm, err := controlplane.FindBinary(c.Context(), "helm")
	if err != nil {
		c.Fatal(err)
	}
	chart := c.TempDir()
	upgrade := helm + " upgrade --install music " + chart + " -n platform --server-side=false"
	c.run(deleteProduct + "mkdir " + chart + "/templates\necho '{apiVersion: v2, name: music, version: 1.0.0}' > " + chart + "/Chart.yaml\n" +
		"cat > " + chart + "/templates/product.yaml <" + manifestFile + upgrade + "\n" + setSunset)
	c.wantSunsetKept("sed -i 's#url: http://#&new-#' " + chart + "/templates/product.yaml\n" + upgrade)
	c.run(dropSunset + asOwner + "\n" + upgrade + "\n" + helm + " uninstall music -n platform")
}

// createdThenApplied moves the sunset of a manifest that kubectl create has sent first. A restore also uses that command.
func createdThenApplied(c cluster) {
	withSunset := func(year, more string) string {
		return "kubectl create --dry-run=client -o json -f" + strings.TrimSuffix(manifestFile, "\n") + ` | jq '.spec.apis[0].deprecation.sunset = "` + year + `-01-01T00:00:00Z"` + more + "'"
	}
	c.run(deleteProduct + withSunset("2998", "") + " | kubectl create -f -\n" + withSunset("2999", "") + " | kubectl apply -f -")
	c.run(deleteProduct + withSunset("2020", ` | .metadata.labels["crossplane.io/composite"] = "music"`) + " | kubectl create -f -")
	c.wantSunsetKept(clientSide)
}

// againstTheManifest has the owner change what the administrator's manifest sets.
func againstTheManifest(c cluster) {
	const denied = "{ cat" + manifestFile + "echo '  denials: [{namespace: shop, name: jukebox, plan: bronze}]'; } | kubectl apply -f - "
	for _, flag := range []string{"--server-side", ""} {
		if c.run(deleteProduct + denied + flag); !c.decide("approve shop/jukebox") {
			c.Errorf("kubectl apply %s puts the denial back, and approve does not say so", flag)
		}
	}
	c.run(`kubectl patch apiproduct music --field-manager owner --type json -p '[{"op":"add","path":"/spec/plans/1/approval","value":"Automatic"}]' ` + asOwner)
	if got := c.doctor(asOwner); len(got) != 1 || len(got[0].Objects) != 2 || !strings.Contains(got[0].Remedy, "The manifest says otherwise") {
		c.Errorf("doctor finds %+v", got)
	}
	if out, err := c.try(serverSide); err == nil || !strings.Contains(out, `conflict with "owner"`) {
		c.Errorf("want a conflict, got %v: %s", err, out)
	}
	c.run("grep -v 'approval: Manual'" + strings.TrimSuffix(manifestFile, "\n") + " | kubectl apply --server-side -f -")
	if got := c.run("kubectl -n platform get apiproduct music -o jsonpath={.spec.plans[1].approval}"); got != "Automatic" {
		c.Errorf("without the field in the manifest, the plan has the approval %q", got)
	}
}

func claimsAreAccesses(c cluster) {
	c.run(`kubectl apply -f examples/access/teams/4-claim.yaml
		kubectl -n mobile get apiaccess.legacy player -o json | jq '{apiVersion, kind: "XAPIAccess", metadata: {name: "player-x"},
			spec: ({claimRef: {apiVersion, kind, namespace: "mobile", name: "player"}} + (.spec | {productRef, plan, application}))}' | kubectl create -f -`)
	report := func(object, conditionType, status, reason string) {
		c.run(fmt.Sprintf(`kubectl -n mobile patch %s --subresource status --type merge -p '{"status":{"conditions":[{"type":%q,"status":%q,"reason":%q,"lastTransitionTime":"2020-01-01T00:00:00Z"}]}}'`,
			object, conditionType, status, reason))
	}
	finds := func(args, reason string) {
		c.Helper()
		want := doctor.Object{Kind: grant.KindAccess, Namespace: "mobile", Name: "player", Claim: true}
		if got := c.doctor(args); len(got) != 1 || got[0].Problem != reason || got[0].Objects[0] != want {
			c.Errorf("doctor %s: want %s, got %+v", args, reason, got)
		}
	}
	report("apiaccess.legacy/player xapiaccess/player-x", "Reconciling", "True", "PlanUnknown")
	finds("-n mobile --as dev --as-group mobile", "PlanUnknown")
	finds("-n mobile", "PlanUnknown")
	report("apiaccess.legacy/player", "Reconciling", "True", grant.ReasonApprovalPending)
	report("xapiaccess/player-x", "Synced", "False", "ReconcileError")
	finds("-n mobile", "ReconcileError")
	c.run("kubectl -n mobile get APIAccess.legacy/player")

	// Crossplane could not copy such a claim, so its team must learn that at once.
	const edit = `kubectl -n mobile patch apiaccess.legacy player --type merge -p '{"spec":{"purpose":"X","application":"X","secretMetadata":{"annotations":{"a":"X"}}}}'`
	if out, _ := c.try(strings.ReplaceAll(edit, "X", `it\u0092s`)); strings.Count(out, "type the text again") != 3 {
		c.Errorf("want three refusals, got %s", out)
	}
	c.run(strings.ReplaceAll(edit, "X", "it’s für 日本"))
}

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

package access

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// These tests give the commands a fixed roster. test/crossplane runs them with the function, the provider and
// a gateway.

var music = client.ObjectKey{Namespace: "platform", Name: "music"}

// A world is a cluster with the product music, in which the user is ada.
type world struct {
	*testing.T
	kube client.WithWatch
	// intercept changes the answers to the commands.
	intercept interceptor.Funcs
}

// newWorld takes further fields of the product's metadata and spec, and listings such as "shop/jukebox bronze ACTIVE".
func newWorld(t *testing.T, metadata, spec string, listings ...string) *world {
	t.Helper()
	product, roster := &unstructured.Unstructured{}, grant.Roster{Generation: 1}
	text := fmt.Sprintf(`{apiVersion: %s, kind: APIProduct, metadata: {namespace: platform, name: music, generation: 1, %s},
		spec: {apis: [{name: v1}, {name: v2}], plans: [{name: bronze}, {name: gold, approval: Manual}], %s}}`, productKind.GroupVersion(), metadata, spec)
	if err := yaml.Unmarshal([]byte(strings.ReplaceAll(text, "\n\t\t", " ")), product); err != nil {
		t.Fatal(err)
	}
	for _, line := range listings {
		words := append(strings.SplitN(line, " ", 5), "", "")
		namespace, name, _ := strings.Cut(words[0], "/")
		roster.Accesses = append(roster.Accesses, grant.Listing{
			Request: grant.Request{Namespace: namespace, Name: name, Plan: words[1]}, API: "v1", State: grant.State(words[2]), Reason: words[3], Warning: words[4],
		})
	}
	scheme := runtime.NewScheme()
	w := &world{T: t, kube: fake.NewClientBuilder().WithScheme(scheme).WithObjects(product).Build()}
	framework.Must(w.T, corev1.AddToScheme(scheme))
	w.setRoster(roster)
	w.intercept.Create = func(_ context.Context, _ client.WithWatch, review client.Object, _ ...client.CreateOption) error {
		return unstructured.SetNestedField(review.(*unstructured.Unstructured).Object, "ada", "status", "userInfo", "username")
	}
	return w
}

func (w *world) setRoster(roster grant.Roster) {
	w.Helper()
	text, err := json.Marshal(roster)
	framework.Must(w.T, err)
	stored := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: music.Namespace, Name: grant.RosterName(music.Name)}, Data: map[string]string{grant.RosterKey: string(text)}}
	framework.Must(w.T, client.IgnoreNotFound(w.kube.Delete(w.Context(), stored)))
	framework.Must(w.T, w.kube.Create(w.Context(), stored))
}

func (w *world) run(args ...string) clitest.Result {
	w.Helper()
	if args = append(args, "-n", music.Namespace); args[0] != "list" && !slices.Contains(args, "--timeout") {
		args = append(args, "--timeout", "1ms")
	}
	return clitest.Run[Command](w, clitest.Options{Cluster: interceptor.NewClient(w.kube, w.intercept)}, args...)
}

// entries returns the product's decisions without their times.
func (w *world) entries() (lines []string) {
	w.Helper()
	p, err := readProduct(w.Context(), w.kube, music)
	framework.Must(w.T, err)
	for _, in := range []list{approvals, denials} {
		for _, e := range p.entries[in] {
			if lines = append(lines, strings.Join(strings.Fields(fmt.Sprintln(in.noun(), nameOf(e.Request), e.Plan, e.By, e.ExpiresAt, e.Reason, e.Note)), " ")); (e.By == "ada") != (e.At != "") {
				w.Errorf("the entry has the time %q: %+v", e.At, e)
			}
		}
	}
	return lines
}

// contract: G10
func TestDecisions(t *testing.T) {
	const (
		gold, bronze = "{namespace: shop, name: jukebox, plan: gold", "{namespace: shop, name: jukebox, plan: bronze"
		later        = "2200-01-01T00:00:00Z"
		byFlux       = "labels: {kustomize.toolkit.fluxcd.io/name: apis}"
		byArgoCD     = `annotations: {argocd.argoproj.io/tracking-id: x, kubectl.kubernetes.io/last-applied-configuration: '{"spec":{"denials":[]}}'}`
		works        = "shop/jukebox gold ACTIVE"
		waits        = "shop/jukebox gold REQUESTED ApprovalPending"
		refused      = "shop/jukebox bronze INACTIVE Denied"
	)
	type lines = []string
	cases := map[string]struct {
		metadata, spec string
		roster         lines
		args           string
		code           int
		// says is a part of the output.
		says string
		want lines
	}{
		"Approve": {roster: lines{works}, args: "approve shop/jukebox --expires 2200-01-01 --note ticket", says: "The gateway accepts its token,", want: lines{"approval shop/jukebox gold ada " + later + " ticket"}},
		"SecondRun": {spec: "approvals: [" + gold + ", by: bob, expiresAt: '" + later + "'}]", roster: lines{works}, args: "approve shop/jukebox", says: "until " + later,
			want: lines{"approval shop/jukebox gold bob " + later}},
		"ForEver": {spec: "approvals: [" + gold + ", by: bob, expiresAt: '" + later + "'}]", roster: lines{works}, args: "approve shop/jukebox --expires never", want: lines{"approval shop/jukebox gold ada"}},
		"Renew":   {spec: "approvals: [" + gold + ", expiresAt: '2020-01-01T00:00:00Z'}]", roster: lines{works}, args: "approve shop/jukebox", want: lines{"approval shop/jukebox gold ada"}},
		"TakeDenialBack": {spec: "denials: [" + bronze + "}, " + gold + "}]", roster: lines{works}, args: "approve shop/jukebox", says: `Removed the denial of plan "gold".`,
			want: lines{"approval shop/jukebox gold ada", "denial shop/jukebox bronze"}},
		"ApproveMove": {roster: lines{"shop/jukebox bronze ACTIVE", waits}, args: "approve shop/jukebox --plan gold", code: 2, says: "is recorded, but not confirmed: the access is REQUESTED",
			want: lines{"approval shop/jukebox gold ada"}},
		"ModelHasOneApproval": {spec: "llm: {}, approvals: [" + bronze + "}, {namespace: a, name: b, plan: gold}, {namespace: shop, name: jukebox, plan: tin}]", roster: lines{works},
			args: "approve shop/jukebox", says: "accepts its key", want: lines{"approval a/b gold", "approval shop/jukebox gold ada"}},
		"LegacyGateway": {roster: lines{"shop/jukebox bronze ACTIVE LegacyGateway", "shop/jukebox gold REQUESTED LegacyGateway"}, args: "approve shop/jukebox --plan gold --timeout 1h",
			code: 2, says: "to AllowDowntime. The change then follows by itself", want: lines{"approval shop/jukebox gold ada"}},
		"ReplacementJustAllowed": {spec: "replacementPolicy: AllowDowntime", roster: lines{"shop/jukebox gold REQUESTED LegacyGateway"}, args: "approve shop/jukebox",
			code: 2, says: "To check again", want: lines{"approval shop/jukebox gold ada"}},
		"PastedNote":       {roster: lines{works}, args: "approve shop/jukebox --note it\u0092s", want: lines{"approval shop/jukebox gold ada it’s"}},
		"Minutes":          {metadata: byFlux, roster: lines{works}, args: "approve shop/jukebox --expires 6m", code: 1, says: "counts minutes. For months, run this command again with --expires 6mo."},
		"RenamedPlan":      {roster: lines{"shop/jukebox tin ACTIVE"}, args: "list", says: "ACTIVE   Withdrawn"},
		"TeamHasSuspended": {roster: lines{"shop/jukebox gold INACTIVE Suspended"}, args: "approve shop/jukebox", code: 1, says: "for the reason Suspended", want: lines{"approval shop/jukebox gold ada"}},

		"Deny":        {roster: lines{refused}, args: "deny shop/jukebox --reason abuse --expires " + later, says: "The gateway refuses its token,", want: lines{"denial shop/jukebox bronze ada " + later + " abuse"}},
		"DenyRequest": {roster: lines{waits}, args: "deny shop/jukebox", says: "It has no token", want: lines{"denial shop/jukebox gold ada"}},
		"StillActive": {roster: lines{works}, args: "deny shop/jukebox", code: 2, says: "may still accept the token", want: lines{"denial shop/jukebox gold ada"}},
		"NoProof":     {roster: lines{"shop/jukebox gold UNKNOWN"}, args: "deny shop/jukebox", code: 2, says: "may still accept the token", want: lines{"denial shop/jukebox gold ada"}},
		"SameName":    {roster: lines{refused, "shop/jukebox bronze ACTIVE"}, args: "deny shop/jukebox", code: 2, says: "may still accept", want: lines{"denial shop/jukebox bronze ada"}},
		"OpenAPI":     {roster: lines{refused + " calls still pass"}, args: "deny shop/jukebox", code: 1, says: "Warning: calls still pass", want: lines{"denial shop/jukebox bronze ada"}},

		"TwoPlans":        {roster: lines{"shop/jukebox bronze ACTIVE", waits}, args: "deny shop/jukebox", code: 2, says: "pass --plan bronze (ACTIVE) or --plan gold (REQUESTED)"},
		"ApproveOneOfTwo": {roster: lines{"shop/jukebox bronze ACTIVE", waits}, args: "approve shop/jukebox", code: 2, says: "several plans"},
		"OneOfTwoIsDenied": {spec: "denials: [" + gold + "}]", roster: lines{"shop/jukebox bronze ACTIVE", "shop/jukebox gold REQUESTED Denied"}, args: "deny shop/jukebox --expires 1h",
			code: 2, says: "several plans", want: lines{"denial shop/jukebox gold"}},
		"DenyUnlisted": {spec: "approvals: [" + gold + "}]", args: "deny shop/jukebox", says: "Only an entry", want: lines{"approval shop/jukebox gold", "denial shop/jukebox gold ada"}},
		"DenyUnlistedMove": {spec: "approvals: [" + gold + "}]", roster: lines{"shop/jukebox bronze ACTIVE"}, args: "deny shop/jukebox --plan gold", says: "It has no token",
			want: lines{"approval shop/jukebox gold", "denial shop/jukebox gold ada"}},
		"ApproveUnlisted": {spec: "denials: [" + gold + "}]", args: "approve shop/jukebox", code: 2, says: "is recorded, but not confirmed", want: lines{"approval shop/jukebox gold ada"}},
		"TwoUnlisted": {spec: "approvals: [" + gold + "}, " + bronze + "}]", args: "deny shop/jukebox", code: 2, says: "pass --plan bronze or --plan gold",
			want: lines{"approval shop/jukebox gold", "approval shop/jukebox bronze"}},
		"OtherPlan":  {roster: lines{works}, args: "deny shop/jukebox --plan bronze", code: 2, says: "pass --plan gold"},
		"Typo":       {roster: lines{"a/b gold ACTIVE", "mobile/player gold ACTIVE", "shop/juice gold ACTIVE", works}, args: "deny shop/jukbox", code: 2, says: "the nearest are shop/jukebox, shop/juice, "},
		"OnlyName":   {roster: lines{"a/b gold ACTIVE", works}, args: "approve jukebox", code: 2, says: "the nearest are shop/jukebox, a/b"},
		"PastExpiry": {roster: lines{works}, args: "deny shop/jukebox --expires 2020-01-01", code: 2, says: "not in the future"},
		"LongNote":   {roster: lines{works}, args: "approve shop/jukebox --note " + strings.Repeat("ü", maxText+1), code: 2, says: "at most 300"},

		"ApproveInGit": {metadata: byFlux, spec: "denials: [" + gold + "}]", roster: lines{waits}, args: "approve shop/jukebox", code: 1, says: `{"op":"remove","path":"/spec/denials/0"}`,
			want: lines{"denial shop/jukebox gold"}},
		"ApprovedInGit": {metadata: byFlux, spec: "approvals: [" + gold + "}]", roster: lines{works}, args: "approve shop/jukebox", says: "accepts its token", want: lines{"approval shop/jukebox gold"}},
		"DenyInGit":     {metadata: byFlux, roster: lines{refused}, args: "deny shop/jukebox", says: "spec:\n  denials:\n    - namespace: shop\n", want: lines{"denial shop/jukebox bronze ada"}},
		"ExpiredInGit": {metadata: byFlux, spec: "denials: [" + bronze + ", expiresAt: '2020-01-01T00:00:00Z'}]", roster: lines{refused}, args: "deny shop/jukebox", code: 1,
			says: "the next sync restores its expiry", want: lines{"denial shop/jukebox bronze ada"}},
		"ClientSideSecondRun": {metadata: byArgoCD, spec: "denials: [" + bronze + "}]", roster: lines{refused}, args: "deny shop/jukebox", code: 1, says: "add the entry to the manifest now",
			want: lines{"denial shop/jukebox bronze"}},
		"ClientSideUnconfirmed": {metadata: byArgoCD, roster: lines{works}, args: "deny shop/jukebox", code: 2, says: "add the entry to the manifest now", want: lines{"denial shop/jukebox gold ada"}},
		"ClientSideCommitted": {metadata: strings.Replace(byArgoCD, "[]", `[{"namespace":"shop","name":"jukebox","plan":"bronze"}]`, 1), spec: "denials: [" + bronze + "}]", roster: lines{refused},
			args: "deny shop/jukebox", want: lines{"denial shop/jukebox bronze"}},
		"ClientSideApply": {metadata: byArgoCD, roster: lines{refused}, args: "deny shop/jukebox", code: 1, says: "add the entry to the manifest now", want: lines{"denial shop/jukebox bronze ada"}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, tc.metadata, tc.spec, tc.roster...)
			if got := w.run(strings.Fields(tc.args)...); got.Code != tc.code || !strings.Contains(got.Stdout+got.Stderr, tc.says) {
				t.Errorf("want exit code %d and %q, got %+v", tc.code, tc.says, got)
			}
			if diff := cmp.Diff(tc.want, w.entries()); diff != "" {
				t.Errorf("-want, +got:\n%s", diff)
			}
		})
	}
}

// A roster from before the denial may not show the token that the access has got since.
//
// contract: G10
func TestOldRosterIsNoProof(t *testing.T) {
	w := newWorld(t, "", "")
	w.setRoster(grant.Roster{Accesses: []grant.Listing{{Request: grant.Request{Namespace: "shop", Name: "jukebox", Plan: "gold"}, State: grant.Requested}}})
	if got := w.run("deny", "shop/jukebox"); got.Code != 2 || !strings.Contains(got.Stderr, "Crossplane has not reconciled the product") {
		t.Errorf("got %+v", got)
	}
}

func TestListWarnsOfAnUnmatchedDenial(t *testing.T) {
	w := newWorld(t, "", "denials: [{namespace: shop, name: jukebx, plan: bronze}, {namespace: shop, name: radio, plan: bronze}]",
		"shop/jukebox bronze ACTIVE", "shop/radio bronze INACTIVE Denied")
	if got := w.run("list"); !strings.Contains(got.Stderr, "shop/jukebx") || strings.Contains(got.Stderr, "shop/radio") {
		t.Errorf("want a warning of the mistyped denial alone, got %+v", got)
	}
}

// contract: G10
func TestAnotherOwnerIsFirst(t *testing.T) {
	w := newWorld(t, "", "denials: [{namespace: a, name: b, plan: gold}, {namespace: shop, name: jukebox, plan: gold}, {namespace: c, name: d, plan: gold}]", "a/b gold ACTIVE", "shop/jukebox gold ACTIVE")
	w.intercept.Patch = func(ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, opts ...client.PatchOption) error {
		if len(w.entries()) == 3 && strings.HasPrefix(w.entries()[0], "denial") {
			w.intercept.Patch = nil
			w.run("approve", "a/b")
		}
		return c.Patch(ctx, o, patch, opts...)
	}
	if got := w.run("approve", "shop/jukebox"); got.Code != 0 {
		t.Errorf("got %+v", got)
	}
	if diff := cmp.Diff([]string{"approval a/b gold ada", "approval shop/jukebox gold ada", "denial c/d gold"}, w.entries()); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}

// contract: G10
func TestApproveKeepsADenialThatArrivesMeanwhile(t *testing.T) {
	for _, spec := range []string{"", "denials: [{namespace: shop, name: jukebox, plan: gold, reason: trial}]"} {
		w := newWorld(t, "", spec, "shop/jukebox gold INACTIVE")
		w.intercept.Patch = func(ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, opts ...client.PatchOption) error {
			w.intercept.Patch = nil
			w.run("deny", "shop/jukebox", "--reason", "abuse")
			return c.Patch(ctx, o, patch, opts...)
		}
		if got := w.run("approve", "shop/jukebox"); got.Code != 2 || !strings.Contains(got.Stderr, "has just written the denial") {
			t.Errorf("%q: got %+v", spec, got)
		}
		if diff := cmp.Diff([]string{"denial shop/jukebox gold ada abuse"}, w.entries()); diff != "" {
			t.Errorf("%q: -want, +got:\n%s", spec, diff)
		}
	}
}

func TestDenialNeedsNoName(t *testing.T) {
	w := newWorld(t, "", "", "shop/jukebox gold INACTIVE")
	w.intercept.Create = func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error {
		return errors.New("no such API")
	}
	got := w.run("deny", "shop/jukebox")
	if p, err := readProduct(t.Context(), w.kube, music); err != nil || got.Code != 0 || len(p.entries[denials]) != 1 || !strings.Contains(got.Stderr, "does not say who decided") {
		t.Errorf("got %+v, %v", got, err)
	}
}

// contract: G10
func TestTextStaysText(t *testing.T) {
	for _, text := range []string{"no", "1e3", "null", "a: b # c", "x\n- namespace: evil", "tab\there", "\x1b[2J\u202egnp", `{{ env "X" }} 100%s`} {
		w := newWorld(t, "labels: {kustomize.toolkit.fluxcd.io/name: apis}", "")
		r := grant.Request{Namespace: "no", Name: "0123", Plan: "gold"}
		w.setRoster(grant.Roster{Generation: 1, Accesses: []grant.Listing{{Request: r, Application: text, Purpose: text, State: grant.Inactive}}})

		var printed struct {
			Spec struct{ Denials []map[string]json.RawMessage }
		}
		denied := w.run("deny", "no/0123", "--note", text)
		asJSON, err := yaml.YAMLToJSON([]byte(denied.Stdout))
		framework.Must(w.T, errors.Join(err, json.Unmarshal(asJSON, &printed)))
		for field, want := range map[string]string{"namespace": r.Namespace, "name": r.Name, "note": text} {
			var got string
			if len(printed.Spec.Denials) != 1 || json.Unmarshal(printed.Spec.Denials[0][field], &got) != nil || got != want {
				t.Errorf("want %s to be %q in:\n%s", field, want, denied.Stdout)
			}
		}

		var report Report
		framework.Must(w.T, json.Unmarshal([]byte(w.run("list", "-o", "json").Stdout), &report))
		if got := report.Accesses[0]; got.Application != text || got.Decision.Note != text {
			t.Errorf("%q is listed as %+v", text, got)
		}
		table := w.run("list", "-o", "wide").Stdout
		if strings.Count(table, "\n") != 2 || strings.ContainsAny(table+denied.Stdout, "\t\x1b\u202e") {
			t.Errorf("%q is printed as %q and %q", text, table, denied.Stdout)
		}
	}
}

func TestList(t *testing.T) {
	w := newWorld(t, "", `approvals: [{namespace: a, name: held, plan: gold, by: bob, at: "2026-01-02T03:04:05Z"}, {namespace: b, name: out, plan: gold, by: bob}],
		denials: [{namespace: b, name: out, plan: gold, by: eve, expiresAt: "2200-01-01T00:00:00Z"}]`,
		"a/held gold ACTIVE", "b/out gold INACTIVE Denied", "c/new gold REQUESTED ApprovalPending")
	const want = `ACCESS   APPLICATION   PRODUCT   API   PLAN   STATE       REASON            EXPIRES                BY    AT
c/new    -             music     v1    gold   REQUESTED   ApprovalPending   -                      -     -
a/held   -             music     v1    gold   ACTIVE      -                 -                      bob   2026-01-02T03:04:05Z
b/out    -             music     v1    gold   INACTIVE    Denied            2200-01-01T00:00:00Z   eve   -
`
	for args, want := range map[string]clitest.Result{
		"list":                  {Stdout: want},
		"list --api v1":         {Stdout: want},
		"list --api v2":         {Stderr: "No accesses found.\n"},
		"list --api v2 -o json": {Stdout: "{\n  \"accesses\": []\n}\n"},
		"list --api V1":         {Code: 2, Stderr: "Error: no APIProduct here has an API \"V1\"; pass a name from the column APIS of kubectl get apiproducts\n"},
	} {
		if diff := cmp.Diff(want, w.run(strings.Fields(args)...)); diff != "" {
			t.Errorf("%s: -want, +got:\n%s", args, diff)
		}
	}
	w.setRoster(grant.Roster{Generation: 1, Omitted: 2})
	if got := w.run("list"); got.Code != 1 || !strings.Contains(got.Stderr, "2 more accesses") {
		t.Errorf("an incomplete list gives %+v", got)
	}
}

// The list of any number of accesses takes one request for the products, and one for each roster.
func TestListOfAThousand(t *testing.T) {
	listings := make([]string, 1000)
	for i := range listings {
		listings[i] = fmt.Sprintf("team/app-%d bronze ACTIVE", i)
	}
	w, gets := newWorld(t, "", "", listings...), 0
	w.intercept.Get = func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
		gets++
		return c.Get(ctx, key, o, opts...)
	}
	if got := w.run("list"); got.Code != 0 || strings.Count(got.Stdout, "ACTIVE") != len(listings) || gets != 1 {
		t.Errorf("after %d reads, got exit code %d and %d lines", gets, got.Code, strings.Count(got.Stdout, "\n"))
	}
}

func TestParseExpiry(t *testing.T) {
	now := time.Date(2027, 1, 1, 12, 0, 0, 0, time.UTC)
	if got, _ := parseExpiry("1mo", now.AddDate(0, 0, 30)); got != "2027-02-28T12:00:00Z" {
		t.Errorf("a month after 31 January is %s", got)
	}
	for text, want := range map[string]string{
		"30d": "2027-01-31T12:00:00Z", "90m": "2027-01-01T13:30:00Z", "2027-06-30": "2027-06-30T00:00:00Z", "2027-06-30T02:00:00+02:00": "2027-06-30T00:00:00Z", never: never,
		"6m": "2027-01-01T12:06:00Z", "2w": "2027-01-15T12:00:00Z", "6mo": "2027-07-01T12:00:00Z", "1y": "2028-01-01T12:00:00Z", "6M": "", "y": "",
		"0d": "", "-1h": "", "30": "", "1.5d": "", "99999999d": "", "2027-02-30": "", "30.06.2027": "",
	} {
		if got, err := parseExpiry(text, now); got != want || (err != nil) != (want == "") {
			t.Errorf("%q: want %q, got %q, %v", text, want, got, err)
		}
	}
}

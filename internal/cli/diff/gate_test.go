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

package diff

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configs "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// workflow runs diff as the example workflow does.
func (w *world) workflow(base, files string) clitest.Result {
	w.t.Helper()
	return clitest.Run[Command](w.t, clitest.Options{Cluster: w.Kube}, "-f", writeFolder(w.t, map[string]string{"a.yaml": files}),
		"--base", writeFolder(w.t, map[string]string{"a.yaml": base}), "--fail-on", "refused,conflict,delete,suspend,open")
}

// addForeign adds an object of another project, which controls some objects.
func (w *world) addForeign(manifest string, controls ...client.Object) *unstructured.Unstructured {
	w.t.Helper()
	o := &unstructured.Unstructured{}
	framework.Must(w.t, yaml.Unmarshal([]byte(manifest), o))
	w.Add(o)
	for _, part := range controls {
		part.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(o, o.GroupVersionKind())})
		framework.Must(w.t, w.Kube.Update(w.t.Context(), part))
	}
	return o
}

// contract: G4
func TestACompositeTakesItsResourcesAlong(t *testing.T) {
	const (
		bundle   = "{apiVersion: example.org/v1, kind: Bundle, metadata: {name: orders, namespace: default}, spec: {size: 1}}\n"
		platform = "{apiVersion: example.org/v1, kind: Platform, metadata: {name: all, namespace: default}, spec: {size: 1}}\n"
		claim    = "{apiVersion: example.org/v1, kind: Claim, metadata: {name: mine, namespace: default}, spec: {size: 1}}\n"
		claimed  = "{apiVersion: example.org/v1, kind: XClaim, metadata: {name: mine-x, namespace: default}, spec: {claimRef: {apiVersion: example.org/v1, kind: Claim, namespace: default, name: mine}}}"
		other    = "{apiVersion: example.org/v1, kind: Bundle, metadata: {name: other, namespace: default}}\n"
	)
	for name, root := range map[string]string{"Bundle/orders": bundle, "Platform/all": platform, "Claim/mine": claim} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, _ := startPrunable(t)
			inner := w.addForeign(bundle, w.get("RestApi", "books"), w.get("Subscription", "shop"), w.get("ApiKey", "partner"))
			switch w.addForeign(other); root {
			case platform:
				w.addForeign(platform, inner)
			case claim:
				w.addForeign(claim)
				w.addForeign(claimed, inner)
			}
			want := map[string]Action{name: Delete, "RestApi/books": Delete, "Subscription/shop": Delete, "ApiKey/partner": Delete}
			if d := cmp.Diff(want, outcomes(w.predictPruning(root+"---\n"+other, other))); d != "" {
				t.Errorf("its removal, -want +got:\n%s", d)
			}
			if d := cmp.Diff(map[string]Action{name: Unknown}, outcomes(w.predictPruning(root, strings.Replace(root, "size: 1", "size: 2", 1)))); d != "" {
				t.Errorf("its edit, -want +got:\n%s", d)
			}
			if r := w.workflow(root, ""); r.Code != 1 {
				t.Errorf("with no file left: %+v", r)
			}
			if r := w.workflow(root+"---\n"+other, root); r.Code != 0 || r.Stdout != "" {
				t.Errorf("the removal of an object that controls nothing: %+v", r)
			}
			if got := outcomes(w.predict(root)); len(got) > 0 {
				t.Errorf("without a base: %v", got)
			}
		})
	}
}

// contract: G4
func TestAProblemOfTheBaseFailsNoCommit(t *testing.T) {
	const broken = `{kind: Subscription, metadata: {name: broken}, spec: {forProvider: {apiIdRef: {name: missing}, subscriptionTokenSecretRef: {name: values}}}}`
	w, base := startPrunable(t)
	base += documents([]string{broken})
	w.apply(base)
	framework.Must(t, w.Kube.Delete(t.Context(), w.get("SubscriptionPlan", "gold")))
	w.settle()
	edit := func(from, to string) string { return strings.Replace(base, from, to, 1) }

	revoked := edit("applicationId: shop,", "applicationId: shop, status: REVOKED,")
	if r := w.workflow(base, edit("planName: Silver", "planName: Second")); r.Code != 0 || !strings.Contains(r.Stdout, "default/broken: refused") || !strings.Contains(r.Stdout, "being deleted") {
		t.Errorf("an edit beside them: %+v", r)
	}
	if r := w.workflow(base, revoked); r.Code != 0 || !strings.Contains(r.Stdout, "to keep the plan, set") {
		t.Errorf("a revocation beside them, or the way to keep the plan: %+v", r)
	}
	for name, files := range map[string]string{
		"an edit of the stuck resource": edit("{name: broken}", "{name: broken, labels: {a: b}}"),
		"an edit of its Secret":         edit("SECRET-1", "SECRET-3"),
		"a problem from afar":           edit("vendor: SECRET-2", "renamed: SECRET-2"),
	} {
		if r := w.workflow(base, files); r.Code != 1 {
			t.Errorf("%s: %+v", name, r)
		}
	}
	if r := clitest.Run[Command](t, clitest.Options{Cluster: w.Kube, Stdin: revoked}, "-f", "-", "--fail-on", "refused"); r.Code == 0 {
		t.Errorf("without a base: %+v", r)
	}
}

// The comparison of the base leaves out unchanged Subscriptions, but not one that may cause the problem.
func TestAConflictOfTheBaseFailsNoCommitWithoutCluster(t *testing.T) {
	gw := startGateway(t, emulator.Options{})
	gw.AddAPI("books")
	s, _ := gw.AddSubscription(emulator.Subscription{APIID: "books"}, "SECRET")
	var manifests string
	for _, name := range []string{"first", "second"} {
		manifests += resourceYAML("Subscription", name, s.ID, "writeConnectionSecretToRef: {name: "+name+"}, forProvider: {apiId: books}")
	}
	files := writeFolder(t, map[string]string{"a.yaml": manifests})
	if r := clitest.Run[Command](t, clitest.Options{}, "-f", files, "--base", files, "--endpoint", gw.URL()); r.Code != 0 || !strings.Contains(r.Stdout, "the base has it too") {
		t.Errorf("got %+v", r)
	}
}

// contract: G4
func TestDiffSaysWhatBecomesOfACredential(t *testing.T) {
	token := func(name, secret, more string) string {
		return fmt.Sprintf(`{kind: Subscription, metadata: {name: %s}, spec: {writeConnectionSecretToRef: {name: %s}, forProvider: {apiIdRef: {name: books}, applicationId: home%s}}}`, name, secret, more)
	}
	key := func(name, secret, more string) string {
		return fmt.Sprintf(`{kind: ApiKey, metadata: {name: %s}, spec: {writeConnectionSecretToRef: {name: %s}, forProvider: {parent: {kind: RestApi, idRef: {name: books}}%s}}}`, name, secret, more)
	}
	const own, otherBilling = ", subscriptionTokenSecretRef: {name: values, key: vendor}", ", billingCustomerId: other"
	for name, tc := range map[string]struct {
		before, after, says string
		code                int
	}{
		"Renamed":           {token("old", "conn", ""), token("next", "conn", ""), "the token is kept", 0},
		"RenamedKey":        {key("old", "conn", ""), key("next", "conn", ""), "the key is kept", 0},
		"CreatedAgain":      {token("old", "conn", ""), token("next", "conn", otherBilling), "the token is kept", 0},
		"KeyCreatedAgain":   {key("old", "conn", ""), key("next", "conn", ", issuer: other"), "the key is kept", 0},
		"OwnCreatedAgain":   {token("old", "conn", own), token("next", "conn-2", own+otherBilling), "the token is kept", 0},
		"SuccessorIsBroken": {token("old", "conn", ""), token("next", "conn", otherBilling+", subscriptionPlanName: Unknown"), "the token ends, and Secret default/conn keeps", 1},
		"OtherSecret":       {token("old", "conn", ""), token("next", "conn-2", ""), "the token is replaced", 1},
		"KeyWithOtherName":  {key("old", "conn", ""), key("next, annotations: {crossplane.io/external-name: other}", "conn", ""), "the key is replaced", 1},
		"OtherAPI":          {token("old", "conn", own), strings.Replace(token("next", "conn", own), "name: books", "name: watched", 1), "the token ends", 1},
		"Deleted":           {token("old", "conn", ""), "", "the token ends, and no Secret keeps", 1},
		"DeletedKey":        {key("old", "conn", ""), "", "the key ends, and no Secret keeps", 1},
		"DeletedOwn":        {token("old", "conn", own), "", "the token ends, and Secret default/values keeps", 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, base := startPrunable(t)
			before, after := base+documents([]string{tc.before}), base
			if tc.after != "" {
				after += documents([]string{tc.after})
			}
			w.apply(before)
			w.settle()
			value := func(secret string) string {
				return credentialIn(t.Context(), w.Kube, "default", secret, "token") + credentialIn(t.Context(), w.Kube, "default", secret, "apiKey")
			}
			was, r := value("conn"), w.workflow(before, after)
			lines := 1
			if tc.after != "" && !strings.Contains(tc.says, "ends") {
				lines = 2
			}
			if r.Code != tc.code || strings.Count(r.Stdout, tc.says) != lines {
				t.Errorf("want exit code %d, and %q %d times, got %+v", tc.code, tc.says, lines, r)
			}
			w.sync(before, after)
			w.settle()
			_, hasKey := w.Gateway.APIKeyWithValue(was)
			if works := hasKey || w.holds(was); works != (tc.code == 0) {
				t.Errorf("the gateway has the credential: %t", works)
			}
		})
	}
}

func (w *world) holds(token string) bool {
	return slices.ContainsFunc(w.Gateway.Subscriptions(), func(s emulator.Subscription) bool { return s.APIHandle == "books" && w.Gateway.HoldsToken(s.ID, token) })
}

// contract: G1, S38
func TestDiffPredictsThePlanOfAnImport(t *testing.T) {
	const token = "SECRET-of-the-customer"
	for _, exclusive := range []bool{false, true} {
		t.Run(fmt.Sprint("Exclusive=", exclusive), func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, emulator.Legacy)
			if exclusive {
				w.EditConfig(func(c *configs.ClusterProviderConfig) { c.Spec.Ownership = configs.OwnershipExclusive })
			}
			base := documents(append(slices.Clone(prunable), `{kind: Secret, apiVersion: v1, metadata: {name: own}, stringData: {token: `+token+`}}`))
			w.apply(base)
			w.settle()
			s, _ := w.Gateway.AddSubscription(emulator.Subscription{APIHandle: "books", ApplicationID: "old"}, token)
			w.Gateway.AddSubscription(emulator.Subscription{APIHandle: "books", ApplicationID: "other"}, "SECRET-of-another-customer")
			confirmation := ""
			imported := func(name, policy, plan string) string {
				return base + documents([]string{`{kind: Subscription, metadata: {name: ` + name + `, annotations: {` + confirmation + `crossplane.io/external-name: ` + s.ID + `}}, spec: {` + policy +
					`forProvider: {apiIdRef: {name: books}, applicationId: old, subscriptionTokenSecretRef: {name: own}` + plan + `}}}`})
			}
			const allowed, silver = "replacementPolicy: AllowDowntime, ", ", subscriptionPlanIdRef: {name: silver}"
			before, after := imported("old", "", ""), imported("old", allowed, silver)
			w.apply(before)
			w.settle()

			predicted := w.predictPruning(before, after)["Subscription/old"]
			w.sync(before, after)
			reason := string(w.get("Subscription", "old").GetCondition("Applied").Reason)
			if predicted.Action != Refused || predicted.Reason != "LegacyGateway" || reason != predicted.Reason || !strings.Contains(strings.Join(predicted.Notes, " "), v1alpha1.AnnotationTokenBelongsTo) {
				t.Fatalf("the provider reports %s, and diff predicts %+v", reason, predicted)
			}
			confirmation = v1alpha1.AnnotationTokenBelongsTo + ": " + s.ID + "/" + leak.Fingerprint(token)[:4] + ", "
			before, after = after, imported("old", allowed, silver)
			if predicted := w.predictPruning(before, after)["Subscription/old"]; predicted.Action != Replace {
				t.Fatalf("with the annotation, diff predicts %+v", predicted)
			}
			w.sync(before, after)
			// The manifest still has the ID from before the change of plan.
			renamed := imported("next", allowed, silver)
			if r := w.workflow(after, renamed); r.Code != 0 || !strings.Contains(r.Stdout, "the token is kept") {
				t.Errorf("the rename: %+v", r)
			}
			if w.sync(after, renamed); !w.holds(token) || meta.GetExternalName(w.get("Subscription", "next")) != s.ID {
				t.Errorf("the rename has ended the token")
			}
		})
	}
}

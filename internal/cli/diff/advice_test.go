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
	"regexp"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// problemsOf returns the messages of a kind's conditions that report a problem.
func (w *world) problemsOf(apiVersion, kind string) (all string) {
	for _, o := range w.list(apiVersion, kind) {
		for _, name := range []string{"Applied", "ApisReady", "PlansReady"} {
			if c := storedCondition(o.Object, name); c.status == "False" {
				all += c.message + "\n"
			}
		}
		for _, name := range []string{"Reconciling", "Stalled"} {
			if c := storedCondition(o.Object, name); c.status == "True" {
				all += c.message + "\n"
			}
		}
	}
	return all
}

// The controllers' own messages go through the function, and through diff. doctor prints the conditions of the
// composed resources.
//
// contract: G9
func TestAdviceForAComposite(t *testing.T) {
	const (
		free    = "{name: free, forProvider: {throttleLimitCount: 1000000, throttleLimitUnit: Hour}}"
		observe = "spec.managementPolicies to [Observe] before you delete it"
	)
	foreign := regexp.MustCompile(`subscriptionPlanName|subscriptionPlanId|subscriptionPlans|apiId with|crossplane.io/external-name|spec\.adoptionPolicy|this object|metadata\.name`)
	withFree := func(plan string) string { return strings.Replace(productYAML, free, plan, 1) }
	plainPlan := withAPIVersion("---\nkind: SubscriptionPlan\nmetadata: {name: mine}\nspec: {forProvider: {planName: maps.free}}\n")
	for name, tc := range map[string]struct {
		before, files, kind, part, want string
	}{
		"ClosedPlan":        {withFree("{name: free, forProvider: {status: INACTIVE}}"), homeYAML, kindAccess, v1alpha1.SubscriptionKind, "ask the platform team"},
		"MissingSharedPlan": {productYAML, withFree("{name: free, subscriptionPlanRef: {name: shared}}") + homeYAML, kindAccess, v1alpha1.SubscriptionKind, "ask the platform team"},
		"HandleTaken":       {plainAtlas, productOffering("maps", atlasEntry), kindProduct, v1alpha1.RestApiKind, observe},
		"NameTaken":         {plainAtlas, productOffering("maps", strings.Replace(atlasEntry, "externalName: atlas, ", "", 1)), kindProduct, v1alpha1.RestApiKind, observe},
		"HandleOfAProduct":  {productOffering("charts", atlasEntry), productOffering("maps", atlasEntry), kindProduct, v1alpha1.RestApiKind, `set its externalName to "atlas"`},
		"InvalidHandle":     {"", productOffering("maps", strings.Replace(atlasEntry, "externalName: atlas", "externalName: a/b", 1)), kindProduct, v1alpha1.RestApiKind, "externalName"},
		"PlanNameTaken":     {plainPlan, productYAML, kindProduct, v1alpha1.SubscriptionPlanKind, "give the plan another planName"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := newWorld(t, emulator.InPlace)
			w.offer(tc.before)
			told := map[string]string{}
			for _, r := range w.predict(tc.files) {
				told["diff"] += strings.Join(r.Notes, "\n") + "\n"
			}
			w.offer(tc.files)
			told[tc.kind], told[tc.part] = w.problemsOf(groupAccess+"/v1alpha1", tc.kind), w.problemsOf(v1alpha1.SchemeGroupVersion.String(), tc.part)
			for by, text := range told {
				// A Subscription's message may name the field that has the problem.
				text = strings.ReplaceAll(text, "spec.forProvider.subscriptionPlanIdRef names", "")
				// diff has its own words for what the provider learns only by a write.
				learntByWrite := by == "diff" && (name == "ClosedPlan" || name == "NameTaken")
				if !strings.Contains(text, tc.want) && !learntByWrite || foreign.MatchString(text) {
					t.Errorf("%s should say %q, and not %q:\n%s", by, tc.want, foreign.FindString(text), text)
				}
			}
		})
	}
}

// contract: G9, R2
func TestAdviceToReplaceARestApiKeepsItsCallers(t *testing.T) {
	w, _ := newAtlas(t)
	old := strings.Replace(plainAtlas, "{name: atlas}", "{name: old, annotations: {crossplane.io/external-name: atlas}}", 1)
	w.offer(old)
	w.offer(plainAtlas + strings.Replace(plainAtlas, "{name: atlas}", "{name: another-handle}", 1))
	for name, advice := range map[string]string{"atlas": "delete the RestApi that this object replaces", "another-handle": "passes it on when it is deleted"} {
		if told := w.get(v1alpha1.RestApiKind, name).GetCondition(v1alpha1.TypeApplied).Message; !strings.Contains(told, advice) {
			t.Errorf("%s is told: %s", name, told)
		}
	}
	w.commit(old, plainAtlas)
	w.wantOwner("atlas")
}

// The tests of SubscriptionPlan follow this advice.
func TestAProductSaysHowToKeepADeletedPlan(t *testing.T) {
	w := newWorld(t, emulator.InPlace)
	w.offer(productYAML + homeYAML)
	if err := w.Kube.Delete(t.Context(), w.get(v1alpha1.SubscriptionPlanKind, "maps.free")); err != nil {
		t.Fatal(err)
	}
	w.offer("")
	const want = `to keep the plan, set its adoptionPolicy to IfUnique in the product, then patch spec.managementPolicies of SubscriptionPlan "maps.free" to [Observe], and wait for Crossplane to create that resource again`
	if got := w.productCondition("maps", "PlansReady").message; !strings.HasSuffix(got, want) {
		t.Errorf("the product says %q", got)
	}
}

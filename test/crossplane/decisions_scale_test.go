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
	"cmp"
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/crossplane"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
)

// functionProcess is the function's command, of which Linux keeps 15 characters.
const functionProcess = "function-apipla"

// TestManyDecisions measures an approval, a denial and a deprecation in a product whose accesses are all approved,
// for docs/performance.md. It takes CORE_ARGS and PROFILES as TestManyAccesses does, and runs alone too.
// For the peak memory, use a bare go test: the provider would inherit the Makefile's GOGC.
//
//	APPROVED   the product's sizes: 100,1000
//	BASELINE   a folder with a release's packages. The test repeats the decisions with that release's function,
//	           in place of the deprecation
//	PACKAGES   a folder with a release's packages, which the test measures in place of the current ones
func TestManyDecisions(t *testing.T) {
	if os.Getenv("APPROVED") == "" {
		t.Skip("APPROVED gives no number of accesses")
	}
	in(t).pushed()
	shared.core.Stop()
	shared.plane.Stop()
	var smallest costs
	for size := range strings.SplitSeq(os.Getenv("APPROVED"), ",") {
		n, err := strconv.Atoi(size)
		if err != nil || n < 2*approved || n > 1000 {
			t.Fatalf("APPROVED has %q: write a number from %d to 1000", size, 2*approved)
		}
		t.Run(size, func(t *testing.T) {
			// The setup would open the product's circuit breaker for five minutes, which a decision does not.
			m := startAsInProduction(t, cmp.Or(os.Getenv("PACKAGES"), shared.packages), "--circuit-breaker-burst=1000000")
			e := m.offerToMany(n)
			holders, waiting := e.asks[:n-2], e.asks[n-2:]
			m.approveAll(e.product, holders, waiting)
			approval := m.decide("current", e.product, waiting[0], holders[0], len(holders))
			if smallest.took == 0 {
				smallest = approval
			}
			if n < 1000 { // The largest product has no room for a further approval.
				m.requestAndApprove(e.product, m.variant(waiting[0], "newcomer", "plan: gold"))
			}
			wantRatio(t, "an approval's time to that in the first product", approval.took.Seconds()/smallest.took.Seconds(), 2)
			wantRatio(t, "an approval's reconciles to those in the first product", approval.reconciles["apiaccesses"]/smallest.reconciles["apiaccesses"], 2)

			if baseline := os.Getenv("BASELINE"); baseline != "" {
				m.switchFunction(baseline)
				before := m.decide("baseline", e.product, waiting[1], holders[1], len(holders))
				wantRatio(t, "an approval's time to the baseline's", approval.took.Seconds()/before.took.Seconds(), 1.1)
				return
			}
			m.deprecate(e.product, holders[1:]) // The first holder is denied by now.
			_, peakMiB := m.processes()
			if peak := peakMiB[functionProcess]; peak == 0 || peak >= 256 {
				t.Errorf("the function's memory peaks at %.0f MiB, want less than 256", peak)
			}
		})
	}
}

// TestDecisionWakesOneAccess pins that Crossplane watches only the requirements of a function's last response.
//
// contract: R14
func TestDecisionWakesOneAccess(t *testing.T) {
	nightly.Only(t, "TestSettledAccessWatchesOnlyTheTerms, which calls the function as Crossplane does")
	ownCluster.join(t)
	const n, end = 30, "2099-01-01T00:00:00Z"
	m := startAsInProduction(t, shared.packages, "--circuit-breaker-burst=1000000")
	e := m.offerToMany(n)
	m.approveAll(e.product, e.asks, nil)

	used := m.measure("expiry", func() {
		m.add(e.product, "/spec/approvals/0/expiresAt", strconv.Quote(end))
		m.eventually("the access shows the end of its approval", func() error {
			if got, _, _ := unstructured.NestedString(m.get(e.asks[0]).Object, "status", "expiresAt"); got != end {
				return fmt.Errorf("it shows %q", got)
			}
			return nil
		})
	})
	if got := used.reconciles["apiaccesses"]; got >= n {
		t.Errorf("a decision about one of %d accesses causes %.0f reconciles", n, got)
	}
	// The provider does not act on a deprecation without a sunset, so only the terms can wake the accesses.
	m.add(e.product, "/spec/apis/0/deprecation", "{}")
	m.has("Deprecated", e.asks...)
}

func wantRatio(t *testing.T, of string, ratio, limit float64) {
	t.Helper()
	if t.Logf("the ratio of %s is %.2f", of, ratio); ratio > limit {
		t.Errorf("that is above %.1f", limit)
	}
}

// requestAndApprove measures a team's request together with its approval, and deletes the access afterwards.
func (m *measurement) requestAndApprove(product, ask *unstructured.Unstructured) {
	used := m.measure("request", func() {
		m.apply(ask)
		m.calm()
		m.add(product, "/spec/approvals/-", entryFor(ask))
		m.tokenPasses(ask, true)
	})
	if n := used.reconciles["apiaccesses"]; n >= 100 {
		m.t.Errorf("a request and its approval cause %.0f reconciles", n)
	}
	m.delete(ask)
	m.gone(ask)
}

// entryFor returns the approval or denial of an access, as JSON.
func entryFor(ask *unstructured.Unstructured) string {
	plan, _, _ := unstructured.NestedString(ask.Object, "spec", "plan")
	return fmt.Sprintf(`{"namespace":%q,"name":%q,"plan":%q}`, ask.GetNamespace(), ask.GetName(), plan)
}

// approveAll gives each holder a token and an approval, and leaves the other accesses waiting. The approvals
// come last, because they slow every reconcile.
func (m *measurement) approveAll(product *unstructured.Unstructured, holders, waiting []*unstructured.Unstructured) {
	for _, ask := range waiting {
		ask.Object["spec"].(map[string]any)["plan"] = "gold"
		m.apply(ask)
	}
	m.applyUntilReady(holders, 16)
	m.counts(product, len(holders))
	entries := make([]string, len(holders))
	for i, ask := range holders {
		entries[i] = entryFor(ask)
	}
	m.edit(product, `{"spec":{"denials":[],"approvals":[`+strings.Join(entries, ",")+`]}}`)
	m.calm()
}

// add applies the operation add of a JSON patch.
func (m *measurement) add(o *unstructured.Unstructured, path, value string) {
	m.t.Helper()
	patch := fmt.Appendf(nil, `[{"op":"add","path":%q,"value":%s}]`, path, value)
	if err := m.kube.Patch(m.t.Context(), o.DeepCopy(), client.RawPatch(types.JSONPatchType, patch)); err != nil {
		m.t.Fatal(err)
	}
}

// decide approves one access and denies another. It returns the approval's costs, until the
// product shows the new count and the cluster is calm.
func (m *measurement) decide(run string, product, waiting, holder *unstructured.Unstructured, holders int) (approval costs) {
	for _, step := range []struct {
		field  string
		ask    *unstructured.Unstructured
		passes bool
		count  int
	}{{"approvals", waiting, true, holders + 1}, {"denials", holder, false, holders}} {
		var took time.Duration
		used := m.measure(run+"-"+step.field, func() {
			m.within(5*patience, "the router follows", func() {
				started := time.Now()
				m.add(product, "/spec/"+step.field+"/-", entryFor(step.ask))
				m.tokenPasses(step.ask, step.passes)
				took = time.Since(started)
			})
			m.calm()
			m.counts(product, step.count)
		})
		if step.passes {
			approval, approval.took = used, took
		}
	}
	return approval
}

// tokenPasses waits until the router admits or refuses the token of an access, which may not have one yet.
func (m *measurement) tokenPasses(ask *unstructured.Unstructured, want bool) {
	m.t.Helper()
	product, _, _ := unstructured.NestedString(ask.Object, "spec", "productRef", "name")
	framework.Eventually(m.t, framework.Wait{Timeout: 5 * patience}, "the router follows the decision about "+ask.GetName(), func() error {
		s := &corev1.Secret{}
		if err := m.kube.Get(m.t.Context(), client.ObjectKeyFromObject(ask), s); err != nil {
			return err
		}
		if passes := m.gw.LetThrough(product+".v1", string(s.Data["token"])); passes != want {
			return fmt.Errorf("the token passes: %t", passes)
		}
		return nil
	})
}

// switchFunction replaces the function with the one in a folder of packages.
func (m *measurement) switchFunction(packages string) {
	m.t.Helper()
	if err := m.core.PushAll(m.t.Context(), packages, upgradedVersion); err != nil {
		m.t.Fatal(err)
	}
	function := m.object("apiVersion: pkg.crossplane.io/v1\nkind: Function\nmetadata: {name: " + functionName + "}")
	m.edit(function, `{"spec":{"package":"xpkg.crossplane.io/`+crossplane.Organisation+`/function-apiplatform:`+upgradedVersion+`"}}`)
	m.runsUpgraded(function)
	m.calm()
}

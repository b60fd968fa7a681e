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
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/crossplane"
)

// TestManyDecisions measures an approval and a denial in a product whose accesses are all approved, for
// docs/performance.md. It takes CORE_ARGS and PROFILES as TestManyAccesses does, and runs alone too.
//
//	APPROVED   the product's sizes: 100,1000
//	BASELINE   a folder with a release's packages. The test repeats the decisions with that release's function
func TestManyDecisions(t *testing.T) {
	if os.Getenv("APPROVED") == "" {
		t.Skip("APPROVED gives no number of accesses")
	}
	in(t).pushed()
	shared.core.Stop()
	shared.plane.Stop()
	for size := range strings.SplitSeq(os.Getenv("APPROVED"), ",") {
		n, err := strconv.Atoi(size)
		if err != nil || n < 2*approved || n > 1000 {
			t.Fatalf("APPROVED has %q: write a number from %d to 1000", size, 2*approved)
		}
		t.Run(size, func(t *testing.T) {
			// The setup would open the product's circuit breaker for five minutes, which a decision does not.
			m := startAsInProduction(t, shared.packages, "--circuit-breaker-burst=1000000")
			e := m.offerToMany(n)
			holders, waiting := e.asks[:n-2], e.asks[n-2:]
			m.approveAll(e.product, holders, waiting)
			now := m.decide("current", e.product, waiting[0], holders[0], len(holders))
			baseline := os.Getenv("BASELINE")
			if baseline == "" {
				return
			}
			m.switchFunction(baseline)
			before := m.decide("baseline", e.product, waiting[1], holders[1], len(holders))
			if t.Logf("CPU seconds: %.0f, against %.0f with the baseline: ratio %.2f", now, before, now/before); now > 1.1*before {
				t.Error("the decisions cost over 10 % more than with the baseline")
			}
		})
	}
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

// decide approves one access and denies another. It returns the CPU seconds of all processes, until the
// product shows the new count and the cluster is calm.
func (m *measurement) decide(run string, product, waiting, holder *unstructured.Unstructured, holders int) (cpu float64) {
	for _, step := range []struct {
		field  string
		ask    *unstructured.Unstructured
		passes bool
		count  int
	}{{"approvals", waiting, true, holders + 1}, {"denials", holder, false, holders}} {
		used := m.measure(run+"-"+step.field, func() {
			m.within(5*patience, "the router follows", func() {
				m.add(product, "/spec/"+step.field+"/-", entryFor(step.ask))
				m.tokenPasses(step.ask, step.passes)
			})
			m.calm()
			m.counts(product, step.count)
		})
		for _, seconds := range used.cpu {
			cpu += seconds
		}
	}
	return cpu
}

// tokenPasses waits until the router admits or refuses the token of an access, which may not have one yet.
func (m *measurement) tokenPasses(ask *unstructured.Unstructured, want bool) {
	m.t.Helper()
	if err := wait.PollUntilContextTimeout(m.t.Context(), 200*time.Millisecond, 5*patience, true, func(ctx context.Context) (bool, error) {
		s := &corev1.Secret{}
		err := m.kube.Get(ctx, client.ObjectKeyFromObject(ask), s)
		return err == nil && m.gw.LetThrough("music.v1", string(s.Data["token"])) == want, client.IgnoreNotFound(err)
	}); err != nil {
		m.t.Fatalf("the router does not follow the decision about %s: %v", ask.GetName(), err)
	}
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

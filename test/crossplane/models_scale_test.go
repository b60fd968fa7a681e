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
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// TestManyApprovals measures a model with APPROVALS approvals, for docs/performance.md. IDLE is as
// for TestManyAccesses. Run it alone.
func TestManyApprovals(t *testing.T) {
	n, err := strconv.Atoi(os.Getenv("APPROVALS"))
	if err != nil {
		t.Skip("APPROVALS gives no number of approvals")
	}
	idle, err := time.ParseDuration(cmp.Or(os.Getenv("IDLE"), "5m"))
	if err != nil {
		t.Fatalf("IDLE: %v", err)
	}
	in(t).pushed()
	shared.core.Stop()
	shared.plane.Stop()
	m := startAsInProduction(t, shared.packages)
	product, example := m.example("access/models/2-product.yaml")[0], m.example("access/models/3-access.yaml")[0]
	m.apply(slices.Concat(m.example("access/roles.yaml"), m.example("access/policy.yaml"), m.example("access/teams/1-namespaces.yaml"),
		m.example("quickstart/1-gateway.yaml"), m.example("access/models/1-provider.yaml"))...)
	m.apply(product)
	m.has(ready, product)

	var entries []string
	approve := func(count int) (asks []*unstructured.Unstructured) {
		for range count {
			name := fmt.Sprintf("app-%d", len(entries))
			asks, entries = append(asks, m.variant(example, name, "")), append(entries, `{"namespace":"shop","name":"`+name+`","plan":"trial"}`)
		}
		m.edit(product, `{"spec":{"approvals":[`+strings.Join(entries, ",")+`]}}`)
		return asks
	}
	var last emulator.Call
	oneMore := func() {
		ask := approve(1)[0]
		m.apply(ask)
		last = emulator.Chat("/llm/shop/"+ask.GetName(), string(m.secretOf(ask, "apiKey").Data["apiKey"]))
		m.answers(last, http.StatusOK)
	}
	m.measure("first approval", oneMore)
	m.measure("ready", func() {
		m.applyUntilReady(approve(n-1), 1)
		m.has(ready, product)
	})
	m.counted(product, n)
	if used := m.measure("idle", func() { time.Sleep(idle) }); len(used.writes) > 0 {
		t.Errorf("idle objects are written: %s", used.writes)
	}
	before := m.writes()
	m.measure("one more approval", oneMore)
	t.Logf("writes at the gateway for one more approval: %d", m.writes()-before)
	m.counted(product, n+1)
	m.measure("withdrawal", func() {
		entries = entries[:n]
		approve(0)
		m.answers(last, http.StatusUnauthorized)
	})
}

// counted waits until a product has counted its accesses, which is its last write.
func (m *measurement) counted(product *unstructured.Unstructured, n int) {
	m.t.Helper()
	m.counts(product, n)
	m.calm()
}

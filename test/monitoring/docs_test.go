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

package monitoring

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// cells returns the table rows of docs/operations.md whose first cell matches a pattern.
func cells(t *testing.T, first string) [][]string {
	t.Helper()
	var out [][]string
	row := regexp.MustCompile("^\\| `" + first + "` \\|.*\\|$")
	for _, line := range strings.Split(read(t, "docs", "operations.md"), "\n") {
		if !row.MatchString(line) {
			continue
		}
		var one []string
		for _, c := range strings.Split(strings.Trim(line, "|"), "|") {
			one = append(one, strings.TrimSpace(c))
		}
		out = append(out, one)
	}
	return out
}

// names between backticks.
func names(cell string) string {
	var out []string
	for _, n := range regexp.MustCompile("`([^`]*)`").FindAllStringSubmatch(cell, -1) {
		out = append(out, n[1])
	}
	slices.Sort(out)
	return strings.Join(out, " ")
}

// docs/operations.md lists every alert, and how long its condition must last.
func TestDocumentedAlerts(t *testing.T) {
	rules, _ := rules(t)
	want, got := map[string]string{}, map[string]string{}
	for _, r := range rules {
		want[r.Alert] = r.For
	}
	for _, row := range cells(t, `ApiPlatform\w+`) {
		if len(row) != 3 || row[1] == "" {
			t.Fatalf("want alert, condition and duration, got %q", row)
		}
		got[names(row[0])] = row[2]
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("docs/operations.md: -want, +got:\n%s", diff)
	}
}

// What is about seconds says so in its name.
func TestUnits(t *testing.T) {
	for name, m := range ours(t) {
		if (m.unit == "seconds") != strings.HasSuffix(name, "_seconds") {
			t.Errorf("%s has the unit %q", name, m.unit)
		}
	}
}

// All can be registered where the manager serves them from.
func TestRegistered(t *testing.T) {
	r := prometheus.NewPedanticRegistry()
	if _, err := scheduling.NewMetrics(r, time.Minute); err != nil {
		t.Fatal(err)
	}
	if err := metrics.New("test").Register(r, nil); err != nil {
		t.Fatal(err)
	}
}

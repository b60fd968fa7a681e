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

package main

import (
	"bytes"
	"math"
	"net/http"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestCallOf(t *testing.T) {
	const metadata = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json"
	cases := map[string]struct {
		reason, method, url, accept string
		want                        call
		writes, readsSecrets        bool
	}{
		"Status": {
			reason: "A status is a part of its object.", method: http.MethodPut,
			url:    "/apis/gateway.example.org/v1alpha1/namespaces/ns/subscriptions/one/status",
			want:   call{Verb: "update", Group: "gateway.example.org", Resource: "subscriptions", Subresource: "status", Namespace: "ns", Name: "one", Whole: true},
			writes: true,
		},
		"Create": {
			reason: "What is created has no name in the path.", method: http.MethodPost, url: "/api/v1/namespaces/ns/secrets",
			want: call{Verb: "create", Resource: "secrets", Namespace: "ns", Whole: true}, writes: true,
		},
		"Namespace": {
			reason: "A namespace is in none.", method: http.MethodGet, url: "/api/v1/namespaces/kube-system",
			want: call{Verb: "get", Resource: "namespaces", Name: "kube-system", Whole: true},
		},
		"Event": {
			reason: "An event is a write.", method: http.MethodPost, url: "/apis/events.k8s.io/v1/namespaces/ns/events",
			want: call{Verb: "create", Group: "events.k8s.io", Resource: "events", Namespace: "ns", Whole: true}, writes: true,
		},
		"Lease": {
			reason: "A lease is not work.", method: http.MethodPut, url: "/apis/coordination.k8s.io/v1/namespaces/ns/leases/l",
			want: call{Verb: "update", Group: "coordination.k8s.io", Resource: "leases", Namespace: "ns", Name: "l", Whole: true},
		},
		"Review": {
			reason: "It is a question.", method: http.MethodPost, url: "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
			want: call{Verb: "create", Group: "authorization.k8s.io", Resource: "selfsubjectaccessreviews", Whole: true},
		},
		"Discovery": {
			reason: "It is about no resource.", method: http.MethodGet, url: "/apis",
			want: call{Verb: "get", Resource: "/apis", Whole: true},
		},
		"GetSecret": {
			reason: "It has what is secret.", method: http.MethodGet, url: "/api/v1/namespaces/ns/secrets/one",
			want: call{Verb: "get", Resource: "secrets", Namespace: "ns", Name: "one", Whole: true}, readsSecrets: true,
		},
		"ListSecrets": {
			reason: "It has what is secret of all.", method: http.MethodGet, url: "/api/v1/secrets?limit=500",
			want: call{Verb: "list", Resource: "secrets", Whole: true}, readsSecrets: true,
		},
		"ListSecretMetadata": {
			reason: "It only has that they are there.", method: http.MethodGet, url: "/api/v1/secrets", accept: metadata,
			want: call{Verb: "list", Resource: "secrets"},
		},
		"WatchSecrets": {
			reason: "It goes on where a list ended.", method: http.MethodGet, url: "/api/v1/secrets?watch=true&resourceVersion=7",
			want: call{Verb: "watch", Resource: "secrets", Whole: true},
		},
		"WatchAllSecrets": {
			reason: "It is a list and a watch.", method: http.MethodGet, url: "/api/v1/secrets?watch=1&sendInitialEvents=true",
			want: call{Verb: "watch", Resource: "secrets", Whole: true, Initial: true}, readsSecrets: true,
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			u, err := url.Parse(tc.url)
			if err != nil {
				t.Fatal(err)
			}
			got := callOf(tc.method, u, http.Header{"Accept": {tc.accept}})
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("%s -want, +got:\n%s", tc.reason, diff)
			}
			if got.writes() != tc.writes || got.readsSecrets() != tc.readsSecrets {
				t.Errorf("%s writes: %t, reads secrets: %t", tc.reason, got.writes(), got.readsSecrets())
			}
		})
	}
}

func TestPercentile(t *testing.T) {
	var hundred []time.Duration
	for i := range 100 {
		hundred = append(hundred, time.Duration(100-i))
	}
	cases := map[string]struct {
		reason string
		of     []time.Duration
		share  float64
		want   time.Duration
	}{
		"None":   {"There is nothing.", nil, 0.5, 0},
		"One":    {"It is all there is.", hundred[:1], 0.99, 100},
		"Median": {"Half are not above.", hundred, 0.5, 50},
		"P99":    {"One is above.", hundred, 0.99, 99},
		"All":    {"It is the longest.", hundred, 1, 100},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if got := percentile(tc.of, tc.share); got != tc.want {
				t.Errorf("%s got %d, want %d", tc.reason, got, tc.want)
			}
		})
	}
}

func TestParseUsage(t *testing.T) {
	const stat = "4711 (a (strange) name) S 1 4711 4711 0 -1 4194560 9 0 0 0 250 50 0 0 20 0 9 0 1 2 3"
	got, err := parseUsage(stat, "Name:\tx\nVmPeak:\t 9 kB\nVmHWM:\t    2048 kB\nVmRSS:\t    1024 kB\n")
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(usage{CPU: 3 * time.Second, RSS: 1 << 20, Peak: 2 << 20}, got); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
	if pid, program, parent, _, err := parseStat(stat); pid != 4711 || program != "a (strange) name" || parent != 1 || err != nil {
		t.Errorf("got process %d, %q, of %d, %v", pid, program, parent, err)
	}
	for _, bad := range []string{"", "1 (x) S 1", ")1 (", "one (x) S 1 4711 4711 0 -1 4194560 9 0 0 0 250 50 0 0 20 0 9 0 1 2 3"} {
		if _, err := parseUsage(bad, "VmRSS: 1 kB"); err == nil {
			t.Errorf("%q was read", bad)
		}
	}
	if _, err := parseUsage(stat, "Name: x"); err == nil {
		t.Error("a status without memory was accepted")
	}
}

func TestVerdict(t *testing.T) {
	cases := map[string]struct {
		reason string
		guard  guard
		figure float64
		want   string
	}{
		"Less":       {"It may be less.", atMost(10), 9, ok},
		"Equal":      {"It may be that.", atMost(0), 0, ok},
		"More":       {"It must not be more.", atMost(10), 10.1, regressed},
		"Never":      {"What never comes is too late.", atMost(10), math.Inf(1), regressed},
		"Enough":     {"It may be more.", atLeast(70), 71, ok},
		"TooLittle":  {"It must not be less.", atLeast(70), 69, regressed},
		"NoGuard":    {"There is none.", guard{}, 1, ""},
		"NoMeasured": {"Nothing was measured.", atMost(10), none(), ""},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if got := tc.guard.verdict(tc.figure); got != tc.want {
				t.Errorf("%s got %q, want %q", tc.reason, got, tc.want)
			}
		})
	}
}

func TestCPUModel(t *testing.T) {
	if got := cpuModel("processor\t: 0\nmodel name\t: A  CPU: fast\nflags\t: x\n"); got != "A CPU: fast" {
		t.Errorf("got %q", got)
	}
	if got := cpuModel("nothing"); got != "" {
		t.Errorf("got %q", got)
	}
}

func TestRequestLabel(t *testing.T) {
	for path, want := range map[string]string{
		"/api/management/v1/subscriptions/one":  "GET subscriptions/{id}",
		"/api/management/v1/subscriptions":      "GET subscriptions",
		"/proxy/api/management/v0.9/rest-apis/": "GET rest-apis",
		"/subscription-plans/gold":              "GET subscription-plans/{id}",
	} {
		if got := requestOf(http.MethodGet, path).label(); got != want {
			t.Errorf("%s is %q, want %q", path, got, want)
		}
	}
}

func TestWritesOf(t *testing.T) {
	got := writesOf([]call{
		{Verb: "patch", Resource: "subscriptions"},
		{Verb: "update", Resource: "subscriptions", Subresource: "status", Status: http.StatusConflict},
		{Verb: "create", Resource: "events"},
		{Verb: "create", Resource: "events"},
		{Verb: "delete", Resource: "providerconfigusages", Status: http.StatusOK},
		{Verb: "update", Resource: "providerconfigs", Subresource: "status"},
		{Verb: "get", Resource: "secrets"},
	}, 2)
	want := "events create 1, providerconfigusages delete 0.50, providerconfigusages delete (garbage collector) 0.50, " +
		"subscriptions patch 0.50, subscriptions/status update (409) 0.50"
	if diff := cmp.Diff(want, got.per(2)); diff != "" || got.total() != 6 {
		t.Errorf("%v writes, want 6; -want, +got:\n%s", got.total(), diff)
	}
}

func TestSelectScenarios(t *testing.T) {
	for only, want := range map[string]string{
		"burst/*/bcrypt":     "burst/legacy/bcrypt burst/in-place/bcrypt",
		"hang, burst/legacy": "burst/legacy/plain burst/legacy/bcrypt hang",
		"lone,lone":          "lone",
		"lone,bursts":        "",
	} {
		c := defaults()
		c.only = only
		selected, err := selectScenarios(c)
		var names []string
		for _, s := range selected {
			names = append(names, s.name)
		}
		if got := strings.Join(names, " "); got != want || (err != nil) != (want == "") {
			t.Errorf("-only %q selects %q (%v), want %q", only, got, err, want)
		}
	}
}

func TestCompareRequests(t *testing.T) {
	for _, tc := range []struct{ provider, baseline, regressions int }{{0, 0, 0}, {1, 0, 1}, {50, 100, 0}, {110, 100, 0}, {111, 100, 1}} {
		var r result
		r.compareRequests("gateway", breakdown{"GET": tc.provider}, breakdown{"PUT": tc.baseline})
		if got := summarize(scenario{}, []result{r}).regressions(); got != tc.regressions {
			t.Errorf("%d requests against %d: want %d regressions, got %d", tc.provider, tc.baseline, tc.regressions, got)
		}
	}
}

func runsOf(figures ...float64) []result {
	var runs []result
	for _, f := range figures {
		runs = append(runs, result{rows: []row{{"requests", "1/min", f, none(), atMost(10)}}, notes: []string{"a note"}})
	}
	return runs
}

func TestSummary(t *testing.T) {
	s := summarize(scenario{name: "steady", n: 1000}, runsOf(30, 2, 12.5))
	var out bytes.Buffer
	s.print(&out)
	want := "steady, N = 1000, median of 3 runs figure unit provider floor guard verdict requests 1/min 12.5 (2 to 30) - <= 10 REGRESSED a note"
	if diff := cmp.Diff(want, strings.Join(strings.Fields(out.String()), " ")); diff != "" || s.regressions() != 1 {
		t.Errorf("%d regressions, want 1; -want, +got:\n%s", s.regressions(), diff)
	}
}

// A scenario's figures replace the earlier figures of the same size only.
func TestSave(t *testing.T) {
	dir := t.TempDir()
	for _, s := range []summary{
		summarize(scenario{name: "steady", n: 1000}, runsOf(1)),
		summarize(scenario{name: "steady", n: 10000}, runsOf(2)),
		summarize(scenario{name: "hang", n: 1000}, runsOf(3)),
		summarize(scenario{name: "steady", n: 1000}, runsOf(4, 5)),
	} {
		if err := save(dir, machine{}, s); err != nil {
			t.Fatal(err)
		}
	}
	records, err := load(filepath.Join(dir, csvName))
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, r := range records {
		got = append(got, r[columnScenario]+" "+r[columnN]+" "+r[columnProvider])
	}
	if diff := cmp.Diff([]string{"hang 1000 3", "steady 1000 4.50", "steady 10000 2"}, got); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}

func TestHangGuard(t *testing.T) {
	full, quick := defaults(), defaults()
	quick.shrink()
	for name, tc := range map[string]struct {
		edits, slow int
		want        string
	}{
		"QuickWithOneSlowEdit":   {2 * quick.hangEdits, 1, ok},
		"QuickWithMostEditsSlow": {2 * quick.hangEdits, quick.hangEdits + 1, regressed},
		"FullWithASlowTail":      {2 * full.hangEdits, full.hangEdits / 20, regressed},
	} {
		baseline := slices.Repeat([]time.Duration{time.Millisecond}, tc.edits)
		r := &result{}
		r.addHangRatio(append(slices.Repeat([]time.Duration{time.Second}, tc.slow), baseline[tc.slow:]...), baseline)
		if got := r.rows[0].guard.verdict(r.rows[0].provider); got != tc.want {
			t.Errorf("%s: %s, want %s", name, got, tc.want)
		}
	}
}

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

package metrics

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/prometheus/client_golang/prometheus"
)

// requestSeries returns the values of the metrics on waiting requests, by metric and product.
func requestSeries(t *testing.T, m *Metrics) map[string]int64 {
	t.Helper()
	r := prometheus.NewPedanticRegistry()
	if err := r.Register(m.requests); err != nil {
		t.Fatal(err)
	}
	families, err := r.Gather()
	if err != nil {
		t.Fatal(err)
	}
	series := map[string]int64{}
	for _, f := range families {
		for _, one := range f.GetMetric() {
			labels := map[string]string{}
			for _, l := range one.GetLabel() {
				labels[l.GetName()] = l.GetValue()
			}
			series[fmt.Sprintf("%s %s/%s", f.GetName(), labels["product_namespace"], labels["product_name"])] = int64(one.GetGauge().GetValue())
		}
	}
	return series
}

func TestWaitingRequests(t *testing.T) {
	const waiting, oldest = "apiplatform_access_requests_waiting ", "apiplatform_access_request_oldest_timestamp_seconds "
	cases := map[string]struct {
		reason string
		args   []WaitingRequests
		want   map[string]int64
	}{
		"Waiting": {
			reason: "Each product has its own series, also beside one of the same name in another namespace.",
			args: []WaitingRequests{
				{Namespace: "platform", Product: "music", Count: 2, Oldest: noon},
				{Namespace: "labs", Product: "music", Count: 1, Oldest: noon.Add(day)},
			},
			want: map[string]int64{
				waiting + "platform/music": 2, oldest + "platform/music": noon.Unix(),
				waiting + "labs/music": 1, oldest + "labs/music": noon.Add(day).Unix(),
			},
		},
		"NothingWaits": {
			reason: "Without a request there is no oldest one, even if a time is left over.",
			args:   []WaitingRequests{{Namespace: "platform", Product: "music", Oldest: noon}},
			want:   map[string]int64{waiting + "platform/music": 0},
		},
		"UnknownTime": {
			reason: "An older function reports no time, which must not look like a very old request.",
			args:   []WaitingRequests{{Namespace: "platform", Product: "music", Count: 3}},
			want:   map[string]int64{waiting + "platform/music": 3},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			m := New("test")
			m.ExportWaitingRequests(slices.Values(tc.args))
			if diff := cmp.Diff(tc.want, requestSeries(t, m)); diff != "" {
				t.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

// A standby replica has no series, and a deleted product leaves none behind.
func TestWaitingRequestsAreReadAtEachScrape(t *testing.T) {
	m := New("test")
	if got := requestSeries(t, m); len(got) != 0 {
		t.Errorf("before the export: %v", got)
	}
	products := []WaitingRequests{{Namespace: "platform", Product: "music", Count: 1, Oldest: noon}}
	m.ExportWaitingRequests(func(yield func(WaitingRequests) bool) { slices.Values(products)(yield) })
	if got := requestSeries(t, m); len(got) != 2 {
		t.Errorf("with a product: %v", got)
	}
	products = nil
	if got := requestSeries(t, m); len(got) != 0 {
		t.Errorf("after its deletion: %v", got)
	}
}

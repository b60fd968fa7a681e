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
	"net/http"
	"testing"
	"time"
)

func TestReportBacklog(t *testing.T) {
	for name, c := range map[string]struct{ before, after, regressions int }{
		"AtTheLimit":   {50, 400, 0},
		"Late":         {51, 400, 1},
		"ShortBacklog": {10, 40, 1},
	} {
		t.Run(name, func(t *testing.T) {
			var requests []request
			now := time.Now()
			send := func(method string, n int) {
				for range n {
					now = now.Add(time.Millisecond)
					requests = append(requests, request{method: method, arrived: now})
				}
			}
			send(http.MethodPut, 100)
			accepted := now
			send(http.MethodGet, c.before)
			send(http.MethodDelete, 1)
			send(http.MethodPut, c.after)
			send(http.MethodGet, 100)

			var r result
			if err := reportBacklog(&r, requests, accepted, func(r request) bool { return r.method == http.MethodDelete }); err != nil {
				t.Fatal(err)
			}
			if before, remained := int(r.rows[0].provider), int(r.rows[1].provider); before != c.before || remained != c.before+c.after {
				t.Errorf("%d of %d requests went first, want %d of %d", before, remained, c.before, c.before+c.after)
			}
			if got := summarize(scenario{}, []result{r}).regressions(); got != c.regressions {
				t.Errorf("%d regressions, want %d", got, c.regressions)
			}
		})
	}
}

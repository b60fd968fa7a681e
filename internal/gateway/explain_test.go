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

package gateway

import (
	"regexp"
	"strconv"
	"strings"
	"testing"
)

func refusalOfPlan(t *testing.T, status int, body string) *Error {
	t.Helper()
	_, err := clientFor(t, answering(status, "text/plain", body)).CreateSubscriptionPlan(t.Context(), SubscriptionPlanWrite{PlanName: "gold"})
	e := AsError(err)
	if e == nil {
		t.Fatalf("%d %q: want an *Error, got %v", status, body, err)
	}
	return e
}

func TestRefusalsAreWhole(t *testing.T) {
	dangling := regexp.MustCompile(`[:;, ]$|[:;] ?[:;]|  `)
	for _, status := range []int{400, 401, 403, 404, 405, 408, 409, 413, 414, 415, 422, 429, 431, 499, 500, 502, 599} {
		for _, body := range []string{
			"", "<html><h1>no</h1></html>", "plain", "{}", `{"error":""}`, `{"message":"blocked"}`, `{"code":"x","message":""}`,
			`{"status":"error","message":""}`, `{"status":"error","message":" ","errors":[{},{"field":"","message":""}]}`,
		} {
			e := refusalOfPlan(t, status, body)
			for _, text := range []string{e.Error(), e.Why(), e.Refusal("plan")} {
				if !strings.Contains(text, strconv.Itoa(status)) || dangling.MatchString(text) {
					t.Errorf("%d %q: want a whole message with the status, got %q", status, body, text)
				}
			}
		}
	}
}

func TestRefusal(t *testing.T) {
	cases := map[string]struct {
		status     int
		body, want string
	}{
		"Proxy413": {413, "<html>", "The request was refused with 413 Request Entity Too Large, probably by a proxy in front of the gateway; raise the proxy's limit on the size of a request body"},
		"Own413": {413, `{"status":"error","message":"Request body too large"}`,
			"the gateway refuses the plan: 413 Request Entity Too Large: Request body too large; the gateway takes at most 64 KiB for a plan or subscription, so shorten the longest value"},
		"Own400":    {400, `{"status":"error","message":"planName is required"}`, "the gateway refuses the plan: planName is required"},
		"LostCause": {400, `{"status":"error","message":"cannot parse: "}`, "the gateway refuses the plan: cannot parse"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if got := refusalOfPlan(t, tc.status, tc.body).Refusal("plan"); got != tc.want {
				t.Errorf("want %q, got %q", tc.want, got)
			}
		})
	}
}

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

package access

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// never is the value of --expires that removes an expiry.
const never = "never"

// parseExpiry returns the value of --expires as in RFC 3339. It returns "" and never unchanged.
func parseExpiry(text string, now time.Time) (string, error) {
	if text == "" || text == never {
		return text, nil
	}
	at, ok := parseTime(text, now)
	if !ok {
		return "", fmt.Errorf("--expires %q is no time; write a date such as 2027-06-30, a time such as 2027-06-30T12:00:00Z, a duration such as 12h, 30d, 6mo or 1y, or never", text)
	}
	end := grant.InstantOf(at)
	if end.HasPassed(now) {
		return "", fmt.Errorf("--expires %q is not in the future; pass a later time", text)
	}
	return cmp.Or(string(end), never), nil
}

func parseTime(text string, now time.Time) (time.Time, bool) {
	for _, layout := range []string{time.RFC3339, time.DateOnly} {
		if at, err := time.Parse(layout, text); err == nil {
			return at, true
		}
	}
	for unit, length := range map[string]struct{ months, days int }{"d": {days: 1}, "w": {days: 7}, "mo": {months: 1}, "y": {months: 12}} {
		if n, ok := countOf(text, unit); ok {
			return addMonths(now.UTC(), n*length.months).AddDate(0, 0, n*length.days), true
		}
	}
	duration, err := time.ParseDuration(text)
	return now.Add(duration), err == nil
}

// countOf returns the number in a text such as 30d.
func countOf(text, unit string) (int, bool) {
	number, hasUnit := strings.CutSuffix(text, unit)
	n, err := strconv.ParseInt(number, 10, 16)
	return int(n), hasUnit && err == nil
}

// addMonths stops at the last day of a shorter month, where AddDate goes on into the next month.
func addMonths(t time.Time, months int) time.Time {
	later := t.AddDate(0, months, 0)
	if later.Day() != t.Day() {
		return later.AddDate(0, 0, -later.Day())
	}
	return later
}

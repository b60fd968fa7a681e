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

package export

import (
	"fmt"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// maxLines limits the skipped objects, and the warnings, that are listed for each kind.
const maxLines = 20

// report says what was exported, and what was not. Its errors make the exit code 1.
func report(log *terminal.Log, unread map[gateway.Kind]error, r result) {
	skips, warnings := map[gateway.Kind][]string{}, map[gateway.Kind][]string{}
	for _, s := range r.skipped {
		skips[s.kind] = append(skips[s.kind], fmt.Sprintf("Skipped %s %s: it belongs to %s", s.kind, s.title, s.owner))
	}
	exported, flawed := map[gateway.Kind]int{}, 0
	for _, d := range r.drafts {
		if len(d.flaws) > 0 {
			flawed++
			log.Errorf("%s %s is written as a comment: %s", d.kind, d.title, strings.Join(d.flaws, "; "))
			continue
		}
		exported[d.kind]++
		if len(d.needs) > 0 {
			warnings[d.kind] = append(warnings[d.kind], fmt.Sprintf("%s %s is only observed; the comment in its manifest says how to manage it", d.kind, d.title))
		}
		for _, note := range d.notes {
			warnings[d.kind] = append(warnings[d.kind], fmt.Sprintf("%s %s: %s", d.kind, d.title, note))
		}
	}
	var counts []string
	for _, kind := range gateway.ManagedKinds() {
		if err := unread[kind]; err != nil {
			log.Errorf("objects of kind %s may be missing: %s", kind, err)
		}
		printFirst(log.Infof, skips[kind], "Skipped %d more of kind %s that have owners", kind)
		printFirst(log.Warnf, warnings[kind], "%d more warnings for kind %s are comments in the manifests", kind)
		if n := exported[kind]; n > 0 {
			counts = append(counts, fmt.Sprintf("%s %d", kind, n))
		}
	}
	if tokens, keys := exported[gateway.KindSubscription], exported[gateway.KindAPIKey]; tokens+keys > 0 {
		log.Infof("No manifest has a token or a key's value (subscriptions: %d, keys: %d). Unless a Secret has them, they exist only in the gateway's database, so back that database up.", tokens, keys)
	}
	summary := "Exported nothing."
	if len(counts) > 0 {
		summary = "Exported: " + strings.Join(counts, ", ") + "."
	}
	if len(r.skipped) > 0 {
		summary += fmt.Sprintf(" Skipped: %d.", len(r.skipped))
	}
	if flawed > 0 {
		summary += fmt.Sprintf(" Written as comments: %d. Correct and uncomment those; they report Drifted until they may update their objects.", flawed)
	}
	log.Infof("%s", summary)
}

func printFirst(printf func(string, ...any), lines []string, more string, kind gateway.Kind) {
	for _, line := range lines[:min(len(lines), maxLines)] {
		printf("%s", line)
	}
	if len(lines) > maxLines {
		printf(more, len(lines)-maxLines, kind)
	}
}

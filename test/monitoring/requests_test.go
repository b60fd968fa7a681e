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
)

// The alert on waiting requests lists and approves them with the commands of the manual, which
// test/crossplane runs.
func TestRequestAlert(t *testing.T) {
	rules, _ := rules(t)
	i := slices.IndexFunc(rules, func(r rule) bool { return r.Alert == "ApiPlatformAccessRequestWaiting" })
	if i < 0 {
		t.Fatal("there is no such alert")
	}
	description := strings.NewReplacer(
		"{{ $labels.product_namespace }}", "platform", "{{ $labels.product_name }}", "music",
		"NAMESPACE", "mobile", "NAME", "player",
	).Replace(rules[i].Annotations["description"])
	commands := regexp.MustCompile("`(kubectl [^`]+)`").FindAllStringSubmatch(description, -1)
	if len(commands) != 2 {
		t.Errorf("want a command that lists and one that approves, got %q", commands)
	}
	manual := read(t, "docs", "product-owners.md")
	for _, command := range commands {
		if !strings.Contains(manual, "$ "+command[1]+"\n") {
			t.Errorf("docs/product-owners.md lacks the command %s", command[1])
		}
	}
}

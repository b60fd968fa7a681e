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
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/release"
)

// A route or silence that matches the labels of a release's alert still matches an alert for the same fault.
func TestReleasedAlerts(t *testing.T) {
	absent, broken, _ := playEveryFault(t)
	firing := slices.Concat(absent.Labels, broken.Labels)
	current := func() []byte {
		var lines []string
		for _, labels := range firing {
			line, err := json.Marshal(labels)
			framework.Must(t, err)
			lines = append(lines, string(line)+"\n")
		}
		slices.Sort(lines)
		return []byte(strings.Join(lines, ""))
	}
	release.Each(t, "alerts.jsonl", current, func(t *testing.T, frozen []byte) {
		t.Helper()
		for line := range strings.Lines(string(frozen)) {
			var released map[string]string
			framework.Must(t, json.Unmarshal([]byte(line), &released))
			if !slices.ContainsFunc(firing, func(labels map[string]string) bool { return hasAll(labels, released) }) {
				t.Errorf("no alert has the labels %s", line)
			}
		}
	})
}

func hasAll(labels, wanted map[string]string) bool {
	for name, value := range wanted {
		if labels[name] != value {
			return false
		}
	}
	return true
}

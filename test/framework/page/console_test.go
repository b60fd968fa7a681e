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

package page

import (
	"strings"
	"testing"
)

// What is run, and what is accepted, is what a reader of the page would expect.
func TestJudge(t *testing.T) {
	cases := map[string]struct {
		reason string
		lines  []string
		output string
		code   int
		ok     bool
	}{
		"Same":         {"The same is accepted.", []string{"$ x", "a b"}, "a  b\n", 0, true},
		"Other":        {"Something else is not.", []string{"$ x", "a b"}, "a c", 0, false},
		"More":         {"More is not either.", []string{"$ x", "a"}, "a\nb", 0, false},
		"Less":         {"Nor less.", []string{"$ x", "a", "b"}, "a", 0, false},
		"Nothing":      {"Where nothing is shown anything will do.", []string{"$ x"}, "a", 0, true},
		"Failed":       {"But failure will not.", []string{"$ x"}, "a", 1, false},
		"MustFail":     {"What is shown to fail must fail.", []string{"$ x", `Error from server (Forbidden): no`}, `Error from server (Forbidden): no`, 0, false},
		"Fails":        {"And may.", []string{"$ x", `Error from server (Forbidden): no`}, `Error from server (Forbidden): no`, 1, true},
		"Differs":      {"What differs on every run is not compared.", []string{"$ x", "a 5s 282fcc91-8aef-4083-bcea-8dc5ad7d8c3e 127.0.0.1:80"}, "a 3m4s f4da442e-fdf9-4aff-b7b2-49aff9e36784 127.0.0.1:99", 0, true},
		"Within":       {"An ellipsis stands for any text.", []string{"$ x", "a … c"}, "a b b c", 0, true},
		"WithinALine":  {"But not for more than one line.", []string{"$ x", "a … c"}, "a b\nb c", 0, false},
		"Lines":        {"On a line of its own it stands for lines.", []string{"$ x", "a", "…", "c"}, "a\nb\nb\nc", 0, true},
		"Continuation": {"A command may have several lines.", []string{"$ x \\", ">   y", "a"}, "a", 0, true},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			all := commands(Block{Lines: tc.lines})
			if len(all) != 1 {
				t.Fatalf("%d commands", len(all))
			}
			if err := all[0].judge(strings.Split(tc.output, "\n"), tc.code); (err == nil) != tc.ok {
				t.Errorf("%s\njudge(): %v", tc.reason, err)
			}
		})
	}
}

// Only what does no harm is repeated.
func TestReads(t *testing.T) {
	for text, want := range map[string]bool{
		"kubectl get gwsub":                       true,
		"kubectl --context old get gwsub | jq .":  true,
		"kubectl -n team-a get gwsub":             true,
		"kubectl delete gwapi x":                  false,
		"kubectl delete gwapi x --dry-run=server": true,
		"curl -s $GATEWAY/x | jq .":               true,
		"curl -s -X PUT $GATEWAY/x":               false,
		"curl -s $GATEWAY/x -d '{}'":              false,
	} {
		if got := (command{text: text}).reads(); got != want {
			t.Errorf("%s: reads() is %t", text, got)
		}
	}
}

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

package input

import (
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"
)

func TestSyntaxErrorsNameTheirLine(t *testing.T) {
	const before = "a: 1\nb:\n  c:\n    d: text\n"
	for name, text := range map[string]string{
		"LessIndented":  "   e: 2\nf: 3\n",
		"Tab":           "\te: 2\nf: 3\n",
		"UnclosedQuote": "    e: \"2\nf: 3\n",
		"UnclosedList":  "    e: [2,\n      3\n",
		"NoColon":       "e\nf: 3\n",
		"Alias":         "    e: *none\n",
	} {
		if err := firstProblem("f", before+text); err == nil || !strings.HasPrefix(err.Error(), "f:5: ") {
			t.Errorf("%s: got %v, want line 5", name, err)
		}
	}
}

// A document that has moved is not read again, and each copy keeps its own lines.
func TestKubectlReaderReadsATextOnce(t *testing.T) {
	const text = "---\nkind: RestApi\nspec:\n  enabled: yes\n"
	var k KubectlReader
	var read []*Document
	for doc, err := range Parse("a.yaml", text+text) {
		if err != nil {
			t.Fatal(err)
		}
		if len(read) > 0 {
			doc.byKubectl = func() ([]*yaml.Node, *Error) { return nil, &Error{Cause: "the text was read again"} }
		}
		if doc, err = k.Read(doc); err != nil {
			t.Fatal(err)
		}
		read = append(read, doc)
	}
	for i, line := range []int{4, 8} {
		if doc := read[i]; doc.Line("spec.enabled") != line || doc.Text("spec", "enabled") != "true" {
			t.Errorf("document %d has %q in line %d, want true in line %d", i, doc.Text("spec", "enabled"), doc.Line("spec.enabled"), line)
		}
	}
}

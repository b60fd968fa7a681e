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
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/google/go-cmp/cmp"
)

// read returns each object as JSON, and each error's message.
func read(stdin string, paths ...string) []string {
	var results []string
	for doc, err := range Read(paths, strings.NewReader(stdin)) {
		if err != nil {
			results = append(results, strings.TrimPrefix(err.Error(), "standard input:"))
			continue
		}
		object, _ := json.Marshal(doc.Object())
		results = append(results, string(object))
	}
	return results
}

func inUTF16(order binary.AppendByteOrder, text string) string {
	var raw []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		raw = order.AppendUint16(raw, unit)
	}
	return string(raw)
}

// contract: F1
func TestSavedFormsGiveTheSameObjects(t *testing.T) {
	const (
		clean = "kind: A\nspec: {count: 2, open: true}\n---\nkind: B\ntext: |\n  é/😀\n"
		a, b  = `{"kind":"A","spec":{"count":2,"open":true}}`, `{"kind":"B","text":"é/😀\n"}`
	)
	crlf := strings.ReplaceAll(clean, "\n", "\r\n")
	for name, text := range map[string]string{
		"Clean":          clean,
		"ByteOrderMark":  "\ufeff" + clean,
		"JoinedWithCat":  "\ufeff" + strings.Replace(clean, "---", "\ufeff---", 1),
		"CRLF":           crlf,
		"CR":             strings.ReplaceAll(clean, "\n", "\r"),
		"UTF16LE":        inUTF16(binary.LittleEndian, "\ufeff"+crlf),
		"UTF16BE":        inUTF16(binary.BigEndian, "\ufeff"+clean),
		"EmptyDocuments": "%YAML 1.2\n---\n# nothing\n--- # here\nnull\n---\n" + clean + "...\n---",
		"Indented":       "\n  kind: A\n  spec: {count: 2.0, open: yes}\n--- " + b,
		"Anchors":        "kind: A\nspec:\n  count: 2\n  <<: [&x {count: 1}, *x, {open: true}]\n---\n" + b,
		"JSONStream":     a + "\n{\n\t\"kind\": \"B\",\n\t\"text\": \"\\u00e9\\/\\ud83d\\ude00\\n\"\n}\n# end\n",
		"JSONArray":      "[" + a + "," + b + "]",
		"List":           "kind: List\nitems:\n- " + a + "\n- " + b + "\n---\nkind: List\nitems: []\n",
	} {
		if diff := cmp.Diff([]string{a, b}, read(text, Stdin)); diff != "" {
			t.Errorf("%s: -want, +got:\n%s", name, diff)
		}
	}
}

// contract: F1
func TestBadDocumentIsReportedAndOthersAreRead(t *testing.T) {
	bomb := "a0: &a0 [x, x, x, x, x, x, x, x, x]\n"
	for i := 1; i < 30; i++ {
		bomb += fmt.Sprintf("a%d: &a%d [%s]\n", i, i, strings.Repeat(fmt.Sprintf("*a%d,", i-1), 9))
	}
	for name, tc := range map[string]struct{ text, want string }{
		"Syntax":       {"a: 1\nb: c: hunter2", "4: invalid YAML in or near this line: mapping values"},
		"OpenBracket":  {"a: 1\nb: [hunter2", "4: invalid YAML in or near this line: did not find expected ','"},
		"Outdented":    {"  a: 1\nb: hunter2", "4: invalid YAML"},
		"Tab":          {"a:\n\tb: hunter2", "4: invalid YAML: found character that cannot start any token; indent with spaces"},
		"Control":      {"a: 1\nb: \x1bhunter2", "4: the line has a control character"},
		"Duplicate":    {"a: 1\na: hunter2", `4: the key "a" is already in line 3`},
		"NoAnchor":     {"a: 1\nb: *hunter2", "4: an alias has no anchor"},
		"Tag":          {"a: !hunter2", "3: the YAML tag is not supported"},
		"Template":     {"a: {{ hunter2 }}", "3: a key must be text"},
		"Fence":        {"```yaml\na: b\n```", "3: the line is a Markdown code fence"},
		"SlashComment": {"// a\n{\"a\": 1}", "3: neither JSON nor YAML has comments"},
		"NoBreakColon": {"a:\u00a0b\nc: d", "3: a no-break space follows"},
		"Infinite":     {"a: .inf", "3: the number is not finite"},
		"Text":         {"hunter2", "3: expected an object"},
		"JSON":         {"{\n\"a\": 1\n\"b\": \"hunter2\"}", "5: invalid JSON"},
		"JSONCutOff":   {"{\n\"a\": [1", "4: invalid JSON"},
		"Cycle":        {"a: &a [*a]", "3: an alias refers to a value that contains the alias"},
		"AliasBomb":    {bomb, "9: aliases add more than the limit"},
		"LongAliases":  {"a: &a " + strings.Repeat("x", 1<<20) + "\nb: [" + strings.Repeat("*a,", 65) + "]", "4: aliases add more than the limit"},
		"Deep":         {"a: " + strings.Repeat("[", 101) + strings.Repeat("]", 101), "3: " + tooDeep},
		"VeryDeep":     {"a: " + strings.Repeat("[", 20_000), "3: " + tooDeep},
		"DeepJSON":     {strings.Repeat(`{"a":`, 20_000), "3: " + tooDeep},
		"Wide":         {"a: [" + strings.Repeat("1,", MaxValues) + "]", "2: the document has more than the limit"},
	} {
		got := read("first: 1\n---\n"+tc.text+"\n---\nlast: [&a 1, *a]\n", Stdin)
		if len(got) != 3 || got[0] != `{"first":1}` || !strings.HasPrefix(got[1], tc.want) || strings.Contains(got[1], "hunter2") || got[2] != `{"last":[1,1]}` {
			t.Errorf("%s: got %.200q, want %q between two objects", name, got, tc.want)
		}
	}
}

func TestBadItemDoesNotHideTheOthers(t *testing.T) {
	for _, text := range []string{"kind: List\nitems:\n- {a: 1, a: 2}\n- b: 1\n", "\n\n{\"a\": 1,}\n{\"b\": 1}\n"} {
		if got := read(text, Stdin); len(got) != 2 || !strings.HasPrefix(got[0], "3: ") || got[1] != `{"b":1}` {
			t.Errorf("%q: got %q", text, got)
		}
	}
}

func TestFolders(t *testing.T) {
	t.Chdir(t.TempDir())
	for file, text := range map[string]string{
		"in/b.YML": "b: 1", "in/a/deep.json": `{"a":1}`, "in/README.md": "# no", "in/.git/x.yaml": "x: 1", "in/._b.yaml": "\x00",
		"in/latin1.yaml": "a: 1\nb: \xe9\n", "in/large.yaml": "", "empty/notes.txt": "",
	} {
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, []byte(text), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Truncate("in/large.yaml", MaxBytes+1); err != nil {
		t.Fatal(err)
	}
	want := []string{
		`{"a":1}`, `{"b":1}`,
		"in/large.yaml: it is larger than the limit of 64 MiB; split it into several files",
		"in/latin1.yaml:2: it is not UTF-8, but perhaps Latin-1 or binary; save it as UTF-8 text",
		"empty: the folder has no .yaml, .yml or .json file",
		"missing.yaml: no such file or directory",
		`{"c":1}`,
	}
	if diff := cmp.Diff(want, read("c: 1", "in", "./in/b.YML", "empty", "missing.yaml", Stdin)); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}

func TestLine(t *testing.T) {
	for _, text := range []string{
		"\n---\nkind: A\nspec:\n  list:\n  - a\n  - b.c: 1\n    d: 1\n",
		"\n\n{\"kind\": \"A\",\n\"spec\": {\n\"list\": [\n\"a\",\n{\"b.c\": 1,\n\"d\": 1}]}}",
	} {
		for doc, err := range Parse("f", text) {
			if err != nil {
				t.Fatal(err)
			}
			for path, want := range map[string]int{"": 3, "spec.missing": 4, "spec.list[9]": 5, "spec.list[0]": 6, "spec.list[1][b.c]": 7, "spec.list[1].d": 8} {
				if got := doc.Line(path); got != want {
					t.Errorf("Line(%q) in %q = %d, want %d", path, text, got, want)
				}
			}
		}
	}
}

func FuzzParse(f *testing.F) {
	for _, seed := range []string{"a: &a [1, 2.5]\nb: {<<: {c: *a}}\n---\nkind: List\nitems: [{}]", `{"a":[1,null]} {"b"` + "\n{\"c\":1}"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for doc, err := range Read([]string{Stdin}, strings.NewReader(text)) {
			if err != nil {
				if at, ok := errors.AsType[*Error](err); !ok || at.File == "" || at.Line < 1 {
					t.Errorf("the error has no file and line: %v", err)
				}
			} else if _, err := json.Marshal(doc.Object()); err != nil {
				t.Errorf("the object is not JSON: %v", err)
			}
		}
	})
}

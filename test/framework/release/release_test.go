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

package release

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

func TestVersions(t *testing.T) {
	cases := map[string]struct {
		reason  string
		list    string
		files   []string
		want    []string
		wantErr string
	}{
		"InOrder": {
			reason: "The list gives the order, which is not that of the folders' names.",
			list:   "v0.9.0 aaaaaaa\nv0.10.0 bbbbbbb\n", files: []string{"v0.9.0/a", "v0.10.0/a", ".DS_Store"},
			want: []string{"v0.9.0", "v0.10.0"},
		},
		"NoFolder": {
			reason: "A release that was not frozen would go untested.",
			list:   "v0.1.0 aaaaaaa\nv0.2.0 bbbbbbb\n", files: []string{"v0.1.0/a"},
			wantErr: "lists v0.2.0, which has no folder",
		},
		"NotListed": {
			reason: "A folder that is not listed would go untested.",
			list:   "v0.1.0 aaaaaaa\n", files: []string{"v0.1.0/a", "v0.2.0/a"},
			wantErr: "does not list the folder test/testdata/releases/v0.2.0",
		},
		"NoCommit": {
			reason: "The Makefile needs each release's commit.",
			list:   "v0.1.0\n", files: []string{"v0.1.0/a"},
			wantErr: "want a new version and its commit",
		},
		"ListedTwice": {
			reason: "A version has one commit.",
			list:   "v0.1.0 aaaaaaa\nv0.1.0 bbbbbbb\n", files: []string{"v0.1.0/a"},
			wantErr: "want a new version and its commit",
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			repository := fstest.MapFS{listFile: {Data: []byte(tc.list)}}
			for _, file := range tc.files {
				repository[folders+"/"+file] = &fstest.MapFile{}
			}
			got, err := versions(repository)
			if (err != nil) != (tc.wantErr != "") || err != nil && !strings.Contains(err.Error(), tc.wantErr) {
				t.Errorf("%s\nwant the error %q, got %v", tc.reason, tc.wantErr, err)
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

func TestNewParts(t *testing.T) {
	cases := map[string]struct {
		reason  string
		split   func(string) []string
		earlier []string
		current string
		want    string
	}{
		"FirstRelease": {reason: "The first release stores everything.", split: lines, current: "a\nb\n", want: "a\nb\n"},
		"NewLine":      {reason: "All earlier releases count.", split: lines, earlier: []string{"a\n", "c\n"}, current: "a\nb\nc\n", want: "b\n"},
		"NothingNew":   {reason: "No file is needed.", split: lines, earlier: []string{"a\nb\n"}, current: "b\n"},
		"ChangedDocument": {
			reason: "A changed document keeps its separator and its unchanged lines.", split: documents,
			earlier: []string{"--- # x\na: 1\n--- # y\na: 1\nb: 1\n"}, current: "--- # x\na: 1\n--- # y\na: 1\nb: 2\n", want: "--- # y\na: 1\nb: 2\n",
		},
		"NoSeparator": {
			reason: "A chart's values are valid only together.", split: documents,
			earlier: []string{"a:\n  b: 1\n"}, current: "a:\n  b: 1\n  c: 1\n", want: "a:\n  b: 1\n  c: 1\n",
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, newParts(tc.current, tc.earlier, tc.split)); diff != "" {
				t.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

// Merging gives back the whole file of a release that stored only its new and changed lines.
func TestMerged(t *testing.T) {
	const first, second = "a: required\nb: 1\n", "a/c: 1\na: optional\nb: 1\n"
	stored := newParts(second, []string{first}, lines)
	if diff := cmp.Diff(second, merged([]string{first, stored})); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}

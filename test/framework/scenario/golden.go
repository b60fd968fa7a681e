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

package scenario

import (
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
)

var update = flag.Bool("update", false, "rewrite the recordings of the scenarios that run")

// heading names a scenario in a file of recordings.
const heading = "== "

// golden is the state that the tests of one process share.
var golden = struct {
	sync.Mutex

	// files are the sections by path and name.
	files map[string]map[string]string
	// harnesses counts the harnesses of each running test.
	harnesses map[string]int
}{files: map[string]map[string]string{}, harnesses: map[string]int{}}

// A SharedRecording is one recording for several kinds that run the same scenarios. A kind's own
// testdata has only the scenarios in which that kind differs.
type SharedRecording struct {
	// Dir is the folder of the shared files.
	Dir string

	// Mask replaces the parts of a recording that name the kind.
	Mask func(recording string) string

	// Model is true for the one kind whose tests rewrite the shared files with -update.
	Model bool
}

// checkAtCleanup turns the recording on, unless the test is a property or a fuzz test.
func (r *recording) checkAtCleanup(tb TB, shared *SharedRecording) {
	t, ok := tb.(*testing.T)
	if !ok || !strings.HasPrefix(t.Name(), "Test") {
		return
	}
	r.on = true
	top, _, _ := strings.Cut(t.Name(), "/")
	path, section := filepath.Join("testdata", top+".txt"), t.Name()

	golden.Lock()
	defer golden.Unlock()
	golden.harnesses[t.Name()]++
	if n := golden.harnesses[t.Name()]; n > 1 {
		section += fmt.Sprintf(" (%d)", n)
	}
	t.Cleanup(func() {
		golden.Lock()
		defer golden.Unlock()
		delete(golden.harnesses, t.Name())
		if t.Failed() || t.Skipped() {
			return
		}
		if err := shared.check(path, section, r.text.String()); err != nil {
			t.Error(err)
		}
	})
}

// check compares a recording with the kind's own section at path, or else with the shared section.
// A nil SharedRecording shares nothing.
func (s *SharedRecording) check(path, section, got string) error {
	if s == nil {
		return check(path, section, got)
	}
	got = s.Mask(got)
	sharedPath := filepath.Join(s.Dir, filepath.Base(path))
	if s.Model {
		return check(sharedPath, section, got)
	}
	own, err := load(path, *update)
	if err != nil {
		return err
	}
	shared, err := load(sharedPath, false)
	if err != nil {
		return err
	}
	want, isShared := shared[section]
	_, isOwn := own[section]
	switch {
	case *update && isShared && got == want:
		delete(own, section)
		return save(path, own)
	case *update || isOwn:
		return check(path, section, got)
	default:
		return check(sharedPath, section, got)
	}
}

func check(path, section, got string) error {
	sections, err := load(path, *update)
	if err != nil {
		return err
	}
	if *update {
		sections[section] = got
		return save(path, sections)
	}
	want, ok := sections[section]
	if !ok {
		return fmt.Errorf("%s has no recording of %s; run the test with -update", path, section)
	}
	if diff := cmp.Diff(strings.Split(want, "\n"), strings.Split(got, "\n")); diff != "" {
		return fmt.Errorf("%s differs from its recording in %s; if that is intended, run the test with -update: -want, +got:\n%s", section, path, diff)
	}
	return nil
}

func load(path string, rewrite bool) (map[string]string, error) {
	if sections, ok := golden.files[path]; ok {
		return sections, nil
	}
	sections := map[string]string{}
	// A full update starts empty, which drops the sections of subtests that no longer exist.
	if !rewrite || !allSubtestsRun() {
		text, err := os.ReadFile(path) //nolint:gosec // The path is made of the test's name.
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		sections = parseRecordings(string(text))
	}
	golden.files[path] = sections
	return sections, nil
}

func allSubtestsRun() bool {
	return !testing.Short() && !namesSubtests() && flag.Lookup("test.skip").Value.String() == ""
}

func namesSubtests() bool { return strings.Contains(flag.Lookup("test.run").Value.String(), "/") }

func save(path string, sections map[string]string) error {
	if len(sections) == 0 {
		return os.RemoveAll(path)
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o750); err != nil {
		return err
	}
	return os.WriteFile(path, []byte(formatRecordings(sections)), 0o600)
}

// formatRecordings writes each distinct recording once, under the headings of all scenarios that
// have it. An empty line ends it.
func formatRecordings(sections map[string]string) string {
	var texts []string
	headings := map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(sections)) {
		text := sections[name]
		if headings[text] == "" {
			texts = append(texts, text)
		}
		headings[text] += heading + name + "\n"
	}
	for i, text := range texts {
		texts[i] = headings[text] + text
	}
	return strings.Join(texts, "\n")
}

// parseRecordings returns the recording of each scenario in what formatRecordings wrote.
func parseRecordings(file string) map[string]string {
	sections := map[string]string{}
	var names []string
	for line := range strings.Lines(file) {
		name, isHeading := strings.CutPrefix(strings.TrimSuffix(line, "\n"), heading)
		switch {
		case isHeading:
			names, sections[name] = append(names, name), ""
		case line == "\n":
			names = nil
		default:
			for _, name := range names {
				sections[name] += line
			}
		}
	}
	return sections
}

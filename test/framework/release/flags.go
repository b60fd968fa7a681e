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
	"bytes"
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/alecthomas/kong"
)

// Flags checks that a command still accepts the flags and environment variables of every
// release, and that their defaults are unchanged. Options is the command's kong grammar.
// A line of the file has a flag's name, variable, default and a sample value, between tabs.
func Flags[Options any](t *testing.T, file string) {
	t.Helper()
	current := func() []byte {
		var out bytes.Buffer
		for _, f := range parse[Options](t).Flags() {
			// --help and --version have no variable, and end the program.
			for _, env := range f.Envs {
				fmt.Fprintf(&out, "%s\t%s\t%v\t%s\n", f.Name, env, f.Target, sample(f))
				if f.Tag.Negatable != "" {
					fmt.Fprintf(&out, "no-%s\t%s\t%v\t%s\n", f.Name, env, f.Target, sample(f))
				}
			}
		}
		return out.Bytes()
	}
	Each(t, file, current, func(t *testing.T, frozen []byte) {
		t.Helper()
		for line := range strings.Lines(string(frozen)) {
			columns := strings.Split(strings.TrimSuffix(line, "\n"), "\t")
			arg, env, preset, want := "--"+columns[0], columns[1], columns[2], columns[3]
			name, negated := strings.CutPrefix(columns[0], "no-")
			if !negated {
				arg += "=" + want
			}
			t.Run(columns[0], func(t *testing.T) {
				if got := fmt.Sprint(value(t, parse[Options](t), name)); got != preset {
					t.Errorf("--%s defaults to %q, was %q", name, got, preset)
				}
				if got := spelled(value(t, parse[Options](t, arg), name)); got != want {
					t.Errorf("%s sets %q", arg, got)
				}
				t.Setenv(env, want)
				if got := spelled(value(t, parse[Options](t), name)); got != want {
					t.Errorf("%s=%s sets --%s to %q", env, want, name, got)
				}
			})
		}
	})
}

func parse[Options any](t *testing.T, args ...string) *kong.Context {
	t.Helper()
	parser, err := kong.New(new(Options), kong.Vars{"version": "test"})
	if err != nil {
		t.Fatal(err)
	}
	parsed, err := parser.Parse(args)
	if err != nil {
		t.Fatalf("%v is refused: %v", args, err)
	}
	return parsed
}

func value(t *testing.T, parsed *kong.Context, name string) reflect.Value {
	t.Helper()
	for _, f := range parsed.Flags() {
		if f.Name == name {
			return f.Target
		}
	}
	t.Fatalf("the flag --%s is gone", name)
	return reflect.Value{}
}

// spelled is a flag's value as it is written on a command line.
func spelled(v reflect.Value) string {
	if list, ok := v.Interface().([]string); ok {
		return strings.Join(list, ",")
	}
	return fmt.Sprint(v)
}

// sample is a valid value of a flag that is not its default.
func sample(f *kong.Flag) string {
	switch v := f.Target.Interface().(type) {
	case bool:
		return fmt.Sprint(!v)
	case time.Duration:
		// A small step keeps the order that some durations must have, such as those of the Lease.
		return (v + time.Second).String()
	case int:
		return fmt.Sprint(v + 1)
	case []string:
		return "one,two"
	default:
		return "sample"
	}
}

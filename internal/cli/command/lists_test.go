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

package command

import (
	"slices"
	"testing"

	"github.com/alecthomas/kong"
)

func TestRelaxLists(t *testing.T) {
	var flags struct {
		Skip []string `enum:"a,b,c,d"`
		File []string `sep:"none"`
	}
	args := []string{"--skip", "a, b", "--skip=c d,", "--file", "my file, new"}
	if _, err := kong.Must(&flags, kong.PostBuild(relaxLists)).Parse(args); err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(flags.Skip, []string{"a", "b", "c", "d"}) || !slices.Equal(flags.File, []string{"my file, new"}) {
		t.Errorf("got %q", flags)
	}
}

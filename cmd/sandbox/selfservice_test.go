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

package main

import (
	"slices"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/page"
)

// The suggested commands are among those that test/crossplane runs, in the same order.
func TestTeamCommands(t *testing.T) {
	root, err := controlplane.FindRoot()
	if err != nil {
		t.Fatal(err)
	}
	pages, err := page.All(root)
	if err != nil {
		t.Fatal(err)
	}
	var played []string
	for _, b := range pages["test/crossplane/sandbox.md"].RunBy(page.Crossplane) {
		played = append(played, b.Lines...)
	}
	suggested := 0
	for line := range strings.SplitSeq(teamCommands, "\n") {
		command, indented := strings.CutPrefix(line, "  ")
		if !indented {
			continue
		}
		suggested++
		i := slices.Index(played, "$ "+command)
		if i < 0 {
			t.Fatalf("test/crossplane/sandbox.md lacks this command, or has it in another place: %s", command)
		}
		played = played[i+1:]
	}
	if suggested == 0 {
		t.Error("teamCommands has no indented commands")
	}
}

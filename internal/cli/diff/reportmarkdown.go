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

package diff

import (
	"fmt"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
)

// GitHub takes comments of 65,536 characters. The limits are in bytes, and leave room for a CI job's own text.
const (
	maxCommentSize = 60_000
	// detailsUntil is the size from which only the names of resources are added.
	detailsUntil  = 45_000
	maxLineLength = 500
)

// markdown returns a comment for a pull request, with the most harmful outcomes first. All text from
// files, the cluster and the gateway is in code blocks, where it makes no link, mention or HTML.
func (r Report) markdown(incomplete bool) string {
	var b strings.Builder
	summary := r.counts()
	if !incomplete && r.Summary[Unchanged] == len(r.Resources) {
		summary = "no changes"
	}
	fmt.Fprintf(&b, "### API gateway: %s\n", summary)
	if incomplete {
		b.WriteString("\n**This comparison is incomplete.** The job's log has the errors that are not listed here.\n")
	}
	omitted := 0
	for _, action := range []Action{Delete, Suspend, Refused, Conflict, Unknown, Replace, Update, Create, Unchanged} {
		var block strings.Builder
		for _, result := range r.Resources {
			if result.Action != action || !result.isNews() {
				continue
			}
			size := b.Len() + block.Len()
			title := codeLine(action.sign(), result.String())
			if omitted > 0 || size+len(title) > maxCommentSize {
				omitted++
				continue
			}
			block.WriteString(title)
			var details strings.Builder
			for _, line := range result.lines(false) {
				details.WriteString(codeLine("   ", line))
			}
			if size+details.Len() <= detailsUntil {
				block.WriteString(details.String())
			} else if details.Len() > 0 {
				block.WriteString("    …\n")
			}
		}
		if block.Len() > 0 {
			fmt.Fprintf(&b, "\n#### %s\n\n```diff\n%s```\n", action.words(), block.String())
		}
	}
	if omitted > 0 {
		fmt.Fprintf(&b, "\nThis comment has no room for %d more; `-o json` has all.\n", omitted)
	}
	return b.String()
}

// sign gives a line its colour in a diff block.
func (a Action) sign() string {
	switch a {
	case Create:
		return "+"
	case Delete, Suspend, Refused, Conflict:
		return "-"
	case Unchanged:
		return "#"
	default:
		return "!"
	}
}

// codeLine returns one line that cannot end its code block, even for a renderer that looks for the
// fence anywhere.
func codeLine(prefix, text string) string {
	return prefix + " " + strings.ReplaceAll(cut(terminal.Safe(text), maxLineLength), "``", `\x60\x60`) + "\n"
}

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

package docs

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework/page"
)

var (
	// destructive matches the commands that delete or overwrite a resource, a package or a file.
	destructive = regexp.MustCompile(`(?m)(^|\s)(delete|patch|apply|replace|annotate|label|scale|edit|uninstall|upgrade|rollback|restore|` +
		`leaked|deny|approve|release|\S*push|rm|mv|cp|tee|sed -i\S*|--overwrite|--into|-out|(-X|--request) ?(PUT|PATCH|DELETE))(\s|$)|\s> ?[^\s&/]`)
	// shellText matches an escape, a comment or quoted text.
	shellText = regexp.MustCompile(`(?m)\\.|(^|\s)#.*|'[^']*'|"(\\.|[^"\\])*"`)
	expansion = regexp.MustCompile(`\$\{?([A-Za-z_]\w*)(:[?-])?`)
	// sandboxURL matches a URL that has no host if its variable is unset, so that its command fails.
	sandboxURL = regexp.MustCompile(`"\$(\w*GATEWAY|ROUTER\w*)/`)
)

// shellCode returns a block's commands, without the text in which the shell expands no variable.
func shellCode(b page.Block) string {
	var lines []string
	for _, line := range b.Lines {
		switch {
		case b.Info == "sh":
			lines = append(lines, line)
		case b.Info == "console" && (strings.HasPrefix(line, "$ ") || strings.HasPrefix(line, "> ")):
			lines = append(lines, line[2:])
		}
	}
	return shellText.ReplaceAllStringFunc(strings.Join(lines, "\n"), func(text string) string {
		if strings.HasPrefix(text, `"`) {
			return text
		}
		return " "
	})
}

// borrowedVariables returns the variables that a destructive block would take as empty in a new shell.
// Each use needs its own guard, because a terminal runs the next pasted line after a failed one.
func borrowedVariables(b page.Block) (names []string) {
	code := sandboxURL.ReplaceAllString(shellCode(b), `"`)
	if !destructive.MatchString(code) {
		return nil
	}
	for _, use := range expansion.FindAllStringSubmatchIndex(code, -1) {
		name, guarded := code[use[2]:use[3]], use[4] >= 0
		// An assignment counts once its command has ended, so REGISTRY=$REGISTRY sets nothing.
		sets := regexp.MustCompile(`(?m)(^|[;{]|\b(export|local|do) ) *(\w+=\S* )*` + name + `=.*[\n;&]|\b(for|read( \S+)*?) ` + name + `\b`)
		if !guarded && !sets.MatchString(code[:use[0]]) && !slices.Contains(names, name) && name != "HOME" && name != "PATH" && name != "PWD" {
			names = append(names, name)
		}
	}
	return names
}

// A reader may paste any block into a new terminal.
func TestDestructiveBlocksStandAlone(t *testing.T) {
	for _, p := range pages(t) {
		for _, b := range p.Blocks {
			for _, name := range borrowedVariables(b) {
				t.Errorf("%s:%d: the block deletes or overwrites, and $%s may be unset; set it in the block, or write ${%[3]s:?}", p.Path, b.Line, name)
			}
		}
	}
}

func TestBorrowedVariables(t *testing.T) {
	for code, want := range map[string]string{
		"kubectl get $kinds":                                  "",
		"kubectl get gwpc,$kinds > backup.json":               "kinds",
		"a=b kinds=gwsub\nkubectl delete $kinds":              "",
		"kubectl delete $kinds\nkinds=gwsub":                  "kinds",
		"kubectl delete ${kinds:?}":                           "",
		"kubectl get ${kinds:?}\nkubectl delete ${kinds}":     "kinds",
		"for k in $(echo $kinds); do kubectl delete $k; done": "kinds",
		"ls | while read -r a b; do rm $a $b; done":           "",
		"make xpkg-push REGISTRY=$REGISTRY\necho":             "REGISTRY",
		"jq '$x' | kubectl apply -f - # $y":                   "",
		`kubectl patch x -p '{"url":"'$ROUTER'"}'`:            "ROUTER",
		`curl -X DELETE "$GATEWAY/subscriptions/$id"`:         "id",
	} {
		if got := strings.Join(borrowedVariables(page.Block{Info: "sh", Lines: []string{code}}), " "); got != want {
			t.Errorf("%s: got %q, want %q", code, got, want)
		}
	}
}

// A terminal runs the next pasted line after a failed one. If the patch that orphans a resource has failed,
// the deletion must not run, because it would end the resource's tokens.
func TestDeletionWaitsForItsPatch(t *testing.T) {
	unjoined := regexp.MustCompile(`managementPolicies.*[^&\s]\s*\n\s*[$>]? *kubectl .*\bdelete\b`)
	for _, p := range pages(t) {
		for _, b := range p.Blocks {
			if unjoined.MatchString(strings.Join(b.Lines, "\n")) {
				t.Errorf("%s:%d: the deletion also runs if the patch of managementPolicies has failed; join the commands with &&", p.Path, b.Line)
			}
		}
	}
}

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

package shell

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// valueInCommand matches a value after a flag, or after a program and before the punctuation that ends its command.
// A sentence that starts with a flag repeats the user's input, and advises nothing.
var valueInCommand = regexp.MustCompile(`(\s--?[a-z][-a-z]*[ =][^\s(]*|\b(kubectl|curl|helm|openssl) ([^.,;:\n]|[.,:]\S)*|\bexport [A-Z_]+=\S*)%(\[\d\])?[.\d]*[svq]|^--[-a-z]+ %[svq]($| \()`)

// asFormat returns a string literal or a concatenation, with %s for each part that is no literal.
func asFormat(n ast.Node) string {
	switch n := n.(type) {
	case *ast.BasicLit:
		text, _ := strconv.Unquote(n.Value) // A number has no text.
		return text
	case *ast.BinaryExpr:
		if n.Op == token.ADD {
			return asFormat(n.X) + asFormat(n.Y)
		}
	}
	return "%s"
}

// This test sees one expression at a time, so it misses a command that several statements put together.
func TestNoCommandIsBuiltByHand(t *testing.T) {
	files := token.NewFileSet()
	check := func(n ast.Node) bool {
		if call, ok := n.(*ast.CallExpr); ok && types.ExprString(call.Fun) == "shell.Command" {
			format, isLiteral := call.Args[0].(*ast.BasicLit)
			if !isLiteral || strings.Count(format.Value, "%s") != len(call.Args)-1 {
				t.Errorf("%s: shell.Command needs a literal format with one %%s for each value", files.Position(n.Pos()))
			}
			return false
		}
		found := valueInCommand.FindString(asFormat(n))
		if found != "" {
			t.Errorf("%s: build %q with shell.Command", files.Position(n.Pos()), found)
		}
		return found == ""
	}
	for _, folder := range []string{"../..", "../../../cmd"} {
		err := filepath.WalkDir(folder, func(path string, _ fs.DirEntry, err error) error {
			if err != nil || filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go") {
				return err
			}
			file, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
			if err == nil {
				ast.Inspect(file, check)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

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
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"slices"
	"strconv"
	"strings"
)

// A mutant is the provider without one of its guards. It refers to the code only by the names of
// functions and fields, so it survives rewording, renamed variables and moves within a package.
type mutant struct {
	name string

	// promise is the number of the broken promise in test/contract/SPECIFICATION.md.
	promise string

	// pkg is the folder of the mutated function, and fn is "name" or "Receiver.name".
	pkg, fn string
	edit    edit

	// test must fail, and must name the promise. "TestX/pattern" selects subtests.
	test string

	// testPkg is the folder of the test, if that is not pkg.
	testPkg string
}

func (m mutant) testPackage() string { return cmp.Or(m.testPkg, m.pkg) }

// pattern returns the value of -run.
func (m mutant) pattern() string {
	if test, subtests, ok := strings.Cut(m.test, "/"); ok {
		return "^" + test + "$/" + subtests
	}
	return "^" + m.test + "$"
}

// An edit disables a guard in a function while the expression on is true. Edits only insert text, so that all
// variables and imports stay in use.
type edit func(fn *ast.FuncDecl, on string) ([]insertion, error)

type insertion struct {
	at   token.Pos
	text string
}

// returns makes the function return the values at once. In a value, $1 is the first parameter.
func returns(values ...string) edit {
	return func(fn *ast.FuncDecl, on string) ([]insertion, error) {
		if n := fn.Type.Results.NumFields(); n != len(values) {
			return nil, fmt.Errorf("has %d results, not %d", n, len(values))
		}
		var params []*ast.Ident
		for _, field := range fn.Type.Params.List {
			params = append(params, field.Names...)
		}
		var err error
		list := os.Expand(strings.Join(values, ", "), func(number string) string {
			i, _ := strconv.Atoi(number)
			if i < 1 || i > len(params) {
				err = fmt.Errorf("has no parameter $%s", number)
				return ""
			}
			return params[i-1].Name
		})
		return []insertion{{fn.Body.Lbrace + 1, " if " + on + " { return " + list + " };"}}, err
	}
}

// forces gives a fixed value to each call of the named boolean function, or each read of the named
// boolean field, within the function.
func forces(name string, value bool) edit {
	return func(fn *ast.FuncDecl, on string) ([]insertion, error) {
		prefix := "(!(" + on + ") && "
		if value {
			prefix = "(" + on + " || "
		}
		var all []insertion
		ast.Inspect(fn.Body, func(n ast.Node) bool {
			if !uses(n, name) {
				return true
			}
			all = append(all, insertion{n.Pos(), prefix}, insertion{n.End(), ")"})
			return false
		})
		if len(all) == 0 {
			return nil, fmt.Errorf("does not use %s", name)
		}
		return all, nil
	}
}

// uses reports whether a node calls the named function or selects the named field.
func uses(n ast.Node, name string) bool {
	switch n := n.(type) {
	case *ast.CallExpr:
		return baseName(n.Fun) == name
	case *ast.SelectorExpr:
		return n.Sel.Name == name
	}
	return false
}

// baseName returns the name of a type or function, without pointer, qualifier or type arguments.
func baseName(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	case *ast.StarExpr:
		return baseName(e.X)
	case *ast.IndexExpr:
		return baseName(e.X)
	case *ast.IndexListExpr:
		return baseName(e.X)
	}
	return ""
}

func funcName(fn *ast.FuncDecl) string {
	if fn.Recv == nil {
		return fn.Name.Name
	}
	return baseName(fn.Recv.List[0].Type) + "." + fn.Name.Name
}

// activeMutant is the environment variable with the name of the mutant that is switched on. So one build serves all mutants.
const activeMutant = "MUTANT"

// mutate returns, by path, the files that declare the mutants' functions, with a switch for each mutant.
func mutate(module fs.FS, all ...mutant) (map[string][]byte, error) {
	sources, insertions := map[string][]byte{}, map[string][]insertion{}
	for _, m := range all {
		d, err := m.find(module)
		if err != nil {
			return nil, err
		}
		edits, err := m.edit(d.fn, fmt.Sprintf("mutantos.Getenv(%q) == %q", activeMutant, m.name))
		if err != nil {
			return nil, fmt.Errorf("%s in %s %w", m.fn, d.path, err)
		}
		if sources[d.path] == nil {
			sources[d.path] = d.source
			edits = append(edits, insertion{d.file.Name.End(), `; import mutantos "os"`})
		}
		for _, in := range edits {
			in.at -= d.file.FileStart
			insertions[d.path] = append(insertions[d.path], in)
		}
	}
	for path, edits := range insertions {
		// Insert from the end, so that the earlier offsets stay valid.
		slices.SortStableFunc(edits, func(a, b insertion) int { return cmp.Compare(b.at, a.at) })
		for _, in := range edits {
			sources[path] = slices.Insert(sources[path], int(in.at), []byte(in.text)...)
		}
	}
	return sources, nil
}

// A declaration is a function with its file.
type declaration struct {
	path   string
	source []byte
	file   *ast.File
	fn     *ast.FuncDecl
}

func (m mutant) find(module fs.FS) (declaration, error) {
	paths, err := fs.Glob(module, m.pkg+"/*.go")
	if err != nil {
		return declaration{}, err
	}
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		source, err := fs.ReadFile(module, path)
		if err != nil {
			return declaration{}, err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, source, parser.SkipObjectResolution)
		if err != nil {
			return declaration{}, err
		}
		for _, decl := range file.Decls {
			if fn, ok := decl.(*ast.FuncDecl); ok && funcName(fn) == m.fn {
				return declaration{path, source, file, fn}, nil
			}
		}
	}
	return declaration{}, fmt.Errorf("%s has no function %s; if it was renamed, edit test/mutants/mutants.go", m.pkg, m.fn)
}

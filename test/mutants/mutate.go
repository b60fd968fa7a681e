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

// An edit disables a guard in a function. Edits only insert text, so that all variables and
// imports stay in use.
type edit func(*ast.FuncDecl) ([]insertion, error)

type insertion struct {
	at   token.Pos
	text string
}

// returns makes the function return the values at once. In a value, $1 is the first parameter.
func returns(values ...string) edit {
	return func(fn *ast.FuncDecl) ([]insertion, error) {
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
		return []insertion{{fn.Body.Lbrace + 1, " if true { return " + list + " };"}}, err
	}
}

// forces gives a fixed value to each call of the named boolean function, or each read of the named
// boolean field, within the function.
func forces(name string, value bool) edit {
	prefix := "(false && "
	if value {
		prefix = "(true || "
	}
	return func(fn *ast.FuncDecl) ([]insertion, error) {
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

// apply returns the path and the mutated source of the file that declares the mutant's function.
func (m mutant) apply(module fs.FS) (string, []byte, error) {
	paths, err := fs.Glob(module, m.pkg+"/*.go")
	if err != nil {
		return "", nil, err
	}
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		source, err := fs.ReadFile(module, path)
		if err != nil {
			return "", nil, err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, source, parser.SkipObjectResolution)
		if err != nil {
			return "", nil, err
		}
		for _, decl := range file.Decls {
			fn, ok := decl.(*ast.FuncDecl)
			if !ok || funcName(fn) != m.fn {
				continue
			}
			insertions, err := m.edit(fn)
			if err != nil {
				return "", nil, fmt.Errorf("%s in %s %w", m.fn, path, err)
			}
			// Insert from the end, so that the earlier offsets stay valid.
			for _, in := range slices.Backward(insertions) {
				source = slices.Insert(source, int(in.at-file.FileStart), []byte(in.text)...)
			}
			return path, source, nil
		}
	}
	return "", nil, fmt.Errorf("%s has no function %s; if it was renamed, edit test/mutants/mutants.go", m.pkg, m.fn)
}

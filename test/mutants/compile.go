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
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path/filepath"
)

// A builtPackage is a part of the output of go list.
type builtPackage struct {
	ImportPath, Dir, Export string
	GoFiles                 []string
	Module                  struct{ Path string }
	DepOnly                 bool
}

// compile reports each mutant that does not compile. A build would take minutes, so it only checks the types of the
// mutated package, and takes the imports from Go's build cache.
func compile(ctx context.Context, root string, all []mutant) error {
	packages, module, err := build(ctx, root, all)
	if err != nil {
		return err
	}
	positions := token.NewFileSet()
	imports := importer.ForCompiler(positions, "gc", func(path string) (io.ReadCloser, error) { return os.Open(packages[path].Export) })
	var errs []error
	for _, m := range all {
		pkg := packages[module+"/"+m.pkg]
		files, err := m.parse(root, pkg, positions)
		if err == nil {
			_, err = (&types.Config{Importer: imports}).Check(pkg.ImportPath, positions, files, nil)
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("mutant %s does not compile: %w", m.name, err))
		}
	}
	return errors.Join(errs...)
}

// build compiles the mutants' packages as they are, and returns them and their dependencies by import path.
func build(ctx context.Context, root string, all []mutant) (packages map[string]builtPackage, module string, _ error) {
	cmd := exec.CommandContext(ctx, "go", "list", "-export", "-deps", "-json=ImportPath,Dir,Export,GoFiles,Module,DepOnly", "os")
	for _, m := range all {
		cmd.Args = append(cmd.Args, "./"+m.pkg)
	}
	cmd.Dir, cmd.Stderr = root, os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, "", fmt.Errorf("the code does not compile without a mutant: %w", err)
	}
	packages = map[string]builtPackage{}
	for list := json.NewDecoder(bytes.NewReader(out)); list.More(); {
		var p builtPackage
		if err := list.Decode(&p); err != nil {
			return nil, "", fmt.Errorf("cannot read the output of go list: %w", err)
		}
		if packages[p.ImportPath] = p; !p.DepOnly && p.Module.Path != "" {
			module = p.Module.Path
		}
	}
	return packages, module, nil
}

// parse returns the files of the mutated package.
func (m mutant) parse(root string, pkg builtPackage, positions *token.FileSet) ([]*ast.File, error) {
	mutated, err := mutate(os.DirFS(root), m)
	if err != nil {
		return nil, err
	}
	files := make([]*ast.File, len(pkg.GoFiles))
	for i, name := range pkg.GoFiles {
		if source, ok := mutated[m.pkg+"/"+name]; ok {
			files[i], err = parser.ParseFile(positions, m.pkg+"/"+name, source, parser.SkipObjectResolution)
		} else {
			files[i], err = parser.ParseFile(positions, filepath.Join(pkg.Dir, name), nil, parser.SkipObjectResolution)
		}
		if err != nil {
			return nil, err
		}
	}
	return files, nil
}

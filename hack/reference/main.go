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

// Reference writes a page for each kind to docs/reference, and their index to docs/reference.md.
// A page has an example, and each field of the CRD or XRD with its type, default, validation and
// description. Run it from the root of the repository.
package main

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintf(os.Stderr, "reference: %v\n", err)
		os.Exit(1)
	}
}

func run() error {
	pages, err := generate(os.DirFS("."))
	if err != nil {
		return err
	}
	return write("docs", pages)
}

// generate returns the text of each page, by its path below docs.
func generate(repository fs.FS) (map[string]string, error) {
	kinds, err := read(repository)
	if err != nil {
		return nil, err
	}
	for _, k := range kinds {
		if k.example, err = exampleOf(repository, k.name); err != nil {
			return nil, err
		}
		if k.guide, err = guideOf(repository, k.name); err != nil {
			return nil, err
		}
	}
	return render(kinds)
}

// write the pages, and delete those of kinds that no longer exist.
func write(docs string, pages map[string]string) error {
	if err := os.MkdirAll(filepath.Join(docs, folder), 0o755); err != nil { //nolint:gosec // Everybody may read the manual.
		return errors.Wrap(err, "cannot create the reference's folder")
	}
	existing, err := fs.Glob(os.DirFS(docs), folder+"/*.md")
	if err != nil {
		return errors.Wrap(err, "cannot list the reference's pages")
	}
	for _, name := range existing {
		if _, ok := pages[name]; ok {
			continue
		}
		if err := os.Remove(filepath.Join(docs, name)); err != nil {
			return errors.Wrap(err, "cannot delete a stale page")
		}
	}
	for name, text := range pages {
		if err := os.WriteFile(filepath.Join(docs, name), []byte(text), 0o644); err != nil { //nolint:gosec // Everybody may read the manual.
			return errors.Wrap(err, "cannot write a page")
		}
	}
	return nil
}

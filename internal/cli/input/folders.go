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

package input

import (
	"errors"
	"io"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
)

// ErrEmptyFolder matches the error of a folder without a file to read.
var ErrEmptyFolder = errors.New("the folder has no .yaml, .yml or .json file")

// Is reports whether the error has the target as its cause.
func (e *Error) Is(target error) bool { return e.Cause == target.Error() }

// A Reader reads files, folders and standard input. Of a folder it reads the .yaml, .yml and .json
// files at any depth, except hidden ones.
type Reader struct {
	Stdin io.Reader
	// Concerns reports whether a text, which may be no valid YAML, is meant for the command. Problems
	// of other files in a folder are not reported. If it is nil, all problems are.
	Concerns func(text string) bool
	// Kustomize replaces each folder that has a kustomization by the objects that it builds.
	Kustomize bool
	// Warn is told of what is left out although it may concern the command. Kustomize requires it.
	Warn func(*Error)
	// OnEmpty is told of each file that the user has named, and that has no object. Optional.
	OnEmpty func(file string)
}

// Read yields the objects at the paths, with the problems of all files.
func Read(paths []string, stdin io.Reader) iter.Seq2[*Document, error] {
	return Reader{Stdin: stdin}.Read(paths)
}

// Read yields the objects at the paths, in order. A list yields its items.
func (r Reader) Read(paths []string) iter.Seq2[*Document, error] {
	return func(yield func(*Document, error) bool) {
		seen := map[string]bool{}
		for _, path := range paths {
			sources, errs := r.list(path)
			for _, err := range errs {
				if !yield(nil, err) {
					return
				}
			}
			for _, s := range sources {
				if seen[filepath.Clean(s.path)] {
					continue
				}
				seen[filepath.Clean(s.path)] = true
				empty := true
				for doc, err := range r.read(s) {
					if empty = false; !yield(doc, err) {
						return
					}
				}
				if empty && !s.found && r.OnEmpty != nil {
					r.OnEmpty(Name(s.path))
				}
			}
		}
	}
}

// A source is a file with objects, or a kustomization's file.
type source struct {
	path          string
	kustomization bool
	// found is true if the user named a folder above it.
	found bool
}

func (r Reader) read(s source) iter.Seq2[*Document, error] {
	switch {
	case s.kustomization:
		return r.readKustomization(s)
	case !s.found:
		return ReadFile(s.path, r.Stdin)
	}
	return func(yield func(*Document, error) bool) {
		raw, err := readAll(s.path, nil)
		if err != nil {
			yield(nil, fileError(s.path, err))
			return
		}
		text, err := decode(s.path, raw)
		if err != nil {
			if r.concerns(raw) {
				yield(nil, err)
			}
			return
		}
		concerns := sync.OnceValue(func() bool { return r.concerns(text) })
		for doc, err := range Parse(s.path, text) {
			if err == nil {
				doc.Found = true
			}
			if (err == nil || concerns()) && !yield(doc, err) {
				return
			}
		}
	}
}

func (r Reader) concerns(text string) bool {
	// Without its zero bytes, UTF-16 shows its ASCII words.
	return r.Concerns == nil || r.Concerns(strings.ReplaceAll(text, "\x00", ""))
}

// list returns the sources that a path stands for, sorted.
func (r Reader) list(path string) (sources []source, errs []error) {
	if info, err := os.Stat(path); path == Stdin || err != nil || !info.IsDir() {
		return []source{{path: path, kustomization: r.Kustomize && err == nil && isKustomization(path)}}, nil
	}
	errs = walk(path, func(file string, isFolder bool) (enter bool) {
		if !isFolder {
			sources = append(sources, source{path: file, found: true})
		} else if k := kustomizationIn(file); r.Kustomize && k != "" {
			sources = append(sources, source{path: k, kustomization: true, found: filepath.Clean(file) != filepath.Clean(path)})
			return false
		}
		return true
	})
	if len(sources)+len(errs) == 0 {
		errs = append(errs, &Error{File: path, Cause: ErrEmptyFolder.Error()})
	}
	return withoutBases(sources), errs
}

// walk visits a folder, the folders in it and their YAML and JSON files, except hidden ones.
func walk(folder string, visit func(path string, isFolder bool) (enter bool)) (errs []error) {
	// The separator makes WalkDir follow a path that is a link to a folder.
	root := folder + string(filepath.Separator)
	_ = filepath.WalkDir(root, func(file string, entry fs.DirEntry, err error) error {
		hidden := file != root && strings.HasPrefix(filepath.Base(file), ".")
		switch {
		case err != nil:
			errs = append(errs, fileError(file, err))
		case entry.IsDir():
			if hidden || !visit(file, true) {
				return filepath.SkipDir
			}
		case !hidden && slices.Contains([]string{".yaml", ".yml", ".json"}, strings.ToLower(filepath.Ext(file))):
			// Opening a pipe would wait for ever. A broken link is reported when it is read.
			if info, err := os.Stat(file); err != nil || info.Mode().IsRegular() {
				visit(file, false)
			}
		}
		return nil
	})
	return errs
}

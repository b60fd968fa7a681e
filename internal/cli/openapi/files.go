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

package openapi

import (
	"errors"
	"io"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
)

// A file is one file of a document.
type file struct {
	name string
	root *yaml.Node
	// err says why there is no root.
	err error
}

// files reads the files of a document, each once, and none outside the document's folder.
type files struct {
	main *file
	// folder is the document's folder, and realFolder the same without symbolic links. Both are
	// empty for a document that comes from a pipe.
	folder, realFolder string
	parts              input.Parts
	// byPath has the files by their paths, with and without symbolic links.
	byPath map[string]*file
}

// Why a file is not read. A URL is not quoted, because it may hold a token.
var (
	errURL      = errors.New("it is a URL, which is never read; save that file in the document's folder, and refer to it by a relative path")
	errAbsolute = errors.New("it is an absolute path; refer to a file in the document's folder by a relative path")
	errOutside  = errors.New("it leads out of the document's folder; move that file into the folder, or bundle the document into one file")
	errLink     = errors.New("a symbolic link leads out of the document's folder; replace the link with a copy")
	errPipe     = errors.New("a document from standard input or a pipe has no folder; pass the path of its file to -f")
	errNoFile   = errors.New("it does not name a regular file")
)

func readMain(path string, stdin io.Reader) (*files, error) {
	f := &files{main: &file{name: input.Name(path)}, byPath: map[string]*file{}}
	var err error
	if f.main.root, err = f.parts.Read(path, stdin); err != nil {
		return nil, err
	}
	// jq --slurp prints a document as a list of one.
	if root := f.main.root; root.Kind == yaml.SequenceNode && len(root.Content) == 1 {
		f.main.root = root.Content[0]
	}
	if path == input.Stdin || !isRegular(path) {
		return f, nil
	}
	if f.main.name, err = filepath.Abs(path); err != nil {
		return nil, err
	}
	f.folder = filepath.Dir(f.main.name)
	f.byPath[f.main.name] = f.main
	f.realFolder, err = filepath.EvalSymlinks(f.folder)
	return f, err
}

var startsAsURL = regexp.MustCompile(`^([a-zA-Z][-+.a-zA-Z0-9]+:|//)`)

// open returns the file that the part of a $ref before # names.
func (f *files) open(from *file, location string) (*file, error) {
	if startsAsURL.MatchString(location) {
		return nil, errURL
	}
	if decoded, err := url.PathUnescape(location); err == nil {
		location = decoded
	}
	path := filepath.Join(filepath.Dir(from.name), filepath.FromSlash(location))
	switch {
	case strings.HasPrefix(location, "/") || filepath.IsAbs(location):
		return nil, errAbsolute
	case f.folder == "":
		return nil, errPipe
	case !isBelow(f.folder, path):
		return nil, errOutside
	case f.byPath[path] == nil:
		f.byPath[path] = f.read(path)
	}
	return f.byPath[path], f.byPath[path].err
}

func (f *files) read(path string) *file {
	realPath, err := filepath.EvalSymlinks(path)
	if cause, ok := errors.AsType[*fs.PathError](err); ok {
		err = cause.Err
	}
	switch {
	case err != nil:
		return &file{err: err}
	case !isBelow(f.realFolder, realPath):
		return &file{err: errLink}
	case f.byPath[realPath] != nil:
		return f.byPath[realPath]
	case !isRegular(realPath): // Opening a pipe would wait for ever.
		return &file{err: errNoFile}
	}
	found := &file{name: path}
	found.root, found.err = f.parts.Read(realPath, nil)
	f.byPath[realPath] = found
	return found
}

func isBelow(folder, path string) bool {
	relative, err := filepath.Rel(folder, path)
	return err == nil && filepath.IsLocal(relative)
}

func isRegular(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular()
}

// isAttachment is true of a $ref to a whole file that is neither YAML nor JSON by its name, such as
// a description in Markdown or a code sample.
func isAttachment(ref string) bool {
	return !strings.Contains(ref, "#") && !startsAsURL.MatchString(ref) &&
		!slices.Contains([]string{"", ".yaml", ".yml", ".json"}, strings.ToLower(filepath.Ext(ref)))
}

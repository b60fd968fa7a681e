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

// Package input reads the YAML and JSON files that users hand to the plugin, as editors and shells
// save them. Every error is an *Error with file and line, and quotes no value, which could be a
// secret. A bad document does not hide the others.
package input

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"os"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
)

// The limits on input, which docs/plugin.md states.
const (
	// MaxBytes limits the size of a file.
	MaxBytes = 64 << 20
	// MaxValues limits the values in a document, and the values that aliases add to a file.
	MaxValues = 1_000_000
	// MaxDepth limits the nesting of a document.
	MaxDepth = 100
)

// Stdin is the path that stands for standard input.
const Stdin = "-"

// ReadFile yields the objects in one file, or on standard input.
func ReadFile(path string, stdin io.Reader) iter.Seq2[*Document, error] {
	return func(yield func(*Document, error) bool) {
		text, err := Text(path, stdin)
		if err != nil {
			yield(nil, err)
			return
		}
		Parse(Name(path), text)(yield)
	}
}

// Text returns the text of a file, or of standard input, as UTF-8 with LF line ends.
func Text(path string, stdin io.Reader) (string, error) {
	raw, err := readAll(path, stdin)
	if err != nil {
		return "", fileError(path, err)
	}
	return decode(path, raw)
}

func decode(path, raw string) (string, error) {
	text, err := savedtext.File(raw)
	if err != nil {
		return "", &Error{File: Name(path), Line: 1 + strings.Count(text, "\n"), Cause: err.Error()}
	}
	return text, nil
}

var errTooLarge = fmt.Errorf("it is larger than the limit of %d MiB; split it into several files", MaxBytes>>20)

func readAll(path string, from io.Reader) (string, error) {
	var raw strings.Builder
	if path != Stdin {
		file, err := os.Open(path) //nolint:gosec // The user names the file.
		if err != nil {
			return "", err
		}
		defer file.Close() //nolint:errcheck // The file is only read.
		if info, err := file.Stat(); err == nil {
			if info.Size() > MaxBytes {
				return "", errTooLarge
			}
			raw.Grow(int(info.Size()))
		}
		from = file
	}
	for chunk := make([]byte, 32<<10); ; {
		n, err := from.Read(chunk)
		if raw.Len()+n > MaxBytes {
			return "", errTooLarge
		}
		raw.Grow(n) // Grow doubles the buffer, so a long pipe is copied less often than by Write alone.
		raw.Write(chunk[:n])
		if errors.Is(err, io.EOF) {
			return raw.String(), nil
		}
		if err != nil {
			return "", err
		}
	}
}

// Name returns how messages name a path.
func Name(path string) string {
	if path == Stdin {
		return "standard input"
	}
	return path
}

func fileError(path string, err error) error {
	if strings.Contains(path, "://") {
		return &Error{File: "the URL", Cause: "only files are read; download the document, or pipe it to standard input"}
	}
	if cause, ok := errors.AsType[*fs.PathError](err); ok {
		err = cause.Err
	}
	return &Error{File: Name(path), Cause: err.Error()}
}

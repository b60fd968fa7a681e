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

// Package atomicfile writes a file completely or not at all.
package atomicfile

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// Create writes a new file. It fails with fs.ErrExist if the path is taken.
func Create(path string, content []byte, mode fs.FileMode) error {
	return write(path, content, mode, func(temporary, path string) error {
		// Claiming the name works on file systems without hard links too.
		claim, err := os.OpenFile(path, os.O_CREATE|os.O_EXCL, mode) //nolint:gosec // The user names the file.
		if err != nil {
			return err
		}
		if err := errors.Join(claim.Close(), os.Rename(temporary, path)); err != nil {
			return errors.Join(err, os.Remove(path))
		}
		return nil
	})
}

// Replace writes a file that may exist. If the path is a link, it replaces the link's target.
func Replace(path string, content []byte, mode fs.FileMode) error {
	if target, err := filepath.EvalSymlinks(path); err == nil {
		path = target
	}
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return errors.New("it is not a regular file")
	}
	return write(path, content, mode, os.Rename)
}

func write(path string, content []byte, mode fs.FileMode, move func(temporary, path string) error) error {
	file, err := os.CreateTemp(filepath.Dir(path), ".kubectl-apiplatform-*")
	if err != nil {
		return err
	}
	defer os.Remove(file.Name()) //nolint:errcheck // After a success the file is gone.
	_, err = file.Write(content)
	if err := errors.Join(err, file.Chmod(mode), file.Sync(), file.Close()); err != nil {
		return err
	}
	return move(file.Name(), path)
}

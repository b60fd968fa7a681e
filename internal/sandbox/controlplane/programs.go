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

package controlplane

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
)

// BuildProgram returns the path of a program in the clone's folder cmd. All callers get the same
// path, and Go leaves a binary that is up to date alone, so a run of the tests links each once.
func BuildProgram(ctx context.Context, name string) (string, error) {
	root, err := FindRoot()
	if err != nil {
		return "", errors.Wrapf(err, "cannot build %s outside a clone of the repository", name)
	}
	binary := filepath.Join(root, ".cache", "programs", name)
	if err := os.MkdirAll(filepath.Dir(binary), 0o750); err != nil {
		return "", errors.Wrapf(err, "cannot build %s", name)
	}

	// Test packages run side by side, and none may start a binary that another is writing.
	lock, err := os.Create(binary + ".lock") //nolint:gosec // A path in the clone.
	if err != nil {
		return "", errors.Wrapf(err, "cannot build %s", name)
	}
	defer lock.Close() //nolint:errcheck // The file is empty, and closing it only unlocks it.
	if err := syscall.Flock(int(lock.Fd()), syscall.LOCK_EX); err != nil {
		return "", errors.Wrapf(err, "cannot lock %s", lock.Name())
	}

	build := exec.CommandContext(ctx, "go", "build", "-o", binary, "./cmd/"+name) //nolint:gosec // Builds this very repository.
	build.Dir = root
	out, err := build.CombinedOutput()
	return binary, errors.Wrapf(err, "cannot build %s: %s", name, out)
}

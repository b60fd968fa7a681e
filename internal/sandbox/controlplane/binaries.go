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
	"bytes"
	"context"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/binaries"
)

// Binaries are the paths of the control plane's servers.
type Binaries struct {
	Etcd              string
	APIServer         string
	ControllerManager string
}

// find fills in the paths that are needed and not given.
func (b *Binaries) find(ctx context.Context, controllers bool) (err error) {
	fill := func(path *string, name string) {
		if err == nil && *path == "" {
			*path, err = binaries.Find(ctx, name)
		}
	}
	fill(&b.Etcd, binaries.Etcd)
	fill(&b.APIServer, binaries.APIServer)
	if controllers {
		fill(&b.ControllerManager, binaries.ControllerManager)
	}
	return err
}

// FindBinary returns the path of a tool, and fetches or builds the tool if it is not cached.
// All but etcd and Kubernetes are built by hack/tools/build.sh, and so need a clone.
func FindBinary(ctx context.Context, name string) (string, error) {
	if slices.Contains(binaries.Names, name) {
		return binaries.Find(ctx, name)
	}
	root, err := FindRoot()
	if err != nil {
		return "", errors.Wrapf(err, "cannot build %s outside a clone of the repository", name)
	}
	var stdout, stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, filepath.Join(root, "hack", "tools", "build.sh"), name) //nolint:gosec // The repository's own script.
	cmd.Stdout = &stdout
	cmd.Stderr = io.MultiWriter(os.Stderr, &stderr)
	if err := cmd.Run(); err != nil {
		return "", errors.Wrapf(err, "cannot build %s: %s", name, strings.TrimSpace(stderr.String()))
	}
	return strings.TrimSpace(stdout.String()), nil
}

// FindRoot returns the root of the repository that the working directory is in.
func FindRoot() (string, error) {
	dir, err := os.Getwd()
	if err != nil {
		return "", errors.Wrap(err, "cannot get the working directory")
	}
	for at := dir; ; at = filepath.Dir(at) {
		if _, err := os.Stat(filepath.Join(at, "hack", "tools", "build.sh")); err == nil {
			return at, nil
		}
		if at == filepath.Dir(at) {
			return "", errors.Errorf("neither %s nor a folder above it has hack/tools/build.sh", dir)
		}
	}
}

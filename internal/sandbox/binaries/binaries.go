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

// Package binaries provides etcd, the Kubernetes servers and kubectl. It takes each from the
// first source that has it: the folder in KUBEBUILDER_ASSETS, conda-forge, envtest's releases,
// or a build from source. Downloads and builds are cached for the user.
package binaries

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"
)

// Names of the binaries.
const (
	Etcd              = "etcd"
	APIServer         = "kube-apiserver"
	ControllerManager = "kube-controller-manager"
	Kubectl           = "kubectl"
)

// Names lists the binaries that Find provides.
var Names = []string{Etcd, APIServer, ControllerManager, Kubectl}

// A source puts binaries into the cache.
type source struct {
	// folder in the cache. Its name changes with the versions in it.
	folder string
	// action is the line that tells the user what is fetched or built.
	action string
	// unavailable says why the source cannot be used on this machine, if it cannot.
	unavailable string
	// install creates dir, with the binaries in dir/bin.
	install func(ctx context.Context, dir string) error
}

// Find returns the path of one of Names. It says on standard error when it fetches or builds.
func Find(ctx context.Context, name string) (string, error) { return lookUp(ctx, name, true) }

// FindBuilt is Find for a binary that is not worth a build from source. It still finds an earlier build.
func FindBuilt(ctx context.Context, name string) (string, error) { return lookUp(ctx, name, false) }

func lookUp(ctx context.Context, name string, mayBuild bool) (string, error) {
	if !slices.Contains(Names, name) {
		return "", fmt.Errorf("%q is none of %s", name, strings.Join(Names, ", "))
	}
	assets := os.Getenv("KUBEBUILDER_ASSETS")
	if assets != "" && executable(filepath.Join(assets, name)) {
		// The binaries run in another folder.
		return filepath.Abs(filepath.Join(assets, name))
	}
	cache, err := cacheDir()
	if err != nil {
		return "", err
	}
	sources := []source{condaForge()}
	if name != ControllerManager { // envtest's releases lack it.
		sources = append(sources, envtest(envtestReleases, runtime.GOOS+"-"+runtime.GOARCH, envtestChecksums))
	}
	built, err := fromSource(name)
	if err != nil {
		return "", err
	}
	if !mayBuild {
		built.unavailable = "the cache has no earlier build"
	}
	sources = append(sources, built)
	if assets != "" {
		for i := range sources {
			sources[i].action = "KUBEBUILDER_ASSETS has no " + name + "; " + sources[i].action
		}
	}
	return find(ctx, name, cache, sources, os.Stderr)
}

// cacheDir is the folder that hack/tools/build.sh uses too.
func cacheDir() (string, error) {
	if dir := os.Getenv("TOOLS_CACHE"); dir != "" {
		return filepath.Abs(dir)
	}
	dir, err := os.UserCacheDir()
	if err != nil {
		return "", fmt.Errorf("cannot find your cache folder; set TOOLS_CACHE to a folder for downloads: %w", err)
	}
	return filepath.Join(dir, "provider-apiplatform", "tools"), nil
}

func find(ctx context.Context, name, cache string, sources []source, log io.Writer) (string, error) {
	path := func(s source) string { return filepath.Join(cache, s.folder, "bin", name) }

	// A cached binary from any source comes first, so that a download that failed is not
	// tried again at every start.
	for _, s := range sources {
		if executable(path(s)) {
			return path(s), nil
		}
	}
	if err := os.MkdirAll(cache, 0o750); err != nil {
		return "", fmt.Errorf("cannot create the cache folder; set TOOLS_CACHE to a folder that you can write to: %w", err)
	}
	var reasons []string
	for _, s := range sources {
		if s.unavailable != "" {
			reasons = append(reasons, s.unavailable)
			continue
		}
		_, _ = fmt.Fprintf(log, "%s into %s (once)\n", s.action, cache)
		err := withProgress(log, func() error { return install(ctx, s, cache, name) })
		if err == nil {
			return path(s), nil
		}
		if ctx.Err() != nil {
			return "", ctx.Err()
		}
		_, _ = fmt.Fprintf(log, "  that failed: %v\n", err)
		reasons = append(reasons, s.action+" failed")
	}
	return "", fmt.Errorf("cannot get %s: %s. Set KUBEBUILDER_ASSETS to a folder that has it", name, strings.Join(reasons, "; "))
}

// withProgress shows that a silent download or build is still running.
func withProgress(log io.Writer, work func() error) error {
	done, began, ticks := make(chan error), time.Now(), time.Tick(30*time.Second)
	go func() { done <- work() }()
	for {
		select {
		case err := <-done:
			return err
		case <-ticks:
			_, _ = fmt.Fprintf(log, "  still working after %s\n", time.Since(began).Round(time.Second))
		}
	}
}

// install renames a finished folder into place, so that neither an interrupted run nor a
// concurrent one leaves half a binary in the cache.
func install(ctx context.Context, s source, cache, name string) error {
	temporary, err := os.MkdirTemp(cache, ".partial-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(temporary) }()

	from, to := filepath.Join(temporary, s.folder), filepath.Join(cache, s.folder)
	if err := s.install(ctx, from); err != nil {
		return err
	}
	if !executable(filepath.Join(from, "bin", name)) {
		return fmt.Errorf("the result has no %s", name)
	}
	err = os.Rename(from, to)
	if err == nil || executable(filepath.Join(to, "bin", name)) { // A concurrent run was first.
		return nil
	}
	// A cache cleaner removed the binary and left its folder.
	if err := os.RemoveAll(to); err != nil {
		return err
	}
	return os.Rename(from, to)
}

func executable(path string) bool {
	info, err := os.Stat(path) //nolint:gosec // The user's environment decides which binaries run.
	return err == nil && info.Mode().IsRegular() && info.Mode()&0o111 != 0
}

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

package xpkg

import (
	"bytes"
	"debug/buildinfo"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/fieldpath"
	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"
)

// These tests release the stub programs. test/crossplane installs a real release.

const linuxHost = "linux/" + runtime.GOARCH

// release runs hack/release.sh in a checkout.
func release(t *testing.T, checkout string, env []string, args ...string) {
	t.Helper()
	cmd := command(t.Context(), checkout, "hack/release.sh", args...)
	cmd.Env = append(cmd.Env, env...)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("release.sh %v: %v\n%s", args, err, out)
	}
}

// newStubs returns a checkout with stub programs that the test may change.
func newStubs(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	if err := writeStubs(dir); err != nil {
		t.Fatal(err)
	}
	return dir
}

// unpack a tar.gz file.
func unpack(t *testing.T, path ...string) map[string]entry {
	t.Helper()
	l, _, err := readLayer(readFile(t, path...))
	if err != nil {
		t.Fatal(err)
	}
	return (&image{layers: []layer{l}}).files()
}

// checkAssets checks that the files in a folder are the wanted ones and checksums.txt,
// and that checksums.txt has the checksum of each.
func checkAssets(t *testing.T, dir string, want []string) {
	t.Helper()
	slices.Sort(want)
	var sums strings.Builder
	for _, name := range want {
		sums.WriteString(strings.TrimPrefix(digest(readFile(t, dir, name)), "sha256:") + "  " + name + "\n")
	}
	if diff := cmp.Diff(sums.String(), string(readFile(t, dir, "checksums.txt"))); diff != "" {
		t.Errorf("checksums.txt (-want, +got):\n%s", diff)
	}
	got := slices.DeleteFunc(fileNames(t, dir), func(name string) bool { return name == "checksums.txt" || name == "packages" })
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("assets (-want, +got):\n%s", diff)
	}
}

// TestArchives checks the archive and the SBOMs of each platform.
func TestArchives(t *testing.T) {
	platforms := []string{"linux/amd64", "linux/arm64", "darwin/arm64"}
	dir := t.TempDir()
	// The files of an earlier release must not become part of this one.
	release(t, stubs, []string{"PLATFORMS=" + linuxHost, "VERSION=v0.0.0"}, "archives", dir)
	release(t, stubs, []string{"PLATFORMS=" + strings.Join(platforms, " ")}, "archives", dir)

	assets := []string{"apiplatform.yaml"}
	var krew map[string]any
	if err := yaml.UnmarshalStrict(readFile(t, dir, "apiplatform.yaml"), &krew); err != nil {
		t.Fatal(err)
	}
	for i, platform := range platforms {
		goos, goarch, _ := strings.Cut(platform, "/")
		base := "provider-apiplatform_" + version + "_" + goos + "_" + goarch
		assets = append(assets, base+".tar.gz", base+".provider.spdx.json", base+".sandbox.spdx.json", base+".kubectl-apiplatform.spdx.json")
		for field, want := range map[string]string{
			"selector.matchLabels.os": goos, "selector.matchLabels.arch": goarch, "bin": "kubectl-apiplatform",
			"uri":    "https://github.com/crossplane-contrib/provider-apiplatform/releases/download/" + version + "/" + base + ".tar.gz",
			"sha256": strings.TrimPrefix(digest(readFile(t, dir, base+".tar.gz")), "sha256:"),
		} {
			if got, err := fieldpath.Pave(krew).GetString(fmt.Sprintf("spec.platforms[%d].%s", i, field)); got != want {
				t.Errorf("the krew manifest has %s %q (%v) for %s, want %q", field, got, err, platform, want)
			}
		}
		files := unpack(t, dir, base+".tar.gz")
		if diff := cmp.Diff([]string{"LICENSE", "kubectl-apiplatform", "provider", "sandbox"}, slices.Sorted(maps.Keys(files))); diff != "" {
			t.Fatalf("%s (-want, +got):\n%s", base, diff)
		}
		for _, program := range []string{"provider", "sandbox", "kubectl-apiplatform"} {
			binary := files[program]
			checkSBOM(t, filepath.Join(dir, base+"."+program+".spdx.json"), "provider-apiplatform", program, binary.content)
			info, err := buildinfo.Read(bytes.NewReader(binary.content))
			if err != nil {
				t.Fatal(err)
			}
			for key, value := range map[string]string{"GOOS": goos, "GOARCH": goarch, "CGO_ENABLED": "0", "-trimpath": "true"} {
				if !slices.Contains(info.Settings, debug.BuildSetting{Key: key, Value: value}) {
					t.Errorf("%s in %s is built with %v, want %s=%s", program, base, info.Settings, key, value)
				}
			}
			if goos != runtime.GOOS || goarch != runtime.GOARCH {
				continue
			}
			path := filepath.Join(t.TempDir(), program)
			if err := os.WriteFile(path, binary.content, binary.header.FileInfo().Mode()); err != nil {
				t.Fatal(err)
			}
			if out, err := exec.CommandContext(t.Context(), path).CombinedOutput(); err != nil || string(out) != program+" "+version+"\n" {
				t.Errorf("%s in %s prints %q (%v), want its name and version", program, base, out, err)
			}
		}
	}
	checkAssets(t, dir, assets)
}

// TestReleaseReproducible builds a release in two checkouts and compares all files.
func TestReleaseReproducible(t *testing.T) {
	first, second := t.TempDir(), t.TempDir()
	for dir, checkout := range map[string]string{first: stubs, second: newStubs(t)} {
		release(t, checkout, []string{"PLATFORMS=" + linuxHost}, "build", dir, "registry.example.org/acme")
	}
	if diff := cmp.Diff(digests(t, first), digests(t, second)); diff != "" {
		t.Errorf("digests (-first checkout, +second checkout):\n%s", diff)
	}
}

// TestReleaseReferences checks that the configuration and the chart point at the
// release's own packages.
func TestReleaseReferences(t *testing.T) {
	long := strings.Repeat("a", 53)
	cases := map[string]struct{ registry, version, wantRegistry, wantFunction string }{
		"Fork":       {"ghcr.io/acme", "v0.2.0", "ghcr.io/acme", "acme-function-apiplatform"},
		"Upstream":   {"ghcr.io/crossplane-contrib", "v1.10.0", "xpkg.crossplane.io/crossplane-contrib", "crossplane-contrib-function-apiplatform"},
		"PreRelease": {"example.org:5000/a_b/c.d", "v0.2.0-rc.1", "example.org:5000/a_b/c.d", "ab-c-d-function-apiplatform"},
		"LongOwner":  {"example.org/" + long, "v0.2.0", "example.org/" + long, long + "-function"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			release(t, stubs, []string{"PLATFORMS=" + linuxHost, "VERSION=" + tc.version}, "build", dir, tc.registry)

			objects := documents(t, readImage(t, filepath.Join(dir, "packages", "configuration-apiplatform.xpkg")).files()["package.yaml"].content)
			dependency := func(kind string) any {
				return map[string]any{
					"apiVersion": "pkg.crossplane.io/v1", "kind": kind,
					"package": tc.wantRegistry + "/" + strings.ToLower(kind) + "-apiplatform", "version": ">=" + tc.version,
				}
			}
			want := readMeta(t, filepath.Join(root, packages["configuration-apiplatform"].meta)).Object
			if err := fieldpath.Pave(want).SetValue("spec.dependsOn", []any{dependency("Provider"), dependency("Function")}); err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(want, objects[0].Object); diff != "" {
				t.Errorf("the configuration (-want, +got):\n%s", diff)
			}
			var functions []string
			for _, o := range objects {
				if o.GetKind() == "Composition" {
					function, _ := fieldpath.Pave(o.Object).GetString("spec.pipeline[0].functionRef.name")
					functions = append(functions, function)
				}
			}
			if diff := cmp.Diff([]string{tc.wantFunction}, slices.Compact(functions)); diff != "" {
				t.Errorf("functions of the Compositions (-want, +got):\n%s", diff)
			}

			chart := filepath.Join(dir, "provider-apiplatform-"+tc.version[1:]+".tgz")
			var meta struct{ Version string }
			if err := yaml.Unmarshal(unpack(t, chart)["provider-apiplatform/Chart.yaml"].content, &meta); err != nil || meta.Version != tc.version[1:] {
				t.Errorf("the chart has version %q (%v), want %s", meta.Version, err, tc.version[1:])
			}
			out, err := exec.CommandContext(t.Context(), tool(t, "helm"), "template", "test", chart).CombinedOutput()
			if image := `image: "` + tc.wantRegistry + "/provider-apiplatform:" + tc.version + `"`; err != nil || !strings.Contains(string(out), image) {
				t.Errorf("the chart does not render %s (%v):\n%.2000s", image, err, out)
			}
		})
	}
}

// recordingRegistry starts a registry. The function returns the tags pushed so far, in order.
func recordingRegistry(t *testing.T) (address string, pushed func() []string) {
	t.Helper()
	var mu sync.Mutex
	var tags []string
	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: startRegistry(t)})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		repository, tag, ok := strings.Cut(strings.TrimPrefix(r.URL.Path, "/v2/"), "/manifests/")
		if ok && r.Method == http.MethodPut && !strings.HasPrefix(tag, "sha256:") {
			mu.Lock()
			tags = append(tags, repository+":"+tag)
			mu.Unlock()
		}
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	return server.Listener.Addr().String(), func() []string {
		mu.Lock()
		defer mu.Unlock()
		return slices.Clone(tags)
	}
}

// makeRelease runs make release with these variables and no VERSION in the environment.
func makeRelease(t *testing.T, checkout string, variables ...string) (string, error) {
	t.Helper()
	cmd := command(t.Context(), checkout, "make", append([]string{"release", "PLATFORMS=" + linuxHost}, variables...)...)
	cmd.Env = slices.DeleteFunc(cmd.Env, func(v string) bool { return strings.HasPrefix(v, "VERSION=") })
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// TestPublish checks the order of the pushes and the assets, and that the sources stay unchanged.
func TestPublish(t *testing.T) {
	registry, pushed := recordingRegistry(t)
	checkout := newStubs(t)
	before := digests(t, checkout)
	if out, err := makeRelease(t, checkout, "VERSION=v0.2.0", "REGISTRY="+registry+"/acme", "PLATFORMS=linux/amd64 linux/arm64"); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	if diff := cmp.Diff([]string{
		"acme/provider-apiplatform:v0.2.0", "acme/function-apiplatform:v0.2.0", "acme/configuration-apiplatform:v0.2.0", "acme/charts/provider-apiplatform:0.2.0",
	}, pushed()); diff != "" {
		t.Errorf("pushes (-want, +got):\n%s", diff)
	}
	if _, m := fetchManifest(t, "http://"+registry+"/v2/acme/provider-apiplatform", "v0.2.0"); len(m.Manifests) != 2 {
		t.Errorf("the provider has %d images, want one for each architecture", len(m.Manifests))
	}

	assets := []string{"provider-apiplatform-0.2.0.tgz", "apiplatform-roles.yaml", "apiplatform.yaml"}
	for _, arch := range []string{"amd64", "arm64"} {
		base := "-apiplatform_v0.2.0_linux_" + arch
		assets = append(assets, "provider"+base+".tar.gz", "provider"+base+".provider.spdx.json", "provider"+base+".sandbox.spdx.json",
			"provider"+base+".kubectl-apiplatform.spdx.json", "provider"+base+".xpkg.spdx.json", "function"+base+".xpkg.spdx.json")
	}
	checkAssets(t, filepath.Join(checkout, "_output", "release"), assets)

	after := digests(t, checkout)
	maps.DeleteFunc(after, func(path, _ string) bool { return strings.HasPrefix(path, "_output/release/") })
	if diff := cmp.Diff(before, after); diff != "" {
		t.Errorf("the checkout (-before, +after):\n%s", diff)
	}
}

// TestPublishBuildsFirst breaks the chart, which is built last, and expects no push.
func TestPublishBuildsFirst(t *testing.T) {
	registry, pushed := recordingRegistry(t)
	checkout := newStubs(t)
	if err := os.Remove(filepath.Join(checkout, "cluster", "charts", "provider-apiplatform", "Chart.yaml")); err != nil {
		t.Fatal(err)
	}
	out, err := makeRelease(t, checkout, "VERSION=v0.2.0", "REGISTRY="+registry+"/acme")
	if err == nil || !strings.Contains(out, "Chart.yaml") {
		t.Errorf("want a failure that names Chart.yaml, got %v:\n%s", err, out)
	}
	if tags := pushed(); len(tags) > 0 {
		t.Errorf("a failed build pushed %v", tags)
	}
}

// TestReleaseRefuses checks that a bad VERSION or REGISTRY is refused before any build.
func TestReleaseRefuses(t *testing.T) {
	address := startRegistry(t)
	registry := "REGISTRY=" + address + "/acme"
	cases := map[string]struct {
		variables []string
		want      string
	}{
		"NoVersion":     {[]string{registry}, "VERSION must be vX.Y.Z or a pre-release such as vX.Y.Z-rc.1, but is ''"},
		"NoV":           {[]string{registry, "VERSION=0.2.0"}, "VERSION must be"},
		"NoPatch":       {[]string{registry, "VERSION=v0.2"}, "VERSION must be"},
		"LeadingZero":   {[]string{registry, "VERSION=v0.2.0-rc.01"}, "VERSION must be"},
		"BuildMetadata": {[]string{registry, "VERSION=v0.2.0+1"}, "VERSION must be"},
		"NoRegistry":    {[]string{"VERSION=v0.2.0"}, "REGISTRY must be"},
		"NoOwner":       {[]string{"VERSION=v0.2.0", "REGISTRY=" + address}, "REGISTRY must be"},
		"UpperCase":     {[]string{"VERSION=v0.2.0", "REGISTRY=" + address + "/Acme"}, "REGISTRY must be"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			out, err := makeRelease(t, stubs, tc.variables...)
			if err == nil || !strings.Contains(out, tc.want) || !strings.Contains(out, "For example: make release") {
				t.Errorf("want a failure with %q and an example, got %v:\n%s", tc.want, err, out)
			}
			if _, err := os.Stat(filepath.Join(stubs, "_output")); !os.IsNotExist(err) {
				t.Errorf("the build started: _output exists (%v)", err)
			}
		})
	}
}

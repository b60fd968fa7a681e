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

package binaries

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha512"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

const platform = "linux-amd64"

// release is a local server with an archive laid out as envtest's are.
type release struct {
	*httptest.Server
	archive  []byte
	requests atomic.Int32
}

func newRelease(t *testing.T) *release {
	t.Helper()
	var buf bytes.Buffer
	zipped := gzip.NewWriter(&buf)
	files := tar.NewWriter(zipped)
	for _, name := range []string{Etcd, APIServer, Kubectl} {
		content := "envtest " + name
		must(t, files.WriteHeader(&tar.Header{Name: "controller-tools/envtest/" + name, Mode: 0o755, Size: int64(len(content))}))
		_, err := io.WriteString(files, content)
		must(t, err)
	}
	must(t, errors.Join(files.Close(), zipped.Close()))

	r := &release{archive: buf.Bytes()}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /envtest-"+envtestVersion+"/envtest-"+envtestVersion+"-"+platform+".tar.gz", func(w http.ResponseWriter, _ *http.Request) {
		r.requests.Add(1)
		_, _ = w.Write(r.archive)
	})
	r.Server = httptest.NewServer(mux)
	t.Cleanup(r.Close)
	return r
}

func (r *release) source() source {
	return envtest(r.URL, platform, map[string]string{platform: fmt.Sprintf("%x", sha512.Sum512(r.archive))})
}

// onPath makes shell scripts the only programs on the PATH.
func onPath(t *testing.T, scripts map[string]string) {
	t.Helper()
	dir := t.TempDir()
	for name, script := range scripts {
		must(t, os.WriteFile(filepath.Join(dir, name), []byte("#!/bin/sh\nPATH=/usr/bin:/bin\n"+script), 0o700))
	}
	t.Setenv("PATH", dir)
}

const (
	micromambaWorks = `while [ "$1" != --prefix ]; do shift; done; mkdir -p "$2/bin"
for b in etcd kube-apiserver kube-controller-manager kubectl; do printf "conda $b" >"$2/bin/$b"; chmod +x "$2/bin/$b"; done`
	micromambaFails = `echo "nothing provides kubernetes-server" >&2; exit 1`
	goWorks         = `test -s go.mod && test -s go.sum || exit 1
while [ "$1" != -o ]; do shift; done; mkdir bin; printf "built $3" >"$2"; chmod +x "$2"`
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func content(t *testing.T, path string) string {
	t.Helper()
	b, err := os.ReadFile(path)
	must(t, err)
	return string(b)
}

func TestSourcesInOrder(t *testing.T) {
	const built = "built k8s.io/kubernetes/cmd/kube-apiserver"
	cases := map[string]struct {
		programs map[string]string
		spoil    func(*release)
		want     string
		said     []string
	}{
		"CondaFirst":        {programs: map[string]string{"micromamba": micromambaWorks, "go": goWorks}, want: "conda kube-apiserver", said: []string{"conda-forge"}},
		"WithoutMicromamba": {programs: map[string]string{"go": goWorks}, want: "envtest kube-apiserver", said: []string{"envtest"}},
		"CondaFails": {
			programs: map[string]string{"micromamba": micromambaFails}, want: "envtest kube-apiserver",
			said: []string{"conda-forge", "nothing provides kubernetes-server", "envtest"},
		},
		"Offline": {
			programs: map[string]string{"go": goWorks}, spoil: func(r *release) { r.Close() }, want: built,
			said: []string{"envtest", "connection refused", "building kube-apiserver"},
		},
		"WrongChecksum": {
			programs: map[string]string{"go": goWorks}, spoil: func(r *release) { r.archive = append(r.archive, 0) }, want: built,
			said: []string{"envtest", "checksum", "building kube-apiserver"},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			onPath(t, tc.programs)
			r, cache := newRelease(t), t.TempDir()
			build, err := fromSource(APIServer)
			must(t, err)
			sources := []source{condaForge(), r.source(), build}
			if tc.spoil != nil {
				tc.spoil(r)
			}

			var log bytes.Buffer
			path, err := find(t.Context(), APIServer, cache, sources, &log)
			must(t, err)
			if got := content(t, path); got != tc.want {
				t.Errorf("want %q, got %q", tc.want, got)
			}
			lines := strings.Split(strings.TrimSpace(log.String()), "\n")
			if len(lines) != len(tc.said) {
				t.Fatalf("want a line for each of %q, got:\n%s", tc.said, &log)
			}
			for i, want := range tc.said {
				if !strings.Contains(lines[i], want) {
					t.Errorf("want %q in %q", want, lines[i])
				}
			}
			if left, _ := os.ReadDir(cache); len(left) != 1 {
				t.Errorf("want one folder in the cache, got %v", left)
			}

			log.Reset()
			again, err := find(t.Context(), APIServer, cache, sources, &log)
			if err != nil || again != path || log.Len() != 0 {
				t.Errorf("want the cached %s in silence, got %s, %v, %q", path, again, err, &log)
			}
		})
	}
}

func TestNoSource(t *testing.T) {
	onPath(t, nil)
	t.Setenv("KUBEBUILDER_ASSETS", "")
	t.Setenv("TOOLS_CACHE", t.TempDir())
	// This binary is in no envtest release, so the test reaches no network.
	_, err := Find(t.Context(), ControllerManager)
	for _, want := range []string{ControllerManager, "micromamba", "Go", "KUBEBUILDER_ASSETS"} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want %q in the error, got: %v", want, err)
		}
	}
}

func TestFindBuiltDoesNotBuild(t *testing.T) {
	onPath(t, map[string]string{"go": goWorks})
	t.Setenv("KUBEBUILDER_ASSETS", "")
	t.Setenv("TOOLS_CACHE", t.TempDir())
	if path, err := FindBuilt(t.Context(), ControllerManager); err == nil {
		t.Fatalf("built %s", path)
	}
	built, err := Find(t.Context(), ControllerManager)
	must(t, err)
	if path, err := FindBuilt(t.Context(), ControllerManager); path != built {
		t.Errorf("want the earlier build %s, got %q, %v", built, path, err)
	}
}

func TestProgress(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log strings.Builder
		must(t, withProgress(&log, func() error { time.Sleep(70 * time.Second); return nil }))
		if want := "  still working after 30s\n  still working after 1m0s\n"; log.String() != want {
			t.Errorf("want %q, got %q", want, &log)
		}
	})
}

func TestAssetsComeFirst(t *testing.T) {
	onPath(t, map[string]string{"micromamba": micromambaWorks})
	t.Chdir(t.TempDir())
	must(t, os.Mkdir("assets", 0o700))
	must(t, os.WriteFile(filepath.Join("assets", Etcd), []byte("mine"), 0o700))
	t.Setenv("KUBEBUILDER_ASSETS", "assets")
	t.Setenv("TOOLS_CACHE", "")
	t.Setenv("XDG_CACHE_HOME", "")
	home := t.TempDir()
	t.Setenv("HOME", home)

	path, err := Find(t.Context(), Etcd)
	must(t, err)
	if !filepath.IsAbs(path) || content(t, path) != "mine" {
		t.Errorf("want the absolute path of the user's etcd, got %s", path)
	}
	path, err = Find(t.Context(), ControllerManager)
	must(t, err)
	if !strings.HasPrefix(path, home) || content(t, path) != "conda "+ControllerManager {
		t.Errorf("want the missing binary from conda-forge, cached under %s, got %s", home, path)
	}
}

func TestCacheIsSharedAndRepaired(t *testing.T) {
	r, cache := newRelease(t), t.TempDir()
	var wg sync.WaitGroup
	for range 4 {
		wg.Go(func() {
			if _, err := find(t.Context(), Etcd, cache, []source{r.source()}, io.Discard); err != nil {
				t.Errorf("a concurrent run failed: %v", err)
			}
		})
	}
	wg.Wait()

	before := r.requests.Load()
	path, err := find(t.Context(), Kubectl, cache, []source{r.source()}, io.Discard)
	must(t, err)
	if r.requests.Load() != before {
		t.Error("the archive was downloaded again for its next binary")
	}

	must(t, os.Remove(path))
	path, err = find(t.Context(), Kubectl, cache, []source{r.source()}, io.Discard)
	must(t, err)
	if got := content(t, path); got != "envtest kubectl" {
		t.Errorf("want the deleted binary back, got %q", got)
	}
}

func TestSilentServerIsGivenUp(t *testing.T) {
	for name, begun := range map[string]bool{"NoAnswer": false, "Stalls": true} {
		t.Run(name, func(t *testing.T) {
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if begun {
					_, _ = io.WriteString(w, "a beginning")
					_ = http.NewResponseController(w).Flush()
				}
				<-r.Context().Done()
			}))
			defer server.Close()
			_, err := download(t.Context(), server.URL, filepath.Join(t.TempDir(), "archive"), 50*time.Millisecond)
			if err == nil || !strings.Contains(err.Error(), "no data for 50ms") {
				t.Errorf("want the silence as the cause, got: %v", err)
			}
		})
	}
}

func TestInterruptTriesNoFurtherSource(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	interrupted := source{folder: "first", install: func(context.Context, string) error { cancel(); return ctx.Err() }}
	next := source{folder: "next", install: func(context.Context, string) error { t.Error("the next source was tried"); return nil }}
	if _, err := find(ctx, Etcd, t.TempDir(), []source{interrupted, next}, io.Discard); !errors.Is(err, context.Canceled) {
		t.Errorf("want context.Canceled, got: %v", err)
	}
}

func TestKubernetesIsBuiltWithItsVersion(t *testing.T) {
	if flags := linkerFlags(content(t, "modules/kubernetes.mod")); !strings.Contains(flags, "k8s.io/component-base/version.gitVersion=v1.") {
		t.Errorf("want the pinned version, got %s", flags)
	}
}

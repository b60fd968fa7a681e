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

package install

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	rbacclient "k8s.io/client-go/kubernetes/typed/rbac/v1"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/binaries"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
)

const (
	module  = "github.com/crossplane-contrib/provider-apiplatform"
	version = "v0.99.0"
)

// The programs work away from the clone. Unlike TestInstalled, this test does not link a program
// again that has not changed.
func TestBuilt(t *testing.T) {
	alone := func(t *testing.T, name string) string {
		t.Helper()
		built, err := controlplane.BuildProgram(t.Context(), name)
		framework.Must(t, err)
		dir := t.TempDir()
		run(t, dir, os.Environ(), "cp", built, name)
		return filepath.Join(dir, name)
	}
	t.Run("ProviderGetsItsCRDs", func(t *testing.T) {
		provider := alone(t, "provider")
		providerGetsItsCRDs(t, provider, run(t, t.TempDir(), nil, provider, "--version"))
	})
	t.Run("DemoRunsAlone", func(t *testing.T) { demoRunsAlone(t, alone(t, "sandbox"), "legacy") })
}

func TestInstalled(t *testing.T) {
	for name, install := range map[string]func(t *testing.T, root, bin string){"GoInstall": goInstall, "Archive": unpackArchive} {
		t.Run(name, func(t *testing.T) {
			nightly.Only(t, "TestBuilt runs the same programs, and test/xpkg checks the archives")
			t.Parallel()
			root, err := controlplane.FindRoot()
			framework.Must(t, err)
			bin := t.TempDir()
			install(t, root, bin)
			provider, sandbox := filepath.Join(bin, "provider"), filepath.Join(bin, "sandbox")

			for _, binary := range []string{provider, sandbox} {
				if got := run(t, bin, nil, binary, "--version"); got != version {
					t.Errorf("%s --version: want %s, got %s", binary, version, got)
				}
			}
			t.Run("ProviderGetsItsCRDs", func(t *testing.T) { providerGetsItsCRDs(t, provider, version) })
			framework.Must(t, os.Remove(provider))
			// Each installation runs the demo on another generation of gateways.
			generation := map[string]string{"GoInstall": "in-place", "Archive": "legacy"}[name]
			t.Run("DemoRunsAlone", func(t *testing.T) { demoRunsAlone(t, sandbox, generation) })
			if name == "Archive" {
				t.Run("SandboxRunsAlone", func(t *testing.T) { sandboxRunsAlone(t, sandbox) })
			}
		})
	}
}

// goInstall publishes the work tree as a tag of a local git repository, and installs from there.
func goInstall(t *testing.T, root, bin string) {
	t.Helper()
	repository := t.TempDir()
	for file := range strings.SplitSeq(run(t, root, os.Environ(), "git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"), "\x00") {
		content, err := os.ReadFile(filepath.Join(root, file))
		if file == "" || errors.Is(err, fs.ErrNotExist) {
			continue
		}
		framework.Must(t, err)
		framework.Must(t, os.MkdirAll(filepath.Dir(filepath.Join(repository, file)), 0o700))
		framework.Must(t, os.WriteFile(filepath.Join(repository, file), content, 0o600))
	}
	config := filepath.Join(t.TempDir(), "gitconfig")
	framework.Must(t, os.WriteFile(config, []byte("[user]\nname = test\nemail = test@example.org\n[url \"file://"+repository+"\"]\ninsteadOf = https://"+module+"\n"), 0o600))
	goEnv := func(name string) string { return run(t, root, os.Environ(), "go", "env", name) }
	env := append(os.Environ(), "GIT_CONFIG_GLOBAL="+config, "GIT_CONFIG_NOSYSTEM=1", "GOBIN="+bin, "GOPRIVATE="+module, "GONOPROXY="+module, "GOSUMDB=off",
		// A module cache of its own keeps the invented version out of the user's, which serves the dependencies.
		"GOMODCACHE="+t.TempDir(), "GOPROXY=file://"+goEnv("GOMODCACHE")+"/cache/download,"+goEnv("GOPROXY"), "GOFLAGS=-modcacherw "+goEnv("GOFLAGS"))
	// With this setting and -trimpath, Go's build cache has the dependencies from the other builds.
	env = append(env, "CGO_ENABLED=0")
	run(t, repository, env, "sh", "-ec", "git init -q; git add -A; git commit -qm test; git tag "+version)
	// The go that runs this test may be a downloaded toolchain, which the new cache lacks.
	run(t, t.TempDir(), env, filepath.Join(goEnv("GOROOT"), "bin", "go"), "install", "-trimpath", "-ldflags=-s -w", module+"/cmd/provider@"+version, module+"/cmd/sandbox@"+version)
}

func unpackArchive(t *testing.T, root, bin string) {
	t.Helper()
	out := t.TempDir()
	run(t, root, append(os.Environ(), "VERSION="+version, "PLATFORMS="+runtime.GOOS+"/"+runtime.GOARCH), "hack/release.sh", "archives", out)
	run(t, bin, os.Environ(), "tar", "-xzf", filepath.Join(out, "provider-apiplatform_"+version+"_"+runtime.GOOS+"_"+runtime.GOARCH+".tar.gz"))
}

// withoutGo returns the environment of a machine that has envtest's binaries, but neither Go nor
// micromamba to get kube-controller-manager.
func withoutGo(t *testing.T) []string {
	t.Helper()
	assets := t.TempDir()
	for _, name := range []string{binaries.Etcd, binaries.APIServer, binaries.Kubectl} {
		path, err := binaries.Find(t.Context(), name)
		framework.Must(t, err)
		framework.Must(t, os.Symlink(path, filepath.Join(assets, name)))
	}
	return []string{"HOME=" + t.TempDir(), "XDG_CACHE_HOME=", "TOOLS_CACHE=", "PATH=" + t.TempDir(), "KUBEBUILDER_ASSETS=" + assets}
}

func demoRunsAlone(t *testing.T, sandbox, generation string) {
	t.Helper()
	empty := t.TempDir()
	out := run(t, empty, withoutGo(t), sandbox, "demo", "--gateway-generation="+generation, "--gateway-event-poll=300ms")
	if !strings.Contains(out, "The demo passed") {
		t.Errorf("the demo did not reach its end:\n%s", out)
	}
	if !regexp.MustCompile(`Rotate the token.*\n(   .*\n)*   consumer: 0 of [1-9]\d* calls refused\n`).MatchString(out) {
		t.Errorf("the demo does not report a rotation without a refused call:\n%s", out)
	}
	if replaced := strings.Contains(out, "replaced: new ID"); replaced != (generation == "legacy") {
		t.Errorf("want the plan change to replace the subscription only on a legacy gateway:\n%s", out)
	}
	if left, _ := os.ReadDir(empty); len(left) > 0 {
		t.Errorf("the demo left %v in the working directory", left)
	}
}

func sandboxRunsAlone(t *testing.T, sandbox string) {
	t.Helper()
	dir := t.TempDir()
	p, err := process.Start(t.Context(), process.Options{Name: "sandbox", Path: sandbox, Args: []string{"sandbox"}, Dir: dir, LogPath: filepath.Join(dir, "log"), Env: withoutGo(t)})
	framework.Must(t, err)
	defer p.Stop(time.Minute)
	logs(t, p, "Running without kube-controller-manager", "The quickstart is applied", "export PATH=")
}

func providerGetsItsCRDs(t *testing.T, provider, version string) {
	t.Helper()
	const crd, remedy = "subscriptions.gateway.apiplatform.crossplane.io", "provider --print-crds | kubectl apply --server-side -f -"

	plane, err := controlplane.Start(t.Context(), controlplane.Options{NoControllers: true})
	framework.Must(t, err)
	t.Cleanup(plane.Stop)
	start := func(kubeconfig string) *process.Process {
		return framework.StartProvider(t, framework.Provider{Binary: provider, Kubeconfig: kubeconfig, Args: []string{"--cluster-id=test"}})
	}

	logs(t, start(os.DevNull), "set KUBECONFIG, or run the provider in a pod")
	logs(t, start(mayNotWatchCRDs(t, plane)), "cannot wait", crd, remedy)

	p := start(plane.Kubeconfig())
	logs(t, p, version, "Waiting for CRDs", crd, remedy)
	kubectl, err := binaries.Find(t.Context(), binaries.Kubectl)
	framework.Must(t, err)
	path := filepath.Dir(provider) + ":" + filepath.Dir(kubectl)
	run(t, t.TempDir(), []string{"HOME=" + t.TempDir(), "PATH=" + path, "KUBECONFIG=" + plane.Kubeconfig()}, "sh", "-c", remedy)
	logs(t, p, "All CRDs are installed", "Starting workers")
	if log := p.Tail(1000); strings.Contains(log, `"managed/`) {
		t.Errorf("a kind without resources has a controller:\n%s", log)
	}
}

// mayNotWatchCRDs returns the kubeconfig of a user with rights on the provider's configurations only.
func mayNotWatchCRDs(t *testing.T, plane *controlplane.ControlPlane) string {
	t.Helper()
	const user = "limited"
	rbac, err := rbacclient.NewForConfig(plane.RESTConfig())
	framework.Must(t, err)
	name := metav1.ObjectMeta{Name: user}
	_, err = rbac.ClusterRoles().Create(t.Context(), &rbacv1.ClusterRole{
		ObjectMeta: name,
		Rules:      []rbacv1.PolicyRule{{APIGroups: []string{"apiplatform.crossplane.io"}, Resources: []string{"*"}, Verbs: []string{"*"}}},
	}, metav1.CreateOptions{})
	framework.Must(t, err)
	_, err = rbac.ClusterRoleBindings().Create(t.Context(), &rbacv1.ClusterRoleBinding{
		ObjectMeta: name,
		RoleRef:    rbacv1.RoleRef{Kind: "ClusterRole", Name: user},
		Subjects:   []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: user}},
	}, metav1.CreateOptions{})
	framework.Must(t, err)

	config, err := clientcmd.LoadFromFile(plane.Kubeconfig())
	framework.Must(t, err)
	for _, auth := range config.AuthInfos {
		auth.Impersonate = user
	}
	file := filepath.Join(t.TempDir(), "kubeconfig")
	framework.Must(t, clientcmd.WriteToFile(*config, file))
	return file
}

// logs waits until the log of a process has all the texts.
func logs(t *testing.T, p *process.Process, texts ...string) {
	t.Helper()
	framework.Eventually(t, framework.Wait{Timeout: time.Minute}, "the log has all texts", func() error {
		log, err := os.ReadFile(p.LogPath())
		framework.Must(t, err)
		for _, text := range texts {
			if !strings.Contains(string(log), text) {
				return fmt.Errorf("want %q in the log:\n%s", text, log)
			}
		}
		return nil
	})
}

func run(t *testing.T, dir string, env []string, name string, args ...string) string {
	t.Helper()
	var stderr strings.Builder
	cmd := exec.CommandContext(t.Context(), name, args...)
	cmd.Dir, cmd.Env, cmd.Stderr = dir, env, &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s%s", cmd, err, out, &stderr)
	}
	return strings.TrimSpace(string(out))
}

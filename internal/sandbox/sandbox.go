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

// Package sandbox starts and stops a control plane, a gateway (emulated or real) and the
// provider's binary together.
package sandbox

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/crossplane"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
	manifests "github.com/crossplane-contrib/provider-apiplatform/package"
)

const (
	// Namespace that Crossplane is installed in, and where people keep the
	// credentials of cluster-scoped configurations.
	Namespace = "crossplane-system"

	// packageVersion is the tag of the installed packages, regardless of their build version.
	// The configuration needs a provider and a function of at least that build version.
	packageVersion = "v999.0.0"

	// defaultRouterPoll is the default of a real gateway's event_hub.poll_interval.
	defaultRouterPoll = 3 * time.Second

	// readyTimeout bounds how long the provider may take to be ready.
	readyTimeout = time.Minute
	// stopGrace is how long the provider may take to end.
	stopGrace = 10 * time.Second
)

// A Gateway is the address and credentials of a management API.
type Gateway struct {
	// URL of the management API, with or without its base path.
	URL string
	// Username and Password of basic authentication.
	Username string
	Password string
}

// Client returns a client of the gateway.
func (g Gateway) Client() (*gateway.Client, error) {
	endpoint, err := gateway.ParseEndpoint(g.URL)
	if err != nil {
		return nil, errors.Wrap(err, "cannot use the gateway's URL")
	}
	return gateway.New(gateway.Options{
		Endpoint: endpoint,
		Authorizer: gateway.AuthorizerFunc(func(r *http.Request) error {
			r.SetBasicAuth(g.Username, g.Password)
			return nil
		}),
		Secrets:   []gateway.Secret{gateway.Secret(g.Password)},
		UserAgent: "provider-apiplatform-demo",
	}), nil
}

// Options of a sandbox.
type Options struct {
	// Gateway to use. Without a URL there, an emulated one is started.
	Gateway Gateway
	// Generation of the emulated gateway. Default: that of the version.
	Generation emulator.Generation
	// Version of the emulated gateway. Default: 2026.10.0, or 1.2.0 for the generation Legacy.
	Version emulator.Version
	// RouterPoll is how often the emulated gateway's router learns of changes. Default: 3s,
	// as on a real gateway.
	RouterPoll time.Duration
	// Provider is the path of the provider's binary. Default: built from the clone.
	Provider string

	// ProviderSubcommand is the first argument, if Provider does more than run the provider.
	ProviderSubcommand string

	// NoControllers leaves out Kubernetes' garbage collector and namespace controller. Managed resources
	// can still be deleted with --cascade=orphan.
	NoControllers bool
	// DefaultFlags leaves out the short poll and the debug log of a standalone provider.
	DefaultFlags bool
	// ProviderArgs are added to the provider's arguments.
	ProviderArgs []string
	// Packages is a folder with this project's packages. If set, the sandbox starts
	// Crossplane, which installs the configuration and its dependencies, including the
	// provider. Default: the provider runs standalone.
	Packages string
	// LogDir keeps the provider's log. Default: provider-apiplatform/logs in the user's cache
	// folder.
	LogDir string
	// Log receives progress lines. Default: discarded.
	Log io.Writer
}

// A Sandbox is a running provider with its control plane and gateway.
type Sandbox struct {
	// ControlPlane the provider works for.
	ControlPlane *controlplane.ControlPlane
	// Gateway the provider works on.
	Gateway Gateway
	// Emulator is that gateway, if it is emulated. Nil if it is a real one.
	Emulator *emulator.Server

	// Router is the URL at which consumers call the emulated gateway. Empty if it is a real one.
	Router string
	// RouterTLS is the router's HTTPS URL, where callers may present a client certificate.
	// RouterCA is the path of a PEM file with the CA of the router's own certificate.
	RouterTLS, RouterCA string
	// Crossplane that installed the provider. Nil if the provider runs by itself.
	Crossplane *crossplane.Crossplane
	// Root of the clone that the working directory is in. Empty outside a clone.
	Root string

	dir      string
	provider *process.Process
	router   *http.Server
	once     sync.Once

	history      *history
	stopWatching context.CancelFunc
}

// Start a sandbox and wait until all of it is ready. The context bounds
// starting; end it with Stop. On failure nothing is left running.
func Start(ctx context.Context, o Options) (*Sandbox, error) {
	s := &Sandbox{Gateway: o.Gateway, history: newHistory()}
	err := s.start(ctx, o)
	if outlivesSandbox := s.Emulator == nil; err == nil && (outlivesSandbox || o.NoControllers) {
		err = s.watchResources(ctx, o.NoControllers)
	}
	if err != nil {
		s.Stop()
		return nil, err
	}
	return s, nil
}

func (s *Sandbox) start(ctx context.Context, o Options) (err error) {
	if o.Log == nil {
		o.Log = io.Discard
	}
	if s.Root, err = controlplane.FindRoot(); err != nil && (o.Packages != "" || o.Provider == "") {
		return errors.Wrap(err, "Crossplane and the provider's packages are built from a clone of the repository; run make sandbox CORE=1 there")
	}
	if o.LogDir == "" {
		cache, err := os.UserCacheDir()
		if err != nil {
			cache = os.TempDir()
		}
		o.LogDir = filepath.Join(cache, "provider-apiplatform", "logs")
	}
	if s.dir, err = os.MkdirTemp("", "apiplatform-"); err != nil {
		return errors.Wrap(err, "cannot create a temporary folder")
	}
	crds := filepath.Join(s.dir, "crds")
	if o.Packages != "" {
		crds, err = crossplane.CRDs(ctx)
	} else {
		err = os.CopyFS(s.dir, manifests.CRDs)
	}
	if err != nil {
		return errors.Wrap(err, "cannot prepare the CRDs")
	}
	if s.ControlPlane, err = controlplane.Start(ctx, controlplane.Options{
		Dir:           filepath.Join(s.dir, "control-plane"),
		CRDs:          []string{crds},
		NoControllers: o.NoControllers,
		Log:           o.Log,
	}); err != nil {
		return err
	}
	if s.Gateway.URL == "" {
		if err := s.startEmulator(ctx, o); err != nil {
			return err
		}
		_, _ = fmt.Fprintf(o.Log, "gateway (emulated) ready at %s; it behaves like the released gateway %s\n", s.Gateway.URL, o.version())
	}
	if o.Packages != "" {
		return s.startCrossplane(ctx, o)
	}
	if err := s.createNamespace(ctx); err != nil {
		return err
	}
	return s.startProvider(ctx, o)
}

// startCrossplane starts Crossplane and installs the configuration.
func (s *Sandbox) startCrossplane(ctx context.Context, o Options) (err error) {
	s.Crossplane, err = crossplane.Start(ctx, crossplane.Options{
		ControlPlane: s.ControlPlane,
		Dir:          filepath.Join(s.dir, "crossplane"),
		LogDir:       o.LogDir,
		ProviderArgs: append(providerArgs(), o.ProviderArgs...),
		Log:          o.Log,
	})
	if err != nil {
		return err
	}
	if err := s.grantProducts(ctx); err != nil {
		return err
	}
	if err := s.Crossplane.PushAll(ctx, o.Packages, packageVersion); err != nil {
		return err
	}
	return s.Crossplane.Install(ctx, crossplane.Configuration(packageVersion))
}

// providerArgs apply to both the standalone and the packaged provider.
func providerArgs() []string {
	return []string{
		"--debug",
		// Poll often, so that drift is corrected while the user watches.
		"--poll=2s",
		"--min-poll=1s",
	}
}

// createNamespace creates the namespace that Crossplane's installation would.
func (s *Sandbox) createNamespace(ctx context.Context) error {
	kube, err := kubernetes.NewForConfig(s.ControlPlane.RESTConfig())
	if err != nil {
		return errors.Wrap(err, "cannot build a client for the control plane")
	}
	ns := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: Namespace}}
	_, err = kube.CoreV1().Namespaces().Create(ctx, ns, metav1.CreateOptions{})
	return errors.Wrapf(err, "cannot create the namespace %s", Namespace)
}

func (s *Sandbox) startProvider(ctx context.Context, o Options) error {
	started := time.Now()
	binary := o.Provider
	if binary == "" {
		var err error
		if binary, err = controlplane.BuildProgram(ctx, "provider"); err != nil {
			return err
		}
	}
	if err := os.MkdirAll(o.LogDir, 0o750); err != nil {
		return errors.Wrap(err, "cannot create the folder for logs")
	}
	log := filepath.Join(o.LogDir, "provider.log")
	if err := os.Remove(log); err != nil && !os.IsNotExist(err) {
		return errors.Wrap(err, "cannot remove the log of the last run")
	}
	port, err := controlplane.FreePort(ctx)
	if err != nil {
		return err
	}
	health := net.JoinHostPort("127.0.0.1", strconv.Itoa(port))
	args := append([]string{"--health-probe-bind-address=" + health, "--metrics-bind-address=0"}, o.ProviderArgs...)
	if !o.DefaultFlags {
		args = append(providerArgs(), args...)
	}
	if o.ProviderSubcommand != "" {
		args = slices.Insert(args, 0, o.ProviderSubcommand)
	}
	s.provider, err = process.Start(ctx, process.Options{
		Name:    "the provider",
		Path:    binary,
		Dir:     s.dir,
		Env:     []string{"KUBECONFIG=" + s.ControlPlane.Kubeconfig()},
		LogPath: log,
		Args:    args,
	})
	if err != nil {
		return err
	}
	if err := s.waitReady(ctx, "http://"+health+"/readyz"); err != nil {
		return err
	}
	_, _ = fmt.Fprintf(o.Log, "provider ready after %.1f s, its log is in %s\n", time.Since(started).Seconds(), s.relative(log))
	return nil
}

// RestartProvider stops a standalone provider, calls meanwhile, and starts the provider again with a new log.
func (s *Sandbox) RestartProvider(ctx context.Context, o Options, meanwhile func()) error {
	s.provider.Stop(stopGrace)
	meanwhile()
	o.Log = io.Discard
	return s.startProvider(ctx, o)
}

func (s *Sandbox) waitReady(ctx context.Context, url string) error {
	ctx, cancel := context.WithTimeout(ctx, readyTimeout)
	defer cancel()
	client := &http.Client{Timeout: time.Second}
	defer client.CloseIdleConnections()
	return s.provider.AwaitReady(ctx, "the provider", func(ctx context.Context) error { return probe(ctx, client, url) })
}

func probe(ctx context.Context, client *http.Client, url string) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, http.NoBody)
	if err != nil {
		return err
	}
	rsp, err := client.Do(req)
	if err != nil {
		return err
	}
	defer rsp.Body.Close()
	if rsp.StatusCode != http.StatusOK {
		return errors.Errorf("%s answered %s", url, rsp.Status)
	}
	return nil
}

// relative shortens a path below the working directory.
func (s *Sandbox) relative(path string) string {
	if wd, err := os.Getwd(); err == nil {
		if rel, err := filepath.Rel(wd, path); err == nil && !strings.HasPrefix(rel, "..") {
			return rel
		}
	}
	return path
}

// Failed returns an error if a process of the sandbox has exited.
func (s *Sandbox) Failed() error {
	if s.Crossplane != nil {
		return errors.Join(s.Crossplane.Failed(), s.ControlPlane.Failed())
	}
	if err := s.provider.Err(); err != nil {
		return err
	}
	return s.ControlPlane.Failed()
}

// ProviderLog returns the path of the provider's output, and its last lines.
func (s *Sandbox) ProviderLog(lines int) (path, tail string) {
	return s.relative(s.provider.LogPath()), s.provider.Tail(lines)
}

// ProviderMemory returns how many bytes of memory the provider has resident.
func (s *Sandbox) ProviderMemory(ctx context.Context) (int64, error) {
	pid := strconv.Itoa(s.provider.PID())
	if status, err := os.ReadFile(filepath.Join("/proc", pid, "status")); err == nil { //nolint:gosec // The PID of our child process.
		for line := range strings.Lines(string(status)) {
			if rest, ok := strings.CutPrefix(line, "VmRSS:"); ok {
				return kibibytes(strings.TrimSuffix(strings.TrimSpace(rest), " kB"))
			}
		}
	}
	out, err := exec.CommandContext(ctx, "ps", "-o", "rss=", "-p", pid).Output() //nolint:gosec // The PID of our child process.
	if err != nil {
		return 0, errors.Wrap(err, "cannot ask for the provider's memory")
	}
	return kibibytes(strings.TrimSpace(string(out)))
}

func kibibytes(s string) (int64, error) {
	n, err := strconv.ParseInt(s, 10, 64)
	return n << 10, errors.Wrap(err, "cannot read the provider's memory")
}

// Stop ends everything that Start started, and returns once it is gone. It may
// be called more than once.
func (s *Sandbox) Stop() {
	s.once.Do(func() {
		if s.stopWatching != nil {
			s.stopWatching()
		}
		s.provider.Stop(stopGrace)
		if s.Crossplane != nil {
			s.Crossplane.Stop()
		}
		if s.router != nil {
			_ = s.router.Close()
		}
		if s.Emulator != nil {
			s.Emulator.Close()
		}
		if s.ControlPlane != nil {
			s.ControlPlane.Stop()
		}
		if s.dir != "" {
			_ = os.RemoveAll(s.dir)
		}
	})
}

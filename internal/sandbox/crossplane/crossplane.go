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

// Package crossplane runs Crossplane's core on a local control plane, with stand-ins for the
// rest of a cluster: a package registry, a kubelet that runs each package's image with exactly
// the RBAC that Crossplane grants, and a proxy that resolves the Services of functions. It
// needs no container runtime, privileges or entries in /etc/hosts.
package crossplane

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
)

const (
	// Namespace that Crossplane is installed in, and that packages run in.
	Namespace = "crossplane-system"

	// Organisation owns this project's packages in every registry.
	Organisation = "crossplane-contrib"

	// publicRegistry is where users find packages.
	publicRegistry = "xpkg.crossplane.io"

	// startTimeout is generous, so that a start of a few seconds does not fail on a busy
	// machine.
	startTimeout = 2 * time.Minute
	// pollInterval is how often readiness is checked and the kubelet syncs.
	pollInterval = 100 * time.Millisecond
	// stopGrace is how long a process may take to exit.
	stopGrace = 10 * time.Second
	// tokenLife, in seconds, outlasts a sandbox.
	tokenLife = 24 * 60 * 60

	// fieldManager owns the objects that the sandbox applies.
	fieldManager = "sandbox"
)

// Names of the tools, see hack/tools.
const (
	toolCore  = "crossplane-core"
	toolCrane = "crane"
	toolXpkg  = "xpkg"
	toolHelm  = "helm"
)

// Names of objects in Crossplane's chart.
const (
	serviceAccountCore = "crossplane"
	serviceAccountRBAC = "rbac-manager"
	webhookService     = "crossplane-webhooks"
	secretRootCA       = "crossplane-root-ca"
	secretTLSServer    = "crossplane-tls-server"
	secretTLSClient    = "crossplane-tls-client"
)

// CRDs returns the folder with Crossplane's CRDs. Pass it in the control plane's options, so
// that the garbage collector knows these kinds from the start.
func CRDs(ctx context.Context) (string, error) {
	core, err := controlplane.FindBinary(ctx, toolCore)
	if err != nil {
		return "", err
	}
	return filepath.Join(filepath.Dir(core), "cluster", "crds"), nil
}

// Options say where core runs.
type Options struct {
	// ControlPlane that core is installed on, with the CRDs of core.
	ControlPlane *controlplane.ControlPlane
	// Dir holds certificates, caches, images and logs. It is created if absent, and kept.
	Dir string
	// LogDir is where the output of core and of packages goes. Default: logs, in Dir.
	LogDir string
	// ProviderArgs are given to the provider of this project before those of its Deployment.
	// The kubelet adds them: an ImageConfig would overrule the DeploymentRuntimeConfig that a
	// user names in the Provider. Default: none.
	ProviderArgs []string
	// CoreArgs are further flags for core. Default: none.
	CoreArgs []string
	// Quiet turns off core's debug log, which costs CPU time.
	Quiet bool
	// Log receives progress lines. Default: discarded.
	Log io.Writer
}

// A Crossplane is a running core with its registry, kubelet and Service proxy.
type Crossplane struct {
	plane    *controlplane.ControlPlane
	dir      string
	logs     string
	log      io.Writer
	coreArgs []string
	quiet    bool
	core     string
	crane    string
	xpkg     string

	kube     client.Client
	clients  kubernetes.Interface
	registry *registry
	services *services
	kubelet  *kubelet
	running  []*process.Process
	manager  *process.Process
	ports    corePorts
	once     sync.Once
}

// Start core, and wait until it is ready. The context bounds starting; end it with
// Stop. On failure nothing is left running, and the error has the last lines of the
// process that failed.
func Start(ctx context.Context, o Options) (*Crossplane, error) {
	c := &Crossplane{plane: o.ControlPlane, dir: o.Dir, logs: o.LogDir, log: o.Log, quiet: o.Quiet, coreArgs: o.CoreArgs}
	if c.log == nil {
		c.log = io.Discard
	}
	if c.logs == "" {
		c.logs = c.path("logs")
	}
	// This may build tools, so it is outside the timeout.
	helm := ""
	for name, path := range map[string]*string{toolCore: &c.core, toolCrane: &c.crane, toolXpkg: &c.xpkg, toolHelm: &helm} {
		found, err := controlplane.FindBinary(ctx, name)
		if err != nil {
			return nil, err
		}
		*path = found
	}
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	if err := c.start(ctx, helm, o.ProviderArgs); err != nil {
		c.Stop()
		return nil, errors.Wrap(err, "cannot start Crossplane")
	}
	return c, nil
}

func (c *Crossplane) start(ctx context.Context, helm string, args []string) error {
	started := time.Now()
	for _, dir := range []string{c.logs, c.path("packages")} {
		if err := os.MkdirAll(dir, 0o750); err != nil {
			return errors.Wrap(err, "cannot create a folder")
		}
	}
	var err error
	if c.kube, err = client.New(c.plane.RESTConfig(), client.Options{}); err != nil {
		return errors.Wrap(err, "cannot build a client for the control plane")
	}
	if c.clients, err = kubernetes.NewForConfig(c.plane.RESTConfig()); err != nil {
		return errors.Wrap(err, "cannot build a client for the control plane")
	}
	if c.registry, err = c.startRegistry(ctx); err != nil {
		return err
	}
	for _, port := range []*int{&c.ports.webhooks, &c.ports.metrics, &c.ports.health, &c.ports.profile} {
		if *port, err = controlplane.FreePort(ctx); err != nil {
			return err
		}
	}
	if err := c.installChart(ctx, helm, c.ports.webhooks); err != nil {
		return err
	}
	if err := c.initialize(ctx, c.ports.webhooks); err != nil {
		return err
	}
	c.kubelet = &kubelet{c: c, providerArgs: args}
	if c.services, err = startServices(ctx, c.kubelet.resolve); err != nil {
		return err
	}
	if err := c.configure(ctx); err != nil {
		return err
	}
	if err := c.startCore(ctx); err != nil {
		return err
	}
	c.kubelet.start(ctx)
	_, _ = fmt.Fprintf(c.log, "Crossplane ready after %.1f s, packages are pulled from %s\n", time.Since(started).Seconds(), c.registry.address)
	return nil
}

func (c *Crossplane) path(elements ...string) string {
	return filepath.Join(append([]string{c.dir}, elements...)...)
}

func (c *Crossplane) apply(ctx context.Context, objects ...*unstructured.Unstructured) error {
	for _, o := range objects {
		if err := c.kube.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.FieldOwner(fieldManager), client.ForceOwnership); err != nil {
			return errors.Wrapf(err, "cannot apply %s %s", o.GetKind(), o.GetName())
		}
	}
	return nil
}

// kubeconfig requests a service account token, as a kubelet does, and returns the path of a
// kubeconfig that uses it.
func (c *Crossplane) kubeconfig(ctx context.Context, namespace, serviceAccount string) (string, error) {
	return c.kubeconfigFor(ctx, c.plane.RESTConfig(), namespace, serviceAccount)
}

// kubeconfigFor is kubeconfig with the address and the CA of this API server.
func (c *Crossplane) kubeconfigFor(ctx context.Context, server *rest.Config, namespace, serviceAccount string) (string, error) {
	life := int64(tokenLife)
	token, err := c.clients.CoreV1().ServiceAccounts(namespace).CreateToken(ctx, serviceAccount,
		&authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{ExpirationSeconds: &life}}, metav1.CreateOptions{})
	if err != nil {
		return "", errors.Wrapf(err, "cannot get a token for the service account %s", serviceAccount)
	}
	cfg := clientcmdapi.NewConfig()
	cfg.Clusters[serviceAccount] = &clientcmdapi.Cluster{Server: server.Host, CertificateAuthorityData: server.CAData}
	cfg.AuthInfos[serviceAccount] = &clientcmdapi.AuthInfo{Token: token.Status.Token}
	cfg.Contexts[serviceAccount] = &clientcmdapi.Context{Cluster: serviceAccount, AuthInfo: serviceAccount, Namespace: namespace}
	cfg.CurrentContext = serviceAccount
	path := c.path("kubeconfigs", namespace+"."+serviceAccount)
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return "", errors.Wrap(err, "cannot create a folder")
	}
	return path, errors.Wrapf(clientcmd.WriteToFile(*cfg, path), "cannot write the kubeconfig of the service account %s", serviceAccount)
}

// writeSecret writes a Secret's keys to files, like a volume mount.
func (c *Crossplane) writeSecret(ctx context.Context, namespace, name, dir string) error {
	s := &corev1.Secret{}
	if err := c.kube.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, s); err != nil {
		return errors.Wrapf(err, "cannot get the Secret %s", name)
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return errors.Wrap(err, "cannot create a folder")
	}
	for key, value := range s.Data {
		if err := os.WriteFile(filepath.Join(dir, key), value, 0o600); err != nil {
			return errors.Wrapf(err, "cannot write a key of the Secret %s", name)
		}
	}
	return nil
}

// Failed returns an error if a process of core or the registry has exited.
func (c *Crossplane) Failed() error {
	for _, p := range c.running {
		if err := p.Err(); err != nil {
			return err
		}
	}
	return nil
}

// StopCore ends core, so that nothing is composed any more. Packages keep running.
func (c *Crossplane) StopCore() {
	for _, p := range c.running {
		p.Stop(stopGrace)
	}
	c.running = nil
}

// Stop stops core and all package processes, and waits for them to exit. It may be called more
// than once.
func (c *Crossplane) Stop() {
	c.once.Do(func() {
		if c.kubelet != nil {
			c.kubelet.stop()
		}
		c.StopCore()
		if c.services != nil {
			c.services.stop()
		}
	})
}

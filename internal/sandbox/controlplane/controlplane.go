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

// Package controlplane runs etcd, an API server and the controllers that deletion needs, for
// the contract tests and the demo. It needs no container runtime or privileges, starts in
// seconds, and keeps all its files in one folder.
package controlplane

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
)

const (
	// startTimeout is generous, so that a start of a few seconds does not fail on a busy
	// machine.
	startTimeout = 2 * time.Minute
	// pollInterval is how often readiness is checked.
	pollInterval = 50 * time.Millisecond
	// portTries is how many ports are tried if the chosen port is already in use.
	portTries = 8
	// etcdClientURL and etcdPeerURL are Unix sockets in the control plane's folder, where all its
	// processes run: no port can be taken, and other users cannot connect. etcd 3.4, which
	// conda-forge has, accepts only a name of the form host:port.
	etcdClientURL = "unix://etcd.sock:0"
	etcdPeerURL   = "unix://etcd-peer.sock:0"
)

// Options of a control plane. The zero value is what most callers want.
type Options struct {
	// Binaries to run. Those not given are found with FindBinary.
	Binaries Binaries
	// Dir holds data, certificates and logs. Default: a temporary folder, which
	// Stop removes. A given folder is created if absent and kept.
	Dir string
	// CRDs are files or folders with CRDs to install before the garbage collector starts. It
	// discovers new kinds only every 30 seconds, which delays garbage collection for kinds
	// installed later.
	CRDs []string
	// NoControllers leaves out kube-controller-manager, which envtest's releases lack. Owned
	// objects and deleted namespaces are then never removed.
	NoControllers bool

	// APIServerArgs are extra arguments for the API server, for example to enable an audit
	// log.
	APIServerArgs []string
	// Log receives progress lines. Default: discarded.
	Log io.Writer

	// pickPort chooses the API server's port. Default: FreePort.
	pickPort func(context.Context) (int, error)
}

// A ControlPlane is a running API server with its store and its controllers.
type ControlPlane struct {
	dir       string
	temporary bool
	log       io.Writer
	authority *authority
	admin     *rest.Config
	url       string
	once      sync.Once

	etcd, apiServer, controllerManager *process.Process
}

// Start a control plane and wait until it is ready. The context bounds
// starting; end it with Stop. On failure nothing is left running, and the error
// has the last lines of the process that failed.
func Start(ctx context.Context, o Options) (*ControlPlane, error) {
	c := &ControlPlane{dir: o.Dir, log: o.Log}
	if c.log == nil {
		c.log = io.Discard
	}
	// This may build binaries, so it is outside the timeout.
	if err := o.Binaries.find(ctx, !o.NoControllers); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	if err := c.start(ctx, o); err != nil {
		c.Stop()
		return nil, errors.Wrap(err, "cannot start the control plane")
	}
	return c, nil
}

func (c *ControlPlane) start(ctx context.Context, o Options) error {
	started := time.Now()
	if err := c.prepare(); err != nil {
		return err
	}
	var err error
	if c.etcd, err = c.startEtcd(ctx, o.Binaries.Etcd); err != nil {
		return err
	}
	if o.pickPort == nil {
		o.pickPort = FreePort
	}
	if err := c.startAPIServer(ctx, o); err != nil {
		return err
	}
	if err := c.writeKubeconfig(); err != nil {
		return err
	}
	if len(o.CRDs) > 0 {
		if err := c.InstallCRDs(ctx, o.CRDs...); err != nil {
			return err
		}
	}
	if !o.NoControllers {
		if c.controllerManager, err = c.startControllerManager(ctx, o.Binaries.ControllerManager); err != nil {
			return err
		}
	}
	_, _ = fmt.Fprintf(c.log, "control plane ready at %s after %.1f s\n", c.url, time.Since(started).Seconds())
	return nil
}

// RESTConfig returns a new admin client configuration, without a client-side rate limit. Each
// client that is built from the configuration has its own connections.
func (c *ControlPlane) RESTConfig() *rest.Config {
	return rest.CopyConfig(c.admin)
}

// ConfigFor returns a client configuration for the given user and groups, subject to RBAC.
func (c *ControlPlane) ConfigFor(user string, groups ...string) (*rest.Config, error) {
	p, err := c.authority.client(user, groups...)
	if err != nil {
		return nil, err
	}
	return c.configFor(p), nil
}

// Kubeconfig returns the path of an admin kubeconfig.
func (c *ControlPlane) Kubeconfig() string { return filepath.Join(c.dir, "kubeconfig") }

// Dir returns the folder with data, certificates and logs.
func (c *ControlPlane) Dir() string { return c.dir }

// Failed returns an error if a process of the control plane has exited.
func (c *ControlPlane) Failed() error {
	for _, p := range c.processes() {
		if err := p.Err(); err != nil {
			return err
		}
	}
	return nil
}

// Stop ends the control plane and returns once its processes are gone and its
// temporary folder is removed. It may be called more than once.
func (c *ControlPlane) Stop() {
	c.once.Do(func() {
		// Stop clients before their servers, so that none logs connection errors. No grace
		// period is needed: etcd's writes survive a kill.
		for _, p := range c.processes() {
			p.Stop(0)
		}
		if c.temporary {
			_ = os.RemoveAll(c.dir)
		}
	})
}

func (c *ControlPlane) processes() []*process.Process {
	var running []*process.Process
	for _, p := range []*process.Process{c.controllerManager, c.apiServer, c.etcd} {
		if p != nil {
			running = append(running, p)
		}
	}
	return running
}

func (c *ControlPlane) path(name string) string { return filepath.Join(c.dir, name) }

// prepare creates the folder, the certificates and the keys.
func (c *ControlPlane) prepare() error {
	if c.dir == "" {
		dir, err := os.MkdirTemp("", "apiplatform-")
		if err != nil {
			return errors.Wrap(err, "cannot create a temporary folder")
		}
		c.dir, c.temporary = dir, true
	}
	dir, err := filepath.Abs(c.dir)
	if err != nil {
		return errors.Wrap(err, "cannot make the path of the folder absolute")
	}
	c.dir = dir
	if err := os.MkdirAll(c.dir, 0o700); err != nil {
		return errors.Wrap(err, "cannot create the folder")
	}

	if c.authority, err = newAuthority(); err != nil {
		return err
	}
	server, err := c.authority.server()
	if err != nil {
		return err
	}
	signing, err := newSigningKey()
	if err != nil {
		return err
	}
	for name, content := range map[string][]byte{
		"ca.crt":        c.authority.pem,
		"apiserver.crt": server.certificate,
		"apiserver.key": server.key,
		"sa.key":        signing,
	} {
		if err := os.WriteFile(c.path(name), content, 0o600); err != nil {
			return errors.Wrapf(err, "cannot write %s", name)
		}
	}
	return nil
}

func (c *ControlPlane) configFor(p *pair) *rest.Config {
	return &rest.Config{
		Host: c.url,
		TLSClientConfig: rest.TLSClientConfig{
			CAData:   c.authority.pem,
			CertData: p.certificate,
			KeyData:  p.key,
		},
		QPS:   -1,
		Burst: -1,
		// client-go shares connections between equal configurations, unless they have a proxy
		// function. The watches of many clients would fill the 100 streams of a connection. The API
		// server may then still count a stream whose response the client has read, and refuse the
		// next request with PROTOCOL_ERROR, which client-go does not retry.
		Proxy: http.ProxyFromEnvironment,
	}
}

func (c *ControlPlane) writeKubeconfig() error {
	const name = "sandbox"
	cfg := clientcmdapi.NewConfig()
	cfg.Clusters[name] = &clientcmdapi.Cluster{Server: c.url, CertificateAuthorityData: c.admin.CAData}
	cfg.AuthInfos[name] = &clientcmdapi.AuthInfo{ClientCertificateData: c.admin.CertData, ClientKeyData: c.admin.KeyData}
	cfg.Contexts[name] = &clientcmdapi.Context{Cluster: name, AuthInfo: name, Namespace: "default"}
	cfg.CurrentContext = name
	return errors.Wrap(clientcmd.WriteToFile(*cfg, c.Kubeconfig()), "cannot write the kubeconfig")
}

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
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/client-go/rest"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/binaries"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
)

func (c *ControlPlane) startEtcd(ctx context.Context, binary string) (*process.Process, error) {
	for _, url := range []string{etcdClientURL, etcdPeerURL} {
		// A killed run leaves its sockets in a kept folder.
		_ = os.Remove(c.path(strings.TrimPrefix(url, "unix://")))
	}
	return process.Start(ctx, process.Options{
		Name:    binaries.Etcd,
		Path:    binary,
		Dir:     c.dir,
		LogPath: c.path("etcd.log"),
		Args: []string{
			"--name=sandbox",
			"--data-dir=" + c.path("etcd"),
			"--listen-client-urls=" + etcdClientURL,
			"--advertise-client-urls=" + etcdClientURL,
			"--listen-peer-urls=" + etcdPeerURL,
			"--initial-advertise-peer-urls=" + etcdPeerURL,
			"--initial-cluster=sandbox=" + etcdPeerURL,
			// Speed matters more here than surviving a power cut.
			"--unsafe-no-fsync",
			"--log-level=warn",
		},
	})
}

// startAPIServer retries on another port if another process took the chosen port first.
func (c *ControlPlane) startAPIServer(ctx context.Context, o Options) error {
	for try := 1; ; try++ {
		port, err := o.pickPort(ctx)
		if err != nil {
			return err
		}
		c.url = "https://127.0.0.1:" + strconv.Itoa(port)
		admin, err := c.authority.client("sandbox-admin", "system:masters")
		if err != nil {
			return err
		}
		c.admin = c.configFor(admin)

		c.apiServer, err = process.Start(ctx, process.Options{
			Name:    binaries.APIServer,
			Path:    o.Binaries.APIServer,
			Dir:     c.dir,
			LogPath: c.path("kube-apiserver.log"),
			Args:    append(c.apiServerArgs(port), o.APIServerArgs...),
		})
		if err != nil {
			return err
		}
		err = c.waitReady(ctx)
		if err == nil {
			return nil
		}
		if try == portTries || !strings.Contains(err.Error(), "address already in use") {
			return err
		}
		c.apiServer.Stop(0)
		_ = os.Remove(c.apiServer.LogPath())
	}
}

func (c *ControlPlane) apiServerArgs(port int) []string {
	return []string{
		"--etcd-servers=" + etcdClientURL,
		"--bind-address=127.0.0.1",
		"--advertise-address=127.0.0.1",
		"--endpoint-reconciler-type=none",
		"--secure-port=" + strconv.Itoa(port),
		"--cert-dir=" + c.path("apiserver-certs"),
		"--tls-cert-file=" + c.path("apiserver.crt"),
		"--tls-private-key-file=" + c.path("apiserver.key"),
		"--client-ca-file=" + c.path("ca.crt"),
		"--service-account-issuer=https://kubernetes.default.svc.cluster.local",
		"--service-account-key-file=" + c.path("sa.key"),
		"--service-account-signing-key-file=" + c.path("sa.key"),
		"--service-cluster-ip-range=10.0.0.0/24",
		"--authorization-mode=RBAC",
		"--anonymous-auth=false",
		// No pods run here, so these plugins are not needed.
		"--disable-admission-plugins=ServiceAccount,DefaultStorageClass,StorageObjectInUseProtection,TaintNodesByCondition",
		"--enable-priority-and-fairness=false",
		"--max-requests-inflight=0",
		"--max-mutating-requests-inflight=0",
		"--shutdown-delay-duration=0s",
	}
}

// waitReady polls the API server's /readyz.
func (c *ControlPlane) waitReady(ctx context.Context) error {
	// If another process has the port, it may never respond.
	cfg := c.RESTConfig()
	cfg.Timeout = time.Second
	client, err := rest.HTTPClientFor(cfg)
	if err != nil {
		return errors.Wrap(err, "cannot build a client for the API server")
	}
	defer client.CloseIdleConnections()
	return c.apiServer.AwaitReady(ctx, "the API server", func(ctx context.Context) error { return c.ready(ctx, client) }, c.etcd)
}

func (c *ControlPlane) ready(ctx context.Context, client *http.Client) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, c.url+"/readyz", http.NoBody)
	if err != nil {
		return err
	}
	rsp, err := client.Do(req)
	if err != nil {
		return err
	}
	defer rsp.Body.Close()
	body, err := io.ReadAll(io.LimitReader(rsp.Body, 4096))
	if err != nil {
		return err
	}
	if rsp.StatusCode != http.StatusOK {
		return errors.Errorf("%s: %s", rsp.Status, body)
	}
	return nil
}

// startControllerManager starts only the controllers that the sandbox needs, chiefly to delete
// namespaces and owned objects and to aggregate ClusterRoles.
func (c *ControlPlane) startControllerManager(ctx context.Context, binary string) (*process.Process, error) {
	return process.Start(ctx, process.Options{
		Name:    binaries.ControllerManager,
		Path:    binary,
		Dir:     c.dir,
		LogPath: c.path("kube-controller-manager.log"),
		Args: []string{
			"--kubeconfig=" + c.Kubeconfig(),
			"--controllers=namespace-controller,garbage-collector-controller,serviceaccount-controller,clusterrole-aggregation-controller,root-ca-certificate-publisher-controller",
			"--root-ca-file=" + c.path("ca.crt"),
			"--leader-elect=false",
			"--secure-port=0",
			"--kube-api-qps=1000",
			"--kube-api-burst=2000",
			"--concurrent-namespace-syncs=5",
			"--profiling=false",
		},
	})
}

// FreePort picks a port below the ephemeral range, so that no outgoing connection takes it
// before it is used.
func FreePort(ctx context.Context) (int, error) {
	const first, last = 12000, 30000
	var lc net.ListenConfig
	for range 100 {
		port := first + rand.IntN(last-first) //nolint:gosec // Random only to avoid collisions.
		l, err := lc.Listen(ctx, "tcp", net.JoinHostPort("127.0.0.1", strconv.Itoa(port)))
		if err != nil {
			continue
		}
		if err := l.Close(); err != nil {
			return 0, errors.Wrap(err, "cannot free the port just picked")
		}
		return port, nil
	}
	return 0, errors.Errorf("cannot find a free port between %d and %d", first, last)
}

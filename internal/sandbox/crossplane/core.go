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

package crossplane

import (
	"context"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
)

// installChart applies Crossplane's chart without its Deployments: service accounts, RBAC and
// empty Secrets for certificates. It points the webhook Service at localhost.
func (c *Crossplane) installChart(ctx context.Context, helm string, webhooks int) error {
	rendered, err := c.run(ctx, helm, "template", "crossplane", filepath.Join(filepath.Dir(c.core), "cluster", "charts", "crossplane"), "--namespace="+Namespace)
	if err != nil {
		return errors.Wrap(err, "cannot render Crossplane's chart")
	}
	objects := []*unstructured.Unstructured{
		{Object: map[string]any{"apiVersion": "v1", "kind": "Namespace", "metadata": map[string]any{"name": Namespace}}},
		// Without a pod network, the API server reaches the webhooks through an ExternalName.
		// The certificate still names the Service.
		{Object: map[string]any{"apiVersion": "v1", "kind": "Service", "metadata": map[string]any{"namespace": Namespace, "name": webhookService}, "spec": map[string]any{
			"type": "ExternalName", "externalName": "localhost", "ports": []any{map[string]any{"port": int64(webhooks)}},
		}}},
	}
	chart, err := yamlfile.Parse(rendered)
	if err != nil {
		return errors.Wrap(err, "cannot read Crossplane's chart")
	}
	for _, u := range chart {
		switch u.GetKind() {
		case "", "Deployment", "Service":
		default:
			objects = append(objects, u)
		}
	}
	return c.apply(ctx, objects...)
}

// configure redirects pulls from the public registry to the local one, so that manifests and
// package dependencies work unchanged.
func (c *Crossplane) configure(ctx context.Context) error {
	return c.apply(ctx, &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "pkg.crossplane.io/v1beta1", "kind": "ImageConfig", "metadata": map[string]any{"name": "sandbox-registry"},
		"spec": map[string]any{
			"matchImages":  []any{map[string]any{"prefix": publicRegistry}},
			"rewriteImage": map[string]any{"prefix": c.registry.address},
		},
	}})
}

// initialize runs the command of core's init container.
func (c *Crossplane) initialize(ctx context.Context, webhooks int) error {
	kubeconfig, err := c.kubeconfig(ctx, Namespace, serviceAccountCore)
	if err != nil {
		return err
	}
	cluster := filepath.Join(filepath.Dir(c.core), "cluster")
	cmd := exec.CommandContext(ctx, c.core, "core", "init", "--activation=*") //nolint:gosec // A tool built from this repository.
	cmd.Env = append(os.Environ(),
		"CRDS_PATH="+filepath.Join(cluster, "crds"),
		"WEBHOOK_CONFIGS_PATH="+filepath.Join(cluster, "webhookconfigurations"),
		"KUBECONFIG="+kubeconfig,
		"POD_NAMESPACE="+Namespace,
		"POD_SERVICE_ACCOUNT="+serviceAccountCore,
		"WEBHOOK_SERVICE_NAME="+webhookService,
		"WEBHOOK_SERVICE_NAMESPACE="+Namespace,
		"WEBHOOK_SERVICE_PORT="+strconv.Itoa(webhooks),
		"TLS_CA_SECRET_NAME="+secretRootCA,
		"TLS_SERVER_SECRET_NAME="+secretTLSServer,
		"TLS_CLIENT_SECRET_NAME="+secretTLSClient,
	)
	out, err := cmd.CombinedOutput()
	if ctx.Err() != nil {
		return errors.Wrap(ctx.Err(), "cannot initialize") // The output only reports the kill.
	}
	return errors.Wrapf(err, "cannot initialize: %s", lastLines(out))
}

// corePorts are the ports that core listens on.
type corePorts struct{ webhooks, metrics, health, profile int }

func localAddress(port int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(port)) }

// startCore starts core and its RBAC manager, each as the service account that the
// chart has for it.
func (c *Crossplane) startCore(ctx context.Context) error {
	for _, name := range []string{secretTLSServer, secretTLSClient} {
		if err := c.writeSecret(ctx, Namespace, name, c.path(name)); err != nil {
			return err
		}
	}
	if _, err := c.startProcess(ctx, c.plane.RESTConfig(), serviceAccountRBAC, "rbac-manager", nil, "rbac", "start"); err != nil {
		return err
	}
	return c.startManager(ctx, c.plane.RESTConfig())
}

// RestartCore ends core and starts it against this address and CA of the API server, which may be
// those of a proxy. Core's log starts anew.
func (c *Crossplane) RestartCore(ctx context.Context, server *rest.Config) error {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	c.KillManager()
	return errors.Wrap(c.startManager(ctx, server), "cannot restart Crossplane")
}

// KillManager ends the process that runs core's controllers, until RestartCore.
func (c *Crossplane) KillManager() {
	c.running = slices.DeleteFunc(c.running, func(p *process.Process) bool { return p == c.manager })
	c.manager.Stop(0)
}

// startManager starts the process that runs core's controllers, and waits until it is ready.
func (c *Crossplane) startManager(ctx context.Context, server *rest.Config) (err error) {
	env := []string{
		"HTTPS_PROXY=" + c.services.url,
		"NO_PROXY=127.0.0.1,localhost",
		"POD_NAMESPACE=" + Namespace,
		"POD_SERVICE_ACCOUNT=" + serviceAccountCore,
	}
	args := []string{
		"core", "start",
		"--package-runtime=Deployment",
		"--cache-dir=" + c.path("packages"),
		"--webhook-port=" + strconv.Itoa(c.ports.webhooks),
		"--metrics-port=" + strconv.Itoa(c.ports.metrics),
		"--health-probe-port=" + strconv.Itoa(c.ports.health),
		"--profile=" + localAddress(c.ports.profile),
		"--tls-server-secret-name=" + secretTLSServer,
		"--tls-server-certs-dir=" + c.path(secretTLSServer),
		"--tls-client-secret-name=" + secretTLSClient,
		"--tls-client-certs-dir=" + c.path(secretTLSClient),
	}
	c.manager, err = c.startProcess(ctx, server, serviceAccountCore, "crossplane", env, append(args, c.coreArgs...)...)
	if err != nil {
		return err
	}
	return c.manager.AwaitReady(ctx, "Crossplane", func(ctx context.Context) error { return probe(ctx, "http://"+localAddress(c.ports.health)+"/readyz") })
}

// MetricsURL returns the URL of core's Prometheus metrics.
func (c *Crossplane) MetricsURL() string {
	return "http://" + localAddress(c.ports.metrics) + "/metrics"
}

// ProfileURL returns the URL of core's CPU profile, in the format of net/http/pprof.
func (c *Crossplane) ProfileURL() string {
	return "http://" + localAddress(c.ports.profile) + "/debug/pprof/profile"
}

// Version returns core's version, such as v2.4.0.
func (c *Crossplane) Version(ctx context.Context) (string, error) {
	out, err := c.run(ctx, c.core, "--version")
	return strings.TrimSpace(string(out)), err
}

// startProcess runs the core binary as a service account.
func (c *Crossplane) startProcess(ctx context.Context, server *rest.Config, serviceAccount, name string, env []string, args ...string) (*process.Process, error) {
	kubeconfig, err := c.kubeconfigFor(ctx, server, Namespace, serviceAccount)
	if err != nil {
		return nil, err
	}
	if !c.quiet {
		args = append(args, "--debug")
	}
	return c.startTool(ctx, name, c.core, append(env, "KUBECONFIG="+kubeconfig), args...)
}

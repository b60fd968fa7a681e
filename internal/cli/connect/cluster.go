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

// Package connect makes the plugin's clients of a cluster and a gateway. They can only read, except
// for that of Patcher.
package connect

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"net/http"
	"path/filepath"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
)

// ErrNoCluster means that there is no kubeconfig.
var ErrNoCluster = errors.New("no kubeconfig names a cluster")

// The cluster is optional for most commands, so they must not wait long for one that is down.
const (
	clusterDialTimeout = 5 * time.Second
	clusterTimeout     = 30 * time.Second
)

func kubeconfig(env *command.Env) clientcmd.ClientConfig {
	rules := clientcmd.NewDefaultClientConfigLoadingRules()
	rules.ExplicitPath, rules.MigrationRules = env.Kubeconfig, nil // A migration would write a file.
	if paths := env.Getenv(clientcmd.RecommendedConfigPathEnvVar); paths != "" {
		rules.Precedence = filepath.SplitList(paths)
	}
	overrides := &clientcmd.ConfigOverrides{CurrentContext: env.Context}
	overrides.AuthInfo.Impersonate, overrides.AuthInfo.ImpersonateGroups = env.As, env.AsGroup
	return clientcmd.NewNonInteractiveDeferredLoadingClientConfig(rules, overrides)
}

// Namespace returns the namespace of -n, or else of the kubeconfig's context, or else "default".
func Namespace(env *command.Env) string {
	if env.Namespace != "" {
		return env.Namespace
	}
	// A broken kubeconfig is reported by Cluster, to the commands that need a cluster.
	namespace, _, _ := kubeconfig(env).Namespace()
	return cmp.Or(namespace, metav1.NamespaceDefault)
}

// Cluster returns a reader for the kubeconfig's cluster, which knows the provider's kinds and
// those of core/v1. It sends no request yet.
func Cluster(env *command.Env) (client.Reader, error) {
	if env.Cluster != nil {
		return env.Cluster, nil
	}
	return newClient(env, func(next http.RoundTripper) http.RoundTripper { return readOnly{next} })
}

// Patcher is like Cluster, but its client can also patch, and ask who the user is. Only the commands leaked
// and access use it.
func Patcher(env *command.Env) (client.Client, error) {
	if c, ok := env.Cluster.(client.Client); ok {
		return c, nil
	}
	return newClient(env, func(next http.RoundTripper) http.RoundTripper { return readAndPatch{next} })
}

func newClient(env *command.Env, guard func(http.RoundTripper) http.RoundTripper) (client.Client, error) {
	config, err := kubeconfig(env).ClientConfig()
	if clientcmd.IsEmptyConfig(err) {
		return nil, ErrNoCluster
	}
	if err != nil {
		return nil, fmt.Errorf("cannot use the kubeconfig: %w", err)
	}
	config.UserAgent, config.QPS, config.Timeout = userAgent(env), -1, clusterTimeout
	config.Dial, config.WarningHandlerWithContext = (&net.Dialer{Timeout: clusterDialTimeout}).DialContext, rest.NoWarnings{}
	config.Wrap(guard)
	c, err := client.New(config, client.Options{Scheme: manifest.Scheme()})
	if err != nil {
		return nil, fmt.Errorf("cannot use the kubeconfig: %w", err)
	}
	return c, nil
}

func userAgent(env *command.Env) string { return "kubectl-apiplatform/" + env.Version }

// ErrWrite is the cause of every request that is not a GET.
var ErrWrite = errors.New("the plugin only reads")

// readAndPatch is the transport of Patcher.
type readAndPatch struct{ next http.RoundTripper }

func (t readAndPatch) RoundTrip(r *http.Request) (*http.Response, error) {
	// The API server stores no SelfSubjectReview.
	asksWho := r.Method == http.MethodPost && strings.HasSuffix(r.URL.Path, "/apis/authentication.k8s.io/v1/selfsubjectreviews")
	if r.Method == http.MethodPatch || asksWho {
		return t.next.RoundTrip(r)
	}
	return readOnly(t).RoundTrip(r)
}

// readOnly is the transport of all other clients.
type readOnly struct{ next http.RoundTripper }

func (t readOnly) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Method == http.MethodGet {
		return t.next.RoundTrip(r)
	}
	if r.Body != nil {
		_ = r.Body.Close()
	}
	return nil, ErrWrite
}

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

package framework

import (
	"context"
	"errors"
	"path/filepath"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
)

// A Provider says how to run the provider's binary. It serves metrics and probes only if Args or
// Env give their addresses, so that several providers can run side by side.
type Provider struct {
	// Binary is an absolute path, such as the one from controlplane.BuildProgram.
	Binary string
	// Kubeconfig is the absolute path of the cluster's kubeconfig.
	Kubeconfig string
	// Dir is the working directory. The provider appends its log to provider.log there.
	Dir string
	// Args are the provider's flags.
	Args []string
	// Env is added to the environment, as KEY=value.
	Env []string
}

// Start starts the provider, and does not wait until it is ready. The caller stops it.
func (p Provider) Start(ctx context.Context) (*process.Process, error) {
	// Without a kubeconfig, the provider would reconcile the cluster of the developer's current context.
	if p.Kubeconfig == "" || p.Dir == "" {
		return nil, errors.New("cannot start the provider: set both Kubeconfig and Dir")
	}
	return process.Start(ctx, process.Options{
		Name:    "the provider",
		Path:    p.Binary,
		Args:    p.Args,
		Env:     append([]string{"KUBECONFIG=" + p.Kubeconfig, "METRICS_BIND_ADDRESS=0", "HEALTH_PROBE_BIND_ADDRESS=0"}, p.Env...),
		Dir:     p.Dir,
		LogPath: filepath.Join(p.Dir, "provider.log"),
	})
}

// StartProvider starts a provider that is killed when the test ends. A failed test shows the end of
// the provider's log. Dir defaults to a temporary folder.
func StartProvider(t testing.TB, p Provider) *process.Process {
	t.Helper()
	if p.Dir == "" {
		p.Dir = t.TempDir()
	}
	running, err := p.Start(t.Context())
	Must(t, err)
	t.Cleanup(func() {
		running.Stop(0)
		if t.Failed() {
			t.Logf("The provider's last lines:\n%s", running.Tail(20))
		}
	})
	return running
}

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
	"fmt"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
)

func TestStartProvider(t *testing.T) {
	t.Setenv("KUBECONFIG", "/developer")
	var running *process.Process
	t.Run("Environment", func(t *testing.T) {
		running = StartProvider(t, Provider{
			Binary: "/bin/sh", Kubeconfig: "/test", Env: []string{"METRICS_BIND_ADDRESS=given"},
			Args: []string{"-c", `echo "$KUBECONFIG $METRICS_BIND_ADDRESS $HEALTH_PROBE_BIND_ADDRESS"; exec sleep 600`},
		})
		Eventually(t, Wait{Timeout: time.Minute, Invariant: running.Err}, "the log shows the environment", func() error {
			if got, want := running.Tail(1), "/test given 0"; got != want {
				return fmt.Errorf("want %q, got %q", want, got)
			}
			return nil
		})
	})
	defer running.Stop(0)
	if running != nil && running.Err() == nil {
		t.Error("the provider has outlived its test")
	}
}

func TestProviderNeedsAKubeconfig(t *testing.T) {
	running, err := Provider{Binary: "/bin/sh", Dir: t.TempDir()}.Start(t.Context())
	defer running.Stop(0)
	if err == nil {
		t.Error("the provider has started without a kubeconfig")
	}
}

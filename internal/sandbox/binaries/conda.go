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
	"bytes"
	"context"
	"fmt"
	"os/exec"
	"strings"
)

// The newest versions that conda-forge has.
const (
	condaKubernetes = "1.34"
	condaEtcd       = "3.4"
)

// condaForge has all four binaries.
func condaForge() source {
	s := source{
		folder: "conda-forge-kubernetes-" + condaKubernetes + "-etcd-" + condaEtcd,
		action: "fetching Kubernetes " + condaKubernetes + " and etcd from conda-forge",
		install: func(ctx context.Context, dir string) error {
			return run(exec.CommandContext(ctx, "micromamba", "create", "--yes", "--quiet", "--prefix", dir, //nolint:gosec // A folder in our cache.
				"--override-channels", "--channel", "conda-forge",
				"etcd="+condaEtcd, "kubernetes-server="+condaKubernetes, "kubernetes-client="+condaKubernetes))
		},
	}
	if _, err := exec.LookPath("micromamba"); err != nil {
		s.unavailable = "micromamba is not on the PATH"
	}
	return s
}

// run a command quietly. Its error has the end of the output, where the cause is.
func run(cmd *exec.Cmd) error {
	const shown = 5

	out, err := cmd.CombinedOutput()
	if err == nil {
		return nil
	}
	lines := strings.Split(string(bytes.TrimSpace(out)), "\n")
	return fmt.Errorf("%s: %w: %s", cmd.Args[0], err, strings.Join(lines[max(0, len(lines)-shown):], "\n    "))
}

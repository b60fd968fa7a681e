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
	"context"
	"crypto/sha256"
	"embed"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

// modules holds a go.mod and a go.sum that pin each project. Go embeds nothing from a folder
// with a file named go.mod, hence their names. Change them with go get -modfile.
//
//go:embed modules
var modules embed.FS

var kubernetesVersion = regexp.MustCompile(`k8s\.io/kubernetes (v(\d+)\.(\d+)\.\d+)`)

// fromSource builds one binary with Go, in or outside a clone of this repository.
func fromSource(name string) (source, error) {
	module, pkg := "kubernetes", "k8s.io/kubernetes/cmd/"+name
	if name == Etcd {
		module, pkg = "etcd", "go.etcd.io/etcd/server/v3"
	}
	mod, modErr := modules.ReadFile("modules/" + module + ".mod")
	sum, sumErr := modules.ReadFile("modules/" + module + ".sum")
	if err := errors.Join(modErr, sumErr); err != nil {
		return source{}, err
	}
	s := source{
		folder: fmt.Sprintf("%s-%.8x", name, sha256.Sum256(mod)),
		action: "building " + name + " from source, which takes minutes,",
		install: func(ctx context.Context, dir string) error {
			if err := errors.Join(
				os.Mkdir(dir, 0o750),
				os.WriteFile(filepath.Join(dir, "go.mod"), mod, 0o600),
				os.WriteFile(filepath.Join(dir, "go.sum"), sum, 0o600),
			); err != nil {
				return err
			}
			// The same flags as in hack/tools/build.sh, so that both share Go's build cache.
			cmd := exec.CommandContext(ctx, "go", "build", "-gcflags=all=-dwarf=false", "-buildvcs=false", "-trimpath", //nolint:gosec // The name is one of Names.
				"-ldflags", linkerFlags(string(mod)), "-o", filepath.Join("bin", name), pkg)
			cmd.Dir = dir
			cmd.Env = append(os.Environ(), "GOFLAGS=", "GOWORK=off", "GOOS=", "GOARCH=", "CGO_ENABLED=0", "GOGC=400")
			return run(cmd)
		},
	}
	if _, err := exec.LookPath("go"); err != nil {
		s.unavailable = "Go, which could build it, is not on the PATH"
	}
	return s, nil
}

// linkerFlags set the version of Kubernetes, without which its API server refuses to start.
func linkerFlags(goMod string) string {
	flags := []string{"-s", "-w"}
	if v := kubernetesVersion.FindStringSubmatch(goMod); v != nil {
		for _, pkg := range []string{"k8s.io/component-base/version", "k8s.io/client-go/pkg/version"} {
			flags = append(flags, fmt.Sprintf("-X %[1]s.gitVersion=%[2]s -X %[1]s.gitMajor=%[3]s -X %[1]s.gitMinor=%[4]s -X %[1]s.gitTreeState=clean", pkg, v[1], v[2], v[3]))
		}
	}
	return strings.Join(flags, " ")
}

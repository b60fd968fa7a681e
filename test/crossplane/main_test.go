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
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/go-logr/logr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/crossplane"
)

// shared is what all tests share: one core, which packages are installed in and
// uninstalled from in turn.
var shared struct {
	plane   *controlplane.ControlPlane
	core    *crossplane.Crossplane
	kube    client.Client
	gateway *emulator.Server
	root    string
	pages   *pages
	// packages is a folder with the packages that were pushed first.
	packages string
}

func TestMain(m *testing.M) {
	flag.Parse()
	// A test that waits for its turn in a lane counts as running, so the limit must admit all tests.
	if err := flag.Set("test.parallel", "100"); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	os.Exit(run(m))
}

func run(m *testing.M) int {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	ctrl.SetLogger(logr.Discard())

	stop, err := start(ctx)
	defer stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	code := m.Run()
	if left := shared.pages.unplayed(); code == 0 && allRan() && len(left) > 0 {
		fmt.Fprintf(os.Stderr, "FAIL: no test plays the commands of %v\n", left)
		return 1
	}
	return code
}

// allRan tells whether no flag left tests out.
func allRan() bool {
	return !slices.ContainsFunc([]string{"test.run", "test.skip", "test.list"}, func(name string) bool { return flag.Lookup(name).Value.String() != "" })
}

// start what is shared, and return how it is stopped.
func start(ctx context.Context) (stop func(), err error) {
	var stops []func()
	stop = func() {
		for i := len(stops) - 1; i >= 0; i-- {
			stops[i]()
		}
	}
	if shared.root, err = controlplane.FindRoot(); err != nil {
		return stop, err
	}
	dir, err := os.MkdirTemp("", "apiplatform-")
	if err != nil {
		return stop, err
	}
	stops = append(stops, func() { _ = os.RemoveAll(dir) })
	shared.packages = filepath.Join(dir, "packages")
	if shared.pages, err = readPages(ctx, dir); err != nil {
		return stop, err
	}

	crds, err := crossplane.CRDs(ctx)
	if err != nil {
		return stop, err
	}
	if shared.plane, err = controlplane.Start(ctx, controlplane.Options{Dir: filepath.Join(dir, "control-plane"), CRDs: []string{crds}, Log: os.Stderr}); err != nil {
		return stop, err
	}
	stops = append(stops, shared.plane.Stop)
	if shared.core, err = crossplane.Start(ctx, crossplane.Options{
		ControlPlane: shared.plane,
		Dir:          filepath.Join(dir, "crossplane"),
		LogDir:       os.Getenv("LOG_DIR"),
		// Nobody wants to watch half a minute go by.
		ProviderArgs: []string{"--debug", "--poll=1s", "--min-poll=1s"},
		Log:          os.Stderr,
	}); err != nil {
		return stop, err
	}
	stops = append(stops, shared.core.Stop)
	if shared.kube, err = client.New(shared.plane.RESTConfig(), client.Options{Scheme: newScheme()}); err != nil {
		return stop, err
	}
	shared.gateway, err = emulator.Start(ctx, emulator.Options{Generation: emulator.InPlace, Users: []emulator.User{{Name: "admin", Password: "admin", Roles: []emulator.Role{emulator.RoleAdmin}}}})
	return stop, err
}

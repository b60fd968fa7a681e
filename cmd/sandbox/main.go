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

// The sandbox runs a control plane, a gateway and the provider on this machine, for a
// scripted demo or to experiment with.
package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/alecthomas/kong"
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/crossplane-contrib/provider-apiplatform/internal/buildinfo"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/provider"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/binaries"
)

// version is set by the linker.
var version string

// providerSubcommand makes this binary run as the provider, so that it needs no other file.
const providerSubcommand = "provider"

type commands struct {
	Version kong.VersionFlag `help:"Print the version and exit."`

	Demo    demoCommand    `cmd:"" help:"Create, change, revoke and delete a subscription, and check each step on the gateway."`
	Sandbox sandboxCommand `cmd:"" help:"Apply the quickstart and keep running until Ctrl-C, to experiment with kubectl."`
}

type options struct {
	GatewayURL        string `help:"URL of a real gateway's management API, to use instead of the emulator. If the quickstart would clash with its objects, the sandbox starts without it. On exit, the sandbox deletes the objects that it created there, or only its quickstart once it has taken over any object." env:"GATEWAY_URL" placeholder:"URL"`
	GatewayUser       string `help:"User name for the real gateway." env:"GATEWAY_USER" default:"admin"`
	GatewayPassword   string `help:"Password for the real gateway." env:"GATEWAY_PASSWORD" default:"admin"`
	GatewayGeneration string `help:"Gateway to emulate: ${enum}. The value in-place means 2026.10.0, and legacy means 1.2.0. Before 2026.10.0, a new plan or token replaces the subscription." env:"GATEWAY_GENERATION" enum:"2026.10.0,2026.09.24,2.0.0-alpha,in-place,legacy" default:"2026.10.0"`
	Provider          string `help:"Provider binary to run. Default: the provider built into this binary." placeholder:"PATH" type:"path"`
	LogDir            string `help:"Folder for logs. Default: provider-apiplatform/logs in your cache folder." placeholder:"DIR" type:"path"`
}

func (o options) start(ctx context.Context, out io.Writer, so sandbox.Options) (*sandbox.Sandbox, error) {
	so.Provider, so.LogDir, so.Log = o.Provider, o.LogDir, out
	switch o.GatewayGeneration {
	case "legacy":
		so.Version = emulator.Version120
	case "in-place":
		so.Version = emulator.Version2026100
	default:
		so.Version = emulator.Version(o.GatewayGeneration)
	}
	if o.GatewayURL != "" {
		so.Gateway = sandbox.Gateway{URL: o.GatewayURL, Username: o.GatewayUser, Password: o.GatewayPassword}
	}
	if so.Provider == "" {
		self, err := os.Executable()
		if err != nil {
			return nil, errors.Wrap(err, "cannot find this binary; name the provider's with --provider")
		}
		so.Provider, so.ProviderSubcommand = self, providerSubcommand
	}
	return sandbox.Start(ctx, so)
}

type demoCommand struct {
	options `embed:""`

	GatewayEventPoll time.Duration `help:"How often the gateway's router learns of changes, from 100ms to 1m: the emulator's delay, or a real gateway's event_hub.poll_interval." default:"3s"`
}

// Validate applies the bounds of the provider config's eventPollInterval before anything starts.
func (d *demoCommand) Validate() error {
	if d.GatewayEventPoll < 100*time.Millisecond || d.GatewayEventPoll > time.Minute {
		return errors.Errorf("--gateway-event-poll must be between 100ms and 1m, but is %s", d.GatewayEventPoll)
	}
	return nil
}

// Run the demo.
func (d *demoCommand) Run(ctx context.Context, out io.Writer) error {
	started := time.Now()
	// The demo needs no garbage collection, and so runs on envtest's binaries alone.
	box, err := d.start(ctx, out, sandbox.Options{NoControllers: true, RouterPoll: d.GatewayEventPoll})
	if err != nil {
		return err
	}
	defer box.Stop()
	t, err := newScenario(box)
	if err != nil {
		return err
	}
	clash, err := t.clashes(ctx)
	if err != nil {
		return err
	}
	if clash != "" {
		return errors.Errorf("the gateway at %s already has objects with the names or paths that the demo uses; use another gateway, or make sandbox: %s", box.Gateway.URL, clash)
	}
	t.eventPoll = d.GatewayEventPoll
	if box.Emulator != nil {
		t.consumer = &consumer{readToken: t.publishedToken, accepts: t.accepts}
		stop := t.consumer.start(ctx)
		defer stop()
		_, _ = fmt.Fprintf(out, "a consumer calls the API every %s with the token in Secret %s; the router learns of changes every %s\n", callInterval, connectionSecret, t.eventPoll)
	}
	n := &runner{out: out, failed: box.Failed}
	if err := n.run(ctx, t.steps()); err != nil {
		if ctx.Err() == nil {
			path, tail := box.ProviderLog(12)
			_, _ = fmt.Fprintf(out, "\nThe end of the provider's log (%s):\n%s\n", path, tail)
		}
		if cleanup := t.cleanUp(ctx, n); cleanup != nil {
			err = errors.Join(err, cleanup)
		}
		return err
	}
	if t.consumer != nil {
		_, _ = fmt.Fprintf(out, "\nThe consumer, while it was meant to have access: %s.", t.consumer.total)
	}
	memory, err := box.ProviderMemory(ctx)
	if err != nil {
		return err
	}
	_, _ = fmt.Fprintf(out, "\nThe demo passed in %.1f s. The provider uses %d MiB of memory.\n", time.Since(started).Seconds(), memory>>20)
	return nil
}

type sandboxCommand struct {
	options `embed:""`

	Core     bool   `help:"Also start Crossplane, and install the provider, function and configuration as packages. Needs Linux and a clone of the repository: use make sandbox CORE=1."`
	Packages string `help:"Folder with the packages for --core, as written by hack/xpkg.sh build." default:"_output/sandbox/packages" placeholder:"DIR"`
}

// A setup is a scenario that prepares the sandbox for experiments.
type setup interface {
	steps() []step
	instructions(ctx context.Context) string
	clashes(ctx context.Context) (string, error)
	withoutExamples(clash string) setup
	cleanUp(ctx context.Context, n *runner) error
}

// Run the sandbox.
func (s *sandboxCommand) Run(ctx context.Context, out io.Writer) error {
	var o sandbox.Options
	if s.Core {
		o.Packages = s.Packages
	} else if _, err := binaries.FindBuilt(ctx, binaries.ControllerManager); err != nil && ctx.Err() == nil {
		// Its build would take longer than all the rest, and the tutorial does not need it.
		_, _ = fmt.Fprintln(out, "Running without kube-controller-manager, which the tutorial does not need. "+
			"Kubernetes will not remove deleted namespaces, or the Secrets of deleted Subscriptions. To build it, run make tools-integration in a clone.")
		o.NoControllers = true
	}
	box, err := s.start(ctx, out, o)
	if err != nil {
		return err
	}
	defer box.Stop()
	t, steps, err := s.setup(ctx, box)
	if err != nil {
		return err
	}
	n := &runner{out: out, failed: box.Failed}
	if err := n.run(ctx, steps); err != nil {
		return errors.Join(err, t.cleanUp(ctx, n))
	}
	_, _ = fmt.Fprint(out, t.instructions(ctx))
	err = wait.PollUntilContextCancel(ctx, time.Second, false, func(context.Context) (bool, error) { return false, box.Failed() })
	if ctx.Err() == nil {
		return errors.Join(err, t.cleanUp(ctx, n))
	}
	_, _ = fmt.Fprintln(out, "\nStopping the sandbox.")
	return t.cleanUp(ctx, n)
}

// setup returns the sandbox's scenario and the steps to run.
func (s *sandboxCommand) setup(ctx context.Context, box *sandbox.Sandbox) (setup, []step, error) {
	t, steps, err := s.examples(box)
	if err != nil {
		return nil, nil, err
	}
	clash, err := t.clashes(ctx)
	if clash != "" {
		t = t.withoutExamples(clash)
		steps = t.steps()
	}
	return t, steps, err
}

func (s *sandboxCommand) examples(box *sandbox.Sandbox) (setup, []step, error) {
	if s.Core {
		t, err := newSelfService(box)
		if err != nil {
			return nil, nil, err
		}
		return t, t.steps(), nil
	}
	t, err := newScenario(box)
	if err != nil {
		return nil, nil, err
	}
	// Run only the step that applies the quickstart.
	return t, t.steps()[:1], nil
}

func main() {
	if len(os.Args) > 1 && os.Args[1] == providerSubcommand {
		provider.Main(buildinfo.Version(version), os.Args[2:])
		return
	}
	os.Exit(run())
}

// run returns the exit code, after all child processes have stopped.
func run() int {
	ctrl.SetLogger(klog.Background())
	// A second signal exits immediately. On Linux the kernel then kills the child processes.
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	context.AfterFunc(ctx, stop)

	var c commands
	k := kong.Parse(&c,
		kong.Name("sandbox"),
		kong.Description("Runs a Kubernetes API server, an emulated gateway and the provider on this machine, without containers. The first run fetches or builds etcd and Kubernetes, unless KUBEBUILDER_ASSETS names a folder that has them."),
		kong.Vars{"version": buildinfo.Version(version)},
		kong.UsageOnError(),
		kong.BindTo(ctx, (*context.Context)(nil)),
		kong.BindTo(os.Stdout, (*io.Writer)(nil)),
	)
	if err := k.Run(); err != nil {
		if ctx.Err() != nil && errors.Is(err, context.Canceled) {
			_, _ = fmt.Fprintln(os.Stderr, "\nsandbox: interrupted; all processes have stopped")
			return 130
		}
		_, _ = fmt.Fprintf(os.Stderr, "\nsandbox: %v\n", err)
		return 1
	}
	return 0
}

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

// Package provider is the provider's command line. Both cmd/provider and the sandbox run it.
package provider

import (
	"context"
	"fmt"
	"io"
	"io/fs"
	"os"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/alecthomas/kong"
	"github.com/crossplane/crossplane-runtime/v2/apis/changelogs/proto/v1alpha1"
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	_ "golang.org/x/crypto/x509roots/fallback" // The CAs that are trusted where the system has none, as in the package's image.
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
	"github.com/crossplane-contrib/provider-apiplatform/internal/provider/manager"
	manifests "github.com/crossplane-contrib/provider-apiplatform/package"
)

// options are the flags. In bursts of 1,000 creates, a MaxReconcileRate of 20 was slower than
// the default, and 500 was no faster.
type options struct {
	Poll                     time.Duration `help:"How often each gateway is checked for drift. One list request for each kind serves all managed resources of a provider config." default:"30s" env:"POLL"`
	Resync                   time.Duration `help:"How often, roughly, an unchanged managed resource is reconciled. Also the upper limit of the annotation crossplane.io/poll-interval." default:"1h" aliases:"sync" short:"s" env:"RESYNC"`
	MinPoll                  time.Duration `help:"Lower limit of the annotation crossplane.io/poll-interval." default:"10s" env:"MIN_POLL"`
	PollStateMetric          time.Duration `help:"How often Crossplane's metrics count the managed resources that exist, are Ready and are Synced. Default: as --poll." env:"POLL_STATE_METRIC" placeholder:"DURATION"`
	MaxReconcileRate         int           `help:"Limit on background reconciles per second. Edits bypass it. Requests to the API server are limited to five times this rate." default:"100" env:"MAX_RECONCILE_RATE"`
	WatchNamespaces          []string      `help:"Reconcile only the managed resources in these namespaces, separated by commas. Ownership is still checked across all namespaces. Default: all." env:"WATCH_NAMESPACES" placeholder:"NAMESPACE"`
	SecretNamespaces         []string      `help:"Read and write Secrets and ConfigMaps only in these namespaces, separated by commas. Include the namespace of the gateways' credentials. Default: all." env:"SECRET_NAMESPACES" placeholder:"NAMESPACE"`
	ClusterID                string        `help:"Name of this cluster in the owner annotation of APIs on a gateway: letters, digits, dots, hyphens and underscores. Keep it when you move objects to another cluster. Default: the UID of the namespace kube-system or, when Crossplane installed the provider, of the ConfigMap kube-system/extension-apiserver-authentication." env:"CLUSTER_ID" placeholder:"ID"`
	LeaderElection           bool          `help:"Elect a leader, so that only one replica reconciles at a time. Without it, replicas repeat requests, but create no duplicates." short:"l" env:"LEADER_ELECTION"`
	LeaderElectionNamespace  string        `help:"Namespace of the Lease for leader election. Default: the provider's namespace." env:"LEADER_ELECTION_NAMESPACE" placeholder:"NAMESPACE"`
	LeaderElectionID         string        `help:"Name of the Lease for leader election. Separate installations in one namespace need different names. Default: crossplane-leader-election-provider-apiplatform." name:"leader-election-id" env:"LEADER_ELECTION_ID" placeholder:"NAME"`
	LeaseDuration            time.Duration `help:"How long after the leader last renewed the Lease another replica takes over, in whole seconds." name:"leader-election-lease-duration" default:"15s" env:"LEADER_ELECTION_LEASE_DURATION"`
	RenewDeadline            time.Duration `help:"How long the leader works on while it cannot renew the Lease. At least a second less than the Lease's duration." name:"leader-election-renew-deadline" default:"10s" env:"LEADER_ELECTION_RENEW_DEADLINE"`
	MetricsBindAddress       string        `help:"Address that serves /metrics; 0 turns it off." default:":8080" env:"METRICS_BIND_ADDRESS"`
	HealthProbeBindAddress   string        `help:"Address that serves /healthz and /readyz; 0 turns it off." default:":8081" env:"HEALTH_PROBE_BIND_ADDRESS"`
	PprofBindAddress         string        `help:"Address that serves /debug/pprof, without authentication; 0 turns it off." default:"0" env:"PPROF_BIND_ADDRESS"`
	Debug                    bool          `help:"Write debug logs." short:"d" env:"DEBUG"`
	EnableManagementPolicies bool          `help:"Honour spec.managementPolicies. On by default." default:"true" negatable:"" env:"ENABLE_MANAGEMENT_POLICIES"`
	EnableUsages             bool          `help:"Create a ProviderConfigUsage for each managed resource. Usages are for information only; without them, each create and delete costs the API server one write less. On by default." default:"true" negatable:"" env:"ENABLE_USAGES"`
	EnableChangelogs         bool          `help:"Send every change made on a gateway to Crossplane's change log service." env:"ENABLE_CHANGELOGS"`
	ChangelogsSocketPath     string        `help:"Socket of the change log service." default:"/var/run/changelogs/changelogs.sock" env:"CHANGELOGS_SOCKET_PATH"`

	ProviderName string `help:"Name of the Provider object. Crossplane sets it." hidden:"" env:"PROVIDER_NAME"`

	PrintCRDs bool             `help:"Print the provider's CRDs and exit. Install them with: provider --print-crds | kubectl apply --server-side -f -" name:"print-crds"`
	Version   kong.VersionFlag `help:"Print the version and exit."`
}

// clusterID excludes the slash, which separates the parts of the owner annotation.
var clusterID = regexp.MustCompile(`^[A-Za-z0-9._-]{1,253}$`)

// Validate the options.
func (o *options) Validate() error {
	switch {
	case o.Poll < time.Second:
		return errors.New("--poll must be 1s or more")
	case o.MinPoll < time.Second:
		return errors.New("--min-poll must be 1s or more")
	case o.Resync < o.Poll:
		return errors.New("--resync, or --sync, must not be shorter than --poll")
	case o.PollStateMetric < 0:
		return errors.New("--poll-state-metric must not be negative")
	case o.MaxReconcileRate < 1:
		return errors.New("--max-reconcile-rate must be 1 or more")
	case o.RenewDeadline < 2*time.Second:
		return errors.New("--leader-election-renew-deadline must be 2s or more")
	case o.LeaseDuration%time.Second != 0 || o.LeaseDuration > time.Hour:
		return errors.New("--leader-election-lease-duration must be a whole number of seconds, and 1h at most")
	case o.LeaseDuration < o.RenewDeadline+time.Second:
		return errors.Errorf("--leader-election-lease-duration (%s) must be at least 1s longer than --leader-election-renew-deadline (%s)", o.LeaseDuration, o.RenewDeadline)
	case o.ClusterID != "" && !clusterID.MatchString(o.ClusterID):
		return errors.New("--cluster-id must be letters, digits, dots, hyphens and underscores, 253 at most")
	}
	// One mistyped name must not stop the revocations of the other namespaces, so run only logs it.
	if err := o.checkWatched(); err != nil && !slices.ContainsFunc(namespaces(o.WatchNamespaces), isNamespace) {
		return err
	}
	return checkNamespaces("--secret-namespaces", o.SecretNamespaces)
}

func (o *options) checkWatched() error {
	return checkNamespaces("--watch-namespaces", o.WatchNamespaces)
}

func isNamespace(name string) bool { return len(validation.IsDNS1123Label(name)) == 0 }

func checkNamespaces(flag string, given []string) error {
	names := namespaces(given)
	if len(given) > 0 && len(names) == 0 {
		// An unset template value must not give this installation the namespaces of another.
		return errors.Errorf("%s has only separators; name at least one namespace, or leave it unset for all namespaces", flag)
	}
	for _, name := range names {
		if !isNamespace(name) {
			return errors.Errorf("%s has %q, which cannot be the name of a namespace; use lower-case letters, digits and hyphens, with commas between the names", flag, name)
		}
	}
	return nil
}

// namespaces returns the names in a flag, which kong splits only at commas, and does not trim.
func namespaces(given []string) []string { return savedtext.List(strings.Join(given, ",")) }

// Flags describes the provider's flags, for the manual.
func Flags() []*kong.Flag { return kong.Must(&options{}, kong.NoDefaultHelp()).Model.Flags }

// Main runs the provider with the given arguments, and exits the process if that fails.
func Main(version string, args []string) {
	o := &options{}
	k := kong.Must(o,
		kong.Name("provider"),
		kong.Description("A Crossplane provider that manages APIs, plans and subscriptions on WSO2 API Platform gateways. It finds its cluster as kubectl does."),
		kong.Vars{"version": version},
	)
	_, err := k.Parse(args)
	k.FatalIfErrorf(err)
	if o.PrintCRDs {
		k.FatalIfErrorf(printCRDs(os.Stdout))
		return
	}
	ctx := ctrl.SetupSignalHandler()
	err = o.run(ctx, version)
	if ctx.Err() != nil && errors.Is(err, context.Canceled) {
		return // A signal ended the wait for the API server.
	}
	if errors.As(err, &manager.RestartError{}) && ctx.Err() == nil {
		ctrl.Log.Info("Restarting", "cause", err.Error())
		err = restart()
	}
	k.FatalIfErrorf(err)
}

// restart replaces the process with a new provider, which ends all requests at once. An exit would
// look like a crash, and the kubelet would delay each further start by up to five minutes.
func restart() error {
	binary, err := os.Executable()
	if err == nil {
		err = syscall.Exec(binary, os.Args, os.Environ()) //nolint:gosec // This program, as it was started.
	}
	return errors.Wrap(err, "cannot restart")
}

// printCRDs writes one YAML stream: each file begins with a document separator.
func printCRDs(w io.Writer) error {
	return fs.WalkDir(manifests.CRDs, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		crd, err := manifests.CRDs.ReadFile(path)
		if err != nil {
			return err
		}
		_, err = w.Write(crd)
		return err
	})
}

// gcPercent applies unless GOGC is set. Most of the heap is caches that stay, so collecting more
// often than Go's default of 100 saves much memory for little CPU.
const gcPercent = 40

func (o *options) run(ctx context.Context, version string) error {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(gcPercent)
	}
	// Before the logger is set, because GetConfig would log its error with a stack trace.
	cfg, err := ctrl.GetConfig()
	if clientcmd.IsEmptyConfig(err) {
		return errors.New("cannot find a Kubernetes cluster: set KUBECONFIG, or run the provider in a pod")
	}
	if err != nil {
		return errors.Wrap(err, "cannot load the kubeconfig")
	}

	log := newLogger(os.Stderr, o.Debug)
	ctrl.SetLogger(log)
	klog.SetLogger(log)
	log.Info("Starting provider-apiplatform", "version", version)
	if err := o.checkWatched(); err != nil {
		log.Info("Reconciling only the namespaces with valid names", "cause", err.Error())
	}

	changes, closeChanges, err := o.changeLogger(version)
	if err != nil {
		return err
	}
	defer closeChanges()

	mgr, err := manager.New(ctx, cfg, manager.Options{
		Poll:                    o.Poll,
		Resync:                  o.Resync,
		MinPoll:                 o.MinPoll,
		PollStateMetric:         o.PollStateMetric,
		MaxReconcileRate:        o.MaxReconcileRate,
		WatchNamespaces:         namespaces(o.WatchNamespaces),
		SecretNamespaces:        namespaces(o.SecretNamespaces),
		ClusterID:               o.ClusterID,
		Packaged:                o.ProviderName != "",
		LeaderElection:          o.LeaderElection,
		LeaderElectionNamespace: o.LeaderElectionNamespace,
		LeaderElectionID:        o.LeaderElectionID,
		LeaseDuration:           o.LeaseDuration,
		RenewDeadline:           o.RenewDeadline,
		MetricsBindAddress:      o.MetricsBindAddress,
		HealthProbeBindAddress:  o.HealthProbeBindAddress,
		PprofBindAddress:        o.PprofBindAddress,
		ManagementPolicies:      o.EnableManagementPolicies,
		NoUsages:                !o.EnableUsages,
		ChangeLogger:            changes,
		Version:                 version,
		Logger:                  log,
	})
	if err != nil {
		return err
	}
	return mgr.Start(ctx)
}

// changeLogTimeout is how long each write holds its worker while the change log service is down. The runtime's
// default of ten seconds would queue withdrawals behind other writes.
const changeLogTimeout = time.Second

// changeLogger connects to the change log service, if that is asked for.
func (o *options) changeLogger(version string) (managed.ChangeLogger, func(), error) {
	if !o.EnableChangelogs {
		return nil, func() {}, nil
	}
	// The service runs beside the provider, behind a socket of the same pod.
	conn, err := grpc.NewClient("unix://"+o.ChangelogsSocketPath, grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		return nil, nil, errors.Wrap(err, "cannot connect to the change log service")
	}
	closeConn := func() {
		if err := conn.Close(); err != nil {
			fmt.Fprintln(os.Stderr, "cannot close the connection to the change log service:", err)
		}
	}
	return managed.NewGRPCChangeLogger(v1alpha1.NewChangeLogServiceClient(conn),
		managed.WithProviderVersion("provider-apiplatform:"+version), managed.WithSendTimeout(changeLogTimeout)), closeConn, nil
}

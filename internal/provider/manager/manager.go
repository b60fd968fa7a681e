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

// Package manager builds the manager that runs the controllers of all kinds.
package manager

import (
	"cmp"
	"context"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/controller"
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/feature"
	"github.com/crossplane/crossplane-runtime/v2/pkg/gate"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/crossplane/crossplane-runtime/v2/pkg/ratelimiter"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/customresourcesgate"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	ctrlmanager "sigs.k8s.io/controller-runtime/pkg/manager"
	ctrlmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/crossplane-contrib/provider-apiplatform/apis"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/secretaccess"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/providerconfig"
	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewaysecrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/shims"
)

// workers limits the concurrent reconciles of a kind; one provider config gets an eighth of
// them. In bursts of 1,000 creates, fewer were slower, and 384 were no faster but delayed a
// suspension from about 1 s to 11 s.
const workers = 96

// A RestartError says why the provider's process must start again.
type RestartError struct{ error }

// Options of a manager.
type Options struct {
	// Poll is how often each managed resource is compared with the gateway, unless
	// its annotation crossplane.io/poll-interval says otherwise.
	Poll time.Duration

	// Resync is the longest time between two reconciles of a managed resource, whatever that
	// annotation says.
	Resync time.Duration

	// MinPoll is the shortest interval that annotation can ask for.
	MinPoll time.Duration

	// PollStateMetric is how often crossplane-runtime's metrics count the managed resources. Zero means Poll.
	PollStateMetric time.Duration

	// MaxReconcileRate limits the background reconciles per second of all kinds together. The API
	// server's client is limited to five times this rate.
	MaxReconcileRate int

	// WatchNamespaces limits reconciling to these namespaces. Empty means all. Ownership is still
	// checked across all namespaces.
	WatchNamespaces []string

	// SecretNamespaces are the only namespaces whose Secrets and ConfigMaps the provider reads and writes. Empty
	// means all.
	SecretNamespaces []string

	// ClusterID identifies this cluster in owner annotations at a gateway. It defaults to the UID
	// of the namespace kube-system or, if Packaged is true, of the ConfigMap
	// extension-apiserver-authentication in that namespace.
	ClusterID string

	// Packaged is true if Crossplane installed the provider and grants its permissions.
	Packaged bool

	// LeaderElection lets only one replica work at a time. The lease's namespace and name default
	// to the provider's namespace and leaderElectionID.
	LeaderElection          bool
	LeaderElectionNamespace string
	LeaderElectionID        string

	// LeaseDuration is how long after the leader's last renewal another replica takes over, and
	// RenewDeadline how long after it the leader stops. Both have defaults.
	LeaseDuration, RenewDeadline time.Duration

	// MetricsBindAddress and HealthProbeBindAddress are where metrics and probes are
	// served; "0" serves none.
	MetricsBindAddress, HealthProbeBindAddress string

	// PprofBindAddress is where Go's profiles are served; nowhere if empty or "0".
	PprofBindAddress string

	// ManagementPolicies lets spec.managementPolicies take effect.
	ManagementPolicies bool

	// NoUsages turns off the creation of ProviderConfigUsages.
	NoUsages bool

	// ChangeLogger receives every change that the provider makes at a gateway. Optional.
	ChangeLogger managed.ChangeLogger

	// Version of the provider, for the User-Agent of calls to gateways.
	Version string

	// Clock defaults to the system clock.
	Clock clock.PassiveClock

	// Logger of the provider.
	Logger logr.Logger

	// Registerer defaults to the metrics registry that the manager serves.
	Registerer prometheus.Registerer

	// SkipNameValidation lets several managers run in one process, for tests.
	SkipNameValidation bool
}

// New returns a manager that runs the controllers of all kinds. It waits for the API server.
func New(ctx context.Context, cfg *rest.Config, o Options) (ctrl.Manager, error) {
	mgr, err := build(ctx, cfg, o)
	return mgr, restartIfOutage(err)
}

func build(ctx context.Context, cfg *rest.Config, o Options) (ctrl.Manager, error) {
	scheme, err := newScheme()
	if err != nil {
		return nil, err
	}
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	o.LeaderElectionID = cmp.Or(o.LeaderElectionID, leaderElectionID)
	o.LeaseDuration, o.RenewDeadline = cmp.Or(o.LeaseDuration, leaseDuration), cmp.Or(o.RenewDeadline, renewDeadline)
	if o.Registerer == nil {
		o.Registerer = ctrlmetrics.Registry
	}
	cfg = ratelimiter.LimitRESTConfig(cfg, o.MaxReconcileRate)
	cfg.WarningHandlerWithContext = shims.WithoutFinalizerWarning()
	cfg.Wrap(reconnectWatches(o.Logger))

	election, err := newElection(cfg, o)
	if err != nil {
		return nil, err
	}
	if err := awaitAPIServer(ctx, cfg, o); err != nil {
		return nil, err
	}

	secrets, err := newSecretScope(cfg, o)
	if err != nil {
		return nil, err
	}
	writes, absent := &scheduling.Writes{}, &scheduling.InactiveKinds{}
	mgr, err := ctrl.NewManager(cfg, ctrl.Options{
		Scheme:    scheme,
		Logger:    o.Logger,
		NewClient: newScopedClient(secrets, scheduling.NewClient(writes, absent, hasOwnStatus)),
		NewCache:  newScopedCache(secrets),
		Cache: cache.Options{
			DefaultTransform: trimForCache,
			ByObject: map[client.Object]cache.ByObject{
				&apiextensionsv1.CustomResourceDefinition{}: {Transform: customresourcesgate.TransformStripCRDSchema},
				&corev1.Secret{}:    {Transform: versionOnly},
				&corev1.ConfigMap{}: {Transform: versionOnly},
			},
		},
		// Read Secrets and ConfigMaps on demand: they are confidential, or large and rarely
		// needed.
		Client:                              client.Options{Cache: &client.CacheOptions{DisableFor: []client.Object{&corev1.Secret{}, &corev1.ConfigMap{}}}},
		LeaderElection:                      o.LeaderElection,
		LeaderElectionID:                    o.LeaderElectionID,
		LeaderElectionResourceLockInterface: election.lock,
		LeaderElectionReleaseOnCancel:       true,
		LeaseDuration:                       &o.LeaseDuration,
		RenewDeadline:                       &o.RenewDeadline,
		RetryPeriod:                         new(retryPeriod),
		Metrics:                             server.Options{BindAddress: o.MetricsBindAddress},
		HealthProbeBindAddress:              o.HealthProbeBindAddress,
		PprofBindAddress:                    o.PprofBindAddress,
		EventBroadcaster:                    newEventBroadcaster(), //nolint:staticcheck // Deprecated because it outlives the manager, which here ends with the process.
		// Fill the caches of a standby replica before it becomes the leader.
		Controller: config.Controller{SkipNameValidation: &o.SkipNameValidation, EnableWarmup: new(true)},
	})
	if err != nil {
		return nil, errors.Wrap(err, "cannot create the manager")
	}
	//nolint:staticcheck // Leader election takes only the older kind of recorder.
	election.lock.LockConfig.EventRecorder = mgr.GetEventRecorderFor(election.lock.Identity())
	// Readiness does not depend on a gateway, whose outage must not take the provider out of
	// service. It depends on the Lease, so that a rollout does not replace the leader with a Pod that can never lead.
	if err := errors.Join(mgr.AddHealthzCheck("ping", healthz.Ping), mgr.AddReadyzCheck("ping", healthz.Ping), mgr.AddReadyzCheck("lease", election.ready)); err != nil {
		return nil, errors.Wrap(err, "cannot add probes")
	}

	ko, changes, err := kindOptions(ctx, mgr, o, writes, absent, secrets)
	if err != nil {
		return nil, err
	}
	return &orderlyManager{Manager: mgr, startup: ko.Startup, leaseLost: election.lost}, setup(mgr, ko, changes)
}

// trimForCache drops managed fields from every object. It also drops the labels and the resource
// reference of a ProviderConfigUsage, because there is one usage per managed resource. That kind
// cannot have its own cache options, because its CRD may not be installed yet.
//
// crossplane-runtime 2.5 writes cached usages back, and gives them a finalizer. With that upgrade,
// pass NewNopProviderConfigUsageCleaner to the reconcilers.
func trimForCache(o any) (any, error) {
	if u, ok := o.(*v1alpha1.ProviderConfigUsage); ok {
		u.Labels, u.ResourceReference = nil, xpv2.TypedReference{}
	}
	return cache.TransformStripManagedFields()(o)
}

// versionOnly reduces watched metadata to the fields that identify a version. No other field is
// read, and kubectl's last-applied annotation contains all of a Secret's data.
func versionOnly(o any) (any, error) {
	m, ok := o.(*metav1.PartialObjectMetadata)
	if !ok {
		return o, nil
	}
	return &metav1.PartialObjectMetadata{TypeMeta: m.TypeMeta, ObjectMeta: metav1.ObjectMeta{
		Namespace: m.Namespace, Name: m.Name, UID: m.UID, ResourceVersion: m.ResourceVersion,
	}}, nil
}

// An orderlyManager delays its shutdown until no controller is being added, unless it has lost
// its Lease.
type orderlyManager struct {
	ctrl.Manager

	startup   *scheduling.Startup
	leaseLost <-chan error
}

// Start runs the manager until the context is done. If the Lease is lost, Start returns
// a RestartError without waiting for reconciles, and the caller must end the process.
func (m *orderlyManager) Start(ctx context.Context) error {
	running, end := context.WithCancel(context.WithoutCancel(ctx))
	defer end()
	stop := context.AfterFunc(ctx, func() {
		m.startup.End()
		end()
	})
	defer stop()
	ended := make(chan error, 1)
	go func() { ended <- m.Manager.Start(running) }()
	select {
	case err := <-ended:
		return err
	case cause := <-m.leaseLost:
		return RestartError{cause}
	}
}

func newScheme() (*runtime.Scheme, error) {
	s := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{clientgoscheme.AddToScheme, apiextensionsv1.AddToScheme, apis.AddToScheme} {
		if err := add(s); err != nil {
			return nil, errors.Wrap(err, "cannot build the scheme")
		}
	}
	return s, nil
}

// hasOwnStatus reports whether the provider writes an object's status.
func hasOwnStatus(o client.Object) bool {
	switch o.(type) {
	case resource.Managed, *v1alpha1.ProviderConfig, *v1alpha1.ClusterProviderConfig:
		return true
	}
	return false
}

func kindOptions(ctx context.Context, mgr ctrl.Manager, o Options, writes *scheduling.Writes, absent *scheduling.InactiveKinds, secrets *secretaccess.Scope) (scheduling.Options, *providerconfig.Changes, error) {
	log := logging.NewLogrLogger(o.Logger)
	if o.ClusterID == "" {
		id, err := clusterID(ctx, mgr.GetAPIReader(), o.Packaged)
		if err != nil {
			return scheduling.Options{}, nil, err
		}
		o.ClusterID = id
	}
	namespaces, err := mayWatchNamespaces(ctx, mgr.GetClient())
	if err != nil {
		return scheduling.Options{}, nil, err
	}
	if !namespaces {
		o.Logger.Info("No permission to watch namespaces, so a ClusterProviderConfig with spec.allowedNamespaces admits no namespace; to grant it, apply examples/cluster/namespaces.yaml")
		if err := mgr.Add(scheduling.EveryReplica(func(ctx context.Context) error { return awaitNamespaces(ctx, mgr.GetClient(), o.Logger) })); err != nil {
			return scheduling.Options{}, nil, errors.Wrap(err, "cannot wait for permission to watch namespaces")
		}
	}
	metricOptions, err := scheduling.NewMetrics(o.Registerer, cmp.Or(o.PollStateMetric, o.Poll))
	if err != nil {
		return scheduling.Options{}, nil, err
	}
	features := &feature.Flags{}
	if o.ManagementPolicies {
		features.Enable(feature.EnableBetaManagementPolicies)
	}
	var changeLogs *controller.ChangeLogOptions
	if o.ChangeLogger != nil {
		features.Enable(feature.EnableAlphaChangeLogs)
		changeLogs = &controller.ChangeLogOptions{ChangeLogger: o.ChangeLogger}
	}

	// The first failure stops the manager, so later failures can be dropped.
	failures := make(chan error, 1)
	if err := mgr.Add(ctrlmanager.RunnableFunc(func(ctx context.Context) error {
		select {
		case <-ctx.Done():
			return nil
		case err := <-failures:
			return err
		}
	})); err != nil {
		return scheduling.Options{}, nil, errors.Wrap(err, "cannot watch for controller failures")
	}

	counts := metrics.New(o.Version)
	changes, enqueuer := providerconfig.NewChanges(), &scheduling.Enqueuer{Metrics: counts}
	ko := scheduling.Options{
		Options: controller.Options{
			Logger:                  log,
			GlobalRateLimiter:       ratelimiter.NewGlobal(o.MaxReconcileRate),
			PollInterval:            o.Poll,
			MaxConcurrentReconciles: workers,
			Features:                features,
			MetricOptions:           metricOptions,
			ChangeLogOptions:        changeLogs,
		},
		MinPollInterval: o.MinPoll,
		ResyncInterval:  o.Resync,
		Namespaces:      o.WatchNamespaces,
		NoUsages:        o.NoUsages,
		ClusterID:       o.ClusterID,
		NamespaceLabels: namespaces,
		Enqueuer:        enqueuer,
		Users:           &scheduling.Users{},
		Startup:         &scheduling.Startup{},
		Writes:          writes,
		InactiveKinds:   absent,
		Mapper:          mgr.GetRESTMapper(),
		Metrics:         counts,
		Clock:           o.Clock,
		IndexConfigs:    sync.OnceValue(func() error { return scheduling.IndexConfigs(ctx, mgr.GetFieldIndexer()) }),
		Fail: func(err error) {
			select {
			case failures <- err:
			default:
			}
		},
		Gateways: connection.NewPool(connection.Options{
			Live:          secrets.Reader(mgr.GetAPIReader()),
			Cache:         mgr.GetClient(),
			Metadata:      mgr.GetCache(),
			NoNamespaces:  !namespaces,
			Now:           o.Clock.Now,
			Logger:        log,
			UserAgent:     "provider-apiplatform/" + o.Version,
			DriftInterval: o.Poll,
			Called:        counts.Called,
			Enqueue:       gatewaysecrets.Route(enqueuer.Enqueue),
			OnChange:      changes.Enqueue,
		}),
	}
	if err := counts.Register(o.Registerer, ko.Gateways.States); err != nil {
		return scheduling.Options{}, nil, err
	}
	if err := mgr.Add(ctrlmanager.RunnableFunc(ko.Gateways.Observe)); err != nil {
		return scheduling.Options{}, nil, errors.Wrap(err, "cannot observe gateways")
	}

	gated, err := mayWatchCRDs(ctx, mgr.GetClient())
	if err != nil {
		return ko, changes, err
	}
	if ko.SelfService, err = watchSelfService(mgr, ko, gated, o.Logger); err != nil {
		return ko, changes, errors.Wrap(err, "cannot watch APIProducts and APIAccesses")
	}
	if !gated {
		return ko, changes, requireCRDs(mgr.GetRESTMapper(), o.Packaged)
	}
	if err := mgr.Add(scheduling.EveryReplica(func(ctx context.Context) error { return reportMissingCRDs(ctx, mgr.GetCache(), o.Logger, o.Packaged) })); err != nil {
		return ko, changes, errors.Wrap(err, "cannot report missing CRDs")
	}
	ko.Gate = new(gate.Gate[schema.GroupVersionKind])
	return ko, changes, errors.Wrap(shims.OpenGate(mgr, ko.Gate), "cannot wait for CRDs")
}

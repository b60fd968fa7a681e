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

package scheduling

import (
	"context"
	"iter"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/controller"
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"github.com/crossplane/crossplane-runtime/v2/pkg/statemetrics"
	"github.com/prometheus/client_golang/prometheus"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/selfservice"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/shims"
)

const (
	// reconcileTimeout bounds one call of the runtime's reconciler. A gateway's request timeout
	// is at most one minute.
	reconcileTimeout = 3 * time.Minute

	// totalTimeout bounds a whole reconcile. It leaves the runtime time to write status after
	// reconcileTimeout expires.
	totalTimeout = reconcileTimeout + time.Minute
)

// Options are the settings and services that all kinds share.
type Options struct {
	controller.Options

	// MinPollInterval is the shortest interval the annotation
	// crossplane.io/poll-interval can ask for.
	MinPollInterval time.Duration

	// ResyncInterval is the longest time between two reconciles of a managed resource.
	ResyncInterval time.Duration

	// Namespaces limits reconciling to these namespaces. Empty means all.
	Namespaces []string

	// NoUsages turns off the ProviderConfigUsages, which are for information only.
	NoUsages bool

	// ClusterID identifies this cluster in owner annotations at the gateway.
	ClusterID string

	// NamespaceLabels is true if the provider may watch the labels of namespaces.
	NamespaceLabels bool

	// Gateways are the connections to gateways.
	Gateways *connection.Pool

	// SelfService has the products and accesses, which can veto the resources that accesses compose. Optional.
	SelfService *selfservice.Cache

	// Enqueuer enqueues managed resources when their gateway objects change.
	Enqueuer *Enqueuer

	// Users counts the managed resources that refer to a provider config.
	Users *Users

	// Writes has the last writes of the manager's client.
	Writes *Writes

	// Metrics are the provider's Prometheus metrics.
	Metrics *metrics.Metrics

	// Clock is the source of the current time.
	Clock clock.PassiveClock

	// Jitter spreads the requeues. Optional.
	Jitter Jitter

	// OnError gets the external client's error after each reconcile that has one. The runtime only puts that
	// error's text into a condition. Optional.
	OnError func(error)

	// IndexConfigs indexes the provider configs. Only the first call has an effect.
	IndexConfigs func() error

	// Mapper looks up kinds in the API server's discovery.
	Mapper apimeta.RESTMapper

	// InactiveKinds tracks the kinds that are not activated.
	InactiveKinds *InactiveKinds

	// Startup adds controllers unless the manager is stopping.
	Startup *Startup

	// Fail stops the provider, which would look healthy even with a controller missing.
	Fail func(error)
}

// WhenServed calls a function when the CRDs of the given kinds and of the provider configs are served.
// If the provider may not watch CRDs, it calls the function immediately.
func (o Options) WhenServed(call func() error, kinds ...schema.GroupVersionKind) error {
	if o.Gate == nil {
		return call()
	}
	kinds = append(kinds, v1alpha1.ProviderConfigGroupVersionKind, v1alpha1.ClusterProviderConfigGroupVersionKind, v1alpha1.ProviderConfigUsageGroupVersionKind)
	o.Gate.Register(func() {
		o.Startup.awaitDiscovery(o.Mapper, kinds)
		if err := o.Startup.Do(call); err != nil {
			o.Fail(err)
		}
	}, kinds...)
	return nil
}

// An Environment has the dependencies of an external client for one reconcile.
type Environment struct {
	// Gateway the managed resource refers to.
	Gateway *connection.Gateway

	// Kube reads managed resources from the cache, and Secrets from the API server.
	Kube client.Client

	// Cache reads the metadata of Secrets, without asking the API server.
	Cache client.Reader

	// Recorder of events about the managed resource.
	Recorder event.Recorder

	// Read selects a cached or a fresh read of the gateway.
	Read connection.ReadOptions

	// Confirming is true for the Observe that follows a create in the same reconcile. The cache
	// may not yet show the annotations that the reconcile stored.
	Confirming bool

	// Policies are the managed resource's management policies.
	Policies managed.ManagementPoliciesChecker

	// DeletionWaits is true if the resource is the copy of a deleted resource: see terminating.go.
	DeletionWaits bool

	// Preview is true in the plugin's diff, whose gateway client refuses every write.
	Preview bool

	// Veto is the answer of the resource's APIProduct and team, if an APIAccess composed the resource.
	Veto selfservice.Veto

	// NewLeak is true if this reconcile has added to status.leaks.
	NewLeak bool

	// Memory is that of the managed resource.
	Memory *Memory

	// Options of the kind.
	Options Options
}

// A Kind describes a kind of managed resource.
type Kind[T resource.ModernManaged] struct {
	// GroupVersionKind of the managed resource.
	GroupVersionKind schema.GroupVersionKind

	// New returns an empty managed resource.
	New func() T

	// NewList returns an empty list of managed resources.
	NewList func() resource.ManagedList

	// Client returns the external client for one reconcile.
	Client func(ctx context.Context, mg T, env Environment) (managed.TypedExternalClient[T], error)

	// MayOwn reports whether a managed resource may own a gateway object. If not, the resource is
	// deleted without a request to any gateway.
	MayOwn func(mg T) bool

	// Secrets are the names of the Secrets in its own namespace that a managed
	// resource uses. Optional.
	Secrets func(mg T) []string

	// Due returns the times at which a managed resource has work that only the clock triggers, and
	// that is not done yet. The resource is reconciled then, whatever its back-off. Optional.
	Due func(mg T) []time.Time

	// Occupies returns the unique values that a managed resource has at its gateway. Optional.
	Occupies func(mg T) UniqueValues

	// Leaks returns a managed resource's status.leaks. Connect adds the leaks that the annotation reports, and
	// the external client ends them. Optional.
	Leaks func(mg T) *[]gatewayv1alpha1.Leak

	// Composable is set if APIAccesses compose this kind. Its external client has to obey Environment.Veto.
	Composable *Composable[T]

	// Close has the gateway refuse the tokens or keys of a resource whose provider config excludes its namespace,
	// and returns nil once it does. It must read and write only what status names, and only at the gateway in
	// status: a tenant can write the spec and the annotations, and could reach other namespaces' objects through
	// them. Optional.
	Close func(ctx context.Context, mg T, env Environment) error

	// Withdrawal describes a pending withdrawal that the resource's own fields cannot show, or returns "".
	// It is called only for a resource that is not Synced, or has drifted. Optional.
	Withdrawal func(ctx context.Context, mg T, now time.Time) string

	// Shown returns values from status by their names. The event of an update then names those that the
	// update has changed, in place of the fields that Observe has planned to change. Optional.
	Shown func(mg T) map[string]string

	// Handover returns what a deleted managed resource would pass to its successor, or nil. It reads only the
	// cluster. Optional.
	Handover func(ctx context.Context, kube client.Reader, mg T) (*writeplan.Handover, error)

	// BeforeRemoval is called before a deleted managed resource loses its finalizer, also if its
	// management policies keep the gateway's object, but not after HandedOver. An error postpones the removal. Optional.
	BeforeRemoval func(ctx context.Context, kube client.Client, mg T) error

	// Export is called once, on the leader, for metrics that are computed at scrape time. The
	// sequence yields the cache's current resources, which must not be modified. Optional.
	Export func(resources iter.Seq[T], now func() time.Time)
	// Survey is like Export, and also yields the resources in namespaces of other providers. Optional.
	Survey func(resources iter.Seq[T])

	// Needs lists the other kinds that this kind refers to or watches. A kind that is not
	// activated has no objects, and is watched once it is activated.
	Needs []schema.GroupVersionKind

	// Index adds field indexes. Optional.
	Index func(ctx context.Context, indexer client.FieldIndexer) error

	// Watches are the kind's inputs besides its Secrets and its provider config. Optional.
	Watches []Watch

	// statusKeys are those given to AddWatchByStatus.
	statusKeys []func(mg T) []string

	memories memories
}

// Setup watches the kind once its CRD is served, and adds its controller once the kind has a resource.
func (k *Kind[T]) Setup(mgr ctrl.Manager, o Options) error {
	o.Users.set(k.GroupVersionKind.GroupKind(), k.usersLive(mgr.GetAPIReader()))
	return o.WhenServed(func() error {
		// Ask discovery, so that a kind that is installed at startup does not count as absent
		// until its CRD's watch event arrives.
		served, err := o.InactiveKinds.await(o, k.Needs...)
		if err != nil {
			return errors.Wrapf(err, "cannot discover the kinds that %s refers to", k.GroupVersionKind.Kind)
		}
		return o.WhenServed(func() error {
			return errors.Wrapf(k.setup(mgr, o), "cannot set up the controller of %s", k.GroupVersionKind.Kind)
		}, served...)
	}, k.GroupVersionKind)
}

func (k *Kind[T]) setup(mgr ctrl.Manager, o Options) error {
	name := managed.ControllerName(k.GroupVersionKind.GroupKind().String())
	ctx := context.Background()

	if err := o.IndexConfigs(); err != nil {
		return err
	}
	if err := k.AddIndexes(ctx, absentIndexer{FieldIndexer: mgr.GetFieldIndexer(), absent: o.InactiveKinds, scheme: mgr.GetScheme()}); err != nil {
		return err
	}
	all, err := k.store(ctx, mgr.GetCache())
	if err != nil {
		return err
	}

	recorder := event.NewAPIRecorder(mgr.GetEventRecorderFor(name), o.EventFilterFunctions...) //nolint:staticcheck // The runtime takes this kind of recorder only.
	log := o.Logger.WithValues("controller", name)
	if o.MetricOptions != nil && o.MetricOptions.MRStateMetrics != nil {
		states := &shims.StateRecorder{
			Store:    all,
			Kind:     k.GroupVersionKind,
			Metrics:  o.MetricOptions.MRStateMetrics,
			Interval: o.MetricOptions.PollStateMetricInterval,
			Log:      log,
		}
		if err := mgr.Add(states); err != nil {
			return errors.Wrap(err, "cannot record state metrics")
		}
	}
	if err := mgr.Add(k.exporter(all, o)); err != nil {
		return errors.Wrap(err, "cannot export metrics")
	}

	c := k.NewController(mgr, mgr.GetCache(), recorder, log, o)

	o.Users.set(k.GroupVersionKind.GroupKind(), all.users)
	return k.whenUsed(ctx, mgr, o.Startup, func(mgr ctrl.Manager) error { return c.addTo(mgr, o, name) })
}

// NewMetrics returns the runtime's metrics of managed resources, registered with a
// registry.
func NewMetrics(r prometheus.Registerer, poll time.Duration) (*controller.MetricOptions, error) {
	recorder, states := managed.NewMRMetricRecorder(), statemetrics.NewMRStateMetrics()
	for _, c := range []prometheus.Collector{recorder, states} {
		if err := r.Register(c); err != nil {
			return nil, errors.Wrap(err, "cannot register metrics")
		}
	}
	return &controller.MetricOptions{PollStateMetricInterval: poll, MRMetrics: recorder, MRStateMetrics: states}, nil
}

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

package shims

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/controller"
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/customresourcesgate"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"github.com/crossplane/crossplane-runtime/v2/pkg/statemetrics"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/go-logr/logr"
	"github.com/go-logr/logr/funcr"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/fakeapi"
)

// The tests in this file run crossplane-runtime without the shims, and most also with them.

type subscription = *gatewayv1alpha1.Subscription

func testHooks() Hooks[subscription] {
	return Hooks[subscription]{
		Confirm:  func(_ context.Context, mg subscription) { mg.SetConditions(xpv2.Available()) },
		Conclude: func(_ context.Context, mg subscription) { mg.Status.ObservedGeneration = mg.Generation },
	}
}

func runtimeClient(c client.Client) client.Client {
	return RuntimeClient[subscription]{Client: c, Hooks: testHooks()}
}

// A testManager has what the runtime asks of a manager, and keeps the controller that is added.
type testManager struct {
	manager.Manager

	kube  client.Client
	added manager.Runnable
}

func (m *testManager) GetClient() client.Client   { return m.kube }
func (m *testManager) GetScheme() *runtime.Scheme { return m.kube.Scheme() }
func (*testManager) GetCache() cache.Cache        { return nil }
func (*testManager) GetLogger() logr.Logger       { return logr.Discard() }

func (*testManager) GetControllerOptions() config.Controller {
	return config.Controller{SkipNameValidation: new(true)}
}

func (m *testManager) Add(r manager.Runnable) error {
	m.added = r
	return nil
}

// An outcome is what one reconcile left behind.
type outcome struct {
	api *fakeapi.Server
	// stored is nil if the resource is gone.
	stored           subscription
	creates, deletes int
	// finalizedCreate is true if the finalizer was stored before the create.
	finalizedCreate bool
}

// reconcileOnce reconciles a Subscription whose external object exists or not. If labeled is true, another
// client sets a label during Observe.
func reconcileOnce(t *testing.T, shimmed, exists, labeled bool, mg subscription) outcome {
	t.Helper()
	out, state := outcome{api: fakeapi.New(t, mg)}, &State{}
	external := managed.TypedExternalClientFns[subscription]{
		ObserveFn: func(context.Context, subscription) (managed.ExternalObservation, error) {
			if labeled {
				framework.Must(t, persist.PatchMetadata(t.Context(), out.api, fakeapi.Stored(t, out.api), map[string]any{"labels": map[string]string{"edited": "meanwhile"}}))
			}
			state.Creating = !exists && !state.Deleted
			return managed.ExternalObservation{ResourceExists: exists, ResourceUpToDate: true}, nil
		},
		CreateFn: func(context.Context, subscription) (managed.ExternalCreation, error) {
			out.creates++
			out.finalizedCreate = meta.FinalizerExists(fakeapi.Stored(t, out.api), managed.FinalizerName)
			exists, state.Created = true, true
			return managed.ExternalCreation{}, nil
		},
		DeleteFn: func(context.Context, subscription) (managed.ExternalDelete, error) {
			out.deletes++
			exists, state.Deleted = false, true
			return managed.ExternalDelete{}, nil
		},
		DisconnectFn: func(context.Context) error { return nil },
	}
	options := []managed.ReconcilerOption{
		managed.WithManagementPolicies(),
		managed.WithTypedExternalConnector(managed.TypedExternalConnectorFn[subscription](func(context.Context, subscription) (managed.TypedExternalClient[subscription], error) {
			return external, nil
		})),
	}
	kind := gatewayv1alpha1.SubscriptionGroupVersionKind
	var r reconcile.Reconciler = managed.NewReconciler(&testManager{kube: out.api}, resource.ManagedKind(kind), options...)
	if shimmed {
		r = NewReconciler(&testManager{kube: OutlastEdits(SkipUnchangedStatus(out.api, always))}, kind, testHooks(), options...)
	}
	key := client.ObjectKeyFromObject(mg)
	if _, err := r.Reconcile(WithState(t.Context(), state), reconcile.Request{NamespacedName: key}); err != nil && !(labeled && kerrors.IsConflict(err)) {
		t.Fatal(err)
	}
	if stored := (&gatewayv1alpha1.Subscription{}); out.api.Get(t.Context(), key, stored) == nil {
		out.stored = stored
	}
	return out
}

func TestRuntimeReconciler(t *testing.T) {
	known := func(mg subscription) {
		meta.SetExternalName(mg, "id")
		meta.AddFinalizer(mg, managed.FinalizerName)
	}
	cases := map[string]struct {
		// behaviour is what the runtime does and the shim prevents, and shows detects it.
		behaviour string
		exists    bool
		labeled   bool
		change    func(mg subscription)
		shows     func(o outcome) bool
	}{
		"RuntimeClient.Update": {
			behaviour: "updates the whole object before a create",
			change:    known,
			// The other update is that of the critical annotations.
			shows: func(o outcome) bool { return o.api.Calls["update"] > 1 },
		},
		"Hooks.Confirm": {
			behaviour: "writes the status Creating after a create",
			change:    known,
			shows:     func(o outcome) bool { return o.stored.GetCondition(xpv2.TypeReady).Reason == xpv2.ReasonCreating },
		},
		"Hooks.Conclude": {
			behaviour: "leaves status.observedGeneration unset",
			exists:    true,
			change:    known,
			shows:     func(o outcome) bool { return o.stored.Status.ObservedGeneration == 0 },
		},
		"OutlastEdits": {
			behaviour: "drops its status after another client has set a label",
			exists:    true,
			labeled:   true,
			change:    known,
			shows:     func(o outcome) bool { return o.stored.GetCondition(xpv2.TypeSynced).Status != corev1.ConditionTrue },
		},
		"deleteInBackground": {
			behaviour: "leaves the finalizer of a foreground deletion",
			exists:    true,
			change: func(mg subscription) {
				known(mg)
				meta.AddFinalizer(mg, metav1.FinalizerDeleteDependents)
				mg.DeletionTimestamp = new(metav1.Now())
				mg.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: "token"}
			},
			shows: func(o outcome) bool {
				return o.stored != nil && meta.FinalizerExists(o.stored, metav1.FinalizerDeleteDependents)
			},
		},
		"finishDeletions": {
			behaviour: "keeps the finalizer after Delete",
			exists:    true,
			change: func(mg subscription) {
				known(mg)
				mg.DeletionTimestamp = new(metav1.Now())
			},
			shows: func(o outcome) bool { return o.stored != nil },
		},
		"RuntimeClient.Get": {
			behaviour: "creates an empty connection Secret",
			exists:    true,
			change: func(mg subscription) {
				mg.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: "token"}
			},
			shows: func(o outcome) bool { return o.api.Calls["create"] > 0 },
		},
		"SkipUnchangedStatus": {
			behaviour: "writes a status that has not changed",
			exists:    true,
			change: func(mg subscription) {
				known(mg)
				mg.Status.ObservedGeneration = mg.Generation
				mg.SetConditions(xpv2.ReconcileSuccess().WithObservedGeneration(mg.Generation))
			},
			shows: func(o outcome) bool { return o.api.Calls["status"] > 0 },
		},
		"supportedPolicies": {
			behaviour: "refuses the management policies Observe, Update and Delete",
			exists:    true,
			change: func(mg subscription) {
				mg.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve, xpv2.ManagementActionUpdate, xpv2.ManagementActionDelete}
			},
			shows: func(o outcome) bool { return o.stored.GetCondition(xpv2.TypeSynced).Status == corev1.ConditionFalse },
		},
		"WithDeterministicExternalName": {
			behaviour: "stops after a create whose result was not stored",
			change:    func(mg subscription) { meta.SetExternalCreatePending(mg, time.Now()) },
			shows:     func(o outcome) bool { return o.creates == 0 },
		},
		"WithCreationGracePeriod": {
			behaviour: "does not repair a deletion right after a create",
			change:    func(mg subscription) { meta.SetExternalCreateSucceeded(mg, time.Now()) },
			shows:     func(o outcome) bool { return o.creates == 0 },
		},
		"WithInitializers": {
			behaviour: "copies metadata.name into the external name",
			exists:    true,
			change:    func(subscription) {},
			shows:     func(o outcome) bool { return meta.GetExternalName(o.stored) == o.stored.Name },
		},
	}
	for shim, tc := range cases {
		t.Run(shim, func(t *testing.T) {
			mg := fakeapi.Subscription(func(mg subscription) {
				mg.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionAll}
			}, tc.change)
			if !tc.shows(reconcileOnce(t, false, tc.exists, tc.labeled, mg.DeepCopy())) {
				t.Errorf("the runtime no longer %s; review %s", tc.behaviour, shim)
			}
			if tc.shows(reconcileOnce(t, true, tc.exists, tc.labeled, mg.DeepCopy())) {
				t.Errorf("the runtime %s in spite of %s", tc.behaviour, shim)
			}
		})
	}
}

func TestRuntimeFinalizer(t *testing.T) {
	s := fakeapi.New(t, fakeapi.Subscription())
	o := fakeapi.Stored(t, s)
	o.Status.AtProvider.ID = "observed"
	if err := resource.NewAPIFinalizer(s, managed.FinalizerName).AddFinalizer(t.Context(), o); err != nil {
		t.Fatal(err)
	}
	if o.Status.AtProvider.ID != "" {
		t.Error("the runtime no longer discards the status in memory; review finalizer")
	}

	mg := fakeapi.Subscription(func(mg subscription) { mg.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionAll} })
	if !reconcileOnce(t, true, false, false, mg).finalizedCreate {
		t.Error("the runtime no longer stores the object between AddFinalizer and Create; finalizer.AddFinalizer relies on that")
	}
}

func TestRuntimeCriticalAnnotations(t *testing.T) {
	s := fakeapi.New(t, fakeapi.Subscription())
	lagging := stale{s, fakeapi.Stored(t, s)}
	if err := persist.PatchMetadata(t.Context(), s, fakeapi.Stored(t, s), map[string]any{"labels": map[string]string{"edited": "meanwhile"}}); err != nil {
		t.Fatal(err)
	}
	o := lagging.was.DeepCopy()
	meta.SetExternalCreateSucceeded(o, time.Now())
	if err := managed.NewRetryingCriticalAnnotationUpdater(lagging).UpdateCriticalAnnotations(t.Context(), o.DeepCopy()); !kerrors.IsConflict(err) {
		t.Errorf("the runtime no longer gives up behind a lagging cache (%v); review annotationUpdater", err)
	}
	if err := (&annotationUpdater{client: lagging}).UpdateCriticalAnnotations(t.Context(), o); err != nil {
		t.Errorf("annotationUpdater gives up too: %v", err)
	}
}

func TestRuntimeUsageLabels(t *testing.T) {
	invalid := func(tracker func(client.Client) resource.ModernTracker) bool {
		s := fakeapi.New(t)
		mg := fakeapi.Subscription(func(mg subscription) {
			mg.Spec.ProviderConfigReference = &xpv2.ProviderConfigReference{Kind: v1alpha1.ProviderConfigKind, Name: strings.Repeat("n", 64)}
		})
		usage := &v1alpha1.ProviderConfigUsage{}
		if err := errors.Join(tracker(s).Track(t.Context(), mg), s.Get(t.Context(), types.NamespacedName{Namespace: mg.Namespace, Name: string(mg.UID)}, usage)); err != nil {
			t.Fatal(err)
		}
		return len(validation.IsValidLabelValue(usage.Labels[xpv2.LabelKeyProviderName])) > 0
	}
	if !invalid(func(c client.Client) resource.ModernTracker {
		return resource.NewProviderConfigUsageTracker(c, &v1alpha1.ProviderConfigUsage{})
	}) {
		t.Error("the runtime no longer copies a long name into a label; review NewUsageTracker")
	}
	if invalid(NewUsageTracker) {
		t.Error("NewUsageTracker writes an invalid label too")
	}
}

// failingOnce fails its first list, and ends the test's context at the second.
type failingOnce struct {
	client.Client

	failed bool
	end    context.CancelFunc
}

func (c *failingOnce) List(context.Context, client.ObjectList, ...client.ListOption) error {
	if c.failed {
		c.end()
		return nil
	}
	c.failed = true
	return errors.New("unavailable")
}

func TestRuntimeStateRecorder(t *testing.T) {
	ctx, end := context.WithCancel(t.Context())
	defer end()
	r := statemetrics.NewMRStateRecorder(&failingOnce{Client: fakeapi.New(t), end: end}, logging.NewNopLogger(), statemetrics.NewMRStateMetrics(), &gatewayv1alpha1.SubscriptionList{}, time.Millisecond)
	if r.Start(ctx) == nil {
		t.Error("the runtime no longer stops the manager after one failed list; review StateRecorder")
	}
}

// A testGate remembers which kinds are served.
type testGate map[schema.GroupVersionKind]bool

func (testGate) Register(func(), ...schema.GroupVersionKind) {}

func (g testGate) Set(gvk schema.GroupVersionKind, served bool) bool {
	g[gvk] = served
	return true
}

func TestRuntimeGate(t *testing.T) {
	kind := gatewayv1alpha1.SubscriptionGroupVersionKind
	deleting := &apiextensionsv1.CustomResourceDefinition{
		ObjectMeta: metav1.ObjectMeta{Name: "crd", DeletionTimestamp: new(metav1.Now()), Finalizers: []string{apiextensionsv1.CustomResourceCleanupFinalizer}},
		Spec: apiextensionsv1.CustomResourceDefinitionSpec{
			Group: kind.Group, Names: apiextensionsv1.CustomResourceDefinitionNames{Kind: kind.Kind},
			Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{Name: kind.Version, Served: true}},
		},
		Status: apiextensionsv1.CustomResourceDefinitionStatus{
			Conditions: []apiextensionsv1.CustomResourceDefinitionCondition{{Type: apiextensionsv1.Established, Status: apiextensionsv1.ConditionTrue}},
		},
	}
	opens := func(setup func(manager.Manager, controller.Gate) error) bool {
		mgr, gate := &testManager{kube: fakeapi.New(t, deleting.DeepCopy())}, testGate{}
		if err := setup(mgr, gate); err != nil {
			t.Fatal(err)
		}
		r, ok := mgr.added.(reconcile.Reconciler)
		if !ok {
			t.Fatalf("the setup added a %T", mgr.added)
		}
		if _, err := r.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(deleting)}); err != nil {
			t.Fatal(err)
		}
		return gate[kind]
	}
	if opens(func(mgr manager.Manager, gate controller.Gate) error {
		return customresourcesgate.Setup(mgr, controller.Options{Logger: logging.NewNopLogger(), Gate: gate})
	}) {
		t.Error("the runtime no longer takes a CRD that is being deleted for missing; review OpenGate")
	}
	if !opens(OpenGate) {
		t.Error("OpenGate takes a CRD that is being deleted for missing too")
	}
}

func TestRuntimeFinalizerName(t *testing.T) {
	if strings.Contains(managed.FinalizerName, "/") {
		t.Error("the runtime's finalizer has a path now; review WithoutFinalizerWarning, and the finalizers of stored objects")
	}
	var logged []string
	ctx := log.IntoContext(t.Context(), funcr.New(func(_, line string) { logged = append(logged, line) }, funcr.Options{}))
	for _, warning := range []string{
		`metadata.finalizers: "` + managed.FinalizerName + `": prefer a domain-qualified finalizer name including a path (/) to avoid accidental conflicts with other finalizer writers`,
		`unknown field "spec.new"`,
	} {
		WithoutFinalizerWarning().HandleWarningHeaderWithContext(ctx, 299, "-", warning)
	}
	if len(logged) != 1 || !strings.Contains(logged[0], "unknown field") {
		t.Errorf("want only the warning about the field, got %q", logged)
	}
}

// A countingRecorder counts the runtime's events.
type countingRecorder struct{ events int }

func (r *countingRecorder) Event(runtime.Object, event.Event)        { r.events++ }
func (r *countingRecorder) WithAnnotations(...string) event.Recorder { return r }

// The runtime reports every error of Connect and Observe, except that of EndQuietly.
func TestRuntimeEndsQuietly(t *testing.T) {
	for name, tc := range map[string]struct {
		connect, observe error
		reports          int
	}{
		"Connect":      {connect: EndQuietly()},
		"Observe":      {observe: EndQuietly()},
		"AnotherError": {observe: context.DeadlineExceeded, reports: 1},
	} {
		t.Run(name, func(t *testing.T) {
			mg := fakeapi.Subscription()
			api, recorder, connected := fakeapi.New(t, mg), &countingRecorder{}, false
			connect := managed.TypedExternalConnectorFn[subscription](func(context.Context, subscription) (managed.TypedExternalClient[subscription], error) {
				connected = true
				return managed.TypedExternalClientFns[subscription]{
					ObserveFn: func(context.Context, subscription) (managed.ExternalObservation, error) {
						return managed.ExternalObservation{}, tc.observe
					},
					DisconnectFn: func(context.Context) error { return nil },
				}, tc.connect
			})
			r := managed.NewReconciler(&testManager{kube: api}, resource.ManagedKind(gatewayv1alpha1.SubscriptionGroupVersionKind),
				managed.WithTypedExternalConnector(connect), managed.WithRecorder(recorder), managed.WithInitializers())
			if _, err := r.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(mg)}); err != nil || !connected {
				t.Fatalf("connected: %t, error: %v", connected, err)
			}
			if writes := api.Calls["status"] + api.Calls["update"] + api.Calls["patch"]; writes != tc.reports || recorder.events != tc.reports {
				t.Errorf("%d writes and %d events, want %d of each", writes, recorder.events, tc.reports)
			}
		})
	}
}

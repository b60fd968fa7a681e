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

package scenario

import (
	"hash/crc32"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource/fake"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/shims"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/metricstest"
)

// A Harness runs the provider for one kind. Methods that take a managed resource use only its
// namespace and name, and read the rest from the API server.
type Harness[T resource.ModernManaged] struct {
	*Env

	// Kind has the provider's memory. A restart replaces it.
	Kind *scheduling.Kind[T]

	// Metrics survive a restart.
	Metrics *metrics.Metrics

	// Log gets the provider's log lines. It drops them at first.
	Log logging.Logger
	// PollInterval is the provider's flag; a minute at first.
	PollInterval time.Duration

	// Errors are all errors of all reconciles.
	Errors []error

	newKind func(client.Client) *scheduling.Kind[T]
}

// New returns a harness that lasts as long as the test. It calls newKind again at each restart.
func New[T resource.ModernManaged](t TB, newKind func(client.Client) *scheduling.Kind[T], o Options, objects ...client.Object) *Harness[T] {
	t.Helper()
	sampleIfShort(t)
	h := &Harness[T]{Env: newEnv(t, o), Metrics: metrics.New("test"), Log: logging.NewNopLogger(), PollInterval: time.Minute, newKind: newKind}
	h.Kind = newKind(h.provider)
	h.start(o, func(i client.FieldIndexer) error { return h.Kind.AddIndexes(t.Context(), i) })
	if !o.Unrecorded {
		h.recording.checkAtCleanup(t, o.Shared)
	}
	h.Add(objects...)
	return h
}

// sampleIfShort skips, with -short, two in three cases of a table within a table. The name of a case
// decides. A case that -run names is never skipped.
func sampleIfShort(tb TB) {
	t, ok := tb.(*testing.T)
	if !ok || !testing.Short() || strings.Count(t.Name(), "/") < 2 || namesSubtests() {
		return
	}
	if crc32.ChecksumIEEE([]byte(t.Name()))%3 != 0 {
		t.Skip("-short runs a sample of the cases")
	}
}

// Restart the provider, which loses its memory and its connections. No time passes.
func (h *Harness[T]) Restart() {
	h.Kind = h.newKind(h.provider)
	h.newPool()
}

// force runs the provider's controller once, as if an input of the resource had changed.
func (h *Harness[T]) force(req reconcile.Request) (r Result[T]) {
	h.t.Helper()
	o := h.options()
	o.Logger, o.PollInterval, o.Metrics = h.Log, h.PollInterval, h.Metrics
	o.OnError = func(err error) { r.ExternalErr = err }
	c := h.Kind.NewController(&fake.Manager{Client: shims.OutlastEdits(h.provider), Scheme: h.Kube.Scheme()}, h.provider, h.Events, h.Log, o)

	h.Kind.NoteChange(req)
	failedBefore := h.FailedWrites()
	res, err := c.Reconcile(h.t.Context(), req)
	if h.FailedWrites() > failedBefore && res.RequeueAfter > 0 && res.RequeueAfter < shortestPause {
		h.t.Fatalf("the gateway refused a write of %s, which is requeued after only %s", req, res.RequeueAfter)
	}
	r.RuntimeErr = err
	return r
}

// A Result of one reconcile.
type Result[T resource.ModernManaged] struct {
	// Stored is the managed resource afterwards; nil if it is gone.
	Stored T
	Gone   bool

	// ExternalErr is the error of Connect, Observe, Create, Update or Delete.
	ExternalErr error

	// RuntimeErr is the error that the runtime returns, usually of a write to the API server.
	RuntimeErr error
}

// Run one reconcile, whatever the back-off, and leave it to the caller to judge its errors. The test fails if a
// refused write is requeued without a pause.
func (h *Harness[T]) Run(key client.ObjectKey) Result[T] {
	h.t.Helper()
	before, existed := h.Find(key)
	events := h.Events.len()

	h.provider.statusConflicted.Store(false)
	r := h.force(reconcile.Request{NamespacedName: key})
	for _, err := range []error{r.ExternalErr, r.RuntimeErr} {
		if err != nil {
			h.Errors = append(h.Errors, err)
		}
	}
	after, exists := h.Find(key)
	r.Stored, r.Gone = after, !exists

	var changes []string
	switch {
	case existed && exists:
		changes = changesBetween(before, after)
		// After a conflict, the runtime requeues without an error, and without having written status.
		conflicted := kerrors.IsConflict(r.ExternalErr) || h.provider.statusConflicted.Load()
		statusWritten := r.RuntimeErr == nil && !conflicted && after.GetCondition(xpv2.TypeSynced).Reason != ""
		if statusWritten {
			h.checkKStatus(after, r.ExternalErr)
			h.checkRemedies(after)
		}
	case existed:
		changes = []string{"gone"}
		h.forget(before)
	}
	h.recording.step(key.String(), changes, h.Events.All()[events:])
	return r
}

// Reconcile once. It returns the stored resource, nil if that is gone, and the error of a refused
// write or else of the external client. Any other error of the runtime fails the test.
func (h *Harness[T]) Reconcile(mg T) (T, error) {
	h.t.Helper()
	r := h.Run(client.ObjectKeyFromObject(mg))
	// A user's deletion removes a resource without a finalizer at once, also during a reconcile.
	if kerrors.IsServiceUnavailable(r.RuntimeErr) || r.Gone && kerrors.IsNotFound(r.RuntimeErr) {
		return r.Stored, r.RuntimeErr
	}
	if r.RuntimeErr != nil {
		h.t.Fatalf("the runtime failed: %v", r.RuntimeErr)
	}
	return r.Stored, r.ExternalErr
}

// ReconcileTimes reconciles n times, whatever the errors.
func (h *Harness[T]) ReconcileTimes(n int, mg T) {
	h.t.Helper()
	for range n {
		_, _ = h.Reconcile(mg)
	}
}

// Settle reconciles until two reconciles in a row succeed without a write to the gateway.
func (h *Harness[T]) Settle(mg T) T {
	h.t.Helper()
	var got T
	var err error
	quiet := 0
	for range 8 {
		before := h.GatewayWrites()
		got, err = h.Reconcile(mg)
		if quiet++; err != nil || h.GatewayWrites() != before {
			quiet = 0
		}
		if quiet == 2 {
			return got
		}
	}
	h.t.Fatalf("%s does not settle: %v", mg.GetName(), err)
	return got
}

// ReconcileUntilGone reconciles a deleted resource, once a minute, until its finalizer is removed.
func (h *Harness[T]) ReconcileUntilGone(mg T) {
	h.t.Helper()
	var err error
	for range 4 {
		_, err = h.Reconcile(mg)
		if !h.Exists(mg) {
			return
		}
		h.Advance(time.Minute)
	}
	h.t.Fatalf("%s is not deleted: %v", mg.GetName(), err)
}

// FailCreate reconciles once, with a fault in the next POST to the first gateway.
func (h *Harness[T]) FailCreate(mg T, f emulator.Fault) {
	h.t.Helper()
	h.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: http.MethodPost}, f))
	if _, err := h.Reconcile(mg); err == nil {
		h.t.Fatal("no error although the create failed")
	}
}

// Find returns a stored resource, or nil and false.
func (h *Harness[T]) Find(key client.ObjectKey) (T, bool) {
	h.t.Helper()
	mg := h.Kind.New()
	err := h.Kube.Get(h.t.Context(), key, mg)
	if kerrors.IsNotFound(err) {
		var none T
		return none, false
	}
	framework.Must(h.t, err)
	return mg, true
}

// Exists reports whether the API server has the resource.
func (h *Harness[T]) Exists(mg T) bool {
	h.t.Helper()
	_, ok := h.Find(client.ObjectKeyFromObject(mg))
	return ok
}

// Get returns the stored resource, which must exist.
func (h *Harness[T]) Get(mg T) T {
	h.t.Helper()
	stored, ok := h.Find(client.ObjectKeyFromObject(mg))
	if !ok {
		h.t.Fatalf("%s does not exist", mg.GetName())
	}
	return stored
}

// Edit the spec or metadata, as a user does.
func (h *Harness[T]) Edit(mg T, changes ...func(T)) {
	h.t.Helper()
	stored := h.Get(mg)
	for _, change := range changes {
		change(stored)
	}
	stored.SetGeneration(stored.GetGeneration() + 1)
	framework.Must(h.t, h.Kube.Update(h.t.Context(), stored))
}

// Label gives the resource a new label, which changes only its resource version.
func (h *Harness[T]) Label(mg T) {
	h.t.Helper()
	stored := h.Get(mg)
	meta.AddLabels(stored, map[string]string{"example.org/version": stored.GetResourceVersion()})
	framework.Must(h.t, h.Kube.Update(h.t.Context(), stored))
}

// EditStatus changes the status, as a restore or an earlier provider may have.
func (h *Harness[T]) EditStatus(mg T, change func(T)) {
	h.t.Helper()
	stored := h.Get(mg)
	change(stored)
	framework.Must(h.t, h.Kube.Status().Update(h.t.Context(), stored))
}

// Delete the resource, as a user does. It stays while it has a finalizer.
func (h *Harness[T]) Delete(mg T) {
	h.t.Helper()
	stored := h.Get(mg)
	framework.Must(h.t, h.Kube.Delete(h.t.Context(), stored))
	if !h.Exists(mg) {
		h.forget(stored)
	}
}

// DeleteAndWait deletes the resource and reconciles it until it is gone.
func (h *Harness[T]) DeleteAndWait(mg T) {
	h.t.Helper()
	h.Delete(mg)
	h.ReconcileUntilGone(mg)
}

// forget does for a resource that is gone what the controller's next reconcile would.
func (h *Harness[T]) forget(mg T) {
	h.Kind.ForgetResource(client.ObjectKeyFromObject(mg), scheduling.Options{Gateways: h.Pool})
}

// Counter returns the value of one of the provider's counters, or -1 if it does not exist.
func (h *Harness[T]) Counter(name string, labels ...string) float64 {
	h.t.Helper()
	return metricstest.Counter(h.t, h.Metrics, name, labels...)
}

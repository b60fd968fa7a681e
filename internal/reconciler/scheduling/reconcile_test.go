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
	"errors"
	"strings"
	"testing"
	"time"

	xpevent "github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/feature"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/ratelimiter"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	testclock "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/fairqueue"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/fakeapi"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/metricstest"
)

const workers = 24

// A fixture is a reconciler whose runtime does what a test says.
type fixture struct {
	*reconciler[*gatewayv1alpha1.Subscription]

	t     *testing.T
	kube  *fakeapi.Server
	clock *testclock.FakePassiveClock

	// The runtime returns these, and a pass notes noted.
	result reconcile.Result
	err    error
	noted  error

	passes int
}

func newFixture(t *testing.T, objects ...client.Object) *fixture {
	t.Helper()
	config := &v1alpha1.ClusterProviderConfig{
		ObjectMeta: metav1.ObjectMeta{Name: "default", UID: "config", Generation: 1},
		Spec: v1alpha1.ClusterProviderConfigSpec{
			ConnectionSettings: v1alpha1.ConnectionSettings{Endpoint: "http://gateway.example.org"},
			Credentials:        v1alpha1.ClusterCredentials{Source: v1alpha1.CredentialsNone},
		},
	}
	b := &fixture{t: t, kube: fakeapi.New(t, append(objects, config)...), clock: testclock.NewFakePassiveClock(start)}
	k := &Kind[*gatewayv1alpha1.Subscription]{
		GroupVersionKind: gatewayv1alpha1.SubscriptionGroupVersionKind,

		New:     func() *gatewayv1alpha1.Subscription { return &gatewayv1alpha1.Subscription{} },
		MayOwn:  func(o *gatewayv1alpha1.Subscription) bool { return o.Status.Deployed },
		Secrets: func(*gatewayv1alpha1.Subscription) []string { return []string{"tok"} },
	}
	b.reconciler = &reconciler[*gatewayv1alpha1.Subscription]{
		environmentBuilder: environmentBuilder{log: logging.NewNopLogger(), recorder: xpevent.NewNopRecorder(), kube: b.kube, cache: b.kube, options: Options{
			Gateways: connection.NewPool(connection.Options{Live: b.kube, Cache: b.kube, Metadata: b.kube, Now: b.clock.Now}),
			Enqueuer: &Enqueuer{},
			Writes:   &Writes{},
			Metrics:  metrics.New("test"),
		}},
		kind: k, runtime: reconcile.Func(b.run), clock: b.clock,
		fairQueue: fairqueue.New(workers),
		limiter:   newRateLimiter(ratelimiter.NewGlobal(1000)),
	}
	b.options.Features, b.options.PollInterval = &feature.Flags{}, time.Minute
	return b
}

func (b *fixture) connector() *Connector[*gatewayv1alpha1.Subscription] {
	return &Connector[*gatewayv1alpha1.Subscription]{environmentBuilder: b.environmentBuilder, kind: b.kind}
}

func (b *fixture) run(ctx context.Context, _ reconcile.Request) (reconcile.Result, error) {
	b.passes++
	recordError(ctx, b.noted)
	return b.result, b.err
}

// reconcile the Subscription, and return when it is looked at again.
func (b *fixture) reconcile() time.Duration {
	b.t.Helper()
	res, err := b.Reconcile(b.t.Context(), reconcile.Request{NamespacedName: types.NamespacedName{Namespace: "ns", Name: "s"}})
	if err != nil {
		b.t.Fatal(err)
	}
	if res.Priority == nil {
		b.t.Error("it keeps the priority that it came with")
	}
	return res.RequeueAfter
}

// end ends a reconcile that has begun now, and waits for the next.
func (b *fixture) end(o *gatewayv1alpha1.Subscription, res reconcile.Result, state *reconcileState) reconcile.Result {
	state.began = b.clock.Now()
	res = b.next(o, b.kind.memoryOf(o, b.options), res, state)
	b.wait(res.RequeueAfter)
	return res
}

func (b *fixture) wait(d time.Duration) { b.clock.SetTime(b.clock.Now().Add(d)) }

func (b *fixture) edit(change func(*gatewayv1alpha1.Subscription)) {
	b.t.Helper()
	o := fakeapi.Stored(b.t, b.kube)
	change(o)
	if err := b.kube.Update(b.t.Context(), o); err != nil {
		b.t.Fatal(err)
	}
}

func about(got, want time.Duration, share float64) bool {
	return float64(got) >= (1-share)*float64(want) && float64(got) <= (1+share)*float64(want) && got > 0
}

// requeue is how the runtime asks for another pass.
var requeue = reconcile.Result{Requeue: true} //nolint:staticcheck,gochecknoglobals // The runtime still asks this way.

// When a managed resource is looked at again depends on how its pass went.
//
// contract: A3, A4
func TestNext(t *testing.T) {
	skipped := &gateway.Error{Reason: gateway.ReasonSkipped, RetryAfter: 10 * time.Second}
	cases := map[string]struct {
		reason  string
		deleted bool
		noted   error
		result  reconcile.Result
		want    []time.Duration
		share   float64
		// leisure is whether what somebody waits for comes first then.
		leisure bool
	}{
		"Success":        {reason: "After success a poll interval later.", result: reconcile.Result{RequeueAfter: time.Minute}, want: []time.Duration{time.Minute, time.Minute}, leisure: true},
		"Done":           {reason: "What is done for good is not looked at again.", want: []time.Duration{0}, leisure: true},
		"Requeue":        {reason: "The runtime may ask for another pass at once, and again.", result: requeue, want: []time.Duration{10 * time.Millisecond, 40 * time.Millisecond, 160 * time.Millisecond}, share: 0.2},
		"Failure":        {reason: "What fails for the moment is repeated.", noted: errors.New("down"), result: requeue, want: []time.Duration{time.Second, 2 * time.Second, 4 * time.Second}, share: 0.2},
		"Refusal":        {reason: "What is refused for good is left alone.", noted: Blocked(errors.New("no")), result: requeue, want: []time.Duration{time.Second, 4 * time.Second, 16 * time.Second, 64 * time.Second, 256 * time.Second, maxBlocked, maxBlocked}, leisure: true},
		"DeletedRefusal": {reason: "Nothing that is being deleted is.", deleted: true, noted: Blocked(errors.New("no")), want: []time.Duration{time.Second, 2 * time.Second, 4 * time.Second, 8 * time.Second}, share: 0.2},
		"After":          {reason: "Some failures say when.", noted: RetryAfter(errors.New("soon"), 5*time.Second), want: []time.Duration{5 * time.Second, 5 * time.Second}, share: 0.1},
		"Now":            {reason: "And if that is now, it is soon, and not never.", noted: RetryAfter(errors.New("now"), 0), want: []time.Duration{time.Millisecond}, share: 10},
		"HeldOff":        {reason: "A gateway that is held off says when.", noted: skipped, want: []time.Duration{10 * time.Second, 10 * time.Second}, share: 0.1},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			b := newFixture(t)
			o := fakeapi.Subscription()
			if tc.deleted {
				o.DeletionTimestamp = ptr(metav1.NewTime(start))
			}
			for i, want := range tc.want {
				res := b.end(o, tc.result, &reconcileState{err: tc.noted})
				if leisure := res.Priority != nil && *res.Priority == handler.LowPriority; leisure != tc.leisure {
					t.Errorf("%s Pass %d: priority %v", tc.reason, i, res.Priority)
				}
				if want == 0 && res.RequeueAfter == 0 {
					continue
				}
				if !about(res.RequeueAfter, want, tc.share) {
					t.Errorf("%s Pass %d: %s, want about %s", tc.reason, i, res.RequeueAfter, want)
				}
			}
		})
	}
	t.Run("Counted", func(t *testing.T) {
		b, o := newFixture(t), fakeapi.Subscription()
		for _, err := range []error{nil, errors.New("down"), Blocked(errors.New("no")), Blocked(errors.New("never")), RetryAfter(errors.New("soon"), time.Second)} {
			b.end(o, reconcile.Result{}, &reconcileState{err: err})
		}
		if n := metricstest.Counter(t, b.options.Metrics, "apiplatform_holdoffs_total", "Subscription"); n != 2 {
			t.Errorf("%v are counted, want the refusals alone", n)
		}
	})
	for name, tc := range map[string]struct {
		state         *reconcileState
		wake, retryIn time.Duration
	}{
		"ReconcileAt":       {&reconcileState{next: nextState{due: []time.Time{start.Add(45 * time.Second)}}}, 45 * time.Second, 45 * time.Second},
		"OverdueWork":       {&reconcileState{next: nextState{due: []time.Time{start.Add(-time.Second)}}}, maxBlocked, maxBlocked},
		"KeepPolling":       {&reconcileState{next: nextState{keepPolling: true}}, time.Minute, maxBlocked},
		"PendingWithdrawal": {&reconcileState{next: nextState{retryAtEachPoll: true}}, time.Minute, time.Minute},
	} {
		t.Run(name+"DuringTheLongestBackOff", func(t *testing.T) {
			tc.state.err, tc.state.began = Blocked(errors.New("no")), start
			memory := &Memory{backoff: backoff{problem: lastProblem{step: maxBlocked}}}
			wake := newFixture(t).next(fakeapi.Subscription(), memory, requeue, tc.state).RequeueAfter
			if retryIn := memory.backoff.problem.retryAt.Sub(start); !about(wake, tc.wake, 0.1) || !about(retryIn, tc.retryIn, 0.1) {
				t.Errorf("woken after %s and retried after %s, want about %s and %s", wake, retryIn, tc.wake, tc.retryIn)
			}
		})
	}
	t.Run("SuccessForgets", func(t *testing.T) {
		b, o := newFixture(t), fakeapi.Subscription()
		for range 4 {
			b.end(o, reconcile.Result{}, &reconcileState{err: Blocked(errors.New("no"))})
			b.end(o, reconcile.Result{}, &reconcileState{err: errors.New("down")})
		}
		b.end(o, reconcile.Result{RequeueAfter: time.Minute}, &reconcileState{})
		if got := b.end(o, reconcile.Result{}, &reconcileState{err: errors.New("down")}).RequeueAfter; !about(got, time.Second, 0.2) {
			t.Errorf("a failure after success: %s, want about 1s", got)
		}
		if got := b.end(o, reconcile.Result{}, &reconcileState{err: Blocked(errors.New("no"))}).RequeueAfter; !about(got, time.Second, 0.1) {
			t.Errorf("a refusal after success: %s, want about 1s", got)
		}
	})
}

func (b *fixture) annotate(key, value string) {
	b.t.Helper()
	b.edit(func(o *gatewayv1alpha1.Subscription) { meta.AddAnnotations(o, map[string]string{key: value}) })
}

func (b *fixture) delete() {
	b.t.Helper()
	if err := b.kube.Delete(b.t.Context(), fakeapi.Stored(b.t, b.kube)); err != nil {
		b.t.Fatal(err)
	}
}

// Nothing is decided on an object that is older than the last write to it.
//
// contract: S11
func TestWaitsForCache(t *testing.T) {
	b := newFixture(t, fakeapi.Subscription(func(o *gatewayv1alpha1.Subscription) { o.ResourceVersion = "5" }))
	b.options.Writes.record(fakeapi.Subscription(func(o *gatewayv1alpha1.Subscription) { o.ResourceVersion = "6" }))
	for _, want := range []time.Duration{minLag, 2 * minLag} {
		if wait := b.reconcile(); wait != want || b.passes != 0 {
			t.Fatalf("looked at again after %s, after %d passes", wait, b.passes)
		}
	}
	b.annotate("any", "write")
	b.reconcile()
	if b.passes != 1 {
		t.Errorf("%d passes once the cache shows the write, want 1", b.passes)
	}
}

// All that is remembered of a managed resource is forgotten with it, also when
// another one took its name.
func TestForget(t *testing.T) {
	b := newFixture(t, fakeapi.Subscription())
	b.noted = Blocked(errors.New("no"))
	forgotten := 0
	b.kind.memoryOf(fakeapi.Subscription(), b.options).WhenGone("test", func() { forgotten++ })
	b.wait(b.reconcile())
	b.delete()
	again := fakeapi.Subscription(func(o *gatewayv1alpha1.Subscription) { o.UID = "again" })
	if err := b.kube.Create(t.Context(), again); err != nil {
		t.Fatal(err)
	}
	if wait := b.reconcile(); forgotten != 1 || wait != time.Second {
		t.Errorf("forgotten %d times, and retried after %s", forgotten, wait)
	}
	b.delete()
	for range 2 {
		if wait := b.reconcile(); wait != 0 {
			t.Errorf("what is gone is looked at again after %s", wait)
		}
	}
	if forgotten != 1 || len(b.kind.memories.byName) > 0 {
		t.Errorf("forgotten %d times, and still remembered: %v", forgotten, b.kind.memories.byName)
	}
}

// An error of the runtime itself is about the API server: the work queue backs
// off. Namespaces that are not watched are left alone.
func TestReconcile(t *testing.T) {
	b := newFixture(t, fakeapi.Subscription())
	b.err = errors.New("cannot update status")
	req := reconcile.Request{NamespacedName: types.NamespacedName{Namespace: "ns", Name: "s"}}
	if _, err := b.Reconcile(t.Context(), req); !errors.Is(err, b.err) {
		t.Errorf("error is %v", err)
	}
	b.options.Namespaces = []string{"other"}
	if res, err := b.Reconcile(t.Context(), req); err != nil || res.RequeueAfter != 0 || b.passes != 1 {
		t.Errorf("another namespace: %v %v after %d passes", res, err, b.passes)
	}
	b.options.Namespaces, b.err = []string{"other", "ns"}, nil
	b.reconcile()
	if b.passes != 2 {
		t.Errorf("%d passes, want 2", b.passes)
	}
}

// What holds nothing is deleted without asking any gateway; what may hold
// something is not, and says what to do about a configuration that is gone.
//
// contract: S32, C4
func TestConnectDeleted(t *testing.T) {
	b := newFixture(t)
	asked := 0
	c := &Connector[*gatewayv1alpha1.Subscription]{environmentBuilder: b.environmentBuilder, kind: &Kind[*gatewayv1alpha1.Subscription]{
		MayOwn: func(o *gatewayv1alpha1.Subscription) bool { return o.Status.Deployed },
		Client: func(context.Context, *gatewayv1alpha1.Subscription, Environment) (managed.TypedExternalClient[*gatewayv1alpha1.Subscription], error) {
			asked++
			return noopClient[*gatewayv1alpha1.Subscription]{}, nil
		},
	}}
	o := fakeapi.Subscription(func(o *gatewayv1alpha1.Subscription) {
		o.DeletionTimestamp = ptr(metav1.NewTime(start))
		o.Spec.ProviderConfigReference = &xpv2.ProviderConfigReference{Kind: v1alpha1.ClusterProviderConfigKind, Name: "gone"}
	})
	e, err := c.Connect(t.Context(), o)
	if err != nil || asked != 0 {
		t.Fatalf("what holds nothing needs its gateway: %v", err)
	}
	if got, err := e.Observe(t.Context(), o); err != nil || got.ResourceExists {
		t.Errorf("what holds nothing: %+v, %v", got, err)
	}
	o.Status.Deployed = true
	p := &reconcileState{}
	if _, err := c.Connect(withState(t.Context(), p), o); err == nil || !strings.Contains(err.Error(), "restore it") || !errors.Is(p.err, err) {
		t.Errorf("what may hold something: %v", err)
	}
	o.Spec.ProviderConfigReference.Name = "default"
	if _, err := c.Connect(t.Context(), o); err != nil || asked != 1 {
		t.Errorf("what may hold something, with its config there: %v", err)
	}
	// The last connection that worked serves deletions after the config is gone.
	if err := b.kube.Delete(t.Context(), &v1alpha1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: "default"}}); err != nil {
		t.Fatal(err)
	}
	if _, err := c.Connect(t.Context(), o); err != nil || asked != 2 {
		t.Errorf("what may hold something, after its config went: %v", err)
	}
}

// A pass notes the last error of its external client, from whatever call.
func TestExternalErrorsAreRecorded(t *testing.T) {
	want := errors.New("no")
	e := &commonExternal[*gatewayv1alpha1.Subscription]{connector: newFixture(t).connector(), policies: managed.NewManagementPoliciesResolver(false, nil), TypedExternalClient: managed.TypedExternalClientFns[*gatewayv1alpha1.Subscription]{
		ObserveFn: func(context.Context, *gatewayv1alpha1.Subscription) (managed.ExternalObservation, error) {
			return managed.ExternalObservation{ResourceExists: true, ResourceUpToDate: true}, nil
		},
		CreateFn: func(context.Context, *gatewayv1alpha1.Subscription) (managed.ExternalCreation, error) {
			return managed.ExternalCreation{}, want
		},
		UpdateFn: func(context.Context, *gatewayv1alpha1.Subscription) (managed.ExternalUpdate, error) {
			return managed.ExternalUpdate{}, want
		},
		DeleteFn: func(context.Context, *gatewayv1alpha1.Subscription) (managed.ExternalDelete, error) {
			return managed.ExternalDelete{}, want
		},
	}}
	calls := map[string]func(ctx context.Context) error{
		"Create": func(ctx context.Context) error { _, err := e.Create(ctx, fakeapi.Subscription()); return err },
		"Update": func(ctx context.Context) error { _, err := e.Update(ctx, fakeapi.Subscription()); return err },
		"Delete": func(ctx context.Context) error { _, err := e.Delete(ctx, fakeapi.Subscription()); return err },
	}
	for name, call := range calls {
		p := &reconcileState{}
		ctx := withState(t.Context(), p)
		if o, err := e.Observe(ctx, fakeapi.Subscription()); err != nil || !o.ResourceExists || p.err != nil {
			t.Errorf("Observe: %+v, %v, noted %v", o, err, p.err)
		}
		if err := call(ctx); !errors.Is(err, want) || !errors.Is(p.err, want) {
			t.Errorf("%s: %v, noted %v", name, err, p.err)
		}
		if err := call(t.Context()); !errors.Is(err, want) {
			t.Errorf("%s outside of a pass: %v", name, err)
		}
	}
}

// A conflict counts when a managed resource begins to tell of it, whatever call it is
// found by, and not again while it does.
func TestConflictsAreCounted(t *testing.T) {
	says := func(r xpv2.ConditionReason) func(o *gatewayv1alpha1.Subscription) {
		return func(o *gatewayv1alpha1.Subscription) {
			o.SetConditions(xpv2.Condition{Type: gatewayv1alpha1.TypeApplied, Status: corev1.ConditionFalse, Reason: r})
		}
	}
	nothing := func(*gatewayv1alpha1.Subscription) {}
	cases := map[string]struct {
		reason string
		before func(o *gatewayv1alpha1.Subscription)
		call   string
		says   func(o *gatewayv1alpha1.Subscription)
		want   float64
	}{
		"Nothing":         {reason: "Nothing is taken.", before: nothing, call: "Create", says: nothing},
		"Observe":         {reason: "It is seen that the name is taken.", before: nothing, call: "Observe", says: says(gatewayv1alpha1.ReasonConflict), want: 1},
		"Create":          {reason: "The create is refused.", before: nothing, call: "Create", says: says(gatewayv1alpha1.ReasonConflict), want: 1},
		"Update":          {reason: "The new token is taken.", before: says(gatewayv1alpha1.ReasonApplied), call: "Update", says: says(gatewayv1alpha1.ReasonConflict), want: 1},
		"AdoptionRefused": {reason: "It may not be adopted.", before: nothing, call: "Create", says: says(gatewayv1alpha1.ReasonAdoptionRefused), want: 1},
		"Again":           {reason: "It was told before.", before: says(gatewayv1alpha1.ReasonConflict), call: "Create", says: says(gatewayv1alpha1.ReasonConflict)},
		"OtherWords":      {reason: "It is still the same.", before: says(gatewayv1alpha1.ReasonAdoptionRefused), call: "Create", says: says(gatewayv1alpha1.ReasonConflict)},
		"Over":            {reason: "It is over.", before: says(gatewayv1alpha1.ReasonConflict), call: "Create", says: says(gatewayv1alpha1.ReasonApplied)},
		"Refused":         {reason: "Another refusal is none.", before: nothing, call: "Create", says: says(gatewayv1alpha1.ReasonRefused)},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			b := newFixture(t)
			o := fakeapi.Subscription(tc.before)
			o.Status.Deployed = true
			c := &Connector[*gatewayv1alpha1.Subscription]{environmentBuilder: b.environmentBuilder, kind: b.kind, usage: resource.ModernTrackerFn(
				func(context.Context, resource.ModernManaged) error { return nil },
			)}
			b.kind.Client = func(context.Context, *gatewayv1alpha1.Subscription, Environment) (managed.TypedExternalClient[*gatewayv1alpha1.Subscription], error) {
				return managed.TypedExternalClientFns[*gatewayv1alpha1.Subscription]{
					ObserveFn: func(_ context.Context, o *gatewayv1alpha1.Subscription) (managed.ExternalObservation, error) {
						tc.says(o)
						return managed.ExternalObservation{}, nil
					},
					CreateFn: func(_ context.Context, o *gatewayv1alpha1.Subscription) (managed.ExternalCreation, error) {
						tc.says(o)
						return managed.ExternalCreation{}, nil
					},
					UpdateFn: func(_ context.Context, o *gatewayv1alpha1.Subscription) (managed.ExternalUpdate, error) {
						tc.says(o)
						return managed.ExternalUpdate{}, nil
					},
				}, nil
			}
			e, err := c.Connect(t.Context(), o)
			if err != nil {
				t.Fatal(err)
			}
			calls := map[string]func() error{
				"Observe": func() error { _, err := e.Observe(t.Context(), o); return err },
				"Create":  func() error { _, err := e.Create(t.Context(), o); return err },
				"Update":  func() error { _, err := e.Update(t.Context(), o); return err },
			}
			for range 2 {
				if err := calls[tc.call](); err != nil {
					t.Fatal(err)
				}
			}
			if n := metricstest.Counter(t, b.options.Metrics, "apiplatform_conflicts_total", "Subscription"); n != tc.want {
				t.Errorf("%s\n%v are counted, want %v", tc.reason, n, tc.want)
			}
		})
	}
}

// A poll is spread, is soon for what is still coming, and is never later than the
// safety resync.
//
// contract: A3
func TestPollInterval(t *testing.T) {
	condition := func(c ...xpv2.Condition) func(*gatewayv1alpha1.Subscription) {
		return func(o *gatewayv1alpha1.Subscription) { o.SetConditions(c...) }
	}
	cases := map[string]struct {
		reason string
		change func(*gatewayv1alpha1.Subscription)
		poll   time.Duration
		most   time.Duration
		want   time.Duration
		share  float64
	}{
		"Ready":    {reason: "A ready one is looked at once a poll interval.", change: condition(xpv2.Available()), poll: time.Minute, most: time.Hour, want: time.Minute, share: 0.1},
		"New":      {reason: "A new one sooner.", change: func(*gatewayv1alpha1.Subscription) {}, poll: time.Minute, most: time.Hour, want: unreadyPoll, share: 0.1},
		"Creating": {reason: "One that is being created too.", change: condition(xpv2.Creating()), poll: time.Minute, most: time.Hour, want: unreadyPoll, share: 0.1},
		"Short":    {reason: "But not later than its own interval.", change: condition(xpv2.Creating()), poll: time.Second, most: time.Hour, want: time.Second, share: 0.1},
		"Failed":   {reason: "One that failed is not hurried.", change: condition(xpv2.Unavailable()), poll: time.Minute, most: time.Hour, want: time.Minute, share: 0.1},
		"Resync":   {reason: "Nothing is later than the resync.", change: condition(xpv2.Available()), poll: 5 * time.Hour, most: time.Hour, want: time.Hour, share: 0.2},
		"NoResync": {reason: "Unless there is none.", change: condition(xpv2.Available()), poll: 5 * time.Hour, want: 5 * time.Hour, share: 0.1},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			hook, seen := pollIntervalUpTo(tc.most, nil), map[time.Duration]bool{}
			for range 100 {
				got := hook(fakeapi.Subscription(tc.change), tc.poll)
				seen[got] = true
				if !about(got, tc.want, tc.share) {
					t.Fatalf("%s %s, want about %s", tc.reason, got, tc.want)
				}
			}
			if len(seen) < 50 {
				t.Errorf("%s It is not spread: %d values", tc.reason, len(seen))
			}
		})
	}
}

// A managed resource is reconciled when a user changed it, and not because of what
// the provider writes.
//
// contract: A3, A10
func TestDesiredStateChanged(t *testing.T) {
	annotation := func(key string) func(*gatewayv1alpha1.Subscription) {
		return func(o *gatewayv1alpha1.Subscription) { meta.AddAnnotations(o, map[string]string{key: "new"}) }
	}
	cases := map[string]struct {
		change func(*gatewayv1alpha1.Subscription)
		want   bool
	}{
		"Nothing":          {change: func(*gatewayv1alpha1.Subscription) {}},
		"Resync":           {change: func(o *gatewayv1alpha1.Subscription) { o.ResourceVersion = "2" }},
		"Status":           {change: func(o *gatewayv1alpha1.Subscription) { o.Status.AtProvider.ID = "id" }},
		"Finalizer":        {change: func(o *gatewayv1alpha1.Subscription) { o.Finalizers = []string{"f"} }},
		"Baseline":         {change: annotation(gatewayv1alpha1.AnnotationBaseline)},
		"Attempt":          {change: annotation(gatewayv1alpha1.AnnotationCreateAttempt)},
		"TokenMemory":      {change: annotation(gatewayv1alpha1.AnnotationTokenMemory)},
		"CreatePending":    {change: annotation(meta.AnnotationKeyExternalCreatePending)},
		"CreateSucceeded":  {change: annotation(meta.AnnotationKeyExternalCreateSucceeded)},
		"CreateFailed":     {change: annotation(meta.AnnotationKeyExternalCreateFailed)},
		"ExternalName":     {change: annotation(meta.AnnotationKeyExternalName), want: true},
		"Rotate":           {change: annotation(gatewayv1alpha1.AnnotationRotateToken), want: true},
		"Pause":            {change: annotation(meta.AnnotationKeyReconciliationPaused), want: true},
		"ReconcileRequest": {change: annotation(meta.AnnotationKeyReconcileRequestedAt), want: true},
		"Any":              {change: annotation("any"), want: true},
		"Label":            {change: func(o *gatewayv1alpha1.Subscription) { o.Labels = map[string]string{"a": "b"} }, want: true},
		"Spec":             {change: func(o *gatewayv1alpha1.Subscription) { o.Generation++ }, want: true},
		"Deletion": {change: func(o *gatewayv1alpha1.Subscription) {
			o.DeletionTimestamp = ptr(metav1.NewTime(start))
			o.Generation++ // As an API server does.
		}, want: true},
	}
	p := desiredStateChanged()
	for name, tc := range cases {
		was, is := fakeapi.Subscription(annotation("kept")), fakeapi.Subscription(annotation("kept"))
		tc.change(is)
		if got := p.Update(event.UpdateEvent{ObjectOld: was, ObjectNew: is}); got != tc.want {
			t.Errorf("%s: %t, want %t", name, got, tc.want)
		}
		if got := p.Update(event.UpdateEvent{ObjectOld: is, ObjectNew: was}); got != tc.want {
			t.Errorf("%s, undone: %t, want %t", name, got, tc.want)
		}
	}
	if !p.Create(event.CreateEvent{Object: fakeapi.Subscription()}) || !p.Delete(event.DeleteEvent{Object: fakeapi.Subscription()}) {
		t.Error("what comes or goes is not noticed")
	}
}

// A configuration wakes its users when it leads elsewhere, and not with every
// outage it reports; a reference does when it leads elsewhere.
//
// contract: A6, S25
func TestOtherPredicates(t *testing.T) {
	config := func(change func(*v1alpha1.ProviderConfig)) client.Object {
		o := &v1alpha1.ProviderConfig{ObjectMeta: metav1.ObjectMeta{Generation: 1, Labels: map[string]string{}}}
		change(o)
		return o
	}
	same := config(func(*v1alpha1.ProviderConfig) {})
	for name, tc := range map[string]struct {
		is   client.Object
		want bool
	}{
		"Status": {is: config(func(o *v1alpha1.ProviderConfig) { o.SetConditions(xpv2.Unavailable()) })},
		"Spec":   {is: config(func(o *v1alpha1.ProviderConfig) { o.Generation++ }), want: true},
		"Annotation": {is: config(func(o *v1alpha1.ProviderConfig) {
			o.Annotations = map[string]string{v1alpha1.AnnotationAcceptGateway: "x"}
		}), want: true},
	} {
		if got := configChanged().Update(event.UpdateEvent{ObjectOld: same, ObjectNew: tc.is}); got != tc.want {
			t.Errorf("config, %s: %t, want %t", name, got, tc.want)
		}
	}
	if notInInitialList().Create(event.CreateEvent{Object: same, IsInInitialList: true}) || !notInInitialList().Create(event.CreateEvent{Object: same}) {
		t.Error("what was there at the start is reported, or what comes is not")
	}
	plan := func(change func(*gatewayv1alpha1.SubscriptionPlan)) client.Object {
		o := &gatewayv1alpha1.SubscriptionPlan{}
		change(o)
		return o
	}
	for name, tc := range map[string]struct {
		is   client.Object
		want bool
	}{
		"Spec":          {is: plan(func(o *gatewayv1alpha1.SubscriptionPlan) { o.Generation++ })},
		"ID":            {is: plan(func(o *gatewayv1alpha1.SubscriptionPlan) { o.Status.AtProvider.ID = "id" }), want: true},
		"CreateAttempt": {is: plan(func(o *gatewayv1alpha1.SubscriptionPlan) { o.Status.CreateAttempt = &gatewayv1alpha1.CreateAttempt{} })},
		"Labels":        {is: plan(func(o *gatewayv1alpha1.SubscriptionPlan) { o.Labels = map[string]string{"a": "b"} }), want: true},
	} {
		if got := ReferenceChanged().Update(event.UpdateEvent{ObjectOld: plan(func(*gatewayv1alpha1.SubscriptionPlan) {}), ObjectNew: tc.is}); got != tc.want {
			t.Errorf("reference, %s: %t, want %t", name, got, tc.want)
		}
	}
}

// A managed resource refers to a configuration of its own namespace, or to one of
// the cluster; without a reference to the cluster's default.
//
// contract: C1, A5
func TestConfigOf(t *testing.T) {
	ref := func(kind, name string) func(*gatewayv1alpha1.Subscription) {
		return func(o *gatewayv1alpha1.Subscription) {
			o.Spec.ProviderConfigReference = &xpv2.ProviderConfigReference{Kind: kind, Name: name}
		}
	}
	for name, tc := range map[string]struct {
		change func(*gatewayv1alpha1.Subscription)
		want   connection.Ref
	}{
		"None":    {change: func(*gatewayv1alpha1.Subscription) {}, want: connection.Ref{Kind: "ClusterProviderConfig", Name: "default"}},
		"Own":     {change: ref("ProviderConfig", "x"), want: connection.Ref{Kind: "ProviderConfig", Namespace: "ns", Name: "x"}},
		"Cluster": {change: ref("ClusterProviderConfig", "x"), want: connection.Ref{Kind: "ClusterProviderConfig", Name: "x"}},
	} {
		if got := ConfigOf(fakeapi.Subscription(tc.change)); got != tc.want {
			t.Errorf("%s: %+v, want %+v", name, got, tc.want)
		}
	}
}

// The users of a configuration are those of all kinds, and a kind that cannot be
// counted is not taken for one without users.
//
// contract: C4
func TestUsers(t *testing.T) {
	u := &Users{}
	if n, err := u.Count(t.Context(), connection.Ref{}); n != 0 || err != nil {
		t.Errorf("no kinds: %d, %v", n, err)
	}
	count := func(n int, err error) func(context.Context, connection.Ref) (int, error) {
		return func(context.Context, connection.Ref) (int, error) { return n, err }
	}
	u.set(schema.GroupKind{Kind: "A"}, count(9, nil))
	u.set(schema.GroupKind{Kind: "A"}, count(2, nil))
	u.set(schema.GroupKind{Kind: "B"}, count(3, nil))
	if n, err := u.Count(t.Context(), connection.Ref{}); n != 5 || err != nil {
		t.Errorf("two kinds: %d, %v", n, err)
	}
	u.set(schema.GroupKind{Kind: "C"}, count(0, errors.New("no")))
	if _, err := u.Count(t.Context(), connection.Ref{}); err == nil {
		t.Error("a kind that cannot be counted has no users")
	}
}

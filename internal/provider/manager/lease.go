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

package manager

import (
	"context"
	"net/http"
	"os"
	"sync/atomic"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/go-logr/logr"
	"golang.org/x/time/rate"
	coordinationv1 "k8s.io/api/coordination/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
	coordinationclient "k8s.io/client-go/kubernetes/typed/coordination/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"k8s.io/client-go/transport"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
)

const (
	// leaderElectionID is the default name of the Lease.
	leaderElectionID = "crossplane-leader-election-provider-apiplatform"

	// The defaults are those of Kubernetes' own controllers.
	leaseDuration = 15 * time.Second
	renewDeadline = 10 * time.Second
	// retryPeriod is how often the leader renews the Lease, and a standby reads it.
	retryPeriod = time.Second

	podNamespaceFile = "/var/run/secrets/kubernetes.io/serviceaccount/namespace"
)

// A lease is the client through which client-go's leader election reads and writes the Lease. It
// corrects two things that the election does:
//
//   - A new replica waits a whole lease duration, however long ago the holder died. After an
//     upgrade or an outage, that wait holds back revocations. So Get reports a Lease that has
//     expired as free.
//   - A leader that cannot renew tries to release the Lease before it stops, and one that was
//     frozen works on for a whole renew deadline. Both can outlast the Lease. So the channel lost
//     gets the cause as soon as the leader cannot be sure that it leads.
//
// See Run, renew and tryAcquireOrRenew in
// https://github.com/kubernetes/client-go/blob/v0.37.4/tools/leaderelection/leaderelection.go.
type lease struct {
	coordinationclient.LeaseInterface

	identity      string
	renewDeadline time.Duration
	// serverTime is the Date header of the API server's last response.
	serverTime atomic.Pointer[time.Time]

	lost chan error
	// deadline ends the leadership. It is nil unless this replica leads. The election sends one request at
	// a time, so it needs no lock.
	deadline *time.Timer

	// eligible is true while the API server lets this replica read and write the Lease. It is false until
	// the election begins, or a rollout could replace a working Pod in that moment.
	eligible atomic.Bool
	log      logr.Logger
	reminder rate.Sometimes
}

// An election is what the manager needs of the Lease.
type election struct {
	lock *resourcelock.LeaseLock
	// lost says why the leader must stop at once.
	lost <-chan error
	// ready passes for the leader, and for a standby replica that could take over.
	ready healthz.Checker
}

// newElection returns the election. Without leader election, its lock is not used, and it is always ready.
func newElection(cfg *rest.Config, o Options) (election, error) {
	if !o.LeaderElection {
		return election{lock: &resourcelock.LeaseLock{}, ready: healthz.Ping}, nil
	}
	namespace := o.LeaderElectionNamespace
	if namespace == "" {
		own, err := os.ReadFile(podNamespaceFile)
		if err != nil {
			return election{}, errors.Wrap(err, "cannot find the namespace for the Lease; outside a pod, set --leader-election-namespace")
		}
		namespace = string(own)
	}
	host, err := os.Hostname()
	if err != nil {
		return election{}, errors.Wrap(err, "cannot get the host name, which names this replica in the Lease")
	}
	l := &lease{
		identity: host + "_" + string(uuid.NewUUID()), renewDeadline: o.RenewDeadline, lost: make(chan error, 1),
		log: o.Logger, reminder: rate.Sometimes{Interval: reminderInterval},
	}

	cfg = rest.AddUserAgent(rest.CopyConfig(cfg), "leader-election")
	// One request that hangs must leave time for another.
	cfg.Timeout = o.RenewDeadline / 2
	cfg.Wrap(l.recordServerTime())
	c, err := coordinationclient.NewForConfig(cfg)
	if err != nil {
		return election{}, errors.Wrap(err, "cannot create the client for the Lease")
	}
	l.LeaseInterface = c.Leases(namespace)
	lock := &resourcelock.LeaseLock{
		LeaseMeta:  metav1.ObjectMeta{Namespace: namespace, Name: o.LeaderElectionID},
		Client:     l,
		LockConfig: resourcelock.ResourceLockConfig{Identity: l.identity},
	}
	return election{lock: lock, lost: l.lost, ready: l.ready}, nil
}

func (l *lease) recordServerTime() transport.WrapperFunc {
	return func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) {
			rsp, err := next.RoundTrip(r)
			if err == nil {
				// Without the header the time is zero, at which no Lease has expired.
				date, _ := http.ParseTime(rsp.Header.Get("Date"))
				l.serverTime.Store(&date)
			}
			return rsp, err
		})
	}
}

// Leases returns the lease itself, which knows its namespace.
func (l *lease) Leases(string) coordinationclient.LeaseInterface { return l }

// Get returns the Lease, without a holder if it has expired.
func (l *lease) Get(ctx context.Context, name string, o metav1.GetOptions) (*coordinationv1.Lease, error) {
	got, err := l.LeaseInterface.Get(ctx, name, o)
	// A missing Lease is no obstacle yet: the election creates it next.
	if err != nil && !kerrors.IsNotFound(err) {
		l.recordEligibility(err)
	}
	if err != nil || l.holds(got) {
		return got, err
	}
	if l.deadline != nil {
		l.lose(errors.Errorf("the Lease %s has passed to %q", name, ptr.Deref(got.Spec.HolderIdentity, "")))
	}
	if hasExpired(got, *l.serverTime.Load()) {
		got.Spec.HolderIdentity = nil
	} else if !l.eligible.Load() {
		// A standby replica only reads. Without this dry run, it would learn that it may not write
		// only after a rollout has stopped the leader.
		_, err := l.LeaseInterface.Update(ctx, got, metav1.UpdateOptions{DryRun: []string{metav1.DryRunAll}})
		l.recordEligibility(err)
	}
	return got, nil
}

// Create the Lease.
func (l *lease) Create(ctx context.Context, in *coordinationv1.Lease, o metav1.CreateOptions) (*coordinationv1.Lease, error) {
	return l.write(func() (*coordinationv1.Lease, error) { return l.LeaseInterface.Create(ctx, in, o) })
}

// Update acquires, renews or releases the Lease.
func (l *lease) Update(ctx context.Context, in *coordinationv1.Lease, o metav1.UpdateOptions) (*coordinationv1.Lease, error) {
	return l.write(func() (*coordinationv1.Lease, error) { return l.LeaseInterface.Update(ctx, in, o) })
}

func (l *lease) write(request func() (*coordinationv1.Lease, error)) (*coordinationv1.Lease, error) {
	// The other replicas count from the moment that the Lease is stored, which is after this one.
	sent := time.Now()
	written, err := request()
	l.recordEligibility(err)
	if err != nil {
		return written, err
	}
	if l.deadline != nil {
		l.deadline.Stop()
		l.deadline = nil
	}
	if l.holds(written) {
		l.deadline = time.AfterFunc(l.renewDeadline-time.Since(sent), func() {
			l.lose(errors.Errorf("cannot renew the Lease %s; if the API server is only slow, raise --leader-election-renew-deadline and --leader-election-lease-duration", written.Name))
		})
	}
	return written, nil
}

// recordEligibility takes the result of a write, or of a read that failed.
func (l *lease) recordEligibility(err error) {
	switch {
	case err == nil, kerrors.IsConflict(err):
		// The API server checks permissions before it finds that another replica wrote first.
		l.eligible.Store(true)
	case kerrors.IsAlreadyExists(err), errors.Is(err, context.Canceled):
		// Neither says whether this replica may update the Lease.
	default:
		l.eligible.Store(false)
		l.reminder.Do(func() {
			l.log.Info("Not ready, because this replica cannot use the Lease; check that the Lease's namespace exists, "+
				"and that the provider may get, create and update Leases there", "error", err.Error())
		})
	}
}

func (l *lease) ready(*http.Request) error {
	if !l.eligible.Load() {
		return errors.New("this replica cannot take the Lease; if this lasts, its log says why")
	}
	return nil
}

func (l *lease) lose(cause error) {
	select {
	case l.lost <- cause:
	default:
	}
}

func (l *lease) holds(in *coordinationv1.Lease) bool {
	return ptr.Deref(in.Spec.HolderIdentity, "") == l.identity
}

// hasExpired reports whether a Lease was last written more than its duration ago. Both times are
// from the API server's clock, because spec.renewTime is from the holder's, which can be wrong.
// Several API servers must agree on the time, within the gap between renew deadline and duration.
// The times are rounded down to seconds, so a difference of exactly the duration proves nothing.
func hasExpired(l *coordinationv1.Lease, serverTime time.Time) bool {
	var written time.Time
	for _, f := range l.ManagedFields {
		if f.Time != nil && f.Time.After(written) {
			written = f.Time.Time
		}
	}
	duration := time.Duration(ptr.Deref(l.Spec.LeaseDurationSeconds, 0)) * time.Second
	return !written.IsZero() && serverTime.Sub(written) > duration
}

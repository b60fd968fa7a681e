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
	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
	coordinationclient "k8s.io/client-go/kubernetes/typed/coordination/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"k8s.io/client-go/transport"
	"k8s.io/utils/ptr"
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
}

// newLock returns the lock for leader election, and a channel that says why the leader must
// stop at once. Without leader election, neither is used.
func newLock(cfg *rest.Config, o Options) (*resourcelock.LeaseLock, <-chan error, error) {
	if !o.LeaderElection {
		return &resourcelock.LeaseLock{}, nil, nil
	}
	namespace := o.LeaderElectionNamespace
	if namespace == "" {
		own, err := os.ReadFile(podNamespaceFile)
		if err != nil {
			return nil, nil, errors.Wrap(err, "cannot find the namespace for the Lease; outside a pod, set --leader-election-namespace")
		}
		namespace = string(own)
	}
	host, err := os.Hostname()
	if err != nil {
		return nil, nil, errors.Wrap(err, "cannot get the host name, which names this replica in the Lease")
	}
	l := &lease{identity: host + "_" + string(uuid.NewUUID()), renewDeadline: o.RenewDeadline, lost: make(chan error, 1)}

	cfg = rest.AddUserAgent(rest.CopyConfig(cfg), "leader-election")
	// One request that hangs must leave time for another.
	cfg.Timeout = o.RenewDeadline / 2
	cfg.Wrap(l.recordServerTime())
	c, err := coordinationclient.NewForConfig(cfg)
	if err != nil {
		return nil, nil, errors.Wrap(err, "cannot create the client for the Lease")
	}
	l.LeaseInterface = c.Leases(namespace)
	return &resourcelock.LeaseLock{
		LeaseMeta:  metav1.ObjectMeta{Namespace: namespace, Name: o.LeaderElectionID},
		Client:     l,
		LockConfig: resourcelock.ResourceLockConfig{Identity: l.identity},
	}, l.lost, nil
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
	if err != nil || l.holds(got) {
		return got, err
	}
	if l.deadline != nil {
		l.lose(errors.Errorf("the Lease %s has passed to %q", name, ptr.Deref(got.Spec.HolderIdentity, "")))
	}
	if hasExpired(got, *l.serverTime.Load()) {
		got.Spec.HolderIdentity = nil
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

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

package owner

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

const (
	// LockPause is how soon a create that waits for another create is retried.
	LockPause = time.Second

	// lockMemory is how long a released lock is remembered. It must be longer than any reconcile.
	lockMemory = 10 * time.Minute

	// restartPatience is how long after a start the pending creates of an earlier process are
	// waited for. A create that cannot be recovered must not block all others.
	restartPatience = 2 * time.Minute
)

// AwaitLock returns the time at which the create lock was free, or an error that postpones the
// create.
func (j *Judge) AwaitLock(ctx context.Context, d spec.Desired) (time.Time, error) {
	if j.Gateway.AcceptsIDs() {
		return time.Time{}, nil
	}
	name, now := lockName{j.Target.Endpoint, d.APIID, d.ApplicationID}, j.Now()
	others, err := j.pendingAfterRestart(ctx, name)
	// The locks of an earlier process are lost, but its creates may still take effect.
	inherited := slices.ContainsFunc(others, func(o v1alpha1.Subscription) bool {
		return kubestore.SentAt(&o).Before(j.started.Truncate(time.Second)) && now.Before(j.Target.WriteDeadline(kubestore.SentAt(&o)))
	})
	if err == nil && (inherited || j.registry.locks.heldByOther(j.CR.GetUID(), name, now)) {
		err = lockHeld(name)
	}
	return now, err
}

// ReserveAndLock reserves the requested ID and takes the create lock, which was seen free at freeAt.
func (j *Judge) ReserveAndLock(a *record.Attempt, freeAt time.Time) error {
	if !j.ReserveID(a) {
		return j.Conflict(a)
	}
	if name := lockOf(a); !j.Gateway.AcceptsIDs() && !j.registry.locks.take(j.CR.GetUID(), name, freeAt, j.Target.WriteDeadline(j.Now())) {
		return lockHeld(name)
	}
	return nil
}

// Unlock frees the create locks of a resource.
func (j *Judge) Unlock() { j.registry.locks.release(j.CR.GetUID(), j.Now()) }

// LockExpiredSince reports whether an unanswered create for the same API and application could take effect after t.
// A list from time t may then lack that create's subscription.
func (j *Judge) LockExpiredSince(a *record.Attempt, t time.Time) bool {
	return j.registry.locks.lastExpiry(lockOf(a)).After(t)
}

func lockHeld(name lockName) error {
	return scheduling.RetryAfter(errors.Errorf("waiting for another Subscription's create for application %q and API %q", name.application, name.api), LockPause)
}

// pendingAfterRestart returns the other unpaused resources that have a confirmed create for the lock's API and
// application. It returns none once this process has run for restartPatience.
func (j *Judge) pendingAfterRestart(ctx context.Context, name lockName) ([]v1alpha1.Subscription, error) {
	if j.Now().Sub(j.started) > restartPatience {
		return nil, nil
	}
	others, err := j.others(ctx, IndexPending, name.key())
	return slices.DeleteFunc(others, func(o v1alpha1.Subscription) bool {
		a := kubestore.ConfirmedCreate(&o)
		return a == nil || a.Endpoint != name.endpoint || meta.IsPaused(&o)
	}), err
}

// createLocks allow one create at a time for each API and application, where the gateway may choose
// the ID. Otherwise the results of two lost responses could not be told apart. A lock is taken once
// the create is recorded, and lasts until its outcome is known or it has settled.
type createLocks struct {
	mu sync.Mutex
	m  map[lockName]lock
	// taken has the names of the locks that each resource has taken and not released.
	taken map[types.UID][]lockName
	// swept is when old locks were last dropped.
	swept time.Time
}

type lockName struct{ endpoint, api, application string }

func lockOf(a *record.Attempt) lockName { return lockName{a.Endpoint, a.APIID, a.ApplicationID} }

// key is the lock's key in IndexPending.
func (n lockName) key() string { return "create/" + n.api + "/" + n.application }

type lock struct {
	uid   types.UID
	until time.Time

	released bool
	// earlierExpiry is when an earlier lock of this name last ran out without a release.
	earlierExpiry time.Time
}

// lastExpiry returns when a lock of this name last ran out, or will unless it is released.
func (l lock) lastExpiry() time.Time {
	if l.released {
		return l.earlierExpiry
	}
	return l.until
}

// take takes or extends a lock. It fails if another resource held the lock after freeAt, as the
// caller's list of existing subscriptions may lack that resource's result.
func (l *createLocks) take(uid types.UID, name lockName, freeAt, until time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	held := l.m[name]
	if held.uid != uid && freeAt.Before(held.until) {
		return false
	}
	if l.m == nil {
		l.m, l.taken = map[lockName]lock{}, map[types.UID][]lockName{}
	}
	if held.uid != uid {
		held.earlierExpiry = held.lastExpiry()
	}
	l.m[name] = lock{uid: uid, until: until, earlierExpiry: held.earlierExpiry}
	if !slices.Contains(l.taken[uid], name) {
		l.taken[uid] = append(l.taken[uid], name)
	}
	return true
}

// lastExpiry returns until when a create with an unknown outcome could take effect, or zero.
func (l *createLocks) lastExpiry(name lockName) time.Time {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.m[name].lastExpiry()
}

func (l *createLocks) heldByOther(uid types.UID, name lockName, now time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	held := l.m[name]
	return held.uid != uid && now.Before(held.until)
}

func (l *createLocks) release(uid types.UID, now time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, name := range l.taken[uid] {
		if held := l.m[name]; held.uid == uid && now.Before(held.until) {
			held.until, held.released = now, true
			l.m[name] = held
		}
	}
	delete(l.taken, uid)
	if now.Sub(l.swept) > lockMemory {
		l.swept = now
		maps.DeleteFunc(l.m, func(_ lockName, held lock) bool { return now.Sub(held.until) > lockMemory })
	}
}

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

package apikey

import (
	"context"
	"maps"
	"slices"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

const keepsOldValue = "the key keeps its old value, which still works: "

// tryValue sends a user's new value before the old key is deleted, so that a value which another key has ends no
// access. It returns the rest of the step. The value never gets a second name: see gateway.Client.PostAPIKey.
func (e *external) tryValue(ctx context.Context, s step, secret gateway.Secret) (_ step, unknown bool, err error) {
	if slices.Contains(s.remove, s.name) {
		// A PUT erases the key's record, so the DELETE and the POST still follow. Until then, only status
		// shows who owns the key.
		if err := persist.RecordKey(ctx, e.Kube, e.cr); err != nil {
			return s, false, err
		}
		err = e.explain(ctx, s, e.Gateway.PutAPIKey(ctx, s.id.Parent, translate.APIKey(s.name, e.cr.Spec.ForProvider, secret, s.record)))
	} else {
		// The old name is stale, so the new key has another name anyway.
		first := s
		first.remove = nil
		if unknown, err = e.post(ctx, first, secret); err == nil {
			s.name = ""
		} else if unknown {
			s.remove = append(s.remove, s.name)
		}
	}
	failedBefore := e.tryFailed
	e.tryFailed = false
	switch p := (*rules.Problem)(nil); {
	case !errors.As(err, &p):
		e.refused = e.refused || s.keys.published != nil // Even without a response, the old value may have ended.
	case errors.As(err, new(unexplainedError)) && !failedBefore:
		// Only its repetition tells a refusal with status 500 from a passing fault.
		e.tryFailed = true
	case p.Reason != v1alpha1.ReasonConflict:
		// The quota is full, or another gateway user has created the key. A replaced value must end all the same.
		return s, false, nil
	case e.waiters.add(e.cr.UID, waiter{endpoint: e.Target.Endpoint, has: recordOf(*s.keys.current()), wants: secret}):
		// The keys swap their values, so one of them has to give its value up first.
		return s, false, nil
	case !e.refused:
		p.Message = keepsOldValue + p.Message
	}
	return s, unknown, err
}

// A waiter is an ApiKey that keeps its old value, because its new value is taken.
type waiter struct {
	endpoint string
	has      translate.APIKeyRecord
	wants    gateway.Secret
}

type waiters struct {
	mu    sync.Mutex
	byUID map[types.UID]waiter
}

// add notes a waiter, unless that would complete a swap, which it reports.
func (w *waiters) add(uid types.UID, added waiter) (swaps bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.byUID, uid)
	if swaps = decideSwap(added, slices.Collect(maps.Values(w.byUID))); !swaps {
		w.byUID[uid] = added
	}
	return swaps
}

func (w *waiters) forget(uid types.UID) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.byUID, uid)
}

// decideSwap reports whether a waiter waits for its own old value, by way of other waiters.
func decideSwap(first waiter, others []waiter) bool {
	wanted := first.wants
	for range others {
		next := find(others, func(o waiter) bool { return o.endpoint == first.endpoint && o.has.IsOf(wanted) })
		if next == nil {
			return false
		}
		if wanted = next.wants; first.has.IsOf(wanted) {
			return true
		}
	}
	return false
}

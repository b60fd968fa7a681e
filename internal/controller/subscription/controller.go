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

package subscription

import (
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/ownership"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/flapping"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewayidentity"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/timing"
)

// A controller is the state that all reconciles of Subscriptions share.
type controller struct {
	reservations ownership.Reservations
	lastOwners   ownership.LastOwners
	contests     flapping.Tracker
	lag          rules.ReadLag
	locks        createLocks
	missing      missingAPIs
	rotations    timing.Pacer

	mu       sync.Mutex
	memories map[types.UID]*memory

	// macKey never leaves this process, so that a token's MAC is worthless elsewhere.
	macKey string

	now func() time.Time
	// started is the time of the first reconcile, which in a replica follows its election.
	started time.Time
	start   sync.Once
}

func newController(now func() time.Time) *controller {
	return &controller{
		rotations: timing.NewPacer(),
		memories:  map[types.UID]*memory{}, macKey: rand.Text() + rand.Text(), now: now,
	}
}

// An external is the external client for one reconcile of one Subscription.
type external struct {
	*controller
	scheduling.Environment

	target gatewayidentity.Target
	memory *memory
	// began is when the reconcile began, and parents are set by followAPI.
	began   time.Time
	parents []connection.Parent

	// leak is set by observeLeak.
	leak leakState

	// observation is set by Observe, and only read afterwards.
	observation observation
}

func (c *controller) connect(ctx context.Context, cr *v1alpha1.Subscription, env scheduling.Environment) (*external, error) {
	c.start.Do(func() { c.started = c.now() })
	at, err := gatewayidentity.Of(ctx, env.Kube, env.Gateway)
	if err != nil {
		return nil, err
	}
	return &external{controller: c, Environment: env, target: at, memory: c.memoryOf(cr), began: c.now()}, nil
}

// Disconnect does nothing: connections are shared.
func (e *external) Disconnect(context.Context) error { return nil }

// legacy reports whether the gateway is known to choose IDs and to update only the status.
func (e *external) legacy() bool { return e.Gateway.Generation() == connection.GenerationLegacy }

// inPlace reports whether the gateway is known to accept IDs and to update plan and token. A
// gateway of unknown generation is neither legacy nor inPlace.
func (e *external) inPlace() bool { return e.Gateway.Generation() == connection.GenerationInPlace }

// release frees the reservations and create locks of a resource.
func (c *controller) release(uid types.UID) {
	c.reservations.ReleaseAll(uid)
	c.locks.release(uid, c.now())
}

// forget drops all state of a resource that is gone.
func (c *controller) forget(uid types.UID) {
	c.release(uid)
	c.lastOwners.Forget(uid)
	c.contests.Forget(uid)
	c.lag.End(uid)
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.memories, uid)
}

// mac lets a token be compared with an earlier token without keeping either.
func (c *controller) mac(token gateway.Secret) []byte {
	h := hmac.New(sha256.New, []byte(c.macKey))
	_, _ = h.Write([]byte(token.Reveal()))
	return h.Sum(nil)
}

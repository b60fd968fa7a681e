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

package connection

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"sync"

	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
)

// An Obstacle is a state of the gateway that keeps a write from being accepted, such as another object with
// the same unique name. The caches report only the changes of a resource's own object.
type Obstacle struct {
	id    obstacleID
	state string
	read  func(context.Context) (string, error)
}

// An obstacleID has the client, so that no tenant learns of another login's response.
type obstacleID struct {
	gate *gate
	key  string
}

// Obstacle returns an obstacle that lasts while read returns state. Obstacles with the same key share their reads.
func (g *Gateway) Obstacle(key, state string, read func(context.Context) (string, error)) Obstacle {
	return Obstacle{id: obstacleID{g.gate, key}, state: state, read: read}
}

// Taken returns the obstacle of a unique value that another object has.
func (g *Gateway) Taken(key string, isTaken func(context.Context) (bool, error)) Obstacle {
	return g.Obstacle(key, "true", func(ctx context.Context) (string, error) {
		taken, err := isTaken(ctx)
		return strconv.FormatBool(taken), err
	})
}

// Occupied returns the obstacle of a unique value that another resource of the same kind may have. It is never
// read from the gateway: see Pool.Waiters.
func Occupied(key string) Obstacle { return Obstacle{id: obstacleID{key: key}} }

// AsObstacle changes when other requests show that the gateway was upgraded or replaced. It costs no request.
func (g *Gateway) AsObstacle() Obstacle {
	describe := func() string { return fmt.Sprintln(g.ExpectedGeneration(), g.Location(), g.GatewayID()) }
	return g.Obstacle("gateway "+g.version, describe(), func(context.Context) (string, error) { return describe(), nil })
}

// obstacles are those that managed resources wait for, at all gateways.
type obstacles struct {
	mu       sync.Mutex
	byWaiter map[Subscriber][]Obstacle
}

// Await has a managed resource enqueued within a poll after one of its obstacles changes. It replaces the
// resource's earlier obstacles.
func (p *Pool) Await(who Subscriber, all ...Obstacle) {
	p.obstacles.mu.Lock()
	defer p.obstacles.mu.Unlock()
	if p.obstacles.byWaiter[who] = all; len(all) == 0 {
		delete(p.obstacles.byWaiter, who)
	}
}

// Waiters returns the other resources of the owner's kind that await an obstacle with one of the keys.
func (p *Pool) Waiters(owner Subscriber, keys []string) (names []types.NamespacedName) {
	if len(keys) == 0 {
		return nil
	}
	p.obstacles.mu.Lock()
	defer p.obstacles.mu.Unlock()
	for waiter, all := range p.obstacles.byWaiter {
		if waiter.Kind == owner.Kind && waiter != owner && slices.ContainsFunc(all, func(o Obstacle) bool { return slices.Contains(keys, o.id.key) }) {
			names = append(names, waiter.Name)
		}
	}
	return names
}

// checkObstacles reads the obstacles at one gateway once per poll, and enqueues the resources whose obstacle has changed.
func (o *cacheSet) checkObstacles(ctx context.Context) {
	l := o.notify.gate
	p := l.pool
	if p.o.Now().Before(o.obstaclesDue) {
		return
	}
	o.obstaclesDue = p.o.Now().Add(p.o.DriftInterval)
	p.obstacles.mu.Lock()
	waiters := maps.Clone(p.obstacles.byWaiter)
	p.obstacles.mu.Unlock()

	reads := map[obstacleID]func() (string, error){}
	hasChanged := func(x Obstacle) bool {
		if x.id.gate != l {
			return false
		}
		if reads[x.id] == nil {
			reads[x.id] = sync.OnceValues(func() (string, error) { return x.read(ctx) })
		}
		// A failed read is repeated at the next poll.
		state, err := reads[x.id]()
		return err == nil && state != x.state
	}
	for who, all := range waiters {
		if slices.ContainsFunc(all, hasChanged) {
			p.o.Enqueue(who.Kind, gatewaycache.Changed, []types.NamespacedName{who.Name})
		}
	}
}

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
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

const (
	// A burst of creates begins after burstCreates creates with less than burstGap between them. A create
	// that takes burstGap or longer says too little about the gateway's clock, and does not count.
	burstCreates = 5
	burstGap     = 2 * time.Second

	// ReplicaSkew is how far apart the clocks of a gateway's replicas may be, with the delay of a response.
	ReplicaSkew = time.Minute + burstGap
	// A subscription younger than recentFor cannot be told from a new create's result by its time alone.
	recentFor = 2 * ReplicaSkew
)

// TimeInBurst returns a time that the gateway's clock has reached, during a burst of creates. The result is behind
// that clock by as long as the last response took to arrive, which is less than burstGap.
//
// ok is false outside a burst. It is also false if a list has shown a recent subscription of the application that this
// process did not create, because a time cannot tell that subscription from the result of a new create.
func (g *Gateway) TimeInBurst(application string) (t time.Time, ok bool) {
	return g.gate.endpoint.clock.read(g.gate.pool.o.Now(), application)
}

// A gatewayClock follows a gateway's clock by the creation times in its responses.
type gatewayClock struct {
	mu sync.Mutex
	// createdAt is by the gateway's clock, and answeredAt by the provider's.
	createdAt, answeredAt time.Time
	// creates counts the creates since the last gap.
	creates int
	// recent has the newest subscriptions that lists and creates have shown, by ID.
	recent map[string]recentSubscription
}

type recentSubscription struct {
	application string
	createdAt   time.Time
	createdHere bool
}

// noteListed remembers the recent subscriptions of a list.
func (c *gatewayClock) noteListed(listed []gateway.Subscription) { c.remember(listed, false) }

func (c *gatewayClock) remember(seen []gateway.Subscription, createdHere bool) {
	if len(seen) == 0 {
		return
	}
	newest := slices.MaxFunc(seen, func(a, b gateway.Subscription) int { return a.CreatedAt.Compare(b.CreatedAt) })
	horizon := newest.CreatedAt.Add(-recentFor)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.recent == nil {
		c.recent = map[string]recentSubscription{}
	}
	maps.DeleteFunc(c.recent, func(_ string, s recentSubscription) bool { return s.createdAt.Before(horizon) })
	for _, s := range seen {
		if s.CreatedAt.After(horizon) && !c.recent[s.ID].createdHere {
			c.recent[s.ID] = recentSubscription{strings.TrimSpace(s.ApplicationID), s.CreatedAt, createdHere}
		}
	}
}

// record takes a reading from the response to a create.
func (c *gatewayClock) record(created gateway.Subscription, sent, now time.Time) {
	c.remember([]gateway.Subscription{created}, true)
	if now.Sub(sent) >= burstGap {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if now.Sub(c.answeredAt) >= burstGap {
		c.creates = 0
	}
	c.createdAt, c.answeredAt = created.CreatedAt, now
	c.creates++
}

func (c *gatewayClock) read(now time.Time, application string) (time.Time, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	since := now.Sub(c.answeredAt)
	atGateway := c.createdAt.Add(since)
	for _, s := range c.recent {
		if !s.createdHere && s.application == application && atGateway.Sub(s.createdAt) < recentFor {
			return atGateway, false
		}
	}
	return atGateway, c.inBurstLocked(now) && !c.createdAt.IsZero()
}

func (c *gatewayClock) inBurst(now time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.inBurstLocked(now)
}

func (c *gatewayClock) inBurstLocked(now time.Time) bool {
	return c.creates >= burstCreates && now.Sub(c.answeredAt) < burstGap
}

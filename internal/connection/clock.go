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
	// recentFor is how long a subscription's creation time is too close to the present to show that it exists already.
	recentFor = 2 * ReplicaSkew
)

// TimeInBurst returns a time that the gateway's clock has reached, during a burst of creates. The result is behind
// that clock by as long as the last response took to arrive, which is less than burstGap.
//
// ok is false outside a burst. It is also false if a list has shown a recent subscription of the application to the
// API, because a time cannot tell that subscription from the result of a new create.
func (g *Gateway) TimeInBurst(api, application string) (t time.Time, ok bool) {
	return g.gate.endpoint.clock.read(g.gate.pool.o.Now(), caller{g.gate.apiIDs.get(api), application})
}

// A caller is an application at one API.
type caller struct{ apiInternalID, application string }

// A gatewayClock follows a gateway's clock by the creation times in its responses.
type gatewayClock struct {
	mu sync.Mutex
	// createdAt is by the gateway's clock, and answeredAt by the provider's.
	createdAt, answeredAt time.Time
	// creates counts the creates since the last gap.
	creates int
	// recent has the creation times of the newest subscriptions that lists have shown.
	recent map[caller]time.Time
}

func (c *gatewayClock) noteListed(listed []gateway.Subscription) {
	if len(listed) == 0 {
		return
	}
	newest := slices.MaxFunc(listed, func(a, b gateway.Subscription) int { return a.CreatedAt.Compare(b.CreatedAt) })
	horizon := newest.CreatedAt.Add(-recentFor)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.recent == nil {
		c.recent = map[caller]time.Time{}
	}
	maps.DeleteFunc(c.recent, func(_ caller, createdAt time.Time) bool { return createdAt.Before(horizon) })
	for _, s := range listed {
		key := caller{s.APIID, strings.TrimSpace(s.ApplicationID)}
		if s.CreatedAt.After(horizon) && s.CreatedAt.After(c.recent[key]) {
			c.recent[key] = s.CreatedAt
		}
	}
}

func (c *gatewayClock) record(createdAt, sent, now time.Time) {
	if now.Sub(sent) >= burstGap {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if now.Sub(c.answeredAt) >= burstGap {
		c.creates = 0
	}
	c.createdAt, c.answeredAt = createdAt, now
	c.creates++
}

func (c *gatewayClock) read(now time.Time, s caller) (time.Time, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	since := now.Sub(c.answeredAt)
	atGateway := c.createdAt.Add(since)
	inBurst := c.creates >= burstCreates && since < burstGap && !c.createdAt.IsZero()
	return atGateway, inBurst && c.recent[s].Before(atGateway.Add(-recentFor))
}

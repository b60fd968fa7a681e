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
	"sync"
	"time"
)

const (
	// A burst of creates begins after burstCreates creates with less than burstGap between them. A create
	// that takes burstGap or longer says too little about the gateway's clock, and does not count.
	burstCreates = 5
	burstGap     = 2 * time.Second
)

// TimeInBurst returns a time that the gateway's clock has reached, during a burst of creates. The result is behind
// that clock by as long as the last response took to arrive, which is less than burstGap. ok is false outside a burst.
func (g *Gateway) TimeInBurst() (t time.Time, ok bool) {
	return g.gate.endpoint.clock.read(g.gate.pool.o.Now())
}

// A gatewayClock follows a gateway's clock by the creation times in its responses.
type gatewayClock struct {
	mu sync.Mutex
	// createdAt is by the gateway's clock, and answeredAt by the provider's.
	createdAt, answeredAt time.Time
	// creates counts the creates since the last gap.
	creates int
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

func (c *gatewayClock) read(now time.Time) (time.Time, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	since := now.Sub(c.answeredAt)
	return c.createdAt.Add(since), c.creates >= burstCreates && since < burstGap && !c.createdAt.IsZero()
}

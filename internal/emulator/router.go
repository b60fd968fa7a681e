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

package emulator

import (
	"maps"
	"time"
)

// A plane has the rows that decide whether a call is accepted, by their IDs.
type plane struct {
	apis map[string]apiRow
	subs map[string]subscriptionRow
}

func newPlane() plane {
	return plane{apis: map[string]apiRow{}, subs: map[string]subscriptionRow{}}
}

func (p plane) accepts(apiHandle string, token tokenHash) bool {
	for _, a := range p.apis {
		if a.handle() != apiHandle || !a.deployed {
			continue
		}
		for _, s := range p.subs {
			if s.apiUUID == a.uuid && s.status == statusActive && s.hash == token {
				return true
			}
		}
	}
	return false
}

// A router serves the published rows as they were at the last tick of a fixed ticker. It needs
// no goroutine: it makes up for a tick before the rows next change or are read.
type router struct {
	poll     time.Duration
	now      func() time.Time
	lastTick time.Time

	// published has the writes whose events were stored, and serving those that were polled.
	published, serving plane
	// behind is true while an event waits for the next tick.
	behind bool
}

func newRouter(poll time.Duration, now func() time.Time) *router {
	r := &router{poll: poll, now: now, published: newPlane()}
	if poll > 0 {
		r.lastTick = now()
	}
	return r
}

// edit returns the published rows, for the caller to change.
func (r *router) edit() *plane {
	r.catchUp()
	r.behind = r.poll > 0
	return &r.published
}

// served returns the rows by which calls are decided now.
func (r *router) served() plane {
	if r.catchUp(); r.behind {
		return r.serving
	}
	return r.published
}

func (r *router) catchUp() {
	if r.poll <= 0 {
		return
	}
	elapsed := r.now().Sub(r.lastTick)
	if elapsed < r.poll {
		return
	}
	r.lastTick = r.lastTick.Add(elapsed.Truncate(r.poll))
	if r.behind {
		r.serving, r.behind = plane{apis: maps.Clone(r.published.apis), subs: maps.Clone(r.published.subs)}, false
	}
}

// LetThrough reports whether the router accepts a call with the token: the API is deployed, and
// an ACTIVE subscription has the token. See Options.RouterPoll for the router's delay.
func (g *Gateway) LetThrough(apiHandle, token string) bool {
	g.store.mu.Lock()
	defer g.store.mu.Unlock()
	return g.store.router.served().accepts(apiHandle, hashOf(token))
}

// RouterBehind reports whether a write still waits for the router's next poll.
func (g *Gateway) RouterBehind() bool {
	g.store.mu.Lock()
	defer g.store.mu.Unlock()
	g.store.router.catchUp()
	return g.store.router.behind
}

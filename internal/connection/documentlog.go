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

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

const (
	// maxLoggedWrites bounds the log. A reader that is further behind lists the documents again.
	maxLoggedWrites = 256
	// lateWrite is how long an unanswered write may still take effect.
	lateWrite = 30 * time.Second
)

// A documentLog has the provider's latest writes, at one endpoint, of the objects that can use secrets.
type documentLog struct {
	mu sync.Mutex
	// total counts all writes, of which latest has the last.
	total  int
	latest []gateway.Call
	// doubtUntil is when the last write with an unknown outcome can no longer take effect.
	doubtUntil time.Time
}

func (l *documentLog) record(c gateway.Call, err error, now time.Time) {
	matters := c.Kind.CanUseSecrets() || c.Kind == gateway.KindManagedSecret
	if !c.Verb.Writes() || !matters || !gateway.MayHaveBeenApplied(err) {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if err != nil {
		l.doubtUntil = now.Add(lateWrite)
	} else if c.Kind.CanUseSecrets() {
		l.total++
		l.latest = append(l.latest[max(0, len(l.latest)+1-maxLoggedWrites):], c)
	}
}

// completeFrom returns the time from which the log has every change that the provider has made.
func (l *documentLog) completeFrom() time.Time {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.doubtUntil
}

// after returns the last verb for each object that was written after a position, and the log's end.
// ok is false if the log no longer reaches back so far.
func (l *documentLog) after(position int) (written map[routing.ID]gateway.Verb, end int, ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	first := len(l.latest) - (l.total - position)
	if first < 0 {
		return nil, l.total, false
	}
	written = map[routing.ID]gateway.Verb{}
	for _, c := range l.latest[first:] {
		written[routing.ID{Kind: c.Kind, Handle: c.ID}] = c.Verb
	}
	return written, l.total, true
}

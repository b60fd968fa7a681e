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

package function

import (
	"sync"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/grant"
)

const (
	// A product's reconciles take longer with each access, whose Subscription Crossplane sends to the function.
	headStartPerAccess = 10 * time.Millisecond
	maxHeadStart       = 10 * time.Second
	// Waiting calls can occupy all of Crossplane's workers, so a series of edits must not keep them waiting.
	betweenHeadStarts = 30 * time.Second
)

// headStarts lets an edited product go before its accesses.
//
// After an edit, Crossplane writes the product three more times: its status, its conditions and its
// managedFields. Each write queues all accesses, which then compete with the product for Crossplane's CPU and
// delay its next write. While the first accesses wait for the function, the others stay in the queue, where the writes merge
// into one reconcile. The owner's withdrawals do not wait, because the provider reads the product itself.
// https://github.com/crossplane/crossplane/blob/v2.4.0/internal/controller/apiextensions/composite/composition_functions.go
type headStarts struct {
	mu     sync.Mutex
	latest map[grant.Ref]headStart
}

type headStart struct {
	generation int64
	end        time.Time
}

// A productProgress says whether Crossplane has reconciled a product's last edit.
type productProgress struct {
	grant.Ref
	Generation, ObservedGeneration, Accesses int64
}

// end returns the time until which a product's accesses wait, which is usually in the past.
func (h *headStarts) end(p productProgress, now time.Time) time.Time {
	h.mu.Lock()
	defer h.mu.Unlock()
	last := h.latest[p.Ref]
	// An edit gets one head start, because a paused product never catches up.
	isNewEdit := p.Generation != p.ObservedGeneration && p.Generation != last.generation
	if !isNewEdit || now.Sub(last.end) < betweenHeadStarts {
		return last.end
	}
	if h.latest == nil {
		h.latest = map[grant.Ref]headStart{}
	}
	end := now.Add(min(time.Duration(p.Accesses)*headStartPerAccess, maxHeadStart))
	h.latest[p.Ref] = headStart{p.Generation, end}
	return end
}

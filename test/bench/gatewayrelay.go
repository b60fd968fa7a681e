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

package main

import (
	"bytes"
	"io"
	"net/http"
	"sync"
	"sync/atomic"
	"time"
)

// A gatewayRelay logs the requests to a gateway, and can make the gateway hang.
type gatewayRelay struct {
	next     http.Handler
	requests log[request]
	inFlight atomic.Int64

	mu   sync.Mutex
	puts map[string]chan request
	// hung is nil while the gateway answers, and is closed when a hang ends.
	hung chan struct{}
}

func (g *gatewayRelay) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	req := requestOf(r.Method, r.URL.Path)
	req.arrived = time.Now()
	g.inFlight.Add(1)
	defer func() {
		req.answered = time.Now()
		g.record(req)
		g.inFlight.Add(-1)
	}()
	// The server notices that a client has gone only after the body was read.
	body, err := io.ReadAll(r.Body)
	if err != nil {
		panic(http.ErrAbortHandler)
	}
	r.Body = io.NopCloser(bytes.NewReader(body))
	g.mu.Lock()
	hung := g.hung
	g.mu.Unlock()
	if hung != nil {
		select {
		case <-hung:
		case <-r.Context().Done():
		}
		panic(http.ErrAbortHandler)
	}
	sw := &statusWriter{ResponseWriter: w, status: http.StatusOK}
	g.next.ServeHTTP(sw, r)
	req.status, req.bytes = sw.status, len(body)+sw.bytes
}

func (g *gatewayRelay) record(r request) {
	g.requests.add(r)
	g.mu.Lock()
	defer g.mu.Unlock()
	if c, ok := g.puts[r.id]; ok && r.method == http.MethodPut && r.status == http.StatusOK {
		c <- r
		delete(g.puts, r.id)
	}
}

// nextPUT returns a channel that receives the next accepted PUT of a subscription.
func (g *gatewayRelay) nextPUT(id string) <-chan request {
	g.mu.Lock()
	defer g.mu.Unlock()
	c := make(chan request, 1)
	g.puts[id] = c
	return c
}

// hang accepts all requests and neither carries out nor answers them, until release is called.
func (g *gatewayRelay) hang() (release func()) {
	g.mu.Lock()
	defer g.mu.Unlock()
	hung := make(chan struct{})
	g.hung = hung
	return func() {
		g.mu.Lock()
		defer g.mu.Unlock()
		g.hung = nil
		close(hung)
	}
}

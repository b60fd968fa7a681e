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
	"context"
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/util/wait"
)

// callInterval is how often the consumer calls the API.
const callInterval = 50 * time.Millisecond

// The quickstart's first operation, and the header in which subscription-validation looks for a token.
const (
	callPath    = "/books/books"
	tokenHeader = "Subscription-Key"
)

// accepts calls the API at the emulated router, and reports whether the token is accepted.
func (t *scenario) accepts(ctx context.Context, token string) (bool, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, t.box.Router+callPath, http.NoBody)
	if err != nil {
		return false, errors.Wrap(err, "cannot call the API")
	}
	req.Header.Set(tokenHeader, token)
	rsp, err := http.DefaultClient.Do(req)
	if err != nil {
		return false, errors.Wrap(err, "cannot call the API")
	}
	defer rsp.Body.Close()
	// Reading the body frees the connection for the next call.
	_, _ = io.Copy(io.Discard, rsp.Body)
	if rsp.StatusCode != http.StatusOK && rsp.StatusCode != http.StatusForbidden {
		return false, errors.Errorf("the router answers GET %s with %s", callPath, rsp.Status)
	}
	return rsp.StatusCode == http.StatusOK, nil
}

// A tally counts calls to the API.
type tally struct{ made, refused int }

func (t tally) String() string { return fmt.Sprintf("%d of %d calls refused", t.refused, t.made) }

// A consumer is an application that calls the API with the token in its connection Secret.
type consumer struct {
	readToken func(context.Context) (string, error)
	accepts   func(ctx context.Context, token string) (bool, error)

	mu    sync.Mutex
	token string
	calls tally

	// total is the sum of the counted steps.
	total tally
}

// start calls the API in the background, until stop is called.
func (c *consumer) start(ctx context.Context) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var running sync.WaitGroup
	running.Go(func() { wait.NonSlidingUntilWithContext(ctx, c.call, callInterval) })
	return func() {
		cancel()
		running.Wait()
	}
}

func (c *consumer) call(ctx context.Context) {
	c.mu.Lock()
	defer c.mu.Unlock()
	// Like a pod with a mounted Secret, keep the last token while the Secret cannot be read.
	if token, err := c.readToken(ctx); err == nil {
		c.token = token
	}
	c.calls.made++
	if accepted, err := c.accepts(ctx, c.token); !accepted || err != nil {
		c.calls.refused++
	}
}

// take returns the calls since the last take.
func (c *consumer) take() tally {
	c.mu.Lock()
	defer c.mu.Unlock()
	calls := c.calls
	c.calls = tally{}
	return calls
}

// counted adds the calls during a step to its report. A refused call fails the step, unless
// mayRefuse returns true. A nil consumer leaves the step as it is.
func (c *consumer) counted(s step, mayRefuse func() bool) step {
	if c == nil {
		return s
	}
	do, report := s.do, s.report
	s.do = func(ctx context.Context) error {
		c.take()
		return do(ctx)
	}
	s.report = func(ctx context.Context) ([]string, error) {
		// A step can be shorter than callInterval.
		c.call(ctx)
		calls := c.take()
		c.total = tally{made: c.total.made + calls.made, refused: c.total.refused + calls.refused}
		line := "consumer: " + calls.String()
		if calls.refused > 0 {
			if !mayRefuse() {
				return nil, errors.Errorf("the gateway refused %d of the consumer's %d calls", calls.refused, calls.made)
			}
			line += " (the router polled between the provider's two requests)"
		}
		lines, err := report(ctx)
		return append(lines, line), err
	}
	return s
}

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

package gateway

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// A customer makes one call again and again.
type customer struct {
	call emulator.Call
	want int
	// authorization is the header that the backend must get, unless it is empty.
	authorization string
}

func subscriber(token string, want int) customer {
	return customer{call: emulator.Call{Host: "shop.example.org", Path: "/orders/v1.0/7", Header: http.Header{"Subscription-Key": {token}}}, want: want}
}

func keyHolder(method, host, path, key string) customer {
	return customer{call: emulator.Call{Method: method, Host: host, Path: path, Header: http.Header{"X-Api-Key": {key}}}, want: http.StatusOK}
}

// customers watch the routers while a test changes the cluster.
type customers struct {
	mu     sync.Mutex
	byName map[string]customer
	// config, if set, is what each router must have. While changing names a customer, its calls, its key and the tokens may differ.
	config   []string
	changing string
	calls    int
}

func (c *customers) edit(change func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	change()
}

func (c *customers) mayDiffer(line string) bool {
	isKey := func(name string) bool { return strings.HasPrefix(line, "key ") && strings.Contains(line, name) }
	return isKey(markerKey) || c.changing != "" && (isKey(c.changing) || strings.HasPrefix(line, "token "))
}

// judge reads the routers under the lock, so that it never compares an old snapshot with a new expectation.
func (c *customers) judge(w *world) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	routers, err := w.readRouters()
	for _, r := range routers {
		for name, one := range c.byName {
			if name == c.changing {
				continue
			}
			c.calls++
			answer, err := r.call(w.ctx, one.call)
			if err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
			if answer.Status != one.want {
				return fmt.Errorf("%s got %d, want %d", name, answer.Status, one.want)
			}
			if got := answer.UpstreamHeader.Get("Authorization"); r.config != nil && one.authorization != "" && got != one.authorization {
				return fmt.Errorf("the backend of %s got the credential %q, want %q", name, got, one.authorization)
			}
		}
		mayDiffer := cmpopts.IgnoreSliceElements(c.mayDiffer)
		if diff := cmp.Diff(c.config, r.lines(), mayDiffer); c.config != nil && diff != "" {
			return fmt.Errorf("the router's configuration has changed (-before, +now):\n%s", diff)
		}
	}
	return err
}

func (c *customers) keepCalling(w *world) (stop func()) {
	ctx, cancel := context.WithCancel(w.ctx)
	var group sync.WaitGroup
	group.Go(func() {
		for tick := time.Tick(w.poll / 6); ctx.Err() == nil; <-tick {
			// The end of a failed test interrupts the call.
			if err := c.judge(w); err != nil && w.ctx.Err() == nil {
				w.t.Error(err)
				return
			}
		}
	})
	return func() { cancel(); group.Wait(); w.t.Logf("the customers made %d calls", c.calls) }
}

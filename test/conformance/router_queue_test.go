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

package conformance

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"sync/atomic"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

const (
	// eventsPerPoll is the room in the controller's queue. A real controller empties the queue while
	// a poll fills it, and so delivers a few more.
	eventsPerPoll, eventsPerPollAtMost = 100, 150
	// queuedKeys is enough for full polls, although a real gateway polls while they are written.
	queuedKeys, keysPerParent = 450, 10
)

func queueChecks() []check {
	return []check{{fact: "a poll delivers about 100 events, and the others wait in order", run: func(t *testing.T, g *gatewayUnderTest) {
		g, nextPoll := g.withSlowPolls(t)
		r := g.routed(t, "RestApi")
		var parents []string
		for range queuedKeys / keysPerParent {
			parents = append(parents, r.create(t, r.withPolicies(checksKeys())))
		}
		// The event of a REST API brings its keys along, so it has to be delivered before they exist.
		nextPoll(nil)
		g.wantCall(t, "a call without a key", http.StatusUnauthorized, r.get(parents[len(parents)-1]))
		var calls []emulator.Call
		for i := range queuedKeys {
			parent, value := parents[i/keysPerParent], token()
			g.want(t, http.StatusCreated, http.MethodPost, r.path+"/"+parent+"/api-keys", obj{"name": fmt.Sprint("key-", i), "apiKey": value})
			calls = append(calls, r.getWith(parent, keyHeader, value))
		}

		// The last poll is not full, and the first may have begun before the last write.
		var batches []int
		for before := nextPoll(calls); before < len(calls); {
			after := nextPoll(calls)
			if after < len(calls) {
				batches = append(batches, after-before)
			}
			before = after
		}
		t.Logf("full polls delivered %v keys", batches)
		if len(batches) == 0 {
			t.Fatal("no poll left events behind; is GATEWAY_EVENT_POLL right, and can the gateway take more than 100 writes in that time?")
		}
		for _, n := range batches {
			if n < eventsPerPoll || n > eventsPerPollAtMost {
				t.Fatalf("a poll delivered %d keys, want %d to %d", n, eventsPerPoll, eventsPerPollAtMost)
			}
		}
	}}}
}

// withSlowPolls returns a gateway whose polls can be told apart, and a function that waits for its
// next poll and returns how many of the calls pass then.
func (g *gatewayUnderTest) withSlowPolls(t *testing.T) (slow *gatewayUnderTest, nextPoll func([]emulator.Call) int) {
	t.Helper()
	if g.emulator == nil {
		poll, _ := time.ParseDuration(os.Getenv("GATEWAY_EVENT_POLL"))
		if poll < 3*time.Second {
			t.Skip("needs a GATEWAY_EVENT_POLL of 3s or more")
		}
		return g, func(calls []emulator.Call) int { return g.awaitPoll(t, poll, calls) }
	}
	var polls atomic.Int64
	start := time.Now()
	// The emulator outlives the context, since cleanups delete its objects.
	s, err := emulator.Start(context.WithoutCancel(t.Context()), emulator.Options{RouterPoll: time.Second, Now: func() time.Time { return start.Add(time.Duration(polls.Load()) * time.Second) }})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	slow = &gatewayUnderTest{target: target{url: s.URL(), emulator: s}, basePath: currentPath, prefix: g.prefix, client: g.client, written: map[string]bool{}, ours: map[string]bool{}}
	return slow, func(calls []emulator.Call) int {
		polls.Add(1)
		return passing(t, s.Call, calls)
	}
}

// awaitPoll reads a real gateway's snapshots until more calls pass, and then until their number rests.
func (g *gatewayUnderTest) awaitPoll(t *testing.T, poll time.Duration, calls []emulator.Call) int {
	t.Helper()
	first, since := passing(t, g.readSnapshots(t).Call, calls), time.Now()
	last := first
	for tick := time.Tick(100 * time.Millisecond); last < len(calls) && (last == first || time.Since(since) < poll/3); <-tick {
		if n := passing(t, g.readSnapshots(t).Call, calls); n != last {
			last, since = n, time.Now()
		}
		if time.Since(since) > poll+time.Minute {
			t.Fatalf("the router got only %d of %d keys", last, len(calls))
		}
	}
	return last
}

// passing returns how many calls pass, which must be the first ones.
func passing(t *testing.T, call func(emulator.Call) emulator.Answer, calls []emulator.Call) (n int) {
	t.Helper()
	for i, c := range calls {
		if call(c).Status != http.StatusOK {
			continue
		}
		if i != n {
			t.Fatalf("key %d reached the router before key %d", i, n)
		}
		n++
	}
	return n
}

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

package crash

import (
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// In a sample, each journey and generation is run with this many single kills and double kills.
const sampled, twice = 1, 1

// A point is the n-th write since the journey began or the provider was restarted. With n = 0 the
// provider is not killed.
type point struct {
	n      int
	moment moment
}

func (p point) String() string { return fmt.Sprintf("%02d-%s", p.n, p.moment) }

// A killSequence has a kill point for each successive process.
type killSequence []point

func (f killSequence) String() string {
	names := make([]string, 0, len(f))
	for _, p := range f {
		names = append(names, p.String())
	}
	return strings.Join(names, "+")
}

// Wherever the provider is killed, and whatever is edited before its restart, the gateway ends up
// with exactly the desired objects: no duplicate, no orphan, no need for a human, and no change to
// a foreign object.
//
// contract: S8, S11, S12, S18, S19, S23, S27, S33, S37, S38, S39, S40, S45, S46, S47, R1, R2, P1, P4, P5, K3, K4, L3, L8, X2, X8, X10, Y1, Y3, Y9, A11
func TestKill(t *testing.T) {
	t.Parallel()
	for _, j := range slices.Concat(journeys(), apiKeyJourneys(), certificateJourneys(), credentialJourneys(), aiJourneys(), replacementJourneys(), takeoverJourneys()) {
		for name, g := range generationsOf(j) {
			t.Run(j.name+"/"+name, func(t *testing.T) {
				t.Parallel()
				writes := runKilled(t, j, g, nil)
				if t.Failed() {
					return
				}
				sequences := choose(t.Name(), writes)
				if j.rotates && !shared.all {
					// These journeys are long, so the sample has no double kills.
					sequences = sequences[:sampled]
				}
				if !thorough() && len(sequences) > 1 {
					// The seed chooses between the single and the double kill.
					i := seededRand("kills of " + j.name).IntN(len(sequences))
					sequences = sequences[i : i+1]
				}
				t.Logf("%d writes, killed at %v", len(writes), sequences)
				for _, f := range sequences {
					t.Run(f.String(), func(t *testing.T) {
						t.Parallel()
						runKilled(t, j, g, f)
					})
				}
			})
		}
	}
}

func generations() map[string]emulator.Generation {
	return map[string]emulator.Generation{"Legacy": emulator.Legacy, "InPlace": emulator.InPlace}
}

// pointsOf returns all kill points of these writes.
func pointsOf(writes []write) []point {
	var points []point
	for i, w := range writes {
		points = append(points, point{i + 1, before}, point{i + 1, after})
		if w.To == gatewayName {
			points = append(points, point{i + 1, late})
		}
	}
	return points
}

// seededRand returns the same numbers for the same name and seed.
func seededRand(name string) *rand.Rand {
	h := fnv.New64a()
	_, _ = h.Write([]byte(name))
	return rand.New(rand.NewPCG(shared.seed, h.Sum64()))
}

// choose returns the kill points to try, the same for the same seed. Some are followed by a second
// kill, because a recovery can crash too.
func choose(name string, writes []write) []killSequence {
	r := seededRand(name)
	points := pointsOf(writes)
	r.Shuffle(len(points), func(i, j int) { points[i], points[j] = points[j], points[i] })
	once, again := len(points), len(points)/4
	if !shared.all {
		once, again = min(sampled, once), min(twice, again)
	}
	sequences := make([]killSequence, 0, once+again)
	for _, p := range points[:once] {
		sequences = append(sequences, killSequence{p})
	}
	for i := range again {
		sequences = append(sequences, killSequence{points[len(points)-1-i], points[r.IntN(len(points))]})
	}
	return sequences
}

// runKilled runs a journey, killing and restarting the provider at each point. It returns the
// writes of the last process.
func runKilled(t *testing.T, j journey, g emulator.Generation, f killSequence) []write {
	c := newScene(t, g)
	defer c.tearDown()
	next := func() point {
		if len(f) == 0 {
			return point{}
		}
		p := f[0]
		f = f[1:]
		return p
	}

	c.setUp(j)
	p := next()
	c.trap.arm(p.n, p.moment, c.kill)
	c.do(j)
	settled := func() error { return j.settled(c) }
	var writes []write
	for p.n > 0 {
		first := !c.firstKill.happened
		c.waitForKill(p, settled)
		if first && j.meanwhile != nil {
			j.meanwhile(c)
		}
		p = next()
		c.start(p)
	}
	c.eventually("the result is reached", settled)
	writes = c.trap.seen()
	c.checkStableAndDelete(settled, j.finish)
	return writes
}

// setUp starts the provider, and creates the objects that exist before the change.
func (c *scene) setUp(j journey) {
	c.t.Helper()
	if j.there != nil {
		j.there(c)
	}
	c.rotates = j.rotates
	c.set(j.about, j.shape)
	c.start(point{})
	c.connected()
	if j.act == nil {
		return
	}
	c.createResources()
	c.eventually("all is ready", c.converged)
	if j.prepare != nil {
		j.prepare(c)
	}
	c.waitUntilIdle()
}

// set chooses the managed resources of the test. The default is a Subscription.
func (c *scene) set(about func(c *scene) []resource.ModernManaged, shape func(c *scene)) {
	if about == nil {
		about = aSubscription
	}
	c.about = about(c)
	if shape != nil {
		shape(c)
	}
}

// converged checks that all managed resources are ready.
func (c *scene) converged() error {
	return errors.Join(c.fresh(), c.ready(), c.tokenApplied(), c.noPendingCreate())
}

// do makes the journey's change.
func (c *scene) do(j journey) {
	c.t.Helper()
	if j.invariant != nil {
		c.audit.begin(func() error { return j.invariant(c) })
	}
	if j.act != nil {
		j.act(c)
	} else {
		c.createResources()
	}
}

// checkStableAndDelete checks that the result lasts, and that deleting the managed resources
// leaves nothing on the gateway.
func (c *scene) checkStableAndDelete(settled func() error, finish func(c *scene)) {
	c.t.Helper()
	if err := c.checkWhenIdle(settled); err != nil {
		c.t.Errorf("the result did not last: %v", err)
	}
	if finish != nil {
		finish(c)
	}
	if err := c.audit.end(); err != nil {
		c.t.Error(err)
	}
	if c.fresh() == nil {
		c.delete()
		c.eventually("all is gone", c.gone)
	}
}

// A slow create that the gateway finishes after the managed resource was deleted and the provider
// was killed leaves no orphan.
//
// contract: S11, S33
func TestKilledWhileCreateIsDeleted(t *testing.T) {
	t.Parallel()
	for _, j := range journeys() {
		if !slices.Contains([]string{"Create", "APICreate", "PlanCreate"}, j.name) {
			continue
		}
		for name, g := range generationsOf(j) {
			t.Run(j.name+"/"+name, func(t *testing.T) {
				t.Parallel()
				runSlowCreate(t, j, g)
			})
		}
	}
}

func runSlowCreate(t *testing.T, j journey, g emulator.Generation) {
	c := newScene(t, g)
	defer c.tearDown()
	c.setUp(j)
	at := c.topics()[0].at
	post := emulator.Match{Method: http.MethodPost, Kind: at}
	commit := make(chan struct{})
	c.gw.Inject(emulator.FailOnce(post, emulator.Delay(commit)))
	c.createResources()
	c.eventually("the create is sent", func() error {
		if c.gw.Count(post) == 0 {
			return errors.New("it is not")
		}
		return nil
	})
	c.delete()
	c.kill()
	shared.kills.Add(1)
	looks := emulator.Match{Method: http.MethodGet, Kind: at, Where: isAboutOne}
	seen := len(c.gw.Requests(looks))
	c.start(point{})
	c.eventually("the next process has read the gateway", func() error {
		if all := c.gw.Requests(looks); len(all) == seen || all[seen].Outcome == emulator.OutcomePending {
			return errors.New("it has not")
		}
		return nil
	})
	close(commit)
	c.eventually("the gateway has carried it out", func() error {
		for _, r := range c.gw.Requests(post) {
			if r.Committed {
				return nil
			}
		}
		return errors.New("it has not")
	})
	c.eventually("all is gone", c.gone)
}

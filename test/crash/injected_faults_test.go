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
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

const (
	// lateness is the delay of every watch event in runWithLateEvents.
	lateness = 300 * time.Millisecond
	// maxLag is how long events are delayed if the provider makes no write. It is longer than the
	// provider's poll interval.
	maxLag = 1500 * time.Millisecond
)

// A fault happens at the n-th write of a journey.
type fault struct {
	n int

	// answer replaces the API server's response, before or after the write is stored. Optional.
	answer *answer
	moment moment

	// behind is the resource whose watch events are delayed from then on, for this many further
	// writes or until maxLag has passed. Optional.
	behind string
	writes int
}

func (h fault) String() string {
	parts := []string{fmt.Sprintf("%02d", h.n)}
	if h.answer != nil {
		parts = append(parts, h.answer.name, string(h.moment))
	}
	if h.behind != "" {
		parts = append(parts, fmt.Sprintf("%s-behind-%d", h.behind, h.writes))
	}
	return strings.Join(parts, "-")
}

// faultsOf returns all faults for these writes and watches.
func faultsOf(writes []write, watches []string) []fault {
	var all []fault
	for i, w := range writes {
		n := i + 1
		for _, resource := range watches {
			all = append(all, fault{n: n, behind: resource, writes: 1}, fault{n: n, behind: resource, writes: 3})
		}
		if !w.toAPIServer() {
			continue
		}
		for _, a := range answers() {
			all = append(all,
				fault{n: n, answer: &a, moment: before},
				fault{n: n, answer: &a, moment: after},
				// The provider learns of its write neither from the response nor from the watch.
				fault{n: n, answer: &a, moment: after, behind: w.watchedBy(watches), writes: 2})
		}
	}
	return all
}

// chooseFaults returns the faults to try, the same for the same seed: a random fault, and the
// fault of atRecord. If all writes are tried, each write gets one wrong response and one delay.
func chooseFaults(name string, writes []write, watches []string) []fault {
	chosen, r := faultsOf(writes, watches), seededRand(name)
	r.Shuffle(len(chosen), func(i, j int) { chosen[i], chosen[j] = chosen[j], chosen[i] })
	if shared.all {
		type sort struct {
			n        int
			answered bool
		}
		tried := map[sort]bool{}
		chosen = slices.DeleteFunc(chosen, func(h fault) bool {
			of := sort{h.n, h.answer != nil}
			defer func() { tried[of] = true }()
			return tried[of]
		})
	} else {
		chosen = chosen[:1]
	}
	h, ok := atRecord(writes, watches)
	if ok && !slices.ContainsFunc(chosen, func(c fault) bool { return c.String() == h.String() }) {
		chosen = append(chosen, h)
	}
	return chosen
}

// atRecord returns a fault for the write that records the result of the first gateway write, if
// there is such a write. The record of a create is refused, and any other record's event is
// delayed.
func atRecord(writes []write, watches []string) (fault, bool) {
	// A Secret is no record.
	watches = slices.DeleteFunc(slices.Clone(watches), func(of string) bool { return of == secretsWatch })
	asked := ""
	for i, w := range writes {
		switch {
		case !w.toAPIServer() && asked == "":
			asked, _, _ = strings.Cut(w.Line, " ")
		case asked == http.MethodPost && strings.HasPrefix(w.Line, http.MethodPatch) && w.isOf(watches):
			return fault{n: i + 1, answer: &answers()[1], moment: before}, true
		case asked != "" && asked != http.MethodPost && w.isOf(watches):
			return fault{n: i + 1, behind: w.watchedBy(watches), writes: 3}, true
		}
	}
	return fault{}, false
}

// isOf reports whether a write changes one of the watched resources.
func (w write) isOf(watches []string) bool {
	return slices.ContainsFunc(watches, func(of string) bool { return strings.Contains(w.Line, "/"+of+"/") })
}

// watchedBy is the watch that shows a write, or the first if none does.
func (w write) watchedBy(watches []string) string {
	for _, of := range watches {
		if w.isOf([]string{of}) {
			return of
		}
	}
	return watches[0]
}

// watches returns the watched resources of a journey, the managed resources first.
func (c *scene) watches() []string {
	var all []string
	for _, s := range c.topics() {
		all = append(all, s.watch)
	}
	if c.isAbout(c.s) {
		all = append(all, secretsWatch)
	}
	return all
}

// An injection applies a fault to a running provider.
type injection struct {
	fault

	c *scene
	// poke causes a reconcile while events are delayed.
	poke func()

	// lag is the longest delay.
	lag time.Duration

	// reached is closed at the faulty write, whose response waits for goOn.
	reached chan struct{}
	goOn    func()
	goesOn  chan struct{}

	mu sync.Mutex
	// at is the number of the faulty write, or 0 before it.
	at   int
	over chan struct{}
	end  func()
}

func newInjection(c *scene, h fault) *injection {
	s := &injection{
		fault: h, c: c, poke: func() {}, lag: maxLag,
		reached: make(chan struct{}), goesOn: make(chan struct{}), over: make(chan struct{}),
	}
	s.goOn = sync.OnceFunc(func() { close(s.goesOn) })
	s.end = sync.OnceFunc(func() {
		c.watchRelay.open()
		close(s.over)
	})
	return s
}

// inject returns the injection of a fault.
func (c *scene) inject(h fault) *injection {
	s := newInjection(c, h)
	if h.behind == "" {
		return s
	}
	// Poke an object whose events are not delayed.
	var o client.Object = &corev1.Secret{ObjectMeta: c.named("gateway")}
	switch ref := c.s.Spec.ForProvider.SubscriptionTokenSecretRef; {
	case h.behind == secretsWatch:
		o = &v1alpha1.ProviderConfig{ObjectMeta: c.named("gateway")}
	case c.isAbout(c.s) && ref != nil:
		o, c.pokesTokenSecret = &corev1.Secret{ObjectMeta: c.named(ref.Name)}, true
	}
	s.poke = func() {
		// The annotation has no meaning to the provider.
		patch := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"annotations":{"crash":"poked"}}}`))
		if err := c.kube.Patch(context.Background(), o, patch); err != nil {
			c.t.Errorf("cannot poke the provider: %v", err)
		}
	}
	return s
}

// happened returns the number of the faulty write, or 0.
func (s *injection) happened() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.at
}

// begins reports whether this write is the faulty write.
func (s *injection) begins(r *relay, n int) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if n == 0 || s.at > 0 || n < s.n || s.answer != nil && r.to == gatewayName {
		return false
	}
	s.at = n
	return true
}

// meddle relays a write, with the fault if it is due.
func (s *injection) meddle(r *relay, n int, w http.ResponseWriter, req *http.Request) {
	if !s.begins(r, n) {
		relayed(r, n, w, req)
		if at := s.happened(); at > 0 && n >= at+s.writes {
			s.end()
		}
		return
	}
	do := func() {
		s.wait()
		s.end()
	}
	if s.behind != "" {
		s.c.watchRelay.shutDown(s.behind)
		do = func() {
			s.wait()
			s.poke()
			time.AfterFunc(s.lag, s.end)
		}
	}
	if s.answer == nil {
		r.answerAfter(w, req, do)
		return
	}
	r.misanswer(w, req, *s.answer, s.moment, do)
}

// wait blocks until goOn is called.
func (s *injection) wait() {
	close(s.reached)
	<-s.goesOn
}

// meanwhile makes the journey's edit at the faulty write, before the provider gets the response,
// unless the result is reached first.
func (s *injection) meanwhile(j journey, settled func() error) {
	defer s.goOn()
	if j.meanwhile == nil {
		return
	}
	s.c.eventually("the fault happens or the result is reached", func() error {
		select {
		case <-s.reached:
			return nil
		default:
			return settled()
		}
	})
	if s.happened() == 0 {
		return
	}
	<-s.reached
	s.c.noteState()
	s.c.firstKill.happened, s.c.firstKill.survived = true, true
	j.meanwhile(s.c)
}

// Whatever the API server answers to a write, stored or not, and however stale the provider's
// cache is, the gateway ends up with exactly the desired objects: one create for each, the right
// token, no change to a foreign object, and no orphan after a deletion. This is also true of an
// edit or a deletion during that write.
//
// contract: S6, S8, S11, S12, S17, S26, S27, S33, R1, R2, P1, P4, P5, A10, A11
func TestInjectedFaults(t *testing.T) {
	t.Parallel()
	all := journeys()
	if shared.all {
		all = append(all, replacementJourneys()...)
	}
	for i, j := range all {
		// make test-integration takes every third journey, and the seed chooses the first.
		if !thorough() && (uint64(i)+shared.seed)%3 != 1 {
			continue
		}
		// These journeys are many, and TestKill runs them too.
		few := j.meanwhile != nil && !shared.all
		j.anyGeneration = j.anyGeneration || few
		for name, g := range generationsOf(j) {
			t.Run(j.name+"/"+name, func(t *testing.T) {
				t.Parallel()
				writes, watches := runWithLateEvents(t, j, g)
				if t.Failed() {
					return
				}
				chosen := chooseFaults(t.Name(), writes, watches)
				if few {
					chosen = chosen[len(chosen)-1:]
				}
				t.Logf("%d writes, faults %v", len(writes), chosen)
				for _, h := range chosen {
					t.Run(h.String(), func(t *testing.T) {
						t.Parallel()
						runWithFault(t, j, g, h)
					})
				}
			})
		}
	}
}

// runWithLateEvents runs a journey with every watch event delayed, and returns its writes and
// watches.
func runWithLateEvents(t *testing.T, j journey, g emulator.Generation) ([]write, []string) {
	c := newScene(t, g)
	defer c.tearDown()
	c.setUp(j)
	c.asked = c.writes()
	c.watchRelay.slow(lateness)
	c.trap.arm(0, before, nil)
	c.do(j)
	settled := func() error { return j.settled(c) }
	c.eventually("the result is reached", settled)
	writes := c.trap.seen()
	shared.late.Add(1)
	c.checkSingleCreate(j, true)
	c.checkWriteCount(j, fault{})
	c.checkStableAndDelete(settled, j.finish)
	return writes, c.watches()
}

// checkSingleCreate checks that each object took one POST, and no PUT if the API server answered
// every write: a stale cache must not make the provider repeat a create.
func (c *scene) checkSingleCreate(j journey, answered bool) {
	c.t.Helper()
	if !j.creates {
		return
	}
	for _, s := range c.topics() {
		posts := c.gw.Requests(emulator.Match{Method: http.MethodPost, Kind: s.at})
		// If the create's record was refused, the provider recovers the subscription and checks its generated token (S53).
		mayCheck := !answered && c.inPlace && s.at == emulator.Subscriptions && c.s.Spec.ForProvider.SubscriptionTokenSecretRef == nil
		checked := mayCheck && len(posts) == 2 && posts[1].Status == http.StatusConflict && isTokenCheck(posts[1])
		if len(posts) != 1 && !checked {
			c.t.Errorf("the gateway was asked %d times to create %T", len(posts), s.mg)
		}
		if n := c.gw.Count(emulator.Match{Method: http.MethodPut, Kind: s.at}); answered && n > 0 {
			c.t.Errorf("the gateway was asked %d times to change %T, which was just created", n, s.mg)
		}
	}
}

func runWithFault(t *testing.T, j journey, g emulator.Generation, h fault) {
	c := newScene(t, g)
	defer c.tearDown()
	c.setUp(j)
	c.asked = c.writes()
	s := c.inject(h)
	defer s.goOn()
	c.trap.armWith(s.meddle)
	c.do(j)
	settled := func() error { return j.settled(c) }
	s.meanwhile(j, settled)
	c.eventually("the result is reached", settled)
	if s.happened() == 0 && c.fresh() == nil {
		// The faulty write may follow the status that shows the result.
		c.polledTwice()
	}
	if s.happened() == 0 {
		c.trap.disarm()
	}
	if at := s.happened(); at == 0 {
		shared.smooth.Add(1)
		c.note("nothing happened")
	} else {
		shared.faults.Add(1)
		if c.watchRelay.heldBack() > 0 {
			shared.behind.Add(1)
		}
		c.eventually("nothing is late any more", func() error {
			select {
			case <-s.over:
				return nil
			default:
				return errors.New("something is")
			}
		})
		c.eventually("the result is reached with no event delayed", settled)
		c.note("%s happened at write %d", h, at)
	}
	c.checkSingleCreate(j, h.answer == nil)
	c.checkWriteCount(j, h)
	c.checkStableAndDelete(settled, j.finish)
}

// writes returns the number of gateway writes so far.
func (c *scene) writes() int { return len(c.gw.Requests(emulator.Match{Writes: true})) }

// checkWriteCount checks the number of gateway writes. A write whose result could not be recorded
// may be repeated once; a delayed event is no reason to repeat a write.
func (c *scene) checkWriteCount(j journey, h fault) {
	c.t.Helper()
	need := j.writeCount
	switch {
	case need == unlimited, j.rotates, c.firstKill.happened:
		return
	case need == 0:
		need = len(c.about)
	}
	may := need
	if h.answer != nil {
		may += need
	}
	if h.behind != "" && !c.inPlace && c.isAbout(c.s) {
		// The poke changed the version of the token's Secret, and the provider sends each version
		// to a legacy gateway once.
		may++
	}
	if n := c.writes() - c.asked; n > may {
		c.t.Errorf("the gateway was asked for %d writes, want %d, or %d because of the fault", n, need, may)
	}
}

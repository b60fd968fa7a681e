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
	"crypto/rand"
	"fmt"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

type step struct {
	name string
	do   func(*world, *consumer)
}

var (
	rotation = step{"rotate", (*world).rotate}
	// Rotations are more likely, because the next commit then meets a new key.
	steps = []step{rotation, rotation, rotation, {"suspend", (*world).suspend}, {"revoke", (*world).revoke}, {"report", (*world).report}, {"delete", (*world).delete}}
)

// playRound applies two commits, the second while the keys of the first are new. In every fourth round
// the controller restarts after them. In the others it is busy, since a restart would hide a key that the router has kept.
func (w *world) playRound(round int) {
	restarts := round%4 == 3
	if !restarts {
		stop := w.keepBusy()
		defer stop()
	}
	for _, first := range []bool{true, false} {
		w.commit(first)
		w.awaitProvider()
	}
	if restarts && w.restartController() {
		w.changes++
		w.t.Log("restart the controller")
	}
}

// awaitProvider gives the pacer a new value, and waits for that. The provider has then begun the commit before.
func (w *world) awaitProvider() {
	w.rotate(w.pacer)
	w.await(func() error {
		if w.published(w.pacer) != w.pacer.own {
			return fmt.Errorf("%s has not published its new value", w.pacer.name)
		}
		return nil
	})
}

// commit changes some parents and consumers. The first commit of a round also restores the access that has ended.
func (w *world) commit(first bool) {
	var changes []string
	for _, p := range w.managed {
		if w.random.IntN(2) == 0 {
			w.edit(p)
			changes = append(changes, "edit "+p.Handle)
		}
	}
	for _, c := range w.consumers {
		s, skip := steps[w.random.IntN(len(steps))], w.random.IntN(3) == 0
		switch {
		case first && c.absent:
			s = step{"create", (*world).create}
		case first && c.suspended:
			s = step{"resume", (*world).resume}
		case skip, c.absent:
			continue
		}
		s.do(w, c)
		changes = append(changes, s.name+" "+c.name)
	}
	w.changes += len(changes)
	w.t.Log("commit: " + strings.Join(changes, ", "))
}

func (w *world) create(c *consumer) {
	if c.absent, c.suspended, c.request = false, false, ""; c.spec.OwnSecret != "" {
		w.rotate(c)
	}
	framework.Create(w.t, w.kube, c.manifest())
}

func (w *world) rotate(c *consumer) {
	if c.spec.OwnSecret == "" {
		c.ended[w.published(c)], c.request = true, w.newName("request")
		w.editConsumer(c, life.RequestRotation(c.request))
		return
	}
	c.own = rand.Text() + rand.Text()
	c.seen[c.own] = true
	w.writeSecret(c.spec.OwnSecret, c.SecretKey(), c.own)
}

func (w *world) suspend(c *consumer) { w.setSuspended(c, true) }
func (w *world) resume(c *consumer)  { w.setSuspended(c, false) }

func (w *world) setSuspended(c *consumer, suspended bool) {
	c.suspended = suspended
	w.editConsumer(c, func(o resource.ModernManaged) { c.Suspend(o, suspended) })
}

// revoke suspends an ApiKey, which has no other status.
func (w *world) revoke(c *consumer) {
	c.suspended = true
	w.editConsumer(c, func(o resource.ModernManaged) {
		if s, ok := o.(*v1alpha1.Subscription); ok {
			s.Spec.ForProvider.Status = new(v1alpha1.SubscriptionRevoked)
		} else {
			c.Suspend(o, true)
		}
	})
}

// report reports the published value as leaked. A user also replaces an own value, as the manual asks.
func (w *world) report(c *consumer) {
	if value := w.published(c); value != "" {
		c.ended[value] = true
		w.editConsumer(c, life.Report(value))
	}
	if c.own != "" {
		w.rotate(c)
	}
}

func (w *world) delete(c *consumer) {
	c.absent, c.ended[w.published(c)] = true, true
	framework.Delete(w.t, w.kube, c.manifest())
}

func (w *world) deleteConsumers() {
	for _, c := range w.consumers {
		if !c.absent {
			w.delete(c)
		}
	}
}

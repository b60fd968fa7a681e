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

package lifecycletest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"pgregory.net/rapid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// A Chaos is a scenario for property tests: users, forgers, faults and restarts act in any order.
// The kind adds its own actions, and a model of the writes that are allowed.
type Chaos[T resource.ModernManaged] struct {
	*Scenario[T]

	T *rapid.T

	// Names are the names of the users' resources.
	Names []string

	// Redraw changes a spec as a user may.
	Redraw func(*rapid.T, T)

	// Disguise changes a forger's spec, which starts as a copy of its victim's.
	Disguise func(*rapid.T, T)

	// Forbids returns why a resource may not send a write, or "".
	Forbids func(T, emulator.Request) string

	// Reconciled tells the model the committed writes of a reconcile.
	Reconciled func(T, []emulator.Record)

	uids int
	// running is the resource being reconciled, and violations are its forbidden writes.
	running    T
	violations []string
}

// forgers are the names of the resources that copy another resource's annotations.
var forgers = []string{"t1", "t2"}

// StartChaos starts a property's scenario. As in production, most reads are cached.
func (f *Fixture[T]) StartChaos(t *rapid.T, gateway emulator.Options, names ...string) *Chaos[T] {
	c := &Chaos[T]{Scenario: f.StartWith(t, scenario.Options{Gateway: gateway, DriftInterval: 30 * time.Second}), T: t, Names: names}
	c.resetFaults()
	return c
}

// Draw one of a few values.
func Draw[E any](t *rapid.T, name string, of ...E) E { return rapid.SampledFrom(of).Draw(t, name) }

// Actions returns the actions that apply to every kind.
func (c *Chaos[T]) Actions() map[string]func(*rapid.T) {
	return map[string]func(*rapid.T){
		"edit":               func(t *rapid.T) { c.edit(t, c.DrawWanted(t)) },
		"act meanwhile":      c.actDuringReconcile,
		"delete":             func(t *rapid.T) { c.Delete(c.DrawWanted(t)) },
		"reconcile":          func(t *rapid.T) { c.step(drawResource(t, c.All())) },
		"round":              func(*rapid.T) { c.round() },
		"wait":               c.wait,
		"restart":            func(*rapid.T) { c.Restart() },
		"fault":              c.fault,
		"refuse writes":      c.refuseSomeWrites,
		"lose status":        c.loseStatus,
		"remove annotations": c.removeAnnotations,
		"forge":              c.forge,
	}
}

// Lookup returns a resource by name, if it exists.
func (c *Chaos[T]) Lookup(name string) (T, bool) {
	c.T.Helper()
	key := client.ObjectKey{Namespace: team, Name: name}
	if slices.Contains(forgers, name) {
		key.Namespace = otherTeam
	}
	return c.Find(key)
}

// Wanted returns the users' resources that are not being deleted.
func (c *Chaos[T]) Wanted() []T {
	return slices.DeleteFunc(c.existing(c.Names), func(mg T) bool { return meta.WasDeleted(mg) })
}

// All returns all resources.
func (c *Chaos[T]) All() []T { return c.existing(slices.Concat(c.Names, forgers)) }

// HasUID reports whether a resource with the UID exists.
func (c *Chaos[T]) HasUID(uid types.UID) bool {
	return slices.ContainsFunc(c.All(), func(mg T) bool { return mg.GetUID() == uid })
}

// Succeeds reports whether the resource with a UID is being deleted in the namespace of mg, which may then get its object.
func (c *Chaos[T]) Succeeds(mg T, uid types.UID) bool {
	return slices.ContainsFunc(c.All(), func(o T) bool {
		return o.GetUID() == uid && o.GetDeletionTimestamp() != nil && o.GetNamespace() == mg.GetNamespace()
	})
}

func (c *Chaos[T]) existing(names []string) []T {
	var out []T
	for _, name := range names {
		if mg, ok := c.Lookup(name); ok {
			out = append(out, mg)
		}
	}
	return out
}

// DrawWanted draws one of the wanted resources.
func (c *Chaos[T]) DrawWanted(t *rapid.T) T { return drawResource(t, c.Wanted()) }

func drawResource[T resource.Managed](t *rapid.T, of []T) T {
	if len(of) == 0 {
		t.Skip("there is no resource")
	}
	return of[rapid.IntRange(0, len(of)-1).Draw(t, "which")]
}

// DrawFreeName draws a name that no resource has.
func (c *Chaos[T]) DrawFreeName(t *rapid.T) string {
	name := Draw(t, "name", c.Names...)
	if _, ok := c.Lookup(name); ok {
		t.Skip("the resource exists")
	}
	return name
}

// Declare adds a resource that is younger than all others.
func (c *Chaos[T]) Declare(mg T) {
	c.identify(mg)
	c.Add(mg)
}

func (c *Chaos[T]) identify(mg T) {
	c.uids++
	c.Advance(time.Second)
	mg.SetUID(types.UID(fmt.Sprintf("uid-%s-%d", mg.GetName(), c.uids)))
	mg.SetCreationTimestamp(metav1.NewTime(c.Now()))
	mg.SetGeneration(1)
}

// resetFaults leaves only the hook that shows each write to the model, ahead of any later fault.
func (c *Chaos[T]) resetFaults() {
	c.Gateway.ClearFaults()
	c.Gateway.Inject(emulator.FaultFunc(func(r emulator.Request) *emulator.Fault {
		if r.IsWrite() {
			if why := c.Forbids(c.running, r); why != "" {
				c.violations = append(c.violations, fmt.Sprintf("%s %s by %s: %s", r.Method, r.ID, c.running.GetUID(), why))
			}
		}
		return nil
	}))
}

func (c *Chaos[T]) step(mg T) {
	c.T.Helper()
	c.judge(mg, func() {
		_, err := c.Reconcile(mg)
		c.T.Logf("reconciled %s: %v", mg.GetUID(), err)
	})
}

// judge shows the writes of one reconcile to the model.
func (c *Chaos[T]) judge(mg T, reconcile func()) {
	c.T.Helper()
	c.running = mg
	c.Gateway.ResetJournal()
	// No two reconciles share a moment.
	c.Advance(time.Millisecond)
	reconcile()
	if len(c.violations) > 0 {
		c.T.Fatal(strings.Join(c.violations, "\n"))
	}
	done := slices.DeleteFunc(c.Gateway.Requests(emulator.Match{Writes: true}), func(r emulator.Record) bool { return !r.Committed })
	for _, r := range done {
		c.T.Logf("wrote %s %s, answered %s", r.Method, r.ID, r.Outcome)
	}
	c.Reconciled(mg, done)
}

func (c *Chaos[T]) edit(t *rapid.T, mg T) { c.Edit(mg, func(mg T) { c.Redraw(t, mg) }) }

// actDuringReconcile may edit a resource, and changes that resource during its next reconcile.
func (c *Chaos[T]) actDuringReconcile(t *rapid.T) {
	before := c.DrawWanted(t)
	if rapid.Bool().Draw(t, "edited") {
		c.edit(t, before)
	}
	c.Interrupt(t, map[string]func(*rapid.T){
		"edit":   func(t *rapid.T) { c.edit(t, before) },
		"label":  func(*rapid.T) { c.Label(before) },
		"delete": func(*rapid.T) { c.Delete(before) },
	}, func() { c.step(c.Get(before)) })
}

func (c *Chaos[T]) wait(t *rapid.T) {
	c.Advance(Draw(t, "for", time.Second, 20*time.Second, 2*time.Minute, 20*time.Minute))
}

func (c *Chaos[T]) fault(t *rapid.T) {
	f := Draw(t, "fault",
		emulator.Cut(), emulator.Status(http.StatusInternalServerError, "oops"), emulator.Status(http.StatusServiceUnavailable, "busy"),
		emulator.EmptyBody(), emulator.HTML(http.StatusOK), emulator.Denied(http.StatusUnauthorized), emulator.EchoRequest(http.StatusBadGateway),
	)
	// No gateway carries a request out and then answers 401.
	if f.Status != http.StatusUnauthorized && rapid.Bool().Draw(t, "after") {
		f = f.After()
	}
	method := Draw(t, "method", http.MethodGet, http.MethodPost, http.MethodPut, http.MethodDelete)
	c.Gateway.Inject(emulator.FailOnce(emulator.Match{Method: method}, f))
}

func (c *Chaos[T]) refuseSomeWrites(t *rapid.T) {
	skip, n := rapid.IntRange(0, 3).Draw(t, "after writes"), rapid.IntRange(1, 3).Draw(t, "writes")
	c.RefuseWrites(func() bool {
		if skip > 0 {
			skip--
			return false
		}
		n--
		return n >= 0
	})
}

// loseStatus drops the status of a resource that has a baseline, as a restore does.
func (c *Chaos[T]) loseStatus(t *rapid.T) {
	mg := c.DrawWanted(t)
	if BaselineID(mg) == "" {
		t.Skip("the resource would forget its object")
	}
	c.dropStatus(mg)
}

// removeAnnotations of a resource whose status knows as much, as some tools do.
func (c *Chaos[T]) removeAnnotations(t *rapid.T) {
	mg := c.DrawWanted(t)
	if id := BaselineID(mg); id == "" || id != c.statusOf(mg).AtProvider.ID || PendingID(mg) != "" {
		t.Skip("the resource would forget its object")
	}
	c.Edit(mg, c.f.withoutAnnotations)
}

// forge adds a copy of a resource, annotations included, or deletes such a copy.
func (c *Chaos[T]) forge(t *rapid.T) {
	name := Draw(t, "forger", forgers...)
	if forger, ok := c.Lookup(name); ok {
		c.Delete(forger)
		return
	}
	mg := c.DrawWanted(t)
	mg.SetNamespace(otherTeam)
	mg.SetName(name)
	mg.SetResourceVersion("")
	mg.SetFinalizers(nil)
	statusField(mg).SetZero()
	c.identify(mg)
	c.Disguise(t, mg)
	c.Add(mg)
}

// Calm ends all faults, deletes the forgers and lets the provider converge. From now on, only the provider's
// scheduler decides when to reconcile.
func (c *Chaos[T]) Calm() {
	c.T.Helper()
	c.resetFaults()
	c.RefuseWrites(nil)
	m := c.HandOver()
	m.Around = func(_ string, key client.ObjectKey, reconcile func()) {
		if mg, exists := c.Find(key); exists {
			c.judge(mg, reconcile)
		} else {
			reconcile()
		}
	}
	m.Settle()
	if all := c.existing(forgers); len(all) > 0 {
		for _, forger := range all {
			c.Delete(forger)
		}
		m.Settle()
	}
}

// round reconciles each resource twice.
func (c *Chaos[T]) round() {
	c.T.Helper()
	for _, mg := range c.All() {
		c.step(mg)
		c.step(mg)
	}
}

// WantIdle checks that deleted resources are gone, and that reconciling a ready resource changes
// neither the gateway nor the resource.
func (c *Chaos[T]) WantIdle() {
	c.T.Helper()
	for _, mg := range c.All() {
		if meta.WasDeleted(mg) {
			c.T.Errorf("%s is deleted and still exists: %+v", mg.GetName(), mg)
		}
	}
	for _, mg := range c.Wanted() {
		if mg.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue {
			continue
		}
		before := c.contentOf(mg)
		c.step(mg)
		c.WantWrites(0)
		if after := c.contentOf(c.Get(mg)); after != before {
			c.T.Errorf("an idle resource changed from\n%s\nto\n%s", before, after)
		}
	}
}

// contentOf is a resource's JSON without its resource version.
func (c *Chaos[T]) contentOf(mg T) string {
	mg.SetResourceVersion("")
	raw, err := json.Marshal(mg)
	framework.Must(c.t, err)
	return string(raw)
}

// BaselineID returns the ID in a resource's baseline, or "".
func BaselineID(mg resource.Object) string {
	if b, err := record.ReadBaseline(mg); err == nil && b != nil {
		return b.ID
	}
	return ""
}

// PendingID returns the handle or name of a resource's pending create, or "".
func PendingID(mg resource.Object) string {
	if a, err := record.ReadAttempt(mg); err == nil && a != nil && a.Outcome == record.Pending {
		return a.RequestedID
	}
	return ""
}

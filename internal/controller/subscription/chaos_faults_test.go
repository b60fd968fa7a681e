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

package subscription

import (
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"
	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// These actions of TestChaos aim a fault at one reconcile, which separate actions would rarely do.

// kill ends the provider in the middle of a reconcile.
func (c *chaos) kill(t *rapid.T) { c.killDuring(t, c.someone(t)) }

func (c *chaos) killDuring(t *rapid.T, name string) {
	left := rapid.IntRange(0, 3).Draw(t, "after writes")
	c.h.RefuseWrites(func() bool { left--; return left < 0 })
	c.reconcileChecked(name)
	c.h.RefuseWrites(nil)
	c.restart()
}

// actDuringReconcile may give a Subscription work, and changes that Subscription during its next reconcile.
func (c *chaos) actDuringReconcile(t *rapid.T) {
	name := c.someone(t)
	if rapid.Bool().Draw(t, "edited") {
		c.editSpec(t, name)
	}
	d := c.wanted[name]
	token := d.token
	if rapid.Bool().Draw(t, "rotated") {
		c.rotateToken(name)
	}
	actions := map[string]func(*rapid.T){
		"edit":   func(t *rapid.T) { c.editSpec(t, name) },
		"rotate": func(*rapid.T) { c.rotateToken(name) },
		"label":  func(*rapid.T) { c.h.Label(subscription(name)) },
		"delete": func(*rapid.T) { c.undeclare(name) },
	}
	if !d.generated {
		actions["revert the token"] = func(*rapid.T) { d.token = token; c.setToken(tokenSecretOf(name), token) }
	}
	c.h.Interrupt(t, actions, func() {
		c.judge(name, func() { _, _ = c.reconcileUnless(name, endedByEdit) })
	})
}

// endedByEdit reports whether an edit has ended a reconcile before its status. That edit has a reconcile of its own.
// A real API server counts the start of a deletion as a generation too.
func endedByEdit(before, after *v1alpha1.Subscription) bool {
	return before != nil && (after.Generation != before.Generation || meta.WasDeleted(after) != meta.WasDeleted(before)) &&
		equality.Semantic.DeepEqual(after.Status, before.Status)
}

// failCreate reconciles a Subscription once, and reports whether a create has met the fault.
func (c *chaos) failCreate(name string, f emulator.Fault) (met bool) {
	stop := c.wanted[name].at.Inject(emulator.FaultFunc(func(r emulator.Request) *emulator.Fault {
		if met || r.Method != http.MethodPost {
			return nil
		}
		met = true
		return &f
	}))
	c.reconcileChecked(name)
	stop()
	return met
}

// loseResponse has the gateway carry out a create without an answer. The user may edit the spec before the next reconcile.
func (c *chaos) loseResponse(t *rapid.T) {
	name := c.someone(t)
	c.failCreate(name, emulator.Cut().After())
	if rapid.Bool().Draw(t, "edited") {
		c.editSpec(t, name)
	}
}

// A delayedCreate is a request that the provider has given up, and that is still on its way.
type delayedCreate struct {
	to     *place
	by     types.UID
	sent   time.Time
	fields map[string]string
}

func (c *chaos) delayCreate(t *rapid.T) {
	name := c.someone(t)
	met := c.failCreate(name, emulator.Cut())
	cr, d := c.stored(name), c.wanted[name]
	a := attemptOf(c.t, cr)
	if !met || a == nil || d.imported || cr.Status.TokenCheck != nil {
		return
	}
	fields := map[string]string{"externalRefId": a.RequestedID, "apiId": a.APIID, "applicationId": a.ApplicationID, "subscriptionToken": c.tokenOf(name, d)}
	if a.PlanID != "" {
		fields["subscriptionPlanId"] = a.PlanID
	}
	c.delayed = append(c.delayed, delayedCreate{to: d.at, by: cr.GetUID(), sent: c.h.Now(), fields: fields})
}

// arriveLate carries out the delayed creates that are still within their settling time (S11).
func (c *chaos) arriveLate(t *rapid.T) {
	if len(c.delayed) == 0 {
		t.Skip("no create is on its way")
	}
	for _, d := range c.delayed {
		if c.h.Since(d.sent) < 30*time.Second {
			d.to.forgetGone()
			d.to.Do(http.MethodPost, "/subscriptions", d.fields)
			d.to.attribute(d.by)
		}
	}
	c.delayed = nil
}

// noteDisputes lets a Subscription with an unanswered create have the result of an equal, unanswered create.
func (c *chaos) noteDisputes(cr *v1alpha1.Subscription) {
	a, p := confirmedCreate(cr), c.of(cr)
	for _, name := range everybody {
		rival := c.stored(name)
		if a == nil || rival == nil || rival.UID == cr.UID || c.of(rival) != p {
			continue
		}
		if b := confirmedCreate(rival); b == nil || b.APIID != a.APIID || b.ApplicationID != a.ApplicationID || b.PlanID != a.PlanID {
			continue
		}
		for id, maker := range p.makers {
			if maker == rival.UID {
				p.makers[id] = ""
				p.disputed.Insert(id)
			}
		}
	}
}

// loseSecret deletes a generated token, which an in-place gateway lets the provider replace.
func (c *chaos) loseSecret(t *rapid.T) {
	name := c.someone(t)
	cr := c.stored(name)
	if c.wanted[name].at.legacy || c.generatedFor(cr) == "" {
		t.Skip("there is no token to replace")
	}
	c.deleteSecret(cr.GetNamespace() + "/" + connectionOf(cr))
}

// editImmutable has the provider see an edit that it must refuse, also in a recreate and after a crash, and then undoes the edit.
func (c *chaos) editImmutable(t *rapid.T) {
	name := c.someone(t)
	if cr := c.stored(name); !cr.Status.Deployed || baselineOf(c.t, cr) == nil {
		t.Skip("every field may still change")
	}
	was := c.stored(name).Spec.ForProvider
	c.world.edit(name, spectest.OneOf(t, "field", application("another"), externalRef("another")))
	if rapid.Bool().Draw(t, "deleted at the gateway") {
		c.allowOnePoll()
		c.wanted[name].at.DeleteSubscription(baselineOf(c.t, c.stored(name)).ID)
		c.delayed = nil
	}
	c.killDuring(t, name)
	c.reconcileRepeatedly(name, 2)
	c.world.edit(name, func(cr *v1alpha1.Subscription) {
		cr.Spec.ForProvider.ApplicationID, cr.Spec.ForProvider.ExternalRefID = was.ApplicationID, was.ExternalRefID
	})
}

// addStranger makes a subscription by hand. A gateway that is declared in-place lets it have a Subscription's
// application, because nothing is adopted there without proof.
func (c *chaos) addStranger(t *rapid.T) {
	p, application := c.somewhere(t), "stranger"
	if p == c.places[0] && !p.legacy && c.generationDeclared {
		application = spectest.OneOf(t, "application", application, "app-a")
	}
	c.uids++
	s, _ := p.Subscription(p.byHand(byHandLike(fmt.Sprint("strange-token-", c.uids), application, "")))
	p.strangers, p.makers[s.ID] = append(p.strangers, s), "a stranger"
}

// checkNoneDoubled checks that a resource has a second subscription only during a replacement that it has recorded.
// The subscription of a token check has an application of its own.
func (c *chaos) checkNoneDoubled(cr *v1alpha1.Subscription) {
	var made []string
	for _, p := range c.places {
		for _, s := range p.managed() {
			if p.makers[s.ID] == cr.GetUID() && strings.HasPrefix(s.ApplicationID, "app-") {
				made = append(made, s.ID)
			}
		}
	}
	most := 1
	if now := c.stored(cr.Namespace + "/" + cr.Name); now != nil && now.Spec.ReplacementPolicy != v1alpha1.ReplaceNever {
		// Until the second subscription's create is answered, only the attempt records it.
		if kubestore.ReplacementOf(now) != nil || baselineOf(c.t, now) != nil && attemptOf(c.t, now) != nil {
			most = 2
		}
	}
	if len(made) > most {
		c.t.Errorf("%s has the subscriptions %v", cr.GetUID(), made)
	}
}

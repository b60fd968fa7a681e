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

package life

import (
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// The steps in this file are those of a gateway that fails, loses its data, or has other clients.

const rival = "rival"

// faults are the ways in which a write can fail, or its response can be lost.
var faults = map[string]emulator.Fault{
	"500":               emulator.Status(http.StatusInternalServerError, "internal server error"),
	"500 after writing": emulator.Status(http.StatusInternalServerError, "internal server error").After(),
	"request lost":      emulator.Cut(),
	"response lost":     emulator.Cut().After(),
}

// failWrite makes one of the provider's next four writes fail, whichever later step causes that write.
func (w *world) failWrite() bool {
	w.failNth(rapid.Int64Range(1, 4).Draw(w.t, "write"), faults[rapid.SampledFrom(slices.Sorted(maps.Keys(faults))).Draw(w.t, "fault")])
	return true
}

func (w *world) failNth(n int64, f emulator.Fault) {
	var writes atomic.Int64
	w.Gateway.Inject(emulator.While(func() bool { return writes.Add(1) == n && w.faults.Add(1) > 0 }, emulator.Match{Writes: true}, f))
}

// hurry edits an API, and then changes its keys several times before the router has that edit.
func (w *world) hurry() bool {
	if !w.Keys || w.down {
		return false
	}
	resume := w.Gateway.PauseEvents()
	defer resume()
	for range rapid.IntRange(1, 3).Draw(w.t, "changes") {
		for _, c := range w.consumers {
			_, api := w.Gateway.Do(http.MethodGet, "/rest-apis/"+c.api, nil)
			w.Gateway.Do(http.MethodPut, "/rest-apis/"+c.api, api)
		}
		switch rapid.SampledFrom([]string{"rotate", "suspend or resume", "expire or extend", "report"}).Draw(w.t, "change") {
		case "rotate":
			w.rotate()
		case "suspend or resume":
			w.suspend()
		case "expire or extend":
			w.expire()
		default:
			w.commitReport()
		}
		w.Run(time.Second)
	}
	return true
}

// deleteAtGateway is another client's deletion of a consumer's subscriptions or keys.
func (w *world) deleteAtGateway() bool {
	w.deleteOf(w.drawConsumer())
	return true
}

func (w *world) deleteOf(c *consumer) {
	for _, s := range w.Gateway.Subscriptions() {
		if s.APIHandle == c.api && !w.isStrangers(c, s) {
			w.Gateway.DeleteSubscription(s.ID)
		}
	}
	for _, k := range w.Gateway.APIKeys() {
		if k.Parent == "/rest-apis/"+c.api && !strings.HasPrefix(k.Name, rival) {
			w.Gateway.Do(http.MethodDelete, k.Parent+"/api-keys/"+k.Name, nil)
		}
	}
	w.afterLoss()
	w.noteLossAtGateway()
}

// noteLossAtGateway follows a loss of credentials that is not the provider's doing.
func (w *world) noteLossAtGateway() {
	w.dropLostCustomers()
	for _, c := range w.consumers {
		c.held = ""
		w.forgetTraceless(c)
	}
}

func (w *world) afterLoss() {
	w.dropOldValues()
	// An hour lets the provider recreate without the pause that follows repeated deletions.
	w.Advance(time.Hour)
}

// wipe gives the gateway an empty database, and deploys the plans and APIs again.
func (w *world) wipe() bool {
	w.afterLoss()
	w.Gateway.Clear()
	w.noteLossAtGateway()
	w.deployPlans()
	w.deployAPIs()
	w.noteLostAPI()
	return true
}

func (w *world) noteLostAPI() {
	// The backup of the old database no longer fits the plans and APIs.
	w.clusterBackup.beforeWipe, w.restoreGateway = true, w.Gateway.BackUpCredentials()
	for _, c := range w.consumers {
		w.forgetTraceless(c)
		if w.hasForeignSecret(c) {
			w.noteSecretsRestored(c) // The provider has not claimed the restored Secret yet.
		}
	}
}

// upgradeGateway turns gateway 1.2.0 into 2026.10.0, under the same address and with its content.
func (w *world) upgradeGateway() bool {
	if !w.Legacy {
		return false
	}
	w.giveCause() // The upgrade applies a rotation that the legacy gateway has ignored.
	w.Legacy = false
	w.Gateway.SetVersion(emulator.Version2026100)
	w.Gateway.SetGeneration(emulator.InPlace)
	return true
}

func (w *world) restoreDatabase() bool {
	w.restoreGateway()
	w.deleteKeysOfOtherNames()
	w.dropOldValues()
	w.noteLossAtGateway()
	w.askForReturn()
	for _, c := range w.consumers {
		if c.foundInactive = c.foundInactive || w.hasInactive(c); c.foundInactive {
			c.good = nil
		}
		// Neither the cluster nor the gateway knows of such a leak any more.
		maps.DeleteFunc(c.removed, func(value string, _ bool) bool { return !c.reported[value] })
		w.deleteTokenChecks(c)
	}
	return true
}

// restoreDatabaseUnseen leaves the provider only its records to notice the restore by.
func (w *world) restoreDatabaseUnseen() bool { return w.restoreDatabase() && w.restart() }

// addRival gives another application access to a consumer's API.
func (w *world) addRival() bool {
	if w.Keys && len(w.Gateway.APIKeys()) > 4 {
		return false // The quota of keys has to leave room for the consumer.
	}
	return w.addCustomer(w.drawConsumer(), w.Keys)
}

// addUnowned gives the consumer's own application a further subscription.
func (w *world) addUnowned() bool {
	if !w.Keys {
		w.addUnownedTo(w.drawConsumer())
	}
	return !w.Keys
}

func (w *world) addUnownedTo(c *consumer) {
	plan, _ := w.Gateway.Plan(planOf(c.git))
	w.Gateway.AddSubscription(emulator.Subscription{APIHandle: c.api, ApplicationID: application, SubscriptionPlanID: plan.ID}, w.newStranger())
	if w.down {
		// If the consumer's subscription also goes meanwhile, the new one looks like its replacement, after a
		// restore of etcd.
		c.giveCause()
	}
}

func (w *world) newStranger() string {
	value := w.newName("the-value-of-a-stranger-to-the-resource")
	w.strangers = append(w.strangers, value)
	return value
}

// chooseTakenValue puts a stranger's value into the user's Secret. That must not end the value that works.
func (w *world) chooseTakenValue() bool {
	if !w.Own {
		return false
	}
	if len(w.strangers) == 0 && !w.addRival() {
		return false
	}
	value := w.strangers[len(w.strangers)-1]
	for _, c := range w.consumers {
		if len(c.good) > 0 && !w.down && w.isTaken(c, value) {
			w.expectToPass(c, c.good[0], "a value that is taken has ended the value that worked")
		}
	}
	w.giveCause()
	w.setOwn(value)
	return true
}

// loseCreateInBurst loses a recreate while the provider is busy with other creates. Just before, a replica whose
// clock is ahead has created a subscription that looks like the result.
func (w *world) loseCreateInBurst() bool {
	if w.Keys || !w.Legacy || w.down {
		return false
	}
	c, others := w.drawConsumer(), w.newName("busy")
	if w.Own && w.isTaken(c, w.own()) {
		return false // The 409 of a token that was taken before counts for the subscription that looks like the result.
	}
	w.deleteOf(c)
	w.Gateway.ClearFaults()
	w.Gateway.AddAPI(others)
	for range 5 {
		_, err := w.Connection().CreateSubscription(w.t.Context(), gateway.SubscriptionCreate{APIID: others, SubscriptionToken: gateway.Secret(w.newName("token"))})
		framework.Must(w.t, err)
	}
	w.Gateway.DeleteAPI(others)
	w.ahead.Store(int64(rapid.SampledFrom([]time.Duration{3 * time.Second, 40 * time.Second}).Draw(w.t, "ahead")))
	w.addUnownedTo(c)
	w.ahead.Store(0)
	w.failNth(1, faults[rapid.SampledFrom([]string{"request lost", "response lost"}).Draw(w.t, "fault")])
	w.step()
	w.Advance(round)
	return true
}

// holder returns the subscription to a consumer's API that has a value.
func (w *world) holder(c *consumer, value string) (emulator.Subscription, bool) {
	for _, s := range w.Gateway.Subscriptions() {
		if s.APIHandle == c.api && w.Gateway.HoldsToken(s.ID, value) {
			return s, true
		}
	}
	return emulator.Subscription{}, false
}

// isStrangers reports whether another client has made a subscription, and the resource has not taken it over.
func (w *world) isStrangers(c *consumer, s emulator.Subscription) bool {
	return !slices.Contains(w.kind.view(w.get(c)).ids, s.ID) && slices.ContainsFunc(w.strangers, func(value string) bool { return w.Gateway.HoldsToken(s.ID, value) })
}

// isTaken reports whether the gateway refuses to give a value to a consumer.
func (w *world) isTaken(c *consumer, value string) bool {
	if k, ok := w.Gateway.APIKeyWithValue(value); ok {
		return !w.ownsKey(c, k)
	}
	s, ok := w.holder(c, value)
	return ok && !slices.Contains(w.kind.view(w.get(c)).ids, s.ID)
}

// ownsKey reports whether a key's record names a consumer's resource. A PUT erases that record, which a holder then has.
func (w *world) ownsKey(c *consumer, k emulator.APIKey) bool {
	owners := []string{c.git.GetName()}
	if w.Keys {
		// A record names a former owner until the gateway has accepted its holder (A14).
		owners = append(owners, asKey(w.get(c)).Status.AtProvider.FormerOwners...)
	}
	return slices.ContainsFunc(w.Gateway.APIKeys(), func(o emulator.APIKey) bool {
		namesOwner := slices.ContainsFunc(owners, func(owner string) bool { return strings.HasSuffix(o.ExternalRefID, "/"+owner) })
		holds := k.ExternalRefID == "" && strings.HasPrefix(o.ExternalRefID, "held:") && gateway.APIKeyFamily(o.Name) == gateway.APIKeyFamily(k.Name)
		return o.Parent == k.Parent && (o.Name == k.Name || holds) && namesOwner
	})
}

// passesAsOurs is passes without the calls that a rival's subscription or key lets through. Those are not the
// resource's to end.
func (w *world) passesAsOurs(c *consumer, value string) bool {
	if !w.passes(c, value) {
		return false
	}
	s, _ := w.holder(c, value)
	k, _ := w.Gateway.APIKeyWithValue(value)
	return s.ApplicationID != rival && !strings.HasPrefix(k.Name, rival)
}

// unowned returns the subscriptions of a consumer's application that its resource does not own.
func (w *world) unowned(c *consumer) []emulator.Subscription {
	owned := w.kind.view(w.get(c)).ids
	return slices.DeleteFunc(w.Gateway.Subscriptions(), func(s emulator.Subscription) bool {
		return s.APIHandle != c.api || s.ApplicationID != application || slices.Contains(owned, s.ID)
	})
}

func (w *world) hasUnowned(c *consumer) bool {
	return len(w.unowned(c)) > 0 || slices.ContainsFunc(w.Gateway.APIKeys(), func(k emulator.APIKey) bool {
		return k.Parent == "/rest-apis/"+c.api && !strings.HasPrefix(k.Name, rival) && !w.ownsKey(c, k)
	})
}

// countUnowned has status.unownedIds filled. In the manager, that takes the provider config's controller, which
// a life does not run.
func (w *world) countUnowned() {
	if w.Keys {
		return
	}
	var all []*v1alpha1.Subscription
	for _, c := range w.consumers {
		all = append(all, asSubscription(w.get(c)))
	}
	survey := owner.Survey{Registry: &owner.Registry{}, Now: w.Now, Resources: slices.Values(all)}
	w.Pool.SetSubscriptionOwners(survey)
	if w.Pool.CountUnowned(w.t.Context(), w.Connection().Ref(), nil); len(survey.Outdated(w.Connection())) > 0 {
		w.catchUp()
	}
}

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
	"cmp"
	"crypto/rand"
	"fmt"
	"net/http"
	"reflect"
	"sync"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

// With default settings, an ordinary commit must not lose a credential, open another API with it, or revive it. And a
// credential that status or the plugin calls ended must be refused.
//
// contract: S25, S44, S50, R18, A14, Q5, Y17
func TestDefaults(t *testing.T) {
	o := optionsFromEnvironment(t)
	generations := nightly.AllOr(map[string]emulator.Generation{"Legacy": emulator.Legacy, "InPlace": emulator.InPlace}, "Legacy")
	if o.Gateway.URL != "" {
		generations = map[string]emulator.Generation{"Real": o.Generation}
	}
	for name, generation := range generations {
		t.Run(name, func(t *testing.T) {
			stories := map[string]func(*world){
				"DeletedLlmProviderIsKept":   func(w *world) { w.keepDeletedAPI(gateway.KindLLMProvider, life.Keys) },
				"DeletedGraphQLApiIsKept":    (*world).keepDeletedGraphQLAPI,
				"UndeployedGraphQLApi":       (*world).undeployGraphQLAPI,
				"GraphQLApiOfEarlierRelease": (*world).closeGraphQLAPIOfEarlierRelease,
				"ShortKey":                   func(w *world) { w.importShortKey(0) },
				"ShortKeyAtTheQuota":         func(w *world) { w.importShortKey(9) },
				"DeletedAPIKeepsImport":      (*world).deleteAPIOfImport,
				"RenamedExportedPlan":        (*world).renameExportedPlans,
				"ImportWithOtherToken":       (*world).replaceImportWithOtherToken,
				"RevokedBesideOtherAPI":      (*world).replaceRevokedByOtherAPI,
				"RevokedAndRenamed":          (*world).renameRevoked,
				"RotatedOnRequest":           (*world).rotateOnRequest,
				"RotatedOwnToken":            (*world).rotateOwnToken,
				"RevokedBesideUnowned":       (*world).revokeBesideUnowned,
				"RevokedBesidePendingPlan":   func(w *world) { w.withdrawBesidePendingPlan(false) },
				"LeakBesidePendingPlan":      func(w *world) { w.withdrawBesidePendingPlan(true) },
			}
			for name, story := range map[string]func(*world, life.Kind){
				"SelectorAfterRemoval":        (*world).removeSelectedAPI,
				"SelectorAfterSwap":           (*world).swapSelectedAPI,
				"SelectorAfterRename":         (*world).renameSelectedAPI,
				"DeletedAPIIsKept":            func(w *world, k life.Kind) { w.keepDeletedAPI(gateway.KindRestAPI, k) },
				"DeletedAPIEndsOnRequest":     (*world).deleteCredentials,
				"DeletedAPIGoesAtOnce":        (*world).deleteAPIWithoutLoss,
				"RenamedWithSameDisplayName":  (*world).renameWithSameDisplayName,
				"RenamedWithOtherDisplayName": (*world).renameWithOtherDisplayName,
				"MergedAPIIsReverted":         (*world).revertMerge,
				"RenamedExportedAPI":          (*world).renameExportedAPI,
				"RenamedImport":               (*world).renameImport,
				"RenamedGenerated":            (*world).renameGenerated,
				"RenamedSecret":               (*world).renameSecret,
				"RenamedAtOnce":               (*world).pruneAtOnce,
				"RenamedAndBroken":            (*world).revertBrokenRename,
				"RenamedWithAPI":              (*world).renameWithAPI,
				"RenamedWithTypo":             (*world).correctMistypedAPI,
				"RenamedSuspended":            (*world).renameSuspended,
				"RenamedWithoutDelete":        (*world).renameWithoutDelete,
				"RenamedBesideRefusedSecret":  (*world).withdrawBesideRefusedSecret,
				"DeletedBesideCopy":           (*world).deleteCredentialsBesideCopy,
				"MovedToOtherNamespace":       (*world).moveToOtherNamespace,
				"RevertedInOverlap":           (*world).revertInOverlap,
				"RotatedTwice":                (*world).requestTwice,
				"EditedSecretKeepsTheOverlap": (*world).editConnectionSecret,
				"LostSecretKeepsTheOverlap":   (*world).emptyConnectionSecret,
				"LeakAtOpenAPI":               (*world).leakAtOpenAPI,
			} {
				stories[name+"OfToken"] = func(w *world) { story(w, life.Subscriptions) }
				stories[name+"OfKey"] = func(w *world) { story(w, life.Keys) }
			}
			if generation == emulator.Legacy {
				stories["NotReplacedUnasked"], stories["NotReplacedUnderNever"] = (*world).replaceNothingUnasked, (*world).rotateUnderNever
				stories["LeakAfterWrongImport"] = (*world).leakAfterWrongImport
				stories["RenamedByFormerID"] = (*world).renameByFormerID
				for _, text := range []string{"REDACTED", "scrubbed-by-hand"} {
					stories["LeakBehind-"+text] = func(w *world) { w.leakBehindOverwrittenSecret(text) }
				}
			}
			if nightly.On() {
				stories["RotatedOnSchedule"] = (*world).rotateOnSchedule             // The shortest schedule is a minute.
				stories["DeletedBeforeLateCreate"] = (*world).deleteBeforeLateCreate // The deletion waits for a minute.
			}
			o.Generation = generation
			w := emptyWorld(t, o)
			w.configure(w.Gateway.URL)
			w.playSideBySide(stories)
		})
	}
}

// playSideBySide runs each story as a subtest with its own names. The stories mostly wait, so all run at once,
// whereas t.Parallel would run one for each core.
func (w *world) playSideBySide(stories map[string]func(*world)) {
	var group sync.WaitGroup
	var copies []*world
	for name, story := range stories {
		own := *w
		own.prefix, own.created = w.newName(w.prefix), nil
		copies = append(copies, &own)
		group.Go(func() { w.t.Run(name, func(t *testing.T) { own.t = t; story(&own) }) })
	}
	group.Wait()
	for _, own := range copies {
		w.created = append(w.created, own.created...)
	}
}

// addAPIByHand adds a REST API that is no resource.
func (w *world) addAPIByHand(k life.Kind) *parent {
	p := w.newParent(gateway.KindRestAPI, k, 1)
	w.createByHand(p)
	return p
}

// addAPI adds the resource of a new parent.
func (w *world) addAPI(kind gateway.Kind, k life.Kind) *parent {
	p := w.newParent(kind, k, 1)
	w.created = append(w.created, p.APIKeyParent)
	w.apply(p.manifest())
	return p
}

// addByHand gives a customer a credential without the provider, and returns its value and external name.
func (w *world) addByHand(p *parent, application, planID string) (value, externalName string) {
	value = rand.Text() + rand.Text()
	if p.asksFor == life.Keys {
		framework.Must(w.t, w.client.PostAPIKey(w.ctx, p.APIKeyParent, gateway.APIKeyWrite{Name: application, Value: gateway.Secret(value)}))
		return value, application
	}
	s, err := w.client.CreateSubscription(w.ctx, gateway.SubscriptionCreate{APIID: p.APIName(), ApplicationID: application, SubscriptionPlanID: planID, SubscriptionToken: gateway.Secret(value)})
	framework.Must(w.t, err)
	return value, s.ID
}

// newPlain returns a consumer of a generated value that sets no optional field.
func (w *world) newPlain(p *parent) *consumer {
	c := &consumer{Kind: p.asksFor, name: w.newName(w.prefix), parent: p, seen: map[string]bool{}, ended: map[string]bool{}}
	c.spec = life.Spec{ParentKind: string(p.Kind), Parent: p.Handle, Application: c.name}
	return c
}

// newOwn is newPlain for a value that the user supplies.
func (w *world) newOwn(p *parent) *consumer {
	c := w.newPlain(p)
	c.spec.OwnSecret = c.name + "-source"
	w.rotate(c)
	return c
}

// newImport returns the consumer of a credential that was made by hand, and its value. Only an ApiKey gets the value.
func (w *world) newImport(p *parent) (*consumer, string) {
	c := w.newPlain(p)
	value, externalName := w.addByHand(p, c.name, "")
	c.adjust = func(o resource.ModernManaged) { meta.SetExternalName(o, externalName) }
	if p.asksFor == life.Keys {
		c.spec.OwnSecret = c.name + "-source"
		w.writeSecret(c.spec.OwnSecret, c.SecretKey(), value)
	}
	return c, value
}

// renamed returns the same manifest under a new name.
func (w *world) renamed(c *consumer) *consumer {
	next := *c
	next.name, next.secret = w.newName(w.prefix), c.secretName()
	return &next
}

// admit applies a consumer, and returns its published value once that passes.
func (w *world) admit(c *consumer) string {
	w.t.Helper()
	framework.Create(w.t, w.kube, c.manifest())
	w.await(func() error { return w.unsettled(c) })
	value := w.published(c)
	w.awaitStatus(c.parent, value, http.StatusOK)
	return value
}

// apply creates a resource, and waits until it is Applied.
func (w *world) apply(o resource.ModernManaged) {
	w.t.Helper()
	framework.Create(w.t, w.kube, o)
	w.awaitDone(o)
}

func (w *world) awaitDone(o resource.ModernManaged) {
	w.t.Helper()
	w.awaitResource(o, "Applied", func() bool {
		applied := o.GetCondition(v1alpha1.TypeApplied)
		return applied.Status == corev1.ConditionTrue && applied.ObservedGeneration == o.GetGeneration()
	})
}

// awaitResource reads a resource into o until it has reached a state.
func (w *world) awaitResource(o resource.ModernManaged, state string, reached func() bool) {
	w.t.Helper()
	w.await(func() error {
		if w.reread(o) && reached() {
			return nil
		}
		return fmt.Errorf("the %T %s is not %s: %s", o, o.GetName(), state, conditionsOf(o))
	})
}

func (w *world) awaitGone(o resource.ModernManaged) {
	w.t.Helper()
	w.await(func() error {
		if w.reread(o) {
			return fmt.Errorf("the %T %s still exists: %s", o, o.GetName(), conditionsOf(o))
		}
		return nil
	})
}

// reread empties o first, because decoding keeps the fields that the stored resource has lost.
func (w *world) reread(o resource.ModernManaged) (found bool) {
	key := client.ObjectKey{Namespace: cmp.Or(o.GetNamespace(), namespace), Name: o.GetName()}
	reflect.ValueOf(o).Elem().SetZero()
	o.SetNamespace(key.Namespace)
	o.SetName(key.Name)
	err := w.kube.Get(w.ctx, key, o)
	framework.Must(w.t, client.IgnoreNotFound(err))
	return err == nil
}

func conditionsOf(o resource.ModernManaged) string {
	applied, synced := o.GetCondition(v1alpha1.TypeApplied), o.GetCondition(xpv2.TypeSynced)
	return fmt.Sprintf("Applied is %s (%s: %s), Synced is %s (%s)", applied.Status, applied.Reason, applied.Message, synced.Status, synced.Message)
}

// applyThenPrune renames a resource as Helm and Flux do. It returns once the new resource is Applied.
func (w *world) applyThenPrune(old, next resource.ModernManaged) {
	w.t.Helper()
	framework.Create(w.t, w.kube, next)
	w.awaitResource(next, "reconciled", func() bool { return next.GetCondition(v1alpha1.TypeApplied).Reason != "" })
	framework.Delete(w.t, w.kube, old)
	w.awaitGone(old)
	w.awaitDone(next)
}

func (p *parent) refusal() int {
	if p.asksFor == life.Keys {
		return http.StatusUnauthorized
	}
	return http.StatusForbidden
}

func (w *world) awaitStatus(p *parent, value string, want int) {
	w.t.Helper()
	w.awaitAnswer("a customer of "+p.String(), p.call(0, value), want)
}

// wantStatus judges a call after all writes so far.
func (w *world) wantStatus(what string, p *parent, value string, want int) {
	w.t.Helper()
	for _, r := range w.settledRouters() {
		if got := w.call(r, p.call(0, value)).Status; got != want {
			w.t.Fatalf("%s gets %d at the %s, want %d", what, got, p, want)
		}
	}
}

// keepStatus waits until a call gets a status, and then expects that status for each call until the story ends or
// stop is called. stop also judges the writes that have not reached the router yet.
func (w *world) keepStatus(what string, p *parent, value string, want int) (stop func()) {
	w.t.Helper()
	w.awaitStatus(p, value, want)
	end := sync.OnceFunc((&customers{byName: map[string]customer{what: {call: p.call(0, value), want: want}}}).keepCalling(w))
	w.t.Cleanup(end)
	return func() {
		w.t.Helper()
		w.wantStatus(what, p, value, want)
		end()
	}
}

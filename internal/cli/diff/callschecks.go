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

package diff

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/irreplaceable"
)

const callersRefused = "CALLERS ARE REFUSED: "

func joinedByAnd(names []string) string { return strings.Join(names, " and ") }

// noteChanges adds one note for each text, with the operations that have this text. An empty text gives no note.
func (it *item) noteChanges(changes []routing.CheckChange, opens bool, textOf func(routing.CheckChange) string) {
	operations := map[string][]string{}
	for _, c := range changes {
		if text := textOf(c); text != "" {
			operations[text] = append(operations[text], c.Operation)
		}
	}
	for _, text := range slices.Sorted(maps.Keys(operations)) {
		it.noteOperations(note{text: text, opens: opens}, operations[text])
	}
}

// noteRemovedChecks reports the operations that lose some of their checks. Those that lose all have their own note.
func (it *item) noteRemovedChecks(a *writeplan.Artifact) {
	it.noteChanges(a.Checks, true, func(c routing.CheckChange) string {
		if !c.Weakens || slices.Contains(a.Unchecked, c.Operation) {
			return ""
		}
		return "CHECK REMOVED: after this update, some or all calls of these operations need not pass " + joinedByAnd(c.Lost)
	})
}

// noteNewChecks says whom an update's new checks let in and turn away. Both may be intended, so no outcome changes.
func (p *preview) noteNewChecks(ctx context.Context, it *item) {
	a := it.routes()
	if a == nil || it.unknowns.has(reachesNotes) || it.unknowns.hasField("executionCondition") {
		return
	}
	it.noteChanges(a.Checks, false, func(c routing.CheckChange) string {
		if c.Weakens || len(c.Lost) == 0 {
			return ""
		}
		return fmt.Sprintf("CHECK REPLACED: a caller that fails %s gets into these operations afterwards, if it passes %s", joinedByAnd(c.Lost), joinedByAnd(c.Gained))
	})
	id := routing.IDOf(a.After)
	for _, holders := range []struct {
		noun, policy string
		exist        func() bool
	}{
		{"subscribers", routing.PolicySubscription, sync.OnceValue(func() bool { return mayHaveSubscribers(ctx, it, id) })},
		{"holders of keys", routing.PolicyKey, sync.OnceValue(func() bool { return p.mayHaveKeys(ctx, it, id) })},
	} {
		it.noteChanges(a.Checks, false, func(c routing.CheckChange) string {
			// The holders pass the check of their own credential.
			others := slices.DeleteFunc(slices.Clone(c.Gained), func(name string) bool { return name == holders.policy })
			if len(others) == 0 || !holders.exist() {
				return ""
			}
			return fmt.Sprintf(callersRefused+"a call must pass every check, so today's %s are refused unless they pass %s; "+
				"give them that credential first, or put the new check on a second API. The operations", holders.noun, joinedByAnd(others))
		})
	}
}

// mayHaveSubscribers is also true if the gateway does not list the subscriptions to this user.
func mayHaveSubscribers(ctx context.Context, it *item, id routing.ID) bool {
	if !id.Kind.TakesSubscriptions() {
		return false
	}
	listed, err := irreplaceable.Subscriptions(ctx, it.connection, gateway.APIKeyParent{Kind: id.Kind, Handle: id.Handle})
	return err != nil || slices.ContainsFunc(listed, func(s gateway.Subscription) bool { return s.Status == gateway.SubscriptionActive })
}

// mayHaveKeys is also true if the gateway does not list the keys to this user.
func (p *preview) mayHaveKeys(ctx context.Context, it *item, id routing.ID) bool {
	if !id.Kind.HasKeys() {
		return false
	}
	listed, err := it.connection.ListAPIKeys(ctx, gateway.APIKeyParent{Kind: id.Kind, Handle: id.Handle})
	return err != nil || slices.ContainsFunc(translate.WithoutPlaceholders(listed), func(k gateway.APIKey) bool {
		return k.ExpiresAt == nil || k.ExpiresAt.After(p.options.Clock.Now())
	})
}

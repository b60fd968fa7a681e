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
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/fieldmanager"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
)

// This file finds the changes that are meant to end access, and would not. Their outcome is Refused, so that
// they fail a merge gate. Otherwise the author and the reviewers would believe that the access has ended.

const noEffect = "this withdrawal would have no effect"

func (f *findings) noteNoEffect(why string) {
	f.noEffect = true
	f.note(noEffect + why)
}

// findWithdrawalWithoutEffect finds a withdrawal that a pause or the management policies keep from the gateway.
func (p *preview) findWithdrawalWithoutEffect(ctx context.Context, it *item) {
	now := p.options.Clock.Now()
	remedy := unblock(it.mg, now)
	// Even without the policy Delete, a leak can delete a key. A token or key that is created has the spec's state.
	arrivesAnyway := it.write == Delete || it.write == Create && it.routes() == nil
	if remedy == "" || arrivesAnyway || it.unknowns.opaque || it.isRefusedOrConflict() {
		return
	}
	switch pending := p.pendingWithdrawal(ctx, it); {
	case pending == "":
	case p.isHeldAlready(it, pending):
		// Otherwise one forgotten resource would fail every pull request.
		it.note("an earlier withdrawal has had no effect: " + pending + "; " + remedy)
	default:
		it.noteNoEffect(": " + pending + "; " + remedy)
	}
}

// unblock says how to let the provider send a resource's withdrawals. It returns "" if the provider may do so.
func unblock(mg managedResource, now time.Time) string {
	_, isKey := mg.(*v1alpha1.ApiKey)
	switch may := policiesOf(mg); {
	case isPaused(mg):
		return "end the pause"
	case isKey && !(may.ShouldUpdate() && may.ShouldDelete()) && withdrawal.Judge(mg, now).End.Reason != "":
		// The gateway can neither suspend a key nor give it an expiry in the past.
		return "allow Update and Delete in spec.managementPolicies, or first delete the key at the gateway"
	case !may.ShouldUpdate():
		return "allow Update in spec.managementPolicies, or first make the change at the gateway"
	}
	return ""
}

// pendingWithdrawal describes the access that an item ends and the gateway may still allow, or returns "".
func (p *preview) pendingWithdrawal(ctx context.Context, it *item) string {
	now, mg := p.options.Clock.Now(), it.observed
	if mg == nil {
		mg = it.mg
	}
	var (
		// A made-up value would look like the removal of a CA. It can cause no other withdrawal.
		mayKeepCA = it.unknowns.hasField("params.accept") || it.unknowns.hasField("forProvider.certificate") || it.unknowns.has(nameOfPolicy.MatchString)
		// With neither a status nor an answer of the gateway, a withdrawal that arrived long ago would look pending.
		isNewAndPaused = p.stored != nil && isPaused(it.mg)
		hasNoFacts     = it.stored == nil && it.observed == nil && !isNewAndPaused
	)
	if hasNoFacts || mayKeepCA && !it.mg.CommonStatus().UndeployPending {
		return ""
	}
	return cmp.Or(withdrawal.Judge(mg, now).Pending, it.controller.Withdrawal(ctx, it.mg, now))
}

// isHeldAlready reports whether a pending withdrawal is older than the change, and could not arrive before it either.
func (p *preview) isHeldAlready(it *item, pending string) bool {
	now := p.options.Clock.Now()
	switch {
	case it.stored == nil:
		return it.unknowns.asInBase
	case unblock(it.stored, now) == "", reportsNewLeak(it.mg.GetAnnotations(), it.stored.GetAnnotations()):
		return false
	case pending == withdrawal.RemovedCA:
		// Only the source shows this withdrawal, and not the resource.
		return !p.readsEdited(it.mg) && reflect.DeepEqual(parametersOf(it.mg), parametersOf(it.stored))
	}
	return pending == withdrawal.Judge(it.stored, now).Pending
}

// findWithdrawalWithoutEffect finds a grant that stays, a new denial that matches nothing or has expired,
// and the suspension, expiry or leak of a paused access.
func (c *composite) findWithdrawalWithoutEffect(now time.Time) {
	existsBeforeAndAfter := c.stored != nil && !c.Pruned
	wouldPass := !c.failed && !c.suspends && !c.isRefusedOrConflict()
	if !existsBeforeAndAfter || !wouldPass {
		return
	}
	after, before := &unstructured.Unstructured{Object: c.object}, &unstructured.Unstructured{Object: c.stored}
	end := grant.TeamWithdrawalOf(after).Reason(now)
	withdraws := end != "" && end != grant.TeamWithdrawalOf(before).Reason(now) || reportsNewLeak(after.GetAnnotations(), before.GetAnnotations())
	if withdraws && c.isPaused() || c.keepsGrant && !c.unknowns.opaque {
		c.noteNoEffect("")
	}
	if c.unknowns.opaque {
		return // A variable may stand for the entry that seems to be removed or new.
	}
	if unmatched := c.newUnmatchedDenials(); len(unmatched) > 0 {
		c.reason = "Unmatched"
		c.noteNoEffect(": no access has or asks for the plan in the denial " + firstOf(unmatched) + "; compare the entry with kubectl apiplatform access list")
	}
	if expired := c.newExpiredDenials(now); len(expired) > 0 {
		c.noteNoEffect(": the expiresAt of the denial " + firstOf(expired) + " has passed; set a later time, or remove the entry to allow the access")
	}
}

// newExpiredDenials returns the denials that the files add or change, and that have expired. A denial that has
// expired since it was applied fails no later change.
func (c *composite) newExpiredDenials(now time.Time) (expired []string) {
	stored := rulesOf(c.stored).Denials
	for _, d := range rulesOf(c.object).Denials {
		if grant.ParseInstant(d.ExpiresAt).HasPassed(now) && !slices.Contains(stored, d) {
			expired = append(expired, d.String())
		}
	}
	return expired
}

// isKeptGrant reports whether a field or entry of a product gives access, and stays against the manifest's intent.
func isKeptGrant(k fieldmanager.Kept) bool {
	return k.Removed && slices.Contains([]string{"spec.approvals", "spec.allowedNamespaces", "spec.apis", "spec.plans"}, k.Path)
}

// newUnmatchedDenials returns the denials that the files add to a product, and that match none of the accesses
// which the product would list. An older denial fails no later change, because its access may be gone by now.
func (c *composite) newUnmatchedDenials() (unmatched []string) {
	var roster *grant.Roster
	for _, part := range c.parts {
		if text := textAt(part.desired, "data", grant.RosterKey); text != "" {
			_ = json.Unmarshal([]byte(text), &roster) // The function has just encoded it.
		}
	}
	if roster == nil || roster.Omitted > 0 {
		return nil
	}
	known := map[grant.Request]bool{}
	for _, l := range roster.Accesses {
		known[l.Request] = true
	}
	for _, d := range rulesOf(c.stored).Denials {
		known[d.Request] = true
	}
	for _, d := range rulesOf(c.object).Denials {
		if !known[d.Request] {
			unmatched = append(unmatched, d.String())
		}
	}
	return unmatched
}

func rulesOf(product fields) (rules grant.Rules) {
	_ = json.Unmarshal([]byte(compact(product["spec"])), &rules) // The product's schema has admitted it.
	return rules
}

// reportKeptLabels refuses a Namespace whose manifest removes a label, if the label stays and so keeps a product
// open to the namespace. Of other fields that stay, it warns.
func (p *preview) reportKeptLabels(ctx context.Context, namespace fullName, labels map[string]string, kept []fieldmanager.Kept) {
	intended := maps.Clone(labels)
	for _, k := range kept {
		delete(intended, strings.TrimPrefix(k.Path, "metadata.labels."))
	}
	if len(intended) < len(labels) {
		for name, o := range p.storedComposites(ctx) {
			if name.kind != kindProduct || name.key.Namespace == namespace.key.Name {
				continue
			}
			if rules := rulesOf(o); rules.Allows(labels) && !rules.Allows(intended) {
				p.addOther(namespace, findings{noEffect: true}, append(keptNotes(kept), noEffect)...)
				return
			}
		}
	}
	p.warnOfKept(kindNamespace+" "+namespace.key.Name, kept)
}

// reportsNewLeak compares the annotations of an object after and before a change.
func reportsNewLeak(after, before map[string]string) bool {
	known, _ := leak.Record{}.With(before[v1alpha1.AnnotationLeaked])
	_, added := known.With(after[v1alpha1.AnnotationLeaked])
	return added
}

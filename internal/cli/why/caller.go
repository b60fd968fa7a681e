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

package why

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/ownerindex"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/replaceable"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// An outcome is what one policy does with the call. Without a status, the call goes on.
type outcome struct {
	status            int
	reason, fix, plan string
	doubts            []string
}

func unsure(doubt string) outcome { return outcome{doubts: []string{doubt}} }

// A guard is a policy of an artifact that asks for a token or a key.
type guard struct {
	*facts

	artifact *artifact
	// kind is that of the resources which have such credentials.
	kind   gateway.Kind
	noun   string
	status int
	// needsBoth is true if the route asks for a token and a key.
	needsBoth bool
}

func (g guard) refuse(reason, fix string) outcome {
	return outcome{status: g.status, reason: reason, fix: fix}
}

// judge takes the best outcome among the credential's owners, because an own value can have several.
func (g guard) judge(r *Report) outcome {
	if err := map[gateway.Kind]error{gateway.KindSubscription: g.subscriptionsErr, gateway.KindAPIKey: g.keysErr}[g.kind]; err != nil {
		return unsure(fmt.Sprintf("the gateway's %ss cannot be listed: %s", g.kind, err))
	}
	var outcomes []outcome
	for _, m := range g.caller.Matches {
		if text := describeCaller(m); !slices.Contains(r.Callers, text) {
			r.Callers = append(r.Callers, text)
		}
		if m.Kind == grant.KindAccess {
			outcomes = append(outcomes, unsure(fmt.Sprintf("you may not read the Subscription or ApiKey of %s; see its conditions", m.Ref)))
		} else if m.Kind == string(g.kind) && g.isFor(m) {
			outcomes = append(outcomes, g.judgeOwner(m))
		}
	}
	if len(outcomes) == 0 {
		return g.judgeStranger()
	}
	best := slices.MinFunc(outcomes, func(a, b outcome) int { return cmp.Or(a.status-b.status, len(a.doubts)-len(b.doubts)) })
	r.Plan = cmp.Or(best.plan, r.Plan)
	return best
}

func describeCaller(m credential.Match) string {
	text := fmt.Sprintf("the %s value of %s", m.Value.Role, m.Ref)
	if m.Access != nil {
		text += " of " + m.Access.String()
	}
	if until := overlapEnd(m); m.Value.Role == credential.Previous && !until.IsZero() {
		text += ", until " + until.UTC().Format(time.RFC3339)
	}
	return fmt.Sprintf("%s, for %s, %s", text, cmp.Or(m.API, "no API yet"), cmp.Or(m.State, "not at the gateway"))
}

func overlapEnd(m credential.Match) time.Time {
	switch r := m.Object.(type) {
	case *v1alpha1.Subscription:
		return cmp.Or(r.Status.AtProvider.Retiring, &v1alpha1.Retiring{}).Until.Time
	case *v1alpha1.ApiKey:
		return cmp.Or(r.Status.AtProvider.Retiring, &v1alpha1.SecondAPIKey{}).Until.Time
	}
	return time.Time{}
}

// isFor reports whether an owner belongs to the artifact. At another address of the gateway, such as a
// port-forward, a creation time shows that it is the same gateway.
func (g guard) isFor(m credential.Match) bool {
	mg, ok := m.Object.(v1alpha1.Managed)
	api := gateway.ParseAPIName(m.API)
	if key, isKey := mg.(*v1alpha1.ApiKey); isKey {
		api.Kind = gateway.Kind(key.Status.AtProvider.ParentKind)
	}
	if !ok || api != g.artifact.parent() {
		return false
	}
	s := mg.CommonStatus()
	saw := ownerindex.Candidate{ObjectCreatedAt: s.CreationStamp}.HasObserved
	return g.isAt(s.Endpoint) || g.artifact.owner != nil && g.artifact.owner.Endpoint == s.Endpoint ||
		slices.ContainsFunc(g.subscriptions, func(l gateway.Subscription) bool { return l.ID == s.ID && saw(l.CreatedAt) }) ||
		slices.ContainsFunc(g.keys, func(l gateway.APIKey) bool { return saw(l.CreatedAt) })
}

// judgeStranger is for a credential that no resource has for this artifact.
func (g guard) judgeStranger() outcome {
	reason := fmt.Sprintf("no %s has this %s: it is mistyped, or a rotation has ended it", g.kind, g.noun)
	if len(g.caller.Matches) > 0 {
		m := g.caller.Matches[0]
		if reason = fmt.Sprintf("the %s is for another API or gateway", g.noun); m.Kind != string(g.kind) {
			reason = fmt.Sprintf("the route needs a %s, but the credential belongs to %s", g.noun, m.Ref)
		}
		if g.needsBoth && m.Kind != string(g.kind) {
			return unsure("the route needs a token and a key, and this command judges one at a time")
		}
	}
	o := g.unless(g.refuse(reason, fmt.Sprintf("send the %s in the connection Secret of the caller's %s for %s, or create one", g.noun, g.kind, g.artifact.parent())))
	if len(g.caller.Matches) == 0 && len(o.doubts) > 0 {
		// The gateway has values that could not be compared, and this may well be one of them.
		o.reason = fmt.Sprintf("no readable Secret has this %s, but it may be valid, as one that was adopted or made by hand", g.noun)
		o.fix = fmt.Sprintf("call the API with the %s to find out; if that gets %d, %s", g.noun, g.status, o.fix)
	}
	return o
}

// unless adds a doubt to a refusal if the gateway has valid credentials whose values were not compared.
func (g guard) unless(o outcome) outcome {
	hidden := 0
	count := func(id string, created time.Time, known bool) {
		owner := g.cluster.Owner(g.kind, id, created)
		if !known || owner == nil || len(g.caller.NotSearched) > 0 || !isSettled(owner.Managed) {
			hidden++
		}
	}
	for _, s := range g.subscriptions {
		if g.kind == gateway.KindSubscription && s.Status == string(v1alpha1.SubscriptionActive) {
			count(s.ID, s.CreatedAt, true)
		}
	}
	for _, k := range g.keys {
		if g.kind == gateway.KindAPIKey && !g.hasPassed(k.ExpiresAt) {
			count(inventory.KeyID(g.artifact.parent(), k.Name), k.CreatedAt, translate.ReadAPIKeyRecord(&k).Owner != "")
		}
	}
	if hidden > 0 {
		doubt := fmt.Sprintf("the gateway never reveals a %s, and has %d for this API that are in no readable Secret", g.noun, hidden)
		if len(g.caller.NotSearched) > 0 {
			doubt += "; not searched: " + strings.Join(g.caller.NotSearched, ", ")
		}
		o.doubts = append(o.doubts, doubt)
	}
	return o
}

// isSettled reports whether a resource's Secrets have every value that the gateway accepts for it.
func isSettled(mg v1alpha1.Managed) bool {
	publishes := mg.GetWriteConnectionSecretToReference() != nil
	if s, ok := mg.(*v1alpha1.Subscription); ok {
		r := s.Status.Replacement
		overlaps := r != nil && publishes && s.Spec.Rotation != nil && s.Spec.Rotation.Overlap != nil && s.Status.AtProvider.Retiring != nil
		return isTrue(mg, v1alpha1.TypeTokenInForce) && (r == nil || overlaps)
	}
	k, ok := mg.(*v1alpha1.ApiKey)
	return ok && isTrue(mg, v1alpha1.TypeApplied) && !isTrue(mg, v1alpha1.TypeStaleAtRouter) && (publishes || k.Status.AtProvider.Retiring == nil)
}

func isTrue(mg v1alpha1.Managed, t xpv2.ConditionType) bool {
	return mg.GetCondition(t).Status == corev1.ConditionTrue
}

func (g guard) hasPassed(t *time.Time) bool { return t != nil && g.now.After(*t) }

func (g guard) judgeOwner(m credential.Match) (o outcome) {
	switch r := m.Object.(type) {
	case *v1alpha1.Subscription:
		o = g.judgeToken(m, r)
	case *v1alpha1.ApiKey:
		if o = g.judgeKey(m, r); isTrue(r, v1alpha1.TypeStaleAtRouter) {
			o.doubts = append(o.doubts, fmt.Sprintf("%s has the condition StaleAtRouter, so the router may differ from the management API", m.Ref))
		}
	}
	if m.Value.Leak == "" {
		return o
	}
	leaked := g.refuse(fmt.Sprintf("the %s has leaked, and stays closed for good", g.noun), fmt.Sprintf("send the new %s in Secret %s/%s", g.noun, m.Namespace, cmp.Or(m.ConnectionSecret, m.OwnSecret)))
	if m.OwnSecret != "" && m.Value.Role != credential.Leaked && m.Value.Role != credential.Previous {
		leaked.fix = fmt.Sprintf("put another %s into Secret %s/%s", g.noun, m.Namespace, m.OwnSecret)
	}
	if leaked.plan = o.plan; m.Value.Leak == v1alpha1.LeakReported {
		leaked.doubts = []string{fmt.Sprintf("the provider has yet to end the leaked %s; see the conditions of %s", g.noun, m.Ref)}
	}
	return leaked
}

func (g guard) judgeToken(m credential.Match, s *v1alpha1.Subscription) (o outcome) {
	id, previous := s.Status.AtProvider.ID, m.Value.Role == credential.Previous
	overlaps := false
	if r := s.Status.Replacement; r != nil {
		// At an in-place gateway the second subscription has the newer token, until the first takes it over.
		if previous != (r.Phase == v1alpha1.ReplacementBridging || r.Phase == v1alpha1.ReplacementRotating) {
			id = r.SecondID
		}
		overlaps = r.Phase == v1alpha1.ReplacementBridging || r.Phase == v1alpha1.ReplacementRetiring
	}
	i := slices.IndexFunc(g.subscriptions, func(l gateway.Subscription) bool { return l.ID == id })
	if i < 0 {
		return g.unless(g.refuse("the gateway does not have the subscription", "see the conditions of "+m.String()))
	}
	live, inForce := g.subscriptions[i], s.GetCondition(v1alpha1.TypeTokenInForce)
	published := m.Value.Secret == m.ConnectionSecret && inForce.Status != corev1.ConditionUnknown
	switch {
	case live.Status != string(v1alpha1.SubscriptionActive):
		var found xpv2.ConditionReason
		if s.Spec.ForProvider.Status == nil && s.Status.AtProvider.Origin == v1alpha1.OriginImported && !s.Status.ManagesStatus {
			// An import that only observes leaves the status as it is.
			found = v1alpha1.ReasonSuspended
		}
		o = g.closed(m, s, "the subscription is "+live.Status, found)
		if m.Value.Role == credential.Staged {
			o = g.unless(o)
		}
	case previous && !overlaps:
		o = unsure("the overlap of this previous token is just ending")
	case inForce.Reason == v1alpha1.ReasonLegacyGateway && !published:
		o = g.refuse("the gateway still has the token from before, and cannot change it in place", adviseReplacement(m, s))
	case m.Value.Role == credential.Staged || !published && inForce.Status != corev1.ConditionTrue:
		o = unsure(fmt.Sprintf("the gateway never reveals a token, and %s does not show that this one is in force; see its condition TokenInForce", m.Ref))
	}
	o.plan = g.describePlan(live.SubscriptionPlanID)
	return o
}

func (g guard) judgeKey(m credential.Match, k *v1alpha1.ApiKey) outcome {
	at := k.Status.AtProvider
	name := cmp.Or(at.CurrentID, at.ID)
	switch {
	case m.Value.Role == credential.Previous && at.Retiring != nil:
		name = at.Retiring.ID
	case m.Value.Role != credential.Current && !k.Spec.Suspended:
		return unsure(fmt.Sprintf("%s is in the middle of a rotation, and the gateway never reveals a key", m.Ref))
	}
	i := slices.IndexFunc(g.keys, func(l gateway.APIKey) bool { return l.Name == name })
	switch {
	case i < 0:
		return g.closed(m, k, "the gateway does not have the key", "")
	case g.hasPassed(g.keys[i].ExpiresAt):
		return g.closed(m, k, "the key is no longer valid", v1alpha1.ReasonExpired)
	case translate.ReadAPIKeyRecord(&g.keys[i]).Owner == "" || m.Value.Secret != m.ConnectionSecret && !isTrue(k, v1alpha1.TypeApplied):
		return unsure(fmt.Sprintf("the gateway never reveals a key, and %s does not show that this one is in force; see its condition Applied", m.Ref))
	}
	return outcome{}
}

// adviseReplacement says how a legacy gateway gets a Subscription's new token.
func adviseReplacement(m credential.Match, s *v1alpha1.Subscription) string {
	if m.Product == "" && replaceable.OnlyNeverForbids(s) {
		return replaceable.Advice(s)
	}
	return "set spec.replacementPolicy: ZeroDowntime in " + cmp.Or(productOf(m), m.String())
}

func productOf(m credential.Match) string {
	if m.Product == "" {
		return ""
	}
	return grant.KindProduct + " " + m.Product
}

// closed says why a resource's access has ended. found is the reason that counts if the resource itself gives none.
func (g guard) closed(m credential.Match, mg v1alpha1.Managed, state string, found xpv2.ConditionReason) outcome {
	target, expiry, resume := m.String(), "spec.expiresAt", "set spec.forProvider.status: ACTIVE"
	if g.kind == gateway.KindAPIKey {
		expiry, resume = "spec.forProvider.expiresAt or expiresIn", "set spec.suspended: false"
	}
	if m.Access != nil {
		target, expiry, resume = m.Access.String(), "spec.expiresAt", "set spec.suspended: false"
	}
	veto := withdrawal.Veto{Cause: mg.GetAnnotations()[grant.AnnotationWithheld]}
	switch end := veto.Judge(mg, g.now).End; cmp.Or(end.Reason, found) {
	case xpv2.ReasonDeleting:
		return g.refuse(state+", because "+m.String()+" is being deleted", "create "+target+" again")
	case v1alpha1.ReasonWithdrawn:
		if end.ByTeam {
			return g.refuse(state+", because "+end.Cause, "ask the team of "+target+" whether it still wants the access")
		}
		return g.refuse(state+", because its product does not grant the access: "+end.Cause, "grant it again in "+productOf(m))
	case v1alpha1.ReasonExpired:
		return g.refuse(state+", because it has expired", fmt.Sprintf("extend %s in %s", expiry, target))
	case v1alpha1.ReasonSuspended:
		return g.refuse(state, resume+" in "+target)
	default:
		return g.refuse(state+", although its spec asks otherwise", "wait for the provider, or see the conditions of "+m.String())
	}
}

func (f *facts) describePlan(id string) string {
	i := slices.IndexFunc(f.plans, func(p gateway.SubscriptionPlan) bool { return p.ID == id })
	if id == "" {
		return "none, so no limit"
	}
	if i < 0 {
		return id + ", which cannot be read"
	}
	p, limit := f.plans[i], "no limit"
	if p.ThrottleLimitCount != nil {
		limit = fmt.Sprintf("%d calls per %s", *p.ThrottleLimitCount, p.ThrottleLimitUnit)
		if p.StopOnQuotaReach != nil && !*p.StopOnQuotaReach {
			limit += ", not enforced"
		}
	}
	if translate.NeedsConditions(&p) {
		limit = fmt.Sprintf("%s (for subscription-validation v1: %s)", translate.DescribeConditions(&p), limit)
	}
	state := p.Status
	if p.ExpiryTime != nil && f.now.After(*p.ExpiryTime) {
		state += " and expired"
	}
	if state != string(v1alpha1.SubscriptionActive) {
		state += " (existing subscriptions go on)"
	}
	return fmt.Sprintf("%s, %s, %s", p.PlanName, state, limit)
}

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

package apikey

import (
	"cmp"
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A leak ends in this order, so that a crash loses neither the report nor the leaked value, which is needed
// to find the key:
//
//	store it (Observe) -> delete the key (planLeaks) -> store Removed (closeLeaks) -> dropLeaked
//
// A generated value is then missing from the connection Secret, and is replaced like any lost value.

func hasLeaked(cr apiKey, v gateway.Secret) bool { return leak.Record(cr.Status.Leaks).Has(v.Reveal()) }

// A leakFinding is what the gateway's keys say about a resource's leaks.
type leakFinding struct {
	// keys have, or may have, a leaked value.
	keys []gateway.APIKey
	// leaks is the record with the states that follow.
	leaks leak.Record
	// unexplained is true if a leak has become Removed without matching a known value.
	unexplained bool
}

// decideLeaks finds the leaked keys. A leak's fingerprint can be matched only with a value, not with a key. So
// if an open leak matches none of the known values, every key with an unknown value counts as leaked.
// regained reports whether a key has come back, as from a restored database; it may then belong to a closed leak.
// conclusive is false if the router may accept a value that none of the keys has.
func decideLeaks(recorded leak.Record, keys []gateway.APIKey, known []gateway.Secret, regained func(gateway.APIKey) bool, conclusive bool) leakFinding {
	f := leakFinding{leaks: slices.Clone(recorded)}
	for i, l := range recorded {
		value := ptr.Deref(find(known, func(v gateway.Secret) bool { return leak.Matches(l, v.Reveal()) }), "")
		open, found := !l.Confirmed, false
		for _, k := range keys {
			switch {
			case recordOf(k).IsPlaceholder():
			case value != "" && mayHave(k, value, known), value == "" && valueOf(k, known...) == "" && (open || regained(k)):
				if found = true; named(f.keys, k.Name) == nil {
					f.keys = append(f.keys, k)
				}
			}
		}
		f.leaks[i].Matched = l.Matched || value != ""
		switch {
		case found:
			leak.Set(&f.leaks[i], v1alpha1.LeakReported)
		case !conclusive:
			f.leaks[i].State, f.leaks[i].Confirmed = v1alpha1.LeakReported, true
		default:
			leak.Set(&f.leaks[i], v1alpha1.LeakRemoved)
			f.unexplained = f.unexplained || open && value == ""
		}
	}
	return f
}

// mayHave reports whether a key may have a value. Users' values often end alike, so the last characters
// count only if the key has no record, or if another client has overwritten the recorded value.
func mayHave(k gateway.APIKey, v gateway.Secret, known []gateway.Secret) bool {
	overwritten := slices.ContainsFunc(known, recordOf(k).IsOf) && valueOf(k, known...) == ""
	return recordOf(k).IsOf(v) || translate.EndsLikeAPIKey(v, &k) && (!hasRecord(k) || overwritten)
}

// planWithLeaks is planAction for a resource that has leaks. It deletes leaked keys and repairs the router even
// if the spec has a problem. located is the error of locate.
func (e *external) planWithLeaks(ctx context.Context, l location, located error) (step, error) {
	var p *rules.Problem
	if located != nil && (l.action == "" || !errors.As(located, &p)) {
		return step{}, located // The keys are unknown.
	}
	s, err := e.planLeaks(ctx, l)
	if err != nil || s.reason == writeplan.Leaked {
		return s, err
	}
	if len(leak.Record(e.cr.Status.Leaks).Open()) > 0 {
		// The proof may be the deletion of another key, which does not enqueue this resource.
		scheduling.KeepPolling(ctx)
	}
	if err = located; err == nil {
		s, err = e.planAction(ctx, l)
	}
	// refuseKey has more exact advice for the key that the resource names.
	refusedKey := located == nil && !e.cr.Status.Deployed && len(e.validKeys(l)) > 0
	if note := e.found.leakElsewhere; note != "" && errors.As(err, &p) && !refusedKey {
		p.Message = note + "; " + p.Message
	}
	if !errors.As(err, &p) || !e.cr.Status.Deployed {
		return s, err
	}
	s, until := e.planRepair(ctx, step{location: l, exists: true})
	if p.Reason == v1alpha1.ReasonCredentialLeaked && e.found.stale.mayPass() {
		p.Message += "; the router may still accept the leaked value, see the condition StaleAtRouter"
	}
	if s.reason != "" && e.Policies.ShouldUpdate() {
		e.found.problem = p
		return s, nil
	}
	scheduling.ReconcileAt(ctx, until)
	return s, err
}

// planLeaks returns a step that deletes the leaked keys, if there are any.
func (e *external) planLeaks(ctx context.Context, l location) (step, error) {
	known, err := e.knownValues(ctx)
	if err != nil {
		return step{}, err
	}
	importable := func(v gateway.Secret) bool {
		return meta.GetExternalName(e.cr) != "" && translate.EndsLikeAPIKey(v, &l.keys[0])
	}
	if l.action == adopt && !slices.ContainsFunc(known, importable) {
		l.keys = nil // The key is somebody else's.
	}
	e.trackStale(step{location: l})
	e.found.leakElsewhere = e.describeOtherKeys(ctx, l, known)
	conclusive := e.found.leakElsewhere == "" && !e.routerMayBeStale(l)
	f := decideLeaks(e.cr.Status.Leaks, l.keys, known, func(k gateway.APIKey) bool { return !isInStatus(e.cr, k) }, conclusive)
	for i, before := range e.cr.Status.Leaks {
		if why := rules.LeakAtFormerGateway(e.cr, before); why != "" {
			f.leaks[i].State, e.found.leakElsewhere = v1alpha1.LeakReported, cmp.Or(e.found.leakElsewhere, why)
		}
	}
	if len(f.keys) == 0 {
		e.found.leakElsewhere = cmp.Or(e.found.leakElsewhere, e.NoteOpenAPI(ctx, l.id.Parent, e.cr.Status.Leaks, f.leaks))
	}
	if err := e.closeLeaks(ctx, l, f); err != nil || len(f.keys) == 0 {
		return step{}, err
	}
	v, err := e.readValue(ctx, l)
	if err != nil {
		return step{}, err
	}
	s := step{location: l, value: v, keys: decideKeys(l, v, ""), exists: true, reason: writeplan.Leaked}
	// The policy Update allows replacing a key, as in a rotation. Deleting the last key for good also needs Delete.
	closes := len(f.keys) == len(s.keys.all()) && (v.problem != nil || !e.Policies.ShouldCreate())
	if !e.Policies.ShouldUpdate() || closes && !e.Policies.ShouldDelete() {
		if e.cr.Status.Deployed && l.action == manage {
			// The key may have come back with a restore, while status says that there is none.
			e.trackStale(s)
			_ = e.show(ctx, s) // The leak matters more than another problem.
		}
		return step{}, rules.Problemf(v1alpha1.ReasonCredentialLeaked, "a leaked value may still be valid, because the provider may not delete the keys %q at the gateway; %s", names(f.keys), e.howToEnd(l, f.keys))
	}
	if err := e.storeStale(ctx, s); err != nil {
		return step{}, err
	}
	s.remove, s.createFollows = names(f.keys), len(f.keys) == len(s.keys.all()) && !closes && !e.suspended()
	for _, k := range f.keys {
		if k.Holder != "" {
			s.remove = append(s.remove, k.Holder)
		}
	}
	e.deletesLeak, e.refused = true, v.isRefused(l.keys, e.Now()) || hasLeaked(e.cr, v.stored(keyValue))
	e.found.replacing = "the provider is deleting the keys that may have a leaked value"
	return s, nil
}

// describeOtherKeys returns "" unless a key that is not this resource's may have a leaked value. It does not
// name that key, which may be another tenant's.
func (e *external) describeOtherKeys(ctx context.Context, l location, known []gateway.Secret) string {
	const note = "a key that this ApiKey does not own may have the leaked value; first report the leak on that key's ApiKey, or delete that key at the gateway if kubectl apiplatform doctor finds no owner for it"
	isOthers := func(k gateway.APIKey) bool { return named(l.keys, k.Name) == nil && worksAt(e.Now())(k) }
	// A key of this name may be this resource's from before a rebuild.
	if slices.ContainsFunc(l.family, func(k gateway.APIKey) bool { return l.id.Covers(k.Name) && isOthers(k) }) {
		return note
	}
	// A user's value can be older than the resource, as after a rename or a migration.
	open := leak.Record(e.cr.Status.Leaks).Open()
	leaked := slices.DeleteFunc(slices.Clone(known), func(v gateway.Secret) bool { return !open.Has(v.Reveal()) })
	mayBeLeaked := func(k gateway.APIKey) bool {
		return slices.ContainsFunc(leaked, func(v gateway.Secret) bool { return mayHave(k, v, known) })
	}
	suppliedValueLeaked := e.cr.Spec.ForProvider.APIKeySecretRef != nil && len(leaked) > 0
	// A renamed ApiKey's key keeps its old name at the gateway. After a rebuild, only the key's record links the two.
	mayHaveInherited := !e.cr.Status.Deployed && len(open) > 0
	isInherited := func(k gateway.APIKey) bool {
		return isOthers(k) && recordOf(k).Owner == e.owner() && !recordOf(k).IsPlaceholder()
	}
	if mayBeElsewhere := suppliedValueLeaked || mayHaveInherited; !mayBeElsewhere || l.parentMissing || slices.ContainsFunc(l.keys, mayBeLeaked) {
		return ""
	}
	all, err := e.Gateway.ListAPIKeys(ctx, l.id.Parent)
	switch {
	case err != nil:
		return "the gateway did not list its keys, so another key may have the leaked value"
	case mayHaveInherited && slices.ContainsFunc(all, isInherited):
		return "a key that this ApiKey has received in a rename may have the leaked value; to have the provider replace that key, allow all spec.managementPolicies, and leave out the annotation crossplane.io/external-name"
	case slices.ContainsFunc(all, func(k gateway.APIKey) bool { return isOthers(k) && mayBeLeaked(k) }):
		return note
	}
	return ""
}

// closeLeaks stores the states of the leaks at once, because a create discards the status in memory.
func (e *external) closeLeaks(ctx context.Context, l location, f leakFinding) error {
	if slices.Equal(e.cr.Status.Leaks, f.leaks) {
		return nil
	}
	if err := persist.StoreLeaks(ctx, e.Kube, e.cr, f.leaks); err != nil {
		return err
	}
	e.cr.Status.Leaks = f.leaks
	if f.unexplained && e.NewLeak && e.cr.Status.AtProvider.ID != "" && !e.deletesLeak {
		e.Recorder.Event(e.cr, event.Warning("LeakUnknown", errors.Errorf("the annotation %s reports a value that this ApiKey does not have, so it ends no key; "+
			"find the value's owner with kubectl apiplatform whose", v1alpha1.AnnotationLeaked)))
	}
	if e.cr.Status.Deployed {
		e.planRepair(ctx, step{location: l}) // Report the stale names even if the replacement fails.
	}
	return nil
}

// knownValues returns the values in the resource's Secrets, whether or not it may use them. It also notes when a
// leaked value was issued.
func (e *external) knownValues(ctx context.Context) (known []gateway.Secret, err error) {
	var v value
	if connectionsecret.Name(e.cr) != "" {
		if v.connection, err = connectionsecret.Read(ctx, e.Kube, e.cr); err != nil {
			return nil, err
		}
	}
	rules.RecordIssueTime(e.cr, e.cr.Status.Leaks, v.stored(keyValue), v.annotatedTime(v1alpha1.AnnotationTokenIssuedAt))
	known = []gateway.Secret{v.stored(keyValue), v.stored(keyNext), v.stored(keyPrevious)}
	if ref := e.cr.Spec.ForProvider.APIKeySecretRef; ref != nil {
		s := &corev1.Secret{}
		if err := e.Kube.Get(ctx, client.ObjectKey{Namespace: e.cr.Namespace, Name: ref.Name}, s); client.IgnoreNotFound(err) != nil {
			return nil, errors.Wrapf(err, "cannot read Secret %q", ref.Name)
		}
		text, _ := savedtext.Token(string(s.Data[cmp.Or(ref.Key, keyValue)])) // Empty if unusable.
		known = append(known, gateway.Secret(text))
	}
	return known, nil
}

// ownValueLeaked is the problem of a Secret with a leaked value, given the keys that are left.
func (e *external) ownValueLeaked(secret string, keys []gateway.APIKey) *rules.Problem {
	effect := "so the key stays closed"
	if slices.ContainsFunc(keys, func(k gateway.APIKey) bool { return !recordOf(k).IsPlaceholder() && worksAt(e.Now())(k) }) {
		effect = "so the gateway does not get it, and an earlier value that has not leaked still works"
	}
	return rules.Problemf(v1alpha1.ReasonCredentialLeaked, "the value that spec.forProvider.apiKeySecretRef names has leaked, %s; put another value into Secret %q", effect, secret)
}

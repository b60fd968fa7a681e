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
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// closeExcluded ends the access of an ApiKey whose provider config excludes its namespace.
func (c *controller) closeExcluded(ctx context.Context, cr apiKey, given scheduling.Environment) error {
	e, err := c.connect(ctx, cr, given)
	if err != nil {
		return err
	}
	return e.finish(ctx, e.closeAll(ctx))
}

// closeAll deletes the resource's valid keys under the parent in status. It leaves their holders (see
// gateway.APIKey.NewHolder), whose values nobody knows.
func (e *external) closeAll(ctx context.Context) error {
	at := &e.cr.Status.AtProvider
	if !e.cr.Status.Deployed || !e.Target.Matches(at.Endpoint, at.GatewayID) {
		return scheduling.Unproven()
	}
	s, err := e.readKeysInStatus(ctx)
	if err != nil {
		return err
	}
	known := encodeStale(e.cr)
	e.trackStale(s)
	if key := s.keys.current(); key != nil && encodeStale(e.cr) != known {
		// Store the new stale names now, because deleting the keys erases the evidence for them.
		e.setBaseline(s.id, key.Name, e.issuedAt(s, key))
		if err := persist.RecordOwnership(ctx, e.Kube, e.cr); err != nil {
			return err
		}
	}
	if keys := s.keys.all(); slices.ContainsFunc(keys, worksAt(e.Now())) {
		if !e.mayEndAccess() {
			return scheduling.Blocked(errors.New("deleting the key at the gateway needs Delete in spec.managementPolicies"))
		}
		s.remove, s.keys = names(keys), keySet{}
	}
	for _, k := range s.location.keys {
		if until := recordOf(k).KeepUntil; !until.IsZero() && !e.waitUntil(ctx, until) && e.mayEndAccess() {
			s.remove = append(s.remove, k.Name)
		}
	}
	if err := e.deleteKeys(ctx, s); err != nil {
		return err
	}
	if err := e.postPlaceholders(ctx, s); err != nil {
		return err
	}
	s.family = slices.DeleteFunc(slices.Clone(s.family), func(k gateway.APIKey) bool { return slices.Contains(s.remove, k.Name) })
	if s.keys.current() == nil {
		e.showNoKey()
	}
	e.checkAccess(ctx, s.location)
	// Only report the stale names. A repair would update the parent, which an excluded namespace must not do.
	e.planRepair(ctx, s)
	if slices.ContainsFunc(at.Stale, func(n v1alpha1.StaleAPIKey) bool { return !n.Ended }) {
		return scheduling.Blocked(errors.New("the key is deleted, but the router may still accept it; allow the namespace again, and see the condition StaleAtRouter"))
	}
	return nil
}

// readKeysInStatus reads the resource's keys, whichever name and parent the spec and the annotations have.
func (e *external) readKeysInStatus(ctx context.Context) (step, error) {
	l, _ := loadRecords(e.cr) // The records can only add a stale name, and must not block the deletion.
	l.id, l.action = idInStatus(e.cr), manage
	// Read through the cache, which then wakes the resource if a key comes back.
	listed, err := e.Gateway.ObserveAPIKeys(ctx, e.Read.Live(), l.id.Parent, l.id.Name)
	if l.parentMissing = gateway.ReasonOf(err) == gateway.ReasonMissingDependency; err != nil && !l.parentMissing {
		return step{}, err
	}
	l.keys = slices.DeleteFunc(slices.Clone(listed), func(k gateway.APIKey) bool { return !l.id.Covers(k.Name) || !e.owns(k) })
	l.family = l.keys
	e.forgetDeleted(names(l.keys)...)
	v, _ := e.readValue(ctx, l) // An unreadable value must not block the deletion either.
	return step{location: l, value: v, keys: decideKeys(l, v, "")}, nil
}

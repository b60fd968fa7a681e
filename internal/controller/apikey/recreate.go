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
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// An import deletes a customer's key, and creates it again with a record. The gateway may refuse that: 2.0.0-alpha
// checks a value's length against its settings, and the provider's gateway user may have a full quota. No read shows
// either, so the provider first posts the value under another name. The gateway looks for a second key with the value
// last, so a conflict proves that nothing else is in the way, and changes nothing.

const deletionEndsIt = "Deleting this ApiKey ends the key, unless you first set spec.managementPolicies to [Observe]"

// keyAtRisk returns the working key that a step deletes only to create it again, if the gateway may refuse its value.
func (e *external) keyAtRisk(s step, secret gateway.Secret) *gateway.APIKey {
	key := named(s.location.keys, s.name)
	if key == nil || !slices.Contains(s.remove, key.Name) || s.keys.isNew || !worksAt(e.Now())(*key) || !translate.EndsLikeAPIKey(secret, key) {
		return nil
	}
	// The provider has created a key with a record, but perhaps before the gateway checked lengths.
	if !hasRecord(*key) || recordOf(*key).IsOf(secret) && translate.CheckAPIKeyLength(secret.Reveal()) != nil {
		return key
	}
	return nil
}

// checkRecreation returns an error unless the gateway would create a key again. Otherwise it returns the rest of the step.
func (e *external) checkRecreation(ctx context.Context, s step, key gateway.APIKey, secret gateway.Secret) (_ step, unknown bool, _ error) {
	trial := e.newName(s, key.Name)
	failure := e.Gateway.PostAPIKey(ctx, s.id.Parent, translate.APIKey(trial, e.cr.Spec.ForProvider, secret, s.record))
	switch {
	case failure == nil && !hasRecord(key):
		// The customer's key has another value, which nobody could create again.
		if err := e.explain(ctx, s, e.deleteKey(ctx, s, trial)); err != nil {
			return s, false, err
		}
		return s, false, rules.Problemf(v1alpha1.ReasonConflict, "the %s works and is left as it is, because the Secret's value only ends like that key's; to import the key, put its exact value into the Secret. "+deletionEndsIt, s.id)
	case failure == nil:
		// The key's value only ends like this one. The router must not get this one under a second name.
		s.name = ""
		return s, false, nil
	case gateway.IsConflict(failure):
		return s, false, nil
	}
	err := e.explain(ctx, s, failure)
	if !errors.As(err, new(*rules.Problem)) {
		return s, gateway.MayHaveBeenApplied(failure), err
	}
	if gateway.ReasonOf(failure) == gateway.ReasonUnavailable {
		err = e.checkAtFullQuota(ctx, s, key, secret, err)
	}
	if p := (*rules.Problem)(nil); errors.As(err, &p) {
		p.Message = "the key works and is left as it is, because the provider would have to delete it, and the gateway would refuse to create it again: " + p.Message + ". " + deletionEndsIt
	}
	return s, false, err
}

// checkAtFullQuota returns the problem full, unless the key's own deletion makes room. The gateway has not looked at
// the value yet, so a PUT, which needs no room, tries a value that it may refuse.
func (e *external) checkAtFullQuota(ctx context.Context, s step, key gateway.APIKey, secret gateway.Secret, full error) error {
	switch keys, err := e.Gateway.ListAPIKeys(ctx, s.id.Parent); {
	case err != nil:
		return rules.Unavailable(err)
	case !gateway.FreesQuota(keys, key):
		return full
	case translate.CheckAPIKeyLength(secret.Reveal()) == nil:
		return nil
	}
	// The PUT erases the key's record, after which only status shows who owns the key.
	if err := persist.RecordKey(ctx, e.Kube, e.cr); err != nil {
		return err
	}
	return e.explain(ctx, s, e.Gateway.PutAPIKey(ctx, s.id.Parent, translate.APIKey(key.Name, e.cr.Spec.ForProvider, secret, s.record)))
}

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
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// planWithoutSecrets is planAction for a resource whose Secrets the provider may not read. It returns a step that
// ends access, or else the error of the read. Without the values, the provider cannot tell which key consumers use, so
// it deletes all keys or none.
func (e *external) planWithoutSecrets(ctx context.Context, l location, denied error) (step, error) {
	if deletedBefore := l.action == create && e.cr.Status.Deployed; l.action != manage && !deletedBefore {
		return step{}, denied
	}
	s := step{location: l, keys: decideKeys(l, value{}, ""), exists: true}
	expiry := e.lastExpiry(s)
	ends := e.suspended() || expiry != nil && !e.waitUntil(ctx, *expiry)
	// Any key may have the leaked value. The leak stays open until the Secrets show which value it was.
	mayHaveLeaked := len(leak.Record(e.cr.Status.Leaks).Unconfirmed()) > 0 && e.mayEndAccess()
	if !ends && !mayHaveLeaked {
		return step{}, denied
	}
	if err := e.storeStale(ctx, s); err != nil {
		return step{}, err
	}
	if s.keys.current() == nil {
		e.showNoKey()
	}
	if ends {
		return e.endAccess(ctx, s, expiry), nil
	}
	if s.remove = names(s.keys.all()); len(s.remove) > 0 {
		s.reason = writeplan.Leaked
	}
	if s, _ = e.planRepair(ctx, s); s.reason == "" {
		return step{}, denied
	}
	return s, nil
}

// lastExpiry returns when the spec ends the newest value, or nil.
func (e *external) lastExpiry(s step) *time.Time {
	var newest *gateway.APIKey
	if all := s.keys.all(); len(all) > 0 {
		newest = new(slices.MaxFunc(all, func(a, b gateway.APIKey) int { return issueOf(a).Compare(issueOf(b)) }))
	}
	return translate.APIKeyExpiry(e.cr.Spec.ForProvider, e.issuedAt(s, newest))
}

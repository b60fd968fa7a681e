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
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/kind"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// A subscription has two unique values: its ID, and its token on its API. Tokens are secret,
// so one key stands for all tokens on an API.
func idKey(id string) string     { return "id/" + id }
func tokenKey(api string) string { return "token/" + api }

func occupies(cr *v1alpha1.Subscription) kind.UniqueValues {
	at := cr.Status.AtProvider
	if at.ID == "" {
		return nil
	}
	values := kind.UniqueValues{idKey(at.ID): ""}
	if cr.Status.Deployed {
		values[tokenKey(at.APIID)] = fmt.Sprint(at.Token)
	}
	return values
}

func awaits(cr *v1alpha1.Subscription) []string {
	// An import that another object owns says ImmutableField, like one that does not fit.
	refusedImport := !cr.Status.Deployed && cr.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonImmutableField
	if !conditions.RefusedAsTaken(cr) && !refusedImport {
		return nil
	}
	api := cr.Status.AtProvider.APIID
	if a, err := record.ReadAttempt(cr); err == nil && a != nil {
		api = cmp.Or(api, a.APIID)
	}
	return []string{idKey(cmp.Or(meta.GetExternalName(cr), value(cr.Spec.ForProvider.ExternalRefID))), tokenKey(api)}
}

// rememberOthers notes the state of the other subscriptions on the API while the gateway refuses
// the token of an update as taken. One of them has the token.
func (e *external) rememberOthers(ctx context.Context, cr *v1alpha1.Subscription) {
	if e.baseline == nil || !cr.Status.Deployed || cr.GetCondition(v1alpha1.TypeApplied).Reason != v1alpha1.ReasonConflict {
		return
	}
	// A revocation may be queued behind this list.
	ctx, cancel := context.WithTimeout(ctx, listPatience)
	defer cancel()
	if listed, err := e.listAPI(ctx, e.baseline.Fields[fieldAPIID]); err == nil {
		others := obstacles{listed: slices.DeleteFunc(listed, func(s gateway.Subscription) bool { return s.ID == e.baseline.ID })}
		e.memory.inTheWay = others.key()
	}
}

// tokenMayBeFree tells whether one of those was created, written or deleted since.
func (e *external) tokenMayBeFree(ctx context.Context, cr *v1alpha1.Subscription) bool {
	before := e.memory.inTheWay
	e.rememberOthers(ctx, cr)
	return e.memory.inTheWay != before
}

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
	"crypto/sha256"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A subscription has two unique values: its ID, and its token on its API. Tokens are secret,
// so one key stands for all tokens on an API.
func uniqueID(id string) string { return "id/" + id }

func uniqueToken(api string) string { return "token/" + api }

// occupies returns the unique values of a resource's subscription.
func occupies(cr *v1alpha1.Subscription) scheduling.UniqueValues {
	at := cr.Status.AtProvider
	if at.ID == "" {
		// A resource that was restored without status owns the ID in its baseline.
		if b, _ := kubestore.LoadBaseline(cr); b != nil {
			return scheduling.UniqueValues{uniqueID(b.ID): ""}
		}
		return nil
	}
	values := scheduling.UniqueValues{uniqueID(at.ID): ""}
	if cr.Status.Deployed {
		values[uniqueToken(translate.APINameInStatus(cr))] = fmt.Sprint(at.Token)
	}
	return values
}

// awaitOwners has a refused resource woken when another Subscription frees the ID that it asks for, or a token on its API.
func awaitOwners(ctx context.Context, cr *v1alpha1.Subscription, p *rules.Problem) {
	// An import that another resource owns reports ImmutableField, like a mismatch.
	refusedImport := !cr.Status.Deployed && p.Reason == v1alpha1.ReasonImmutableField
	if !rules.IsConflict(p) && !refusedImport {
		return
	}
	api := translate.APINameInStatus(cr)
	if a, err := record.ReadAttempt(cr); err == nil && a != nil {
		api = cmp.Or(api, a.APIID)
	}
	id := cmp.Or(meta.GetExternalName(cr), spec.Value(cr.Spec.ForProvider.ExternalRefID))
	scheduling.Await(ctx, connection.Occupied(uniqueID(id)), connection.Occupied(uniqueToken(api)))
}

// awaitObstacles has a write that got a 409 repeated once the API's subscriptions change, or the requested ID is free.
func (e *external) awaitObstacles(ctx context.Context, api, requestedID string, there owner.Obstacles) {
	digest := func(listed []gateway.Subscription) string {
		return fmt.Sprintf("%x", sha256.Sum256([]byte(owner.Obstacles{Listed: listed}.Key())))
	}
	// The reads outlive this reconcile, and must not keep the client with its tokens and lists in memory.
	env := e.Env
	scheduling.Await(ctx, e.Gateway.Obstacle(uniqueToken(api), digest(there.Listed), func(ctx context.Context) (string, error) {
		listed, err := env.ListAPI(ctx, api)
		return digest(listed), err
	}))
	if there.IDTaken {
		scheduling.Await(ctx, e.Gateway.Taken(uniqueID(requestedID), func(ctx context.Context) (bool, error) { return env.Exists(ctx, requestedID) }))
	}
}

// awaitToken follows an update that got a 409, because another subscription of the API has the token.
func (e *external) awaitToken(ctx context.Context, api string) {
	// A revocation may be queued behind this list.
	ctx, cancel := context.WithTimeout(ctx, remote.ListPatience)
	defer cancel()
	// After a failure, the next list counts as a change, which only costs a retry.
	listed, _ := e.ListAPI(ctx, api)
	e.awaitObstacles(ctx, api, "", owner.Obstacles{Listed: listed})
}

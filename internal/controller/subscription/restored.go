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
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
)

// A restore makes the connection Secret older than the gateway. The phases in this file keep a create from sending
// a generated token that was withdrawn since, as after a leak.

// observeRestoredToken is the phase for a recreate. It returns no observation if the create is next.
func (e *external) observeRestoredToken(ctx context.Context, in spec.Inputs) (*observation, error) {
	if !spec.GeneratesToken(e.CR) || in.Desired.APIProblem != nil || e.records.PendingHere(in) {
		return nil, nil //nolint:nilerr // The create reports an API that does not resolve.
	}
	secret, err := e.records.ReadRestoredSecret(ctx, in)
	if err != nil || !in.Baseline.HasID(secret.ID) || secret.Token() == "" {
		return nil, err
	}
	switch replaced, err := e.mayBeReplaced(ctx, in, secret); {
	case err != nil:
		return nil, err
	case !replaced:
		_, err = e.dropIfWithdrawn(ctx, in, secret)
		return nil, err
	}
	switch v := e.tokens.StrangersHave(secret.Token()); {
	case v == verdict.Ask && e.tokens.MayAsk():
		return &observation{exists: true, check: e.newCheck(in, secrets.Seen{}, secret.Token())}, nil
	case v == verdict.Has:
		// The resource was renamed after the backup. The create gets a 409, and adopts that subscription.
		return nil, nil
	}
	return nil, e.dropToken(ctx, secret)
}

// mayBeReplaced reports whether an unowned subscription may have replaced the recorded subscription after a backup.
func (e *external) mayBeReplaced(ctx context.Context, in spec.Inputs, secret kubestore.RestoredSecret) (bool, error) {
	// A snapshot of etcd keeps the Secret's owner, so to the provider it looks like a restart.
	if !secret.Abandoned() && e.memory.hadSubscription {
		return false, nil
	}
	unowned, err := e.owners.ListUnowned(ctx, in)
	return slices.ContainsFunc(unowned, func(s gateway.Subscription) bool {
		// Without a sign of a restore, take only a replacement's result: a legacy gateway's, on the very same API.
		likeReplacement := e.Gateway.UpdatesOnlyStatus() && kubestore.MatchesBaseline(in.Baseline, &s)
		later := secret.Predates(s) && owner.MaySucceed(e.CR, in.Baseline, s, secret)
		return later && (secret.Abandoned() || likeReplacement)
	}), err
}

// dropIfWithdrawn removes the generated token from a restored Secret whose subscription the gateway lacks,
// and reports whether it did. The token stays if the gateway has lost the whole API: then nobody withdrew it.
func (e *external) dropIfWithdrawn(ctx context.Context, in spec.Inputs, secret kubestore.RestoredSecret) (bool, error) {
	if !secret.Abandoned() || !spec.GeneratesToken(e.CR) || secret.Token() == "" {
		return false, nil
	}
	if survived, err := e.apiSurvived(ctx, in, secret); err != nil || !survived {
		return false, err
	}
	return true, e.dropToken(ctx, secret)
}

// apiSurvived reports whether the gateway still has the very API that a restored token was issued for.
func (e *external) apiSurvived(ctx context.Context, in spec.Inputs, secret kubestore.RestoredSecret) (bool, error) {
	if b := in.Baseline; b != nil && b.APIInternalID != "" {
		_, err := e.Gateway.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: b.APIInternalID, ApplicationID: in.Desired.ApplicationID})
		return err == nil, resource.Ignore(gateway.IsAPIMissing, err)
	}
	return e.Gateway.ParentPredates(ctx, gateway.ParseAPIName(in.Desired.APIID), secret.APISeenAt())
}

func (e *external) dropToken(ctx context.Context, secret kubestore.RestoredSecret) error {
	if err := e.records.ClaimSecretWithoutToken(ctx, secret); err != nil {
		return err
	}
	e.reportedTokenLost = true
	e.Recorder.Event(e.CR, event.Warning("TokenLost", errors.Errorf("the gateway no longer has the token in the restored Secret %q, which may have leaked since the backup; a new token replaces it", connectionsecret.Name(e.CR))))
	return nil
}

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

package update

import (
	"context"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
)

// ReportDrift reports a subscription that may not be updated.
func (u *Updater) ReportDrift(c Change) {
	if c.Token.State != token.Unmanaged && u.HistoryOf(&c.Live).Changed() {
		// The old updatedAt stays, so that a full update follows once Update is allowed.
		c.decision.ExternalWrite = true
	} else {
		reportUpdatedAt(u.CR, c.Live.UpdatedAt)
	}
	u.Found.Outcome, u.Found.Drift = spec.Observed, spec.DescribeDifferences(c.Desired, c.Live, c.Differences())
	u.Found.TokenHeld = u.CR.Status.Deployed && c.Token.State == token.Changed && !spec.GeneratesToken(u.CR)
	u.Found.TokenUnknown = c.Token.State == token.Unknown
}

// reportUnverified keeps a subscription that may not be updated from being Ready, if the gateway may refuse
// its published token. After a restore of either side, only a write could tell.
func (u *Updater) reportUnverified(ctx context.Context, c Change) error {
	last := u.CR.Status.AtProvider.Token
	restored := c.Token.State == token.Unknown && (last == nil || last.UID != c.Token.Version.UID)
	// A subscription that was taken over keeps its own token until the spec has a token to send.
	neverSent := c.Token.State == token.Missing && u.tokens.LastApplied(c.Inputs, &c.Live) == nil
	unsure := restored || neverSent || u.HistoryOf(&c.Live).Changed()
	changed := c.Token.State == token.Changed
	// No update can have changed the token on a legacy gateway. Apart from a user's edit of a generated token, only a
	// restored Secret counts there, which has the token of a subscription that was replaced since.
	legacy, former := u.Gateway.UpdatesOnlyStatus(), u.CR.Status.FormerIDs
	onlyIfReplaced := legacy && !(changed && spec.GeneratesToken(u.CR))
	if connectionsecret.Name(u.CR) == "" || !unsure && !changed || onlyIfReplaced && len(former) == 0 {
		return nil
	}
	s, err := connectionsecret.Read(ctx, u.Kube, u.CR)
	if s == nil || len(s.Data[kubestore.KeyToken]) == 0 {
		return err
	}
	if onlyIfReplaced && !slices.Contains(former, string(s.Data[kubestore.KeySubscriptionID])) {
		return nil
	}
	// If a rotation is merely waiting, the Secret still has the applied token. After a restore, it may not.
	published := token.Token{Value: gateway.Secret(s.Data[kubestore.KeyToken]), Version: kubestore.VersionOf(s, kubestore.KeyToken)}
	if unsure && !legacy || !u.tokens.IsLastApplied(c.Inputs, &c.Live, published) {
		u.Found.Unready = "the gateway may have another token than the connection Secret; add Create and Update to spec.managementPolicies, so that the provider can check the token"
	}
	return nil
}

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
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// This file handles the withdrawal of a subscription that the resource names, and does not own yet.

// importToRevoke imports the named subscription although its RestApi is not deployed, because a revocation must not
// wait for that. The import makes the same checks as for a spec that gives the RestApi's handle in apiId.
func (e *external) importToRevoke(ctx context.Context, in spec.Inputs, id string) (*observation, error) {
	unresolved := in.Desired.APIProblem
	if !e.namesImport() || !in.Desired.Revokes() || !e.Policies.ShouldUpdate() {
		return nil, unresolved
	}
	live, err := e.Gateway.ObserveSubscription(ctx, e.Read, id)
	if err != nil || live.Status != gateway.SubscriptionActive {
		return nil, unresolved
	}
	if in.Desired.APIID = e.references.AwaitedAPI(ctx); in.Desired.APIID == "" {
		return nil, unresolved
	}
	o, err := e.importSubscription(ctx, in, id, false)
	if err != nil {
		// A refusal would tell a tenant that another owner's subscription is active.
		return nil, unresolved
	}
	return o, nil
}

// checkAccess notes in status whether a withdrawal has arrived, if Observe has not got as far as showing the
// subscription. observed is the error of Observe. If the gateway does not answer, its last answer stays.
func (e *external) checkAccess(ctx context.Context, observed error) {
	// A restore of the gateway's database can remove the recorded subscription, and bring back an earlier
	// subscription that the external-name names.
	at := e.CR.Status.AtProvider
	namesAnother := at.Missing && meta.GetExternalName(e.CR) != at.ID
	inStatus := e.CR.Status.Deployed && !namesAnother || e.Found.Outcome == spec.Observed || e.Found.Outcome == spec.Disowned
	// A refused takeover cannot put its candidates into status.unownedIds, which would rule them out for good.
	refusedActive := e.Found.ActiveCandidate && observed != nil
	if inStatus && !refusedActive || e.Veto.Judge(e.CR, e.Now()).End.Reason == "" {
		e.CR.Status.AccessCheck = nil
		return
	}
	if refusedActive {
		scheduling.KeepPolling(ctx)
		withdrawal.SetCheck(e.CR, false)
		return
	}
	b, err := kubestore.LoadBaseline(e.CR)
	if p := e.problemOf(observed); err != nil || meta.WasDeleted(e.CR) || p != nil && p.Reason == v1alpha1.ReasonGatewayUnavailable {
		return
	}
	ids := e.namedIDs(ctx, b)
	if len(ids) == 0 {
		e.CR.Status.AccessCheck = nil
		return
	}
	active, err := e.isAnyActive(ctx, b, ids)
	if err != nil {
		scheduling.KeepPolling(ctx)
		return
	}
	withdrawal.SetCheck(e.CR, !active)
}

// namedIDs returns the IDs in the manifest, in the baseline and in a restored connection Secret.
func (e *external) namedIDs(ctx context.Context, b *record.Baseline) []string {
	secret, _ := e.records.ReadSecretIDs(ctx) // An unreadable Secret must not hide the other IDs.
	ids := []string{meta.GetExternalName(e.CR), spec.Value(e.CR.Spec.ForProvider.ExternalRefID), kubestore.SecondID(e.CR), secret.ID, secret.SecondID}
	if b != nil {
		ids = append(ids, b.ID)
	}
	slices.Sort(ids)
	return slices.DeleteFunc(slices.Compact(ids), func(id string) bool { return id == "" })
}

// isAnyActive counts another resource's subscription as closed, so that a tenant learns nothing about its status.
func (e *external) isAnyActive(ctx context.Context, b *record.Baseline, ids []string) (bool, error) {
	named, err := e.readNamed(ctx, ids)
	if err != nil {
		return false, err
	}
	for _, s := range named {
		if s.Status != gateway.SubscriptionActive {
			continue
		}
		if others, err := e.owners.Loses(ctx, spec.Inputs{}, owner.Imported, &s); err != nil || !others {
			return true, err
		}
		// The other resource may go, and leave its subscription behind.
		scheduling.KeepPolling(ctx)
	}
	if b != nil {
		// Another gateway's answers prove nothing.
		return false, e.ConfirmGone(ctx, b)
	}
	return false, nil
}

// readNamed returns the subscriptions with these IDs. If there is none, the external-name may be mistyped, or name a
// subscription that was replaced. It then returns those of the application, as refuseMistyped and a takeover would.
func (e *external) readNamed(ctx context.Context, ids []string) (found []gateway.Subscription, _ error) {
	for _, id := range ids {
		if live, err := e.Gateway.ObserveSubscription(ctx, e.Read, id); err == nil {
			found = append(found, *live)
		} else if !gateway.IsAbsent(err) {
			return nil, err
		}
	}
	p := e.CR.Spec.ForProvider
	mayMeanAnother := len(found) == 0 && meta.GetExternalName(e.CR) != "" && e.Policies.ShouldCreate() && (p.ExternalRefID == nil || e.Gateway.Exclusive())
	if len(ids) > 1 || mayMeanAnother {
		// The gateway's cache follows only the ID that was read last.
		scheduling.KeepPolling(ctx)
	}
	if !mayMeanAnother {
		return found, nil
	}
	// Without the API's handle, the application's subscriptions to all APIs count.
	api, _, _ := e.references.ResolveAPI(ctx, e.CR, spec.Inputs{})
	filter := gateway.SubscriptionFilter{APIID: cmp.Or(api, e.references.AwaitedAPI(ctx)), ApplicationID: strings.TrimSpace(spec.Value(p.ApplicationID))}
	listed, err := e.Gateway.ListSubscriptions(ctx, filter)
	return spec.OfApplication(listed, filter.ApplicationID), resource.Ignore(gateway.IsAPIMissing, err)
}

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
	"maps"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/references"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/selection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// leadOf returns where the spec leads.
func (e *external) leadOf(ctx context.Context, d spec.Desired) selection.Lead {
	switch ref := e.CR.Spec.ForProvider.APIIDRef; {
	case d.APIRefusal != nil:
	case d.APIProblem == nil:
		return selection.Resolved(e.CR.CredentialStatus(), ref, d.APIID)
	case ref != nil && e.references.AwaitedAPI(ctx) == "":
		return selection.Lead{Missing: ref.Name}
	}
	return selection.Lead{}
}

// followRenamedAPI returns the inputs to recreate a subscription with.
// A renamed RestApi has another handle, and the subscription was deleted with the old API, or by leaveAPI. The
// Subscription then follows its reference, or its consumers could never use their token again.
func (e *external) followRenamedAPI(ctx context.Context, in spec.Inputs) (spec.Inputs, error) {
	p, was, is := e.CR.Spec.ForProvider, in.Baseline.Fields[spec.FieldAPIID], in.Desired.APIID
	lead, status := e.leadOf(ctx, in.Desired), e.CR.CredentialStatus()
	if lead.Missing != "" {
		lead.NoteLoss(status, was)
	}
	// The result of a pending create can only be found on the recorded API.
	if p.APIID != nil || in.Desired.APIProblem != nil || is == was || e.records.PendingHere(in) {
		return in, nil //nolint:nilerr // The create reports an API that does not resolve.
	}
	if !lead.IsBack(status, was) {
		if deleted, err := e.isAPIDeleted(ctx, was); !deleted {
			return in, err
		}
	}
	if in.Desired.APIRefusal != nil {
		in.Desired.APIProblem = in.Desired.APIRefusal
		return in, nil //nolint:nilerr // The create reports the refusal.
	}
	lead.NoteLoss(status, was)
	moved := *in.Baseline
	moved.Fields = map[string]string{}
	maps.Copy(moved.Fields, in.Baseline.Fields)
	moved.Fields[spec.FieldAPIID] = is
	in.Baseline = &moved
	return in, nil
}

func (e *external) isAPIDeleted(ctx context.Context, name string) (bool, error) {
	if _, err := e.Gateway.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: name}); gateway.IsAPIMissing(err) {
		return true, nil
	} else if err != nil {
		return false, err
	}
	return e.Gateway.ConfirmSoftDeleted(ctx, remote.APIParent(name))
}

// observeSoftDeletedAPI is the phase for a subscription whose API may be soft-deleted. If the reference now leads to a
// renamed API, or back to a former API, the subscription is deleted, so that followRenamedAPI creates it there. Otherwise
// the phase only explains why calls fail.
func (e *external) observeSoftDeletedAPI(ctx context.Context, in spec.Inputs, live *gateway.Subscription) (spec.Inputs, *observation) {
	d, name := in.Desired, in.Baseline.Fields[spec.FieldAPIID]
	api := remote.APIParent(name)
	unresolved := d.APIProblem != nil && d.APIProblem.Reason == v1alpha1.ReasonAPIMissing
	mayFollow := leadsElsewhere(in) && e.CR.Spec.ForProvider.APIID == nil
	suspected := unresolved || mayFollow || e.Previous.Reason == v1alpha1.ReasonAPIMissing
	// A revocation waits for no read, and has to get through before the API can return.
	if e.updater.NeedsRevoking(d, live) {
		return in, nil
	}
	lead, status := e.leadOf(ctx, d), e.CR.CredentialStatus()
	if lead.IsBack(status, name) && e.CR.Spec.ForProvider.APIID == nil {
		obstacle := e.whySubscriptionStays(ctx, in, live)
		if obstacle == "" {
			return in, e.leaving(live)
		}
		scheduling.KeepPolling(ctx)
		in.Immutable = rules.Problemf(v1alpha1.ReasonImmutableField, "%s names a former API again, but the subscription stays on the API %q, because %s; correct that, or name the API %[2]q", spec.APIField(e.CR), api.Handle, obstacle)
		return in, nil
	}
	if !e.Gateway.IsSoftDeleted(ctx, api, suspected) {
		return in, nil
	}
	lead.NoteLoss(status, name)

	if mayFollow && d.APIRefusal == nil {
		obstacle := e.whySubscriptionStays(ctx, in, live)
		if obstacle == "" {
			if softDeleted, _ := e.Gateway.ConfirmSoftDeleted(ctx, api); softDeleted {
				return in, e.leaving(live)
			}
			obstacle = readFailed
		}
		scheduling.KeepPolling(ctx)
		in.Immutable = rules.Problemf(v1alpha1.ReasonImmutableField, "%s now leads to the API %q, but the subscription stays on its former API, because %s; %s",
			spec.APIField(e.CR), d.APIID, obstacle, remedy.OnSoftDeleted(api))
	} else {
		scheduling.KeepPolling(ctx)
		e.softDeletedAPI = rules.Problemf(v1alpha1.ReasonAPIMissing, "%s", remedy.OnSoftDeleted(api))
	}
	return in, nil
}

func (e *external) leaving(live *gateway.Subscription) *observation {
	spec.Erasure(e.CR, live).Warn(e.Recorder, e.CR)
	ids := slices.DeleteFunc([]string{kubestore.SecondID(e.CR), live.ID}, func(id string) bool { return id == "" })
	return &observation{exists: true, strays: &strays{onFormerAPI: ids}}
}

const readFailed = "a read of the gateway has failed, which the provider repeats"

// whyTokenStays returns "" if the subscription can be deleted from its API, and then be created with the same token on
// the API of the spec.
func (e *external) whyTokenStays(ctx context.Context, in spec.Inputs) string {
	if !e.Policies.ShouldCreate() || !e.Policies.ShouldUpdate() || !e.Policies.ShouldDelete() {
		return "a move needs the management policies Create, Update and Delete"
	}
	const noToken = "no Secret is known to have its token"
	// After such an edit of the Secret, the gateway has not been shown to have the Secret's token.
	seen := e.CR.Status.AtProvider.SeenToken
	if name, _ := spec.TokenSource(e.CR); name == "" || seen != nil && seen.Check != "" {
		return noToken
	}
	if t, _ := secrets.ReadAnyToken(ctx, e.Kube, e.CR); t.Value == "" || savedtext.IsPlaceholder(t.Value.Reveal()) {
		return noToken
	}

	plan := in.Desired.Plan
	if plan.Problem != nil {
		return plan.Problem.Message
	}
	if plan.ID == "" || in.Desired.APIProblem != nil {
		return ""
	}
	why, err := references.WhyClosedAt(ctx, e.Gateway.Client, in.Desired.APIID, plan.ID)
	if err != nil {
		return readFailed
	}
	return why
}

// leaveAPI deletes the resource's subscriptions from the API that it leaves. No revocation would reach them there.
func (e *external) leaveAPI(ctx context.Context, ids []string) error {
	for _, id := range ids {
		if err := e.records.DeleteSubscription(ctx, id); err != nil && !gateway.IsNotFound(err) {
			return err
		}
		e.EndReadLag()
	}
	return nil
}

func leadsElsewhere(in spec.Inputs) bool {
	return in.Desired.APIProblem == nil && in.Desired.APIID != in.Baseline.Fields[spec.FieldAPIID]
}

// forgetAnswersOfGone is forgetOutdatedAnswers for a resource that may follow a renamed API. Its answers may be about
// the new API's subscriptions, and those of the former API would outdate them for ever.
func (e *external) forgetAnswersOfGone(ctx context.Context, in spec.Inputs) {
	if leadsElsewhere(in) {
		e.tokens.ForgetOutdatedAnswers(ctx, secrets.Seen{}, nil)
	} else {
		e.forgetOutdatedAnswers(ctx, in, secrets.Seen{})
	}
}

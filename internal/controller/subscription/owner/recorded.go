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

package owner

import (
	"context"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// FitsBaseline reports whether a subscription has the recorded API and application, even on a
// gateway that has another internal ID for that API.
func (j *Judge) FitsBaseline(ctx context.Context, b *record.Baseline, live *gateway.Subscription) (bool, error) {
	if kubestore.MatchesBaseline(b, live) {
		return true, nil
	}
	listed, err := j.ListAPI(ctx, b.Fields[spec.FieldAPIID])
	found := Decide(spec.Desired{}.WithBaseline(b), listed, nil, Named(live.ID)).Ours
	return found != nil, err
}

// LosesRecorded reports whether a resource must give up its recorded subscription, because live, which has the recorded
// ID, is another resource's.
func (j *Judge) LosesRecorded(ctx context.Context, in spec.Inputs, live *gateway.Subscription) (bool, error) {
	lost, err := j.Loses(ctx, in, Read, live)
	if err != nil || !lost {
		return false, err
	}
	// Two gateways may each have a subscription with the same externalRefId, so the recorded gateway may still
	// accept this resource's token.
	if self := j.asOwner(j.CR, identifyBaseline(in.Baseline)); self.ConfirmedByStatus() && !self.HasObserved(live.CreatedAt) {
		err = remote.CheckGateway(in.Baseline, j.Target.WithID(live.GatewayID))
	}
	return err == nil, err
}

// IsCopy reports whether this resource may have recreated a subscription on another gateway behind the same
// endpoint. Owning that copy would abandon the original. A subscription with the creation time in status is the
// original, whatever gateway ID it reports.
func (j *Judge) IsCopy(b *record.Baseline, s *gateway.Subscription) bool {
	created := j.CR.Status.AtProvider.CreationStamp
	recreated := b.RecreateSent && b.Endpoint == j.Target.Endpoint || kubestore.ConfirmedCreate(j.CR) != nil
	original := created != nil && spec.SameMillisecond(created.Time, s.CreatedAt)
	return recreated && !original && j.Target.Unconfirmed(b, s.GatewayID)
}

// Unproven refuses a baseline that status does not confirm. The message is the same for an absent,
// mismatching or owned subscription, as any user can write a baseline to probe for subscriptions.
func Unproven() *rules.Problem {
	return rules.Problemf(v1alpha1.ReasonConflict, "the subscription in the annotation %s is not on the gateway as recorded, or another resource owns it, so this Subscription sends nothing to the gateway; correct the annotation, delete this Subscription, or remove that annotation and crossplane.io/external-name to create a new subscription", v1alpha1.AnnotationBaseline)
}

// ImportRefused refuses an import. The message is the same for an absent, mismatching or owned subscription, so
// that an import reveals nothing about other tenants.
func ImportRefused(api, id string) *rules.Problem {
	return rules.Problemf(v1alpha1.ReasonImmutableField,
		"subscription %[2]q is missing: API %[1]q has no unowned subscription with that ID that matches spec.forProvider; if it was deleted at the gateway, delete this Subscription; "+
			"otherwise correct the annotation crossplane.io/external-name, or set apiId and applicationId to the subscription's values; externalRefId, billingCustomerId and billingSubscriptionId must match too, if set. "+
			"To get a new subscription with other values, remove the annotation crossplane.io/external-name", api, id)
}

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
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// DecideConflict says whether a create that got a 409 has collided with this resource's own subscription.
func (j *Judge) DecideConflict(in spec.Inputs, there Obstacles) Verdict {
	return Decide(in.Desired, there.Listed, there.taken.Has, collision{
		Policy: j.AdoptionPolicy(), Exclusive: j.Gateway.Exclusive(), Generation: j.Gateway.ExpectedGeneration(),
		RequestedID: in.Attempt.RequestedID, RequestedExists: there.IDTaken,
		EndangersLeftover: in.Desired.ExternalRefID != "" && j.endangersLeftover(in),
	})
}

// endangersLeftover reports whether a new resource must not adopt a suspended subscription, which a deleted Subscription
// may have left. A generated token would replace the only copy of its token, and an overlap would let that token pass.
func (j *Judge) endangersLeftover(in spec.Inputs) bool {
	return in.Baseline == nil && !in.Desired.Revokes() && (spec.GeneratesToken(j.CR) || spec.Overlaps(j.CR))
}

// AdoptionPolicy resolves IfExclusive. Under ownership Exclusive every policy but Never acts as IfProven,
// because IfUnique accepts a 409 that another application's token may have caused.
func (j *Judge) AdoptionPolicy() v1alpha1.SubscriptionAdoptionPolicy {
	switch p := j.CR.Spec.AdoptionPolicy; {
	case p != v1alpha1.SubscriptionAdoptNever && j.Gateway.Exclusive():
		return v1alpha1.SubscriptionAdoptIfProven
	case p == v1alpha1.SubscriptionAdoptIfExclusive:
		return v1alpha1.SubscriptionAdoptNever
	default:
		return p
	}
}

// Obstacles are the subscriptions that a create could conflict with.
type Obstacles struct {
	// Listed are the subscriptions on the API. taken are the IDs of the application's
	// subscriptions that belong to other resources.
	Listed []gateway.Subscription
	taken  sets.Set[string]

	// IDTaken is true if the requested ID exists, on any API.
	IDTaken bool
}

// Key changes when an obstacle goes away or becomes adoptable.
func (o Obstacles) Key() string {
	ids := make([]string, 0, len(o.Listed))
	for _, s := range o.Listed {
		id := fmt.Sprint(s.ID, " ", o.taken.Has(s.ID))
		if verdict.HistoryOf(s.CreatedAt, &s, s.ExternalRefID == "").Changed() {
			// On an in-place gateway, any update may have freed a token.
			id += fmt.Sprint(" ", s.UpdatedAt.UnixMilli())
		}
		ids = append(ids, id)
	}
	slices.Sort(ids)
	return fmt.Sprint(o.IDTaken, ids)
}

// FindObstacles reads the subscriptions that the recorded create could conflict with.
func (j *Judge) FindObstacles(ctx context.Context, in spec.Inputs) (Obstacles, error) {
	listed, err := j.ListAPI(ctx, in.Desired.APIID)
	if err != nil {
		return Obstacles{}, err
	}
	o := Obstacles{Listed: listed, taken: sets.New[string]()}
	if o.IDTaken, err = j.Exists(ctx, in.Attempt.RequestedID); err != nil {
		return Obstacles{}, err
	}
	// Another application's subscription is never adopted, so its owner does not matter.
	for _, s := range spec.OfApplication(listed, in.Desired.ApplicationID) {
		if taken, err := j.Loses(ctx, in, Candidate, &s); err != nil {
			return Obstacles{}, err
		} else if taken {
			o.taken.Insert(s.ID)
		}
	}
	return o, nil
}

// ConflictWith reports a 409 that led to no adoption. It names candidates only under ownership
// Exclusive, which trusts every user of the provider config.
func (j *Judge) ConflictWith(ctx context.Context, in spec.Inputs, there Obstacles) *rules.Problem {
	candidates := unownedCandidates(in.Desired, there.Listed, there.taken.Has)
	if !j.Gateway.Exclusive() || len(candidates) == 0 || in.Baseline != nil {
		return j.Conflict(in.Attempt)
	}
	why := &Doubt{
		"the gateway refuses the ID or the token as taken, and does not show whether one of these subscriptions has that ID or token",
		"If none is this Subscription's, choose another token or spec.forProvider.externalRefId",
	}
	if j.CR.Spec.AdoptionPolicy == v1alpha1.SubscriptionAdoptNever {
		why = doubtOfPolicy()
	}
	return j.RefuseCandidates(ctx, in.Desired, candidates, why)
}

// Conflict says that the ID or the token is taken. It does not say which of the two, because the gateway's
// response is unreliable about that. DescribeHolder names an owner that the reader may know.
func (j *Judge) Conflict(a *record.Attempt) *rules.Problem {
	var afterRebuild string
	if !j.Gateway.Exclusive() && j.CR.Spec.AdoptionPolicy != v1alpha1.SubscriptionAdoptNever {
		afterRebuild = ". After a rebuild of the gateway's only cluster, set the provider config's spec.ownership to Exclusive instead"
	}
	if j.AdoptionPolicy() == v1alpha1.SubscriptionAdoptNever {
		return rules.Problemf(v1alpha1.ReasonAdoptionRefused,
			"the ID %q or the token is taken at the gateway, and spec.adoptionPolicy is %s; choose another spec.forProvider.externalRefId or another token, delete the subscription at the gateway if a deleted Subscription has left it, or allow adoption%s", a.RequestedID, j.CR.Spec.AdoptionPolicy, afterRebuild)
	}
	return rules.Problemf(v1alpha1.ReasonConflict,
		"the ID %q or the token is taken at the gateway by a subscription that this Subscription cannot adopt; choose another spec.forProvider.externalRefId or another token, delete the subscription at the gateway if a deleted Subscription has left it, or import your own subscription by setting the annotation crossplane.io/external-name to its ID%s", a.RequestedID, afterRebuild)
}

// RefuseCandidates names the unowned subscriptions that may be this resource's, and says how to choose.
func (j *Judge) RefuseCandidates(ctx context.Context, d spec.Desired, candidates []gateway.Subscription, why *Doubt) *rules.Problem {
	slices.SortFunc(candidates, func(a, b gateway.Subscription) int {
		return cmp.Or(a.CreatedAt.Compare(b.CreatedAt), strings.Compare(a.ID, b.ID))
	})
	var named []string
	for _, s := range candidates {
		named = append(named, fmt.Sprintf("%s (%s, created %s)", s.ID, s.Status, s.CreatedAt.UTC().Format(time.RFC3339)))
	}
	reason := v1alpha1.ReasonConflict
	if j.CR.Spec.AdoptionPolicy == v1alpha1.SubscriptionAdoptNever {
		reason = v1alpha1.ReasonAdoptionRefused
	}
	scheduling.RetryAtEachPoll(ctx)
	return rules.Problemf(reason,
		"API %q has unowned subscriptions for %s: %s. This Subscription takes none over and creates none, because %s; to choose one, set the annotation crossplane.io/external-name to its ID. %s",
		d.APIID, DescribeApplication(d.ApplicationID), resource.FirstNAndSomeMore(maxNamedIDs, named), why.cause, why.remedy)
}

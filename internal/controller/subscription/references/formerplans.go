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

package references

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
)

const indexFormerPlans = "subscription.formerPlans"

// IndexFormerPlans adds the index that finds SubscriptionPlans by the IDs of the plans that they have recreated.
func IndexFormerPlans(ctx context.Context, indexer client.FieldIndexer) error {
	return errors.Wrap(indexer.IndexField(ctx, &v1alpha1.SubscriptionPlan{}, indexFormerPlans, func(o client.Object) []string {
		if b, _ := record.ReadBaseline(o); b != nil {
			return b.FormerIDs
		}
		return nil
	}), "cannot index the plans by their former IDs")
}

// currentPlanID follows a plan that was recreated under a new ID. An import has the old ID in its spec, by late initialisation.
// Only a SubscriptionPlan of the same namespace counts, because another tenant could forge its former IDs.
func (r Resolver) currentPlanID(ctx context.Context, namespace, id string) (string, error) {
	l := &v1alpha1.SubscriptionPlanList{}
	if err := r.Kube.List(ctx, l, client.InNamespace(namespace), client.MatchingFields{indexFormerPlans: id}); err != nil {
		return "", errors.Wrapf(err, "cannot list the SubscriptionPlans that have replaced plan %q", id)
	}
	for _, p := range l.Items {
		if p.Status.Deployed && r.DeployedHere(p.Status.AtProvider.Endpoint) {
			return p.Status.AtProvider.ID, nil
		}
	}
	return id, nil
}

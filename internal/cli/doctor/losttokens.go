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

package doctor

import (
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// lostTokenNote is how long a lost token is listed. Nothing shows when the customer has got the new token.
const lostTokenNote = 7 * 24 * time.Hour

// checkLostTokens lists the customers from before the provider whom a recreate has locked out.
func checkLostTokens(out findings, f *facts) {
	var lost []Object
	for _, s := range f.Subscriptions {
		owner := f.cluster.Owner(gateway.KindSubscription, s.ID, s.CreatedAt)
		if owner == nil || s.Status == string(v1alpha1.SubscriptionRevoked) {
			continue
		}
		mg, ok := owner.Managed.(*v1alpha1.Subscription)
		if !ok || mg.Spec.ForProvider.SubscriptionTokenSecretRef != nil {
			continue
		}
		if b := record.OfSubscription(mg); b.TokenLostAt != nil && f.now.Sub(b.TokenLostAt.Time) < lostTokenNote {
			lost = append(lost, Object{Kind: gateway.KindSubscription, Namespace: mg.Namespace, Name: mg.Name, Parent: s.API, Detail: describeLoss(s.ApplicationID, b.TokenLostAt.Time)})
		}
	}
	out.group(Note, "imported subscriptions that were recreated with a new token in the last seven days, because they were deleted or lost and no Secret had their token",
		"Give each customer the new token from the Subscription's connection Secret. Calls with the old token fail. "+
			"On a gateway older than 2026.10.0, restoring a backup can bring the original subscription back beside the new one. "+
			"In that case the customer can keep the old token: delete the Subscription, and apply its manifest again with the original ID in the annotation crossplane.io/external-name.", lost)
}

func describeLoss(application string, at time.Time) string {
	when := "lost " + at.UTC().Format(time.RFC3339)
	if application == "" {
		return when
	}
	return "application " + application + ", " + when
}

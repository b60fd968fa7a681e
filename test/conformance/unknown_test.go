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

package conformance

import (
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func unknownFieldChecks() []check {
	return []check{
		{fact: "the client knows each field of a plan, subscription, key, secret and certificate", run: func(t *testing.T, g *gatewayUnderTest) {
			c, ctx, api := g.typed(t, g.admin), t.Context(), g.api(t)
			want := func(what string, unknown []string) {
				t.Helper()
				wantEqual(t, "unknown fields of the "+what, []string(nil), unknown)
			}
			planID := g.plan(t, with("billingPlan", "X"), with("expiryTime", "2031-02-03T04:05:06Z"), with("conditions", conditions(t, minuteAndDay+","+toolCalls)))["id"].(string)
			plan, err := c.GetSubscriptionPlan(ctx, planID)
			succeeded(t, err)
			want("plan", plan.Unknown)

			created, err := c.CreateSubscription(ctx, gateway.SubscriptionCreate{
				APIID: api, SubscriptionToken: gateway.Secret(token()), ApplicationID: "a", SubscriptionPlanID: planID, BillingCustomerID: "b", BillingSubscriptionID: "c",
			})
			succeeded(t, err)
			g.tidy(t, "/subscriptions/"+created.ID)
			want("new subscription", created.Unknown)
			read, err := c.GetSubscription(ctx, created.ID)
			succeeded(t, err)
			want("subscription", read.Unknown)

			parent := gateway.APIKeyParent{Kind: gateway.KindRestAPI, Handle: api}
			succeeded(t, c.PostAPIKey(ctx, parent, gateway.APIKeyWrite{Name: "key", Value: gateway.Secret(token() + token()), ExternalRefID: "a", Issuer: "b", ExpiresAt: plan.ExpiryTime}))
			keys, err := c.ListAPIKeys(ctx, parent)
			succeeded(t, err)
			want("key", keys[0].Unknown)

			handle, _ := g.secret(t, "value")
			secret, err := c.GetManagedSecret(ctx, handle)
			succeeded(t, err)
			want("secret", secret.Unknown)

			if g.hasUsages {
				g.certificate(t, "identity", nil)
				g.certificate(t, "downstream", obj{"role": "relay", "match": obj{"dnsSANs": []string{"a.example.com"}}})
			}
			g.create(t, certificatesPath, g.upload("upstream", nil))
			certificates, err := c.ListCertificates(ctx)
			succeeded(t, err)
			for _, certificate := range certificates {
				want("certificate", certificate.Unknown)
			}
		}},
	}
}

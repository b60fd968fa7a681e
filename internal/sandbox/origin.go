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

package sandbox

import (
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/convert"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// This file decides which objects of a gateway the sandbox may delete.

func observed(mg *unstructured.Unstructured, field string) string {
	text, _, _ := unstructured.NestedString(mg.Object, "status", "atProvider", field)
	return text
}

// wasCreatedHere needs proof: a resource without status may be in the middle of an import.
func wasCreatedHere(mg *unstructured.Unstructured) bool {
	if gateway.Kind(mg.GetKind()) != gateway.KindAPIKey {
		return v1alpha1.Origin(observed(mg, "origin")) == v1alpha1.OriginCreated
	}
	// An ApiKey reports no origin. An imported key is created again after a suspension, but its value is
	// older than the resource.
	attempt, _ := record.ReadAttempt(mg)
	issuedAt, err := time.Parse(time.RFC3339, observed(mg, "issuedAt"))
	return attempt != nil && err == nil && !issuedAt.Before(mg.GetCreationTimestamp().Time)
}

// uses reports whether child is a Subscription or ApiKey that may use the object of another resource.
func uses(child, mg *unstructured.Unstructured) bool {
	if kind := gateway.Kind(mg.GetKind()); gateway.Kind(child.GetKind()) == gateway.KindSubscription {
		return kind == gateway.KindRestAPI || kind == gateway.KindSubscriptionPlan
	}
	return observed(child, "parentKind") == mg.GetKind() && observed(child, "parentId") == observed(mg, "id")
}

// mustStay is also true for an object of the sandbox that has subscriptions or keys, because the gateway would
// delete those with their parent.
func mustStay(ctx context.Context, gw *gateway.Client, mg *unstructured.Unstructured) (bool, error) {
	if !wasCreatedHere(mg) {
		return true, nil
	}
	var (
		subscriptions []gateway.Subscription
		keys          []gateway.APIKey
		err           error
	)
	kind, id := gateway.Kind(mg.GetKind()), observed(mg, "id")
	if kind == gateway.KindSubscriptionPlan {
		subscriptions, err = gw.ListSubscriptions(ctx, gateway.SubscriptionFilter{})
		return slices.ContainsFunc(subscriptions, func(s gateway.Subscription) bool { return s.SubscriptionPlanID == id }), err
	}
	if kind == gateway.KindRestAPI {
		subscriptions, err = gw.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: id})
	}
	if err == nil && kind.HasKeys() {
		keys, err = gw.ListAPIKeys(ctx, gateway.APIKeyParent{Kind: kind, Handle: id})
	}
	if gateway.ReasonOf(err) == gateway.ReasonMissingDependency {
		return false, nil
	}
	return len(subscriptions)+len(convert.WithoutPlaceholders(keys)) > 0, err
}

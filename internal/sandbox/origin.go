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
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// This file decides which objects of a gateway the sandbox may delete.

func observed(mg *unstructured.Unstructured, field string) string {
	text, _, _ := unstructured.NestedString(mg.Object, "status", "atProvider", field)
	return text
}

// originOf returns where a resource says that its object comes from, or "" if it does not say so yet.
func originOf(mg *unstructured.Unstructured) v1alpha1.Origin {
	if gateway.Kind(mg.GetKind()) != gateway.KindAPIKey {
		return v1alpha1.Origin(observed(mg, "origin"))
	}
	// An ApiKey reports no origin, but records each create before it records that it owns the key.
	attempt, _ := record.ReadAttempt(mg)
	switch {
	case !ownsObject(mg):
		return ""
	case attempt == nil || attempt.Outcome == record.Refused:
		return v1alpha1.OriginImported
	default:
		return v1alpha1.OriginCreated
	}
}

func ownsObject(mg *unstructured.Unstructured) bool {
	deployed, _, _ := unstructured.NestedBool(mg.Object, "status", "deployed")
	return deployed || mg.GetAnnotations()[v1alpha1.AnnotationBaseline] != ""
}

// takeovers remembers the resources that have ever owned an object that they did not create. The cluster forgets
// that when a user backs out, or when a resource creates its object again.
type takeovers struct {
	mu sync.Mutex
	by map[types.UID]bool
}

func (t *takeovers) record(mg *unstructured.Unstructured) {
	if origin := originOf(mg); origin == "" || origin == v1alpha1.OriginCreated || !ownsObject(mg) {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.by == nil {
		t.by = map[types.UID]bool{}
	}
	t.by[mg.GetUID()] = true
}

// A fate is what the cleanup does with the object of a resource.
type fate int

const (
	// ignored objects may be a customer's, so no message names them.
	ignored fate = iota
	listed
	deleted
)

func (t *takeovers) fateOf(mg *unstructured.Unstructured, isExample bool) fate {
	t.mu.Lock()
	defer t.mu.Unlock()
	origin := originOf(mg)
	attempt, _ := record.ReadAttempt(mg)
	switch {
	case t.by[mg.GetUID()]:
		return ignored
	case origin == "" && attempt != nil && attempt.AbsentBefore && attempt.Outcome != record.Refused:
		// A create was sent, and its result is not in status yet.
		return listed
	case origin != v1alpha1.OriginCreated:
		return ignored
	case len(t.by) > 0 && !isExample:
		// An object that was taken over may depend on this one in ways that the gateway hides, as a proxy does on a key.
		return listed
	default:
		return deleted
	}
}

// uses reports whether child is a Subscription or ApiKey that may use the object of another resource.
func uses(child, mg *unstructured.Unstructured) bool {
	if kind := gateway.Kind(mg.GetKind()); gateway.Kind(child.GetKind()) == gateway.KindSubscription {
		return kind == gateway.KindRestAPI || kind == gateway.KindSubscriptionPlan
	}
	return observed(child, "parentKind") == mg.GetKind() && observed(child, "parentId") == observed(mg, "id")
}

// isInUse reports whether an object has subscriptions or keys, which the gateway would delete with their parent.
func isInUse(ctx context.Context, gw *gateway.Client, mg *unstructured.Unstructured) (bool, error) {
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
	return len(subscriptions)+len(translate.WithoutPlaceholders(keys)) > 0, err
}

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

package life

import (
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
)

// The manifests and edits in this file are also those of test/gateway, which applies them to a real gateway.

type object = resource.ModernManaged

// A Kind is Subscription or ApiKey, as a user writes it.
type Kind interface {
	Empty() resource.ModernManaged
	Manifest(s Spec) resource.ModernManaged
	// SecretKey is the key of the current value in the user's Secret, and in the connection Secret.
	SecretKey() string
	// Policy makes an API ask for the credential in a header. Header is the usual one.
	Policy(header string) v1alpha1.Policy
	Header() string
	// Invoke is the edit that goes with a new context or header of the API.
	Invoke(o resource.ModernManaged, i v1alpha1.Invocation)
	Suspend(o resource.ModernManaged, suspended bool)
}

// A Spec has the choices of a manifest.
type Spec struct {
	ParentKind, Parent string
	// ByReference makes an ApiKey name the resource of its parent, and not its ID.
	ByReference bool
	// OwnSecret is empty if the provider generates the value.
	OwnSecret string
	Overlap   *metav1.Duration

	// Only a Subscription has these.
	Application string
	Plan        *string
	Replacement v1alpha1.ReplacementPolicy
}

// RequestRotation returns the edit that asks for a new generated value.
func RequestRotation(request string) func(resource.ModernManaged) {
	return annotate(v1alpha1.AnnotationRotateToken, request)
}

// Report returns the edit that reports a leak, as the plugin does.
func Report(value string) func(resource.ModernManaged) {
	return func(o object) {
		annotate(v1alpha1.AnnotationLeaked, leak.Join(o.GetAnnotations()[v1alpha1.AnnotationLeaked], leak.Fingerprint(value)))(o)
	}
}

func annotate(key, value string) func(object) {
	return func(o object) { meta.AddAnnotations(o, map[string]string{key: value}) }
}

// The two kinds.
var (
	Subscriptions Kind = subscriptions{}
	Keys          Kind = keys{}
)

type subscriptions struct{}

func (subscriptions) Empty() object     { return &v1alpha1.Subscription{} }
func (subscriptions) SecretKey() string { return v1alpha1.DefaultTokenKey }
func (subscriptions) Header() string    { return "Subscription-Key" }

func (subscriptions) Policy(header string) v1alpha1.Policy {
	return v1alpha1.Policy{Name: "subscription-validation", Version: new("v1"), Params: &runtime.RawExtension{Raw: []byte(`{"subscriptionKeyHeader":"` + header + `"}`)}}
}

func (subscriptions) Invoke(o object, i v1alpha1.Invocation) { asSubscription(o).Spec.Invocation = &i }

func (subscriptions) Manifest(s Spec) object {
	cr := &v1alpha1.Subscription{}
	cr.Spec.AdoptionPolicy, cr.Spec.ReplacementPolicy = v1alpha1.SubscriptionAdoptIfUnique, s.Replacement
	cr.Spec.ForProvider = v1alpha1.SubscriptionParameters{APIID: &s.Parent, ApplicationID: &s.Application, SubscriptionPlanName: s.Plan}
	if s.ParentKind == v1alpha1.McpKind {
		cr.Spec.ForProvider.APIKind = v1alpha1.SubscriptionAPIKind(s.ParentKind)
	}
	if s.OwnSecret != "" {
		cr.Spec.ForProvider.SubscriptionTokenSecretRef = &v1alpha1.TokenSecretReference{Name: s.OwnSecret}
	}
	if s.Overlap != nil {
		cr.Spec.Rotation = &v1alpha1.Rotation{Overlap: s.Overlap}
	}
	return cr
}

func (subscriptions) Suspend(o object, suspended bool) {
	status := v1alpha1.SubscriptionActive
	if suspended {
		status = v1alpha1.SubscriptionInactive
	}
	asSubscription(o).Spec.ForProvider.Status = &status
}

func asSubscription(o object) *v1alpha1.Subscription {
	cr, _ := o.(*v1alpha1.Subscription)
	return cr
}

type keys struct{}

func (keys) Empty() object     { return &v1alpha1.ApiKey{} }
func (keys) SecretKey() string { return v1alpha1.DefaultAPIKeyKey }
func (keys) Header() string    { return "X-API-Key" }

func (keys) Invoke(object, v1alpha1.Invocation) {}

func (keys) Policy(header string) v1alpha1.Policy {
	return v1alpha1.Policy{Name: "api-key-auth", Version: new("v1"), Params: &runtime.RawExtension{Raw: []byte(`{"in":"header","key":"` + header + `"}`)}}
}

func (keys) Manifest(s Spec) object {
	cr := &v1alpha1.ApiKey{}
	cr.Spec.ForProvider.Parent = v1alpha1.APIKeyParent{Kind: s.ParentKind, ID: &s.Parent}
	if s.ByReference {
		cr.Spec.ForProvider.Parent = v1alpha1.APIKeyParent{Kind: s.ParentKind, IDRef: &v1alpha1.Reference{Name: s.Parent}}
	}
	if s.OwnSecret != "" {
		cr.Spec.ForProvider.APIKeySecretRef = &v1alpha1.APIKeySecretReference{Name: s.OwnSecret}
	}
	if s.Overlap != nil {
		cr.Spec.Rotation = &v1alpha1.APIKeyRotation{Overlap: s.Overlap}
	}
	return cr
}

func (keys) Suspend(o object, suspended bool) { asKey(o).Spec.Suspended = suspended }

func asKey(o object) *v1alpha1.ApiKey {
	cr, _ := o.(*v1alpha1.ApiKey)
	return cr
}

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

package function

import (
	"cmp"
	"encoding/json"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
)

// compositeAPIVersion is the apiVersion of APIProduct and APIAccess.
const compositeAPIVersion = grant.Group + "/" + grant.Version

// Labels and annotations of composed resources. The labels and annotations that the provider reads too are
// in package grant.
const (
	// AnnotationPlanObject names a Subscription's SubscriptionPlan if the plan is in another namespace,
	// which subscriptionPlanIdRef cannot reach.
	AnnotationPlanObject = grant.Group + "/subscription-plan"
	// AnnotationTakeoverOnly marks a Subscription or ApiKey of a refused access; see takeOverFormer.
	AnnotationTakeoverOnly = grant.Group + "/takeover-only"
	// AnnotationDeprecatedAt records on a RestApi when its product first deprecated the API.
	AnnotationDeprecatedAt = grant.Group + "/deprecated-at"

	// These are on the Usage of a request that waits for approval, or is denied.
	LabelRequestedProduct = grant.Group + "/requested-product"
	AnnotationApplication = grant.Group + "/application"
	AnnotationPurpose     = grant.Group + "/purpose"
)

// named refers to an object in the same namespace.
type named struct {
	Name string `json:"name"`
}

// A productSpec is the spec of an APIProduct.
type productSpec struct {
	Contact          string `json:"contact,omitempty"`
	DocumentationURL string `json:"documentationURL,omitempty"`

	ProviderConfigRef map[string]any `json:"providerConfigRef,omitempty"`
	APIs              []productAPI   `json:"apis"`
	LLM               *productLLM    `json:"llm,omitempty"`
	Plans             []productPlan  `json:"plans"`
	OwnTokens         string         `json:"ownTokens,omitempty"`
	Protected         bool           `json:"protected,omitempty"`
	ReplacementPolicy string         `json:"replacementPolicy,omitempty"`
	Rotation          rotation       `json:"rotation"`

	AllowedNamespaces *metav1.LabelSelector `json:"allowedNamespaces,omitempty"`
	Approvals         []grant.Approval      `json:"approvals,omitempty"`
	Denials           []grant.Denial        `json:"denials,omitempty"`
	RemovalPolicy     string                `json:"removalPolicy,omitempty"`
}

// rules returns the part of the spec that decides about access.
func (s productSpec) rules() grant.Rules {
	r := grant.Rules{AllowedNamespaces: s.AllowedNamespaces, Approvals: s.Approvals, Denials: s.Denials, RemovalPolicy: s.RemovalPolicy}
	for _, a := range s.APIs {
		r.APIs = append(r.APIs, grant.API{Name: a.Name, Deprecation: a.Deprecation})
	}
	for _, p := range s.Plans {
		r.Plans = append(r.Plans, grant.Plan{Name: p.Name, Approval: p.Approval})
	}
	if s.LLM != nil {
		r.LLM = &struct{}{}
	}
	return r
}

// api returns the API of this name. It is empty if the product does not offer it.
func (s productSpec) api(name string) productAPI {
	if i := slices.IndexFunc(s.APIs, func(a productAPI) bool { return a.Name == name }); i >= 0 {
		return s.APIs[i]
	}
	return productAPI{}
}

// plan returns the plan of this name, if the product offers it.
func (s productSpec) plan(name string) (productPlan, bool) {
	if i := slices.IndexFunc(s.Plans, func(p productPlan) bool { return p.Name == name }); i >= 0 {
		return s.Plans[i], true
	}
	return productPlan{}, false
}

// A rotation has the durations of a Subscription's spec.rotation.
type rotation struct {
	Overlap string `json:"overlap,omitempty"`
	Every   string `json:"every,omitempty"`
}

// A productAPI is an API of a product. ForProvider is passed through to the RestApi.
type productAPI struct {
	Name           string             `json:"name"`
	ExternalName   string             `json:"externalName,omitempty"`
	AdoptionPolicy string             `json:"adoptionPolicy,omitempty"`
	ForProvider    map[string]any     `json:"forProvider"`
	Deprecation    *grant.Deprecation `json:"deprecation,omitempty"`
}

// A productPlan is a plan that a product defines or refers to.
type productPlan struct {
	Name                string         `json:"name"`
	Approval            string         `json:"approval,omitempty"`
	SubscriptionPlanRef *named         `json:"subscriptionPlanRef,omitempty"`
	AdoptionPolicy      string         `json:"adoptionPolicy,omitempty"`
	ForProvider         map[string]any `json:"forProvider,omitempty"`
	Budget              budget         `json:"budget"`
}

// A productLLM offers an LlmProvider. Each approval gets a path below Context.
type productLLM struct {
	ProviderRef named  `json:"providerRef"`
	Context     string `json:"context"`
	// Resilience has the timeouts of each LlmProxy.
	Resilience map[string]string `json:"resilience,omitempty"`
}

// A budget limits the use of a model. Requests and Tokens have counts, and USD has amounts.
type budget struct {
	Requests []allowance `json:"requests,omitempty"`
	Tokens   []allowance `json:"tokens,omitempty"`
	USD      []allowance `json:"usd,omitempty"`
}

// An allowance is a count or an amount for each period.
type allowance struct {
	Count  float64 `json:"count,omitempty"`
	Amount float64 `json:"amount,omitempty"`
	Per    string  `json:"per"`
}

// A productStatus is the status of an APIProduct.
type productStatus struct {
	APIs  []partStatus `json:"apis,omitempty"`
	Plans []partStatus `json:"plans,omitempty"`

	ObservedGeneration int64           `json:"observedGeneration,omitempty"`
	AccessCount        int             `json:"accessCount,omitempty"`
	UnmatchedApprovals []grant.Request `json:"unmatchedApprovals,omitempty"`
	UnmatchedDenials   []grant.Request `json:"unmatchedDenials,omitempty"`
	WaitingCount       int             `json:"waitingCount,omitempty"`
	CountedAt          string          `json:"countedAt,omitempty"`
	Conditions         conditionList   `json:"conditions,omitempty"`
}

// A conditionList has the conditions of an observed composite resource.
type conditionList []struct {
	Type    string `json:"type"`
	Message string `json:"message,omitempty"`
}

// message returns the last message of a condition, or "".
func (l conditionList) message(conditionType string) string {
	for _, c := range l {
		if c.Type == conditionType {
			return c.Message
		}
	}
	return ""
}

// has reports whether a condition was ever set. Crossplane never removes a condition, so the function must
// keep setting it, or its last value would stay for ever.
func (l conditionList) has(conditionType string) bool {
	for _, c := range l {
		if c.Type == conditionType {
			return true
		}
	}
	return false
}

// A partStatus is the status of one API or plan.
type partStatus struct {
	Name    string `json:"name"`
	Ready   bool   `json:"ready"`
	Message string `json:"message,omitempty"`
	// Withdrawn is true for an API or plan that is kept after its removal from the spec.
	Withdrawn bool `json:"withdrawn,omitempty"`
	// Accesses is how many accesses have the API or plan.
	Accesses int `json:"accesses,omitempty"`
	// UnownedSubscriptions is how many ACTIVE subscriptions to an API no Subscription owns.
	UnownedSubscriptions int `json:"unownedSubscriptions,omitempty"`
	// RestAPI or SubscriptionPlan names the managed resource, and ID its object at the gateway.
	RestAPI          string `json:"restApi,omitempty"`
	SubscriptionPlan string `json:"subscriptionPlan,omitempty"`
	ID               string `json:"id,omitempty"`
	// Context and Header say how to call an API.
	Context string `json:"context,omitempty"`
	Header  string `json:"header,omitempty"`
}

// partOf returns the status of the API or plan with this managed resource, or an empty status.
func partOf(parts []partStatus, object string) partStatus {
	for _, p := range parts {
		if cmp.Or(p.RestAPI, p.SubscriptionPlan) == object {
			return p
		}
	}
	return partStatus{}
}

// An accessSpec is the spec of an APIAccess.
type accessSpec struct {
	ProductRef            grant.Ref       `json:"productRef"`
	API                   string          `json:"api,omitempty"`
	Plan                  string          `json:"plan"`
	Application           string          `json:"application"`
	ExternalRefID         string          `json:"externalRefId,omitempty"`
	BillingCustomerID     string          `json:"billingCustomerId,omitempty"`
	BillingSubscriptionID string          `json:"billingSubscriptionId,omitempty"`
	TokenSecretRef        *tokenSecretRef `json:"tokenSecretRef,omitempty"`
	SecretName            string          `json:"secretName,omitempty"`
	Suspended             bool            `json:"suspended,omitempty"`
	ExpiresAt             string          `json:"expiresAt,omitempty"`
	Purpose               string          `json:"purpose,omitempty"`
	SecretMetadata        map[string]any  `json:"secretMetadata,omitempty"`
}

// A tokenSecretRef names a Secret with a token.
type tokenSecretRef struct {
	Name string `json:"name"`
	Key  string `json:"key,omitempty"`
}

// An accessStatus is the part of an APIAccess's status that the next request reads back.
type accessStatus struct {
	Leaks      leak.Record   `json:"leaks,omitempty"`
	API        string        `json:"api,omitempty"`
	Conditions conditionList `json:"conditions,omitempty"`

	RequestedProduct string `json:"requestedProduct,omitempty"`
	RequestedAPI     string `json:"requestedApi,omitempty"`

	Secret struct {
		Name  string `json:"name,omitempty"`
		Token string `json:"token,omitempty"`
		UID   string `json:"uid,omitempty"`
	} `json:"secret"`
}

// A compositeResource is an observed APIProduct or APIAccess.
type compositeResource[Spec, Status any] struct {
	Metadata struct {
		Name              string            `json:"name"`
		Namespace         string            `json:"namespace,omitempty"`
		Generation        int64             `json:"generation,omitempty"`
		Annotations       map[string]string `json:"annotations,omitempty"`
		DeletionTimestamp *string           `json:"deletionTimestamp,omitempty"`
	} `json:"metadata"`
	Spec   Spec   `json:"spec"`
	Status Status `json:"status"`
}

// decode converts an object to a struct, ignoring unknown fields.
func decode(from map[string]any, into any) error {
	b, err := json.Marshal(from)
	if err != nil {
		return errors.Wrap(err, "cannot encode an object that Crossplane sent")
	}
	return errors.Wrap(json.Unmarshal(b, into), "cannot decode an object that Crossplane sent; install the same version of the function and the configuration")
}

// objectName names the managed resource of a product's API or plan. API and plan names cannot
// contain a dot, so the result is unique.
func objectName(product, part string) string {
	return product + "." + part
}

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
	"encoding/json"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
)

// Groups and kinds of the composite resources, as package/configuration defines them.
const (
	Group       = "access.apiplatform.crossplane.io"
	LegacyGroup = "legacy.apiplatform.crossplane.io"
	Version     = "v1alpha1"

	kindProduct = "APIProduct"
	kindAccess  = "APIAccess"
	// kindLegacyAccess is the cluster-scoped composite resource behind a claim.
	kindLegacyAccess = "XAPIAccess"
)

// Labels and annotations of composed resources.
const (
	// LabelProduct names the product that a resource was composed for.
	LabelProduct = Group + "/product"
	// AnnotationAPI and AnnotationPlan record a Subscription's API and plan, by their names in
	// the product.
	AnnotationAPI  = Group + "/api"
	AnnotationPlan = Group + "/plan"
)

// named refers to an object in the same namespace.
type named struct {
	Name string `json:"name"`
}

// A productSpec is the spec of an APIProduct.
type productSpec struct {
	ProviderConfigRef map[string]any `json:"providerConfigRef,omitempty"`
	APIs              []productAPI   `json:"apis"`
	Plans             []productPlan  `json:"plans"`
	OwnTokens         string         `json:"ownTokens,omitempty"`
	Protected         bool           `json:"protected,omitempty"`
	ReplacementPolicy string         `json:"replacementPolicy,omitempty"`
	Rotation          rotation       `json:"rotation"`
}

// A rotation has the durations of a Subscription's spec.rotation.
type rotation struct {
	Overlap string `json:"overlap,omitempty"`
	Every   string `json:"every,omitempty"`
}

// A productAPI is an API of a product. ForProvider is passed through to the RestApi.
type productAPI struct {
	Name           string         `json:"name"`
	AdoptionPolicy string         `json:"adoptionPolicy,omitempty"`
	ForProvider    map[string]any `json:"forProvider"`
}

// A productPlan is a plan that a product defines or refers to.
type productPlan struct {
	Name                string         `json:"name"`
	SubscriptionPlanRef *named         `json:"subscriptionPlanRef,omitempty"`
	AdoptionPolicy      string         `json:"adoptionPolicy,omitempty"`
	ForProvider         map[string]any `json:"forProvider,omitempty"`
}

// A productStatus is the status of an APIProduct.
type productStatus struct {
	APIs  []partStatus `json:"apis,omitempty"`
	Plans []partStatus `json:"plans,omitempty"`
}

// A partStatus is the status of one API or plan.
type partStatus struct {
	Name    string `json:"name"`
	Ready   bool   `json:"ready"`
	Message string `json:"message,omitempty"`
}

// An accessSpec is the spec of an APIAccess.
type accessSpec struct {
	ProductRef            named           `json:"productRef"`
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
}

// A tokenSecretRef names a Secret with a token.
type tokenSecretRef struct {
	Name string `json:"name"`
	Key  string `json:"key,omitempty"`
}

// An accessStatus is the part of an APIAccess's status that the next request reads back.
type accessStatus struct {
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

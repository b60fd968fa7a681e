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

package v1alpha1

import (
	"reflect"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// A SubscriptionAdoptionPolicy decides when the provider adopts an existing
// subscription instead of reporting a conflict.
// +kubebuilder:validation:Enum=IfUnique;IfProven;IfExclusive;Never
type SubscriptionAdoptionPolicy string

// Adoption policies of a Subscription.
const (
	// SubscriptionAdoptIfUnique adopts the subscription with the requested ID, or the
	// application's only subscription to the API.
	SubscriptionAdoptIfUnique SubscriptionAdoptionPolicy = "IfUnique"
	// SubscriptionAdoptIfProven adopts the subscription with the requested ID, a
	// subscription that has the desired token, or on a legacy gateway the API's only
	// subscription.
	SubscriptionAdoptIfProven SubscriptionAdoptionPolicy = "IfProven"
	// SubscriptionAdoptIfExclusive adopts nothing unless the provider config's
	// spec.ownership is Exclusive.
	SubscriptionAdoptIfExclusive SubscriptionAdoptionPolicy = "IfExclusive"
	// SubscriptionAdoptNever adopts nothing.
	SubscriptionAdoptNever SubscriptionAdoptionPolicy = "Never"
)

// A SubscriptionStatusValue is the state of a subscription at the gateway.
// +kubebuilder:validation:Enum=ACTIVE;INACTIVE;REVOKED
type SubscriptionStatusValue string

// States of a subscription.
const (
	SubscriptionActive   SubscriptionStatusValue = "ACTIVE"
	SubscriptionInactive SubscriptionStatusValue = "INACTIVE"
	SubscriptionRevoked  SubscriptionStatusValue = "REVOKED"
)

// DefaultTokenKey is the default key of a token Secret, and the token's key in a
// connection Secret.
const DefaultTokenKey = "token"

// A TokenSecretReference names the key of a Secret that contains a subscription's
// token. The Secret is in the namespace of the Subscription.
type TokenSecretReference struct {
	// Name of the Secret, in the same namespace.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule="self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')",message="name must be the name of a Secret: lower-case letters, digits, hyphens and dots"
	Name string `json:"name"`

	// Key of the Secret that contains the token. Defaults to `token`.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule="self.matches('^[-._a-zA-Z0-9]+$')",message="key must be a key of a Secret: letters, digits, hyphens, underscores and dots"
	Key string `json:"key,omitempty"`
}

// A SubscriptionAPIKind is a kind of API that takes subscriptions.
// +kubebuilder:validation:Enum=RestApi;Mcp
type SubscriptionAPIKind string

// SubscriptionParameters are the desired settings of a subscription on the
// gateway.
// +kubebuilder:validation:XValidation:rule="[has(self.apiId), has(self.apiIdRef), has(self.apiIdSelector)].filter(x, x).size() == 1",message="exactly one of apiId, apiIdRef and apiIdSelector must be given"
// +kubebuilder:validation:XValidation:rule="[has(self.subscriptionPlanId), has(self.subscriptionPlanIdRef), has(self.subscriptionPlanIdSelector), has(self.subscriptionPlanName)].filter(x, x).size() <= 1",message="at most one of subscriptionPlanId, subscriptionPlanIdRef, subscriptionPlanIdSelector and subscriptionPlanName may be given"
type SubscriptionParameters struct {
	// ID to request for the subscription. Must be unique across all APIs on the
	// gateway. If unset, the provider requests the Subscription's
	// crossplane.io/external-name annotation or, without that, the Subscription's UID.
	// Gateways before 2026.10.0 ignore the request and assign their own ID. Cannot be
	// changed once the subscription exists.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule="self.matches('^[A-Za-z0-9][A-Za-z0-9._-]*$')",message="externalRefId must be 1 to 64 letters, digits, dots, underscores and hyphens, and begin with a letter or digit"
	ExternalRefID *string `json:"externalRefId,omitempty"`

	// Kind of the API that apiId, apiIdRef or apiIdSelector names: RestApi, which applies if
	// unset, or Mcp. Mcp needs gateway 2.0.0-alpha. Cannot be changed once the subscription
	// exists.
	// +optional
	APIKind SubscriptionAPIKind `json:"apiKind,omitempty"`

	// Handle of the API to subscribe to, which is the API's unique name on the
	// gateway. Cannot be changed once the subscription exists.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="!self.matches('[\\\\s\\\\v\\\\p{Z}\\\\x{85}/]')",message="apiId must be the handle of an API, without white space and slashes"
	APIID *string `json:"apiId,omitempty"`

	// Reference to the RestApi or Mcp to subscribe to, which must be on the same gateway.
	// Once the subscription exists, the reference must keep resolving to the same API.
	// If that API is gone, the subscription is created again on the API that the
	// reference names.
	// +optional
	APIIDRef *Reference `json:"apiIdRef,omitempty"`

	// Selector for the RestApi or Mcp to subscribe to, in the same namespace. If several
	// match, the provider selects the first by name and keeps it as long as
	// it matches. If that API is removed, the subscription moves with its token only
	// to a matching API with the same context and hosts.
	// +optional
	APIIDSelector *Selector `json:"apiIdSelector,omitempty"`

	// ID of the plan on the gateway. The plan must exist and be ACTIVE. If the API
	// lists plans, the plan must be one of them. A subscription that sets none of the
	// four plan fields has no rate limit. On gateways before 2026.10.0, changing the plan
	// needs spec.replacementPolicy.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:XValidation:rule="!self.matches('[\\\\s\\\\v\\\\p{Z}\\\\x{85}]')",message="subscriptionPlanId must be the ID of a plan at the gateway, without white space; to name a plan use subscriptionPlanName"
	SubscriptionPlanID *string `json:"subscriptionPlanId,omitempty"`

	// Reference to the SubscriptionPlan to use, which must be on the same gateway.
	// Changing the reference changes the subscription's plan, and removing it removes
	// the plan. On gateways before 2026.10.0, both need spec.replacementPolicy.
	// +optional
	SubscriptionPlanIDRef *Reference `json:"subscriptionPlanIdRef,omitempty"`

	// Selector for the SubscriptionPlan to use, in the same namespace. If several
	// plans match, the provider selects the first by name and keeps it as long as it
	// matches.
	// +optional
	SubscriptionPlanIDSelector *Selector `json:"subscriptionPlanIdSelector,omitempty"`

	// Name of the plan on the gateway. Use this field for a plan that has no
	// SubscriptionPlan in this namespace.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:XValidation:rule="self.trim() == self",message="subscriptionPlanName must not begin or end with white space, which the gateway would keep"
	SubscriptionPlanName *string `json:"subscriptionPlanName,omitempty"`

	// ID of the subscribing application, as other clients of the gateway know it. The
	// provider ignores surrounding white space when it compares IDs. If a policy that
	// runs before subscription-validation identifies the application by this ID, the
	// gateway accepts its calls without a token. Cannot be changed once the
	// subscription exists.
	// +optional
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:XValidation:rule="self.trim() == self",message="applicationId must not begin or end with white space, which the gateway would keep"
	ApplicationID *string `json:"applicationId,omitempty"`

	// ID of the customer in your billing system. Cannot be changed once the
	// subscription exists.
	// +optional
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:XValidation:rule="self.trim() == self",message="billingCustomerId must not begin or end with white space, which the gateway would keep"
	BillingCustomerID *string `json:"billingCustomerId,omitempty"`

	// ID of the subscription in your billing system. Cannot be changed once the
	// subscription exists.
	// +optional
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:XValidation:rule="self.trim() == self",message="billingSubscriptionId must not begin or end with white space, which the gateway would keep"
	BillingSubscriptionID *string `json:"billingSubscriptionId,omitempty"`

	// Whether the gateway accepts calls under this subscription. ACTIVE allows calls.
	// INACTIVE and REVOKED both block calls, and both can be changed back to ACTIVE.
	// If unset, the subscription is ACTIVE, unless it was INACTIVE or REVOKED when it was
	// imported, adopted or renamed. Every gateway version can change the status. The
	// provider applies a status change even while a plan or token change is failing.
	// +optional
	Status *SubscriptionStatusValue `json:"status,omitempty"`

	// Secret that contains the token that API consumers send. White space around the
	// token is ignored. Editing the Secret rotates the token. If unset, the provider
	// generates a token and writes it to the Secret named in
	// spec.writeConnectionSecretToRef. If unset on an imported subscription, the
	// subscription keeps its token.
	// +optional
	SubscriptionTokenSecretRef *TokenSecretReference `json:"subscriptionTokenSecretRef,omitempty"`
}

// A TokenVersion identifies the version of a Secret that contained a token.
type TokenVersion struct {
	// UID of the Secret.
	// +optional
	UID string `json:"uid,omitempty"`

	// Key of the Secret that contained the token.
	// +optional
	Key string `json:"key,omitempty"`

	// Resource version of the Secret when the provider read the token. Unset while the
	// gateway has to confirm the token again.
	// +optional
	ResourceVersion string `json:"resourceVersion,omitempty"`
}

// A SeenToken is a version of a token's Secret that the provider has read, and
// cannot compare with the gateway's token.
type SeenToken struct {
	TokenVersion `json:",inline"`

	// Pending if the Secret was edited, and the gateway has yet to be asked about its
	// token. Absent if the subscription lacks that token. Otherwise unset.
	// +optional
	Check SeenTokenCheck `json:"check,omitempty"`
}

// A SeenTokenCheck is the state of the token check for an edited Secret.
type SeenTokenCheck string

// The states of a SeenToken's check.
const (
	SeenTokenPending SeenTokenCheck = "Pending"
	SeenTokenAbsent  SeenTokenCheck = "Absent"
)

// A SubscriptionObservation is the state of a subscription as observed on the
// gateway.
type SubscriptionObservation struct {
	// ID of the subscription on the gateway.
	// +optional
	ID string `json:"id,omitempty"`

	// External reference ID that the gateway reports. Gateways before 2026.10.0 report
	// none. It stays if such a gateway answers again.
	// +optional
	ExternalRefID string `json:"externalRefId,omitempty"`

	// Handle of the subscribed API, taken from spec.forProvider.apiId or resolved from
	// the reference or selector.
	// +optional
	APIID string `json:"apiId,omitempty"`

	// Kind of the subscribed API. Unset for a RestApi.
	// +optional
	APIKind SubscriptionAPIKind `json:"apiKind,omitempty"`

	// Internal ID that the gateway assigned to the API.
	// +optional
	APIInternalID string `json:"apiInternalId,omitempty"`

	// ID of the subscription's plan on the gateway. Unset if the subscription has no
	// plan.
	// +optional
	SubscriptionPlanID string `json:"subscriptionPlanId,omitempty"`

	// Name of the subscription's plan on the gateway. Set only if the plan has a
	// SubscriptionPlan in this cluster or the spec gives the plan by name.
	// +optional
	SubscriptionPlanName string `json:"subscriptionPlanName,omitempty"`

	// Application ID of the subscription on the gateway.
	// +optional
	ApplicationID string `json:"applicationId,omitempty"`

	// Billing customer ID of the subscription on the gateway.
	// +optional
	BillingCustomerID string `json:"billingCustomerId,omitempty"`

	// Billing subscription ID of the subscription on the gateway.
	// +optional
	BillingSubscriptionID string `json:"billingSubscriptionId,omitempty"`

	// Status of the subscription, exactly as the gateway reports it.
	// +optional
	Status string `json:"status,omitempty"`

	// True while the gateway lacks the subscription, for example because its API was
	// deleted. The other fields then describe the subscription as it last was.
	// +optional
	Missing bool `json:"missing,omitempty"`

	// True if the subscription is not ACTIVE, but its API lets some or all calls pass
	// without a token. The RestApi's status.atProvider.publicOperations do not count. Known
	// only for an API that has a RestApi or an Mcp.
	// +optional
	UnprotectedAPI bool `json:"unprotectedApi,omitempty"`

	// ID that the gateway reports for itself.
	// +optional
	GatewayID string `json:"gatewayId,omitempty"`

	// Management API endpoint of the gateway that has the subscription.
	// +optional
	Endpoint string `json:"endpoint,omitempty"`

	// Time when the subscription was created on the gateway.
	// +optional
	CreatedAt *metav1.Time `json:"createdAt,omitempty"`

	// Creation time with microsecond precision. The provider uses it to distinguish
	// this subscription from any other, and as proof that this resource has observed
	// the subscription.
	// +optional
	CreationStamp *metav1.MicroTime `json:"creationStamp,omitempty"`

	// Last update time of the subscription that the provider observed on the gateway.
	// The value does not advance while the outcome of an update that may have replaced
	// the token is unknown.
	// +optional
	UpdatedAt *metav1.MicroTime `json:"updatedAt,omitempty"`

	// How this resource came to own the subscription: Created, Adopted (under
	// spec.adoptionPolicy) or Imported (by the crossplane.io/external-name
	// annotation).
	// +optional
	Origin Origin `json:"origin,omitempty"`

	// Version of the Secret whose token the provider last applied. Status never
	// contains the token or a hash of it.
	// +optional
	Token *TokenVersion `json:"token,omitempty"`

	// Version of the token's Secret that the provider last saw, if the provider does
	// not know that the gateway has that token, as after an import. Each later version
	// gets one token check. Set only on gateways before 2026.10.0.
	// +optional
	SeenToken *SeenToken `json:"seenToken,omitempty"`

	// Last value of the annotation gateway.apiplatform.crossplane.io/rotate-token that
	// the provider handled.
	// +optional
	HandledRotation string `json:"handledRotation,omitempty"`

	// Time when the generated token was issued.
	// +optional
	TokenIssuedAt *metav1.Time `json:"tokenIssuedAt,omitempty"`

	// Time when the token is due to be rotated under spec.rotation.every. Unset while
	// the subscription denies access.
	// +optional
	NextRotationAt *metav1.Time `json:"nextRotationAt,omitempty"`

	// Set while the old token still works after a rotation.
	// +optional
	Retiring *Retiring `json:"retiring,omitempty"`

	// Last plan or token change that the gateway acknowledged but did not apply, as
	// gateways before 2026.10.0 do. The provider does not send this change again.
	// +optional
	IgnoredUpdate *IgnoredUpdate `json:"ignoredUpdate,omitempty"`
}

// An IgnoredUpdate is a change that a legacy gateway acknowledged but did not
// apply.
type IgnoredUpdate struct {
	// Value of metadata.generation when the change was sent.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// Plan ID that the provider sent. Empty means no plan.
	// +optional
	SubscriptionPlanID string `json:"subscriptionPlanId,omitempty"`

	// Version of the Secret whose token the provider sent. Set only if the token had
	// changed.
	// +optional
	Token *TokenVersion `json:"token,omitempty"`
}

// A SubscriptionSpec is the desired state of a Subscription.
// +kubebuilder:validation:XValidation:rule="!has(self.providerConfigRef) || self.providerConfigRef.kind in ['ProviderConfig', 'ClusterProviderConfig']",message="providerConfigRef.kind must be ProviderConfig or ClusterProviderConfig"
// +kubebuilder:validation:XValidation:rule="has(self.forProvider.subscriptionTokenSecretRef) || has(self.writeConnectionSecretToRef) || (has(self.managementPolicies) && !('*' in self.managementPolicies) && !('Create' in self.managementPolicies))",message="forProvider.subscriptionTokenSecretRef must name a Secret with the token, or writeConnectionSecretToRef the Secret that a generated token shall be written to"
// +kubebuilder:validation:XValidation:rule="!has(self.rotation) || !has(self.rotation.every) || !has(self.forProvider.subscriptionTokenSecretRef) && has(self.writeConnectionSecretToRef)",fieldPath=".rotation.every",message="rotation.every rotates only generated tokens: set writeConnectionSecretToRef and remove forProvider.subscriptionTokenSecretRef, or remove rotation.every and rotate your own token by editing its Secret"
type SubscriptionSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// What to do if the gateway rejects the create because the ID or the token is
	// already in use. IfUnique, the default, adopts the application's subscription to
	// this API that has the requested ID or, failing that, the application's only
	// subscription to this API. On an in-place gateway (2026.10.0 or later), the second
	// case requires that externalRefId is unset and that the gateway accepts the token
	// for that subscription. Gateways before 2026.10.0 cannot verify the token, so on
	// them IfProven limits the second case to an API with exactly one subscription;
	// otherwise IfProven equals IfUnique. Never adopts nothing. Use Never if several
	// clusters share a gateway. If the provider config's spec.ownership is Exclusive,
	// every policy but Never takes over a subscription that is certain to be this
	// Subscription's. IfExclusive does only that, and otherwise equals Never. No policy
	// adopts a subscription that another Subscription in this cluster owns. Under every
	// policy, a Subscription recovers a subscription that it created itself. The field
	// has no effect while the Subscription owns a subscription, except in this case:
	// IfExclusive also takes over if spec.managementPolicies has Update and lacks Create,
	// but then only a subscription on the spec's plan. That subscription gets the spec's
	// status at once, and keeps its token until Create is added.
	// +optional
	// +kubebuilder:default=IfUnique
	AdoptionPolicy SubscriptionAdoptionPolicy `json:"adoptionPolicy,omitempty"`

	// What to do if the gateway cannot change the plan or token of a subscription, as
	// gateways before 2026.10.0 cannot. If unset, a requested rotation replaces a
	// subscription that the provider created: it creates a new subscription, with the
	// spec's plan, and then deletes the old subscription, so no call is refused.
	// ZeroDowntime does that for any new token, also for an imported or adopted
	// subscription, and after the connection Secret was lost or overwritten.
	// AllowDowntime also applies a new plan with the same token: it deletes the
	// subscription and creates it again, so calls can be refused for a few seconds.
	// Never replaces only a leaked token. A change that is not allowed reports
	// LegacyGateway. A replacement gives the subscription a new ID, and needs the
	// management policies Create, Update and Delete.
	// +optional
	ReplacementPolicy ReplacementPolicy `json:"replacementPolicy,omitempty"`

	// Overlap and schedule of token rotations.
	// +optional
	Rotation *Rotation `json:"rotation,omitempty"`

	// Time from which the subscription is INACTIVE, as in RFC 3339, for example
	// 2027-06-30T00:00:00Z. The condition Applied then has the reason Expired. The
	// provider suspends the subscription, so it must be running. A later time, or
	// removing the field, restores forProvider.status.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Pattern=`^[0-9]{4}-[0-9]{2}-[0-9]{2}T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$`
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970",message="expiresAt must be a point in time as in RFC 3339, for example 2027-06-30T00:00:00Z"
	ExpiresAt *metav1.Time `json:"expiresAt,omitempty"`

	// How consumers call the API. The provider only writes these values to the connection
	// Secret, and sends nothing of them to the gateway.
	// +optional
	Invocation *Invocation `json:"invocation,omitempty"`

	// Labels and annotations for the connection Secret.
	// +optional
	ConnectionSecretMetadata *ConnectionSecretMetadata `json:"connectionSecretMetadata,omitempty"`

	// What to do before replacing or moving an imported or adopted subscription that has fields
	// which this provider does not know. Refuse, which applies if unset, names the fields and
	// keeps the subscription. Erase allows a new one without them. A leak never waits.
	// +optional
	UnknownFields UnknownFieldsPolicy `json:"unknownFields,omitempty"`

	// Desired settings of the subscription on the gateway.
	ForProvider SubscriptionParameters `json:"forProvider"`
}

// A SubscriptionStatus is the observed state of a Subscription.
type SubscriptionStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`
	WithdrawalStatus           `json:",inline"`

	// True once the subscription exists on the gateway and this resource owns it. From
	// then on, externalRefId, the API, applicationId and the billing IDs cannot be
	// changed.
	// +optional
	Deployed bool `json:"deployed,omitempty"`

	// Copy of the baseline annotation, for the provider's own use. It restores the
	// annotation after kubectl replace, and passes to the successor in a rename.
	// +optional
	Baseline string `json:"baseline,omitempty"`

	// ID of a subscription that this resource's annotations name but another
	// Subscription owns.
	// +optional
	RefusedID string `json:"refusedId,omitempty"`

	// REVOKED or INACTIVE, if this resource has imported or adopted a subscription with
	// that status, or has succeeded such a Subscription. The subscription keeps that
	// status until spec.forProvider.status is ACTIVE.
	// +optional
	KeptStatus string `json:"keptStatus,omitempty"`

	// True once the provider manages the status of an imported subscription, for the
	// provider's own use. From then on, keptStatus alone says which status was found.
	// +optional
	ManagesStatus bool `json:"managesStatus,omitempty"`

	// The value of spec.forProvider.status, if it came with a rename. The next rename
	// does not keep that status, so a revert undoes both.
	// +optional
	StatusOfRename string `json:"statusOfRename,omitempty"`

	// Record of a pending create request, for the provider's own use. Present until
	// the outcome of the request is known. It confirms the create-attempt annotation,
	// which users can edit.
	// +optional
	CreateAttempt *CreateAttempt `json:"createAttempt,omitempty"`

	// Record of a token check whose subscription may still be at the gateway, for the
	// provider's own use.
	// +optional
	TokenCheck *TokenCheck `json:"tokenCheck,omitempty"`

	// True once the provider has seen that your own token is no placeholder, so that a
	// restart need not read its Secret.
	// +optional
	TokenFilledIn bool `json:"tokenFilledIn,omitempty"`

	// True after an update or deletion that got no response, until the gateway has
	// answered another write. Meanwhile its routers may lack the change.
	// +optional
	UnansweredWrite bool `json:"unansweredWrite,omitempty"`

	// Record of a second subscription during a rotation, for the provider's own use.
	// +optional
	Replacement *Replacement `json:"replacement,omitempty"`

	// IDs of subscriptions that the provider replaced, or deleted after an overlap: the
	// first, and the latest. A manifest may keep any of them in the annotation
	// crossplane.io/external-name.
	// +optional
	// +listType=atomic
	FormerIDs []string `json:"formerIds,omitempty"`

	// When the provider generated a token because the imported or named subscription was gone. If a
	// restore of the gateway brings that subscription back, a leak suspends it, and does not delete it.
	// +optional
	TokenLostAt *metav1.Time `json:"tokenLostAt,omitempty"`

	// IDs of up to five ACTIVE subscriptions of the same application and API that no
	// resource owns. Their tokens keep working when this Subscription is deleted. A
	// revocation reaches only those that are in formerIds.
	// +optional
	// +listType=atomic
	UnownedIDs []string `json:"unownedIds,omitempty"`

	CredentialStatus `json:",inline"`

	// Leaked tokens, which the provider never applies again. They stay
	// here when the annotation that reported them is removed. The latest 100 are kept.
	// +optional
	// +listType=atomic
	Leaks []Leak `json:"leaks,omitempty"`

	// Last five values of the annotation rotate-token that caused a rotation. They
	// cause none when they come back, as after a revert in Git.
	// +optional
	// +listType=atomic
	PastRotations []string `json:"pastRotations,omitempty"`

	// Last answer of the APIProduct, if an APIAccess composed this resource.
	// +optional
	Grant *ProductGrant `json:"grant,omitempty"`

	// State of the subscription as observed on the gateway.
	// +optional
	AtProvider SubscriptionObservation `json:"atProvider,omitempty"`
}

// A TokenCheck is a create of an INACTIVE subscription, by which the provider asks
// whether the gateway has a token.
type TokenCheck struct {
	// Handle of the API in the create request.
	APIID string `json:"apiId"`

	// Application ID in the create request.
	ApplicationID string `json:"applicationId"`

	// Time at which the create request was about to be sent.
	Time metav1.Time `json:"time"`
}

// A Subscription gives an application access to an API, with a token and an
// optional plan. The gateway enforces subscriptions only on APIs that have the
// policy subscription-validation. Gateways before 2026.10.0 can change only the
// status of a subscription; spec.replacementPolicy says when it is replaced there.
//
// +kubebuilder:validation:XValidation:rule="!oldSelf.?status.deployed.orValue(false) || !has(oldSelf.spec.forProvider.externalRefId) || !has(self.spec.forProvider.externalRefId) || self.spec.forProvider.externalRefId == oldSelf.spec.forProvider.externalRefId",fieldPath=".spec.forProvider.externalRefId",reason=FieldValueForbidden,message="externalRefId cannot be changed once the subscription exists at the gateway; rename the Subscription: apply a copy with a new name, the new value, the same Secrets and no external-name, and then delete this one. That keeps the token. But if no Secret has it, as after an import, it stays with its subscription, which is suspended and keeps its ID",messageExpression="'externalRefId cannot be changed from \"' + oldSelf.spec.forProvider.externalRefId + '\" to \"' + self.spec.forProvider.externalRefId + '\" once the subscription exists at the gateway; rename the Subscription: apply a copy with a new name, the new value, the same Secrets and no external-name, and then delete this one. That keeps the token. But if no Secret has it, as after an import, it stays with its subscription, which is suspended and keeps its ID'"
// +kubebuilder:validation:XValidation:rule="!oldSelf.?status.deployed.orValue(false) || !has(oldSelf.spec.forProvider.apiId) || !has(self.spec.forProvider.apiId) || self.spec.forProvider.apiId == oldSelf.spec.forProvider.apiId",fieldPath=".spec.forProvider.apiId",reason=FieldValueForbidden,message="apiId cannot be changed once the subscription exists at the gateway; rename the Subscription: apply a copy with a new name, the new value, the same Secrets and no external-name, and then delete this one. That ends the token, unless you supply it yourself",messageExpression="'apiId cannot be changed from \"' + oldSelf.spec.forProvider.apiId + '\" to \"' + self.spec.forProvider.apiId + '\" once the subscription exists at the gateway; rename the Subscription: apply a copy with a new name, the new value, the same Secrets and no external-name, and then delete this one. That ends the token, unless you supply it yourself'"
// +kubebuilder:validation:XValidation:rule="!oldSelf.?status.deployed.orValue(false) || (self.spec.forProvider.?apiKind.orValue('RestApi') == 'Mcp') == (oldSelf.spec.forProvider.?apiKind.orValue('RestApi') == 'Mcp')",fieldPath=".spec.forProvider.apiKind",reason=FieldValueForbidden,message="apiKind cannot be changed once the subscription exists at the gateway; rename the Subscription: apply a copy with a new name, the new value, the same Secrets and no external-name, and then delete this one. That ends the token, unless you supply it yourself"
// +kubebuilder:validation:XValidation:rule="!oldSelf.?status.deployed.orValue(false) || !has(oldSelf.spec.forProvider.applicationId) || !has(self.spec.forProvider.applicationId) || self.spec.forProvider.applicationId == oldSelf.spec.forProvider.applicationId",fieldPath=".spec.forProvider.applicationId",reason=FieldValueForbidden,message="applicationId cannot be changed once the subscription exists at the gateway; rename the Subscription: apply a copy with a new name, the new value, the same Secrets and no external-name, and then delete this one. That ends the token, unless you supply it yourself",messageExpression="'applicationId cannot be changed from \"' + oldSelf.spec.forProvider.applicationId + '\" to \"' + self.spec.forProvider.applicationId + '\" once the subscription exists at the gateway; rename the Subscription: apply a copy with a new name, the new value, the same Secrets and no external-name, and then delete this one. That ends the token, unless you supply it yourself'"
// +kubebuilder:validation:XValidation:rule="!oldSelf.?status.deployed.orValue(false) || !has(oldSelf.spec.forProvider.billingCustomerId) || !has(self.spec.forProvider.billingCustomerId) || self.spec.forProvider.billingCustomerId == oldSelf.spec.forProvider.billingCustomerId",fieldPath=".spec.forProvider.billingCustomerId",reason=FieldValueForbidden,message="billingCustomerId cannot be changed once the subscription exists at the gateway; rename the Subscription: apply a copy with a new name, the new value, the same Secrets and no external-name, and then delete this one. That keeps the token. But if no Secret has it, as after an import, it stays with its subscription, which is suspended and keeps its ID",messageExpression="'billingCustomerId cannot be changed from \"' + oldSelf.spec.forProvider.billingCustomerId + '\" to \"' + self.spec.forProvider.billingCustomerId + '\" once the subscription exists at the gateway; rename the Subscription: apply a copy with a new name, the new value, the same Secrets and no external-name, and then delete this one. That keeps the token. But if no Secret has it, as after an import, it stays with its subscription, which is suspended and keeps its ID'"
// +kubebuilder:validation:XValidation:rule="!oldSelf.?status.deployed.orValue(false) || !has(oldSelf.spec.forProvider.billingSubscriptionId) || !has(self.spec.forProvider.billingSubscriptionId) || self.spec.forProvider.billingSubscriptionId == oldSelf.spec.forProvider.billingSubscriptionId",fieldPath=".spec.forProvider.billingSubscriptionId",reason=FieldValueForbidden,message="billingSubscriptionId cannot be changed once the subscription exists at the gateway; rename the Subscription: apply a copy with a new name, the new value, the same Secrets and no external-name, and then delete this one. That keeps the token. But if no Secret has it, as after an import, it stays with its subscription, which is suspended and keeps its ID",messageExpression="'billingSubscriptionId cannot be changed from \"' + oldSelf.spec.forProvider.billingSubscriptionId + '\" to \"' + self.spec.forProvider.billingSubscriptionId + '\" once the subscription exists at the gateway; rename the Subscription: apply a copy with a new name, the new value, the same Secrets and no external-name, and then delete this one. That keeps the token. But if no Secret has it, as after an import, it stays with its subscription, which is suspended and keeps its ID'"
// +kubebuilder:object:root=true
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,apiplatform},shortName=gwsub
// +kubebuilder:selectablefield:JSONPath=".status.atProvider.apiId"
// +kubebuilder:selectablefield:JSONPath=".status.atProvider.subscriptionPlanName"
// +kubebuilder:selectablefield:JSONPath=".spec.forProvider.applicationId"
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="EXTERNAL-NAME",type="string",JSONPath=".metadata.annotations.crossplane\\.io/external-name"
// +kubebuilder:printcolumn:name="API",type="string",JSONPath=".status.atProvider.apiId"
// +kubebuilder:printcolumn:name="PLAN",type="string",JSONPath=".status.atProvider['subscriptionPlanName','subscriptionPlanId']"
// +kubebuilder:printcolumn:name="STATUS",type="string",JSONPath=".status.atProvider.status"
// +kubebuilder:printcolumn:name="APPLICATION",type="string",JSONPath=".spec.forProvider.applicationId"
// +kubebuilder:printcolumn:name="EXPIRES",type="string",JSONPath=".spec.expiresAt"
// +kubebuilder:printcolumn:name="REASON",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].reason"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="CONFIG",type="string",JSONPath=".spec.providerConfigRef.name",priority=1
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].message",priority=1
// +kubebuilder:printcolumn:name="POLICIES",type="string",JSONPath=".spec.managementPolicies",priority=1
type Subscription struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Desired state of the subscription.
	Spec SubscriptionSpec `json:"spec"`
	// Observed state of the subscription.
	// +kubebuilder:default={"observedGeneration":-1}
	Status SubscriptionStatus `json:"status,omitempty"`
}

// +kubebuilder:object:root=true

// SubscriptionList contains a list of Subscription.
type SubscriptionList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Subscription `json:"items"`
}

// Kind, and group, version and kind, of a Subscription.
var (
	SubscriptionKind             = reflect.TypeFor[Subscription]().Name()
	SubscriptionGroupVersionKind = SchemeGroupVersion.WithKind(SubscriptionKind)
)

func init() {
	SchemeBuilder.Register(&Subscription{}, &SubscriptionList{})
}

// CommonStatus of this Subscription.
func (mg *Subscription) CommonStatus() CommonStatus {
	s, at := &mg.Status, &mg.Status.AtProvider
	return CommonStatus{
		Conditions: &s.ConditionedStatus, ObservedGeneration: &s.ObservedGeneration, Withdrawal: &s.WithdrawalStatus,
		Deployed: &s.Deployed, CreateAttempt: &s.CreateAttempt, RefusedID: &s.RefusedID,
		ID: at.ID, Endpoint: at.Endpoint, GatewayID: at.GatewayID,
		Origin: at.Origin, CreationStamp: at.CreationStamp, UpdatedAt: (*metav1.Time)(at.UpdatedAt),
	}
}

// GetLastHandledReconcileAt of this Subscription.
func (mg *Subscription) GetLastHandledReconcileAt() string {
	return mg.Status.GetLastHandledReconcileAt()
}

// SetLastHandledReconcileAt of this Subscription.
func (mg *Subscription) SetLastHandledReconcileAt(token string) {
	mg.Status.SetLastHandledReconcileAt(token)
}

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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
)

// Annotations the provider keeps on managed resources, and those a user may set.
const (
	// AnnotationCreateAttempt records a pending create, from before the request is sent
	// until its result is stored.
	AnnotationCreateAttempt = Group + "/create-attempt"
	// AnnotationBaseline records the gateway object that a managed resource owns, and the
	// values of its immutable fields.
	AnnotationBaseline = Group + "/baseline"
	// AnnotationTokenMemory records the version of the Secret whose token the subscription
	// was created with.
	AnnotationTokenMemory = Group + "/token-memory"
	// AnnotationKeptStatus records a Subscription's status.keptStatus.
	AnnotationKeptStatus = Group + "/kept-status"
	// AnnotationFormerName has the display name and version of an API from before a rename with its external name. The
	// revert of that rename is linked by them, because its manifest may have inherited the handle.
	AnnotationFormerName = Group + "/former-name"
	// AnnotationFormerGateways lists the gateways that a Subscription or ApiKey has left, and that
	// may still accept its token or key. A user removes it once those gateways no longer do.
	AnnotationFormerGateways = Group + "/former-gateways"
	// AnnotationMovedAt records when a resource with former gateways first had its generated token
	// or key at the present gateway. No former gateway has a value that was generated later.
	AnnotationMovedAt = Group + "/moved-at"
	// AnnotationSecrets lists the handles of the gateway secrets that the provider may have
	// written for a managed resource, from before their creation until after their removal.
	AnnotationSecrets = Group + "/secrets"
	// AnnotationRotateToken asks for a new generated token. Any new value rotates
	// once.
	AnnotationRotateToken = Group + "/rotate-token"
	// AnnotationTokenBelongsTo confirms that a subscription has the token in a Subscription's Secret, which a gateway
	// before 2026.10.0 cannot show. Its value is the ID, a slash, and the first four characters of the token's SHA-256.
	AnnotationTokenBelongsTo = Group + "/token-belongs-to"
	// AnnotationDeleteCredentials, with the value "true", lets the deletion of a Subscription, a RestApi, or another
	// kind that has keys, destroy subscriptions and keys that nobody can create again. The only other
	// value is "false". An APIProduct passes the annotation on to its RestApis.
	AnnotationDeleteCredentials = Group + "/delete-credentials"
	// AnnotationTokenIssuedAt, on a connection Secret, is the time of its generated token.
	AnnotationTokenIssuedAt = Group + "/token-issued-at"
	// AnnotationOverlapSince, on the connection Secret of an ApiKey, is when its value replaced
	// another that still worked.
	AnnotationOverlapSince = Group + "/overlap-since"
	// AnnotationAPISeenAt, on a connection Secret, is a time at which the gateway had the API of its generated
	// value. After a restore, it shows whether the gateway has lost that API since.
	AnnotationAPISeenAt = Group + "/api-seen-at"
	// AnnotationAPIAddress, on a connection Secret, is a copy of status.apiAddress. It stays with the token or key if
	// status is lost, or if the Secret passes to a renamed resource.
	AnnotationAPIAddress = Group + "/api-address"
	// AnnotationSecondSubscription, on a connection Secret, is the ID of the other subscription of
	// the last overlap.
	AnnotationSecondSubscription = Group + "/second-subscription"
)

// AnnotationOwner is an annotation on an API at the gateway. It names the owning managed
// resource as cluster/namespace/name.
const AnnotationOwner = "apiplatform.crossplane.io/owner"

// AnnotationSoftDeleted has the value "true" on an undeployed API at the gateway. The
// provider has left that API there for its subscriptions and keys, after the deletion of its managed resource.
const AnnotationSoftDeleted = "apiplatform.crossplane.io/soft-deleted"

// AnnotationFormerAddress has the hosts and the context that the resource of a soft-deleted API asked for.
const AnnotationFormerAddress = "apiplatform.crossplane.io/former-address"

// AnnotationInputs is an annotation on an API, MCP proxy, LLM provider or LLM proxy at the
// gateway. It names the secrets and other objects that it was built from, with their versions.
const AnnotationInputs = "apiplatform.crossplane.io/inputs"

// AnnotationFields is an annotation on an artifact or a template at the gateway. It lists the tls
// blocks, fault policies and price fields that the provider has written, as paths separated by commas.
const AnnotationFields = "apiplatform.crossplane.io/fields"

// Condition types of managed resources, beside Ready and Synced.
const (
	// TypeApplied says whether the spec is applied at the gateway, and if not, why.
	TypeApplied xpv2.ConditionType = "Applied"
	// TypeTokenInForce says whether the gateway has the Subscription's desired token.
	TypeTokenInForce xpv2.ConditionType = "TokenInForce"
	// TypeContested is True while another client keeps changing the object at the gateway.
	TypeContested xpv2.ConditionType = "Contested"
	// TypeDrifted is True on an object that is only observed and that differs from
	// its spec.
	TypeDrifted xpv2.ConditionType = "Drifted"
	// TypeReconciling is present while the gateway lacks a part of the spec, and that can
	// change without an edit of the resource. Tools that use kstatus then wait.
	TypeReconciling xpv2.ConditionType = "Reconciling"
	// TypeStalled is present while the gateway lacks a part of the spec, and somebody has to
	// act. Tools that use kstatus then fail.
	TypeStalled xpv2.ConditionType = "Stalled"
)

// ReasonPolicySkipped is the reason of a false Ready if a refused update has shown that the gateway serves
// the object without one of its policies.
const ReasonPolicySkipped xpv2.ConditionReason = "PolicySkipped"

// Reasons of the condition Applied.
const (
	ReasonApplied            xpv2.ConditionReason = "Applied"
	ReasonExpired            xpv2.ConditionReason = "Expired"
	ReasonWithdrawn          xpv2.ConditionReason = "Withdrawn"
	ReasonPlanRefused        xpv2.ConditionReason = "PlanRefused"
	ReasonReplacing          xpv2.ConditionReason = "Replacing"
	ReasonConflict           xpv2.ConditionReason = "Conflict"
	ReasonImmutableField     xpv2.ConditionReason = "ImmutableField"
	ReasonRouteConflict      xpv2.ConditionReason = "RouteConflict"
	ReasonRefused            xpv2.ConditionReason = "Refused"
	ReasonTokenSecretMissing xpv2.ConditionReason = "TokenSecretMissing"
	ReasonPlanMissing        xpv2.ConditionReason = "PlanMissing"
	ReasonPlanPending        xpv2.ConditionReason = "PlanPending"
	ReasonAPIMissing         xpv2.ConditionReason = "ApiMissing"
	ReasonTemplateMissing    xpv2.ConditionReason = "TemplateMissing"
	ReasonLegacyGateway      xpv2.ConditionReason = "LegacyGateway"
	ReasonKindUnsupported    xpv2.ConditionReason = "KindUnsupported"
	ReasonAmbiguousAttempt   xpv2.ConditionReason = "AmbiguousAttempt"
	ReasonGatewayChanged     xpv2.ConditionReason = "GatewayChanged"
	ReasonNewerBaseline      xpv2.ConditionReason = "NewerBaseline"
	ReasonAdoptionRefused    xpv2.ConditionReason = "AdoptionRefused"
	ReasonNothingToTakeOver  xpv2.ConditionReason = "NothingToTakeOver"
	ReasonGatewayUnavailable xpv2.ConditionReason = "GatewayUnavailable"
)

// ReasonNotApplied comes with Reconciling or TokenInForce while a change is on its way to the gateway.
const ReasonNotApplied xpv2.ConditionReason = "NotApplied"

// An Origin says how a managed resource came to own its gateway object.
type Origin string

// Origins.
const (
	// OriginCreated objects were created by the managed resource.
	OriginCreated Origin = "Created"
	// OriginAdopted objects already existed, and were adopted instead of created.
	OriginAdopted Origin = "Adopted"
	// OriginImported objects already existed, and were named by the external-name
	// annotation.
	OriginImported Origin = "Imported"
)

// A CreateAttempt records a pending create in status, from before the request is
// sent until the provider observes its result. Users can edit the create-attempt
// annotation but not status, so an annotation that status does not confirm gives
// no priority over other resources.
type CreateAttempt struct {
	// Endpoint of the gateway that the create request is sent to.
	Endpoint string `json:"endpoint"`

	// Copy of the annotation gateway.apiplatform.crossplane.io/create-attempt. The
	// provider uses the copy if the annotation is removed while the create is pending.
	// +optional
	Record string `json:"record,omitempty"`

	// Requested ID, or the requested name if the gateway identifies the object by
	// name. Set only if the ID or name was free before the request.
	// +optional
	ID string `json:"id,omitempty"`

	// Handle of the API in the create request for a subscription. Set if the gateway
	// may assign its own ID. The provider then finds the new subscription by API and
	// application.
	// +optional
	APIID string `json:"apiId,omitempty"`
	// Application ID in the create request for a subscription. Set together with
	// apiId.
	// +optional
	ApplicationID string `json:"applicationId,omitempty"`

	// Time just before the create request was last sent. The provider accepts only an
	// object created within ten minutes of this time as the result of the request.
	// +optional
	Time *metav1.Time `json:"time,omitempty"`
}

// A Reference names a managed resource in the same namespace. The provider
// resolves the reference on every reconcile, so it follows a changed name or a
// replaced resource.
type Reference struct {
	// Name of the managed resource, in the same namespace.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
}

// A Selector selects a managed resource in the same namespace. If several
// resources match, the provider selects the first by name. The selection stays as
// long as the selected resource exists and matches.
// +kubebuilder:validation:XValidation:rule="has(self.matchLabels) && size(self.matchLabels) > 0 || has(self.matchControllerRef) && self.matchControllerRef",message="a selector must give matchLabels or set matchControllerRef; an empty one would match everything"
type Selector struct {
	// Labels that the selected resource must have.
	// +optional
	// +kubebuilder:validation:MaxProperties=16
	MatchLabels map[string]string `json:"matchLabels,omitempty"`

	// If true, the selected resource must have the same controller reference as this
	// resource, which means that one composite resource composes both. Defaults to
	// false.
	// +optional
	MatchControllerRef *bool `json:"matchControllerRef,omitempty"`
}

// An UnknownFieldsPolicy decides whether a resource's first update may remove fields that a newer
// gateway has and this provider does not know.
// +kubebuilder:validation:Enum=Refuse;Erase
type UnknownFieldsPolicy string

// Policies for unknown fields.
const (
	// UnknownFieldsRefuse leaves the object unchanged and names the fields.
	UnknownFieldsRefuse UnknownFieldsPolicy = "Refuse"
	// UnknownFieldsErase allows the update.
	UnknownFieldsErase UnknownFieldsPolicy = "Erase"
)

// A ProductGrant is the last answer of an APIProduct, and of the team, about the Subscription
// or ApiKey of an access. It stands while the provider cannot read the product or the access.
type ProductGrant struct {
	// Why the product does not grant the access, or how its team has ended it before the
	// spec says so. While it is set, the provider keeps the resource suspended, whatever
	// its spec says.
	// +optional
	Withdrawn string `json:"withdrawn,omitempty"`

	// The cause in withdrawn, as one word for programs: NamespaceNotAllowed, Denied,
	// ApprovalWithdrawn, ApprovalExpired, Sunset or Removed. For the team it is Suspended,
	// Expired or Deleting.
	// +optional
	Reason string `json:"reason,omitempty"`

	// End of the approval in force, if that approval has an end.
	// +optional
	ApprovedUntil string `json:"approvedUntil,omitempty"`

	// Digest of the product's approvals and denials that name the access. It is absent
	// while the provider cannot enforce them, because it may not read the product or the
	// namespace's labels. Each change makes Crossplane reconcile the access.
	// +optional
	DecisionsDigest string `json:"decisionsDigest,omitempty"`

	// Sunset of the API. It still counts after the API is removed from the product.
	// +optional
	Sunset string `json:"sunset,omitempty"`

	// Plans of the access that need approval. They still need it after they are
	// removed from the product.
	// +optional
	// +listType=atomic
	ManualPlans []string `json:"manualPlans,omitempty"`
}

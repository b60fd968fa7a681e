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

// A SubscriptionPlanAdoptionPolicy decides what happens when the gateway already
// has a plan with the requested name.
// +kubebuilder:validation:Enum=Never;IfUnique
type SubscriptionPlanAdoptionPolicy string

// Adoption policies of a SubscriptionPlan.
const (
	// SubscriptionPlanAdoptionNever reports a conflict and leaves the existing plan
	// unchanged.
	SubscriptionPlanAdoptionNever SubscriptionPlanAdoptionPolicy = "Never"
	// SubscriptionPlanAdoptionIfUnique adopts an existing plan and applies the spec to it,
	// unless another managed resource owns the plan.
	SubscriptionPlanAdoptionIfUnique SubscriptionPlanAdoptionPolicy = "IfUnique"
)

// A ThrottleLimitUnit is the period a throttle limit counts in.
// +kubebuilder:validation:Enum=Min;Hour;Day;Month
type ThrottleLimitUnit string

// Units of a throttle limit.
const (
	ThrottleLimitUnitMin   ThrottleLimitUnit = "Min"
	ThrottleLimitUnitHour  ThrottleLimitUnit = "Hour"
	ThrottleLimitUnitDay   ThrottleLimitUnit = "Day"
	ThrottleLimitUnitMonth ThrottleLimitUnit = "Month"
)

// A SubscriptionPlanStatusValue says whether a plan may be used.
// +kubebuilder:validation:Enum=ACTIVE;INACTIVE
type SubscriptionPlanStatusValue string

// Values of the status of a plan.
const (
	SubscriptionPlanActive   SubscriptionPlanStatusValue = "ACTIVE"
	SubscriptionPlanInactive SubscriptionPlanStatusValue = "INACTIVE"
)

// SubscriptionPlanParameters are the desired settings of a plan on the gateway.
// +kubebuilder:validation:XValidation:rule="has(self.throttleLimitCount) == has(self.throttleLimitUnit)",message="throttleLimitCount and throttleLimitUnit must be given together or not at all"
// +kubebuilder:validation:XValidation:rule="!has(self.conditions) || !has(self.throttleLimitCount) && !has(self.stopOnQuotaReach)",message="conditions cannot stand beside throttleLimitCount, throttleLimitUnit or stopOnQuotaReach; remove those three, and if an import has filled them in, set them to null in the same kubectl patch --type merge that adds conditions"
type SubscriptionPlanParameters struct {
	// Name of the plan, unique on the gateway. APIs list the plans they offer by this
	// name. You can rename a plan to any unused name, and must then update the APIs
	// that list the old name in subscriptionPlans. Surrounding white space is
	// rejected, because the gateway would trim it.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[^\s\v\p{Z}\x{85}]([^\r\n]*[^\s\v\p{Z}\x{85}])?$')`,message="planName must not begin or end with white space, nor contain line breaks"
	PlanName string `json:"planName"`

	// Name of the plan in your billing system, for example COMMERCIAL. The gateway
	// only stores the value. If unset, the value on the gateway stays unchanged. An
	// empty string removes the value.
	// +optional
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:Pattern=`^([^\s\v\p{Z}\x{85}]([^\r\n]*[^\s\v\p{Z}\x{85}])?)?$`
	BillingPlan *string `json:"billingPlan,omitempty"`

	// Whether the gateway rejects requests once the rate limit is reached. If unset,
	// an imported plan keeps its value and any other plan uses true.
	// +optional
	StopOnQuotaReach *bool `json:"stopOnQuotaReach,omitempty"`

	// Rate limit: the number of requests that one token may make to one API per
	// throttleLimitUnit. The range is 1 to 2^53, or 1 to 2147483647 on a gateway that
	// uses Postgres or SQL Server. Each router of the gateway counts separately, in
	// memory, and resets its count after a restart or two idle hours. If count and
	// unit are unset, a new plan has no rate limit. Removing both fields clears the
	// limit, except on gateways before 2026.10.0: they keep the limit, and the Applied
	// condition reports LegacyGateway.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=9007199254740992
	ThrottleLimitCount *int64 `json:"throttleLimitCount,omitempty"`

	// Period that throttleLimitCount applies to. Min means one minute. Set both fields
	// or neither.
	// +optional
	ThrottleLimitUnit *ThrottleLimitUnit `json:"throttleLimitUnit,omitempty"`

	// The plan's limits, in place of throttleLimitCount, throttleLimitUnit and
	// stopOnQuotaReach. They can have several windows, and count tool calls or LLM tokens.
	// They need gateway 2.0.0-alpha or later; at an older gateway, the provider neither
	// creates nor changes the plan. The policy subscription-validation v1 enforces only one
	// window of requests. The list replaces all limits of the plan, and an empty list
	// removes them. Removing the field removes them too, unless status.keepsConditions is true.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	// +kubebuilder:validation:XValidation:rule="self.all(c, c.type == 'custom' || has(c.params.limits) && size(c.params.limits) > 0)",message="each of the conditions needs at least one window in params.limits, unless its type is custom"
	// +kubebuilder:validation:XValidation:rule="self.all(c, c.type != 'custom' || has(c.id))",message="custom conditions need an id"
	// +kubebuilder:validation:XValidation:rule="self.all(c, !has(c.params.tokenType) || c.type == 'token-count' || c.type == 'custom')",message="params.tokenType is only for conditions of the type token-count"
	// +kubebuilder:validation:XValidation:rule="size(self.filter(c, c.type == 'request-count')) <= 1 && size(self.filter(c, c.type == 'tool-call-count')) <= 1 && size(self.filter(c, c.type == 'token-count')) <= 1",message="conditions can have each type but custom only once; put all windows of a type into one params.limits"
	Conditions []PlanCondition `json:"conditions,omitzero"`

	// Expiry time of the plan in RFC 3339 format, for example 2026-12-31T23:59:59Z.
	// The gateway stores the time but does not enforce it: an expired plan keeps
	// working and accepts new subscriptions. If unset, a new plan has no expiry time.
	// Removing the field clears the time, except on gateways before 2026.10.0: they
	// keep the time, and the Applied condition reports LegacyGateway.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:Pattern=`^[0-9]{4}-[0-9]{2}-[0-9]{2}T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](\.[0-9]+)?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$`
	// +kubebuilder:validation:XValidation:rule="self.getFullYear() >= 1970",message="expiryTime must be a point in time as in RFC 3339, for example 2026-12-31T23:59:59Z"
	ExpiryTime *metav1.Time `json:"expiryTime,omitempty"`

	// Whether the plan accepts new subscriptions. An INACTIVE plan rejects new
	// subscriptions, and its existing subscriptions keep working. If unset, an
	// imported plan keeps its status and any other plan is ACTIVE.
	// +optional
	Status *SubscriptionPlanStatusValue `json:"status,omitempty"`
}

// SubscriptionPlanObservation is the state of a plan as observed on the gateway.
type SubscriptionPlanObservation struct {
	// ID that the gateway assigned to the plan.
	// +optional
	ID string `json:"id,omitempty"`
	// Name of the plan on the gateway.
	// +optional
	PlanName string `json:"planName,omitempty"`
	// Billing plan name stored on the gateway.
	// +optional
	BillingPlan string `json:"billingPlan,omitempty"`
	// Whether the gateway rejects requests once the rate limit is reached.
	// +optional
	StopOnQuotaReach *bool `json:"stopOnQuotaReach,omitempty"`
	// Number of requests that the gateway allows per throttleLimitUnit. Unset if the
	// plan has no rate limit.
	// +optional
	ThrottleLimitCount *int64 `json:"throttleLimitCount,omitempty"`
	// Period of the rate limit on the gateway.
	// +optional
	ThrottleLimitUnit string `json:"throttleLimitUnit,omitempty"`
	// All limits of the plan, on a gateway that has conditions. The two fields above then show
	// only one window of requests, without its timeAmount.
	// +optional
	// +listType=atomic
	Conditions []PlanCondition `json:"conditions,omitempty"`
	// Expiry time stored on the gateway.
	// +optional
	ExpiryTime *metav1.Time `json:"expiryTime,omitempty"`
	// Status of the plan, exactly as the gateway reports it.
	// +optional
	Status string `json:"status,omitempty"`
	// ID that the gateway reports for itself.
	// +optional
	GatewayID string `json:"gatewayId,omitempty"`
	// Management API endpoint of the gateway that has the plan.
	// +optional
	Endpoint string `json:"endpoint,omitempty"`
	// Time when the plan was created on the gateway.
	// +optional
	CreatedAt *metav1.Time `json:"createdAt,omitempty"`

	// Creation time with microsecond precision. The provider uses it to distinguish
	// this plan from any other, and as proof that this resource has observed the plan.
	// +optional
	CreationStamp *metav1.MicroTime `json:"creationStamp,omitempty"`
	// Time when any client last updated the plan on the gateway.
	// +optional
	UpdatedAt *metav1.Time `json:"updatedAt,omitempty"`
	// How this resource came to own the plan: Created, Adopted (under
	// spec.adoptionPolicy) or Imported (by the crossplane.io/external-name
	// annotation).
	// +optional
	Origin Origin `json:"origin,omitempty"`
}

// A SubscriptionPlanSpec is the desired state of a SubscriptionPlan.
// +kubebuilder:validation:XValidation:rule="!has(self.providerConfigRef) || self.providerConfigRef.kind in ['ProviderConfig', 'ClusterProviderConfig']",message="providerConfigRef.kind must be ProviderConfig or ClusterProviderConfig"
type SubscriptionPlanSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// What to do if the gateway already has a plan with this name. Never, the default,
	// reports a conflict and leaves the plan unchanged. IfUnique adopts the plan and
	// applies the spec to it, unless another SubscriptionPlan owns the plan. Under
	// every policy, a SubscriptionPlan recovers a plan that it created itself, even if
	// the gateway's response was lost. Under every policy, it also adopts a plan that
	// is still in use from a SubscriptionPlan in the same namespace that is being
	// deleted. The field has no effect once the SubscriptionPlan owns a plan.
	// +optional
	// +kubebuilder:default=Never
	AdoptionPolicy SubscriptionPlanAdoptionPolicy `json:"adoptionPolicy,omitempty"`

	// What to do before a change of the limits of an imported or adopted plan whose
	// conditions have parts that this provider does not know. Refuse, which applies if unset,
	// names them and writes nothing. Erase allows the change, which removes them.
	// +optional
	UnknownFields UnknownFieldsPolicy `json:"unknownFields,omitempty"`

	// Desired settings of the plan on the gateway. Every field can be changed. For an
	// unset field, a new plan gets the gateway's default and an imported plan keeps
	// its value.
	ForProvider SubscriptionPlanParameters `json:"forProvider"`
}

// A SubscriptionPlanStatus is the observed state of a SubscriptionPlan.
type SubscriptionPlanStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// True once the plan exists on the gateway and this resource owns it.
	// +optional
	Deployed bool `json:"deployed,omitempty"`

	// ID of a plan that this resource's annotations name but another SubscriptionPlan
	// owns.
	// +optional
	RefusedID string `json:"refusedId,omitempty"`

	// Record of a pending create request, for the provider's own use. Present until
	// the outcome of the request is known. It confirms the create-attempt annotation,
	// which users can edit.
	// +optional
	CreateAttempt *CreateAttempt `json:"createAttempt,omitempty"`

	// Fields that the provider clears on the gateway when you remove them from the
	// spec. Lists throttleLimitCount, conditions and expiryTime once the spec has set them. A
	// removed field stays in the list until the gateway has cleared it.
	// +optional
	// +listType=atomic
	ClearOnRemoval []string `json:"clearOnRemoval,omitempty"`

	// True if the plan had limits that only conditions can express while the spec had no
	// conditions. Removing conditions from the spec then leaves the limits as they are,
	// so that a revert to such a spec erases none.
	// +optional
	KeepsConditions bool `json:"keepsConditions,omitempty"`

	// State of the plan as observed on the gateway.
	// +optional
	AtProvider SubscriptionPlanObservation `json:"atProvider,omitempty"`
}

// A SubscriptionPlan defines a rate limit for the subscriptions that use it. Any
// API on the same gateway can offer the plan. Deleting a SubscriptionPlan waits
// until no subscription uses the plan.
// +kubebuilder:object:root=true
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,apiplatform},shortName=gwplan
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="EXTERNAL-NAME",type="string",JSONPath=".metadata.annotations.crossplane\\.io/external-name"
// +kubebuilder:printcolumn:name="PLAN-NAME",type="string",JSONPath=".spec.forProvider.planName"
// +kubebuilder:printcolumn:name="LIMIT",type="integer",JSONPath=".status.atProvider.throttleLimitCount"
// +kubebuilder:printcolumn:name="PER",type="string",JSONPath=".status.atProvider.throttleLimitUnit"
// +kubebuilder:printcolumn:name="STATUS",type="string",JSONPath=".status.atProvider.status"
// +kubebuilder:printcolumn:name="REASON",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].reason"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
// +kubebuilder:printcolumn:name="CONFIG",type="string",JSONPath=".spec.providerConfigRef.name",priority=1
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.conditions[ ?(@.type=='Stalled'),?(@.type=='Reconciling'),?(@.type=='Applied'),?(@.type=='Drifted')].message",priority=1
// +kubebuilder:printcolumn:name="POLICIES",type="string",JSONPath=".spec.managementPolicies",priority=1
type SubscriptionPlan struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Desired state of the plan.
	Spec SubscriptionPlanSpec `json:"spec"`
	// Observed state of the plan.
	// +kubebuilder:default={"observedGeneration":-1}
	Status SubscriptionPlanStatus `json:"status,omitempty"`
}

// SubscriptionPlanList is a list of SubscriptionPlans.
// +kubebuilder:object:root=true
type SubscriptionPlanList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	Items []SubscriptionPlan `json:"items"`
}

// Kind, and group, version and kind, of a SubscriptionPlan.
var (
	SubscriptionPlanKind             = reflect.TypeFor[SubscriptionPlan]().Name()
	SubscriptionPlanGroupVersionKind = SchemeGroupVersion.WithKind(SubscriptionPlanKind)
)

func init() {
	SchemeBuilder.Register(&SubscriptionPlan{}, &SubscriptionPlanList{})
}

// CommonStatus of this SubscriptionPlan.
func (mg *SubscriptionPlan) CommonStatus() CommonStatus {
	s, at := &mg.Status, &mg.Status.AtProvider
	return CommonStatus{
		Conditions: &s.ConditionedStatus, ObservedGeneration: &s.ObservedGeneration,
		Deployed: &s.Deployed, CreateAttempt: &s.CreateAttempt, RefusedID: &s.RefusedID,
		ID: at.ID, Endpoint: at.Endpoint, GatewayID: at.GatewayID, Name: at.PlanName,
		Origin: at.Origin, CreationStamp: at.CreationStamp, UpdatedAt: at.UpdatedAt,
	}
}

// GetLastHandledReconcileAt of this SubscriptionPlan.
func (mg *SubscriptionPlan) GetLastHandledReconcileAt() string {
	return mg.Status.GetLastHandledReconcileAt()
}

// SetLastHandledReconcileAt of this SubscriptionPlan.
func (mg *SubscriptionPlan) SetLastHandledReconcileAt(token string) {
	mg.Status.SetLastHandledReconcileAt(token)
}

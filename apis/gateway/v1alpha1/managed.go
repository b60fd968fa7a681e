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
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Managed is a managed resource of any kind in this package.
// +kubebuilder:object:generate=false
type Managed interface {
	resource.ModernManaged

	// CommonStatus returns the fields of status that the kinds have in common.
	CommonStatus() CommonStatus

	// With these two, crossplane-runtime records the last handled reconcile request in status.
	GetLastHandledReconcileAt() string
	SetLastHandledReconcileAt(token string)
}

// A KeyParent is a managed resource that an ApiKey can refer to.
// +kubebuilder:object:generate=false
type KeyParent interface {
	Managed

	// KeyParentSpec returns spec.forProvider in JSON. Its policies say whether callers need a key.
	KeyParentSpec() ([]byte, error)
}

// A SubscribedAPI is a managed resource that a Subscription can refer to.
// +kubebuilder:object:generate=false
type SubscribedAPI interface {
	Managed

	// SubscriptionTerms returns what status shows of the API's plans and token check.
	SubscriptionTerms() SubscriptionTerms
}

// SubscriptionTerms are the fields of status.atProvider that a SubscribedAPI's subscriptions depend on.
// +kubebuilder:object:generate=false
type SubscriptionTerms struct {
	Kind             string
	Plans            []string
	Validation       SubscriptionValidation
	PublicOperations []string
}

// A SecretUser is a managed resource that can send the value of a ManagedSecret to a backend. An
// LlmProxy is none, because its backend is the gateway itself.
// +kubebuilder:object:generate=false
type SecretUser interface {
	Managed

	// SecretBackends returns the upstream in the spec, and the definitions that the upstream can name.
	SecretBackends() (Upstream, []UpstreamDefinition)
}

// WithdrawalStatus is in the status of each kind that grants access.
type WithdrawalStatus struct {
	// Why access should have ended, while the gateway may still allow it. Absent
	// otherwise.
	// +optional
	PendingWithdrawal string `json:"pendingWithdrawal,omitempty"`

	// True if the resource is being deleted, has nothing left at the gateway, and
	// waits only for the removal of its finalizer.
	// +optional
	DeletedAtGateway bool `json:"deletedAtGateway,omitempty"`

	// Whether access has ended, if atProvider cannot show that, as before an import.
	// For the provider's own use.
	// +optional
	AccessCheck *AccessCheck `json:"accessCheck,omitempty"`
}

// An AccessCheck is the gateway's last answer about a subscription, key or API that a
// resource names, and that status.atProvider does not describe.
type AccessCheck struct {
	// Digest of the fields by which the resource named the object. A proof does not count
	// once they have changed.
	Digest string `json:"digest"`

	// True if the object is absent, admits no caller, or belongs to another resource.
	Ended bool `json:"ended"`
}

// CommonStatus points at the fields of status that the kinds have in common, and has copies of
// those of status.atProvider. A field that a kind lacks is nil or empty.
// +kubebuilder:object:generate=false
type CommonStatus struct {
	Conditions         *xpv2.ConditionedStatus
	ObservedGeneration *int64
	Deployed           *bool
	CreateAttempt      **CreateAttempt
	RefusedID          *string
	Withdrawal         *WithdrawalStatus

	ID, Endpoint, GatewayID string
	// Name is the value beside the ID that no other object of the kind can have at the gateway,
	// such as a plan's name, or an API's display name and version.
	Name          string
	Origin        Origin
	CreationStamp *metav1.MicroTime
	UpdatedAt     *metav1.Time
	// Context and Hosts say where the gateway serves an artifact.
	Context, Hosts string
	// UndeployPending is true if the spec undeploys an artifact that status shows as deployed, or not at all.
	UndeployPending bool
	// Undeployed is true if status shows an artifact as undeployed.
	Undeployed bool
}

func (at *ArtifactObservation) commonStatus(s *xpv2.ManagedResourceStatus, withdrawal *WithdrawalStatus, deployed *bool, attempt **CreateAttempt, desired *DeploymentState) CommonStatus {
	return CommonStatus{
		Conditions: &s.ConditionedStatus, ObservedGeneration: &s.ObservedGeneration, Withdrawal: withdrawal,
		Deployed: deployed, CreateAttempt: attempt,
		ID: at.ID, Endpoint: at.Endpoint, GatewayID: at.GatewayID, Name: at.DisplayName + "/" + at.Version,
		Origin: at.Origin, CreationStamp: at.CreationStamp, UpdatedAt: at.UpdatedAt, Context: at.Context, Hosts: at.Hosts,
		UndeployPending: undeployPending(desired, at.ID, at.State), Undeployed: at.State == string(DeploymentStateUndeployed),
	}
}

func undeployPending(desired *DeploymentState, id, observed string) bool {
	return desired != nil && *desired == DeploymentStateUndeployed && (id == "" || observed == string(DeploymentStateDeployed))
}

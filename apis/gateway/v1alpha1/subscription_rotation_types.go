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
)

// A ReplacementPolicy decides whether the provider may replace a subscription
// that the gateway cannot change in place.
// +kubebuilder:validation:Enum=Never;ZeroDowntime;AllowDowntime
type ReplacementPolicy string

// Replacement policies of a Subscription.
const (
	// ReplaceNever replaces nothing.
	ReplaceNever ReplacementPolicy = "Never"
	// ReplaceZeroDowntime creates the new subscription before it deletes the old
	// subscription, which requires a new token.
	ReplaceZeroDowntime ReplacementPolicy = "ZeroDowntime"
	// ReplaceAllowDowntime also deletes first, for another plan with the same token.
	ReplaceAllowDowntime ReplacementPolicy = "AllowDowntime"
)

// A Rotation configures how and when a subscription's token is rotated.
// +kubebuilder:validation:XValidation:rule="!has(self.overlap) || !has(self.every) || !self.overlap.matches('^([0-9]{1,6}([.][0-9]+)?(ms|s|m|h))+$') || !self.every.matches('^([0-9]{1,6}([.][0-9]+)?(ms|s|m|h))+$') || duration(self.overlap) <= duration(self.every)",fieldPath=".overlap",message="overlap must not be longer than every, because the next rotation ends the overlap"
type Rotation struct {
	// How long the old token keeps working after a rotation, as a duration from 0s to
	// 8760h. An edit also applies to an overlap in progress, so 0s ends it at once.
	// Another rotation ends it too. The gateway counts each token's quota separately.
	// If unset, the old token stops working within seconds.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule="self.matches('^([0-9]{1,6}([.][0-9]+)?(ms|s|m|h))+$') && duration(self) <= duration('8760h')",message="overlap must be a duration between 0s and 8760h, in hours, minutes or seconds, for example 10m or 24h"
	Overlap *metav1.Duration `json:"overlap,omitempty"`

	// Age at which a generated token is rotated, as a duration from 1m to 87600h, for
	// example 720h for 30 days. A token is not rotated while its subscription denies
	// access. If unset, a token is rotated only on request.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule="self.matches('^([0-9]{1,6}([.][0-9]+)?(ms|s|m|h))+$') && duration(self) >= duration('1m') && duration(self) <= duration('87600h')",message="every must be a duration between 1m and 87600h, in hours, minutes or seconds, for example 720h for 30 days"
	Every *metav1.Duration `json:"every,omitempty"`
}

// Retiring describes an overlap, during which the gateway has two subscriptions
// for one Subscription.
type Retiring struct {
	// ID of the subscription that the provider deletes when the overlap ends. On
	// gateways before 2026.10.0 it has the old token. On an in-place gateway it may have
	// the new token, which then moves to the permanent subscription.
	ID string `json:"id"`

	// Time when the old token stops working.
	Until metav1.Time `json:"until"`
}

// A ReplacementPhase says which of two subscriptions has the current token.
type ReplacementPhase string

// Phases of a replacement.
const (
	// ReplacementPropagating: the second subscription has a new token, which is not
	// published until the gateway's router knows it.
	ReplacementPropagating ReplacementPhase = "Propagating"
	// ReplacementRetiring: the second subscription has the old token.
	ReplacementRetiring ReplacementPhase = "Retiring"
	// ReplacementBridging: on an in-place gateway, the second subscription has the
	// current token, and the permanent subscription has the old token.
	ReplacementBridging ReplacementPhase = "Bridging"
	// ReplacementRotating: like Bridging, but the permanent subscription has got a
	// further token, which is not published yet.
	ReplacementRotating ReplacementPhase = "Rotating"
)

// A Replacement records a second subscription that a Subscription owns while
// its token is rotated.
type Replacement struct {
	// ID of the second subscription.
	SecondID string `json:"secondId"`

	// Creation time of the second subscription, with microsecond precision.
	// +optional
	SecondCreationStamp *metav1.MicroTime `json:"secondCreationStamp,omitempty"`

	// Status of the second subscription at the gateway, or INACTIVE if it is gone.
	// Unset while it is unknown.
	// +optional
	SecondStatus string `json:"secondStatus,omitempty"`

	// A 16-bit checksum of the old token in phase Retiring, if you supplied the tokens. It
	// shows that a revert asks for that token again, and is too short to confirm a guess.
	// +optional
	SecondChecksum string `json:"secondChecksum,omitempty"`

	// Propagating, Retiring, Bridging or Rotating.
	Phase ReplacementPhase `json:"phase"`

	// Time when the phase began.
	Since metav1.MicroTime `json:"since"`

	// How much longer than usual the unpublished token waits, because the gateway's router
	// had yet to learn of the provider's earlier writes. Unset if there was no backlog.
	// +optional
	RouterBacklog *metav1.Duration `json:"routerBacklog,omitempty"`

	// Version of the Secret that contained the unpublished token. Unset for a generated
	// token.
	// +optional
	Token *TokenVersion `json:"token,omitempty"`

	// Value of the annotation gateway.apiplatform.crossplane.io/rotate-token when the
	// unpublished token was sent.
	// +optional
	Rotation string `json:"rotation,omitempty"`
}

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

package token

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
)

// Reasons of the condition TokenInForce.
const (
	reasonInForce    xpv2.ConditionReason = "InForce"
	reasonUnknown    xpv2.ConditionReason = "Unknown"
	reasonNotApplied xpv2.ConditionReason = "NotApplied"
)

// InForce is the condition for a gateway that has the spec's token.
func InForce() xpv2.Condition {
	return conditions.New(v1alpha1.TypeTokenInForce, corev1.ConditionTrue, reasonInForce, "")
}

// NotYetInForce is the condition for a gateway that still has an earlier token.
func NotYetInForce() xpv2.Condition {
	return conditions.New(v1alpha1.TypeTokenInForce, corev1.ConditionFalse, reasonNotApplied, "the token was changed, and the new token is not in force yet")
}

// Unsure is the condition for a gateway that may have any token.
func Unsure(why string) xpv2.Condition {
	return conditions.New(v1alpha1.TypeTokenInForce, corev1.ConditionUnknown, reasonUnknown, why)
}

// WrittenOver is Unsure after an update that may have changed the token.
func WrittenOver() xpv2.Condition {
	return Unsure("the subscription was updated on the gateway after its token was last sent, and may have another token; the token is sent again once the whole spec can be applied")
}

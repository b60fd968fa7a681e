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

package subscription

import (
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/owner"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/secrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
)

// Short names for the scenarios, which test all parts together.
const (
	fieldAPIID         = spec.FieldAPIID
	fieldApplicationID = spec.FieldApplicationID
	fieldExternalRefID = spec.FieldExternalRefID
	fieldStatus        = spec.FieldStatus
	keyToken           = kubestore.KeyToken
	keyPreviousToken   = kubestore.KeyPreviousToken
	keySubscriptionID  = kubestore.KeySubscriptionID
	keyAPIURL          = kubestore.KeyAPIURL
	keyHeader          = kubestore.KeyHeader
	maxFormerIDs       = record.MaxFormerIDs
	maxKnown           = owner.MaxKnown
	indexID            = owner.IndexID
	indexPending       = owner.IndexPending
)

var (
	confirmedCreate      = kubestore.ConfirmedCreate
	generatesToken       = spec.GeneratesToken
	isConnectionSecretOf = kubestore.IsConnectionSecretOf
	operatorAnnotations  = kubestore.OperatorAnnotations
	overlaps             = spec.Overlaps
	rotationRequested    = secrets.RotationRequested
	sameMillisecond      = spec.SameMillisecond
	secondID             = kubestore.SecondID
	connectionSecretName = connectionsecret.Name
)

func value[T ~string](s *T) string { return spec.Value(s) }

func updatedAtInStatus(cr *v1alpha1.Subscription) time.Time {
	return ptr.Deref(cr.Status.AtProvider.UpdatedAt, metav1.MicroTime{}).Time
}

func appliedReason(cr *v1alpha1.Subscription) xpv2.ConditionReason { return spec.PreviousOf(cr).Reason }

func reportsTokenApplied(cr *v1alpha1.Subscription) bool {
	return cr.GetCondition(v1alpha1.TypeTokenInForce).Status == corev1.ConditionTrue
}

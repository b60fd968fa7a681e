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

package diff

import (
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// contract: A17
func TestDoctorNamesTheFinalizerOfADeletion(t *testing.T) {
	t.Parallel()
	for _, g := range []grantor{tokenGrantor(false), keyGrantor(false), apiGrantor(), caGrantor()} {
		t.Run(g.kind, func(t *testing.T) {
			w := newAccessWorld(t, g, false)
			w.holdDeletion()
			if finding := w.diagnose(); !strings.Contains(finding, heldBy) || strings.Contains(finding, "provider runs") {
				t.Errorf("doctor says %q", finding)
			}
		})
	}
}

// contract: A17
func TestDoctorReportsTheWithdrawalOfAWaitingOrphan(t *testing.T) {
	t.Parallel()
	w := newAccessWorld(t, tokenGrantor(false), false)
	w.change(`{spec: {managementPolicies: [Observe, Create, Update]}}`)
	w.holdDeletion()
	w.change(`{spec: {forProvider: {status: REVOKED}}}`)
	w.wantNotEnded()
}

// contract: A17
func TestDoctorSaysThatADeletionWaitsForUsers(t *testing.T) {
	t.Parallel()
	const sendsSecret = `, policies: [{name: set-headers, version: v1, params: {request: {headers: [{name: A, value: '{{ secret "shared" }}'}]}}}]`
	for _, g := range []grantor{
		{kind: v1alpha1.SubscriptionPlanKind, name: "gold", api: "books", manifests: documents([]string{booksLine(""),
			`{kind: SubscriptionPlan, metadata: {name: gold}, spec: {forProvider: {planName: Gold}}}`,
			`{kind: Subscription, metadata: {name: shop}, spec: {writeConnectionSecretToRef: {name: shop}, forProvider: {apiId: books, subscriptionPlanIdRef: {name: gold}}}}`})},
		{kind: v1alpha1.ManagedSecretKind, name: "shared", api: "books", manifests: documents([]string{booksLine(sendsSecret),
			`{kind: Secret, apiVersion: v1, metadata: {name: values}, data: {value: b2xk}}`,
			`{kind: ManagedSecret, metadata: {name: shared}, spec: {forProvider: {valueSecretRef: {name: values, key: value}}}}`})},
	} {
		t.Run(g.kind, func(t *testing.T) {
			w := newAccessWorld(t, g, false)
			framework.Must(t, w.Kube.Delete(t.Context(), w.resource()))
			w.apply()
			w.wantCondition(v1alpha1.TypeReconciling, xpv2.ReasonDeleting, "in use")
			if finding := w.diagnose(); !strings.Contains(finding, "in use") {
				t.Errorf("doctor says %q", finding)
			}
		})
	}
}

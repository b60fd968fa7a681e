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

package doctor

import (
	"context"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// approvedHolders returns a Subscription and an ApiKey as the provider left them while their access was approved.
func approvedHolders() (*v1alpha1.Subscription, *v1alpha1.ApiKey) {
	s := reporting("default", "jukebox-x1", v1alpha1.ReasonApplied, "")
	s.Labels = map[string]string{grant.LabelProduct: "music", grant.LabelProductNamespace: "platform"}
	s.Annotations = map[string]string{grant.AnnotationAccess: "jukebox", grant.AnnotationAPI: "v1", grant.AnnotationPlan: "gold"}
	s.OwnerReferences = []metav1.OwnerReference{{Kind: grant.KindAccess, Name: "jukebox", Controller: new(true)}}
	rules := grant.Rules{Approvals: []grant.Approval{{Request: grant.Request{Namespace: "default", Name: "jukebox", Plan: "gold"}}}}
	s.Status.Deployed, s.Status.Grant = true, &v1alpha1.ProductGrant{DecisionsDigest: rules.DecisionsDigest("default", "jukebox")}

	k := &v1alpha1.ApiKey{ObjectMeta: s.ObjectMeta}
	k.Status.Deployed, k.Status.Grant, k.Status.Conditions, k.Status.ObservedGeneration = true, s.Status.Grant, s.Status.Conditions, 1
	k.Status.AtProvider.ID, k.Status.AtProvider.CreationStamp = "jukebox", new(metav1.NowMicro())
	return s, k
}

// The provider is stopped, so only the product shows its owner's last decision.
//
// contract: G9
func TestGrantsWithoutAProvider(t *testing.T) {
	const (
		access     = "namespace: default, name: jukebox, plan: gold"
		granting   = "{allowedNamespaces: {matchLabels: {team: a}}, apis: [{name: v1}], plans: [{name: gold, approval: Manual}], approvals: [{" + access + "}]}"
		unanswered = `NotApplied: the provider has not answered the latest decision of APIProduct "music" in namespace "platform" (2)`
		open, late = "Error [resources]: access has not ended: " + unanswered, "Warning [resources]: " + unanswered
	)
	for name, tc := range map[string]struct {
		// edit replaces fields of the product's spec, and hidden is a kind that the user may not read.
		edit, hidden string
		change       func(*v1alpha1.Subscription, *v1alpha1.ApiKey)
		code         int
		want         string
	}{
		"Granted":           {},
		"OtherAccessDenied": {edit: "denials: [{namespace: default, name: radio, plan: gold}]"},
		"PlanKept":          {edit: "plans: []"},
		"OtherModelPlan": {edit: "{llm: {}, plans: [{name: gold, approval: Manual}, {name: tin, approval: Manual}]}", change: func(s *v1alpha1.Subscription, _ *v1alpha1.ApiKey) {
			s.Annotations[grant.AnnotationPlan] = "tin"
		}},
		"NoDigestYet":       {change: func(s *v1alpha1.Subscription, _ *v1alpha1.ApiKey) { s.Status.Grant = nil }},
		"ApprovalWithdrawn": {edit: "approvals: []", code: 1, want: open},
		"ApprovalExpired":   {edit: "approvals: [{" + access + ", expiresAt: '2020-01-01T00:00:00Z'}]", code: 1, want: open},
		"Denied":            {edit: "denials: [{" + access + "}]", code: 1, want: open},
		"Sunset":            {edit: "apis: [{name: v1, deprecation: {sunset: '2020-01-01T00:00:00Z'}}]", code: 1, want: open},
		"PlanRemoved":       {edit: "{plans: [], removalPolicy: Suspend}", code: 1, want: open},
		"Excluded":          {edit: "allowedNamespaces: {matchLabels: {team: b}}", code: 1, want: open},
		"NewExpiry":         {edit: "approvals: [{" + access + ", expiresAt: '2099-01-01T00:00:00Z'}]", code: 1, want: late},
		"GrantedAgain": {code: 1, want: late, change: func(s *v1alpha1.Subscription, k *v1alpha1.ApiKey) {
			s.Status.Grant.Withdrawn, s.Status.AtProvider.Status, k.Status.AtProvider.CreationStamp = "the API was removed", "INACTIVE", nil
		}},
		"Ended": {edit: "{plans: [], removalPolicy: Suspend}", change: func(s *v1alpha1.Subscription, k *v1alpha1.ApiKey) {
			s.Status.Grant.Withdrawn, s.Status.AtProvider.Status, k.Status.AtProvider.CreationStamp = "the plan was removed", "INACTIVE", nil
		}},
		"HiddenProduct":   {edit: "approvals: []", hidden: grant.KindProduct, want: "APIProduct/music in platform"},
		"HiddenNamespace": {hidden: "Namespace", want: "Namespace/default"},
		"HiddenAndDenied": {edit: "denials: [{" + access + "}]", hidden: "Namespace", code: 1, want: open},
	} {
		t.Run(name, func(t *testing.T) {
			spec := map[string]any{}
			for _, text := range []string{granting, tc.edit} {
				if text == "" {
					continue
				}
				if err := yaml.Unmarshal([]byte(text), &spec); err != nil {
					t.Fatal(err)
				}
			}
			product := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
			product.SetGroupVersionKind(productKind())
			product.SetNamespace("platform")
			product.SetName("music")
			s, k := approvedHolders()
			if tc.change != nil {
				tc.change(s, k)
			}
			namespace, reads := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "default", Labels: map[string]string{"team": "a"}}}, 0
			cluster := fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithObjects(product, namespace, s, k).WithInterceptorFuncs(interceptor.Funcs{
				Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
					if kind := o.GetObjectKind().GroupVersionKind().Kind; kind == tc.hidden || kind != grant.KindProduct && kind != "Namespace" {
						return kerrors.NewForbidden(schema.GroupResource{}, key.Name, nil)
					}
					reads++
					return c.Get(ctx, key, o)
				},
			}).Build()
			run := clitest.Run[Command](t, clitest.Options{Cluster: cluster}, "-n", "default")
			if run.Code != tc.code || !strings.Contains(run.Stdout, tc.want) || reads > 2 {
				t.Errorf("want exit %d and %q; got, after %d reads: %+v", tc.code, tc.want, reads, run)
			}
		})
	}
}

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

package contract

import (
	"fmt"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// nameOfLength pads a prefix to a valid object name with dots in it.
func nameOfLength(prefix string, length int) string {
	return (prefix + strings.Repeat(".x", length))[:length-1] + "z"
}

// A provider config with any name that Kubernetes admits is usable, counts its users, and is not
// deleted while it has any.
//
// contract: C4
func TestLongConfigName(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{v1alpha1.ProviderConfigKind, v1alpha1.ClusterProviderConfigKind} {
		for _, length := range []int{63, 64, 253} {
			t.Run(fmt.Sprint(kind, length), func(t *testing.T) {
				in(t, emulator.InPlace, func(t *testing.T, w *world) {
					name := nameOfLength(w.ns, length)
					var c interface {
						conditioned
						resource.UserCounter
					} = w.config(name, w.gw.URL())
					if kind == v1alpha1.ClusterProviderConfigKind {
						c = w.clusterConfig(name, nil)
					}
					framework.Create(w.t, w.kube, c)
					// It moves there, so that its ProviderConfigUsage is updated; the other's is created.
					moved, created := w.plan("moved", "Moved"), w.api("created")
					framework.Create(w.t, w.kube, moved)
					w.ready(moved)
					ref := &xpv2.ProviderConfigReference{Kind: kind, Name: name}
					framework.Edit(w.t, w.kube, moved, func(p *gatewayv1alpha1.SubscriptionPlan) { p.Spec.ProviderConfigReference = ref })
					created.Spec.ProviderConfigReference = ref
					framework.Create(w.t, w.kube, created)
					w.ready(moved, created)

					for _, mg := range []resource.Managed{moved, created} {
						u := &v1alpha1.ProviderConfigUsage{ObjectMeta: metav1.ObjectMeta{Namespace: w.ns, Name: string(mg.GetUID())}}
						if err := w.get(u); err != nil {
							t.Fatal(err)
						}
						if u.ProviderConfigReference != *ref || length == 63 && u.Labels[xpv2.LabelKeyProviderName] != name {
							t.Errorf("the usage refers to %v, with labels %v", u.ProviderConfigReference, u.Labels)
						}
					}
					framework.Eventually(w.t, patience, "the configuration counts its users", func() error {
						if err := w.get(c); err != nil || c.GetUsers() == 2 {
							return err
						}
						return fmt.Errorf("%d users", c.GetUsers())
					})
					framework.Delete(w.t, w.kube, c)
					w.says(c, xpv2.TypeReady, corev1.ConditionFalse, "2 managed resources still refer")
					framework.Delete(w.t, w.kube, moved, created)
					framework.Gone(w.t, w.kube, patience, moved, created, c)
				})
			})
		}
	}
}

// Managed resources and Secrets work under the longest names, and their events are recorded.
//
// contract: R1, S1, P1
func TestLongResourceNames(t *testing.T) {
	inEither(t, func(t *testing.T, w *world) {
		name := nameOfLength("long", 253)
		plan, api := w.plan(name, "Gold"), w.api("api")
		api.Name = name
		api.Spec.ForProvider.SubscriptionPlanRefs = []gatewayv1alpha1.Reference{{Name: name}}
		s := w.subscription(name, "", func(s *gatewayv1alpha1.Subscription) {
			p := &s.Spec.ForProvider
			p.APIID, p.APIIDRef, p.SubscriptionPlanIDRef = nil, &gatewayv1alpha1.Reference{Name: name}, &gatewayv1alpha1.Reference{Name: name}
			p.ApplicationID, p.SubscriptionTokenSecretRef = new("shop"), nil
			s.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: name}
		})
		framework.Create(w.t, w.kube, plan, api, s)
		w.ready(plan, api, s)
		if !w.gw.LetThrough(name, w.token(name)) {
			t.Error("the gateway refuses the generated token")
		}
		for _, mg := range []resource.Managed{plan, api, s} {
			framework.Eventually(w.t, patience, fmt.Sprintf("%T has events", mg), func() error {
				if len(w.events(mg)) == 0 {
					return fmt.Errorf("it has none")
				}
				return nil
			})
		}
		framework.Delete(w.t, w.kube, s, api, plan)
		framework.Gone(w.t, w.kube, patience, s, api, plan)
	})
}

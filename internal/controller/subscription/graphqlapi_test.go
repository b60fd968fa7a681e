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
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: Q2
func TestGraphQLAPITakesNoSubscriptions(t *testing.T) {
	labels := map[string]string{"team": "atlas"}
	for name, names := range sorted(map[string]change{
		"Handle":    api("countries"),
		"Reference": func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.APIIDRef = &v1alpha1.Reference{Name: "countries"} },
		"Selector": func(cr *v1alpha1.Subscription) {
			cr.Spec.ForProvider.APIIDSelector = &v1alpha1.Selector{MatchLabels: labels}
		},
	}) {
		t.Run(name, func(t *testing.T) {
			s := subscription("s", func(cr *v1alpha1.Subscription) { cr.Spec.ForProvider.APIID = nil }, names)
			w := newWorld(t, emulator.InPlace, tokenSecret("tok", secretToken), s,
				&v1alpha1.GraphQLApi{ObjectMeta: metav1.ObjectMeta{Namespace: s.Namespace, Name: "countries", Labels: labels}})
			w.SetVersion(emulator.Version2026100)
			w.AddGraphQLAPI("countries")
			cr, err := w.reconcile("s")
			wantRefused(t, cr, err, v1alpha1.ReasonAPIMissing)
			if m := cr.GetCondition(v1alpha1.TypeApplied).Message; !strings.Contains(m, "takes no subscriptions") || !strings.Contains(m, "an ApiKey") {
				t.Errorf("Applied says %q", m)
			}
		})
	}
}

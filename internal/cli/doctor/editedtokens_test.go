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
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: S28
func TestEditedTokens(t *testing.T) {
	f := newFixture(t, emulator.Options{Generation: emulator.Legacy})
	f.addAPI("books", "/books", validated)
	cluster := fake.NewClientBuilder().WithScheme(manifest.Scheme())
	for name, seen := range map[string]*v1alpha1.SeenToken{"created": nil, "imported": {}, "edited": {Check: v1alpha1.SeenTokenPending}} {
		live, _ := f.gw.AddSubscription(emulator.Subscription{APIHandle: "books", ApplicationID: name}, "SECRET-"+name)
		s := &v1alpha1.Subscription{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name}}
		s.Status.Deployed, s.Status.AtProvider = true, v1alpha1.SubscriptionObservation{ID: live.ID, Endpoint: f.gw.Endpoint(), Status: live.Status, SeenToken: seen}
		cluster.WithObjects(s)
	}
	f.Cluster = cluster.Build()
	_, lines := f.check(0, "--skip", "resources,permissions,approvals")
	f.want(lines, "owners note edited")
}

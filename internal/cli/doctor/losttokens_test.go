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
	"net/http"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// contract: S27
func TestLostTokens(t *testing.T) {
	const day = 24 * time.Hour
	f := newFixture(t, emulator.Options{Generation: emulator.InPlace})
	f.addAPI("books", "/books", validated)
	cluster := fake.NewClientBuilder().WithScheme(manifest.Scheme())
	for name, tc := range map[string]struct {
		lostAgo    time.Duration
		status     string
		namesToken bool
	}{
		"lost":      {lostAgo: 6 * day, status: "ACTIVE"},
		"suspended": {lostAgo: day, status: "INACTIVE"},
		"kept":      {status: "ACTIVE"},
		"long-ago":  {lostAgo: 8 * day, status: "ACTIVE"},
		"revoked":   {lostAgo: day, status: "REVOKED"},
		"supplied":  {lostAgo: day, status: "ACTIVE", namesToken: true},
	} {
		f.do(http.MethodPost, "/subscriptions", fields{"externalRefId": name, "apiId": "books", "subscriptionToken": "SECRET-" + name, "status": tc.status})
		s, b := &v1alpha1.Subscription{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name}}, record.Baseline{ID: name}
		s.Status.Deployed, s.Status.AtProvider = true, v1alpha1.SubscriptionObservation{ID: name, Endpoint: f.gw.Endpoint(), Status: tc.status}
		if tc.lostAgo > 0 {
			b.TokenLostAt = new(metav1.NewTime(time.Now().Add(-tc.lostAgo)))
		}
		if tc.namesToken {
			s.Spec.ForProvider.SubscriptionTokenSecretRef = &v1alpha1.TokenSecretReference{Name: "theirs"}
		}
		record.WriteBaseline(s, b)
		cluster.WithObjects(s)
	}
	f.Cluster = cluster.Build()
	_, lines := f.check(0, "--skip", "resources,permissions,approvals")
	f.want(lines, "owners note lost suspended")
}

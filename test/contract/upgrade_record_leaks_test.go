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
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// leaksToRecord returns a Subscription and an ApiKey whose generated values have leaked, and were replaced.
// The gateway has confirmed that it no longer has those values.
func (w *world) leaksToRecord() (*gatewayv1alpha1.Subscription, *gatewayv1alpha1.ApiKey) {
	w.t.Helper()
	s := w.subscription("leaked", "taken-over")
	s.Spec.ForProvider.SubscriptionTokenSecretRef = nil
	s.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: "leaked-connection"})
	k := w.apiKey("leaked-key", gatewayv1alpha1.APIKeyParent{Kind: gatewayv1alpha1.RestApiKind, ID: new("with-keys")})
	w.createReady(s, k)

	connection := &corev1.Secret{ObjectMeta: w.named("leaked-connection")}
	if err := w.get(connection); err != nil {
		w.t.Fatal(err)
	}
	report := func(value string) map[string]string {
		return map[string]string{gatewayv1alpha1.AnnotationLeaked: leak.Fingerprint(value)}
	}
	value := w.workingValue(k.Name, "")
	framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
		meta.AddAnnotations(s, report(string(connection.Data["token"])))
	})
	framework.Edit(w.t, w.kube, k, func(k *gatewayv1alpha1.ApiKey) { meta.AddAnnotations(k, report(value)) })
	w.workingValue(k.Name, value)
	framework.Eventually(w.t, patience, "the leaked token is replaced", func() error {
		err := w.get(s)
		if err == nil && (!isConfirmed(s.Status.Leaks) || s.Status.AtProvider.Status != string(gatewayv1alpha1.SubscriptionActive)) {
			return errNotYet
		}
		return err
	})
	framework.Eventually(w.t, patience, "the leaked key is replaced", func() error {
		err := w.get(k)
		if err == nil && !isConfirmed(k.Status.Leaks) {
			return errNotYet
		}
		return err
	})
	return s, k
}

func isConfirmed(leaks []gatewayv1alpha1.Leak) bool {
	return len(leaks) == 1 && leaks[0].State == gatewayv1alpha1.LeakRemoved && leaks[0].Confirmed
}

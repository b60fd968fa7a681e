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

package certificate_test

import (
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/certificate"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// The old Certificate is pruned before the provider has seen the new one.
//
// contract: A14
func TestARenamedCertificateStaysTrusted(t *testing.T) {
	importsOnly := func(mg cert) {
		mg.Spec.ManagementPolicies = xpv2.ManagementPolicies{xpv2.ManagementActionObserve, xpv2.ManagementActionDelete}
	}
	for name, tc := range map[string]struct {
		imports bool
		change  func(cert)
		// ends is true if the deletion must not wait.
		ends bool
	}{
		"Uploaded":       {change: func(cert) {}},
		"Imported":       {imports: true, change: importsOnly},
		"OtherCA":        {change: with(second), ends: true},
		"Observer":       {change: observeOnly, ends: true},
		"OtherNamespace": {change: func(mg cert) { mg.Namespace = "b" }, ends: true},
		"MissingSource": {ends: true, change: func(mg cert) {
			mg.Spec.ForProvider = v1alpha1.CertificateParameters{CertificateSecretRef: &v1alpha1.CertificateKeyReference{Name: "absent"}}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			w, policies := world{scenario.New(t, certificate.Kind, scenario.Options{Unrecorded: true}), t}, manageAll
			if w.allow(configv1alpha1.CertificatesAllow); tc.imports {
				policies = importsOnly
				w.Gateway.AddCertificate("corporate", first)
			}
			old := w.ready(w.add("a", first, named("corporate"), policies))
			next := w.add("a", first, named("corporate"), func(mg cert) { mg.Name = "next" }, tc.change)
			w.Delete(old)
			w.ReconcileTimes(1, old)
			if trusted := w.Gateway.Trusts(first); trusted == tc.ends {
				t.Fatalf("after the prune, the gateway trusts the CA: %t", trusted)
			}
			if tc.ends {
				return
			}
			provider := w.Schedule(scenario.Scheduled(certificate.Kind))
			provider.Around = func(_ string, _ client.ObjectKey, reconcile func()) {
				if reconcile(); !w.Gateway.Trusts(first) {
					t.Fatal("the gateway has stopped trusting the CA")
				}
			}
			// That is too short for a poll.
			if provider.Run(20 * time.Second); w.Exists(old) {
				t.Errorf("the old Certificate stays: %s", w.Get(old).GetCondition(xpv2.TypeSynced).Message)
			}
			w.ready(next)
			w.has(first)
		})
	}
}

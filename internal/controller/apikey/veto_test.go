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

package apikey_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// contract: R10
func TestProductWithdraws(t *testing.T) {
	const (
		entry  = `namespace: ` + team + `, name: app`
		grants = `{llm: {}, allowedNamespaces: {}, plans: [{name: small, approval: Manual}, {name: large, approval: Manual}], approvals: [{` + entry + `, plan: small}]}`
	)
	k := newKey(func(k key) { scenario.ComposeFor(k, "", "small") })
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	w.SetProduct(grants)
	value := w.ready(k, 1)

	for change, cause := range map[string]string{
		`approvals: []`:                                            "no approval",
		`allowedNamespaces: null`:                                  "no longer allows namespace",
		`denials: [{` + entry + `, plan: small}]`:                  "has denied",
		`{approvals: [], denials: [{` + entry + `, plan: small}]}`: "has denied",
		`approvals: [{` + entry + `, plan: small, expiresAt: "2020-01-01T00:00:00Z"}]`: "expired at",
		`{removalPolicy: Suspend, plans: [{name: large, approval: Manual}]}`:           "no longer has plan",
	} {
		w.SetProduct(grants, change)
		w.Settle(k)
		w.wantCalls(false, value)
		w.Restart()
		w.ended(k, 0, v1alpha1.ReasonWithdrawn, cause)
		w.SetProduct(grants)
		w.Settle(k)
		w.wantCalls(true, value)
	}

	// The owner may change the approval's plan before the team does.
	w.SetProduct(grants, `approvals: [{`+entry+`, plan: large}]`)
	w.ready(k, 0)

	// A team can write its Secret, and gains nothing by that.
	w.editSecret("shop", func(s *corev1.Secret) { s.OwnerReferences, s.Data = nil, map[string][]byte{"apiKey": {0xff}} })
	w.SetProduct(grants, `approvals: []`)
	_, _ = w.Reconcile(k)
	w.wantCalls(false, value)
}

// contract: R17
func TestTeamWithdraws(t *testing.T) {
	k := newKey(func(k key) {
		scenario.ComposeFor(k, "", "small")
		scenario.ControlByAccess(k)
	})
	w := startWith(t, scenario.Options{Unrecorded: true}, k)
	value := w.ready(k, 1)
	edit := func(fields string) {
		w.SelfService.SetAccess(w.Access(team, fields))
		w.Settle(k)
	}

	for _, fields := range []string{`spec: {suspended: true}`, `spec: {expiresAt: "2020-01-01T00:00:00Z"}`, `metadata: {deletionTimestamp: "2020-01-01T00:00:00Z"}`} {
		edit(`spec: {}`)
		w.wantCalls(true, value)
		edit(fields)
		w.wantCalls(false, value)
		w.Restart()
		w.ended(k, 0, v1alpha1.ReasonWithdrawn, `APIAccess "app"`)
	}

	// Once the function has suspended the ApiKey too, nothing shows the veto.
	w.Edit(k, func(k key) { k.Spec.Suspended = true })
	w.ended(k, 0, v1alpha1.ReasonSuspended, "the key is suspended")

	w.Edit(k, func(k key) { k.Spec.Suspended = false })
	edit(`spec: {}`)
	w.wantCalls(true, value)
	edit(`metadata: {annotations: {` + v1alpha1.AnnotationLeaked + `: "` + leak.Fingerprint(value) + `"}}`)
	w.wantCalls(false, value)
}

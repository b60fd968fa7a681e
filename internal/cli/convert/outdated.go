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

package convert

import (
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// mayRevive reports whether managing the input could bring back a deleted token or key.
func (b *batch) mayRevive() bool {
	return !b.create && (b.has(gateway.KindSubscription) || b.has(gateway.KindAPIKey))
}

func (b *batch) has(kind gateway.Kind) bool {
	return slices.ContainsFunc(b.objects, func(o *object) bool { return o.kind == kind })
}

// kindsToRead returns the kinds whose IDs are looked up or checked at a gateway.
func (b *batch) kindsToRead() (read []gateway.Kind) {
	switch {
	case b.has(gateway.KindSubscription):
		read = append(read, gateway.KindSubscriptionPlan, gateway.KindSubscription)
	case b.has(gateway.KindSubscriptionPlan) && !b.create:
		read = append(read, gateway.KindSubscriptionPlan)
	}
	for _, kind := range []gateway.Kind{gateway.KindAPIKey, gateway.KindCertificate} {
		if b.has(kind) && !b.create {
			read = append(read, kind)
		}
	}
	return read
}

const notAtGateway = "is not at the gateway, so it is only observed; remove it from the input, or convert it with --new to create it again"

// checkExists keeps the provider from creating an object that somebody has deleted at the gateway.
// The operator corrects no drift, so its resource outlives such a deletion.
func (o *object) checkExists(d *draft) {
	if x := o.batch.atGateway; x != nil && !o.batch.create && x.lacks(o.kind, o.id) {
		d.observeOnly = true
		o.alert("", notAtGateway)
	}
}

// checkProgrammed warns of a spec that the operator has not sent. It does not quote the condition's
// message, which can have the gateway's copy of a secret.
func (o *object) checkProgrammed() {
	conditions := input.Field(o.doc.Root, "status", "conditions")
	if conditions == nil || o.batch.create {
		return
	}
	advice := "so the gateway may have an older spec; run kubectl apiplatform diff before you manage it"
	if o.kind == gateway.KindSubscription {
		advice = "so the gateway may have an older token or plan; put back the token and plan in use before you manage it"
	}
	if o.kind == gateway.KindCertificate && o.text("usage") != gateway.UsageIdentity {
		advice = "so the gateway may have an older CA, which the provider imports only from the same certificates; put those back before you manage it, and change them afterwards"
	}
	generation := o.doc.Text("metadata", "generation")
	for _, c := range conditions.Content {
		switch sent := textOf(c, "observedGeneration"); {
		case textOf(c, "type") != "Programmed":
		case stem(textOf(c, "status")) == "false":
			o.alert("status.conditions", "has Programmed=False, %s", advice)
		case sent != "" && generation != "" && sent != generation:
			o.alert("status.conditions", "was edited after the operator last sent it, %s", advice)
		}
	}
}

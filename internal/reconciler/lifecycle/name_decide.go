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

package lifecycle

import (
	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// nameFacts decide the action for a kind that is identified by name.
type nameFacts struct {
	words
	gatewayFacts

	name string
	// externalName is the ID of the object to import, if the resource has no baseline.
	externalName string

	foundBy foundBy
	// sameName is true if the object has the name in the spec.
	sameName bool
	// rival is true if another resource in this cluster has the better claim to the object.
	rival bool

	mayAdopt    bool
	observeOnly bool
	deleting    bool
}

func (f nameFacts) decide() decision {
	switch {
	case f.recorded != "" && f.externalName != "" && f.externalName != f.recorded && !f.deleting:
		return refusal(v1alpha1.ReasonImmutableField, f.orCopied(rules.ChosenIDChanged(f.noun, f.recorded, f.externalName)))
	case f.foundBy == notFound:
		return f.decideAbsent()
	case f.deleting, f.observeOnly:
		return f.decidePassive()
	case f.foundBy != byID && f.elsewhere():
		return refusal(v1alpha1.ReasonGatewayChanged, f.gatewayChanged())
	case f.foundBy == byID && f.recorded == "" && (f.rival || !f.sameName):
		return refusal(v1alpha1.ReasonAdoptionRefused, f.notImportable(f.externalName, f.name))
	case f.foundBy == byID && f.rival:
		return refusal(v1alpha1.ReasonConflict, f.copiedBaseline(f.recorded))
	case f.rival, f.foundBy == byName && !f.mayAdopt:
		return refusal(v1alpha1.ReasonConflict, f.nameTaken(f.name))
	case f.foundBy == byName:
		return decision{action: adopt}
	default:
		return decision{action: manage}
	}
}

// decidePassive decides for a resource that only observes, or is being deleted. Such a resource ignores an
// object that has another owner. A deleted resource also ignores an object that its spec or external name
// matches, but that it never owned.
func (f nameFacts) decidePassive() decision {
	switch {
	case f.foundBy == byName && f.deleting && f.elsewhere():
		return refusal(v1alpha1.ReasonGatewayChanged, f.gatewayChanged())
	case f.rival, f.foundBy == byID && f.recorded == "" && (f.deleting || !f.sameName), f.foundBy == byName && f.deleting:
		return decision{action: ignore}
	case f.observeOnly:
		return decision{action: watch}
	default:
		return decision{action: manage}
	}
}

func (f nameFacts) decideAbsent() decision {
	switch {
	case f.observeOnly, f.deleting && !f.elsewhere():
		return decision{action: ignore}
	case f.recorded == "" && f.externalName != "":
		// The gateway chooses IDs, so an object with this ID cannot be created.
		return refusal(v1alpha1.ReasonAdoptionRefused, f.notImportable(f.externalName, f.name))
	case f.elsewhere():
		return refusal(v1alpha1.ReasonGatewayChanged, f.gatewayChanged())
	default:
		return decision{action: create}
	}
}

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
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
)

// ownedBy is the owner annotation of an object, as seen from one managed resource.
type ownedBy string

const (
	nobody ownedBy = "nobody"
	self   ownedBy = "self"
	other  ownedBy = "other"
	// formerSelf means that the annotation names this resource as it was before a move, a restore or a
	// change of the cluster ID.
	formerSelf ownedBy = "formerSelf"
)

// classify says whose an object's owner annotation is. recorded is the owner in the resource's baseline.
func classify(annotation string, me record.Owner, recorded string) ownedBy {
	switch annotation {
	case "":
		return nobody
	case me.String():
		return self
	case recorded:
		return formerSelf
	default:
		return other
	}
}

// handleFacts decide the action for a kind that is identified by handle.
type handleFacts struct {
	words
	gatewayFacts

	handle string
	// preset is true if the user chose the handle.
	preset bool

	// present is true if the gateway has an object with the handle.
	present bool
	ownedBy ownedBy
	// rival is true if another resource in this cluster owns the object, or owned it until the object was
	// deleted at the gateway.
	rival bool
	// succeeds is true if the rival is being deleted, and this resource takes over its object.
	succeeds bool
	// softDeleted is true if a resource of the same cluster and namespace has soft-deleted the object.
	softDeleted bool
	// servedAt is the former address of that object, if the spec has another.
	servedAt string
	// sameCreation is false if the creation time shows that the object was replaced.
	sameCreation bool

	takeover     bool
	observeOnly  bool
	mayNotUpdate bool
	mayCreate    bool
	deleting     bool
}

func (f handleFacts) decide() decision {
	switch {
	case f.recorded != "" && f.handle != f.recorded && !f.deleting:
		return refusal(v1alpha1.ReasonImmutableField, f.externalNameChanged(f.recorded, f.handle))
	case !f.present:
		return f.decideAbsent()
	case f.observeOnly:
		return f.decideObserveOnly()
	case f.deleting:
		return f.decideDeleting()
	default:
		return f.decidePresent()
	}
}

func (f handleFacts) decidePresent() decision {
	owned := f.recorded != "" && f.sameGateway
	switch {
	case f.softDeleted && (f.ownedBy == self || !f.rival && !f.elsewhere()):
		return f.decideReturn()
	case f.ownedBy == self:
		return decision{action: manage}
	case f.succeeds:
		return decision{action: adopt}
	case f.rival:
		return f.yieldToRival()
	case f.ownedBy == nobody && owned:
		return decision{action: manage}
	case f.takeover && f.mayNotUpdate && f.ownedBy != nobody && !f.elsewhere():
		return refusal(v1alpha1.ReasonConflict, f.takeoverNeedsUpdate(f.handle))
	case f.ownedBy == formerSelf && f.takeover && !f.mayNotUpdate:
		return decision{action: adopt}
	case f.ownedBy == formerSelf:
		return refusal(v1alpha1.ReasonConflict, f.formerOwner(f.handle))
	case f.elsewhere():
		return refusal(v1alpha1.ReasonGatewayChanged, f.takenAtOtherGateway(f.handle))
	case f.ownedBy == nobody && (f.preset || f.takeover), f.ownedBy == other && !owned && f.takeover:
		return decision{action: adopt}
	case f.ownedBy == other && owned:
		return refusal(v1alpha1.ReasonConflict, f.takenOver(f.handle))
	default:
		return refusal(v1alpha1.ReasonConflict, f.handleTaken(f.handle))
	}
}

// decideReturn is for an object that this namespace has soft-deleted.
func (f handleFacts) decideReturn() decision {
	switch {
	case f.servedAt != "" && f.recorded == "" && !f.takeover:
		// The former customers' tokens and keys would open an API that only has the same name.
		return refusal(v1alpha1.ReasonConflict, f.softDeletedElsewhere(f.handle, f.servedAt))
	case f.mayNotUpdate && f.mayCreate:
		// The update that deploys the object again takes the place of a create.
		return decision{action: adopt}
	default:
		return decision{action: manage}
	}
}

func (f handleFacts) decideAbsent() decision {
	switch {
	case f.observeOnly:
		return decision{action: ignore}
	case f.elsewhere():
		return refusal(v1alpha1.ReasonGatewayChanged, f.gatewayChanged())
	case f.deleting:
		return decision{action: ignore}
	case f.rival:
		// The owner is about to recreate the object.
		return f.yieldToRival()
	default:
		return decision{action: create}
	}
}

// yieldToRival names the baseline if there is one, because it fixes the handle whatever the resource is called.
func (f handleFacts) yieldToRival() decision {
	if f.recorded != "" {
		return refusal(v1alpha1.ReasonConflict, f.copiedBaseline(f.recorded))
	}
	return refusal(v1alpha1.ReasonConflict, f.handleTaken(f.handle))
}

// decideObserveOnly hides another owner's object, so that a tenant learns nothing about it.
func (f handleFacts) decideObserveOnly() decision {
	if f.ownedBy == other || f.ownedBy == formerSelf || f.ownedBy == nobody && f.rival {
		return decision{action: ignore}
	}
	return decision{action: watch}
}

// decideDeleting deletes an owned object even if its owner annotation was erased. It leaves alone an object
// that somebody else has since created with the same handle.
func (f handleFacts) decideDeleting() decision {
	switch {
	case f.ownedBy == self || f.ownedBy == nobody && f.recorded != "" && f.sameGateway && f.sameCreation && !f.rival:
		return decision{action: manage}
	case f.softDeleted && f.recorded != "" && f.sameGateway && !f.rival:
		// The resource took the object back, and no update has put its name into the owner annotation yet.
		return decision{action: manage}
	case f.elsewhere():
		return refusal(v1alpha1.ReasonGatewayChanged, f.gatewayChanged())
	default:
		return decision{action: ignore}
	}
}

// checkHandle says why a handle cannot be used, or returns "".
func checkHandle(handle string) string {
	forbidden := func(r rune) bool { return r < 0x20 || strings.ContainsRune("/\\} \x7f\u0085\u00a0\u2028\u2029", r) }
	switch {
	case handle == "." || handle == "..":
		return "the handle \"" + handle + "\" cannot be used in a URL"
	case len(handle) > 255:
		return "a handle has at most 255 characters"
	case strings.TrimSpace(handle) == "":
		return "a handle must not be blank"
	case strings.ContainsFunc(handle, forbidden):
		return "the handle must not contain white space, control characters, slashes or closing braces"
	default:
		return ""
	}
}

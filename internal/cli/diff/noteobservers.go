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

package diff

import (
	"reflect"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// noteObservers names the observe-only resources that lose sight of their object, because it gets an owner. The
// gateway goes on serving every caller, so the owner's outcome stays.
func (p *preview) noteObservers() {
	type object struct{ kind, id string }
	observers, inNamespace := map[object][]*inventory.Resource{}, map[string][]*referrer{}
	for _, c := range p.controllers {
		for _, o := range p.overlay.table(reflect.TypeOf(c.New())).List() {
			mg, ok := o.(managedResource)
			if !ok || meta.WasDeleted(mg) || p.change.removes(managedName(c.Kind, mg)) {
				continue
			}
			r := inventory.Describe(gateway.Kind(c.Kind), mg)
			inNamespace[r.GetNamespace()] = append(inNamespace[r.GetNamespace()], &referrer{Resource: &r})
			if r.ID != "" && !r.Owns && onlyObserves(mg) {
				observers[object{c.Kind, r.ID}] = append(observers[object{c.Kind, r.ID}], &r)
			}
		}
	}
	for _, it := range p.items {
		var cutOff, dependents []string
		for _, observer := range observers[object{it.Kind, it.hiddenFromObservers()}] {
			if !it.site.has(observer) {
				continue
			}
			cutOff = append(cutOff, observer.String())
			for _, r := range inNamespace[observer.GetNamespace()] {
				if r.refersTo(observer) {
					dependents = append(dependents, r.String())
				}
			}
		}
		if len(cutOff) == 0 {
			continue
		}
		note := "these observe-only resources stop being Ready, because they do not see what another resource owns: " + firstOf(cutOff)
		if len(dependents) > 0 {
			note += ". These resources refer to them, so their later changes may not reach the gateway: " + firstOf(dependents)
		}
		it.note(note + "; " + remedy.InsteadOfObserving(it.Kind))
	}
}

func onlyObserves(mg managedResource) bool {
	may := policiesOf(mg)
	return !may.ShouldCreate() && !may.ShouldUpdate() && !may.ShouldDelete()
}

// hiddenFromObservers returns the ID of the existing object that observers do not see after the apply, or "".
func (it *item) hiddenFromObservers() string {
	if it.observed == nil || it.problem != "" || it.failed {
		return ""
	}
	owns := *it.observed.CommonStatus().Deployed || it.plan.Has(writeplan.Adopt)
	switch {
	case !owns, it.Kind == v1alpha1.SubscriptionKind:
		// A Subscription counts as an owner even if it only observes.
		return ""
	case it.Kind == v1alpha1.CertificateKind && !it.plan.Has(writeplan.Replace):
		// Observers see an imported bundle until its owner replaces it.
		return ""
	case it.plan.Key != nil:
		return inventory.KeyID(it.plan.Key.Parent, it.handle)
	}
	return it.handle
}

// A referrer is a resource with its references, which are read when they are first needed.
type referrer struct {
	*inventory.Resource

	references []reference
	isRead     bool
}

// refersTo reports whether the resource names or selects another resource of its namespace.
func (r *referrer) refersTo(other *inventory.Resource) bool {
	if !r.isRead {
		r.references, r.isRead = referencesIn(fields{"forProvider": parametersOf(r.Managed)}, r.GetNamespace()), true
	}
	var matches []bool
	for _, ref := range r.references {
		// A field that names a Certificate is a plain string, and so looks like an ID at the gateway.
		namesResource := ref.namespace != "" || ref.kind == v1alpha1.CertificateKind
		switch {
		case ref.kind != string(other.Kind):
		case ref.label != "":
			matches = append(matches, other.GetLabels()[ref.label] == ref.value)
		case namesResource && ref.name == other.GetName():
			return true
		}
	}
	return len(matches) > 0 && !slices.Contains(matches, false)
}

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
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/xcrd"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/uuid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

var errNoProduct = errors.New("there is no cluster to read its APIProduct from; add the product to the files")

// A part is a composed resource.
type part struct {
	name fullName
	// desired is what the function asks for, and seen what it observes next. Both are nil once it drops the part.
	desired fields
	seen    *encodable
	// stored and mg are a managed resource before and after the change. Each is nil if there is none.
	stored, mg managedResource
	// taken says who else has the name, and problems why the API server refuses the desired state.
	taken    string
	problems []string
}

func (p *preview) storedResource(name fullName) managedResource {
	if r := p.stored.Get(gateway.Kind(name.kind), name.key.Namespace, name.key.Name); r != nil && name.group == v1alpha1.Group {
		return r.Managed
	}
	return nil
}

func (s *simulation) newPart(c *composite, role string, desired fields) *part {
	group, _, _ := strings.Cut(textAt(desired, "apiVersion"), "/")
	name := nameIn(group, textAt(desired, "kind"), cmp.Or(c.composer().key.Namespace, textAt(desired, "metadata", "namespace")),
		cmp.Or(textAt(desired, "metadata", "name"), newName(c.Name, c.name.String()+role)))
	part := &part{name: name}
	switch stored := s.storedResource(name); {
	case group != v1alpha1.Group:
	case s.change.objects[name] != nil:
		part.taken = "the manifest at " + s.change.objects[name].Place()
	case stored == nil || s.change.removes(name):
	case meta.WasDeleted(stored) && grant.KeepsWhileUsed(stored) && textAt(desired, "metadata", "annotations", v1alpha1.AnnotationDeleteCredentials) == "true" &&
		compact(fieldsAt(desired, "spec")["managementPolicies"]) != `["Observe"]`:
		part.stored = stored // The product ends its kept API.
	case meta.WasDeleted(stored) && grant.KeepsWhileUsed(stored):
		// The entry of a kept API is back. The function lets the deleted RestApi go, and a new one finds the API.
		if _, releases := fieldsAt(desired, "spec")["managementPolicies"]; !releases {
			part.taken = fmt.Sprintf("a deleted RestApi that keeps the API %q for its callers", meta.GetExternalName(stored))
		}
	case metav1.GetControllerOf(stored) != nil:
		owner := metav1.GetControllerOf(stored)
		part.taken = fmt.Sprintf("%s %q", owner.Kind, owner.Name)
	default:
		part.stored = stored // It is restored, and Crossplane becomes its controller again.
	}
	return part
}

// applyPart applies the desired state as Crossplane does. A refused apply leaves the part as it was.
func (s *simulation) applyPart(ctx context.Context, part *part, role string) {
	// The function's numbers are all floats, and validation needs the integers back.
	var object fields
	if err := utiljson.Unmarshal([]byte(compact(part.desired)), &object); err != nil || part.taken != "" {
		return
	}
	metadata := ensure(object, "metadata")
	metadata["name"], metadata["namespace"] = part.name.key.Name, part.name.key.Namespace
	ensure(metadata, "annotations")[xcrd.AnnotationKeyCompositionResourceName] = role
	i := s.indexOf(part.name.kind)
	if part.name.group != v1alpha1.Group || i < 0 {
		object["status"] = fields{"conditions": trueConditions("Ready")}
		part.seen = &encodable{fields: object}
		return
	}
	if part.problems = nil; part.stored != nil {
		var err error
		if object, err = applied(part.stored, object); err != nil {
			part.problems = []string{err.Error()}
			return
		}
	}
	status := object["status"]
	for _, problem := range schema.Admit(ctx, object) {
		part.problems = append(part.problems, problem.String())
	}
	mg := s.controllers[i].New()
	if object["status"] = status; len(part.problems) == 0 && !decode(object, mg) {
		part.problems = []string{"it has a time or a duration that the provider cannot read"}
	}
	if len(part.problems) > 0 {
		return
	}
	if part.stored == nil {
		mg.SetUID(uuid.NewUUID())
		if mg.SetCreationTimestamp(metav1.Now()); part.mg != nil {
			mg.SetUID(part.mg.GetUID()) // A new plan's ID derives from it.
		}
	}
	part.mg, part.seen = mg, s.asApplied(part.name, mg, part.stored)
}

// addPart adds the item for a composed managed resource, or its findings if there is nothing to observe.
func (p *preview) addPart(c *composite, part *part) {
	switch {
	case part.name.group != v1alpha1.Group:
	case part.taken != "":
		p.addOther(part.name, findings{ComposedBy: c.String(), problem: Conflict}, "the name belongs to "+part.taken+"; rename one of the two")
	case part.desired != nil && len(part.problems) > 0 && c.unknowns.has(affectsGateway):
		p.addOther(part.name, findings{ComposedBy: c.String(), write: Unknown}, dependsOnUnknown(c.String()))
	case part.desired != nil && len(part.problems) > 0:
		p.addOther(part.name, findings{ComposedBy: c.String(), problem: Refused}, "it would not be admitted: "+strings.Join(part.problems, "; "))
	case part.mg == nil && part.stored != nil:
		it := p.add(part.name.objectName, part.stored, part.stored)
		it.Pruned, it.ComposedBy = true, c.String()
	case part.mg != nil && (!c.indirect || part.isEdited()):
		p.overlay.put(part.mg)
		it := p.add(part.name.objectName, part.mg, part.stored)
		if it.ComposedBy = c.String(); c.unknowns.has(affectsGateway) && part.isEdited() {
			it.unknowns = unknowns{notes: []string{"it may have an unknown value from " + c.String()}, paths: c.unknowns.paths, madeUp: madeUpValues{texts: c.unknowns.madeUp.texts}}
		}
	}
}

// addTaken adds a conflict for each resource that a composite cannot compose, because its name is taken.
func (p *preview) addTaken(c *composite) {
	if c.Pruned {
		return
	}
	for _, role := range slices.Sorted(maps.Keys(c.last.taken)) {
		o := c.last.taken[role]
		name := nameIn(o.GroupVersionKind().Group, o.GetKind(), o.GetNamespace(), o.GetName())
		holder := "a resource that no composition made"
		if doc := p.change.objects[name]; doc != nil {
			holder = "the manifest at " + doc.Place()
		}
		p.addPart(c, &part{name: name, taken: holder})
	}
}

func (part *part) isEdited() bool {
	return part.stored == nil || specOf(part.mg) != specOf(part.stored)
}

// An assumedID is the ID that the simulation gave an object that is not at the gateway yet.
type assumedID struct{ kind, id string }

// resolveAssumed gives a composed Subscription the predicted IDs of its API and plan. An access in
// another namespace than its product has IDs in place of references, which would wait by themselves.
func (p *preview) resolveAssumed(it *item) error {
	s, ok := it.mg.(*v1alpha1.Subscription)
	if !ok || it.ComposedBy == "" {
		return nil
	}
	s = s.DeepCopy()
	for _, field := range []struct {
		kind string
		id   *string
	}{{v1alpha1.RestApiKind, s.Spec.ForProvider.APIID}, {v1alpha1.SubscriptionPlanKind, s.Spec.ForProvider.SubscriptionPlanID}} {
		if field.id == nil || p.assumed[assumedID{field.kind, *field.id}] == nil {
			continue
		}
		of := p.assumed[assumedID{field.kind, *field.id}]
		predicted, _ := p.overlay.get(of, client.ObjectKeyFromObject(of)).(managedResource)
		if predicted == nil || predicted.CommonStatus().ID == "" {
			return rules.Problemf("ProductNotReady", "it waits for %s, which would not be at the gateway", managedName(field.kind, of))
		}
		*field.id = predicted.CommonStatus().ID
	}
	it.mg = s
	return nil
}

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
	"reflect"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
)

// A composite is an APIProduct, an APIAccess or a claim.
type composite struct {
	findings
	name fullName
	// object is the composite after the apply. Stored is the composite before it, or nil.
	object, stored fields
	// indirect is true for a composite that the files neither have nor remove.
	indirect bool
	// unknowns are the values that a deployment tool has yet to replace.
	unknowns unknowns
	// keepsGrant is true if the files remove something that gives access, and another field manager keeps it.
	keepsGrant bool
	// parts are the composed resources by their names in the composition.
	parts map[string]*part
	// last is the function's latest answer. Saw has the versions of the kinds that it rests on, and is
	// nil if the composite's own state has changed since.
	last rendering
	saw  map[string]int
}

// composerOf returns the product or access that controls an object. For a claim, it is the composite behind it.
func composerOf(o metav1.Object) (fullName, bool) {
	owner := metav1.GetControllerOf(o)
	if owner == nil {
		return fullName{}, false
	}
	group, _, _ := strings.Cut(owner.APIVersion, "/")
	name := nameIn(group, owner.Kind, o.GetNamespace(), owner.Name)
	return name, name.isComposite()
}

// storedComposites lists the cluster's products, accesses and claims once.
func (p *preview) storedComposites(ctx context.Context) map[fullName]fields {
	if p.inCluster.objects != nil {
		return p.inCluster.objects
	}
	in := &p.inCluster
	in.objects = map[fullName]fields{}
	for _, of := range []struct{ group, kind string }{{groupAccess, kindProduct}, {groupAccess, kindAccess}, {groupLegacy, kindAccess}} {
		listed, err := p.listObjects(ctx, of.group+"/"+v1alpha1.Version, of.kind, "")
		if kerrors.IsForbidden(err) {
			in.onlyNamespace = cmp.Or(p.stored.OnlyNamespace, connect.Namespace(p.env))
			listed, err = p.listObjects(ctx, of.group+"/"+v1alpha1.Version, of.kind, in.onlyNamespace)
		}
		if err != nil {
			in.unread = append(in.unread, unreadKind{of.group, of.kind, err})
		}
		for _, o := range listed {
			in.objects[nameIn(of.group, of.kind, o.GetNamespace(), o.GetName())] = o.Object
		}
	}
	if p.stored != nil {
		in.onlyNamespace = cmp.Or(in.onlyNamespace, p.stored.OnlyNamespace)
	}
	return in.objects
}

// clusterComposites are the stored composites that the user may see.
type clusterComposites struct {
	objects       map[fullName]fields
	onlyNamespace string
	unread        []unreadKind
}

type unreadKind struct {
	group, kind string
	err         error
}

// blindSpot says why a composite cannot be compared, or returns nil. A product's change can suspend
// accesses anywhere, so an access that cannot be seen must not pass for none.
func (in clusterComposites) blindSpot(c *composite) error {
	reaches := c.Kind == kindProduct && c.stored != nil && (c.Pruned || c.isEdited())
	for _, u := range in.unread {
		if u.group == c.name.group && u.kind == c.Kind || reaches {
			return fmt.Errorf("cannot list the kind %s of %s: %w", u.kind, u.group, u.err)
		}
	}
	if in.onlyNamespace != "" && (c.Namespace != in.onlyNamespace || reaches && fieldsAt(c.stored, "spec", "allowedNamespaces") != nil) {
		return fmt.Errorf("it concerns other namespaces than %q; you need the permission to list products, accesses and managed resources in all namespaces", in.onlyNamespace)
	}
	return nil
}

// chooseComposites finds the composites that the change concerns.
func (p *preview) chooseComposites(ctx context.Context) {
	relabelled := p.relabelledNamespaces(ctx)
	concerned := map[fullName]bool{}
	for name := range p.change.objects {
		concerned[name] = true
	}
	for name := range p.change.removed {
		concerned[name] = true
	}
	neighbours := p.productsBeside(concerned)
	if maps.DeleteFunc(concerned, func(name fullName, _ bool) bool { return !name.isComposite() }); len(concerned)+len(relabelled)+len(neighbours) == 0 {
		return
	}
	stored, chosen := p.storedComposites(ctx), map[fullName]*composite{}
	for _, name := range sortedNames(concerned) {
		if c := p.readComposite(ctx, name); c != nil {
			chosen[name] = c
		}
	}
	addStored := func(name fullName) {
		if o := stored[name]; o != nil && !concerned[name] && chosen[name] == nil && textAt(o, "metadata", "deletionTimestamp") == "" {
			chosen[name] = &composite{findings: findings{subject: name.subject()}, name: name, object: o, stored: o, indirect: true}
		}
	}
	edited := sets.New[fullName]()
	for _, c := range slices.Collect(maps.Values(chosen)) {
		if !c.Pruned && !c.isEdited() {
			continue
		}
		// A product deletes a withdrawn API or plan when its last access leaves.
		if edited.Insert(c.name); c.Kind != kindProduct {
			addStored(productOf(c.stored, c.Namespace))
			addStored(productOf(c.object, c.Namespace))
		}
	}
	for name, o := range stored {
		if name.kind != kindProduct && (edited.Has(productOf(o, name.key.Namespace)) || relabelled.Has(name.key.Namespace)) {
			addStored(name)
		}
	}
	for name := range neighbours {
		if storedCondition(stored[name], typeWithdrawn).status == "True" {
			addStored(name)
		}
	}
	for _, name := range sortedNames(chosen) {
		p.composites = append(p.composites, chosen[name])
	}
}

// productsBeside returns the products that have a RestApi in the namespace of a changed RestApi or Subscription. Such a
// change can make a product give up an API that it has kept since its removal.
func (p *preview) productsBeside(changed map[fullName]bool) sets.Set[fullName] {
	namespaces, products := sets.New[string](), sets.New[fullName]()
	for name := range changed {
		if name.group == v1alpha1.Group && (name.kind == v1alpha1.RestApiKind || name.kind == v1alpha1.SubscriptionKind) {
			namespaces.Insert(name.key.Namespace)
		}
	}
	if p.stored == nil {
		return products
	}
	for _, r := range p.stored.Resources {
		if product, composed := composerOf(r); composed && string(r.Kind) == v1alpha1.RestApiKind && namespaces.Has(r.GetNamespace()) {
			products.Insert(product)
		}
	}
	return products
}

func productOf(access fields, namespace string) fullName {
	return nameIn(groupAccess, kindProduct, cmp.Or(textAt(access, "spec", "productRef", "namespace"), namespace), textAt(access, "spec", "productRef", "name"))
}

// readComposite returns a composite that the files have or remove, or nil after saying why there is none.
func (p *preview) readComposite(ctx context.Context, name fullName) *composite {
	c, doc := &composite{findings: findings{subject: name.subject()}, name: name, stored: p.inCluster.objects[name]}, p.change.objects[name]
	if name.kind == kindClaimed {
		if o, err := p.readObject(ctx, name.group+"/"+v1alpha1.Version, name); err != nil {
			c.fail(err)
		} else if o != nil {
			c.stored = o.Object
		}
	}
	switch {
	case doc != nil:
		if !p.applyComposite(ctx, c, manifest{doc: doc, asInBase: isSame(p.change.base[name], doc)}) {
			return nil
		}
	case p.stored == nil:
		c.object, c.Pruned = p.change.removed[name].Object(), true
		schema.OfComposite(name.group, name.kind).Admit(ctx, c.object) // For the defaults. A fault of the base is no fault of the change.
	default:
		c.object, c.Pruned = c.stored, true
	}
	if c.object != nil && c.Namespace != "" {
		ensure(c.object, "metadata")["namespace"] = c.Namespace
	}
	if err := p.inCluster.blindSpot(c); err != nil {
		c.fail(err)
		return c
	}
	o := &unstructured.Unstructured{Object: c.object}
	switch {
	case c.object == nil:
		p.reportAbsent(name, "")
		return nil
	case c.Pruned && p.stays(ctx, name, o):
		return nil
	case !c.Pruned && meta.WasDeleted(o):
		c.fail(errBeingDeleted)
	}
	return c
}

// applyComposite merges a manifest with its stored composite, and reports whether it would be admitted.
func (p *preview) applyComposite(ctx context.Context, c *composite, m manifest) bool {
	var stored client.Object
	if c.stored != nil {
		stored = &unstructured.Unstructured{Object: c.stored}
	}
	c.object = m.doc.Object()
	unknown, open := resolveFields(ctx, schema.OfComposite(c.name.group, c.Kind), m, c.object, stored)
	if c.unknowns = unknown; stored != nil {
		if applyKeepsFields(stored, c.object, func(o fields) { schema.OfComposite(c.name.group, c.Kind).Admit(ctx, o) }) {
			p.env.Log.Warnf(keptByApply, c.name)
		}
		merged, kept, err := deployed(stored, c.object)
		if err != nil {
			p.env.Log.Errorf("%s", m.doc.Errorf("", "cannot merge the manifest with %s: %v", c.name, err))
			return false
		}
		c.object, c.keepsGrant = merged, slices.ContainsFunc(kept, isKeptGrant)
		c.note(keptNotes(kept)...)
	}
	admitted := true
	for _, problem := range schema.OfComposite(c.name.group, c.Kind).Admit(ctx, c.object) {
		if isAboutAny(problem, open) {
			c.doubt.write = true
		} else {
			admitted = false
			p.env.Log.Errorf("%s", m.doc.Errorf(problem.Field, "%s would not be admitted: %s", c.name, problem))
		}
	}
	// The function only hands forProvider on. Any other field can decide which resources it composes.
	if slices.ContainsFunc(open, isOutsideForProvider) || c.action() == Unknown {
		c.giveUp(errOpaque.Error())
	}
	return admitted
}

func (c *composite) fail(err error) {
	c.failed, c.terminating = true, errors.Is(err, errBeingDeleted)
	c.note(err.Error())
}

// ownSpec returns a composite's spec without the fields that Crossplane adds.
func ownSpec(object fields) fields {
	spec := maps.Clone(fieldsAt(object, "spec"))
	maps.DeleteFunc(spec, func(key string, _ any) bool {
		return key == "crossplane" || key == "claimRef" || key == "compositeDeletePolicy" || strings.HasPrefix(key, "composition") || strings.HasPrefix(key, "resourceRef")
	})
	return spec
}

func (c *composite) isEdited() bool {
	return c.stored == nil || !reflect.DeepEqual(ownSpec(c.object), ownSpec(c.stored))
}

// composer returns the name that the composed resources have for their controller.
func (c *composite) composer() fullName {
	if !c.Claim {
		return c.name
	}
	return nameIn(groupLegacy, kindClaimed, "", cmp.Or(textAt(c.stored, "spec", "resourceRef", "name"), newName(c.Name, c.name.String())))
}

// observed returns the composite resource as the function sees it. Crossplane copies a claim to one.
func (c *composite) observed() fields {
	xr := maps.Clone(c.object)
	if xr["status"] = c.last.statusFields(); c.last.status == nil {
		xr["status"] = c.stored["status"]
	}
	if c.Claim {
		xr = runtime.DeepCopyJSON(xr)
		xr["kind"], ensure(xr, "metadata")["name"] = kindClaimed, c.composer().key.Name
		delete(ensure(xr, "metadata"), "namespace")
		ensure(xr, "spec")["claimRef"] = fields{"apiVersion": xr["apiVersion"], "kind": kindAccess, "namespace": c.Namespace, "name": c.Name}
	}
	return xr
}

func (r rendering) statusFields() fields {
	var conditions []any
	for _, c := range r.conditions {
		conditions = append(conditions, fields{"type": c.kind, "status": c.status, "reason": c.reason, "message": c.message})
	}
	return merge(r.status, nil, fields{"conditions": conditions})
}

// relabelledNamespaces returns the namespaces whose labels the files change. Products allow namespaces by label.
func (p *preview) relabelledNamespaces(ctx context.Context) sets.Set[string] {
	found := sets.New[string]()
	for name := range p.change.objects {
		if name.group != groupCore || name.kind != kindNamespace {
			continue
		}
		// An access that needs an unreadable namespace says so.
		after, before, err := p.readNamespace(ctx, name.key.Name)
		if err != nil || before == nil {
			continue
		}
		if !maps.Equal(after.GetLabels(), before.GetLabels()) {
			found.Insert(name.key.Name)
		}
		_, kept, _ := deployed(before, p.change.objects[name].Object()) // readNamespace had no error with it.
		p.reportKeptLabels(ctx, name, after.GetLabels(), kept)
	}
	return found
}

// readNamespace returns a namespace after the apply, and before it if it exists.
func (p *preview) readNamespace(ctx context.Context, namespace string) (after, before *unstructured.Unstructured, err error) {
	name := nameIn(groupCore, kindNamespace, "", namespace)
	if before, err = p.readObject(ctx, groupCore, name); err != nil {
		return nil, nil, fmt.Errorf("cannot read the labels of namespace %q: %w", namespace, err)
	}
	after = &unstructured.Unstructured{Object: fields{"apiVersion": groupCore, "kind": kindNamespace, "metadata": fields{"name": namespace}}}
	if before != nil {
		after = before.DeepCopy()
	}
	if doc := p.change.objects[name]; doc != nil {
		object, r := doc.Object(), resolver{pattern: placeholdersOf(doc)}
		r.resolve("", fieldsAt(object, "metadata", "labels"), fieldsAt(after.Object, "metadata", "labels"))
		p.unknownLabels[namespace] = r.open
		if after.Object, _, err = deployed(after, object); err != nil {
			return nil, nil, err
		}
	}
	ensure(after.Object, "metadata", "labels")["kubernetes.io/metadata.name"] = namespace
	return after, before, nil
}

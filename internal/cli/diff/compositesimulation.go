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
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/xcrd"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/function"
)

// maxRounds ends a simulation that does not settle. Each step of a composition takes one round.
const maxRounds = 10

// A simulation plays Crossplane: it reconciles the composites until nothing changes, as if the provider
// applied all that they compose. The controllers then say whether it would.
type simulation struct {
	*preview

	// tables have the objects that the function can look up, and versions count their changes, by kind.
	tables   map[string]map[client.ObjectKey]*encodable
	versions map[string]int
}

// compose adds an item for each managed resource that the composites keep, change or drop.
func (p *preview) compose(ctx context.Context) {
	if p.chooseComposites(ctx); len(p.composites) == 0 {
		return
	}
	s := &simulation{preview: p, tables: map[string]map[client.ObjectKey]*encodable{}, versions: map[string]int{}}
	s.start()
	for _, c := range p.composites {
		if c.Pruned && c.Kind != kindProduct {
			s.prune(c)
		}
	}
	s.settle(ctx)
	blockers := s.blockers()
	for _, c := range p.composites {
		if !c.Pruned || c.action() != "" {
			continue
		}
		// pruneNamespaces removes a namespace's objects without their manifests.
		goesWithNamespace := p.change.removed[c.name] == nil
		switch reasons := blockers[c.name]; {
		case len(reasons) == 0:
			s.prune(c)
		case goesWithNamespace:
			// No Usage blocks the deletion of a namespace, so the gate is the product's only protection.
			s.prune(c)
			c.reason, c.partlyRefused = string(v1alpha1.ReasonRefused), true
			c.note("it is deleted with its Namespace, so remove the product in an earlier commit; Crossplane would block the deletion of the product alone: " + firstOf(reasons))
		default:
			c.problem, c.Pruned = Refused, false
			c.note("it is removed from the files, but Crossplane blocks its deletion: " + firstOf(reasons))
		}
	}
	s.settle(ctx)
	p.retractUnprovenComposites()
	for _, c := range p.composites {
		for _, name := range slices.Sorted(maps.Keys(c.parts)) {
			p.addPart(c, c.parts[name])
		}
		p.addTaken(c)
	}
	p.addVetoed()
}

// start gives each composite its stored parts, and shows the products to their accesses.
func (s *simulation) start() {
	byComposer := map[fullName]*composite{}
	for _, c := range s.composites {
		c.parts, byComposer[c.composer()] = map[string]*part{}, c
		if c.action() == "" && c.isPaused() {
			if c.write = Unchanged; c.Pruned {
				c.problem = Refused
			}
			c.note("it is paused, so Crossplane would do nothing")
		}
	}
	for name, o := range s.inCluster.objects {
		if name.kind == kindProduct {
			s.set(name, &encodable{fields: o})
		}
	}
	for _, c := range s.composites {
		if c.Kind == kindProduct && c.object != nil && !c.unknowns.opaque && (c.action() != Unknown || c.stored == nil) {
			s.set(c.name, &encodable{fields: c.observed()})
		}
	}
	if s.stored == nil {
		return
	}
	for _, r := range s.stored.Resources {
		composer, _ := composerOf(r)
		if c := byComposer[composer]; c != nil && c.action() == "" && !meta.WasDeleted(r) {
			name := managedName(string(r.Kind), r)
			c.parts[r.GetAnnotations()[xcrd.AnnotationKeyCompositionResourceName]] = &part{name: name, stored: r.Managed, mg: r.Managed, seen: s.asApplied(name, r.Managed, r.Managed)}
		}
	}
}

// table returns the objects of a kind. The managed resources start as the files leave them.
func (s *simulation) table(kind string) map[client.ObjectKey]*encodable {
	if s.tables[kind] != nil {
		return s.tables[kind]
	}
	s.tables[kind] = map[client.ObjectKey]*encodable{}
	if i := s.indexOf(kind); i >= 0 {
		for _, o := range s.overlay.table(reflect.TypeOf(s.controllers[i].New())).List() {
			if mg, ok := o.(managedResource); ok && !s.change.removes(managedName(kind, mg)) {
				name := managedName(kind, mg)
				s.tables[kind][name.key] = s.asApplied(name, mg, s.storedResource(name))
			}
		}
	}
	return s.tables[kind]
}

// set stores an object, or removes it for nil.
func (s *simulation) set(name fullName, o *encodable) {
	if s.versions[name.kind]++; o == nil {
		delete(s.table(name.kind), name.key)
	} else {
		s.table(name.kind)[name.key] = o
	}
}

func (s *simulation) find(ctx context.Context, by selector) (found []*encodable, err error) {
	table, key := s.table(by.kind), client.ObjectKey{Namespace: by.namespace, Name: by.name}
	if by.name == "" {
		for _, key := range slices.SortedFunc(maps.Keys(table), func(a, b client.ObjectKey) int {
			return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
		}) {
			matches := by.namespace == "" || by.namespace == key.Namespace
			for label, value := range by.labels {
				matches = matches && fieldsAt(table[key].fields, "metadata", "labels")[label] == value
			}
			if matches {
				found = append(found, table[key])
			}
		}
		return found, nil
	}
	if table[key] == nil {
		o, err := s.readUnlisted(ctx, by)
		if o == nil {
			return nil, err
		}
		table[key] = &encodable{fields: o.Object}
	}
	return []*encodable{table[key]}, nil
}

// readUnlisted returns an object that no list has covered, or nil.
func (s *simulation) readUnlisted(ctx context.Context, by selector) (o *unstructured.Unstructured, err error) {
	group, _, _ := strings.Cut(by.apiVersion, "/")
	name := nameIn(group, by.kind, by.namespace, by.name)
	switch {
	case by.kind == kindNamespace:
		o, _, err = s.readNamespace(ctx, by.name)
	case by.kind == kindProduct && !s.change.removes(name) && (s.inCluster.onlyNamespace != "" || len(s.inCluster.unread) > 0):
		if o, err = s.readObject(ctx, by.apiVersion, name); err != nil {
			err = fmt.Errorf("cannot read %s: %w", name, err)
		}
	case by.kind == kindProduct && s.stored == nil && !s.change.removes(name):
		err = errNoProduct
	}
	return o, err
}

// settle reconciles the composites, the products first, until none has anything new to see.
func (s *simulation) settle(ctx context.Context) {
	for range maxRounds {
		quiet := true
		for _, c := range s.composites {
			for i := 0; i < maxRounds && s.isDue(c) && ctx.Err() == nil; i++ {
				quiet = false
				s.reconcile(ctx, c)
			}
		}
		if quiet {
			return
		}
	}
}

func (s *simulation) isDue(c *composite) bool {
	due := c.saw == nil
	for kind, version := range c.saw {
		due = due || s.versions[kind] != version
	}
	return due && c.action() == ""
}

func (s *simulation) reconcile(ctx context.Context, c *composite) {
	observed := map[string]*encodable{}
	for name, part := range c.parts {
		if part.seen != nil {
			observed[name] = part.seen
		}
	}
	c.saw = map[string]int{}
	r, err := render(ctx, c.observed(), observed, func(by selector) ([]*encodable, error) {
		c.saw[by.kind] = s.versions[by.kind]
		return s.find(ctx, by)
	})
	if err != nil {
		c.note(err.Error())
		c.doubt.write, c.failed, c.parts = true, !errors.Is(err, errNoProduct), nil
		return
	}
	isNew := !reflect.DeepEqual(r.status, c.last.status) || !slices.Equal(r.conditions, c.last.conditions)
	if c.last = r; isNew && c.Kind == kindProduct {
		s.set(c.name, &encodable{fields: c.observed()})
	}
	for name, part := range c.parts {
		if r.composed[name] == nil && part.seen != nil {
			s.drop(c, part)
		}
	}
	for name, desired := range r.composed {
		if c.parts[name] == nil {
			c.parts[name] = s.newPart(c, name, desired)
		}
		if part := c.parts[name]; !reflect.DeepEqual(part.desired, desired) {
			part.desired, c.saw = desired, nil
			if s.applyPart(ctx, part, name); part.seen != nil {
				s.set(part.name, part.seen)
			}
		}
	}
}

func (s *simulation) drop(c *composite, part *part) {
	if part.mg != nil && part.stored != nil && grant.KeepsWhileUsed(part.mg) {
		// The function may have added the annotation in an earlier round, and it decides what the deletion does.
		part.stored = deepCopy(part.stored)
		meta.AddAnnotations(part.stored, map[string]string{grant.AnnotationKeepWhileUsed: "true"})
	}
	if part.mg != nil && part.stored != nil && withdrawal.DeletesCredentials(part.mg) != withdrawal.DeletesCredentials(part.stored) {
		// The same holds for the annotation that the product passes on, or takes back.
		part.stored = deepCopy(part.stored)
		meta.AddAnnotations(part.stored, map[string]string{v1alpha1.AnnotationDeleteCredentials: strconv.FormatBool(withdrawal.DeletesCredentials(part.mg))})
	}
	part.desired, part.seen, part.mg, c.saw = nil, nil, nil, nil
	s.set(part.name, nil)
}

// prune deletes a composite with its parts.
func (s *simulation) prune(c *composite) {
	if c.action() != "" {
		return
	}
	if s.stored == nil && c.Kind == kindProduct {
		for _, part := range c.parts {
			part.stored = part.mg // Without a cluster, the base says what the product has.
		}
	}
	for _, part := range c.parts {
		s.drop(c, part)
	}
	if c.write = Delete; c.Kind == kindProduct {
		s.set(c.name, nil)
	}
}

// blockers returns the reasons of the composed Usages, by the object that each protects.
func (s *simulation) blockers() map[fullName][]string {
	reasons := map[fullName][]string{}
	for _, c := range s.composites {
		for _, part := range c.parts {
			if part.name.group == groupUsage && part.seen != nil {
				of, reason := usageEnd(part.seen.fields, "of"), c.String()+" uses it"
				if of == c.name {
					reason = textAt(part.seen.fields, "spec", "reason")
				}
				reasons[of] = append(reasons[of], reason)
			}
		}
	}
	return reasons
}

// newName stands for a name that Crossplane would generate.
func newName(prefix, seed string) string {
	sum := sha256.Sum256([]byte(seed))
	return fmt.Sprintf("%s-new-%x", strings.ReplaceAll(prefix[:min(len(prefix), 50)], ".", "-"), sum[:3])
}

// asApplied returns a managed resource with the status that it has once the provider has applied it.
func (s *simulation) asApplied(name fullName, mg, stored managedResource) *encodable {
	o := fieldsOf(mg)
	o["apiVersion"], o["kind"] = v1alpha1.SchemeGroupVersion.String(), name.kind
	delete(ensure(o, "metadata"), "managedFields")
	status, at := ensure(o, "status"), ensure(o, "status", "atProvider")
	if stored != nil && stored.CommonStatus().ID != "" {
		if sub, ok := mg.(*v1alpha1.Subscription); ok && !reflect.DeepEqual(planOf(sub), planOf(stored)) {
			delete(at, "subscriptionPlanId")
			delete(at, "subscriptionPlanName")
		}
		return &encodable{fields: o}
	}
	if key, ok := mg.(*v1alpha1.ApiKey); ok && key.Spec.Suspended && key.Annotations[function.AnnotationTakeoverOnly] != "" {
		// This ApiKey belongs to a request that waits, and creates no key. Once deployed, it would count as an access.
		return &encodable{fields: o}
	}
	maps.Copy(at, runtime.DeepCopyJSON(ensure(o, "spec", "forProvider")))
	id := cmp.Or(meta.GetExternalName(mg), name.key.Name)
	if name.kind == v1alpha1.SubscriptionPlanKind {
		id = assumedPlanID(mg)
	}
	at["id"], status["deployed"], status["conditions"] = id, true, trueConditions("Ready", "Synced", string(v1alpha1.TypeApplied))
	s.assumed[assumedID{name.kind, id}] = mg
	return &encodable{fields: o}
}

func assumedPlanID(mg managedResource) string { return "new-" + string(mg.GetUID()) }

func planOf(mg managedResource) []any {
	s, _ := mg.(*v1alpha1.Subscription)
	p := s.Spec.ForProvider
	return []any{p.SubscriptionPlanID, p.SubscriptionPlanIDRef, p.SubscriptionPlanName}
}

func trueConditions(kinds ...string) (all []any) {
	for _, kind := range kinds {
		all = append(all, fields{"type": kind, "status": "True", "reason": kind})
	}
	return all
}

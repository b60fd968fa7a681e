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
	"maps"
	"slices"

	"go.yaml.in/yaml/v4"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configs "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
)

const (
	// groupCore is what groupOf returns for Kubernetes' core group.
	groupCore  = "v1"
	groupUsage = "protection.crossplane.io"

	kindProduct = "APIProduct"
	kindAccess  = "APIAccess"
	// kindClaimed is the composite resource behind a claim.
	kindClaimed = "XAPIAccess"
	kindUsage   = "Usage"
)

// A fullName tells apart the kinds of one name, such as an APIAccess and a claim.
type fullName struct {
	group string
	objectName
}

func nameIn(group, kind, namespace, name string) fullName {
	if kind == kindNamespace || kind == kindClaimed || kind == configs.ClusterProviderConfigKind {
		namespace = ""
	}
	return fullName{group, objectName{kind, client.ObjectKey{Namespace: namespace, Name: name}}}
}

func managedName(kind string, mg client.Object) fullName {
	return nameIn(v1alpha1.Group, kind, mg.GetNamespace(), mg.GetName())
}

func (n fullName) isComposite() bool { return n.group == groupAccess || n.group == groupLegacy }

func (n fullName) hasPlaceholder() bool { return hasPlaceholder(withFlux, n.key.String()) }

func (n fullName) subject() subject {
	return subject{Kind: n.kind, Namespace: n.key.Namespace, Name: n.key.Name, Claim: n.group == groupLegacy && n.kind == kindAccess}
}

func (n fullName) String() string { return n.subject().String() }

func sortedNames[T any](m map[fullName]T) []fullName {
	return slices.SortedFunc(maps.Keys(m), func(a, b fullName) int {
		// In reverse, the kinds have products before accesses.
		return cmp.Or(cmp.Compare(a.group, b.group), cmp.Compare(b.kind, a.kind), cmp.Compare(a.key.Namespace, b.key.Namespace), cmp.Compare(a.key.Name, b.key.Name))
	})
}

// A tree is the files on one side of a change.
type tree struct {
	isBase, mayBeEmpty bool
	// kubectl is shared by both sides.
	kubectl *input.KubectlReader

	// objects are of all kinds, also those that diff does not compare.
	objects map[fullName]*input.Document
	// composites are the products, accesses and claims, in the order of the files.
	composites []manifest
}

// record adds an object, and reports whether it is a product, an access or a claim.
func (t *tree) record(m manifest, onlyNamespace string) (isComposite bool, err error) {
	name := nameIn(groupOf(m.doc), m.kind, m.key.Namespace, m.key.Name)
	switch earlier := t.objects[name]; {
	case !name.isComposite():
		t.objects[name] = m.doc
		return false, nil
	case onlyNamespace != "" && name.key.Namespace != "" && name.key.Namespace != onlyNamespace && !name.hasPlaceholder():
		return true, m.doc.Errorf("metadata.namespace", "the namespace is %q, but -n is %q; remove either", m.key.Namespace, onlyNamespace)
	case earlier != nil:
		return true, m.doc.Errorf("metadata.name", "%s is also at %s; remove or rename one of the two, or compare each overlay in a run of its own, with -k", name, earlier.Place())
	}
	t.objects[name], t.composites = m.doc, append(t.composites, m)
	return true, nil
}

// A change is what the files ask of the cluster.
type change struct {
	tree

	// given are the managed resources, and the objects that hold their values.
	given []manifest
	// removed are the objects that only the base has. A document is nil for an object that goes with its namespace.
	removed map[fullName]*input.Document
	base    map[fullName]*input.Document
	// before is the change that applies the base, or nil.
	before *change
	// leads are the manifests that can name the gateway, the best first.
	leads []manifest
}

func readChange(ctx context.Context, env *command.Env, paths, basePaths []string) *change {
	c := &change{tree: tree{mayBeEmpty: len(basePaths) > 0, kubectl: &input.KubectlReader{}, objects: map[fullName]*input.Document{}}, removed: map[fullName]*input.Document{}}
	c.given = c.readManifests(ctx, env, paths)
	c.leads = slices.Concat(c.given, c.composites)
	if len(basePaths) == 0 {
		return c
	}
	if env.Log.Errors() > 0 {
		// The objects of a file that cannot be read would count as removed.
		env.Log.Warnf("deletions are not shown until the errors above are fixed")
		return c
	}
	base := tree{isBase: true, mayBeEmpty: true, kubectl: c.kubectl, objects: map[fullName]*input.Document{}}
	before := base.readManifests(ctx, env, basePaths)
	c.leads = slices.Concat(c.leads, before, base.composites)
	c.base = base.objects
	c.before = &change{tree: base, given: before, base: c.base, leads: c.leads, removed: map[fullName]*input.Document{}}
	for i := range before {
		before[i].asInBase = true
	}
	for i, m := range c.given {
		name := nameIn(groupOf(m.doc), m.doc.Text("kind"), m.key.Namespace, m.doc.Text("metadata", "name"))
		c.given[i].asInBase = isSame(c.base[name], m.doc)
	}
	for name, doc := range c.base {
		if c.objects[name] == nil && name.key.Name != "" {
			c.removed[name] = doc
		}
	}
	return c
}

func (c *change) removes(name fullName) bool {
	_, ok := c.removed[name]
	return ok
}

// isEmpty reports whether there is nothing of this project to compare.
func (c *change) isEmpty() bool {
	for name := range c.removed {
		if name.group == configs.Group || name.mayCompose() {
			return false
		}
	}
	for name := range c.objects {
		if name.mayCompose() {
			return false
		}
	}
	return !c.hasOurs()
}

func (c *change) hasOurs() bool {
	return slices.ContainsFunc(c.leads, func(m manifest) bool { return !m.isNamespace() })
}

// isSame reports whether a document of the base is as one of the files.
func isSame(before, after *input.Document) bool {
	return before != nil && after != nil && sameNode(before.Root, after.Root)
}

func sameNode(a, b *yaml.Node) bool {
	return a.Kind == b.Kind && a.Tag == b.Tag && a.Value == b.Value && slices.EqualFunc(a.Content, b.Content, sameNode)
}

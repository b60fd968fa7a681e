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
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configs "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// This file follows the owner references from this project's resources up to the composites and claims of other
// projects. diff cannot run their compositions, but it knows what goes with them.

// mayCompose reports whether an object is a custom resource of another project.
func (n fullName) mayCompose() bool {
	return strings.Contains(n.group, ".") && !strings.HasSuffix(n.group, ".k8s.io") && !strings.HasSuffix(n.group, configs.Group) && n.group != groupUsage
}

// A foreign is a composite or claim of another project. stored is nil if it cannot be read.
type foreign struct {
	name   fullName
	stored *unstructured.Unstructured
}

const labelComposite, labelClaim = "crossplane.io/composite", "crossplane.io/claim-name"

// maxOwners ends a cycle of owner references.
const maxOwners = 16

// foreignComposites finds the composites of the change that control a resource.
type foreignComposites struct {
	*preview

	// named has the custom resources that the files add, edit or remove, by their metadata.name.
	named map[string][]fullName
	read  map[fullName]foreign
}

// pruneComposites removes what the removed composites control, and names the edited composites.
func (p *preview) pruneComposites(ctx context.Context) {
	f := foreignComposites{preview: p, named: map[string][]fullName{}, read: map[fullName]foreign{}}
	for _, all := range []map[fullName]*input.Document{p.change.objects, p.change.removed} {
		for _, name := range sortedNames(all) {
			if name.mayCompose() && !isSame(p.change.base[name], p.change.objects[name]) {
				f.named[name.key.Name] = append(f.named[name.key.Name], name)
			}
		}
	}
	if len(f.named) == 0 || p.stored == nil {
		return
	}
	parts, owners := map[fullName][]fullName{}, map[fullName]foreign{}
	add := func(part fullName, o metav1.Object) {
		// A product or access answers for its own parts.
		if _, isOurs := composerOf(o); !isOurs {
			for _, found := range f.ownersInChange(ctx, o) {
				parts[found.name], owners[found.name] = append(parts[found.name], part), found
			}
		}
	}
	for _, r := range p.stored.Resources {
		add(managedName(string(r.Kind), r), r)
	}
	for name, o := range p.storedComposites(ctx) {
		add(name, &unstructured.Unstructured{Object: o})
	}
	for _, name := range sortedNames(parts) {
		f.judge(ctx, owners[name], parts[name])
	}
}

func (f foreignComposites) judge(ctx context.Context, o foreign, parts []fullName) {
	var names []string
	for _, part := range parts {
		names = append(names, part.String())
	}
	if doc := f.change.objects[o.name]; doc != nil {
		if f.change.base != nil || o.stored != nil && changesSpec(o.stored, doc) {
			f.addOther(o.name, findings{write: Unknown}, "its change is not judged, because diff runs no composition of another project; it controls "+firstOf(names))
		}
		return
	}
	if inForce, _ := f.inForce(ctx, o.name); inForce != nil && f.stays(ctx, o.name, inForce) {
		return
	}
	for _, part := range parts {
		if f.change.objects[part] == nil {
			f.change.removed[part] = nil
		}
	}
	f.addOther(o.name, findings{write: Delete, Pruned: true}, "all that it controls is deleted too: "+firstOf(names))
}

func changesSpec(stored *unstructured.Unstructured, doc *input.Document) bool {
	after, _, err := deployed(stored, doc.Object())
	return err != nil || compact(after["spec"]) != compact(stored.Object["spec"])
}

// ownersInChange returns those objects of the change that control an object, directly or not.
func (f foreignComposites) ownersInChange(ctx context.Context, o metav1.Object) (found []foreign) {
	below := o
	for range maxOwners {
		above, ok := f.ownerOf(ctx, below)
		if !ok {
			break
		}
		for _, name := range f.named[above.name.key.Name] {
			// A manifest of a cluster-scoped kind gets the default namespace here.
			inNoNamespace := above.stored != nil && above.stored.GetNamespace() == ""
			if name.group == above.name.group && name.kind == above.name.kind && (name == above.name || inNoNamespace) {
				found = append(found, foreign{name, above.stored})
			}
		}
		if below = above.stored; above.stored == nil {
			return append(found, f.rootsByLabel(o, above, found)...)
		}
	}
	return found
}

// rootsByLabel is for a user who may not read the composites. Crossplane labels each resource with the name of its
// topmost composite, and of that composite's claim.
func (f foreignComposites) rootsByLabel(o metav1.Object, unread foreign, known []foreign) (found []foreign) {
	for _, label := range []string{labelComposite, labelClaim} {
		if o.GetLabels()[label] == unread.name.key.Name && unread.name.key.Namespace != "" {
			continue // The owner reference has the kind too, so an object of another kind is no match.
		}
		for _, name := range f.named[o.GetLabels()[label]] {
			namespace := cmp.Or(o.GetLabels()["crossplane.io/claim-namespace"], o.GetNamespace())
			doc := cmp.Or(f.change.objects[name], f.change.removed[name])
			isNew := !slices.ContainsFunc(slices.Concat(known, found), func(k foreign) bool { return k.name == name })
			if isNew && (name.key.Namespace == namespace || doc.Text("metadata", "namespace") == "") {
				found = append(found, foreign{name: name})
			}
		}
	}
	return found
}

// ownerOf returns the controller of an object, or else its claim.
func (f foreignComposites) ownerOf(ctx context.Context, o metav1.Object) (foreign, bool) {
	var apiVersion, kind, namespace, name string
	if ref := metav1.GetControllerOfNoCopy(o); ref != nil {
		apiVersion, kind, namespace, name = ref.APIVersion, ref.Kind, o.GetNamespace(), ref.Name
	} else if composite, ok := o.(*unstructured.Unstructured); ok {
		claim := fieldsAt(composite.Object, "spec", "claimRef")
		apiVersion, kind, namespace, name = textAt(claim, "apiVersion"), textAt(claim, "kind"), textAt(claim, "namespace"), textAt(claim, "name")
	}
	group, _, _ := strings.Cut(apiVersion, "/")
	full := nameIn(group, kind, namespace, name)
	if _, known := f.read[full]; !known && name != "" {
		stored, _ := f.readObject(ctx, apiVersion, full) // The labels stand in.
		f.read[full] = foreign{full, stored}
	}
	return f.read[full], name != ""
}

// configOfComposed returns the provider config of an API that a composite in the files controls. Such files name none.
func configOfComposed(ctx context.Context, env *command.Env, files *change) (connection.Ref, bool) {
	cluster, err := connect.Cluster(env)
	apis := &v1alpha1.RestApiList{}
	if err != nil || files.hasOurs() || cluster.List(ctx, apis, client.InNamespace(env.Namespace)) != nil {
		return connection.Ref{}, false
	}
	names := sets.New[string]()
	for _, name := range slices.Concat(sortedNames(files.objects), sortedNames(files.removed)) {
		names.Insert(name.key.Name)
	}
	for i := range apis.Items {
		api := &apis.Items[i]
		if ref := metav1.GetControllerOfNoCopy(api); ref != nil && names.HasAny(ref.Name, api.Labels[labelComposite], api.Labels[labelClaim]) {
			config := scheduling.ConfigOf(api)
			config.Namespace = api.Namespace
			return config, true
		}
	}
	return connection.Ref{}, false
}

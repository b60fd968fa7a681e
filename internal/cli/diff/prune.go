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
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/uuid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configs "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// applyChange makes the overlay and the items what the change leaves of the cluster.
func (p *preview) applyChange(ctx context.Context) {
	p.pruneComposites(ctx)
	p.pruneNamespaces(ctx)
	p.pruneValues(ctx)
	p.apply(ctx, p.change.given)
	p.pruneResources(ctx)
	p.compose(ctx)
	direct := sets.New[fullName]()
	for _, it := range p.items {
		if !it.indirect {
			direct.Insert(it.name())
		}
	}
	p.items = slices.DeleteFunc(p.items, func(it *item) bool { return it.indirect && direct.Has(it.name()) })
	p.pruneConfigs(ctx, p.overlay.pruned)
}

// keptBy returns the annotation or label that keeps a deployment tool from pruning an object, or "".
func keptBy(o metav1.Object) string {
	const flux, argo, helm = "kustomize.toolkit.fluxcd.io/prune", "argocd.argoproj.io/sync-options", "helm.sh/resource-policy"
	switch annotations := o.GetAnnotations(); {
	case annotations[flux] == "disabled", o.GetLabels()[flux] == "disabled":
		return flux
	case strings.Contains(annotations[argo], "Prune=false"):
		return argo
	case annotations[helm] == "keep":
		return helm
	}
	return ""
}

// inForce returns a removed object as the cluster has it. If that cannot be read, it returns the base's manifest.
func (p *preview) inForce(ctx context.Context, name fullName) (o *unstructured.Unstructured, exists bool) {
	doc := p.change.removed[name]
	stored, err := p.readObject(ctx, doc.Text("apiVersion"), name)
	if err != nil || p.stored == nil {
		return &unstructured.Unstructured{Object: doc.Object()}, true
	}
	return stored, stored != nil
}

// stays reports whether a removed object remains in the cluster, and if so adds the result that says why.
func (p *preview) stays(ctx context.Context, name fullName, o metav1.Object) bool {
	if mark := keptBy(o); mark != "" && p.change.removed[name] != nil {
		p.addOther(name, findings{write: Unchanged}, "it is removed from the files, but "+mark+" keeps it from being pruned")
	} else if usage := p.usageOf(ctx, name, o); usage != "" {
		p.addOther(name, findings{problem: Refused}, fmt.Sprintf("it is removed from the files, but the Usage %q blocks its deletion; remove that too, or restore the manifest", usage))
	} else {
		return false
	}
	delete(p.change.removed, name)
	return true
}

// usageOf returns the name of a Crossplane Usage that protects an object and outlasts the change. Usages
// that cannot be read protect nothing, so that no deletion is overlooked.
func (p *preview) usageOf(ctx context.Context, name fullName, o metav1.Object) string {
	if o.GetLabels()["crossplane.io/in-use"] != "true" {
		return ""
	}
	usages, _ := p.listObjects(ctx, groupUsage+"/v1beta1", kindUsage, name.key.Namespace)
	for _, u := range usages {
		if _, composed := composerOf(&u); !composed && usageEnd(u.Object, "of") == name &&
			!p.change.removes(nameIn(groupUsage, kindUsage, u.GetNamespace(), u.GetName())) && !p.change.removes(usageEnd(u.Object, "by")) {
			return u.GetName()
		}
	}
	return ""
}

// usageEnd returns the object in a Usage's spec.of or spec.by.
func usageEnd(usage fields, end string) fullName {
	group, _, _ := strings.Cut(textAt(usage, "spec", end, "apiVersion"), "/")
	namespace := cmp.Or(textAt(usage, "spec", end, "resourceRef", "namespace"), textAt(usage, "metadata", "namespace"))
	return nameIn(group, textAt(usage, "spec", end, "kind"), namespace, textAt(usage, "spec", end, "resourceRef", "name"))
}

// pruneNamespaces removes the resources of each pruned namespace.
func (p *preview) pruneNamespaces(ctx context.Context) {
	for _, name := range sortedNames(p.change.removed) {
		if name.group != groupCore || name.kind != kindNamespace || p.stored == nil {
			continue
		}
		if o, exists := p.inForce(ctx, name); !exists || keptBy(o) != "" {
			continue
		}
		var inside []fullName
		for _, r := range p.stored.Resources {
			if _, composed := composerOf(r); r.GetNamespace() == name.key.Name && !composed {
				inside = append(inside, managedName(string(r.Kind), r))
			}
		}
		for other := range p.storedComposites(ctx) {
			if other.key.Namespace == name.key.Name {
				inside = append(inside, other)
			}
		}
		for _, other := range inside {
			if p.change.objects[other] == nil {
				p.change.removed[other] = nil
			}
		}
		if len(inside) > 0 {
			p.addOther(name, findings{write: Delete, Pruned: true}, "all resources in it are deleted too, whatever protects them from pruning")
		}
	}
}

// valuesMadeBy returns the Secret or ConfigMap that an object is, or the Secrets that an operator makes of it.
func valuesMadeBy(name fullName, doc *input.Document) (values []objectName) {
	switch {
	case doc == nil:
	case name.group == groupCore && (name.kind == kindSecret || name.kind == kindConfigMap):
		values = append(values, name.objectName)
	default:
		for _, secret := range secretsMadeBy(doc) {
			values = append(values, objectName{kindSecret, client.ObjectKey{Namespace: name.key.Namespace, Name: secret}})
		}
	}
	return values
}

// pruneValues hides the pruned Secrets and ConfigMaps from the controllers.
func (p *preview) pruneValues(ctx context.Context) {
	gone := sets.New[objectName]()
	for name, doc := range p.change.removed {
		if values := valuesMadeBy(name, doc); len(values) > 0 && doc.Text("spec", "target", "creationPolicy") != "Orphan" {
			if o, exists := p.inForce(ctx, name); exists && keptBy(o) == "" {
				gone.Insert(values...)
			}
		}
	}
	for name, doc := range p.change.objects {
		gone.Delete(valuesMadeBy(name, doc)...)
	}
	p.edited, p.overlay.pruned = p.edited.Union(gone), gone
}

// pruneResources adds an item for each removed managed resource.
func (p *preview) pruneResources(ctx context.Context) {
	for _, name := range sortedNames(p.change.removed) {
		if name.group != v1alpha1.Group || p.indexOf(name.kind) < 0 {
			continue
		}
		mg := p.storedResource(name)
		if p.stored == nil {
			object := p.change.removed[name].Object()
			schema.Admit(ctx, object) // For the defaults. A fault of the base is no fault of the change.
			mg = p.controllers[p.indexOf(name.kind)].New()
			decode(object, mg)
			mg.SetName(name.key.Name)
			mg.SetNamespace(name.key.Namespace)
			mg.SetUID(uuid.NewUUID())
		}
		if mg == nil {
			p.reportAbsent(name, p.stored.OnlyNamespace)
		} else if !p.stays(ctx, name, mg) {
			p.add(name.objectName, mg, mg).Pruned = true
		}
	}
}

// reportAbsent adds the result for a removed object that a list lacks. The list may be of one namespace only.
func (p *preview) reportAbsent(name fullName, onlyNamespace string) {
	switch {
	case name.hasPlaceholder():
		p.addOther(name, findings{write: Delete}, "it is removed from the files, but its name "+notReplaced)
	case onlyNamespace != "" && onlyNamespace != name.key.Namespace:
		p.addOther(name, findings{failed: true}, fmt.Sprintf("it is removed from the files, but you may list only namespace %q; compare each namespace in a run of its own", onlyNamespace))
	default:
		p.addOther(name, findings{write: Unchanged}, "it is removed from the files, but the cluster does not have it")
	}
}

// remaining returns the managed resources that the cluster has after the change.
func (p *preview) remaining() map[fullName]managedResource {
	all := map[fullName]managedResource{}
	if p.stored != nil {
		for _, r := range p.stored.Resources {
			all[managedName(string(r.Kind), r)] = r.Managed
		}
	}
	for _, it := range p.items {
		if it.Pruned {
			delete(all, it.name())
		}
	}
	for _, it := range p.items {
		if !it.Pruned && !it.unknowns.opaque {
			all[it.name()] = it.mg
		}
	}
	return all
}

// pruneConfigs adds the results for the pruned provider configs, and for the pruned Secrets and
// ConfigMaps that a remaining resource or its provider config reads.
func (p *preview) pruneConfigs(ctx context.Context, values sets.Set[objectName]) {
	if len(p.change.removed) == 0 {
		return
	}
	users, readers := map[fullName][]string{}, map[fullName][]string{}
	read := func(value objectName, reader fullName) {
		if values.Has(value) {
			readers[fullName{groupCore, value}] = append(readers[fullName{groupCore, value}], reader.String())
		}
	}
	for name, mg := range p.remaining() {
		config := configName(scheduling.ConfigOf(mg))
		if users[config] = append(users[config], name.String()); len(values) > 0 {
			for _, value := range valuesReadBy(mg) {
				read(value.objectName, name)
			}
		}
	}
	for config := range users {
		if len(values) == 0 {
			break
		}
		var object fields
		if doc := p.change.objects[config]; doc != nil {
			object = doc.Object()
		} else if stored, _ := p.readObject(ctx, configs.SchemeGroupVersion.String(), config); stored != nil { // Its users report a failure.
			object = stored.Object
		}
		for _, value := range valuesIn(object["spec"], config.key.Namespace) {
			read(value.objectName, config)
		}
	}
	for _, name := range sortedNames(readers) {
		p.addOther(name, findings{write: Delete, Pruned: true}, "it is still read by "+firstOf(readers[name])+"; restore it, or name another one there")
	}
	for _, name := range sortedNames(p.change.removed) {
		if name.group != configs.Group {
			continue
		}
		if o, exists := p.inForce(ctx, name); !exists {
			p.reportAbsent(name, "")
		} else if !p.stays(ctx, name, o) {
			f := findings{write: Delete, Pruned: true}
			if len(users[name]) > 0 {
				f.problem = Refused
				f.note("its deletion waits while it is used by " + firstOf(users[name]) + "; restore it, or give them another provider config")
			}
			p.addOther(name, f)
		}
	}
}

func configName(ref connection.Ref) fullName {
	return nameIn(configs.Group, ref.Kind, ref.Namespace, ref.Name)
}

// firstOf lists a few names for a message.
func firstOf(names []string) string {
	return resource.FirstNAndSomeMore(5, slices.Compact(slices.Sorted(slices.Values(names))))
}

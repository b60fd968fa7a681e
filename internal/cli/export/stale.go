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

package export

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A resourceName identifies a manifest, as a reference does.
type resourceName struct {
	kind gateway.Kind
	name string
}

// A leftover is a manifest in the output folder that imports an object, and that this export did not write.
type leftover struct {
	resourceName

	doc          *input.Document
	externalName string
}

// A folderCheck compares the leftovers of a folder with the gateway.
type folderCheck struct {
	*exporter

	// externalNames has the external name of each manifest in the folder.
	externalNames map[resourceName]string
}

// reportStale warns of the manifests in a folder that would undo a deletion or a renaming at the gateway.
// It deletes none: a file may have been edited or written by hand, and GitOps would prune its resource.
func (e *exporter) reportStale(log *terminal.Log, dir string, drafts []*draft) {
	check, written := folderCheck{e, map[resourceName]string{}}, map[string]bool{}
	for _, d := range drafts {
		check.externalNames[resourceName{d.kind, d.name}], written[fileName(d.kind, d.name)] = meta.GetExternalName(d.resource), true
	}
	leftovers := e.readLeftovers(log, dir, written)
	for _, l := range leftovers {
		check.externalNames[l.resourceName] = cmp.Or(check.externalNames[l.resourceName], l.externalName)
	}
	for _, l := range leftovers {
		parent := check.parentOf(l)
		if !check.hasListed(l.kind, parent) || check.ownsListedObject(l) {
			continue
		}
		switch id, found := check.find(l, parent); {
		case !found:
			log.Warnf("%s: the gateway has no %s %q, and applying this manifest can create it; if it was deleted on purpose, remove the manifest", l.doc.Place(), l.kind, l.externalName)
		case e.softDeleted[gateway.APIKeyParent{Kind: l.kind, Handle: l.externalName}]:
			log.Warnf("%s: %s %q is soft-deleted, and applying this manifest can bring it back with its tokens and keys; if it was deleted on purpose, remove the manifest", l.doc.Place(), l.kind, l.externalName)
		case e.names[id] != "":
			log.Warnf("%s: %s %q is now in %s; keep only one of the two manifests", l.doc.Place(), l.kind, l.externalName, fileName(l.kind, e.names[id]))
		}
	}
}

// readLeftovers leaves out subfolders, as kubectl apply -f does. It goes by the content of files, because
// users rename and merge exported files.
func (e *exporter) readLeftovers(log *terminal.Log, dir string, written map[string]bool) (all []leftover) {
	const unchecked = "%s; so it is unknown whether the gateway still has the objects of %s"
	entries, err := os.ReadDir(dir)
	if err != nil {
		log.Warnf(unchecked, err, "the folder's other files")
	}
	for _, entry := range entries {
		file := filepath.Join(dir, entry.Name())
		if written[entry.Name()] || !isManifestFile(file) {
			continue
		}
		text, err := input.Text(file, nil)
		if err != nil {
			log.Warnf(unchecked, err, "this file")
		}
		if !strings.Contains(text, gatewayv1alpha1.Group) {
			continue // Another tool's file need not be valid YAML.
		}
		for doc, err := range input.Parse(file, text) {
			if err != nil {
				log.Warnf(unchecked, err, "this file")
			} else if l, ok := e.leftover(doc); ok {
				all = append(all, l)
			}
		}
	}
	return all
}

func isManifestFile(file string) bool {
	// Opening a pipe would wait for ever.
	info, err := os.Stat(file)
	return err == nil && info.Mode().IsRegular() && slices.Contains([]string{".yaml", ".yml", ".json"}, strings.ToLower(filepath.Ext(file)))
}

// leftover reports whether a document imports an object through this export's provider config.
func (e *exporter) leftover(doc *input.Document) (leftover, bool) {
	l := leftover{
		resourceName: resourceName{gateway.Kind(doc.Text("kind")), doc.Text("metadata", "name")},
		doc:          doc, externalName: doc.Text("metadata", "annotations", meta.AnnotationKeyExternalName),
	}
	config := &xpv2.ProviderConfigReference{
		Kind: cmp.Or(doc.Text("spec", "providerConfigRef", "kind"), v1alpha1.ClusterProviderConfigKind),
		Name: cmp.Or(doc.Text("spec", "providerConfigRef", "name"), connect.DefaultConfig),
	}
	// In another namespace, a ProviderConfig of the same name may lead to another gateway.
	sameConfig := e.usesConfig(config) && (config.Kind != v1alpha1.ProviderConfigKind || e.namespaceOf(doc) == e.options.namespace)
	isManaged := strings.HasPrefix(doc.Text("apiVersion"), gatewayv1alpha1.Group+"/") && slices.Contains(gateway.ManagedKinds(), l.kind)
	return l, isManaged && sameConfig && l.externalName != ""
}

func (e *exporter) namespaceOf(doc *input.Document) string {
	return cmp.Or(doc.Text("metadata", "namespace"), e.options.namespace)
}

// parentOf returns the parent of a subscription or key. The handle is empty if the folder does not tell it.
func (c folderCheck) parentOf(l leftover) gateway.APIKeyParent {
	field := func(keys ...string) string { return l.doc.Text(append([]string{"spec", "forProvider"}, keys...)...) }
	kind, handle, ref := cmp.Or(gateway.Kind(field("apiKind")), gateway.KindRestAPI), field("apiId"), field("apiIdRef", "name")
	if l.kind == gateway.KindAPIKey {
		kind, handle, ref = cmp.Or(gateway.Kind(field("parent", "kind")), kind), field("parent", "id"), field("parent", "idRef", "name")
	}
	return gateway.APIKeyParent{Kind: kind, Handle: cmp.Or(handle, c.externalNames[resourceName{kind, ref}])}
}

// hasListed reports whether the export would have seen an object, if the gateway had it.
func (c folderCheck) hasListed(kind gateway.Kind, parent gateway.APIKeyParent) bool {
	switch {
	case c.objects.Failed[kind] != nil:
		return false
	case c.options.api == "":
		return true
	case kind == gateway.KindSubscription, kind == gateway.KindAPIKey:
		// An API that is gone has no subscriptions and keys.
		exists := c.listed[objectID{gateway.KindRestAPI, parent.Handle}]
		return parent.Kind == gateway.KindRestAPI && parent.Handle != "" && (parent.Handle == c.options.api || !exists)
	}
	return slices.Contains(kindsOfAPI, kind)
}

// ownsListedObject reports whether the manifest's resource has an object at the gateway. A replaced
// subscription or a rotated key has another ID than its manifest.
func (c folderCheck) ownsListedObject(l leftover) bool {
	r := c.cluster.Get(l.kind, c.namespaceOf(l.doc), l.name)
	return r != nil && r.Owns && c.listed[objectID{l.kind, r.ID}]
}

// find returns the object that a manifest imports. The ID is empty if several objects could be meant.
func (c folderCheck) find(l leftover, parent gateway.APIKeyParent) (id objectID, found bool) {
	switch {
	case l.kind == gateway.KindAPIKey && parent.Handle == "":
		return objectID{}, slices.ContainsFunc(c.objects.Keys, func(k inventory.Key) bool { return k.Name == l.externalName })
	case l.kind == gateway.KindAPIKey:
		id = objectID{l.kind, inventory.KeyID(parent, l.externalName)}
	case l.kind == gateway.KindCertificate:
		i := slices.IndexFunc(c.objects.Certificates, func(bundle gateway.Certificate) bool { return bundle.Name == l.externalName })
		if i < 0 {
			return objectID{}, false
		}
		id = objectID{l.kind, c.objects.Certificates[i].ID}
	default:
		id = objectID{l.kind, l.externalName}
	}
	return id, c.listed[id]
}

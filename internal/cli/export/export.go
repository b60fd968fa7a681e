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
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// maxName leaves room for the kind in a file name, and for the suffix of a Secret's name.
const maxName = 200

type options struct {
	// api narrows the export to one API, unless it is empty.
	api    string
	manage bool
	// takeOver includes the objects whose owner is not in the cluster.
	takeOver bool

	// namespace is where the manifests will be applied. They name it only if setNamespace is true.
	namespace    string
	setNamespace bool
	// config is nil for the default provider config.
	config *xpv2.ProviderConfigReference

	expressionsDenied, certificatesAllowed bool
}

// An exporter turns the objects of a gateway into manifests. It sends no request and writes nothing.
type exporter struct {
	objects  *inventory.Gateway
	cluster  *inventory.Cluster
	options  options
	progress func(label string, total int) *terminal.Progress

	// names has the resource of each object that other manifests can refer to.
	names map[objectID]string
	// listed has every object that was read, with or without a manifest.
	listed map[objectID]bool
	// softDeleted has the APIs that were deleted on purpose, and that no manifest may bring back.
	softDeleted map[gateway.APIKeyParent]bool
}

type objectID struct {
	kind gateway.Kind
	id   string
}

// A candidate is an object of the gateway that may get a manifest.
type candidate struct {
	// id is unique within the kind, and is the ID that the cluster's resources know the object by.
	id, externalName string
	// title names the object in a message, after its kind.
	title string
	// name is the text that the resource is named after. If hashed is true, the text is not
	// expected to be unique.
	name   string
	hashed bool

	created time.Time
	// owner is the owner that the object itself names, if any.
	owner string
	// partOf describes the owner of an object that cannot have a manifest of its own, even with --take-over.
	partOf string
	// unwanted is true if --api leaves the object out, or no manifest can describe it. Its name is still
	// reserved, so that all exports of a gateway agree on names.
	unwanted bool

	// unknown has the fields that no manifest can have, for a kind whose import does not erase them unasked.
	unknown []string

	// build sets the draft's resource, without metadata and management policies.
	build func(d *draft) error
}

// A draft is the manifest of one object.
type draft struct {
	kind        gateway.Kind
	title, name string
	resource    resource.ModernManaged
	// formerOwner is the owner that the object names, under --take-over.
	formerOwner string

	// notes tell the user how the resource will behave.
	notes []string
	// needs are the things that the user must do before the resource can manage its object.
	needs []string
	// flaws are the reasons why the manifest cannot be applied as it is.
	flaws []string
}

// A skip is an object that has another owner.
type skip struct {
	kind         gateway.Kind
	title, owner string
	// canTakeOver is true if --take-over would export the object.
	canTakeOver bool
}

type result struct {
	// drafts are sorted by kind, such that a resource follows those that it refers to, and by name.
	drafts  []*draft
	skipped []skip
}

func (e *exporter) run(ctx context.Context) (r result) {
	e.names, e.listed, e.softDeleted = map[objectID]string{}, map[objectID]bool{}, e.objects.SoftDeleted()
	candidatesOf := map[gateway.Kind]func() []candidate{
		gateway.KindCertificate: e.certificates, gateway.KindManagedSecret: e.secrets,
		gateway.KindSubscriptionPlan: e.plans, gateway.KindRestAPI: e.apis, gateway.KindSubscription: e.subscriptions,
		gateway.KindMCP: e.mcps, gateway.KindLLMProviderTemplate: e.templates, gateway.KindLLMProvider: e.providers,
		gateway.KindLLMProxy: e.proxies, gateway.KindAgent: e.agents, gateway.KindGraphQLAPI: e.graphQLAPIs, gateway.KindAPIKey: e.keys,
	}
	for _, t := range e.objects.Templates {
		// Built-in templates are no candidates.
		e.listed[objectID{gateway.KindLLMProviderTemplate, t.Metadata.Name}] = true
	}
	for _, kind := range gateway.ManagedKinds() {
		candidates, first := candidatesOf[kind](), len(r.drafts)
		progress := e.progress("Checking the manifests of kind "+string(kind), len(candidates))
		for i, name := range e.chooseNames(kind, candidates) {
			progress.Step()
			c := candidates[i]
			e.listed[objectID{kind, c.id}] = true
			if c.unwanted {
				continue
			}
			switch owner := e.ownerOf(kind, c, name); {
			case owner != "":
				r.skipped = append(r.skipped, skip{kind: kind, title: c.title, owner: owner})
			case c.owner != "" && !e.options.takeOver:
				r.skipped = append(r.skipped, skip{kind: kind, title: c.title, owner: c.owner, canTakeOver: true})
			default:
				r.drafts = append(r.drafts, e.draft(ctx, kind, c, name))
			}
		}
		progress.End()
		slices.SortFunc(r.drafts[first:], func(a, b *draft) int { return cmp.Compare(a.name, b.name) })
	}
	return r
}

// chooseNames returns a name for each candidate. Of several objects that resemble one name, the
// oldest gets it, so that a new object never renames a resource.
func (e *exporter) chooseNames(kind gateway.Kind, candidates []candidate) []string {
	byAge := make([]int, len(candidates))
	for i := range byAge {
		byAge[i] = i
	}
	slices.SortStableFunc(byAge, func(a, b int) int { return candidates[a].created.Compare(candidates[b].created) })

	names, used := make([]string, len(candidates)), map[string]bool{}
	for _, i := range byAge {
		c := candidates[i]
		name, identity := manifest.Name(c.name), c.id
		if c.hashed || len(name) > maxName {
			name = manifest.HashedName(c.name, identity)
		}
		if former, ok := record.ParseOwner(c.owner); ok && e.options.takeOver && c.partOf == "" {
			// With its former name, namespace and cluster ID, a resource is the owner already.
			name = manifest.Name(former.Name[:min(len(former.Name), maxName)])
		}
		for used[name] || e.servesAnother(kind, c, name) {
			identity += "+"
			name = manifest.HashedName(c.name, identity)
		}
		names[i], used[name] = name, true
	}
	return names
}

// servesAnother reports whether applying a manifest with a name would overwrite the resource of
// another object, such as an API with the same handle on another gateway.
func (e *exporter) servesAnother(kind gateway.Kind, c candidate, name string) bool {
	existing := e.cluster.Get(kind, e.options.namespace, name)
	if existing == nil || slices.Contains(e.cluster.Observers(kind, c.id, c.created), existing) {
		return false
	}
	// The resource may come from an earlier export, and have no status yet.
	return meta.GetExternalName(existing) != c.externalName || !e.usesConfig(existing.GetProviderConfigReference())
}

// usesConfig reports whether a reference, which may be nil, names the provider config of the export.
func (e *exporter) usesConfig(ref *xpv2.ProviderConfigReference) bool {
	byDefault := &xpv2.ProviderConfigReference{Kind: v1alpha1.ClusterProviderConfigKind, Name: connect.DefaultConfig}
	return *cmp.Or(ref, byDefault) == *cmp.Or(e.options.config, byDefault)
}

// ownerOf describes an owner from which no export takes an object, or returns "".
func (e *exporter) ownerOf(kind gateway.Kind, c candidate, name string) string {
	for _, r := range e.cluster.Observers(kind, c.id, c.created) {
		// A subscription can have only one resource, even if that only observes.
		another := r.GetNamespace() != e.options.namespace || r.GetName() != name
		if r.Owns || kind == gateway.KindSubscription && another {
			return r.String()
		}
	}
	return c.partOf
}

func (e *exporter) draft(ctx context.Context, kind gateway.Kind, c candidate, name string) *draft {
	d := &draft{kind: kind, title: c.title, name: name, formerOwner: c.owner}
	if err := c.build(d); err != nil {
		d.flaws = append(d.flaws, err.Error())
	}
	if len(c.unknown) > 0 {
		d.notes = append(d.notes, "the manifest lacks fields that this provider does not know: "+strings.Join(c.unknown, ", "))
	}
	mg := d.resource
	mg.GetObjectKind().SetGroupVersionKind(gatewayv1alpha1.SchemeGroupVersion.WithKind(string(kind)))
	mg.SetName(name)
	if e.options.setNamespace {
		mg.SetNamespace(e.options.namespace)
	}
	meta.SetExternalName(mg, c.externalName)
	mg.SetProviderConfigReference(e.options.config)
	if !e.options.manage {
		d.needs = nil
	}
	if !e.manages(d) {
		mg.SetManagementPolicies(xpv2.ManagementPolicies{xpv2.ManagementActionObserve})
	}
	if d.formerOwner != "" {
		e.takeOver(d)
	}
	for _, problem := range schema.Check(ctx, mg) {
		d.flaws = append(d.flaws, "the API server would refuse "+problem.String())
	}
	if len(d.flaws) == 0 {
		e.names[objectID{kind, c.id}] = name
	}
	return d
}

func (e *exporter) manages(d *draft) bool { return e.options.manage && len(d.needs) == 0 }

// reference returns a reference to the manifest of an object, or nil if the export has none.
func (e *exporter) reference(kind gateway.Kind, id string) *gatewayv1alpha1.Reference {
	if name, ok := e.names[objectID{kind, id}]; ok {
		return &gatewayv1alpha1.Reference{Name: name}
	}
	return nil
}

// compared adds the result of the controllers' comparison of a manifest with its object.
func (d *draft) compared(paths []string, err error) error {
	if len(paths) > 0 {
		d.flaws = append(d.flaws, "the manifest differs from the gateway in "+strings.Join(paths, ", "))
	}
	return err
}

// lacks adds the fields of the object that no manifest can have.
func (d *draft) lacks(unknown []string) {
	if len(unknown) == 0 {
		return
	}
	d.notes = append(d.notes, "the manifest lacks fields that this provider does not know, so the resource reports Drifted: "+strings.Join(unknown, ", "))
	d.needf("an update would erase the unknown fields; upgrade the provider, or set spec.unknownFields to Erase")
}

func (d *draft) needf(format string, args ...any) {
	d.needs = append(d.needs, fmt.Sprintf(format, args...))
}

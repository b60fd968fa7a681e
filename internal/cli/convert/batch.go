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

package convert

import (
	"cmp"
	"context"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"go.yaml.in/yaml/v4"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Kubernetes' own kinds that objects refer to.
const (
	kindSecret    gateway.Kind = "Secret"
	kindConfigMap gateway.Kind = "ConfigMap"
)

type options struct {
	manage, create bool
	// namespace is for objects that name none. It may be empty, which leaves the choice to kubectl.
	namespace string
	config    *xpv2.ProviderConfigReference
}

type key struct {
	kind            gateway.Kind
	namespace, name string
}

// A batch is the whole input. It does no I/O.
type batch struct {
	options

	objects []*object
	skipped []*input.Error
	// atGateway is nil if no gateway was asked.
	atGateway *index

	// byHandle finds an object by the name that its source has, and byID by its ID at the gateway.
	byHandle, byID map[key]*object
	configMaps     map[key]*input.Document
	// plans has the input's plans by ID, or by name if they are new.
	plans map[key]*sharedPlan
	// taken has the names in the output, and those of the Secrets that the input has or refers to.
	taken map[key]bool
}

func newBatch(o options) *batch {
	return &batch{options: o, byHandle: map[key]*object{}, byID: map[key]*object{}, configMaps: map[key]*input.Document{}, plans: map[key]*sharedPlan{}, taken: map[key]bool{}}
}

func (b *batch) add(doc *input.Document) error {
	s := detect(doc)
	at := key{gateway.Kind(doc.Text("kind")), cmp.Or(doc.Text("metadata", "namespace"), b.namespace), doc.Text("metadata", "name")}
	b.reserveSecrets(doc.Root, at.namespace)
	switch {
	case s.foreign:
		b.skipped = append(b.skipped, doc.Errorf("kind", "%s is not converted; keep it as it is", cmp.Or(strings.TrimSpace(doc.Text("apiVersion")+" "+doc.Text("kind")), "the document")))
		switch at.kind { //nolint:exhaustive // The gateway's kinds are not foreign.
		case kindConfigMap:
			b.configMaps[at] = doc
		case kindSecret:
			b.taken[at] = true
		}
		return nil
	case s.kind == "" && doc.Text("openapi")+doc.Text("swagger") != "":
		return doc.Errorf("", "this is an OpenAPI document; use kubectl apiplatform openapi")
	case s.kind == "" && at.kind == "":
		return doc.Errorf("", "the document has no kind; add one of %v", kinds)
	case s.kind == "":
		return doc.Errorf("kind", "the kind %.60q is not one of %v", at.kind, kinds)
	}
	o := newObject(b, doc, s, at.namespace)
	if o.handle == "" {
		return doc.Errorf("metadata", "the %s has no name; set %s", s.kind, o.namePath())
	}
	at = key{o.kind, o.namespace, o.identity()}
	if first := b.byHandle[at]; first != nil {
		return doc.Errorf("", "%s %q is already in %s:%d; remove or rename one of the two", o.kind, o.handle, first.doc.File, first.doc.Line(""))
	}
	b.byHandle[at] = o
	b.objects = append(b.objects, o)
	return nil
}

// reserveSecrets keeps a generated Secret from replacing a Secret that a valueFrom names.
func (b *batch) reserveSecrets(n *yaml.Node, namespace string) {
	if n == nil {
		return
	}
	for _, ref := range []*yaml.Node{input.Field(n, "valueFrom"), input.Field(n, "valueFrom", "secretKeyRef")} {
		if name := textOf(ref, "name"); name != "" {
			b.taken[key{kindSecret, cmp.Or(textOf(ref, "namespace"), namespace), name}] = true
		}
	}
	for _, child := range n.Content {
		b.reserveSecrets(child, namespace)
	}
}

// convert calls step after each object. It fails only if the context ends.
func (b *batch) convert(ctx context.Context, step func()) error {
	slices.SortStableFunc(b.objects, byKind)
	// Valid names first, so that no object loses its name to one that had to be made valid.
	for _, valid := range []bool{true, false} {
		for _, o := range b.objects {
			if (manifest.Name(o.handle) == o.handle) == valid {
				o.name = b.claim(o.kind, o.namespace, o.handle, o.identity())
			}
		}
	}
	b.identify()
	b.outdatedPlansLast()
	for _, o := range b.objects {
		if err := ctx.Err(); err != nil {
			return err
		}
		o.convert(ctx)
		step()
	}
	return nil
}

func byKind(x, y *object) int { return slices.Index(kinds, x.kind) - slices.Index(kinds, y.kind) }

// claim returns a valid name that resembles text, and that no other object of the kind has.
func (b *batch) claim(kind gateway.Kind, namespace, text, identity string) string {
	at := key{kind, namespace, manifest.Name(text)}
	for ; b.taken[at]; identity += "+" {
		at.name = manifest.HashedName(text, identity)
	}
	b.taken[at] = true
	return at.name
}

func (b *batch) converted() []*object {
	return slices.DeleteFunc(slices.Clone(b.objects), func(o *object) bool { return len(o.resources) == 0 })
}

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
	"context"
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"go.yaml.in/yaml/v4"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// fields is a JSON object. Resources are built untyped, so that the CRD's schema judges the input's
// values and names the field that is wrong.
type fields = map[string]any

// An object is a document on its way to a managed resource.
type object struct {
	shape

	batch *batch
	doc   *input.Document
	spec  *yaml.Node
	// handle is the name in the source, and name is metadata.name of the resource.
	handle, namespace, name string
	// id is the gateway's ID of a plan, subscription or key, or its name of a certificate. api is a subscription's API.
	id, api string
	// sameAs is the earlier object whose resource stands for this plan too, or nil.
	sameAs *object

	// resources are the observed ManagedSecrets that the resource needs, and then the resource. There
	// are none if the object was refused, or has sameAs.
	resources []runtime.Object
	// secret has the object's literal secrets, or is nil.
	secret *corev1.Secret
	// observed maps the handles of secrets that are only at the gateway to names of ManagedSecrets.
	observed map[string]string

	errors, alerts, warnings, notes []*input.Error
}

func newObject(b *batch, doc *input.Document, s shape, namespace string) *object {
	o := &object{shape: s, batch: b, doc: doc, namespace: namespace, spec: input.Field(doc.Root, "spec"), handle: doc.Text("metadata", "name")}
	if s.flat {
		// Such a body has only one of these three.
		o.spec, o.handle = doc.Root, doc.Text("name")+doc.Text("planName")+doc.Text("apiId")
		if application := doc.Text("applicationId"); application != "" {
			o.handle += "-" + application
		}
	}
	return o
}

// identity tells objects of a kind apart. A key's name is unique only within its parent, and
// a request body may have no name of its own.
func (o *object) identity() string {
	if o.kind == gateway.KindAPIKey {
		return o.text("parentRef", "kind") + "/" + o.text("parentRef", "name") + "/" + o.handle
	}
	if o.flat && o.statedID() != "" {
		return o.statedID()
	}
	return o.handle
}

// text returns a scalar of the spec, or "".
func (o *object) text(keys ...string) string { return textOf(o.spec, keys...) }

func textOf(n *yaml.Node, keys ...string) string {
	if n = input.Field(n, keys...); input.IsNull(n) {
		return ""
	}
	return n.Value
}

// path returns the path in the document of a field of the spec.
func (o *object) path(field string) string {
	if o.flat {
		return field
	}
	return join("spec", field)
}

func join(path, field string) string { return strings.Trim(path+"."+field, ".") }

func (o *object) namePath() string {
	if o.flat {
		return "name"
	}
	return "metadata.name"
}

func (o *object) idPath() string {
	if o.flat {
		return "id"
	}
	return "status.id"
}

// reference returns a reference to a converted object in the same namespace, or nil.
func (o *object) reference(kind gateway.Kind, handle string) fields {
	if target := o.batch.byHandle[key{kind, o.namespace, handle}]; target != nil && len(target.resources) > 0 {
		return fields{"name": target.name}
	}
	return nil
}

// A draft is the part of a resource that depends on its kind.
type draft struct {
	forProvider  fields
	externalName string
	observeOnly  bool
	// connectionSecret receives a generated value.
	connectionSecret string
}

func (o *object) convert(ctx context.Context) {
	if o.spec == nil || o.spec.Kind != yaml.MappingNode {
		o.errors = nil // A missing ID is beside the point.
		o.refuse("spec", "must be an object with the %s's fields", o.kind)
		return
	}
	d := o.draft()
	o.checkExists(&d)
	o.checkProgrammed()
	d.observeOnly = d.observeOnly || !o.batch.manage && !o.batch.create
	metadata := o.metadata(d.forProvider)
	if len(o.errors) > 0 {
		return
	}
	resource := o.admit(ctx, o.kind, o.name, metadata, d)
	secrets := o.observedSecrets(ctx)
	if len(o.errors) > 0 || o.sharePlan(d) {
		return
	}
	o.resources = slices.Concat(secrets, []runtime.Object{resource})
	for handle, name := range o.observed {
		o.batch.byHandle[key{gateway.KindManagedSecret, o.namespace, handle}] = &object{name: name, resources: secrets}
	}
	if config := o.batch.config; config != nil && config.Kind == configv1alpha1.ProviderConfigKind && o.namespace != o.batch.namespace {
		o.warn("metadata.namespace", "is %s, which needs a ProviderConfig %q of its own", o.namespace, config.Name)
	}
}

// admit returns the typed resource, or refuses the object if the API server would.
func (o *object) admit(ctx context.Context, kind gateway.Kind, name string, metadata fields, d draft) runtime.Object {
	metadata["name"], metadata["namespace"] = name, o.namespace
	// An external name that the provider would not choose itself makes a resource import the object.
	if d.externalName != "" && (!o.batch.create || d.observeOnly || d.externalName != name) {
		set(metadata, "annotations", meta.AnnotationKeyExternalName, d.externalName)
	}
	spec := fields{"forProvider": d.forProvider}
	if d.observeOnly {
		spec["managementPolicies"] = xpv2.ManagementPolicies{xpv2.ManagementActionObserve}
	}
	if d.connectionSecret != "" {
		spec["writeConnectionSecretToRef"] = fields{"name": d.connectionSecret}
	}
	if o.batch.config != nil {
		spec["providerConfigRef"] = o.batch.config
	}
	gvk := v1alpha1.SchemeGroupVersion.WithKind(string(kind))
	untyped := fields{"apiVersion": gvk.GroupVersion().String(), "kind": gvk.Kind, "metadata": metadata, "spec": spec}
	problems := schema.Check(ctx, untyped)
	for _, p := range problems {
		path := p.Field
		if field, ok := strings.CutPrefix(path, "spec.forProvider"); ok {
			path = o.path(strings.TrimPrefix(field, "."))
		}
		o.refuse(path, "is not valid: %s", p.Cause)
	}
	if len(problems) > 0 {
		return nil
	}
	resource, err := typed(gvk.Kind, untyped)
	if err != nil {
		o.refuse("", "cannot be converted: %s", err)
	}
	return resource
}

// typed gives a resource the order of fields that its type has.
func typed(kind string, untyped fields) (runtime.Object, error) {
	resource, err := manifest.Scheme().New(v1alpha1.SchemeGroupVersion.WithKind(kind))
	if err != nil {
		return nil, err
	}
	raw, err := json.Marshal(untyped)
	if err != nil {
		return nil, err
	}
	return resource, json.Unmarshal(raw, resource)
}

func set(parent fields, group, name, value string) {
	if parent[group] == nil {
		parent[group] = map[string]string{}
	}
	if values, ok := parent[group].(map[string]string); ok {
		values[name] = value
	}
}

var (
	// setByServer lists the metadata that describes the source's life in a cluster.
	setByServer = []string{"uid", "resourceVersion", "generation", "creationTimestamp", "managedFields", "finalizers", "selfLink"}
	// bookkeeping matches the records of kubectl, which can hold literal secrets, and of controllers.
	bookkeeping = regexp.MustCompile(`^(kubectl\.kubernetes\.io/last-applied-configuration$|(gateway\.)?(apiplatform\.)?crossplane\.io/|` +
		`gateway\.api-platform\.wso2\.com/(artifact-id$|.*last-applied|.*fingerprint$))`)
	// tracking matches the keys by which deployment tools would claim, and then prune, a new resource.
	tracking = regexp.MustCompile(`^(app\.kubernetes\.io/(instance|managed-by)$|[^/]*(argoproj\.io|fluxcd\.io|helm\.sh|applyset\.kubernetes\.io)/)`)
)

// metadata returns the resource's labels and annotations. Those that the gateway stores go into
// forProvider instead.
func (o *object) metadata(forProvider fields) fields {
	metadata := fields{}
	if o.flat {
		return metadata
	}
	for name := range input.Fields(o.doc.Root) {
		if !slices.Contains([]string{"apiVersion", "kind", "metadata", "spec", "status"}, name.Value) {
			o.warn(name.Value, "is dropped, because it is outside spec")
		}
	}
	_, atGateway := o.schema().Properties["labels"]
	for name, value := range input.Fields(input.Field(o.doc.Root, "metadata")) {
		path := "metadata." + name.Value
		switch {
		case input.IsNull(value), name.Value == "name", name.Value == "namespace", slices.Contains(setByServer, name.Value):
		case name.Value == "deletionTimestamp":
			o.refuse(path, "is set, so the operator is about to delete the object; remove the field to keep the object")
		case name.Value != "labels" && name.Value != "annotations" || value.Kind != yaml.MappingNode:
			o.warn(path, "is dropped")
		default:
			for entry, text := range input.Fields(value) {
				switch {
				case text.Kind != yaml.ScalarNode:
					o.refuse(join(path, entry.Value), "must be text")
				case bookkeeping.MatchString(entry.Value), !atGateway && tracking.MatchString(entry.Value):
					// Without the kind, a record that every object has takes one line.
					at := join(path, entry.Value)
					o.notes = append(o.notes, o.doc.Errorf(at, "%s is dropped, because it is another tool's record", at))
				case atGateway:
					set(forProvider, name.Value, entry.Value, textOf(text))
				default:
					set(metadata, name.Value, entry.Value, textOf(text))
				}
			}
		}
	}
	return metadata
}

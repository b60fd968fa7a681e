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
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/uuid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
)

const (
	kindConfigMap = "ConfigMap"
	kindNamespace = "Namespace"
)

// A manifest is a managed resource, a Secret, a ConfigMap or a Namespace in a file.
type manifest struct {
	doc *input.Document
	objectName

	// source is true if the document is not the Secret, but a sealed or external secret that it is made of.
	source bool
	// twice is the place of a second Secret or ConfigMap of this name in a folder.
	twice string
	// asInBase is true if the files before the change had the same document.
	asInBase bool
}

type objectName struct {
	kind string
	key  client.ObjectKey
}

func (m manifest) isResource() bool { return groupOf(m.doc) == v1alpha1.Group }

func (m manifest) hasValues() bool {
	return m.source || groupOf(m.doc) == "v1" && (m.kind == kindSecret || m.kind == kindConfigMap)
}

func (m manifest) isNamespace() bool { return groupOf(m.doc) == "v1" && m.kind == kindNamespace }

// firstResource returns the first managed resource or product that shows its provider config.
func firstResource(all []manifest) *manifest {
	for i, m := range all {
		if (m.isResource() || m.kind == kindProduct) && !hasPlaceholder(placeholdersOf(m.doc), m.key.Namespace+m.doc.Text("spec", "providerConfigRef", "kind")+m.doc.Text("spec", "providerConfigRef", "name")) {
			return &all[i]
		}
	}
	return nil
}

// readManifests reports each bad document, and returns the others.
func (t *tree) readManifests(ctx context.Context, env *command.Env, paths []string) []manifest {
	l := loader{tree: t, namespace: connect.Namespace(env), onlyNamespace: env.Namespace, first: map[objectName]int{}, ignored: sets.New[string](), hazards: map[string][]string{}}
	files := input.Reader{Stdin: env.Stdin, Concerns: concernsDiff, Kustomize: true, Warn: func(e *input.Error) { env.Log.Warnf("%s", e) }}
	for doc, err := range files.Read(paths) {
		if err == nil {
			doc, err = t.asKubectl(doc)
		}
		if err == nil {
			if err = l.add(ctx, doc); err != nil && t.isBase {
				// The change may be the one that corrects this object.
				env.Log.Warnf("in the base: %s", err)
				continue
			}
		}
		if err != nil && !(t.mayBeEmpty && errors.Is(err, input.ErrEmptyFolder)) {
			env.Log.Errorf("%s", err)
		}
	}
	if len(l.ignored) > 0 && !t.isBase {
		env.Log.Infof("Ignored the objects of these kinds: %s", strings.Join(sets.List(l.ignored), ", "))
	}
	if !t.isBase {
		for _, warning := range slices.Sorted(maps.Keys(l.hazards)) {
			env.Log.Warnf("%s %s", warning, firstOf(l.hazards[warning]))
		}
	}
	return l.all
}

// asKubectl gives a manifest the meaning that kubectl gives it, and refuses one whose apply would fail.
func (t *tree) asKubectl(doc *input.Document) (*input.Document, error) {
	if groupOf(doc) == "" {
		return doc, nil
	}
	read, err := t.kubectl.Read(doc)
	// The change may correct the base, and a folder may have templates.
	if err != nil && (t.isBase || doc.Found && !concernsDiff(doc.Source)) {
		return doc, nil
	}
	return read, err
}

// A loader sorts documents into manifests and others.
type loader struct {
	tree *tree
	// namespace is for objects that name none, and onlyNamespace is that of -n.
	namespace, onlyNamespace string

	all []manifest
	// first has indexes of all.
	first   map[objectName]int
	ignored sets.Set[string]
	// hazards has the objects that each warning of argoCDHazards is about.
	hazards map[string][]string
}

func (l *loader) add(ctx context.Context, doc *input.Document) error {
	m := manifest{doc: doc, objectName: objectName{doc.Text("kind"), client.ObjectKey{Namespace: cmp.Or(doc.Text("metadata", "namespace"), l.namespace), Name: doc.Text("metadata", "name")}}}
	switch {
	case (groupOf(doc) == "" || m.kind == "") && isForeign(doc):
		return nil
	case groupOf(doc) == "" || m.kind == "":
		return doc.Errorf("", "this is no manifest, since it lacks apiVersion or kind")
	case hasPlaceholder(withoutFlux, m.kind):
		l.ignored.Insert("(encrypted)")
		return nil
	}
	if err := checkGroup(ctx, doc); err != nil {
		return err
	}
	for _, warning := range argoCDHazards(doc) {
		l.hazards[warning] = append(l.hazards[warning], m.kind+" "+m.key.String())
	}
	if isComposite, err := l.tree.record(m, l.onlyNamespace); isComposite {
		return err
	}
	made := secretsMadeBy(doc)
	for _, name := range made {
		l.all = append(l.all, manifest{doc: doc, objectName: objectName{kindSecret, client.ObjectKey{Namespace: m.key.Namespace, Name: name}}, source: true})
	}
	switch i, twice := l.first[m.objectName]; {
	case len(made) > 0:
	case isBundle(doc):
		// A Bundle's target has its name, in any namespace.
		for field, kind := range map[string]string{"configMap": kindConfigMap, "secret": kindSecret} {
			if input.Field(doc.Root, "spec", "target", field) != nil {
				l.all = append(l.all, manifest{doc: doc, objectName: objectName{kind, client.ObjectKey{Name: m.key.Name}}, source: true})
			}
		}
	case m.isNamespace():
		m.key.Namespace = ""
		l.all = append(l.all, m)
	case !m.isResource() && !m.hasValues():
		// A provider config in a file is ignored too. It could send a Secret of the cluster anywhere.
		l.ignored.Insert(m.kind)
	case l.onlyNamespace != "" && m.key.Namespace != l.onlyNamespace && !hasPlaceholder(withFlux, m.key.Namespace):
		return doc.Errorf("metadata.namespace", "the namespace is %q, but -n is %q; remove either", m.key.Namespace, l.onlyNamespace)
	case twice && m.hasValues() && doc.Found:
		// Other applications in a repository may each have one, and get their namespaces elsewhere.
		l.all[i].twice = doc.Place()
	case twice && m.key.Name != "":
		return doc.Errorf("metadata.name", "%s %s is also at %s; remove or rename one of the two, or compare each overlay in a run of its own, with -k", m.kind, m.key, l.all[i].doc.Place())
	default:
		l.all, l.first[m.objectName] = append(l.all, m), len(l.all)
	}
	return nil
}

// apply puts the manifests into the overlay, and adds an item for each resource that they concern.
func (p *preview) apply(ctx context.Context, given []manifest) {
	progress := p.env.Log.Progress("Checking the manifests", len(given))
	defer progress.End()
	inFiles := sets.New[objectName]()
	for _, m := range given {
		switch inFiles.Insert(m.objectName); {
		case m.isResource():
			p.applyResource(ctx, m)
		case m.isNamespace():
			p.applyNamespace(ctx, m)
		case m.source:
			p.applySource(ctx, m)
		case m.twice != "":
			p.addPending(m.objectName, pendingKeys{why: "is both at " + m.doc.Place() + " and at " + m.twice})
		default:
			p.applyValues(ctx, m)
		}
		progress.Step()
	}
	if len(p.edited)+len(p.pending) == 0 || p.stored == nil {
		return
	}
	for _, r := range p.stored.Resources {
		if name := (objectName{string(r.Kind), client.ObjectKeyFromObject(r)}); !inFiles.Has(name) && (p.readsEdited(r.Managed) || p.readsUnknown(r.Managed)) {
			p.add(name, r.Managed, r.Managed).indirect = true
		}
	}
}

// readsEdited reports whether the files change a value that a resource reads, or its connection Secret.
func (p *preview) readsEdited(mg managedResource) bool {
	if len(p.edited) == 0 {
		return false
	}
	published := objectName{kindSecret, client.ObjectKey{Namespace: mg.GetNamespace(), Name: connectionsecret.Name(mg)}}
	return p.edited.Has(published) || slices.ContainsFunc(valuesReadBy(mg), func(ref valueRef) bool { return p.edited.Has(ref.objectName) })
}

func (p *preview) readsUnknown(mg managedResource) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(p.pendingFor(mg))), func(k pendingKeys) bool { return !k.same })
}

// An admitted resource is a manifest after its merge with the stored resource and the API server's checks.
type admitted struct {
	mg           managedResource
	unknowns     unknowns
	sameManifest bool
}

func (p *preview) applyResource(ctx context.Context, m manifest) {
	stored := p.storedResource(fullName{v1alpha1.Group, m.objectName})
	if earlier, ok := p.unedited[m.objectName]; ok {
		p.addAdmitted(m, earlier, stored)
		return
	}
	object := m.doc.Object()
	unknown, open := resolveFields(ctx, schema.Of(m.kind), m, object, stored)
	if stored != nil {
		if applyKeepsFields(stored, object, func(o fields) { schema.Admit(ctx, o) }) {
			p.env.Log.Warnf(keptByApply, m.kind+" "+m.key.String())
		}
		merged, kept, err := deployed(stored, object)
		if err != nil {
			p.env.Log.Errorf("%s", m.doc.Errorf("", "cannot merge the manifest with %s %s: %v", m.kind, m.key, err))
			return
		}
		object = merged
		p.warnOfKept(m.kind+" "+m.key.String(), kept)
	}
	status := object["status"]
	problems := schema.Admit(ctx, object)
	unknown.opaque = len(problems) > 0
	problems = slices.DeleteFunc(problems, func(problem schema.Problem) bool { return isAboutAny(problem, open) })
	for _, problem := range problems {
		p.env.Log.Errorf("%s", m.doc.Errorf(problem.Field, "%s %s would not be admitted: %s", m.kind, m.key, problem))
	}
	if len(problems) > 0 {
		return
	}
	if unknown.opaque || slices.Contains(open, "spec.providerConfigRef.name") {
		unknown.opaque = true
		p.add(m.objectName, p.controllers[p.indexOf(m.kind)].New(), nil).unknowns = unknown
		return
	}
	if stored != nil {
		object["status"] = status
	}
	mg := p.controllers[p.indexOf(m.kind)].New()
	if !decode(object, mg) {
		p.env.Log.Errorf("%s", m.doc.Errorf("spec", "%s %s has a time or a duration that the provider cannot read", m.kind, m.key))
		return
	}
	if mg.SetNamespace(m.key.Namespace); stored == nil {
		mg.SetUID(uuid.NewUUID())
		mg.SetCreationTimestamp(metav1.NewTime(time.Now()))
	}
	p.addAdmitted(m, admitted{mg, unknown, stored != nil && (m.asInBase || isLastApplied(stored, m.doc.Object()))}, stored)
}

func (p *preview) addAdmitted(m manifest, a admitted, stored managedResource) {
	p.overlay.put(a.mg)
	it := p.add(m.objectName, a.mg, stored)
	it.unknowns, it.sameManifest = a.unknowns, a.sameManifest
	// Manifests with generateName have no name to tell them apart.
	if m.asInBase && m.key.Name != "" {
		p.unedited[m.objectName] = a
	}
}

// applyValues puts a Secret or ConfigMap into the overlay, unless the cluster has the same data.
func (p *preview) applyValues(ctx context.Context, m manifest) {
	stored, next := newValues(m.kind), newValues(m.kind)
	readErr := p.cluster.Get(ctx, m.key, stored)
	object, exists, was := m.doc.Object(), readErr == nil, valuesOf(stored)
	delete(object, "sops")
	delete(object, "type") // SOPS may have encrypted it, and no controller reads it.
	pending := takePlaceholders(object, placeholdersOf(m.doc), was)
	if len(pending) > 0 && client.IgnoreNotFound(readErr) != nil {
		// The user may not read the object, so no key can be compared.
		p.addPending(m.objectName, pendingKeys{why: notReplaced, same: m.asInBase})
		return
	}
	if len(pending) > 0 {
		p.addPending(m.objectName, pendingKeys{keys: pending, why: notReplaced, same: m.asInBase})
	}
	var err error
	if exists {
		object, err = applied(stored, object)
	}
	if err != nil || !decode(object, next) {
		p.env.Log.Errorf("%s", m.doc.Errorf("data", "%s %s would not be admitted: its values must be text, and those of a Secret's data must be base64", m.kind, m.key))
		return
	}
	values := valuesOf(next)
	for _, key := range pending {
		if value, ok := was[key]; ok {
			values[key] = value
		}
	}
	if exists && maps.Equal(was, values) {
		return
	}
	setValues(next, values)
	next.SetNamespace(m.key.Namespace)
	next.SetResourceVersion("edited")
	p.overlay.put(next)
	p.edited.Insert(m.objectName)
}

func newValues(kind string) client.Object {
	if kind == kindSecret {
		return &corev1.Secret{}
	}
	return &corev1.ConfigMap{}
}

// valuesOf returns the data of a Secret or ConfigMap.
func valuesOf(o client.Object) map[string]string {
	var binary map[string][]byte
	var text map[string]string
	switch o := o.(type) {
	case *corev1.Secret:
		binary, text = o.Data, o.StringData
	case *corev1.ConfigMap:
		binary, text = o.BinaryData, o.Data
	}
	values := map[string]string{}
	for key, value := range binary {
		values[key] = string(value)
	}
	maps.Copy(values, text)
	return values
}

func setValues(o client.Object, values map[string]string) {
	switch o := o.(type) {
	case *corev1.Secret:
		o.Data, o.StringData = map[string][]byte{}, nil
		for key, value := range values {
			o.Data[key] = []byte(value)
		}
	case *corev1.ConfigMap:
		o.Data, o.BinaryData = values, nil
	}
}

// decode returns no error, because that could quote a secret.
func decode(object fields, into client.Object) bool {
	raw, err := json.Marshal(object)
	return err == nil && json.Unmarshal(raw, into) == nil
}

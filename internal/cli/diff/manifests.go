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
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/uuid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

const kindConfigMap = "ConfigMap"

// A manifest is a managed resource, a Secret or a ConfigMap in a file.
type manifest struct {
	doc *input.Document
	objectName
}

type objectName struct {
	kind string
	key  client.ObjectKey
}

func (m manifest) isResource() bool { return m.kind != kindSecret && m.kind != kindConfigMap }

func firstResource(all []manifest) *manifest {
	if i := slices.IndexFunc(all, manifest.isResource); i >= 0 {
		return &all[i]
	}
	return nil
}

// readManifests reports each bad document, and returns the others.
func readManifests(ctx context.Context, env *command.Env, paths []string) (all []manifest) {
	namespace, first, ignored := connect.Namespace(env), map[objectName]*input.Document{}, sets.New[string]()
	files := input.Reader{Stdin: env.Stdin, Concerns: concernsDiff, Kustomize: true, Warn: func(e *input.Error) { env.Log.Warnf("%s", e) }}
	for doc, err := range files.Read(paths) {
		if err == nil && groupOf(doc) != "" && doc.Text("kind") != "" {
			err = checkGroup(ctx, doc)
		}
		if err != nil {
			env.Log.Errorf("%s", err)
			continue
		}
		group := groupOf(doc)
		m := manifest{doc, objectName{doc.Text("kind"), client.ObjectKey{Namespace: cmp.Or(doc.Text("metadata", "namespace"), namespace), Name: doc.Text("metadata", "name")}}}
		switch earlier := first[m.objectName]; {
		case group == "" || m.kind == "":
			if !isForeign(doc) {
				err = doc.Errorf("", "this is no manifest, since it lacks apiVersion or kind")
			}
		case m.isResource() && group != v1alpha1.Group, !m.isResource() && group != "v1":
			// A provider config in a file is ignored too. It could send a Secret of the cluster anywhere.
			ignored.Insert(m.kind)
		case env.Namespace != "" && m.key.Namespace != env.Namespace:
			err = doc.Errorf("metadata.namespace", "the namespace is %q, but -n is %q; remove either", m.key.Namespace, env.Namespace)
		case earlier != nil && m.key.Name != "":
			err = doc.Errorf("metadata.name", "%s %s is also at %s; remove or rename one of the two", m.kind, m.key, earlier.Place())
		default:
			all, first[m.objectName] = append(all, m), doc
		}
		if err != nil {
			env.Log.Errorf("%s", err)
		}
	}
	if len(ignored) > 0 {
		env.Log.Infof("Ignored the objects of these kinds: %s", strings.Join(sets.List(ignored), ", "))
	}
	return all
}

// apply puts the manifests into the overlay, and adds an item for each resource that they concern.
func (p *preview) apply(ctx context.Context, given []manifest) {
	progress := p.env.Log.Progress("Checking the manifests", len(given))
	defer progress.End()
	inFiles := sets.New[objectName]()
	for _, m := range given {
		if inFiles.Insert(m.objectName); m.isResource() {
			p.applyResource(ctx, m)
		} else {
			p.applyValues(ctx, m)
		}
		progress.Step()
	}
	if len(p.edited) == 0 || p.stored == nil {
		return
	}
	for _, r := range p.stored.Resources {
		if name := (objectName{string(r.Kind), client.ObjectKeyFromObject(r)}); !inFiles.Has(name) && p.gateway.IsAt(r.Endpoint) && p.readsEdited(name.kind, r.Managed) {
			p.add(name, r.Managed, r.Managed).indirect = true
		}
	}
}

func (p *preview) readsEdited(kind string, mg managedResource) bool {
	edited := func(kind, name string) bool {
		return p.edited.Has(objectName{kind, client.ObjectKey{Namespace: mg.GetNamespace(), Name: name}})
	}
	if c, ok := mg.(*v1alpha1.Certificate); ok && c.Spec.ForProvider.CertificateConfigMapRef != nil {
		return edited(kindConfigMap, c.Spec.ForProvider.CertificateConfigMapRef.Name)
	}
	return slices.ContainsFunc(p.controllers[p.indexOf(kind)].Secrets(mg), func(name string) bool { return edited(kindSecret, name) })
}

func (p *preview) applyResource(ctx context.Context, m manifest) {
	object := m.doc.Object()
	var stored managedResource
	if r := p.stored.Get(gateway.Kind(m.kind), m.key.Namespace, m.key.Name); r != nil {
		var err error
		if object, err = applied(r.Managed, object); err != nil {
			p.env.Log.Errorf("%s", m.doc.Errorf("", "cannot merge the manifest with %s: %v", r, err))
			return
		}
		stored = r.Managed
	}
	status := object["status"]
	problems := schema.Admit(ctx, object)
	for _, problem := range problems {
		p.env.Log.Errorf("%s", m.doc.Errorf(problem.Field, "%s %s would not be admitted: %s", m.kind, m.key, problem))
	}
	if len(problems) > 0 {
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
	p.overlay.put(mg)
	p.add(m.objectName, mg, stored)
}

// applyValues puts a Secret or ConfigMap into the overlay, unless the cluster has the same data.
func (p *preview) applyValues(ctx context.Context, m manifest) {
	var stored, next client.Object = &corev1.ConfigMap{}, &corev1.ConfigMap{}
	if m.kind == kindSecret {
		stored, next = &corev1.Secret{}, &corev1.Secret{}
	}
	object, exists := m.doc.Object(), p.cluster.Get(ctx, m.key, stored) == nil
	var err error
	if exists {
		object, err = applied(stored, object)
	}
	if err != nil || !decode(object, next) {
		p.env.Log.Errorf("%s", m.doc.Errorf("data", "%s %s would not be admitted: its values must be text, and those of a Secret's data must be base64", m.kind, m.key))
		return
	}
	if s, ok := next.(*corev1.Secret); ok && len(s.StringData) > 0 {
		data := map[string][]byte{}
		maps.Copy(data, s.Data)
		for key, value := range s.StringData {
			data[key] = []byte(value)
		}
		s.Data, s.StringData = data, nil
	}
	if exists && reflect.DeepEqual(dataOf(stored), dataOf(next)) {
		return
	}
	next.SetNamespace(m.key.Namespace)
	next.SetResourceVersion("edited")
	p.overlay.put(next)
	p.edited.Insert(m.objectName)
}

func dataOf(o client.Object) []any {
	all, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(o) // A Secret or ConfigMap always converts.
	return []any{all["data"], all["binaryData"]}
}

// decode returns no error, because that could quote a secret.
func decode(object fields, into client.Object) bool {
	raw, err := json.Marshal(object)
	return err == nil && json.Unmarshal(raw, into) == nil
}

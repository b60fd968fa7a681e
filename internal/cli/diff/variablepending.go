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
	"crypto/rand"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
)

// pendingKeys are the keys of a Secret or ConfigMap whose values the files do not show. The overlay
// keeps the cluster's values for them, so that they are never taken for new credentials.
type pendingKeys struct {
	// keys is nil for all keys.
	keys []string
	why  string
	// same is true if the files are known to leave the values as they are.
	same bool
}

const notReplaced = "has yet to be decrypted or substituted"

// unknowns are what the files do not show of one resource.
type unknowns struct {
	notes []string
	// standIn is true if the controller was given a made-up credential.
	standIn bool
	// opaque is true if the placeholders keep the whole resource from being compared.
	opaque bool
	// asInBase is true if the change leaves the manifest as it is.
	asInBase bool
	// paths are those of the placeholders that have no value in the cluster.
	paths []string
	// names are the resource's names with their placeholders.
	names  []string
	madeUp madeUpValues
}

// applySource records a Secret or ConfigMap that a controller makes of another object. The target of a
// cluster-scoped object is recorded without a namespace.
func (p *preview) applySource(ctx context.Context, m manifest) {
	object, stored := m.doc.Object(), &unstructured.Unstructured{}
	stored.SetAPIVersion(m.doc.Text("apiVersion"))
	stored.SetKind(m.doc.Text("kind"))
	name := client.ObjectKey{Namespace: m.key.Namespace, Name: m.doc.Text("metadata", "name")}
	// cert-manager renews a Secret whatever the files say, so its present value is the best guess.
	same := m.asInBase || groupOf(m.doc) == certManagerGroup || p.cluster.Reader != nil && p.cluster.Reader.Get(ctx, name, stored) == nil && isPartOf(object["spec"], stored.Object["spec"], reflect.DeepEqual)
	p.addPending(m.objectName, pendingKeys{keys: keysMadeBy(m.doc), why: "comes from " + stored.GetKind() + " " + name.Name, same: same})
}

// isPartOf reports whether a stored value is a manifest's with defaults added. Equal compares scalars.
func isPartOf(given, stored any, equal func(given, stored any) bool) bool {
	switch v := given.(type) {
	case nil:
		return true
	case fields:
		was, _ := stored.(fields)
		for key, item := range v {
			if !isPartOf(item, was[key], equal) {
				return false
			}
		}
		return true
	case []any:
		was, _ := stored.([]any)
		return slices.EqualFunc(v, was, func(a, b any) bool { return isPartOf(a, b, equal) })
	}
	return equal(given, stored)
}

func (p *preview) addPending(name objectName, keys pendingKeys) {
	p.pending[name] = append(p.pending[name], keys)
}

// A valueRef is a key of a Secret or ConfigMap that a resource reads.
type valueRef struct {
	objectName
	dataKey string
}

// pendingFor returns the keys that a resource reads and that the files do not show.
func (p *preview) pendingFor(mg managedResource) map[valueRef]pendingKeys {
	if len(p.pending) == 0 {
		return nil
	}
	found := map[valueRef]pendingKeys{}
	for _, ref := range valuesReadBy(mg) {
		for _, pending := range slices.Concat(p.pending[ref.objectName], p.pending[objectName{ref.kind, client.ObjectKey{Name: ref.key.Name}}]) {
			if pending.keys == nil || slices.Contains(pending.keys, ref.dataKey) {
				found[ref] = pending
			}
		}
	}
	return found
}

func valuesReadBy(mg managedResource) []valueRef {
	if name, key := ownCredential(mg); name != "" {
		// The default of this key is not in the schema.
		return []valueRef{{objectName{kindSecret, client.ObjectKey{Namespace: mg.GetNamespace(), Name: name}}, key}}
	}
	return valuesIn(parametersOf(mg), mg.GetNamespace())
}

// valuesIn returns the keys of Secrets and ConfigMaps that the spec of a resource or a provider config reads.
func valuesIn(spec any, namespace string) (values []valueRef) {
	eachReference(spec, "", func(field string, ref fields) {
		key := client.ObjectKey{Namespace: cmp.Or(textAt(ref, "namespace"), namespace), Name: textAt(ref, "name")}
		switch field = strings.ToLower(field); {
		case field == "tlssecretref":
			values = append(values, valueRef{objectName{kindSecret, key}, corev1.TLSCertKey}, valueRef{objectName{kindSecret, key}, corev1.TLSPrivateKeyKey})
		case strings.HasSuffix(field, "configmapref"):
			values = append(values, valueRef{objectName{kindConfigMap, key}, textAt(ref, "key")})
		case strings.HasSuffix(field, "secretref") && !strings.HasSuffix(field, "managedsecretref"), field == "secretkeyref":
			values = append(values, valueRef{objectName{kindSecret, key}, textAt(ref, "key")})
		}
	})
	return values
}

// eachReference visits the objects in fields whose names end in Ref or Refs.
func eachReference(value any, field string, visit func(field string, ref fields)) {
	switch v := value.(type) {
	case fields:
		if strings.HasSuffix(field, "Ref") || strings.HasSuffix(field, "Refs") {
			visit(field, v)
		}
		for key, item := range v {
			eachReference(item, key, visit)
		}
	case []any:
		for _, item := range v {
			eachReference(item, field, visit)
		}
	}
}

// supplyValues notes the unknown values that a resource reads, and makes up those that the cluster
// lacks, so that the rest of the resource can be compared.
func (p *preview) supplyValues(ctx context.Context, it *item) {
	for ref, pending := range p.pendingFor(it.mg) {
		if !p.standIns[ref] && p.lacksValue(ctx, ref, pending.same && it.stored != nil) {
			if p.standIns[ref] = true; ref.kind == kindSecret {
				s := &corev1.Secret{}
				_ = p.overlay.Get(ctx, ref.key, s) // The Secret may be new.
				if s.Namespace, s.Name = ref.key.Namespace, ref.key.Name; s.Data == nil {
					s.Data = map[string][]byte{}
				}
				s.Data[ref.dataKey] = []byte(rand.Text() + rand.Text())
				p.overlay.put(s)
			}
		}
		it.unknowns.standIn = it.unknowns.standIn || p.standIns[ref]
		if p.standIns[ref] || !pending.same {
			it.unknowns.notes = append(it.unknowns.notes, fmt.Sprintf("key %q of %s %s %s, so its value is unknown", ref.dataKey, ref.kind, ref.key.Name, pending.why))
		}
	}
	it.unknowns.notes = slices.Compact(slices.Sorted(slices.Values(it.unknowns.notes)))
}

// lacksValue is false of a Secret that is hidden from the user, if the value is known to stay.
func (p *preview) lacksValue(ctx context.Context, ref valueRef, stays bool) bool {
	object := newValues(ref.kind)
	if err := p.overlay.Get(ctx, ref.key, object); err != nil {
		return client.IgnoreNotFound(err) == nil || !stays
	}
	_, ok := valuesOf(object)[ref.dataKey]
	return !ok
}

// resolveFields gives a resource's placeholders their values in the cluster, where they have any. It
// returns the paths of the others.
func resolveFields(ctx context.Context, kind *schema.Kind, m manifest, object fields, stored client.Object) (u unknowns, open []string) {
	delete(object, "sops")
	r := resolver{pattern: placeholdersOf(m.doc)}
	if r.resolve("", object, nil); len(r.open) > 0 && stored != nil {
		was, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(stored) // A managed resource always converts.
		r.open = nil
		r.resolve("", object, was)
	}
	if m.asInBase {
		r.kept = nil
	}
	for _, path := range slices.Sorted(slices.Values(slices.Concat(r.kept, r.open))) {
		if label, ok := strings.CutPrefix(path, "metadata.labels."); ok && slices.Contains(r.open, path) {
			unstructured.RemoveNestedField(object, "metadata", "labels", label)
		}
		if affectsGateway(path) {
			u.notes = append(u.notes, path+" "+notReplaced+", so its value is unknown")
		}
	}
	u.names, u.asInBase = namesOf(object), m.asInBase
	u.paths, u.madeUp = r.open, makeUpValues(ctx, kind, object, r.pattern, r.open)
	return u, r.open
}

// isAboutAny reports whether a problem is at one of the paths, or in a rule above one.
func isAboutAny(problem schema.Problem, paths []string) bool {
	ownFault := problem.Field == "kind" || problem.Cause == "is required" || strings.HasPrefix(problem.Cause, "is not a field")
	return !ownFault && slices.ContainsFunc(paths, func(path string) bool { return strings.HasPrefix(path, problem.Field) })
}

var errOpaque = errors.New("to compare it, replace the values first and pipe the result to -f -")

// admitUnknowns records the values that the files do not show, and doubts what a made-up credential has caused.
// Other refusals wait for retractUnproven, because a later write may end them.
func (it *item) admitUnknowns() {
	u, action := it.unknowns, it.action()
	it.unknownValues = u.notes
	if len(u.notes) == 0 {
		return
	}
	if u.madeUp.showLeftOut(it.Changes); u.standIn {
		it.Changes = slices.DeleteFunc(it.Changes, func(c Change) bool { return c.secret })
	}
	_, isCertificate := it.mg.(*v1alpha1.Certificate)
	aboutStandIn := u.standIn && (isCertificate || it.reason == string(v1alpha1.ReasonLegacyGateway) || action == Update || action == Replace) && len(it.Changes) == 0
	if action == Unchanged && u.has(affectsGateway) && !isPaused(it.mg) {
		it.notes = nil // They say how the gateway differs from a spec with placeholders.
	}
	if aboutStandIn {
		it.notes, it.unique, it.frees, it.result = nil, nil, nil, nil
	}
	if aboutStandIn || u.opaque {
		it.doubt.write, it.doubt.problem, it.failed = true, true, false
	}
	if c, ok := it.stored.(*v1alpha1.Certificate); ok && len(c.Status.AtProvider.Authorities) > 0 && it.action() == Unknown {
		it.note("if the change removes a CA or gives it a new key, calls that depend on that CA fail")
	}
}

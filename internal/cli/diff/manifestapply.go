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
	"encoding/json"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/controller-runtime/pkg/client"

	manifests "github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
)

// fields are an object as JSON.
type fields = map[string]any

// applied returns a stored object after an apply of a manifest: fields that the previous manifest
// had and this one lacks are gone, and fields that the provider or a patch added stay.
func applied(stored client.Object, manifest fields) (fields, error) {
	out, err := storedFields(stored)
	if err != nil {
		return nil, err
	}
	previous := previousManifest(stored, out)
	return merge(out, writable(previous), writable(manifest)), nil
}

func storedFields(o client.Object) (fields, error) {
	raw, err := manifests.JSON(o.DeepCopyObject())
	if err != nil {
		return nil, err
	}
	var out fields
	err = utiljson.Unmarshal(raw, &out)
	return out, err
}

// writable returns the part of a manifest that an apply can change.
func writable(manifest fields) fields {
	out := fields{}
	maps.Copy(out, manifest)
	delete(out, "status")
	metadata, _ := manifest["metadata"].(fields)
	kept := fields{}
	for _, key := range []string{"labels", "annotations"} {
		// Never absent, so that a manifest without annotations does not remove the provider's.
		kept[key], _ = metadata[key].(fields)
	}
	out["metadata"] = kept
	return out
}

// previousManifest returns the fields that the last apply set. Their values do not matter.
func previousManifest(stored metav1.Object, current fields) fields {
	var previous fields
	if json.Unmarshal([]byte(stored.GetAnnotations()[corev1.LastAppliedConfigAnnotation]), &previous) == nil && previous != nil {
		return previous
	}
	// An approval that a patch adds to a product stays. A patched field of a managed resource may also be
	// in the Helm chart, so all of its fields count, below.
	composite := fieldsAt(current, "spec", "forProvider") == nil
	previous = deployedFields(stored, func(manager string) bool {
		return composite && (strings.Contains(manager, "helm") || isCreate(manager))
	})
	// Crossplane applies its own fields to every composite, and those are in no manifest.
	owned, spec := ownSpec(previous), ownSpec(current)
	for name := range owned {
		// An atomic object, such as a label selector, is listed without its fields. So is an empty forProvider.
		if len(fieldsAt(owned, name)) == 0 && name != "forProvider" {
			owned[name] = spec[name]
		}
	}
	if len(owned) == 0 {
		// Nothing records the manifest, so assume that it had all that the provider did not fill in.
		owned = runtime.DeepCopyJSON(spec)
		if b, _ := record.ReadBaseline(stored); b != nil {
			for _, name := range b.LateInitialized {
				delete(fieldsAt(owned, "forProvider"), name)
			}
			if b.Imported && !b.ManagesStatus {
				// Up to v0.14.0, an import copied the status that it found into the spec.
				delete(fieldsAt(owned, "forProvider"), "status")
			}
		}
	}
	previous["spec"] = owned
	return previous
}

// isLastApplied reports whether kubectl apply has stored an object from a manifest with the same spec.
func isLastApplied(stored metav1.Object, manifest fields) bool {
	var last fields
	return json.Unmarshal([]byte(stored.GetAnnotations()[corev1.LastAppliedConfigAnnotation]), &last) == nil && compact(last["spec"]) == compact(manifest["spec"])
}

func isCreate(manager string) bool {
	return manager == "kubectl-create" || manager == "kubectl-replace"
}

// applyKeepsFields reports whether a manifest lacks fields from kubectl create, which kubectl apply does
// not remove. Admit fills in the defaults, which a create owns too.
func applyKeepsFields(stored client.Object, manifest fields, admit func(fields)) bool {
	if !slices.ContainsFunc(stored.GetManagedFields(), func(e metav1.ManagedFieldsEntry) bool { return isCreate(e.Manager) }) {
		return false
	}
	specWithout := func(previous fields) string {
		var current, after fields
		_ = utiljson.Unmarshal([]byte(compact(stored)), &current) // Both were decoded from JSON.
		_ = utiljson.Unmarshal([]byte(compact(merge(current, writable(previous), writable(manifest)))), &after)
		admit(after)
		return compact(ownSpec(after))
	}
	var last fields
	_ = json.Unmarshal([]byte(stored.GetAnnotations()[corev1.LastAppliedConfigAnnotation]), &last) // It may be absent.
	return specWithout(last) != specWithout(merge(last, nil, deployedFields(stored, isCreate)))
}

const keptByApply = "%s: kubectl apply keeps the fields that kubectl create set and this manifest lacks; to remove such a field, set it to null in the manifest"

// deployedFields returns the managed fields that came from a manifest, and not from a patch or a controller.
// WritesManifests accepts the field managers that write whole manifests without an apply.
func deployedFields(stored metav1.Object, writesManifests func(manager string) bool) fields {
	all := fields{}
	for _, entry := range stored.GetManagedFields() {
		var owned fields
		switch {
		case entry.FieldsV1 == nil, json.Unmarshal(entry.FieldsV1.GetRawBytes(), &owned) != nil:
		case entry.Operation == metav1.ManagedFieldsOperationApply:
			all = merge(all, nil, withoutPrefixes(owned))
		case writesManifests(entry.Manager):
			// Only the spec, because Helm adds labels and annotations that its manifests lack.
			all = merge(all, nil, fields{"spec": withoutPrefixes(fieldsAt(owned, "f:spec"))})
		}
	}
	return all
}

// withoutPrefixes turns a set of managed fields into the shape of a manifest.
func withoutPrefixes(owned fields) fields {
	out := fields{}
	for key, value := range owned {
		if name, ok := strings.CutPrefix(key, "f:"); ok {
			below, _ := value.(fields)
			out[name] = withoutPrefixes(below)
		}
	}
	return out
}

// merge is a three-way JSON merge: lists are replaced as a whole, and null removes a field.
func merge(stored, previous, manifest fields) fields {
	out := fields{}
	maps.Copy(out, stored)
	for key := range previous {
		if _, kept := manifest[key]; !kept {
			delete(out, key)
		}
	}
	for key, value := range manifest {
		switch v := value.(type) {
		case nil:
			delete(out, key)
		case fields:
			was, _ := stored[key].(fields)
			before, _ := previous[key].(fields)
			out[key] = merge(was, before, v)
		default:
			out[key] = value
		}
	}
	return out
}

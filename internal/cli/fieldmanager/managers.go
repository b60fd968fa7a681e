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

// Package fieldmanager reads an object's managed fields, to say what an apply leaves behind, and what it undoes.
//
// An apply removes a field or a list entry only if no other field manager owns it. So an approval that
// kubectl patch added outlasts its removal from Git:
// https://kubernetes.io/docs/reference/using-api/server-side-apply/#field-management
package fieldmanager

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// The field managers of Argo CD and Flux.
const (
	argoCD = "argocd-controller"
	flux   = "kustomize-controller"
)

const (
	// Kubectl is the field manager of kubectl apply --server-side.
	Kubectl           = "kubectl"
	clientSideKubectl = "kubectl-client-side-apply"
	// Plugin is that of access approve and deny. It must not begin with kubectl, or Flux would undo a denial.
	Plugin = "apiplatform-access"
)

// Prefixes of the keys in a set. The key self says that the manager owns the parent itself.
const (
	prefixField = "f:"
	prefixEntry = "k:"
	prefixValue = "v:"
	self        = "."
)

// A set is the decoded form of FieldsV1.
type set map[string]set

// A role says where a manager's fields come from.
type role int

const (
	// editor is a patch, a controller, or a tool that deployed the object in the past.
	editor role = iota
	// deployer applies the object's manifest.
	deployer
	// contributor applies a manifest of its own that has only some fields, such as approvals.
	contributor
	// absorbed is an editor whose fields the deployer takes over before each apply.
	absorbed
)

type manager struct {
	name   string
	role   role
	fields set
	entry  *metav1.ManagedFieldsEntry
}

// managers are the managers of one field, each with what it owns below that field.
type managers []manager

// Managers are the field managers of an object that a tool deploys by server-side apply.
type Managers struct {
	// Deployer is the field manager of that tool.
	Deployer string

	all managers
}

// Of returns an object's managers, or nil if no tool deploys it by server-side apply. Required is the
// path of a field that every whole manifest has, which tells the deployer from Crossplane.
func Of(o metav1.Object, required ...string) *Managers {
	all := managersOf(o)
	var chosen *metav1.ManagedFieldsEntry
	chosenIndex := 0
	for i, m := range all {
		if m.role != contributor || len(managers{m}.at(required)) == 0 {
			continue
		}
		// Of several managers with a whole manifest, only one deploys the object today.
		all[i].role = editor
		if chosen == nil || deploysNow(*m.entry, *chosen) {
			chosen, chosenIndex = m.entry, i
		}
	}
	if chosen == nil {
		return nil
	}
	// After a client-side apply, an unknown manager has more likely applied a single label or field.
	if _, clientSide := o.GetAnnotations()[corev1.LastAppliedConfigAnnotation]; clientSide && chosen.Manager != argoCD && chosen.Manager != flux && chosen.Manager != Kubectl {
		return nil
	}
	// kubectl apply --server-side takes that annotation from its client-side manager, so the last apply was a plain one.
	if chosen.Manager == Kubectl && slices.Contains(all.lastAppliers(), clientSideKubectl) {
		return nil
	}
	all[chosenIndex].role = deployer
	const fluxPolicy = "kustomize.toolkit.fluxcd.io/ssa"
	merges := strings.EqualFold(o.GetAnnotations()[fluxPolicy], "merge") || strings.EqualFold(o.GetLabels()[fluxPolicy], "merge")
	for i, m := range all {
		// Flux undoes what kubectl wrote:
		// https://github.com/fluxcd/kustomize-controller/blob/main/internal/controller/kustomization_controller.go
		if chosen.Manager == flux && !merges && (strings.HasPrefix(m.name, Kubectl) || m.name == "before-first-apply") {
			all[i].role = absorbed
		}
	}
	return &Managers{Deployer: chosen.Manager, all: all}
}

// managersOf returns an object's managers. Those that apply on the server side have the role contributor.
func managersOf(o metav1.Object) (all managers) {
	for _, entry := range o.GetManagedFields() {
		m := manager{name: entry.Manager, entry: &entry}
		if entry.Subresource != "" || entry.FieldsV1 == nil || json.Unmarshal(entry.FieldsV1.GetRawBytes(), &m.fields) != nil {
			continue
		}
		m.fields = m.fields.normalized()
		if entry.Operation == metav1.ManagedFieldsOperationApply {
			m.role = contributor
		}
		all = append(all, m)
	}
	return all
}

// lastAppliers returns the managers that have written the annotation of a client-side apply.
func (ms managers) lastAppliers() []string {
	return ms.at([]string{"metadata", "annotations", corev1.LastAppliedConfigAnnotation}).owners(editor)
}

// deploysNow chooses between two managers that have applied a whole manifest: a GitOps tool, or else the later one.
func deploysNow(a, b metav1.ManagedFieldsEntry) bool {
	if isA, isB := a.Manager == argoCD || a.Manager == flux, b.Manager == argoCD || b.Manager == flux; isA != isB {
		return isA
	}
	return b.Time.Before(a.Time)
}

// normalized spells the keys of list entries as entryKey does, because JSON has several spellings of a string.
func (s set) normalized() set {
	out := make(set, len(s))
	for key, below := range s {
		var value any
		if (strings.HasPrefix(key, prefixEntry) || strings.HasPrefix(key, prefixValue)) && json.Unmarshal([]byte(key[len(prefixEntry):]), &value) == nil {
			key = key[:len(prefixEntry)] + encode(value)
		}
		out[key] = below.normalized()
	}
	return out
}

func encode(value any) string {
	text, _ := json.Marshal(value) // It was decoded from JSON.
	return string(text)
}

func (ms managers) below(key string) (out managers) {
	for _, m := range ms {
		if fields, ok := m.fields[key]; ok {
			out = append(out, manager{m.name, m.role, fields, m.entry})
		}
	}
	return out
}

func (ms managers) at(path []string) managers {
	for _, name := range path {
		ms = ms.below(prefixField + name)
	}
	return ms
}

// child returns the key of any part of the field, or "" if the field is owned as a whole.
func (ms managers) child() string {
	for _, m := range ms {
		for key := range m.fields {
			if key != self {
				return key
			}
		}
	}
	return ""
}

// owners returns the managers with one of the roles that own the field itself, and not only a part of it.
func (ms managers) owners(roles ...role) (names []string) {
	for _, m := range ms {
		if _, owns := m.fields[self]; (owns || len(m.fields) == 0) && slices.Contains(roles, m.role) {
			names = append(names, cmp.Or(m.name, "unknown"))
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(names)))
}

// entryKey returns the function that gives an entry of this list its key in a set.
func (ms managers) entryKey() func(entry any) string {
	var example map[string]json.RawMessage
	if text, ok := strings.CutPrefix(ms.child(), prefixEntry); !ok || json.Unmarshal([]byte(text), &example) != nil {
		return func(entry any) string { return prefixValue + encode(entry) }
	}
	return func(entry any) string {
		fields, _ := entry.(object)
		key := object{}
		for name := range example {
			key[name] = fields[name]
		}
		return prefixEntry + encode(key)
	}
}

// A Stray is a list entry that is in no applied manifest.
type Stray struct {
	Index int
	// Owners are the field managers that wrote the entry. There may be none.
	Owners []string
}

// Strays returns the entries of the list at a path that no applied manifest has.
func (m *Managers) Strays(list []any, path ...string) (strays []Stray) {
	ms := m.all.at(path)
	if ms.child() == "" && len(ms.owners(deployer, contributor)) > 0 {
		return nil // The list is owned as a whole.
	}
	keyOf := ms.entryKey()
	for i, entry := range list {
		if of := ms.below(keyOf(entry)); len(of.owners(deployer, contributor)) == 0 {
			strays = append(strays, Stray{i, of.owners(editor, absorbed)})
		}
	}
	return strays
}

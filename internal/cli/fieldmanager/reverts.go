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

package fieldmanager

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// A Cause says why an apply undoes a decision.
type Cause int

const (
	// ClientSide is a client-side apply, which replaces each list that the manifest has.
	ClientSide Cause = iota
	// Migration is the first server-side apply after a restore. kubectl and Argo CD then take over all fields of
	// the manager that wrote the annotation of a client-side apply:
	// https://github.com/kubernetes/kubectl/blob/master/pkg/cmd/apply/apply.go
	Migration
	// FluxSync takes over what kubectl wrote.
	FluxSync
	// InManifest is a decision that contradicts the manifest, which wins however it is applied.
	InManifest
)

// A Revert is a decision of a product's owner that the next apply of the unchanged manifest undoes.
type Revert struct {
	// Decision is a phrase such as `the deprecation of API "v1"`.
	Decision string
	// List is the field of the spec that has the decision. Entry is set for an approval or a denial.
	List  string
	Entry grant.Request
	Cause Cause
}

// A setting is one field or entry with which an owner decides.
type setting struct {
	decision, list string
	entry          grant.Request
	// key is the list entry's key in a set. field and subfield lead on from there, and may be empty.
	key, field, subfield string
}

func entrySetting(noun string, r grant.Request) setting {
	return setting{
		decision: fmt.Sprintf("the %s of plan %q for %s/%s", noun, r.Plan, r.Namespace, r.Name), list: noun + "s", entry: r, key: requestKey(r),
	}
}

func requestKey(r grant.Request) string {
	return prefixEntry + encode(object{"namespace": r.Namespace, "name": r.Name, "plan": r.Plan})
}

// settingsOf returns the settings of a spec, with their values.
func settingsOf(spec grant.Rules) map[setting]string {
	all := map[setting]string{}
	named := func(name string) string { return prefixEntry + encode(object{"name": name}) }
	for _, a := range spec.APIs {
		if a.Deprecation == nil {
			continue
		}
		s := setting{decision: fmt.Sprintf("the deprecation of API %q", a.Name), list: "apis", key: named(a.Name), field: "deprecation"}
		all[s] = ""
		if s.subfield = "sunset"; a.Deprecation.Sunset != "" {
			all[s] = string(a.Deprecation.End())
		}
	}
	for _, p := range spec.Plans {
		if p.Approval != "" {
			all[setting{decision: fmt.Sprintf("whether plan %q needs approval", p.Name), list: "plans", key: named(p.Name), field: "approval"}] = p.Approval
		}
	}
	addEntry := func(s setting, expiresAt string) {
		all[s] = ""
		if s.field = "expiresAt"; expiresAt != "" {
			all[s] = string(grant.ParseInstant(expiresAt))
		}
	}
	for _, a := range spec.Approvals {
		addEntry(entrySetting("approval", a.Request), a.ExpiresAt)
	}
	for _, d := range spec.Denials {
		addEntry(entrySetting("denial", d.Request), d.ExpiresAt)
	}
	return all
}

// of returns the managers of a setting, or of a part of it.
func (ms managers) of(s setting) managers {
	path := slices.DeleteFunc([]string{s.field, s.subfield}, func(name string) bool { return name == "" })
	return ms.at([]string{"spec", s.list}).below(s.key).at(path)
}

// areOnly reports whether there are managers, and all of them pass a test.
func (ms managers) areOnly(test func(manager) bool) bool {
	return len(ms) > 0 && !slices.ContainsFunc(ms, func(m manager) bool { return !test(m) })
}

// Reverts returns the decisions in a product's spec that its next apply undoes. A server-side apply stores no
// copy of the manifest, so the result then lacks the decisions that contradict the manifest.
func Reverts(product metav1.Object, spec grant.Rules) (reverts []Revert) {
	var causes map[setting]Cause
	if m := Of(product, "spec", "plans"); m != nil && m.Deployer == flux {
		causes = m.revertedByFlux(spec)
	} else {
		causes = revertedByKubectl(product, m, spec)
	}
	byDecision := map[string]Revert{}
	for s, cause := range causes {
		byDecision[s.decision] = Revert{Decision: s.decision, List: s.list, Entry: s.entry, Cause: max(cause, byDecision[s.decision].Cause)}
	}
	for _, decision := range slices.Sorted(maps.Keys(byDecision)) {
		reverts = append(reverts, byDecision[decision])
	}
	return reverts
}

func (m *Managers) revertedByFlux(spec grant.Rules) map[setting]Cause {
	causes := map[setting]Cause{}
	for s := range settingsOf(spec) {
		if m.all.of(s).areOnly(func(m manager) bool { return m.role == absorbed }) {
			causes[s] = FluxSync
		}
	}
	return causes
}

// revertedByKubectl compares a spec with the manifest of its last client-side apply. serverSide may be nil.
func revertedByKubectl(product metav1.Object, serverSide *Managers, spec grant.Rules) map[setting]Cause {
	var manifest struct {
		Spec grant.Rules `json:"spec"`
	}
	if json.Unmarshal([]byte(product.GetAnnotations()[corev1.LastAppliedConfigAnnotation]), &manifest) != nil {
		return nil
	}
	all := managersOf(product)
	writers := all.lastAppliers()
	// kubectl keeps the annotation up to date after a switch to --server-side. Other tools leave an old copy.
	isClientSide := serverSide == nil || len(writers) > 0
	if !isClientSide && serverSide.Deployer != Kubectl {
		return nil
	}
	hasList := map[string]bool{"apis": true, "plans": true, "approvals": manifest.Spec.Approvals != nil, "denials": manifest.Spec.Denials != nil}
	causes, stored, applied := map[setting]Cause{}, settingsOf(spec), settingsOf(manifest.Spec)
	// kubectl create overwrites the annotation with the restored object, whose lists have their defaults. The
	// manifest is then unknown, and may lack any decision.
	isApplier := func(name string) bool {
		return name == clientSideKubectl || strings.HasPrefix(name, "argocd-")
	}
	if len(writers) > 0 && !slices.ContainsFunc(writers, isApplier) && hasList["approvals"] && hasList["denials"] {
		applied = nil
	}
	for s, value := range applied {
		if is, ok := stored[s]; !ok || is != value {
			causes[s] = InManifest
		}
	}
	for s := range stored {
		switch _, isApplied := applied[s]; {
		case isApplied:
		case all.of(s).areOnly(func(m manager) bool { return slices.Contains(writers, m.name) }):
			causes[s] = Migration
		case isClientSide && hasList[s.list]:
			causes[s] = ClientSide
		}
	}
	return causes
}

// IsApplied reports whether a manifest that is applied on the server side has an entry of a product's list
// "approvals" or "denials". With a field, the manifest's entry must have that field too.
func IsApplied(product metav1.Object, list string, entry grant.Request, field string) bool {
	return len(managersOf(product).of(setting{list: list, key: requestKey(entry), field: field}).owners(contributor)) > 0
}

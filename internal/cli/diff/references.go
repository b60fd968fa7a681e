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
	"regexp"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A reference is an object that a resource needs. It has no namespace if it names an object at the gateway,
// and no name if it is a selector.
type reference struct {
	kind, namespace, name string
	// label and value are one of a selector's matchLabels.
	label, value string
}

// referringFields has the fields that name or select each kind. The kind "" is that of a key's parent.
var referringFields = map[string]*regexp.Regexp{
	"":                               regexp.MustCompile(`\.parent\.id`),
	v1alpha1.RestApiKind:             regexp.MustCompile(`\.apiId`),
	v1alpha1.McpKind:                 regexp.MustCompile(`\.apiId`),
	v1alpha1.SubscriptionPlanKind:    regexp.MustCompile(`\.subscriptionPlan`),
	v1alpha1.LlmProviderTemplateKind: regexp.MustCompile(`\.forProvider\.(template|inboundTemplate)`),
	v1alpha1.LlmProviderKind:         regexp.MustCompile(`\.(provider\.id|additionalProviders\[\d+\]\.id|providerRef)`),
	v1alpha1.ApiKeyKind:              regexp.MustCompile(`\.apiKeyRef\.`),
	v1alpha1.ManagedSecretKind:       regexp.MustCompile(`[mM]anagedSecretRef\.`),
	v1alpha1.CertificateKind:         regexp.MustCompile(`\.tls\.|\.ca$`),
}

// missingKinds has the key of referringFields for each reason that a reference can cause.
var missingKinds = map[xpv2.ConditionReason]string{
	v1alpha1.ReasonParentMissing: "", v1alpha1.ReasonAPIMissing: v1alpha1.RestApiKind, v1alpha1.ReasonPlanMissing: v1alpha1.SubscriptionPlanKind,
	v1alpha1.ReasonTemplateMissing: v1alpha1.LlmProviderTemplateKind, v1alpha1.ReasonProviderMissing: v1alpha1.LlmProviderKind, v1alpha1.ReasonKeyMissing: v1alpha1.ApiKeyKind,
	v1alpha1.ReasonSecretMissing: v1alpha1.ManagedSecretKind, v1alpha1.ReasonCertificateMissing: v1alpha1.CertificateKind,
}

// These are the fields that name a key of a Secret or ConfigMap, and the reasons if that key is missing.
var (
	fieldOfValue = regexp.MustCompile(`(?i)(secret|secretkey|configmap)ref\.`)
	valueMissing = []xpv2.ConditionReason{v1alpha1.ReasonValueSecretMissing, v1alpha1.ReasonTokenSecretMissing, v1alpha1.ReasonCertificateSourceMissing}
)

func valueReferences(mg managedResource) (all []reference) {
	for _, value := range valuesReadBy(mg) {
		all = append(all, reference{kind: value.kind, namespace: value.key.Namespace, name: value.key.Name})
	}
	return all
}

// referencesIn returns the managed resources that the spec of a resource or a product needs.
func referencesIn(spec fields, namespace string) (all []reference) {
	eachText("spec", spec, func(path, text string) {
		for kind, field := range referringFields {
			isOtherAPI := gateway.Kind(kind).TakesSubscriptions() && kind != cmp.Or(textAt(spec, "forProvider", "apiKind"), v1alpha1.RestApiKind)
			if !field.MatchString(path) || isOtherAPI {
				continue
			}
			ref := reference{kind: cmp.Or(kind, textAt(spec, "forProvider", "parent", "kind")), namespace: namespace, name: text}
			if _, label, ok := strings.Cut(path, "Selector.matchLabels."); ok {
				ref.name, ref.label, ref.value = "", label, text
			} else if !strings.HasSuffix(path, ".name") {
				ref.namespace = ""
			}
			all = append(all, ref)
		}
	})
	handles, _, _ := translate.SecretsOf(gateway.Document{Spec: []byte(compact(spec))})
	for _, handle := range handles {
		all = append(all, reference{kind: v1alpha1.ManagedSecretKind, name: handle})
	}
	return all
}

// A target is an object that references can lead to. Its namespace and names may have placeholders.
type target struct {
	// kind is empty for the parts of a product, which are of several kinds.
	kind, namespace string
	// names is empty if only a selector's choice of the object is unknown.
	names []string
	// label names the object in a note.
	label string
}

func (t target) mayBe(ref reference) bool {
	return (t.kind == ref.kind || t.kind == "" && referringFields[ref.kind] != nil) &&
		(ref.namespace == "" || mayBecome(t.namespace, ref.namespace)) &&
		(ref.name == "" || slices.ContainsFunc(t.names, func(name string) bool { return mayBecome(name, ref.name) }))
}

func mayBecome(text, value string) bool {
	return text == value || hasPlaceholder(withVaultKey, text) && fits(withVaultKey, text, value)
}

// namesOf returns the names and IDs by which others can refer to a resource.
func namesOf(object fields) []string {
	return []string{
		textAt(object, "metadata", "name"), textAt(object, "metadata", "annotations", meta.AnnotationKeyExternalName),
		textAt(object, "spec", "forProvider", "planName"), textAt(object, "status", "atProvider", "id"),
	}
}

func (p *preview) targetOf(it *item) target {
	names := slices.Concat(it.unknowns.names, namesOf(fieldsOf(it.mg)), namesOf(fieldsOf(p.storedResource(it.name()))), []string{assumedPlanID(it.mg)})
	if it.result != nil {
		names = append(names, namesOf(fieldsOf(it.result.Resource))...)
	}
	return target{it.Kind, it.Namespace, names, it.String()}
}

// firstTarget returns the label of the first target that a reference may lead to, or "".
func firstTarget(targets []target, refs []reference) string {
	for _, t := range targets {
		if slices.ContainsFunc(refs, t.mayBe) {
			return t.label
		}
	}
	return ""
}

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
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
	corev1 "k8s.io/api/core/v1"
	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// literalOf returns a secret that is written as a string, or as the operator's {value: …}.
func literalOf(n *yaml.Node) (string, bool) {
	if n != nil && n.Kind == yaml.MappingNode && input.IsNull(input.Field(n, "valueFrom")) {
		n = input.Field(n, "value")
	}
	text := textOf(n)
	return text, text != ""
}

// secretRef returns the name and key of a Secret for a field that holds a secret in any dialect, or
// nil if the field is missing. A literal is stored under the given key.
func (o *object) secretRef(parent *yaml.Node, parentPath, field, key string) fields {
	n, path := input.Field(parent, field), join(parentPath, field)
	if text, ok := literalOf(n); ok {
		o.dropOthers(n, path, "value")
		if strings.TrimSpace(text) != text {
			o.warn(path, "begins or ends with white space, which the provider may trim")
		}
		return o.store(key, text)
	}
	if input.IsNull(n) || isEmpty(n) {
		return nil
	}
	if !input.IsNull(input.Field(n, "value")) {
		o.refuse(path, "must have either text in value, or valueFrom")
		return fields{}
	}
	o.dropOthers(n, path, "valueFrom")
	return o.keyRef(input.Field(n, "valueFrom"), join(path, "valueFrom"))
}

// keyRef converts the operator's reference to a key of a Secret.
func (o *object) keyRef(n *yaml.Node, path string) fields {
	o.dropOthers(n, path, "name", "key", "namespace")
	name, key := textOf(n, "name"), textOf(n, "key")
	if name == "" || key == "" {
		o.refuse(path, "must have the name and the key of a Secret")
	}
	if namespace := textOf(n, "namespace"); namespace != "" && namespace != o.namespace {
		o.refuse(join(path, "namespace"), "is not the object's namespace, where the provider reads Secrets; copy the Secret there and remove this field")
	}
	return fields{"name": name, "key": key}
}

// secretName returns a free name for the object's Secret.
func (o *object) secretName() string {
	text := o.name + "-" + strings.ToLower(string(o.kind))
	return o.batch.claim(kindSecret, o.namespace, text, text)
}

var notInKey = regexp.MustCompile(`[^-_a-zA-Z0-9]+`)

// store puts a literal into the object's Secret, once for each value, and returns its reference.
func (o *object) store(key, value string) fields {
	if o.secret == nil {
		o.secret = &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: o.namespace, Name: o.secretName()}, StringData: map[string]string{}}
	}
	key = notInKey.ReplaceAllString(key[:min(len(key), 200)], "-")
	free := key
	for i := 2; o.secret.StringData[free] != "" && o.secret.StringData[free] != value; i++ {
		free = fmt.Sprintf("%s-%d", key, i)
	}
	o.secret.StringData[free] = value
	return fields{"name": o.secret.Name, "key": free}
}

var secretExpression = regexp.MustCompile(`^([^{}]*)\{\{\s*secret\s+"([^"\\]+)"\s*(\|\s*redact\s*)?\}\}$`)

// auth converts the credential of an upstream or a provider.
func (o *object) auth(n *yaml.Node, s structural.Structural, path string) fields {
	auth := o.copyFields(n, s, path, "value")
	text, _ := literalOf(input.Field(n, "value"))
	if m := secretExpression.FindStringSubmatch(text); m != nil {
		auth["valuePrefix"], auth["valueManagedSecretRef"] = m[1], o.managedSecretRef(m[2])
		return auth
	}
	if strings.Contains(text, translate.ExpressionStart) {
		o.refuse(join(path, "value"), `has an expression that a Secret cannot replace; write the value itself, or a prefix and {{ secret "handle" }}`)
	} else if ref := o.secretRef(n, path, "value", "auth"); ref != nil {
		auth["valueSecretRef"] = ref
	} else if auth["type"] == gateway.AuthAPIKey && auth["policyParams"] == nil {
		o.refuse(join(path, "value"), "is missing, and the gateway never shows it; add the credential")
	}
	return auth
}

// managedSecretRef refers to the input's secret with a handle, or else to a new ManagedSecret that
// observes the gateway's secret.
func (o *object) managedSecretRef(handle string) fields {
	if known := o.batch.byHandle[key{gateway.KindManagedSecret, o.namespace, handle}]; known != nil {
		return fields{"name": known.name}
	}
	if o.observed == nil {
		o.observed = map[string]string{}
	}
	if o.observed[handle] == "" {
		o.observed[handle] = o.batch.claim(gateway.KindManagedSecret, o.namespace, handle, handle)
		o.warn(o.path(""), "uses the secret %q, which is not in the input, so a ManagedSecret that observes it is added", handle)
	}
	return fields{"name": o.observed[handle]}
}

func (o *object) observedSecrets(ctx context.Context) (resources []runtime.Object) {
	for _, handle := range slices.Sorted(maps.Keys(o.observed)) {
		resources = append(resources, o.admit(ctx, gateway.KindManagedSecret, o.observed[handle], fields{}, draft{forProvider: fields{}, externalName: handle, observeOnly: true}))
	}
	return resources
}

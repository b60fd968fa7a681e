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
	"fmt"

	"go.yaml.in/yaml/v4"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
)

// params converts a policy's free-form parameters.
func (o *object) params(n *yaml.Node, path string, param translate.Param) any {
	switch {
	case isValueFrom(n):
		return o.valueFrom(input.Field(n, "valueFrom"), join(path, "valueFrom"), param)
	case n.Kind == yaml.MappingNode:
		out := fields{}
		for field, value := range input.Fields(n) {
			out[field.Value] = o.params(value, join(path, field.Value), param.Field(field.Value, func(name string) string { return textOf(n, name) }))
		}
		return out
	case n.Kind == yaml.SequenceNode:
		out := make([]any, len(n.Content))
		for i, item := range n.Content {
			out[i] = o.params(item, fmt.Sprintf("%s[%d]", path, i), param)
		}
		return out
	}
	value := input.Value(n, input.YAML12)
	if viaKubectl := input.Value(n, input.YAML11); viaKubectl != value && (o.dialect == dialectOperator || o.dialect == dialectAny) {
		if value = viaKubectl; o.dialect == dialectAny {
			o.warn(path, "is read as a boolean, as kubectl does; put it in quotes if it is text")
		}
	}
	if text, ok := value.(string); ok {
		return o.textParam(text, path, param)
	}
	if param.Secret && n.Tag == "!!int" {
		o.warn(path, "stays in the manifest, because it is a number; put it in quotes if it is a secret")
	}
	return value
}

func (o *object) textParam(text, path string, param translate.Param) any {
	if !param.BelongsInSecret(text) {
		if translate.HasURLPassword(text) {
			o.refuse(path, `has a password in a URL, and an expression that a Secret cannot replace; remove the expression, or write the password as {{ secret "handle" }}`)
		} else if translate.WithoutURLCredentials(text) != text {
			o.warn(path, `contains credentials, which stay in the manifest; write them as {{ secret "handle" }}`)
		}
		return text
	}
	o.warn(path, "looks like a secret, and is moved to a Secret")
	return fields{"valueFrom": fields{"secretKeyRef": o.store(param.Name, text)}}
}

// valueFrom keeps a reference to a Secret. The provider reads no ConfigMaps, so their values are copied.
func (o *object) valueFrom(n *yaml.Node, path string, param translate.Param) any {
	if ref := input.Field(n, "secretKeyRef"); ref != nil {
		o.dropOthers(n, path, "secretKeyRef")
		return fields{"valueFrom": fields{"secretKeyRef": o.keyRef(ref, join(path, "secretKeyRef"))}}
	}
	o.dropOthers(n, path, "configMapKeyRef")
	ref, path := input.Field(n, "configMapKeyRef"), join(path, "configMapKeyRef")
	at := key{kindConfigMap, cmp.Or(textOf(ref, "namespace"), o.namespace), textOf(ref, "name")}
	if configMap := o.batch.configMaps[at]; configMap != nil {
		if value := input.Field(configMap.Root, "data", textOf(ref, "key")); value != nil {
			o.warn(path, "is replaced by the ConfigMap's value, because the provider reads only Secrets")
			return o.textParam(textOf(value), path, param)
		}
	}
	o.refuse(path, "is not supported by the provider; add the ConfigMap %q with the key %q to the input to have its value copied, or use secretKeyRef", at.name, textOf(ref, "key"))
	return nil
}

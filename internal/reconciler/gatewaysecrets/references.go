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

package gatewaysecrets

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

const forProvider = "spec.forProvider"

// SecretNames returns the Secrets that a spec.forProvider names, in any auth or params.
func SecretNames[P any](p *P) (names []string) {
	for _, f := range find[v1alpha1.SecretKeyReference](reflect.ValueOf(p)) {
		names = append(names, f.value.Name)
	}
	for _, f := range find[runtime.RawExtension](reflect.ValueOf(p)) {
		// The reconcile reports a malformed reference.
		_, _ = replaceInParams(f.value.Raw, f.path, func(from source) string {
			names = append(names, from.ref.Name)
			return ""
		})
	}
	return names
}

// ManagedSecrets declares a kind's references to ManagedSecrets. An auth may be nil.
func ManagedSecrets[M resource.ModernManaged](auths func(mg M) []*v1alpha1.Auth) rules.Reference[M] {
	return rules.Reference[M]{
		GroupVersionKind: v1alpha1.ManagedSecretGroupVersionKind,
		New:              func() client.Object { return &v1alpha1.ManagedSecret{} },
		Names: func(mg M) (names []string) {
			for _, a := range auths(mg) {
				if a != nil && a.ValueManagedSecretRef != nil {
					names = append(names, a.ValueManagedSecretRef.Name)
				}
			}
			return names
		},
	}
}

// CheckExpressions returns a *rules.Problem if the user wrote a template expression into a
// spec.forProvider, and the provider config denies those.
func CheckExpressions[P any](env lifecycle.Env, mg resource.ModernManaged, p *P) error {
	if !env.Target.ExpressionsDenied {
		return nil
	}
	var fields map[string]json.RawMessage
	raw, err := json.Marshal(p)
	if err = cmp.Or(err, json.Unmarshal(raw, &fields)); err != nil {
		return errors.Wrap(err, "cannot encode forProvider")
	}
	// The gateway does not render metadata.
	delete(fields, "labels")
	delete(fields, "annotations")
	path, err := translate.Expression(fields)
	if err != nil || path == "" {
		return err
	}
	config := scheduling.ConfigOf(mg)
	return &rules.Problem{Reason: v1alpha1.ReasonRefused, Message: translate.ExpressionDenied(path, config.Kind, config.Name)}
}

// A found is a field of a spec, with a path such as .policies[0].params.
type found[T any] struct {
	path  string
	value *T
}

// find returns all fields of the type *T that are set, at any depth.
func find[T any](v reflect.Value) (all []found[T]) {
	under := func(step func() string, v reflect.Value) {
		for _, f := range find[T](v) {
			all = append(all, found[T]{step() + f.path, f.value})
		}
	}
	switch v.Kind() {
	case reflect.Pointer:
		if t, ok := reflect.TypeAssert[*T](v); ok && t != nil {
			return []found[T]{{value: t}}
		}
		return find[T](v.Elem())
	case reflect.Slice:
		for i := 0; i < v.Len() && v.Index(i).Kind() == reflect.Struct; i++ {
			under(func() string { return fmt.Sprintf("[%d]", i) }, v.Index(i))
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if v.Field(i).CanInterface() {
				under(func() string { return stepTo(v.Type().Field(i)) }, v.Field(i))
			}
		}
	default:
	}
	return all
}

func stepTo(field reflect.StructField) string {
	if name, _, _ := strings.Cut(field.Tag.Get("json"), ","); name != "" {
		return "." + name
	}
	return "" // The field is inlined.
}

// replaceInParams replaces each reference to a Secret by a string. Params without references stay
// as they are, byte for byte.
func replaceInParams(raw []byte, path string, replace func(source) string) ([]byte, error) {
	if !bytes.Contains(raw, []byte("secretKeyRef")) {
		return raw, nil
	}
	d := json.NewDecoder(bytes.NewReader(raw))
	d.UseNumber()
	var params any
	if err := d.Decode(&params); err != nil {
		return nil, errors.Wrapf(err, "cannot decode %s", path)
	}
	if isReference(params) {
		return nil, rules.Problemf(v1alpha1.ReasonRefused, "%s: a Secret can supply one parameter, but not all; move valueFrom under the parameter's name", path)
	}
	params, err := replaceInValue(params, path, replace)
	if err != nil {
		return nil, err
	}
	return json.Marshal(params)
}

func replaceInValue(value any, path string, replace func(source) string) (_ any, err error) {
	if isReference(value) {
		from, err := parseReference(value, path)
		if err != nil {
			return nil, err
		}
		return replace(from), nil
	}
	switch v := value.(type) {
	case []any:
		for i := 0; i < len(v) && err == nil; i++ {
			v[i], err = replaceInValue(v[i], fmt.Sprintf("%s[%d]", path, i), replace)
		}
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			if v[key], err = replaceInValue(v[key], path+"."+key, replace); err != nil {
				break
			}
		}
	}
	return value, err
}

// isReference is false for any other valueFrom, which may be a parameter of the policy.
func isReference(value any) bool {
	object, _ := value.(map[string]any)
	from, _ := object["valueFrom"].(map[string]any)
	_, ok := from["secretKeyRef"]
	return ok
}

func parseReference(value any, path string) (source, error) {
	var parsed struct {
		ValueFrom struct {
			SecretKeyRef v1alpha1.SecretKeyReference `json:"secretKeyRef"`
		} `json:"valueFrom"`
	}
	raw, err := json.Marshal(value)
	d := json.NewDecoder(bytes.NewReader(raw))
	d.DisallowUnknownFields()
	err = cmp.Or(err, d.Decode(&parsed))
	ref := parsed.ValueFrom.SecretKeyRef
	if err != nil || len(validation.IsDNS1123Subdomain(ref.Name))+len(validation.IsConfigMapKey(ref.Key)) > 0 {
		return source{}, rules.Problemf(v1alpha1.ReasonRefused, "%s is not a valid reference; write {valueFrom: {secretKeyRef: {name: …, key: …}}}, with the name and key of a Secret in this namespace and no other fields", path)
	}
	return source{field: path, ref: ref}, nil
}

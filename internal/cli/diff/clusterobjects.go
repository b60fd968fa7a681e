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
	"context"
	"encoding/json"
	"fmt"

	apimeta "k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// readObject returns an object of any kind from the cluster, or nil if there is none.
func (p *preview) readObject(ctx context.Context, apiVersion string, name fullName) (*unstructured.Unstructured, error) {
	if p.stored == nil {
		return nil, nil
	}
	o := &unstructured.Unstructured{Object: fields{"apiVersion": apiVersion, "kind": name.kind}}
	err := p.cluster.Reader.Get(ctx, name.key, o)
	if err == nil {
		return o, nil
	}
	if apimeta.IsNoMatchError(err) {
		return nil, nil
	}
	return nil, client.IgnoreNotFound(err)
}

// listObjects returns the cluster's objects of any kind, in one namespace or in all.
func (p *preview) listObjects(ctx context.Context, apiVersion, kind, namespace string) (all []unstructured.Unstructured, err error) {
	const pageSize = 500
	if p.stored == nil {
		return nil, nil
	}
	for next := ""; ; {
		page := &unstructured.UnstructuredList{Object: fields{"apiVersion": apiVersion, "kind": kind + "List"}}
		if err := p.cluster.List(ctx, page, client.InNamespace(namespace), client.Limit(pageSize), client.Continue(next)); err != nil {
			if apimeta.IsNoMatchError(err) {
				return nil, nil
			}
			return nil, err
		}
		if all, next = append(all, page.Items...), page.GetContinue(); next == "" {
			return all, nil
		}
	}
}

func textAt(object fields, path ...string) string {
	text, _, _ := unstructured.NestedString(object, path...)
	return text
}

// fieldsAt returns the object at a path, not a copy, or nil.
func fieldsAt(object fields, path ...string) fields {
	value, _, _ := unstructured.NestedFieldNoCopy(object, path...)
	found, _ := value.(fields)
	return found
}

// ensure returns the object at a path, and adds it if it is missing.
func ensure(object fields, path ...string) fields {
	for _, key := range path {
		next, _ := object[key].(fields)
		if next == nil {
			next = fields{}
			object[key] = next
		}
		object = next
	}
	return object
}

// eachText visits the texts in a JSON value, with their paths.
func eachText(path string, value any, visit func(path, text string)) {
	switch v := value.(type) {
	case fields:
		for key, item := range v {
			eachText(path+"."+key, item, visit)
		}
	case []any:
		for i, item := range v {
			eachText(fmt.Sprintf("%s[%d]", path, i), item, visit)
		}
	case string:
		visit(path, v)
	}
}

// fieldsOf returns a managed resource as JSON.
func fieldsOf(mg client.Object) (object fields) {
	_ = json.Unmarshal([]byte(compact(mg)), &object) // A resource is an object.
	return object
}

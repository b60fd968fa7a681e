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

package lifecycletest

import (
	"net/http"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// An object is the gateway's JSON of one object.
type object struct {
	id, name, owner string
	doc             fields
}

func (o object) field(path ...string) any {
	v, _, _ := unstructured.NestedFieldNoCopy(o.doc, path...)
	return v
}

func (o object) text(path ...string) string {
	v, _ := o.field(path...).(string)
	return v
}

func (s *Scenario[T]) path(id string) string {
	return strings.TrimSuffix("/"+string(s.f.Collection)+"/"+id, "/")
}

func (s *Scenario[T]) objectOf(doc fields) object {
	o := object{doc: doc}
	if o.owner = o.text("metadata", "annotations", v1alpha1.AnnotationOwner); s.f.Owner != nil {
		o.owner = s.f.Owner(doc)
	}
	if s.f.byHandle() {
		o.id, o.name = o.text("metadata", "name"), o.text("metadata", "name")
	} else {
		o.id, o.name = o.text("id"), o.text(s.f.NameField)
	}
	return o
}

// objectsAt returns a gateway's objects, sorted by name.
func (s *Scenario[T]) objectsAt(g *emulator.Server) []object {
	s.t.Helper()
	code, list := g.Do(http.MethodGet, s.path(""), nil)
	if code != http.StatusOK {
		s.t.Fatalf("cannot list %s: %d", s.f.Collection, code)
	}
	var out []object
	for _, v := range list {
		items, _ := v.([]any)
		for _, item := range items {
			listed, _ := item.(fields)
			if s.f.BuiltIn != nil && s.f.BuiltIn(s.objectOf(listed).name) {
				continue
			}
			// A list may show an object differently from a read.
			_, doc := g.Do(http.MethodGet, s.path(s.objectOf(listed).id), nil)
			out = append(out, s.objectOf(doc))
		}
	}
	slices.SortFunc(out, func(a, b object) int { return strings.Compare(a.name, b.name) })
	return out
}

func (s *Scenario[T]) objects() []object {
	s.t.Helper()
	return s.objectsAt(s.Gateway)
}

func (s *Scenario[T]) names() []string {
	s.t.Helper()
	var out []string
	for _, o := range s.objects() {
		out = append(out, o.name)
	}
	return out
}

// object returns the first gateway's object with a handle or unique name.
func (s *Scenario[T]) object(name string) object {
	s.t.Helper()
	return s.objectAt(s.Gateway, name)
}

func (s *Scenario[T]) objectAt(g *emulator.Server, name string) object {
	s.t.Helper()
	for _, o := range s.objectsAt(g) {
		if o.name == name {
			return o
		}
	}
	s.t.Fatalf("the gateway has no object %q", name)
	return object{}
}

func (s *Scenario[T]) addByHand(name string) object {
	s.t.Helper()
	return s.addByHandAt(s.Gateway, name)
}

func (s *Scenario[T]) addByHandAt(g *emulator.Server, name string) object {
	s.t.Helper()
	if !s.f.AddByHand(g, name) {
		s.t.Fatalf("cannot create %q by hand", name)
	}
	return s.objectAt(g, name)
}

func (s *Scenario[T]) deleteByHand(name string) {
	s.t.Helper()
	if code, answer := s.Gateway.Do(http.MethodDelete, s.path(s.object(name).id), nil); code >= http.StatusMultipleChoices {
		s.t.Fatalf("cannot delete %q by hand: %d %v", name, code, answer)
	}
}

func (s *Scenario[T]) editByHand(name string, change func(doc fields)) {
	s.t.Helper()
	o := s.object(name)
	change(o.doc)
	if code, answer := s.Gateway.Do(http.MethodPut, s.path(o.id), o.doc); code != http.StatusOK {
		s.t.Fatalf("cannot update %q by hand: %d %v", name, code, answer)
	}
}

// setOtherValue changes the fixture's field in the gateway's JSON.
func (f *Fixture[T]) setOtherValue(doc fields) {
	_ = unstructured.SetNestedField(doc, f.OtherValue, f.Field...)
}

// SetOwner replaces an object's annotations by an owner annotation, or by none if owner is empty.
func (s *Scenario[T]) SetOwner(handle, owner string) {
	s.t.Helper()
	s.editByHand(handle, func(doc fields) {
		if s.f.SetOwner != nil {
			s.f.SetOwner(doc, owner)
			return
		}
		unstructured.RemoveNestedField(doc, "metadata", "annotations")
		if owner != "" {
			framework.Must(s.t, unstructured.SetNestedField(doc, owner, "metadata", "annotations", v1alpha1.AnnotationOwner))
		}
	})
}

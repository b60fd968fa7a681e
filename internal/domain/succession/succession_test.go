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

package succession

import (
	"testing"
)

func oldAndNext() (old, next Resource) {
	old = Resource{
		Namespace: "team", Name: "old", Config: "default", IDs: []string{"id", "former-id"},
		Secrets: []string{"conn"}, FormerSecrets: []string{"former-conn"}, EmptySecrets: []string{"emptied"}, FormerNames: []string{"first"},
		Application: "app", API: API{Kind: "RestApi", Handle: "books", Hosts: "*", Context: "/books", Referenced: true, Deployed: true},
	}
	next = old
	next.Name, next.Acts, next.IDs, next.Secrets = "next", true, nil, []string{"conn"}
	return old, next
}

// contract: A14
func TestJudge(t *testing.T) {
	ownValues := func(was, is string) func(old, next *Resource) {
		return func(old, next *Resource) {
			old.Source, old.Value, next.Source, next.Value, next.Secrets = "a", was, "b", is, nil
		}
	}
	awaitsAPI := func(name string) func(old, next *Resource) {
		return func(old, next *Resource) {
			old.API.Name, next.IDs = "Books/v1", old.IDs
			next.API = API{Kind: "RestApi", Handle: "new", Context: "/new", Name: name, Referenced: true}
		}
	}
	for name, tc := range map[string]struct {
		change func(old, next *Resource)
		want   Link
	}{
		"Secret":       {func(_, _ *Resource) {}, BySecret},
		"FormerSecret": {func(_, next *Resource) { next.Secrets = []string{"former-conn"} }, ByFormerSecret},
		"BothOldNames": {func(_, next *Resource) { next.Name, next.Secrets = "first", []string{"emptied"} }, ByFormerSecret},
		"OnlyItsDefaultID": {func(_, next *Resource) {
			next.Name, next.IDs, next.DefaultID, next.Secrets = "first", []string{"id"}, true, []string{"unused"}
		}, None},
		"OnlyItsSecret":     {func(_, next *Resource) { next.Secrets = []string{"emptied"} }, None},
		"OnlyItsName":       {func(_, next *Resource) { next.Name, next.Secrets = "first", nil }, None},
		"FormerID":          {func(_, next *Resource) { next.IDs = []string{"former-id"} }, ByName},
		"Value":             {ownValues("x", "x"), ByValue},
		"UnreadValue":       {ownValues("", "x"), None},
		"UnreadAndRevoked":  {func(old, next *Resource) { ownValues("", "x")(old, next); old.KeepsStatus = true }, ByApplication},
		"EditedSource":      {func(old, next *Resource) { ownValues("x", "y")(old, next); next.Source = old.Source }, ByValue},
		"NoLink":            {func(_, next *Resource) { next.Secrets = []string{""} }, None},
		"Paused":            {func(_, next *Resource) { next.Acts = false }, None},
		"OtherNamespace":    {func(_, next *Resource) { next.Namespace = "other" }, None},
		"OtherConfig":       {func(_, next *Resource) { next.Config = "other" }, None},
		"OtherApplication":  {func(_, next *Resource) { next.Application = "other" }, None},
		"OtherValue":        {func(old, next *Resource) { ownValues("x", "y")(old, next); next.IDs = old.IDs }, None},
		"OtherAccess":       {func(old, _ *Resource) { old.OfAccess, old.Controller = true, "access" }, None},
		"DeleteCredentials": {func(old, _ *Resource) { old.DeletesCredentials = true }, None},
		"Revives":           {func(old, next *Resource) { old.Revoked, next.Revives = true, true }, None},
		"UnresolvedAPI":     {func(_, next *Resource) { next.API = API{Kind: "RestApi", Referenced: true} }, BySecret},
		"RenamedAPI":        {func(_, next *Resource) { next.API.Handle = "renamed" }, BySecret},
		"HeirOfTheAPI":      {awaitsAPI("Books/v1"), ByName},
		"UnrelatedAPI":      {awaitsAPI("Films/v1"), None},
		"OtherContext":      {func(_, next *Resource) { next.API.Handle, next.API.Context = "v2", "/v2" }, None},
		"OtherHosts":        {func(_, next *Resource) { next.API.Handle, next.API.Hosts = "v2", "example.org" }, None},
		"OtherHandle":       {func(_, next *Resource) { next.API = API{Kind: "RestApi", Handle: "films"} }, None},
	} {
		old, next := oldAndNext()
		if tc.change(&old, &next); Judge(old, next).Link != tc.want {
			t.Errorf("%s: got the link %d, want %d", name, Judge(old, next).Link, tc.want)
		}
	}
}

// contract: A14
func TestTheExternalNameAndThenTheFirstNameDecide(t *testing.T) {
	old, a := oldAndNext()
	b, named := a, a
	a.Name, b.Name, named.Name, named.IDs = "a", "b", "z", []string{"id"}
	for want, candidates := range map[string][]Resource{"a": {b, a}, "z": {a, named, b}} {
		if i, _ := Choose(old, candidates); candidates[i].Name != want {
			t.Errorf("got %q, want %q", candidates[i].Name, want)
		}
	}
}

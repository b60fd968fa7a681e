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

package routing

import (
	"net/url"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// contract: O8
func TestReadPath(t *testing.T) {
	for _, path := range append(strings.Fields(`/ /* /a/ /a/* /v1/models/{m}:generate /{a}...{b} /{book.id}.json /{user-id} /users/@me /$metadata
		/People('{id}') /databases/(default)/documents /c++ /a,b;c=d /a%20b /.well-known/x /${BASE}/* ${PATH}`), `/{{ env "A/*" }}/*`) {
		if got := ReadPath(path); got != (Reading{Understood, path}) {
			t.Errorf("the ordinary path %s: got %+v", path, got)
		}
	}
	for misreading, paths := range map[Misreading]map[string]string{
		AsText: {
			"/a/**": "/a/*", "/a*": "/a/*", "/a/.*": "/a/*", "/a/.+": "/a/*", "/a/(.*)": "/a/*", "/a/*rest": "/a/*", "*": "/*", "/${B}/**": "/${B}/*",
			"/a/*/b": "/a/{name}/b", "/*.json": "/{name}.json", "/a/[0-9]+": "/a/{name}", "/a/[^/]+/b": "/a/{name}/b", "/(a|b)": "/{name}", "/(.+)/a": "/{name}/a",
			"/a/:id": "/a/{id}", "/a/<int:id>": "/a/{id}", "/a/<id>": "/a/{id}", "/a/[id]": "/a/{id}",
			"/a?b=c": "/a", "/a#b": "/a", "^/a$": "/a", "a": "/a", "/a ": "/a", "/a//b": "/a/b", "/a/./b": "/a/b", "/a b/ü": "/a%20b/%C3%BC",
		},
		AsOneSegment:    {"/a/{p+}": "/a/*", "/a/{*p}": "/a/*", "/a/{p...}": "/a/*", "/{n=books/*}:get": "/books/{name}:get"},
		AsAnyValue:      {"/{id:[0-9]+}": "/{id}"},
		ParameterAsText: {"/{id}/*": "/{id}/*"},
	} {
		for path, meant := range paths {
			if got := ReadPath(path); got != (Reading{misreading, meant}) {
				t.Errorf("%s: want %d and %s, got %+v", path, misreading, meant, got)
			}
		}
	}
}

// contract: O8
func TestAdvisedSpellingWorks(t *testing.T) {
	part := rapid.SampledFrom(append(strings.Fields(`/ / / a b * . : ? # + ( ) [ ] < > | \ % ^ ü {a} {a+} {a:b}`), " "))
	rapid.Check(t, func(t *rapid.T) {
		meant := ReadPath("/" + strings.Join(rapid.SliceOfN(part, 0, 8).Draw(t, "path"), "")).Meant
		if base, ok := strings.CutSuffix(meant, "/*"); ok && HasParameter(base) {
			meant = base + "/{a}"
		}
		if r := ReadPath(meant); r.Misreading != Understood {
			t.Fatalf("the advice %s is misread too: %+v", meant, r)
		}
		u, err := url.Parse(strings.ReplaceAll(braces.ReplaceAllString(meant, "7"), "*", "7/8"))
		if err != nil || !newRoute("", gateway.ServedOperation{Path: meant}).TakesPath(u.EscapedPath()) {
			t.Fatalf("%s does not take the call %s: %v", meant, u, err)
		}
	})
}

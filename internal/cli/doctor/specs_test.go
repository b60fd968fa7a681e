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

package doctor

import (
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func TestSpecs(t *testing.T) {
	f := newFixture(t, emulator.Options{Generation: emulator.Legacy})
	f.addAPI("ordinary", "/ordinary", nil)
	f.check(0, "--strict")

	f.addAPI("secure", "/secure", fields{"upstream": fields{"main": fields{"url": "https://b:1?key=SECRET"}}})
	f.addAPI("plain", "/plain", fields{"upstream": fields{"main": fields{"url": "http://b:1"}}, "vhosts": fields{"main": "a;b"}})
	f.addAPI("typo", "/typo", fields{"policies": []fields{{"name": "cors", "version": "v1", "executionCondition": "SECRET"}}})
	f.check(0)
	f.check(1, "--strict")
	f.check(0, "--strict", "--skip", "specs")
	got := clitest.Run[Command](t, f.Options, "--endpoint", f.gw.URL()).Stdout
	for _, want := range []string{
		"Note [specs]: spec.forProvider.upstream.main.url has a query, which the gateway drops (1)\n  RestApi/secure\n  Remedy: Remove the query",
		"without TLS (2)\n  RestApi/plain\n  RestApi/secure\n", "until an API is written (1)\n  RestApi/plain\n", "with 500 (1)\n  RestApi/typo\n",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("want %q in\n%s", want, got)
		}
	}
}

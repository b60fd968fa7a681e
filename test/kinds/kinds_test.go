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

package kinds_test

import (
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A place is where every kind must appear. In its fields, KIND, SINGULAR, PLURAL and GROUP stand
// for the kind's names, GONAME for its name in package gateway, such as MCP, and PATH for its
// path in the management API.
type place struct {
	// files are patterns. One of the files must match want, a regular expression.
	files []string
	want  string
	// todo is what to do otherwise.
	todo string
	// only selects the kinds that need the place. Optional.
	only func(gateway.Kind) bool
}

func in(files ...string) []string { return files }

func isNoArtifact(k gateway.Kind) bool { return !k.IsRouted() }

const generate = "run make generate"

var places = []place{
	{files: in("package/crds/GROUP_PLURAL.yaml"), want: `kind: KIND\n`, todo: generate + ", or correct the plural in the catalogue"},
	{files: in("cluster/charts/provider-apiplatform/files/crds/GROUP_PLURAL.yaml"), want: `kind: KIND\n`, todo: generate + "; the chart's roles follow from this file"},
	{files: in("docs/reference/SINGULAR.md"), want: `# KIND\n`, todo: generate},

	{files: in("internal/connection/*.go"), want: `subscriber: +gateway\.KindGONAME\b`, todo: "declare a collection, and add it to collections", only: isNoArtifact},
	{files: in("internal/cli/inventory/gateway.go"), want: `\bgateway\.(Kind)?GONAME\b`, todo: "add a field to Gateway, and list the kind", only: isNoArtifact},
	{files: in("internal/emulator/*.go"), want: `Kind = "PATH"`, todo: "declare an artifactKind, and add it to artifactKinds", only: gateway.Kind.IsRouted},
	{files: in("apis/gateway/v1alpha1/apikey_types.go"), want: `Enum=(\w+;)*KIND\b`, todo: "allow KIND in APIKeyParent.Kind", only: gateway.Kind.HasKeys},
	{files: in("internal/cli/export/export.go"), want: `\bgateway\.KindGONAME: `, todo: "add the kind's candidates, for export"},

	{files: in("examples/SINGULAR/*.yaml", "examples/ai-gateway/*.yaml"), want: `\nkind: KIND\n`, todo: "add an example, which the provider's package ships"},
	{files: in("package/crossplane.yaml"), want: `friendly-kind-name\.meta\.crossplane\.io/SINGULAR\.GROUP: `, todo: "add a friendly-kind-name annotation"},
	{files: in("package/crossplane.yaml"), want: "\\| `KIND` \\|", todo: "add a row to the readme's table"},
}

// read returns the text of the files that match a pattern, without tests.
func read(t *testing.T, pattern string) []string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join("..", "..", pattern))
	if err != nil {
		t.Fatal(err)
	}
	var texts []string
	for _, file := range slices.DeleteFunc(files, func(f string) bool { return strings.HasSuffix(f, "_test.go") }) {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		texts = append(texts, string(text))
	}
	return texts
}

// Every managed resource that apis registers is known wherever kinds are listed.
func TestNoKindIsForgotten(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	types := scheme.KnownTypes(v1alpha1.SchemeGroupVersion)
	maps.DeleteFunc(types, func(_ string, of reflect.Type) bool {
		_, isObject := reflect.New(of).Interface().(resource.Object)
		return !isObject
	})
	for _, k := range controller.Kinds() {
		if types[k.GroupVersionKind.Kind] == nil {
			t.Errorf("apis/gateway/v1alpha1: register %s with SchemeBuilder", k.GroupVersionKind.Kind)
		}
	}
	for _, kind := range slices.Sorted(maps.Keys(types)) {
		t.Run(kind, func(t *testing.T) {
			if _, ok := reflect.New(types[kind]).Interface().(v1alpha1.Managed); !ok {
				t.Errorf("apis/gateway/v1alpha1: give %s the methods of Managed, and %s", kind, generate)
			}
			checkRoles(t, kind, types[kind])
			checkPlaces(t, kind, namesOf(t, kind))
		})
	}
}

// checkRoles finds a forgotten method, which the compiler cannot: controllers only ask who has it.
func checkRoles(t *testing.T, kind string, of reflect.Type) {
	t.Helper()
	mg := reflect.New(of).Interface()
	if _, is := mg.(v1alpha1.KeyParent); is != gateway.Kind(kind).HasKeys() {
		t.Errorf("apis/gateway/v1alpha1: %s must be a KeyParent exactly if its row in internal/gateway/kinds.go has hasKeys", kind)
	}
	if _, is := mg.(v1alpha1.SecretUser); is != hasField(of, "Spec", "ForProvider", "Upstream", "Auth") {
		t.Errorf("apis/gateway/v1alpha1: %s must be a SecretUser exactly if it has spec.forProvider.upstream.auth", kind)
	}
}

func hasField(of reflect.Type, path ...string) bool {
	for _, name := range path {
		if of.Kind() == reflect.Pointer {
			of = of.Elem()
		}
		field, ok := of.FieldByName(name)
		if !ok {
			return false
		}
		of = field.Type
	}
	return true
}

// namesOf looks a kind up in the catalogue and in package gateway. It guesses the names that those
// lack, so that one run reports all places.
func namesOf(t *testing.T, kind string) *strings.Replacer {
	t.Helper()
	singular := strings.ToLower(kind)
	plural, goName := singular+"s", kind
	if i := slices.IndexFunc(controller.Kinds(), func(k controller.Kind) bool { return k.GroupVersionKind.Kind == kind }); i >= 0 {
		plural = controller.Kinds()[i].Resource.Resource
	} else {
		t.Errorf("internal/controller/catalogue.go: add %s to Kinds", kind)
	}
	constant := regexp.MustCompile(`Kind(\w+) +Kind = "` + kind + `"`).FindStringSubmatch(strings.Join(read(t, "internal/gateway/kinds.go"), ""))
	if constant != nil {
		goName = constant[1]
	}
	if constant == nil || !slices.Contains(gateway.ManagedKinds(), gateway.Kind(kind)) {
		t.Errorf("internal/gateway/kinds.go: declare a constant for %s, and add it to managedKinds", kind)
	}
	return strings.NewReplacer("KIND", kind, "SINGULAR", singular, "PLURAL", plural, "GROUP", v1alpha1.Group, "GONAME", goName, "PATH", gateway.Kind(kind).Path())
}

func checkPlaces(t *testing.T, kind string, names *strings.Replacer) {
	t.Helper()
	for _, p := range places {
		if p.only != nil && !p.only(gateway.Kind(kind)) {
			continue
		}
		want := regexp.MustCompile(names.Replace(p.want))
		if !slices.ContainsFunc(p.files, func(pattern string) bool {
			return slices.ContainsFunc(read(t, names.Replace(pattern)), want.MatchString)
		}) {
			t.Errorf("%s: %s", names.Replace(p.files[0]), names.Replace(p.todo))
		}
	}
}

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

package commits

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

// manifests are the content of a Git repository at one commit. Their methods return copies.
type manifests []*unstructured.Unstructured

func parse(t *testing.T, content string) manifests {
	t.Helper()
	all, err := yamlfile.Parse([]byte(content))
	framework.Must(t, err)
	return all
}

func read(t *testing.T, path string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(repository, path))
	framework.Must(t, err)
	return string(content)
}

func (m manifests) yaml(t *testing.T) string {
	t.Helper()
	var out strings.Builder
	for _, o := range m {
		content, err := yaml.Marshal(o.Object)
		framework.Must(t, err)
		out.WriteString("---\n" + string(content))
	}
	return out.String()
}

// replace edits the manifests as text.
func (m manifests) replace(t *testing.T, oldNew ...string) manifests {
	t.Helper()
	before := m.yaml(t)
	after := strings.NewReplacer(oldNew...).Replace(before)
	if after == before {
		t.Fatalf("replacing %q changes nothing", oldNew)
	}
	return parse(t, after)
}

// everyResource selects all managed resources in patch.
const everyResource = "*"

// patch merges YAML into the managed resource with a name.
func (m manifests) patch(t *testing.T, name, content string) manifests {
	t.Helper()
	patched := parse(t, m.yaml(t))
	selected := patched.only(func(o *unstructured.Unstructured) bool {
		return isManaged(o) && (name == everyResource || name == o.GetName())
	})
	if len(selected) == 0 {
		t.Fatalf("there is no resource %s", name)
	}
	for _, o := range selected {
		merge(o.Object, parse(t, content)[0].Object)
	}
	return patched
}

func merge(into, from map[string]any) {
	for key, value := range from {
		target, isMap := into[key].(map[string]any)
		if source, ok := value.(map[string]any); ok && isMap {
			merge(target, source)
		} else {
			into[key] = value
		}
	}
}

// with adds objects, in place of those with the same kind and name.
func (m manifests) with(more manifests) manifests { return append(m.without(more), more...) }

func (m manifests) without(others manifests) manifests {
	return m.only(func(o *unstructured.Unstructured) bool {
		return !slices.ContainsFunc(others, func(other *unstructured.Unstructured) bool { return idOf(o) == idOf(other) })
	})
}

func (m manifests) only(keep func(o *unstructured.Unstructured) bool) manifests {
	return slices.DeleteFunc(slices.Clone(m), func(o *unstructured.Unstructured) bool { return !keep(o) })
}

// around returns the resource with a name, those that refer to it, and all that they need. A resource must
// follow the objects that it refers to.
func (m manifests) around(t *testing.T, name string) (part manifests) {
	t.Helper()
	mentions := func(m manifests, name string) bool { return strings.Contains(m.yaml(t), "name: "+name+"\n") }
	for _, o := range slices.Backward(m) {
		if !isManaged(o) || mentions(manifests{o}, name) || mentions(part, o.GetName()) {
			part = slices.Insert(part, 0, o)
		}
	}
	return part
}

func idOf(o *unstructured.Unstructured) string { return o.GetKind() + "/" + o.GetName() }

func isManaged(o *unstructured.Unstructured) bool {
	return o.GroupVersionKind().Group == gatewayv1alpha1.Group
}

func isConfig(o *unstructured.Unstructured) bool { return o.GroupVersionKind().Group == v1alpha1.Group }

func isOurs(o *unstructured.Unstructured) bool { return isManaged(o) || isConfig(o) }

// field returns the string at a path with dots, or "".
func field(o *unstructured.Unstructured, path string) string {
	value, _, _ := unstructured.NestedString(o.Object, strings.Split(path, ".")...)
	return value
}

func setField(t *testing.T, o *unstructured.Unstructured, path, value string) {
	t.Helper()
	framework.Must(t, unstructured.SetNestedField(o.Object, value, strings.Split(path, ".")...))
}

// source returns a Secret or ConfigMap.
func source(t *testing.T, kind, name string, data map[string]string) manifests {
	t.Helper()
	content := "apiVersion: v1\nkind: " + kind + "\nmetadata: {name: " + name + "}\n" + map[string]string{"Secret": "stringData", "ConfigMap": "data"}[kind] + ":\n"
	for key, value := range data {
		content += "  " + key + ": " + strconv.Quote(value) + "\n"
	}
	return parse(t, content)
}

// defaultConfig returns the quickstart's provider config, which also allows Certificates and has URLs published.
func defaultConfig(t *testing.T) manifests {
	t.Helper()
	return example(t, "quickstart/1-gateway.yaml").replace(t, "  endpoint:", "  certificates: Allow\n  gateway: {invocationURL: \"https://api.example.org\"}\n  endpoint:")
}

// The values of the estate's two ApiKeys without rotation.
const botKey, travellerKey = "key-of-a-bot-0123456789-0123456789-0123", "key-of-a-traveller-0123456789-0123456789"

const keyPolicy = `spec: {forProvider: {policies: [{name: api-key-auth, version: v1, params: {key: X-API-Key, in: header}}]}}`

// estate returns a resource of each kind, with their provider config and Secret.
func estate(t *testing.T) manifests {
	t.Helper()
	resources := parse(t, read(t, "test/contract/testdata/estate.yaml"))
	for _, o := range resources {
		o.SetAPIVersion(gatewayv1alpha1.SchemeGroupVersion.String())
	}
	return defaultConfig(t).with(source(t, "Secret", "values", map[string]string{
		"token": "token-of-a-partner", "apiKey": botKey, "agentKey": travellerKey, "ca": certtest.CA("estate"),
		"backend": "backend-key", "tools": "tools-key", "vendor": "vendor-key", "planner": "planner-key",
	})).with(resources.patch(t, "the-mcp", keyPolicy))
}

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

package contract

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/release"
)

// A storedState is the content of a recording's folder: objects.yaml and gateway.json.
type storedState struct {
	objects []*unstructured.Unstructured
	gateway recording
}

func readState(t *testing.T, dir string) storedState {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(dir, "objects.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	objects, err := yamlfile.Parse(content)
	if err != nil {
		t.Fatal(err)
	}
	return storedState{objects, readRecording(t, dir, strings.NewReplacer())}
}

// pruned returns the managed resources that have a shape that no earlier state has, with the objects
// and the gateway's entries that they need. One resource is enough for each new shape.
//
// Shapes ignore most values. If a release changes only the format of a value, such as the hash in a name,
// give the resource a label with a new key in the recorder.
func (s storedState) pruned(earlier ...storedState) storedState {
	known := sets.New[string]()
	for _, e := range earlier {
		for _, o := range e.managed() {
			known.Insert(e.shapes(o)...)
		}
	}
	var kept []*unstructured.Unstructured
	for _, o := range s.managed() {
		if shapes := s.shapes(o); !known.HasAll(shapes...) {
			known.Insert(shapes...)
			kept = append(kept, o)
		}
	}
	ids := sets.New[string]()
	for i := 0; i < len(kept); i++ {
		ids = ids.Union(mentionedBy(kept[i]))
		if kept[i].GetDeletionTimestamp() != nil {
			// No resource mentions a credential that was made by hand, but the deletion must spare it.
			ids.Insert(s.gateway.credentialsOf(externalName(kept[i]))...)
		}
		if isNew(kept[i]) {
			// The manifest of a soft-deleted API finds it by its name, and must bring its credentials back.
			ids.Insert(append(s.gateway.credentialsOf(kept[i].GetName()), kept[i].GetName())...)
			ids.Insert(s.gateway.secretsOf(kept[i].GetName())...)
		}
		for _, o := range s.neededBy(kept[i]) {
			if !slices.Contains(kept, o) {
				kept = append(kept, o)
			}
		}
	}
	// The objects keep their order, which is that of storedKinds.
	return storedState{selected(s.objects, func(o *unstructured.Unstructured) bool { return slices.Contains(kept, o) }), s.gateway.only(ids)}
}

func (s storedState) managed() []*unstructured.Unstructured { return selected(s.objects, isManaged) }

func isManaged(o *unstructured.Unstructured) bool {
	return o.GroupVersionKind().Group == gatewayv1alpha1.Group
}

// neededBy returns the objects that an object owns or mentions. Any string may be a name, so that this function
// need not know each field that is a reference. At worst, a recording keeps an object that only shares a name.
func (s storedState) neededBy(o *unstructured.Unstructured) []*unstructured.Unstructured {
	mentioned := mentionedBy(o)
	return selected(s.objects, func(other *unstructured.Unstructured) bool {
		owned := slices.ContainsFunc(other.GetOwnerReferences(), func(r metav1.OwnerReference) bool { return r.UID == o.GetUID() })
		planName, _, _ := unstructured.NestedString(other.Object, "spec", "forProvider", "planName")
		return owned || mentioned.HasAny(other.GetName(), other.GetKind()+"/"+other.GetName(), planName) || mentioned.HasAny(gatewayIDs(other)...)
	})
}

// gatewayIDs returns the IDs that a managed resource's own object may have at the gateway.
func gatewayIDs(o *unstructured.Unstructured) []string {
	id, _, _ := unstructured.NestedString(o.Object, "status", "atProvider", "id")
	return []string{externalName(o), id}
}

// mentionedBy returns the strings in an object's spec, status and annotations. The name of a Secret
// gets the prefix "Secret/", because Secrets often share their names with managed resources.
func mentionedBy(o *unstructured.Unstructured) sets.Set[string] {
	mentioned := sets.New[string]()
	annotations, _, _ := unstructured.NestedFieldNoCopy(o.Object, "metadata", "annotations")
	visitJSON("", []any{o.Object["spec"], o.Object["status"], annotations}, func(path string, value any) {
		switch text, _ := value.(string); {
		case strings.HasSuffix(path, "/origin"):
			// An origin such as Adopted is no reference to the plan of that name.
		case secretNamePath.MatchString(path) && !strings.Contains(strings.ToLower(path), "managedsecret"):
			mentioned.Insert("Secret/" + text)
		default:
			// An annotation lists a resource's gateway secrets with commas.
			mentioned.Insert(strings.Split(text, ",")...)
		}
	})
	return mentioned.Delete("")
}

// shapes returns the shape of a managed resource together with its object at the gateway, and the shapes of
// its Secrets, provider config and other objects that are not managed resources.
func (s storedState) shapes(o *unstructured.Unstructured) []string {
	own := s.gateway.only(sets.New(gatewayIDs(o)...))
	own.Tokens, own.KeyValues = nil, nil // Their keys are IDs.
	atGateway, err := json.Marshal(own)
	if err != nil {
		panic(err) // A recording is stored as JSON.
	}
	shapes := []string{o.GetKind() + shapeOf(o.Object) + shapeOf(string(atGateway))}
	for _, other := range s.neededBy(o) {
		if !isManaged(other) {
			shapes = append(shapes, other.GetKind()+shapeOf(other.Object))
		}
	}
	return shapes
}

var (
	// enumValue matches values such as a condition's reason or a phase, and is too short for tokens and IDs.
	enumValue = regexp.MustCompile(`^[A-Z][A-Za-z]{0,31}$`)
	// enumPath matches the versions of formats, and the enumerations whose values are in lower case.
	enumPath = regexp.MustCompile(`/(apiVersion|v|outcome|state|usage)$`)
	// hashInPath matches the hashes in the handles of gateway secrets, which are keys in an annotation.
	hashInPath = regexp.MustCompile(`[0-9a-f]{16,}`)
	// secretNamePath matches the names in fields such as valueSecretRef and writeConnectionSecretToRef.
	secretNamePath = regexp.MustCompile(`(?i)secret(key|to)?ref/name$`)
)

// shapeOf returns the paths in a JSON value, with the values of booleans and enumerations. It leaves out the
// values that differ from one recording to the next: IDs, times, names and tokens.
func shapeOf(value any) string {
	paths := sets.New[string]()
	visitJSON("", value, func(path string, value any) {
		text := fmt.Sprint(value)
		if _, isBool := value.(bool); isBool || enumValue.MatchString(text) || enumPath.MatchString(path) {
			path += "=" + text
		}
		paths.Insert(hashInPath.ReplaceAllString(path, ""))
	})
	return strings.Join(sets.List(paths), "\n")
}

// visitJSON calls visit for each value but null, also inside strings that hold a JSON object, as annotations do.
// For an object or a list, visit gets nil. A list's items share a path, except that conditions have their type.
func visitJSON(path string, value any, visit func(path string, value any)) {
	switch v := value.(type) {
	case nil:
	case map[string]any:
		visit(path, nil)
		for key, below := range v {
			visitJSON(path+"/"+key, below, visit)
		}
	case []any:
		visit(path, nil)
		for _, item := range v {
			fields, _ := item.(map[string]any)
			itemType, _ := fields["type"].(string)
			visitJSON(path+"/*"+itemType, item, visit)
		}
	case string:
		var inner map[string]any
		if json.Unmarshal([]byte(v), &inner) == nil {
			visitJSON(path, inner, visit)
		} else {
			visit(path, v)
		}
	default:
		visit(path, v)
	}
}

// credentialsOf returns the IDs of an API's subscriptions, and the names of its keys.
func (r recording) credentialsOf(handle string) (ids []string) {
	for _, s := range selected(r.Subscriptions, func(s emulator.Subscription) bool { return s.APIHandle == handle }) {
		ids = append(ids, s.ID)
	}
	for _, k := range selected(r.Keys, func(k recordedKey) bool { return k.parentHandle() == handle }) {
		ids = append(ids, k.Name)
	}
	return ids
}

// secretsOf returns the handles of the secrets that the object with a handle names.
func (r recording) secretsOf(handle string) (handles []string) {
	user := fmt.Sprint(selected(r.Documents, func(d recordedDocument) bool { return d.Handle == handle }))
	for _, d := range selected(r.Documents, func(d recordedDocument) bool { return d.Kind == emulator.Secrets && strings.Contains(user, d.Handle) }) {
		handles = append(handles, d.Handle)
	}
	return handles
}

// only returns a copy with the objects that have one of these IDs, handles or names.
func (r recording) only(ids sets.Set[string]) recording {
	r.APIs = selected(r.APIs, func(a emulator.API) bool { return ids.Has(a.Handle) })
	r.Plans = selected(r.Plans, func(p emulator.Plan) bool { return ids.Has(p.ID) })
	r.Subscriptions = selected(r.Subscriptions, func(s emulator.Subscription) bool { return ids.Has(s.ID) })
	r.Templates = selected(r.Templates, func(t emulator.Template) bool { return ids.Has(t.Handle) })
	r.Documents = selected(r.Documents, func(d recordedDocument) bool { return ids.Has(d.Handle) })
	// No resource mentions a holder.
	r.Keys = selected(r.Keys, func(k recordedKey) bool { return ids.Has(k.Name) || k.isHolder() && ids.Has(k.parentHandle()) })
	r.Certificates = selected(r.Certificates, func(c recordedCertificate) bool { return ids.Has(c.ID) })
	r.Tokens, r.KeyValues = maps.Clone(r.Tokens), maps.Clone(r.KeyValues)
	for _, values := range []map[string]string{r.Tokens, r.KeyValues} {
		maps.DeleteFunc(values, func(id, _ string) bool { return !ids.Has(id) })
	}
	return r
}

func selected[T any](all []T, keep func(T) bool) (kept []T) {
	for _, item := range all {
		if keep(item) {
			kept = append(kept, item)
		}
	}
	return kept
}

// A freeze stores a resource again if anything about its stored form has changed, and only then.
func TestPruned(t *testing.T) {
	t.Parallel()
	var dir string
	for _, path := range release.Glob(t, "inplace") {
		if filepath.Base(filepath.Dir(path)) == "v0.4.0" {
			dir = path
		}
	}
	// editObject changes the JSON of one object.
	editObject := func(kind, name, from, to string) func(*testing.T, *storedState) {
		return func(t *testing.T, s *storedState) {
			t.Helper()
			i := slices.IndexFunc(s.objects, func(o *unstructured.Unstructured) bool { return o.GetKind() == kind && o.GetName() == name })
			edited := render(t, *s.objects[i], []string{from, to})
			if cmp.Equal(edited.Object, s.objects[i].Object) {
				t.Fatalf("%s %s does not have %s", kind, name, from)
			}
			s.objects[i] = &edited
		}
	}
	type result struct{ Objects, AtGateway []string }
	template := result{[]string{"LlmProviderTemplate/template"}, []string{"template"}}
	editTemplate := func(from, to string) func(*testing.T, *storedState) {
		return editObject("LlmProviderTemplate", "template", from, to)
	}
	cases := map[string]struct {
		reason string
		change func(*testing.T, *storedState)
		want   result
	}{
		"Unchanged":  {reason: "An earlier release has it all.", change: func(*testing.T, *storedState) {}},
		"OtherTimes": {reason: "Times differ in each recording.", change: editTemplate("2026-", "2027-")},
		"OtherHashes": {
			reason: "The handles of gateway secrets have a hash of the namespace, which differs in each recording.",
			change: func(t *testing.T, s *storedState) {
				t.Helper()
				s.gateway = readRecording(t, dir, strings.NewReplacer("-c5729a4fd496b71c6549", "-0123456789abcdef0123"))
			},
		},
		"NewField":      {reason: "A new field is a new shape.", change: editTemplate(`"deployed":true`, `"deployed":true,"new":1`), want: template},
		"RemovedField":  {reason: "Later builds must cope without the field.", change: editTemplate(`,"deployed":true`, ""), want: template},
		"NewReason":     {reason: "A condition's reason counts.", change: editTemplate("Available", "Other"), want: template},
		"NewRecordKey":  {reason: "The JSON in an annotation counts.", change: editTemplate(`\"mark\"`, `\"owner\"`), want: template},
		"RecordVersion": {reason: "A record's version counts.", change: editTemplate(`\"v\":1`, `\"v\":2`), want: template},
		"NewAtGateway": {
			reason: "What a release writes at the gateway counts.",
			change: func(_ *testing.T, s *storedState) { s.gateway.Templates[0].Annotations["new"] = "value" },
			want:   template,
		},
		"SharedName": {
			reason: "The Mcp needs its gateway secret and the Secret vendor, but not the LlmProvider of that name.",
			change: editObject("Mcp", "tools", "Available", "Other"),
			want:   result{[]string{"Mcp/tools", "Secret/vendor"}, []string{"tools", "xp-secret-bf576a5152e524bc90e6-c5729a4fd496b71c6549"}},
		},
		"ManagedSecret": {
			reason: "The LlmProvider needs the ManagedSecret that it sends to its backend.",
			change: editObject("LlmProvider", "sharing", "Available", "Other"),
			want:   result{[]string{"ManagedSecret/shared", "LlmProvider/sharing", "Secret/vendor"}, []string{"shared", "sharing"}},
		},
		"NewInSecret": {
			reason: "A Subscription's Secret counts, and the Subscription needs its API.",
			change: editObject("Secret", "leaked-connection", `"data":{`, `"data":{"new":"",`),
			want: result{
				[]string{"RestApi/taken-over", "Subscription/leaked", "Secret/leaked-connection"},
				[]string{"taken-over", "uid(subscription/leaked)"},
			},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			now := readState(t, dir)
			tc.change(t, &now)
			pruned, got := now.pruned(readState(t, dir)), result{}
			for _, o := range pruned.objects {
				// Every resource needs a provider config, its usage, and the config's Secret.
				if !strings.Contains(o.GetKind(), "ProviderConfig") && o.GetName() != "gateway" {
					got.Objects = append(got.Objects, o.GetKind()+"/"+o.GetName())
				}
			}
			got.AtGateway = slices.Sorted(maps.Keys(pruned.gateway.ids()))
			if diff := cmp.Diff(tc.want, got, cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

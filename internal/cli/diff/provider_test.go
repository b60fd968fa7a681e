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
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	jsonpatch "github.com/evanphx/json-patch/v5"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/apikey"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/certificate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/llmprovider"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/llmprovidertemplate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/llmproxy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/managedsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/mcp"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/restapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscriptionplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/scenario"
)

// A world is a cluster in memory, with the provider and a gateway.
type world struct {
	*scenario.Provider

	t *testing.T
	// resources has the names of the applied resources by kind.
	resources map[string][]string
}

func newWorld(t *testing.T, generation emulator.Generation) *world {
	t.Helper()
	p := scenario.NewProvider(t, scenario.Options{Gateway: emulator.Options{Generation: generation}},
		scenario.ControllerOf(certificate.Kind), scenario.ControllerOf(managedsecret.Kind), scenario.ControllerOf(subscriptionplan.Kind),
		scenario.ControllerOf(restapi.Kind), scenario.ControllerOf(subscription.Kind), scenario.ControllerOf(mcp.Kind),
		scenario.ControllerOf(llmprovidertemplate.Kind), scenario.ControllerOf(llmprovider.Kind), scenario.ControllerOf(apikey.Kind),
		scenario.ControllerOf(llmproxy.Kind))
	return &world{Provider: p, t: t, resources: map[string][]string{}}
}

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

// apply does what kubectl and the API server do, with kubectl's own merge.
func (w *world) apply(manifests string) {
	w.t.Helper()
	for doc, err := range input.Parse("manifests", manifests) {
		w.must(err)
		given := &unstructured.Unstructured{Object: doc.Object()}
		given.SetNamespace("default")
		if given.GetKind() == kindSecret {
			w.applySecret(given)
			continue
		}
		stored := given.DeepCopy()
		err := w.Kube.Get(w.t.Context(), client.ObjectKeyFromObject(given), stored)
		w.must(client.IgnoreNotFound(err))
		annotations := map[string]string{corev1.LastAppliedConfigAnnotation: compact(given.Object)}
		for key, value := range given.GetAnnotations() {
			annotations[key] = value
		}
		given.SetAnnotations(annotations)
		if kerrors.IsNotFound(err) {
			w.admit(given)
			w.Add(given)
			w.resources[given.GetKind()] = append(w.resources[given.GetKind()], given.GetName())
			continue
		}
		current := []byte(compact(stored.Object))
		patch, err := jsonmergepatch.CreateThreeWayJSONMergePatch([]byte(stored.GetAnnotations()[corev1.LastAppliedConfigAnnotation]), []byte(compact(given.Object)), current)
		w.must(err)
		if string(patch) == "{}" {
			continue
		}
		merged, err := jsonpatch.MergePatch(current, patch)
		w.must(err)
		w.must(given.UnmarshalJSON(merged))
		if w.admit(given); !reflect.DeepEqual(given.Object["spec"], stored.Object["spec"]) {
			given.SetGeneration(stored.GetGeneration() + 1)
		}
		w.must(w.Kube.Update(w.t.Context(), given))
	}
}

func (w *world) admit(o *unstructured.Unstructured) {
	w.t.Helper()
	if problems := schema.Admit(w.t.Context(), o.Object); len(problems) > 0 {
		w.t.Fatalf("%s %s: %v", o.GetKind(), o.GetName(), problems)
	}
}

func (w *world) applySecret(given *unstructured.Unstructured) {
	w.t.Helper()
	s, data := &corev1.Secret{}, map[string][]byte{}
	for key, value := range given.Object["stringData"].(fields) {
		data[key] = []byte(value.(string))
	}
	switch err := w.Kube.Get(w.t.Context(), client.ObjectKeyFromObject(given), s); {
	case err != nil:
		s.Namespace, s.Name, s.Data = given.GetNamespace(), given.GetName(), data
		w.Add(s)
	case !reflect.DeepEqual(s.Data, data):
		s.Data = data
		w.must(w.Kube.Update(w.t.Context(), s))
	}
}

// settle reconciles until the gateway stays as it is, each kind after those that it refers to. It
// returns the resources for which the gateway accepted a write.
func (w *world) settle() (wrote map[string]bool) {
	w.t.Helper()
	wrote = map[string]bool{}
	round := func(kind string) (accepted bool) {
		for _, name := range w.resources[kind] {
			w.Gateway.ResetJournal()
			w.Reconcile[kind](client.ObjectKey{Namespace: "default", Name: name})
			for _, r := range w.Gateway.Requests(emulator.Match{Writes: true}) {
				if r.Status < 300 {
					wrote[kind+"/"+name], accepted = true, true
				}
			}
		}
		return accepted
	}
	for pass, quiet := 0, 0; quiet < 2; pass++ {
		if quiet++; pass == 12 {
			w.t.Fatalf("the provider keeps writing: %v", wrote)
		}
		for _, k := range controller.Kinds() {
			slices.Sort(w.resources[k.GroupVersionKind.Kind])
			for i := 0; i < 6 && round(k.GroupVersionKind.Kind); i++ {
				quiet = 0
				w.Advance(time.Minute)
			}
		}
		w.Advance(time.Hour)
	}
	return wrote
}

func (w *world) get(kind, name string) managedResource {
	w.t.Helper()
	for _, c := range controllers(nil) {
		if c.Kind == kind {
			mg := c.New()
			w.must(w.Kube.Get(w.t.Context(), client.ObjectKey{Namespace: "default", Name: name}, mg))
			return mg
		}
	}
	return nil
}

// predict returns the results of diff by kind and name.
func (w *world) predict(manifests string, args ...string) map[string]Result {
	w.t.Helper()
	run := clitest.Run[Command](w.t, clitest.Options{Cluster: w.Kube, Stdin: manifests}, append(args, "-f", "-", "-o", "json")...)
	var report Report
	if json.Unmarshal([]byte(run.Stdout), &report) != nil || run.Code == 2 || strings.Contains(run.Stdout+run.Stderr, "SECRET") {
		w.t.Fatalf("diff failed, or printed a secret: %+v", run)
	}
	results := map[string]Result{}
	for _, r := range report.Resources {
		results[r.Kind+"/"+r.Name] = r
	}
	return results
}

// withAPIVersion completes manifests whose documents begin with their kind.
func withAPIVersion(manifests string) string {
	return strings.ReplaceAll(manifests, "---\nkind:", "---\napiVersion: gateway.apiplatform.crossplane.io/v1alpha1\nkind:")
}

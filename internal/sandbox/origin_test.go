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

package sandbox

import (
	"strconv"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// shown returns a resource as the provider stores it.
func shown(uid int, kind gateway.Kind, origin v1alpha1.Origin, owns bool) *unstructured.Unstructured {
	at := map[string]any{}
	mg := &unstructured.Unstructured{Object: map[string]any{"kind": string(kind), "status": map[string]any{"deployed": owns, "atProvider": at}}}
	mg.SetUID(types.UID(strconv.Itoa(uid)))
	if kind != gateway.KindAPIKey {
		at["origin"] = string(origin)
	}
	if origin == v1alpha1.OriginCreated {
		record.WriteAttempt(mg, record.Attempt{AbsentBefore: true})
	}
	return mg
}

func TestOnlyExamplesAreDeletedAfterATakeover(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		history := newHistory()
		tookOver, isOurs := false, map[*unstructured.Unstructured]bool{}
		for uid, kind := range rapid.SliceOfN(rapid.SampledFrom(gateway.ManagedKinds()), 1, 5).Draw(t, "kinds") {
			origin := rapid.SampledFrom([]v1alpha1.Origin{v1alpha1.OriginCreated, v1alpha1.OriginImported, v1alpha1.OriginAdopted, ""}).Draw(t, "origin")
			creates := origin == v1alpha1.OriginCreated
			takes := !creates && origin != "" && rapid.Bool().Draw(t, "manages")
			mg := shown(uid, kind, origin, creates || takes)
			if !creates && rapid.Bool().Draw(t, "triedToCreate") {
				record.WriteAttempt(mg, record.Attempt{AbsentBefore: true, Outcome: record.Refused})
			}
			history.record(mg)
			if takes && rapid.Bool().Draw(t, "createsAgain") {
				mg = shown(uid, kind, v1alpha1.OriginCreated, true)
				history.record(mg)
			}
			if kind == gateway.KindAPIKey && origin != "" && rapid.Bool().Draw(t, "resumeIsRefused") {
				record.WriteAttempt(mg, record.Attempt{AbsentBefore: true, Outcome: record.Refused})
				history.record(mg)
			}
			tookOver, isOurs[mg] = tookOver || takes, creates
		}
		isExample := rapid.Bool().Draw(t, "isExample")
		for mg, ours := range isOurs {
			got := history.fateOf(mg, isExample)
			if mayGo := ours && (isExample || !tookOver); (got == deleted) != mayGo || (got == ignored) == ours {
				t.Fatalf("got the fate %d for %v", got, mg)
			}
		}
	})
}

func TestKeyThatGoesOnToImportIsATakeover(t *testing.T) {
	history, mg := newHistory(), shown(1, gateway.KindAPIKey, v1alpha1.OriginCreated, true)
	history.record(mg)
	record.WriteAttempt(mg, record.Attempt{RequestedID: "theirs", AbsentBefore: true, Outcome: record.Refused})
	history.record(mg)
	if got := history.fateOf(mg, true); got != ignored {
		t.Errorf("got the fate %d for a customer's key", got)
	}
}

func TestCopiedManifestNamesNoSecretOfTheSandbox(t *testing.T) {
	history, copied := newHistory(), shown(1, gateway.KindRestAPI, "", false)
	copied.SetAnnotations(map[string]string{v1alpha1.AnnotationSecrets: "theirs"})
	written := copied.DeepCopy()
	written.SetAnnotations(map[string]string{v1alpha1.AnnotationSecrets: "ours,theirs"})
	history.recordSecrets(copied, written)
	if _, secrets := history.leftovers(); len(secrets) != 1 || secrets["ours"] == "" {
		t.Errorf("got the secrets %v", secrets)
	}
}

func TestSoftDeletedAPIStaysTheSandboxes(t *testing.T) {
	api := func(uid int, origin v1alpha1.Origin, created string) *unstructured.Unstructured {
		mg := shown(uid, gateway.KindRestAPI, origin, true)
		framework.Must(t, unstructured.SetNestedStringMap(mg.Object, map[string]string{"id": "books", "origin": string(origin), "creationStamp": created}, "status", "atProvider"))
		framework.Must(t, unstructured.SetNestedStringSlice(mg.Object, []string{"*"}, "spec", "managementPolicies"))
		return mg
	}
	gw, err := emulator.Start(t.Context(), emulator.Options{})
	framework.Must(t, err)
	t.Cleanup(gw.Close)
	endpoint, err := gateway.ParseEndpoint(gw.URL())
	framework.Must(t, err)
	c := &cleanup{history: newHistory(), gateway: gateway.New(gateway.Options{Endpoint: endpoint})}

	gw.AddAPI("books")
	first := api(1, v1alpha1.OriginCreated, "then")
	first.SetDeletionTimestamp(new(metav1.Now()))
	c.history.record(first)
	clitest.SoftDelete(t, gw.Do, "/rest-apis/books", "sandbox/default/books", nil)
	if kept, err := c.describeKept(t.Context()); err != nil || len(kept) != 1 || !strings.Contains(kept[0], "DELETE /rest-apis/books") {
		t.Errorf("the cleanup names %q, with the error %v", kept, err)
	}

	back := api(2, v1alpha1.OriginImported, "then")
	if c.history.record(back); c.history.fateOf(back, false) != deleted {
		t.Error("the cleanup leaves the API after its return")
	}
	theirs := api(3, v1alpha1.OriginImported, "later")
	if c.history.record(theirs); c.history.fateOf(theirs, true) != ignored {
		t.Error("the cleanup takes another API with the same handle for its own")
	}
}

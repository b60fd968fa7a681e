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
	"fmt"
	"strings"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// contract: G4, A14
func TestDiffPredictsNoRotationForARenamedSecret(t *testing.T) {
	w := newWorld(t, emulator.InPlace)
	base := documents(append(withoutNames(prunable, "shop"),
		`{kind: Subscription, metadata: {name: shop}, spec: {writeConnectionSecretToRef: {name: token}, forProvider: {apiIdRef: {name: books}}}}`))
	w.apply(base)
	w.settle()
	files := strings.NewReplacer("ToRef: {name: token}", "ToRef: {name: token-2}", "ToRef: {name: partner}", "ToRef: {name: partner-2}").Replace(base)
	w.wantPrediction(base, files, map[string]Action{})
	w.wantPrediction(base, strings.Replace(base, "ToRef: {name: token}", "ToRef: {name: partner}", 1), map[string]Action{"Subscription/shop": Refused})
	if writes := w.sync(base, files); len(writes) > 0 {
		t.Errorf("the provider does %v", writes)
	}
}

// contract: G4, A14
func TestDiffPredictsTheHandOverOfAKey(t *testing.T) {
	w, base := startPrunable(t)
	key := func(name string) string {
		return documents([]string{`{kind: ApiKey, metadata: {name: ` + name + `, annotations: {crossplane.io/external-name: legacy}}, ` +
			`spec: {forProvider: {apiKeySecretRef: {name: own}, parent: {kind: RestApi, idRef: {name: books}}}}}`})
	}
	value := strings.Repeat("k", 40)
	own := &corev1.Secret{Data: map[string][]byte{"apiKey": []byte(value)}}
	own.Namespace, own.Name = w.get("RestApi", "books").GetNamespace(), "own"
	framework.Must(t, w.Kube.Create(t.Context(), own))
	w.apply(base + key("old"))
	w.settle()
	before, _ := w.Gateway.APIKeyWithValue(value)

	w.wantPrediction(base+key("old"), base+key("next"), map[string]Action{"ApiKey/old": Unchanged, "ApiKey/next": Unchanged})
	w.sync(base+key("old"), base+key("next"))
	if after, ok := w.Gateway.APIKeyWithValue(value); !ok || !after.CreatedAt.Equal(before.CreatedAt) || !*w.get("ApiKey", "next").CommonStatus().Deployed {
		t.Errorf("the key was %+v, and is %+v", before, after)
	}
}

// contract: G4, A14
func TestDiffPredictsARenameThatKeepsAGeneratedCredential(t *testing.T) {
	const (
		token = `{kind: Subscription, metadata: {name: %s}, spec: {writeConnectionSecretToRef: {name: %s}, forProvider: {apiIdRef: {name: books}, applicationId: home}}}`
		key   = `{kind: ApiKey, metadata: {name: %s}, spec: {writeConnectionSecretToRef: {name: %s}, forProvider: {parent: {kind: RestApi, idRef: {name: books}}}}}`
	)
	for name, tc := range map[string]struct {
		kind, manifest, secret string
		byExternalName         bool
		want                   map[string]Action
	}{
		"Token":                    {"Subscription", token, "conn", false, map[string]Action{"Subscription/old": Unchanged, "Subscription/next": Unchanged}},
		"Token/ExternalName":       {"Subscription", token, "conn", true, map[string]Action{"Subscription/old": Unchanged, "Subscription/next": Unchanged}},
		"Token/ExternalNameSecret": {"Subscription", token, "conn-2", true, map[string]Action{"Subscription/old": Unchanged, "Subscription/next": Unchanged}},
		"Key":                      {"ApiKey", key, "conn", false, map[string]Action{"ApiKey/old": Unchanged, "ApiKey/next": Unchanged}},
		"Key/ExternalName":         {"ApiKey", key, "conn", true, map[string]Action{"ApiKey/old": Unchanged, "ApiKey/next": Unchanged}},
		"Key/ExternalNameSecret":   {"ApiKey", key, "conn-2", true, map[string]Action{"ApiKey/old": Unchanged, "ApiKey/next": Unchanged}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, base := startPrunable(t)
			before, next := base+documents([]string{fmt.Sprintf(tc.manifest, "old", "conn")}), "next"
			w.apply(before)
			w.settle()
			if tc.byExternalName {
				next += ", annotations: {crossplane.io/external-name: " + meta.GetExternalName(w.get(tc.kind, "old")) + "}"
			}
			after := base + documents([]string{fmt.Sprintf(tc.manifest, next, tc.secret)})
			w.wantPrediction(before, after, tc.want)
			w.sync(before, after)
			w.settle() // The garbage collector has taken the Secret that did not pass.
			if w.get(tc.kind, "old") != nil || !*w.get(tc.kind, "next").CommonStatus().Deployed {
				t.Error("the provider has not finished the rename")
			}
		})
	}
}

// contract: G4, A14
func TestDiffPredictsThatASuspensionPassesOn(t *testing.T) {
	w, base := startPrunable(t)
	key := func(name, spec string) string {
		return documents([]string{`{kind: ApiKey, metadata: {name: ` + name + `}, spec: {` + spec +
			`forProvider: {apiKeySecretRef: {name: own}, parent: {kind: RestApi, idRef: {name: books}}}}}`})
	}
	own := &corev1.Secret{Data: map[string][]byte{"apiKey": []byte(strings.Repeat("k", 40))}}
	own.Namespace, own.Name = w.get("RestApi", "books").GetNamespace(), "own"
	framework.Must(t, w.Kube.Create(t.Context(), own))
	before, after := base+key("old", "suspended: true, "), base+key("next", "")
	w.apply(before)
	w.settle()

	next := w.predictPruning(before, after)["ApiKey/next"]
	if next.Action != Unchanged || !strings.Contains(strings.Join(next.Notes, "; "), "suspended") {
		t.Errorf("diff predicts %+v", next)
	}
	if writes := w.sync(before, after); len(writes) > 0 {
		t.Errorf("the provider does %v", writes)
	}
}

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

package docs

import (
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// ofKind decodes the documents of a kind in a YAML text.
func ofKind[T any](t *testing.T, text, kind string) (all []T) {
	t.Helper()
	for document := range strings.SplitSeq(text, "\n---\n") {
		if !slices.Contains(groups(document, `(?m)^kind: (\w+)$`), kind) {
			continue
		}
		var o T
		if err := yaml.Unmarshal([]byte(document), &o); err != nil {
			t.Fatalf("%s: %v", kind, err)
		}
		all = append(all, o)
	}
	if len(all) == 0 {
		t.Fatalf("no document has the kind %s", kind)
	}
	return all
}

func exampleText(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root(t), "examples", filepath.FromSlash(name)))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// Flux applies no further commit of a Kustomization while it waits for a health check.
func TestFluxDoesNotDelayRevocations(t *testing.T) {
	type kustomization struct {
		Metadata metav1.ObjectMeta `json:"metadata"`
		Spec     struct {
			Path          string              `json:"path"`
			Force         bool                `json:"force"`
			Timeout       metav1.Duration     `json:"timeout"`
			RetryInterval metav1.Duration     `json:"retryInterval"`
			DependsOn     []metav1.ObjectMeta `json:"dependsOn"`
			Checks        []metav1.TypeMeta   `json:"healthCheckExprs"`
		} `json:"spec"`
	}
	all := ofKind[kustomization](t, exampleText(t, "gitops/flux.yaml"), "Kustomization")
	for i, k := range all {
		name, longest := k.Metadata.Name, time.Minute
		var kinds []string
		for _, check := range k.Spec.Checks {
			kinds = append(kinds, check.Kind)
		}
		if slices.Contains(kinds, "Subscription") {
			// Flux allows no shorter timeout.
			longest = 30 * time.Second
			if want := []string{"Subscription", "ApiKey", "APIAccess"}; !slices.Equal(kinds, want) {
				t.Errorf("%s waits for %v, want only %v", name, kinds, want)
			}
		}
		for field, d := range map[string]time.Duration{"timeout": k.Spec.Timeout.Duration, "retryInterval": k.Spec.RetryInterval.Duration} {
			if d == 0 || d > longest {
				t.Errorf("%s has the %s %s, want one of at most %s", name, field, d, longest)
			}
		}
		if k.Spec.Force || len(k.Spec.DependsOn) > 0 {
			t.Errorf("%s has force or dependsOn", name)
		}
		for j, other := range all {
			if i != j && strings.HasPrefix(path.Clean(other.Spec.Path)+"/", path.Clean(k.Spec.Path)+"/") {
				t.Errorf("%s also applies the folder of %s", name, other.Metadata.Name)
			}
		}
	}
	matches(t, "docs/gitops.md", "(Never set `force: true`)")
}

// An annotation does not change metadata.generation, so the conditions look current while a rotation is open.
func TestHealthAwaitsRotation(t *testing.T) {
	var (
		healthy = health{"Healthy", "Current"}
		waits   = health{"Progressing", "InProgress"}
		failed  = health{"Degraded", "Failed"}
		both    = []string{"Subscription", "ApiKey"}
	)
	cases := []struct {
		reason             string
		kinds              []string
		requested, handled string
		// spec replaces that of a resource with a generated credential.
		spec      string
		condition report
		want      health
	}{
		{reason: "The first request is open.", kinds: both, requested: "1", want: waits},
		{reason: "A further request is open.", kinds: both, requested: "2", handled: "1", want: waits},
		{reason: "The request is handled.", kinds: both, requested: "2", handled: "2", want: healthy},
		{reason: "An empty annotation is no request.", kinds: both, handled: "2", want: healthy},
		{reason: "A list of policies with Update rotates.", kinds: both, requested: "1", spec: `{forProvider: {}, writeConnectionSecretToRef: {name: out}, managementPolicies: [Observe, Create, Update]}`, want: waits},
		{reason: "A user's token ignores the annotation.", kinds: both[:1], requested: "1", spec: `{forProvider: {subscriptionTokenSecretRef: {name: own}}, writeConnectionSecretToRef: {name: out}}`, want: healthy},
		{reason: "A user's key ignores the annotation.", kinds: both[1:], requested: "1", spec: `{forProvider: {apiKeySecretRef: {name: own}}, writeConnectionSecretToRef: {name: out}}`, want: healthy},
		{reason: "An import without a Secret has no token to rotate.", kinds: both[:1], requested: "1", spec: `{forProvider: {}}`, want: healthy},
		{reason: "The policies forbid the rotation of a token.", kinds: both[:1], requested: "1", condition: report{"Drifted", "True", "Drifted"}, want: failed},
		{reason: "An observed key never reports a handled value.", kinds: both[1:], requested: "1", spec: `{forProvider: {}, writeConnectionSecretToRef: {name: out}, managementPolicies: [Observe]}`, want: healthy},
		{reason: "A suspended key has no value to rotate.", kinds: both[1:], requested: "1", condition: applied("ApiKey", "Suspended"), want: healthy},
		{reason: "An expired key has no value to rotate.", kinds: both[1:], requested: "1", condition: applied("ApiKey", "Expired"), want: healthy},
	}
	var objects []map[string]any
	var names []string
	var want []health
	for _, c := range cases {
		for _, kind := range c.kinds {
			o := unstructured.Unstructured{Object: reporting(group, kind, applied(kind, "Applied"), nil)}
			if c.condition != (report{}) {
				o.Object = reporting(group, kind, c.condition, map[string]any{"id": "any"})
			}
			if c.handled != "" {
				if err := unstructured.SetNestedField(o.Object, c.handled, "status", "atProvider", "handledRotation"); err != nil {
					t.Fatal(err)
				}
			}
			if c.spec == "" {
				c.spec = `{forProvider: {}, writeConnectionSecretToRef: {name: out}}`
			}
			var spec map[string]any
			if err := yaml.Unmarshal([]byte(c.spec), &spec); err != nil {
				t.Fatal(err)
			}
			o.Object["spec"] = spec
			o.SetAnnotations(map[string]string{group + "/rotate-token": c.requested})
			objects, names, want = append(objects, o.Object), append(names, kind+": "+c.reason), append(want, c.want)
		}
	}
	conclude(t, objects...)
	argo, flux := verdicts(t, "argocd.yaml", objects), verdicts(t, "flux.yaml", objects)
	for i, name := range names {
		if got := (health{argo[i].Status, flux[i].Status}); got != want[i] {
			t.Errorf("%s Got %v (%s), want %v", name, got, flux[i].Message, want[i])
		}
	}
}

// Each of these settings held a revocation back under Argo CD 3.5.1.
func TestArgoCDDoesNotDelayRevocations(t *testing.T) {
	type application struct {
		Metadata metav1.ObjectMeta `json:"metadata"`
		Spec     struct {
			SyncPolicy struct {
				Options []string `json:"syncOptions"`
				Retry   struct {
					Refresh bool `json:"refresh"`
					Backoff struct {
						MaxDuration metav1.Duration `json:"maxDuration"`
					} `json:"backoff"`
				} `json:"retry"`
			} `json:"syncPolicy"`
		} `json:"spec"`
	}
	for _, app := range ofKind[application](t, exampleText(t, "gitops/argocd-applications.yaml"), "Application") {
		name, policy := app.Metadata.Name, app.Spec.SyncPolicy
		if options := app.Metadata.Annotations["argocd.argoproj.io/compare-options"]; options != "" {
			t.Errorf("%s has the compare options %q; with ServerSideDiff, one refused edit stops all later commits", name, options)
		}
		want := []string{"PrunePropagationPolicy=background", "ServerSideApply=true"}
		if name == "apis" {
			// Under Argo CD 3.2, the migration undid a product's sunset.
			want = append(want, "ClientSideApplyMigration=false")
		}
		if !slices.Equal(policy.Options, want) {
			t.Errorf("%s has the sync options %v, want %v", name, policy.Options, want)
		}
		if longest := policy.Retry.Backoff.MaxDuration.Duration; !policy.Retry.Refresh || longest == 0 || longest > 20*time.Second {
			t.Errorf("%s has the retry %+v, so a new commit waits for a failing one", name, policy.Retry)
		}
	}
}

// If the health checks were a whole ConfigMap, applying them would delete the other keys of argocd-cm.
func TestArgoCDHealthChecksAreAPatch(t *testing.T) {
	var patch struct {
		Data map[string]string `json:"data"`
	}
	if err := yaml.UnmarshalStrict([]byte(exampleText(t, "gitops/argocd.yaml")), &patch); err != nil || len(patch.Data) != 1 {
		t.Errorf("want only data with one key, got %d keys: %v", len(patch.Data), err)
	}
}

// A GitOps tool puts back each field that Git has, and so would undo a revocation by kubectl.
func TestNoExamplePinsAnActiveSubscription(t *testing.T) {
	type subscription struct {
		Metadata metav1.ObjectMeta `json:"metadata"`
		Spec     struct {
			Policies    []string `json:"managementPolicies"`
			ForProvider struct {
				Status string `json:"status"`
			} `json:"forProvider"`
		} `json:"spec"`
	}
	for _, s := range ofKind[subscription](t, strings.Join(matches(t, "examples/*/*.yaml", "(?s)(.+)"), "\n---\n"), "Subscription") {
		if s.Spec.ForProvider.Status == "ACTIVE" && !slices.Equal(s.Spec.Policies, []string{"Observe"}) {
			t.Errorf("Subscription %s has status: ACTIVE, which is the default; remove it", s.Metadata.Name)
		}
	}
}

// Without a property, External Secrets pushes only a JSON object to Vault, and a token is none:
// https://github.com/external-secrets/external-secrets/blob/main/docs/provider/hashicorp-vault.md#pushsecret
func TestPushSecretNamesAProperty(t *testing.T) {
	type pushSecret struct {
		Spec struct {
			Data []struct {
				Match struct {
					RemoteRef map[string]string `json:"remoteRef"`
				} `json:"match"`
			} `json:"data"`
		} `json:"spec"`
	}
	blocks := matches(t, "docs/*.md", "(?s)```yaml\n(.*?)```")
	for _, push := range ofKind[pushSecret](t, strings.Join(blocks, "\n---\n"), "PushSecret") {
		for _, data := range push.Spec.Data {
			if data.Match.RemoteRef["property"] == "" {
				t.Errorf("the remoteRef %v has no property", data.Match.RemoteRef)
			}
		}
	}
}

// Any team can get a namespace for its accesses, so no list of namespaces stays complete.
func TestBackupHasAllNamespaces(t *testing.T) {
	type schedule struct {
		Spec struct {
			Template struct {
				Included []string `json:"includedNamespaces"`
			} `json:"template"`
		} `json:"spec"`
	}
	for _, s := range ofKind[schedule](t, exampleText(t, "backup/velero.yaml"), "Schedule") {
		if got := s.Spec.Template.Included; !slices.Equal(got, []string{"*"}) {
			t.Errorf("the backup has the namespaces %v, want all", got)
		}
	}
}

// Flux removes each field that Git lacks if the name of the field's manager starts with kubectl.
// See apply in https://github.com/fluxcd/kustomize-controller/blob/v1.9.4/internal/controller/kustomization_controller.go.
func TestFluxKeepsWhatRecipesWrite(t *testing.T) {
	for file, command := range map[string]string{
		"docs/gitops.md":           `kubectl .*patch gwsub `,
		"docs/gitops-reference.md": `kubectl .*patch kustomization `,
		"docs/api-keys.md":         `kubectl .*patch gwkey `,
		"docs/move.md":             `kubectl .*create .*-f `,
		"docs/backup.md":           `kubectl .*create .*-f `,
	} {
		for _, line := range matches(t, file, "("+command+".*)") {
			if !strings.Contains(line, "--field-manager ") {
				t.Errorf("%s has a command without --field-manager: %s", file, line)
			}
		}
	}
}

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
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/page"
)

// teamManifests are a namespace with its own credentials and one managed resource of each kind.
// The arguments are the namespace and the gateway's endpoint.
const teamManifests = `
apiVersion: v1
kind: Namespace
metadata: {name: %[1]s}
---
apiVersion: v1
kind: Secret
metadata: {namespace: %[1]s, name: gateway}
stringData: {password: admin}
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata: {namespace: %[1]s, name: gateway}
spec:
  endpoint: %[2]s
  credentials:
    source: Basic
    basic: {username: admin, passwordSecretRef: {name: gateway, key: password}}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata: {namespace: %[1]s, name: %[1]s}
spec:
  providerConfigRef: {kind: ProviderConfig, name: gateway}
  forProvider: {planName: %[1]s}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata: {namespace: %[1]s, name: %[1]s}
spec:
  providerConfigRef: {kind: ProviderConfig, name: gateway}
  forProvider:
    displayName: %[1]s
    version: v1.0
    context: /%[1]s
    upstream: {main: {url: "http://books.example.org"}}
    operations: [{method: GET, path: /books}]
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata: {namespace: %[1]s, name: %[1]s}
spec:
  providerConfigRef: {kind: ProviderConfig, name: gateway}
  writeConnectionSecretToRef: {name: token}
  forProvider:
    applicationId: %[1]s
    apiIdRef: {name: %[1]s}
    subscriptionPlanIdRef: {name: %[1]s}
`

// rescueManifests are the configuration that the page tells the reader to create. The argument is
// the gateway's endpoint.
const rescueManifests = `
apiVersion: v1
kind: Secret
metadata: {namespace: crossplane-system, name: rescue}
stringData: {password: admin}
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata: {name: rescue}
spec:
  endpoint: %s
  allowedNamespaces:
    matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: [rescued, no-config]}]
  credentials:
    source: Basic
    basic: {username: admin, passwordSecretRef: {namespace: crossplane-system, name: rescue, key: password}}
`

// Each command under "Deletion is stuck" frees a namespace that lost its credentials while the
// provider was down, and leaves at the gateway what the page says. TestPages cannot run these
// commands, since a page cannot restart the provider.
func TestStuckNamespace(t *testing.T) {
	nightly.Only(t, "it needs another cluster; TestDeleteNamespaceWithoutProvider of test/contract has the stuck namespace")
	ctx := t.Context()
	// The sandbox's provider ignores the teams' namespaces. They get one that the test can stop.
	w, err := newWorld(ctx, t.TempDir(), sandbox.Options{Generation: emulator.Legacy, ProviderArgs: []string{"--watch-namespaces=default"}})
	framework.Must(t, err)
	t.Cleanup(w.box.Stop)
	kubeconfig := "KUBECONFIG=" + w.box.ControlPlane.Kubeconfig()
	startProvider := func() *process.Process {
		binary, err := provider()
		framework.Must(t, err)
		return framework.StartProvider(t, framework.Provider{Binary: binary, Kubeconfig: w.box.ControlPlane.Kubeconfig(), Args: []string{"--poll=2s", "--min-poll=1s"}})
	}
	create := func(manifests string) []*unstructured.Unstructured {
		objects, err := yamlfile.Parse([]byte(manifests))
		framework.Must(t, err)
		for _, o := range objects {
			framework.Create(t, w.kube, o)
		}
		return objects
	}
	namespace := func(name string) client.Object { return &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}} }
	credentials := func(team string) client.Object {
		return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: "gateway"}}
	}
	reader := page.Reader{
		Dir: t.TempDir(), Patience: settles, Longest: time.Minute,
		Env: []string{kubeconfig, "HOME=" + t.TempDir(), "PATH=" + filepath.Dir(w.kubectl) + string(os.PathListSeparator) + os.Getenv("PATH")},
	}
	play := func(lines ...string) {
		t.Helper()
		reader.Play(t, []page.Block{{Path: t.Name(), Lines: lines}})
		if t.Failed() {
			t.FailNow()
		}
	}
	// recipe runs the page's command that patches the given field, in a team's namespace.
	recipe := func(field, team string) {
		t.Helper()
		for _, b := range pages(t)[troubleshooting].Blocks {
			if command := strings.Join(b.Lines, "\n"); b.Info == "sh" && strings.Contains(command, field) {
				play("$ " + strings.ReplaceAll(command, "team-a", team))
				return
			}
		}
		t.Fatalf("%s has no command that patches %s", troubleshooting, field)
	}

	teams := []string{"rescued", "no-config", "observed", "forced"}
	first := startProvider()
	var created []*unstructured.Unstructured
	for _, team := range teams {
		created = append(created, create(fmt.Sprintf(teamManifests, team, w.box.Gateway.URL))...)
	}
	for _, o := range created {
		if o.GetAPIVersion() != "v1" {
			framework.Eventually(t, patience, "the teams' resources are ready", func() error { return w.ready(ctx, o) })
		}
	}
	first.Stop(0)
	for _, team := range teams {
		framework.Delete(t, w.kube, namespace(team))
	}
	for _, team := range teams {
		framework.Gone(t, w.kube, patience, credentials(team))
	}
	if err := w.kube.Create(ctx, credentials("rescued")); !kerrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
		t.Fatalf("want a terminating namespace to refuse the Secret, got %v", err)
	}
	play(`$ kubectl -n no-config patch gwpc gateway --type merge -p '{"metadata":{"finalizers":null}}'`,
		`$ kubectl -n no-config get gwpc`, "No resources found…")

	// The last resort needs no provider.
	recipe("finalizers", "forced")
	play(`$ kubectl -n forced get apiplatform`, "No resources found…")

	startProvider()
	for team, missing := range map[string]string{"rescued": "Secret", "observed": "Secret", "no-config": "ProviderConfig"} {
		stuck := fmt.Sprintf(`False …%s "%s/gateway"…`, missing, team)
		play(`$ kubectl -n `+team+` get gwsub,gwapi,gwplan -o jsonpath='{range .items[*].status.conditions[?(@.type=="Synced")]}{.status} {.message}{"\n"}{end}'`,
			stuck, stuck, stuck)
	}
	create(fmt.Sprintf(rescueManifests, w.box.Gateway.URL))
	recipe("providerConfigRef", "rescued")
	recipe("providerConfigRef", "no-config")
	recipe("managementPolicies", "observed")
	for _, team := range teams {
		framework.Gone(t, w.kube, patience, namespace(team))
	}

	left := map[string][]string{}
	for _, a := range w.box.Emulator.APIs() {
		left["APIs"] = append(left["APIs"], a.Handle)
	}
	for _, p := range w.box.Emulator.Plans() {
		left["plans"] = append(left["plans"], p.PlanName)
	}
	for _, s := range w.box.Emulator.Subscriptions() {
		left["subscriptions"] = append(left["subscriptions"], s.ApplicationID)
	}
	for _, kind := range []string{"APIs", "plans", "subscriptions"} {
		if got, want := slices.Sorted(slices.Values(left[kind])), []string{"forced", "observed"}; !slices.Equal(got, want) {
			t.Errorf("the gateway has the %s %v, want %v", kind, got, want)
		}
	}
}

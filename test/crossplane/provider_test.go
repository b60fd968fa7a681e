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

package crossplane

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/crossplane"
	"github.com/crossplane-contrib/provider-apiplatform/test/kinds"
)

const (
	// providerName is what Crossplane names the provider that the configuration depends
	// on.
	providerName = "crossplane-contrib-provider-apiplatform"

	// Conditions of packages and of what they define.
	healthy     = "Healthy"
	established = "Established"
	ready       = "Ready"
	synced      = "Synced"
)

var (
	crdKind = schema.GroupVersionKind{Group: "apiextensions.k8s.io", Version: "v1", Kind: "CustomResourceDefinition"}
	mrdKind = schema.GroupVersionKind{Group: "apiextensions.crossplane.io", Version: "v1alpha1", Kind: "ManagedResourceDefinition"}
)

// provider as people install it.
func (w *world) provider() *unstructured.Unstructured {
	return w.example("cluster/crossplane/provider.yaml")[0]
}

// activation policy that activates some kinds.
func (w *world) activation(patterns ...string) *unstructured.Unstructured {
	return w.object(fmt.Sprintf(`
apiVersion: apiextensions.crossplane.io/v1alpha1
kind: ManagedResourceActivationPolicy
metadata:
  name: default
spec:
  activate: ["%s"]
`, strings.Join(patterns, `", "`)))
}

// The life of the provider's package on the real core: installed with some kinds off,
// which are turned on later; used; upgraded under live objects; uninstalled from under
// them, and installed anew. It never has more rights than Crossplane grants it.
//
// contract: R6
func TestProvider(t *testing.T) {
	sharedCluster.join(t)
	w := in(t)
	examples := slices.Concat(w.example("quickstart"), w.example("subscription/generated-token.yaml"))
	of := func(kinds ...string) (found []*unstructured.Unstructured) {
		for _, o := range examples {
			if slices.Contains(kinds, o.GetKind()) {
				found = append(found, o)
			}
		}
		return found
	}
	managed := []string{"SubscriptionPlan", "RestApi", "Subscription"}
	const apis = "restapis.gateway.apiplatform.crossplane.io"
	var definitions []string
	for _, plural := range kinds.Managed() {
		definitions = append(definitions, plural+".gateway.apiplatform.crossplane.io")
	}
	pid := 0

	// An API refers to a plan, of a kind that is not there yet.
	refers := w.object(`
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata:
  namespace: default
  name: refers
spec:
  forProvider:
    displayName: Refers
    version: v1.0
    context: /refers
    upstream: {main: {url: "http://refers.example.org"}}
    operations: [{method: GET, path: /}]
    subscriptionPlanRefs: [{name: bronze}]
`)

	w.then("InstallWithAPIsAlone", func(w *world) {
		w.apply(w.activation(apis))
		w.play("docs/install.md#set-the-cluster-id")
		w.play("docs/install.md#install-with-crossplane")
		w.connectGateway()
		if diff := cmp.Diff(definitions, w.names(mrdKind)); diff != "" {
			w.t.Errorf("definitions of managed resources: -want, +got:\n%s", diff)
		}
		w.eventually("there are CRDs of what is on, and of no more", func() error {
			if diff := cmp.Diff([]string{
				"clusterproviderconfigs.apiplatform.crossplane.io", "providerconfigs.apiplatform.crossplane.io", "providerconfigusages.apiplatform.crossplane.io", apis,
			}, w.crds()); diff != "" {
				return fmt.Errorf("-want, +got:\n%s", diff)
			}
			return nil
		})
		w.apply(of("Secret", "RestApi")...)
		w.apply(refers)
		w.has(ready, of("ClusterProviderConfig", "RestApi")...)
		w.says(refers, synced, `there is no SubscriptionPlan "bronze"`)
		w.marked()
		pid = w.pod(providerName).PID
	})

	// The registry here asks nobody who pulls, but a kubelet would have the answer.
	w.then("RegistryLogin", func(w *world) {
		d := &appsv1.Deployment{}
		if err := w.kube.Get(w.t.Context(), client.ObjectKey{Namespace: crossplane.Namespace, Name: w.pod(providerName).Name}, d); err != nil {
			w.t.Fatal(err)
		}
		if diff := cmp.Diff([]corev1.LocalObjectReference{{Name: "registry-login"}}, d.Spec.Template.Spec.ImagePullSecrets); diff != "" {
			w.t.Errorf("Secrets to pull with: -want, +got:\n%s", diff)
		}
	})

	w.then("TurnPlansOn", func(w *world) {
		w.play("docs/install-options.md#activate-kinds")
		w.served(of("SubscriptionPlan")[0])
		w.apply(of("SubscriptionPlan")...)
		w.has(ready, of("SubscriptionPlan")...)
		w.has(ready, refers)
		w.delete(refers)
		w.gone(refers)
	})

	w.then("TurnAllKindsOn", func(w *world) {
		// The example's policy has activated this kind too.
		w.served(of("Subscription")[0])
		w.apply(w.activation("*"))
		w.apply(of("Subscription")...)
		w.has(ready, of(managed...)...)
		if pod := w.pod(providerName); pod.PID != pid || pod.Restarts != 0 {
			w.t.Errorf("the provider was started anew for that: %+v", pod)
		}
		w.nothingForbidden(providerName)
	})

	// Crossplane grants no package to read namespaces.
	w.then("AllowedNamespaces", func(w *world) {
		config := w.object(fmt.Sprintf(`
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata:
  name: gold
spec:
  endpoint: %s
  allowedNamespaces:
    matchLabels:
      kubernetes.io/metadata.name: default
  credentials:
    source: Basic
    basic:
      username: admin
      passwordSecretRef:
        namespace: crossplane-system
        name: gateway-admin
        key: password
`, w.gw.URL()))
		plan := w.object(`
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata:
  namespace: default
  name: selective
spec:
  providerConfigRef:
    kind: ClusterProviderConfig
    name: gold
  forProvider:
    planName: Selective
    throttleLimitCount: 1
    throttleLimitUnit: Hour
`)
		w.apply(config, plan)
		w.says(plan, synced, "examples/cluster/namespaces.yaml")
		w.play("docs/install-options.md#allow-namespace-reads")
		w.has(ready, plan)
		if pod := w.pod(providerName); pod.Restarts != 0 {
			w.t.Errorf("the provider exited to use the permission: %+v", pod)
		}
		w.delete(plan)
		w.gone(plan)
		w.delete(config)
		w.gone(config)
	})

	w.then("Upgrade", func(w *world) {
		before, writes := w.snapshot(of(managed...)...), w.writes()
		was := w.pod(providerName)
		w.play("docs/upgrade.md#upgrade-with-crossplane")
		w.eventually("another revision runs, alone", func() error {
			if pods := w.core.Pods(); len(pods) != 1 || pods[providerName].Name == was.Name {
				return fmt.Errorf("these run: %v", pods)
			}
			return nil
		})
		w.has(healthy, w.provider())
		w.has(ready, of(managed...)...)
		w.listed()
		if n := w.writes() - writes; n != 0 {
			w.t.Errorf("the upgrade made %d writes at the gateway", n)
		}
		if diff := cmp.Diff(before, w.snapshot(of(managed...)...)); diff != "" {
			w.t.Errorf("the upgrade changed objects: -before, +after:\n%s", diff)
		}
		w.nothingForbidden(providerName)
	})

	w.then("Protect", func(w *world) {
		protection := w.example("cluster/crossplane/protect-provider.yaml")
		w.apply(protection...)
		w.has(ready, protection...)
		err := w.kube.Delete(w.t.Context(), w.provider())
		if err == nil || !strings.Contains(err.Error(), "delete or hand over those first") {
			w.t.Fatalf("deleting the Provider: want it refused, got: %v", err)
		}
		w.delete(protection...)
		w.gone(protection...)
		w.eventually("the Provider may be deleted", func() error { return w.kube.Delete(w.t.Context(), w.provider(), client.DryRunAll) })
	})

	// Crossplane deletes the kinds with the Provider, and with them all objects. Who stops
	// the provider first leaves alone what is at the gateway.
	w.then("Uninstall", func(w *world) {
		writes := w.writes()
		w.play("docs/operations.md#stop-the-provider")
		w.stopped()
		w.play("docs/uninstall.md#save-tokens-and-resources")
		for _, o := range of(append(managed, "ClusterProviderConfig")...) {
			w.eventually(fmt.Sprintf("%s %s waits to be deleted", o.GetKind(), o.GetName()), func() error {
				if got := w.get(o); got.GetDeletionTimestamp() == nil || len(got.GetFinalizers()) == 0 {
					return fmt.Errorf("deleted at %v, finalizers %v", got.GetDeletionTimestamp(), got.GetFinalizers())
				}
				return nil
			})
		}
		if n := w.writes() - writes; n != 0 || len(w.gw.Subscriptions()) != len(of("Subscription")) {
			w.t.Errorf("without a provider nothing can be done at a gateway, but there were %d writes and are %d subscriptions", n, len(w.gw.Subscriptions()))
		}
	})

	// Who gives up the objects, and takes them over anew, loses nothing at the gateway.
	w.then("InstallAnew", func(w *world) {
		writes := w.writes()
		tokens := map[string]string{"own": w.token("web-shop-token"), "generated": w.token("reports-connection")}
		w.play("docs/uninstall.md#remove-the-finalizers")
		w.uninstalled()
		w.play("docs/install.md#install-with-crossplane")
		w.eventually("all kinds are there anew", func() error {
			crds := w.crds()
			if len(crds) != len(kinds.Configs())+len(definitions) {
				return fmt.Errorf("there are %v", crds)
			}
			for _, crd := range crds {
				o := w.object("apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: " + crd + "}")
				if got := w.get(o); got.GetDeletionTimestamp() != nil {
					return fmt.Errorf("%s is being deleted", crd)
				}
			}
			return nil
		})
		if n := w.writes() - writes; n != 0 {
			w.t.Errorf("what objects were given up for was not left alone: %d writes at the gateway", n)
		}
		for _, o := range of(managed...) {
			w.served(o)
		}
		held := slices.Concat(ids(w.gw.APIs()), ids(w.gw.Plans()), ids(w.gw.Subscriptions()))
		w.play("docs/uninstall.md#resume-management-later")
		w.has(ready, of("ClusterProviderConfig")...)
		w.has(ready, of(managed...)...)
		w.listed()
		if diff := cmp.Diff(held, slices.Concat(ids(w.gw.APIs()), ids(w.gw.Plans()), ids(w.gw.Subscriptions()))); diff != "" {
			w.t.Errorf("the gateway holds other objects than before: -before, +after:\n%s", diff)
		}
		for which, token := range tokens {
			if !w.gw.LetThrough("books-v1", token) {
				w.t.Errorf("the %s token is not let through any more", which)
			}
		}
		for _, r := range w.gw.Requests(emulator.Match{Writes: true})[writes:] {
			// Nobody knows any more that the gateway has the token; it is sent once more.
			if r.Committed && (r.Kind != emulator.Subscriptions || r.Method != http.MethodPut) {
				w.t.Errorf("taking over what is there changed it: %s %s %s", r.Method, r.Kind, r.ID)
			}
		}
	})

	w.then("ProtectAnAPI", func(w *world) { w.play("docs/retire.md#protect-an-api") })

	w.then("Bundle", bundle)

	// As GitOps tools do that find a folder empty: all at once, and again where it is refused.
	w.then("Prune", func(w *world) {
		all := slices.Concat(examples, w.example("restapi/crossplane/protected.yaml"))
		w.eventually("all of it is gone", func() error {
			var left []error
			for _, o := range all {
				if err := w.kube.Delete(w.t.Context(), o.DeepCopy()); !kerrors.IsNotFound(err) {
					left = append(left, fmt.Errorf("%s %s is there: %w", o.GetKind(), o.GetName(), err))
				}
			}
			return errors.Join(left...)
		})
		if n := len(w.gw.APIs()) + len(w.gw.Plans()) + len(w.gw.Subscriptions()); n != 0 {
			w.t.Errorf("%d things are left at the gateway", n)
		}
	})

	w.then("BundleOnLegacyGateway", bundleOnLegacyGateway)
}

// stopped waits until nothing runs. There are no Pods here that kubectl could wait for.
func (w *world) stopped() {
	w.t.Helper()
	w.eventually("nothing runs any more", func() error {
		if pods := w.core.Pods(); len(pods) != 0 {
			return fmt.Errorf("these run: %v", pods)
		}
		return nil
	})
}

// uninstalled waits until nothing is left of what was installed.
func (w *world) uninstalled() {
	w.t.Helper()
	w.stopped()
	w.eventually("all kinds are gone", func() error {
		if crds := w.crds(); len(crds) != 0 {
			return fmt.Errorf("there are %v", crds)
		}
		return nil
	})
	w.eventually("nobody has rights from before", func() error {
		var left []string
		for _, kind := range []string{"ClusterRole", "ClusterRoleBinding"} {
			left = append(left, w.names(schema.GroupVersionKind{Group: "rbac.authorization.k8s.io", Version: "v1", Kind: kind})...)
		}
		if left = slices.DeleteFunc(left, func(n string) bool { return !strings.Contains(n, providerName) }); len(left) != 0 {
			return fmt.Errorf("there are %v", left)
		}
		return nil
	})
}

// marked fails unless the APIs at the gateway bear the name that docs/install.md gives
// the cluster, which is not the one that the provider would take by itself.
func (w *world) marked() {
	w.t.Helper()
	id := string(w.get(w.object("apiVersion: v1\nkind: Namespace\nmetadata: {name: kube-system}")).GetUID())
	for _, a := range w.gw.APIs() {
		if mark := a.Annotations[gatewayv1alpha1.AnnotationOwner]; !strings.HasPrefix(mark, id+"/") {
			w.t.Errorf("API %s bears the mark %q, and the cluster was named %s", a.Handle, mark, id)
		}
	}
}

// token in a Secret.
func (w *world) token(secret string) string {
	w.t.Helper()
	s := &corev1.Secret{}
	if err := w.kube.Get(w.t.Context(), client.ObjectKey{Namespace: "default", Name: secret}, s); err != nil {
		w.t.Fatal(err)
	}
	return string(s.Data["token"])
}

// ids of what a gateway holds.
func ids[T emulator.API | emulator.Plan | emulator.Subscription](all []T) []string {
	out := make([]string, 0, len(all))
	for _, o := range all {
		switch o := any(o).(type) {
		case emulator.API:
			out = append(out, o.InternalID)
		case emulator.Plan:
			out = append(out, o.ID)
		case emulator.Subscription:
			out = append(out, o.ID)
		}
	}
	return out
}

// crds of this project.
func (w *world) crds() []string {
	w.t.Helper()
	return slices.DeleteFunc(w.names(crdKind), func(n string) bool { return !strings.Contains(n, "apiplatform") })
}

// served waits until objects of a kind can be created.
func (w *world) served(o *unstructured.Unstructured) {
	w.t.Helper()
	w.eventually(o.GetKind()+" is served", func() error { return w.kube.List(w.t.Context(), list(o)) })
}

// snapshot of what a person said of objects, and of who they are at the gateway.
func (w *world) snapshot(objects ...*unstructured.Unstructured) map[string]any {
	all := map[string]any{}
	for _, o := range objects {
		got := w.get(o)
		all[o.GetKind()+" "+o.GetName()] = map[string]any{"uid": string(got.GetUID()), "annotations": got.GetAnnotations(), "spec": got.Object["spec"]}
	}
	return all
}

// list of an object's kind.
func list(o *unstructured.Unstructured) client.ObjectList {
	l := &unstructured.UnstructuredList{}
	l.SetGroupVersionKind(o.GroupVersionKind())
	return l
}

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
	"context"
	"encoding/json"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	jsonpatch "github.com/evanphx/json-patch/v5"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configs "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/agent"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/apikey"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/certificate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/graphqlapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/llmprovider"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/llmprovidertemplate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/llmproxy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/managedsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/mcp"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/restapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscriptionplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// A world is a cluster in memory, with the provider and a gateway.
type world struct {
	*scenario.Provider

	t          *testing.T
	generation emulator.Generation
	// resources has the names of the applied resources by kind.
	resources map[string][]string
	// added has the resources for which the gateway accepted a write, each with the number of objects of
	// its kind that the gateway gained by those writes.
	added map[string]int
	// softDeleted has the resources that have left their objects at the gateway in the last sync.
	softDeleted map[string]bool
	// restored is true once the cluster was restored from a backup.
	restored bool
	// dropped has the composed resources that Crossplane has deleted, and therefore no longer observes.
	dropped map[fullName]bool
}

func newWorld(t *testing.T, generation emulator.Generation) *world {
	t.Helper()
	return newWorldWith(t, emulator.Options{Generation: generation})
}

func newWorldWith(t *testing.T, o emulator.Options) *world {
	t.Helper()
	p := scenario.NewProvider(t, scenario.Options{Gateway: o},
		scenario.ControllerOf(certificate.Kind), scenario.ControllerOf(managedsecret.Kind), scenario.ControllerOf(subscriptionplan.Kind),
		scenario.ControllerOf(restapi.Kind), scenario.ControllerOf(watchingSubscriptionKind), scenario.ControllerOf(mcp.Kind),
		scenario.ControllerOf(llmprovidertemplate.Kind), scenario.ControllerOf(llmprovider.Kind), scenario.ControllerOf(apikey.Kind),
		scenario.ControllerOf(llmproxy.Kind), scenario.ControllerOf(agent.Kind), scenario.ControllerOf(graphqlapi.Kind))
	p.EditConfig(func(c *configs.ClusterProviderConfig) {
		c.Spec.Certificates = configs.CertificatesAllow
		// A Subscription waits for the router in real time.
		c.Spec.Gateway = &configs.GatewaySettings{EventPollInterval: &metav1.Duration{Duration: 100 * time.Millisecond}}
	})
	return &world{Provider: p, t: t, generation: o.Generation, resources: map[string][]string{}, added: map[string]int{}, softDeleted: map[string]bool{}, dropped: map[fullName]bool{}}
}

// subscriptionKind does not wait for a poll before it looks for a missing API again. It goes by the real
// clock, as diff does.
func subscriptionKind(kube client.Client) *scheduling.Kind[*v1alpha1.Subscription] {
	k := subscription.Kind(kube)
	connect := k.Client
	k.Client = func(ctx context.Context, cr *v1alpha1.Subscription, env scheduling.Environment) (managed.TypedExternalClient[*v1alpha1.Subscription], error) {
		env.Options.PollInterval, env.Options.Clock = time.Nanosecond, clock.RealClock{}
		return connect(ctx, cr, env)
	}
	return k
}

// apply does what kubectl and the API server do, with kubectl's own merge.
func (w *world) apply(manifests string) {
	w.t.Helper()
	for doc, err := range input.Parse("manifests", manifests) {
		framework.Must(w.t, err)
		given := &unstructured.Unstructured{Object: doc.Object()}
		given.SetNamespace("default")
		if given.GetKind() == kindSecret {
			w.applySecret(given)
			continue
		}
		stored := given.DeepCopy()
		err := w.Kube.Get(w.t.Context(), client.ObjectKeyFromObject(given), stored)
		framework.Must(w.t, client.IgnoreNotFound(err))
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
		framework.Must(w.t, err)
		if string(patch) == "{}" {
			continue
		}
		merged, err := jsonpatch.MergePatch(current, patch)
		framework.Must(w.t, err)
		framework.Must(w.t, given.UnmarshalJSON(merged))
		if w.admit(given); !reflect.DeepEqual(given.Object["spec"], stored.Object["spec"]) {
			given.SetGeneration(stored.GetGeneration() + 1)
		}
		framework.Must(w.t, w.Kube.Update(w.t.Context(), given))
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
		framework.Must(w.t, w.Kube.Update(w.t.Context(), s))
	}
}

// reconcile reconciles a resource once, and reports whether the gateway accepted a write.
func (w *world) reconcile(kind, name string) (accepted bool) {
	w.Gateway.ResetJournal()
	keys, softDeletes := w.countKeys(name), w.Events.Count("SoftDeleted")
	w.Reconcile[kind](client.ObjectKey{Namespace: "default", Name: name})
	added := 0
	for _, r := range w.Gateway.Requests(emulator.Match{Writes: true}) {
		if accepted = accepted || r.Status < 300; r.Status < 300 && string(r.Kind) == gateway.Kind(kind).Path() {
			added += map[string]int{http.MethodPost: 1, http.MethodDelete: -1}[r.Method]
		}
	}
	if kind == v1alpha1.ApiKeyKind {
		added = w.countKeys(name) - keys
	}
	if w.Events.Count("SoftDeleted") > softDeletes {
		w.softDeleted[kind+"/"+name], accepted = true, true
	}
	if accepted {
		w.added[kind+"/"+name] += added
	}
	return accepted
}

// watchingSubscriptionKind makes each reconcile urgent, as the watch of a referenced plan does in a real
// provider. A Subscription whose API is missing would otherwise not notice that its plan is missing too.
func watchingSubscriptionKind(kube client.Client) *scheduling.Kind[*v1alpha1.Subscription] {
	k := subscriptionKind(kube)
	connect := k.Client
	k.Client = func(ctx context.Context, cr *v1alpha1.Subscription, env scheduling.Environment) (managed.TypedExternalClient[*v1alpha1.Subscription], error) {
		env.Read.Urgent = true
		return connect(ctx, cr, env)
	}
	return k
}

func (w *world) reconcileUntil(kind, name string, done func() bool) {
	w.t.Helper()
	framework.Must(w.t, wait.PollUntilContextTimeout(w.t.Context(), 50*time.Millisecond, 30*time.Second, true, func(context.Context) (bool, error) {
		w.Advance(time.Second)
		w.reconcile(kind, name)
		return done(), nil
	}))
}

// countKeys counts the keys of an ApiKey as one, since a change of expiry adds a second.
func (w *world) countKeys(name string) int {
	if slices.ContainsFunc(w.Gateway.APIKeys(), func(k emulator.APIKey) bool { return strings.HasPrefix(k.Name, name) }) {
		return 1
	}
	return 0
}

// settle reconciles until the gateway stays as it is, each kind after those that it refers to.
func (w *world) settle() {
	w.t.Helper()
	round := func(kind string) (accepted bool) {
		for _, name := range w.resources[kind] {
			accepted = w.reconcile(kind, name) || accepted
		}
		return accepted
	}
	for pass, quiet := 0, false; !quiet; pass++ {
		// The first reconcile after an edit may write only to the cluster.
		if quiet = pass > 0; pass == 12 {
			w.t.Fatalf("the provider keeps writing: %v", w.added)
		}
		for _, k := range controller.Kinds() {
			slices.Sort(w.resources[k.GroupVersionKind.Kind])
			for i := 0; i < 6 && round(k.GroupVersionKind.Kind); i++ {
				quiet = false
				w.Advance(time.Minute)
			}
		}
		w.Advance(time.Hour)
	}
}

// get returns a managed resource, or nil if there is none.
func (w *world) get(kind, name string) managedResource {
	w.t.Helper()
	o, _ := w.Kube.Scheme().New(v1alpha1.SchemeGroupVersion.WithKind(kind))
	mg, ok := o.(managedResource)
	if !ok {
		return nil
	}
	if err := w.Kube.Get(w.t.Context(), client.ObjectKey{Namespace: "default", Name: name}, mg); err != nil {
		framework.Must(w.t, client.IgnoreNotFound(err))
		return nil
	}
	return mg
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

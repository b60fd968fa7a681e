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
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	jsonpatch "github.com/evanphx/json-patch/v5"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/doctor"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/apikey"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/certificate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/managedsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/restapi"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscriptionplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

const (
	ownValue     = "SECRET-0123456789-0123456789-0123456789"
	heldBy       = "example.org/in-use"
	checksTokens = `, policies: [{name: subscription-validation, version: v1}]`
	checksKeys   = `, policies: [{name: api-key-auth, version: v1, params: {in: header, key: X-API-Key}}]`
	sendsHeader  = `{spec: {forProvider: {operations: [{method: GET, path: /, policies: [{name: set-headers, version: v1, params: {request: {headers: [{name: A, value: %s}]}}}]}]}}}`
	otherName    = `{metadata: {annotations: {crossplane.io/external-name: other}}}`
)

var valuesLine = `{kind: Secret, apiVersion: v1, metadata: {name: values}, data: {value: ` + base64.StdEncoding.EncodeToString([]byte(ownValue)) + `}}`

// A grantor is a managed resource that lets a caller through.
type grantor struct {
	kind, name string
	// generation is that of the gateway, and legacy by default.
	generation emulator.Generation
	// manifests has the resource, or the composites that compose it, and all that it needs.
	manifests string
	// value is the key of the token or key in the connection Secret, which has the name secret.
	secret, value string
	// The caller calls api, with a certificate of the CA issuer if that is set.
	api, issuer string
	// refused and dangling are patches that cannot be applied.
	refused, dangling string
	// byHand creates the gateway's object, and returns the patch with which the resource imports it. Without it, the
	// resource imports its own object after it has lost its records.
	byHand func(w *world) string
}

func (g grantor) inPlace() grantor {
	g.generation = emulator.InPlace
	return g
}

func booksLine(more string) string {
	return `{kind: RestApi, metadata: {name: books}, spec: {` + apiSpec("books", more) + `}}`
}

func tokenGrantor(own bool) grantor {
	g := grantor{
		kind: v1alpha1.SubscriptionKind, name: "shop", secret: "shop", value: v1alpha1.DefaultTokenKey, api: "books",
		refused: `{spec: {forProvider: {subscriptionPlanId: none}}}`, dangling: `{spec: {forProvider: {subscriptionPlanIdRef: {name: none}}}}`,
	}
	source := ""
	if own {
		source = ", subscriptionTokenSecretRef: {name: values, key: value}"
	}
	g.manifests = documents([]string{valuesLine, booksLine(checksTokens),
		`{kind: Subscription, metadata: {name: shop}, spec: {writeConnectionSecretToRef: {name: shop}, forProvider: {apiId: books, applicationId: shop` + source + `}}}`})
	return g
}

func accessGrantor() grantor {
	g := tokenGrantor(false)
	g.name, g.secret, g.api, g.manifests = "home-subscription", "home", "maps.v1", productYAML+homeYAML
	g.refused, g.dangling = otherName, `{spec: {forProvider: {subscriptionTokenSecretRef: {name: none}}}}`
	return g
}

func keyGrantor(own bool) grantor {
	g := grantor{
		kind: v1alpha1.ApiKeyKind, name: "shop", secret: "shop", value: v1alpha1.DefaultAPIKeyKey, api: "books",
		refused: otherName, dangling: `{spec: {forProvider: {parent: {id: null, idRef: {name: none}}}}}`,
	}
	source := ""
	if own {
		source = ", apiKeySecretRef: {name: values, key: value}"
		g.byHand = func(w *world) string {
			w.Gateway.AddAPIKey("/rest-apis/books", "old", ownValue)
			return `{metadata: {annotations: {crossplane.io/external-name: old}}}`
		}
	}
	g.manifests = documents([]string{valuesLine, booksLine(checksKeys),
		`{kind: ApiKey, metadata: {name: shop}, spec: {writeConnectionSecretToRef: {name: shop}, forProvider: {parent: {kind: RestApi, id: books}` + source + `}}}`})
	return g
}

func apiGrantor() grantor {
	return grantor{
		kind: v1alpha1.RestApiKind, name: "books", api: "books", manifests: documents([]string{booksLine("")}),
		refused: fmt.Sprintf(sendsHeader, `'{{ secret "none" }}'`), dangling: fmt.Sprintf(sendsHeader, `{valueFrom: {secretKeyRef: {name: none, key: a}}}`),
		byHand: func(w *world) string {
			w.Gateway.AddAPI("books")
			return `{metadata: {annotations: {crossplane.io/external-name: books}}}`
		},
	}
}

func caLine(name, pem string) string {
	return fmt.Sprintf(`{kind: Certificate, metadata: {name: %s}, spec: {forProvider: {usage: %s, certificate: %q}}}`, name, v1alpha1.CertificateUsageDownstream, pem)
}

func acceptingGrantor() grantor {
	g := apiGrantor()
	g.issuer, g.manifests = "stolen", documents([]string{caLine("stolen", certtest.CA("stolen")), caLine("good", certtest.CA("good")),
		booksLine(`, policies: [{name: mtls-auth, version: v1, params: {accept: [{ca: stolen}, {ca: good}]}}]`)})
	return g
}

func caGrantor() grantor {
	return grantor{
		kind: v1alpha1.CertificateKind, name: "partners", api: "books", issuer: "stolen",
		manifests: documents([]string{caLine("partners", certtest.CA("stolen")), caLine("good", certtest.CA("good")), booksLine(`, policies: [{name: mtls-auth, version: v1}]`)}),
		// A Certificate refers to nothing but its source, which has the withdrawal, and its provider config.
		dangling: `{spec: {providerConfigRef: {kind: ClusterProviderConfig, name: none}}}`,
		refused:  `{spec: {forProvider: {certificate: "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"}}}`,
		byHand: func(w *world) string {
			w.Gateway.AddClientCA("old", certtest.CA("stolen"))
			return `{metadata: {annotations: {crossplane.io/external-name: old}}}`
		},
	}
}

// An accessWorld has one grantor, the files in Git, and a provider that reconciles only when the real one would.
type accessWorld struct {
	*world
	grantor
	manager *scenario.Manager
	// files are the manifests by kind and name. base is their text before the commit that is not applied yet.
	files map[string]*unstructured.Unstructured
	base  string
	// credential is the token or key that the caller got at first.
	credential string
}

func newAccessWorld(t *testing.T, g grantor, imported bool) *accessWorld {
	t.Helper()
	o := emulator.Options{Generation: g.generation}
	if g.issuer != "" {
		o.Version = emulator.Version2026100
	}
	w := &accessWorld{world: newWorldWith(t, o), grantor: g}
	w.files = w.objects(g.manifests)
	if imported && g.byHand != nil {
		own := w.files[w.id()]
		delete(w.files, w.id())
		w.offer(w.text())
		w.files[w.id()] = own
		w.edit(w.id(), g.byHand(w.world))
	}
	w.offer(w.text())
	if imported && g.byHand == nil {
		mg := w.resource()
		framework.Must(t, w.Kube.Status().Patch(t.Context(), mg, client.RawPatch(types.MergePatchType, []byte(`{"status":null}`))))
		w.patch(fmt.Sprintf(`{metadata: {annotations: {%s: null, %s: null}}}`, v1alpha1.AnnotationBaseline, v1alpha1.AnnotationCreateAttempt))
	}
	w.manager = w.Schedule(scenario.Scheduled(certificate.Kind), scenario.Scheduled(managedsecret.Kind), scenario.Scheduled(subscriptionplan.Kind),
		scenario.Scheduled(restapi.Kind), scenario.Scheduled(subscription.Kind), scenario.Scheduled(apikey.Kind))
	w.apply()
	if g.secret != "" {
		w.credential = w.published()
	}
	w.wantPasses(true)
	return w
}

func (w *accessWorld) id() string                { return w.kind + "/" + w.name }
func (w *accessWorld) resource() managedResource { return w.get(w.kind, w.name) }

func (w *accessWorld) published() string {
	s := &corev1.Secret{}
	framework.Must(w.t, w.Kube.Get(w.t.Context(), client.ObjectKey{Namespace: "default", Name: w.secret}, s))
	return string(s.Data[w.value])
}

func (w *accessWorld) text() (all string) {
	for _, id := range slices.Sorted(maps.Keys(w.files)) {
		all += "---\n" + compact(w.files[id].Object) + "\n"
	}
	return all
}

func (w *accessWorld) asJSON(text string) []byte {
	converted, err := yaml.YAMLToJSON([]byte(text))
	framework.Must(w.t, err)
	return converted
}

// edit changes a manifest by a merge patch in YAML.
func (w *accessWorld) edit(id, patch string) {
	merged, err := jsonpatch.MergePatch([]byte(compact(w.files[id].Object)), w.asJSON(patch))
	framework.Must(w.t, err)
	framework.Must(w.t, w.files[id].UnmarshalJSON(merged))
}

// patch changes the resource in the cluster.
func (w *accessWorld) patch(patch string) {
	framework.Must(w.t, w.Kube.Patch(w.t.Context(), w.resource(), client.RawPatch(types.MergePatchType, w.asJSON(patch))))
}

// change edits and applies the resource's manifest. A composed resource has none, and is edited in the cluster.
func (w *accessWorld) change(patch string) {
	if w.files[w.id()] != nil {
		w.edit(w.id(), patch)
	} else if w.patch(patch); strings.HasPrefix(patch, "{spec") {
		w.patch(fmt.Sprintf(`{metadata: {generation: %d}}`, w.resource().GetGeneration()+1))
	}
	w.apply()
}

// apply applies the commit, and lets the provider run. Crossplane does not run, because no withdrawal may need it.
func (w *accessWorld) apply() {
	w.applyAndRun(3 * time.Minute)
}

func (w *accessWorld) applyAndRun(d time.Duration) {
	before := w.objects(w.base)
	for id, o := range before {
		if w.files[id] == nil {
			framework.Must(w.t, w.Kube.Delete(w.t.Context(), o))
		}
	}
	for id, file := range w.files {
		o := file.DeepCopy()
		switch {
		case w.base == "":
			framework.Must(w.t, w.Kube.Get(w.t.Context(), client.ObjectKeyFromObject(o), o))
		case before[id] == nil || compact(before[id].Object) != compact(o.Object):
			w.put(o)
		default:
			continue
		}
		if o.GetKind() == kindProduct {
			framework.Must(w.t, w.SelfService.SetProduct(o))
		} else if o.GetKind() == kindAccess {
			o.SetUID("uid") // That of the owner references which offer sets.
			w.SelfService.SetAccess(o)
		}
	}
	w.base = w.text()
	w.manager.Run(d)
}

// holdDeletion deletes the resource while another controller has a finalizer on it.
func (w *accessWorld) holdDeletion() {
	w.patch(fmt.Sprintf(`{metadata: {finalizers: %s}}`, compact(append(w.resource().GetFinalizers(), heldBy))))
	framework.Must(w.t, w.Kube.Delete(w.t.Context(), w.resource()))
	w.apply()
}

func (w *accessWorld) releaseDeletion() {
	w.patch(fmt.Sprintf(`{metadata: {finalizers: [%s]}}`, managed.FinalizerName))
}

func (w *accessWorld) passes() bool {
	var options []emulator.CallOption
	if w.issuer != "" {
		options = append(options, emulator.WithCertificate(certtest.Issued(w.issuer, "caller", time.Date(2090, time.January, 1, 0, 0, 0, 0, time.UTC))))
	}
	return w.Gateway.CallWith(emulator.RestAPIs, w.api, w.credential, options...).Status == http.StatusOK
}

func (w *accessWorld) wantPasses(want bool) {
	w.t.Helper()
	if w.passes() != want {
		w.t.Fatalf("the call passes: %t, want %t; the conditions are %s", !want, want, w.conditions())
	}
}

func (w *accessWorld) conditions() string {
	if mg := w.resource(); mg != nil {
		return compact(mg.CommonStatus().Conditions)
	}
	return "gone"
}

func (w *accessWorld) wantCondition(t xpv2.ConditionType, reason xpv2.ConditionReason, text string) {
	w.t.Helper()
	if c := w.resource().GetCondition(t); c.Reason != reason || !strings.Contains(c.Message, text) {
		w.t.Errorf("want %s with the reason %q and %q, got %s", t, reason, text, w.conditions())
	}
}

// gate runs diff on the commit that is not applied yet, and fails on what the provider would not do.
func (w *accessWorld) gate() clitest.Result {
	base := filepath.Join(w.t.TempDir(), "base.yaml")
	framework.Must(w.t, os.WriteFile(base, []byte(w.base), 0o600))
	// The ConfigMap keeps the files from being empty.
	const more = "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: other}}\n"
	return clitest.Run[Command](w.t, clitest.Options{Cluster: w.Kube, Stdin: w.text() + more}, "-f", "-", "--base", base, "--fail-on", "refused,conflict")
}

// diagnose returns doctor's finding on the resource, or "".
func (w *accessWorld) diagnose() string {
	run := clitest.Run[doctor.Command](w.t, clitest.Options{Cluster: w.Kube}, "-o", "json", "--skip", "permissions")
	var report doctor.Report
	if err := json.Unmarshal([]byte(run.Stdout), &report); err != nil {
		w.t.Fatalf("doctor failed: %+v", run)
	}
	for _, f := range report.Findings {
		if f.Check == "resources" && slices.ContainsFunc(f.Objects, func(o doctor.Object) bool { return string(o.Kind) == w.kind && o.Name == w.name }) {
			return f.Problem + "; " + f.Remedy
		}
	}
	return ""
}

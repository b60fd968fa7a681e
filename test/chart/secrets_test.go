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

package chart

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/fieldpath"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

const (
	// notListed and noRole are in the messages for a namespace that the flag lacks, and for one without its Role.
	notListed, noRole = "is not in --secret-namespaces", "is in --secret-namespaces, but"
	secretsRole       = release + "-secrets"
)

func isSecretOrConfigMap(resource string) bool {
	return resource == "secrets" || resource == "configmaps"
}

// With provider.secretNamespaces, only Roles grant Secrets and ConfigMaps, and only watched namespaces get writes.
func TestSecretRoles(t *testing.T) {
	read := []string{"get configmaps", "get secrets", "list configmaps", "list secrets", "watch configmaps", "watch secrets"}
	write := append([]string{"create secrets", "delete secrets", "patch secrets"}, read...)
	slices.Sort(write)
	for values, want := range map[string]map[string][]string{
		"provider: {secretNamespaces: [a, b]}":                          {"Role " + secretsRole + " a": write, "Role " + secretsRole + " b": write},
		"provider: {secretNamespaces: [a, b], watchNamespaces: [b, c]}": {"Role " + secretsRole + " a": read, "Role " + secretsRole + " b": write},
		"{provider: {secretNamespaces: [a]}, rbac: {create: false}}":    {},
	} {
		all, got := render(t, values, withoutCRDs), map[string][]string{}
		for key, o := range all {
			if !strings.HasSuffix(o.GetKind(), "Role") {
				continue
			}
			for _, r := range rights(the[rbacv1.ClusterRole](t, all, key).Rules) {
				if isSecretOrConfigMap(r.Resource) || r.Resource == "*" {
					got[key] = append(got[key], r.String())
				}
			}
			slices.Sort(got[key])
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s: -want, +got:\n%s", values, diff)
		}
	}
}

// A team is the objects of one namespace, by kind and name.
type team map[string]*unstructured.Unstructured

func teamOf(in string, objects ...*unstructured.Unstructured) team {
	all := team{}
	for _, o := range objects {
		o.SetNamespace(in)
		all[o.GetKind()+" "+o.GetName()] = o
	}
	return all
}

func (m team) objects() []*unstructured.Unstructured { return slices.Collect(maps.Values(m)) }

// delete removes the team's objects, and waits until they are gone.
func (m team) delete(t *testing.T) {
	t.Helper()
	framework.DeleteIfExists(t, shared.kube, asObjects(m.objects())...)
	framework.Gone(t, shared.kube, patience, asObjects(m.objects())...)
}

func parsed(t *testing.T, yaml string) []*unstructured.Unstructured {
	t.Helper()
	objects, err := yamlfile.Parse([]byte(yaml))
	if err != nil {
		t.Fatal(err)
	}
	return objects
}

// consumers returns a Subscription to books-v1 and an ApiKey of weather-v1 for each name. Their generated values go
// to the Secrets <name>-token and <name>-key.
func consumers(t *testing.T, in string, names ...string) team {
	t.Helper()
	var objects []*unstructured.Unstructured
	for _, name := range names {
		objects = append(objects, parsed(t, fmt.Sprintf(`
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata: {name: %[1]s}
spec:
  forProvider: {apiId: books-v1, applicationId: %[2]s-%[1]s}
  writeConnectionSecretToRef: {name: %[1]s-token}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata: {name: %[1]s, annotations: {crossplane.io/external-name: %[2]s-%[1]s}}
spec:
  forProvider: {parent: {kind: RestApi, id: weather-v1}}
  writeConnectionSecretToRef: {name: %[1]s-key}
`, name, in))...)
	}
	return teamOf(in, objects...)
}

// shows waits until objects have a condition with a status, and with a text in its message.
func shows(t *testing.T, of xpv2.ConditionType, status corev1.ConditionStatus, text string, objects ...*unstructured.Unstructured) {
	t.Helper()
	for _, o := range objects {
		framework.Eventually(t, patience, fmt.Sprintf("%s %s/%s has %s=%s with %q", o.GetKind(), o.GetNamespace(), o.GetName(), of, status, text), func() error {
			if err := shared.kube.Get(t.Context(), client.ObjectKeyFromObject(o), o); err != nil {
				return err
			}
			var got xpv2.ConditionedStatus
			if err := fieldpath.Pave(o.Object).GetValueInto("status", &got); err != nil {
				return err
			}
			if c := got.GetCondition(of); c.Status != status || !strings.Contains(c.Message, text) {
				return errors.Errorf("its conditions are %+v", got.Conditions)
			}
			return nil
		})
	}
}

// denied waits until objects name the flag, and are not Ready.
func denied(t *testing.T, text string, objects ...*unstructured.Unstructured) {
	t.Helper()
	shows(t, gatewayv1alpha1.TypeApplied, corev1.ConditionFalse, text, objects...)
	shows(t, xpv2.TypeReady, corev1.ConditionFalse, "", objects...)
}

// credentials are what a consumer's Secrets publish.
type credentials struct{ token, key string }

func published(t *testing.T, in, name string) credentials {
	t.Helper()
	return credentials{string(secret(t, in, name+"-token").Data["token"]), string(secret(t, in, name+"-key").Data["apiKey"])}
}

// pass waits until the router accepts both credentials, or refuses both.
func (c credentials) pass(t *testing.T, gw *emulator.Server, want bool) {
	t.Helper()
	if c.token == "" || c.key == "" {
		t.Fatal("a credential is not published")
	}
	letThrough(t, gw, c.token, want)
	framework.Eventually(t, patience, fmt.Sprintf("a call with the key is let through: %t", want), func() error {
		if answer := gw.CallWith(emulator.RestAPIs, "weather-v1", c.key); (answer.UpstreamURL != "") != want {
			return errors.Errorf("the router answers %+v", answer)
		}
		return nil
	})
}

func setField[T string | bool](t *testing.T, o *unstructured.Unstructured, path string, value T) {
	t.Helper()
	framework.Edit(t, shared.kube, o, func(o *unstructured.Unstructured) {
		if err := fieldpath.Pave(o.Object).SetValue(path, value); err != nil {
			t.Fatal(err)
		}
	})
}

// limitSecrets upgrades the release, and returns Helm's notes.
func limitSecrets(t *testing.T, namespaces ...string) string {
	t.Helper()
	return mustHelm(t, "upgrade", release, shared.chart, "--namespace", namespace, "--reset-then-reuse-values",
		"--set", "provider.secretNamespaces={"+strings.Join(namespaces, ",")+"}")
}

// mayUse waits until the API server allows, or refuses, the provider's ServiceAccount to get Secrets and ConfigMaps.
func mayUse(t *testing.T, in string, want bool) {
	t.Helper()
	for _, resource := range []string{"secrets", "configmaps"} {
		framework.Eventually(t, patience, fmt.Sprintf("the provider may get %s in %q: %t", resource, in, want), func() error {
			review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
				User:               "system:serviceaccount:" + namespace + ":" + release,
				ResourceAttributes: &authorizationv1.ResourceAttributes{Namespace: in, Verb: "get", Resource: resource},
			}}
			if framework.Create(t, shared.kube, review); review.Status.Allowed != want {
				return errors.New("it is not so")
			}
			return nil
		})
	}
}

// An installation is narrowed to some namespaces, under exactly the rights that the chart then grants.
func TestSecretNamespaces(t *testing.T) {
	const listed, dropped, late = "secrets-listed", "secrets-dropped", "secrets-late"
	// Only this version has every kind.
	gw, err := emulator.Start(shared.life, emulator.Options{
		Version: emulator.Version2026100, Users: []emulator.User{{Name: user, Password: password, Roles: []emulator.Role{emulator.RoleAdmin}}},
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, ns := range []string{namespace, listed, dropped} {
		namespaceOf(t, ns, nil)
	}
	install(t, shared.chart)
	p := start(t)

	site := examples(t, gw, "quickstart/1*.yaml")
	if err := unstructured.SetNestedField(site[1].Object, "Allow", "spec", "certificates"); err != nil {
		t.Fatal(err)
	}
	home := teamOf(listed, examples(t, gw, "quickstart/[234]*.yaml", "apikey/generated.yaml", "certificate/configmap.yaml")...)
	old := consumers(t, dropped, "kept", "revoked", "expired", "deleted")
	framework.Create(t, shared.kube, asObjects(slices.Concat(site, home.objects(), old.objects()))...)
	shows(t, xpv2.TypeReady, corev1.ConditionTrue, "", old.objects()...)
	before := map[string]credentials{}
	for _, name := range []string{"kept", "revoked", "expired", "deleted"} {
		before[name] = published(t, dropped, name)
		before[name].pass(t, gw, true)
	}

	p.stop()
	if notes := limitSecrets(t, namespace, listed, late); !strings.Contains(notes, "no Role yet: "+late) {
		t.Errorf("Helm does not say that a namespace lacks its Role:\n%s", notes)
	}
	for ns, want := range map[string]bool{namespace: true, listed: true, dropped: false, late: false, "kube-system": false, "": false} {
		mayUse(t, ns, want)
	}
	began := len(requests(t))
	p = start(t)

	t.Log("A listed namespace works, although another does not exist.")
	fresh := consumers(t, listed, "fresh")
	framework.Create(t, shared.kube, asObjects(fresh.objects())...)
	shows(t, xpv2.TypeReady, corev1.ConditionTrue, "", append(fresh.objects(), home["Certificate internal-ca"])...)
	published(t, listed, "fresh").pass(t, gw, true)
	own := secret(t, listed, "web-shop-token")
	framework.Edit(t, shared.kube, own, func(own *corev1.Secret) { own.Data["token"] = []byte("another-one-that-is-long-and-random") })
	letThrough(t, gw, "another-one-that-is-long-and-random", true)
	ca := home["ConfigMap internal-ca"]
	setField(t, ca, "data[ca.crt]", "no certificate")
	shows(t, gatewayv1alpha1.TypeApplied, corev1.ConditionFalse, "cannot use", home["Certificate internal-ca"])

	t.Log("In another namespace, credentials go on working, and can be ended.")
	denied(t, notListed, old.objects()...)
	setField(t, old["Subscription revoked"], "spec.forProvider.status", "REVOKED")
	setField(t, old["ApiKey revoked"], "spec.suspended", true)
	soon := time.Now().Add(3 * time.Second).UTC().Format(time.RFC3339)
	setField(t, old["Subscription expired"], "spec.expiresAt", soon)
	setField(t, old["ApiKey expired"], "spec.forProvider.expiresAt", soon)
	team{"s": old["Subscription deleted"], "k": old["ApiKey deleted"]}.delete(t)
	for name, c := range before {
		c.pass(t, gw, name == "kept")
	}

	t.Log("Every kind of reference there names the flag.")
	wantReferencesDenied(t, gw, dropped)

	t.Log("A namespace starts to work when its Role appears, without a restart.")
	namespaceOf(t, late, nil)
	waiting := consumers(t, late, "waiting")
	framework.Create(t, shared.kube, asObjects(waiting.objects())...)
	denied(t, noRole, waiting.objects()...)
	limitSecrets(t, namespace, listed, late)
	shows(t, xpv2.TypeReady, corev1.ConditionTrue, "", waiting.objects()...)
	lateOnes := published(t, late, "waiting")
	lateOnes.pass(t, gw, true)

	t.Log("The loss of the Role costs no credential, and blocks no revocation.")
	framework.DeleteIfExists(t, shared.kube, &rbacv1.RoleBinding{ObjectMeta: metav1.ObjectMeta{Namespace: late, Name: secretsRole}})
	mayUse(t, late, false)
	for _, name := range []string{"waiting-token", "waiting-key"} {
		s := secret(t, late, name)
		framework.Edit(t, shared.kube, s, func(s *corev1.Secret) { s.Labels = map[string]string{"edited": "true"} })
	}
	denied(t, noRole, waiting.objects()...)
	lateOnes.pass(t, gw, true)
	setField(t, waiting["Subscription waiting"], "spec.forProvider.status", "REVOKED")
	setField(t, waiting["ApiKey waiting"], "spec.suspended", true)
	lateOnes.pass(t, gw, false)

	for _, r := range requests(t)[began:] {
		outside := isSecretOrConfigMap(r.Resource) && !slices.Contains([]string{namespace, listed, late}, r.Namespace)
		if outside || r.Code == http.StatusForbidden && r.Namespace != late {
			t.Errorf("it asked to %s in %q and was answered %d", r, r.Namespace, r.Code)
		}
	}

	t.Log("A namespace that is listed again has the same credentials.")
	p.stop()
	limitSecrets(t, namespace, listed, dropped)
	p = start(t)
	shows(t, xpv2.TypeReady, corev1.ConditionTrue, "", old["Subscription kept"], old["ApiKey kept"])
	if published(t, dropped, "kept") != before["kept"] {
		t.Error("a credential was replaced")
	}
	for name, c := range before {
		c.pass(t, gw, name == "kept")
	}

	for _, m := range []team{waiting, fresh, old, home} {
		m.delete(t)
	}
	framework.DeleteIfExists(t, shared.kube, asObjects(site)...)
	framework.Gone(t, shared.kube, patience, asObjects(site)...)
	p.stop()
}

// wantReferencesDenied creates and deletes each kind of reference in a namespace that the flag lacks.
func wantReferencesDenied(t *testing.T, gw *emulator.Server, in string) {
	t.Helper()
	const header = `policies: [{name: set-headers, version: v1, params: {request: {headers: [{name: X-Key, value: {valueFrom: {secretKeyRef: {name: it, key: key}}}}]}}}]`
	all := teamOf(in, slices.Concat(
		examples(t, gw, "apikey/own.yaml", "managedsecret/*.yaml", "restapi/credential.yaml", "mcp/tickets.yaml", "agent/planner.yaml", "ai-gateway/1*.yaml"),
		parsed(t, strings.ReplaceAll(`
KIND Subscription
metadata: {name: own}
spec: {forProvider: {apiId: books-v1, subscriptionTokenSecretRef: {name: it}}}
---
KIND GraphQLApi
metadata: {name: graph}
spec: {forProvider: {displayName: Graph, version: v1.0, context: /graph, upstream: {main: {url: "http://graph.example.org"}}, `+header+`}}
---
KIND LlmProxy
metadata: {name: proxy}
spec: {forProvider: {displayName: Proxy, version: v1.0, context: /proxy, provider: {id: other, auth: {type: api-key, header: X-Key, valueSecretRef: {name: it, key: key}}}}}
---
KIND Certificate
metadata: {name: in-configmap}
spec: {forProvider: {certificateConfigMapRef: {name: it}}}
---
KIND Certificate
metadata: {name: in-secret}
spec: {forProvider: {certificateSecretRef: {name: it}}}
---
KIND Certificate
metadata: {name: identity}
spec: {forProvider: {usage: identity, tlsSecretRef: {name: it}}}
`, "KIND", "apiVersion: gateway.apiplatform.crossplane.io/v1alpha1\nkind:")))...)
	// This key needs its parent, which is never created.
	delete(all, "ApiKey planner-travel")
	gw.AddLLMProvider("other", "openai")
	framework.Create(t, shared.kube, asObjects(all.objects())...)
	for _, o := range all {
		if o.GetKind() != "Secret" {
			denied(t, notListed, o)
		}
	}
	all.delete(t)

	configs := teamOf(in, parsed(t, fmt.Sprintf(`
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata: {name: password}
spec: {endpoint: %[1]q, credentials: {source: Basic, basic: {username: admin, passwordSecretRef: {name: it, key: password}}}}
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ProviderConfig
metadata: {name: ca}
spec: {endpoint: "https://%[2]s", credentials: {source: None}, tls: {caConfigMapRef: {name: it, key: ca.crt}}}
---
apiVersion: apiplatform.crossplane.io/v1alpha1
kind: ClusterProviderConfig
metadata: {name: elsewhere}
spec: {endpoint: %[1]q, credentials: {source: Basic, basic: {username: admin, passwordSecretRef: {namespace: %[3]s, name: it, key: password}}}}
---
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: SubscriptionPlan
metadata: {name: plan}
spec: {providerConfigRef: {kind: ProviderConfig, name: password}, forProvider: {planName: Denied}}
`, gw.URL(), gw.Address(), in))...)
	framework.Create(t, shared.kube, asObjects(configs.objects())...)
	for _, o := range configs {
		of := xpv2.TypeSynced
		if o.GroupVersionKind().Group == v1alpha1.Group {
			of = xpv2.TypeReady
		}
		shows(t, of, corev1.ConditionFalse, notListed, o)
	}
	configs.delete(t)
}

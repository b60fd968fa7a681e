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

package commits

import (
	"cmp"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// A site is one test's part of a cluster: a namespace, and a gateway for each provider config.
type site struct {
	*cluster
	t         *testing.T
	namespace string
	legacy    bool
	preview   bool
	// gateways are listed by the names that their provider configs have in the cluster.
	gateways map[string]*emulator.Server
	// ids are pairs of an ID in the manifests, and the ID that the gateway has chosen instead.
	ids []string
}

func (c *cluster) newSite(t *testing.T, name string) *site {
	t.Helper()
	s := &site{cluster: c, t: t, namespace: strings.ToLower(name), gateways: map[string]*emulator.Server{}}
	// The example allowed-namespaces.yaml asks for this label.
	labels := map[string]string{"gateway.example.org/tier": "production"}
	framework.Must(t, c.kube.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: s.namespace, Labels: labels}}))
	return s
}

// gateway returns the gateway of the default provider config.
func (s *site) gateway() *emulator.Server { return s.gateways[s.namespace+"-default"] }

// password is the one that most examples have.
const password = "replace-me"

var namespaceField = regexp.MustCompile(`(?m)^( +namespace:) .*$`)

// localize moves manifests to the site's namespace and gateways.
func (s *site) localize(m manifests) (local manifests) {
	s.t.Helper()
	content := strings.NewReplacer(append([]string{"password: admin", "password: " + password}, s.ids...)...).Replace(m.yaml(s.t))
	for _, o := range parse(s.t, namespaceField.ReplaceAllString(content, "$1 "+s.namespace)) {
		switch {
		case o.GetKind() == "Namespace":
			continue
		case isConfig(o):
			// All sites share the names of ClusterProviderConfigs.
			o.SetName(s.namespace + "-" + o.GetName())
			local = append(local, s.connect(o)...)
		case isManaged(o), o.GetKind() == grant.KindProduct:
			setField(s.t, o, "spec.providerConfigRef.kind", cmp.Or(field(o, "spec.providerConfigRef.kind"), v1alpha1.ClusterProviderConfigKind))
			setField(s.t, o, "spec.providerConfigRef.name", s.namespace+"-"+cmp.Or(field(o, "spec.providerConfigRef.name"), "default"))
		}
		local = append(local, o)
	}
	for _, o := range local {
		if o.GetKind() != v1alpha1.ClusterProviderConfigKind {
			o.SetNamespace(s.namespace)
		}
	}
	return local
}

// connect points a provider config at a gateway that fits it, and returns the sources of its certificates.
func (s *site) connect(config *unstructured.Unstructured) (sources manifests) {
	t := s.t
	t.Helper()
	endpoint, err := url.Parse(field(config, "spec.endpoint"))
	framework.Must(t, err)
	clientSecret := field(config, "spec.tls.clientCertSecretRef.name")
	gw := s.gateways[config.GetName()]
	if gw == nil {
		gw, err = emulator.New(s.optionsFor(config)).Serve(s.owner.Context(), emulator.Listen{TLS: endpoint.Scheme == "https", ClientCertificates: clientSecret != ""})
		framework.Must(t, err)
		s.gateways[config.GetName()] = gw
	}
	setField(t, config, "spec.endpoint", gw.URL()+endpoint.Path)

	insecure, _, _ := unstructured.NestedBool(config.Object, "spec", "tls", "insecureSkipVerify")
	ca := map[string]string{"ca.crt": string(gw.CA())}
	switch secret, configMap := field(config, "spec.tls.caSecretRef.name"), field(config, "spec.tls.caConfigMapRef.name"); {
	case secret != "":
		sources = source(t, "Secret", secret, ca)
	case configMap != "":
		sources = source(t, "ConfigMap", configMap, ca)
	case endpoint.Scheme == "https" && !insecure:
		setField(t, config, "spec.tls.caBundle", string(gw.CA()))
	}
	if clientSecret != "" {
		cert, key, err := gw.ClientCertificate()
		framework.Must(t, err)
		sources = sources.with(source(t, "Secret", clientSecret, map[string]string{"tls.crt": string(cert), "tls.key": string(key)}))
	}
	if field(config, "spec.credentials.oauth2.tokenURL") != "" {
		login := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			fmt.Fprintf(w, `{"access_token":%q,"token_type":"Bearer","expires_in":3600}`, password)
		}))
		s.owner.Cleanup(login.Close)
		setField(t, config, "spec.credentials.oauth2.tokenURL", login.URL)
	}
	return sources
}

func (s *site) optionsFor(config *unstructured.Unstructured) emulator.Options {
	o, admin := emulator.Options{Version: emulator.Version2026100, GatewayID: config.GetName(), RouterPoll: 3 * time.Second}, []emulator.Role{emulator.RoleAdmin}
	if s.legacy || field(config, "spec.gateway.generation") == string(emulator.Legacy) {
		o.Version = emulator.Version120
	} else if s.preview {
		o.Version = emulator.Version200Alpha
	}
	if field(config, "spec.credentials.source") != "None" {
		o.Users, o.BearerTokens = []emulator.User{{Name: "admin", Password: password, Roles: admin}}, map[string][]emulator.Role{password: admin}
	}
	return o
}

// A credential is a Subscription's token or an ApiKey's value.
type credential struct {
	gateway *emulator.Server
	value   string
}

// credentialOf returns what a consumer would send: the published value or, without a connection Secret, the
// user's own. It returns false if there is none, as for an imported Subscription.
func (s *site) credentialOf(o *unstructured.Unstructured) (credential, bool) {
	s.t.Helper()
	var key, own string
	switch o.GetKind() {
	case gatewayv1alpha1.SubscriptionKind:
		key, own = "token", "spec.forProvider.subscriptionTokenSecretRef"
	case gatewayv1alpha1.ApiKeyKind:
		key, own = "apiKey", "spec.forProvider.apiKeySecretRef"
	default:
		return credential{}, false
	}
	if field(o, own+".name") == "" && field(s.seen(o), "status.atProvider.origin") == "Imported" {
		return credential{}, false
	}
	name := field(o, "spec.writeConnectionSecretToRef.name")
	if name == "" {
		name, key = field(o, own+".name"), cmp.Or(field(o, own+".key"), key)
	}
	if name == "" {
		return credential{}, false
	}
	secret := &corev1.Secret{}
	framework.Must(s.t, client.IgnoreNotFound(s.kube.Get(s.t.Context(), client.ObjectKey{Namespace: s.namespace, Name: name}, secret)))
	return credential{s.gateways[field(o, "spec.providerConfigRef.name")], string(secret.Data[key])}, true
}

const refused = "refused"

// call returns the handle of the artifact at which the router admits the credential, or refused.
func (c credential) call() string {
	if key, ok := c.gateway.APIKeyWithValue(c.value); ok {
		kind, handle, _ := strings.Cut(strings.TrimPrefix(key.Parent, "/"), "/")
		var options []emulator.CallOption
		if proxy, ok := c.gateway.Artifact(emulator.LLMProxies, handle); ok {
			// The proxy's LLM provider may allow nothing but chats.
			chat := emulator.Chat(fmt.Sprint(proxy.Stored["context"]), "")
			options = append(options, func(call *emulator.Call) { call.Method, call.Path, call.Body = chat.Method, chat.Path, chat.Body })
		}
		if c.gateway.CallWith(emulator.Kind(kind), handle, c.value, options...).Status == http.StatusOK {
			return handle
		}
	}
	for _, api := range slices.Concat(c.gateway.Artifacts(emulator.RestAPIs), c.gateway.Artifacts(emulator.MCPProxies)) {
		if c.gateway.LetThrough(api.Handle, c.value) {
			return api.Handle
		}
	}
	return refused
}

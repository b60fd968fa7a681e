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

package connect

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func newEnv(variables map[string]string) *command.Env {
	return &command.Env{
		Process:   command.Process{Getenv: func(name string) string { return variables[name] }},
		KubeFlags: command.KubeFlags{Kubeconfig: os.DevNull},
	}
}

func writeFile(t *testing.T, content string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// contract: E1
func TestGateway(t *testing.T) {
	admin := []emulator.Role{emulator.RoleAdmin}
	server, err := emulator.StartTLS(t.Context(), emulator.Options{
		Users: []emulator.User{{Name: "admin", Password: "pw", Roles: admin}}, BearerTokens: map[string][]emulator.Role{"token": admin},
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)
	server.AddAPI("orders")
	ca := string(server.CA())
	caFile := writeFile(t, ca)
	local := func(name, endpoint string) client.Object {
		return &v1alpha1.ProviderConfig{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name}, Spec: v1alpha1.ProviderConfigSpec{
			ConnectionSettings: v1alpha1.ConnectionSettings{Endpoint: endpoint}, TLS: &v1alpha1.TLSSettings{CABundle: &ca},
			Credentials: v1alpha1.Credentials{Source: v1alpha1.CredentialsBasic, Basic: &v1alpha1.BasicCredentials{
				Username: "admin", PasswordSecretRef: v1alpha1.SecretKeyReference{Name: "gateway", Key: "password"},
			}},
		}}
	}
	shared := func(name string) client.Object {
		return &v1alpha1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: v1alpha1.ClusterProviderConfigSpec{
			ConnectionSettings: v1alpha1.ConnectionSettings{Endpoint: server.URL()}, TLS: &v1alpha1.ClusterTLSSettings{CABundle: &ca},
			Credentials: v1alpha1.ClusterCredentials{Source: v1alpha1.CredentialsNone},
		}}
	}
	cluster := fake.NewClientBuilder().WithScheme(manifest.Scheme()).WithObjects(
		local("default", server.URL()), shared("default"), shared("anonymous"),
		local("forwarded", "https://127.0.0.1:1"), local("other-host", "https://gateway.invalid"),
		&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "gateway"}, Data: map[string][]byte{"password": []byte("pw\n")}},
	).Build()

	alone := Flags{Endpoint: server.URL()}
	cases := map[string]struct {
		flags Flags
		env   map[string]string
		err   string
	}{
		"NamespaceFirst":    {},
		"ElseCluster":       {flags: Flags{ProviderConfig: "anonymous"}, err: "credentials were not accepted"},
		"NoConfig":          {flags: Flags{ProviderConfig: "typo"}, err: `no ProviderConfig "typo" in namespace "shop"`},
		"PortForward":       {flags: Flags{ProviderConfig: "forwarded", Endpoint: server.URL()}},
		"ForwardChecksHost": {flags: Flags{ProviderConfig: "other-host", Endpoint: server.URL()}, err: "certificate"},
		"Password":          {flags: alone, env: map[string]string{EnvUsername: "admin", EnvPassword: "pw\r\n", EnvCAFile: caFile}},
		"Token":             {flags: alone, env: map[string]string{EnvToken: "token", EnvCAFile: caFile}},
		"NoCA":              {flags: alone, env: map[string]string{EnvToken: "token"}, err: "certificate"},
		"NoUsername":        {flags: alone, env: map[string]string{EnvPassword: "pw"}, err: "set either"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			env := newEnv(tc.env)
			env.Cluster, env.Namespace = cluster, "shop"
			gw, err := tc.flags.Gateway(t.Context(), env)
			if err == nil {
				err = gw.Probe(t.Context())
			}
			if (err != nil) != (tc.err != "") || !strings.Contains(fmt.Sprint(err), tc.err) {
				t.Fatalf("got the error %v, want %q", err, tc.err)
			}
			if err != nil {
				return
			}
			if err := gw.DeleteRestAPI(t.Context(), "orders"); !errors.Is(err, ErrWrite) || server.Writes() > 0 {
				t.Errorf("a delete gave %v and %d writes", err, server.Writes())
			}
		})
	}
}

// contract: E1
func TestClusterOnlyReads(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet {
			t.Errorf("the cluster got a %s", r.Method)
		}
		w.Header().Set("Content-Type", "application/json")
		fmt.Fprint(w, map[string]string{
			"/api": `{"versions":["v1"]}`, "/apis": `{}`,
			"/api/v1": `{"groupVersion":"v1","resources":[{"name":"secrets","kind":"Secret","namespaced":true}]}`,
		}[r.URL.Path])
	}))
	t.Cleanup(server.Close)
	env := newEnv(nil)
	if _, err := Cluster(env); !errors.Is(err, ErrNoCluster) || Namespace(env) != "default" {
		t.Errorf("without a kubeconfig: got %v and the namespace %q", err, Namespace(env))
	}
	env.Context, env.Kubeconfig = "test", writeFile(t, `{apiVersion: v1, kind: Config,
clusters: [{name: c, cluster: {server: "`+server.URL+`"}}], contexts: [{name: test, context: {cluster: c, namespace: shop}}]}`)
	reader, err := Cluster(env)
	if err != nil {
		t.Fatal(err)
	}
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: Namespace(env), Name: "s"}}
	if writer, ok := reader.(client.Writer); ok {
		if err := writer.Delete(t.Context(), secret); !errors.Is(err, ErrWrite) {
			t.Errorf("a delete gave %v", err)
		}
	}
	if err := reader.(client.Writer).Patch(t.Context(), secret, client.MergeFrom(secret)); !errors.Is(err, ErrWrite) {
		t.Errorf("a patch gave %v", err)
	}
	if patcher, err := Patcher(env); err != nil || !errors.Is(patcher.Delete(t.Context(), secret), ErrWrite) {
		t.Errorf("the client of leaked can delete, or is missing: %v", err)
	} else if err := patcher.Create(t.Context(), secret); !errors.Is(err, ErrWrite) {
		t.Errorf("a create gave %v", err)
	}
	if secret.Namespace != "shop" {
		t.Errorf("got the namespace %q, want the context's", secret.Namespace)
	}
}

func TestImpersonation(t *testing.T) {
	env := newEnv(nil)
	env.Kubeconfig, env.As, env.AsGroup = filepath.Join(t.TempDir(), "config"), "dev", []string{"shop", "mobile"}
	const file = `{"current-context": "c", "contexts": [{"name": "c", "context": {"cluster": "c"}}], "clusters": [{"name": "c", "cluster": {"server": "https://cluster.example.org"}}]}`
	if err := os.WriteFile(env.Kubeconfig, []byte(file), 0o600); err != nil {
		t.Fatal(err)
	}
	config, err := kubeconfig(env).ClientConfig()
	if err != nil {
		t.Fatal(err)
	}
	if as := config.Impersonate; as.UserName != "dev" || strings.Join(as.Groups, " ") != "shop mobile" {
		t.Errorf("the client impersonates %+v", as)
	}
}

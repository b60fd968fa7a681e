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

package contract

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// trustAsPublic makes the certificate of httptest's servers one that this process takes for a
// public CA's. It must run before the first TLS connection, since Go loads those only once.
func trustAsPublic() error {
	s := httptest.NewTLSServer(nil)
	defer s.Close()
	dir, err := os.MkdirTemp("", "public-ca-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	file := filepath.Join(dir, "ca.crt")
	if err := os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.Certificate().Raw}), 0o600); err != nil {
		return err
	}
	// Child processes keep the machine's own.
	const name = "SSL_CERT_FILE"
	defer os.Setenv(name, os.Getenv(name)) //nolint:errcheck // The name is valid.
	if err := os.Setenv(name, file); err != nil {
		return err
	}
	_, err = x509.SystemCertPool()
	return err
}

// A tokenServer issues the token "access" over TLS.
type tokenServer struct {
	*httptest.Server

	requests atomic.Int32
}

// newTokenServer has a public certificate unless config has another. It passes all but /token on
// to next.
func newTokenServer(t *testing.T, config *tls.Config, next http.Handler) *tokenServer {
	t.Helper()
	s := &tokenServer{}
	s.Server = httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/token" {
			next.ServeHTTP(w, r)
			return
		}
		s.requests.Add(1)
		w.Header().Set("Content-Type", "application/json")
		_, _ = io.WriteString(w, `{"access_token":"access","token_type":"Bearer"}`)
	}))
	s.TLS, s.Config.ErrorLog = config, slog.NewLogLogger(slog.DiscardHandler, slog.LevelError)
	s.StartTLS()
	t.Cleanup(s.Close)
	return s
}

// The TLS settings are for the gateway. At a token URL they add trusted CAs, and disable no check.
//
// contract: C1
func TestTokenURLTrust(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		gw := w.gateway(emulator.Options{BearerTokens: map[string][]emulator.Role{"access": {emulator.RoleAdmin}}}, emulator.Listen{TLS: true})
		cert, key, err := gw.ClientCertificate()
		if err != nil {
			t.Fatal(err)
		}
		framework.Create(w.t, w.kube, w.secret("oauth2", map[string]string{"client": clientSecret, "tls.crt": string(cert), "tls.key": string(key)}))
		privatePair, privateCA := selfSigned(t)
		private := func() *tls.Config {
			return &tls.Config{Certificates: []tls.Certificate{privatePair}, MinVersion: tls.VersionTLS12}
		}
		gatewayCA, both := string(gw.CA()), string(gw.CA())+privateCA
		clientCert := &v1alpha1.SecretReference{Name: "oauth2"}
		configured := func(name, endpoint string, idp *tokenServer, settings v1alpha1.TLSSettings) *v1alpha1.ProviderConfig {
			c := w.config(name, endpoint, oauth2From("oauth2", idp.URL+"/token"))
			c.Spec.TLS = &settings
			framework.Create(w.t, w.kube, c)
			return c
		}
		pool := func(ca string) *x509.CertPool {
			p := x509.NewCertPool()
			p.AppendCertsFromPEM([]byte(ca))
			return p
		}

		w.usable(configured("shared-ca", gw.URL(), newTokenServer(t, private(), nil), v1alpha1.TLSSettings{CABundle: &both}))

		mutual := private()
		mutual.ClientAuth, mutual.ClientCAs = tls.RequireAndVerifyClientCert, pool(gatewayCA)
		w.usable(configured("mutual", gw.URL(), newTokenServer(t, mutual, nil), v1alpha1.TLSSettings{CABundle: &both, ClientCertSecretRef: clientCert}))

		proxy := newTokenServer(t, private(), gw.Gateway)
		w.usable(configured("same-port", proxy.URL, proxy, v1alpha1.TLSSettings{InsecureSkipVerify: true}))

		unknown := newTokenServer(t, private(), nil)
		c := configured("insecure", gw.URL(), unknown, v1alpha1.TLSSettings{InsecureSkipVerify: true})
		w.says(c, xpv2.TypeReady, corev1.ConditionFalse, "unknown authority", "spec.tls.caBundle", "insecureSkipVerify")
		if n := unknown.requests.Load(); n != 0 {
			t.Errorf("a server with an unknown certificate got the client secret %d times", n)
		}
		framework.Edit(w.t, w.kube, c, func(c *v1alpha1.ProviderConfig) { c.Spec.TLS.CABundle = &privateCA })
		w.usable(c)

		public := newTokenServer(t, &tls.Config{ClientAuth: tls.VerifyClientCertIfGiven, ClientCAs: pool(privateCA), MinVersion: tls.VersionTLS12}, gw.Gateway)
		if _, err := public.Certificate().Verify(x509.VerifyOptions{}); err != nil {
			t.Skipf("this system does not take its CAs from SSL_CERT_FILE: %v", err)
		}
		w.usable(configured("public", gw.URL(), public, v1alpha1.TLSSettings{CABundle: &gatewayCA, ClientCertSecretRef: clientCert}))
		w.usable(configured("public-insecure", gw.URL(), public, v1alpha1.TLSSettings{InsecureSkipVerify: true}))
		// For the gateway, the private CA still replaces the public ones.
		w.says(configured("public-gateway", public.URL, newTokenServer(t, private(), nil), v1alpha1.TLSSettings{CABundle: &both}),
			v1alpha1.TypeReachable, corev1.ConditionFalse, "unknown authority")
	})
}

// selfSigned returns a certificate for 127.0.0.1 that is its own CA, and that CA in PEM.
func selfSigned(t *testing.T) (tls.Certificate, string) {
	t.Helper()
	public, key, err := ed25519.GenerateKey(nil)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: "authorization server"}, IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour), IsCA: true, BasicConstraintsValid: true,
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, public, key)
	if err != nil {
		t.Fatal(err)
	}
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}, string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}))
}

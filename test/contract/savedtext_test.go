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
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"golang.org/x/text/encoding/unicode"
	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// savedForms are ways in which editors and shells save a text without changing its meaning.
func savedForms(t *testing.T) map[string]func(string) string {
	t.Helper()
	windows := func(s string) string { return strings.ReplaceAll(strings.TrimSpace(s)+"\n", "\n", "\r\n") }
	utf16 := func(order unicode.Endianness, bom unicode.BOMPolicy) func(string) string {
		return func(s string) string {
			out, err := unicode.UTF16(order, bom).NewEncoder().String(windows(s))
			if err != nil {
				t.Fatal(err)
			}
			return out
		}
	}
	return map[string]func(string) string{
		"notepad":    func(s string) string { return "\ufeff" + windows(s) },
		"powershell": utf16(unicode.LittleEndian, unicode.UseBOM),
		"utf16be":    utf16(unicode.BigEndian, unicode.UseBOM),
		"pasted":     func(s string) string { return "\u200b\u00a0" + strings.TrimSpace(s) + "\u200e" },
	}
}

// binarySecret holds values that need not be UTF-8.
func (w *world) binarySecret(name string, data map[string]string) *corev1.Secret {
	s := &corev1.Secret{ObjectMeta: w.named(name), Data: map[string][]byte{}}
	for k, v := range data {
		s.Data[k] = []byte(v)
	}
	return s
}

// The gateway and the connection Secret get the token that consumers send, however it was saved.
//
// contract: S26
func TestSavedToken(t *testing.T) {
	inEither(t, func(t *testing.T, w *world) {
		w.gw.AddAPI("api")
		for name, save := range savedForms(t) {
			token := `the "token" of ` + name
			s := w.subscription(name, "api")
			s.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: name + "-out"}
			framework.Create(w.t, w.kube, w.binarySecret(name, map[string]string{"token": save(token)}), s)
			w.ready(s)
			if !w.gw.LetThrough("api", token) {
				t.Errorf("%s: the gateway refuses the token that consumers send", name)
			}
			framework.Eventually(w.t, patience, "the connection Secret has the clean token", func() error {
				out := w.secret(name+"-out", nil)
				if err := w.get(out); err != nil {
					return err
				}
				if got := string(out.Data["token"]); got != token {
					return fmt.Errorf("it has %q", got)
				}
				return nil
			})
		}
	})
}

// contract: S26
func TestDamagedTokenIsNamed(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		w.gw.AddAPI("api")
		for name, tc := range map[string]struct{ saved, cause string }{
			"zero-width": {"to\u200bken", "U+200B"},
			"no-break":   {"to\u00a0ken", "U+00A0"},
			"latin1":     {"t\xf6ken", "not UTF-8"},
			"nul":        {"token\x00", "NUL"},
			"lines":      {"token\r\nnote", "several lines"},
			"only-bom":   {"\ufeff\r\n", "blank"},
		} {
			s := w.subscription(name, "api")
			framework.Create(w.t, w.kube, w.binarySecret(name, map[string]string{"token": tc.saved}), s)
			if got := w.refused(s, gatewayv1alpha1.ReasonTokenSecretMissing); !strings.Contains(got, tc.cause) || !strings.Contains(got, fmt.Sprintf("Secret %q", name)) {
				t.Errorf("want Secret %q and %q named, got: %s", name, tc.cause, got)
			}
		}
		if n := len(w.gw.Subscriptions()); n != 0 {
			t.Errorf("%d subscriptions have a damaged token", n)
		}
	})
}

// Earlier releases sent a token with its byte order mark, and copied it so to the connection
// Secret. That copy is the working token, and is kept until a change of the token Secret replaces
// both.
//
// contract: S26
func TestTokenSentWithItsMark(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		const marked = "\ufefftoken"
		w.gw.AddAPI("api")
		s, out := w.subscription("one", "api"), w.secret("out", nil)
		s.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: out.Name}
		framework.Create(w.t, w.kube, w.binarySecret("one", map[string]string{"token": marked + "\r\n"}), s)
		w.ready(s)
		w.stop()
		framework.Edit(w.t, w.kube, out, func(o *corev1.Secret) {
			o.Data["token"] = []byte(marked)
			// Its return shows that the new process has published.
			delete(o.Data, "apiId")
		})
		writes := w.writes()
		w.start(w.ns)
		published := func(token string) func() error {
			return func() error {
				if err := w.get(out); err != nil {
					return err
				}
				if string(out.Data["token"]) != token || len(out.Data["apiId"]) == 0 {
					return fmt.Errorf("it has %q", out.Data)
				}
				return nil
			}
		}
		framework.Eventually(w.t, patience, "the connection Secret keeps the token that was sent", published(marked))
		if n := w.writes() - writes; n != 0 {
			t.Errorf("%d writes at the gateway", n)
		}

		framework.Edit(w.t, w.kube, w.secret("one", nil), func(o *corev1.Secret) { o.Annotations = map[string]string{"resend": "1"} })
		framework.Eventually(w.t, patience, "the connection Secret has the clean token", published("token"))
		if w.writes() == writes || !w.gw.LetThrough("api", "token") {
			t.Error("the clean token was not sent")
		}
	})
}

func bearerFrom(secret string) func(*v1alpha1.ProviderConfig) {
	return func(c *v1alpha1.ProviderConfig) {
		c.Spec.Credentials = v1alpha1.Credentials{Source: v1alpha1.CredentialsBearerToken, BearerToken: &v1alpha1.BearerTokenCredentials{
			SecretRef: v1alpha1.SecretKeyReference{Name: secret, Key: "token"},
		}}
	}
}

func passwordFrom(secret string) func(*v1alpha1.ProviderConfig) {
	return func(c *v1alpha1.ProviderConfig) { c.Spec.Credentials.Basic.PasswordSecretRef.Name = secret }
}

func oauth2From(secret, tokenURL string) func(*v1alpha1.ProviderConfig) {
	return func(c *v1alpha1.ProviderConfig) {
		c.Spec.Credentials = v1alpha1.Credentials{Source: v1alpha1.CredentialsOAuth2ClientCredentials, OAuth2: &v1alpha1.OAuth2Credentials{
			OAuth2Settings:  v1alpha1.OAuth2Settings{TokenURL: tokenURL, ClientID: clientID, Scopes: []string{"one", "two"}},
			ClientSecretRef: v1alpha1.SecretKeyReference{Name: secret, Key: "client"},
		}}
	}
}

// contract: C1
func TestSavedCredentials(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		forms := savedForms(t)
		tokens := map[string][]emulator.Role{"bearer": {emulator.RoleAdmin}}
		for i := range len(forms) {
			tokens[fmt.Sprintf("access-%d", i+1)] = []emulator.Role{emulator.RoleAdmin}
		}
		gw, idp := w.gateway(emulator.Options{BearerTokens: tokens}, emulator.Listen{}), newAuthorizationServer(t)
		for name, save := range forms {
			framework.Create(w.t, w.kube, w.binarySecret(name, map[string]string{"password": save(password), "token": save("bearer"), "client": save(clientSecret)}))
			for _, c := range []*v1alpha1.ProviderConfig{
				w.config(name+"-basic", w.gw.URL(), passwordFrom(name)),
				w.config(name+"-bearer", gw.URL(), bearerFrom(name)),
				w.config(name+"-oauth2", gw.URL(), oauth2From(name, idp.URL)),
			} {
				framework.Create(w.t, w.kube, c)
				w.usable(c)
			}
		}
	})
}

// Unusual characters inside a credential may be intended, so they are sent. The message names them
// if the credential is refused.
//
// contract: C1, C2
func TestOddCredentials(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		idp := newAuthorizationServer(t)
		for name, tc := range map[string]struct{ value, cause string }{
			"latin1":     {"p\xe4ss word", "not UTF-8"},
			"zero-width": {"pä\u200css", "U+200C"},
			"no-break":   {"pä\u00a0ss", "U+00A0"},
			"unfilled":   {"${PASSWORD}", "placeholder"},
		} {
			knows := w.gateway(emulator.Options{Users: []emulator.User{{Name: user, Password: tc.value, Roles: []emulator.Role{emulator.RoleAdmin}}}}, emulator.Listen{})
			meant := w.config(name, knows.URL(), passwordFrom(name))
			framework.Create(w.t, w.kube, w.binarySecret(name, map[string]string{"password": tc.value, "token": tc.value, "client": tc.value}), meant)
			w.usable(meant)
			for _, c := range []*v1alpha1.ProviderConfig{
				w.config(name+"-basic", w.gw.URL(), passwordFrom(name)),
				w.config(name+"-bearer", w.gw.URL(), bearerFrom(name)),
				w.config(name+"-oauth2", w.gw.URL(), oauth2From(name, idp.URL)),
			} {
				framework.Create(w.t, w.kube, c)
				w.says(c, xpv2.TypeReady, corev1.ConditionFalse, fmt.Sprintf("Secret %q", w.ns+"/"+name), tc.cause)
			}
		}
	})
}

// contract: C1, C2
func TestSavedCertificates(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		gw := w.gateway(emulator.Options{}, emulator.Listen{TLS: true, ClientCertificates: true})
		ca, other := string(gw.CA()), string(w.gateway(emulator.Options{}, emulator.Listen{TLS: true}).CA())
		certPEM, keyPEM, err := gw.ClientCertificate()
		if err != nil {
			t.Fatal(err)
		}
		cert, key := string(certPEM), string(keyPEM)
		configured := func(name, ca, cert, key string, change ...func(*v1alpha1.ProviderConfig)) *v1alpha1.ProviderConfig {
			c := w.config(name, gw.URL())
			c.Spec.TLS = &v1alpha1.TLSSettings{
				CASecretRef:         &v1alpha1.SecretKeyReference{Name: name, Key: "ca.crt"},
				ClientCertSecretRef: &v1alpha1.SecretReference{Name: name},
			}
			for _, f := range change {
				f(c)
			}
			framework.Create(w.t, w.kube, w.binarySecret(name, map[string]string{"ca.crt": ca, "tls.crt": cert, "tls.key": key}), c)
			return c
		}
		forms := savedForms(t)
		for name, save := range forms {
			bundle := save(other) + save(ca)
			if name == "pasted" {
				bundle = save(other + ca) // A pasted text has no last line end, so two of them would share a line.
			}
			w.usable(configured(name, bundle, save(cert), save(key)))
		}
		w.usable(configured("inline", "", cert, key, func(c *v1alpha1.ProviderConfig) {
			c.Spec.TLS.CASecretRef, c.Spec.TLS.CABundle = nil, new(forms["notepad"](ca))
		}))
		framework.Create(w.t, w.kube, &corev1.ConfigMap{ObjectMeta: w.named("ca"), BinaryData: map[string][]byte{"ca.crt": []byte(forms["powershell"](ca))}})
		w.usable(configured("configmap", "", cert, key, func(c *v1alpha1.ProviderConfig) {
			c.Spec.TLS.CASecretRef, c.Spec.TLS.CAConfigMapRef = nil, &v1alpha1.ConfigMapKeyReference{Name: "ca", Key: "ca.crt"}
		}))

		der := func(text string) string {
			block, _ := pem.Decode([]byte(text))
			return string(block.Bytes)
		}
		encrypted := string(pem.EncodeToMemory(&pem.Block{Type: "ENCRYPTED PRIVATE KEY", Bytes: []byte("anything")}))
		for name, tc := range map[string]struct{ ca, cert, key, where, cause string }{
			"der-ca":    {der(ca), cert, key, "ca.crt", "DER"},
			"der-cert":  {ca, der(cert), key, "tls.crt", "DER"},
			"der-key":   {ca, cert, der(key), "tls.key", "DER"},
			"encrypted": {ca, cert, encrypted, "tls.key", "passphrase"},
			"base64":    {base64.StdEncoding.EncodeToString([]byte(ca)), cert, key, "ca.crt", "base64"},
		} {
			w.says(configured(name, tc.ca, tc.cert, tc.key), xpv2.TypeReady, corev1.ConditionFalse, tc.where, tc.cause)
		}
	})
}

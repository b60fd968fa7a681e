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

package connection

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/secretaccess"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// clientConfig is everything that a client is built from. A client is reused while its clientConfig
// stays equal, even if the resource versions behind it change.
type clientConfig struct {
	endpoint gateway.Endpoint
	timeout  string
	source   v1alpha1.CredentialsSource
	username string
	secret   gateway.Secret
	tokenURL string
	clientID string
	scopes   string
	audience string
	resource string
	ca       string
	cert     gateway.Secret
	key      gateway.Secret
	insecure bool
	// maxConcurrent limits the requests in flight.
	maxConcurrent int
	// login names the user and the Secret for a message. It is empty if the login is by OAuth2, or there is none.
	login string
	// secretHint is appended to authentication errors. It is empty unless the secret looks damaged.
	secretHint string
}

// readClientConfig validates a provider config and reads its Secrets and ConfigMaps from the API
// server.
func readClientConfig(ctx context.Context, live client.Reader, s settings) (clientConfig, *tls.Config, error) {
	m := clientConfig{source: s.source, timeout: s.timeout().String(), insecure: s.insecure, maxConcurrent: s.maxConcurrentRequests()}
	endpoint, err := gateway.ParseEndpoint(s.connection.Endpoint)
	if err != nil {
		return m, nil, s.configError(ProblemInvalid, "spec.endpoint: "+err.Error())
	}
	m.endpoint = endpoint
	r := &reader{live: live, settings: s}
	if err := r.credentials(ctx, &m); err != nil {
		return m, nil, err
	}
	config, err := r.tls(ctx, &m)
	return m, config, err
}

// String names the key and its object for a message.
func (k keyRef) String() string {
	return fmt.Sprintf("key %q of %s %q", k.key, k.Kind, types.NamespacedName{Namespace: k.Namespace, Name: k.Name})
}

// reader reads each Secret and ConfigMap at most once.
type reader struct {
	live     client.Reader
	settings settings
	loaded   map[Dependency]map[string]string
}

// data returns the content of a Secret or ConfigMap.
func (r *reader) data(ctx context.Context, d Dependency, hint string) (map[string]string, error) {
	if data, ok := r.loaded[d]; ok {
		return data, nil
	}
	data := map[string]string{}
	name := types.NamespacedName{Namespace: d.Namespace, Name: d.Name}
	var err error
	switch d.Kind {
	case KindConfigMap:
		o := &corev1.ConfigMap{}
		err = r.live.Get(ctx, name, o)
		for k, v := range o.Data {
			data[k] = v
		}
		for k, v := range o.BinaryData {
			data[k] = string(v)
		}
	default:
		o := &corev1.Secret{}
		err = r.live.Get(ctx, name, o)
		for k, v := range o.Data {
			data[k] = string(v)
		}
	}
	if kerrors.IsNotFound(err) {
		return nil, r.settings.configError(ProblemReferenceMissing, fmt.Sprintf("%s %q does not exist; create it with %s", d.Kind, name, hint))
	}
	if secretaccess.IsDenied(err) {
		return nil, r.settings.configError(ProblemReferenceDenied, fmt.Sprintf("cannot read %s %q: %v", d.Kind, name, err))
	}
	if err != nil {
		return nil, errors.Wrapf(err, "%s: cannot read %s %q", r.settings.ref, d.Kind, name)
	}
	if r.loaded == nil {
		r.loaded = map[Dependency]map[string]string{}
	}
	r.loaded[d] = data
	return data, nil
}

// value returns one key's content, cleaned by a function of package savedtext.
func (r *reader) value(ctx context.Context, k keyRef, description string, clean func(string) (string, error)) (string, error) {
	hint := fmt.Sprintf("%s under key %q", description, k.key)
	data, err := r.data(ctx, k.Dependency, hint)
	if err != nil {
		return "", err
	}
	name := types.NamespacedName{Namespace: k.Namespace, Name: k.Name}
	v, ok := data[k.key]
	if !ok {
		return "", r.settings.configError(ProblemReferenceMissing, fmt.Sprintf("%s %q has no key %q; it must contain %s", k.Kind, name, k.key, hint))
	}
	v, err = clean(v)
	if errors.Is(err, savedtext.ErrBlank) {
		return "", r.settings.configError(ProblemInvalid, fmt.Sprintf("%s %q is empty under key %q; it must contain %s there", k.Kind, name, k.key, description))
	}
	if err != nil {
		return "", r.settings.configError(ProblemInvalid, fmt.Sprintf("%s must contain %s: %s", k, description, err))
	}
	return v, nil
}

func (r *reader) credentials(ctx context.Context, m *clientConfig) error {
	s := r.settings
	var description string
	switch s.source {
	case v1alpha1.CredentialsNone:
		return nil
	case v1alpha1.CredentialsBasic:
		description, m.username = "the password", s.username
		if strings.TrimSpace(s.username) == "" || strings.ContainsFunc(s.username, notInUsername) {
			return s.configError(ProblemInvalid, "spec.credentials.basic.username must be given, without colon or control characters")
		}
	case v1alpha1.CredentialsBearerToken:
		description = "the token"
	case v1alpha1.CredentialsOAuth2ClientCredentials:
		description = "the client secret"
		if s.oauth2 == nil {
			break
		}
		if err := checkTokenURL(s.oauth2.TokenURL); err != nil {
			return s.configError(ProblemInvalid, "spec.credentials.oauth2.tokenURL: "+err.Error())
		}
		m.tokenURL, m.clientID, m.scopes = s.oauth2.TokenURL, s.oauth2.ClientID, strings.Join(s.oauth2.Scopes, " ")
		m.audience, m.resource = s.oauth2.Audience, s.oauth2.Resource
	default:
		return s.configError(ProblemInvalid, fmt.Sprintf("spec.credentials.source %q is unknown; it must be Basic, BearerToken, OAuth2ClientCredentials or None", s.source))
	}
	if s.secret == nil {
		return s.configError(ProblemInvalid, fmt.Sprintf("spec.credentials has no block for source %s", s.source))
	}
	v, err := r.value(ctx, *s.secret, description, savedtext.Credential)
	if err != nil {
		return err
	}
	switch s.source { //nolint:exhaustive // The authorization server judges a client secret, not the gateway.
	case v1alpha1.CredentialsBasic:
		m.login = fmt.Sprintf("the user %q with the password under %s", s.username, *s.secret)
	case v1alpha1.CredentialsBearerToken:
		m.login = "the token under " + s.secret.String()
	}
	suspicion := savedtext.Suspect(v)
	if savedtext.IsPlaceholder(v) {
		// A login cannot become a credential, and refusing one that works would stop all withdrawals.
		suspicion = savedtext.ErrPlaceholder
	}
	if suspicion != nil {
		m.secretHint = fmt.Sprintf("; check %s under %s: %s", description, *s.secret, suspicion)
	}
	m.secret = gateway.Secret(v)
	return nil
}

func notInUsername(c rune) bool { return c == ':' || c < ' ' || c == 0x7f }

// tls returns the TLS settings for the gateway.
func (r *reader) tls(ctx context.Context, m *clientConfig) (*tls.Config, error) {
	s := r.settings
	config := &tls.Config{
		MinVersion:         tls.VersionTLS12,
		InsecureSkipVerify: s.insecure, //nolint:gosec // Only if the provider config sets insecureSkipVerify.
	}
	if err := r.authorities(ctx, m, config); err != nil {
		return nil, err
	}
	if s.clientCert == nil {
		return config, nil
	}
	cert, err := r.value(ctx, keyRef{*s.clientCert, tlsCertKey}, "a client certificate in PEM", savedtext.PEM)
	if err != nil {
		return nil, err
	}
	key, err := r.value(ctx, keyRef{*s.clientCert, tlsKeyKey}, "the client certificate's private key in PEM", savedtext.PrivateKey)
	if err != nil {
		return nil, err
	}
	pair, err := tls.X509KeyPair([]byte(cert), []byte(key))
	if err != nil {
		name := types.NamespacedName{Namespace: s.clientCert.Namespace, Name: s.clientCert.Name}
		return nil, s.configError(ProblemInvalid, fmt.Sprintf("Secret %q contains no usable pair of certificate and private key under keys %q and %q: %s", name, tlsCertKey, tlsKeyKey, err))
	}
	config.Certificates = []tls.Certificate{pair}
	m.cert, m.key = gateway.Secret(cert), gateway.Secret(key)
	return config, nil
}

// authorities sets the trusted CAs. A configured CA source that cannot be used is an error; there
// is no fallback to the system's CAs.
func (r *reader) authorities(ctx context.Context, m *clientConfig, config *tls.Config) error {
	s := r.settings
	sources := len(s.caRefs)
	if s.caBundle != nil {
		sources++
	}
	switch {
	case sources == 0:
		return nil
	case sources > 1:
		return s.configError(ProblemInvalid, "spec.tls must have at most one of caBundle, caSecretRef and caConfigMapRef; put all certificates into one bundle")
	}
	var (
		bundle, where string
		pool          *x509.CertPool
		err           error
	)
	if s.caBundle != nil {
		where = "spec.tls.caBundle"
		bundle, err = savedtext.PEM(*s.caBundle)
	} else {
		ref := s.caRefs[0]
		if ref.key == "" {
			ref.key = defaultCAKey
		}
		if bundle, err = r.value(ctx, ref, "CA certificates in PEM", savedtext.PEM); err != nil {
			return err
		}
		where = ref.String()
	}
	if err == nil {
		pool, err = parseBundle(bundle)
	}
	if err != nil {
		return s.configError(ProblemInvalid, where+" must contain CA certificates in PEM: "+err.Error())
	}
	config.RootCAs, m.ca = pool, bundle
	return nil
}

// parseBundle accepts certificates with explanatory text before them. It refuses any other content
// that encoding/pem would silently skip.
func parseBundle(bundle string) (*x509.CertPool, error) {
	pool := x509.NewCertPool()
	begun, certificates, rest := strings.Count(bundle, "-----BEGIN "), 0, []byte(bundle)
	for {
		var block *pem.Block
		block, rest = pem.Decode(rest)
		if block == nil {
			break
		}
		if block.Type != "CERTIFICATE" {
			return nil, errors.Errorf("it contains a block of type %q; remove that block, or %s", block.Type, savedtext.OtherFormats)
		}
		cert, err := savedtext.Certificate(block.Bytes)
		if err != nil {
			return nil, errors.Errorf("certificate number %d %v", certificates+1, err)
		}
		pool.AddCert(cert)
		certificates++
	}
	if certificates == 0 || certificates != begun {
		return nil, errors.New("one of its blocks is damaged or cut off")
	}
	for line := range strings.Lines(string(rest)) {
		if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "#") {
			return nil, errors.New("it contains other text after the last certificate")
		}
	}
	return pool, nil
}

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
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"os"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/savedtext"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Environment variables for a gateway that --endpoint alone names. A flag would show the
// credentials in the list of processes and in the shell's history.
const (
	EnvUsername = "APIPLATFORM_USERNAME"
	EnvPassword = "APIPLATFORM_PASSWORD"
	EnvToken    = "APIPLATFORM_TOKEN"
	EnvCAFile   = "APIPLATFORM_CA_FILE"
)

func optionsFromEnvironment(address gateway.Endpoint, getenv func(string) string) (gateway.Options, error) {
	authorizer, err := authorizerFrom(getenv)
	if err != nil {
		return gateway.Options{}, err
	}
	roots, err := authoritiesIn(getenv(EnvCAFile))
	if err != nil {
		return gateway.Options{}, fmt.Errorf("%s must name a file with CA certificates in PEM: %w", EnvCAFile, err)
	}
	return gateway.Options{Endpoint: address, Authorizer: authorizer, Transport: &http.Transport{
		Proxy: http.ProxyFromEnvironment, OnProxyConnectResponse: gateway.CheckTunnel, ForceAttemptHTTP2: true, MaxIdleConnsPerHost: 32,
		TLSClientConfig: &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: roots},
	}}, nil
}

func authorizerFrom(getenv func(string) string) (gateway.AuthorizerFunc, error) {
	values := map[string]string{}
	for _, name := range []string{EnvUsername, EnvPassword, EnvToken} {
		value, err := savedtext.Credential(getenv(name))
		if err != nil && !errors.Is(err, savedtext.ErrBlank) {
			return nil, fmt.Errorf("%s cannot be used: %w", name, err)
		}
		values[name] = value
	}
	username, password, token := values[EnvUsername], values[EnvPassword], values[EnvToken]
	if (username == "") != (password == "") || token != "" && password != "" {
		return nil, fmt.Errorf("set either %s and %s, or %s alone", EnvUsername, EnvPassword, EnvToken)
	}
	return func(r *http.Request) error {
		switch {
		case token != "":
			r.Header.Set("Authorization", "Bearer "+token)
		case password != "":
			r.SetBasicAuth(username, password)
		}
		return nil
	}, nil
}

// authoritiesIn returns nil, which stands for the system's CAs, if no file is named.
func authoritiesIn(file string) (*x509.CertPool, error) {
	if file == "" {
		return nil, nil
	}
	raw, err := os.ReadFile(file) //nolint:gosec // The user names the file.
	if err != nil {
		return nil, err
	}
	bundle, err := translate.ParseBundle(string(raw))
	if err != nil {
		return nil, err
	}
	pool := x509.NewCertPool()
	for _, certificate := range bundle {
		pool.AddCert(certificate)
	}
	return pool, nil
}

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

package sandbox

import (
	"cmp"
	"context"
	"crypto/tls"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

func (o Options) version() emulator.Version {
	if o.Generation == emulator.Legacy {
		return cmp.Or(o.Version, emulator.Version120)
	}
	return cmp.Or(o.Version, emulator.Version2026100)
}

func (s *Sandbox) startEmulator(ctx context.Context, o Options) (err error) {
	s.Gateway = Gateway{Username: "admin", Password: "admin"}
	// Like the other components, the emulator runs until Stop, not until the context ends.
	s.Emulator, err = emulator.Start(context.WithoutCancel(ctx), emulator.Options{
		Generation: o.Generation,
		Version:    o.version(),
		RouterPoll: cmp.Or(o.RouterPoll, defaultRouterPoll),
		Users:      []emulator.User{{Name: s.Gateway.Username, Password: s.Gateway.Password, Roles: []emulator.Role{emulator.RoleAdmin}}},
	})
	if err != nil {
		return errors.Wrap(err, "cannot start the gateway emulator")
	}
	s.Gateway.URL = s.Emulator.URL()
	return errors.Wrap(s.startRouter(ctx), "cannot start the emulated router")
}

func (s *Sandbox) startRouter(ctx context.Context) error {
	config, ca, err := emulator.RouterTLS()
	if err != nil {
		return err
	}
	s.RouterCA = filepath.Join(s.dir, "router-ca.crt")
	if err := os.WriteFile(s.RouterCA, ca, 0o600); err != nil {
		return err
	}
	// The caller sees its failed handshake; in the sandbox's terminal it would look like a fault.
	s.router = &http.Server{Handler: s.Emulator.Router(), ReadHeaderTimeout: 30 * time.Second, ErrorLog: log.New(io.Discard, "", 0)}
	if s.Router, err = s.serveRouter(ctx, nil); err != nil {
		return err
	}
	s.RouterTLS, err = s.serveRouter(ctx, config)
	return err
}

// serveRouter serves the router on a free port, with HTTPS if there is a config.
func (s *Sandbox) serveRouter(ctx context.Context, config *tls.Config) (url string, _ error) {
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	scheme := "http://"
	if config != nil {
		scheme, listener = "https://", tls.NewListener(listener, config)
	}
	// Serve always returns an error when the server is closed.
	go func() { _ = s.router.Serve(listener) }()
	return scheme + listener.Addr().String(), nil
}

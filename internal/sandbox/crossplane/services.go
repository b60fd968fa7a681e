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

package crossplane

import (
	"context"
	"io"
	"net"
	"net/http"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
)

// services is an HTTP CONNECT proxy that stands in for cluster DNS. Core uses it as
// HTTPS_PROXY, so gRPC passes it Service names that the host cannot resolve.
type services struct {
	url    string
	server *http.Server
	done   chan struct{}
}

// startServices starts the proxy. resolve returns the local address of a Service, or "" for
// any other host.
func startServices(ctx context.Context, resolve func(ctx context.Context, host, port string) string) (*services, error) {
	var lc net.ListenConfig
	listener, err := lc.Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, errors.Wrap(err, "cannot listen for connections to services")
	}
	s := &services{url: "http://" + listener.Addr().String(), done: make(chan struct{})}
	s.server = &http.Server{ReadHeaderTimeout: stopGrace, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodConnect {
			http.Error(w, "this proxy for Services supports only CONNECT", http.StatusMethodNotAllowed)
			return
		}
		host, port, err := net.SplitHostPort(r.Host)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		to := resolve(r.Context(), host, port)
		if to == "" {
			// Not a Service with a pod: connect to the requested address.
			to = r.Host
		}
		connect(w, r, to)
	})}
	go func() {
		defer close(s.done)
		_ = s.server.Serve(listener) // Serve always returns an error.
	}()
	return s, nil
}

// connect tunnels the client's connection to an address until either side closes.
func connect(w http.ResponseWriter, r *http.Request, to string) {
	dialer := net.Dialer{Timeout: stopGrace}
	server, err := dialer.DialContext(r.Context(), "tcp", to)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	defer server.Close() //nolint:errcheck // The tunnel has ended.
	hijacker, ok := w.(http.Hijacker)
	if !ok {
		http.Error(w, "cannot hijack the connection", http.StatusInternalServerError)
		return
	}
	client, buffered, err := hijacker.Hijack()
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	defer client.Close() //nolint:errcheck // The tunnel has ended.
	if _, err := io.WriteString(client, "HTTP/1.1 200 Connection established\r\n\r\n"); err != nil {
		return
	}
	ended := make(chan struct{}, 2)
	go func() {
		_, _ = io.Copy(server, buffered)
		ended <- struct{}{}
	}()
	go func() {
		_, _ = io.Copy(client, server)
		ended <- struct{}{}
	}()
	<-ended
}

func (s *services) stop() {
	_ = s.server.Close() // Open connections are no longer needed.
	<-s.done
}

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

package main

import (
	"context"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/alecthomas/kong"
	"github.com/crossplane/function-sdk-go/logging"
	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/crossplane/function-sdk-go/resource"
	"github.com/go-logr/logr/funcr"
	"github.com/prometheus/client_golang/prometheus"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/test/bufconn"

	"github.com/crossplane-contrib/provider-apiplatform/internal/function"
)

func parsed(t *testing.T, args ...string) *options {
	t.Helper()
	o := &options{}
	if _, err := kong.Must(o, kong.Vars{"version": "test"}).Parse(args); err != nil {
		t.Fatal(err)
	}
	return o
}

// held is the function, with calls that wait until release is closed.
type held struct {
	function.Function

	begun   atomic.Int32
	release chan struct{}
}

func (h *held) RunFunction(ctx context.Context, req *fnv1.RunFunctionRequest) (*fnv1.RunFunctionResponse, error) {
	h.begun.Add(1)
	<-h.release
	return h.Function.RunFunction(ctx, req)
}

// Crossplane's 100 workers share one connection.
func TestFurtherCallsWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, listener := &held{release: make(chan struct{})}, bufconn.Listen(1<<20)
		server, err := parsed(t, "--insecure").newServer(f, prometheus.NewRegistry())
		if err != nil {
			t.Fatal(err)
		}
		go func() { _ = server.Serve(listener) }()
		defer server.Stop()
		conn, err := grpc.NewClient("passthrough:///function", grpc.WithTransportCredentials(insecure.NewCredentials()),
			grpc.WithContextDialer(func(ctx context.Context, _ string) (net.Conn, error) { return listener.DialContext(ctx) }))
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = conn.Close() }()

		var workers sync.WaitGroup
		for range 100 {
			workers.Go(func() {
				if _, err := fnv1.NewFunctionRunnerServiceClient(conn).RunFunction(t.Context(), &fnv1.RunFunctionRequest{}); err != nil {
					t.Error(err)
				}
			})
		}
		synctest.Wait()
		if n := f.begun.Load(); n != maxCalls {
			t.Errorf("%d calls run at once, want %d", n, maxCalls)
		}
		close(f.release)
		workers.Wait()
	})
}

func TestNoServerWithoutCertificates(t *testing.T) {
	for _, dir := range []string{"", t.TempDir()} {
		_, err := parsed(t, "--tls-server-certs-dir", dir).newServer(&function.Function{}, prometheus.NewRegistry())
		if err == nil || !strings.Contains(err.Error(), "--tls-server-certs-dir") {
			t.Errorf("the folder %q gives %v", dir, err)
		}
	}
}

func TestDebug(t *testing.T) {
	if !parsed(t, "-d").Debug || !parsed(t, "--debug").Debug {
		t.Error("-d or --debug has no effect")
	}
	var line string
	log := logging.NewLogrLogger(funcr.New(func(_, args string) { line = args }, funcr.Options{Verbosity: 1}))
	_, err := (&logged{&function.Function{}, log}).RunFunction(t.Context(), &fnv1.RunFunctionRequest{Observed: &fnv1.State{Composite: &fnv1.Resource{
		Resource:          resource.MustStructJSON(`{"kind":"APIAccess","metadata":{"namespace":"mobile","name":"player"}}`),
		ConnectionDetails: map[string][]byte{"token": []byte("hidden")},
	}}})
	if err != nil || !strings.Contains(line, `"kind"="APIAccess" "namespace"="mobile" "name"="player"`) || strings.Contains(line, "hidden") {
		t.Errorf("the log has %s, and the error is %v", line, err)
	}
}

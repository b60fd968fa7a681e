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
	"net/http"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	sdk "github.com/crossplane/function-sdk-go"
	"github.com/crossplane/function-sdk-go/logging"
	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/crossplane/function-sdk-go/proto/v1beta1"
	grpcprometheus "github.com/grpc-ecosystem/go-grpc-middleware/providers/prometheus"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"google.golang.org/grpc"
	"google.golang.org/grpc/reflection"
)

// maxCalls limits the concurrent calls on Crossplane's connection. Each call holds megabytes of a large
// product, and does no I/O. The calls of Crossplane's other workers wait in Crossplane.
const maxCalls = 8

// newServer replaces sdk.Serve, which cannot limit the calls. An interceptor would not save the memory,
// because gRPC has decoded the request by then.
//
// https://github.com/crossplane/function-sdk-go/blob/v0.7.1/sdk.go
func (o *options) newServer(f fnv1.FunctionRunnerServiceServer, registry prometheus.Registerer) (*grpc.Server, error) {
	transport, configure := &sdk.ServeOptions{}, sdk.MTLSCertificates(o.TLSServerCertsDir)
	if o.Insecure {
		configure = sdk.Insecure(true)
	}
	if err := configure(transport); err != nil {
		return nil, errors.Wrap(err, "cannot use --tls-server-certs-dir")
	}
	if transport.Credentials == nil {
		return nil, errors.New("the function has no certificate; set --tls-server-certs-dir, or --insecure for development")
	}
	metrics := grpcprometheus.NewServerMetrics()
	server := grpc.NewServer(
		grpc.Creds(transport.Credentials),
		grpc.MaxRecvMsgSize(o.MaxRecvMessageSize<<20),
		grpc.MaxConcurrentStreams(maxCalls),
		grpc.UnaryInterceptor(metrics.UnaryServerInterceptor()),
	)
	reflection.Register(server)
	fnv1.RegisterFunctionRunnerServiceServer(server, f)
	v1beta1.RegisterFunctionRunnerServiceServer(server, sdk.ServeBeta(f))
	metrics.InitializeMetrics(server)
	return server, errors.Wrap(registry.Register(metrics), "cannot register metrics")
}

// serveMetrics only logs its failure, because the port is often taken where crossplane render runs.
func serveMetrics(address string, log logging.Logger) {
	server := &http.Server{Addr: address, Handler: promhttp.Handler(), ReadHeaderTimeout: 30 * time.Second}
	err := server.ListenAndServe()
	log.Info("Cannot serve metrics; choose another --metrics-bind-address", "cause", err.Error())
}

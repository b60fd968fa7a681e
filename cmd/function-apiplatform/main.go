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

// The function composes API products, and accesses to them, for Crossplane.
package main

import (
	"context"
	"net"

	"github.com/alecthomas/kong"
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	sdk "github.com/crossplane/function-sdk-go"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/crossplane-contrib/provider-apiplatform/internal/buildinfo"
	"github.com/crossplane-contrib/provider-apiplatform/internal/function"
)

// version is set by the linker.
var version string

type options struct {
	Network            string `help:"Network to listen on for Crossplane's requests." default:"tcp" env:"NETWORK"`
	Address            string `help:"Address to listen on for Crossplane's requests." default:":9443" env:"ADDRESS"`
	TLSServerCertsDir  string `help:"Folder with the server's certificate and key (tls.crt, tls.key) and the CA that verifies Crossplane (ca.crt). Crossplane mounts it." env:"TLS_SERVER_CERTS_DIR" placeholder:"DIR"`
	Insecure           bool   `help:"Listen without TLS or authentication, for development and crossplane render. Ignores --tls-server-certs-dir." env:"INSECURE"`
	MaxRecvMessageSize int    `help:"Largest request to accept, in MB. A request for a product holds its composed resources and a few KB for each access." default:"64" env:"MAX_RECV_MESSAGE_SIZE"`
	MetricsBindAddress string `help:"Address that serves /metrics; 0 turns it off." default:":8080" env:"METRICS_BIND_ADDRESS"`
	Debug              bool   `help:"Write debug logs: one line for each call." short:"d" env:"DEBUG"`

	Version kong.VersionFlag `help:"Print the version and exit."`
}

func main() {
	o := &options{}
	k := kong.Parse(o,
		kong.Name("function"),
		kong.Description("A composition function for Crossplane that composes API products and accesses to them on WSO2 API Platform gateways."),
		kong.Vars{"version": buildinfo.Version(version)},
	)
	k.FatalIfErrorf(o.run())
}

func (o *options) run() error {
	log, err := sdk.NewLogger(o.Debug)
	if err != nil {
		return err
	}
	server, err := o.newServer(&logged{FunctionRunnerServiceServer: &function.Function{}, log: log}, prometheus.DefaultRegisterer)
	if err != nil {
		return err
	}
	listener, err := new(net.ListenConfig).Listen(context.Background(), o.Network, o.Address)
	if err != nil {
		return errors.Wrapf(err, "cannot listen at %q; correct the flag --address", o.Address)
	}
	if address := o.MetricsBindAddress; address != "0" && address != "" {
		go serveMetrics(address, log)
	}
	return errors.Wrap(server.Serve(listener), "cannot serve Crossplane's requests")
}

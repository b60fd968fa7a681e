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

package credentialtest

import (
	"fmt"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"golang.org/x/sync/errgroup"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/manifest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/whose"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
)

// BenchmarkWhose searches 10,000 Subscriptions and their Secrets on a real API server. It is in this package
// so that the commands' own tests need no API server.
func BenchmarkWhose(b *testing.B) {
	plane, err := controlplane.Start(b.Context(), controlplane.Options{CRDs: []string{"../../../../package/crds"}, NoControllers: true})
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(plane.Stop)
	config := plane.RESTConfig()
	config.QPS = -1
	kube, err := client.New(config, client.Options{Scheme: manifest.Scheme()})
	if err != nil {
		b.Fatal(err)
	}
	g, ctx := errgroup.WithContext(b.Context())
	g.SetLimit(8)
	for i := range 10000 {
		g.Go(func() error {
			s := subscription("default", fmt.Sprint("s", i))
			status := s.Status
			s.UID, s.Spec.ForProvider.APIID = "", ptr.To("books")
			if err := kube.Create(ctx, s); err != nil {
				return err
			}
			s.Status = status
			s.SetConditions(xpv2.Available(), xpv2.ReconcileSuccess())
			if err := kube.Status().Update(ctx, s); err != nil {
				return err
			}
			return kube.Create(ctx, connection(s, "token", "s3cret-"+s.Name, "apiId", "books", "subscriptionId", string(s.UID)))
		})
	}
	if err := g.Wait(); err != nil {
		b.Fatal(err)
	}
	for b.Loop() {
		if got := clitest.Run[whose.Command](b, clitest.Options{Env: map[string]string{"KUBECONFIG": plane.Kubeconfig()}, Stdin: "s3cret-s9999"}); got.Code != 0 {
			b.Fatal(got)
		}
	}
}

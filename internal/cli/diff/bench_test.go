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

package diff

import (
	"fmt"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// Ten times the imports on the same APIs should take about ten times as long.
func BenchmarkImports(b *testing.B) {
	for _, n := range []int{1000, 10000} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			gw := startGateway(b, emulator.Options{})
			var manifests strings.Builder
			for i := range n {
				api, name := fmt.Sprint("api-", i%100), fmt.Sprint("app-", i)
				gw.AddAPI(api)
				s, _ := gw.AddSubscription(emulator.Subscription{APIID: api, ApplicationID: name}, name)
				manifests.WriteString(resourceYAML("Subscription", name, s.ID, "managementPolicies: [Observe], forProvider: {apiId: "+api+", applicationId: "+name+"}"))
			}
			for b.Loop() {
				if r := clitest.Run[Command](b, clitest.Options{Stdin: manifests.String()}, "-f", "-", "--endpoint", gw.URL()); r.Code != 0 {
					b.Fatalf("exit code %d: %.300s %.300s", r.Code, r.Stdout, r.Stderr)
				}
			}
		})
	}
}

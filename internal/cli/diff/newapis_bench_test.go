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
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/clitest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// The time for 250 new APIs should hardly depend on how many other APIs the gateway has.
func BenchmarkNewAPIs(b *testing.B) {
	operations := make([]string, 20)
	for i := range operations {
		operations[i] = fmt.Sprintf(`{"method": "GET", "path": "/items-%d"}`, i)
	}
	spec := func(name string) string {
		return fmt.Sprintf(`{"displayName": %q, "version": "v1.0", "context": "/%[1]s", "upstream": {"main": {"url": "http://backend.example.com"}}, "operations": [%s]}`, name, strings.Join(operations, ", "))
	}
	var manifests strings.Builder
	for i := range 250 {
		name := fmt.Sprint("new-", i)
		manifests.WriteString(resourceYAML("RestApi", name, "", "forProvider: "+spec(name)))
	}
	for _, others := range []int{8, 300} {
		b.Run(fmt.Sprint(others), func(b *testing.B) {
			gw := startGateway(b, emulator.Options{})
			for i := range others {
				name := fmt.Sprint("other-", i)
				body := fmt.Appendf(nil, `{"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "RestApi", "metadata": {"name": %q}, "spec": %s}`, name, spec(name))
				if status, answer := gw.Do(http.MethodPost, "/rest-apis", json.RawMessage(body)); status != http.StatusCreated {
					b.Fatal(answer)
				}
			}
			b.ReportAllocs()
			for b.Loop() {
				if r := clitest.Run[Command](b, clitest.Options{Stdin: manifests.String()}, "-f", "-", "--endpoint", gw.URL()); r.Code != 1 {
					b.Fatalf("exit code %d: %.300s %.300s", r.Code, r.Stdout, r.Stderr)
				}
			}
		})
	}
}

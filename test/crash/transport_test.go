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

package crash

import (
	"context"
	"net/http"
	"net/http/httptrace"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// The watches of all scenes together would fill a connection, and the API server would then refuse
// a request now and then.
func TestScenesShareNoConnection(t *testing.T) {
	t.Parallel()
	addressOf := func(request func(context.Context) error) (address string) {
		trace := &httptrace.ClientTrace{GotConn: func(c httptrace.GotConnInfo) { address = c.Conn.LocalAddr().String() }}
		framework.Must(t, request(httptrace.WithClientTrace(t.Context(), trace)))
		return address
	}
	users := map[string]string{
		addressOf(func(ctx context.Context) error { return shared.kube.List(ctx, &corev1.NamespaceList{}) }): "the tests' client",
	}
	for _, name := range []string{"the first scene", "the second scene"} {
		c := newScene(t, emulator.Legacy)
		t.Cleanup(c.tearDown)
		address := addressOf(func(ctx context.Context) error {
			req, err := http.NewRequestWithContext(ctx, http.MethodGet, c.toPlane.URL+"/version", http.NoBody)
			if err != nil {
				return err
			}
			return c.toPlane.forward(req, "")
		})
		if other, taken := users[address]; taken {
			t.Errorf("%s shares its connection to the API server with %s", name, other)
		}
		users[address] = name
	}
}

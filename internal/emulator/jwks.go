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

package emulator

import (
	"fmt"
	"net/http"
)

// jwksPath is where the router of gateway 2026.10.0 serves its public keys, on every host and ahead
// of every API. The emulated router has no keys.
const jwksPath = "/.well-known/jwks"

const jwksReserved = "the gateway reserves the path " + jwksPath

func (r *report) jwksRoute(spec apiSpec) {
	for i, op := range spec.Operations {
		field, path := "path", value(op.Path)
		if op.Match != nil {
			field, path = "match.path.value", op.Match.Path.Value
		}
		if takesJWKS(route{context: routeContext(spec.Context, spec.Version), path: path}) {
			r.add(fmt.Sprintf("spec.operations[%d].%s", i, field), jwksReserved)
		}
	}
}

// takesJWKS is false for a wildcard or a parameter, which a gateway accepts and shadows.
func takesJWKS(r route) bool {
	return r.context+r.path == jwksPath || r.context == jwksPath && r.path == "/"
}

func writeJWKS(w http.ResponseWriter) {
	writeJSON(w, http.StatusOK, map[string][]string{"keys": {}})
}

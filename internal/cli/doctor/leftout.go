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

package doctor

import "github.com/crossplane-contrib/provider-apiplatform/internal/gateway"

// checkLeftOut names the objects for which the provider has no kind.
func checkLeftOut(out findings, f *facts) {
	out.needs(f, "some or all Models, model endpoints and Budgets", gateway.KindModelEndpoint, gateway.KindModel, gateway.KindBudget)
	var objects []Object
	for _, o := range f.LeftOut() {
		objects = append(objects, Object{Kind: o.Kind, Name: o.Handle, Detail: o.Detail})
	}
	out.group(Note, "objects that this version cannot manage or export, and of which doctor checks only the routes and secrets",
		"Manage them with the gateway's management API, and back up the gateway's database.", objects)
}

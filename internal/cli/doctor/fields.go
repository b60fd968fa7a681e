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

import (
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// checkFields finds the fields of a newer gateway that the provider does not know.
func checkFields(out findings, f *facts) {
	out.needs(f, "the fields of some or all objects", gateway.ManagedKinds()...)
	var objects []Object
	all := *f.Gateway
	all.Secrets = f.secrets // They are only listed, since a read returns the value.
	for _, u := range all.UnknownFields() {
		objects = append(objects, Object{Kind: u.Kind, Name: u.Handle, Detail: strings.Join(u.Paths, ", ")})
	}
	out.group(Warning, "objects with fields that this version does not know, and that the provider's writes may erase",
		"Add the fields to the manifests, which may need a newer provider and plugin, or manage these objects with another tool.", objects)
}

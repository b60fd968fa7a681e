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

package openapi

import (
	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote/celnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
)

// warnOfSpec prints the warnings of greedy parameters, and the notes that diff would print for the RestApi alone.
func warnOfSpec(env *command.Env, api *v1alpha1.RestApi, d *document) {
	greedy := greedyPaths(api, d)
	for _, w := range greedy {
		env.Log.Warnf("%s", w)
	}
	body, err := translate.RestAPI(api.Name, api.Spec.ForProvider, nil, "")
	if err != nil {
		env.Log.Warnf("cannot check the spec of %s %q: %s", v1alpha1.RestApiKind, api.Name, err)
		return
	}
	body = translate.PinValidation(body, nil, true)
	for _, note := range append(specnote.Of(body.Spec), celnote.Notes(body.Spec)...) {
		if len(greedy) > 0 && note.IsOfGreedyParameter() {
			continue // The warning says the same, and its correction survives the next --into.
		}
		env.Log.Warnf("%s", note)
	}
}

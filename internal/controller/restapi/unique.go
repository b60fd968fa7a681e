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

package restapi

import (
	"context"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/kind"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// An API has two unique values: its handle, and its display name together with its version.
func handleKey(handle string) string             { return "handle/" + handle }
func nameKey(displayName, version string) string { return "name/" + displayName + "/" + version }

func occupies(mg *v1alpha1.RestApi) kind.UniqueValues {
	at := mg.Status.AtProvider
	if !mg.Status.Deployed {
		return nil
	}
	return kind.UniqueValues{handleKey(at.ID): "", nameKey(at.DisplayName, at.Version): ""}
}

func awaits(mg *v1alpha1.RestApi) []string {
	if !conditions.RefusedAsTaken(mg) {
		return nil
	}
	handle, _ := identity(mg, nil, nil)
	return []string{handleKey(handle), nameKey(mg.Spec.ForProvider.DisplayName, mg.Spec.ForProvider.Version)}
}

// nameIsFree tells whether no API at the gateway has the display name and version of a spec.
// The gateway compares them with template expressions evaluated, which a list does not show, so
// a name with an expression never counts as free.
func (e *external) nameIsFree(ctx context.Context, p v1alpha1.RestApiParameters) (bool, error) {
	if strings.Contains(p.DisplayName+p.Version, expressionStart) {
		return false, nil
	}
	listed, err := e.ListRestAPIs(ctx)
	return err == nil && !slices.ContainsFunc(listed, func(a gateway.RestAPI) bool {
		return a.Spec.DisplayName == p.DisplayName && a.Spec.Version == p.Version
	}), err
}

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

package translate

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// ExpressionStart begins a template expression, in any string of a spec.
const ExpressionStart = "{{"

// RestAPIExpression returns the first field of a spec that has a template expression, or "". A
// plan name that the observed API already has is allowed. Observed is nil before a create.
func RestAPIExpression(spec gateway.RestAPISpec, observed *gateway.RestAPI) (string, error) {
	for _, name := range spec.SubscriptionPlans {
		if strings.Contains(name, ExpressionStart) && (observed == nil || !slices.Contains(observed.Spec.SubscriptionPlans, name)) {
			// The name may come from a reference, and so have no path in the spec.
			return fmt.Sprintf("the plan name %q", name), nil
		}
	}
	spec.SubscriptionPlans = nil
	return Expression(spec)
}

// Expression returns the first field of a spec that has a template expression, or "".
func Expression[S any](spec S) (string, error) {
	// Decoding also reveals expressions that are escaped in a policy's params.
	decoded, err := decode(spec)
	return expressionUnder("spec.forProvider", decoded), err
}

func expressionUnder(path string, value any) string {
	switch v := value.(type) {
	case string:
		if strings.Contains(v, ExpressionStart) {
			return path
		}
	case []any:
		for i, item := range v {
			if found := expressionUnder(fmt.Sprintf("%s[%d]", path, i), item); found != "" {
				return found
			}
		}
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			if found := expressionUnder(join(path, key), v[key]); found != "" {
				return found
			}
		}
	}
	return ""
}

// ExpressionDenied is the message for a template expression that the provider config forbids.
func ExpressionDenied(path, configKind, configName string) string {
	return fmt.Sprintf("%s contains a template expression ({{ … }}), which can read the gateway's environment and secrets, and %s %q denies those; remove the expression, or set spec.templateExpressions of the %[2]s to Allow", path, configKind, configName)
}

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
	"encoding/json"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
)

// The values of --auth.
const (
	authNone         = "none"
	authSubscription = "subscription"
	authAPIKey       = "api-key"
)

// restAPI returns a new RestApi, and warnings about the values that were changed or guessed.
func (c *Command) restAPI(d *document, namespace string) (*v1alpha1.RestApi, []*input.Error, error) {
	n, ofNames, err := decideNames(d, names{name: c.Name, displayName: c.DisplayName, version: c.APIVersion})
	if err != nil {
		return nil, nil, err
	}
	upstream, ofUpstream, err := decideUpstream(d, c.Upstream)
	if err != nil {
		return nil, nil, err
	}
	contextPath, err := c.decideContext(d, n)
	if err != nil {
		return nil, nil, err
	}
	p := v1alpha1.RestApiParameters{DisplayName: n.displayName, Version: n.version, Context: contextPath}
	sandbox, ofSandbox := decideSandbox(d, c.Upstream)
	p.Upstream.Main.URL, p.Upstream.Sandbox = &upstream, sandbox
	warnings := slices.Concat(ofNames, ofUpstream, ofSandbox, d.ignoredLimits())
	switch ptr.Deref(c.Auth, authNone) {
	case authSubscription:
		p.Policies = []v1alpha1.Policy{{Name: policySubscription, Version: new("v1")}}
		header, ofHeader := decideTokenHeader(d.mainKeys)
		warnings = append(warnings, ofHeader...)
		if header != subscriptionHeader {
			// A header's name has no character that Go and JSON quote differently.
			p.Policies[0].Params = &runtime.RawExtension{Raw: fmt.Appendf(nil, `{"subscriptionKeyHeader":%q}`, header)}
		}
	case authAPIKey:
		header, ofHeader := decideKeyHeader(d.mainKeys)
		warnings = append(warnings, ofHeader...)
		params, err := json.Marshal(map[string]string{"in": inHeader, "key": header})
		if err != nil {
			return nil, nil, err
		}
		p.Policies = []v1alpha1.Policy{{Name: policyAPIKey, Version: new("v1"), Params: &runtime.RawExtension{Raw: params}}}
	}
	for _, op := range d.operations {
		p.Operations = append(p.Operations, v1alpha1.Operation{Method: new(v1alpha1.HTTPMethod(op.method)), Path: &op.path})
	}
	api := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: n.name}, Spec: v1alpha1.RestApiSpec{ForProvider: p}}
	api.SetGroupVersionKind(v1alpha1.RestApiGroupVersionKind)
	return api, warnings, nil
}

// mismatches warns of what callers that follow the document would find different at the gateway.
func mismatches(api *v1alpha1.RestApi, d *document) []*input.Error {
	return slices.Concat(d.servedElsewhere(), misplacedKeys(api, d), closedOperations(api, d))
}

func operationOf(op v1alpha1.Operation) operation {
	switch {
	case op.Match != nil:
		return operation{string(op.Match.Method), op.Match.Path.Value}
	case op.Method != nil && op.Path != nil:
		return operation{string(*op.Method), *op.Path}
	default:
		return operation{}
	}
}

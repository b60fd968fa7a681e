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

// Package celnote finds the executionConditions that a gateway accepts, and that its policy engine cannot
// compile. Only the plugin imports it, so that the provider compiles no tenant's expression.
package celnote

import (
	"cmp"
	"fmt"
	"sync"

	"github.com/google/cel-go/cel"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// engine has the variables of createCELEnv in
// https://github.com/wso2/api-platform/blob/gateway/v1.2.0/gateway/gateway-runtime/policy-engine/internal/pkg/cel/evaluator.go.
var engine = sync.OnceValue(func() *cel.Env {
	var variables []cel.EnvOption
	declare := func(t *cel.Type, names ...string) {
		for _, name := range names {
			variables = append(variables, cel.Variable(name, t))
		}
	}
	declare(cel.StringType, "processing.phase", "request.Method", "request.Path", "request.RequestID", "response.RequestMethod", "response.RequestPath", "response.RequestID")
	declare(cel.ObjectType("Context"), "request", "response") // So that an error points at the misspelt field.
	declare(cel.IntType, "response.ResponseStatus")
	declare(cel.MapType(cel.StringType, cel.ListType(cel.StringType)), "request.Headers", "response.RequestHeaders", "response.ResponseHeaders")
	declare(cel.MapType(cel.StringType, cel.DynType), "request.Body", "request.Metadata", "response.RequestBody", "response.ResponseBody", "response.Metadata")
	env, err := cel.NewEnv(variables...)
	if err != nil {
		panic(err) // The declarations are constant.
	}
	return env
})

// Notes returns a note for each policy whose condition cannot work. It leaves out fault policies, whose
// variables gateway 1.2.0 lacks.
func Notes(spec gateway.AnySpec) (notes []specnote.Note) {
	if spec.Summary().DeploymentState == gateway.StateUndeployed {
		return nil
	}
	seen := map[[2]string]bool{}
	for _, o := range spec.Served() {
		for _, p := range o.Policies {
			key := [2]string{p.Name, p.ExecutionCondition}
			if p.ExecutionCondition == "" || seen[key] || translate.HasUnknownValue(p.ExecutionCondition) {
				continue
			}
			seen[key] = true
			if fault := faultOf(p.ExecutionCondition); fault != "" {
				notes = append(notes, specnote.Note{
					Field:      fmt.Sprintf("the executionCondition of the policy %s for %s %s", p.Name, o.Method, cmp.Or(o.Path, "/")),
					Effect:     fault + ", so the gateway answers each call with 500",
					Correction: `write CEL such as request.Method == "POST" or "x-debug" in request.Headers, and mind the capitals`,
				})
			}
		}
	}
	return notes
}

// faultOf leaves out the compiler's message, which can quote a credential that the condition compares.
func faultOf(condition string) string {
	ast, issues := engine().Compile(condition)
	if issues.Err() != nil {
		at := issues.Errors()[0].Location
		return fmt.Sprintf("does not compile at line %d, column %d", max(at.Line(), 1), max(at.Column(), 0)+1)
	}
	if !ast.OutputType().IsAssignableType(cel.BoolType) {
		return "is neither true nor false"
	}
	return ""
}

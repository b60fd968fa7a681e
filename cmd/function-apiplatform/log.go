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

package main

import (
	"context"
	"time"

	"github.com/crossplane/function-sdk-go/logging"
	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
)

// logged is a function that writes a debug line for each call.
type logged struct {
	fnv1.FunctionRunnerServiceServer

	log logging.Logger
}

// RunFunction logs neither the request nor the response, because they hold tokens and keys.
func (l *logged) RunFunction(ctx context.Context, req *fnv1.RunFunctionRequest) (*fnv1.RunFunctionResponse, error) {
	began := time.Now()
	rsp, err := l.FunctionRunnerServiceServer.RunFunction(ctx, req)
	composite := req.GetObserved().GetComposite().GetResource().GetFields()
	metadata := composite["metadata"].GetStructValue().GetFields()
	l.log.Debug("Ran the function",
		"kind", composite["kind"].GetStringValue(), "namespace", metadata["namespace"].GetStringValue(), "name", metadata["name"].GetStringValue(),
		"composed", len(rsp.GetDesired().GetResources()), "took", time.Since(began).String())
	return rsp, err
}

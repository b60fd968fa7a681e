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

package function

import (
	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/crossplane/function-sdk-go/response"
	"google.golang.org/protobuf/types/known/structpb"
)

// contextUnwatched is a key of the pipeline's context, which lasts for one reconcile.
const contextUnwatched = Group + "/unwatched"

// unwatched reports whether Crossplane may miss a change of the required resources, such as a
// product's withdrawal. Crossplane watches them from 2.4 on, but tells a function neither that nor
// its version. It does send the resources that it watches with the first call of a reconcile, so
// a first call without them leaves a mark for the calls that follow.
func unwatched(req *fnv1.RunFunctionRequest, rsp *fnv1.RunFunctionResponse) bool {
	if len(req.GetRequiredResources()) == 0 && len(rsp.GetRequirements().GetResources()) > 0 {
		response.SetContextKey(rsp, contextUnwatched, structpb.NewBoolValue(true))
	}
	return rsp.GetContext().GetFields()[contextUnwatched].GetBoolValue()
}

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

package gateway

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"strings"
)

// The gateway stores the deploymentState of a GraphQL API, and goes on serving the API:
// https://github.com/wso2/api-platform/blob/gateway/v20261031-r1/gateway/gateway-controller/pkg/api/handlers/graphql_api_handler.go
//
// So the client parks an API that is to be undeployed. It sends a context that no call matches and a backend that does
// not exist, and keeps the real ones in an annotation. A read puts them back, so the client's users see what they
// see of any other undeployed artifact. The formats are permanent, because nobody rewrites a soft-deleted API.
const (
	annotationParked = "apiplatform.crossplane.io/parked"
	// parkedPrefix matches no call, because the router compares a route with the part of a call's path before any "?".
	parkedPrefix = "/undeployed?"

	maxContextLength = 200
)

// parkedFields are the value of annotationParked.
type parkedFields struct {
	Context  string    `json:"context"`
	Upstream Upstreams `json:"upstream"`
}

// parkedContext differs for each API, because the gateway names a route and its policies after the path.
func parkedContext(handle string) string {
	return fmt.Sprintf("%s%.8x", parkedPrefix, sha256.Sum256([]byte(handle)))
}

// park changes the body of a write if it undeploys the API. It also parks an API whose private segment makes the
// context too long for the gateway, since nobody is meant to call that API either.
func park(api *GraphQLAPI) {
	s := &api.Spec
	lacksRoom := s.Summary().Vhost != "" && len(s.Context) > maxContextLength
	if s.DeploymentState != StateUndeployed && !lacksRoom {
		return
	}
	fields, _ := json.Marshal(parkedFields{Context: s.Context, Upstream: s.Upstream}) // They have only strings.
	annotations := map[string]string{}
	maps.Copy(annotations, api.Metadata.Annotations)
	annotations[annotationParked] = string(fields)
	api.Metadata.Annotations = annotations
	s.Context, s.Upstream = parkedContext(api.Metadata.Name), Upstreams{Main: Upstream{URL: noBackend}}
}

// unpark undoes park in a response. It leaves the spec of an API that another client has given a context or a
// backend since, which therefore counts as deployed.
func unpark(api *GraphQLAPI) {
	text := api.Metadata.Annotations[annotationParked]
	delete(api.Metadata.Annotations, annotationParked)

	s, fields := &api.Spec, parkedFields{}
	isParked := strings.HasPrefix(s.Context, parkedPrefix) && s.Upstream.Main.URL == noBackend && s.Upstream.Sandbox == nil
	if !isParked || json.Unmarshal([]byte(text), &fields) != nil {
		return
	}
	s.Context, s.Upstream = fields.Context, fields.Upstream
	if api.Status != nil && s.DeploymentState == StateUndeployed {
		api.Status.State = StateUndeployed
	}
}

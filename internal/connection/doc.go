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

// Package connection turns a ProviderConfig or ClusterProviderConfig into a shared gateway client.
//
// One Pool serves all managed resources. The pool reads credentials and certificates from the API
// server, but only when their cached metadata shows a new version. It skips calls while a gateway
// is down or has sent Retry-After. From the responses it records whether a gateway is reachable,
// what the credentials are allowed to do, and the gateway's ID and generation.
//
// Each endpoint has one order of writes, so that the gateway loses none of the events that update its
// router (order.go, dispatch.go), and one estimate of how far that router is behind (backlog.go).
package connection

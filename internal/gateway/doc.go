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

// Package gateway is a client for the management API of a WSO2 API Platform gateway: wire types, a
// Client, and typed errors. It does not depend on Kubernetes.
//
// Many of the API's status codes are misleading (deleting a plan in use gives 500, a POST for an
// unknown API gives 404), so every failure is classified by kind, verb, status and message into an
// *Error with a Reason. An error's text is one sentence, is the same for the same failure, and
// never contains a secret.
//
// A Client works with gateway 1.1.0 and later, and detects the gateway's base path.
package gateway

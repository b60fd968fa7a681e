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
// router, and one estimate of how far that router is behind.
//
// # Files
//
// From a provider config to a client:
//
//   - the pool, and the Gateway that it returns: pool.go, gateway.go, ref.go;
//   - reading a provider config and its Secrets: settings.go, clientconfig.go, errors.go, package secretaccess;
//   - building the client: connect.go, and standalone.go for a caller without a pool;
//   - the OAuth2 login: oauth2.go, tokenstate.go, tokenserver.go, tokentls.go.
//
// When a request is sent:
//
//   - the order of writes, and the limit of concurrent requests: order.go, dispatch.go, limit.go;
//   - the back-off while a server is down: breaker.go;
//   - the hooks that tell a caller of its waits and writes: wait.go, writereports.go.
//
// What the responses show about a gateway:
//
//   - the conditions of its provider config: health.go;
//   - its ID and generation, and the features of each generation: endpointstate.go, abilities.go;
//   - its clock, its router's delay and the size of its snapshots: clock.go, backlog.go, size.go.
//
// The cached lists, on top of package gatewaycache:
//
//   - which lists exist, and how they are read and refreshed: collections.go, cache.go, refresh.go;
//   - which resources a change enqueues: subscribers.go, and obstacles.go for a resource that waits for another object;
//   - the kinds with lists of their own: subscriptions.go, plans.go, certificates.go, apikeys.go, keycalls.go;
//   - the loss of an API, which takes its subscriptions and keys along: parents.go;
//   - one list that confirms many 404s: absence.go;
//   - the routes of all artifacts: routes.go;
//   - the count of unowned subscriptions: census.go, census_apis.go;
//   - the search for the users of a gateway secret: secretsearch.go, documentlog.go;
//   - the search for the users of a certificate: artifactsearch.go. Both searches use sharing.go.
package connection

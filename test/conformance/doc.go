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

// Package conformance checks each behaviour of a gateway's management API and
// router that the provider relies on.
//
// It sends its own HTTP requests, so that a mistake in the provider's client
// cannot hide a mistake in the emulator. By default it runs against the emulator
// in all its variants. With GATEWAY_URL it also runs against a real gateway of
// version 1.1.0 or later, which it leaves as it was found:
//
//	GATEWAY_URL         root of the management API, without the base path
//	GATEWAY_USER        a user with the role admin
//	GATEWAY_PASSWORD    and the password
//	GATEWAY_GENERATION  legacy (default), or in-place for 2026.10.0 and later
//
// Optional, for the checks that need them and are skipped otherwise:
//
//	GATEWAY_DEVELOPER, GATEWAY_CONSUMER  user:password with that role
//	GATEWAY_POLICY      a policy of the gateway that accepts any params, in
//	                    major version v1
//	GATEWAY_XDS         the controller's two xDS addresses, Envoy's first, such
//	                    as localhost:18000,localhost:18001
//	GATEWAY_RESTART     a shell command that restarts the controller, and ends
//	                    once it answers again
//	GATEWAY_KEY_POLICY_FILE  the controller's definition of api-key-auth. One check
//	                    renames it for a while, which turns off all key checks
//	GATEWAY_DATABASE    a shell command that gets the argument stop or start, and
//	                    does that to the gateway's PostgreSQL server
//	GATEWAY_BEARER      a JWT with the role admin
//	GATEWAY_IMMUTABLE_URL  a second gateway with the same user, in immutable mode
//	GATEWAY_OPEN_URL    a third gateway, without authentication
//	GATEWAY_EVENT_POLL  the controller's event_hub.poll_interval, if that is 3s or more
//
// With GATEWAY_XDS, the router's checks read the controller's snapshots through
// hack/tools/xds, and decide from them whether a call would pass, and with which
// upstream, Host, timeouts and credential.
// They fail on a snapshot that Envoy would refuse as a whole, unless they have
// made one on purpose. They run no Envoy and no policy, and need a gateway
// that nobody else writes to or calls. It routes Agents only if it has loaded the
// definitions of its system policies. Two checks hold the provider's model of the
// routes, and the emulator, to those snapshots; RAPID_SEED selects their cases.
//
// GATEWAY_OPENAPI names a copy of the gateway's management-openapi.yaml. With it,
// TestOpenAPI compares the responses of the emulated 2026.10.0 with that file.
// TestOpenAPICoverage takes the file of any release from 1.2.0 on, and fails for each
// operation, parameter and field that the provider's client neither handles nor
// lists as left out.
package conformance

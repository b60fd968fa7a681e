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

// Package gateway runs the provider's binary, with its default flags and a real API server, against a gateway. It
// applies seeded commits that each change several resources, and then judges what the gateway's router has.
//
// It takes the variables of test/conformance, and runs on the emulator without GATEWAY_URL. A real gateway is left as
// it was found, and its controller is restarted only if GATEWAY_RESTART is set. It needs one of two judges:
//
//	GATEWAY_ROUTER  the router's base URL, for real calls to the backend at GATEWAY_BACKEND
//	GATEWAY_XDS     the controller's xDS addresses, from whose snapshots test/framework/xds derives the answers
//
// With both judges, as on the emulator, each call must get the same status from both. Optional:
//
//	CHANGES     the least number of changes to make
//	RAPID_SEED  selects the changes; 0 takes a random seed
//	PROVIDER    the path of another binary of the provider, such as an earlier release's
//
// The manifests and edits are those of test/life.
//
// TestDefaults plays ordinary commits side by side, such as a rename or a prune, and judges what the customers get.
//
// upgrade_test.go plays docs/upgrade-gateway.md, and names the variables that it needs for a real gateway.
//
// TestAdoption plays docs/adopt.md, which takes over all objects, so it skips a real gateway that has any.
package gateway

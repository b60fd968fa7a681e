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

// Package replacement gives a Subscription a new token or plan by way of a second subscription. It serves a
// legacy gateway, which changes neither in place, and an overlap, which needs two subscriptions.
//
// The states are the values of status.replacement.phase, and the arrows are steps:
//
//	(none) --create--> Propagating --publish (legacy)-------------------> Retiring --delete second--> (none)
//	                        |                                                ^
//	                 publish (in-place)                                   publish
//	                        v                                                |
//	                     Bridging --rotate owned (a further new token)--> Rotating
//	                        |
//	                        +--move token: delete second, update owned--> (none)
//
//	state        the owned subscription has    the second subscription has
//	Propagating  the published token           the new token, on its way to the router
//	Bridging     the old token                 the published token
//	Rotating     the new token, on its way     the published token
//	Retiring     the published token           the old token
//
// On a legacy gateway the two subscriptions swap their roles at publish, so the ID changes. A new plan under
// the same token has no state there: the subscription is deleted and created again in one step.
//
// If a legacy gateway answers in Bridging or Rotating, as during a rolling upgrade, the two subscriptions swap their
// roles before the next in-place write, and the state becomes Retiring: see fallback.go.
//
// Writing the new token to the connection Secret commits a replacement. Before that write, a lost token or an edit
// abandons the replacement. Afterwards consumers have the new token, so the step is finished in any case.
//
// If the published token is leaked or lost during an overlap, its subscription gets a new token, and the state stays.
//
// If Bridging is over and the spec's token is missing or refused, the owned subscription gets a token that nobody has.
//
// Each reconcile takes one step. observe.go gathers the facts, decide.go chooses the step, create.go and
// steps.go take it, and state.go stores the next state.
package replacement

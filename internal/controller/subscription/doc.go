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

// Package subscription manages Subscriptions: an application's access to an API.
//
// Start at external.observe in observe.go. It runs the phases of a reconcile in order, names the
// file of each, and returns one observation, which Create, Update and Delete read.
//
// A 409 is adopted in adopt.go: post hands the conflict to adopt, and decideAdoption chooses the
// subscription, if any. A create whose response was lost is not adopted but recovered, in
// recover.go.
//
// After a cluster was rebuilt, takeover.go finds the predecessor's subscription before anything is
// created, and token_check.go finds out whether that subscription has the spec's token.
// takeover_only.go has the rules for a Subscription that may take over but not create. unowned.go
// reports the subscriptions that no resource owns.
//
// The baseline, the annotation that says which subscription a resource owns, is recorded by
// recordCreated (create.go) after a create, recovery or adoption, by importSubscription (import.go)
// after an import, and by takeOver. storeBaseline (records.go) patches it whenever Observe changes it.
//
// A revocation overtakes other errors in decideUpdate (compare.go), which sends the status alone
// when a problem blocks plan or token, and in putAll (update.go), which does so when the gateway
// refuses them. To get that far, a broken reference or token Secret is a value in Observe and not
// an error, and revocation.go limits the wait for lists. revokeOnly (revocation.go) also revokes a
// subscription that could not be verified, and so must not be updated otherwise.
//
// A change costs the gateway one request. The response to a write stands in for a read after it,
// assume.go says when a revocation or a deletion needs no read before it, and the reads of a burst
// share lists (connection.ReadOptions).
//
// A new token or plan that needs a new subscription is a state machine of its own, which replace.go
// maps. schedule.go has the work that the clock triggers: scheduled rotation and expiry. leak.go
// ends leaked tokens, as leak_decide.go decides. veto.go
// connects a composed Subscription with its APIProduct, whose veto acts like an expiry.
//
// The files that are no phase serve several: owners.go ranks the resources that want the same
// subscription, token.go reads the token, publish.go writes the connection Secret, status.go writes
// status, parent.go follows the API, renamed.go a renamed RestApi or Subscription,
// rotation_request.go knows which rotate-token is handled, memory.go keeps what outlives a
// reconcile, retry.go ends a blocked back-off early, and preview.go serves the plugin's diff.
package subscription

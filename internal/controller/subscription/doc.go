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
// Start with subscription.go. It has Observe, Create, Update and Delete, and the four ideas that the rest
// builds on: the ID, the immutable fields, the baseline and the 409. Then read observe.go, which lists the
// phases for a new, a missing and an existing subscription, and plan.go, which has their result.
//
// This package puts the phases in order, and creates, imports and deletes subscriptions. Each folder is a
// part that imports only the parts above it in this list. Each field of status has one writer:
//
//	part         job                                                     writes in status
//	token        a token, and how it relates to the last applied token
//	spec         the desired state and the findings, as values
//	verdict      whether a subscription has a token; no I/O
//	remote       the gateway: lists, missing APIs, and reads that lag
//	kubestore    every write to Kubernetes, in a crash-safe order        the subscription, baseline, the pending create, unansweredWrite
//	references   resolves the API and the plan
//	secrets      reads, checks, schedules and publishes the token        token, its times, seenToken, handledRotation, tokenCheck, tokenFilledIn
//	owner        decides whether a subscription is this resource's       unownedIds
//	leakguard    decides which subscriptions to suspend for a leak       leaks
//	update       changes a subscription, and gets a revocation through   updatedAt, ignoredUpdate
//	replacement  changes token or plan by way of a second subscription   replacement, retiring
//
// Exceptions: kubestore resets status.atProvider, with handledRotation, when the resource gets or loses a subscription,
// and package scheduling adds newly reported leaks. The parts only note findings: conditions.go sets all conditions.
// named.go writes accessCheck, and keptstatus.go keptStatus and managesStatus.
//
// A Subscription's state is in four places, because each survives a different loss:
//
//	place                    holds                                                    survives
//	annotations              external-name, baseline, create-attempt, token-memory,   a restart, and a restore without status
//	                         former-gateways, moved-at, kept-status
//	status                   the fields above, with copies of the baseline and the    a restart, and a user's edit of the annotations
//	                         last create that win over those annotations
//	the connection Secret's  token-issued-at, rotate-token, api-seen-at,              a rebuild from Git, if the Secret is restored;
//	annotations              second-subscription, passed-to                           the Secret has the only copy of a generated token
//	memory                   the token's MAC, an unpublished token, the last          a lost write of status or a stale cache, but
//	                         updatedAt and status sent, answers to token checks       not a restart
//
// secrets/ledger.go says which of them record the gateway's token, and kubestore/doc.go in which order they are written.
//
// The gateway never returns a token. Whether a subscription has a token is decided in one place, package verdict:
// verify.go gets the verdicts for leaks, takeovers and edited Secrets, and restored.go those for a restored Secret.
// On a legacy gateway, an edit, a replacement and a change of plan all read that verdict through secrets/owned.go.
//
// A resource can get its subscription in six ways:
//
//	way       when                                           evidence                         code
//	create    nothing below applies                          the response                     post
//	recover   the response to a create was lost              the record of that create        recoverPending
//	adopt     a create got a 409                             the ID, or the token             adopt
//	import    the external-name names a subscription         the immutable fields fit         observeImport
//	reattach  a restored connection Secret names one         the Secret                       observeTakeover
//	takeover  the provider config's ownership is Exclusive   it is the application's only one observeTakeover
//
// renamed.go has this kind's part in a rename, which package successor carries out.
// rollback.go has the token confirmed again if a legacy gateway follows an in-place one.
// former.go takes a withdrawal to a replaced subscription that a restore has brought back.
//
// Observe can run again within one reconcile, in three ways:
//
//   - Before an update, with fresh reads, because the first run may have read a stale cache. See
//     scheduling.commonExternal.
//   - After a create, to write status in the same reconcile. Env.Confirming is then true. See package shims.
//   - Inside Update, from observeExisting on, once the gateway has said whether it has the token. See checkTokens.
package subscription

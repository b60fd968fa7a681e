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
// part that owns its state, and imports only parts above it in this list:
//
//	spec         the desired state, as a value
//	token        a token, and whether the gateway has it; no I/O
//	remote       the gateway: lists, missing APIs, and reads that lag behind a create
//	records      every write to Kubernetes, and the order of those writes
//	references   resolves the API and the plan
//	secrets      reads, schedules and publishes the token; publish.go has every write of a token
//	owner        decides whether a subscription is this resource's
//	leaks        decides which subscriptions a leaked token closes, and when a leak has ended
//	update       changes a subscription in place, and gets a revocation through
//	replacement  changes token or plan by way of a second subscription
package subscription

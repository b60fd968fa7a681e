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

// Package kubestore makes every write to Kubernetes that the runtime does not make for a Subscription.
//
// The annotations, status and the connection Secret each need their own write, so a crash can come between any two.
// A create writes them in this order:
//
//	write                                after a crash, the next reconcile
//	1. Secret: the generated token       sends that token
//	2. annotation: SetAttempt            finds no result, and creates
//	3. status: ConfirmCreate             looks for the result until the create has expired
//	4. the create at the gateway         finds the result by the attempt
//	5. annotation: SetCreated            reads the subscription by the baseline
//	6. status: ReportOwned               has nothing to do
//
// A step of a replacement writes the Secret, then status, then the annotations: see StoreReplacement. A takeover
// claims the Secret before it stores the baseline, so that it finds the Secret again after a crash.
//
// Functions that begin with Store, Confirm, Claim or Give write at once, except StoreImport under LateInitialize.
// Those that begin with Set or Report change the resource in memory, for a later Store or for the runtime.
package kubestore

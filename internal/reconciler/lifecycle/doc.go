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

// Package lifecycle reconciles a managed resource with an object at a gateway, for every kind
// but Subscription, ApiKey and Certificate. A kind supplies a Definition and an Adapter, which converts,
// compares and makes the HTTP requests. This package writes all annotations, conditions and events.
//
// One reconcile takes these steps:
//
//  1. observe (observe.go) loads the resource's records, reads the gateway and decides on an
//     action. It returns an observation, which nothing changes afterwards.
//  2. act (observe.go) stores the baseline (records.go), compares (compare.go), or records a pending
//     create. Its only write to the gateway removes the secrets that an interrupted update or
//     deletion has left, which is why kubectl apiplatform diff uses a read-only client.
//  3. decideSteps (plan.go) makes the plan, which kubectl apiplatform diff prints.
//  4. Crossplane's reconciler calls Create, Update or Delete to carry it out. Create also handles
//     a 409, by observing again and adopting the object if the decision allows it.
//  5. If Observe, Update or Delete fails, Withdraw (withdraw.go) sends alone the change that ends access.
//
// Two identity schemes find the object and its owner, each with a pure decision table:
//
//   - ByHandle (handle*.go): the client chooses the ID, and an annotation at the gateway names
//     the owner.
//   - ByName (name*.go): the gateway chooses the ID and stores no owner, so a unique name and the
//     creation time identify the result of a create whose response was lost.
//
// An object may need secrets at the gateway, which are written before it and removed after it
// (companions.go). A deleted resource hands its object to a successor (handover.go). Without one, it leaves an
// artifact at the gateway, undeployed, if a deletion would destroy credentials that nobody can create again
// (softdelete.go).
package lifecycle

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

// Package function is the composition function behind APIProduct and APIAccess. It keeps no
// state between requests and calls no other service.
//
// An APIProduct composes a RestApi for each API and a SubscriptionPlan for each plan that it
// defines (productparts.go). They are named after the product and the API or plan, so their order does not
// matter. A Usage protects each RestApi from manual deletion. Another protects the product
// while it has accesses. An APIAccess composes a Subscription in its own namespace, whose connection
// Secret is the only Secret that a team gets. For a product in another namespace, the Subscription has
// the IDs from the product's status in place of references.
//
// The access applies its product's allowedNamespaces, approvals, denials and sunsets itself, by the
// rules of package grant, so they take effect without a reconcile of the product. The provider applies
// the same rules, and closes an access without waiting for this function.
//
// A product with spec.llm composes an LlmProxy for each approval instead, and an access to it
// composes an ApiKey for that proxy (model*.go).
//
// A product also composes a ConfigMap that lists its accesses for its owner (productroster.go), and
// another that settled accesses watch in its place (terms.go).
//
// A resource with a fixed name is composed only if that name is free, or a composition made the object (taken.go).
//
// decideProduct and decideAccess are pure functions of the facts that lookup.go reads from
// the request. They do not use protocol buffers.
//
// The function must never drop a Subscription: Crossplane deletes any resource that is missing from
// the desired state, and the gateway then refuses the token. An existing Subscription
// therefore stays desired even if its product or plan is gone, or the APIAccess requests
// something impossible. It keeps its API and plan, and conditions say what was refused and who
// can fix it. Suspension still works in all these cases. Likewise, an API or plan that is
// removed from its product is kept while an access uses it. The provider keeps an API with an
// externalName for the callers that only the gateway knows (producthandover.go), unless the product
// has the annotation delete-credentials (productcredentials.go).
//
// The function drops only the second Subscription that a restore can cause: see accessrestore.go.
//
// No response contains a token. Crossplane passes in the content of any Secret that a
// Subscription names, even another team's. The function uses only Secrets that the Subscription
// wrote, and takes from them only the URL, the subscription's ID and the key names.
package function

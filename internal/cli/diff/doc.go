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

// Package diff is the command that shows what applying manifests would do at a gateway.
//
// It decides nothing itself: it runs each controller's Observe, with a read-only gateway client, on
// the cluster as it would be after the apply.
//
//   - manifests.go reads the files, and apply.go merges each manifest with its stored resource. kept.go
//     puts back what other field managers own, and argocd.go warns of annotations that hold revocations back.
//   - tree.go compares the files with their base, and prune.go finds what leaves the cluster.
//   - composites.go chooses the products and accesses. compose.go and parts.go play Crossplane with
//     function.go, and verdict.go sums up the outcomes of what they compose.
//   - deletions.go predicts the pruned resources' deletes, and hide.go shows them to the others.
//   - overlay.go is the cluster in memory, and snapshot.go the gateway with each response read once.
//   - groups.go tells our objects from others.
//   - placeholders.go finds the values that a deployment tool replaces, madeup.go stands in for them, and
//     pending.go keeps them unknown. doubts.go withdraws the refusals that may rest on them: reach.go says
//     which fields can cause one, and references.go in which other resources.
//   - configs.go connects the controllers to their gateways, and sites.go has what is known of each.
//   - preview.go calls the controllers of kinds.go until no further write succeeds, and outcome.go reads their plans.
//   - vetoes.go gives the controllers the products.
//   - facts.go and credentials.go add the refusals that the provider learns of only by a write.
//   - settle.go decides between writes that want the same name, and effects.go shows the others to
//     the resources that depend on them.
//   - closedplans.go names the subscribers whose plan stops taking new subscriptions.
//   - withdrawals.go finds the withdrawals without effect, and resume.go the access that returns.
//   - open.go and checks.go name the operations that lose or gain a check, and proxies.go the LLM proxies that
//     their providers would refuse.
//   - routes.go finds the routes that would be shared after all writes.
//   - findings.go has what all these passes record, and alone turns that into an outcome.
//   - changes.go and literals.go mask values, and report.go and markdown.go print.
package diff

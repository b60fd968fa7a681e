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
// It runs each controller's Observe, with a read-only gateway client, on the cluster as it would be after the
// apply. It adds only what no single Observe can know: the writes that the API server or the gateway would
// refuse, and the effects of the writes on other resources and on callers.
//
// The files sort by subject. Reading the commit:
//
//   - manifests.go reads the files, manifestgroups.go tells our objects from others, and manifesttree.go compares
//     the files with their base.
//   - manifestapply.go merges each manifest with its stored resource, and manifestmanagers.go puts back what other
//     field managers own. manifestargocd.go warns of annotations that hold revocations back.
//   - variableplaceholders.go finds the values that a deployment tool replaces, variablemadeup.go stands in for them,
//     and variablepending.go keeps them unknown. variabledoubts.go withdraws the refusals that may rest on them:
//     variablereach.go says which fields can cause one, and references.go in which other resources.
//   - prune.go finds what leaves the cluster, and prunedeletions.go predicts those deletes. prunedependents.go finds
//     what depends on them, and prunehide.go hides the deleted objects from the other resources. prunewaits.go has
//     the deletions that wait, and prunesoftdelete.go those that leave an API at the gateway. prunehandover.go
//     has the renames, prunecredentials.go what becomes of each token and key, and prunecomposites.go what goes
//     with another project's composite.
//   - composites.go chooses the products and accesses. compositesimulation.go and compositeparts.go play Crossplane
//     with compositefunction.go, and compositeverdict.go sums up the outcomes of what they compose.
//     compositevetoes.go gives the controllers the products.
//
// Running the controllers:
//
//   - clusteroverlay.go is the cluster in memory, and clusterobjects.go reads the objects of other kinds.
//   - gatewayconfigs.go connects the controllers to their gateways, and gatewaysites.go has what is known of each.
//     gatewaysnapshot.go reads each response once, and gatewayedits.go shows the soft deletes in them.
//   - preview.go calls the controllers of previewkinds.go until no further write succeeds, and previewoutcome.go
//     reads their plans.
//   - previewfacts.go and previewcredentials.go add the refusals that the provider learns of only by a write.
//   - previewsettle.go decides between writes that want the same name, and previeweffects.go shows the others to
//     the resources that depend on them.
//   - previewfollowers.go predicts the tokens and keys that leave a soft-deleted API, and those that stay on it.
//   - previewfindings.go has what all passes record, and alone turns that into an outcome.
//
// Judging and printing the result:
//
//   - callsopen.go and callschecks.go name the operations that lose or gain a check, and callsproxies.go the LLM
//     proxies that their providers would refuse. callsroutes.go finds the routes that would be shared.
//   - callswithdrawals.go finds the withdrawals without effect, and callsresume.go the access that returns.
//   - noteclosedplans.go names the subscribers whose plan stops taking new subscriptions, and noteobservers.go the
//     observers whose object gets an owner. notespecs.go adds the notes on each artifact's spec.
//   - baseproblems.go excuses the problems that the base has too.
//   - reportchanges.go and reportliterals.go mask values, and report.go and reportmarkdown.go print.
package diff

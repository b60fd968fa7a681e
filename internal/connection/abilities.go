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

package connection

// These methods name the differences between gateway generations. All are false while the generation is unknown.
// They only predict the next answer, which another replica may give: see gateway.Subscription.FromInPlace.

// ExpectedGeneration is Generation, unless the last answer came from a legacy gateway. No provider config can give a
// gateway features that it lacks, as after the rollback of an upgrade.
func (g *Gateway) ExpectedGeneration() Generation {
	if _, detected := g.gate.endpoint.known(); detected == GenerationLegacy {
		return detected
	}
	return g.Generation()
}

// AcceptsIDs reports whether a new subscription gets the ID that its create requests.
func (g *Gateway) AcceptsIDs() bool { return g.ExpectedGeneration() == GenerationInPlace }

// ChoosesIDs reports whether the gateway ignores the ID that a create requests.
func (g *Gateway) ChoosesIDs() bool { return g.ExpectedGeneration() == GenerationLegacy }

// UpdatesToken reports whether an update can change a subscription's token and plan.
func (g *Gateway) UpdatesToken() bool { return g.ExpectedGeneration() == GenerationInPlace }

// UpdatesOnlyStatus reports whether the gateway accepts an update of token and plan, and ignores both.
func (g *Gateway) UpdatesOnlyStatus() bool { return g.ExpectedGeneration() == GenerationLegacy }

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

// AcceptsIDs reports whether a new subscription gets the ID that its create requests.
func (g *Gateway) AcceptsIDs() bool { return g.Generation() == GenerationInPlace }

// ChoosesIDs reports whether the gateway ignores the ID that a create requests.
func (g *Gateway) ChoosesIDs() bool { return g.Generation() == GenerationLegacy }

// UpdatesToken reports whether an update can change a subscription's token and plan.
func (g *Gateway) UpdatesToken() bool { return g.Generation() == GenerationInPlace }

// UpdatesOnlyStatus reports whether the gateway accepts an update of token and plan, and ignores both.
func (g *Gateway) UpdatesOnlyStatus() bool { return g.Generation() == GenerationLegacy }

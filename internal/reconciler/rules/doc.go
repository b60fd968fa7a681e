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

// Package rules has the rules that every life cycle follows: that of the adapters (package
// lifecycle), and those of Subscription, ApiKey and Certificate.
//
//   - problem.go: errors that retrying does not cure, and the conditions that show them.
//   - references.go: references and selectors, declared as data, with their indexes and watches.
//   - kinds.go: finds the kinds with a role, such as the parents of keys.
//   - env.go: what a reconcile works with.
//   - records.go: loading the annotations that name the owned object and the last create.
//   - owner.go: the string that names an owner at a gateway.
//   - observers.go: waking the observers of an object that gets an owner.
//   - gateway.go: the refusal to act on another gateway than the recorded one.
//   - readlag.go: an absence right after a create is no deletion.
package rules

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

// Package contract tests the promises in SPECIFICATION.md. The provider's controllers run in this
// process, against an emulated gateway and a real API server with the namespace and
// garbage-collector controllers.
//
// Start at world_test.go. Each test has its own fixture, called a world: a gateway, a namespace
// with a ProviderConfig, and a provider that reconciles only that namespace.
package contract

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

// Package framework has the helpers that the suites share: it waits for conditions, writes
// Kubernetes objects, and starts the provider. The folders below it are libraries with one job each.
//
// A helper that takes a T ends the test when it fails. Wait.Until, TryEdit and Provider.Start
// return the error instead, for goroutines, TestMain and programs.
//
// Nothing in or below this folder may import internal/sandbox/controlplane, because make test leaves
// out every package whose tests depend on it.
package framework

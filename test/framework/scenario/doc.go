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

// Package scenario reconciles managed resources through the provider's own controller, against an
// emulated gateway and an in-memory API server. The test decides when each reconcile runs, and
// time stands still unless the test advances it. A Manager adds the provider's queues, watches and
// back-off, on the same clock.
//
// # Recordings
//
// Each scenario is recorded, reconcile by reconcile: the writes to the gateway, the changes of the
// provider's annotations and of conditions, and the reasons of events. Messages are left out, and so
// are reconciles that change nothing. The test fails if the recording differs from its section
// in testdata/<top-level test>.txt, where scenarios that record the same share one section. After
// an intended change, run
//
//	go test ./internal/controller/<kind> -update
//
// and review the diff. Property and fuzz tests are not recorded. Kinds that run the same scenarios
// share one recording: see SharedRecording, and the package lifecycletest.
package scenario

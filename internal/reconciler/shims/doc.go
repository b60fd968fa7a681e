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

// Package shims replaces the behaviours of crossplane-runtime that do not serve this provider.
//
// Start with RuntimeClient, which has the steps of a reconcile in their order. It wraps the manager's
// client, which scheduling.WrapClient builds with OutlastEdits and SkipUnchangedStatus.
//
// Each shim says which behaviour it replaces and why. runtime_test.go runs the
// unchanged runtime and asserts each of those behaviours. If a test there fails after an upgrade,
// read the linked source: the shim may have to change, or may no longer be needed.
//
// Every controller has to allow for these behaviours of the runtime:
//
//   - It discards status changes made in Create, but keeps annotations. It keeps status changes made
//     in Update.
//   - An error from Observe blocks the resource's deletion.
//   - When it updates a whole resource, it becomes the spec's field manager, and can lose the
//     external name. The provider therefore patches resources.
//   - It writes resolved references into the spec, and ignores later changes to a reference. The
//     provider therefore resolves references in Observe.
//   - It reads the connection Secret and writes status on every reconcile. The provider skips both
//     for unchanged resources.
package shims

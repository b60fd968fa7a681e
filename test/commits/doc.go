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

// Package commits deploys ordinary commits as a user's pipeline does, and judges them as the pipeline does: by
// kstatus, the plugin's exit codes and calls to the router. The provider and the plugin run as programs, so
// that those of an earlier release can take their place.
//
// The commits are in table_test.go, kinds_test.go, gate_test.go, examples_test.go and company_test.go. They run side
// by side on one API server, each in its own namespace and with its own gateway. To run one:
//
//	make test PKG=./test/commits TESTFLAGS='-run TestCommits/Today/Rename-the-plan'
//
// make test-upgrade-commits also deploys them with the newest release, and fails on each
// difference that corrections_test.go does not name. In that run, the commits meet the resources of
// company_test.go. It then rolls the provider back to that release with Helm.
package commits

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

// Package life is a model test of a credential's life. A seeded state machine does to a Subscription or an
// ApiKey what users and outages do, and calls to the emulator's router judge the result. The provider's own
// scheduler decides when a resource is reconciled.
//
// steps_test.go has the steps of users, gateway_test.go those of a gateway that fails or has other clients,
// api_test.go the edits of the API, commits_test.go the prunes and renames, git_test.go a GitOps tool's syncs and
// reverts, during_test.go the edits during a reconcile, and team_test.go a team's withdrawal while Crossplane is
// stalled. The lives in adopted_test.go begin with a credential that the resource does not own. Those in
// incidents_test.go judge what the commands leaked and whose say, also after a wrong import. A fault that needs a
// combination of events belongs here, as a new step or invariant.
//
// credentials_test.go has the callers' invariants, which also cover customers whom no resource manages:
//
//   - A credential that nobody asked to end can still be made to work.
//   - A credential opens only the URL that it was issued for.
//   - An ended credential returns only if somebody asked for that.
//
// So a step has to say what it asks for, by giveCause or askForReturn.
//
// The invariants in judge_test.go, rest_test.go and time_test.go accept any result that a resource reports, also a
// needless refusal. So twins_test.go plays each story of stories_test.go twice, with one difference that should not
// matter. It judges both by the invariants, and expects the same result. forced_test.go lists the exceptions, and
// spellings_test.go has the ways to name an API and a plan.
//
// The lives in reverts_test.go are those of a whole repository, with APIs, plans and callers of each source. A commit
// is made of the changes in changes_test.go, and flux_test.go applies and prunes it without waiting for the provider.
//
//   - After a revert, each credential that worked before the commit works again. A pruned import stays suspended,
//     and says how to resume.
//   - A revert makes nothing work that did not work before the commit.
//
// To try more lives, or other ones:
//
//	RAPID_SEED=7 go test ./test/life -rapid.checks=2000 -timeout 1h
package life

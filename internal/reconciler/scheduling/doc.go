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

// Package scheduling wires and schedules the controller of a kind of managed resource.
//
// A kind describes itself with a Kind value and calls Setup. Every kind gets crossplane-runtime's
// managed reconciler, as package shims adjusts it, with management policies, change logs and
// metrics. A wrapper decides when that reconciler runs. With or without a problem, a resource is
// enqueued by each change that concerns it, and at the times that it names.
//
// # Files
//
// Setting up a kind:
//
//   - the Kind, its controller and the runtime's reconciler: kind.go, controller.go, managed.go;
//   - starting a controller once its CRD is served and has a resource: startup.go, absent.go, idle.go;
//   - the users of a provider config: users.go, store.go, usage.go;
//   - the metrics that are computed at scrape time: export.go.
//
// What enqueues a resource:
//
//   - an edit: edits.go;
//   - a change of its Secrets, provider config or references: watch.go, bystatus.go;
//   - a change of its gateway object: enqueue.go;
//   - a unique value that another resource has given up: unique.go;
//   - a withdrawal by its APIProduct or APIAccess: veto.go.
//
// When the wrapper (reconcile.go) runs a reconcile:
//
//   - only once the cache shows the provider's last write: client.go;
//   - within the rate limit of background reconciles: ratelimiter.go, and outages.go while a gateway is down;
//   - with the workers shared fairly between gateways and namespaces: package fairqueue;
//   - again at one time, which each reconcile ends with: next.go, backoff.go, poll.go.
//
// The steps of a reconcile:
//
//   - Connect: connect.go, environment.go, noop.go, and preview.go for the plugin's diff;
//   - Observe and the writes: external.go, reads.go, and confirm.go for the read after a write;
//   - holding back a refused or failed write, but never Observe: repeat.go, pause.go, errors.go;
//   - the last step, which sets the fields that kstatus reads: conclude.go;
//   - what is kept during one reconcile, and between two: state.go, memory.go.
//
// Ending access despite another problem:
//
//   - after an error, or during a wait for an OAuth2 token: withdraw.go, login.go;
//   - while a deletion waits: terminating.go;
//   - in a namespace that the provider config excludes: excluded.go;
//   - recording a leak without a gateway: leaks.go.
//
// Reports:
//
//   - the default log: logwrites.go, logproblems.go;
//   - debug lines, events and warnings of ignored annotations: report.go, annotations.go;
//   - the change log, for the writes that the runtime has not asked for: changelog.go.
//
// # Retries and waits
//
// An external client selects the retry by the error that it returns: Blocked if only a change can
// fix the error, RetryAfter to retry at a given time, and any other error if it is transient.
// Whatever the error, a Withdrawer may still end access (withdraw.go). Each other wait has one spelling:
//
//   - for a time: ReconcileAt, or Kind.Due if the resource stores that time;
//   - for a change that only another Observe can show: KeepPolling;
//   - for a taken value, or another state of the gateway that a read can show: Await;
//   - for a change that only another Create or Update can show: RetryAtEachPoll.
package scheduling

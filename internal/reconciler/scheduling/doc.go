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
// metrics. A wrapper (reconcile.go) schedules that reconciler. The wrapper:
//
//   - waits until the cache shows the provider's last write (client.go);
//   - rate-limits background reconciles (ratelimiter.go);
//   - shares the workers fairly between gateways and namespaces (package fairqueue);
//   - ends each reconcile with one time for the next (next.go, backoff.go);
//   - holds back the repetition of a refused write, but never Observe (repeat.go);
//   - keeps a pause after each failed write, whatever wakes the resource (pause.go);
//   - lets a withdrawal pass the waits for an OAuth2 token (login.go);
//   - maintains a resource while its deletion waits (terminating.go);
//   - writes the default log (logwrites.go, logproblems.go);
//   - tells the change log of the writes that the runtime has not asked for (changelog.go);
//   - keeps what is remembered of each resource (memory.go).
//
// With or without a problem, a resource is enqueued when it is edited (edits.go),
// when its Secrets, provider config or references change (watch.go, bystatus.go),
// when its gateway object changes (enqueue.go), when its APIProduct or APIAccess changes its veto (veto.go),
// and at the times that it names (next.go).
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

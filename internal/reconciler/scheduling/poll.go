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

package scheduling

import (
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
)

// unreadyPoll is the poll interval of a managed resource that has no error but is not ready yet.
const unreadyPoll = 5 * time.Second

// pollIntervalUpTo returns a hook that adds 10% jitter to the poll interval, and shortens it
// while a managed resource is being created. An interval above limit becomes limit, with 20%
// jitter.
func pollIntervalUpTo(limit time.Duration, jitter Jitter) managed.PollIntervalHook {
	return func(mg resource.Managed, d time.Duration) time.Duration {
		ready := mg.GetCondition(xpv2.TypeReady)
		if ready.Status == corev1.ConditionUnknown || ready.Reason == xpv2.ReasonCreating {
			d = min(d, unreadyPoll)
		}
		if limit > 0 && d > limit {
			return jitter.vary(limit, 0.2)
		}
		return jitter.vary(d, 0.1)
	}
}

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

package progress

import (
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// GracePeriod is how long a problem must last before it makes a resource Stalled. Helm and Flux give up at the
// first Stalled that they see, and the rest of a commit ends many problems: in a rename, they delete the old
// resource only after they have created the new one. The period leaves time to fail within a minute.
const GracePeriod = 45 * time.Second

// An Outlook says whether a problem can end without an edit. The code that finds the problem chooses it.
type Outlook int

const (
	// Unsure makes a resource Stalled after the grace period, unless the problem's reason is a wait.
	Unsure Outlook = iota
	// Final makes a resource Stalled at once. It is for a fault in the resource's own manifest.
	Final
	// Passing does not make a resource Stalled.
	Passing
	// Harmful makes a resource Stalled after the grace period even if the reason is a wait, because callers suffer from it.
	Harmful
)

// Conclude is Decide for the condition to store. A problem in its grace period is only Reconciling, and retryAt
// is the end of that period.
func Conclude(mg resource.Managed, withdrawal string, outlook Outlook, now time.Time) (c *xpv2.Condition, retryAt time.Time) {
	if c = Decide(mg, withdrawal); c == nil {
		return nil, time.Time{}
	}
	c.LastTransitionTime = metav1.NewTime(now.Truncate(time.Second))
	isProblem := c.Reason == current(mg, v1alpha1.TypeApplied).Reason
	if isProblem && outlook == Harmful {
		c.Type = v1alpha1.TypeStalled
	}
	if !isProblem || c.Type != v1alpha1.TypeStalled || outlook == Final || current(mg, v1alpha1.TypeStalled).Reason == c.Reason {
		return c, time.Time{}
	}
	since := c.LastTransitionTime
	if was := current(mg, v1alpha1.TypeReconciling); was.Reason == c.Reason {
		// The stored condition has the period's start, so that neither a restart nor a new message extends it.
		since = was.LastTransitionTime
	}
	if end := since.Add(GracePeriod); now.Before(end) {
		retryAt = end
	} else if outlook != Passing {
		return c, time.Time{}
	}
	c.Type, c.LastTransitionTime = v1alpha1.TypeReconciling, since
	return c, retryAt
}

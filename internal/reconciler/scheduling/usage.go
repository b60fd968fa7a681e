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
	"context"
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
)

// usagePatience is how long a withdrawal waits for the write of a ProviderConfigUsage, which a webhook can hold up.
const usagePatience = 2 * time.Second

// trackUsage stores the resource's ProviderConfigUsage. A failure holds back only a resource that has nothing to
// withdraw, because usages are for information.
func (c *Connector[T]) trackUsage(ctx context.Context, mg T) error {
	if meta.WasDeleted(mg) || c.options.NoUsages {
		return nil
	}
	mayWithdraw := c.kind.MayOwn(mg) || verdictOn(mg, stateFrom(ctx).veto, c.options.Clock.Now()).Pending != ""
	if mayWithdraw {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, usagePatience)
		defer cancel()
	}
	// The cache may not yet show the usage that an earlier reconcile created.
	err := resource.Ignore(kerrors.IsAlreadyExists, c.usage.Track(ctx, mg))
	switch {
	case err == nil:
		return nil
	case !mayWithdraw:
		// The reason is GatewayUnavailable, which alone would send the reader to a gateway that is well.
		return usageFailed(err, ", so the provider has not asked the gateway")
	}
	c.recorder.Event(mg, event.Warning("UsageNotStored", usageFailed(err, "")))
	KeepPolling(ctx)
	return nil
}

func usageFailed(err error, effect string) error {
	remedy := "the provider retries"
	if kerrors.IsForbidden(err) || kerrors.IsInvalid(err) || kerrors.IsBadRequest(err) {
		remedy = "allow ProviderConfigUsages in this namespace's quotas and admission policies, and in the provider's role"
	}
	return fmt.Errorf("the Kubernetes API server did not store this resource's ProviderConfigUsage%s: %w; %s", effect, err, remedy)
}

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

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
)

// A ClusterProviderConfig gives no external client to a namespace that it excludes. But the tokens and keys
// that the namespace got earlier must still be able to end: one label often opens both a provider config and
// an APIProduct, so its removal withdraws an access and excludes the namespace at once.

// Unproven is the error of a Close that cannot tell from status what the resource owns.
func Unproven() error {
	return Blocked(errors.New("status does not prove what this resource owns at the provider config's gateway; allow the namespace again until access has ended"))
}

// endingDespite returns why a resource's access has to end, if err says that its namespace is excluded.
// The exclusion itself ends nothing, so that a mistyped selector causes no outage.
func (c *Connector[T]) endingDespite(ctx context.Context, mg T, err error) *withdrawal.End {
	excluded := connection.ProblemOf(err) == connection.ProblemNotAllowed && ConfigOf(mg).Kind == v1alpha1.ClusterProviderConfigKind
	if !excluded || c.kind.Close == nil || !c.kind.MayOwn(mg) || !c.policiesOf(mg).ShouldUpdate() {
		return nil
	}
	end := verdictOn(mg, stateFrom(ctx).veto, c.options.Clock.Now()).End
	if end.Reason == "" {
		return nil
	}
	if end.Reason == xpv2.ReasonDeleting {
		// The deletion itself waits for the namespace. Without a suspension, a team could keep its token by deleting its access.
		end.Reason = gatewayv1alpha1.ReasonSuspended
	}
	return &end
}

// closeExcluded ends a resource's access, and sets the conditions. It always returns an error, which
// includes the exclusion, because the rest of the spec is not applied.
func (c *Connector[T]) closeExcluded(ctx context.Context, mg T, end withdrawal.End, exclusion error) error {
	if err := c.close(ctx, mg); err != nil {
		// Only err decides about the back-off, so that a failed request is retried soon.
		err = fmt.Errorf("the token or key may still work, although %s: %w; %s", end.Cause, err, exclusion.Error())
		conditions.Set(mg, conditions.Unknown(err), xpv2.Unavailable().WithMessage("the provider could not end access; see the condition Applied"))
		return err
	}
	conditions.Set(mg,
		conditions.NotApplied(end.Reason, fmt.Sprintf("access has ended, because %s; nothing else is applied: %s", end.Cause, remedy.Complete(exclusion))),
		xpv2.Unavailable().WithMessage("access has ended, and cannot return while the provider config excludes the namespace"))
	return Blocked(exclusion)
}

// close asks for the gateway only if status shows a deployed resource. A tenant can forge the annotations, and
// must not learn the errors of a provider config that it may not use.
func (c *Connector[T]) close(ctx context.Context, mg T) error {
	if ours, ok := resource.Managed(mg).(gatewayv1alpha1.Managed); !ok || !*ours.CommonStatus().Deployed {
		return Unproven()
	}
	gw, err := c.options.Gateways.ForConfig(ctx, ConfigOf(mg))
	if err != nil {
		return err
	}
	env := c.environmentAt(ctx, mg, gw)
	c.hurryLogin(ctx, mg, &env)
	return c.writeOutsideRuntime(ctx, mg, withdrawalSteps(), func(ctx context.Context, mg T) error {
		return c.kind.Close(connection.ForRevocation(ctx), mg, env)
	})
}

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

package crash

import (
	"net/http"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// importSubscription names the existing subscription. The spec leaves the plan out, so an import
// that is recorded without its late initialization would take the plan away.
func importSubscription(c *scene) {
	meta.SetExternalName(c.s, c.owned()[0].ID)
	c.s.Spec.ForProvider.SubscriptionPlanID = nil
}

func subscriptionImported(c *scene) error {
	if err := all(adopted(c), c.createdNothing()); err != nil {
		return err
	}
	if plan := c.s.Spec.ForProvider.SubscriptionPlanID; plan == nil || *plan != c.gold {
		return errors.New("the plan is not late-initialized")
	}
	return nil
}

// importPlan names the existing plan. The spec leaves status and stopOnQuotaReach out.
func importPlan(c *scene) { meta.SetExternalName(c.p, made[emulator.Plan](c)[0].ID) }

func planImported(c *scene) error {
	if err := all(planThere(c), c.createdNothing()); err != nil {
		return err
	}
	if f := c.p.Spec.ForProvider; f.Status == nil || *f.Status != gatewayv1alpha1.SubscriptionPlanActive || f.StopOnQuotaReach == nil {
		return errors.New("status and stopOnQuotaReach are not late-initialized")
	}
	return nil
}

func (c *scene) createdNothing() error {
	posts := c.gw.Requests(emulator.Match{Method: http.MethodPost})
	// On a legacy gateway, a new version of the token's Secret gets one token check (S28).
	checked := c.pokesTokenSecret && !c.inPlace && len(posts) == 1 && posts[0].Status == http.StatusConflict && isTokenCheck(posts[0])
	if len(posts) > 0 && !checked {
		return errors.Errorf("an import sent %d creates", len(posts))
	}
	return nil
}

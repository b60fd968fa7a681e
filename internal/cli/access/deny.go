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

package access

import (
	"context"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// Deny is kubectl apiplatform access deny.
type Deny struct {
	DecisionFlags `embed:""`

	Reason string `help:"Why, for the team to read in its APIAccess." placeholder:"TEXT"`
}

// Help has the details for --help.
func (*Deny) Help() string {
	return `Adds the access to the product's spec.denials, with your name and the time. To take a denial back, approve the access.

If Argo CD or Flux deploys the product, deny acts all the same, in a way that their server-side apply leaves alone, and prints the entry to commit. The exit code is 1 after a warning, and 2 if the gateway may still accept the token or key.

Examples:

	kubectl apiplatform access deny -n platform shop/jukebox --reason "Too many calls" --expires 24h
	kubectl apiplatform access deny -n platform shop/jukebox --plan gold`
}

// Run denies the access, and waits.
func (c *Deny) Run(ctx context.Context, env *command.Env) error {
	d, err := c.prepare(ctx, env, denials, c.Reason)
	if err != nil {
		return err
	}
	generation, err := d.record(ctx)
	if err != nil {
		return err
	}
	if d.gitOps != "" {
		env.Log.Infof("%s deploys the product, so commit this entry too:", d.gitOps)
		if err := d.printEntry(); err != nil {
			return err
		}
		if i := d.product.find(denials, d.wanted.Request); i >= 0 && d.product.entries[denials][i].ExpiresAt != d.edit.entry.ExpiresAt {
			d.warn("if Git has the former denial, the next sync restores its expiry; commit the entry now")
		}
	}
	err = d.await(ctx, generation, c.Timeout)
	if slices.ContainsFunc(d.product.rules.Plans, func(p grant.Plan) bool { return p.Approval != grant.ApprovalManual }) {
		env.Log.Infof("The team can still get any plan that needs no approval, by changing its plan, or with a new APIAccess.")
	}
	return err
}

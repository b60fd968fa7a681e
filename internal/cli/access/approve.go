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

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/fieldmanager"
)

// Approve is kubectl apiplatform access approve.
type Approve struct {
	DecisionFlags `embed:""`
}

// Help has the details for --help.
func (*Approve) Help() string {
	return `Adds the access to the product's spec.approvals, with your name and the time, and removes its denial. An approval that is in force keeps its expiry and note, unless you pass new ones.

If Argo CD or Flux deploys the product, approve prints the entry to commit, changes nothing, and exits with 1. The exit code is also 1 after a warning, and 2 if the gateway has not confirmed the result in time.

Examples:

	kubectl apiplatform access approve -n platform mobile/player
	kubectl apiplatform access approve -n platform shop/trial --expires 30d --note "Ticket 4711"`
}

// Run approves the access, and waits.
func (c *Approve) Run(ctx context.Context, env *command.Env) error {
	d, err := c.prepare(ctx, env, approvals, "")
	if err != nil {
		return err
	}
	if d.gitOps != "" && d.edit.isNew {
		return d.leaveToGit()
	}
	generation, err := d.record(ctx)
	if err != nil {
		return err
	}
	return d.await(ctx, generation, c.Timeout)
}

// leaveToGit says what to commit. An approval that bypassed Git would outlast its removal from Git.
func (d *decision) leaveToGit() error {
	log, p := d.env.Log, d.product
	log.Infof("Nothing has changed, because %s deploys %s. Commit this entry:", d.gitOps, p)
	if err := d.printEntry(); err != nil {
		return err
	}
	for _, at := range d.edit.remove {
		r := p.entries[at.in][at.index].Request
		// Before the sync, the removal would end the key of a model, or let a team in without the approval's expiry.
		log.Infof("In the same commit, remove %s from spec.%s. Wait for the sync. If the product then still has the entry, run: %s", r, at.in, fieldmanager.Removal(&p, string(at.in), at.index, r))
	}
	return command.ErrFindings
}

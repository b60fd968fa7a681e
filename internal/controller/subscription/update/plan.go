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

package update

import (
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
)

// Describe adds to p the requests that Apply would send.
func (u *Updater) Describe(p *writeplan.Plan, c Change) {
	status, rest := c.Changes()
	problem := c.decision.Problem
	if u.Gateway.UpdatesOnlyStatus() && c.decision.Action == actionFull {
		problem = CheckIgnored(true, spec.DiffersBeyondStatus(c.Desired, &c.Live), c.Token.State, u.adviseReplacement(c.Inputs, c.Token))
	}
	if problem == nil {
		c.Describe(p, writeplan.Step{Action: writeplan.Update}, c.decision.ExternalWrite || c.Token.State == token.Unknown && !u.Gateway.UpdatesOnlyStatus())
		return
	}
	p.Problem, p.HeldBack = &writeplan.Problem{Reason: problem.Reason, Message: problem.Message}, rest
	if c.decision.Action == actionNone || c.Token.HoldsResumption {
		p.HeldBack = slices.Concat(status, rest)
	} else if len(status) > 0 {
		p.Steps = append(p.Steps, writeplan.Step{Action: writeplan.Update, Reason: writeplan.Differs, Changes: status})
	}
}

// Describe adds to p a step that makes the whole change. unverified is true if the token is sent because the
// gateway may have another token.
func (c Change) Describe(p *writeplan.Plan, s writeplan.Step, unverified bool) {
	s.Reason, s.Changes = writeplan.Differs, slices.Concat(c.Changes())
	if len(s.Changes) == 0 {
		s.Reason = writeplan.InProgress
	}
	p.Steps = append(p.Steps, s)
	if spec.DiffersBeyondStatus(c.Desired, &c.Live) {
		p.Subscription.NewPlan = c.Desired.Plan.ID
	}
	if unverified && c.Token.State != token.Changed {
		p.Steps = append(p.Steps, writeplan.Step{Action: writeplan.Update, Reason: writeplan.Unverified, Notes: []string{
			"the gateway does not show the token, so the provider would send the token in the Secret; calls with any other token would then fail",
		}})
	}
}

// Changes returns any change of the status, and separately the changes of plan and token.
func (c Change) Changes() (status, rest []writeplan.Change) {
	fields := spec.Differs(c.Desired, c.Live)
	if slices.Contains(fields, spec.FieldStatus) {
		status = append(status, writeplan.Field(spec.FieldStatus, c.Live.Status, c.Desired.Status))
	}
	if slices.Contains(fields, spec.FieldSubscriptionPlanID) {
		rest = append(rest, writeplan.Field(spec.FieldSubscriptionPlanID, c.Live.SubscriptionPlanID, c.Desired.Plan.ID))
	}
	if c.Token.State == token.Changed {
		rest = append(rest, writeplan.Secret(spec.FieldToken))
	}
	return status, rest
}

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
	"fmt"
	"io"
	"slices"
	"time"
	"unicode/utf8"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/fieldmanager"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/shell"
)

const pollInterval = 500 * time.Millisecond

// The limits of the APIProduct's schema, in characters. No API server checks an entry that is only printed.
const (
	maxText = 300
	maxName = 253
)

// onConflict spreads the retries of owners who decide at the same moment.
var onConflict = wait.Backoff{Steps: 50, Duration: 20 * time.Millisecond, Factor: 1.05, Jitter: 4}

// DecisionFlags are the arguments that approve and deny share.
type DecisionFlags struct {
	Access  string        `arg:"" help:"The access, as access list shows it." name:"NAMESPACE/NAME"`
	Product string        `help:"The APIProduct. Default: the one in the namespace that has the access." placeholder:"NAME"`
	Plan    string        `help:"The plan. Required if the access has one plan and asks for another." placeholder:"NAME"`
	Expires string        `help:"When the decision ends: a date (at 00:00 UTC), a time as in RFC 3339, a duration such as 90m, 12h, 30d, 2w, 6mo or 1y, or never." placeholder:"TIME"`
	Note    string        `help:"A remark to keep with the decision. Anyone who may read the product can read it." placeholder:"TEXT"`
	Timeout time.Duration `default:"3m" help:"How long to wait for the gateway."`
}

// A decision is an approval or denial on its way into a product.
type decision struct {
	env     *command.Env
	cluster client.Client
	// product is as it was before the edit.
	product product
	// wanted is what the user asks for, and edit what that means for the product.
	wanted entry
	edit   edit
	// gitOps names the tool that deploys the product from Git, or is empty.
	gitOps string
	// planIsGuessed is true if the plan comes from the roster, and not from --plan.
	planIsGuessed bool
	// hasWarned is true after a warning that sets the exit code.
	hasWarned bool
}

// prepare finds the access and its plan. It changes nothing.
func (f DecisionFlags) prepare(ctx context.Context, env *command.Env, in list, reason string) (*decision, error) {
	now := time.Now()
	if utf8.RuneCountInString(f.Note) > maxText || utf8.RuneCountInString(reason) > maxText {
		return nil, fmt.Errorf("a note or a reason may have at most %d characters; shorten it", maxText)
	}
	expiry, err := parseExpiry(f.Expires, now)
	if err != nil {
		return nil, err
	}
	if n, inMinutes := countOf(f.Expires, "m"); inMinutes {
		env.Log.Infof("--expires %s counts minutes. For months, run this command again with --expires %dmo.", f.Expires, n)
	}
	cluster, err := connect.Patcher(env)
	if err != nil {
		return nil, err
	}
	products, err := readProducts(ctx, cluster, connect.Namespace(env), f.Product)
	if err != nil {
		return nil, err
	}
	p, request, err := chooseProduct(products, f.Access)
	if err != nil {
		return nil, err
	}
	if request.Plan, err = choosePlan(p, request, f.Plan); err != nil {
		return nil, err
	}
	if !slices.Contains(p.listedPlans(request), request.Plan) {
		env.Log.Infof("Only an entry of %s names plan %q for %s. The access may wait for the product, or may not exist.", p, request.Plan, nameOf(request))
	}
	by, err := userName(ctx, cluster)
	if err != nil {
		// A denial must not wait for a name.
		env.Log.Warnf("the entry does not say who decided, because the API server does not tell your name: %v", err)
	}
	wanted := entry{Request: request, ExpiresAt: expiry, Reason: grant.RepairText(reason), Note: grant.RepairText(f.Note), By: fmt.Sprintf("%.*s", maxName, by), At: string(grant.InstantOf(now))}
	e := decideEdit(p, in, wanted, now)
	if err := e.checkRoom(p, now); err != nil {
		return nil, err
	}
	return &decision{env: env, cluster: cluster, product: p, wanted: wanted, edit: e, gitOps: fieldmanager.GitOpsTool(&p), planIsGuessed: f.Plan == ""}, nil
}

// record writes the decision into the product, and returns the generation that has it.
func (d *decision) record(ctx context.Context) (generation int64, err error) {
	seen := d.edit.removed(d.product)
	var after product
	err = retry.RetryOnConflict(onConflict, func() (err error) {
		if after = d.product; !d.edit.isNew {
			return nil
		}
		if after, err = patch(ctx, d.cluster, d.product, d.edit.patch(d.product)); !kerrors.IsConflict(err) {
			return err
		}
		p, readErr := readProduct(ctx, d.cluster, d.product.key())
		if readErr != nil {
			return readErr
		}
		d.product, d.edit = p, decideEdit(p, d.edit.in, d.wanted, time.Now())
		for i, e := range d.edit.removed(p) {
			if !slices.Contains(seen, e) {
				return fmt.Errorf("nothing has changed, because somebody has just written the %s of plan %q for %s into %s; check it with access list, and run this command again to remove it",
					d.edit.remove[i].in.noun(), e.Plan, nameOf(e.Request), p)
			}
		}
		return err
	})
	if err != nil {
		return 0, err
	}
	verb, until := map[list]string{approvals: "Approved", denials: "Denied"}[d.edit.in], ""
	if d.edit.entry.ExpiresAt != "" {
		until = " until " + d.edit.entry.ExpiresAt
	}
	d.say("%s plan %q of %s for %s%s.", verb, d.wanted.Plan, d.product, nameOf(d.wanted.Request), until)
	for _, at := range d.edit.remove {
		if at.in == denials {
			d.say("Removed the %s.", describeDenial(d.product.entries[denials][at.index]))
		}
	}
	if d.edit.isUndoneByApply(d.product, after) {
		d.warn("the next apply of the manifest of %s may undo this %s; add the entry to the manifest now, in place of any entry that it replaces", d.product, d.edit.in.noun())
	}
	return after.Generation, nil
}

func describeDenial(e entry) string {
	text := fmt.Sprintf("denial of plan %q", e.Plan)
	if e.By != "" {
		text += fmt.Sprintf(" by %q", e.By)
	}
	if e.Reason != "" {
		text += fmt.Sprintf(", with the reason %q", e.Reason)
	}
	return text
}

// warn prints a doubt about the decision, and makes the command exit with 1.
func (d *decision) warn(format string, args ...any) {
	d.env.Log.Warnf(format, args...)
	d.hasWarned = true
}

// say prints a result. If Git manages the product, standard output is kept for the entry to commit.
func (d *decision) say(format string, args ...any) {
	if d.gitOps != "" {
		d.env.Log.Infof(format, args...)
		return
	}
	fmt.Fprintln(d.env.Stdout, terminal.Safe(fmt.Sprintf(format, args...)))
}

func (d *decision) printEntry() error {
	text, err := d.edit.yaml()
	if err == nil {
		_, err = io.WriteString(d.env.Stdout, text)
	}
	if err != nil {
		return fmt.Errorf("cannot print the %s: %w", d.edit.in.noun(), err)
	}
	return nil
}

// await waits until the gateway has the result, and prints the outcome.
func (d *decision) await(ctx context.Context, generation int64, timeout time.Duration) error {
	var last outcome
	// current is the latest product whose roster has the decision. The first roster may have been old, because
	// Crossplane throttles a busy product.
	var current product
	isAmbiguous := func() bool { return d.planIsGuessed && len(current.otherPlans(d.wanted.Request)) > 0 }
	// An approval of a plan that the access had anyway can be taken back without harm. Its expiry, if it was meant
	// for another plan, would end a good token.
	mayTakeBack := d.edit.in == approvals && d.edit.isNew && d.product.isInForce(approvals, d.wanted.Request, time.Now())
	progress := d.env.Log.Progress("Waiting for the gateway", 0)
	// Requests do not get the deadline, so that even the shortest timeout looks once.
	_ = wait.PollUntilContextTimeout(ctx, pollInterval, timeout, true, func(context.Context) (bool, error) { // last has the outcome.
		if p, err := readProduct(ctx, d.cluster, d.product.key()); err != nil {
			last = outcome{missing: err.Error()}
		} else {
			last = decideOutcome(p, d.edit.in, d.wanted.Request, generation, time.Now())
			if p.roster != nil && p.roster.Generation >= generation {
				current = p
			}
		}
		return last.missing == "" || last.isBlocked || mayTakeBack && isAmbiguous(), nil
	})
	progress.End()
	switch {
	case isAmbiguous():
		other := current.otherPlans(d.wanted.Request)[0]
		doubt := fmt.Sprintf("the list was old, and %s has or asks for plan %q (%s)", nameOf(other.Request), other.Plan, other.State)
		if mayTakeBack && d.takeBack(ctx) {
			d.warn("%s, so the approval of plan %q is taken back; run this command again with --plan", doubt, d.wanted.Plan)
			return command.ErrFindings
		}
		d.warn("%s, which this %s does not cover; to cover it, run this command again with %s", doubt, d.edit.in.noun(), planFlags(other.Plan))
		d.offerUndo()
	case d.planIsGuessed && current.roster == nil:
		d.offerUndo()
	}
	if last.missing != "" {
		advice := "To check again, repeat this command with " + planFlags(d.wanted.Plan)
		if last.isBlocked {
			advice = "The change then follows by itself"
		}
		return fmt.Errorf("the %s for %s is recorded, but not confirmed: %s. %s", d.edit.in.noun(), nameOf(d.wanted.Request), last.missing, advice)
	}
	if last.result != "" {
		d.say("%s", last.result)
	}
	for _, doubt := range last.doubts {
		d.warn("%s", doubt)
	}
	if d.hasWarned {
		return command.ErrFindings
	}
	return nil
}

// takeBack undoes the edit, and reports whether that worked.
func (d *decision) takeBack(ctx context.Context) bool {
	_, err := patch(ctx, d.cluster, d.product, d.edit.inverse(d.product))
	if err != nil {
		d.warn("cannot take the %s back: %v", d.edit.in.noun(), err)
	}
	return err == nil
}

// offerUndo prints the command that restores the product's entries. The opposite decision would not do that: deny
// ends a token that worked before the approval, and approve grants a request that only waited before the denial.
func (d *decision) offerUndo() {
	if d.edit.isNew {
		d.env.Log.Infof("If you did not mean plan %q, first undo this %s: %s %s",
			d.wanted.Plan, d.edit.in.noun(), fieldmanager.PatchCommand(&d.product, d.edit.inverse(d.product)), shell.Command("--field-manager %s", fieldmanager.Plugin))
	}
}

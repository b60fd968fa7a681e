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
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// List is kubectl apiplatform access list.
type List struct {
	Product string `help:"List only this APIProduct. Default: all in the namespace." placeholder:"NAME"`
	API     string `help:"List only the accesses to this API, such as v1." name:"api" placeholder:"NAME"`
	Output  string `default:"text" enum:"text,wide,json" help:"Format: text, json, or wide, which adds each request's purpose, each decision's note, and the unused entries." short:"o"`
}

// Help has the details for --help.
func (*List) Help() string {
	return `The requests that wait for you come first. An access that has one plan and asks for another has two lines. The exit code is 1 if the list is incomplete.

Examples:

	kubectl apiplatform access list -n platform
	kubectl apiplatform access list -n platform --product music --api v1 -o json`
}

// A Report is the output of -o json.
type Report struct {
	Accesses []Row `json:"accesses"`
}

// A Row is an access with one plan, and the owner's decision on it.
type Row struct {
	Product string `json:"product"`
	grant.Listing
	Decision *Decision `json:"decision,omitempty"`
}

// A Decision is the entry of a product that counts for an access.
type Decision struct {
	// Type is "approval" or "denial".
	Type      string `json:"type"`
	ExpiresAt string `json:"expiresAt,omitempty"`
	Reason    string `json:"reason,omitempty"`
	By        string `json:"by,omitempty"`
	At        string `json:"at,omitempty"`
	Note      string `json:"note,omitempty"`
}

// Run prints the accesses.
func (c *List) Run(ctx context.Context, env *command.Env) error {
	cluster, err := connect.Cluster(env)
	if err != nil {
		return err
	}
	products, err := readProducts(ctx, cluster, connect.Namespace(env), c.Product)
	if err != nil {
		return err
	}
	report := Report{Accesses: rowsOf(products, c.API, time.Now())}
	offersAPI := func(p product) bool { _, offered := p.rules.API(c.API); return offered }
	switch {
	case c.API != "" && len(report.Accesses) == 0 && !slices.ContainsFunc(products, offersAPI):
		// An empty list would say that nobody uses the API any more.
		return fmt.Errorf("no APIProduct here has an API %q; pass a name from the column APIS of kubectl get apiproducts", c.API)
	case c.Output == "json":
		encoder := json.NewEncoder(env.Stdout)
		encoder.SetIndent("", "  ")
		err = encoder.Encode(report)
	case len(report.Accesses) == 0:
		env.Log.Infof("No accesses found.")
	default:
		err = writeTable(env.Stdout, report.Accesses, c.Output == "wide")
	}
	if err != nil {
		return fmt.Errorf("cannot write the result: %w", err)
	}
	for _, p := range products {
		if gap := p.gap(); gap != "" {
			env.Log.Warnf("%s", gap)
			err = command.ErrFindings
		} else if p.roster.Generation < p.Generation {
			env.Log.Warnf("the states do not show the last edit of %s yet; if this lasts, check that Crossplane runs", p)
		} else {
			c.noteEntries(env, p, time.Now())
		}
	}
	return err
}

// noteEntries names the denials that may be mistyped and, for -o wide, the entries that the owner can remove.
func (c *List) noteEntries(env *command.Env, p product, now time.Time) {
	for _, e := range p.unmatchedDenials(now) {
		env.Log.Warnf("the denial of plan %q for %s in %s matches no access; correct it if it is mistyped, and otherwise keep it while a later access of that name must stay out",
			e.Plan, nameOf(e.Request), p)
	}
	if c.Output != "wide" {
		return
	}
	for _, in := range []list{approvals, denials} {
		for _, e := range p.entries[in] {
			if p.isUnused(in, e, now) {
				env.Log.Infof("Unused: the %s of plan %q for %s in %s.", in.noun(), e.Plan, nameOf(e.Request), p)
			}
		}
	}
}

// offers reports whether the product still has a listing's API and plan.
func (p product) offers(l grant.Listing) bool {
	_, hasAPI := p.rules.API(l.API)
	return (hasAPI || l.API == "") && slices.ContainsFunc(p.rules.Plans, func(plan grant.Plan) bool { return plan.Name == l.Plan })
}

// rowsOf returns the rows for an API or, without one, all rows.
func rowsOf(products []product, api string, now time.Time) []Row {
	waiting, others := []Row{}, []Row{}
	for _, p := range products {
		if p.roster == nil {
			continue
		}
		for _, l := range p.roster.Accesses {
			if l.Reason == "" && !p.offers(l) {
				l.Reason = string(v1alpha1.ReasonWithdrawn)
			}
			row := Row{Product: p.Name, Listing: l, Decision: p.decisionOn(l.Request, now)}
			switch {
			case api != "" && l.API != api:
			case p.rules.Answer(l.Request, now).Waits():
				waiting = append(waiting, row)
			default:
				others = append(others, row)
			}
		}
	}
	return append(waiting, others...)
}

// decisionOn returns a request's denial if that is in force, or else its approval, or nil.
func (p product) decisionOn(r grant.Request, now time.Time) *Decision {
	in := approvals
	if _, denied := p.rules.Denial(r, now); denied {
		in = denials
	}
	i := p.find(in, r)
	if i < 0 {
		return nil
	}
	e := p.entries[in][i]
	return &Decision{Type: in.noun(), ExpiresAt: e.ExpiresAt, Reason: e.Reason, By: e.By, At: e.At, Note: e.Note}
}

func writeTable(w io.Writer, rows []Row, wide bool) error {
	table := tabwriter.NewWriter(w, 0, 0, 3, ' ', 0)
	line := func(cells ...string) {
		if !wide {
			cells = cells[:len(cells)-2]
		}
		for i, cell := range cells {
			cells[i] = cmp.Or(terminal.Safe(cell), "-")
		}
		fmt.Fprintln(table, strings.Join(cells, "\t"))
	}
	line("ACCESS", "APPLICATION", "PRODUCT", "API", "PLAN", "STATE", "REASON", "EXPIRES", "BY", "AT", "PURPOSE", "NOTE")
	for _, r := range rows {
		d := cmp.Or(r.Decision, &Decision{})
		expires := cmp.Or(string(r.ExpiresAt), d.ExpiresAt)
		if d.Type == denials.noun() {
			expires = d.ExpiresAt
		}
		line(nameOf(r.Request), r.Application, r.Product, r.API, r.Plan, string(r.State), r.Reason, expires, d.By, d.At, r.Purpose, d.Note)
	}
	return table.Flush()
}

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

package doctor

import (
	"bufio"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Report is the output of -o json.
type Report struct {
	Gateway  Gateway   `json:"gateway"`
	Findings []Finding `json:"findings"`
	// Notes have a list of their own, because scripts count the findings.
	Notes      []Finding `json:"notes"`
	NotChecked []Gap     `json:"notChecked"`

	// failed is true if the gateway did not respond to a request that the user may send.
	failed bool
	// refusedLogins are the provider configs whose finding says that the gateway refuses their login.
	refusedLogins []Object
}

// Gateway describes the gateway. Unknown fields are empty.
type Gateway struct {
	Endpoint   string `json:"endpoint"`
	Reachable  bool   `json:"reachable"`
	ID         string `json:"id,omitempty"`
	Version    string `json:"version,omitempty"`
	Generation string `json:"generation,omitempty"`
	Role       string `json:"role,omitempty"`
}

// A Severity ranks a finding.
type Severity string

// The severities.
const (
	Error   Severity = "error"
	Warning Severity = "warning"
	// Note is for something that may be intended. It changes the exit code only with --strict.
	Note Severity = "note"
)

// A Finding is one sort of problem, with all objects that have it.
type Finding struct {
	Check    string   `json:"check"`
	Severity Severity `json:"severity"`
	Problem  string   `json:"problem"`
	Remedy   string   `json:"remedy"`
	Objects  []Object `json:"objects,omitempty"`
}

// A Gap is a part of a check that could not be made.
type Gap struct {
	Check   string   `json:"check"`
	Subject string   `json:"subject"`
	Cause   string   `json:"cause"`
	Objects []Object `json:"objects,omitempty"`
}

// An Object is at the gateway or, for the check resources, in the cluster.
type Object struct {
	Kind      gateway.Kind `json:"kind"`
	Namespace string       `json:"namespace,omitempty"`
	Name      string       `json:"name"`
	// Claim is true for an APIAccess of the legacy group.
	Claim bool `json:"claim,omitempty"`
	// Parent groups objects: it is their API, their shared context, or the object that they miss.
	Parent string `json:"group,omitempty"`
	Detail string `json:"detail,omitempty"`
}

// findings adds to a report under the name of one check.
type findings struct {
	report *Report
	check  string
}

func (f findings) add(s Severity, problem, remedy string, objects []Object) {
	list := &f.report.Findings
	if s == Note {
		list = &f.report.Notes
	}
	*list = append(*list, Finding{Check: f.check, Severity: s, Problem: problem, Remedy: remedy, Objects: objects})
}

// group adds a finding unless no object has the problem.
func (f findings) group(s Severity, problem, remedy string, objects []Object) {
	if len(objects) > 0 {
		f.add(s, problem, remedy, sorted(objects))
	}
}

func sorted(objects []Object) []Object {
	slices.SortFunc(objects, func(a, b Object) int {
		return cmp.Or(cmp.Compare(a.Parent, b.Parent), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	return slices.Compact(objects)
}

func (f findings) skip(subject, cause string, objects []Object) {
	f.report.NotChecked = append(f.report.NotChecked, Gap{Check: f.check, Subject: subject, Cause: cause, Objects: sorted(objects)})
}

// refused adds the gap that a failed request leaves.
func (f findings) refused(subject string, err error) {
	cause := "the credentials lack the role admin"
	if !gateway.LacksRole(err) {
		cause, f.report.failed = err.Error(), true
	}
	f.skip(subject, cause, nil)
}

// needs reports whether all objects of the kinds were read, and adds a gap if not.
func (f findings) needs(all *facts, subject string, kinds ...gateway.Kind) bool {
	for _, kind := range kinds {
		if err := all.Failed[kind]; err != nil {
			f.refused(subject, err)
			return false
		}
	}
	return true
}

func (r *Report) write(env *command.Env, format string) error {
	out := bufio.NewWriter(env.Stdout)
	if format == "text" {
		r.writeText(out, env.Colors)
		return out.Flush()
	}
	e := json.NewEncoder(out)
	e.SetIndent("", "  ")
	return cmp.Or(e.Encode(r), out.Flush())
}

func (r *Report) writeText(w io.Writer, colors terminal.Colors) {
	g := r.Gateway
	fmt.Fprintln(w, "Gateway:   ", cmp.Or(terminal.Safe(g.Endpoint), "not checked"))
	if g.Reachable {
		fmt.Fprintln(w, "Version:   ", g.Version)
		fmt.Fprintln(w, "Generation:", cmp.Or(g.Generation, "unknown, since only a subscription shows it"))
		fmt.Fprintln(w, "Role:      ", cmp.Or(g.Role, "unknown"))
	}
	if len(r.Findings) == 0 {
		fmt.Fprintln(w, "\n"+colors.Green("No findings."))
	}
	labels := map[Severity]string{Error: colors.Red("Error"), Warning: colors.Yellow("Warning"), Note: colors.Bold("Note")}
	for _, f := range slices.Concat(r.Findings, r.Notes) {
		label, count := labels[f.Severity], ""
		if len(f.Objects) > 0 {
			count = fmt.Sprintf(" (%d)", len(f.Objects))
		}
		fmt.Fprintf(w, "\n%s [%s]: %s%s\n", label, f.Check, terminal.Safe(f.Problem), count)
		writeObjects(w, f.Objects)
		fmt.Fprintln(w, "  "+colors.Bold("Remedy:"), terminal.Safe(f.Remedy))
	}
	if len(r.NotChecked) > 0 {
		fmt.Fprintln(w)
	}
	for _, gap := range r.NotChecked {
		fmt.Fprintf(w, "Not checked [%s]: %s: %s\n", gap.Check, gap.Subject, terminal.Safe(gap.Cause))
		writeObjects(w, gap.Objects)
	}
}

// The text has at most maxLines lines for a finding, and maxNames objects on a line.
const maxLines, maxNames = 10, 2

func writeObjects(w io.Writer, objects []Object) {
	for line := 0; len(objects) > 0; line++ {
		if line == maxLines {
			fmt.Fprintf(w, "  and %d more; -o json has all\n", len(objects))
			return
		}
		n, parent := 1, objects[0].Parent
		for parent != "" && n < len(objects) && objects[n].Parent == parent {
			n++
		}
		var names []string
		for _, o := range objects[:min(n, maxNames)] {
			name := string(o.Kind) + "/" + o.Name
			if o.Claim {
				// kubectl finds a claim only under this name.
				name = string(o.Kind) + ".legacy/" + o.Name
			}
			if o.Namespace != "" {
				name += " in " + o.Namespace
			}
			if o.Detail != "" {
				name += " (" + o.Detail + ")"
			}
			names = append(names, name)
		}
		text := strings.Join(names, ", ")
		if n > maxNames {
			text += fmt.Sprintf(" and %d more", n-maxNames)
		}
		if parent != "" {
			text = parent + ": " + text
		}
		fmt.Fprintln(w, "  "+terminal.Safe(text))
		objects = objects[n:]
	}
}

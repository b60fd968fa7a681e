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

package diff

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
)

// An Action is the provider's response to a manifest.
type Action string

// The actions, as -o json names them.
const (
	Create    Action = "create"
	Update    Action = "update"
	Replace   Action = "replace"
	Delete    Action = "delete"
	Suspend   Action = "suspend"
	Conflict  Action = "conflict"
	Refused   Action = "refused"
	Unknown   Action = "unknown"
	Unchanged Action = "unchanged"
)

// These values of --fail-on select the results that have Opens or Resumes.
const (
	open   Action = "open"
	resume Action = "resume"
)

func (a Action) words() string {
	if a == Unknown {
		return "cannot be compared"
	}
	return string(a)
}

// A Result is the prediction for one resource.
type Result struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	Action    Action `json:"action"`
	// Reason is that of the condition Applied, after a conflict or a refusal, or after a write that applies
	// only a part of the spec. It is Refused for a protected or used product that is deleted with its namespace.
	Reason  string   `json:"reason,omitempty"`
	Changes []Change `json:"changes,omitempty"`
	Notes   []string `json:"notes,omitempty"`
	// Opens is true for a change after which anybody can make a call that was refused, or in which a call loses
	// a check and gains none. It is also true for a spec whose protected path is in fact open.
	Opens bool `json:"opens,omitempty"`
	// Resumes is true if a token or key that the gateway refuses now would work again.
	Resumes bool `json:"resumes,omitempty"`
	// Pruned is true for a resource that leaves the cluster, whatever happens at the gateway.
	Pruned bool `json:"pruned,omitempty"`
	// SoftDeleted is true for a delete that leaves the object at the gateway: an undeployed API, a suspended subscription, or
	// what only those use.
	SoftDeleted bool `json:"softDeleted,omitempty"`
	// Dependents are deleted by the gateway together with the resource's object.
	Dependents []Dependent `json:"dependents,omitempty"`
	// ComposedBy names the APIProduct or APIAccess that the resource is part of.
	ComposedBy string `json:"composedBy,omitempty"`
	// Claim is true for an APIAccess of the legacy group.
	Claim bool `json:"claim,omitempty"`

	// Credential says what becomes of the token or key of a pruned Subscription or ApiKey. The resource that takes its
	// place has the same value.
	Credential Fate `json:"credential,omitempty"`
	// InBase is true for a problem that the commit neither causes nor touches, and that therefore fails nothing.
	InBase bool `json:"inBase,omitempty"`

	// failed is true if an error kept the resource from being compared, and terminating if that error is its deletion.
	failed, terminating bool
	// partlyRefused is true for a write that happens, and still fails --fail-on refused.
	partlyRefused bool
}

// A Dependent is a subscription or a key at the gateway.
type Dependent struct {
	Kind        string `json:"kind"`
	ID          string `json:"id"`
	Application string `json:"application,omitempty"`
	// Resource is the namespace and name of its managed resource, if it has one.
	Resource string `json:"resource,omitempty"`
}

func (d Dependent) String() string {
	text := fmt.Sprintf("%s %s", d.Kind, d.Resource)
	if d.Resource == "" {
		text = fmt.Sprintf("the %s %q without a resource", strings.ToLower(strings.TrimPrefix(d.Kind, "Api")), d.ID)
	}
	if d.Application != "" {
		text += fmt.Sprintf(", of application %q", d.Application)
	}
	return text
}

// A subject is the resource that a result is about.
type subject struct {
	Kind, Namespace, Name string
	Claim                 bool
}

func (s subject) String() string {
	text := s.Kind + " " + strings.TrimPrefix(s.Namespace+"/"+s.Name, "/")
	if s.Claim {
		text += " (claim)"
	}
	return text
}

func (r *Result) String() string { return subject{r.Kind, r.Namespace, r.Name, r.Claim}.String() }

// isNews reports whether people are told of a result.
func (r *Result) isNews() bool { return r.Action != Unchanged || len(r.Notes) > 0 }

// A Report is the output of -o json.
type Report struct {
	Resources []Result       `json:"resources"`
	Summary   map[Action]int `json:"summary"`
}

func newReport(results []Result) Report {
	r := Report{Resources: results, Summary: map[Action]int{}}
	for _, result := range results {
		r.Summary[result.Action]++
	}
	return r
}

func (r Report) failed() bool {
	return slices.ContainsFunc(r.Resources, func(result Result) bool { return result.failed && !result.InBase })
}

func (r Report) write(env *command.Env, format string) error {
	out := bufio.NewWriter(env.Stdout)
	switch format {
	case "markdown":
		fmt.Fprint(out, r.markdown(env.Log.Errors() > 0 || r.failed()))
		return out.Flush()
	case "json":
		e := json.NewEncoder(out)
		e.SetIndent("", "  ")
		if err := e.Encode(r); err != nil {
			return err
		}
		return out.Flush()
	}
	for _, result := range r.Resources {
		if result.isNews() {
			result.writeText(out, env.Colors)
		}
	}
	if err := out.Flush(); err != nil {
		return err
	}
	if r.Summary[Unchanged] < len(r.Resources) {
		env.Log.Infof("%s", r.counts())
	}
	return nil
}

func (r Report) counts() string {
	var counts []string
	for _, a := range []Action{Create, Update, Replace, Delete, Suspend, Conflict, Refused, Unknown, Unchanged} {
		if n := r.Summary[a]; n > 0 {
			counts = append(counts, fmt.Sprintf("%d %s", n, a.words()))
		}
	}
	return cmp.Or(strings.Join(counts, ", "), "nothing was compared")
}

// has reports whether a resource has one of the outcomes, or without any, whether one would change.
func (r Report) has(outcomes []Action) bool {
	return slices.ContainsFunc(r.Resources, func(result Result) bool {
		action := result.Action
		if result.InBase {
			// A write and a resumption count all the same.
			if action == Refused || action == Conflict || action == Unknown {
				action = Unchanged
			}
			result.partlyRefused, result.Opens = false, result.Opens && action != Unchanged
		}
		return len(outcomes) == 0 && action != Unchanged || slices.Contains(outcomes, action) || result.Opens && slices.Contains(outcomes, open) ||
			result.Resumes && slices.Contains(outcomes, resume) || result.partlyRefused && slices.Contains(outcomes, Refused)
	})
}

// The text shows only the beginning of long values and lists. JSON has them in full.
const (
	maxValueLength = 160
	maxLines       = 20
)

func (r *Result) writeText(w io.Writer, colors terminal.Colors) {
	paint := colors.Red
	switch r.Action {
	case Create:
		paint = colors.Green
	case Update, Replace, Unknown:
		paint = colors.Yellow
	case Unchanged:
		paint = colors.Bold
	default:
	}
	fmt.Fprintf(w, "%s: %s\n", terminal.Safe(r.String()), paint(r.Action.words()))
	for _, line := range r.lines(colors) {
		fmt.Fprintln(w, "  "+line)
	}
}

// lines returns the details of a result, each safe to print.
func (r *Result) lines(colors terminal.Colors) (lines []string) {
	for _, c := range r.Changes {
		path := terminal.Safe(c.Path)
		switch {
		case c.From == masked && c.To == masked:
			lines = append(lines, path+": changed, not shown")
		case c.From != nil || c.To != nil:
			lines = append(lines, path+": "+colors.Red(short(c.From))+" -> "+colors.Green(short(c.To)))
		case len(c.Removed)+len(c.Added) == 0:
			lines = append(lines, path+": changed")
		}
		for _, item := range c.Removed {
			lines = append(lines, path+": "+colors.Red("- "+short(item)))
		}
		for _, item := range c.Added {
			lines = append(lines, path+": "+colors.Green("+ "+short(item)))
		}
	}
	for _, d := range r.Dependents {
		lines = append(lines, "also deleted: "+terminal.Safe(d.String()))
	}
	if more := len(lines) - maxLines; more > 1 {
		lines = append(lines[:maxLines], fmt.Sprintf("and %d more; -o json has all", more))
	}
	for _, note := range r.Notes {
		lines = append(lines, terminal.Safe(note))
	}
	if r.ComposedBy != "" {
		lines = append(lines, "part of "+terminal.Safe(r.ComposedBy))
	}
	return lines
}

func short(value any) string {
	if value == nil {
		return "(not set)"
	}
	return terminal.Safe(cut(compact(value), maxValueLength))
}

func cut(text string, length int) string {
	if runes := []rune(text); len(runes) > length {
		return string(runes[:length]) + "…"
	}
	return text
}

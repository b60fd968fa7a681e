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

package commits

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

func (p *pipeline) plugin(stdin string, args ...string) (code int, output string) {
	return p.run(p.t, stdin, p.build.plugin, append(args, "-n", p.namespace)...)
}

// diff previews a commit. Each value of --fail-on follows from the JSON, which saves a run for each.
func (p *pipeline) diff(c commit) outcome {
	got, content := outcome{}, p.localize(c.content.with(c.company.inGit)).yaml(p.t)
	args := []string{"diff", "-f", "-"}
	if c.prunesNamespace {
		args = append(args, "--base", p.baseWithNamespace(c))
	}
	diff := func(more ...string) (int, string) { return p.plugin(content, slices.Concat(args, more)...) }
	if c.diffSays != "" {
		if _, report := diff(); !strings.Contains(report, c.diffSays) {
			p.expect(fmt.Errorf("diff does not say %q:\n%s", c.diffSays, report))
		}
	}
	if c.passesGate {
		code, report := diff("--fail-on", exampleGate)
		if got["example gate"] = strconv.Itoa(code); code != 0 {
			p.expect(fmt.Errorf("diff --fail-on %s exits with %d:\n%s", exampleGate, code, report))
		}
	}
	if c.gate != "" {
		code, report := diff("--fail-on", c.gate)
		if got["diff --fail-on "+c.gate] = strconv.Itoa(code); code != 1 {
			p.expect(fmt.Errorf("diff --fail-on %s exits with %d:\n%s", c.gate, code, report))
		}
	}
	if _, compares := earlier(); !compares {
		return got
	}
	code, output := diff("-o", "json")
	got["diff"] = strconv.Itoa(code)
	var report struct {
		Resources []struct {
			Kind    string `json:"kind"`
			Name    string `json:"name"`
			Action  string `json:"action"`
			Opens   bool   `json:"opens"`
			Resumes bool   `json:"resumes"`
		} `json:"resources"`
	}
	// Warnings can stand before the JSON.
	if start := strings.Index(output, "{\n"); start >= 0 {
		framework.Must(p.t, json.NewDecoder(strings.NewReader(output[start:])).Decode(&report))
	}
	for _, r := range report.Resources {
		if r.Opens {
			r.Action += ", open"
		}
		if r.Resumes {
			r.Action += ", resume"
		}
		got["diff of "+r.Kind+"/"+r.Name] = r.Action
	}
	return got
}

// baseWithNamespace writes the last commit of the history and the site's Namespace to a file, and returns its path.
func (p *pipeline) baseWithNamespace(c commit) string {
	namespace := parse(p.t, "{apiVersion: v1, kind: Namespace, metadata: {name: "+p.namespace+"}}")
	base := p.localize(c.history[len(c.history)-1].with(c.company.inGit)).with(namespace)
	path := filepath.Join(p.t.TempDir(), "base.yaml")
	framework.Must(p.t, os.WriteFile(path, []byte(base.yaml(p.t)), 0o600))
	return path
}

// otherCommands returns the exit codes of the remaining commands that only read, for a comparison with a release.
func (p *pipeline) otherCommands() outcome {
	got := outcome{}
	if _, compares := earlier(); !compares || p.gateway() == nil {
		return got
	}
	run := func(stdin string, args ...string) {
		code, _ := p.plugin(stdin, args...)
		got[args[0]] = strconv.Itoa(code)
	}
	config, secrets := "--provider-config="+p.namespace+"-default", p.secrets()
	run("", "export", config)
	for _, o := range slices.Backward(p.applied) {
		url := secrets["apiUrl in Secret "+field(o, "spec.writeConnectionSecretToRef.name")]
		if cred, ok := p.credentialOf(o); ok && url != "" {
			run(cred.value, "whose")
			run(cred.value, "why", "GET", url, "--credential-stdin", config)
			break
		}
	}
	return got
}

var noteOfDoctor = regexp.MustCompile(`(?m)^Note \[(\w+)\]`)

// doctor returns the worst exit code for the site's gateways.
func (p *pipeline) doctor(c commit) (worst int) {
	var reports string
	for config := range p.gateways {
		code, report := p.plugin("", "doctor", "--provider-config", config)
		worst, reports = max(worst, code), reports+report
	}
	finding, want := cmp.Or(c.finding, c.fails, c.waits), 0
	if finding != "" {
		want = 1
	}
	if worst != want || !strings.Contains(reports, finding) {
		p.expect(fmt.Errorf("doctor exits with %d, want %d and %q:\n%s", worst, want, finding, reports))
	}
	var notes []string
	for _, match := range noteOfDoctor.FindAllStringSubmatch(reports, -1) {
		// These notes are about the gateway's version, whatever the commit. The tests of an upgrade judge them.
		if match[1] != "upgrade" {
			notes = append(notes, match[1])
		}
	}
	if !slices.Equal(slices.Compact(notes), c.notes) {
		p.expect(fmt.Errorf("doctor has notes for %q, want %q:\n%s", notes, c.notes, reports))
	}
	return worst
}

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

package main

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"strconv"
	"strings"
	"text/tabwriter"
)

// A row is one figure of one run. The guard applies to the provider.
type row struct {
	figure, unit    string
	provider, floor float64
	guard           guard
}

// A result is one run of a scenario. Every complete run has the same rows.
type result struct {
	rows  []row
	notes []string
	// beside names the program that takes the floor's column, if any.
	beside string
}

// add a figure that has no floor.
func (r *result) add(figure, unit string, provider float64, g guard) {
	r.compare(figure, unit, provider, none(), g)
}

// compare adds a figure with the floor beside it.
func (r *result) compare(figure, unit string, provider, floor float64, g guard) {
	r.rows = append(r.rows, row{figure, unit, provider, floor, g})
}

func (r *result) note(format string, args ...any) {
	r.notes = append(r.notes, fmt.Sprintf(format, args...))
}

// A summaryRow is one figure over all runs. The guard applies to the provider's median.
type summaryRow struct {
	figure, unit    string
	provider, floor spread
	guard           guard
}

func (r summaryRow) verdict() string { return r.guard.verdict(r.provider.median) }

// A summary has the figures of all runs of a scenario, and the notes of the last run.
type summary struct {
	scenario string
	n, runs  int
	rows     []summaryRow
	notes    []string
	beside   string
}

func summarize(sc scenario, runs []result) summary {
	last := runs[len(runs)-1]
	s := summary{scenario: sc.name, n: sc.n, runs: len(runs), notes: last.notes, beside: last.beside}
	for i, r := range last.rows {
		provider, floor := make([]float64, len(runs)), make([]float64, len(runs))
		for j, run := range runs {
			provider[j], floor[j] = run.rows[i].provider, run.rows[i].floor
		}
		s.rows = append(s.rows, summaryRow{r.figure, r.unit, spreadOf(provider), spreadOf(floor), r.guard})
	}
	return s
}

// regressions returns the number of figures beyond their guards.
func (s summary) regressions() int {
	return count(s.rows, func(r summaryRow) bool { return r.verdict() == regressed })
}

func (s summary) print(out io.Writer) {
	b := &strings.Builder{}
	fmt.Fprintf(b, "\n%s, N = %d", s.scenario, s.n)
	if s.runs > 1 {
		fmt.Fprintf(b, ", median of %d runs", s.runs)
	}
	t := tabwriter.NewWriter(b, 0, 0, 2, ' ', 0)
	fmt.Fprintf(t, "\nfigure\tunit\tprovider\t%s\tguard\tverdict\n", cmp.Or(s.beside, "floor"))
	for _, r := range s.rows {
		fmt.Fprintf(t, "%s\t%s\t%s\t%s\t%s\t%s\n", r.figure, r.unit, r.provider, r.floor, r.guard, r.verdict())
	}
	_ = t.Flush() // A strings.Builder cannot fail.
	for _, note := range s.notes {
		fmt.Fprintln(b, " ", note)
	}
	// Empty cells at the end of a line leave blanks behind.
	for line := range strings.Lines(b.String()) {
		fmt.Fprintln(out, strings.TrimRight(line, " \n"))
	}
}

// number formats a figure with about three digits.
func number(f float64) string {
	decimals := 2
	switch size := math.Abs(f); {
	case math.IsNaN(f):
		return "-"
	case f == math.Trunc(f), size >= 100:
		decimals = 0
	case size >= 10:
		decimals = 1
	case size < 0.1:
		decimals = 3
	}
	return strconv.FormatFloat(f, 'f', decimals, 64)
}

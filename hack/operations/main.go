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

// Operations writes the tables of flags and metrics in docs/operations.md from their help texts.
// Run it from the root of the repository.
package main

import (
	"fmt"
	"os"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
)

const page = "docs/operations.md"

func main() {
	if err := run(); err != nil {
		fmt.Fprintf(os.Stderr, "operations: %v\n", err)
		os.Exit(1)
	}
}

func run() error {
	before, err := os.ReadFile(page)
	if err != nil {
		return errors.Wrap(err, "cannot read the page")
	}
	after, err := generate(string(before))
	if err != nil {
		return err
	}
	return errors.Wrap(os.WriteFile(page, []byte(after), 0o644), "cannot write the page") //nolint:gosec // Everybody may read the manual.
}

// generate returns the page's text with both tables up to date.
func generate(text string) (string, error) {
	text, err := replaceTable(text, []string{"Flag", "Variable", "Default", "Purpose"}, flagRows())
	if err != nil {
		return "", err
	}
	rows, err := metricRows()
	if err != nil {
		return "", err
	}
	return replaceTable(text, []string{"Metric", "Type", "Labels", "Meaning"}, rows)
}

// replaceTable replaces the rows of the table that has these columns.
func replaceTable(text string, columns []string, rows [][]string) (string, error) {
	head := line(columns) + strings.Repeat("|---", len(columns)) + "|\n"
	before, after, found := strings.Cut(text, head)
	if !found {
		return "", errors.Errorf("%s has no table with the columns %q", page, columns)
	}
	for strings.HasPrefix(after, "|") {
		_, after, _ = strings.Cut(after, "\n")
	}
	var table strings.Builder
	for _, row := range rows {
		table.WriteString(line(row))
	}
	return before + head + table.String() + after, nil
}

func line(cells []string) string {
	var b strings.Builder
	for _, cell := range cells {
		fmt.Fprintf(&b, "| %s ", strings.ReplaceAll(cell, "|", `\|`))
	}
	return b.String() + "|\n"
}

// code formats names as a list of inline code.
func code(names ...string) string {
	list := strings.Join(names, "`, `")
	if list == "" {
		return ""
	}
	return "`" + list + "`"
}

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

// Unwrap removes the line breaks that Go comments leave in the descriptions of CRDs. kubectl explain
// wraps each line by itself, and so would print the last word of most lines on a line of its own. It also
// replaces Crossplane's description of managementPolicies, which no marker in apis can reach.
//
// usage: unwrap FOLDER-OF-CRDS
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"sigs.k8s.io/yaml"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: unwrap FOLDER-OF-CRDS")
		os.Exit(2)
	}
	if err := unwrapFolder(os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, "unwrap:", err)
		os.Exit(1)
	}
}

func unwrapFolder(dir string) error {
	files, err := filepath.Glob(filepath.Join(dir, "*.yaml"))
	if err != nil || len(files) == 0 {
		return fmt.Errorf("there are no CRDs in %s", dir)
	}
	for _, f := range files {
		crd, err := os.ReadFile(f) //nolint:gosec // One of the repository's own files.
		if err != nil {
			return err
		}
		if crd, err = unwrapCRD(crd); err != nil {
			return fmt.Errorf("cannot unwrap %s: %w", f, err)
		}
		if err := os.WriteFile(f, crd, 0o644); err != nil { //nolint:gosec // Part of the repository, for everybody to read.
			return err
		}
	}
	return nil
}

// unwrapCRD keeps the document separator, on which the provider's --print-crds relies.
func unwrapCRD(crd []byte) ([]byte, error) {
	var doc any
	// As floats, large limits would be written with an exponent.
	if err := yaml.Unmarshal(crd, &doc, func(d *json.Decoder) *json.Decoder { d.UseNumber(); return d }); err != nil {
		return nil, err
	}
	unwrapDescriptions(doc)
	out, err := yaml.Marshal(doc)
	return append([]byte("---\n"), out...), err
}

// managementPolicies is where people look for the deletionPolicy of other providers.
const managementPolicies = "Actions that the provider may take on the gateway. '*' allows all of them. With only Observe, the provider never writes to the gateway.\n\n" +
	"There is no deletionPolicy. To orphan the gateway's object, so that it stays when you delete this resource, leave out Delete: [Observe, Create, Update, LateInitialize]. " +
	"On a Subscription or ApiKey, do so only just before the deletion, because the provider needs Delete to replace a subscription or suspend a key."

func unwrapDescriptions(v any) {
	switch v := v.(type) {
	case []any:
		for _, item := range v {
			unwrapDescriptions(item)
		}
	case map[string]any:
		if text, ok := v["description"].(string); ok {
			v["description"] = unwrap(text)
		}
		if field, ok := v["managementPolicies"].(map[string]any); ok {
			field["description"] = managementPolicies
		}
		for _, value := range v {
			unwrapDescriptions(value)
		}
	}
}

var listItem = regexp.MustCompile(`^\s*([-*]|\d+\.) `)

// unwrap puts each paragraph and each item of a list on one line.
func unwrap(text string) string {
	var lines []string
	for line := range strings.SplitSeq(text, "\n") {
		last := len(lines) - 1
		startsParagraph := last < 0 || lines[last] == ""
		if startsParagraph || line == "" || listItem.MatchString(line) {
			lines = append(lines, line)
		} else {
			lines[last] += " " + strings.TrimSpace(line)
		}
	}
	return strings.Join(lines, "\n")
}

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
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"
)

type example struct {
	file  string
	lists []list
}

// A list is found by the text before it and the form of its items, so that an example needs no markers.
type list struct {
	after string
	// item has NAME in the place of each of names.
	item  string
	names []string
}

func examples(kinds, plurals []string) []example {
	const (
		rule     = "- apiGroups: [" + group + "]\n  resources:\n"
		resource = "- NAME." + group + "\n"
	)
	return []example{
		{"examples/cluster/rbac.yaml", []list{
			{rule, "  - NAME\n", plurals},
			{rule, "  - NAME/status\n", plurals},
			{rule, "  - NAME/finalizers\n", plurals},
		}},
		{"examples/cluster/crossplane/activation.yaml", []list{
			{"# The other kinds:\n", "  # " + resource, without(plurals, "restapis", "subscriptionplans", "subscriptions")},
		}},
		{"examples/gitops/argocd.yaml", []list{
			{"# The managed resources:\n", "    " + group + "/NAME: {health.lua: *kstatus}\n", kinds},
		}},
		{"examples/backup/velero.yaml", []list{
			{"- providerconfigs.apiplatform.crossplane.io\n", "    " + resource, plurals},
		}},
	}
}

func without(all []string, unwanted ...string) []string {
	return slices.DeleteFunc(slices.Clone(all), func(name string) bool { return slices.Contains(unwanted, name) })
}

// rewrite returns the text of the example with complete lists.
func (e example) rewrite(root fs.FS) (string, error) {
	content, err := fs.ReadFile(root, e.file)
	if err != nil {
		return "", err
	}
	text := string(content)
	for _, l := range e.lists {
		anyItem := strings.ReplaceAll(regexp.QuoteMeta(l.item), "NAME", `\w+`)
		place := regexp.MustCompile(regexp.QuoteMeta(l.after) + "(?:" + anyItem + ")+")
		// A second match could be a narrower rule of a role, which must not get all kinds.
		if n := len(place.FindAllString(text, -1)); n != 1 {
			return "", fmt.Errorf("%s has %d lists of %q after %q, and needs one; correct it or hack/kindlists", e.file, n, l.item, l.after)
		}
		items := make([]string, len(l.names))
		for i, name := range l.names {
			items[i] = strings.ReplaceAll(l.item, "NAME", name)
		}
		text = place.ReplaceAllLiteralString(text, l.after+strings.Join(items, ""))
	}
	return text, nil
}

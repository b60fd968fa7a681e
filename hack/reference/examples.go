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
	"io/fs"
	"regexp"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
)

// exampleFiles chooses the file that a kind's page takes its example from. Any other kind
// takes the first file in examples/<kind> that has an object of the kind.
var exampleFiles = map[string]string{
	"RestApi":               "examples/quickstart/3-api.yaml",
	"SubscriptionPlan":      "examples/quickstart/2-plans.yaml",
	"Subscription":          "examples/subscription/generated-token.yaml",
	"LlmProviderTemplate":   "examples/llmprovidertemplate/custom.yaml",
	"LlmProvider":           "examples/ai-gateway/1-provider.yaml",
	"LlmProxy":              "examples/ai-gateway/2-proxy.yaml",
	"Certificate":           "examples/certificate/configmap.yaml",
	"ProviderConfig":        "examples/providerconfig/namespaced.yaml",
	"ClusterProviderConfig": "examples/providerconfig/basic.yaml",
	"APIProduct":            "examples/access/teams/2-product.yaml",
	"APIAccess":             "examples/access/teams/3-access.yaml",
}

// An example is one object from a file in examples.
type example struct {
	file, manifest string
	// otherKinds are those of the file's other objects.
	otherKinds []string
}

// exampleOf returns the example for a kind. It is empty for a kind that has no file yet, because
// make generate must work from the first step of adding a kind.
func exampleOf(repository fs.FS, kind string) (example, error) {
	chosen, isChosen := exampleFiles[kind]
	files := []string{chosen}
	if !isChosen {
		var err error
		if files, err = fs.Glob(repository, "examples/"+strings.ToLower(kind)+"/*.yaml"); err != nil {
			return example{}, errors.Wrapf(err, "cannot list the examples of %s", kind)
		}
	}
	for _, file := range files {
		content, err := fs.ReadFile(repository, file)
		if err != nil {
			return example{}, errors.Wrapf(err, "cannot read the example of %s", kind)
		}
		if manifest, otherKinds := extract(string(content), kind); manifest != "" {
			return example{file: file, manifest: manifest, otherKinds: otherKinds}, nil
		}
	}
	if isChosen {
		return example{}, errors.Errorf("%s has no %s; choose another file in hack/reference/examples.go", chosen, kind)
	}
	return example{}, nil
}

var (
	kindLine       = regexp.MustCompile(`(?m)^kind: (\w+)$`)
	leadingComment = regexp.MustCompile(`\A(#.*\n|\n)+`)
)

// extract the first object of a kind from a file. It works on the text, to keep the fields'
// order and comments.
func extract(content, kind string) (manifest string, otherKinds []string) {
	for document := range strings.SplitSeq(content, "\n---\n") {
		match := kindLine.FindStringSubmatch(document)
		switch {
		case match == nil:
		case match[1] == kind && manifest == "":
			// A leading comment is about the whole file, which the page does not show.
			manifest = strings.TrimSpace(leadingComment.ReplaceAllString(document, ""))
		case match[1] != kind && !slices.Contains(otherKinds, match[1]):
			otherKinds = append(otherKinds, match[1])
		}
	}
	return manifest, otherKinds
}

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
	"path"
	"regexp"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
)

// guides links to the page of the manual that shows how to use a kind.
var guides = map[string]string{ //nolint:gosec // These are links, not credentials.
	"RestApi":               "[APIs](../subscriptions.md#publish-an-api)",
	"SubscriptionPlan":      "[Plans](../resources.md#plans)",
	"Subscription":          "[Subscriptions](../subscriptions.md#get-a-token)",
	"ManagedSecret":         "[Credentials](../credentials.md#managedsecret)",
	"Mcp":                   "[MCP servers](../ai-gateway.md#mcp-servers)",
	"LlmProviderTemplate":   "[Templates](../ai-gateway.md#templates)",
	"LlmProvider":           "[AI gateway](../ai-gateway.md)",
	"LlmProxy":              "[AI gateway](../ai-gateway.md)",
	"ApiKey":                "[API keys](../api-keys.md)",
	"Certificate":           "[Certificates](../certificates.md)",
	"ProviderConfig":        "[Connect a gateway](../install.md#connect-a-gateway)",
	"ClusterProviderConfig": "[Connect a gateway](../install.md#connect-a-gateway)",
	"APIProduct":            "[Set up self-service](../self-service.md)",
	"APIAccess":             "[Use a product](../teams.md)",
}

// guideOf returns the link to a kind's guide, or "". For a kind that guides lacks, that is the page whose first
// paragraph links to the kind's reference.
func guideOf(repository fs.FS, kind string) (string, error) {
	if guide, ok := guides[kind]; ok {
		return guide, nil
	}
	files, err := fs.Glob(repository, "docs/*.md")
	if err != nil {
		return "", errors.Wrap(err, "cannot list the manual's pages")
	}
	opening := regexp.MustCompile(`(?m)^# (.+)\n\n.*\(` + regexp.QuoteMeta(path.Join(folder, fileOf(kind))) + `\)`)
	for _, file := range files {
		content, err := fs.ReadFile(repository, file)
		if err != nil {
			return "", errors.Wrapf(err, "cannot look for the guide of %s", kind)
		}
		if found := opening.FindSubmatch(content); found != nil {
			return fmt.Sprintf("[%s](../%s)", found[1], path.Base(file)), nil
		}
	}
	return "", nil
}

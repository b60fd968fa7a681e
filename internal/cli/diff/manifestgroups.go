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
	"context"
	"regexp"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configs "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/schema"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

const (
	groupAccess   = "access." + configs.Group
	groupLegacy   = "legacy." + configs.Group
	groupOperator = "gateway.api-platform.wso2.com"
)

// groupsOf has this project's groups by kind.
var groupsOf = func() map[string][]string {
	groups := map[string][]string{
		"APIProduct": {groupAccess}, "APIAccess": {groupAccess, groupLegacy}, "XAPIAccess": {groupLegacy},
		configs.ProviderConfigKind: {configs.Group}, configs.ClusterProviderConfigKind: {configs.Group}, "ProviderConfigUsage": {configs.Group},
	}
	for _, kind := range gateway.ManagedKinds() {
		groups[string(kind)] = []string{v1alpha1.Group}
	}
	return groups
}()

var (
	likeOurGroups = regexp.MustCompile(`(?i)api.?platform|^(gateway|access|legacy)\..*crossplane\.io$`)
	ourAPIVersion = regexp.MustCompile(`(?i)apiVersion\W+[\w.-]*api.?platform`)
	valueKinds    = regexp.MustCompile(`(?m)^kind:\W*(Secret|ConfigMap|SealedSecret|ExternalSecret)\b`)
)

// concernsDiff reports whether a file must be valid. The Secrets of a Helm template need not be.
func concernsDiff(text string) bool {
	return ourAPIVersion.MatchString(text) || valueKinds.MatchString(text) && !strings.Contains(text, "{{")
}

func groupOf(doc *input.Document) string {
	group, _, _ := strings.Cut(doc.Text("apiVersion"), "/")
	return group
}

// isForeign reports whether a document without apiVersion or kind is another tool's file, such as a
// chart's values.
func isForeign(doc *input.Document) bool {
	return doc.Found && groupsOf[doc.Text("kind")] == nil && !likeOurGroups.MatchString(groupOf(doc)) &&
		input.Field(doc.Root, "spec", "forProvider") == nil && !valueKinds.MatchString("kind: "+doc.Text("kind"))
}

// checkGroup refuses an object that is meant for this project, but that no cluster would admit under
// its group and kind. Other projects have a Certificate and a Subscription too.
func checkGroup(ctx context.Context, doc *input.Document) error {
	group, kind := groupOf(doc), doc.Text("kind")
	right := groupsOf[kind]
	switch {
	case slices.Contains(right, group), right == nil && group == v1alpha1.Group:
		return nil // The schema names the kinds of that group.
	case group == groupOperator && input.Field(doc.Root, "spec", "forProvider") == nil:
		if right == nil && kind != kindSecret {
			return nil
		}
		return doc.Errorf("apiVersion", "this object is for the gateway or its operator; turn it into a manifest with kubectl apiplatform convert")
	case right == nil && strings.HasSuffix(group, configs.Group):
		return doc.Errorf("kind", "%.60q is not a kind of %s; check the spelling and the capitals", kind, group)
	case right != nil && (likeOurGroups.MatchString(group) || !strings.Contains(group, ".") || fitsOurSchema(ctx, doc)):
		return doc.Errorf("apiVersion", "%s is not a kind of %.100q; set apiVersion to %s/%s", kind, doc.Text("apiVersion"), right[0], v1alpha1.Version)
	}
	return nil
}

func fitsOurSchema(ctx context.Context, doc *input.Document) bool {
	if parameters := input.Field(doc.Root, "spec", "forProvider"); parameters == nil || len(parameters.Content) == 0 {
		return false
	}
	object := doc.Object()
	object["apiVersion"] = v1alpha1.SchemeGroupVersion.String()
	return len(schema.Admit(ctx, object)) == 0
}

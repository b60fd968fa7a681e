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
	"regexp"
	"slices"
	"strings"
)

// This file says how far the unknown value of a field reaches. A field that is not listed here can cause any
// refusal and any note, also in the resources that refer to its resource.

var (
	// selfContained are the fields that name no other object, and that decide nothing for another resource.
	selfContained = regexp.MustCompile(`\.forProvider\.((labels|annotations|vhosts)\.|(.*\.)?(url|displayName|description|version|context|vhost|hostRewrite|` +
		`basePath|weight|timeout|idleTimeout|connect|executionCondition|throttleLimitCount|count|timeAmount|stopOnQuotaReach|billingPlan)$)`)
	// Of a policy's params, only these name another object, or say where an LLM proxy must put its key.
	outwardParam = regexp.MustCompile(`\.valueFrom\.|\.ca$|\.params\.(key|in)$`)
	// notInNotes are further fields whose values no note on a spec reads.
	notInNotes = regexp.MustCompile(`Refs?[.\[]|Selector\.|\.(subscriptionPlans|params|policyParams|auth|tls)[.\[]|\.template$|^spec\.plans`)

	fieldOfRoute = regexp.MustCompile(`\.forProvider\.(context|version|vhost|deploymentState)|\.(path|pathPrefix|method)$|\.match\.`)
	// choiceOfRoute are the choices that decide which routes an artifact holds. An undeployed one has a private host.
	choiceOfRoute = regexp.MustCompile(`\.forProvider\.deploymentState$|\.match\..*\.type$`)
	nameOfPolicy  = regexp.MustCompile(`[pP]olicies\[\d+\]\.name$`)
)

func isParam(path string) bool {
	return strings.Contains(path, ".params.") || strings.Contains(path, ".policyParams.")
}

// affectsGateway is false for labels and other tools' annotations.
func affectsGateway(path string) bool {
	return strings.HasPrefix(path, "spec.") || strings.HasPrefix(path, "metadata.name") || strings.Contains(path, "crossplane.io/")
}

func isOutsideForProvider(path string) bool {
	return affectsGateway(path) && !strings.Contains(path, ".forProvider.")
}

func reachesOthers(path string) bool {
	if isParam(path) {
		return outwardParam.MatchString(path)
	}
	return affectsGateway(path) && !selfContained.MatchString(path)
}

// reachesNotes is false for a field if each note that it can cause names it in Lacks.
func reachesNotes(path string) bool {
	return reachesOthers(path) && !isOutsideForProvider(path) && !notInNotes.MatchString(path)
}

// has reports whether a placeholder without a value in the cluster is at a matching path.
func (u unknowns) has(matches func(path string) bool) bool {
	return slices.ContainsFunc(u.paths, matches)
}

func (u unknowns) hasField(name string) bool {
	return u.has(func(path string) bool { return strings.Contains(path, "."+name) })
}

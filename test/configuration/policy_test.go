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

package configuration

import (
	"errors"
	"strings"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// claimsAreWarned checks that the example admission policy warns of a claim's writeConnectionSecretToRef, whose
// Secret is never written, and that it admits the claim all the same.
func claimsAreWarned(c cluster) {
	const (
		asTeam = " --as dev --as-group mobile"
		patch  = "kubectl -n mobile patch apiaccess.legacy warned --type merge" + asTeam + " -p "
	)
	create := func(field string) string {
		return `echo 'apiVersion: legacy.apiplatform.crossplane.io/v1alpha1
kind: APIAccess
metadata: {namespace: mobile, name: warned}
spec: {productRef: {namespace: platform, name: music}, plan: gold, application: warned, ` + field + `}' | kubectl create -f -` + asTeam
	}
	isWarned := func(script string) bool {
		c.Helper()
		_, warning, _ := strings.Cut(c.run(script), "Warning:")
		if warning != "" && !strings.Contains(warning, "spec.secretName") {
			c.Errorf("%s: the warning does not name spec.secretName: %s", script, warning)
		}
		return warning != ""
	}
	// This cluster has no controller that aggregates the team's permissions into the role edit.
	c.run(`kubectl apply -f examples/access/policy.yaml
		kubectl -n mobile create rolebinding edit-accesses --clusterrole apiplatform-access-edit --group mobile`)
	// The API server needs a moment to load a policy.
	framework.Eventually(c.T, framework.Wait{Timeout: 30 * time.Second, Interval: 200 * time.Millisecond}, "a new claim gets the warning", func() error {
		if !isWarned(create("writeConnectionSecretToRef: {name: mine}") + " --dry-run=server") {
			return errors.New("it is admitted without a warning")
		}
		return nil
	})

	for _, step := range []struct {
		name, script string
		want         bool
	}{
		{"a new claim with secretName", create("secretName: mine"), false},
		{"an edit that adds the field", patch + `'{"spec":{"writeConnectionSecretToRef":{"name":"mine"}}}'`, true},
		{"an edit of another field", patch + `'{"spec":{"suspended":true}}'`, false},
		{"an edit that names another Secret", patch + `'{"spec":{"writeConnectionSecretToRef":{"name":"other"}}}'`, true},
		{"an edit that removes the field", patch + `'{"spec":{"writeConnectionSecretToRef":null}}'`, false},
	} {
		if got := isWarned(step.script); got != step.want {
			c.Errorf("%s gets a warning: %t, want %t", step.name, got, step.want)
		}
	}
}

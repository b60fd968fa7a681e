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

package crossplane

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	authorizationv1 "k8s.io/api/authorization/v1"
)

// The shipped roles reach Kubernetes' view, edit and admin, and grant no other permission
// on any kind of Crossplane or this project: none on status, and none to list or write managed resources.
func TestRoles(t *testing.T) {
	const namespace = "roles"
	read := "get list watch"
	write := "create delete deletecollection get list patch update watch"
	onAccesses := func(verbs string) map[string]string {
		return map[string]string{"apiaccesses.access.apiplatform.crossplane.io": verbs, "apiaccesses.legacy.apiplatform.crossplane.io": verbs}
	}
	editor := onAccesses(write)
	editor["subscriptions.gateway.apiplatform.crossplane.io"], editor["apikeys.gateway.apiplatform.crossplane.io"] = "get", "get"
	cases := map[string]struct {
		reason string
		want   map[string]string
	}{
		"view":                  {"A viewer reads accesses and claims.", onAccesses(read)},
		"edit":                  {"An editor also writes them, and can see whether a withdrawal has arrived.", editor},
		"admin":                 {"A namespace's admin can do no more than an editor.", editor},
		"apiplatform-catalogue": {"The catalogue role only reads products.", map[string]string{"apiproducts.access.apiplatform.crossplane.io": read}},
		"apiplatform-product-owner": {"An owner also patches them, within the admission policy.",
			map[string]string{"apiproducts.access.apiplatform.crossplane.io": "decide get list patch watch"}},
	}

	w := in(t)
	objects := append(slices.Concat(w.example("access/roles.yaml"), w.example("access/owner.yaml")), w.object("apiVersion: v1\nkind: Namespace\nmetadata: {name: "+namespace+"}"))
	for role := range cases {
		objects = append(objects, w.object(fmt.Sprintf(`
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {namespace: %[1]s, name: %[2]s}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: %[2]s}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: %[2]s}]
`, namespace, role)))
	}
	w.apply(objects...)
	defer w.delete(objects...)

	for role, tc := range cases {
		t.Run(role, func(t *testing.T) {
			team := in(t).as(role)
			team.eventually("the role is aggregated", func() error {
				if diff := cmp.Diff(tc.want, team.crossplaneVerbs(namespace)); diff != "" {
					return fmt.Errorf("%s\n-want, +got:\n%s", tc.reason, diff)
				}
				return nil
			})
			if got := team.crossplaneVerbs("default"); len(got) != 0 {
				t.Errorf("in another namespace, the team may %v", got)
			}
		})
	}
}

// crossplaneVerbs returns the verbs that the API server allows in a namespace, by resource,
// for all API groups under crossplane.io.
func (w *world) crossplaneVerbs(namespace string) map[string]string {
	w.t.Helper()
	review := &authorizationv1.SelfSubjectRulesReview{Spec: authorizationv1.SelfSubjectRulesReviewSpec{Namespace: namespace}}
	if err := w.kube.Create(w.t.Context(), review); err != nil {
		w.t.Fatal(err)
	}
	allowed := map[string]string{}
	for _, rule := range review.Status.ResourceRules {
		for _, group := range rule.APIGroups {
			if group != "*" && !strings.HasSuffix(group, "crossplane.io") {
				continue
			}
			for _, resource := range rule.Resources {
				name := resource + "." + group
				verbs := append(strings.Fields(allowed[name]), rule.Verbs...)
				slices.Sort(verbs)
				allowed[name] = strings.Join(slices.Compact(verbs), " ")
			}
		}
	}
	return allowed
}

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

package doctor

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/selfservice"
)

// checkPermissions finds providers that cannot suspend a withdrawn access themselves.
func checkPermissions(out findings, f *facts) {
	const subject = "whether the provider may read APIProducts, APIAccesses and Namespaces"
	if f.installationsErr != nil {
		out.skip(subject, f.installationsErr.Error(), nil)
		return
	}
	for _, p := range f.installations.providers {
		account, rules := "ServiceAccount "+p.namespace+"/"+p.serviceAccount, f.installations.rulesOf(p)
		// No provider starts without this permission, so another authorizer may be granting it.
		if !mayWatch(rules, v1alpha1.Group, "clusterproviderconfigs") {
			out.skip(subject, "no ClusterRole lets "+account+" read ClusterProviderConfigs either, so its permissions may come from elsewhere", nil)
			continue
		}
		var missing []string
		if !mayWatch(rules, accessGroup, "apiproducts") {
			missing = append(missing, "APIProducts")
		}
		if slices.ContainsFunc(selfservice.AccessResources(), func(r schema.GroupVersionResource) bool { return !mayWatch(rules, r.Group, r.Resource) }) {
			missing = append(missing, "APIAccesses")
		}
		if !mayWatch(rules, corev1.GroupName, "namespaces") {
			missing = append(missing, "Namespaces")
		}
		if len(missing) == 0 {
			continue
		}
		remedy := "Upgrade the Helm chart, or allow get, list and watch in all namespaces, as examples/cluster/rbac.yaml does."
		if p.packaged {
			remedy = "Apply examples/access/roles.yaml. Its ClusterRoleBinding provider-apiplatform-products must name the group " + p.group() + "."
		}
		out.add(Warning, fmt.Sprintf("no ClusterRole lets the provider's %s read %s, so withdrawals of access wait for Crossplane, which is slow and can be stalled",
			account, enumerate(missing)), remedy, nil)
	}
}

// enumerate returns "a", "a and b", or "a, b and c".
func enumerate(words []string) string {
	last := len(words) - 1
	return strings.TrimPrefix(strings.Join(words[:last], ", ")+" and "+words[last], " and ")
}

// group has all ServiceAccounts of the provider's namespace.
func (p installation) group() string { return "system:serviceaccounts:" + p.namespace }

func (p installation) is(s rbacv1.Subject) bool {
	switch s.Kind {
	case rbacv1.ServiceAccountKind:
		return s.Namespace == p.namespace && s.Name == p.serviceAccount
	case rbacv1.UserKind:
		return s.Name == "system:serviceaccount:"+p.namespace+":"+p.serviceAccount
	case rbacv1.GroupKind:
		return s.Name == p.group() || s.Name == "system:serviceaccounts" || s.Name == "system:authenticated"
	}
	return false
}

// rulesOf needs no aggregation, because Kubernetes copies aggregated rules into the role.
func (all installations) rulesOf(p installation) (rules []rbacv1.PolicyRule) {
	for _, b := range all.bindings {
		if !slices.ContainsFunc(b.Subjects, p.is) {
			continue
		}
		if i := slices.IndexFunc(all.roles, func(r rbacv1.ClusterRole) bool { return r.Name == b.RoleRef.Name }); i >= 0 {
			rules = append(rules, all.roles[i].Rules...)
		}
	}
	return rules
}

// mayWatch reports whether the rules allow the verbs that the provider's cache needs.
func mayWatch(rules []rbacv1.PolicyRule, group, resource string) bool {
	covers := func(allowed []string, value string) bool {
		return slices.Contains(allowed, value) || slices.Contains(allowed, "*")
	}
	for _, verb := range []string{"get", "list", "watch"} {
		if !slices.ContainsFunc(rules, func(r rbacv1.PolicyRule) bool {
			return len(r.ResourceNames) == 0 && covers(r.APIGroups, group) && covers(r.Resources, resource) && covers(r.Verbs, verb)
		}) {
			return false
		}
	}
	return true
}

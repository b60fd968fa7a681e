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

package shims

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/util/sets"
)

// supportedPolicies are all sets of management policies that the API server admits. The
// runtime's own list lacks some, such as [Observe, Update, Delete], and an object with one of
// those would keep its last Ready condition and never lose its finalizer. Every set but the
// empty one, which pauses, observes.
//
// https://github.com/crossplane/crossplane-runtime/blob/v2.5.0/pkg/reconciler/managed/policies.go
func supportedPolicies() []sets.Set[xpv2.ManagementAction] {
	all := []sets.Set[xpv2.ManagementAction]{{}}
	for _, action := range []xpv2.ManagementAction{
		xpv2.ManagementActionAll, xpv2.ManagementActionObserve, xpv2.ManagementActionCreate,
		xpv2.ManagementActionUpdate, xpv2.ManagementActionDelete, xpv2.ManagementActionLateInitialize,
	} {
		for _, without := range all {
			all = append(all, without.Clone().Insert(action))
		}
	}
	return all
}

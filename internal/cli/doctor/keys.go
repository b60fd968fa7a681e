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
	"time"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// checkKeyPolicies finds the keys that their parent does not check.
func checkKeyPolicies(out findings, f *facts) {
	keys := map[gateway.APIKeyParent]int{}
	for _, k := range f.Keys {
		keys[k.Parent]++
	}
	ended := endedKeys(f)
	var unchecked, passing []Object
	for _, a := range f.Artifacts {
		parent := gateway.APIKeyParent{Kind: a.Kind(), Handle: a.Metadata.Name}
		if keys[parent]+len(ended[parent]) == 0 || !a.Routed().Deployed {
			continue
		}
		ignores, open := translate.IgnoresKeys(a.Spec)
		if ignores && keys[parent] > 0 {
			unchecked = append(unchecked, Object{Kind: parent.Kind, Name: parent.Handle, Detail: fmt.Sprintf("keys: %d", keys[parent])})
		}
		if open {
			passing = append(passing, ended[parent]...)
		}
	}
	const remedy = "Add {name: api-key-auth, version: v1, params: {key: X-API-Key, in: header}} to the policies of each parent. Calls without a valid key then fail."
	out.group(Error, "access has not ended: calls with these keys still pass, because their parents check no key", remedy, passing)
	out.group(Note, "parents of keys that check no key, so that a wrong key works as well as a right one", remedy, unchecked)
}

// endedKeys returns the ApiKeys of this gateway whose access should have ended. The gateway does not list a suspended key.
func endedKeys(f *facts) map[gateway.APIKeyParent][]Object {
	if f.cluster == nil {
		return nil
	}
	ended := map[gateway.APIKeyParent][]Object{}
	for _, r := range f.cluster.Resources {
		key, ok := r.Managed.(*gatewayv1alpha1.ApiKey)
		if !ok || !slices.Contains(f.cluster.Observers(r.Kind, r.ID, time.Time{}), r) {
			continue
		}
		if end := withdrawal.Judge(key, f.now).End; end.Reason != "" {
			parent := gateway.APIKeyParent{Kind: gateway.Kind(key.Status.AtProvider.ParentKind), Handle: key.Status.AtProvider.ParentID}
			ended[parent] = append(ended[parent], Object{Kind: r.Kind, Namespace: key.Namespace, Name: key.Name, Parent: parent.Path(), Detail: string(end.Reason)})
		}
	}
	return ended
}

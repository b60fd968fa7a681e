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

package selection

import (
	"cmp"
	"slices"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// A token or key follows its reference from a deleted API to any other. The revert of that commit need not delete the
// other API, so status.formerApis records the way back.

const maxFormerAPIs = 8

// A Lead says where a reference leads: to the Handle of a deployed API, or to the name of a resource that is Missing.
// It is zero while the resource is yet to be deployed.
type Lead struct{ Handle, Missing string }

// IsBack reports whether the reference names an API that the token or key has left. current is the handle of its API now.
func (l Lead) IsBack(s *v1alpha1.CredentialStatus, current string) bool {
	return slices.ContainsFunc(s.FormerAPIs, func(former v1alpha1.FormerAPI) bool {
		// Any other missing name is a stale or mistyped reference, which ends no access.
		hasDangled := l.Missing != "" && l.Missing == former.Reference
		return former.ID != current && (l.Handle == former.ID || hasDangled)
	})
}

// NoteLoss records that the API with the handle current no longer serves the token or key.
func (l Lead) NoteLoss(s *v1alpha1.CredentialStatus, current string) {
	if l == (Lead{}) || l.Handle == current || l.IsBack(s, current) {
		return
	}
	if i := slices.IndexFunc(s.FormerAPIs, func(former v1alpha1.FormerAPI) bool { return former.ID == current }); i >= 0 {
		s.FormerAPIs[i].Reference = cmp.Or(s.FormerAPIs[i].Reference, l.Missing)
		return
	}
	s.FormerAPIs = append(s.FormerAPIs[max(len(s.FormerAPIs)+1-maxFormerAPIs, 0):], v1alpha1.FormerAPI{ID: current, Reference: l.Missing})
}

// Resolved returns the lead of a reference, which may be nil, to an API. From now on its name stands for that API, and
// for no former one: the token or key must stay if that resource is missing later.
func Resolved(s *v1alpha1.CredentialStatus, ref *v1alpha1.Reference, handle string) Lead {
	if ref == nil {
		return Lead{Handle: handle}
	}
	for i, former := range s.FormerAPIs {
		if former.ID != handle && former.Reference == ref.Name {
			s.FormerAPIs[i].Reference = ""
		}
	}
	return Lead{Handle: handle}
}

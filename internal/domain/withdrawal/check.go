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

package withdrawal

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/utils/ptr"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// SetCheck notes in status whether access has ended for an object that status.atProvider does not describe.
func SetCheck(mg v1alpha1.Managed, ended bool) {
	mg.CommonStatus().Withdrawal.AccessCheck = &v1alpha1.AccessCheck{Digest: digestOf(mg), Ended: ended}
}

// checkOf returns status.accessCheck, or nil. A proof does not count once the resource names another object.
func checkOf(mg v1alpha1.Managed) *v1alpha1.AccessCheck {
	if c := mg.CommonStatus().Withdrawal.AccessCheck; c != nil && (!c.Ended || c.Digest == digestOf(mg)) {
		return c
	}
	return nil
}

// digestOf changes when a resource may name another object. It is stored, so its form is permanent.
func digestOf(mg v1alpha1.Managed) string {
	config := ptr.Deref(mg.GetProviderConfigReference(), xpv2.ProviderConfigReference{})
	parts := []string{nameOf(mg), config.Kind, config.Name}
	if k, ok := mg.(*v1alpha1.ApiKey); ok {
		p := k.Spec.ForProvider.Parent
		parts = append(parts, p.Kind, ptr.Deref(p.ID, ""), ptr.Deref(p.IDRef, v1alpha1.Reference{}).Name, fmt.Sprint(ptr.Deref(p.IDSelector, v1alpha1.Selector{}).MatchLabels),
			// The runtime stores this time before each create, so even a crash cannot leave the proof beside a new key.
			k.Annotations[meta.AnnotationKeyExternalCreatePending])
	}
	sum := sha256.Sum256(fmt.Appendf(nil, "%q", parts))
	return hex.EncodeToString(sum[:8])
}

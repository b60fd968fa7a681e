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

package connectionsecret

import (
	"encoding/json"
	"maps"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// annotationApplied lists the keys that a Secret has from spec.connectionSecretMetadata, as
// appliedKeys. It is on the Secret so that one write changes both. Its name and format are permanent.
const annotationApplied = v1alpha1.Group + "/applied-metadata"

type appliedKeys struct {
	Labels      []string `json:"labels,omitempty"`
	Annotations []string `json:"annotations,omitempty"`
}

// Metadata returns a resource's spec.connectionSecretMetadata.
func Metadata(mg resource.ModernManaged) v1alpha1.ConnectionSecretMetadata {
	var m *v1alpha1.ConnectionSecretMetadata
	switch cr := mg.(type) {
	case *v1alpha1.Subscription:
		m = cr.Spec.ConnectionSecretMetadata
	case *v1alpha1.ApiKey:
		m = cr.Spec.ConnectionSecretMetadata
	}
	if m == nil {
		return v1alpha1.ConnectionSecretMetadata{}
	}
	return *m
}

// applyMetadata sets labels and annotations, and removes those that an earlier call set and m lacks.
// It reports whether the Secret changed.
func applyMetadata(s *corev1.Secret, m v1alpha1.ConnectionSecretMetadata) bool {
	labels, annotations := maps.Clone(s.Labels), maps.Clone(s.Annotations)
	var before appliedKeys
	_ = json.Unmarshal([]byte(s.Annotations[annotationApplied]), &before) // Without a readable list, no entry is ours to remove.
	meta.RemoveLabels(s, before.Labels...)
	meta.RemoveAnnotations(s, append(before.Annotations, annotationApplied)...)

	if len(m.Labels)+len(m.Annotations) > 0 {
		keys, _ := json.Marshal(appliedKeys{slices.Sorted(maps.Keys(m.Labels)), slices.Sorted(maps.Keys(m.Annotations))}) // Strings always encode.
		meta.AddLabels(s, maps.Clone(m.Labels))
		meta.AddAnnotations(s, map[string]string{annotationApplied: string(keys)})
		meta.AddAnnotations(s, m.Annotations)
	}
	return !maps.Equal(labels, s.Labels) || !maps.Equal(annotations, s.Annotations)
}

// applyAddress copies status.apiAddress to a Secret, and reports whether the Secret changed.
func applyAddress(s *corev1.Secret, mg resource.ModernManaged) bool {
	was := s.Annotations[v1alpha1.AnnotationAPIAddress]
	if cr, ok := mg.(v1alpha1.Credential); !ok || !cr.SelectsAPI() {
		// A reference may take the value to any API.
		meta.RemoveAnnotations(s, v1alpha1.AnnotationAPIAddress)
	} else if address := cr.CredentialStatus().APIAddress; address != "" {
		meta.AddAnnotations(s, map[string]string{v1alpha1.AnnotationAPIAddress: address})
	}
	return s.Annotations[v1alpha1.AnnotationAPIAddress] != was
}

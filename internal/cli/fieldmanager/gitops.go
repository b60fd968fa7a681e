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

package fieldmanager

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// GitOpsTool returns "Argo CD" or "Flux" if that tool deploys an object, and otherwise "". A restore may lose
// the field managers, so the marks by which the tools track their objects count too.
func GitOpsTool(o metav1.Object) string {
	managedBy := func(prefix string) bool {
		return slices.ContainsFunc(o.GetManagedFields(), func(e metav1.ManagedFieldsEntry) bool { return strings.HasPrefix(e.Manager, prefix) })
	}
	labels := o.GetLabels()
	switch {
	case managedBy("argocd-"), o.GetAnnotations()["argocd.argoproj.io/tracking-id"] != "":
		return "Argo CD"
	case managedBy(flux), labels["kustomize.toolkit.fluxcd.io/name"] != "", labels["helm.toolkit.fluxcd.io/name"] != "":
		return "Flux"
	}
	return ""
}

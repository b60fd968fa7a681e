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
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
)

const (
	replacedByArgoCD = "the annotation argocd.argoproj.io/sync-options has Replace=true, with which a sync undoes a revocation by kubectl and can leave a claim's token behind; remove the option from"
	waveOfArgoCD     = "the annotation argocd.argoproj.io/sync-wave lets one unhealthy resource hold back later commits, revocations too; the provider needs no order, so remove the annotation from"
)

// argoCDHazards returns a warning for each annotation of the provider's kinds that lets Argo CD hold back or undo a revocation.
func argoCDHazards(doc *input.Document) (warnings []string) {
	if !strings.HasSuffix(groupOf(doc), "apiplatform.crossplane.io") {
		return nil
	}
	options := strings.Split(strings.ReplaceAll(doc.Text("metadata", "annotations", "argocd.argoproj.io/sync-options"), " ", ""), ",")
	if slices.Contains(options, "Replace=true") {
		warnings = append(warnings, replacedByArgoCD)
	}
	if wave := doc.Text("metadata", "annotations", "argocd.argoproj.io/sync-wave"); wave != "" && wave != "0" {
		warnings = append(warnings, waveOfArgoCD)
	}
	return warnings
}

const prunesFirst = "Argo CD prunes it before it creates %s, so nothing is handed over; to keep the object and its tokens or keys, " +
	"add the new manifest in one commit, and prune the old one in the next, with the sync option PrunePropagationPolicy=background"

// isPrunedFirst reports whether Argo CD tracks a stored resource. It prunes before it applies, unless PruneLast says otherwise.
func isPrunedFirst(o metav1.Object) bool {
	annotations := o.GetAnnotations()
	tracked := annotations["argocd.argoproj.io/tracking-id"] != "" ||
		slices.ContainsFunc(o.GetManagedFields(), func(f metav1.ManagedFieldsEntry) bool { return f.Manager == "argocd-controller" })
	return tracked && metav1.GetControllerOf(o) == nil && !strings.Contains(annotations["argocd.argoproj.io/sync-options"], "PruneLast=true")
}

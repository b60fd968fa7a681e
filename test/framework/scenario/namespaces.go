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

package scenario

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// AllowNamespace limits the provider config to the namespaces with the label team: "true", and sets or
// removes that label on a namespace. A product can select by the same label.
func (e *Env) AllowNamespace(name string, allowed bool) {
	e.t.Helper()
	labels := map[string]string{"team": "true"}
	e.EditConfig(func(c *v1alpha1.ClusterProviderConfig) {
		c.Spec.AllowedNamespaces = &metav1.LabelSelector{MatchLabels: labels}
	})
	ns := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}}
	framework.Must(e.t, client.IgnoreNotFound(e.Kube.Delete(e.t.Context(), ns)))
	if allowed {
		ns.Labels = labels
	}
	e.Add(ns)
}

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

package contract

import (
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// renamesToRecord returns Subscriptions and ApiKeys that have kept their credentials in a rename of the resource or of
// its connection Secret. Their API has the annotation delete-credentials, and the latter find it by a selector.
func (w *world) renamesToRecord() ([]*gatewayv1alpha1.Subscription, []resource.Managed) {
	w.t.Helper()
	api := w.api("preview")
	api.Labels, api.Annotations = map[string]string{"stage": "preview"}, map[string]string{gatewayv1alpha1.AnnotationDeleteCredentials: "true"}
	parent := gatewayv1alpha1.APIKeyParent{Kind: gatewayv1alpha1.RestApiKind, ID: new(api.Name)}
	selector := &gatewayv1alpha1.Selector{MatchLabels: api.Labels}

	oldToken, oldKey := w.subscription("before-rename", api.Name, withGeneratedToken), w.apiKey("key-before-rename", parent)
	nextToken, nextKey := oldToken.DeepCopy(), oldKey.DeepCopy()
	movedToken := w.subscription("secret-renamed", "", withGeneratedToken)
	movedToken.Spec.ForProvider.APIID, movedToken.Spec.ForProvider.APIIDSelector = nil, selector
	movedKey := w.apiKey("key-secret-renamed", gatewayv1alpha1.APIKeyParent{Kind: parent.Kind, IDSelector: selector})
	w.createReady(api)
	w.createReady(oldToken, oldKey, movedToken, movedKey)

	nextToken.Name, nextKey.Name = "renamed", "renamed-key"
	meta.SetExternalName(nextToken, externalName(oldToken))
	meta.SetExternalName(nextKey, externalName(oldKey))
	w.rename(oldToken, nextToken)
	w.rename(oldKey, nextKey)
	for _, mg := range []gatewayv1alpha1.Credential{movedToken, movedKey} {
		framework.Edit(w.t, w.kube, mg, func(mg gatewayv1alpha1.Credential) {
			mg.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: mg.GetName() + "-new"})
		})
		framework.Eventually(w.t, patience, mg.GetName()+" has a former connection Secret", func() error {
			err := w.get(mg)
			if err == nil && len(mg.CredentialStatus().FormerConnectionSecrets) == 0 {
				return errNotYet
			}
			return err
		})
	}
	w.well(movedToken)
	framework.Delete(w.t, w.kube, w.secret(movedToken.Status.FormerConnectionSecrets[0], nil))
	framework.Eventually(w.t, patience, movedToken.Name+" knows that its former Secret is gone", func() error {
		w.prodded(movedToken) // The provider does not watch a former Secret.
		err := w.get(movedToken)
		if err == nil && len(movedToken.Status.EmptyConnectionSecrets) == 0 {
			return errNotYet
		}
		return err
	})
	return []*gatewayv1alpha1.Subscription{nextToken, movedToken}, append(w.inheritedToRecord(), api, nextKey, movedKey)
}

// inheritedToRecord returns a renamed RestApi that had another display name, and an ApiKey that its rename has suspended.
func (w *world) inheritedToRecord() []resource.Managed {
	w.t.Helper()
	oldAPI, nextAPI := w.api("handle-of-renamed-api"), w.api("renamed-api")
	meta.SetExternalName(oldAPI, oldAPI.Name)
	oldAPI.Name = "api-before-rename"
	w.createReady(oldAPI)
	meta.SetExternalName(nextAPI, externalName(oldAPI))
	w.rename(oldAPI, nextAPI)

	oldKey := w.apiKey("suspended-before-rename", gatewayv1alpha1.APIKeyParent{Kind: gatewayv1alpha1.RestApiKind, ID: new(externalName(nextAPI))})
	nextKey := oldKey.DeepCopy()
	nextKey.Name, nextKey.Spec.Suspended = "suspended-and-renamed", true
	w.createReady(oldKey)
	framework.Create(w.t, w.kube, nextKey)
	w.says(nextKey, gatewayv1alpha1.TypeApplied, corev1.ConditionFalse)
	framework.Delete(w.t, w.kube, oldKey)
	framework.Gone(w.t, w.kube, patience, oldKey)
	return []resource.Managed{nextAPI, nextKey}
}

// rename applies the new resource first, as the manual says.
func (w *world) rename(old, next resource.Managed) {
	w.t.Helper()
	framework.Create(w.t, w.kube, next)
	w.says(next, gatewayv1alpha1.TypeApplied, corev1.ConditionFalse)
	framework.Delete(w.t, w.kube, old)
	framework.Gone(w.t, w.kube, patience, old)
	w.ready(next)
}

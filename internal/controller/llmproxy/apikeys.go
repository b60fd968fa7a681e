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

package llmproxy

import (
	"cmp"
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewaysecrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

func keyNames(mg managed) (names []string) {
	for _, a := range auths(&mg.Spec.ForProvider) {
		if a.APIKeyRef != nil {
			names = append(names, a.APIKeyRef.Name)
		}
	}
	return names
}

func apiKeys() rules.Reference[managed] {
	return rules.Reference[managed]{
		GroupVersionKind: v1alpha1.ApiKeyGroupVersionKind,
		New:              func() client.Object { return &v1alpha1.ApiKey{} },
		Names:            keyNames,
	}
}

// isAbsent reports whether the gateway never had an ApiKey's key, or no longer has it. A missing creation
// time does not show that by itself: the preview of a new key has none either.
func (a adapter) isAbsent(key *v1alpha1.ApiKey) bool {
	var (
		at    = key.Status.AtProvider
		lost  = key.GetCondition(xpv2.TypeReady).Status == corev1.ConditionFalse
		ended = progress.EndsAccess(key.GetCondition(v1alpha1.TypeApplied).Reason) || withdrawal.IsEndedBySpec(key, a.Options.Clock.Now())
	)
	return at.ID == "" || at.CreationStamp == nil && (lost || ended)
}

// secretOf returns the Secret and the key in it that hold an ApiKey's value. The name is empty if the
// ApiKey has no Secret.
func secretOf(key *v1alpha1.ApiKey) v1alpha1.SecretKeyReference {
	if key.GetWriteConnectionSecretToReference() != nil {
		return v1alpha1.SecretKeyReference{Name: connectionsecret.Name(key), Key: v1alpha1.DefaultAPIKeyKey}
	}
	if ref := key.Spec.ForProvider.APIKeySecretRef; ref != nil {
		return v1alpha1.SecretKeyReference{Name: ref.Name, Key: cmp.Or(ref.Key, v1alpha1.DefaultAPIKeyKey)}
	}
	return v1alpha1.SecretKeyReference{}
}

// authValue returns the credential that the proxy sends to an LLM provider, as a reference to a gateway
// secret. provider is the LLM provider's handle.
func (a adapter) authValue(ctx context.Context, mg managed, set *gatewaysecrets.Set, field string, auth *v1alpha1.ProviderAuth, provider string) (string, error) {
	if auth.APIKeyRef == nil || !a.Policies.ShouldCreate() && !a.Policies.ShouldUpdate() {
		return set.Auth(ctx, field, &auth.Auth), nil
	}
	field += ".apiKeyRef"
	key, name := &v1alpha1.ApiKey{}, auth.APIKeyRef.Name
	err := a.Kube.Get(ctx, client.ObjectKey{Namespace: mg.GetNamespace(), Name: name}, key)
	switch at := key.Status.AtProvider; {
	case kerrors.IsNotFound(err):
		return "", rules.Problemf(v1alpha1.ReasonKeyMissing, "%s: there is no ApiKey %q in this namespace; create it, or name another", field, name)
	case err != nil:
		return "", errors.Wrapf(err, "cannot get ApiKey %q", name)
	case a.isAbsent(key) && a.hasExpired(key):
		return "", &rules.Problem{Reason: v1alpha1.ReasonKeyExpired, Message: expiredMessage(field, name)}
	case a.isAbsent(key):
		return "", rules.Problemf(v1alpha1.ReasonKeyMissing, "%s: ApiKey %q is not at the gateway; check its conditions", field, name)
	case at.Endpoint != a.Target.Endpoint || at.ParentKind != v1alpha1.LlmProviderKind || at.ParentID != provider:
		return "", rules.Problemf(v1alpha1.ReasonRefused, "%s: ApiKey %q is not a key of the LLM provider %q on this gateway; name an ApiKey with that parent", field, name, provider)
	case secretOf(key).Name == "":
		return "", rules.Problemf(v1alpha1.ReasonRefused, "%s: ApiKey %q has no Secret with its value; set its spec.forProvider.apiKeySecretRef", field, name)
	}
	return set.AuthFromSecret(field, auth.ValuePrefix, secretOf(key)), nil
}

// watchKeySecrets enqueues the proxies that use an ApiKey when the ApiKey's Secret changes. Watching the
// ApiKey is not enough: its status has times in seconds, and so hides a second rotation in the same second.
func watchKeySecrets(k *scheduling.Kind[managed], kube client.Reader) {
	users := func(ctx context.Context, secret client.Object) []reconcile.Request {
		return k.Select(ctx, kube, func(mg managed) bool {
			return slices.ContainsFunc(keyNames(mg), func(name string) bool {
				key := &v1alpha1.ApiKey{}
				return kube.Get(ctx, client.ObjectKey{Namespace: mg.GetNamespace(), Name: name}, key) == nil && secretOf(key).Name == secret.GetName()
			})
		}, client.InNamespace(secret.GetNamespace()))
	}
	k.Watches = append(k.Watches, scheduling.WatchData(connection.KindSecret, users))
}

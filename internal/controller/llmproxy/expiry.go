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
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// hasExpired reports whether an ApiKey's key has expired at the gateway. The reason Expired alone is not
// enough: an ApiKey also has that reason while the provider may not delete a key that is still valid.
func (a adapter) hasExpired(key *v1alpha1.ApiKey) bool {
	at := key.Status.AtProvider.ExpiresAt
	return key.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonExpired && at != nil && !at.After(a.Options.Clock.Now())
}

// expiredKey returns the name of the ApiKey that a proxy sends to its nth provider if that key has expired,
// and "" otherwise.
func (a adapter) expiredKey(ctx context.Context, mg managed, n int) (string, error) {
	for i, auth := range auths(&mg.Spec.ForProvider) {
		if i != n || auth.APIKeyRef == nil {
			continue
		}
		key, name := &v1alpha1.ApiKey{}, auth.APIKeyRef.Name
		if err := a.Kube.Get(ctx, client.ObjectKey{Namespace: mg.GetNamespace(), Name: name}, key); err != nil {
			return "", errors.Wrapf(client.IgnoreNotFound(err), "cannot get ApiKey %q", name)
		}
		if a.hasExpired(key) {
			return name, nil
		}
	}
	return "", nil
}

func expiredMessage(field, name string) string {
	return fmt.Sprintf("%s: ApiKey %q has expired, so the LLM provider refuses this proxy's calls; renew the key as the ApiKey's condition Applied describes, or name another ApiKey", field, name)
}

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

package main

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// keysPerAPI stays below the gateway's quota of ten.
const keysPerAPI = 8

// keyBacklog sets the expiry of n keys, and suspends another.
func (e *environment) keyBacklog(ctx context.Context, n int) (backlog, error) {
	all, err := e.provisionKeys(ctx, n+1)
	if err != nil {
		return backlog{}, err
	}
	other, edited := all[0], all[1:]
	api := *other.Spec.ForProvider.Parent.ID
	expiry := mergePatch(`{"spec":{"forProvider":{"expiresAt":%q}}}`, time.Now().AddDate(1, 0, 0).UTC().Format(time.RFC3339))
	names := make([]string, n)
	for i, k := range edited {
		names[i] = k.Namespace + "/" + k.Name
	}
	return backlog{
		edited: names,
		editAll: func(ctx context.Context) error {
			return each(ctx, users, edited, func(ctx context.Context, k *gatewayv1alpha1.ApiKey) error {
				return errors.Wrapf(e.kube.Patch(ctx, k, expiry), "cannot edit the ApiKey %s", k.Name)
			})
		},
		withdraw: func(ctx context.Context) error {
			return errors.Wrapf(e.kube.Patch(ctx, other, mergePatch(`{"spec":{"suspended":true}}`)), "cannot suspend the ApiKey %s", other.Name)
		},
		isWithdrawal: func(r request) bool {
			return r.method == http.MethodDelete && r.id == api+"/api-keys/"+other.Status.AtProvider.ID
		},
		works: func() bool {
			return e.tenant.emulator.CallWith(emulator.RestAPIs, api, valueOfKey(other)).Status == http.StatusOK
		},
		waitEdits: func(ctx context.Context) error {
			return e.eventually(ctx, e.timeout(n), func() error {
				if got := count(e.tenant.emulator.APIKeys(), func(k emulator.APIKey) bool { return k.ExpiresAt != nil }); got < n {
					return errors.Errorf("%d of %d keys have their expiry at the gateway", got, n)
				}
				return nil
			})
		},
	}, nil
}

// apiKey returns an ApiKey whose value is in the Secret of the same name.
func apiKey(namespace, name, api string) *gatewayv1alpha1.ApiKey {
	return &gatewayv1alpha1.ApiKey{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, Spec: gatewayv1alpha1.ApiKeySpec{
		ManagedResourceSpec: managedSpec(),
		ForProvider: gatewayv1alpha1.ApiKeyParameters{
			Parent:          gatewayv1alpha1.APIKeyParent{Kind: gatewayv1alpha1.RestApiKind, ID: &api},
			APIKeySecretRef: &gatewayv1alpha1.APIKeySecretReference{Name: name},
		},
	}}
}

func valueOfKey(k *gatewayv1alpha1.ApiKey) string {
	return "the-value-of-" + k.Namespace + "-" + k.Name
}

// provisionKeys has the provider create n keys, on new APIs that ask for a key.
func (e *environment) provisionKeys(ctx context.Context, n int) ([]*gatewayv1alpha1.ApiKey, error) {
	t := e.tenant
	all, names := make([]*gatewayv1alpha1.ApiKey, n), make([]string, n)
	for i := range all {
		if i%keysPerAPI == 0 {
			if err := t.addAPI(ctx, gateway.Policy{Name: "api-key-auth", Version: "v1", Params: gateway.Params(`{"key":"X-API-Key","in":"header"}`)}); err != nil {
				return nil, err
			}
		}
		name := fmt.Sprintf("key-%06d", i)
		names[i] = t.namespace + "/" + name
		all[i] = apiKey(t.namespace, name, t.apis[len(t.apis)-1])
	}
	if err := each(ctx, users, all, func(ctx context.Context, k *gatewayv1alpha1.ApiKey) error {
		if err := e.kube.Create(ctx, secret(t.namespace, k.Name, gatewayv1alpha1.DefaultAPIKeyKey, valueOfKey(k))); err != nil {
			return errors.Wrap(err, "cannot create a key's Secret")
		}
		return errors.Wrapf(e.kube.Create(ctx, k), "cannot create the ApiKey %s", k.Name)
	}); err != nil {
		return nil, err
	}
	_, err := e.waitFor(ctx, stateReady, names)
	return all, err
}

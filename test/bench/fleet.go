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
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/apimachinery/pkg/runtime"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

const (
	fleetOperations = 20
	backendSecret   = "backend"
	backendKey      = "key"
	backendHeader   = "X-Backend-Key"
	// nudgedAPIs is enough concurrent reconciles for the provider to read them by a list.
	nudgedAPIs = 8
)

// A fleet is RestApis that all send the value of one Secret to their backend.
type fleet struct {
	*environment

	prefix      string
	names, keys []string
	// url and credential are what calls should get, unless the fleet is deleted.
	url, credential string
	deleted         bool
}

func newFleet(e *environment, n int) *fleet {
	f := &fleet{environment: e, prefix: e.tenant.namespace + "-fleet-", url: backendURL, credential: "first-value"}
	for i := range n {
		f.names = append(f.names, fmt.Sprintf("%s%04d", f.prefix, i))
		f.keys = append(f.keys, e.tenant.namespace+"/"+f.names[i])
	}
	return f
}

// prepare creates the Secret, and takes one API through its life, so that no phase pays for the provider's start.
func (f *fleet) prepare(ctx context.Context) error {
	if err := f.kube.Create(ctx, secret(f.tenant.namespace, backendSecret, backendKey, f.credential)); err != nil {
		return errors.Wrap(err, "cannot create the backend's Secret")
	}
	one := newFleet(f.environment, 1)
	if err := one.create(ctx); err != nil {
		return err
	}
	if err := one.deleteAll(ctx); err != nil {
		return err
	}
	f.tracker.forget()
	return f.settle(ctx)
}

func (f *fleet) api(name string) *gatewayv1alpha1.RestApi {
	api := restAPI(f.tenant.namespace, name, fleetOperations)
	params := fmt.Appendf(nil, `{"request":{"headers":[{"name":%q,"value":{"valueFrom":{"secretKeyRef":{"name":%q,"key":%q}}}}]}}`, backendHeader, backendSecret, backendKey)
	api.Spec.ForProvider.Policies = []gatewayv1alpha1.Policy{{Name: "set-headers", Version: new("v1"), Params: &runtime.RawExtension{Raw: params}}}
	return api
}

func (f *fleet) create(ctx context.Context) error {
	if err := each(ctx, users, f.names, func(ctx context.Context, name string) error { return f.kube.Create(ctx, f.api(name)) }); err != nil {
		return err
	}
	_, err := f.waitFor(ctx, stateReady, f.keys)
	return err
}

func (f *fleet) edit(ctx context.Context) error {
	mark := f.tenant.relay.requests.mark()
	f.url += ":8080"
	patch := mergePatch(`{"spec":{"forProvider":{"upstream":{"main":{"url":%q}}}}}`, f.url)
	if err := each(ctx, users, f.names, func(ctx context.Context, name string) error { return f.kube.Patch(ctx, f.api(name), patch) }); err != nil {
		return err
	}
	return f.waitWrites(ctx, mark)
}

func (f *fleet) rotate(ctx context.Context) error {
	mark := f.tenant.relay.requests.mark()
	f.credential = "second-value"
	if err := f.kube.Update(ctx, secret(f.tenant.namespace, backendSecret, backendKey, f.credential)); err != nil {
		return err
	}
	return f.waitWrites(ctx, mark)
}

// loseAndRecover erases the fleet at the gateway. No poll will notice that, so it requests a reconcile
// of a few APIs. Their list shows the loss of the others, as the list of a poll would.
func (f *fleet) loseAndRecover(ctx context.Context) error {
	if err := f.erase(ctx); err != nil {
		return err
	}
	mark := f.tenant.relay.requests.mark()
	patch := mergePatch(`{"metadata":{"annotations":{%q:"now"}}}`, meta.AnnotationKeyReconcileRequestedAt)
	nudged := f.names[:min(nudgedAPIs, len(f.names))]
	if err := each(ctx, users, nudged, func(ctx context.Context, name string) error { return f.kube.Patch(ctx, f.api(name), patch) }); err != nil {
		return err
	}
	return f.waitWrites(ctx, mark)
}

func (f *fleet) deleteAll(ctx context.Context) error {
	f.deleted = true
	if err := each(ctx, users, f.names, func(ctx context.Context, name string) error { return f.kube.Delete(ctx, f.api(name)) }); err != nil {
		return err
	}
	_, err := f.waitFor(ctx, stateGone, f.keys)
	return err
}

// waitWrites waits until the gateway has accepted as many writes of APIs as the fleet has APIs.
func (f *fleet) waitWrites(ctx context.Context, mark int) error {
	written := 0
	return f.eventually(ctx, f.timeout(len(f.names)), func() error {
		requests := f.tenant.relay.requests.since(mark)
		mark += len(requests)
		written += count(requests, func(r request) bool {
			return r.isWrite() && r.collection == restAPIsPath && (r.status == http.StatusOK || r.status == http.StatusCreated)
		})
		if written < len(f.names) {
			return errors.Errorf("%d of %d APIs were written", written, len(f.names))
		}
		return nil
	})
}

// atGateway returns the fleet's APIs and secrets.
func (f *fleet) atGateway(ctx context.Context) ([]gateway.RestAPI, []gateway.ManagedSecret, error) {
	apis, apisErr := f.tenant.admin.ListRestAPIs(ctx)
	secrets, secretsErr := f.tenant.admin.ListManagedSecrets(ctx)
	return filter(apis, func(a gateway.RestAPI) bool { return strings.HasPrefix(a.Metadata.Name, f.prefix) }),
		filter(secrets, func(s gateway.ManagedSecret) bool { return strings.Contains(s.DisplayName, f.prefix) }),
		errors.Join(apisErr, secretsErr)
}

// erase deletes the fleet's objects at the gateway. The APIs go first, because a gateway cannot start
// without a secret that an API uses.
func (f *fleet) erase(ctx context.Context) error {
	apis, secrets, err := f.atGateway(ctx)
	for i := 0; i < len(apis) && err == nil; i++ {
		err = f.tenant.admin.DeleteRestAPI(ctx, apis[i].Metadata.Name)
	}
	for i := 0; i < len(secrets) && err == nil; i++ {
		err = f.tenant.admin.DeleteManagedSecret(ctx, secrets[i].Name)
	}
	return errors.Wrapf(err, "cannot delete the APIs named %s* and their secrets", f.prefix)
}

// verify checks the gateway's objects, and calls each API if the gateway is emulated.
func (f *fleet) verify(ctx context.Context) error {
	apis, secrets, err := f.atGateway(ctx)
	if err != nil {
		return err
	}
	want := len(f.names)
	if f.deleted {
		want = 0
	}
	if len(apis) != want || len(secrets) != want {
		return errors.Errorf("the gateway has %d APIs and %d secrets, not %d of each", len(apis), len(secrets), want)
	}
	for _, api := range apis {
		name := api.Metadata.Name
		if url := api.Spec.Upstream.Main.URL; url != f.url {
			return errors.Errorf("the API %s has the backend %s, not %s", name, url, f.url)
		}
		if g := f.tenant.emulator; g != nil && g.CallWith(emulator.RestAPIs, name, "").UpstreamHeader.Get(backendHeader) != f.credential {
			return errors.Errorf("a call of the API %s does not bring the Secret's value to the backend", name)
		}
	}
	return nil
}

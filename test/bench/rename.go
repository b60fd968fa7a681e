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
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// runRename renames all Subscriptions of one API in one commit, at two sizes.
func runRename(ctx context.Context, b *bench, sc scenario, r *result) error {
	for _, n := range []int{max(sc.n/10, 1), sc.n} {
		if err := b.inEnvironment(ctx, sc.gateway, func(e *environment) error {
			renamed, err := e.measureRename(ctx, n)
			if err != nil {
				return err
			}
			total, deletes := 0, 0
			for _, request := range renamed.requests {
				if total += request.bytes; request.method == http.MethodDelete {
					deletes++
				}
			}
			row := func(name string) string { return fmt.Sprintf("%d renames: %s", n, name) }
			r.add(row("time"), "s", renamed.took.Seconds(), guard{})
			r.add(row("gateway requests"), "", float64(len(renamed.requests)), guard{})
			r.add(row("gateway traffic per rename"), "kB", float64(total)/1e3/float64(n), atMost(guardRenameTraffic))
			r.add(row("deletes at the gateway"), "", float64(deletes), atMost(0))
			r.note("%d renames, gateway requests: %s", n, countBy(renamed.requests, request.label).per(float64(n)))
			return nil
		}); err != nil {
			return err
		}
	}
	return nil
}

func (e *environment) measureRename(ctx context.Context, n int) (burst, error) {
	old := e.tenant.subscriptions("old", n)
	if err := e.startProvider(ctx, defaultPoll); err != nil {
		return burst{}, err
	}
	// The provider generates the tokens, so that each rename passes a connection Secret.
	apply := func(ctx context.Context, s *subscription, name string) error {
		o := s.manifest()
		o.Name, o.Spec.ForProvider.APIID, o.Spec.ForProvider.SubscriptionTokenSecretRef = name, &e.tenant.apis[0], nil
		o.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: s.name}
		if s.id == "" {
			s.resource = o
		} else {
			meta.SetExternalName(o, s.id)
		}
		return errors.Wrapf(e.kube.Create(ctx, o), "cannot create %s", name)
	}
	if err := each(ctx, users, old, func(ctx context.Context, s *subscription) error { return apply(ctx, s, s.name) }); err != nil {
		return burst{}, err
	}
	if _, err := e.waitFor(ctx, stateReady, keysOf(old)); err != nil {
		return burst{}, err
	}
	if err := errors.Join(e.tenant.verify(ctx, old, gateway.SubscriptionActive), e.settle(ctx)); err != nil {
		return burst{}, err
	}

	var renamed burst
	began, mark := time.Now(), e.tenant.relay.requests.mark()
	if err := each(ctx, users, old, func(ctx context.Context, s *subscription) error { return apply(ctx, s, s.name+"-renamed") }); err != nil {
		return burst{}, err
	}
	if err := each(ctx, users, old, e.remove); err != nil {
		return burst{}, err
	}
	keys := keysOf(old)
	if _, err := e.waitFor(ctx, stateGone, keys); err != nil {
		return burst{}, err
	}
	for i := range keys {
		keys[i] += "-renamed"
	}
	if _, err := e.waitFor(ctx, stateReady, keys); err != nil {
		return burst{}, err
	}
	renamed.took = time.Since(began)
	err := e.settle(ctx)
	renamed.requests = e.tenant.relay.requests.since(mark)
	return renamed, err
}

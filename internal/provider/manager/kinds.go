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

package manager

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/crossplane-contrib/provider-apiplatform/internal/controller"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/providerconfig"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// setup adds the controllers of all kinds to a manager. Each starts once its CRD is installed.
func setup(ctx context.Context, mgr ctrl.Manager, o scheduling.Options, changes *providerconfig.Changes) error {
	setups, err := runnableKinds(ctx, mgr, o)
	if err != nil {
		return errors.Wrap(err, "cannot find out which kinds can be reconciled")
	}
	for _, add := range setups {
		if err := add(mgr, o); err != nil {
			return errors.Wrap(err, "cannot set up a kind")
		}
	}
	return providerconfig.Setup(mgr, o, changes)
}

// An optionalKind came after the first release, so an upgraded installation may lack its CRD or
// the permission to watch it. A cache that cannot sync would stop the whole provider, so the
// kind's controller starts only once both are there.
type optionalKind controller.Kind

// runnableKinds returns the setups of the kinds that can run now. Each other kind is set up
// as soon as it can run, and until then has no objects for the kinds that refer to it.
func runnableKinds(ctx context.Context, mgr ctrl.Manager, o scheduling.Options) (setups []func(ctrl.Manager, scheduling.Options) error, err error) {
	for _, kind := range controller.Kinds() {
		if kind.Required {
			setups = append(setups, kind.Setup)
			continue
		}
		k := optionalKind(kind)
		lacks, err := k.lacks(ctx, mgr, o)
		if err != nil {
			return nil, err
		}
		if lacks == "" {
			setups = append(setups, k.Setup)
			continue
		}
		o.Logger.Info("Not reconciling a kind until the provider has "+lacks, "resource", k.Resource.String())
		release := o.InactiveKinds.Withhold(o, k.GroupVersionKind)
		if err := mgr.Add(scheduling.EveryReplica(func(ctx context.Context) error { return k.await(ctx, mgr, o, release) })); err != nil {
			return nil, err
		}
	}
	return setups, nil
}

func (k optionalKind) await(ctx context.Context, mgr ctrl.Manager, o scheduling.Options, release func(setup func() error) error) error {
	ticker := time.NewTicker(optionalPermissionInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-ticker.C:
		}
		switch lacks, err := k.lacks(ctx, mgr, o); {
		case err != nil:
			o.Logger.Debug("Cannot check whether a kind can be reconciled", "resource", k.Resource.String(), "error", err)
		case lacks == "":
			return o.Startup.Do(func() error { return release(func() error { return k.Setup(mgr, o) }) })
		}
	}
}

// lacks returns what keeps the kind's controller from running, or "".
func (k optionalKind) lacks(ctx context.Context, mgr ctrl.Manager, o scheduling.Options) (string, error) {
	allowed, err := may(ctx, mgr.GetClient(), k.Resource.Group, k.Resource.Resource, watchVerbs...)
	if err != nil || !allowed {
		return "permission to get, list and watch it in all namespaces; see examples/cluster/rbac.yaml", err
	}
	if o.Gate != nil {
		return "", nil // The gate waits for the CRD.
	}
	_, err = o.Mapper.KindFor(k.Resource.WithVersion(""))
	if apimeta.IsNoMatchError(err) {
		return "its CRD", nil
	}
	return "", errors.Wrapf(err, "cannot find out whether the CRD %s is installed", k.Resource)
}

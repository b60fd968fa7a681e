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
	"sync"

	"github.com/go-logr/logr"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrlmanager "sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/selfservice"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/shims"
)

// watchSelfService has every replica watch the products and accesses, once the cluster has their XRDs and the
// provider the permission. watchesCRDs is true if the cache has the CRDs.
func watchSelfService(mgr ctrl.Manager, o scheduling.Options, watchesCRDs bool, log logr.Logger) (*selfservice.Cache, error) {
	c, err := dynamic.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return nil, err
	}
	var namespaces client.Reader
	if o.NamespaceLabels {
		namespaces = mgr.GetCache()
	}
	all := selfservice.NewCache(namespaces, o.Clock)

	served := func(ctx context.Context, resource schema.GroupVersionResource) bool {
		if !watchesCRDs {
			_, err := o.Mapper.KindFor(resource)
			return err == nil
		}
		crd := &apiextensionsv1.CustomResourceDefinition{}
		return mgr.GetCache().Get(ctx, client.ObjectKey{Name: resource.GroupResource().String()}, crd) == nil && len(shims.Served(crd)) > 0
	}
	var refused sync.Map
	possible := func(ctx context.Context, resource schema.GroupVersionResource) bool {
		if !served(ctx, resource) {
			return false
		}
		allowed, err := may(ctx, mgr.GetClient(), resource.Group, resource.Resource, watchVerbs...)
		if err != nil {
			return false
		}
		if allowed {
			refused.Delete(resource)
		} else if _, logged := refused.LoadOrStore(resource, true); !logged {
			log.Info("No permission to watch " + resource.GroupResource().String() + ", so their withdrawals wait for Crossplane; to grant it, apply examples/access/roles.yaml")
		}
		return allowed
	}
	if err := mgr.Add(scheduling.EveryReplica(all.Watch(c, possible, log))); err != nil {
		return nil, err
	}
	// Only the leader reports the requests, or they would be counted twice.
	return all, mgr.Add(ctrlmanager.RunnableFunc(func(context.Context) error {
		o.Metrics.ExportWaitingRequests(all.Waiting(o.Reconciles))
		return nil
	}))
}

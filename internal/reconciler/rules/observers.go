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

package rules

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// indexObserves finds the resources whose status shows an object that they do not own, by the object's ID.
const indexObserves = "rules.observes"

// WakeObservers enqueues the observers of an object when a resource becomes its owner, because they no longer see
// it then. An adoption may write nothing to the gateway, so only the next resync or restart would tell them.
func WakeObservers[M resource.ModernManaged](k *scheduling.Kind[M], kube client.Reader) {
	observes := func(mg M) []string {
		if id, owns := shownID(mg); id != "" && !owns {
			return []string{id}
		}
		return nil
	}
	AddIndex(k, indexObserves, observes)
	k.AddWatchByStatus(k.New(), observes, func(ctx context.Context, o client.Object) []reconcile.Request {
		if id, owns := shownID(o); owns {
			return k.Find(ctx, kube, indexObserves, id)
		}
		return nil
	}, predicate.Funcs{
		CreateFunc: func(event.CreateEvent) bool { return false },
		UpdateFunc: func(e event.UpdateEvent) bool {
			was, owned := shownID(e.ObjectOld)
			id, owns := shownID(e.ObjectNew)
			return owns && (!owned || id != was)
		},
		DeleteFunc: func(event.DeleteEvent) bool { return false },
	})
}

func shownID(o client.Object) (id string, owns bool) {
	mg, ok := o.(v1alpha1.Managed)
	if !ok {
		return "", false
	}
	status := mg.CommonStatus()
	return status.ID, *status.Deployed
}

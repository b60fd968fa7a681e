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

package scheduling

import (
	"context"
	"maps"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/fairqueue"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/shims"
)

// Field indexes of every kind of managed resource.
const (
	// IndexSecret finds the managed resources that use a Secret of their own
	// namespace. Its values are namespace/name.
	IndexSecret = "kind.secret"
	// IndexConfig finds the managed resources that use a provider config. Its values are
	// kind/namespace/name.
	IndexConfig = "kind.config"

	// indexDependency finds the provider configs that read a Secret or ConfigMap.
	indexDependency = "config.dependency"
)

func dependencyKey(d connection.Dependency) string {
	return d.Kind + "/" + d.Namespace + "/" + d.Name
}

// IndexConfigs indexes the provider configs by the Secrets and ConfigMaps that they read. It is
// called once per manager, before any kind is set up.
func IndexConfigs(ctx context.Context, indexer client.FieldIndexer) error {
	for _, of := range []client.Object{&v1alpha1.ProviderConfig{}, &v1alpha1.ClusterProviderConfig{}} {
		if err := indexer.IndexField(ctx, of, indexDependency, func(o client.Object) []string {
			var keys []string
			for _, d := range connection.Dependencies(o) {
				keys = append(keys, dependencyKey(d))
			}
			return keys
		}); err != nil {
			return errors.Wrap(err, "cannot index provider configs by their Secrets and ConfigMaps")
		}
	}
	return nil
}

// ConfigsReading returns the provider configs that read a Secret or ConfigMap.
func ConfigsReading(ctx context.Context, c client.Reader, d connection.Dependency) []connection.Ref {
	var refs []connection.Ref
	namespaced := &v1alpha1.ProviderConfigList{}
	if err := c.List(ctx, namespaced, client.MatchingFields{indexDependency: dependencyKey(d)}); err == nil {
		for i := range namespaced.Items {
			refs = append(refs, refTo(&namespaced.Items[i]))
		}
	}
	cluster := &v1alpha1.ClusterProviderConfigList{}
	if err := c.List(ctx, cluster, client.MatchingFields{indexDependency: dependencyKey(d)}); err == nil {
		for i := range cluster.Items {
			refs = append(refs, refTo(&cluster.Items[i]))
		}
	}
	return refs
}

// configKey is the value of IndexConfig for a provider config.
func configKey(ref connection.Ref) string {
	return ref.Kind + "/" + ref.Namespace + "/" + ref.Name
}

func refTo(o client.Object) connection.Ref {
	kind := v1alpha1.ClusterProviderConfigKind
	if _, ok := o.(*v1alpha1.ProviderConfig); ok {
		kind = v1alpha1.ProviderConfigKind
	}
	return connection.Ref{Kind: kind, Namespace: o.GetNamespace(), Name: o.GetName()}
}

// ConfigOf returns the provider config that a managed resource refers to.
func ConfigOf(mg resource.ModernManaged) connection.Ref {
	ref := mg.GetProviderConfigReference()
	if ref == nil {
		return connection.Ref{Kind: v1alpha1.ClusterProviderConfigKind, Name: "default"}
	}
	if ref.Kind == v1alpha1.ClusterProviderConfigKind {
		return connection.Ref{Kind: ref.Kind, Name: ref.Name}
	}
	return connection.Ref{Kind: ref.Kind, Namespace: mg.GetNamespace(), Name: ref.Name}
}

// configChanged accepts changes to a provider config's spec or annotations. It ignores status,
// which changes with every outage, because managed resources notice an outage themselves.
func configChanged() predicate.Predicate {
	return predicate.Or[client.Object](predicate.GenerationChangedPredicate{}, predicate.AnnotationChangedPredicate{})
}

// notInInitialList ignores the objects that exist at startup, when all managed resources are
// reconciled anyway.
func notInInitialList() predicate.Predicate {
	return predicate.Funcs{CreateFunc: func(e event.CreateEvent) bool { return !e.IsInInitialList }}
}

// labelsChanged accepts only label changes. Creates and deletes do not matter, because a
// namespace outlives its contents.
func labelsChanged() predicate.Predicate {
	return predicate.And[client.Object](predicate.LabelChangedPredicate{}, predicate.Funcs{
		CreateFunc: func(event.CreateEvent) bool { return false },
		DeleteFunc: func(event.DeleteEvent) bool { return false },
	})
}

// configKeys returns the configKey of a managed resource's provider config.
func (k *Kind[T]) configKeys(o any) []string {
	if mg, ok := o.(T); ok {
		return []string{configKey(ConfigOf(mg))}
	}
	return nil
}

// index adds the indexes by which the watches find managed resources.
func (k *Kind[T]) index(ctx context.Context, indexer client.FieldIndexer, of client.Object) error {
	if err := indexer.IndexField(ctx, of, IndexConfig, func(o client.Object) []string { return k.configKeys(o) }); err != nil {
		return errors.Wrap(err, "cannot index by provider config")
	}
	if k.Composable != nil {
		if err := indexer.IndexField(ctx, of, indexVeto, vetoKeys); err != nil {
			return errors.Wrap(err, "cannot index by APIProduct and APIAccess")
		}
	}
	return errors.Wrap(indexer.IndexField(ctx, of, IndexSecret, k.SecretKeys), "cannot index by Secret")
}

// SecretKeys are the values of IndexSecret for a managed resource.
func (k *Kind[T]) SecretKeys(o client.Object) []string {
	mg, ok := o.(T)
	if !ok || k.Secrets == nil {
		return nil
	}
	var keys []string
	for _, name := range k.Secrets(mg) {
		keys = append(keys, mg.GetNamespace()+"/"+name)
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

// A Watch declares a kind of Kubernetes object that is an input of managed resources. An event that it accepts
// has a refused write repeated at once, so it must not accept the events that a refused write causes.
type Watch struct {
	Object client.Object

	// Users returns the resources that depend on an object. It is called for both versions of an updated object.
	Users handler.MapFunc

	// Predicates must all accept an event.
	Predicates []predicate.Predicate
}

// AddWatch adds a watch to those that a kind has.
func (k *Kind[T]) AddWatch(o client.Object, users handler.MapFunc, p ...predicate.Predicate) {
	k.Watches = append(k.Watches, Watch{Object: o, Users: users, Predicates: p})
}

// WatchData watches Secrets or ConfigMaps. The cache has only their metadata, so any write counts as a change.
func WatchData(kind string, users handler.MapFunc) Watch {
	return Watch{metadataOf(kind), users, []predicate.Predicate{predicate.ResourceVersionChangedPredicate{}, notInInitialList()}}
}

func metadataOf(coreKind string) client.Object {
	m := &metav1.PartialObjectMetadata{}
	m.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind(coreKind))
	return m
}

// commonWatches returns the watches that all kinds have.
func (r *reconciler[T]) commonWatches() []Watch {
	k, c := r.kind, r.kube
	usersOfConfig := func(ctx context.Context, o client.Object) []reconcile.Request {
		return k.Find(ctx, c, IndexConfig, configKey(refTo(o)))
	}
	data := func(kind string) Watch {
		return WatchData(kind, func(ctx context.Context, o client.Object) (requests []reconcile.Request) {
			if kind == connection.KindSecret {
				// A change to a resource's own Secret counts as a user's edit, and skips the rate limit.
				requests = k.Find(ctx, c, IndexSecret, o.GetNamespace()+"/"+o.GetName())
				r.limiter.grant(fairqueue.ToChange, requests...)
			}
			for _, ref := range ConfigsReading(ctx, c, connection.Dependency{Kind: kind, Namespace: o.GetNamespace(), Name: o.GetName()}) {
				requests = append(requests, k.Find(ctx, c, IndexConfig, configKey(ref))...)
			}
			return requests
		})
	}
	all := []Watch{
		{&v1alpha1.ProviderConfig{}, usersOfConfig, []predicate.Predicate{configChanged()}},
		{&v1alpha1.ClusterProviderConfig{}, usersOfConfig, []predicate.Predicate{configChanged()}},
		data(connection.KindSecret), data(connection.KindConfigMap),
	}
	if r.options.NamespaceLabels {
		// A namespace's labels decide whether it may use a ClusterProviderConfig.
		all = append(all, Watch{metadataOf("Namespace"), func(ctx context.Context, o client.Object) []reconcile.Request {
			return k.list(ctx, c, client.InNamespace(o.GetName()))
		}, []predicate.Predicate{labelsChanged()}})
	}
	return all
}

// Find returns requests for the managed resources that match a field index.
func (k *Kind[T]) Find(ctx context.Context, c client.Reader, index, value string) []reconcile.Request {
	return k.list(ctx, c, client.MatchingFields{index: value})
}

func (k *Kind[T]) list(ctx context.Context, c client.Reader, o client.ListOption) []reconcile.Request {
	return k.Select(ctx, c, func(T) bool { return true }, o)
}

// Select returns requests for the managed resources that match. Match gets the cache's own objects, and must not change them.
func (k *Kind[T]) Select(ctx context.Context, c client.Reader, match func(T) bool, opts ...client.ListOption) (requests []reconcile.Request) {
	l := k.NewList()
	if err := c.List(ctx, l, append(opts, client.UnsafeDisableDeepCopy)...); err != nil {
		return nil // The cache fails only while the provider stops.
	}
	for _, item := range l.GetItems() {
		if mg, ok := item.(T); ok && match(mg) {
			requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(mg)})
		}
	}
	return requests
}

// ReferenceChanged accepts the events that can change how a reference resolves: creates, deletes,
// and changes of labels or status.
func ReferenceChanged() predicate.Predicate {
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		return !maps.Equal(e.ObjectOld.GetLabels(), e.ObjectNew.GetLabels()) || !shims.SameStatus(withoutAttempt(e.ObjectOld), withoutAttempt(e.ObjectNew))
	}}
}

// withoutAttempt returns a copy without the parts of status that each refused write can change: createAttempt, and
// messages that quote the gateway. Two refused resources that watch each other would otherwise retry in a loop.
func withoutAttempt(o client.Object) runtime.Object {
	mg, ok := o.DeepCopyObject().(gatewayv1alpha1.Managed)
	if !ok {
		return o.DeepCopyObject()
	}
	status := mg.CommonStatus()
	if status.CreateAttempt != nil {
		*status.CreateAttempt = nil
	}
	for i := range status.Conditions.Conditions {
		status.Conditions.Conditions[i].Message = ""
	}
	return mg
}

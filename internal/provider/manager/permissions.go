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
	"github.com/go-logr/logr"
	"golang.org/x/time/rate"
	authv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
)

const (
	// permissionInterval is how often the provider checks for the permissions that it needs.
	permissionInterval = time.Second
	// permissionTimeout ends a check that the API server does not answer.
	permissionTimeout = 10 * time.Second
	// optionalPermissionInterval is how often the provider checks for optional permissions.
	optionalPermissionInterval = 10 * time.Second
)

// watchVerbs are the verbs that a cache needs.
var watchVerbs = []string{"get", "list", "watch"}

// may reports whether the provider may use the verbs on a resource in all namespaces.
func may(ctx context.Context, c client.Client, group, resource string, verbs ...string) (bool, error) {
	for _, verb := range verbs {
		r := &authv1.SelfSubjectAccessReview{Spec: authv1.SelfSubjectAccessReviewSpec{ResourceAttributes: &authv1.ResourceAttributes{
			Group: group, Resource: resource, Verb: verb,
		}}}
		if err := c.Create(ctx, r); err != nil {
			return false, errors.Wrapf(err, "cannot find out whether %s may be watched", resource)
		}
		if !r.Status.Allowed {
			return false, nil
		}
	}
	return true, nil
}

// mayWatchCRDs reports whether the provider may watch CRDs. If not, all its CRDs must be
// installed before it starts.
func mayWatchCRDs(ctx context.Context, c client.Client) (bool, error) {
	return may(ctx, c, apiextensionsv1.GroupName, "customresourcedefinitions", watchVerbs...)
}

// mayWatchNamespaces reports whether the provider may read the labels of namespaces. Crossplane
// does not grant this to a package.
func mayWatchNamespaces(ctx context.Context, c client.Client) (bool, error) {
	return may(ctx, c, corev1.GroupName, "namespaces", watchVerbs...)
}

// awaitPermissions waits until the API server says that the provider may read
// ClusterProviderConfigs. Crossplane binds a package's roles only after its Deployment exists, so
// the pod may start first. Until then, checks of other permissions would wrongly fail.
func awaitPermissions(ctx context.Context, cfg *rest.Config, log logr.Logger) error {
	cfg = rest.CopyConfig(cfg)
	cfg.Timeout = permissionTimeout
	c, err := client.New(cfg, client.Options{})
	if err != nil {
		return errors.Wrap(err, "cannot create a client for the API server")
	}
	reminder := rate.Sometimes{Interval: reminderInterval}
	err = wait.PollUntilContextCancel(ctx, permissionInterval, true, func(ctx context.Context) (bool, error) {
		allowed, err := may(ctx, c, v1alpha1.Group, "clusterproviderconfigs", watchVerbs...)
		switch {
		case kerrors.IsUnauthorized(err):
			return false, errors.Errorf("the API server at %s refuses the provider's credentials; check the kubeconfig or the ServiceAccount's token", cfg.Host)
		case err != nil:
			reminder.Do(func() { log.Info("Waiting for the API server", "error", err.Error()) })
		case !allowed:
			reminder.Do(func() {
				log.Info("Waiting for permission to read ClusterProviderConfigs; Crossplane's RBAC manager grants it to a package, and other installations need examples/cluster/rbac.yaml")
			})
		}
		return allowed, nil
	})
	if wait.Interrupted(err) {
		return errors.Wrap(err, "the provider was stopped before it could read ClusterProviderConfigs")
	}
	return err
}

// awaitNamespaces returns a RestartError once the provider may watch namespaces, because only a restart
// adds that watch. It returns nil when the context is done.
func awaitNamespaces(ctx context.Context, c client.Client, log logr.Logger) error {
	err := wait.PollUntilContextCancel(ctx, optionalPermissionInterval, false, func(ctx context.Context) (bool, error) {
		allowed, err := mayWatchNamespaces(ctx, c)
		if err != nil && ctx.Err() == nil {
			log.Error(err, "Cannot check the permission to watch namespaces")
		}
		return allowed, nil
	})
	if wait.Interrupted(err) {
		return nil
	}
	return RestartError{errors.New("permission to watch namespaces was granted")}
}

// clusterID returns the default cluster ID for owner annotations: an identifier that is
// permanent, unique and readable by the provider. It must not depend on optional permissions,
// because annotations at gateways contain it. A package may not read namespaces by default, so it
// uses the UID of a ConfigMap that every API server creates when it first starts.
func clusterID(ctx context.Context, live client.Reader, packaged bool) (string, error) {
	if packaged {
		cm := &metav1.PartialObjectMetadata{}
		cm.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("ConfigMap"))
		err := live.Get(ctx, types.NamespacedName{Namespace: metav1.NamespaceSystem, Name: "extension-apiserver-authentication"}, cm)
		return string(cm.GetUID()), errors.Wrap(err, "cannot read the ConfigMap kube-system/extension-apiserver-authentication, whose UID identifies this cluster; set --cluster-id")
	}
	ns := &corev1.Namespace{}
	err := live.Get(ctx, types.NamespacedName{Name: metav1.NamespaceSystem}, ns)
	if kerrors.IsForbidden(err) {
		return "", errors.Wrap(err, "cannot read the namespace kube-system, whose UID identifies this cluster; grant permission to get namespaces, or set --cluster-id")
	}
	return string(ns.GetUID()), errors.Wrap(err, "cannot read the namespace kube-system, whose UID identifies this cluster; set --cluster-id")
}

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

package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
)

const (
	providerName = "provider-apiplatform"
	accessGroup  = "access.apiplatform.crossplane.io"

	// labelPackage has the name of the Provider on the pods that Crossplane runs.
	labelPackage = "pkg.crossplane.io/provider"
	labelChart   = "helm.sh/chart"

	pageSize = 500
)

// An installation is a provider that a Deployment runs.
type installation struct {
	namespace, serviceAccount string
	// packaged is true if Crossplane installed it.
	packaged bool
}

// installations are the cluster's providers, with the roles that apply in all namespaces. The plugin
// sends only GET requests, so it reads the roles instead of creating a SubjectAccessReview.
type installations struct {
	providers []installation
	roles     []rbacv1.ClusterRole
	bindings  []rbacv1.ClusterRoleBinding
}

// readInstallations returns none if there is no cluster, or if it does not serve APIProducts.
func readInstallations(ctx context.Context, env *command.Env) (found installations, err error) {
	reader, err := connect.Cluster(env)
	if errors.Is(err, connect.ErrNoCluster) {
		return found, nil
	}
	if err != nil {
		return found, err
	}
	// Every user may discover kinds, but few may read XRDs. A refused list shows that the kind exists.
	products := listOf(productKind())
	switch err := reader.List(ctx, products, client.Limit(1)); {
	case meta.IsNoMatchError(err):
		return found, nil
	case err != nil && !kerrors.IsForbidden(err):
		return found, fmt.Errorf("cannot find out whether the cluster has APIProducts: %w", err)
	}
	deployments, err := listAll[appsv1.Deployment](ctx, reader, appsv1.SchemeGroupVersion.WithKind("Deployment"))
	if err != nil {
		return found, err
	}
	if found.providers = providersIn(deployments); len(found.providers) == 0 {
		return found, errors.New("no Deployment with replicas has the provider's image or labels")
	}
	if found.roles, err = listAll[rbacv1.ClusterRole](ctx, reader, rbacv1.SchemeGroupVersion.WithKind("ClusterRole")); err != nil {
		return found, err
	}
	found.bindings, err = listAll[rbacv1.ClusterRoleBinding](ctx, reader, rbacv1.SchemeGroupVersion.WithKind("ClusterRoleBinding"))
	return found, err
}

func productKind() schema.GroupVersionKind {
	return schema.GroupVersionKind{Group: accessGroup, Version: "v1alpha1", Kind: "APIProduct"}
}

// readProducts returns none if there is no cluster, or if it does not serve APIProducts.
func readProducts(ctx context.Context, env *command.Env) ([]unstructured.Unstructured, error) {
	reader, err := connect.Cluster(env)
	if errors.Is(err, connect.ErrNoCluster) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	products, err := listAll[unstructured.Unstructured](ctx, reader, productKind())
	if meta.IsNoMatchError(err) {
		return nil, nil
	}
	return products, err
}

func listOf(kind schema.GroupVersionKind) *unstructured.UnstructuredList {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
	return list
}

// listAll lists a kind that the plugin's scheme lacks, in all namespaces.
func listAll[T appsv1.Deployment | rbacv1.ClusterRole | rbacv1.ClusterRoleBinding | unstructured.Unstructured](ctx context.Context, reader client.Reader, kind schema.GroupVersionKind) ([]T, error) {
	var all []T
	for next := ""; ; {
		page := listOf(kind)
		switch err := reader.List(ctx, page, client.Limit(pageSize), client.Continue(next)); {
		case kerrors.IsForbidden(err):
			return nil, fmt.Errorf("you may not list %ss in the whole cluster", kind.Kind)
		case err != nil:
			return nil, fmt.Errorf("cannot list %ss: %w", kind.Kind, err)
		}
		for _, item := range page.Items {
			var typed T
			if err := runtime.DefaultUnstructuredConverter.FromUnstructured(item.Object, &typed); err != nil {
				return nil, fmt.Errorf("cannot read %s %s: %w", kind.Kind, item.GetName(), err)
			}
			all = append(all, typed)
		}
		if next = page.GetContinue(); next == "" {
			return all, nil
		}
	}
}

// providersIn also goes by labels, because a mirror may give the image another name.
func providersIn(deployments []appsv1.Deployment) (providers []installation) {
	for _, d := range deployments {
		pod := d.Spec.Template
		isProvider := strings.HasSuffix(pod.Labels[labelPackage], providerName) || strings.HasPrefix(pod.Labels[labelChart], providerName+"-") ||
			slices.ContainsFunc(pod.Spec.Containers, hasProviderImage)
		stopped := d.Spec.Replicas != nil && *d.Spec.Replicas == 0
		p := installation{namespace: d.Namespace, serviceAccount: cmp.Or(pod.Spec.ServiceAccountName, "default"), packaged: pod.Labels[labelPackage] != ""}
		if isProvider && !stopped && !slices.Contains(providers, p) {
			providers = append(providers, p)
		}
	}
	return providers
}

func hasProviderImage(c corev1.Container) bool {
	name, _, _ := strings.Cut(path.Base(c.Image), "@")
	name, _, _ = strings.Cut(name, ":")
	return name == providerName
}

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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
)

// OwnerOf returns the Owner that identifies a resource of this cluster.
func (e Env) OwnerOf(mg metav1.Object) record.Owner {
	return record.Owner{Cluster: e.Options.ClusterID, Namespace: mg.GetNamespace(), Name: mg.GetName()}
}

// Neighbour returns the name in a stored owner that is of this cluster and of the reconciled resource's namespace,
// or "". Messages name no other owner, which may be another tenant.
func (e Env) Neighbour(owner string) string {
	if o, _ := record.ParseOwner(owner); o.Cluster == e.Options.ClusterID && o.Namespace == e.Read.Subscriber.Namespace {
		return o.Name
	}
	return ""
}

// OtherCluster returns the cluster in a stored owner that is of another cluster and of the reconciled resource's
// namespace, or "". An owner in another namespace may be another tenant there too.
func (e Env) OtherCluster(owner string) string {
	if o, _ := record.ParseOwner(owner); o.Cluster != e.Options.ClusterID && o.Namespace == e.Read.Subscriber.Namespace {
		return o.Cluster
	}
	return ""
}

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

// Package certificate reconciles Certificates with a gateway's trust store.
//
// The gateway can only list, upload and delete bundles, stores no owner, and never returns the PEM.
// So a bundle's name carries a hash of its owner and a hash of its content (translate.BundleName). Every
// reconcile derives its work from the list alone (decide.go), and an interrupted rotation needs no
// record. The baseline annotation keeps only what the list cannot show (record.go).
//
// A gateway with mutual TLS adds four things. A bundle has a usage, which older gateways drop (usage.go).
// An identity is renewed in place (identity.go). A source of client CAs needs one bundle for each chain
// (desired.go). APIs name bundles, so a deletion has to wait (retire.go, delete.go).
package certificate

import (
	"context"
	"iter"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

type certificate = *v1alpha1.Certificate

const (
	noun = "certificate"

	// indexConfigMap finds the Certificates that read a ConfigMap. Its values are namespace/name.
	indexConfigMap = "certificate.configMap"
)

// A memory carries the state of one Certificate from reconcile to reconcile. A restart loses it.
type memory struct {
	// retirement is the wait before superseded bundles are deleted, and deletion the same wait
	// for the bundles of a deleted Certificate.
	retirement, deletion retirement
}

// Setup adds a controller for Certificates.
func Setup(mgr ctrl.Manager, o scheduling.Options) error {
	k := Kind(mgr.GetClient())
	k.Export = func(all iter.Seq[certificate], _ func() time.Time) { o.Metrics.ExportCertificates(all) }
	return k.Setup(mgr, o)
}

// Kind returns what the manager needs to run the Certificate controller.
func Kind(kube client.Client) *scheduling.Kind[*v1alpha1.Certificate] {
	k := &scheduling.Kind[certificate]{
		GroupVersionKind: v1alpha1.CertificateGroupVersionKind,
		New:              func() certificate { return &v1alpha1.Certificate{} },
		NewList:          func() resource.ManagedList { return &v1alpha1.CertificateList{} },
		Client: func(ctx context.Context, _ certificate, env scheduling.Environment) (managed.TypedExternalClient[certificate], error) {
			shared, err := rules.NewEnv(ctx, env)
			return &external{Env: shared, memory: scheduling.Recall[memory](env.Memory)}, err
		},
		MayOwn: func(mg certificate) bool {
			return mg.Status.Deployed || mg.GetAnnotations()[v1alpha1.AnnotationBaseline] != ""
		},
		Secrets: func(mg certificate) []string {
			if ref := mg.Spec.ForProvider.CertificateSecretRef; ref != nil {
				return []string{ref.Name}
			}
			if ref := mg.Spec.ForProvider.TLSSecretRef; ref != nil {
				return []string{ref.Name}
			}
			return nil
		},
		Withdrawal: func(ctx context.Context, mg certificate, now time.Time) string {
			return unreportedRemoval(ctx, kube, mg, now)
		},
	}
	followConfigMaps(k, kube)
	watchSuccessors(k, kube)
	return k
}

// followConfigMaps reconciles a Certificate when the ConfigMap that it reads changes. Kind.Secrets does the
// same for Secrets.
func followConfigMaps(k *scheduling.Kind[certificate], kube client.Client) {
	k.Index = func(ctx context.Context, indexer client.FieldIndexer) error {
		return indexer.IndexField(ctx, k.New(), indexConfigMap, func(o client.Object) []string {
			if mg, ok := o.(certificate); ok && mg.Spec.ForProvider.CertificateConfigMapRef != nil {
				return []string{mg.GetNamespace() + "/" + mg.Spec.ForProvider.CertificateConfigMapRef.Name}
			}
			return nil
		})
	}
	k.Watches = append(k.Watches, scheduling.WatchData(connection.KindConfigMap, func(ctx context.Context, o client.Object) []reconcile.Request {
		return k.Find(ctx, kube, indexConfigMap, o.GetNamespace()+"/"+o.GetName())
	}))
}

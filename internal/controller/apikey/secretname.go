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

package apikey

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// isSecretOf reports whether the resource has written a Secret for a key.
func isSecretOf(s *corev1.Secret, cr apiKey, id gateway.APIKeyID) bool {
	return connectionsecret.BelongsTo(s, cr, id.Covers(string(s.Data[keyName])) && string(s.Data[keyParentID]) == id.Parent.Handle)
}

func (e *external) mover() connectionsecret.Mover {
	m := connectionsecret.Mover{
		Kube: e.Kube, Resource: e.cr, Kind: v1alpha1.ApiKeyGroupVersionKind, Keys: []string{keyValue, keyNext, keyPrevious}, Preview: e.Preview,
		Belongs: func(s *corev1.Secret) bool {
			l, _ := loadRecords(e.cr) // locate reports the error.
			return isSecretOf(s, e.cr, l.id)
		},
	}
	if ref := e.cr.Spec.ForProvider.APIKeySecretRef; ref != nil {
		m.Source = ref.Name
	}
	return m
}

// moveSecret takes the values to a connection Secret with a new name.
func (e *external) moveSecret(ctx context.Context) error {
	if e.ObserveOnly() {
		return nil
	}
	if connectionsecret.Name(e.cr) != connectionsecret.NameInSpec(e.cr) && e.awaitsSecret(ctx) {
		// The Mover would take the Secret for another's, and have a new value generated.
		scheduling.ReconcileAt(ctx, e.Now().Add(time.Second))
		return nil
	}
	_, _, err := e.mover().Move(ctx)
	if connectionsecret.Name(e.cr) != connectionsecret.NameInSpec(e.cr) {
		scheduling.KeepPolling(ctx)
	}
	return err
}

func (e *external) clearFormerSecrets(ctx context.Context) {
	if !e.ObserveOnly() && e.mover().ClearFormer(ctx, e.cr.Status.Leaks) != nil {
		scheduling.KeepPolling(ctx) // An error would hold up a withdrawal.
	}
}

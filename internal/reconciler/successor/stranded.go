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

package successor

import (
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A hand-over passes the Secrets before the object. If the successor is deleted between the two, as by a second rename,
// the Secrets are stranded: the old resource still has the object, and passes both to its next successor.

// isStranded reports whether an interrupted hand-over has given a Secret to a resource that did not get the object.
func (c Credentials[T]) isStranded(ctx context.Context, kube client.Reader, s *corev1.Secret, old, next T) bool {
	if !slices.Contains(writtenSecretsOf(old), s.Name) || metav1.IsControlledBy(s, next) {
		return false
	}
	related, _ := c.related(ctx, kube, old) // The cache has just answered the same.
	return slices.ContainsFunc(related, func(o T) bool {
		e := c.Evidence(o)
		return metav1.IsControlledBy(s, o) && !e.Owns && !e.Creating
	})
}

// awaitStrandedSecrets keeps a resource without an object until its predecessor has taken back the Secrets of an
// interrupted hand-over. The garbage collector would otherwise delete the only copy of a token or key.
func (c Credentials[T]) awaitStrandedSecrets(ctx context.Context, kube client.Reader, cr T) error {
	if c.Evidence(cr).Owns {
		return nil
	}
	related, err := c.related(ctx, kube, cr)
	for _, old := range related {
		if !isLeaving(old) || !*old.CommonStatus().Deployed {
			continue
		}
		for _, name := range writtenSecretsOf(old) {
			if s, err := readSecret(ctx, kube, cr.GetNamespace(), name); err != nil {
				return err
			} else if metav1.IsControlledBy(s, cr) {
				return scheduling.RetryAfter(errors.Errorf("waiting for the deleted %s %q, whose connection Secret it has; if this lasts, see its conditions", c.Kind.GroupVersionKind.Kind, old.GetName()), time.Second)
			}
		}
	}
	return err
}

// writtenSecretsOf leaves out a Secret that only the spec names, which may be another resource's.
func writtenSecretsOf(cr v1alpha1.Credential) []string {
	status := cr.CredentialStatus()
	return slices.DeleteFunc(append([]string{status.ConnectionSecretName}, status.FormerConnectionSecrets...), func(name string) bool { return name == "" })
}

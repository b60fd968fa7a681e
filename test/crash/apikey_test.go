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

package crash

import (
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

func apiKeyJourneys() []journey {
	return []journey{
		{name: "KeyCreate", about: aKey, anyGeneration: true, creates: true, settled: keyThere, invariant: keyIsStored},
		{name: "KeyRotate", about: aKey, anyGeneration: true, act: rotateKey, writeCount: 2, settled: keyRotated, invariant: keyIsStored},
	}
}

func aKey(c *scene) []resource.ModernManaged {
	k := &gatewayv1alpha1.ApiKey{ObjectMeta: c.named(theName)}
	k.Spec.ManagedResourceSpec = managed()
	k.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: connectionSecret}
	k.Spec.ForProvider.Parent = gatewayv1alpha1.APIKeyParent{Kind: gatewayv1alpha1.RestApiKind, ID: ptr(theAPI)}
	return []resource.ModernManaged{k}
}

func rotateKey(c *scene) {
	c.oldToken, _, _ = c.keyValues()
	mustEdit(c, c.about[0], func(k resource.ModernManaged) {
		meta.AddAnnotations(k, map[string]string{gatewayv1alpha1.AnnotationRotateToken: rotation})
	})
}

// keyValues returns the published value and the value of a rotation in progress.
func (c *scene) keyValues() (current, next string, err error) {
	s := &corev1.Secret{ObjectMeta: c.named(connectionSecret)}
	err = client.IgnoreNotFound(c.get(s))
	return string(s.Data["apiKey"]), string(s.Data["nextApiKey"]), err
}

func (c *scene) hasKeyWith(value string) bool {
	_, ok := c.gw.APIKeyWithValue(value)
	return ok
}

// keyIsStored checks that the gateway has no value that the connection Secret lacks.
func keyIsStored(c *scene) error {
	current, next, err := c.keyValues()
	if err == nil && len(c.gw.APIKeys()) > 0 && !c.hasKeyWith(current) && !c.hasKeyWith(next) {
		return errors.New("the key's value is not in the connection Secret")
	}
	return err
}

func keyThere(c *scene) error {
	current, next, err := c.keyValues()
	if keys := c.gw.APIKeys(); err != nil || len(keys) != 1 || next != "" || !c.hasKeyWith(current) {
		return errors.Errorf("the published value is not that of the only key: %+v, %v", keys, err)
	}
	return all(c.converged(), owns(c.about[0], theName))
}

func keyRotated(c *scene) error {
	if c.hasKeyWith(c.oldToken) {
		return errors.New("the key has its old value")
	}
	return keyThere(c)
}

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
	"net/http"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

func apiKeyJourneys() []journey {
	return []journey{
		{name: "KeyCreate", about: aKey, anyGeneration: true, creates: true, settled: keyThere, invariant: keyIsStored},
		{name: "KeyRotate", about: aKey, anyGeneration: true, act: rotateKey, writeCount: 2, settled: keyRotated, invariant: keyIsStored},
		{name: "KeyOverlap", about: aRotatingKey, anyGeneration: true, rotates: true, there: addGuardedAPI, act: rotateKey, settled: keyReplaced, invariant: publishedKeyPasses},
	}
}

func aKey(c *scene) []resource.ModernManaged {
	k := &gatewayv1alpha1.ApiKey{ObjectMeta: c.named(theName)}
	k.Spec.ManagedResourceSpec = managed()
	k.Spec.WriteConnectionSecretToReference = &xpv2.LocalSecretReference{Name: connectionSecret}
	k.Spec.ForProvider.Parent = gatewayv1alpha1.APIKeyParent{Kind: gatewayv1alpha1.RestApiKind, ID: ptr(theAPI)}
	return []resource.ModernManaged{k}
}

const guardedAPI = "guarded"

func addGuardedAPI(c *scene) {
	c.gw.AddAPI(guardedAPI)
	_, doc := c.gw.Do(http.MethodGet, "/rest-apis/"+guardedAPI, nil)
	spec, _ := doc["spec"].(map[string]any)
	spec["policies"] = []any{map[string]any{"name": "api-key-auth", "version": "v1", "params": map[string]string{"key": "X-API-Key", "in": "header"}}}
	if status, answer := c.gw.Do(http.MethodPut, "/rest-apis/"+guardedAPI, doc); status != http.StatusOK {
		c.t.Fatal(status, answer)
	}
	c.others = c.things()
}

func aRotatingKey(c *scene) []resource.ModernManaged {
	about := aKey(c)
	k, _ := about[0].(*gatewayv1alpha1.ApiKey)
	k.Spec.ForProvider.Parent.ID, k.Spec.Rotation = ptr(guardedAPI), &gatewayv1alpha1.APIKeyRotation{Overlap: &metav1.Duration{Duration: shortOverlap}}
	return about
}

func (c *scene) keyPasses(value string) bool {
	return c.gw.CallWith(emulator.RestAPIs, guardedAPI, value).Status == http.StatusOK
}

func publishedKeyPasses(c *scene) error {
	current, _, err := c.keyValues()
	if err == nil && (!c.keyPasses(current) || len(c.gw.APIKeys()) > 2) {
		return errors.Errorf("a call with the published value is refused, or there is a third key: %+v", c.gw.APIKeys())
	}
	return err
}

func keyReplaced(c *scene) error {
	if c.keyPasses(c.oldToken) {
		return errors.New("a call with the old value passes")
	}
	return all(publishedKeyPasses(c), keyThere(c))
}

func rotateKey(c *scene) {
	c.oldToken, _, _ = c.keyValues()
	framework.Edit(c.t, c.kube, c.about[0], func(k resource.ModernManaged) {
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

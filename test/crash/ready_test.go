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
	"path"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// readyCredentialPasses checks the Subscription or ApiKey whose status a request has stored: if it is
// Ready and grants access, the router accepts the credential in its connection Secret.
//
// The exception is a killed provider's write that arrives after the next provider's read. Only the
// following poll can show that write, so such a test checks only its result.
func (c *scene) readyCredentialPasses(status *http.Request) error {
	if c.straggling.Load() {
		return nil
	}
	object := strings.TrimSuffix(status.URL.Path, "/status")
	switch name := c.named(path.Base(object)); path.Base(path.Dir(object)) {
	case "subscriptions":
		s := &gatewayv1alpha1.Subscription{ObjectMeta: name}
		token, err := c.readyCredential(s, "token")
		if at := s.Status.AtProvider; token != "" && at.Status == "ACTIVE" && !c.gw.LetThrough(at.APIID, token) {
			return errors.New("the Subscription is Ready, but the router refuses its published token")
		}
		return err
	case "apikeys":
		k := &gatewayv1alpha1.ApiKey{ObjectMeta: name}
		value, err := c.readyCredential(k, "apiKey")
		if value != "" && !withdrawal.IsEndedBySpec(k, time.Now()) && !c.routerAccepts(k.Spec.ForProvider.Parent, value) {
			return errors.New("the ApiKey is Ready, but the router refuses its published value")
		}
		return err
	}
	return nil
}

// readyCredential reads a resource, and returns its published credential if the resource is Ready.
func (c *scene) readyCredential(mg resource.ModernManaged, key string) (string, error) {
	if err := c.get(mg); err != nil || mg.GetDeletionTimestamp() != nil || mg.GetCondition(xpv2.TypeReady).Status != corev1.ConditionTrue || mg.GetWriteConnectionSecretToReference() == nil {
		return "", client.IgnoreNotFound(err)
	}
	s := &corev1.Secret{ObjectMeta: c.named(mg.GetWriteConnectionSecretToReference().Name)}
	if err := c.get(s); err != nil || !metav1.IsControlledBy(s, mg) {
		return "", client.IgnoreNotFound(err)
	}
	return string(s.Data[key]), nil
}

// routerAccepts also asks for the key itself, because a parent without api-key-auth admits any value.
func (c *scene) routerAccepts(parent gatewayv1alpha1.APIKeyParent, value string) bool {
	if parent.Kind != gatewayv1alpha1.RestApiKind || parent.ID == nil {
		return c.hasKeyWith(value)
	}
	return c.hasKeyWith(value) && c.gw.CallWith(emulator.RestAPIs, *parent.ID, value).Status == http.StatusOK
}

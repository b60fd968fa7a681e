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

package gatewaysecrets

import (
	"context"
	"crypto/rand"
	"fmt"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Removal ends a secret in a way that lets the gateway start again. The gateway deletes any secret
// on request, and then fails to start if an artifact uses the secret.
type Removal struct {
	handle string
	// possibleUsers keep the secret from being deleted.
	possibleUsers []string
}

// DecideRemoval returns an error that names the users of a secret, if it is known to have any.
// Documents must come from a live list or from PossibleSecretUsers. Deleting says whether the owning
// resource is being deleted.
func DecideRemoval(handle string, documents []gateway.Document, deleting bool) (Removal, error) {
	known, possible := translate.SecretUsers(handle, documents)
	if len(known) == 0 {
		return Removal{handle: handle, possibleUsers: possible}, nil
	}
	wayOut := "delete them or give them another secret"
	if deleting {
		wayOut += ", or remove Delete from spec.managementPolicies to leave the secret at the gateway"
	}
	return Removal{}, fmt.Errorf("the secret %q is in use at the gateway, which could not start without it: %s; %s", handle, strings.Join(known, ", "), wayOut)
}

// Warning returns the event for a secret that is to be left at the gateway, or nil.
func (r Removal) Warning() *event.Event {
	if len(r.possibleUsers) == 0 {
		return nil
	}
	return new(event.Warning("SecretOverwritten", fmt.Errorf("the secret %q gets a random value and stays at the gateway, which could not start without it if one of these uses it: %s; delete the secret by hand if none does",
		r.handle, strings.Join(r.possibleUsers, ", "))))
}

// Do deletes or overwrites the secret. The new value is random, because a user may take it for a password.
func (r Removal) Do(ctx context.Context, c *gateway.Client) (err error) {
	if len(r.possibleUsers) == 0 {
		err = c.DeleteManagedSecret(ctx, r.handle)
	} else {
		_, err = c.UpdateManagedSecret(ctx, r.handle, gateway.ManagedSecretWrite{DisplayName: "Retired", Description: translate.RetiredDescription, Value: gateway.Secret(rand.Text())})
	}
	if gateway.IsNotFound(err) {
		return nil
	}
	return err
}

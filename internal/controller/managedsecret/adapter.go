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

package managedsecret

import (
	"context"
	"regexp"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewaysecrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
)

const valueField = "spec.forProvider.valueSecretRef"

// notInDisplayName matches the characters that a handle may have, and a display name may not.
var notInDisplayName = regexp.MustCompile(`[^a-zA-Z0-9\-_. ]`)

type adapter struct {
	lifecycle.Env

	// removal is the result of CheckDelete, for Delete.
	removal gatewaysecrets.Removal
	// value is the result of Desired, for Update.
	value gatewaysecrets.Value
}

var (
	_ lifecycle.Replacer[managed, object] = (*adapter)(nil)
	_ lifecycle.DeleteChecker[object]     = (*adapter)(nil)
	_ lifecycle.UseChecker[object]        = (*adapter)(nil)
)

func (a *adapter) Desired(ctx context.Context, mg managed, in lifecycle.Input[object]) (lifecycle.Desired[body], error) {
	p := mg.Spec.ForProvider
	if p.DisplayName == "" {
		p.DisplayName = notInDisplayName.ReplaceAllString(in.Handle, "-")
	}
	var value gatewaysecrets.Value
	// Without the management policy Update, do not compare the value of a secret that has no owner. The
	// condition Drifted would let a user test guesses of that value.
	if p.ValueSecretRef != nil && (in.Observed == nil || a.Policies.ShouldUpdate() || a.Identify(in.Observed).Owner != "") {
		var err error
		if value, err = gatewaysecrets.Read(ctx, a.Kube, mg.GetNamespace(), valueField, *p.ValueSecretRef, in.Observed); err != nil {
			return lifecycle.Desired[body]{}, err
		}
	}
	a.value = value
	return lifecycle.Desired[body]{State: translate.ManagedSecret(in.Handle, p, value.Secret, in.Owner), Inputs: value.Version, Notes: value.Notes}, nil
}

func (*adapter) Identify(observed *object) lifecycle.Identity {
	_, owner := translate.SplitSecretDescription(observed.Description)
	return lifecycle.Identity{ID: observed.Name, Owner: owner, CreatedAt: observed.Status.CreatedAt, UpdatedAt: observed.Status.UpdatedAt}
}

func (*adapter) Diff(desired body, observed *object) ([]string, error) {
	return translate.DiffManagedSecret(desired, observed), nil
}

func (*adapter) UnknownFields(_ managed, observed *object) []string { return observed.Unknown }

func (*adapter) UnknownFieldsPolicy(mg managed) v1alpha1.UnknownFieldsPolicy {
	return mg.Spec.UnknownFields
}

func (a *adapter) Describe(_ managed, desired body, observed *object) lifecycle.Description[object] {
	after, w := translate.DescribeManagedSecret(desired, observed)
	after.Status.UpdatedAt = a.Now() // The secret's users are written again when this time changes.
	return lifecycle.Description[object]{Write: w, After: after}
}

func (*adapter) SetAtProvider(mg managed, observed *object, p lifecycle.Provenance) {
	if observed == nil {
		mg.Status.AtProvider = v1alpha1.ManagedSecretObservation{}
		return
	}
	mg.Status.AtProvider = v1alpha1.ManagedSecretObservation{
		ID: observed.Name, DisplayName: observed.DisplayName,
		GatewayID: p.GatewayID, Endpoint: p.Endpoint, Origin: p.Origin,
		CreatedAt: conditions.Seconds(p.CreatedAt), CreationStamp: conditions.Microseconds(p.CreatedAt),
		UpdatedAt: conditions.Seconds(observed.Status.UpdatedAt), UpdateStamp: conditions.Microseconds(observed.Status.UpdatedAt),
	}
}

// Get refuses the handles that the provider reserves for the secrets of APIs and other artifacts. It reports a
// retired secret as absent: such a secret was overwritten with a random value in place of a deletion.
func (a *adapter) Get(ctx context.Context, read connection.ReadOptions, handle string) (*object, error) {
	if strings.HasPrefix(strings.ToLower(handle), translate.OwnSecretPrefix) { // SQL Server ignores case.
		return nil, &gateway.Error{
			Kind: gateway.KindManagedSecret, Verb: gateway.VerbGet, ID: handle, Reason: gateway.ReasonUnsafeID,
			Message: "handles that begin with " + translate.OwnSecretPrefix + " are reserved for the provider; choose another handle with the annotation crossplane.io/external-name",
		}
	}
	observed, err := a.Gateway.ObserveManagedSecret(ctx, read, handle)
	if err == nil && translate.IsRetiredSecret(observed) {
		return nil, &gateway.Error{Kind: gateway.KindManagedSecret, Verb: gateway.VerbGet, ID: handle, Reason: gateway.ReasonNotFound, Message: "the secret is retired"}
	}
	return observed, err
}

// Create creates the secret. If a retired secret has the handle, Create overwrites that secret instead.
func (a *adapter) Create(ctx context.Context, desired body) (*object, error) {
	created, err := a.Gateway.CreateManagedSecret(ctx, desired)
	if !gateway.IsConflict(err) {
		return created, err
	}
	if existing, getErr := a.Gateway.GetManagedSecret(ctx, desired.Name); getErr == nil && translate.IsRetiredSecret(existing) {
		return a.Gateway.UpdateManagedSecret(ctx, desired.Name, desired)
	}
	return nil, err
}

func (a *adapter) Update(ctx context.Context, mg managed, desired body, observed *object) (*object, error) {
	if !observed.HasValue(desired.Value) {
		a.value.Settle(ctx)
		if err := gatewaysecrets.CheckUsers(ctx, a.Env, valueField, desired.Name, desired.Value); err != nil {
			return nil, err
		}
		if err := a.awaitBackends(ctx, mg, desired.Name); err != nil {
			return nil, err
		}
	}
	return a.Gateway.UpdateManagedSecret(ctx, desired.Name, desired)
}

// CheckDelete blocks the deletion of a secret that an artifact uses, because the gateway could not start
// without the secret. A failed list of the artifacts blocks the deletion too.
func (a *adapter) CheckDelete(ctx context.Context, observed *object) (*event.Event, error) {
	documents, err := a.Gateway.DocumentsIfSecretMayBeUsed(ctx, a.Read, observed.Name)
	if err != nil {
		return nil, err
	}
	if translate.OnlySoftDeletedNeed(gateway.KindManagedSecret, observed.Name, documents) {
		return nil, lifecycle.ErrUsedByLeftovers
	}
	a.removal, err = gatewaysecrets.DecideRemoval(observed.Name, documents, true)
	return a.removal.Warning(), lifecycle.InUse(err)
}

func (a *adapter) InUse(ctx context.Context, observed *object) (bool, error) {
	documents, err := a.Gateway.ListDocuments(ctx)
	known, _ := translate.SecretUsers(observed.Name, documents)
	return len(known) > 0, err
}

func (a *adapter) Delete(ctx context.Context, _ *object) error {
	return a.removal.Do(ctx, a.Gateway.Client)
}

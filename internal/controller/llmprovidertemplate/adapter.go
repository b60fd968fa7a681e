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

package llmprovidertemplate

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

type adapter struct{ lifecycle.Env }

var (
	_ lifecycle.Validator[managed, object, body] = adapter{}
	_ lifecycle.Replacer[managed, object]        = adapter{}
	_ lifecycle.DeleteChecker[object]            = adapter{}
	_ lifecycle.UseChecker[object]               = adapter{}
)

func (adapter) Desired(_ context.Context, mg managed, in lifecycle.Input[object]) (lifecycle.Desired[body], error) {
	state, err := translate.LLMProviderTemplate(in.Handle, mg.Spec.ForProvider, in.Owner)
	return lifecycle.Desired[body]{State: state, Notes: specnote.Texts(specnote.OfTemplate(state.Spec))}, err
}

func (adapter) Identify(observed *object) lifecycle.Identity {
	id := lifecycle.Identity{ID: observed.Metadata.Name, Owner: observed.Metadata.Annotations[v1alpha1.AnnotationOwner]}
	if s := observed.Status; s != nil {
		id.CreatedAt, id.UpdatedAt = s.CreatedAt, s.UpdatedAt
	}
	return id
}

func (adapter) Diff(desired body, observed *object) ([]string, error) {
	return translate.DiffLLMProviderTemplate(desired, observed)
}

func (adapter) Describe(_ managed, desired body, observed *object) lifecycle.Description[object] {
	after, w := translate.DescribeLLMProviderTemplate(desired, observed)
	return lifecycle.Description[object]{Write: w, After: after}
}

func (a adapter) SetAtProvider(mg managed, observed *object, p lifecycle.Provenance) {
	if observed == nil {
		mg.Status.AtProvider = v1alpha1.LlmProviderTemplateObservation{}
		return
	}
	s := observed.Spec
	mg.Status.AtProvider = v1alpha1.LlmProviderTemplateObservation{
		ID: observed.Metadata.Name, DisplayName: s.DisplayName, GroupID: s.GroupID, Version: s.Version, ManagedBy: s.ManagedBy,
		Revision:  translate.TemplateRevision(observed),
		BuiltIn:   translate.IsBuiltInTemplate(observed.Metadata.Name, observed),
		GatewayID: p.GatewayID, Endpoint: p.Endpoint, Origin: p.Origin, UnknownFields: a.UnknownFields(mg, observed),
		CreatedAt: conditions.Seconds(p.CreatedAt), CreationStamp: conditions.Microseconds(p.CreatedAt),
		UpdatedAt: conditions.Seconds(a.Identify(observed).UpdatedAt),
	}
}

func (adapter) UnknownFields(mg managed, observed *object) []string {
	return translate.UnknownTemplateFields(mg.Spec.ForProvider, observed)
}

func (adapter) UnknownFieldsPolicy(mg managed) v1alpha1.UnknownFieldsPolicy {
	return mg.Spec.UnknownFields
}

// Get returns a problem for a built-in template unless the resource only observes, so that no resource can
// adopt such a template. The gateway would accept an update, and undo it at its next start.
func (a adapter) Get(ctx context.Context, read connection.ReadOptions, handle string) (*object, error) {
	observed, err := a.Gateway.ObserveLLMProviderTemplate(ctx, read, handle)
	if translate.IsBuiltInTemplate(handle, observed) && !a.ObserveOnly() {
		return nil, rules.Problemf(v1alpha1.ReasonRefused, "the template %q is built into the gateway and can only be observed; "+
			"set spec.managementPolicies to [Observe], or choose another handle with the annotation crossplane.io/external-name", handle).Final()
	}
	return observed, err
}

func (a adapter) Create(ctx context.Context, desired body) (*object, error) {
	return a.Gateway.CreateLLMProviderTemplate(ctx, desired)
}

func (a adapter) Update(ctx context.Context, _ managed, desired body, observed *object) (*object, error) {
	updated, err := a.Gateway.UpdateLLMProviderTemplate(ctx, desired.Name, translate.KeepGroupAndVersion(desired, observed))
	if err != nil {
		return nil, err
	}
	return updated, lifecycle.CheckOptIns(desired.Spec, updated.Spec)
}

func (a adapter) Delete(ctx context.Context, observed *object) error {
	return a.Gateway.DeleteLLMProviderTemplate(ctx, observed.Metadata.Name)
}

// Validate refuses a change that the gateway cannot make, or that the provider config forbids.
func (a adapter) Validate(_ context.Context, mg managed, desired body, observed *object) error {
	if field, want, has := translate.ImmutableTemplateField(desired.Spec, observed); field != "" {
		return rules.Problemf(v1alpha1.ReasonImmutableField, "spec.forProvider.%s is %q, but the gateway has %q and cannot change it; "+
			"restore the value, or create another LlmProviderTemplate with another handle", field, want, has).Final()
	}
	if desired.Spec.ManagedBy == translate.BuiltInManager {
		// If the template lost its owner annotation, the provider would mistake it for a built-in template.
		return rules.Problemf(v1alpha1.ReasonRefused, "spec.forProvider.managedBy is %q, which marks the gateway's built-in templates; remove the field, or choose another value", translate.BuiltInManager).Final()
	}
	path, err := translate.LLMProviderTemplateExpression(desired.Spec)
	if err != nil || path == "" || !a.Target.ExpressionsDenied {
		return err
	}
	config := scheduling.ConfigOf(mg)
	return &rules.Problem{Reason: v1alpha1.ReasonRefused, Message: translate.ExpressionDenied(path, config.Kind, config.Name)}
}

// CheckDelete blocks the deletion of a template that an LLM provider or proxy uses. The gateway would delete the
// template, and then fail at its next start. The users are listed live, and a failed list blocks the deletion too.
func (a adapter) CheckDelete(ctx context.Context, observed *object) (*event.Event, error) {
	blocked, err := a.findUsers(ctx, observed.Metadata.Name)
	if err != nil || blocked == "" {
		return nil, err
	}
	// After a failed list, the deletion waits and asks again.
	if documents, err := a.Gateway.ListDocuments(ctx); err == nil && translate.OnlySoftDeletedNeed(gateway.KindLLMProviderTemplate, observed.Metadata.Name, documents) {
		return nil, lifecycle.ErrUsedByLeftovers
	}
	// Poll, because no watch event reports the deletion of a user that has no managed resource.
	return nil, scheduling.RetryAfter(lifecycle.InUse(errors.New(blocked)), a.Options.PollInterval)
}

func (a adapter) InUse(ctx context.Context, observed *object) (bool, error) {
	blocked, err := a.findUsers(ctx, observed.Metadata.Name)
	return blocked != "", err
}

// findUsers returns the message for a template that is in use, or "".
func (a adapter) findUsers(ctx context.Context, handle string) (string, error) {
	providers, err := a.Gateway.LLMProviders().List(ctx)
	if blocked := describeUsers("LLM providers", handle, providers, translate.TemplateUsers); err != nil || blocked != "" {
		return blocked, err
	}
	proxies, err := a.Gateway.LLMProxies().List(ctx)
	return describeUsers("LLM proxies", handle, proxies, translate.InboundTemplateUsers), err
}

func describeUsers[S gateway.ArtifactSpec[S]](plural, handle string, all []gateway.Artifact[S], usersOf func(string, []gateway.Artifact[S]) []string) string {
	users := usersOf(handle, all)
	if len(users) == 0 {
		return ""
	}
	return fmt.Sprintf("the template is in use by %s at the gateway: %s; delete them or give them another template, "+
		"or remove Delete from spec.managementPolicies to leave the template at the gateway", plural, strings.Join(users, ", "))
}

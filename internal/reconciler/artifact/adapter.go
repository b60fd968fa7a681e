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

package artifact

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/gatewaysecrets"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/lifecycle"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/routeguard"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// Fields point into a managed resource whose spec.forProvider has the type P.
type Fields[P any] struct {
	AdoptionPolicy v1alpha1.HandleAdoptionPolicy
	UnknownFields  v1alpha1.UnknownFieldsPolicy
	ForProvider    *P
	// Common is the part of ForProvider that the kinds share.
	Common *v1alpha1.ArtifactParameters

	Conditions    *xpv2.ConditionedStatus
	Deployed      *bool
	CreateAttempt **v1alpha1.CreateAttempt
	AtProvider    *v1alpha1.ArtifactObservation
}

// Define adds to a kind's definition the parts that follow from its fields.
func Define[M resource.ModernManaged, P any](d lifecycle.Definition[M], fields func(M) Fields[P]) lifecycle.Definition[M] {
	d.Adopts = func(mg M) bool { return fields(mg).AdoptionPolicy == v1alpha1.HandleAdoptionTakeover }
	d.Name = func(mg M) string { return fields(mg).Common.DisplayName + "/" + fields(mg).Common.Version }
	d.Secrets = func(mg M) []string { return gatewaysecrets.SecretNames(fields(mg).ForProvider) }
	d.RemoveCompanions = gatewaysecrets.Remove
	d.Status = func(mg M) lifecycle.Status {
		f := fields(mg)
		at := f.AtProvider
		return lifecycle.Status{
			Conditions: f.Conditions, Deployed: f.Deployed, CreateAttempt: f.CreateAttempt,
			ID: at.ID, Endpoint: at.Endpoint, GatewayID: at.GatewayID, Name: at.DisplayName + "/" + at.Version,
			Origin: at.Origin, CreationStamp: at.CreationStamp, UpdatedAt: at.UpdatedAt,
		}
	}
	return d
}

// An Adapter implements lifecycle.Adapter except for Desired, and also lifecycle.Validator,
// Assessor, Diagnoser and Replacer. S is the gateway's spec.
type Adapter[M resource.ModernManaged, P any, S gateway.ArtifactSpec[S]] struct {
	lifecycle.Env

	Noun   string
	Fields func(M) Fields[P]

	// Changes compares a body with an object. The default is translate.ArtifactChanges.
	Changes func(w gateway.ArtifactWrite[S], observed *gateway.Artifact[S]) ([]translate.Change, error)

	// BeforeUpdate adapts the body of an update to the object that it replaces. Optional.
	BeforeUpdate func(w gateway.ArtifactWrite[S], observed *gateway.Artifact[S]) gateway.ArtifactWrite[S]
}

func (a Adapter[M, P, S]) calls() gateway.Artifacts[S] {
	return gateway.ArtifactsOf[S](a.Gateway.Client)
}

func (a Adapter[M, P, S]) routes() routeguard.Guard[S] {
	return routeguard.Guard[S]{Env: a.Env, Noun: a.Noun}
}

// Assess returns a problem if the object shares a route with another or has the policy
// mtls-auth. The gateway stores that policy on any kind, but asks only a REST API's callers for a certificate.
func (a Adapter[M, P, S]) Assess(ctx context.Context, _ M, _ gateway.ArtifactWrite[S], observed *gateway.Artifact[S]) (string, *rules.Problem) {
	if p := a.routes().Assess(ctx, observed); p != nil || observed == nil || !observed.Routed().Deployed {
		return "", p
	}
	for _, o := range observed.Spec.Served() {
		if slices.ContainsFunc(o.Policies, func(p gateway.Policy) bool { return p.Name == translate.PolicyMutualTLS }) {
			return "", rules.Problemf(v1alpha1.ReasonRefused, "the %s at the gateway has the policy mtls-auth, which is supported only on a RestApi, and can refuse callers with a valid certificate; "+
				"replace the policy with another, such as api-key-auth or jwt-auth", a.Noun)
		}
	}
	return "", nil
}

// Get implements lifecycle.Adapter.
func (a Adapter[M, P, S]) Get(ctx context.Context, read connection.ReadOptions, handle string) (*gateway.Artifact[S], error) {
	return connection.ObserveArtifact[S](ctx, a.Gateway, read, handle)
}

// Identify implements lifecycle.Adapter.
func (Adapter[M, P, S]) Identify(observed *gateway.Artifact[S]) lifecycle.Identity {
	id := lifecycle.Identity{ID: observed.Metadata.Name, Owner: observed.Metadata.Annotations[v1alpha1.AnnotationOwner], SoftDeleted: translate.IsSoftDeletedArtifact(observed)}
	id.FormerAddress = translate.FormerAddress(observed)
	if s := observed.Status; s != nil {
		id.CreatedAt, id.UpdatedAt = s.CreatedAt, s.UpdatedAt
	}
	return id
}

func (a Adapter[M, P, S]) changes(desired gateway.ArtifactWrite[S], observed *gateway.Artifact[S]) ([]translate.Change, error) {
	if a.Changes != nil {
		return a.Changes(desired, observed)
	}
	return translate.ArtifactChanges(desired, observed)
}

// Diff implements lifecycle.Adapter.
func (a Adapter[M, P, S]) Diff(desired gateway.ArtifactWrite[S], observed *gateway.Artifact[S]) ([]string, error) {
	return translate.FirstDifferences(a.changes(desired, observed))
}

// Describe implements lifecycle.Adapter.
func (a Adapter[M, P, S]) Describe(_ M, desired gateway.ArtifactWrite[S], observed *gateway.Artifact[S]) lifecycle.Description[gateway.Artifact[S]] {
	after, w := translate.DescribeArtifact(desired, observed, a.changes)
	return lifecycle.Description[gateway.Artifact[S]]{Write: w, After: after}
}

// SetAtProvider fills the part of status.atProvider that the kinds share.
func (a Adapter[M, P, S]) SetAtProvider(mg M, observed *gateway.Artifact[S], p lifecycle.Provenance) {
	at := a.Fields(mg).AtProvider
	if observed == nil {
		*at = v1alpha1.ArtifactObservation{}
		return
	}
	spec := observed.Spec.Summary()
	*at = v1alpha1.ArtifactObservation{
		ID: observed.Metadata.Name, DisplayName: spec.DisplayName, Version: spec.Version,
		Context: spec.ResolvedContext(), Hosts: translate.Hosts(&gateway.Vhosts{Main: spec.Vhost}),
		GatewayID: p.GatewayID, Endpoint: p.Endpoint, Origin: p.Origin, UnknownFields: a.UnknownFields(mg, observed),
		CreatedAt: conditions.Seconds(p.CreatedAt), CreationStamp: conditions.Microseconds(p.CreatedAt),
	}
	if s := observed.Status; s != nil {
		at.State, at.UpdatedAt, at.DeployedAt = s.State, conditions.Seconds(s.UpdatedAt), conditions.Seconds(s.DeployedAt)
	}
	connection.ReportSpec(a.Gateway, observed)
}

// UnknownFields implements lifecycle.Replacer.
func (a Adapter[M, P, S]) UnknownFields(mg M, observed *gateway.Artifact[S]) []string {
	return translate.UnknownFields(a.Fields(mg).ForProvider, observed)
}

// UnknownFieldsPolicy implements lifecycle.Replacer.
func (a Adapter[M, P, S]) UnknownFieldsPolicy(mg M) v1alpha1.UnknownFieldsPolicy {
	return a.Fields(mg).UnknownFields
}

// Delete implements lifecycle.Adapter.
func (a Adapter[M, P, S]) Delete(ctx context.Context, observed *gateway.Artifact[S]) error {
	return a.calls().Delete(ctx, observed.Metadata.Name)
}

// Validate refuses an object that the provider config forbids, that the gateway would not take or not
// serve, or that would take another object's route. It runs before the object's secrets are written.
func (a Adapter[M, P, S]) Validate(ctx context.Context, mg M, desired gateway.ArtifactWrite[S], observed *gateway.Artifact[S]) error {
	if a.calls().Kind().NeedsDNSHandle() && len(validation.IsDNS1123Subdomain(desired.Name)) > 0 {
		return rules.Problemf(v1alpha1.ReasonRefused, "the handle %q of an %s must have only lower-case letters, digits, hyphens and dots; change the annotation crossplane.io/external-name", desired.Name, a.Noun)
	}
	if fields := a.calls().Unsupported(desired); len(fields) > 0 {
		texts := make([]string, len(fields))
		for i, f := range fields {
			texts[i] = "spec.forProvider." + strings.TrimPrefix(f.Field, "spec.") + ": " + f.Message
		}
		return rules.Problemf(v1alpha1.ReasonRefused, "gateway 1.1.0 does not support these fields; upgrade the gateway to 1.2.0, or change them: %s", strings.Join(texts, "; "))
	}
	if spec := desired.Spec.Summary(); spec.DeploymentState != gateway.StateUndeployed {
		if why := translate.MixedSchemes(spec.UpstreamDefinitions); why != "" {
			return &rules.Problem{Reason: v1alpha1.ReasonRefused, Message: why}
		}
	}
	if path := translate.ClearAuthSecret(desired.Spec); path != "" {
		return rules.Problemf(v1alpha1.ReasonRefused, "%s looks like a secret, which the gateway would store unencrypted; put the value into a Secret, and write {valueFrom: {secretKeyRef: {name: …, key: …}}}", path)
	}
	if path := translate.EmptyAuthParams(desired.Spec); path != "" {
		return rules.Problemf(v1alpha1.ReasonRefused, "%s is empty; write all parameters of the login there, because the gateway does not return those that it has", path)
	}
	if err := gatewaysecrets.CheckExpressions(a.Env, mg, a.Fields(mg).ForProvider); err != nil {
		return err
	}
	return a.routes().Check(ctx, desired, observed)
}

// Diagnose finds out whether a write failed on a taken name. For an update, the gateway reports that
// as 404 for an MCP proxy and as 500 for an LLM proxy.
func (a Adapter[M, P, S]) Diagnose(ctx context.Context, mg M, observed *gateway.Artifact[S], err error) *rules.Problem {
	p := a.Fields(mg).Common
	if gateway.IsConflict(err) {
		return a.routes().NameTaken(ctx, p.DisplayName, p.Version)
	}
	failure := gateway.AsError(err)
	if observed == nil || failure == nil || !failure.Envelope || failure.HTTPStatus != http.StatusNotFound && failure.HTTPStatus != http.StatusInternalServerError {
		return nil
	}
	if taken, _ := a.nameIsTaken(ctx, mg, observed.Metadata.Name); taken { // The write's own error will do.
		return a.routes().NameTaken(ctx, p.DisplayName, p.Version)
	}
	return nil
}

func (a Adapter[M, P, S]) nameIsTaken(ctx context.Context, mg M, ownHandle string) (bool, error) {
	p := a.Fields(mg).Common
	listed, err := a.calls().List(ctx)
	return slices.ContainsFunc(listed, func(other gateway.Artifact[S]) bool {
		spec := other.Spec.Summary()
		return other.Metadata.Name != ownHandle && spec.DisplayName == p.DisplayName && spec.Version == p.Version
	}), err
}

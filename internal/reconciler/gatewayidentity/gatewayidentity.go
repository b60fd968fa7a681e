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

// Package gatewayidentity identifies the gateway that a reconcile talks to, and detects that an endpoint
// leads to a different gateway than before.
package gatewayidentity

import (
	"cmp"
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Target is the gateway of one reconcile.
type Target struct {
	// Endpoint is normalised.
	Endpoint string
	// GatewayID is the ID that the gateway reports, or empty if unknown.
	GatewayID string
	// Identified is true if the gateway reported its ID during this reconcile.
	Identified bool
	// Accepted is true if the provider config's accept-gateway annotation confirms this endpoint.
	Accepted bool
	// Timeout is the timeout of one request.
	Timeout time.Duration
	// ExpressionsDenied is true if the provider config forbids template expressions.
	ExpressionsDenied bool
	// CertificatesAllowed is true if the provider config allows Certificates.
	CertificatesAllowed bool

	// EventPollInterval is zero unless the provider config sets it.
	EventPollInterval time.Duration
}

// Of returns the Target of a connection. If the provider config is gone, as it may be during a
// deletion, the gateway is not accepted and expressions are denied.
func Of(ctx context.Context, c client.Reader, gw *connection.Gateway) (Target, error) {
	t := Target{Endpoint: gw.Endpoint().String(), GatewayID: gw.GatewayID(), Timeout: gw.Timeout()}
	err := t.readConfig(ctx, c, gw.Ref())
	return t, err
}

// readConfig sets the fields that come from the provider config.
func (t *Target) readConfig(ctx context.Context, c client.Reader, ref connection.Ref) error {
	t.ExpressionsDenied = true
	key := types.NamespacedName{Namespace: ref.Namespace, Name: ref.Name}

	namespaced, cluster := &v1alpha1.ProviderConfig{}, &v1alpha1.ClusterProviderConfig{}
	var config client.Object = namespaced
	settings := &namespaced.Spec.ConnectionSettings
	if ref.Kind == v1alpha1.ClusterProviderConfigKind {
		config, settings = cluster, &cluster.Spec.ConnectionSettings
	}
	if err := c.Get(ctx, key, config); err != nil {
		return resource.IgnoreNotFound(err)
	}
	t.ExpressionsDenied = settings.TemplateExpressions == v1alpha1.TemplateExpressionsDeny
	t.CertificatesAllowed = settings.Certificates == v1alpha1.CertificatesAllow
	if g := settings.Gateway; g != nil && g.EventPollInterval != nil {
		t.EventPollInterval = g.EventPollInterval.Duration
	}
	confirmed, err := gateway.ParseEndpoint(config.GetAnnotations()[v1alpha1.AnnotationAcceptGateway])
	t.Accepted = err == nil && confirmed.String() == t.Endpoint
	return nil
}

// defaultEventPoll is the default of the gateway's setting event_hub.poll_interval.
const defaultEventPoll = 3 * time.Second

// EventPoll returns how often the gateway's router learns of changed subscriptions.
func (t Target) EventPoll() time.Duration { return cmp.Or(t.EventPollInterval, defaultEventPoll) }

// Identify reads the gateway's current ID from its list of plans. A 404 carries no ID, so it may
// come from a different gateway than the recorded one, at the same endpoint. A gateway that has
// no plans, or refuses to list them, stays unidentified.
func (t *Target) Identify(ctx context.Context, gw PlanLister, recorded string) error {
	if t.Accepted || recorded == "" {
		// The ID would not change any decision.
		return nil
	}
	listed, err := gw.ListSubscriptionPlans(ctx)
	if r := gateway.ReasonOf(err); r == gateway.ReasonForbidden || r == gateway.ReasonNotFound || r == gateway.ReasonBadAnswer {
		return nil
	}
	t.IdentifyFrom(listed)
	return err
}

// IdentifyFrom takes the gateway's ID from a list of its plans.
func (t *Target) IdentifyFrom(listed []gateway.SubscriptionPlan) {
	if len(listed) > 0 && listed[0].GatewayID != "" {
		t.GatewayID, t.Identified = listed[0].GatewayID, true
	}
}

// A PlanLister lists plans, which carry the gateway's ID.
type PlanLister interface {
	ListSubscriptionPlans(ctx context.Context) ([]gateway.SubscriptionPlan, error)
}

// Shared lets the deletions of a burst share the list that identifies the gateway.
func Shared(gw *connection.Gateway, read connection.ReadOptions) PlanLister {
	return sharedPlans{gw, read}
}

type sharedPlans struct {
	gateway *connection.Gateway
	read    connection.ReadOptions
}

func (p sharedPlans) ListSubscriptionPlans(ctx context.Context) ([]gateway.SubscriptionPlan, error) {
	return p.gateway.SharedPlans(ctx, p.read)
}

// Matches reports whether a record is about this gateway: the endpoints are equal, and so are
// the IDs if both are known.
func (t Target) Matches(endpoint, gatewayID string) bool {
	return endpoint == t.Endpoint && (gatewayID == "" || t.GatewayID == "" || gatewayID == t.GatewayID)
}

// Changed reports whether this is a different gateway than the baseline's, which the user has not
// accepted. An object's absence then proves nothing, so nothing may be created or forgotten. Call
// Identify first, unless a response has shown the gateway's ID.
func (t Target) Changed(b *record.Baseline) bool {
	return b != nil && b.ID != "" && !t.Accepted && !t.Matches(b.Endpoint, b.GatewayID)
}

// Unconfirmed is Changed with the gateway ID in a response. An empty gateway reveals its ID only in
// the response to a create.
func (t Target) Unconfirmed(b *record.Baseline, gatewayID string) bool {
	return t.WithID(gatewayID).Changed(b)
}

// MayHaveChanged reports whether the response to a create could still reveal a different gateway
// than the baseline's, because the gateway has not reported its ID.
func (t Target) MayHaveChanged(b *record.Baseline) bool {
	return !t.Identified && !t.Accepted && b.GatewayID != ""
}

// lateWrite is how long after its timeout an unacknowledged write may still take effect.
const lateWrite = 30 * time.Second

// skew is how much the clocks of two replicas may differ.
const skew = time.Minute

// CreateDeadline returns the time after which a pending create can no longer take effect. Until then,
// the object's absence proves nothing. The create counts as sent at the later of the times in
// status and in the external-create-pending annotation. An annotation in the future is ignored.
func (t Target) CreateDeadline(mg metav1.Object, status *gatewayv1alpha1.CreateAttempt, now time.Time) time.Time {
	sent := meta.GetExternalCreatePending(mg)
	if sent.After(now.Add(skew)) {
		sent = time.Time{}
	}
	if status != nil && status.Time != nil && status.Time.After(sent) {
		sent = status.Time.Time
	}
	return t.WriteDeadline(sent)
}

// WriteDeadline returns the time after which an unacknowledged write, sent at the given time, can no
// longer take effect.
func (t Target) WriteDeadline(sent time.Time) time.Time {
	return sent.Add(t.Timeout + lateWrite)
}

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

package why

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A call is never printed, because any part of it may have a credential.
type call struct {
	method, host, path string
	header             http.Header
	query              url.Values
}

// facts are all that decide knows.
type facts struct {
	artifacts []*artifact
	failed    map[gateway.Kind]error
	now       time.Time
	// mayBe120 is false if the gateway has shown that it is another version.
	is110, mayBe120, hasModels bool

	// cluster is nil if it cannot be read. isAt reports whether the endpoint in a status is this gateway's.
	cluster *inventory.Cluster
	isAt    func(endpoint string) bool

	// caller is nil without a credential. The rest belongs to the artifact that takes the call.
	caller                    *credential.Result
	subscriptions             []gateway.Subscription
	plans                     []gateway.SubscriptionPlan
	keys                      []gateway.APIKey
	subscriptionsErr, keysErr error
}

type artifact struct {
	gateway.Routed
	spec gateway.AnySpec

	// context is resolved, and empty for the root.
	context, version string
	unknownFields    []string
	// owner is nil if no readable resource owns the artifact.
	owner *inventory.Resource
}

func (a *artifact) parent() gateway.APIKeyParent {
	return gateway.APIKeyParent{Kind: a.Kind, Handle: a.Metadata.Name}
}

// skippedPolicy returns the provider's report that the gateway does not run a policy that it lists, or "".
func (a *artifact) skippedPolicy() string {
	if a.owner == nil {
		return ""
	}
	if ready := a.owner.GetCondition(xpv2.TypeReady); ready.Reason == v1alpha1.ReasonPolicySkipped {
		return fmt.Sprintf("%s reports that %s", a.owner, ready.Message)
	}
	return ""
}

// edit says where to make a change. Crossplane would undo one in a composed resource.
func (a *artifact) edit(change string) string {
	if a.owner == nil {
		return fmt.Sprintf("%s in the gateway's %s", change, routing.IDOf(a.Routed))
	}
	if labels := a.owner.GetLabels(); labels[grant.LabelProduct] != "" {
		namespace := cmp.Or(labels[grant.LabelProductNamespace], a.owner.GetNamespace())
		return fmt.Sprintf("%s in %s %s/%s, which composes %s", change, grant.KindProduct, namespace, labels[grant.LabelProduct], a.owner)
	}
	return fmt.Sprintf("%s in %s", change, a.owner)
}

func artifactsOf(g *inventory.Gateway, c *inventory.Cluster) (all []*artifact) {
	for _, l := range g.WithRoutes() {
		s := l.Spec.Summary()
		a := &artifact{Routed: l.Routed(), spec: l.Spec, version: s.Version, context: routing.ContextOf(l.Spec), unknownFields: l.Unknown}
		a.owner = c.Owner(a.Kind, l.Metadata.Name, cmp.Or(l.Status, &gateway.ResourceStatus{}).CreatedAt)
		all = append(all, a)
	}
	return all
}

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

package diff

import (
	"context"
	"fmt"
	"net/http"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/connect"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A site is one gateway that manifests are for, with what the preview has learnt of it. Each map
// and list is nil until it is needed.
type site struct {
	// endpoint is the gateway's address in the cluster, and user the way by which the user reaches it.
	endpoint  string
	user      *connect.Gateway
	transport http.RoundTripper
	// err says why the gateway cannot be reached.
	err error

	// plans are all plans after the predicted writes, and plansAt is set while they have yet to be shown.
	plans   []gateway.SubscriptionPlan
	plansAt *connection.Gateway
	// offered has the plans of each API after the predicted writes, by handle.
	offered map[string][]string
	// plansBefore and offeredBefore are plans and offered as the gateway has them now.
	plansBefore   []gateway.SubscriptionPlan
	offeredBefore map[string][]string
	// leaving has the IDs of the subscriptions that leave their plans.
	leaving sets.Set[string]
	// secrets has the lower-case handles of the gateway's secrets, and newSecrets the predicted ones.
	secrets, newSecrets map[string]bool
	// policies has the policies that objects at the gateway use.
	policies map[policy]bool
	// specsBefore are the artifacts as the gateway has them now.
	specsBefore map[routing.ID]gateway.AnySpec
	// routes are the artifacts after the writes and deletions that are predicted so far.
	routes map[routing.ID]gateway.Routed
}

func (p *preview) addSite(endpoint string, user *connect.Gateway) *site {
	s := &site{endpoint: endpoint, user: user, newSecrets: map[string]bool{}}
	if user != nil {
		// The answers are by address, so all sites can share them.
		s.transport = &snapshot{next: forwarder{next: user.Options.Transport, from: endpoint, to: user.Endpoint().String()}, answers: p.snapshot.answers, hidden: p.snapshot.hidden}
	}
	p.sites[endpoint] = s
	return s
}

// siteOf returns the gateway of a provider config. The flags describe only the first gateway, so any
// other is reached at the address and with the credentials of its config.
func (p *preview) siteOf(ctx context.Context, ref connection.Ref, endpoint string) *site {
	if s := p.sites[endpoint]; s != nil {
		return s
	}
	scoped := *p.env
	scoped.Namespace = ref.Namespace
	user, err := connect.FlagsFor(ref.Kind, ref.Name).Gateway(ctx, &scoped)
	if err == nil {
		err = inventory.Probe(ctx, user.Client)
	}
	s := p.addSite(endpoint, user)
	if err != nil {
		s.err = fmt.Errorf("its %s leads to another gateway, which cannot be read: %s; make it reachable, or compare its resources in a separate run with --provider-config and --endpoint", ref, err.Error())
	}
	return s
}

// has reports whether a resource's status names this gateway.
func (s *site) has(r *inventory.Resource) bool {
	return r.Endpoint == s.endpoint || s.user.IsAt(r.Endpoint)
}

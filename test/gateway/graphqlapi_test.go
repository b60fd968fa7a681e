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

package gateway

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

func (p *parent) graphQLAPI() v1alpha1.GraphQLApiParameters {
	spec := v1alpha1.GraphQLApiParameters{DisplayName: p.Handle, Version: "v1.0", Context: p.invocation().Path, Policies: p.policies()}
	spec.Upstream.Main.URL = backend()
	return spec
}

func (w *world) graphQLAPIs() gateway.Artifacts[gateway.GraphQLAPISpec] {
	return gateway.ArtifactsOf[gateway.GraphQLAPISpec](w.client)
}

func (w *world) needGraphQL() {
	if _, err := w.graphQLAPIs().List(w.ctx); gateway.LacksKind(err) {
		w.t.Skip("the gateway has no GraphQL APIs")
	}
}

// wantClosed calls an API with a key, also under the context that the gateway's readers see.
func (w *world) wantClosed(p *parent, key string) {
	w.t.Helper()
	spec, err := w.client.GetAPIKeyParent(w.ctx, p.APIKeyParent)
	framework.Must(w.t, err)
	var stored gateway.GraphQLAPISpec
	framework.Must(w.t, json.Unmarshal(spec, &stored))
	if stored.Upstream.Main.URL == backend() {
		w.t.Errorf("the router has the backend of the %s", p)
	}
	for _, r := range w.settledRouters() {
		c := p.call(0, key)
		for _, c.Path = range []string{c.Path, stored.Context} {
			if got := w.call(r, c).Status; got != http.StatusNotFound {
				w.t.Errorf("a call to %s gets %d, want 404", c.Path, got)
			}
		}
	}
}

func (w *world) keepDeletedGraphQLAPI() {
	w.needGraphQL()
	w.keepDeletedAPI(gateway.KindGraphQLAPI, life.Keys)
}

// undeployGraphQLAPI has a context of the greatest length, which leaves no room for a private segment.
func (w *world) undeployGraphQLAPI() {
	w.needGraphQL()
	p := w.newParent(gateway.KindGraphQLAPI, life.Keys, 1)
	p.former, w.created = p.Handle+strings.Repeat("a", 199-len(p.Handle)), append(w.created, p.APIKeyParent)
	api := backendUser{mg: p.manifest()}
	w.apply(api.mg)
	key := w.admit(w.newPlain(p))

	w.setDeploymentState([]backendUser{api}, v1alpha1.DeploymentStateUndeployed)
	w.awaitDone(api.mg)
	written, err := w.client.ParentWrittenAt(w.ctx, p.APIKeyParent)
	framework.Must(w.t, err)
	w.wantClosed(p, key)

	// An edit that changes nothing at the gateway shows that a further reconcile writes nothing.
	framework.Edit(w.t, w.kube, api.mg, func(mg v1alpha1.Managed) {
		mg.(*v1alpha1.GraphQLApi).Spec.AdoptionPolicy = v1alpha1.HandleAdoptionTakeover
	})
	w.awaitDone(api.mg)
	last, err := w.client.ParentWrittenAt(w.ctx, p.APIKeyParent)
	if status := api.mg.CommonStatus(); err != nil || !last.Equal(written) || !status.Undeployed {
		w.t.Errorf("the API was written at %s and %s (%v), and status says undeployed: %t", written, last, err, status.Undeployed)
	}

	w.setDeploymentState([]backendUser{api}, v1alpha1.DeploymentStateDeployed)
	w.awaitDone(api.mg)
	w.wantStatus("the key", p, key, http.StatusOK)
}

// closeGraphQLAPIOfEarlierRelease takes the steps that doctor advises for an API that v0.15.0 has soft-deleted.
func (w *world) closeGraphQLAPIOfEarlierRelease() {
	w.needGraphQL()
	p := w.addAPI(gateway.KindGraphQLAPI, life.Keys)
	key, _ := w.addByHand(p, "by-hand", "")
	w.softDelete(p, key)
	w.wantClosed(p, key)

	left, err := w.graphQLAPIs().Get(w.ctx, p.Handle)
	framework.Must(w.t, err)
	left.Status = nil
	if status, answer := w.send(http.MethodPut, "/graphql-apis/"+p.Handle, left); status != http.StatusOK || !translate.IsPrivateHost(left.Summary().Vhost) {
		w.t.Fatalf("cannot put the API under %s: %v", left.Spec.Context, answer)
	}
	private := p.call(0, key)
	private.Path = left.Spec.Context
	w.awaitAnswer(fmt.Sprint("the private context of the ", p), private, http.StatusOK)

	undeployed := &v1alpha1.GraphQLApi{}
	undeployed.Namespace, undeployed.Name, undeployed.Spec.ForProvider = namespace, p.Handle, p.graphQLAPI()
	undeployed.Spec.ForProvider.DeploymentState = new(v1alpha1.DeploymentStateUndeployed)
	w.apply(undeployed)
	framework.Delete(w.t, w.kube, undeployed)
	w.awaitGone(undeployed)
	w.wantClosed(p, key)
	w.awaitAnswer(fmt.Sprint("the private context of the ", p), private, http.StatusNotFound)

	w.apply(p.manifest())
	w.wantStatus("the key", p, key, http.StatusOK)
}

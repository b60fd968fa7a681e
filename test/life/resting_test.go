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

package life

import (
	"testing"
	"time"

	"pgregory.net/rapid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// endings are the ways in which access ends while the resource stays, each with the edit that resumes it.
var endings = map[string]struct{ end, resume func(*world) bool }{
	"Suspended": {(*world).suspend, (*world).suspend},
	"Expired":   {(*world).expire, (*world).expire},
	"Leaked":    {func(w *world) bool { return w.report(w.own()) }, (*world).rotate},
	"LeakedWithoutSecret": {func(w *world) bool {
		w.report(w.own())
		w.catchUp()
		framework.Must(w.t, w.Kube.Delete(w.t.Context(), w.secret(ownSecret)))
		return true
	}, func(w *world) bool {
		w.Add(w.newOwnSecret(w.newValue()))
		return true
	}},
}

var ownValues = map[string]setup{"Token": {Own: true}, "LegacyToken": {Own: true, Legacy: true, Replacement: v1alpha1.ReplaceAllowDowntime}, "Key": {Keys: true, Own: true}}

func liveOnce(t *testing.T, name string, s setup, life func(w *world, c *consumer)) {
	t.Helper()
	t.Run(name, func(t *testing.T) {
		spectest.Runs(t, 1)
		rapid.Check(t, func(t *rapid.T) {
			w := newWorld(t, s)
			life(w, w.consumers[0])
		})
	})
}

// A resource whose access has ended follows its provider config, and can be resumed or deleted afterwards.
//
// contract: S36
func TestRestingResourceFollowsItsConfig(t *testing.T) {
	moves := map[string]func(*world){
		"NewEndpoint": func(w *world) { w.Use(w.NewAlias()) },
		"NewGateway": func(w *world) {
			w.Use(w.anotherGateway())
			if w.catchUp(); w.get(w.consumers[0]).GetCondition(v1alpha1.TypeApplied).Reason != v1alpha1.ReasonGatewayChanged {
				w.fail(w.consumers[0], "the resource has followed to a gateway that nobody has accepted")
			}
			w.moveTo(w.anotherGateway())
			w.deployAPIs()
			w.catchUp()
			w.EditConfig(func(c *configv1alpha1.ClusterProviderConfig) { c.Annotations = nil })
		},
	}
	for kind, s := range ownValues {
		for ending, access := range endings {
			for name, move := range moves {
				rest := func(w *world, c *consumer) {
					access.end(w)
					w.catchUp()
					before := w.get(c).GetCondition(v1alpha1.TypeApplied).Reason
					move(w)
					w.catchUp()
					w.restart()
					if w.catchUp(); w.get(c).GetCondition(v1alpha1.TypeApplied).Reason != before || w.passes(c, w.values[0]) {
						w.fail(c, "the resource does not rest at the new endpoint")
					}
				}
				liveOnce(t, kind+ending+name+"Resumed", s, func(w *world, c *consumer) {
					rest(w, c)
					access.resume(w)
					if w.catchUp(); !isReady(w.get(c)) || !w.secretWorks(c) {
						w.fail(c, "access does not resume")
					}
				})
				liveOnce(t, kind+ending+name+"Deleted", s, func(w *world, c *consumer) {
					rest(w, c)
					w.consumers = nil
					framework.Must(w.t, w.Kube.Delete(w.t.Context(), w.get(c)))
					if w.Run(deadline); w.Kube.Get(w.t.Context(), client.ObjectKeyFromObject(c.git), w.kind.Empty()) == nil {
						w.fail(c, "the resource is not deleted")
					}
				})
			}
		}
	}
}

// A restore of the gateway does not bring back the access of a namespace that the provider config excludes.
//
// contract: A3
func TestExcludedResourceKeepsWatching(t *testing.T) {
	for kind, s := range ownValues {
		liveOnce(t, kind, s, func(w *world, c *consumer) {
			w.AllowNamespace(team, false)
			w.suspend()
			w.Run(7 * time.Minute)
			w.restoreDatabase()
			if w.Run(deadline); w.passes(c, w.own()) {
				w.fail(c, "the withdrawn value passes")
			}
		})
	}
}

// The connection Secret shows that a key which another client has posted again has the suspended value.
//
// contract: A3
func TestSuspendedKeyIsPostedAgain(t *testing.T) {
	liveOnce(t, "WithoutItsSecret", ownValues["Key"], func(w *world, c *consumer) {
		value := w.own()
		framework.Must(w.t, w.Kube.Delete(w.t.Context(), w.secret(ownSecret)))
		w.suspend()
		w.catchUp()
		if w.Gateway.AddAPIKey("/rest-apis/"+c.api, c.git.GetName(), value); !w.passes(c, value) {
			w.fail(c, "the key was not posted")
		}
		if w.Run(deadline); w.passes(c, value) {
			w.fail(c, "the suspended value passes")
		}
	})
}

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
	"maps"
	"net/http"
	"slices"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec/spectest"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// An adoption is a life that begins with a working credential, which the resource names and does not own yet.
type adoption struct {
	*world

	c *consumer
	// value is the caller's credential.
	value string
	// has names the problems that are not mended yet.
	has map[string]bool
	// unseen is true from a change at the gateway until the provider can read the gateway.
	unseen bool
}

// The ways in which the gateway has got the credential.
const byHand, byLostCluster, byThisCluster = "by hand", "by a lost cluster", "by this cluster before a rebuild"

// Problems that the invariants or the short lives name.
const (
	apiWaits, apiMisspelt, wrongValue = "the API waits for a Secret", "the API's name is misspelt", "a wrong value"
	paused, outage, noConfig          = "a pause", "an outage", "a missing provider config"
)

// problems cause a problem if on is true, and otherwise mend it.
var problems = map[string]func(a *adoption, on bool){
	apiWaits: (*adoption).replaceAPI,
	apiMisspelt: func(a *adoption, on bool) {
		a.commit(a.c, func(o object) { referTo(o, either(on, "misspelt", a.c.api)) })
	},
	wrongValue: func(a *adoption, on bool) {
		a.setOwn(either(on, "a-wrong-value-that-is-long-enough-for-a-key", a.value))
	},
	"a blank value": func(a *adoption, on bool) { a.setOwn(either(on, "", a.value)) },
	"a misspelt application": inSubscription(func(p *v1alpha1.SubscriptionParameters, on bool) {
		p.ApplicationID = new(either(on, "misspelt", application))
	}),
	"a misspelt plan": inSubscription(func(p *v1alpha1.SubscriptionParameters, on bool) {
		p.SubscriptionPlanName = new(either(on, "misspelt", plans[0]))
	}),
	"another owner's connection Secret": func(a *adoption, on bool) {
		a.commit(a.c, func(o object) {
			o.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: either(on, "foreign", a.c.secret)})
		})
	},
	paused: func(a *adoption, on bool) {
		a.commit(a.c, annotate(meta.AnnotationKeyReconciliationPaused, either(on, "true", "false")))
	},
	noConfig: func(a *adoption, on bool) {
		a.commit(a.c, func(o object) {
			o.SetProviderConfigReference(&xpv2.ProviderConfigReference{Kind: "ClusterProviderConfig", Name: either(on, "misspelt", "default")})
		})
	},
	outage: func(a *adoption, on bool) {
		if a.Gateway.ClearFaults(); on {
			a.Gateway.Inject(emulator.Always(emulator.Match{}, emulator.HTML(http.StatusBadGateway)))
		}
		a.restart() // The connection's circuit breaker reads the real clock.
	},
}

func either[T any](first bool, a, b T) T {
	if first {
		return a
	}
	return b
}

func inSubscription(edit func(*v1alpha1.SubscriptionParameters, bool)) func(*adoption, bool) {
	return func(a *adoption, on bool) {
		if !a.Keys {
			a.commit(a.c, func(o object) { edit(&asSubscription(o).Spec.ForProvider, on) })
		}
	}
}

// referTo names the RestApi, as an exported manifest does.
func referTo(o object, api string) {
	if s := asSubscription(o); s != nil {
		s.Spec.ForProvider.APIID, s.Spec.ForProvider.APIIDRef = nil, &v1alpha1.Reference{Name: api}
	} else {
		asKey(o).Spec.ForProvider.Parent = v1alpha1.APIKeyParent{Kind: v1alpha1.RestApiKind, IDRef: &v1alpha1.Reference{Name: api}}
	}
}

// newAdoption applies an exported manifest to a new cluster, whose provider has not run yet.
func newAdoption(t *rapid.T, s setup, origin string) *adoption {
	w := newWorld(t, s)
	c := w.consumers[0]
	a := &adoption{world: w, c: c, value: w.published(c), has: map[string]bool{}}
	name := meta.GetExternalName(w.get(c))
	switch origin {
	case byHand:
		w.deleteOf(c)
		name = w.kind.byHand(w.Gateway, c.api, a.value)
	case byLostCluster:
		w.ClusterID = "cluster-2"
	}
	w.loseCluster()
	c.good, w.restoreGateway = nil, w.Gateway.BackUpCredentials()
	meta.SetExternalName(c.git, name)
	referTo(c.git, c.api)
	foreign := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: "foreign"}, Data: map[string][]byte{"password": []byte("theirs")}}
	w.Add(w.newOwnSecret(a.value), foreign)
	a.replaceAPI(false)
	w.applyGit()
	w.restart()
	return a
}

// replaceAPI applies a RestApi that has yet to take over its API. If it waits, it lacks its backend's credential.
func (a *adoption) replaceAPI(waits bool) {
	old := a.apiOf(a.c)
	old.Finalizers = nil
	framework.Must(a.t, a.Kube.Update(a.t.Context(), old))
	framework.Must(a.t, a.Kube.Delete(a.t.Context(), old))
	api := &v1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: old.Name}, Spec: old.Spec}
	meta.SetExternalName(api, old.Name)
	api.Spec.AdoptionPolicy, api.Spec.ForProvider.Policies = v1alpha1.RestApiAdoptionTakeover, old.Spec.ForProvider.Policies[:1]
	if waits {
		obstacles["a missing Secret"](api)
	}
	a.Add(api)
	a.restart()
}

func (a *adoption) toggle(problem string) {
	a.has[problem] = !a.has[problem]
	problems[problem](a, a.has[problem])
}

func (a *adoption) toggleAny() {
	a.toggle(rapid.SampledFrom(slices.Sorted(maps.Keys(problems))).Draw(a.t, "problem"))
}

func (a *adoption) switchToAnyPolicies() {
	a.switchPolicies(rapid.SampledFrom([]xpv2.ManagementPolicies{onlyObserve, manageAll, noCreate, noDelete}).Draw(a.t, "policies"))
}

// canLook reports whether the provider can read the credential's entry. A key is found only through its parent.
func (a *adoption) canLook() bool {
	return !a.has[paused] && !a.has[outage] && !a.has[noConfig] && !(a.Keys && a.has[apiMisspelt])
}

// judge checks that a withdrawal is pending while the router admits the caller, and no longer than that.
func (a *adoption) judge() {
	// The answer must not wait for the provider, unless only the gateway has changed.
	if !a.unseen {
		a.wantNamedAccessPending(a.c)
	}
	a.Run(deadline)
	a.catchUp()
	a.countUnowned()
	a.checkExpected()
	if a.unseen = a.unseen && !a.canLook(); a.unseen {
		return
	}
	a.wantNamedAccessPending(a.c)
	a.wantOneAnswer(a.c)
	o := a.get(a.c)
	mg, _ := o.(v1alpha1.Managed)
	if mg.CommonStatus().Withdrawal.PendingWithdrawal != a.pending(o) {
		a.fail(a.c, "status.pendingWithdrawal differs from the alert's cause")
	}
	// The provider cannot tell whether the router has kept an imported key, and says so.
	stale := o.GetCondition(v1alpha1.TypeStaleAtRouter).Status == corev1.ConditionTrue
	if a.canLook() && !stale && a.pending(o) != "" && len(a.Gateway.RouterCredentials(a.c.api)) == 0 {
		a.fail(a.c, "the router admits nobody, and a withdrawal is pending")
	}
}

// contract: A17
func TestAdoptedLife(t *testing.T) {
	spectest.Runs(t, 60)
	rapid.Check(t, func(t *rapid.T) {
		flip := func(name string) bool { return rapid.Bool().Draw(t, name) }
		s := setup{Keys: flip("keys"), Legacy: flip("legacy"), Own: flip("own"), Exclusive: flip("exclusive")}
		a := newAdoption(t, s, rapid.SampledFrom([]string{byHand, byLostCluster, byThisCluster}).Draw(t, "origin"))
		a.switchToAnyPolicies()
		for range rapid.IntRange(0, 2).Draw(t, "problems") {
			a.toggleAny()
		}
		if flip("begins suspended") {
			a.suspend()
		}
		t.Repeat(map[string]func(*rapid.T){
			"":                         func(*rapid.T) { a.judge() },
			"suspend or resume":        func(*rapid.T) { a.suspend() },
			"expire or extend":         func(*rapid.T) { a.expire() },
			"switch policies":          func(*rapid.T) { a.switchToAnyPolicies() },
			"cause or mend a problem":  func(*rapid.T) { a.toggleAny() },
			"apply the manifest again": func(*rapid.T) { a.applyAgain() },
			"restart":                  func(*rapid.T) { a.restart() },
			"delete at the gateway":    func(*rapid.T) { a.deleteAtGateway() },
			"restore the gateway":      func(*rapid.T) { a.restoreGateway(); a.unseen = true },
			"lose status": func(*rapid.T) {
				o := a.get(a.c)
				a.kind.clearStatus(o)
				framework.Must(a.t, a.Kube.Status().Update(t.Context(), o))
				a.restart()
			},
		})
	})
}

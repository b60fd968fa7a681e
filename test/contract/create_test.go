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

package contract

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// A failed create causes no second subscription, and needs no action from the user. The scenario
// TestLostResponse has the other ways to lose a response.
//
// contract: S11, S13, S31
func TestLostAnswer(t *testing.T) {
	t.Parallel()
	post := emulator.Match{Method: "POST", Kind: emulator.Subscriptions}
	for name, fault := range map[string]emulator.Fault{
		"CutBefore":   emulator.Cut().Before(),
		"Before500":   emulator.Status(500, "Failed to create subscription").Before(),
		"Gateway502":  emulator.HTML(502).After(),
		"Echo400":     emulator.EchoRequest(400).Before(),
		"Unavailable": emulator.Status(503, "try later").Before(),
	} {
		t.Run(name, func(t *testing.T) {
			inEither(t, func(t *testing.T, w *world) {
				w.gw.Inject(emulator.FailOnce(post, fault))
				s := w.subscribed("one")
				if at := w.only(); at.ID != externalName(s) {
					t.Errorf("want external-name %q, got %q", at.ID, externalName(s))
				}
				if !w.gw.LetThrough("api", "token-of-one") {
					t.Error("the token is not let through")
				}
				if a := s.GetAnnotations()[gatewayv1alpha1.AnnotationCreateAttempt]; a != "" {
					t.Errorf("the attempt is still recorded: %s", a)
				}
			})
		})
	}
}

// After a restart between a create and the record of its result, the gateway matches the spec. A token
// that was edited meanwhile is applied, or reported if the gateway cannot change it.
//
// contract: S3, S11, S28
func TestRestartDuringCreate(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(w *world, s *gatewayv1alpha1.Subscription){
		"Unchanged": func(*world, *gatewayv1alpha1.Subscription) {},
		"Token": func(w *world, _ *gatewayv1alpha1.Subscription) {
			framework.Edit(w.t, w.kube, w.secret("one", nil), func(s *corev1.Secret) { s.Data = map[string][]byte{"token": []byte("edited")} })
		},
	} {
		t.Run(name, func(t *testing.T) {
			inBoth(t, func(t *testing.T, w *world) {
				w.gw.AddAPI("api")
				w.setEventPoll(shortestEventPoll)
				held := make(chan struct{})
				w.gw.Inject(emulator.FailOnce(emulator.Match{Method: "POST", Kind: emulator.Subscriptions}, emulator.Cut().After().Held(held)))
				s := w.subscription("one", "api")
				framework.Create(w.t, w.kube, w.secret("one", map[string]string{"token": "token-of-one"}), s)
				framework.Eventually(w.t, patience, "the gateway has it", func() error {
					if n := len(w.gw.Subscriptions()); n != 1 {
						return fmt.Errorf("there are %d", n)
					}
					return nil
				})
				w.stop()
				close(held)
				change(w, s)
				w.start(w.ns)
				works := "token-of-one"
				if name == "Token" {
					works = "edited"
					framework.Eventually(w.t, patience, "the edited token has replaced the first", func() error {
						if all := w.gw.Subscriptions(); len(all) != 1 || !w.gw.HoldsToken(all[0].ID, works) {
							return fmt.Errorf("the gateway has %+v", all)
						}
						return nil
					})
				}
				w.ready(s)
				if !w.gw.LetThrough("api", works) {
					t.Errorf("the token %q is not let through", works)
				}
				in := s.GetCondition(gatewayv1alpha1.TypeTokenInForce)
				if in.Status != corev1.ConditionTrue {
					t.Errorf("want TokenInForce True, got %+v", in)
				}
				if at := w.only(); at.ID != externalName(s) {
					t.Errorf("want external-name %q, got %q", at.ID, externalName(s))
				}
			})
		})
	}
}

// Of two resources that request one ID, exactly one gets it, also after a restart. The other writes
// nothing, even when it is deleted.
//
// contract: S12
func TestTwoForOneID(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		w.gw.AddAPI("api")
		same := func(s *gatewayv1alpha1.Subscription) {
			s.Spec.ForProvider.ExternalRefID = ptr("ref")
			s.Spec.ForProvider.ApplicationID = ptr("app")
			s.Spec.ForProvider.SubscriptionTokenSecretRef.Name = "shared"
		}
		a, b := w.subscription("a", "api", same), w.subscription("b", "api", same)
		framework.Create(w.t, w.kube, w.secret("shared", map[string]string{"token": "shared"}), a, b)
		winner, loser := a, b
		framework.Eventually(w.t, patience, "one of the two is ready", func() error {
			for _, s := range []*gatewayv1alpha1.Subscription{a, b} {
				if err := w.get(s); err != nil {
					return err
				}
			}
			if b.Status.Deployed {
				winner, loser = b, a
			}
			if !winner.Status.Deployed {
				return fmt.Errorf("neither is")
			}
			return nil
		})
		w.refused(loser, gatewayv1alpha1.ReasonConflict)
		w.restart()
		w.ready(winner)
		w.refused(loser, gatewayv1alpha1.ReasonConflict)
		framework.Delete(w.t, w.kube, loser)
		framework.Gone(w.t, w.kube, patience, loser)
		if at := w.only(); at.ID != "ref" {
			t.Errorf("want ref, got %q", at.ID)
		}
	})
}

// Many Subscriptions that are applied at once get one subscription each.
//
// contract: S6, S11
func TestMany(t *testing.T) {
	inEither(t, func(t *testing.T, w *world) {
		const n = 50
		w.gw.AddAPI("api")
		var all []*gatewayv1alpha1.Subscription
		for i := range n {
			name := fmt.Sprintf("s%d", i)
			s := w.subscription(name, "api", func(s *gatewayv1alpha1.Subscription) {
				if i%2 == 0 {
					s.Spec.ForProvider.ApplicationID = ptr("one application")
				}
			})
			framework.Create(w.t, w.kube, w.secret(name, map[string]string{"token": "token-of-" + name}), s)
			all = append(all, s)
		}
		for _, s := range all {
			w.ready(s)
		}
		if got := len(w.gw.Subscriptions()); got != n {
			t.Errorf("want %d subscriptions, got %d", n, got)
		}
		if got := w.gw.Count(emulator.Match{Method: "POST", Kind: emulator.Subscriptions}); got != n {
			t.Errorf("want %d POSTs, got %d", n, got)
		}
	})
}

// A refused Subscription backs off even if it has references to its plan and API, and is retried as
// soon as a referenced resource changes.
//
// contract: A3, S14
func TestRefusedWithReferencesIsHeld(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		plan, api := w.plan("gold", "Gold"), w.api("api", "Bronze")
		framework.Create(w.t, w.kube, plan, api, w.secret("one", map[string]string{"token": "token-of-one"}))
		s := w.subscription("one", "", func(s *gatewayv1alpha1.Subscription) {
			s.Spec.ForProvider.APIID = nil
			s.Spec.ForProvider.APIIDRef = &gatewayv1alpha1.Reference{Name: "api"}
			s.Spec.ForProvider.SubscriptionPlanIDRef = &gatewayv1alpha1.Reference{Name: "gold"}
		})
		framework.Create(w.t, w.kube, s)
		w.refused(s, gatewayv1alpha1.ReasonPlanMissing)
		post := emulator.Match{Method: "POST", Kind: emulator.Subscriptions}
		framework.Eventually(w.t, patience, "it was tried three times", func() error {
			if n := w.gw.Count(post); n < 3 {
				return fmt.Errorf("%d times", n)
			}
			return nil
		})
		before := w.gw.Count(post)
		w.ready(plan)
		w.polled(externalName(plan), 10)
		if n := w.gw.Count(post) - before; n > 1 {
			t.Errorf("want it left alone for longer and longer, got %d more requests", n)
		}
		framework.Edit(w.t, w.kube, api, func(a *gatewayv1alpha1.RestApi) {
			a.Spec.ForProvider.SubscriptionPlans = []gatewayv1alpha1.PlanName{"Bronze", "Gold"}
		})
		w.ready(s)
	})
}

// A Subscription that waits for a pending plan is retried at least once per poll, however often it
// has failed.
//
// contract: A3, S14
func TestWaitsAPollAtMost(t *testing.T) {
	in(t, emulator.InPlace, func(_ *testing.T, w *world) {
		w.gw.AddAPI("api")
		// A plan object that is not at the gateway, since the name is somebody else's.
		w.gw.AddPlan("Gold")
		p := w.plan("gold", "Gold")
		framework.Create(w.t, w.kube, p)
		w.refused(p, gatewayv1alpha1.ReasonConflict)
		s := w.asked("one", func(s *gatewayv1alpha1.Subscription) {
			s.Spec.ForProvider.SubscriptionPlanIDRef = &gatewayv1alpha1.Reference{Name: "gold"}
		})
		w.refused(s, gatewayv1alpha1.ReasonPlanPending)
		// What only a change can cure would be tried five times within a minute.
		framework.Eventually(w.t, patience, "it is tried eight times", func() error {
			if n := w.told(s, "Waiting"); n < 8 {
				return fmt.Errorf("%d times", n)
			}
			return nil
		})
		framework.Edit(w.t, w.kube, p, func(p *gatewayv1alpha1.SubscriptionPlan) {
			p.Spec.AdoptionPolicy = gatewayv1alpha1.SubscriptionPlanAdoptionIfUnique
		})
		w.ready(s)
	})
}

// A Subscription that waits for a RestApi is retried at least once per poll too.
//
// contract: A3, S14
func TestWaitsAPollAtMostForARestApi(t *testing.T) {
	in(t, emulator.InPlace, func(_ *testing.T, w *world) {
		s := w.asked("one", func(s *gatewayv1alpha1.Subscription) {
			s.Spec.ForProvider.APIID, s.Spec.ForProvider.APIIDRef = nil, &gatewayv1alpha1.Reference{Name: "books"}
		})
		w.refused(s, gatewayv1alpha1.ReasonAPIMissing)
		framework.Eventually(w.t, patience, "it is tried eight times", func() error {
			if n := w.told(s, "Waiting"); n < 8 {
				return fmt.Errorf("%d times", n)
			}
			return nil
		})
	})
}

// All Subscriptions that wait for a missing API share one request per poll, and send nothing else.
// They all continue once the API exists.
//
// contract: A3, A10, S14
func TestMissingAPIIsAskedForOnce(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		w.gw.AddAPI("known")
		known := w.asked("known", func(s *gatewayv1alpha1.Subscription) { s.Spec.ForProvider.APIID = ptr("known") })
		w.ready(known)
		const waiting = 8
		var all []*gatewayv1alpha1.Subscription
		for n := range waiting {
			s := w.asked(fmt.Sprintf("waits-%d", n), func(*gatewayv1alpha1.Subscription) {})
			w.refused(s, gatewayv1alpha1.ReasonAPIMissing)
			all = append(all, s)
		}
		// Its first refusals are followed up soon.
		w.polled(externalName(known), 3)
		asked := emulator.Match{Kind: emulator.Subscriptions, Where: func(r emulator.Request) bool { return r.Query.Get("apiId") == "api" }}
		alone := emulator.Match{Kind: emulator.Subscriptions, Where: func(r emulator.Request) bool { return r.IsWrite() || r.ID != "" }}
		polls := looks(w.gw, externalName(known))
		probes, calls, polled := w.gw.Count(asked), w.gw.Count(alone), w.gw.Count(polls)
		w.polled(externalName(known), 10)
		probes, calls, polled = w.gw.Count(asked)-probes, w.gw.Count(alone)-calls, w.gw.Count(polls)-polled
		if probes < polled/4 || probes > 2*polled {
			t.Errorf("it was asked for %d times while %d went by", probes, polled)
		}
		if calls != 0 {
			t.Errorf("%d other calls", calls)
		}
		w.gw.AddAPI("api")
		for _, s := range all {
			w.ready(s)
		}
	})
}

// A Subscription waits for a dependency that the gateway lacks, and names it. For a plan, the
// message quotes the gateway.
//
// contract: S14
func TestMissingAtGateway(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		api    string
		plan   func(w *world) string
		reason xpv2.ConditionReason
		words  string
		cure   func(w *world, plan string)
	}{
		"API": {
			api: "nowhere", reason: gatewayv1alpha1.ReasonAPIMissing, words: `the gateway does not know the API "nowhere"`,
			cure: func(w *world, _ string) { w.gw.AddAPI("nowhere") },
		},
		"Plan": {
			api: "api", plan: func(*world) string { return "nowhere" }, reason: gatewayv1alpha1.ReasonPlanMissing, words: "Subscription plan not found or not enabled",
		},
		"PlanInactive": {
			api: "api", plan: func(w *world) string {
				p, _ := w.gw.AddPlan("Gold")
				w.gw.SetPlanStatus(p.ID, "INACTIVE")
				return p.ID
			},
			reason: gatewayv1alpha1.ReasonPlanMissing, words: "Subscription plan is not active",
			cure: func(w *world, plan string) { w.gw.SetPlanStatus(plan, "ACTIVE") },
		},
		"PlanNotOffered": {
			api: "bronze", plan: func(w *world) string {
				p, _ := w.gw.AddPlan("Gold")
				return p.ID
			},
			reason: gatewayv1alpha1.ReasonPlanMissing, words: "not enabled for this API",
		},
	} {
		t.Run(name, func(t *testing.T) {
			inEither(t, func(t *testing.T, w *world) {
				w.gw.AddAPI("api")
				w.gw.AddAPI("bronze", "Bronze")
				s := w.subscription("one", tc.api)
				plan := ""
				if tc.plan != nil {
					plan = tc.plan(w)
					s.Spec.ForProvider.SubscriptionPlanID = &plan
				}
				framework.Create(w.t, w.kube, w.secret("one", map[string]string{"token": "token-of-one"}), s)
				if message := w.refused(s, tc.reason); !strings.Contains(message, tc.words) {
					t.Errorf("want the gateway's words %q, got: %s", tc.words, message)
				}
				if tc.cure != nil {
					tc.cure(w, plan)
					w.ready(s)
				}
			})
		})
	}
}

// A request that the gateway refused is not repeated over and over.
//
// contract: A3, S14
func TestRefusedIsHeld(t *testing.T) {
	in(t, emulator.InPlace, func(t *testing.T, w *world) {
		w.gw.AddAPI("api")
		var refusing atomic.Bool
		refusing.Store(true)
		post := emulator.Match{Method: "POST", Kind: emulator.Subscriptions}
		w.gw.Inject(emulator.While(refusing.Load, post, emulator.Status(400, "the gateway does not like it").Before()))
		s := w.subscription("one", "api")
		framework.Create(w.t, w.kube, w.secret("one", map[string]string{"token": "token-of-one"}), s)
		message := w.refused(s, gatewayv1alpha1.ReasonRefused)
		if !strings.Contains(message, "the gateway does not like it") {
			t.Errorf("want the gateway's words, got: %s", message)
		}
		framework.Eventually(w.t, patience, "it was tried twice", func() error {
			if n := w.gw.Count(post); n < 2 {
				return fmt.Errorf("%d times", n)
			}
			return nil
		})
		refusing.Store(false)
		framework.Edit(w.t, w.kube, s, func(s *gatewayv1alpha1.Subscription) {
			meta.AddAnnotations(s, map[string]string{"crossplane.io/reconcile-requested-at": "now"})
		})
		w.ready(s)
		if n := w.gw.Count(post); n > 5 {
			t.Errorf("want a handful of requests, got %d", n)
		}
	})
}

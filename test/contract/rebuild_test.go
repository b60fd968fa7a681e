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
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/provider/manager"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/controlplane"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/yamlfile"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// A cluster is lost in the middle of an overlap, and another takes its place while consumers call.
// Products, accesses and claims need Crossplane: see TestRebuild in test/crossplane.
//
// contract: A15
func TestRebuild(t *testing.T) {
	t.Parallel()
	root, err := controlplane.FindRoot()
	if err != nil {
		t.Fatal(err)
	}
	plane, err := controlplane.Start(t.Context(), controlplane.Options{CRDs: []string{filepath.Join(root, "package", "crds")}, NoControllers: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(plane.Stop)

	for name, saved := range map[string]struct {
		ownership                  v1alpha1.OwnershipPolicy
		secrets, resources, status bool
	}{
		"Git":              {ownership: v1alpha1.OwnershipExclusive},
		"GitAndSecrets":    {ownership: v1alpha1.OwnershipExclusive, secrets: true},
		"Backup":           {ownership: v1alpha1.OwnershipShared, secrets: true, resources: true},
		"BackupWithStatus": {ownership: v1alpha1.OwnershipShared, secrets: true, resources: true, status: true},
	} {
		t.Run(name, func(t *testing.T) {
			inEither(t, func(t *testing.T, w *world) {
				// At the usual poll, eight estates keep two cores busy.
				w.reconfigure(func(o *manager.Options) { o.ClusterID, o.Poll = "production", 2*time.Second })
				framework.Edit(w.t, w.kube, w.itsConfig(), func(c *v1alpha1.ProviderConfig) { c.Spec.Ownership = saved.ownership })
				empty := w.census()
				e := w.newOverlappingEstate()
				calling := e.callers
				if saved.secrets { // Otherwise the rotation of a lost credential ends the running overlap.
					calling = slices.Concat(calling, e.previous)
				}
				stopCalling := w.keepCalling(calling)

				w.stop()
				restored := w.export(w.itsConfig(), w.secret("gateway", nil), w.secret("values", nil))
				if saved.secrets {
					restored = append(restored, w.export(w.secret("shop", nil), w.secret("link", nil), w.secret("team", nil))...)
				}
				for _, o := range e.git {
					if saved.resources {
						restored = append(restored, w.export(w.typed(o))...)
					}
				}
				kube, err := client.New(plane.RESTConfig(), client.Options{Scheme: newScheme()})
				if err != nil {
					t.Fatal(err)
				}
				w.plane, w.kube = plane, kube
				framework.Create(w.t, w.kube, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: w.ns}})
				w.restore(restored, saved.status)
				w.sync(e.git...)
				w.start(w.ns)
				if !saved.secrets {
					w.endOverlapByHand(e)
				}

				w.available(e.git...)
				now := w.allCallsPass(estateCallers())
				w.nothingUnowned()
				stopCalling()
				if saved.secrets && !slices.Equal(now, e.callers) {
					t.Error("a restored credential was replaced")
				}

				w.revocationReaches(slices.Concat(now, e.callers, e.previous))
				w.sync(w.parse(strings.ReplaceAll(estate, "overlap: 1h", "overlap: 0s"))...)
				w.censusIs(e.census)
				w.allCallsPass(estateCallers())
				for _, o := range e.git {
					framework.Delete(w.t, w.kube, o)
				}
				w.censusIs(empty)
			})
		})
	}
}

// endOverlapByHand does what the condition advises. Git alone does not show that two subscriptions of
// an application are an overlap.
func (w *world) endOverlapByHand(e overlappingEstate) {
	w.t.Helper()
	var ids []string
	for _, c := range slices.Concat(e.previous, e.callers) {
		if c.secret == "shop" {
			ids = append(ids, w.subscriptionWith(c.value))
		}
	}
	w.says(&gatewayv1alpha1.Subscription{ObjectMeta: w.named("the-shop")}, gatewayv1alpha1.TypeApplied, corev1.ConditionFalse, ids...)
	w.gw.DeleteSubscription(ids[0])
}

// A gateway that has lost its database gets everything back, with the same credentials. The old
// credential of an overlap returns, or its Secret stops offering it and an event says why.
//
// contract: A15
func TestGatewayIsRebuilt(t *testing.T) {
	inEither(t, func(t *testing.T, w *world) {
		e := w.newOverlappingEstate()
		w.gw.Clear()

		for _, c := range e.callers {
			framework.Eventually(w.t, patience, "the credential works again", func() error { return c.call(w.gw) })
		}
		w.available(e.git...)
		for _, c := range e.previous {
			owner := e.git[slices.IndexFunc(e.git, func(o *unstructured.Unstructured) bool { return o.GetName() == "the-"+c.secret })].DeepCopy()
			framework.Eventually(w.t, patience, "the overlap is back, or its end is reported", func() error {
				if c.call(w.gw) == nil {
					return nil
				}
				if err := w.get(owner); err != nil || w.current(c).value != "" || w.told(owner, "OverlapEnded") == 0 {
					return fmt.Errorf("Secret %s has %s: %t; the events are %v", c.secret, c.key, w.current(c).value != "", w.events(owner))
				}
				return nil
			})
		}
		w.nothingUnowned()
		w.sync(w.parse(strings.ReplaceAll(estate, "overlap: 1h", "overlap: 0s"))...)
		w.censusIs(e.census)
		if now := w.allCallsPass(estateCallers()); !slices.Equal(now, e.callers) {
			t.Error("a credential was replaced")
		}
		framework.Eventually(w.t, patience, "the CA is trusted again", func() error {
			if !w.gw.Trusts(e.ca) {
				return errNotYet
			}
			return w.gw.CanRestart()
		})
	})
}

// An overlappingEstate is the estate during a rotation.
type overlappingEstate struct {
	git []*unstructured.Unstructured
	ca  string
	// census is from before the rotation.
	census map[string]int
	// callers have the current credentials, and previous those that are being retired.
	callers, previous []caller
}

func (w *world) newOverlappingEstate() (e overlappingEstate) {
	w.t.Helper()
	w.setEventPoll(shortestEventPoll)
	e.git, e.ca = w.newEstate()
	e.census = w.census()

	w.rotate(&gatewayv1alpha1.Subscription{ObjectMeta: w.named("the-shop")})
	framework.Edit(w.t, w.kube, &gatewayv1alpha1.ApiKey{ObjectMeta: w.named("the-team")}, func(k *gatewayv1alpha1.ApiKey) {
		metav1.SetMetaDataAnnotation(&k.ObjectMeta, gatewayv1alpha1.AnnotationRotateToken, "once")
	})
	for _, c := range estateCallers() {
		if c.key = map[string]string{"token": "previousToken", "apiKey": "previousApiKey"}[c.key]; c.key != "" {
			e.previous = append(e.previous, w.allCallsPass([]caller{c})...)
		}
	}
	e.callers = w.allCallsPass(estateCallers())
	w.available(e.git...)
	return e
}

// keepCalling calls until the returned function is called, and fails the test if a call is refused.
func (w *world) keepCalling(callers []caller) (stop func()) {
	ctx, cancel := context.WithCancel(w.t.Context())
	var running sync.WaitGroup
	running.Go(func() {
		tick := time.NewTicker(100 * time.Millisecond)
		defer tick.Stop()
		for ; ctx.Err() == nil; <-tick.C {
			for _, c := range callers {
				if err := c.call(w.gw); err != nil {
					w.t.Errorf("a consumer was refused: %v", err)
					return
				}
			}
		}
	})
	stop = func() { cancel(); running.Wait() }
	w.t.Cleanup(stop)
	return stop
}

// export returns objects as a backup holds them.
func (w *world) export(objects ...client.Object) (saved []*unstructured.Unstructured) {
	w.t.Helper()
	for _, o := range objects {
		gvk, err := w.kube.GroupVersionKindFor(o)
		u := &unstructured.Unstructured{}
		if u.SetGroupVersionKind(gvk); err == nil {
			err = w.kube.Get(w.t.Context(), client.ObjectKeyFromObject(o), u)
		}
		if err != nil {
			w.t.Fatal(err)
		}
		saved = append(saved, yamlfile.Restorable(u))
	}
	return saved
}

func (w *world) restore(saved []*unstructured.Unstructured, withStatus bool) {
	w.t.Helper()
	for _, o := range saved {
		status := o.Object["status"]
		if framework.Create(w.t, w.kube, o); withStatus && status != nil {
			o.Object["status"] = status
			if err := w.kube.Status().Update(w.t.Context(), o); err != nil {
				w.t.Fatal(err)
			}
		}
	}
}

func (w *world) nothingUnowned() {
	w.t.Helper()
	framework.Eventually(w.t, patience, "the provider config counts no unowned subscription", func() error {
		c := w.itsConfig()
		if err := w.get(c); err != nil {
			return err
		}
		if n := c.Status.UnownedSubscriptions; n == nil || *n != 0 {
			return errNotYet
		}
		return nil
	})
}

// revocationReaches revokes and suspends until the router refuses every caller that has a credential.
func (w *world) revocationReaches(callers []caller) {
	w.t.Helper()
	w.sync(w.parse(strings.NewReplacer(
		"    applicationId:", "    status: REVOKED\n    applicationId:",
		"{name: team}", "{name: team}\n  suspended: true",
		"key: apiKey}", "key: apiKey}\n  suspended: true",
		"key: agentKey}", "key: agentKey}\n  suspended: true",
	).Replace(estate))...)
	framework.Eventually(w.t, patience, "no credential is accepted", func() error {
		if i := slices.IndexFunc(callers, func(c caller) bool { return c.value != "" && c.call(w.gw) == nil }); i >= 0 {
			return fmt.Errorf("caller %d gets through", i)
		}
		return nil
	})
	w.sync(w.parse(strings.ReplaceAll(estate, "    applicationId:", "    status: ACTIVE\n    applicationId:"))...)
}

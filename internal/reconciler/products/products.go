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

// Package products lets the provider close the Subscription or ApiKey of an APIAccess as soon as its
// APIProduct stops granting it. The composition function does the same through the resource's spec,
// but only when Crossplane gets to the access, which a queue or the team can delay.
//
// The provider's answer is a veto: it suspends, and never resumes against the spec. Without the product
// there is no new answer, and the last one stands. So a restore locks nobody out, and a restart lets
// nobody in.
//
// watch.go feeds Products from the API server, and veto.go decides.
package products

import (
	"context"
	"iter"
	"maps"
	"reflect"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/metrics"
)

// A product is the part of an APIProduct that the provider reads.
type product struct {
	Spec   grant.Rules `json:"spec"`
	Status struct {
		Plans        []planAtGateway `json:"plans"`
		WaitingCount int             `json:"waitingCount"`
		WaitingSince metav1.Time     `json:"waitingSince"`
	} `json:"status"`
}

// A planAtGateway gives the ID of a plan that the product offers, or keeps for its accesses.
type planAtGateway struct {
	Name string `json:"name"`
	// Object is the name of the SubscriptionPlan.
	Object string `json:"subscriptionPlan"`
	ID     string `json:"id"`
}

// Products has the APIProducts of the cluster. A nil *Products has none.
type Products struct {
	// namespaces is nil if the provider may not read Namespaces.
	namespaces client.Reader
	clock      clock.PassiveClock

	// listed is closed once the first list of products has arrived, or will not arrive soon.
	listed chan struct{}

	mu        sync.RWMutex
	all       map[types.NamespacedName]product
	timers    map[types.NamespacedName]*time.Timer
	listeners []func(types.NamespacedName)
}

// New returns an empty set of products. namespaces reads the metadata of Namespaces, and may be nil.
func New(namespaces client.Reader, c clock.PassiveClock) *Products {
	p := &Products{
		namespaces: namespaces, clock: c, listed: make(chan struct{}),
		all: map[types.NamespacedName]product{}, timers: map[types.NamespacedName]*time.Timer{},
	}
	close(p.listed)
	return p
}

// OnChange has a function called whenever a product may answer differently: after an edit, and when an
// approval or a denial expires, or an API reaches its sunset.
func (p *Products) OnChange(changed func(types.NamespacedName)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.listeners = append(p.listeners, changed)
}

// Set adds or replaces an APIProduct. A product that cannot be decoded counts as missing.
func (p *Products) Set(o *unstructured.Unstructured) error {
	name, next := client.ObjectKeyFromObject(o), product{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, &next); err != nil {
		p.Remove(name)
		return errors.Wrapf(err, "cannot decode APIProduct %s; install the same version of the provider and the configuration", name)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	before, had := p.all[name]
	p.all[name] = next
	if !had || !reflect.DeepEqual(before.Spec, next.Spec) || !reflect.DeepEqual(before.Status.Plans, next.Status.Plans) {
		p.announce(name)
	}
	return nil
}

// announce calls the listeners, and again at the product's next end. The caller holds the lock.
func (p *Products) announce(name types.NamespacedName) {
	now := p.clock.Now()
	for _, changed := range p.listeners {
		go changed(name)
	}
	p.stopTimer(name)
	if end := p.all[name].Spec.NextEnd(now); end != "" {
		p.timers[name] = time.AfterFunc(end.Time().Sub(now), func() {
			p.mu.Lock()
			defer p.mu.Unlock()
			p.announce(name)
		})
	}
}

func (p *Products) stopTimer(name types.NamespacedName) {
	if t := p.timers[name]; t != nil {
		t.Stop()
		delete(p.timers, name)
	}
}

// Remove an APIProduct. That opens and closes nothing, but its resources stop showing that the provider enforces it.
func (p *Products) Remove(name types.NamespacedName) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.all, name)
	p.announce(name)
}

func (p *Products) snapshot() map[types.NamespacedName]product {
	p.mu.RLock()
	defer p.mu.RUnlock()
	return maps.Clone(p.all)
}

// Waiting yields the requests that wait for approval, for each product that can have any.
func (p *Products) Waiting(in func(namespace string) bool) iter.Seq[metrics.WaitingRequests] {
	return func(yield func(metrics.WaitingRequests) bool) {
		for name, of := range p.snapshot() {
			if of.Spec.HasManualPlan() && in(name.Namespace) &&
				!yield(metrics.WaitingRequests{Namespace: name.Namespace, Product: name.Name, Count: of.Status.WaitingCount, Oldest: of.Status.WaitingSince.Time}) {
				return
			}
		}
	}
}

// NameOf returns the product for which a resource was composed.
func NameOf(o metav1.Object) (types.NamespacedName, bool) {
	a, _, composed := grant.AccessOf(o)
	if a.Product.Namespace == "" {
		return types.NamespacedName{Namespace: a.Namespace, Name: a.Product.Name}, composed
	}
	return types.NamespacedName{Namespace: a.Product.Namespace, Name: a.Product.Name}, composed
}

// AwaitList waits for the first list of products after a start, if a resource was composed for one. The
// provider may have stopped after it closed an access and before it recorded that.
func (p *Products) AwaitList(ctx context.Context, o metav1.Object) {
	if _, composed := NameOf(o); composed && p != nil {
		select {
		case <-p.listed:
		case <-ctx.Done():
		}
	}
}

// Judge returns the veto on a managed resource. It reads only caches.
func (p *Products) Judge(ctx context.Context, o metav1.Object) Veto {
	at := ObservedOf(o)
	access, plan, composed := grant.AccessOf(o)
	if !composed {
		// A resource that has left its product drops the product's last answer.
		return Veto{Outdated: at.Grant != nil, NeedsReconcile: at.Grant != nil}
	}
	if p == nil {
		return Veto{}
	}
	f := facts{Observed: at, Access: access, Plan: plan, Recorded: grant.Recorded(o.GetAnnotations()), Now: p.clock.Now()}
	name, _ := NameOf(o)
	p.mu.RLock()
	of, known := p.all[name]
	p.mu.RUnlock()
	if known {
		f.Product = &of
	}
	if known && name.Namespace != access.Namespace {
		labels, read := p.labelsOf(ctx, access.Namespace, of.Spec)
		f.Access.Excluded, f.LabelsUnknown = read && !of.Spec.Allows(labels), !read
	}
	return decideVeto(f)
}

// labelsOf returns the labels of a namespace that a product selects by, if the provider can read them.
func (p *Products) labelsOf(ctx context.Context, namespace string, rules grant.Rules) (labels map[string]string, read bool) {
	if !rules.NeedsLabels() {
		return map[string]string{corev1.LabelMetadataName: namespace}, true
	}
	ns := &metav1.PartialObjectMetadata{}
	ns.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Namespace"))
	if p.namespaces == nil || p.namespaces.Get(ctx, client.ObjectKey{Name: namespace}, ns) != nil {
		return nil, false
	}
	return ns.GetLabels(), true
}

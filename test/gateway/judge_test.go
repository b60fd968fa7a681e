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
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/life"
)

func (w *world) judge() {
	w.t.Helper()
	if err := w.findFaults(); err != nil {
		w.t.Error(err)
	}
}

// findFaults waits until all resources say that they are done, and then holds the router to that.
func (w *world) findFaults() (err error) {
	w.t.Helper()
	started, parents := time.Now(), append(slices.Clone(w.managed), w.large)
	w.await(func() error {
		var all []error
		for _, p := range w.managed {
			o := p.manifest()
			w.read(p.Handle, o)
			all = append(all, unfinished(o))
		}
		for _, p := range parents {
			for _, c := range p.consumers {
				all = append(all, w.unsettled(c))
			}
		}
		return errors.Join(all...)
	})
	// The lists come first, because the provider may still delete a placeholder.
	listed := map[*parent][]string{}
	for _, p := range parents {
		listed[p] = w.list(p)
	}
	for i, r := range w.settledRouters() {
		for _, p := range parents {
			err = errors.Join(err, w.checkSecretsWork(r, p), w.checkOthersRefused(r, p), w.checkPolicies(r, p))
			if r.config != nil {
				err = errors.Join(err, checkOnlyListed(r.config, p, slices.Clone(listed[p])))
			}
		}
		w.t.Logf("judged %d changes at replica %d, %.0f s after the last", w.changes, i+1, time.Since(started).Seconds())
	}
	return err
}

// unfinished returns an error unless kstatus calls a resource current.
func unfinished(o v1alpha1.Managed) error {
	for _, c := range o.CommonStatus().Conditions.Conditions {
		if (c.Type == v1alpha1.TypeReconciling || c.Type == v1alpha1.TypeStalled) && c.Status == corev1.ConditionTrue {
			return fmt.Errorf("%s reports %s: %s", o.GetName(), c.Reason, c.Message)
		}
	}
	if *o.CommonStatus().ObservedGeneration != o.GetGeneration() {
		return fmt.Errorf("%s has no status for its spec", o.GetName())
	}
	return nil
}

// unsettled also covers the edits of annotations and Secrets, which do not change a resource's generation.
func (w *world) unsettled(c *consumer) error {
	// The Secret comes first: status must be at least as new as the value.
	published, o := w.published(c), w.get(c)
	if c.absent {
		if o != nil || w.read(c.name, &corev1.Secret{}) {
			return fmt.Errorf("%s or its Secret is not deleted", c.name)
		}
		return nil
	}
	if err := unfinished(o); err != nil {
		return err
	}
	var handled string
	var overlaps bool
	switch o := o.(type) {
	case *v1alpha1.ApiKey:
		handled, overlaps = o.Status.AtProvider.HandledRotation, o.Status.AtProvider.Retiring != nil
	case *v1alpha1.Subscription:
		handled, overlaps = o.Status.AtProvider.HandledRotation, o.Status.Replacement != nil
	}
	switch pending := withdrawal.Judge(o, time.Now()).Pending; {
	case pending != "":
		return fmt.Errorf("%s: %s", c.name, pending)
	case c.suspended:
	case published == "", c.ended[published], c.own != "" && published != c.own, handled != c.request:
		return fmt.Errorf("%s has not published a new value", c.name)
	case overlaps:
		return fmt.Errorf("%s has not ended its overlap", c.name)
	}
	return nil
}

// list returns the names of a parent's keys, or an empty name for each of its active subscriptions.
func (w *world) list(p *parent) (names []string) {
	if p.asksFor == life.Keys {
		keys, err := w.client.ListAPIKeys(w.ctx, p.APIKeyParent)
		framework.Must(w.t, err)
		for _, k := range keys {
			names = append(names, k.Name)
		}
		return names
	}
	subscriptions, err := w.client.ListSubscriptions(w.ctx, gateway.SubscriptionFilter{APIID: p.APIName()})
	framework.Must(w.t, err)
	for _, s := range subscriptions {
		if s.Status == string(v1alpha1.SubscriptionActive) {
			names = append(names, "")
		}
	}
	return names
}

func (w *world) checkSecretsWork(r router, p *parent) (err error) {
	for _, c := range p.consumers {
		if !c.hasAccess() {
			continue
		}
		s := w.secretOf(c)
		if status := w.call(r, life.CallWith(c, s, pathOf(0))).Status; status != http.StatusOK {
			err = errors.Join(err, fmt.Errorf("%s: a call to %s with the published value in the header %s gets %d", c.name, s.Data["apiUrl"], s.Data["header"], status))
		}
	}
	return err
}

func (w *world) checkOthersRefused(r router, p *parent) (err error) {
	for _, c := range p.consumers {
		published := w.published(c)
		for value := range c.seen {
			if c.hasAccess() && value == published {
				continue
			}
			if status := w.call(r, p.call(0, value)).Status; !isRefusal(status) {
				err = errors.Join(err, fmt.Errorf("%s: a call with a withdrawn or replaced value gets %d, and no refusal", c.name, status))
			}
		}
	}
	return err
}

func checkOnlyListed(config configuration, p *parent, listed []string) (err error) {
	nameOf := map[string]string{}
	for _, served := range config.RouterCredentials(p.Handle) {
		switch i := slices.Index(listed, served.KeyName); {
		case i >= 0:
			listed = slices.Delete(listed, i, i+1)
		case served.KeyName == "":
			err = errors.Join(err, fmt.Errorf("%s: the router has more tokens than the management API has active subscriptions", p))
		default:
			err = errors.Join(err, fmt.Errorf("%s: the router has the key %q, which the management API does not list", p, served.KeyName))
		}
		if other, twice := nameOf[served.Hash]; twice {
			err = errors.Join(err, fmt.Errorf("%s: the router has one value under the names %q and %q", p, other, served.KeyName))
		}
		nameOf[served.Hash] = served.KeyName
	}
	if len(nameOf) == 0 {
		err = errors.Join(err, fmt.Errorf("%s: the router shows no credential, so its snapshots may have a new format", p))
	}
	return err
}

func (w *world) checkPolicies(r router, p *parent) error {
	credential, want := w.published(p.consumers[0]), strconv.Itoa(p.revision)
	for route := range p.routes {
		lacks := fmt.Sprintf("%s: the route %s lacks a policy of its spec", p, pathOf(route))
		if status := w.call(r, p.call(route, "")).Status; !isRefusal(status) {
			return fmt.Errorf("%s: a call without a credential gets %d", lacks, status)
		}
		a := w.call(r, p.call(route, credential))
		if got := a.UpstreamHeader.Get(revisionHeader); r.config != nil && got != want {
			return fmt.Errorf("%s: the backend gets the revision %q, not %s", lacks, got, want)
		}
		if got := a.Header.Get(revisionHeader); r.caller != "" && (a.Status != http.StatusOK || got != want) {
			return fmt.Errorf("%s: the caller gets %d and the revision %q, not %s", lacks, a.Status, got, want)
		}
	}
	return nil
}

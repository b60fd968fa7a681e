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

package main

import (
	"cmp"
	"context"
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/certtest"
)

//go:embed kinds.yaml
var kindsYAML []byte

// kindBursts is the content of kinds.yaml.
type kindBursts struct {
	Shared []json.RawMessage
	Parent json.RawMessage
	Bursts []kindBurst
}

// A kindBurst creates, edits and deletes many resources of one kind.
type kindBurst struct {
	Name, Kind        string
	ForProvider, Edit json.RawMessage
	// Requests has a guard for some phases.
	Requests map[string]float64
}

// kindScenarios returns a scenario for each kind, whose bursts have n resources.
func kindScenarios(prefix string, n int, g gatewayOptions) (all []scenario) {
	var file kindBursts
	if err := yaml.UnmarshalStrict(kindsYAML, &file); err != nil {
		panic(err) // The file is part of the program.
	}
	for _, k := range slices.CompactFunc(slices.Clone(file.Bursts), func(a, b kindBurst) bool { return a.Kind == b.Kind }) {
		all = append(all, scenario{prefix + k.Kind, n, g, func(ctx context.Context, b *bench, sc scenario, r *result) error {
			return runKind(ctx, b, sc, file, k.Kind, r)
		}})
	}
	return all
}

func runKind(ctx context.Context, b *bench, sc scenario, all kindBursts, kind string, r *result) error {
	return b.inEnvironment(ctx, sc.gateway, func(e *environment) error {
		// With a short event poll, a key is soon old enough to be deleted without a placeholder, as most keys are.
		if err := e.patchConfig(ctx, e.tenant, `{"certificates":"Allow","gateway":{"eventPollInterval":"100ms"}}`); err != nil {
			return err
		}
		if err := e.startProvider(ctx, defaultPoll); err != nil {
			return err
		}
		shared, err := e.sharedResources(all, sc.n)
		if err != nil {
			return err
		}
		if err := e.createAll(ctx, shared); err != nil {
			return err
		}
		for i, k := range all.Bursts {
			if k.Kind == kind {
				if err := e.measureKind(ctx, k, fmt.Sprintf("%s-%d-", e.tenant.namespace, i), sc.n, r); err != nil {
					return errors.Wrap(err, k.Name)
				}
			}
		}
		return e.deleteAll(ctx, shared)
	})
}

func (e *environment) sharedResources(all kindBursts, n int) (shared []*unstructured.Unstructured, err error) {
	add := func(manifest json.RawMessage, i int) {
		o, invalid := e.resourceOf(e.fill(manifest, "", i))
		shared, err = append(shared, o), errors.Join(err, invalid)
	}
	for _, manifest := range all.Shared {
		add(manifest, 0)
	}
	for i := 0; i < n; i += keysPerAPI {
		add(all.Parent, i)
	}
	return shared, err
}

// fill replaces the variables for the resource with an index.
func (e *environment) fill(text json.RawMessage, name string, i int) string {
	pem := func(name string) string { return strings.ReplaceAll(certtest.CA(name), "\n", `\n`) }
	return strings.NewReplacer("$NAMESPACE", e.tenant.namespace, "$NAME", name, "$PARENT", strconv.Itoa(i/keysPerAPI), "$PLAN", e.tenant.plans[0],
		"$CA", pem(name), "$OTHER_CA", pem("other "+name)).Replace(string(text))
}

// resourceOf puts a manifest into the tenant's namespace. One without apiVersion is a managed resource.
func (e *environment) resourceOf(manifest string) (*unstructured.Unstructured, error) {
	o := &unstructured.Unstructured{}
	if err := json.Unmarshal([]byte(manifest), &o.Object); err != nil {
		return nil, err
	}
	if o.SetNamespace(e.tenant.namespace); o.GetAPIVersion() != "" {
		return o, nil
	}
	o.SetAPIVersion(v1alpha1.SubscriptionGroupVersionKind.GroupVersion().String())
	config := managedSpec().ProviderConfigReference
	return o, unstructured.SetNestedStringMap(o.Object, map[string]string{"kind": config.Kind, "name": config.Name}, "spec", "providerConfigRef")
}

func (e *environment) measureKind(ctx context.Context, k kindBurst, prefix string, n int, r *result) (err error) {
	all := make([]*unstructured.Unstructured, n)
	for i := range all {
		name := prefix + strconv.Itoa(i)
		if all[i], err = e.resourceOf(fmt.Sprintf(`{"kind":%q,"metadata":{"name":%q},"spec":{"writeConnectionSecretToRef":{"name":%[2]q},"forProvider":%s}}`,
			k.Kind, name, e.fill(k.ForProvider, name, i))); err != nil {
			return err
		}
	}
	edit := func(ctx context.Context, all []*unstructured.Unstructured) error {
		return e.changeAll(ctx, all, isApplied, func(ctx context.Context, o *unstructured.Unstructured) error {
			return e.kube.Patch(ctx, o, mergePatch(`{"spec":{"forProvider":%s}}`, e.fill(k.Edit, o.GetName(), 0)))
		})
	}
	for _, p := range []struct {
		name string
		run  func(context.Context, []*unstructured.Unstructured) error
	}{{"create", e.createAll}, {"edit", edit}, {"delete", e.deleteAll}} {
		c, err := e.measure(func() error { return p.run(ctx, all) })
		if err != nil {
			return errors.Wrap(err, p.name)
		}
		var g guard
		if limit, ok := k.Requests[p.name]; ok && n >= guardRequestsFrom {
			g = atMost(limit)
		}
		name := k.Name + ": " + p.name
		e.logf("%s in %.1f s: %s", name, c.elapsed.Seconds(), countBy(c.requests, request.label).per(float64(n)))
		r.add(name+": gateway requests per object", "", float64(len(c.requests))/float64(n), g)
	}
	return nil
}

func (e *environment) createAll(ctx context.Context, all []*unstructured.Unstructured) error {
	return e.changeAll(ctx, all, isApplied, func(ctx context.Context, o *unstructured.Unstructured) error { return e.kube.Create(ctx, o) })
}

func (e *environment) deleteAll(ctx context.Context, all []*unstructured.Unstructured) error {
	isGone := func(mg resource.Managed, _ int64) bool { return mg == nil }
	return e.changeAll(ctx, all, isGone, func(ctx context.Context, o *unstructured.Unstructured) error { return e.kube.Delete(ctx, o) })
}

func isApplied(mg resource.Managed, generation int64) bool {
	if mg == nil {
		return false
	}
	applied := mg.GetCondition(v1alpha1.TypeApplied)
	return applied.Status == corev1.ConditionTrue && applied.ObservedGeneration >= generation && mg.GetCondition(xpv2.TypeReady).Reason != xpv2.ReasonCreating
}

// changeAll changes resources, and waits until each managed one is done and the provider is quiet. done gets nil for
// a resource that the watch does not have, and the generation after the change.
func (e *environment) changeAll(ctx context.Context, all []*unstructured.Unstructured, done func(resource.Managed, int64) bool,
	change func(context.Context, *unstructured.Unstructured) error,
) error {
	if err := each(ctx, users, all, change); err != nil {
		return err
	}
	left := slices.Clone(all)
	if err := e.eventually(ctx, e.timeout(len(all)), func() error {
		for ; len(left) > 0; left = left[1:] {
			o := left[0]
			empty, _ := e.kube.Scheme().New(o.GroupVersionKind())
			mg, isManaged := empty.(resource.Managed)
			if !isManaged {
				continue
			}
			state := "is missing"
			switch err := e.tracker.cache.Get(ctx, client.ObjectKeyFromObject(o), mg); {
			case client.IgnoreNotFound(err) != nil:
				return err
			case err != nil:
				mg = nil
			default:
				state = "reports: " + cmp.Or(mg.GetCondition(xpv2.TypeSynced).Message, mg.GetCondition(v1alpha1.TypeApplied).Message)
			}
			if !done(mg, o.GetGeneration()) {
				return errors.Errorf("%s %s %s", o.GetKind(), o.GetName(), state)
			}
		}
		return nil
	}); err != nil {
		return err
	}
	return e.settle(ctx)
}

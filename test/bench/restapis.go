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
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

const operationsPerAPI = 100

// apiCosts are the costs of a number of RestApis.
type apiCosts struct {
	n                 float64
	seconds, requests float64
	// cpuPerList is the provider's CPU time for one idle poll, in ms.
	cpuPerList float64
	// memory is resident, and addedMemory the growth since the warm-up, in MiB.
	memory, addedMemory float64
}

func runRestAPIs(ctx context.Context, b *bench, sc scenario, r *result) error {
	var costs []apiCosts
	for _, n := range []int{sc.n / 10, sc.n} {
		if err := b.inEnvironment(ctx, sc.gateway, func(e *environment) error {
			c, err := e.measureRestAPIs(ctx, n, r)
			costs = append(costs, c)
			return err
		}); err != nil {
			return err
		}
	}
	few, many := costs[0], costs[1]
	growth := func(figure string, ofFew, ofMany float64) {
		r.add(fmt.Sprintf("per API, %.0f / %.0f: %s", many.n, few.n, figure), "", ratio(ofMany/many.n, max(ofFew, 0)/few.n), atMost(guardGrowth))
	}
	growth("time to create", few.seconds, many.seconds)
	growth("requests to create", few.requests, many.requests)
	growth("CPU per idle poll", few.cpuPerList, many.cpuPerList)
	growth("added memory", few.addedMemory, many.addedMemory)
	return nil
}

func (e *environment) measureRestAPIs(ctx context.Context, n int, r *result) (apiCosts, error) {
	c := apiCosts{n: float64(n)}
	if err := e.startProvider(ctx, e.apiPoll); err != nil {
		return c, err
	}
	if _, err := e.createRestAPIs(ctx, "warm-up", 1); err != nil {
		return c, err
	}
	before, err := e.providerUsage()
	if err != nil {
		return c, err
	}
	var last time.Time
	creation, err := e.measure(func() (err error) {
		last, err = e.createRestAPIs(ctx, "api", n)
		return err
	})
	if err != nil {
		return c, err
	}
	// The idle measurement runs from one list to another.
	if err := e.waitLists(ctx, restAPIsPath, 1); err != nil {
		return c, err
	}
	idle, err := e.measure(func() error { return e.waitLists(ctx, restAPIsPath, e.apiLists) })
	if err != nil {
		return c, err
	}
	lists := float64(count(idle.requests, listOf(restAPIsPath)))
	c.seconds, c.requests, c.cpuPerList = last.Sub(creation.began).Seconds(), float64(len(creation.requests)), ms(idle.provider.CPU)/lists
	c.memory, c.addedMemory = mebibytes(idle.provider.RSS), mebibytes(idle.provider.RSS-before.RSS)
	size := fmt.Sprintf("%d APIs: ", n)
	r.add(size+"time to create", "s", c.seconds, guard{})
	r.add(size+"gateway requests per create", "", c.requests/c.n, guard{})
	r.add(size+"CPU per idle poll", "ms", c.cpuPerList, guard{})
	r.add(size+"gateway requests per idle poll", "", float64(len(idle.requests))/lists, guard{})
	r.add(size+"memory", "MiB", c.memory, guard{})
	r.note("%sgateway requests per create: %s", size, countBy(creation.requests, request.label).per(c.n))
	return c, nil
}

// createRestAPIs applies n RestApis, waits until the provider is quiet, and returns when the last
// RestApi became Ready.
func (e *environment) createRestAPIs(ctx context.Context, prefix string, n int) (time.Time, error) {
	names, keys := make([]string, n), make([]string, n)
	for i := range names {
		names[i] = fmt.Sprintf("%s-%04d", prefix, i)
		keys[i] = e.tenant.namespace + "/" + names[i]
	}
	if err := each(ctx, users, names, func(ctx context.Context, name string) error {
		return errors.Wrapf(e.kube.Create(ctx, restAPI(e.tenant.namespace, name, operationsPerAPI)), "cannot create the RestApi %s", name)
	}); err != nil {
		return time.Time{}, err
	}
	last, err := e.waitFor(ctx, stateReady, keys)
	if err != nil {
		return last, err
	}
	return last, e.settle(ctx)
}

func restAPI(namespace, name string, size int) *gatewayv1alpha1.RestApi {
	operations := make([]gatewayv1alpha1.Operation, size)
	for i := range operations {
		operations[i] = gatewayv1alpha1.Operation{Method: new(gatewayv1alpha1.HTTPMethod(http.MethodGet)), Path: new(fmt.Sprintf("/items-%d/{id}", i))}
	}
	return &gatewayv1alpha1.RestApi{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, Spec: gatewayv1alpha1.RestApiSpec{
		ManagedResourceSpec: managedSpec(),
		ForProvider: gatewayv1alpha1.RestApiParameters{
			DisplayName: name, Version: "v1.0", Context: "/" + name, Operations: operations,
			Upstream: gatewayv1alpha1.RestApiUpstreams{Main: gatewayv1alpha1.Upstream{URL: new(backendURL)}},
		},
	}}
}

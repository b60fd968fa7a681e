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

package conformance

import (
	"fmt"
	"net/http"
	"testing"
	"time"
)

func shortLivedKeyChecks() []check {
	return []check{
		{fact: "a key that lives only during an event of its REST API stays at the router, until another key has its name", run: forKinds(func(t *testing.T, g *gatewayUnderTest, r routed) {
			k := routedKey{routed: r, parent: r.create(t, r.withPolicies(checksKeys()))}
			k.keys = r.path + "/" + k.parent + "/api-keys"
			name, value := k.leaveAtRouter(t)
			g.want(t, http.StatusOK, http.MethodDelete, k.keys+"/"+name, nil)
			k.put(t, k.parent, k.withPolicies(checksKeys()))
			k.wantCall(t, "after a second DELETE and an edit", http.StatusOK, value)

			placeholder := token()
			g.want(t, http.StatusCreated, http.MethodPost, k.keys, obj{"name": name, "apiKey": placeholder})
			k.wantCall(t, "once another key has the name", http.StatusUnauthorized, value)
			g.want(t, http.StatusOK, http.MethodDelete, k.keys+"/"+name, nil)
			k.wantCall(t, "once that key is deleted", http.StatusUnauthorized, value)
			k.wantCall(t, "that key's value", http.StatusUnauthorized, placeholder)
		}, "RestApi")},
	}
}

// leaveAtRouter returns a key that is deleted and still passes.
func (k routedKey) leaveAtRouter(t *testing.T) (name, value string) {
	t.Helper()
	const tries = 10
	for range tries {
		for name, value := range k.createAndDeleteKeys(t) {
			if k.g.call(t, k.getWith(k.parent, keyHeader, value)).Status == http.StatusOK {
				return name, value
			}
		}
	}
	t.Fatalf("the router has kept no deleted key in %d tries", tries)
	return "", ""
}

// createAndDeleteKeys does so between edits of the parent, and returns the keys' values by name.
func (k routedKey) createAndDeleteKeys(t *testing.T) map[string]string {
	t.Helper()
	// A real controller has to be at work while a key exists, which takes costly events and at least one poll.
	operations, end := make([]obj, 500), time.Now().Add(4*time.Second)
	if k.g.emulator != nil {
		operations, end = operations[:1], time.Now()
		resume := k.g.emulator.PauseEvents()
		defer resume()
	}
	for i := range operations {
		operations[i] = obj{"method": http.MethodGet, "path": fmt.Sprint("/", i)}
	}
	operations[0]["path"] = k.operation

	values := map[string]string{}
	for tick := time.Tick(100 * time.Millisecond); len(values) == 0 || time.Now().Before(end); {
		name := k.g.name()
		values[name] = token()
		k.put(t, k.parent, k.withPolicies(checksKeys()), with("operations", operations))
		k.g.want(t, http.StatusCreated, http.MethodPost, k.keys, obj{"name": name, "apiKey": values[name]})
		<-tick
		k.g.want(t, http.StatusOK, http.MethodDelete, k.keys+"/"+name, nil)
	}
	return values
}

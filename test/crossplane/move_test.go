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

package crossplane

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
)

// An expectedCall is a call with the status that it must get.
type expectedCall struct {
	emulator.Call

	status int
}

// productsMove follows the manual's steps to another cluster while consumers call, with and without
// ownership Exclusive. It ends with the deletion of the products' namespace.
func productsMove(old *world) {
	connection := old.example("quickstart/1-gateway.yaml")
	exclusive := old.renamed(connection[1], `"default"`, `"exclusive"`, `"spec":{`, `"spec":{"ownership":"Exclusive",`)
	old.apply(exclusive)
	var holders []request
	for team, config := range map[string]string{"movers": "default", "exclusive": "exclusive"} {
		product := old.renamed(old.newTeam(team), `"spec":{`, `"spec":{"protected":true,"providerConfigRef":{"kind":"ClusterProviderConfig","name":"`+config+`"},`)
		old.apply(product)
		old.has(ready, product)
		for _, f := range forms {
			holders = append(holders, f.ask(old, team, string(f), "v1", "bronze"))
		}
	}
	denied, waiting := plainForm.ask(old, "movers", "denied", "v1", "bronze"), claimForm.ask(old, "movers", "waiting", "v1", "gold")
	calls := map[string]expectedCall{"the model": {old.chatFromGit(), http.StatusOK}, denied.String(): {denied.passes(old), http.StatusForbidden}}
	for _, r := range holders {
		calls[r.String()] = expectedCall{r.passes(old), http.StatusOK}
		old.has(ready, r.access)
	}
	listed := func(w *world, ofDenied string) {
		w.t.Helper()
		w.asOwner().lists("movers", "movers/waiting-api gold REQUESTED ApprovalPending", "movers/claim-api bronze ACTIVE",
			"movers/denied-api bronze "+ofDenied, "movers/nested-api bronze ACTIVE", "movers/plain-api bronze ACTIVE")
	}
	listed(old, "ACTIVE")
	old.asOwner().decides(0, "deny", denied.String(), "--timeout", patience.String())

	w, _ := startCluster(old.t, old.gw)
	w.apply(slices.Concat(w.example("access/roles.yaml"), w.example("access/policy.yaml"), w.example("access/owner.yaml"), w.example("access/teams/1-namespaces.yaml"))...)
	for _, team := range old.names(w.namespace("any").GroupVersionKind(), client.HasLabels{"api-consumer"}) {
		w.newTeam(team)
	}
	w.apply(slices.DeleteFunc(slices.Concat(connection, w.example("access/models")), func(o *unstructured.Unstructured) bool { return o.GetKind() != "Secret" })...)
	w.play(installApps)

	stopCalling := w.keepExpecting(calls)
	old.play("docs/operations.md#stop-the-provider")
	withContexts(old, w).play(moveProducts)
	for _, r := range holders {
		w.has(ready, r.access)
		r.publishes(w, calls[r.String()].Call)
		(&backedUp{name: r.access.GetName(), ask: r.access}).controls(w, 1)
	}
	w.has(ready, w.example("access/models/3-access.yaml")...)
	listed(w, "INACTIVE Denied")
	old.then("OldClusterIsHarmless", func(old *world) { oldClusterIsHarmless(old, holders) })
	stopCalling()

	w.then("NewClusterDecides", func(w *world) {
		for _, r := range holders {
			r.team(w).delete(r.manifest)
		}
		for _, r := range []request{denied, waiting} {
			w.asOwner().decides(0, "approve", r.String(), "--timeout", patience.String())
		}
		denied.publishes(w, calls[denied.String()].Call)
		for _, r := range holders {
			w.answers(calls[r.String()].Call, http.StatusForbidden)
		}
	})
	w.then("Namespace", func(w *world) { namespaceNeedsGuard(w, waiting.passes(w)) })
}

// oldClusterIsHarmless deletes accesses in the old cluster, and starts its provider again.
func oldClusterIsHarmless(old *world, holders []request) {
	var subscriptions []unstructured.Unstructured
	for _, r := range holders {
		subscriptions = append(subscriptions, (&backedUp{name: r.access.GetName(), ask: r.access}).composed(old)...)
		old.delete(r.manifest)
	}
	old.edit(old.example("cluster/crossplane/stopped.yaml")[0], `{"spec":{"deploymentTemplate":{"spec":{"replicas":1}}}}`)
	for i := range subscriptions {
		old.eventually("the Subscription is being deleted", func() error {
			if old.get(&subscriptions[i]).GetDeletionTimestamp() == nil {
				return errors.New("it is not")
			}
			return nil
		})
		old.says(&subscriptions[i], synced, "gateway-admin")
	}
}

// namespaceNeedsGuard deletes the namespace of a protected product in use, with and without the manual's guard.
func namespaceNeedsGuard(w *world, call emulator.Call) {
	w.play(protectNamespace)
	remove := func() error { return w.kube.Delete(w.t.Context(), w.namespace("platform")) }
	if remove() == nil {
		w.t.Fatal("the guarded namespace was deleted")
	}
	w.answers(call, http.StatusOK)
	w.edit(w.namespace("platform"), `{"metadata":{"labels":{"apiplatform.example.org/protected":null}}}`)
	w.eventually("the namespace can be deleted", remove)
	w.eventually("the team's access ends", func() error {
		if status := w.call(call).Status; status != http.StatusNotFound {
			// The namespace's conditions name the resources that are left.
			ns := w.namespace("platform")
			err := w.kube.Get(w.t.Context(), client.ObjectKeyFromObject(ns), ns)
			return errors.Join(fmt.Errorf("its call gets %d, and the namespace has the status %v", status, ns.Object["status"]), err)
		}
		return nil
	})
}

// withContexts returns a world whose kubectl has the contexts old and new, and no current context.
func withContexts(from, to *world) *world {
	to.t.Helper()
	both, merged := *to, clientcmdapi.NewConfig()
	for name, w := range map[string]*world{"old": from, "new": to} {
		file, err := clientcmd.LoadFromFile(w.kubeconfig)
		if err != nil {
			to.t.Fatal(err)
		}
		current := file.Contexts[file.CurrentContext]
		merged.Clusters[name], merged.AuthInfos[name] = file.Clusters[current.Cluster], file.AuthInfos[current.AuthInfo]
		merged.Contexts[name] = &clientcmdapi.Context{Cluster: name, AuthInfo: name}
	}
	both.kubeconfig = filepath.Join(to.t.TempDir(), "kubeconfig")
	if err := clientcmd.WriteToFile(*merged, both.kubeconfig); err != nil {
		to.t.Fatal(err)
	}
	return &both
}

// keepExpecting waits until each call gets its status, and fails the test if one gets another before stop is called.
func (w *world) keepExpecting(calls map[string]expectedCall) (stop func()) {
	w.t.Helper()
	for _, c := range calls {
		w.answers(c.Call, c.status)
	}
	ctx, cancel := context.WithCancel(w.t.Context())
	var running sync.WaitGroup
	running.Go(func() {
		for tick := time.Tick(500 * time.Millisecond); ctx.Err() == nil; <-tick {
			router := w.routerNow()
			for name, c := range calls {
				// These calls use up the model's budget, which the router checks only after it has accepted the key.
				if got := router(c.Call).Status; got != c.status && got != http.StatusTooManyRequests {
					w.t.Errorf("%s gets %d, not %d", name, got, c.status)
					return
				}
			}
		}
	})
	stop = func() { cancel(); running.Wait() }
	w.t.Cleanup(stop)
	return stop
}

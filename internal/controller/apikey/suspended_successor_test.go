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

package apikey_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

const chat = "/llm-proxies/chat"

func onProxy(k key) { parent(v1alpha1.LlmProxyKind, "chat")(k) }

// refusedKey is the ApiKey of an access that its product refuses.
func refusedKey() key { return newKey(onProxy, suspended(true), overlap(0)) }

func startWithoutProxy(t *testing.T) world {
	t.Helper()
	return startWith(t, scenario.Options{Gateway: emulator.Options{APIKeyQuota: 5}, DriftInterval: time.Minute, Unrecorded: true})
}

func (w world) addProxy() {
	w.t.Helper()
	w.Gateway.AddLLMProvider("models", "openai")
	w.Gateway.AddLLMProxy("chat", "models")
	askForKey(w.t, w.Gateway.Gateway, chat, "globalPolicies")
}

// poll reconciles a key over some minutes.
func (w world) poll(k key) key {
	w.t.Helper()
	for range 4 {
		w.Advance(2 * time.Minute)
		w.ReconcileTimes(2, k)
	}
	return w.Get(k)
}

// wantQuietlySuspended checks that a key that has settled changes nothing any more.
func (w world) wantQuietlySuspended(k key, deployed bool) {
	w.t.Helper()
	before := w.poll(k).Status
	events, writes := len(w.Events.All()), w.writes()
	got := w.poll(k)
	if c := got.GetCondition(v1alpha1.TypeApplied); c.Reason != v1alpha1.ReasonSuspended || got.Status.Deployed != deployed {
		w.t.Errorf("deployed is %t, and Applied %+v", got.Status.Deployed, c)
	}
	if diff := cmp.Diff(before, got.Status); diff != "" || len(w.Events.All()) != events || w.writes() != writes || len(w.Errors) > 0 {
		w.t.Errorf("%d writes, events %v, errors %v, and status changed by %q", w.writes()-writes, w.Events.All()[events:], w.Errors, diff)
	}
	if w.secret("shop").Name != "" {
		w.t.Error("the connection Secret was written")
	}
}

// contract: Y11
func TestSuspendedSuccessorDeletesItsPredecessorsKeys(t *testing.T) {
	for _, rotations := range []int{0, 1} {
		t.Run(fmt.Sprint("Rotations=", rotations), func(t *testing.T) {
			w := startWithoutProxy(t)
			w.addProxy()
			k, neighbour := newKey(onProxy, overlap(time.Hour)), newKey(onProxy, called("shop-b"))
			w.Add(k, neighbour)
			w.Gateway.AddAPIKey(chat, "by-hand", theirs)
			w.poll(neighbour)
			w.poll(k)
			values := []string{w.published()}
			if rotations > 0 {
				w.Edit(k, rotate("1"))
				w.poll(k)
				values = append(values, w.published())
			}
			w.wantKeys(3 + rotations)

			k = refusedKey()
			w.rebuild(k, false)
			w.ReconcileTimes(1, k)
			for i, value := range values {
				if w.passesAt(chat, value) {
					t.Errorf("value %d still passes", i+1)
				}
			}
			w.wantQuietlySuspended(k, true)
			w.holder(theirs)
			w.holder(string(w.secret("shop-b").Data["apiKey"]))

			w.Edit(k, suspended(false))
			w.poll(k)
			w.ready(k, 0)
			if w.passesAt(chat, values[0]) {
				t.Error("the former value passes again")
			}
		})
	}
}

// contract: Y11
func TestSuspendedKeyWithoutPredecessor(t *testing.T) {
	for _, hasProxy := range []bool{false, true} {
		for _, then := range []string{"Delete", "Resume"} {
			t.Run(fmt.Sprint("Proxy=", hasProxy, "/", then), func(t *testing.T) {
				w, k := startWithoutProxy(t), refusedKey()
				if hasProxy {
					w.addProxy()
				}
				w.Gateway.ResetJournal()
				w.Add(k)
				w.wantQuietlySuspended(k, false)
				w.wantWrites(0)
				if then == "Delete" {
					w.Delete(k)
					if w.Run(client.ObjectKeyFromObject(k)); w.Exists(k) {
						t.Error("not deleted at once")
					}
					return
				}
				if !hasProxy {
					w.addProxy()
				}
				w.Edit(k, suspended(false))
				w.poll(k)
				w.ready(k, 0)
			})
		}
	}
}

// contract: Y11
func TestSuspendedKeySparesAnotherOwnersKeyOfItsName(t *testing.T) {
	w := startWithoutProxy(t)
	w.addProxy()
	w.Gateway.AddAPIKey(chat, "shop", theirs)
	k := refusedKey()
	w.Add(k)
	w.refused(k, 0, v1alpha1.ReasonConflict, "does not own it")
	w.holder(theirs)
}

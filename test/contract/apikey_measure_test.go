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
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/provider/manager"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// keySnapshot is the part of the output of hack/tools/xds that decides whether a key is accepted.
type keySnapshot struct {
	Chains map[string]struct {
		Handle, UUID string
		Policies     []struct {
			Parameters struct {
				Request struct {
					Headers []struct{ Name, Value string }
				}
			}
		}
	}
	Keys []struct{ APIID, APIKey, Status string }
}

func (s keySnapshot) accepts(handle, value string) bool {
	hash := fmt.Sprintf("%x", sha256.Sum256([]byte(value)))
	for _, c := range s.Chains {
		if c.Handle == handle && slices.Contains(s.Keys, struct{ APIID, APIKey, Status string }{c.UUID, hash, "active"}) {
			return true
		}
	}
	return false
}

// sentBy returns the key that a proxy sends to its provider.
func (s keySnapshot) sentBy(proxy string) string {
	for _, c := range s.Chains {
		for _, p := range c.Policies {
			for _, h := range p.Parameters.Request.Headers {
				if c.Handle == proxy && h.Name == "X-API-Key" {
					return h.Value
				}
			}
		}
	}
	return ""
}

// TestMeasureKeyRotations rotates 10 keys of teams and 10 keys of proxies, five times each, on an empty
// real gateway. Meanwhile it judges calls by the snapshots of the gateway's controller. GATEWAY_URL,
// GATEWAY_USER, GATEWAY_PASSWORD and GATEWAY_XDS are as for make conformance.
//
//	MEASURE_KEYS=1 GATEWAY_EVENT_POLL=3s make test PKG=./test/contract TESTFLAGS='-v -run TestMeasureKeyRotations'
func TestMeasureKeyRotations(t *testing.T) {
	if os.Getenv("MEASURE_KEYS") == "" || os.Getenv("GATEWAY_XDS") == "" {
		t.Skip("a measurement; set MEASURE_KEYS=1 and GATEWAY_XDS")
	}
	const chains, rounds, overlap = 10, 5, 5 * time.Second
	reader, err := exec.CommandContext(t.Context(), "../../hack/tools/build.sh", "xds").Output()
	if err != nil {
		t.Fatal(err)
	}
	eventPoll, err := time.ParseDuration(cmp.Or(os.Getenv("GATEWAY_EVENT_POLL"), "3s"))
	if err != nil {
		t.Fatal(err)
	}
	w := newWorld(t, emulator.Options{})
	w.reconfigure(func(o *manager.Options) { o.Poll = time.Minute })
	framework.Edit(w.t, w.kube, w.secret("gateway", nil), func(s *corev1.Secret) { s.Data["password"] = []byte(os.Getenv("GATEWAY_PASSWORD")) })
	framework.Edit(w.t, w.kube, w.itsConfig(), func(c *v1alpha1.ProviderConfig) {
		c.Spec.Endpoint, c.Spec.Credentials.Basic.Username, c.Spec.Timeout = os.Getenv("GATEWAY_URL"), os.Getenv("GATEWAY_USER"), nil
	})
	w.setEventPoll(eventPoll)

	var keys []*gatewayv1alpha1.ApiKey
	for i := range chains {
		vendor, chat := fmt.Sprint("vendor", i), fmt.Sprint("chat", i)
		proxy := w.proxyWithKey(chat, vendor, chat)
		proxy.Spec.ForProvider.GlobalPolicies = []gatewayv1alpha1.Policy{needsKey}
		ofProxy, ofTeam := w.rotatingKey(chat, gatewayv1alpha1.LlmProviderKind, vendor), w.rotatingKey(fmt.Sprint("team", i), gatewayv1alpha1.LlmProxyKind, chat)
		ofTeam.Spec.Rotation.Overlap = &metav1.Duration{Duration: overlap}
		w.createReady(w.guardedLLMProvider(vendor), ofProxy, proxy, ofTeam)
		keys = append(keys, ofProxy, ofTeam)
	}

	// A team calls with the value that it read before the snapshot.
	call := func() (ofTeams, ofProxies, served int, err error) {
		secrets, values, s := &corev1.SecretList{}, map[string]string{}, keySnapshot{}
		if err := w.kube.List(t.Context(), secrets, client.InNamespace(w.ns)); err != nil {
			return 0, 0, 0, err
		}
		for _, secret := range secrets.Items {
			values[secret.Name] = string(secret.Data["apiKey"])
		}
		out, err := exec.CommandContext(t.Context(), string(bytes.TrimSpace(reader)), os.Getenv("GATEWAY_XDS")).Output() //nolint:gosec // The person who runs the test gives the address.
		if err = cmp.Or(err, json.Unmarshal(out, &s)); err != nil {
			return 0, 0, 0, err
		}
		for i := range chains {
			if !s.accepts(fmt.Sprint("chat", i), values[fmt.Sprint("team", i)]) {
				ofTeams++
			}
			if !s.accepts(fmt.Sprint("vendor", i), s.sentBy(fmt.Sprint("chat", i))) {
				ofProxies++
			}
		}
		return ofTeams, ofProxies, len(s.Keys), nil
	}
	settled := func() error {
		if ofTeams, ofProxies, served, err := call(); err != nil || ofTeams+ofProxies > 0 || served != len(keys) {
			return cmp.Or(err, fmt.Errorf("%d and %d calls are refused, and the router has %d keys", ofTeams, ofProxies, served))
		}
		return nil
	}
	framework.Eventually(w.t, patience, "all calls pass", settled)

	measure := func(label string, rounds int) (refused int) {
		var snapshots, refusedTeams, refusedProxies int
		began := time.Now()
		stop := w.repeat(func() {
			ofTeams, ofProxies, _, err := call()
			if err != nil {
				t.Error(err)
			}
			snapshots, refusedTeams, refusedProxies = snapshots+1, refusedTeams+ofTeams, refusedProxies+ofProxies
		})
		for round := range rounds {
			for _, k := range keys {
				w.rotateKey(k, fmt.Sprint(label, round))
			}
			for _, k := range keys {
				w.keyRotated(k, fmt.Sprint(label, round))
			}
		}
		framework.Eventually(w.t, patience, "the router has only the published keys", settled)
		stop()
		t.Logf("%s: %d rotations of each sort, %d snapshots in %s; refused: %d calls with a team's key, %d with a proxy's key",
			label, chains*rounds, snapshots, time.Since(began).Round(time.Second), refusedTeams, refusedProxies)
		return refusedTeams + refusedProxies
	}
	if measure("with spec.rotation", rounds) > 0 {
		t.Error("calls were refused")
	}
	for _, k := range keys {
		framework.Edit(w.t, w.kube, k, func(k *gatewayv1alpha1.ApiKey) { k.Spec.Rotation = nil })
	}
	if measure("without", 1) == 0 {
		t.Error("no call was refused without spec.rotation, so the snapshots may not show a refusal")
	}
}

// TestMeasureIdleKeys counts the requests for 1,000 idle keys on 100 parents that are named by ID.
//
//	MEASURE_KEYS=1 make test PKG=./test/contract TESTFLAGS='-v -run TestMeasureIdleKeys'
func TestMeasureIdleKeys(t *testing.T) {
	if os.Getenv("MEASURE_KEYS") == "" {
		t.Skip("a measurement; set MEASURE_KEYS=1")
	}
	const parents, each, interval, polls, slots = 100, 10, 10 * time.Second, 4, 10
	w := newWorld(t, emulator.Options{})
	w.reconfigure(func(o *manager.Options) { o.Poll = interval })
	var keys []*gatewayv1alpha1.ApiKey
	for p := range parents {
		handle := fmt.Sprint("api", p)
		w.gw.AddAPI(handle)
		for i := range each {
			k := w.apiKey(fmt.Sprint(handle, "-key", i), gatewayv1alpha1.APIKeyParent{Kind: gatewayv1alpha1.RestApiKind, ID: &handle})
			framework.Create(w.t, w.kube, k)
			keys = append(keys, k)
		}
	}
	for _, k := range keys {
		w.ready(k)
	}
	versions := func() (all []string) {
		list, secrets := &gatewayv1alpha1.ApiKeyList{}, &corev1.SecretList{}
		if err := cmp.Or(w.kube.List(t.Context(), list, client.InNamespace(w.ns)), w.kube.List(t.Context(), secrets, client.InNamespace(w.ns))); err != nil {
			t.Fatal(err)
		}
		for _, k := range list.Items {
			all = append(all, k.ResourceVersion)
		}
		for _, s := range secrets.Items {
			all = append(all, s.ResourceVersion)
		}
		return all
	}
	tick := time.Tick(interval / slots)
	for range slots {
		<-tick
	}

	before, lists := versions(), emulator.Match{Kind: emulator.APIKeys, Lists: true}
	<-tick
	w.gw.ResetJournal()
	var perSlot []int
	for counted := 0; len(perSlot) < polls*slots; {
		<-tick
		n := w.gw.Count(lists)
		perSlot, counted = append(perSlot, n-counted), n
	}
	all := w.gw.Count(emulator.Match{})
	parentReads := w.gw.Count(emulator.Match{Method: http.MethodGet, Kind: emulator.RestAPIs})
	t.Logf("in %d polls: %d requests, %d lists of keys, %d reads of parents; lists in each tenth of a poll: %v", polls, all, w.gw.Count(lists), parentReads, perSlot)
	if changed := !slices.Equal(before, versions()); changed || w.writes() > 0 {
		t.Errorf("%d writes to the gateway; ApiKeys or Secrets were written: %t", w.writes(), changed)
	}
}

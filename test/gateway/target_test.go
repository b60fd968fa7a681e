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
	"cmp"
	"context"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/xds"
)

var baseURL = regexp.MustCompile(`^https?://[^/@?#\s][^@?#\s]*$`)

func realCaller() caller { return caller(strings.TrimRight(os.Getenv("GATEWAY_ROUTER"), "/")) }

// backend has a default that never resolves, so that a real router sends no call to a stranger.
func backend() string {
	return strings.TrimRight(cmp.Or(os.Getenv("GATEWAY_BACKEND"), "http://backend.invalid"), "/")
}

// optionsFromEnvironment refuses a real gateway that cannot be judged, before anything is started.
func optionsFromEnvironment(t *testing.T) sandbox.Options {
	t.Helper()
	o := sandbox.Options{
		Gateway:  sandbox.Gateway{URL: os.Getenv("GATEWAY_URL"), Username: os.Getenv("GATEWAY_USER"), Password: os.Getenv("GATEWAY_PASSWORD")},
		Provider: os.Getenv("PROVIDER"), DefaultFlags: true, LogDir: cmp.Or(os.Getenv("LOG_DIR"), t.TempDir()),
	}
	if os.Getenv("GATEWAY_GENERATION") == "legacy" {
		o.Generation = emulator.Legacy // The provider finds out the generation of a real gateway.
	}
	poll := "300ms"
	if o.Gateway.URL != "" {
		poll = "3s"
		if err := connect(t, o.Gateway).Probe(t.Context()); err != nil {
			t.Fatalf("check GATEWAY_URL, GATEWAY_USER and GATEWAY_PASSWORD: %v", err)
		}
		checkJudges(t)
	} else if realCaller() != "" {
		t.Fatal("GATEWAY_ROUTER is set without GATEWAY_URL; set that to the same gateway's management API")
	}
	var err error
	if o.RouterPoll, err = time.ParseDuration(cmp.Or(os.Getenv("GATEWAY_EVENT_POLL"), poll)); err != nil {
		t.Fatalf("set GATEWAY_EVENT_POLL to a duration, such as 3s: %v", err)
	}
	return o
}

func checkJudges(t *testing.T) {
	t.Helper()
	for variable, advice := range map[string]string{"GATEWAY_ROUTER": routerAdvice, "GATEWAY_BACKEND": backendAdvice} {
		if value := os.Getenv(variable); value != "" && !baseURL.MatchString(value) {
			t.Fatalf("%s must begin with http:// or https://, and have no login or query; %s", variable, advice)
		}
	}
	const xdsAdvice = "set GATEWAY_XDS to the two xDS addresses of each replica of the controller, such as localhost:18000,localhost:18001"
	if os.Getenv("GATEWAY_XDS") == "" {
		if realCaller() == "" {
			t.Fatalf("nothing shows what the gateway's router does; %s, or %s", routerAdvice, xdsAdvice)
		}
		t.Log("without GATEWAY_XDS, only calls are judged, at the replica that answers them: not the keys that no Secret has held, the headers that a backend gets, or that an adoption leaves the router's configuration unchanged")
		return
	}
	for _, replica := range xds.Replicas(os.Getenv("GATEWAY_XDS")) {
		if _, err := xds.ReadUnchecked(t.Context(), replica); err != nil {
			t.Fatalf("%s: %v", xdsAdvice, err)
		}
	}
}

func connect(t *testing.T, g sandbox.Gateway) *gateway.Client {
	t.Helper()
	endpoint, err := gateway.ParseEndpoint(g.URL)
	if err != nil {
		t.Fatalf("GATEWAY_URL: %v", err)
	}
	return gateway.New(gateway.Options{Endpoint: endpoint, Timeout: time.Minute, Authorizer: gateway.AuthorizerFunc(func(r *http.Request) error {
		r.SetBasicAuth(g.Username, g.Password)
		return nil
	})})
}

// restartController reports whether it had the means to.
func (w *world) restartController() bool {
	switch command := os.Getenv("GATEWAY_RESTART"); {
	case w.Emulator != nil:
		w.Emulator.Restart()
	case command == "":
		return false
	default:
		if out, err := exec.CommandContext(w.ctx, "sh", "-c", command).CombinedOutput(); err != nil { //nolint:gosec // The user's own command.
			w.t.Fatalf("GATEWAY_RESTART: %v: %s", err, out)
		}
	}
	return true
}

// keepBusy writes the large API back unchanged until stop is called. The controller then handles the API's events
// while keys come and go, which an idle gateway hardly ever does. The emulator only needs one event that waits.
func (w *world) keepBusy() (stop func()) {
	if w.Emulator != nil {
		resume := w.Emulator.PauseEvents()
		framework.Must(w.t, w.client.ResendAPIKeys(w.ctx, w.large.Handle))
		// The provider rightly counts on the router after some polls.
		timer := time.AfterFunc(5*w.poll, resume)
		return func() { timer.Stop(); resume() }
	}
	// The limit keeps the controller from falling ever further behind.
	busy, cancel := context.WithTimeout(w.ctx, 4*w.poll)
	var group errgroup.Group
	group.Go(func() (err error) {
		for tick := time.Tick(w.poll / 30); err == nil && busy.Err() == nil; <-tick {
			err = w.client.ResendAPIKeys(w.ctx, w.large.Handle)
		}
		return err
	})
	<-time.After(w.poll) // The controller starts on the events with its next poll.
	return func() { cancel(); framework.Must(w.t, group.Wait()) }
}

func (w *world) createByHand(p *parent) {
	if w.created = append(w.created, p.APIKeyParent); p.Kind == gateway.KindMCP {
		w.createMCPByHand(p)
		return
	}
	body, err := translate.RestAPI(p.Handle, p.restAPI(), nil, "")
	framework.Must(w.t, err)
	_, err = w.client.CreateRestAPI(w.ctx, body)
	framework.Must(w.t, err)
}

// tidy deletes the parents, with their keys and subscriptions, and the plans. It needs no provider, which may have failed.
func (w *world) tidy() {
	ctx := context.WithoutCancel(w.ctx)
	for _, p := range w.created {
		remove := w.client.DeleteRestAPI
		switch p.Kind {
		case gateway.KindLLMProvider:
			remove = w.client.LLMProviders().Delete
		case gateway.KindMCP:
			remove = w.client.MCPs().Delete
		case gateway.KindGraphQLAPI:
			remove = w.graphQLAPIs().Delete
		default:
		}
		if err := remove(ctx, p.Handle); err != nil && !gateway.IsNotFound(err) {
			w.t.Errorf("the %s is left at the gateway: %v", p, err)
		}
	}
	plans, err := w.client.ListSubscriptionPlans(ctx)
	for _, p := range plans {
		if strings.HasPrefix(p.PlanName, w.prefix) {
			err = cmp.Or(err, w.client.DeleteSubscriptionPlan(ctx, p.ID))
		}
	}
	if err != nil {
		w.t.Errorf("plans may be left at the gateway: %v", err)
	}
}

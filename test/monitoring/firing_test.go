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

package monitoring

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

const (
	withdrawalPending = "ApiPlatformWithdrawalPending"
	noLeader          = "ApiPlatformNoLeader"
	configFailing     = "ApiPlatformProviderConfigFailing"

	// subscriptions are more than the threshold of ApiPlatformWorkQueueGrowing.
	subscriptions = 105
	// faultLasts is longer than a critical alert waits, and shorter than ApiPlatformNotSynced does.
	faultLasts = 20 * time.Minute
	// forLong is longer than any alert waits.
	forLong = 75 * time.Minute

	subscription = `
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: Subscription
metadata: {namespace: default, name: %[1]s}
spec:
  rotation: {overlap: 24h}
  forProvider: {apiId: books-v1, applicationId: %[1]s}
  writeConnectionSecretToRef: {name: %[1]s}
`
	apiKey = `
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: ApiKey
metadata: {namespace: default, name: %[1]s}
spec:
  rotation: {overlap: 24h}
  forProvider: {parent: {kind: RestApi, id: weather-v1}}
  writeConnectionSecretToRef: {name: %[1]s}
`
	keyedAPI = `
apiVersion: gateway.apiplatform.crossplane.io/v1alpha1
kind: RestApi
metadata: {namespace: default, name: weather-v1}
spec:
  forProvider:
    displayName: Weather
    version: v1.0
    context: /weather
    upstream: {main: {url: "http://weather.example.org"}}
    policies: [{name: api-key-auth, version: v1, params: {key: X-API-Key, in: header}}]
    operations: [{method: GET, path: /forecast}]
`
	login = `
apiVersion: v1
kind: Secret
metadata: {namespace: crossplane-system, name: gateway-admin}
stringData: {password: %s}
`
)

var leaderElection = []string{"--leader-election", "--leader-election-namespace=" + system}

// A story is a world, and what Prometheus has made of it.
type story struct {
	*world

	rules string
	// healthy is the latest scrape without a fault.
	healthy scrapes
	// proven has the alerts that have fired in their fault.
	proven map[string]bool
}

// No alert fires on the production checklist's two replicas, and each critical alert fires in its
// fault. The faults are real. Only their duration is simulated, by repeating a scrape.
func TestAlertsFire(t *testing.T) {
	all, file := rules(t)
	s := &story{world: newWorld(t), rules: file, proven: map[string]bool{}}
	for _, step := range []struct {
		name string
		play func(*testing.T)
	}{
		{"HealthyPair", s.healthyPair},
		{"LongQueue", s.longQueue},
		{"MissedDeadlines", s.missedDeadlines},
		{"WrongPassword", s.wrongPassword},
		{"WritesRefused", s.writesRefused},
		{"GatewayDown", s.gatewayDown},
		{"LoginDeleted", s.loginDeleted},
		{"LeaseForbidden", s.leaseForbidden},
		{"NoReplica", s.noReplica},
		{"NoElection", s.noElection},
		{"GatewayFull", s.gatewayFull},
	} {
		// The steps are no subtests, because each needs the ones before it.
		started := time.Now()
		t.Log(step.name)
		step.play(t)
		t.Logf("%s took %.1f s", step.name, time.Since(started).Seconds())
	}
	for _, r := range all {
		if r.Labels["severity"] == "critical" && !s.proven[r.Alert] {
			t.Errorf("no step makes %s fire", r.Alert)
		}
	}
}

func (s *story) healthyPair(t *testing.T) {
	s.startReplica(t, leaderElection...)
	s.startReplica(t, leaderElection...)
	s.apply(t, strings.ReplaceAll(read(t, "examples", "quickstart", "1-gateway.yaml"), "http://localhost:9090", s.gateway.URL()))
	s.apply(t, read(t, "examples", "quickstart", "2-plans.yaml"))
	s.apply(t, strings.ReplaceAll(read(t, "examples", "quickstart", "3-api.yaml"), "    subscriptionPlans: [Bronze, Gold]\n", ""))
	s.apply(t, keyedAPI)
	s.await(t, &v1alpha1.RestApi{ObjectMeta: named("books-v1")}, xpv2.TypeReady, xpv2.ReasonAvailable)
	s.await(t, &v1alpha1.RestApi{ObjectMeta: named("weather-v1")}, xpv2.TypeReady, xpv2.ReasonAvailable)

	// An overlap that is on time is healthy too.
	s.apply(t, fmt.Sprintf(subscription, "rotated"))
	s.apply(t, fmt.Sprintf(apiKey, "rotated-key"))
	s.apply(t, fmt.Sprintf(apiKey, "key"))
	token, key := &v1alpha1.Subscription{ObjectMeta: named("rotated")}, &v1alpha1.ApiKey{ObjectMeta: named("rotated-key")}
	for _, mg := range []resource.Managed{token, key} {
		s.await(t, mg, xpv2.TypeReady, xpv2.ReasonAvailable)
		s.patch(t, mg, fmt.Sprintf(`{"metadata":{"annotations":{%q:"1"}}}`, v1alpha1.AnnotationRotateToken))
	}
	for i := range subscriptions {
		s.apply(t, fmt.Sprintf(subscription, fmt.Sprint("app-", i)))
	}
	for i := range subscriptions {
		s.await(t, &v1alpha1.Subscription{ObjectMeta: named(fmt.Sprint("app-", i))}, xpv2.TypeReady, xpv2.ReasonAvailable)
	}
	framework.Eventually(t, patience, "both overlaps have begun", func() error {
		framework.Must(t, errors.Join(s.kube.Get(t.Context(), client.ObjectKeyFromObject(token), token), s.kube.Get(t.Context(), client.ObjectKeyFromObject(key), key)))
		if token.Status.AtProvider.Retiring == nil || key.Status.AtProvider.Retiring == nil {
			return errors.Errorf("the conditions are %v and %v", token.Status.Conditions, key.Status.Conditions)
		}
		return nil
	})

	_, standby := s.leaderAndStandby(t)
	framework.Eventually(t, patience, "the standby replica has a long queue", func() error {
		if depth := total(s.scrape(t)[standby.metrics], `workqueue_depth\{controller="managed/subscription\.`); depth <= subscriptions {
			return errors.Errorf("it has %v items", depth)
		}
		return nil
	})
	s.awaitSilence(t)
	if got := shown(t, "Work queue", s.healthy); len(got) == 0 || slices.Max(got) >= subscriptions {
		t.Errorf("the dashboard shows work queues of %v", got)
	}
	wantShown(t, "Pending withdrawals", s.healthy, 0)
	wantShown(t, "No leader", s.healthy, 0)
}

// longQueue gives the standby's queue to a replica that should work on it.
func (s *story) longQueue(t *testing.T) {
	_, standby := s.leaderAndStandby(t)
	status := regexp.MustCompile(`(?m)^(leader_election_master_status\S+) 0\n`)
	for who, line := range map[string]string{"a leader": "$1 1\n", "a provider without leader election": ""} {
		stuck := scrapes{"stuck": status.ReplaceAllString(s.healthy[standby.metrics], line)}
		if got := s.replay(t, phase{faultLasts, stuck})[0].Firing; !slices.Equal(got, []string{"ApiPlatformWorkQueueGrowing"}) {
			t.Errorf("the long queue of %s fires %v", who, got)
		}
	}
}

// missedDeadlines pauses one resource after the other, and moves its deadline into the past.
func (s *story) missedDeadlines(t *testing.T) {
	past := time.Now().Add(-time.Hour).UTC().Format(time.RFC3339)
	const overlap = `{"status":{"atProvider":{"retiring":{"until":%q}}}}`
	for _, fault := range []struct {
		mg     resource.Managed
		patch  string
		alerts []string
	}{
		{&v1alpha1.Subscription{ObjectMeta: named("app-0")}, `{"spec":{"expiresAt":%q}}`, []string{"ApiPlatformExpiryOverdue", withdrawalPending}},
		{&v1alpha1.ApiKey{ObjectMeta: named("key")}, `{"spec":{"forProvider":{"expiresAt":%q}}}`, []string{"ApiPlatformKeyExpiryOverdue", withdrawalPending}},
		{&v1alpha1.Subscription{ObjectMeta: named("rotated")}, overlap, []string{"ApiPlatformOverlapOverdue"}},
		{&v1alpha1.ApiKey{ObjectMeta: named("rotated-key")}, overlap, []string{"ApiPlatformKeyOverlapOverdue"}},
	} {
		s.patch(t, fault.mg, `{"metadata":{"annotations":{"crossplane.io/paused":"true"}}}`)
		s.await(t, fault.mg, xpv2.TypeSynced, xpv2.ReasonReconcilePaused)
		if patch := fmt.Sprintf(fault.patch, past); fault.patch == overlap {
			framework.Must(t, s.kube.Status().Patch(t.Context(), fault.mg, client.RawPatch(types.MergePatchType, []byte(patch))))
		} else {
			s.patch(t, fault.mg, patch)
		}
		s.awaitAlerts(t, fault.alerts...)
		s.patch(t, fault.mg, `{"metadata":{"annotations":{"crossplane.io/paused":null}}}`)
		s.awaitSilence(t)
	}
}

func (s *story) wrongPassword(t *testing.T) {
	s.gateway.SetUsers(admin("changed"), nil)
	s.awaitAlerts(t, "ApiPlatformAuthenticationFailing")
	s.apply(t, fmt.Sprintf(login, "changed"))
	s.awaitSilence(t)
}

// writesRefused has reads pass, and ends each fault by reverting the edit, so that no write ever succeeds.
func (s *story) writesRefused(t *testing.T) {
	api := &v1alpha1.RestApi{ObjectMeta: named("weather-v1")}
	for _, fault := range []struct {
		status int
		alert  string
	}{{http.StatusMethodNotAllowed, configFailing}, {http.StatusForbidden, "ApiPlatformCredentialsInsufficient"}} {
		// Only the API is refused, because the ApiKey of an earlier step may still be removing its former key.
		allow := s.gateway.Inject(emulator.Always(emulator.Match{Writes: true, Kind: emulator.RestAPIs}, emulator.HTML(fault.status)))
		s.patch(t, api, `{"spec":{"forProvider":{"displayName":"Forecast"}}}`)
		framework.Eventually(t, patience, fault.alert+" fires", func() error {
			o := s.replay(t, retrying(faultLasts, s.scrape(t))...)
			if got := o[len(o)-1].Descriptions; !strings.Contains(got[fault.alert], "ClusterProviderConfig default") {
				return errors.Errorf("the alerts are %q", got)
			}
			return nil
		})
		s.patch(t, api, `{"spec":{"forProvider":{"displayName":"Weather"}}}`)
		s.await(t, api, xpv2.TypeSynced, xpv2.ReasonReconcileSuccess)
		s.awaitSilence(t)
		allow()
	}
}

func (s *story) gatewayDown(t *testing.T) {
	s.gateway.Stop()
	s.awaitAlerts(t, "ApiPlatformGatewayUnreachable")
	again, err := s.gateway.Serve(t.Context(), emulator.Listen{Address: s.gateway.Address()})
	framework.Must(t, err)
	s.gateway = again
	s.awaitSilence(t)
}

// loginDeleted stops a revocation in a way that no critical alert on a cause sees. Meanwhile the leader crashes.
func (s *story) loginDeleted(t *testing.T) {
	connection := &corev1.Secret{}
	framework.Must(t, s.kube.Get(t.Context(), client.ObjectKey{Namespace: metav1.NamespaceDefault, Name: "app-1"}, connection))
	passes := func() bool { return s.gateway.LetThrough("books-v1", string(connection.Data["token"])) }

	leader, _ := s.leaderAndStandby(t)
	framework.Must(t, s.kube.Delete(t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: system, Name: "gateway-admin"}}))
	framework.Eventually(t, patience, "only the conditions and the resources show the fault", func() error {
		now := s.scrape(t)
		if strings.Contains(now[leader.metrics], "apiplatform_gateway_authenticated{") {
			return errors.New("it has")
		}
		return wantAlerts(s.replay(t, phase{2 * faultLasts, now})[0].Firing, "ApiPlatformNotSynced", configFailing)
	})

	s.patch(t, &v1alpha1.Subscription{ObjectMeta: named("app-1")}, `{"spec":{"forProvider":{"status":"REVOKED"}}}`)
	before, descriptions := s.awaitAlerts(t, configFailing, withdrawalPending)
	if got := descriptions[withdrawalPending]; !strings.HasPrefix(got, "1 resources of kind Subscription") || !strings.Contains(got, "`kubectl apiplatform doctor`") {
		t.Errorf("the description is %q", got)
	}
	wantShown(t, "Pending withdrawals", before, 1)

	s.kill(leader)
	gap := s.scrape(t)
	wantShown(t, "No leader", gap, 1)
	wantShown(t, "Pending withdrawals", gap)
	s.startReplica(t, leaderElection...)
	after, _ := s.awaitAlerts(t, configFailing, withdrawalPending)
	failover := s.replay(t, phase{3 * time.Minute, before}, phase{time.Minute, gap}, phase{90 * time.Second, after})
	if err := errors.Join(wantAlerts(failover[1].Fired), wantAlerts(failover[2].Fired, withdrawalPending)); err != nil {
		t.Errorf("a failover must neither fire an alert, nor restart the five minutes: %v", err)
	}
	dead := s.replay(t, phase{faultLasts, before}, phase{11 * time.Minute, nil})
	if err := wantAlerts(dead[1].Firing, "ApiPlatformProviderAbsent", withdrawalPending); err != nil {
		t.Errorf("a provider that dies must not resolve the alert before another fires: %v", err)
	}
	if !passes() {
		t.Error("the alert fires, but the router refuses the token")
	}

	s.apply(t, fmt.Sprintf(login, "changed"))
	framework.Eventually(t, patience, "the alert clears", func() error {
		return wantAlerts(s.replay(t, phase{faultLasts, after}, phase{30 * time.Second, s.scrape(t)})[1].Firing)
	})
	if passes() {
		t.Error("the alert has cleared, but the router accepts the token")
	}
	s.awaitSilence(t)
}

func (s *story) leaseForbidden(t *testing.T) {
	role := &rbacv1.ClusterRole{}
	framework.Must(t, s.kube.Get(t.Context(), client.ObjectKey{Name: "provider-apiplatform"}, role))
	role.Rules = slices.DeleteFunc(role.Rules, func(r rbacv1.PolicyRule) bool { return slices.Contains(r.Resources, "leases") })
	framework.Must(t, s.kube.Update(t.Context(), role))

	fault, _ := s.awaitAlerts(t, noLeader)
	for _, r := range s.replicas {
		if r.ready(t.Context()) == nil {
			t.Errorf("%s cannot take the Lease, but is ready", r.metrics)
		}
	}
	fault = maps.Clone(fault)
	fault["another-controller"] = `leader_election_master_status{name="crossplane-leader-election-provider-apiplatform"} 1` + "\n"
	if err := wantAlerts(s.replay(t, phase{faultLasts, fault})[0].Firing, noLeader); err != nil {
		t.Errorf("the leader of another controller does not count: %v", err)
	}

	s.apply(t, read(t, "examples", "cluster", "rbac.yaml"))
	for _, r := range s.replicas {
		framework.Eventually(t, patience, "the replica is ready again", func() error { return r.ready(t.Context()) })
	}
	s.awaitSilence(t)
}

func (s *story) noReplica(t *testing.T) {
	for len(s.replicas) > 0 {
		s.kill(s.replicas[0])
	}
	s.awaitAlerts(t, "ApiPlatformProviderAbsent")
}

func (s *story) noElection(t *testing.T) {
	s.startReplica(t)
	s.awaitSilence(t)
}

// gatewayFull restarts the provider, which then sees another client's APIs without waiting for a poll.
func (s *story) gatewayFull(t *testing.T) {
	s.kill(s.replicas[0])
	type fields = map[string]any
	operations := make([]fields, 100)
	for i := range operations {
		operations[i] = fields{"method": "GET", "path": fmt.Sprint("/", i)}
	}
	// Each operation repeats the policy, which makes 20 MB. This gateway's limit is 16 MiB.
	status, answer := s.gateway.Do(http.MethodPost, "/rest-apis", fields{"apiVersion": "gateway.api-platform.wso2.com/v1", "kind": "RestApi", "metadata": fields{"name": "large"}, "spec": fields{
		"displayName": "Large", "version": "v1.0", "context": "/large", "upstream": fields{"main": fields{"url": "http://backend.example.org"}},
		"operations": operations, "policies": []fields{{"name": "set-headers", "version": "v1", "params": fields{"text": strings.Repeat("x", 200_000)}}},
	}})
	if status != http.StatusCreated {
		t.Fatal(status, answer)
	}
	s.startReplica(t, "--poll=2s")
	fault, _ := s.awaitAlerts(t, "ApiPlatformGatewayFull")
	wantShown(t, "Problems of provider configs", fault, 1)
	if status, answer := s.gateway.Do(http.MethodDelete, "/rest-apis/large", nil); status != http.StatusOK {
		t.Fatal(status, answer)
	}
	s.awaitSilence(t)
}

func named(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: name}
}

func (s *story) await(t *testing.T, mg resource.Managed, condition xpv2.ConditionType, reason xpv2.ConditionReason) {
	t.Helper()
	framework.Eventually(t, patience, fmt.Sprintf("%s is %s", mg.GetName(), reason), func() error {
		framework.Must(t, s.kube.Get(t.Context(), client.ObjectKeyFromObject(mg), mg))
		if c := mg.GetCondition(condition); c.Reason != reason {
			return errors.Errorf("it has %v and %v", c, mg.GetCondition(xpv2.TypeSynced))
		}
		return nil
	})
}

func (s *story) replay(t *testing.T, phases ...phase) []outcome {
	t.Helper()
	a := ask(t, s.rules, nil, phases)
	if len(a.Problems) > 0 {
		t.Fatal(a.Problems)
	}
	return a.Outcomes
}

// awaitAlerts waits for a scrape that fires exactly these alerts if it lasts, and none in its first five minutes.
func (s *story) awaitAlerts(t *testing.T, want ...string) (fault scrapes, descriptions map[string]string) {
	t.Helper()
	framework.Eventually(t, patience, fmt.Sprint(want, " fire"), func() error {
		fault = s.scrape(t)
		o := s.replay(t, phase{time.Minute, s.healthy}, phase{5 * time.Minute, fault}, phase{faultLasts - 5*time.Minute, fault})
		descriptions = o[2].Descriptions
		return errors.Join(wantAlerts(o[1].Fired), wantAlerts(o[2].Firing, want...))
	})
	for _, name := range want {
		s.proven[name] = true
	}
	return fault, descriptions
}

// awaitSilence waits for a scrape that fires no alert, however long it lasts.
func (s *story) awaitSilence(t *testing.T) {
	t.Helper()
	framework.Eventually(t, patience, "no alert fires", func() error {
		s.healthy = s.scrape(t)
		// A provider that has not begun to work is silent too.
		everything := strings.Join(slices.Collect(maps.Values(s.healthy)), "")
		if len(s.healthy) != len(s.replicas) || total(everything, "apiplatform_gateway_authenticated") != 1 || total(everything, "crossplane_managed_resource_exists") < subscriptions {
			return errors.New("the replicas do not report the gateway and the resources")
		}
		return wantAlerts(s.replay(t, phase{forLong, s.healthy})[0].Fired)
	})
}

// wantAlerts compares names in alphabetical order.
func wantAlerts(got []string, want ...string) error {
	if !slices.Equal(got, want) {
		return errors.Errorf("the alerts are %v, want %v", got, want)
	}
	return nil
}

// shown returns the values of a panel of the dashboard.
func shown(t *testing.T, title string, scraped scrapes) []float64 {
	t.Helper()
	d := dashboard{}
	framework.Must(t, json.Unmarshal([]byte(read(t, "cluster", "monitoring", "dashboard.json")), &d))
	i := slices.IndexFunc(d.Panels, func(p panel) bool { return p.Title == title })
	if i < 0 {
		t.Fatalf("the dashboard has no panel %q", title)
	}
	return ask(t, "", []string{concrete(d.Panels[i].Targets[0].Expr)}, []phase{{time.Minute, scraped}}).Outcomes[0].Values[0]
}

func wantShown(t *testing.T, title string, scraped scrapes, want ...float64) {
	t.Helper()
	if got := shown(t, title, scraped); !slices.Equal(got, want) {
		t.Errorf("the panel %q shows %v, want %v", title, got, want)
	}
}

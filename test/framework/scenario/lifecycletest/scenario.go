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

package lifecycletest

import (
	"encoding/json"
	"net/http"
	"os"
	"reflect"
	"slices"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	configv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/scenario"
)

// A Scenario is a harness that also knows how to reach the kind's objects at the gateway.
type Scenario[T resource.ModernManaged] struct {
	*scenario.Harness[T]

	t scenario.TB
	f *Fixture[T]

	alias *emulator.Server
}

// Start a scenario with the given resources.
func (f *Fixture[T]) Start(t scenario.TB, resources ...client.Object) *Scenario[T] {
	t.Helper()
	return f.StartWith(t, scenario.Options{}, resources...)
}

// StartWith is Start with options.
func (f *Fixture[T]) StartWith(t scenario.TB, o scenario.Options, resources ...client.Object) *Scenario[T] {
	t.Helper()
	if f.Needs != nil {
		resources = slices.Concat(f.Needs(team), f.Needs(otherTeam), resources)
	}
	o.Populate, o.Shared = f.Populate, f.shared
	return &Scenario[T]{Harness: scenario.New(t, f.Kind, o, resources...), t: t, f: f}
}

// StartAt starts an unrecorded scenario at a real gateway, in real time, with the credentials in
// GATEWAY_USER and GATEWAY_PASSWORD.
func (f *Fixture[T]) StartAt(t scenario.TB, url string, resources ...client.Object) *Scenario[T] {
	t.Helper()
	s := f.StartWith(t, scenario.Options{Unrecorded: true}, resources...)
	s.SetTime(time.Now())
	s.Add(&corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: "gateway"},
		Data:       map[string][]byte{"password": []byte(os.Getenv("GATEWAY_PASSWORD"))},
	})
	s.EditConfig(func(c *configv1alpha1.ClusterProviderConfig) {
		c.Spec.Endpoint, c.Spec.Timeout = url, nil
		if user := os.Getenv("GATEWAY_USER"); user != "" {
			c.Spec.Credentials = configv1alpha1.ClusterCredentials{Source: configv1alpha1.CredentialsBasic, Basic: &configv1alpha1.ClusterBasicCredentials{
				Username: user, PasswordSecretRef: configv1alpha1.NamespacedSecretKeyReference{
					Namespace: team, SecretKeyReference: configv1alpha1.SecretKeyReference{Name: "gateway", Key: "password"},
				},
			}}
		}
	})
	return s
}

// aliasEndpoint returns a second endpoint of the first gateway.
func (s *Scenario[T]) aliasEndpoint() string {
	if s.alias == nil {
		s.alias = s.NewAlias()
	}
	return s.alias.Endpoint()
}

// useAlias points the provider config at that endpoint.
func (s *Scenario[T]) useAlias() {
	s.aliasEndpoint()
	s.Use(s.alias)
}

// viaAlias does so for the length of a function.
func (s *Scenario[T]) viaAlias(do func()) {
	s.useAlias()
	do()
	s.Use(s.Gateway)
}

// learnGatewayID has the provider list the plans, which carry the gateway's ID.
func (s *Scenario[T]) learnGatewayID() {
	s.t.Helper()
	s.Gateway.AddPlan("Identifying")
	if _, err := s.Connection().ListSubscriptionPlans(s.t.Context()); err != nil {
		s.t.Fatal(err)
	}
}

// loseCreateAnswer has the gateway carry out a create and cut the connection.
func (s *Scenario[T]) loseCreateAnswer(mg T) {
	s.t.Helper()
	s.FailCreate(mg, emulator.Cut().After())
}

// loseCreateRequest has the gateway cut the connection and create nothing, at least for now.
func (s *Scenario[T]) loseCreateRequest(mg T) {
	s.t.Helper()
	s.FailCreate(mg, emulator.Cut().Before())
}

// createUnconfirmed has a create succeed and the read after it fail, so that the annotations know
// the object and the status does not.
func (s *Scenario[T]) createUnconfirmed(mg T) T {
	s.t.Helper()
	before := s.posts()
	stop := s.Gateway.Inject(emulator.While(func() bool { return s.posts() > before },
		emulator.Match{Method: http.MethodGet}, emulator.Status(http.StatusInternalServerError, "boom")))
	defer stop()
	return s.WantSuccess(mg)
}

// createLate carries out a lost create request.
func (s *Scenario[T]) createLate() {
	s.t.Helper()
	id := s.addByHand(s.f.Name).id
	if s.f.byHandle() {
		s.SetOwner(id, s.f.owner())
	}
}

// beforePost runs a function when the next POST arrives, before the gateway carries it out.
func (s *Scenario[T]) beforePost(do func()) {
	var once sync.Once
	s.Gateway.Inject(emulator.FaultFunc(func(r emulator.Request) *emulator.Fault {
		if r.Method == http.MethodPost {
			once.Do(do)
		}
		return nil
	}))
}

// answerAsEmpty has the next read of an object, or the next list if the ID is empty, answered as an
// empty gateway would.
func (s *Scenario[T]) answerAsEmpty(id string) {
	s.t.Helper()
	code, answer := emulator.New(emulator.Options{Version: emulator.Version2026100}).Do(http.MethodGet, s.path(id), nil)
	body, err := json.Marshal(answer)
	framework.Must(s.t, err)
	match := emulator.Match{Method: http.MethodGet, Kind: s.f.Collection, ID: id, Lists: id == ""}
	s.Gateway.Inject(emulator.FailOnce(match, emulator.Raw(code, "application/json", string(body))))
}

func (s *Scenario[T]) posts() int { return s.Gateway.Count(emulator.Match{Method: http.MethodPost}) }

// forgedBaseline names an object in the baseline and the external name, as a user could.
func (s *Scenario[T]) forgedBaseline(id, endpoint string) func(T) {
	return func(mg T) {
		record.WriteBaseline(mg, record.Baseline{ID: id, Endpoint: endpoint, GatewayID: s.Gateway.GatewayID()})
		meta.SetExternalName(mg, id)
	}
}

// editBaseline changes the stored baseline.
func (s *Scenario[T]) editBaseline(mg T, change func(*record.Baseline)) {
	s.t.Helper()
	b := s.baselineOf(s.Get(mg))
	change(&b)
	s.Edit(mg, s.f.baseline(b))
}

func (s *Scenario[T]) baselineOf(mg T) record.Baseline {
	s.t.Helper()
	b, err := record.ReadBaseline(mg)
	if err != nil || b == nil {
		s.t.Fatalf("no baseline in %v: %v", mg.GetAnnotations(), err)
		return record.Baseline{}
	}
	return *b
}

// A status has the fields that all kinds share.
type status struct {
	Deployed      bool                    `json:"deployed"`
	CreateAttempt *v1alpha1.CreateAttempt `json:"createAttempt"`
	AtProvider    struct {
		ID            string            `json:"id"`
		Endpoint      string            `json:"endpoint"`
		Origin        v1alpha1.Origin   `json:"origin"`
		CreationStamp *metav1.MicroTime `json:"creationStamp"`
	} `json:"atProvider"`
}

func statusField(mg resource.Managed) reflect.Value {
	return reflect.ValueOf(mg).Elem().FieldByName("Status")
}

func (s *Scenario[T]) statusOf(mg T) status {
	s.t.Helper()
	var out status
	raw, err := json.Marshal(statusField(mg).Interface())
	framework.Must(s.t, err)
	framework.Must(s.t, json.Unmarshal(raw, &out))
	return out
}

// fields are a JSON object.
type fields = map[string]any

// patchStatus merges fields into the stored status.
func (s *Scenario[T]) patchStatus(mg T, patch fields) {
	s.t.Helper()
	raw, err := json.Marshal(fields{"status": patch})
	framework.Must(s.t, err)
	framework.Must(s.t, s.Kube.Status().Patch(s.t.Context(), s.Get(mg), client.RawPatch(types.MergePatchType, raw)))
}

// dropStatus empties the stored status, as a restore from a backup does.
func (s *Scenario[T]) dropStatus(mg T) {
	s.t.Helper()
	s.EditStatus(mg, func(mg T) { statusField(mg).SetZero() })
}

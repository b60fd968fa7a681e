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

package withdrawal

import (
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"sigs.k8s.io/yaml"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// parse lays each YAML text over the ones before.
func parse[T any](t *testing.T, texts ...string) *T {
	t.Helper()
	o := new(T)
	for _, text := range texts {
		if err := yaml.UnmarshalStrict([]byte(text), o); err != nil {
			t.Fatal(err)
		}
	}
	return o
}

// contract: A17
func TestJudge(t *testing.T) {
	const (
		owns      = `status: {deployed: true, atProvider: {id: a}}`
		isActive  = `status: {atProvider: {status: ACTIVE}}`
		revoked   = `spec: {forProvider: {status: REVOKED}}`
		suspended = `spec: {suspended: true}`
		undeploys = `spec: {forProvider: {deploymentState: undeployed}}`
		deleted   = `metadata: {deletionTimestamp: "2020-01-01T00:00:00Z"}`
		gone      = `status: {deletedAtGateway: true}`
		stale     = `status: {atProvider: {stale: [{id: a}]}}`
		named     = `metadata: {annotations: {crossplane.io/external-name: a}}`
		checked   = `status: {accessCheck: {digest: "01153e9c51ebd5f5", ended: true}}`
		conflict  = `status: {conditions: [{type: Applied, status: "False", reason: Conflict}]}`
	)
	token, key, api := parse[v1alpha1.Subscription], parse[v1alpha1.ApiKey], parse[v1alpha1.RestApi]
	for name, tc := range map[string]struct {
		mg    v1alpha1.Managed
		end   xpv2.ConditionReason
		state grant.State
		// pending is the end of the description, or empty for none.
		pending string
	}{
		"Granted":          {token(t, owns, isActive), "", grant.Active, ""},
		"Revoked":          {token(t, owns, isActive, revoked), v1alpha1.ReasonSuspended, grant.Active, "is REVOKED"},
		"Vetoed":           {token(t, owns, isActive, revoked, `status: {grant: {withdrawn: denied}}`), v1alpha1.ReasonWithdrawn, grant.Active, "grants the access"},
		"NewAndRevoked":    {token(t, revoked), v1alpha1.ReasonSuspended, grant.Unknown, ""},
		"LostCreate":       {token(t, revoked, `status: {createAttempt: {}}`), v1alpha1.ReasonSuspended, grant.Unknown, "is REVOKED"},
		"SecondIsActive":   {token(t, owns, revoked, `status: {replacement: {secondStatus: ACTIVE}}`), v1alpha1.ReasonSuspended, grant.Active, "is REVOKED"},
		"RestoredDeletion": {token(t, owns, isActive, gone), "", grant.Active, ""},
		"SuspendedKey":     {key(t, owns, suspended), v1alpha1.ReasonSuspended, grant.Inactive, ""},
		"StaleKey":         {key(t, owns, suspended, stale), v1alpha1.ReasonSuspended, grant.Unknown, "is true"},
		"StaleWithoutID":   {key(t, suspended, stale), v1alpha1.ReasonSuspended, grant.Unknown, "is true"},
		"DeletedStaleKey":  {key(t, owns, deleted, gone, stale), xpv2.ReasonDeleting, grant.Unknown, "being deleted"},
		"Named":            {token(t, named, revoked, conflict), v1alpha1.ReasonSuspended, grant.Unknown, "is REVOKED"},
		"NamedInSpec":      {token(t, revoked, conflict, `spec: {forProvider: {externalRefId: a}}`), v1alpha1.ReasonSuspended, grant.Unknown, "is REVOKED"},
		"NamedAndAbsent":   {token(t, named, revoked, checked), v1alpha1.ReasonSuspended, grant.Inactive, ""},
		"NamedAnother":     {token(t, named, revoked, checked, `metadata: {annotations: {crossplane.io/external-name: b}}`), v1alpha1.ReasonSuspended, grant.Unknown, "is REVOKED"},
		"ObservedAnother":  {token(t, named, revoked, `status: {atProvider: {id: b, status: REVOKED}}`), v1alpha1.ReasonSuspended, grant.Unknown, "is REVOKED"},
		"NamedAndDeleted":  {token(t, named, deleted, conflict), xpv2.ReasonDeleting, grant.Unknown, ""},
		"NamedKey":         {key(t, named, suspended, conflict), v1alpha1.ReasonSuspended, grant.Unknown, "is true"},
		"KeyOfARelease":    {key(t, named, suspended, `status: {conditions: [{type: Applied, status: "False", reason: Suspended}]}`), v1alpha1.ReasonSuspended, grant.Inactive, ""},
		"StillDeployed":    {api(t, owns, undeploys, `status: {atProvider: {state: deployed}}`), "", "", "is undeployed"},
		"Undeployed":       {api(t, owns, undeploys, `status: {atProvider: {state: undeployed}}`), "", "", ""},
		"NewUndeployed":    {api(t, undeploys), "", "", ""},
		"RestoredAPI":      {api(t, undeploys, `metadata: {annotations: {`+v1alpha1.AnnotationBaseline+`: '{"v":1,"id":"a"}'}}`), "", "", "is undeployed"},
		"DeletedAPI":       {api(t, owns, deleted), "", "", "being deleted"},
		"HeldFinalizer":    {api(t, owns, deleted, gone), "", "", ""},
	} {
		got := Judge(tc.mg, time.Now())
		if got.End.Reason != tc.end || got.State != tc.state || !strings.HasSuffix(got.Pending, tc.pending) || tc.pending == "" && got.Pending != "" {
			t.Errorf("%s: want %q, %q and %q, got %+v", name, tc.end, tc.state, tc.pending, got)
		}
	}
}

func TestStored(t *testing.T) {
	for status, want := range map[string]string{
		`{observedGeneration: 2, pendingWithdrawal: any words}`: "any words",
		`{observedGeneration: 1, pendingWithdrawal: any words}`: "",
		// As v0.6.0 stored it.
		`{conditions: [{type: Stalled, observedGeneration: 2, message: "paused; the gateway may still trust a CA that has left the source"}]}`: RemovedCA,
		`{conditions: [{type: Stalled, observedGeneration: 2, message: "the gateway may still carry out the request"}]}`:                       "",
	} {
		if got := Stored(parse[v1alpha1.Certificate](t, `metadata: {generation: 2}`, "status: "+status)); got != want {
			t.Errorf("%s: want %q, got %q", status, want, got)
		}
	}
}

// A status that an earlier provider wrote must keep a closed namespace closed.
func TestIsExclusion(t *testing.T) {
	const released = `APIProduct "books" in namespace "platform" no longer allows namespace "shop"; it comes back with the same token`
	for g, want := range map[*v1alpha1.ProductGrant]bool{
		nil: false,
		{Withdrawn: "any words", Reason: grant.ReasonNamespaceNotAllowed}: true,
		{Withdrawn: released, Reason: grant.ReasonDenied}:                 false,
		{Withdrawn: released}:                              true,
		{Withdrawn: "denied, with the reason " + released}: false,
	} {
		if got := IsExclusion(g); got != want {
			t.Errorf("%+v: want %t, got %t", g, want, got)
		}
	}
}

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

package emulator

import (
	"crypto/sha256"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"
)

// Constraint violations of the gateway's database.
var (
	errNotFound   = errors.New("not found")
	errConflict   = errors.New("conflict")
	errForeignKey = errors.New("foreign key constraint failed")
)

// nameConflictError names the API that already has a name.
type nameConflictError struct{ message string }

func (e nameConflictError) Error() string { return e.message }

func (e nameConflictError) Is(target error) bool { return target == errConflict }

// tokenHash is all that is kept of a subscription token.
type tokenHash [sha256.Size]byte

func hashOf(token string) tokenHash { return sha256.Sum256([]byte(token)) }

type apiRow struct {
	seq        uint64
	uuid       string
	doc        restAPI
	built      apiSpec // the spec as it was last rendered
	name       string  // display name and version with templates rendered
	version    string
	deployed   bool
	createdAt  time.Time
	updatedAt  time.Time
	deployedAt time.Time
}

func (a *apiRow) handle() string { return a.doc.Metadata.Name }

func (a *apiRow) state() string {
	if a.deployed {
		return stateDeployed
	}
	return stateUndeployed
}

func (a *apiRow) context() string {
	return strings.ReplaceAll(a.doc.Spec.Context, "$version", a.version)
}

type planRow struct {
	seq                uint64
	id                 string
	planName           string
	billingPlan        *string
	stopOnQuotaReach   bool
	throttleLimitCount *int
	throttleLimitUnit  *string
	expiryTime         *time.Time
	status             string
	createdAt          time.Time
	updatedAt          time.Time

	// conditions is nil until a request has sent some.
	conditions []planCondition
}

type subscriptionRow struct {
	seq                   uint64
	id                    string
	externalRefID         *string
	apiUUID               string
	applicationID         *string
	planID                *string
	billingCustomerID     *string
	billingSubscriptionID *string
	status                string
	hash                  tokenHash
	createdAt             time.Time
	updatedAt             time.Time
}

// store emulates the database, with its unique keys, foreign keys and cascades, and the data
// plane's copy of it.
type store struct {
	mu         sync.Mutex
	generation Generation
	version    Version
	gatewayID  string
	now        func() time.Time
	newID      func() string
	last       time.Time
	seq        uint64

	// missingPolicies are those that the running image lacks.
	missingPolicies []string
	apis            map[string]*apiRow
	plans           map[string]*planRow
	subs            map[string]*subscriptionRow
	trust           trustStore
	keys            []*keyRow
	templates       map[string]*templateRow
	secrets         map[string]*secretRow
	// keyLengths are the least and the most characters of a key's value, if the gateway checks that.
	keyLengths *[2]int
	// artifacts are those of artifactKinds, by kind and handle.
	artifacts map[Kind]map[string]*artifactRow
	// models are the objects of modelLists, by kind and handle.
	models map[Kind]map[string]modelDoc
	// permittedHosts are nil if a backend may have any host.
	permittedHosts []string
	// unknownFields are fields of an artifact's spec that the gateway drops.
	unknownFields []string
	// hasFutureField is set by StoreFutureField.
	hasFutureField bool

	// env has the values of the template function env.
	env map[string]string

	// backends are outside of the gateway, by host.
	backends map[string]Backend

	events eventQueue
	// changedSubs are the IDs of the subscriptions that the router has not read since they changed.
	changedSubs map[string]bool
	router      *router
}

func newStore(o Options) *store {
	s := &store{generation: o.Generation, gatewayID: o.GatewayID, now: o.Now, newID: o.NewID, env: o.Env, router: newRouter(), backends: map[string]Backend{}}
	s.missingPolicies = o.MissingPolicies
	s.events.poll, s.events.loseOvertaken = o.RouterPoll, o.LoseOvertakenEvents
	if o.RouterPoll > 0 {
		s.events.lastTick = o.Now()
	}
	s.clear()
	return s
}

// clear forgets everything but the built-in templates, which a gateway loads at each start.
func (s *store) clear() {
	s.apis = map[string]*apiRow{}
	s.plans = map[string]*planRow{}
	s.subs = map[string]*subscriptionRow{}
	s.trust = trustStore{}
	s.keys = nil
	s.templates = builtInTemplates(s.now())
	s.secrets = map[string]*secretRow{}
	s.artifacts = map[Kind]map[string]*artifactRow{}
	for _, k := range artifactKinds {
		s.artifacts[k.collection] = map[string]*artifactRow{}
	}
	s.models = map[Kind]map[string]modelDoc{ModelEndpoints: {}, Models: {}, Budgets: {}}
	s.events.waiting, s.events.correlationIDs = nil, map[string]bool{}
	s.changedSubs = map[string]bool{}
}

// nextUpdatedAt returns the time of a change. It never returns a time twice.
func (s *store) nextUpdatedAt() time.Time {
	t := s.now()
	if !t.After(s.last) {
		t = s.last.Add(time.Microsecond)
	}
	s.last = t
	return t
}

func (s *store) next() uint64 {
	s.seq++
	return s.seq
}

func (s *store) apiByHandle(handle string) *apiRow {
	for _, a := range s.apis {
		if a.handle() == handle {
			return a
		}
	}
	return nil
}

// parentID returns the internal ID of a REST API, LLM provider or LLM proxy, or "" if there is none
// with the handle. An artifact that is created again gets another ID.
func (s *store) parentID(kind Kind, handle string) string {
	if kind == RestAPIs {
		return value(s.apiByHandle(handle)).uuid
	}
	return value(s.artifacts[kind][handle]).uuid
}

// resolveAPI finds an API by its internal ID or, failing that, by its handle.
func (s *store) resolveAPI(id string) *apiRow {
	if a, ok := s.apis[id]; ok {
		return a
	}
	return s.apiByHandle(id)
}

// checkAPI reports a clash of names with another API. Display name and version
// are looked at before the handle, as gateways do.
func (s *store) checkAPI(row *apiRow) error {
	for _, a := range s.apis {
		if a.uuid != row.uuid && a.name == row.name && a.version == row.version {
			return nameConflictError{"conflict: configuration with name '" + row.name +
				"' and version '" + row.version + "' already exists"}
		}
	}
	if a := s.apiByHandle(row.handle()); a != nil && a.uuid != row.uuid {
		return nameConflictError{"conflict: configuration with handle '" + row.handle() + "' already exists"}
	}
	return nil
}

func (s *store) deleteAPI(a *apiRow, o *origin) {
	s.deleteSubscriptionsOf(a.uuid)
	delete(s.apis, a.uuid)
	s.publish(o, event{topic: topicArtifact, deleted: true, kind: RestAPIs, artifact: a.uuid})
}

// checkPlanName reports whether another plan has the name.
func (s *store) checkPlanName(id, name string) error {
	for _, p := range s.plans {
		if p.id != id && p.planName == name {
			return errConflict
		}
	}
	return nil
}

func (s *store) deletePlan(id string, o *origin) error {
	if _, ok := s.plans[id]; !ok {
		return errNotFound
	}
	for _, sub := range s.subs {
		if sub.planID != nil && *sub.planID == id {
			return errForeignKey
		}
	}
	delete(s.plans, id)
	s.publish(o, event{topic: topicSubscriptions})
	return nil
}

// checkSubscription reports a violation of the constraints on subscriptions:
// the ID, the token per API, and the foreign key to the plan.
func (s *store) checkSubscription(row *subscriptionRow, insert bool) error {
	if insert {
		if _, taken := s.subs[row.id]; taken {
			return errConflict
		}
	}
	for _, sub := range s.subs {
		if sub.id != row.id && sub.apiUUID == row.apiUUID && sub.hash == row.hash {
			return errConflict
		}
	}
	if row.planID != nil {
		if _, ok := s.plans[*row.planID]; !ok {
			return errForeignKey
		}
	}
	return nil
}

// newest returns rows newest first.
func newest[R any](rows map[string]*R, seq func(*R) uint64) []*R {
	out := slices.Collect(maps.Values(rows))
	slices.SortFunc(out, func(a, b *R) int {
		switch {
		case seq(a) > seq(b):
			return -1
		case seq(a) < seq(b):
			return 1
		default:
			return 0
		}
	})
	return out
}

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
	"encoding/json"
	"errors"
	"net/http"
	"regexp"
	"strings"
	"time"
)

// conflictMessage is the same for a duplicate ID and a duplicate token. On legacy gateways it
// wrongly blames the application.
func (s *store) conflictMessage() string {
	if s.generation == InPlace {
		return "The subscription conflicts with an existing subscription"
	}
	return "Application already subscribed to this API"
}

const messageUnresolvedAPI = "Failed to resolve API identifier"

var externalRefIDRule = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$`)

type subscriptionRequest struct {
	APIID                 string          `json:"apiId"`
	ApplicationID         *string         `json:"applicationId"`
	BillingCustomerID     *string         `json:"billingCustomerId"`
	BillingSubscriptionID *string         `json:"billingSubscriptionId"`
	Status                *string         `json:"status"`
	SubscriptionPlanID    *string         `json:"subscriptionPlanId"`
	SubscriptionToken     string          `json:"subscriptionToken"`
	ExternalRefID         json.RawMessage `json:"externalRefId"`
}

// subscriptionUpdate is the body of a change. A legacy gateway reads its status
// alone.
type subscriptionUpdate struct {
	Status             *string         `json:"status"`
	SubscriptionPlanID json.RawMessage `json:"subscriptionPlanId"`
	SubscriptionToken  json.RawMessage `json:"subscriptionToken"`
}

type subscriptionResponse struct {
	APIID                 string    `json:"apiId"`
	ApplicationID         *string   `json:"applicationId,omitempty"`
	BillingCustomerID     *string   `json:"billingCustomerId,omitempty"`
	BillingSubscriptionID *string   `json:"billingSubscriptionId,omitempty"`
	CreatedAt             time.Time `json:"createdAt"`
	ExternalRefID         *string   `json:"externalRefId,omitempty"`
	GatewayID             string    `json:"gatewayId"`
	ID                    string    `json:"id"`
	Status                string    `json:"status"`
	SubscriptionPlanID    *string   `json:"subscriptionPlanId,omitempty"`
	SubscriptionToken     string    `json:"subscriptionToken,omitempty"`
	UpdatedAt             time.Time `json:"updatedAt"`
}

func (g *Gateway) subscriptionResponse(s *subscriptionRow) subscriptionResponse {
	out := subscriptionResponse{
		ID: s.id, APIID: s.apiUUID, ApplicationID: s.applicationID,
		SubscriptionPlanID: s.planID, BillingCustomerID: s.billingCustomerID,
		BillingSubscriptionID: s.billingSubscriptionID, GatewayID: g.store.gatewayID,
		Status: s.status, CreatedAt: s.createdAt, UpdatedAt: s.updatedAt,
	}
	if g.store.generation == InPlace {
		out.ExternalRefID = &s.id
	}
	return out
}

func knownStatus(s string) bool {
	return s == statusActive || s == statusInactive || s == statusRevoked
}

func (g *Gateway) listSubscriptions(w http.ResponseWriter, r *http.Request) {
	q := r.URL.Query()
	if repeated(w, q, "apiId", "applicationId", "status") {
		return
	}
	uuid := ""
	if id := q.Get("apiId"); id != "" {
		if g.failedOnDatabase(w, messageUnresolvedAPI) {
			return
		}
		a := g.store.resolveSubscribed(id)
		if a == nil {
			fail(w, http.StatusNotFound, g.store.version.noSubscribedAPI(id))
			return
		}
		uuid = a.uuid
	}
	if g.failedOnDatabase(w, "Failed to list subscriptions") {
		return
	}
	items := []subscriptionResponse{}
	for _, s := range newest(g.store.subs, func(s *subscriptionRow) uint64 { return s.seq }) {
		application := ""
		if s.applicationID != nil {
			application = *s.applicationID
		}
		if differs(uuid, s.apiUUID) || differs(q.Get("applicationId"), application) || differs(q.Get("status"), s.status) {
			continue
		}
		items = append(items, g.subscriptionResponse(s))
	}
	writeJSON(w, http.StatusOK, map[string]any{"subscriptions": items, "count": len(items)})
}

func (g *Gateway) createSubscription(w http.ResponseWriter, r *http.Request) {
	var req subscriptionRequest
	if !g.bind(w, r, &req) {
		return
	}
	row, no := g.newSubscription(req)
	if no != nil {
		fail(w, no.status, no.message)
		return
	}
	if err := g.store.insertSubscription(row, originOf(r)); err != nil {
		if errors.Is(err, errConflict) {
			fail(w, http.StatusConflict, g.store.conflictMessage())
			return
		}
		fail(w, http.StatusInternalServerError, "Failed to create subscription")
		return
	}
	committed(w)
	out := g.subscriptionResponse(row)
	// The only answer that ever shows a token.
	out.SubscriptionToken = strings.TrimSpace(req.SubscriptionToken)
	out.CreatedAt, out.UpdatedAt = unrounded(row.createdAt), unrounded(row.updatedAt)
	writeJSON(w, http.StatusCreated, out)
}

// newSubscription validates a request and converts it to a row.
func (g *Gateway) newSubscription(req subscriptionRequest) (*subscriptionRow, *refusal) {
	s := g.store
	bad := func(message string) (*subscriptionRow, *refusal) {
		return nil, &refusal{status: http.StatusBadRequest, message: message}
	}
	if strings.TrimSpace(req.APIID) == "" {
		return bad("apiId is required")
	}
	token := strings.TrimSpace(req.SubscriptionToken)
	if token == "" {
		return bad("subscriptionToken is required")
	}
	externalRefID, ok := s.externalRefID(req.ExternalRefID)
	if !ok {
		return bad("externalRefId must be 1-64 characters and match ^[A-Za-z0-9][A-Za-z0-9._-]*$")
	}
	if g.databaseDown.Load() {
		return nil, &refusal{status: http.StatusInternalServerError, message: messageUnresolvedAPI}
	}
	a := s.resolveSubscribed(req.APIID)
	if a == nil {
		return nil, &refusal{status: http.StatusNotFound, message: s.version.noSubscribedAPI(req.APIID)}
	}
	// An empty plan ID passes this check, and fails in the database.
	if value(req.SubscriptionPlanID) != "" {
		if no := s.planRefusal(*req.SubscriptionPlanID, a); no != "" {
			return bad(no)
		}
	}
	row := &subscriptionRow{
		id: s.newID(), apiUUID: a.uuid, externalRefID: externalRefID,
		applicationID: given(value(req.ApplicationID)), planID: req.SubscriptionPlanID,
		billingCustomerID: req.BillingCustomerID, billingSubscriptionID: req.BillingSubscriptionID,
		status: statusActive, hash: hashOf(token),
	}
	if externalRefID != nil {
		row.id = *externalRefID
	}
	if req.Status != nil {
		if row.status = *req.Status; !knownStatus(row.status) {
			return bad("invalid status: " + row.status)
		}
	}
	return row, nil
}

func (s *store) insertSubscription(row *subscriptionRow, o *origin) error {
	if err := s.checkSubscription(row, true); err != nil {
		return err
	}
	row.seq, row.createdAt = s.next(), s.nextUpdatedAt()
	row.updatedAt = row.createdAt
	s.subs[row.id] = row
	s.publishSubscription(o, row.id)
	return nil
}

// externalRefID reads the ID that a client asks for. A legacy gateway does not
// know the field and accepts anything there.
func (s *store) externalRefID(raw json.RawMessage) (*string, bool) {
	if s.generation != InPlace || len(raw) == 0 || string(raw) == "null" || string(raw) == `""` {
		return nil, true
	}
	var id string
	if err := json.Unmarshal(raw, &id); err != nil || !externalRefIDRule.MatchString(id) {
		return nil, false
	}
	return &id, true
}

func (g *Gateway) getSubscription(w http.ResponseWriter, r *http.Request) {
	if g.failedOnDatabase(w, "Failed to get subscription") {
		return
	}
	s, ok := g.store.subs[r.PathValue("id")]
	if !ok {
		fail(w, http.StatusNotFound, "Subscription not found")
		return
	}
	writeJSON(w, http.StatusOK, g.subscriptionResponse(s))
}

func (g *Gateway) updateSubscription(w http.ResponseWriter, r *http.Request) {
	if g.failedOnDatabase(w, "Failed to get subscription") {
		return
	}
	s := g.store
	row, ok := s.subs[r.PathValue("id")]
	if !ok {
		fail(w, http.StatusNotFound, "Subscription not found")
		return
	}
	var req subscriptionUpdate
	if !g.bind(w, r, &req) {
		return
	}
	// Changes are made to a copy, so that a refusal leaves nothing behind.
	changed := *row
	if req.Status != nil {
		if changed.status = *req.Status; !knownStatus(changed.status) {
			fail(w, http.StatusBadRequest, "invalid status: "+changed.status)
			return
		}
	}
	if s.generation == InPlace {
		if no := s.applyInPlace(&changed, req); no != nil {
			fail(w, no.status, no.message)
			return
		}
	}
	changed.updatedAt = s.nextUpdatedAt()
	*row = changed
	s.publishSubscription(originOf(r), row.id)
	committed(w)
	out := g.subscriptionResponse(row)
	out.UpdatedAt = unrounded(row.updatedAt)
	writeJSON(w, http.StatusOK, out)
}

// optionalText reads a field that may be absent, null or a string, and reports false for any other.
func optionalText(raw json.RawMessage) (*string, bool) {
	var text *string
	ok := len(raw) == 0 || json.Unmarshal(raw, &text) == nil
	return text, ok
}

// applyInPlace changes plan and token. A plan is only validated if it changes.
func (s *store) applyInPlace(row *subscriptionRow, req subscriptionUpdate) *refusal {
	planID, planOK := optionalText(req.SubscriptionPlanID)
	token, tokenOK := optionalText(req.SubscriptionToken)
	if !planOK || !tokenOK {
		return &refusal{status: http.StatusBadRequest, message: "Invalid request body"}
	}
	if len(req.SubscriptionPlanID) > 0 {
		id := strings.TrimSpace(value(planID))
		if id != "" && id != value(row.planID) {
			if no := s.planRefusal(id, s.resolveSubscribed(row.apiUUID)); no != "" {
				return &refusal{status: http.StatusBadRequest, message: no}
			}
		}
		row.planID = given(id)
	}
	if token != nil {
		trimmed := strings.TrimSpace(*token)
		if trimmed == "" {
			return &refusal{status: http.StatusBadRequest, message: "subscriptionToken must not be empty"}
		}
		row.hash = hashOf(trimmed)
	}
	if err := s.checkSubscription(row, false); err != nil {
		return &refusal{status: http.StatusConflict, message: s.conflictMessage()}
	}
	return nil
}

func (g *Gateway) deleteSubscription(w http.ResponseWriter, r *http.Request) {
	if g.failedOnDatabase(w, "Failed to get subscription") {
		return
	}
	s := g.store
	id := r.PathValue("id")
	if _, ok := s.subs[id]; !ok {
		fail(w, http.StatusNotFound, "Subscription not found")
		return
	}
	delete(s.subs, id)
	s.publishSubscription(originOf(r), id)
	committed(w)
	w.WriteHeader(http.StatusNoContent)
}

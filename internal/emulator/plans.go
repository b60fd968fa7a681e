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
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net/http"
	"slices"
	"strings"
	"time"
)

const (
	statusActive   = "ACTIVE"
	statusInactive = "INACTIVE"
	statusRevoked  = "REVOKED"
)

// planRequest is the body of a create or update. An update merges: absent fields stay, and so
// do null fields unless the gateway can clear them.
type planRequest struct {
	PlanName           *string             `json:"planName"`
	BillingPlan        nullable[string]    `json:"billingPlan"`
	StopOnQuotaReach   *bool               `json:"stopOnQuotaReach"`
	ThrottleLimitCount nullable[int]       `json:"throttleLimitCount"`
	ThrottleLimitUnit  nullable[string]    `json:"throttleLimitUnit"`
	ExpiryTime         nullable[time.Time] `json:"expiryTime"`
	Status             *string             `json:"status"`
	// Conditions stay raw, because an older gateway ignores whatever they are.
	Conditions json.RawMessage `json:"conditions"`
}

type planResponse struct {
	BillingPlan        *string         `json:"billingPlan,omitempty"`
	Conditions         []planCondition `json:"conditions,omitzero"`
	CreatedAt          time.Time       `json:"createdAt"`
	ExpiryTime         *time.Time      `json:"expiryTime,omitempty"`
	GatewayID          string          `json:"gatewayId"`
	ID                 string          `json:"id"`
	PlanName           string          `json:"planName"`
	Status             string          `json:"status,omitempty"`
	StopOnQuotaReach   bool            `json:"stopOnQuotaReach"`
	ThrottleLimitCount *int            `json:"throttleLimitCount,omitempty"`
	ThrottleLimitUnit  *string         `json:"throttleLimitUnit,omitempty"`
	UpdatedAt          time.Time       `json:"updatedAt"`
}

func (g *Gateway) planResponse(p *planRow) planResponse {
	out := planResponse{
		ID: p.id, GatewayID: g.store.gatewayID, PlanName: p.planName, StopOnQuotaReach: p.stopOnQuotaReach,
		ThrottleLimitCount: p.throttleLimitCount, ThrottleLimitUnit: p.throttleLimitUnit,
		ExpiryTime: p.expiryTime, Status: p.status, CreatedAt: p.createdAt, UpdatedAt: p.updatedAt,
	}
	if p.billingPlan != nil && *p.billingPlan != "" {
		out.BillingPlan = p.billingPlan
	}
	if g.store.version.since200() {
		out.Conditions = p.effectiveConditions()
	}
	return out
}

// checkPlan returns the error message for invalid throttle limits or status, or "".
func checkPlan(req planRequest) string {
	count := req.ThrottleLimitCount.value != nil
	unit := value(req.ThrottleLimitUnit.value) != ""
	switch {
	case count != unit:
		return "throttleLimitCount and throttleLimitUnit must be provided together"
	case count && *req.ThrottleLimitCount.value <= 0:
		return "throttleLimitCount must be positive"
	case count && !slices.Contains([]string{"Day", "Hour", "Min", "Month"}, *req.ThrottleLimitUnit.value):
		return "throttleLimitUnit must be one of: Day, Hour, Min, Month"
	}
	return ""
}

func checkPlanStatus(status *string) string {
	if status != nil && *status != statusActive && *status != statusInactive {
		return "invalid status: " + *status
	}
	return ""
}

func (p *planRow) merge(req planRequest) {
	if req.BillingPlan.value != nil {
		p.billingPlan = req.BillingPlan.value
	}
	if req.StopOnQuotaReach != nil {
		p.stopOnQuotaReach = *req.StopOnQuotaReach
	}
	if req.ThrottleLimitCount.value != nil {
		p.throttleLimitCount, p.throttleLimitUnit = req.ThrottleLimitCount.value, req.ThrottleLimitUnit.value
	}
	if req.ExpiryTime.value != nil {
		p.expiryTime = req.ExpiryTime.value
	}
	if req.Status != nil {
		p.status = *req.Status
	}
}

// clearNulls clears the fields that an update sends as null, and a blank billing plan.
func (p *planRow) clearNulls(req planRequest) {
	if req.BillingPlan.null || strings.TrimSpace(value(p.billingPlan)) == "" {
		p.billingPlan = nil
	}
	if req.ThrottleLimitCount.null {
		p.throttleLimitCount, p.throttleLimitUnit = nil, nil
	}
	if req.ExpiryTime.null {
		p.expiryTime = nil
	}
}

func (g *Gateway) clearsPlanNulls() bool {
	return g.store.generation == InPlace && !g.options.IgnorePlanNulls
}

// overflows reports whether the request's limit overflows its database column.
func (g *Gateway) overflows(req planRequest) bool {
	return g.options.ThrottleLimit32Bit && value(req.ThrottleLimitCount.value) > math.MaxInt32
}

func (g *Gateway) listPlans(w http.ResponseWriter, _ *http.Request) {
	if g.failedOnDatabase(w, "Failed to list subscription plans") {
		return
	}
	items := []planResponse{}
	for _, p := range newest(g.store.plans, func(p *planRow) uint64 { return p.seq }) {
		items = append(items, g.planResponse(p))
	}
	writeJSON(w, http.StatusOK, map[string]any{"subscriptionPlans": items, "count": len(items)})
}

func (g *Gateway) createPlan(w http.ResponseWriter, r *http.Request) {
	var req planRequest
	if !g.bind(w, r, &req) {
		return
	}
	name := ""
	if req.PlanName != nil {
		name = strings.TrimSpace(*req.PlanName)
	}
	if name == "" {
		fail(w, http.StatusBadRequest, "planName is required")
		return
	}
	if wrong := checkPlan(req); wrong != "" {
		fail(w, http.StatusBadRequest, wrong)
		return
	}
	conditions, wrong := g.readConditions(req)
	if wrong = cmp.Or(wrong, checkPlanStatus(req.Status)); wrong != "" {
		fail(w, http.StatusBadRequest, wrong)
		return
	}
	if g.databaseDown.Load() || g.overflows(req) {
		fail(w, http.StatusInternalServerError, "Failed to create subscription plan")
		return
	}
	s := g.store
	row := &planRow{id: s.newID(), planName: name, stopOnQuotaReach: true, status: statusActive}
	row.merge(req)
	row.mergeConditions(req, conditions)
	if err := s.checkPlanName(row.id, name); err != nil {
		fail(w, http.StatusConflict, "Subscription plan already exists")
		return
	}
	row.seq, row.createdAt = s.next(), s.nextUpdatedAt()
	row.updatedAt = row.createdAt
	s.plans[row.id] = row
	s.publish(originOf(r), event{topic: topicSubscriptions})
	committed(w)
	out := g.planResponse(row)
	out.CreatedAt, out.UpdatedAt = unrounded(row.createdAt), unrounded(row.updatedAt)
	writeJSON(w, http.StatusCreated, out)
}

func (g *Gateway) getPlan(w http.ResponseWriter, r *http.Request) {
	if g.failedOnDatabase(w, "Failed to get subscription plan") {
		return
	}
	p, ok := g.store.plans[r.PathValue("id")]
	if !ok {
		fail(w, http.StatusNotFound, "Subscription plan not found")
		return
	}
	writeJSON(w, http.StatusOK, g.planResponse(p))
}

func (g *Gateway) updatePlan(w http.ResponseWriter, r *http.Request) {
	if g.failedOnDatabase(w, "Failed to get subscription plan") {
		return
	}
	s := g.store
	p, ok := s.plans[r.PathValue("id")]
	if !ok {
		fail(w, http.StatusNotFound, "Subscription plan not found")
		return
	}
	var req planRequest
	if !g.bind(w, r, &req) {
		return
	}
	clearsUnit := req.ThrottleLimitUnit.null || req.ThrottleLimitUnit.value != nil && *req.ThrottleLimitUnit.value == ""
	if g.clearsPlanNulls() && req.ThrottleLimitCount.null != clearsUnit {
		fail(w, http.StatusBadRequest, "throttleLimitCount and throttleLimitUnit must be set or cleared together")
		return
	}
	if wrong := checkPlan(req); wrong != "" {
		fail(w, http.StatusBadRequest, wrong)
		return
	}
	name := p.planName
	if req.PlanName != nil {
		if name = strings.TrimSpace(*req.PlanName); name == "" {
			fail(w, http.StatusBadRequest, "planName cannot be empty")
			return
		}
	}
	conditions, wrong := g.readConditions(req)
	if wrong = cmp.Or(wrong, checkPlanStatus(req.Status)); wrong != "" {
		fail(w, http.StatusBadRequest, wrong)
		return
	}
	taken := s.checkPlanName(p.id, name) != nil
	if taken && s.generation == InPlace {
		fail(w, http.StatusConflict, "A subscription plan with this name already exists")
		return
	}
	// A legacy gateway reports a name conflict as an internal error.
	if taken || g.overflows(req) {
		fail(w, http.StatusInternalServerError, "Failed to update subscription plan")
		return
	}
	p.planName = name
	p.merge(req)
	if g.clearsPlanNulls() {
		p.clearNulls(req)
	}
	p.mergeConditions(req, conditions)
	p.updatedAt = s.nextUpdatedAt()
	s.publish(originOf(r), event{topic: topicSubscriptions})
	committed(w)
	out := g.planResponse(p)
	out.UpdatedAt = unrounded(p.updatedAt)
	writeJSON(w, http.StatusOK, out)
}

func (g *Gateway) deletePlan(w http.ResponseWriter, r *http.Request) {
	if g.failedOnDatabase(w, "Failed to delete subscription plan") {
		return
	}
	err := g.store.deletePlan(r.PathValue("id"), originOf(r))
	switch {
	case err == nil:
		committed(w)
		w.WriteHeader(http.StatusNoContent)
	case errors.Is(err, errNotFound):
		fail(w, http.StatusNotFound, "Subscription plan not found")
	case g.store.generation == InPlace:
		fail(w, http.StatusConflict, "Subscription plan is in use by one or more subscriptions")
	default:
		fail(w, http.StatusInternalServerError, "Failed to delete subscription plan")
	}
}

// planRefusal says why a subscription to the API cannot have the plan, if it
// cannot.
func (s *store) planRefusal(planID string, a *subscribedAPI) string {
	p, ok := s.plans[planID]
	if !ok {
		return "Subscription plan not found or not enabled"
	}
	if p.status != statusActive {
		return "Subscription plan is not active"
	}
	if len(a.plans) == 0 {
		return ""
	}
	// Plan names are case-sensitive, but an API's list of plans is matched case-insensitively.
	if !slices.ContainsFunc(a.plans, func(n string) bool { return strings.EqualFold(n, p.planName) }) {
		if s.version.since200() {
			return fmt.Sprintf("Subscription plan %q is not enabled for this API or MCP proxy", p.planName)
		}
		return fmt.Sprintf("Subscription plan %q is not enabled for this API", p.planName)
	}
	return ""
}

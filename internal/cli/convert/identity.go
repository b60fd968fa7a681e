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

package convert

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

var uuid = regexp.MustCompile(`^(?i)[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$`)

const askGateway = "name the gateway with --provider-config or --endpoint"

// traits are the fields that a file and the gateway both show of a subscription.
type traits struct{ api, application, plan, billingCustomer, billingSubscription string }

// An index finds the plans, subscriptions, keys and certificates of a gateway.
type index struct {
	planIDs map[string]string
	// handles maps the handles and internal IDs of APIs to handles.
	handles       map[string]string
	subscriptions map[traits][]string
	// onAnyPlan has the subscriptions for traits without the plan.
	onAnyPlan map[traits][]string
	// apiOf maps the IDs of subscriptions to handles.
	apiOf map[string]string
	// ids has the IDs of each kind that was listed completely.
	ids map[gateway.Kind]map[string]bool

	certificates    []gateway.Certificate
	hasCertificates bool
}

func newIndex(g *inventory.Gateway) *index {
	x := &index{planIDs: map[string]string{}, handles: map[string]string{}, subscriptions: map[traits][]string{}, onAnyPlan: map[traits][]string{}, apiOf: map[string]string{}}
	x.ids = map[gateway.Kind]map[string]bool{gateway.KindSubscriptionPlan: {}, gateway.KindSubscription: {}}
	x.certificates, x.hasCertificates = g.Certificates, g.Failed[gateway.KindCertificate] == nil
	if g.Failed[gateway.KindAPIKey] == nil {
		x.ids[gateway.KindAPIKey] = map[string]bool{}
		for _, k := range g.Keys {
			x.ids[gateway.KindAPIKey][inventory.KeyID(k.Parent, k.Name)] = true
		}
	}
	for _, p := range g.Plans {
		x.ids[gateway.KindSubscriptionPlan][p.ID] = true
		x.planIDs[p.PlanName] = p.ID
	}
	for _, a := range g.Artifacts {
		// REST APIs come first, and the gateway too prefers them to an MCP proxy with the same handle.
		if handle := a.Metadata.Name; a.Kind().TakesSubscriptions() && x.handles[handle] == "" {
			x.handles[handle] = gateway.APIKeyParent{Kind: a.Kind(), Handle: handle}.APIName()
		}
	}
	for _, s := range g.Subscriptions {
		x.ids[gateway.KindSubscription][s.ID] = true
		t := traits{s.API, s.ApplicationID, s.SubscriptionPlanID, s.BillingCustomerID, s.BillingSubscriptionID}
		x.subscriptions[t] = append(x.subscriptions[t], s.ID)
		x.handles[s.APIID], x.apiOf[s.ID] = s.API, s.API
		t.plan = ""
		x.onAnyPlan[t] = append(x.onAnyPlan[t], s.ID)
	}
	return x
}

func (x *index) lacks(kind gateway.Kind, id string) bool {
	return x.ids[kind] != nil && !x.ids[kind][id]
}

// hasID is true of the kinds whose objects the gateway knows only by an ID of its own choice.
func (o *object) hasID() bool {
	return o.kind == gateway.KindSubscriptionPlan || o.kind == gateway.KindSubscription
}

func (o *object) statedID() string { return o.doc.Text(strings.Split(o.idPath(), ".")...) }

func (b *batch) needsLookup() bool {
	return slices.ContainsFunc(b.objects, func(o *object) bool {
		if b.create {
			return o.kind == gateway.KindSubscription
		}
		return o.hasID() && (o.statedID() == "" || uuid.MatchString(o.text("apiId")))
	})
}

// identify gives each plan and subscription its ID, or refuses it. Stated IDs come first, so that a
// lookup does not find a subscription that another object names.
func (b *batch) identify() {
	var unknown []*object
	for _, o := range b.objects {
		if !o.hasID() {
			continue
		}
		if o.kind == gateway.KindSubscription {
			o.findAPI()
		}
		if id := o.knownID(); id != "" {
			o.identifyAs(id)
		} else if !b.create && len(o.errors) == 0 {
			unknown = append(unknown, o)
		}
		if b.create && b.atGateway != nil && o.kind == gateway.KindSubscription {
			o.refuseExisting()
		}
	}
	alike := map[traits]int{}
	for _, o := range unknown {
		switch {
		case b.atGateway == nil:
			o.refuse(o.idPath(), "is missing; %s to look the ID up, or pass --new if the gateway does not have the object", askGateway)
		case o.kind == gateway.KindSubscriptionPlan:
			o.findPlan()
		default:
			alike[o.traits()]++ // Plans come before subscriptions, so the plan has its ID.
		}
	}
	free := map[traits][]string{}
	for t := range alike {
		free[t] = slices.DeleteFunc(slices.Clone(b.atGateway.subscriptions[t]), func(id string) bool {
			return b.byID[key{kind: gateway.KindSubscription, name: id}] != nil
		})
	}
	for _, o := range unknown {
		if o.kind == gateway.KindSubscription && b.atGateway != nil {
			o.findSubscription(free[o.traits()], alike[o.traits()])
		}
	}
}

// knownID returns the ID that follows from the object's own fields, or "".
func (o *object) knownID() string {
	id, x := o.statedID(), o.batch.atGateway
	if id == "" {
		return o.requestedID()
	}
	if o.kind != gateway.KindSubscriptionPlan || x == nil || o.batch.create || !x.lacks(o.kind, id) || x.planIDs[o.planName()] == "" {
		return id
	}
	// The plan was created again. Unlike a subscription, it has a unique name.
	o.note(o.idPath(), "is out of date, so the plan is found by its name")
	return x.planIDs[o.planName()]
}

// requestedID returns externalRefId, unless the gateway is known to have ignored it.
func (o *object) requestedID() string {
	id := o.text("externalRefId")
	switch x := o.batch.atGateway; {
	case id == "" || o.kind != gateway.KindSubscription || o.batch.create:
		return ""
	case x == nil:
		o.warn(o.path("externalRefId"), "is taken as the ID, but gateways before 2026.10.0 choose their own; %s to check it", askGateway)
	case x.apiOf[id] != o.api:
		return ""
	}
	return id
}

func (o *object) identifyAs(id string) {
	at := key{kind: o.kind, name: id}
	first := o.batch.byID[at]
	if first == nil {
		o.batch.byID[at] = o
	}
	if o.batch.create {
		return // The ID is from another gateway, and only serves to find a subscription's plan.
	}
	o.id = id
	if first != nil && o.kind == gateway.KindSubscription {
		o.refuse("", "is the same object at the gateway as %q in %s:%d, and only one resource can own it; remove one of the two", first.handle, first.doc.File, first.doc.Line(""))
	}
}

// findAPI sets the name of a subscription's API. The gateway takes the handle of a REST API, or else that of an MCP
// proxy, or an internal ID.
func (o *object) findAPI() {
	o.api = o.text("apiId")
	switch x := o.batch.atGateway; {
	case o.api == "":
		o.refuse(o.path("apiId"), "is missing; set it to the API's handle")
	case o.batch.byHandle[key{gateway.KindRestAPI, o.namespace, o.api}] != nil:
	case x != nil && x.handles[o.api] != "":
		o.api = x.handles[o.api]
	case o.batch.byHandle[key{gateway.KindMCP, o.namespace, o.api}] != nil:
		o.api = gateway.APIKeyParent{Kind: gateway.KindMCP, Handle: o.api}.APIName()
		o.note(o.path("apiId"), "is the handle of an Mcp in the input, so the Subscription gets apiKind: Mcp; remove that field if you mean a RestApi with the same handle")
	case !uuid.MatchString(o.api):
	case x == nil:
		o.refuse(o.path("apiId"), "is an internal ID; replace it with the API's handle, or %s", askGateway)
	default:
		o.refuse(o.path("apiId"), "is an internal ID that no subscription at the gateway has; replace it with the API's handle")
	}
}

func (o *object) findPlan() {
	if id := o.batch.atGateway.planIDs[o.planName()]; id != "" {
		o.identifyAs(id)
		return
	}
	o.refuse(o.path("planName"), "%q is not at the gateway; convert this object with --new to create the plan", o.text("planName"))
}

// plan returns the input's plan that a subscription names, by name or else by ID, or nil.
func (o *object) plan() *object {
	text := o.text("subscriptionPlanId")
	if plan := o.batch.byHandle[key{gateway.KindSubscriptionPlan, o.namespace, text}]; plan != nil {
		return cmp.Or(plan.sameAs, plan)
	}
	if plan := o.batch.byID[key{kind: gateway.KindSubscriptionPlan, name: text}]; plan != nil && plan.namespace == o.namespace {
		return plan
	}
	return nil
}

// namesPlanResource is true if subscriptionPlanId is the name of an operator's plan, not an ID.
func (o *object) namesPlanResource() bool {
	text := o.text("subscriptionPlanId")
	return text != "" && !uuid.MatchString(text) && (o.dialect == dialectOperator || o.dialect == dialectAny)
}

func (o *object) traits() traits {
	t := traits{o.api, o.text("applicationId"), o.text("subscriptionPlanId"), o.text("billingCustomerId"), o.text("billingSubscriptionId")}
	if plan := o.plan(); plan != nil {
		t.plan = cmp.Or(plan.id, t.plan)
	}
	return t
}

// findSubscription takes a candidate only if the match is one to one. Tokens cannot be compared, and
// a wrong guess would give one consumer's subscription to another.
func (o *object) findSubscription(candidates []string, rivals int) {
	const same = "API, application, plan and billing IDs"
	switch {
	case len(candidates) == 0 && o.plan() == nil && o.namesPlanResource():
		o.refuse(o.path("subscriptionPlanId"), "names a SubscriptionPlan that is not in the input; add that plan, so that the subscription can be looked up")
	case len(candidates) == 0:
		o.refuse(o.idPath(), "is missing, and no subscription at the gateway has the same %s; set the ID, or convert this object with --new to create the subscription", same)
	case len(candidates) > 1 || rivals > 1:
		named, _ := remedy.Candidates(o.text("applicationId"), candidates)
		o.refuse(o.idPath(), "is missing, and the same %s are in %d of the input's objects and in the gateway's %s; find out which subscription is this customer's, and set its ID", same, rivals, named)
	default:
		o.identifyAs(candidates[0])
		if named, certain := remedy.Candidates(o.text("applicationId"), candidates); !certain {
			o.alert("", "has no application and no ID, and is taken for the gateway's %s; make sure that it is this customer's before you manage it", named)
		}
	}
}

// refuseExisting refuses a new subscription that the gateway seems to have. The gateway itself would
// accept a second subscription with another token.
func (o *object) refuseExisting() {
	const orCreate = "or without naming the gateway to create a second subscription"
	x, t := o.batch.atGateway, o.traits()
	if plan := o.plan(); plan != nil {
		t.plan = cmp.Or(x.planIDs[plan.planName()], t.plan)
	}
	switch id := cmp.Or(o.statedID(), o.text("externalRefId")); {
	case o.api != "" && x.apiOf[id] == o.api:
		o.refuse("", "has the ID of the gateway's subscription %s; convert this object without --new to import it, %s", id, orCreate)
	case len(x.subscriptions[t]) > 0:
		named, certain := remedy.Candidates(t.application, x.subscriptions[t])
		toImport := "convert this object without --new to import it"
		if !certain {
			toImport = "if you know which subscription is this customer's, set " + o.idPath() + " and " + toImport
		}
		o.refuse("", "matches the gateway's %s; %s, %s", named, toImport, orCreate)
	case o.plan() == nil && o.namesPlanResource():
		if t.plan = ""; len(x.onAnyPlan[t]) > 0 {
			named, _ := remedy.Candidates(t.application, x.onAnyPlan[t])
			o.refuse(o.path("subscriptionPlanId"), "names a SubscriptionPlan that is not in the input, so this object may match the gateway's %s; add that plan", named)
		}
	}
}

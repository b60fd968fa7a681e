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

package function

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/crossplane/function-sdk-go/response"
	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/structpb"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// How long a response stays valid. If Crossplane watches the required resources, it calls the
// function as soon as one changes; otherwise it calls after this time.
const (
	ttlSettled = 10 * time.Minute
	ttlWaiting = time.Minute
	// ttlUnresponsive applies while Crossplane drops a composite's events, including a
	// suspension. A few quick edits make it do so for five minutes.
	ttlUnresponsive = 10 * time.Second
	// ttlSoon waits for Crossplane's cache of Secrets, whose changes trigger no reconcile.
	ttlSoon = 5 * time.Second
)

// Names of requirements.
const (
	requireProduct     = "product"
	requireAccesses    = "accesses"
	requireDeployedAPI = "held-api"
	requirePlans       = "plans"
	requirePlanPrefix  = "plan-"
)

// A Function composes APIProducts and APIAccesses.
type Function struct {
	fnv1.UnimplementedFunctionRunnerServiceServer
}

// RunFunction returns the desired state of a composite resource. A request that it cannot
// decode gets a fatal result, so that Crossplane changes nothing.
func (*Function) RunFunction(_ context.Context, req *fnv1.RunFunctionRequest) (*fnv1.RunFunctionResponse, error) {
	rsp := response.To(req, ttlSettled)
	if err := run(req, rsp); err != nil {
		response.Fatal(rsp, err)
	}
	return rsp, nil
}

func run(req *fnv1.RunFunctionRequest, rsp *fnv1.RunFunctionResponse) error {
	xr := req.GetObserved().GetComposite().GetResource().AsMap()
	apiVersion, kind := text(xr, "apiVersion"), text(xr, "kind")
	switch {
	case apiVersion == Group+"/"+Version && kind == kindProduct:
		return runProduct(req, rsp, xr)
	case apiVersion == Group+"/"+Version && kind == kindAccess,
		apiVersion == LegacyGroup+"/"+Version && kind == kindLegacyAccess:
		return runAccess(req, rsp, xr)
	default:
		return errors.Errorf("function-apiplatform does not know %s %s; it composes %s and %s of %s/%s, and %s of %s/%s; name another function in the Composition's pipeline, or the right type in its compositeTypeRef",
			apiVersion, kind, kindProduct, kindAccess, Group, Version, kindLegacyAccess, LegacyGroup, Version)
	}
}

func runProduct(req *fnv1.RunFunctionRequest, rsp *fnv1.RunFunctionResponse, xr map[string]any) error {
	p := &compositeResource[productSpec, struct{}]{}
	if err := decode(xr, p); err != nil {
		return err
	}
	c := productFacts{
		Name:          p.Metadata.Name,
		Namespace:     p.Metadata.Namespace,
		Spec:          p.Spec,
		Observed:      observed(req),
		Plans:         map[string]*resource{},
		PlansLookedUp: map[string]bool{},
	}
	if c.needsAccessLookup() {
		// Require all Subscriptions of the namespace: one that uses an API or plan may not be
		// composed, may belong to another product, or may have lost its label.
		require(rsp, requireAccesses, &fnv1.ResourceSelector{
			ApiVersion: v1alpha1.SchemeGroupVersion.String(),
			Kind:       v1alpha1.SubscriptionKind,
			Namespace:  &c.Namespace,
			Match:      &fnv1.ResourceSelector_MatchLabels{MatchLabels: &fnv1.MatchLabels{}},
		})
		c.Accesses, c.LookedUp = required(req, requireAccesses)
	}
	for _, plan := range p.Spec.Plans {
		if plan.SubscriptionPlanRef == nil {
			continue
		}
		name := requirePlanPrefix + plan.Name
		require(rsp, name, &fnv1.ResourceSelector{
			ApiVersion: v1alpha1.SchemeGroupVersion.String(),
			Kind:       v1alpha1.SubscriptionPlanKind,
			Namespace:  &c.Namespace,
			Match:      &fnv1.ResourceSelector_MatchName{MatchName: plan.SubscriptionPlanRef.Name},
		})
		found, known := required(req, name)
		c.PlansLookedUp[plan.Name] = known
		if len(found) > 0 {
			c.Plans[plan.Name] = &resource{Object: found[0]}
		}
	}
	return respond(req, rsp, decideProduct(c))
}

func runAccess(req *fnv1.RunFunctionRequest, rsp *fnv1.RunFunctionResponse, xr map[string]any) error {
	a := &compositeResource[accessSpec, accessStatus]{}
	if err := decode(xr, a); err != nil {
		return err
	}
	c := accessFacts{
		Name:          a.Metadata.Name,
		Namespace:     a.Metadata.Namespace,
		CompositeName: a.Metadata.Name,
		Spec:          a.Spec,
		Status:        a.Status,
		RotateToken:   a.Metadata.Annotations[v1alpha1.AnnotationRotateToken],
		Observed:      observed(req),
	}
	if text(xr, "kind") == kindLegacyAccess {
		// The team knows the access by the claim's name and namespace.
		c.Name, c.Namespace = text(xr, "spec", "claimRef", "name"), text(xr, "spec", "claimRef", "namespace")
	}
	if c.Namespace != "" {
		require(rsp, requireProduct, &fnv1.ResourceSelector{
			ApiVersion: Group + "/" + Version,
			Kind:       kindProduct,
			Namespace:  &c.Namespace,
			Match:      &fnv1.ResourceSelector_MatchName{MatchName: a.Spec.ProductRef.Name},
		})
		found, known := required(req, requireProduct)
		c.LookedUp = known
		if len(found) > 0 {
			p := &compositeResource[productSpec, productStatus]{}
			if err := decode(found[0].Object, p); err != nil {
				return err
			}
			c.Product = &product{Deleting: p.Metadata.DeletionTimestamp != nil, Spec: p.Spec, Status: p.Status}
		}
	}
	if sub := c.Observed[nameSubscription]; sub != nil {
		if handle := deployedAPIHandle(sub); handle != "" && handle != text(sub.Object.Object, "spec", "forProvider", "apiIdRef", "name") {
			namespace := sub.Object.GetNamespace()
			require(rsp, requireDeployedAPI, &fnv1.ResourceSelector{
				ApiVersion: v1alpha1.SchemeGroupVersion.String(),
				Kind:       v1alpha1.RestApiKind,
				Namespace:  &namespace,
				Match:      &fnv1.ResourceSelector_MatchName{MatchName: handle},
			})
			found, known := required(req, requireDeployedAPI)
			c.LookedUp = c.LookedUp && known
			if len(found) > 0 {
				c.DeployedAPI = found[0]
			}
		}
	}
	if sub := c.Observed[nameSubscription]; needsPlanLookup(sub) {
		require(rsp, requirePlans, &fnv1.ResourceSelector{
			ApiVersion: v1alpha1.SchemeGroupVersion.String(),
			Kind:       v1alpha1.SubscriptionPlanKind,
			Namespace:  new(sub.Object.GetNamespace()),
			Match:      &fnv1.ResourceSelector_MatchLabels{MatchLabels: &fnv1.MatchLabels{}},
		})
		c.Plans, _ = required(req, requirePlans)
	}
	return respond(req, rsp, decideAccess(c))
}

// observed returns the composed resources. Of their connection details it keeps only the URL
// and the key names, because the other values are secret.
func observed(req *fnv1.RunFunctionRequest) map[string]*resource {
	all := map[string]*resource{}
	for name, r := range req.GetObserved().GetResources() {
		res := &resource{Object: &unstructured.Unstructured{Object: r.GetResource().AsMap()}, Keys: map[string]bool{}}
		all[name] = res
		details := r.GetConnectionDetails()
		if !writtenBy(string(details[keySubscriptionID]), res.Object) {
			continue
		}
		for k, v := range details {
			res.Keys[k] = len(v) > 0
		}
		res.URL = string(details[keyURL])
	}
	return all
}

// require asks Crossplane to look up resources.
func require(rsp *fnv1.RunFunctionResponse, name string, s *fnv1.ResourceSelector) {
	if rsp.GetRequirements() == nil {
		rsp.Requirements = &fnv1.Requirements{}
	}
	if rsp.GetRequirements().GetResources() == nil {
		rsp.Requirements.Resources = map[string]*fnv1.ResourceSelector{}
	}
	rsp.Requirements.Resources[name] = s
}

// required returns the resources that Crossplane found, and whether it has looked them up yet.
func required(req *fnv1.RunFunctionRequest, name string) ([]*unstructured.Unstructured, bool) {
	found, ok := req.GetRequiredResources()[name]
	var all []*unstructured.Unstructured
	for _, r := range found.GetItems() {
		all = append(all, &unstructured.Unstructured{Object: r.GetResource().AsMap()})
	}
	return all, ok
}

// respond adds a decision to the desired state of earlier pipeline steps.
func respond(req *fnv1.RunFunctionRequest, rsp *fnv1.RunFunctionResponse, v decision) error {
	if rsp.GetDesired() == nil {
		rsp.Desired = &fnv1.State{}
	}
	if rsp.GetDesired().GetResources() == nil {
		rsp.Desired.Resources = map[string]*fnv1.Resource{}
	}
	for _, name := range slices.Sorted(maps.Keys(v.Composed)) {
		d := v.Composed[name]
		s, err := structpb.NewStruct(d.Object)
		if err != nil {
			return errors.Wrapf(err, "cannot encode the composed resource %q", name)
		}
		r := &fnv1.Resource{Resource: s, Ready: fnv1.Ready_READY_FALSE}
		if d.Ready {
			r.Ready = fnv1.Ready_READY_TRUE
		}
		rsp.Desired.Resources[name] = r
	}

	xr := rsp.GetDesired().GetComposite()
	if xr == nil {
		xr = &fnv1.Resource{}
		rsp.Desired.Composite = xr
	}
	desired := xr.GetResource().AsMap()
	status := fields(desired, "status")
	if status == nil {
		status = map[string]any{}
	}
	maps.Copy(status, v.Status)
	desired["status"] = status
	if _, ok := desired["apiVersion"]; !ok {
		of := req.GetObserved().GetComposite().GetResource().AsMap()
		desired["apiVersion"], desired["kind"] = of["apiVersion"], of["kind"]
	}
	s, err := structpb.NewStruct(desired)
	if err != nil {
		return errors.Wrap(err, "cannot encode the status of the composite resource")
	}
	xr.Resource = s
	if v.NotReady {
		// Otherwise leave readiness to Crossplane, whose message names the unready resources.
		xr.Ready = fnv1.Ready_READY_FALSE
	}

	for _, c := range v.Conditions {
		status := fnv1.Status_STATUS_CONDITION_UNKNOWN
		switch c.Status {
		case isTrue:
			status = fnv1.Status_STATUS_CONDITION_TRUE
		case isFalse:
			status = fnv1.Status_STATUS_CONDITION_FALSE
		}
		rsp.Conditions = append(rsp.Conditions, &fnv1.Condition{
			Type: c.Type, Status: status, Reason: c.Reason, Message: &c.Message,
			Target: fnv1.Target_TARGET_COMPOSITE_AND_CLAIM.Enum(),
		})
	}
	for _, e := range v.Events {
		rsp.Results = append(rsp.Results, &fnv1.Result{
			Severity: fnv1.Severity_SEVERITY_WARNING, Message: e.Message, Reason: &e.Reason,
			Target: fnv1.Target_TARGET_COMPOSITE_AND_CLAIM.Enum(),
		})
	}

	responsive, _ := conditionOf(&unstructured.Unstructured{Object: req.GetObserved().GetComposite().GetResource().AsMap()}, typeResponsive)
	switch {
	case v.Soon:
		rsp.Meta.Ttl = durationpb.New(ttlSoon)
	case responsive.Status == isFalse:
		rsp.Meta.Ttl = durationpb.New(ttlUnresponsive)
	case v.Waiting:
		rsp.Meta.Ttl = durationpb.New(ttlWaiting)
	}
	return nil
}

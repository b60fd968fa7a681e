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

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
)

// How long a response stays valid. If Crossplane watches the required resources, it calls the
// function as soon as one changes; otherwise it calls after this time.
const (
	// ttlSettled can be long, because the provider ends an expired access without waiting for the function.
	ttlSettled = time.Hour
	// ttlWaiting also bounds how long an approval takes if Crossplane does not watch the product.
	ttlWaiting = time.Minute
	// ttlUnresponsive applies while Crossplane's circuit breaker drops a composite's watch events, which
	// could hide an edit such as a suspension. A few quick edits open the breaker for five minutes.
	ttlUnresponsive = 10 * time.Second
	// ttlSoon applies while Crossplane's cache does not show the connection Secret yet. A change of a
	// Secret triggers no reconcile.
	ttlSoon = 5 * time.Second
)

// unresponsiveFor is how long the circuit breaker stays open, with a margin. The condition Responsive
// cannot tell when the breaker closes, because it stays False until the next event.
const unresponsiveFor = 6 * time.Minute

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
	l, xr := lookup{req, rsp}, req.GetObserved().GetComposite().GetResource().AsMap()
	apiVersion, kind := text(xr, "apiVersion"), text(xr, "kind")
	switch {
	case apiVersion == compositeAPIVersion && kind == grant.KindProduct:
		facts, err := l.productFacts(xr)
		if err != nil {
			return err
		}
		return respond(req, rsp, l.lookBeforeComposing(nil, func(taken TakenNames) decision {
			facts.Taken = taken
			return decideProduct(facts)
		}))
	case apiVersion == compositeAPIVersion && kind == grant.KindAccess,
		apiVersion == grant.LegacyGroup+"/"+grant.Version && kind == grant.KindLegacyAccess:
		// Repair the team's words first, so that they compare equal to those in the composed resources.
		repairTexts(xr["spec"])
		metadata, _ := xr["metadata"].(map[string]any)
		repairTexts(metadata["annotations"])
		facts, err := l.accessFacts(xr)
		if err != nil {
			return err
		}
		v := l.lookBeforeComposing(facts.Members, func(taken TakenNames) decision {
			facts.Taken = taken
			return decideWithMembers(facts)
		})
		if l.watchTerms(facts, v); l.resumesWatch() {
			v.Soon = true
		}
		return respond(req, rsp, v)
	default:
		return errors.Errorf("function-apiplatform does not know %s %s; it composes %s and %s of %s/%s, and %s of %s/%s; name another function in the Composition's pipeline, or the right type in its compositeTypeRef",
			apiVersion, kind, grant.KindProduct, grant.KindAccess, grant.Group, grant.Version, grant.KindLegacyAccess, grant.LegacyGroup, grant.Version)
	}
}

// observed returns the composed resources. Of their connection details it keeps only the URL
// and the key names, because the other values are secret.
func observed(req *fnv1.RunFunctionRequest) map[string]*resource {
	all := map[string]*resource{}
	for name, r := range req.GetObserved().GetResources() {
		res := &resource{Object: &unstructured.Unstructured{Object: r.GetResource().AsMap()}, Keys: map[string]bool{}}
		all[name] = res
		details := r.GetConnectionDetails()
		url := details[keyURL]
		if name == nameKey && writtenByKey(string(details[keyName]), string(details[keyParentID]), res.Object) {
			url = details[keyAPIURL]
		} else if !writtenBy(string(details[keySubscriptionID]), res.Object) {
			continue
		}
		for k, v := range details {
			res.Keys[k] = len(v) > 0
		}
		res.URL = string(url)
	}
	return all
}

// respond adds a decision to the desired state of earlier pipeline steps.
func respond(req *fnv1.RunFunctionRequest, rsp *fnv1.RunFunctionResponse, v decision) error {
	composite := &unstructured.Unstructured{Object: req.GetObserved().GetComposite().GetResource().AsMap()}
	now := time.Now()
	showProgress(&v, composite, observed(req), now)
	if err := repairDecision(&v); err != nil {
		return err
	}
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

	if err := setComposite(rsp, composite, len(req.GetObserved().GetResources()) > 0, v); err != nil {
		return err
	}
	for _, c := range v.Conditions {
		add := response.ConditionUnknown
		switch c.Status {
		case isTrue:
			add = response.ConditionTrue
		case isFalse:
			add = response.ConditionFalse
		}
		add(rsp, c.Type, c.Reason).WithMessage(c.Message).TargetCompositeAndClaim()
	}
	for _, e := range v.Events {
		response.Warning(rsp, errors.New(e.Message)).WithReason(e.Reason).TargetCompositeAndClaim()
	}
	if unwatched(req, rsp) {
		v.Waiting = true
	}
	responsive, _ := conditionOf(composite, typeResponsive)
	rsp.Meta.Ttl = durationpb.New(shorten(decideTTL(v, responsive, now), v.Until, now))
	return nil
}

// setComposite adds a decision's status and readiness to the desired composite resource.
func setComposite(rsp *fnv1.RunFunctionResponse, composite *unstructured.Unstructured, hasComposed bool, v decision) error {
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
		desired["apiVersion"], desired["kind"] = composite.GetAPIVersion(), composite.GetKind()
	}
	// Crossplane applies this status together with the conditions from its cache. While that cache lags, an
	// old and a new status would overwrite each other without end. With a resourceVersion, the API server
	// refuses the outdated write: https://github.com/crossplane/crossplane/issues/7062
	// The first status has nothing to overwrite. It would always be refused, because Crossplane changes the
	// resourceVersion just before, when it records the first composed resources.
	if isFirst := len(fields(composite.Object, "status")) == 0 && !hasComposed; !isFirst {
		(&unstructured.Unstructured{Object: desired}).SetResourceVersion(composite.GetResourceVersion())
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
	return nil
}

// decideTTL returns how long a decision stays valid.
func decideTTL(v decision, responsive condition, now time.Time) time.Duration {
	since, err := time.Parse(time.RFC3339, responsive.Since)
	switch {
	case v.Soon:
		return ttlSoon
	case responsive.Status == isFalse && (err != nil || now.Sub(since) < unresponsiveFor):
		return ttlUnresponsive
	case v.Waiting || responsive.Status == isFalse:
		return ttlWaiting
	default:
		return ttlSettled
	}
}

// shorten caps a TTL, so that Crossplane calls the function again within a second after until. It ignores
// an until that is empty or has passed.
func shorten(ttl time.Duration, until grant.Instant, now time.Time) time.Duration {
	if left := until.Time().Sub(now); until != "" && left > 0 && left < ttl {
		return left.Truncate(time.Second) + time.Second
	}
	return ttl
}

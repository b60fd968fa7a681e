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
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/crossplane/function-sdk-go/response"
	"google.golang.org/protobuf/types/known/structpb"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
)

// Names of requirements.
const (
	requireProduct        = "product"
	requireCurrentProduct = "current-product"
	requireNamespace      = "namespace"
	requireAccesses       = "accesses"
	requireOtherAccesses  = "accesses-elsewhere"
	requireProvider       = "llm-provider"
	requireProxy          = "llm-proxy"
	requireRequests       = "requests"
	requireDeployedAPI    = "held-api"
	requireAPIs           = "apis"
	requirePlans          = "plans"
	requirePlanPrefix     = "plan-"
)

// gatewayAPIVersion is the apiVersion of the managed resources.
const gatewayAPIVersion = v1alpha1.Group + "/" + v1alpha1.Version

// A lookup asks Crossplane for resources. Crossplane calls the function again with the results,
// and reconciles the composite whenever one of these resources changes.
type lookup struct {
	req *fnv1.RunFunctionRequest
	rsp *fnv1.RunFunctionResponse
}

// byName returns a resource or nil, and whether Crossplane has looked it up yet.
func (l lookup) byName(requirement, apiVersion, kind, namespace, name string) (*unstructured.Unstructured, bool) {
	found, known := l.require(requirement, namespace, &fnv1.ResourceSelector{
		ApiVersion: apiVersion, Kind: kind, Match: &fnv1.ResourceSelector_MatchName{MatchName: name},
	})
	if len(found) == 0 {
		return nil, known
	}
	return found[0], known
}

// managed is byName for a managed resource.
func (l lookup) managed(requirement, kind, namespace, name string) (*resource, bool) {
	found, known := l.byName(requirement, gatewayAPIVersion, kind, namespace, name)
	if found == nil {
		return nil, known
	}
	return &resource{Object: found}, known
}

// byLabels returns the matching resources of a namespace, or of all namespaces if that is empty.
func (l lookup) byLabels(requirement, apiVersion, kind, namespace string, labels map[string]string) ([]*unstructured.Unstructured, bool) {
	return l.require(requirement, namespace, &fnv1.ResourceSelector{
		ApiVersion: apiVersion, Kind: kind, Match: &fnv1.ResourceSelector_MatchLabels{MatchLabels: &fnv1.MatchLabels{Labels: labels}},
	})
}

func (l lookup) require(requirement, namespace string, s *fnv1.ResourceSelector) ([]*unstructured.Unstructured, bool) {
	if namespace != "" {
		s.Namespace = &namespace
	}
	if l.rsp.GetRequirements() == nil {
		l.rsp.Requirements = &fnv1.Requirements{Resources: map[string]*fnv1.ResourceSelector{}}
	}
	l.rsp.Requirements.Resources[requirement] = s

	found, known := l.req.GetRequiredResources()[requirement]
	var all []*unstructured.Unstructured
	for _, r := range found.GetItems() {
		all = append(all, &unstructured.Unstructured{Object: withoutBookkeeping(r.GetResource())})
	}
	return all, known
}

// withoutBookkeeping converts a required resource to a map, without metadata.managedFields and
// spec.crossplane. These fields are most of its size, and the function never reads them. The saving
// matters, because each access receives its whole product, and each product all its Subscriptions.
func withoutBookkeeping(s *structpb.Struct) map[string]any {
	unread := map[string]string{"metadata": "managedFields", "spec": "crossplane"}
	o := make(map[string]any, len(s.GetFields()))
	for name, value := range s.GetFields() {
		if part := value.GetStructValue(); part.GetFields()[unread[name]] != nil {
			part = &structpb.Struct{Fields: maps.Clone(part.GetFields())}
			delete(part.Fields, unread[name])
			value = structpb.NewStructValue(part)
		}
		o[name] = value.AsInterface()
	}
	return o
}

// productFacts gathers the input of decideProduct.
func (l lookup) productFacts(xr map[string]any) (productFacts, error) {
	p := &compositeResource[productSpec, productStatus]{}
	if err := decode(xr, p); err != nil {
		return productFacts{}, err
	}
	c := productFacts{
		Name:          p.Metadata.Name,
		Namespace:     p.Metadata.Namespace,
		Root:          rootOf(xr),
		Generation:    p.Metadata.Generation,
		Spec:          p.Spec,
		Status:        p.Status,
		Now:           time.Now(),
		Observed:      observed(l.req),
		Plans:         map[string]*resource{},
		PlansLookedUp: map[string]bool{},
	}
	product := &unstructured.Unstructured{Object: xr}
	c.DeletesCredentials, c.DeleteCredentialsErr = withdrawal.DeletesCredentials(product), withdrawal.CheckDeleteCredentials(product)
	if c.needsAPILookup() {
		c.APIs, _ = l.byLabels(requireAPIs, gatewayAPIVersion, v1alpha1.RestApiKind, c.Namespace, nil)
		c.observeDroppedAPIs()
	}
	l.observeFormerAPIs(c)
	kind := v1alpha1.SubscriptionKind
	if c.Spec.LLM != nil {
		kind = v1alpha1.ApiKeyKind
	}
	inNamespace := map[string]string{grant.LabelProduct: c.Name}
	inOthers := map[string]string{grant.LabelProduct: c.Name, grant.LabelProductNamespace: c.Namespace}
	if c.needsAccessLookup() {
		// Require all Subscriptions of the namespace: one that uses an API or plan may not be composed, may belong
		// to another product, or may have lost its label. The requirements keep their names, or Crossplane would
		// send the former results too. It calls the function again if the new selectors find more:
		// https://github.com/crossplane/crossplane/blob/v2.4.0/internal/xfn/required_resources.go
		inNamespace = nil
		delete(inOthers, grant.LabelProduct)
	}
	// Crossplane answers all requirements together, so one LookedUp covers the lookups of accesses and requests.
	c.Accesses, c.LookedUp = l.byLabels(requireAccesses, gatewayAPIVersion, kind, c.Namespace, inNamespace)
	elsewhere, _ := l.byLabels(requireOtherAccesses, gatewayAPIVersion, kind, "", inOthers)
	c.Accesses = slices.DeleteFunc(append(c.Accesses, elsewhere...), onlyTakesOver)
	if c.Spec.rules().HasManualPlan() || len(c.Spec.Denials) > 0 {
		c.Requests, _ = l.byLabels(requireRequests, usageAPIVersion, usageKind, "", map[string]string{LabelRequestedProduct: c.Name, grant.LabelProductNamespace: c.Namespace})
		c.Requests = slices.DeleteFunc(c.Requests, isAbandoned)
	}
	if llm := c.Spec.LLM; llm != nil {
		c.Provider, c.ProviderLookedUp = l.managed(requireProvider, v1alpha1.LlmProviderKind, c.Namespace, llm.ProviderRef.Name)
	}
	for _, plan := range p.Spec.Plans {
		if plan.SubscriptionPlanRef == nil {
			continue
		}
		c.Plans[plan.Name], c.PlansLookedUp[plan.Name] = l.managed(requirePlanPrefix+plan.Name, v1alpha1.SubscriptionPlanKind, c.Namespace, plan.SubscriptionPlanRef.Name)
	}
	return c, nil
}

// accessFacts gathers the input of decideAccess.
func (l lookup) accessFacts(xr map[string]any) (c accessFacts, err error) {
	a := &compositeResource[accessSpec, accessStatus]{}
	if err := decode(xr, a); err != nil {
		return c, err
	}
	c = accessFacts{
		Name:          a.Metadata.Name,
		Namespace:     a.Metadata.Namespace,
		CompositeName: a.Metadata.Name,
		Root:          rootOf(xr),
		CompositeUID:  text(xr, "metadata", "uid"),
		Created:       grant.ParseInstant(text(xr, "metadata", "creationTimestamp")).Time(),
		Spec:          a.Spec,
		Status:        a.Status,
		Now:           time.Now(),
		RotateToken:   boundedRotateToken(a.Metadata.Annotations[v1alpha1.AnnotationRotateToken]),
		Leaked:        a.Metadata.Annotations[v1alpha1.AnnotationLeaked],
		Observed:      observed(l.req),
	}
	if text(xr, "kind") == grant.KindLegacyAccess {
		// The team knows the access by the claim's name and namespace.
		c.Name, c.Namespace = text(xr, "spec", "claimRef", "name"), text(xr, "spec", "claimRef", "namespace")
	}
	if c.Spec.ProductRef.Namespace == c.Namespace {
		c.Spec.ProductRef.Namespace = ""
	}
	if c.Namespace != "" {
		if c.Product, c.LookedUp, err = l.product(requireProduct, c.Spec.ProductRef, c.Namespace); err != nil {
			return c, err
		}
	}
	if c = l.withMembers(c); c.isModelAccess() {
		return l.withModel(c)
	}
	c = l.withTakenParts(c)
	sub := c.Observed[nameSubscription]
	if sub == nil {
		return c, nil
	}

	namespace, referenced := sub.Object.GetNamespace(), text(sub.Object.Object, "spec", "forProvider", "apiIdRef", "name")
	// An applied Subscription has the API to which it refers, whatever the handle of that API is.
	if api := c.deployedAPIName(sub); api != "" && referenced != "" && api != referenced && !isTrueNow(sub, TypeApplied) {
		found, known := l.byName(requireDeployedAPI, gatewayAPIVersion, v1alpha1.RestApiKind, namespace, api)
		// The plain RestApi from which a product has taken the API over may still observe it, under the handle's name.
		if found != nil && found.GetLabels()[grant.LabelProduct] != "" {
			c.DeployedAPI = found
		}
		c.LookedUp = c.LookedUp && known
	}
	current, _ := c.currentTarget(sub)
	if needsPlanLookup(sub) {
		c.Plans, _ = l.byLabels(requirePlans, gatewayAPIVersion, v1alpha1.SubscriptionPlanKind, cmp.Or(current.Product.Namespace, namespace), nil)
	}
	if current.Product != c.Spec.ProductRef && current.Product.Name != "" {
		// Look up the Subscription's current product too. Otherwise a team could escape a denial or a
		// sunset by naming another product in the spec.
		c.CurrentProduct, _, err = l.product(requireCurrentProduct, current.Product, namespace)
	}
	return c, err
}

// withModel adds the facts of an access to a model: its LlmProxy, and its ApiKey's product if the spec now
// names another product.
func (l lookup) withModel(c accessFacts) (_ accessFacts, err error) {
	ref, key := c.Spec.ProductRef, c.Observed[nameKey]
	if key != nil {
		ref = keyTarget(key).Product
		if ref != c.Spec.ProductRef {
			c.CurrentProduct, _, err = l.product(requireCurrentProduct, ref, key.Object.GetNamespace())
		}
	}
	if c.Namespace != "" {
		namespace := cmp.Or(ref.Namespace, c.Namespace)
		c.Proxy, _ = l.managed(requireProxy, v1alpha1.LlmProxyKind, namespace, proxyName(namespace, ref.Name, c.requestFor("")))
	}
	return c, err
}

// product looks up a product, and whether it allows accesses from this namespace. It returns nil if the
// product is missing, and false while the lookup is incomplete.
func (l lookup) product(requirement string, ref grant.Ref, namespace string) (*product, bool, error) {
	found, known := l.byName(requirement, compositeAPIVersion, grant.KindProduct, cmp.Or(ref.Namespace, namespace), ref.Name)
	if requirement == requireProduct {
		// Prefer the carried product. Crossplane may still send the older copy from the reconcile's first call.
		if carried := l.takeCarriedProduct(); carried != nil {
			found, known = &unstructured.Unstructured{Object: carried.AsMap()}, true
		}
	}
	if found == nil {
		return nil, known, nil
	}
	keepDecisionsAbout(namespace, found)
	xr := &compositeResource[productSpec, productStatus]{}
	if err := decode(found.Object, xr); err != nil {
		return nil, false, err
	}
	p := &product{Deleting: xr.Metadata.DeletionTimestamp != nil, Spec: xr.Spec, Status: xr.Status, object: found.Object}
	if ref.Namespace == "" {
		return p, true, nil
	}
	labels := map[string]string{corev1.LabelMetadataName: namespace}
	if p.Spec.rules().NeedsLabels() {
		found, known := l.byName(requireNamespace, "v1", "Namespace", "", namespace)
		if found == nil {
			// A namespace exists as long as an access is in it, so Crossplane's cache is behind.
			return nil, known, nil
		}
		labels = found.GetLabels()
	}
	p.Excluded = !p.Spec.rules().Allows(labels)
	return p, true, nil
}

// keepDecisionsAbout removes the approvals and denials of other namespaces from a product. Each access of a
// large product would otherwise decode them all.
func keepDecisionsAbout(namespace string, product *unstructured.Unstructured) {
	spec, _ := product.Object["spec"].(map[string]any)
	for _, field := range []string{"approvals", "denials"} {
		if entries, ok := spec[field].([]any); ok {
			spec[field] = slices.DeleteFunc(entries, func(e any) bool {
				entry, _ := e.(map[string]any)
				return entry["namespace"] != namespace
			})
		}
	}
}

// contextUnwatched is a key of the pipeline's context, which lasts for one reconcile.
const contextUnwatched = grant.Group + "/unwatched"

// unwatched reports whether Crossplane may miss a change of a required resource, such as a withdrawn
// approval. Crossplane watches required resources from 2.4 on, but does not tell a function its version. A
// Crossplane that watches them sends them with the first call of a reconcile. So if that call has none,
// unwatched sets a key in the pipeline's context for the later calls.
func unwatched(req *fnv1.RunFunctionRequest, rsp *fnv1.RunFunctionResponse) bool {
	if len(req.GetRequiredResources()) == 0 && len(rsp.GetRequirements().GetResources()) > 0 {
		response.SetContextKey(rsp, contextUnwatched, structpb.NewBoolValue(true))
	}
	return rsp.GetContext().GetFields()[contextUnwatched].GetBoolValue()
}

// watchTerms has a settled access watch its product's terms in place of the product: see terms.go.
func (l lookup) watchTerms(c accessFacts, v decision) {
	// Without watches there is nothing to save, as under crossplane render and before Crossplane 2.4.
	if !c.isSettled(v) || unwatched(l.req, l.rsp) {
		return
	}
	ref := c.Spec.ProductRef
	terms, _ := l.byName(requireTerms, "v1", "ConfigMap", cmp.Or(ref.Namespace, c.Namespace), termsName(ref.Name))
	if terms == nil || text(terms.Object, "data", keyDigest) != termsDigest(c.Product.Spec, c.Product.Status) {
		return
	}
	if carried, err := structpb.NewValue(c.Product.object); err == nil {
		response.SetContextKey(l.rsp, contextProduct, carried)
		delete(l.rsp.GetRequirements().GetResources(), requireProduct)
	}
}

// resumesWatch reports whether a settled access goes back to watching its product. Crossplane starts that watch at the
// end of the reconcile, and so misses a change since the read, such as the status that follows a new digest.
func (l lookup) resumesWatch() bool {
	_, hasTerms := l.req.GetRequiredResources()[requireTerms]
	if _, hasProduct := l.req.GetRequiredResources()[requireProduct]; hasTerms && !hasProduct {
		response.SetContextKey(l.rsp, contextWasSettled, structpb.NewBoolValue(true))
	}
	return l.rsp.GetContext().GetFields()[contextWasSettled].GetBoolValue() && l.rsp.GetRequirements().GetResources()[requireProduct] != nil
}

// takeCarriedProduct returns the product that the previous call has read, or nil. Only watchTerms carries it further.
func (l lookup) takeCarriedProduct() *structpb.Struct {
	carried := l.req.GetContext().GetFields()[contextProduct].GetStructValue()
	delete(l.rsp.GetContext().GetFields(), contextProduct)
	return carried
}

// TakenIn returns the taken names among the required resources of a request.
func TakenIn(req *fnv1.RunFunctionRequest) TakenNames {
	taken := TakenNames{}
	for requirement, found := range req.GetRequiredResources() {
		if name, ok := strings.CutPrefix(requirement, requireNamePrefix); ok && len(found.GetItems()) > 0 {
			if o := (&unstructured.Unstructured{Object: withoutBookkeeping(found.GetItems()[0].GetResource())}); isForeign(o) {
				taken[name] = o
			}
		}
	}
	return taken
}

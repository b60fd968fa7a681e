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

package main

import (
	"context"
	"fmt"
	"io/fs"
	"net/http"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis"
	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/examples"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/manifest"
)

// Names in examples/quickstart.
const (
	namespace       = "default"
	apiName         = "books-v1"
	bronze, gold    = "bronze", "gold"
	subscriptionRef = "web-shop"
	tokenSecret     = "web-shop-token" //nolint:gosec // The name of a Secret.
	passwordSecret  = "gateway-admin"
	passwordKey     = "password"
)

const (
	// stepTimeout bounds a change that the provider applies immediately.
	stepTimeout = 15 * time.Second
	// driftTimeout bounds the correction of drift, which waits for a poll.
	driftTimeout = 20 * time.Second
)

// A scenario takes the quickstart's Subscription through its life cycle on a sandbox.
type scenario struct {
	box        *sandbox.Sandbox
	kube       client.Client
	gateway    *gateway.Client
	quickstart []*unstructured.Unstructured

	// apis and plans are the names that the scenario uses at the gateway.
	apis, plans []string

	// subscriptionID is the ID at the gateway.
	subscriptionID string
	// legacy gateways cannot change plan and token in place.
	legacy bool
	// token and oldToken are the current and the previous subscription token.
	token, oldToken string
	// changed is the subscription's updatedAt when it became ready.
	changed time.Time
	// refusal is the API server's error for the edit of an immutable field.
	refusal string
}

func newScenario(box *sandbox.Sandbox) (*scenario, error) {
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{clientgoscheme.AddToScheme, apis.AddToScheme} {
		if err := add(scheme); err != nil {
			return nil, errors.Wrap(err, "cannot build a scheme")
		}
	}
	kube, err := client.New(box.ControlPlane.RESTConfig(), client.Options{Scheme: scheme})
	if err != nil {
		return nil, errors.Wrap(err, "cannot build a client for the control plane")
	}
	endpoint, err := gateway.ParseEndpoint(box.Gateway.URL)
	if err != nil {
		return nil, errors.Wrap(err, "cannot use the gateway's URL")
	}
	g := gateway.New(gateway.Options{
		Endpoint: endpoint,
		Authorizer: gateway.AuthorizerFunc(func(r *http.Request) error {
			r.SetBasicAuth(box.Gateway.Username, box.Gateway.Password)
			return nil
		}),
		Secrets:   []gateway.Secret{gateway.Secret(box.Gateway.Password)},
		UserAgent: "provider-apiplatform-demo",
	})
	objects, err := readObjects(examples.Files, "quickstart")
	if err != nil {
		return nil, err
	}
	return &scenario{box: box, kube: kube, gateway: g, quickstart: objects, apis: []string{apiName}, plans: []string{bronze, gold}}, nil
}

func (t *scenario) steps() []step {
	return []step{
		{
			name:   "Apply the quickstart: a ClusterProviderConfig, two plans, an API, a token Secret and a Subscription",
			do:     t.apply,
			until:  t.allReady,
			within: 2 * stepTimeout,
			report: t.reportGateway,
		},
		{
			name:   "Change the plan from Bronze to Gold",
			skip:   t.inPlaceOnly,
			do:     t.changePlan,
			until:  t.planIs("Gold"),
			within: stepTimeout,
			report: t.reportSubscription("same ID, same token"),
		},
		{
			name:   "Rotate the token by editing its Secret",
			skip:   t.inPlaceOnly,
			do:     t.rotate,
			until:  t.tokenRotated,
			within: stepTimeout,
			report: t.reportTokens("the old token is refused, the new token is accepted"),
		},
		{
			name:   "Cause drift: deactivate the subscription directly on the gateway",
			do:     t.deactivate,
			until:  t.statusIs(gateway.SubscriptionActive),
			within: driftTimeout,
			report: t.reportSubscription("the provider corrected the drift"),
		},
		{
			name:   "Try to change applicationId, which is immutable",
			do:     t.editImmutableField,
			report: t.reportRefusal,
		},
		{
			name:   "Delete the unused plan",
			do:     t.deleteSparePlan,
			until:  t.sparePlanGone,
			within: stepTimeout,
			report: t.reportGateway,
		},
		{
			name:   "Revoke the subscription, in an edit that also names the deleted plan",
			do:     t.revokeWithoutPlan,
			until:  t.revokedWithoutPlan,
			within: stepTimeout,
			report: t.reportRevoked,
		},
		{
			name:   "Delete all objects",
			do:     t.deleteAll,
			until:  t.allGone,
			within: 2 * stepTimeout,
			report: t.reportDeleted,
		},
	}
}

// apply applies the quickstart, with the endpoint and credentials of the sandbox's gateway.
func (t *scenario) apply(ctx context.Context) error {
	for _, o := range t.quickstart {
		o := o.DeepCopy()
		var err error
		switch {
		case o.GetKind() == v1alpha1.ClusterProviderConfigKind:
			err = errors.Join(
				unstructured.SetNestedField(o.Object, t.box.Gateway.URL, "spec", "endpoint"),
				unstructured.SetNestedField(o.Object, t.box.Gateway.Username, "spec", "credentials", "basic", "username"),
			)
		case o.GetName() == passwordSecret:
			err = unstructured.SetNestedField(o.Object, t.box.Gateway.Password, "stringData", passwordKey)
		case o.GetName() == tokenSecret:
			t.token, _, err = unstructured.NestedString(o.Object, "stringData", gatewayv1alpha1.DefaultTokenKey)
		}
		if err != nil {
			return errors.Wrapf(err, "cannot adapt %s %s", o.GetKind(), o.GetName())
		}
		if err := t.kube.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("sandbox"), client.ForceOwnership); err != nil {
			return errors.Wrapf(err, "cannot apply %s %s", o.GetKind(), o.GetName())
		}
	}
	return nil
}

// allReady checks that the quickstart's objects are Ready, then records the subscription's ID
// and the gateway's generation.
func (t *scenario) allReady(ctx context.Context) error {
	for _, o := range t.quickstart {
		if o.GetKind() == "Secret" {
			continue
		}
		if err := t.ready(ctx, o); err != nil {
			return err
		}
	}
	sub := &gatewayv1alpha1.Subscription{}
	if err := t.kube.Get(ctx, client.ObjectKey{Namespace: namespace, Name: subscriptionRef}, sub); err != nil {
		return err
	}
	t.subscriptionID = sub.GetAnnotations()["crossplane.io/external-name"]
	atGateway, err := t.gateway.GetSubscription(ctx, t.subscriptionID)
	if err != nil {
		return err
	}
	t.changed = atGateway.UpdatedAt
	t.legacy = atGateway.ID != *sub.Spec.ForProvider.ExternalRefID
	return nil
}

// ready returns an error with the object's conditions unless it is Ready.
func (t *scenario) ready(ctx context.Context, o *unstructured.Unstructured) error {
	got := o.DeepCopy()
	if err := t.kube.Get(ctx, client.ObjectKeyFromObject(o), got); err != nil {
		return err
	}
	var status struct {
		Status xpv2.ConditionedStatus `json:"status"`
	}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(got.Object, &status); err != nil {
		return errors.Wrapf(err, "cannot read the conditions of %s %s", o.GetKind(), o.GetName())
	}
	ready := status.Status.GetCondition(xpv2.TypeReady)
	if ready.Status == corev1.ConditionTrue {
		return nil
	}
	what := "it has no conditions yet"
	if len(status.Status.Conditions) > 0 {
		what = formatConditions(status.Status.Conditions)
	}
	return errors.Errorf("%s %s is not Ready: %s", o.GetKind(), o.GetName(), what)
}

func formatConditions(conditions []xpv2.Condition) string {
	parts := make([]string, 0, len(conditions))
	for _, c := range conditions {
		part := fmt.Sprintf("%s=%s (%s)", c.Type, c.Status, c.Reason)
		if c.Message != "" {
			part = fmt.Sprintf("%s=%s (%s: %s)", c.Type, c.Status, c.Reason, c.Message)
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, ", ")
}

// inPlaceOnly returns the reason to skip a step on a legacy gateway.
func (t *scenario) inPlaceOnly() string {
	if t.legacy {
		return "gateways 1.1.0 and 1.2.0 cannot change a subscription's plan or token"
	}
	return ""
}

func (t *scenario) changePlan(ctx context.Context) error {
	return t.edit(ctx, func(p *gatewayv1alpha1.SubscriptionParameters) {
		p.SubscriptionPlanIDRef = &gatewayv1alpha1.Reference{Name: gold}
	})
}

// edit patches the Subscription, as a user would with kubectl.
func (t *scenario) edit(ctx context.Context, change func(*gatewayv1alpha1.SubscriptionParameters)) error {
	sub := &gatewayv1alpha1.Subscription{}
	if err := t.kube.Get(ctx, client.ObjectKey{Namespace: namespace, Name: subscriptionRef}, sub); err != nil {
		return errors.Wrap(err, "cannot get the Subscription")
	}
	before := sub.DeepCopy()
	change(&sub.Spec.ForProvider)
	return t.kube.Patch(ctx, sub, client.MergeFrom(before))
}

func (t *scenario) planIs(name string) func(context.Context) error {
	return func(ctx context.Context) error {
		sub, plan, err := t.atGateway(ctx)
		if err != nil {
			return err
		}
		if plan != name {
			return errors.Errorf("the plan of %s at the gateway is %s", sub.ID, plan)
		}
		return nil
	}
}

func (t *scenario) statusIs(status string) func(context.Context) error {
	return func(ctx context.Context) error {
		sub, _, err := t.atGateway(ctx)
		if err != nil {
			return err
		}
		if sub.Status != status {
			return errors.Errorf("the status of %s at the gateway is %s", sub.ID, sub.Status)
		}
		return nil
	}
}

// atGateway returns the subscription at the gateway, and the name of its plan.
func (t *scenario) atGateway(ctx context.Context) (*gateway.Subscription, string, error) {
	sub, err := t.gateway.GetSubscription(ctx, t.subscriptionID)
	if err != nil {
		return nil, "", err
	}
	if sub.SubscriptionPlanID == "" {
		return sub, "none", nil
	}
	plan, err := t.gateway.GetSubscriptionPlan(ctx, sub.SubscriptionPlanID)
	if err != nil {
		return nil, "", err
	}
	return sub, plan.PlanName, nil
}

func (t *scenario) reportSubscription(remark string) func(context.Context) ([]string, error) {
	return func(ctx context.Context) ([]string, error) {
		sub, plan, err := t.atGateway(ctx)
		if err != nil {
			return nil, err
		}
		return []string{fmt.Sprintf("gateway: %s (%s)", describe(sub, plan), remark)}, nil
	}
}

func describe(sub *gateway.Subscription, plan string) string {
	return fmt.Sprintf("subscription %s of %s, plan %s, %s", sub.ID, sub.ApplicationID, plan, sub.Status)
}

// reportGateway describes the scenario's objects at the gateway, and checks the token.
func (t *scenario) reportGateway(ctx context.Context) ([]string, error) {
	found, err := t.gatewayObjects(ctx)
	if err != nil {
		return nil, err
	}
	lines := make([]string, 0, len(found)+1)
	for _, h := range found {
		lines = append(lines, "gateway: "+h)
	}
	about, err := t.reportTokens("the token is accepted")(ctx)
	return append(lines, about...), err
}

// gatewayObjects describes the gateway's objects that have the scenario's names, regardless of
// who created them.
func (t *scenario) gatewayObjects(ctx context.Context) ([]string, error) {
	var found []string
	all, err := t.gateway.ListRestAPIs(ctx)
	if err != nil {
		return nil, err
	}
	hasAPI := false
	for _, a := range all {
		if slices.Contains(t.apis, a.Metadata.Name) {
			hasAPI = hasAPI || a.Metadata.Name == apiName
			found = append(found, fmt.Sprintf("API %s at %s, allowing the plan names %s", a.Metadata.Name, a.Spec.Context, strings.Join(a.Spec.SubscriptionPlans, " and ")))
		}
	}
	plans, err := t.gateway.ListSubscriptionPlans(ctx)
	if err != nil {
		return nil, err
	}
	names := map[string]string{}
	for _, p := range plans {
		names[p.ID] = p.PlanName
		if !slices.Contains(t.plans, strings.ToLower(p.PlanName)) {
			continue
		}
		limit := "no limit"
		if p.ThrottleLimitCount != nil {
			limit = fmt.Sprintf("%d calls per %s", *p.ThrottleLimitCount, strings.ToLower(p.ThrottleLimitUnit))
		}
		found = append(found, fmt.Sprintf("plan %s, %s", p.PlanName, limit))
	}
	if !hasAPI {
		return found, nil
	}
	subs, err := t.gateway.ListSubscriptions(ctx, gateway.SubscriptionFilter{APIID: apiName})
	if gateway.IsAPIMissing(err) {
		return found, nil
	}
	if err != nil {
		return nil, err
	}
	for _, s := range subs {
		found = append(found, describe(&s, names[s.SubscriptionPlanID]))
	}
	return found, nil
}

// reportTokens checks the tokens and returns the remark. Only the emulator has a data plane to
// check.
func (t *scenario) reportTokens(remark string) func(context.Context) ([]string, error) {
	return func(context.Context) ([]string, error) {
		if t.box.Emulator == nil {
			return []string{"(not checked on a real gateway: " + remark + ")"}, nil
		}
		if !t.box.Emulator.LetThrough(apiName, t.token) {
			return nil, errors.New("the gateway does not let a call with the token through")
		}
		if t.oldToken != "" && t.box.Emulator.LetThrough(apiName, t.oldToken) {
			return nil, errors.New("the gateway still lets a call with the old token through")
		}
		return []string{"gateway: " + remark}, nil
	}
}

func (t *scenario) rotate(ctx context.Context) error {
	t.oldToken, t.token = t.token, "another-long-and-random-token"
	secret := &corev1.Secret{}
	if err := t.kube.Get(ctx, client.ObjectKey{Namespace: namespace, Name: tokenSecret}, secret); err != nil {
		return errors.Wrap(err, "cannot get the token Secret")
	}
	before := secret.DeepCopy()
	secret.Data[gatewayv1alpha1.DefaultTokenKey] = []byte(t.token)
	return errors.Wrap(t.kube.Patch(ctx, secret, client.MergeFrom(before)), "cannot edit the token Secret")
}

// tokenRotated tries both tokens on the emulator. A real gateway shows only that updatedAt has
// advanced.
func (t *scenario) tokenRotated(ctx context.Context) error {
	if t.box.Emulator != nil {
		if !t.box.Emulator.LetThrough(apiName, t.token) {
			return errors.New("the new token is not let through")
		}
		if t.box.Emulator.LetThrough(apiName, t.oldToken) {
			return errors.New("the old token is still let through")
		}
		return nil
	}
	sub, _, err := t.atGateway(ctx)
	if err != nil {
		return err
	}
	if !sub.UpdatedAt.After(t.changed) {
		return errors.New("the subscription was not changed at the gateway")
	}
	return nil
}

func (t *scenario) deactivate(ctx context.Context) error {
	sub, err := t.gateway.UpdateSubscription(ctx, t.subscriptionID, gateway.SubscriptionUpdate{Status: gateway.SubscriptionInactive})
	if err != nil {
		return err
	}
	if sub.Status != gateway.SubscriptionInactive {
		return errors.Errorf("the gateway answered that the subscription is %s", sub.Status)
	}
	return nil
}

// editImmutableField expects the API server to refuse the edit and to name the field.
func (t *scenario) editImmutableField(ctx context.Context) error {
	err := t.edit(ctx, func(p *gatewayv1alpha1.SubscriptionParameters) {
		other := "mobile-app"
		p.ApplicationID = &other
	})
	if err == nil {
		return errors.New("the edit was accepted")
	}
	if !kerrors.IsInvalid(err) || !strings.Contains(err.Error(), "applicationId") {
		return errors.Wrap(err, "the edit was refused, but not for its application")
	}
	t.refusal = err.Error()
	return nil
}

func (t *scenario) reportRefusal(ctx context.Context) ([]string, error) {
	lines, err := t.reportSubscription("unchanged")(ctx)
	return append([]string{"API server: " + t.refusal}, lines...), err
}

// spare returns the object name and the plan name of the plan that the
// subscription does not use.
func (t *scenario) spare() (object, plan string) {
	if t.legacy {
		return gold, "Gold"
	}
	return bronze, "Bronze"
}

func (t *scenario) deleteSparePlan(ctx context.Context) error {
	name, _ := t.spare()
	return t.kube.Delete(ctx, &gatewayv1alpha1.SubscriptionPlan{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}})
}

func (t *scenario) sparePlanGone(ctx context.Context) error {
	object, name := t.spare()
	err := t.kube.Get(ctx, client.ObjectKey{Namespace: namespace, Name: object}, &gatewayv1alpha1.SubscriptionPlan{})
	if err == nil {
		return errors.Errorf("SubscriptionPlan %s is still there", object)
	}
	if !kerrors.IsNotFound(err) {
		return err
	}
	plans, err := t.gateway.ListSubscriptionPlans(ctx)
	if err != nil {
		return err
	}
	for _, p := range plans {
		if p.PlanName == name {
			return errors.Errorf("the gateway still has the plan %s", name)
		}
	}
	return nil
}

func (t *scenario) revokeWithoutPlan(ctx context.Context) error {
	name, _ := t.spare()
	return t.edit(ctx, func(p *gatewayv1alpha1.SubscriptionParameters) {
		revoked := gatewayv1alpha1.SubscriptionRevoked
		p.Status = &revoked
		p.SubscriptionPlanIDRef = &gatewayv1alpha1.Reference{Name: name}
	})
}

func (t *scenario) revokedWithoutPlan(ctx context.Context) error {
	if err := t.statusIs(gateway.SubscriptionRevoked)(ctx); err != nil {
		return err
	}
	if t.box.Emulator != nil && t.box.Emulator.LetThrough(apiName, t.token) {
		return errors.New("the token is still let through")
	}
	applied, err := t.applied(ctx)
	if err != nil {
		return err
	}
	if applied.Status == corev1.ConditionTrue {
		return errors.New("the Subscription claims that all of it was applied")
	}
	return nil
}

// applied returns the Subscription's Applied condition.
func (t *scenario) applied(ctx context.Context) (xpv2.Condition, error) {
	sub := &gatewayv1alpha1.Subscription{}
	if err := t.kube.Get(ctx, client.ObjectKey{Namespace: namespace, Name: subscriptionRef}, sub); err != nil {
		return xpv2.Condition{}, err
	}
	return sub.GetCondition(gatewayv1alpha1.TypeApplied), nil
}

func (t *scenario) reportRevoked(ctx context.Context) ([]string, error) {
	remark := "revoked despite the missing plan; the token is refused"
	if t.box.Emulator == nil {
		remark = "revoked despite the missing plan; the token is not tried on a real gateway"
	}
	lines, err := t.reportSubscription(remark)(ctx)
	if err != nil {
		return nil, err
	}
	applied, err := t.applied(ctx)
	return append(lines, "Subscription: "+formatConditions([]xpv2.Condition{applied})), err
}

// deleteAll deletes all objects at once, like kubectl delete -f. The provider must order the
// deletions at the gateway.
func (t *scenario) deleteAll(ctx context.Context) error {
	for _, o := range t.quickstart {
		if err := t.kube.Delete(ctx, o.DeepCopy()); client.IgnoreNotFound(err) != nil {
			return errors.Wrapf(err, "cannot delete %s %s", o.GetKind(), o.GetName())
		}
	}
	return nil
}

func (t *scenario) allGone(ctx context.Context) error {
	for _, o := range t.quickstart {
		got := o.DeepCopy()
		err := t.kube.Get(ctx, client.ObjectKeyFromObject(o), got)
		if err == nil {
			if ready := t.ready(ctx, o); ready != nil && !kerrors.IsNotFound(ready) {
				return errors.Wrap(ready, "still there")
			}
			return errors.Errorf("%s %s is still there", o.GetKind(), o.GetName())
		}
		if !kerrors.IsNotFound(err) {
			return err
		}
	}
	found, err := t.gatewayObjects(ctx)
	if err != nil {
		return err
	}
	if len(found) > 0 {
		return errors.Errorf("the gateway still has: %s", strings.Join(found, "; "))
	}
	return nil
}

func (t *scenario) reportDeleted(context.Context) ([]string, error) {
	return []string{"gateway: the demo's API, plans and subscription are gone"}, nil
}

// checkNamesFree keeps the scenario from changing or deleting objects that the gateway already
// has.
func (t *scenario) checkNamesFree(ctx context.Context) error {
	found, err := t.gatewayObjects(ctx)
	if err != nil {
		return errors.Wrap(err, "cannot read from the gateway")
	}
	if len(found) > 0 {
		return errors.Errorf("the gateway at %s already has objects with the names that the sandbox uses; delete them or use another gateway: %s", t.box.Gateway.URL, strings.Join(found, "; "))
	}
	return nil
}

// readObjects reads all YAML files in a folder, ordered by name.
func readObjects(fsys fs.FS, dir string) ([]*unstructured.Unstructured, error) {
	files, err := fs.Glob(fsys, path.Join(dir, "*.yaml"))
	if err != nil {
		return nil, errors.Wrapf(err, "cannot list %s", dir)
	}
	var objects []*unstructured.Unstructured
	for _, file := range files {
		content, err := fs.ReadFile(fsys, file)
		if err != nil {
			return nil, errors.Wrap(err, "cannot read an example")
		}
		found, err := manifest.Parse(content)
		if err != nil {
			return nil, errors.Wrapf(err, "cannot read %s", file)
		}
		objects = append(objects, found...)
	}
	if len(objects) == 0 {
		return nil, errors.Errorf("no objects in %s", dir)
	}
	return objects, nil
}

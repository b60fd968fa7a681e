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
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/fieldpath"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/sandbox/process"
)

// operatorTokenAnnotation has the version of the Secret whose token the operator has last sent. See
// https://github.com/wso2/api-platform/blob/helm-gateway-operator-0.11.5/kubernetes/gateway-operator/internal/controller/subscription_controller.go
const operatorTokenAnnotation = "gateway.api-platform.wso2.com/last-applied-subscription-token-secret-rv"

func operatorContender(workers int) contender {
	return contender{
		name:   fmt.Sprint("operator-", workers),
		start:  func(e *environment, ctx context.Context) error { return e.startOperator(ctx, workers) },
		phases: operatorPhases(),
		kind:   newOperatorSubscription(), applied: appliedByOperator,
	}
}

// startOperator starts WSO2's gateway operator in the provider's place, behind the same relays.
func (e *environment) startOperator(ctx context.Context, workers int) error {
	if err := e.plane.InstallCRDs(ctx, e.operatorCRDs); err != nil {
		return errors.Wrap(err, "cannot install -operator-crds")
	}
	if err := e.tracker.watch(ctx, newOperatorSubscription()); err != nil {
		return err
	}
	dir, err := os.MkdirTemp(e.tempDir, "operator-")
	if err != nil {
		return errors.Wrap(err, "cannot create a temporary folder")
	}
	kubeconfig, err := e.relay.kubeconfig(dir)
	if err != nil {
		return err
	}
	// The operator has no flag for its workers, and its environment variables cannot name a setting with an underscore.
	config := filepath.Join(dir, "config.yaml")
	if err := os.WriteFile(config, fmt.Appendf(nil, "reconciliation: {max_concurrent_reconciles: %d}\n", workers), 0o600); err != nil {
		return errors.Wrap(err, "cannot write the operator's configuration")
	}
	e.process, err = process.Start(ctx, process.Options{
		Name: "operator", Path: e.operator, Args: []string{"-config=" + config, "-metrics-bind-address=0", "-health-probe-bind-address=0"},
		Env: []string{"KUBECONFIG=" + kubeconfig, "BENCH_GATEWAY=" + e.tenant.origin}, LogPath: filepath.Join(dir, "log"),
	})
	return err
}

func newOperatorSubscription() *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetAPIVersion("gateway.api-platform.wso2.com/v1")
	o.SetKind("Subscription")
	return o
}

// forOperator returns the operator's Subscription of the same name, without a spec.
func (s *subscription) forOperator() *unstructured.Unstructured {
	o := newOperatorSubscription()
	o.SetNamespace(s.tenant.namespace)
	o.SetName(s.name)
	return o
}

// operatorPhases are the provider's phases, on the operator's kind.
func operatorPhases() []phase {
	create, plan, revoke, remove := createPhase(), planPhase(), revokePhase(), deletePhase()
	create.user = func(e *environment, ctx context.Context, s *subscription) error {
		o := s.forOperator()
		o.Object["spec"] = json.RawMessage(fmt.Sprintf(`{"apiId":%q,"applicationId":%q,"subscriptionPlanId":%q,"status":%q,"subscriptionToken":{"valueFrom":{"name":%q,"key":%q}}}`,
			s.api, s.application(), s.tenant.plans[s.plan], s.status, s.name, v1alpha1.DefaultTokenKey))
		return errors.Wrapf(e.kube.Create(ctx, o), "cannot create %s", s.key())
	}
	plan.user = func(e *environment, ctx context.Context, s *subscription) error {
		s.plan = 1 - s.plan
		return e.setOperatorField(ctx, s, "subscriptionPlanId", s.tenant.plans[s.plan])
	}
	revoke.user = func(e *environment, ctx context.Context, s *subscription) error {
		return e.setOperatorField(ctx, s, "status", gateway.SubscriptionRevoked)
	}
	remove.user = func(e *environment, ctx context.Context, s *subscription) error {
		return errors.Wrapf(e.kube.Delete(ctx, s.forOperator()), "cannot delete %s", s.key())
	}
	return []phase{create, plan, tokenPhase(), revoke, remove}
}

// setOperatorField sets a field of the spec.
func (e *environment) setOperatorField(ctx context.Context, s *subscription, field, value string) error {
	return errors.Wrapf(e.kube.Patch(ctx, s.forOperator(), mergePatch(`{"spec":{%q:%q}}`, field, value)), "cannot edit %s", s.key())
}

// programmedOf returns the condition Programmed, or nil. It also reports whether the gateway has the current spec.
func programmedOf(o *unstructured.Unstructured) (programmed *metav1.Condition, isCurrent bool) {
	var conditions []metav1.Condition
	_ = fieldpath.Pave(o.Object).GetValueInto("status.conditions", &conditions) // A new object has no status.
	programmed = apimeta.FindStatusCondition(conditions, "Programmed")
	return programmed, programmed != nil && programmed.Status == metav1.ConditionTrue && programmed.ObservedGeneration == o.GetGeneration()
}

func appliedByOperator(o client.Object) applied {
	a := applied{tokenVersion: o.GetAnnotations()[operatorTokenAnnotation]}
	if u, ok := o.(*unstructured.Unstructured); ok {
		// The operator's status has no plan.
		if _, isCurrent := programmedOf(u); isCurrent {
			a.plan, _, _ = unstructured.NestedString(u.Object, "spec", "subscriptionPlanId")
		}
	}
	return a
}

// operatorChanged records the state of one of the operator's Subscriptions.
func (t *tracker) operatorChanged(o *unstructured.Unstructured) {
	programmed, isCurrent := programmedOf(o)
	if programmed == nil {
		return
	}
	key := client.ObjectKeyFromObject(o).String()
	if isCurrent {
		t.record(key, stateReady)
		if status, _, _ := unstructured.NestedString(o.Object, "spec", "status"); status == gateway.SubscriptionRevoked {
			t.record(key, stateRevoked)
		}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.conditions[key] = "Programmed: " + programmed.Reason + " " + programmed.Message
}

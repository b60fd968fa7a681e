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

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
)

// annotateLeak writes the annotation that kubectl apiplatform leaked would.
func (t *scenario) annotateLeak(ctx context.Context) error {
	sub, err := t.subscription(ctx)
	if err != nil {
		return err
	}
	before := sub.DeepCopy()
	meta.AddAnnotations(sub, map[string]string{gatewayv1alpha1.AnnotationLeaked: leak.Fingerprint(t.token)})
	return errors.Wrap(t.kube.Patch(ctx, sub, client.MergeFrom(before)), "cannot annotate the Subscription")
}

func (t *scenario) closedForLeak(ctx context.Context) error {
	sub, err := t.subscription(ctx)
	if err != nil {
		return err
	}
	if leaks := sub.Status.Leaks; len(leaks) == 0 || leaks[0].State == gatewayv1alpha1.LeakReported ||
		sub.GetCondition(gatewayv1alpha1.TypeApplied).Reason != gatewayv1alpha1.ReasonCredentialLeaked {
		return errors.Errorf("status.leaks is %v: %s", leaks, formatConditions(sub.Status.Conditions))
	}
	return nil
}

// reportLeak follows the token to its fingerprint, and to the refused call.
func (t *scenario) reportLeak(ctx context.Context) ([]string, error) {
	applied, err := t.applied(ctx)
	if err != nil {
		return nil, err
	}
	lines := []string{
		fmt.Sprintf("annotation: the token %q has the SHA-256 %.12s...", t.token, leak.Fingerprint(t.token)),
		fmt.Sprintf("Subscription: Applied=%s (%s)", applied.Status, applied.Reason),
	}
	if t.box.Emulator == nil {
		return lines, nil
	}
	accepted, err := t.accepts(ctx, t.token)
	if accepted {
		return nil, errors.New("the gateway still accepts the leaked token")
	}
	return append(lines, "gateway: GET "+callPath+" with that token gets 403 Forbidden"), err
}

func (t *scenario) replaceLeaked(ctx context.Context) error {
	return t.setToken(ctx, "a-third-long-and-random-token")
}

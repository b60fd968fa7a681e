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

package persist

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	gatewayv1alpha1 "github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// StoreLeaks patches status.leaks. It also succeeds if o is out of date, because the edit that o has
// missed may be the removal of the annotation that reported a leak.
func StoreLeaks(ctx context.Context, c client.Client, o client.Object, leaks []gatewayv1alpha1.Leak) error {
	merge := map[string]any{"metadata": map[string]any{"uid": o.GetUID()}, "status": map[string]any{"leaks": leaks}}
	return errors.Wrap(patch(o, merge, func(written client.Object, p client.Patch) error {
		return c.Status().Patch(ctx, written, p)
	}), "cannot record the leaks in status")
}

// StoreTokenCheck stores a Subscription's status.tokenCheck, like StoreLeaks.
func StoreTokenCheck(ctx context.Context, c client.Client, s *gatewayv1alpha1.Subscription) error {
	merge := map[string]any{"metadata": map[string]any{"uid": s.GetUID()}, "status": map[string]any{"tokenCheck": s.Status.TokenCheck}}
	return errors.Wrap(patch(s, merge, func(written client.Object, p client.Patch) error {
		return c.Status().Patch(ctx, written, p)
	}), "cannot record the token check in status")
}

// StoreUnansweredWrite stores a Subscription's status.unansweredWrite, like StoreLeaks.
func StoreUnansweredWrite(ctx context.Context, c client.Client, s *gatewayv1alpha1.Subscription) error {
	merge := map[string]any{"metadata": map[string]any{"uid": s.GetUID()}, "status": map[string]bool{"unansweredWrite": s.Status.UnansweredWrite}}
	return errors.Wrap(patch(s, merge, func(written client.Object, p client.Patch) error {
		return c.Status().Patch(ctx, written, p)
	}), "cannot record the unanswered write in status")
}

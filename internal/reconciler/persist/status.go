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

// A reconcile stores its status at its end. The functions in this file store a field at once, so that a crash
// or a shutdown cannot lose the field. They also succeed if the resource is out of date.

// StoreLeaks patches status.leaks. A GitOps tool may remove the annotation that has reported a leak at any time.
func StoreLeaks(ctx context.Context, c client.Client, o client.Object, leaks []gatewayv1alpha1.Leak) error {
	return errors.Wrap(patchStatus(ctx, c, o, map[string][]gatewayv1alpha1.Leak{"leaks": leaks}), "cannot record the leaks in status")
}

// StoreTokenCheck patches a Subscription's status.tokenCheck.
func StoreTokenCheck(ctx context.Context, c client.Client, s *gatewayv1alpha1.Subscription) error {
	return errors.Wrap(patchStatus(ctx, c, s, map[string]*gatewayv1alpha1.TokenCheck{"tokenCheck": s.Status.TokenCheck}), "cannot record the token check in status")
}

// StoreUnansweredWrite patches a Subscription's status.unansweredWrite.
func StoreUnansweredWrite(ctx context.Context, c client.Client, s *gatewayv1alpha1.Subscription) error {
	return errors.Wrap(patchStatus(ctx, c, s, map[string]bool{"unansweredWrite": s.Status.UnansweredWrite}), "cannot record the unanswered write in status")
}

// RecordKey patches the fields of an ApiKey's status.atProvider that are set.
func RecordKey(ctx context.Context, c client.Client, k *gatewayv1alpha1.ApiKey) error {
	return errors.Wrap(patchStatus(ctx, c, k, gatewayv1alpha1.ApiKeyStatus{Deployed: k.Status.Deployed, AtProvider: k.Status.AtProvider}), "cannot record the key in status")
}

func patchStatus[S any](ctx context.Context, c client.Client, o client.Object, status S) error {
	return patch(o, map[string]any{"metadata": map[string]any{"uid": o.GetUID()}, "status": status}, func(written client.Object, p client.Patch) error {
		return c.Status().Patch(ctx, written, p)
	})
}

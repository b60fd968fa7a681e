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

package kubestore

import (
	"context"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

const (
	// storePatience limits how long the API server can hold up the revocation of a second subscription.
	storePatience = 2 * time.Second
	// answeredPause is the delay of the reconcile that ends the leaks which have waited for an answer.
	answeredPause = 100 * time.Millisecond
)

// NoteWrite keeps status.unansweredWrite up to date with the result of a write. Any successful write makes up for
// an unanswered one, because its event has each replica load all subscriptions from the database again.
//
// https://github.com/wso2/api-platform/blob/gateway/v1.2.0/gateway/gateway-controller/pkg/eventlistener/subscription_processor.go
func (w Writer) NoteWrite(ctx context.Context, err error) {
	switch status := &w.CR.Status; {
	case err == nil && status.UnansweredWrite:
		status.UnansweredWrite = false
		scheduling.ReconcileAt(ctx, w.Now().Add(answeredPause))
	case gateway.MayLackEvent(err) && !status.UnansweredWrite:
		status.UnansweredWrite = true
		// A shutdown may have cancelled the request, and then cancels the reconcile's own write of status too.
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), storePatience)
		defer cancel()
		_ = persist.StoreUnansweredWrite(ctx, w.Kube, w.CR) // If this fails, the reconcile's update of status stores it.
	}
}

// DeleteSubscription deletes a subscription that may grant access, and notes the result.
func (w Writer) DeleteSubscription(ctx context.Context, id string) error {
	err := w.Gateway.DeleteSubscription(ctx, id)
	w.NoteWrite(ctx, err)
	return err
}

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
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// answeredPause is the delay of the reconcile that ends the leaks which have waited for an answer.
const answeredPause = 100 * time.Millisecond

// NoteWrite keeps status.unansweredWrite up to date with the result of a write. Any successful write makes up for
// an unanswered one, because its event has each replica load all subscriptions from the database again.
//
// https://github.com/wso2/api-platform/blob/gateway/v1.2.0/gateway/gateway-controller/pkg/eventlistener/subscription_processor.go
func (w Writer) NoteWrite(ctx context.Context, err error) {
	switch status := &w.CR.Status; {
	case err == nil && status.UnansweredWrite:
		status.UnansweredWrite = false
		scheduling.ReconcileAt(ctx, w.Now().Add(answeredPause))
	case gateway.MayLackEvent(err):
		status.UnansweredWrite = true
	}
}

// DeleteSubscription deletes a subscription that may grant access, and notes the result.
func (w Writer) DeleteSubscription(ctx context.Context, id string) error {
	err := w.Gateway.DeleteSubscription(ctx, id)
	w.NoteWrite(ctx, err)
	return err
}

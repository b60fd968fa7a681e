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

package events

import (
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
)

// LeftBehind returns the event for a gateway object that may remain with no managed resource to
// own it.
func LeftBehind(why error) event.Event { return event.Warning("LeftBehind", why) }

// LeftElsewhere returns the event for a create with an unknown outcome, sent to an endpoint that
// the provider config no longer points to. The argument because says why this is reported now,
// and noun names the kind of object.
func LeftElsewhere(because, noun string, a *record.Attempt) event.Event {
	return LeftBehind(fmt.Errorf("%s, but %s never answered its request to create the %s %q, and the provider config no longer points there; check that gateway and delete any leftover", because, a.Endpoint, noun, a.RequestedID))
}

// LeftAtUnexpectedGateway returns the event for an object that was created at an unexpected gateway and
// could not be rolled back.
func LeftAtUnexpectedGateway(noun, id, gatewayID string) event.Event {
	return LeftBehind(fmt.Errorf("the %s %q was created at gateway %q, which is not the recorded gateway, and could not be rolled back; delete it there, or confirm that gateway with the annotation apiplatform.crossplane.io/accept-gateway on the provider config", noun, id, gatewayID))
}

// ReportPendingCreate records an event about a pending create, when a managed resource first reports
// that a different gateway answers at its endpoint. Either gateway may have received the create,
// so a matching object may belong to another client and is not rolled back.
func ReportPendingCreate(r event.Recorder, mg resource.Managed, noun, gatewayID string) {
	if mg.GetCondition(v1alpha1.TypeApplied).Reason != v1alpha1.ReasonGatewayChanged {
		r.Event(mg, LeftBehind(fmt.Errorf("a pending create may have left a %s at gateway %q, which is not the recorded gateway; delete any leftover there, or confirm that gateway with the annotation apiplatform.crossplane.io/accept-gateway on the provider config", noun, gatewayID)))
	}
}

// The reasons for a LeftElsewhere event.
const (
	BecauseDeleted        = "this resource is being deleted"
	BecauseGatewayChanged = "this resource now uses another gateway"
)

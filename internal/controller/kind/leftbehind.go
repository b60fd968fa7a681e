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

package kind

import (
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/record"
)

// LeftBehind tells what may be at a gateway for ever, since nobody holds it.
func LeftBehind(why error) event.Event { return event.Warning("LeftBehind", why) }

// LeftElsewhere tells of a create that was not answered, and was sent to where the
// configuration no longer leads. It says why that is told now, and what kind of thing may
// have been created.
func LeftElsewhere(because, what string, a *record.Attempt) event.Event {
	return LeftBehind(fmt.Errorf("%s, and %s did not answer whether it had created the %s %q for it; the provider config no longer leads there", because, a.Endpoint, what, a.AskedID))
}

// LeftAtAnother tells of what was created at a gateway that turned out to be another one,
// and could not be taken back.
func LeftAtAnother(what, id, gatewayID string) event.Event {
	return LeftBehind(fmt.Errorf("the %s %q was created at gateway %q before that told that it is another one, and was not deleted again; delete it there, or confirm that gateway", what, id, gatewayID))
}

// TellOpenCreate tells of a create that is not over, when a managed resource begins to say
// that another gateway answers under its address. Which of the two got the create is not known, so
// what looks like its result may be a stranger's, and is not taken back.
func TellOpenCreate(r event.Recorder, mg resource.Managed, what, gatewayID string) {
	if mg.GetCondition(v1alpha1.TypeApplied).Reason != v1alpha1.ReasonGatewayChanged {
		r.Event(mg, LeftBehind(fmt.Errorf("a create of this object may have left a %s at gateway %q, which is another one; delete it there if it did, or confirm that gateway", what, gatewayID)))
	}
}

// Why a create is told of that was sent elsewhere.
const (
	BecauseDeleted       = "this object is deleted"
	BecauseAsksElsewhere = "this object asks another gateway now"
)

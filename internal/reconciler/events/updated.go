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
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
)

// ReasonUpdated is the reason that crossplane-runtime gives the event of an update.
const ReasonUpdated event.Reason = "UpdatedExternalResource"

// maxChanges keeps the event of a large edit readable.
const maxChanges = 8

// Updated returns the event for an update that has succeeded.
func Updated(steps []writeplan.Step) event.Event {
	if changes := Changes(steps); changes != "" {
		return event.Normal(ReasonUpdated, "Changed "+changes)
	}
	if len(steps) == 0 {
		return event.Normal(ReasonUpdated, "Updated the external resource")
	}
	return event.Normal(ReasonUpdated, explain(steps[len(steps)-1]))
}

// Changes names the fields that steps change, without any value that can be secret.
func Changes(steps []writeplan.Step) string {
	var changes []string
	for _, s := range steps {
		if s.Action == writeplan.Replace {
			// One update takes only one step of a replacement, which has its own events.
			continue
		}
		for _, c := range s.Changes {
			changes = append(changes, describe(c))
		}
	}
	return resource.FirstNAndSomeMore(maxChanges, changes)
}

// describe names a changed field. It adds the values only where they cannot be secret: a URL, a header or
// a policy's parameter can hold a credential.
func describe(c writeplan.Change) string {
	name := strings.TrimPrefix(c.Path, writeplan.ForProvider)
	public := []string{
		"plan", "status", "planName", "throttleLimitCount", "throttleLimitUnit", "stopOnQuotaReach", "expiryTime", "expiresAt",
		"displayName", "version", "context", "deploymentState",
	}
	if c.Secret || !slices.Contains(public, name) {
		return name
	}
	text := func(value any) string {
		switch v := value.(type) {
		case nil:
			return "none"
		case *metav1.Time:
			return v.UTC().Format(time.RFC3339)
		}
		return fmt.Sprint(value)
	}
	return fmt.Sprintf("%s %s to %s", name, text(c.From), text(c.To))
}

// explain describes a step that names no changed field.
func explain(s writeplan.Step) string {
	switch {
	case s.Reason == writeplan.Leaked:
		return "Took the next step to disable a leaked token or key"
	case s.Reason == writeplan.OverlapEnded:
		return "Ended the old token or key, because the overlap is over"
	case s.Reason == writeplan.Suspended:
		return "Deleted the key at the gateway, because its access is suspended"
	case s.Reason == writeplan.Expired:
		return "Deleted the key at the gateway, because it has expired"
	case s.Reason == writeplan.Unverified:
		return "Checked the token or credential, or sent it again, because the gateway does not show it"
	case s.Action == writeplan.Replace, s.Reason == writeplan.InProgress:
		return "Took the next step of a rotation, replacement or repair"
	}
	return "Sent the spec to the gateway again"
}

// Waiting returns the event for a resource that has just begun to wait for another object.
func Waiting(message string) event.Event { return event.Normal("Waiting", message) }

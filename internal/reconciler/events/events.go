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

// Package events builds the Kubernetes events that all kinds share.
package events

import (
	"errors"
	"fmt"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/specnote"
)

// FoundCreated returns the event for finding the result of a create whose response was lost. It
// reuses the reason of the runtime's event, which only acknowledged creates get.
func FoundCreated(noun string) event.Event {
	return event.Normal("CreatedExternalResource", fmt.Sprintf("Found the %s from an earlier create whose response was lost", noun))
}

// Recreated returns the event for an object that was created again. former names the gateway that had the
// object before a move, and is empty if the object was deleted externally.
func Recreated(noun, former string) event.Event {
	if former != "" {
		return event.Warning("Recreated", fmt.Errorf("the %s has been created at the new gateway; the provider deletes nothing at the former gateway %s", noun, former))
	}
	return event.Warning("Recreated", fmt.Errorf("the %s was deleted at the gateway and has been recreated", noun))
}

// Adopted returns the event for adopting an existing gateway object.
func Adopted(noun string) event.Event {
	return event.Normal("Adopted", fmt.Sprintf("Adopted the existing %s at the gateway", noun))
}

// Rotated returns the event for publishing a new token or value, while the gateway still accepts the old one.
func Rotated(noun string, overlaps bool) event.Event {
	if overlaps {
		return event.Normal("TokenRotated", fmt.Sprintf("The gateway accepts the new %[1]s, and the old %[1]s until the overlap ends", noun))
	}
	return event.Normal("TokenRotated", fmt.Sprintf("The gateway accepts the new %[1]s, and the old %[1]s ends within seconds", noun))
}

// Drifted returns the event for fields that were changed at the gateway and are about to be
// corrected.
func Drifted(changed []string) event.Event {
	return event.Normal("Drifted", "Another client changed "+strings.Join(changed, ", ")+" at the gateway; restoring the desired state")
}

// UnorderedWrite returns the event for a write that was sent beside an unanswered write.
func UnorderedWrite() event.Event {
	return event.Warning("UnorderedWrite", errors.New("a write was sent while the gateway had not answered an earlier one, so its router may miss one of them; "+
		"if calls do not follow the change, restart the gateway's controller; "+specnote.AfterRestart))
}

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
	"errors"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// GatewayWarning returns the event for the warnings in the response to a write. It has the first
// warning of each code, because the gateway repeats a warning for each operation.
func GatewayWarning(warnings []gateway.Warning) event.Event {
	var texts []string
	seen := map[string]bool{}
	for _, w := range warnings {
		if seen[w.Code] {
			continue
		}
		seen[w.Code] = true
		text := w.Message + " (" + w.Code + ")"
		if field, ok := strings.CutPrefix(w.Field, "spec."); ok {
			text = "spec.forProvider." + field + ": " + text
		}
		texts = append(texts, text)
	}
	return event.Warning("GatewayWarning", errors.New("the gateway accepted the write, and warns: "+strings.Join(texts, "; ")))
}

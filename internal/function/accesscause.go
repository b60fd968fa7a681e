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

package function

import "slices"

// prefixCause is the generateName of the ConfigMap that showCause composes. It is unlikely to collide with
// a team's own ConfigMaps.
const prefixCause = "apiplatform-access-"

// showCause puts an access's first problem where people look: into status.reason, which is a
// column of kubectl get, and into the condition Ready, which crossplane resource trace prints.
//
// A function cannot set the message of Ready. Crossplane's message lists the composition names of the
// unready resources. So an access with a lasting problem composes an unready ConfigMap, whose composition
// name is the problem's reason.
func (c accessFacts) showCause(v *decision) {
	i := slices.IndexFunc(v.Conditions, func(k condition) bool {
		return k.Status != isTrue && k.Type != TypeTokenInForce && k.Type != TypeDeprecated
	})
	if i < 0 {
		return
	}
	cause := v.Conditions[i]
	v.Status["reason"], v.Status["message"] = cause.Reason, cause.Message

	transient := slices.Contains([]string{reasonLookingUp, reasonCreating, reasonPending, reasonReplacing, reasonNotPublished}, cause.Reason)
	if transient || c.Namespace == "" || !v.NotReady && (v.Composed[nameSubscription].Ready || v.Composed[nameKey].Ready) {
		return
	}
	metadata := map[string]any{"namespace": c.Namespace}
	if c.Observed[cause.Reason] == nil {
		metadata["generateName"] = prefixCause
	}
	v.Composed[cause.Reason] = desiredResource{Object: map[string]any{
		"apiVersion": "v1",
		"kind":       "ConfigMap",
		"metadata":   metadata,
		"data":       map[string]any{"message": cause.Message},
	}}
	// The ConfigMap keeps the access unready. Setting Ready to false would suppress the message.
	v.NotReady = false
}

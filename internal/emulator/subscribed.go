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

package emulator

import "fmt"

// A subscribedAPI is a REST API or, since 2.0.0-alpha, an MCP proxy.
type subscribedAPI struct {
	kind         Kind
	uuid, handle string
	plans        []string
}

// resolveSubscribed finds the API of an apiId, which is an internal ID or a handle. A REST API hides an MCP proxy with
// the same handle.
func (s *store) resolveSubscribed(id string) *subscribedAPI {
	if a := s.resolveAPI(id); a != nil {
		return &subscribedAPI{RestAPIs, a.uuid, a.handle(), value(a.doc.Spec.SubscriptionPlans)}
	}
	for handle, a := range s.artifacts[MCPProxies] {
		if s.version.since200() && (a.uuid == id || handle == id) {
			return &subscribedAPI{MCPProxies, a.uuid, handle, value(a.doc.Spec.SubscriptionPlans)}
		}
	}
	return nil
}

func (v Version) noSubscribedAPI(id string) string {
	if v.since200() {
		return fmt.Sprintf("REST API or MCP proxy with identifier '%s' not found", id)
	}
	return fmt.Sprintf("RestAPI with identifier '%s' not found", id)
}

// deleteSubscriptionsOf deletes the subscriptions of an artifact that is being deleted.
func (s *store) deleteSubscriptionsOf(uuid string) {
	for _, sub := range s.subs {
		if sub.apiUUID == uuid {
			s.changedSubs[sub.id] = true
			delete(s.subs, sub.id)
		}
	}
}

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

import "net/http"

// databaseError ends the messages that pass on the error of the database.
const databaseError = "connection refused"

// SetDatabaseDown takes the gateway's database away, or brings it back with its content.
// While it is down, GET, PUT and DELETE of one REST API answer the same 404 as for an unknown
// handle, lists of LLM providers, proxies and templates are answered from memory, some writes of
// secrets and of MCP and LLM kinds answer 400 or 404, and every other request that needs the database
// answers 500. The data plane, Do and the
// other accessors for tests keep working.
func (g *Gateway) SetDatabaseDown(down bool) { g.databaseDown.Store(down) }

// failedOnDatabase answers 500 with the message if the database is down, and reports whether it did.
func (g *Gateway) failedOnDatabase(w http.ResponseWriter, message string) bool {
	down := g.databaseDown.Load()
	if down {
		fail(w, http.StatusInternalServerError, message)
	}
	return down
}

// lookUpAPI finds a REST API as the gateway's handlers do, which take any storage error for absence.
func (g *Gateway) lookUpAPI(handle string) *apiRow {
	if g.databaseDown.Load() {
		return nil
	}
	return g.store.apiByHandle(handle)
}

// BackUpCredentials copies the subscriptions and API keys. The result restores that copy and restarts the
// gateway, as an operator does with a backup of the database. Their APIs and plans must still exist then.
func (g *Gateway) BackUpCredentials() (restore func()) {
	s := g.store
	s.lock()
	defer s.mu.Unlock()
	var subs []subscriptionRow
	var keys []keyRow
	for _, row := range s.subs {
		subs = append(subs, *row)
	}
	for _, row := range s.keys {
		keys = append(keys, *row)
	}
	return func() {
		s.lock()
		defer s.mu.Unlock()
		s.subs, s.keys, s.events.waiting = map[string]*subscriptionRow{}, nil, nil
		for _, row := range subs {
			s.subs[row.id] = &row
		}
		for _, row := range keys {
			s.keys = append(s.keys, &row)
		}
		s.loadEverything()
	}
}

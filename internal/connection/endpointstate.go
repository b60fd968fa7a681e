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

package connection

import (
	"strconv"
	"sync"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// Generation says which subscription features a gateway has.
type Generation = gateway.Generation

// The generations. GenerationUnknown implies neither of the others.
const (
	GenerationUnknown = gateway.GenerationUnknown
	GenerationLegacy  = gateway.GenerationLegacy
	GenerationInPlace = gateway.GenerationInPlace
)

func generationOf(g v1alpha1.GatewayGeneration) Generation {
	switch g {
	case v1alpha1.GatewayGenerationLegacy:
		return GenerationLegacy
	case v1alpha1.GatewayGenerationInPlace:
		return GenerationInPlace
	case v1alpha1.GatewayGenerationAuto:
	}
	return GenerationUnknown
}

// endpointState is shared by all provider configs with the same endpoint: the order of writes,
// their events, a pending Retry-After, and the gateway's ID, generation and clock.
type endpointState struct {
	now    func() time.Time
	routes *routing.Table[routeWatcher]

	requests  dispatcher
	events    eventLog
	clock     gatewayClock
	documents documentLog

	mu         sync.Mutex
	until      time.Time
	message    string
	gatewayID  string
	generation Generation
	// written has the end of the provider's last write of each kind.
	written map[gateway.Kind]time.Time
}

func (s *endpointState) noteWrite(c gateway.Call) {
	if !c.Verb.Writes() {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.written == nil {
		s.written = map[gateway.Kind]time.Time{}
	}
	s.written[c.Kind] = s.now()
}

func (s *endpointState) lastWrite(kind gateway.Kind) time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.written[kind]
}

// wait returns the rest of a pending Retry-After, or zero, and the message for skipped calls.
func (s *endpointState) wait() (time.Duration, string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return max(s.until.Sub(s.now()), 0), s.message
}

// setRetryAfter records a Retry-After, unless an earlier one ends later.
func (s *endpointState) setRetryAfter(d time.Duration, status int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	until := s.now().Add(min(d, gateway.MaxRetryAfter))
	if until.After(s.until) {
		s.until = until
		s.message = "calls are paused at the gateway's request (" + strconv.Itoa(status) + " with Retry-After)"
	}
}

// setGatewayID records the gateway's ID and reports whether it changed. Replacing a known ID resets
// the generation, which belonged to another gateway.
func (s *endpointState) setGatewayID(id string) bool {
	if id == "" {
		return false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.gatewayID == id {
		return false
	}
	if s.gatewayID != "" {
		s.generation = GenerationUnknown
	}
	s.gatewayID = id
	return true
}

// setGeneration records the gateway's generation and reports whether it changed.
func (s *endpointState) setGeneration(g Generation) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if g == GenerationUnknown || s.generation == g {
		return false
	}
	s.generation = g
	return true
}

func (s *endpointState) known() (gatewayID string, g Generation) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.gatewayID, s.generation
}

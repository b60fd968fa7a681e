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

package specnote

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// The gateway's defaults. Its operator can change them, which the management API does not show.
const (
	defaultTimeout     = time.Minute
	defaultIdleTimeout = 5 * time.Minute
)

func exceeds(timeout string, limit time.Duration) bool {
	d, err := time.ParseDuration(timeout)
	return err == nil && d > limit
}

func isUnlimited(timeout string) bool {
	d, err := time.ParseDuration(timeout)
	return err == nil && d == 0
}

// idleBeforeTimeout leaves a timeout of 0s alone, since a stream relies on the idle timeout to end it.
func idleBeforeTimeout(spec gateway.AnySpec) (notes []Note) {
	shared := cmp.Or(spec.Summary().Resilience, &gateway.Resilience{})
	check := func(list string, i int, own *gateway.Resilience) {
		own = cmp.Or(own, &gateway.Resilience{})
		if cmp.Or(own.IdleTimeout, shared.IdleTimeout) != "" || !exceeds(cmp.Or(own.Timeout, shared.Timeout), defaultIdleTimeout) {
			return
		}
		field := "resilience.timeout"
		if own.Timeout != "" {
			field = fmt.Sprintf("%s[%d].%s", list, i, field)
		}
		notes = append(notes, Note{
			Effect:     "does not raise the idle timeout, which by default ends a call after 300s without traffic",
			Correction: "set idleTimeout beside it",
			Lacks:      "idleTimeout",
		}.at(field))
	}
	switch s := spec.(type) {
	case gateway.RestAPISpec:
		for i, o := range s.Operations {
			check("operations", i, o.Resilience)
		}
		return notes
	case gateway.AgentSpec:
		for i, o := range s.A2A.OperationConfigs.Operations {
			check("a2a.operationConfigs.operations", i, o.Resilience)
		}
	}
	check("", 0, nil)
	return notes
}

// OfProxy returns a note if an LLM proxy's default timeouts end calls for which one of its providers would
// wait. A shorter timeout that the proxy sets itself is intended.
func OfProxy(proxy gateway.LLMProxySpec, providers ...gateway.LLMProviderSpec) []Note {
	cutsShort := func(ofProxy, ofProvider string, byDefault time.Duration) bool {
		return ofProxy == "" && (isUnlimited(ofProvider) || exceeds(ofProvider, byDefault))
	}
	own := cmp.Or(proxy.Resilience, &gateway.Resilience{})
	canIdle := isUnlimited(own.Timeout) || exceeds(own.Timeout, defaultIdleTimeout)
	if proxy.DeploymentState == gateway.StateUndeployed || !slices.ContainsFunc(providers, func(p gateway.LLMProviderSpec) bool {
		r := cmp.Or(p.Resilience, &gateway.Resilience{})
		return cutsShort(own.Timeout, r.Timeout, defaultTimeout) || canIdle && cutsShort(own.IdleTimeout, r.IdleTimeout, defaultIdleTimeout)
	}) {
		return nil
	}
	return []Note{Note{
		Effect:     "does not inherit the LLM provider's longer timeouts, and by default the proxy ends a call after 60s, or 300s without traffic",
		Correction: setProxyTimeouts,
		Lacks:      "resilience",
	}.at("resilience")}
}

const setProxyTimeouts = "set timeout and idleTimeout in the proxy's resilience, or in spec.llm.resilience of its APIProduct"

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
	"context"
	"maps"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// An artifactSearch has the lists in which the Certificates of a burst look for their users.
type artifactSearch struct {
	turn  turn
	lists map[gateway.Kind]artifactList
}

// An artifactList is the result of a list that began at a time. Its error says that the kind is hidden.
type artifactList struct {
	all   []gateway.AnyArtifact
	err   error
	began time.Time
}

// SharedArtifacts lists the artifacts of a kind. In a burst, it shares a list of the last few seconds that began after
// the provider's last write of that kind. The caller must not modify the artifacts.
func (g *Gateway) SharedArtifacts(ctx context.Context, l ReadOptions, kind gateway.Kind) (all []gateway.AnyArtifact, _ error) {
	s := &g.gate.artifacts
	shared, err := g.shareLists(ctx, l, s.turn, maxSharedAge, func(oldest time.Time) error {
		list := s.lists[kind]
		if !list.began.After(latest(oldest, g.gate.endpoint.lastWrite(kind))) {
			list.began = g.gate.pool.o.Now()
			if list.all, list.err = g.ListArtifacts(ctx, kind); list.err != nil && !gateway.IsHidden(list.err) {
				return list.err
			}
			s.lists[kind] = list
		}
		all = list.all
		return list.err
	})
	if !shared {
		return g.ListArtifacts(ctx, kind)
	}
	return all, err
}

// dropOldArtifacts frees the lists that are too old to be shared.
func (l *gate) dropOldArtifacts() {
	l.artifacts.turn.ifFree(func() {
		maps.DeleteFunc(l.artifacts.lists, func(_ gateway.Kind, list artifactList) bool { return l.pool.o.Now().Sub(list.began) > maxSharedAge })
	})
}

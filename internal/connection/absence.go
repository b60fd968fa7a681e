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
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// absenceProof lets the reads of a burst confirm their 404s by one list. After a gateway has lost its
// data, each API would otherwise list all APIs that were restored before it.
//
// The list began after the reconcile became due, and so after every write of its resource. A resource
// with an unanswered create has no since. The provider's later writes, through any provider config, are
// in the table of routes. That leaves an object that another client has created since, and that a failing
// database hides: the resource does not own it, and the gateway refuses a second create.
func (g *Gateway) absenceProof(since time.Time) gateway.AbsenceProof {
	r := g.gate.routes
	if r.o.Snapshot {
		return g.absentFromSnapshot
	}
	return func(ctx context.Context, kind gateway.Kind, handle string) (bool, error) {
		if since.IsZero() {
			return false, nil
		}
		arrived := r.table.Mark(r.o.Now())
		if !r.isFresh(kind, since, arrived) {
			if err := r.list(ctx, func(k gateway.Kind) bool { return k == kind && !r.isFresh(kind, since, arrived) }); err != nil {
				return false, err
			}
		}
		// A list that is hidden from these credentials returns no error, and leaves the table as it was.
		return r.isFresh(kind, since, arrived) && r.table.Lacks(routing.ID{Kind: kind, Handle: handle}), nil
	}
}

func (g *Gateway) absentFromSnapshot(ctx context.Context, kind gateway.Kind, handle string) (bool, error) {
	table, err := g.knownArtifacts(ctx, kind)
	return err == nil && table.Lacks(routing.ID{Kind: kind, Handle: handle}), err
}

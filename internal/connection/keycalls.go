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
	"encoding/json"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/gatewaycache"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A keyCall is the last read of how to call a parent with a key. The lock of families guards it.
type keyCall struct {
	value translate.APIKeyCall
	// seenAt is when the gateway last showed the value. It is zero if there is no value.
	seenAt time.Time
	// asked is true if a key has the value, or is reading it.
	asked bool
	// changes keeps a read that began before a change from being stored.
	changes int
}

func (c *keyCall) outdate() { *c = keyCall{changes: c.changes + 1} }

// withFamily calls f under the lock, if a parent has children.
func (g *Gateway) withFamily(p Parent, f func(*family)) {
	all := &g.gate.pool.families
	all.mu.Lock()
	defer all.mu.Unlock()
	if known := all.byParent[parentKey{g.Endpoint(), p}]; known != nil {
		f(known)
	}
}

// KeyCall says how to call a parent whose keys were just observed. All keys of the parent share one read
// for maxAge, or until ReportSpec shows a change.
func (g *Gateway) KeyCall(ctx context.Context, p Parent, maxAge time.Duration) (translate.APIKeyCall, error) {
	var last keyCall
	g.withFamily(p, func(f *family) { last, f.call.asked = f.call, true })
	now := g.gate.pool.o.Now()
	if !last.seenAt.IsZero() && now.Sub(last.seenAt) < maxAge {
		return last.value, nil
	}
	served, err := g.GetAPIKeyParent(ctx, p)
	if err != nil {
		return translate.APIKeyCall{}, err
	}
	call := translate.APIKeyCallOf(served)
	g.withFamily(p, func(f *family) {
		if f.call.changes == last.changes {
			f.call.value, f.call.seenAt = call, now
		}
	})
	return call, nil
}

// ReportSpec takes an artifact that its own resource has read or written. If callers now need another path or
// header, it enqueues the artifact's ApiKeys, also those that name it by ID from another namespace. A soft delete
// and its end enqueue the Subscriptions too.
func ReportSpec[S gateway.ArtifactSpec[S]](g *Gateway, observed *gateway.Artifact[S]) {
	p, asked := Parent{Kind: gateway.ArtifactsOf[S](g.Client).Kind(), Handle: observed.Metadata.Name}, false
	g.reportSoftDelete(p, translate.IsSoftDeletedArtifact(observed))
	if g.withFamily(p, func(f *family) { asked = f.call.asked }); !asked {
		return
	}
	served, _ := json.Marshal(observed.Spec) // A failure only makes the keys read the parent again.
	call := translate.APIKeyCallOf(served)

	var keys []types.NamespacedName
	g.withFamily(p, func(f *family) {
		if !f.call.seenAt.IsZero() && f.call.value == call {
			f.call.seenAt = g.gate.pool.o.Now()
			return
		}
		// The keys read for themselves, because a resource that only observes may have an older list than they do.
		f.call.outdate()
		for who := range f.children {
			if who.Kind == gateway.KindAPIKey {
				keys = append(keys, who.Name)
			}
		}
	})
	if len(keys) > 0 {
		g.gate.pool.o.Enqueue(gateway.KindAPIKey, gatewaycache.Changed, keys)
	}
}

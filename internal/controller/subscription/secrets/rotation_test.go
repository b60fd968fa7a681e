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

package secrets

import (
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/timing"
)

// contract: S41
func TestRotationsAreSpread(t *testing.T) {
	const n = 10000
	start := time.Unix(1e9, 0)
	k := &Keeper{pacer: timing.NewPacer()}
	perSecond := map[int64]int{}
	for range n {
		k.memory = &Memory{}
		now, turn := k.mayRotateNow(t.Context(), start), k.memory.turn.Take(k.pacer, start)
		if now != turn.Equal(start) || !k.mayRotateNow(t.Context(), turn) {
			t.Fatalf("a rotation does not start at its turn, %s", turn)
		}
		perSecond[turn.Unix()]++
	}
	if most := slices.Max(slices.Collect(maps.Values(perSecond))); most > timing.Burst+timing.PerSecond || len(perSecond) > n/timing.PerSecond {
		t.Errorf("up to %d rotations a second, over %d seconds", most, len(perSecond))
	}
}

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

package gateway

import (
	"cmp"
	"math/rand/v2"
	"os"
	"strconv"
	"testing"

	"github.com/crossplane-contrib/provider-apiplatform/test/framework/nightly"
)

// contract: S27, Y7, Y15
func TestCommits(t *testing.T) {
	changes, seed := number(t, "CHANGES", nightly.Else(500, 100)), cmp.Or(number(t, "RAPID_SEED", 1), rand.Int())
	t.Logf("RAPID_SEED=%d", seed)
	w := newWorld(t, rand.New(rand.NewPCG(uint64(max(seed, 0)), 0)))
	w.judge()
	w.moveParents()
	w.judge()
	for round := 0; w.changes < changes && !t.Failed(); round++ {
		w.playRound(round)
		w.judge()
	}
	if !t.Failed() {
		// The last judgement also covers the keys that the provider deletes some time after a commit.
		w.deleteConsumers()
		w.judge()
	}
}

func number(t *testing.T, variable string, otherwise int) int {
	t.Helper()
	n, err := strconv.Atoi(cmp.Or(os.Getenv(variable), strconv.Itoa(otherwise)))
	if err != nil || n < 0 {
		t.Fatalf("%s is %q; set it to a whole number", variable, os.Getenv(variable))
	}
	return n
}

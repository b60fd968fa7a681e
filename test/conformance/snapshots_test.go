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

package conformance

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework/xds"
)

func (g *gatewayUnderTest) readSnapshots(t *testing.T) *xds.Snapshots {
	t.Helper()
	read := xds.Read
	if g.refusedByEnvoy {
		read = xds.ReadUnchecked
	}
	s, err := read(t.Context(), g.xds)
	succeeded(t, err)
	return s
}

// awaitValidSnapshots keeps the next check from reading what the last one has written and deleted.
func (g *gatewayUnderTest) awaitValidSnapshots(t *testing.T) {
	t.Helper()
	framework.Eventually(t, framework.Wait{Timeout: time.Minute}, "Envoy would take the snapshots", func() error {
		_, err := xds.Read(t.Context(), g.xds)
		return err
	})
}

// settledSnapshots returns the snapshots after all writes so far. Events are delivered in order,
// so it creates one more API and waits for that.
func (g *gatewayUnderTest) settledSnapshots(t *testing.T) *xds.Snapshots {
	t.Helper()
	if s := g.snapshots.Load(); s != nil {
		return s
	}
	g.awaitPassage(t, emulator.Call{Path: "/" + g.api(t)})
	// The read that first has the API's route may have got the clusters from before an earlier write.
	s := g.readSnapshots(t)
	g.snapshots.Store(s)
	return s
}

// awaitPassage returns the first snapshots that let a call pass.
func (g *gatewayUnderTest) awaitPassage(t *testing.T, c emulator.Call) (s *xds.Snapshots) {
	t.Helper()
	framework.Eventually(t, framework.Wait{Timeout: time.Minute}, "a call passes", func() error {
		if s = g.readSnapshots(t); s.Call(c).Status != http.StatusOK {
			return fmt.Errorf("the snapshots at %s never got the API %s; are they those of this gateway?", g.xds, c.Path)
		}
		return nil
	})
	return s
}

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

package scheduling

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/writeplan"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/shims"
)

// A resource with a problem is woken and observed like any other. This file holds back only a
// repetition: the same write, or the report of the same problem, before the back-off has ended and while no
// input has changed. When in doubt, the write is sent, and pause.go limits how often.

// A finding identifies the result of an Observe: its problem, or the writes that it has planned.
type finding string

type repeatState struct {
	// finding is that of this reconcile, and held the one that waits for its back-off. heldBack is true if the
	// reconcile has ended after Observe, because they are the same.
	finding, held finding
	heldBack      bool
}

func findingOf(p writeplan.Plan) finding {
	p.Result = nil // It has the whole resource, with its labels and version.
	text, err := json.Marshal(p)
	if err != nil {
		return ""
	}
	return finding(fmt.Sprintf("%x", sha256.Sum256(text)))
}

// heldFinding returns the finding that a reconcile must not act on again yet, or "".
func (p lastProblem) heldFinding(state *reconcileState) finding {
	if state.news.inputChanged || state.news.userWaits || state.news.edited || !state.began.Before(p.retryAt) {
		return ""
	}
	return p.finding
}

// holdBack decides to end the reconcile if Observe has made the held finding again, and has nothing new for status.
func (s *reconcileState) holdBack(f finding, mg resource.Managed) bool {
	s.repeat.heldBack = s.repeat.held != "" && f == s.repeat.held && shims.SameStatus(s.stored, mg)
	return s.repeat.heldBack
}

// reportUnlessHeld records the error of Connect or Observe, and returns the error for the runtime.
func reportUnlessHeld(ctx context.Context, mg resource.Managed, err error) error {
	if state := stateFrom(ctx); IsBlocked(err) {
		if state.repeat.finding = finding(err.Error()); state.holdBack(state.repeat.finding, mg) {
			return shims.EndQuietly()
		}
	}
	recordError(ctx, err)
	return err
}

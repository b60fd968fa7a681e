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

package function

import (
	"context"
	"sync"
	"time"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"google.golang.org/protobuf/types/known/structpb"

	"github.com/crossplane-contrib/provider-apiplatform/internal/grant"
)

const (
	// A product's reconciles take longer with each access, whose Subscription Crossplane sends to the function.
	headStartPerAccess = 10 * time.Millisecond
	maxHeadStart       = 10 * time.Second
	// Waiting calls can occupy all of Crossplane's workers, so a series of edits must not keep them waiting.
	betweenHeadStarts = 30 * time.Second
)

// A Server is the Function as Crossplane calls it. It gives an edited product a head start on its accesses.
//
// After an edit, Crossplane writes the product three more times: its status, its conditions and its
// managedFields. Each write queues all accesses, which then compete with the product for Crossplane's CPU and
// delay its next write. While the first accesses wait here, the others stay in the queue, where the writes merge
// into one reconcile. The owner's withdrawals do not wait, because the provider reads the product itself.
// https://github.com/crossplane/crossplane/blob/v2.4.0/internal/controller/apiextensions/composite/composition_functions.go
type Server struct {
	Function

	mu         sync.Mutex
	headStarts map[grant.Ref]headStart
}

// A headStart is the latest one of a product.
type headStart struct {
	generation float64
	end        time.Time
}

// RunFunction is Function.RunFunction, after the head start of the request's product.
func (s *Server) RunFunction(ctx context.Context, req *fnv1.RunFunctionRequest) (*fnv1.RunFunctionResponse, error) {
	for _, product := range req.GetRequiredResources()[requireProduct].GetItems() {
		select {
		case <-time.After(time.Until(s.headStartEnd(product.GetResource(), time.Now()))):
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	return s.Function.RunFunction(ctx, req)
}

// headStartEnd returns the time until which a product's accesses wait, which is usually in the past.
func (s *Server) headStartEnd(product *structpb.Struct, now time.Time) time.Time {
	metadata, status := product.GetFields()["metadata"].GetStructValue().GetFields(), product.GetFields()["status"].GetStructValue().GetFields()
	ref := grant.Ref{Namespace: metadata["namespace"].GetStringValue(), Name: metadata["name"].GetStringValue()}
	generation := metadata["generation"].GetNumberValue()

	s.mu.Lock()
	defer s.mu.Unlock()
	last := s.headStarts[ref]
	// An edit gets one head start, because a paused product never catches up.
	isNewEdit := generation != status["observedGeneration"].GetNumberValue() && generation != last.generation
	if !isNewEdit || now.Sub(last.end) < betweenHeadStarts {
		return last.end
	}
	if s.headStarts == nil {
		s.headStarts = map[grant.Ref]headStart{}
	}
	end := now.Add(min(time.Duration(status["accessCount"].GetNumberValue())*headStartPerAccess, maxHeadStart))
	s.headStarts[ref] = headStart{generation, end}
	return end
}

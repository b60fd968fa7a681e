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
	"maps"
	"sync"
	"time"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"google.golang.org/protobuf/types/known/structpb"
)

// A product's reconciles take longer with each access, whose Subscription Crossplane sends to the function.
const (
	headStartPerAccess = 10 * time.Millisecond
	maxHeadStart       = 10 * time.Second
)

// A Server is the Function as Crossplane calls it. It gives an edited product a head start on its accesses.
//
// After an edit, Crossplane writes the product three more times: its status, its conditions and its
// managedFields. Each write queues all accesses, which then compete with the product for Crossplane's CPU and
// delay its next write. While the first accesses wait here, the others stay in the queue, where the writes merge
// into one reconcile. Withdrawals do not wait, because the provider reads the product itself.
type Server struct {
	Function

	mu         sync.Mutex
	headStarts map[productEdit]time.Time
}

type productEdit struct {
	uid        string
	generation float64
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

// headStartEnd returns the time until which a product's accesses wait, or the zero time.
func (s *Server) headStartEnd(product *structpb.Struct, now time.Time) time.Time {
	metadata, status := product.GetFields()["metadata"].GetStructValue().GetFields(), product.GetFields()["status"].GetStructValue().GetFields()
	edit := productEdit{metadata["uid"].GetStringValue(), metadata["generation"].GetNumberValue()}

	s.mu.Lock()
	defer s.mu.Unlock()
	// An edit gets one head start, because a paused product never catches up.
	if end, known := s.headStarts[edit]; known || status["observedGeneration"].GetNumberValue() == edit.generation {
		return end
	}
	if s.headStarts == nil {
		s.headStarts = map[productEdit]time.Time{}
	}
	maps.DeleteFunc(s.headStarts, func(_ productEdit, end time.Time) bool { return now.Sub(end) > time.Hour })
	s.headStarts[edit] = now.Add(min(time.Duration(status["accessCount"].GetNumberValue())*headStartPerAccess, maxHeadStart))
	return s.headStarts[edit]
}

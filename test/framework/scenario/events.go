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

package scenario

import (
	"slices"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"k8s.io/apimachinery/pkg/runtime"
)

// Events is an event recorder that keeps the events in memory.
type Events struct {
	mu  sync.Mutex
	all []event.Event
}

// Event keeps an event.
func (e *Events) Event(_ runtime.Object, ev event.Event) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.all = append(e.all, ev)
}

// WithAnnotations returns the same recorder.
func (e *Events) WithAnnotations(...string) event.Recorder { return e }

// All returns the events, oldest first.
func (e *Events) All() []event.Event {
	e.mu.Lock()
	defer e.mu.Unlock()
	return slices.Clip(e.all)
}

func (e *Events) len() int { return len(e.All()) }

// Messages returns the messages of the events with a reason.
func (e *Events) Messages(reason event.Reason) []string {
	var out []string
	for _, ev := range e.All() {
		if ev.Reason == reason {
			out = append(out, ev.Message)
		}
	}
	return out
}

// Count returns the number of events with a reason.
func (e *Events) Count(reason event.Reason) int { return len(e.Messages(reason)) }

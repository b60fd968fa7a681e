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
	"sync"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// A Memory is all that the provider remembers of one managed resource between its reconciles. A restart loses it.
// One reconcile at a time uses it, so it needs no lock.
type Memory struct {
	uid types.UID

	// inputChanged and edited are set by the watches, at any time, and cleared when a reconcile begins.
	inputChanged, edited atomic.Bool
	// blockedVersion is the resource version with which the last reconcile ended in a problem. It is nil during a reconcile.
	blockedVersion atomic.Pointer[string]
	// searches is the value of memories.searches when the last reconcile began.
	searches atomic.Uint64

	// demand is that of the last reconcile.
	demand  demand
	backoff backoff
	pause   pause

	// failures and problems keep the default log from repeating itself.
	failures loggedFailures
	problems problemLog

	// parts has a pointer for each type that Recall was asked for.
	parts    []any
	whenGone map[string]func()
}

// Recall returns the part of a Memory that has the type T. It is the zero value at first.
func Recall[T any](m *Memory) *T {
	for _, part := range m.parts {
		if found, ok := part.(*T); ok {
			return found
		}
	}
	part := new(T)
	m.parts = append(m.parts, part)
	return part
}

// WhenGone has a function remove the resource from an index that all resources share, once the resource is gone. It
// replaces an earlier function for that index.
func (m *Memory) WhenGone(index string, remove func()) {
	if m.whenGone == nil {
		m.whenGone = map[string]func(){}
	}
	m.whenGone[index] = remove
}

// memories has the Memory of each resource of a kind. It goes by name, because that is all that is known of a
// resource that is gone.
type memories struct {
	mu     sync.Mutex
	byName map[types.NamespacedName]*Memory

	// searches counts how often a watch has looked for resources by their status.
	searches atomic.Uint64
}

// memoryOf returns the Memory of a resource. It first forgets an earlier resource that had the same name.
func (k *Kind[T]) memoryOf(mg client.Object, o Options) *Memory {
	name, all := client.ObjectKeyFromObject(mg), &k.memories
	if m := all.get(name); m != nil && m.uid == mg.GetUID() {
		return m
	} else if m != nil {
		k.ForgetResource(name, o)
	}
	all.mu.Lock()
	defer all.mu.Unlock()
	if all.byName == nil {
		all.byName = map[types.NamespacedName]*Memory{}
	}
	all.byName[name] = &Memory{uid: mg.GetUID()}
	return all.byName[name]
}

// ForgetResource drops all that is remembered of a resource that is gone.
func (k *Kind[T]) ForgetResource(name types.NamespacedName, o Options) {
	k.memories.mu.Lock()
	m := k.memories.byName[name]
	delete(k.memories.byName, name)
	k.memories.mu.Unlock()
	if m == nil {
		return
	}
	o.Gateways.Unsubscribe(k.subscriber(name))
	o.Writes.Forget(m.uid)
	for _, remove := range m.whenGone {
		remove()
	}
}

func (all *memories) get(name types.NamespacedName) *Memory {
	all.mu.Lock()
	defer all.mu.Unlock()
	return all.byName[name]
}

// NoteChange says that an input of a resource has changed, so that its next reconcile waits for no back-off. It
// is for a caller that runs a Controller without its handlers.
func (k *Kind[T]) NoteChange(req reconcile.Request) { k.memories.noteChange(req) }

// noteChange ends the wait of the resources' refused writes. Call it before enqueuing the requests.
func (all *memories) noteChange(requests ...reconcile.Request) {
	for _, req := range requests {
		if m := all.get(req.NamespacedName); m != nil {
			m.inputChanged.Store(true)
		}
	}
}

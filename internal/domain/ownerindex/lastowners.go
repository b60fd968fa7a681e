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

package ownerindex

import (
	"sync"

	"k8s.io/apimachinery/pkg/types"
)

// LastOwners remembers which managed resource this process last saw owning each gateway object.
// Unlike annotations and status, this memory cannot be forged. It is lost on restart, and treats
// one gateway behind two endpoints as two gateways.
type LastOwners struct {
	mu sync.Mutex
	// The same entries, indexed in both directions.
	owners  map[objectKey]types.UID
	objects map[types.UID]objectKey
}

// An objectKey has the fields on which all records of an object at one endpoint agree.
type objectKey struct{ id, endpoint string }

// Set records a managed resource as the owner of an object, in place of any previous owner.
func (l *LastOwners) Set(uid types.UID, obj Object) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.owners == nil {
		l.owners, l.objects = map[objectKey]types.UID{}, map[types.UID]objectKey{}
	}
	key := objectKey{id: obj.ID, endpoint: obj.Endpoint}
	if was, ok := l.owners[key]; ok {
		delete(l.objects, was)
	}
	if was, ok := l.objects[uid]; ok {
		delete(l.owners, was)
	}
	l.owners[key], l.objects[uid] = uid, key
}

// Of returns the last known owner of an object, or an empty UID.
func (l *LastOwners) Of(obj Object) types.UID {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.owners[objectKey{id: obj.ID, endpoint: obj.Endpoint}]
}

// Forget a managed resource that is gone.
func (l *LastOwners) Forget(uid types.UID) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if key, ok := l.objects[uid]; ok {
		delete(l.owners, key)
		delete(l.objects, uid)
	}
}

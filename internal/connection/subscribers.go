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
	"sync"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Looker is a managed resource that looks at something of a gateway.
type Looker struct {
	Kind gateway.Kind
	Name types.NamespacedName
}

// lookers know through which connection each managed resource looks, so that it does
// through one only.
type lookers struct {
	mu sync.Mutex
	at map[Looker]*observed
	// away are those that are about to look again, and have not yet.
	away sets.Set[Looker]
}

// look tells through which connection a looker looks at its own object; nil if at none.
func (l *lookers) look(who Looker, through *observed) {
	l.move(who, through)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.away.Delete(who)
}

// move a looker to a connection; to none if that is nil.
func (l *lookers) move(who Looker, to *observed) {
	l.mu.Lock()
	was := l.at[who]
	if l.at == nil {
		l.at = map[Looker]*observed{}
	}
	if l.at[who] = to; to == nil {
		delete(l.at, who)
	}
	l.mu.Unlock()
	if was != nil && was != to {
		was.forget(who)
	}
}

// through a connection look these.
func (l *lookers) through(o *observed) map[gateway.Kind][]types.NamespacedName {
	l.mu.Lock()
	defer l.mu.Unlock()
	out := map[gateway.Kind][]types.NamespacedName{}
	for who, at := range l.at {
		if at == o {
			out[who.Kind] = append(out[who.Kind], who.Name)
		}
	}
	return out
}

// LookAgain tells that a managed resource is about to look again. What it looked at before
// may be of no interest any more.
func (p *Pool) LookAgain(who Looker) {
	p.lookers.mu.Lock()
	defer p.lookers.mu.Unlock()
	if p.lookers.away == nil {
		p.lookers.away = sets.New[Looker]()
	}
	p.lookers.away.Insert(who)
}

// Watches tells whether a managed resource is woken when that changes which it has looked at
// since it was about to.
func (p *Pool) Watches(who Looker) bool {
	p.lookers.mu.Lock()
	defer p.lookers.mu.Unlock()
	return p.lookers.at[who] != nil && !p.lookers.away.Has(who)
}

// Ignore a managed resource that is gone.
func (p *Pool) Ignore(who Looker) { p.lookers.look(who, nil) }

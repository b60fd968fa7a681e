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
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/routing"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

const (
	// maxSearchAge limits, whatever the poll interval, for how long a shared search can miss that another
	// client has begun to use a resource's own secret.
	maxSearchAge = 30 * time.Second
	// maxRereads is how many written documents are read singly. Beyond that, lists are quicker.
	maxRereads = 32
)

// A secretSearch has the lists that the resources of a burst share while they remove secrets.
// Each resource would otherwise list all secrets and all artifacts.
type secretSearch struct {
	turn turn

	secrets   []gateway.ManagedSecret
	secretsAt time.Time

	// users come from lists that began at usersAt, and from the endpoint's documentLog up to position.
	users    map[routing.ID]secretUser
	usersAt  time.Time
	position int
}

// A secretUser is a document that uses the secrets with some handles, and maybe others.
type secretUser struct {
	document  gateway.Document
	handles   []string
	mayUseAny bool
}

// SecretsByHandle returns the detailed secrets whose handles match. In a burst, it misses those
// that were created after the reconcile became due.
func (g *Gateway) SecretsByHandle(ctx context.Context, l ReadOptions, matches func(handle string) bool) ([]*gateway.ManagedSecret, error) {
	var listed []gateway.ManagedSecret
	shared, err := g.shareSearch(ctx, l, maxSharedAge, func(s *secretSearch, oldest time.Time) error {
		if !s.secretsAt.After(oldest) {
			began := g.gate.pool.o.Now()
			all, err := g.ListManagedSecrets(ctx)
			if err != nil {
				return err
			}
			s.secrets, s.secretsAt = all, began
		}
		listed = s.secrets
		return nil
	})
	if !shared {
		listed, err = g.ListManagedSecrets(ctx)
	}
	if err != nil {
		return nil, err
	}
	var found []*gateway.ManagedSecret
	for i := range listed {
		if !matches(listed[i].Name) {
			continue
		}
		// A list shows each write, such as that of another owner, and is seconds old at most.
		if secret, err := g.DetailManagedSecret(ctx, &listed[i]); err == nil {
			found = append(found, secret)
		} else if !gateway.IsNotFound(err) {
			return nil, err
		}
	}
	return found, nil
}

// PossibleSecretUsers returns at least the documents that use or may use one of some secrets. In a
// burst, they come from lists that began after the reconcile became due, corrected for all that the
// provider has written since.
func (g *Gateway) PossibleSecretUsers(ctx context.Context, l ReadOptions, handles []string) ([]gateway.Document, error) {
	if users, shared, err := g.sharedSecretUsers(ctx, l, maxSearchAge, handles); shared {
		return users, err
	}
	return g.ListDocuments(ctx)
}

func (g *Gateway) sharedSecretUsers(ctx context.Context, l ReadOptions, maxAge time.Duration, handles []string) (found []gateway.Document, shared bool, err error) {
	isWanted := func(used string) bool {
		return slices.ContainsFunc(handles, func(h string) bool { return strings.EqualFold(h, used) }) // SQL Server ignores case.
	}
	shared, err = g.shareSearch(ctx, l, maxAge, func(s *secretSearch, oldest time.Time) error {
		if err := s.updateUsers(ctx, g, oldest); err != nil {
			return err
		}
		for _, u := range s.users {
			if u.mayUseAny || slices.ContainsFunc(u.handles, isWanted) {
				found = append(found, u.document)
			}
		}
		return nil
	})
	return found, shared, err
}

// DocumentsIfSecretMayBeUsed returns all documents, or none if the shared lists of the last few seconds prove that no
// document may use a secret. Other clients may know the secret's handle, unlike that of a resource's own secret.
func (g *Gateway) DocumentsIfSecretMayBeUsed(ctx context.Context, l ReadOptions, handle string) ([]gateway.Document, error) {
	if users, shared, err := g.sharedSecretUsers(ctx, l, maxSharedAge, []string{handle}); shared && len(users) == 0 {
		return nil, err
	}
	return g.ListDocuments(ctx)
}

func (g *Gateway) shareSearch(ctx context.Context, l ReadOptions, maxAge time.Duration, use func(s *secretSearch, oldest time.Time) error) (shared bool, _ error) {
	s := &g.gate.search
	return g.shareLists(ctx, l, s.turn, maxAge, func(oldest time.Time) error { return use(s, oldest) })
}

func (s *secretSearch) updateUsers(ctx context.Context, g *Gateway, oldest time.Time) error {
	written, end, logged := g.gate.endpoint.documents.after(s.position)
	s.position = end
	if logged && s.usersAt.After(oldest) && s.catchUp(ctx, g.Client, written) {
		return nil
	}
	began := g.gate.pool.o.Now()
	s.users, s.usersAt = map[routing.ID]secretUser{}, time.Time{}
	documents, err := g.ListDocuments(ctx)
	if err != nil {
		return err
	}
	for _, d := range documents {
		s.add(d)
	}
	s.usersAt = began
	return nil
}

// catchUp applies the provider's writes to the users, and reports whether it could.
func (s *secretSearch) catchUp(ctx context.Context, c *gateway.Client, written map[routing.ID]gateway.Verb) bool {
	for id := range written {
		delete(s.users, id)
	}
	maps.DeleteFunc(written, func(_ routing.ID, v gateway.Verb) bool { return v == gateway.VerbDelete })
	if len(written) > maxRereads {
		return false
	}
	for id := range written {
		d, err := c.GetDocument(ctx, id.Kind, id.Handle)
		if err != nil {
			return false // Even a 404 may be a failure of the gateway's database.
		}
		s.add(*d)
	}
	return true
}

func (s *secretSearch) add(d gateway.Document) {
	if handles, computed, hidden := translate.SecretsOf(d); len(handles) > 0 || computed || hidden {
		s.users[routing.ID{Kind: d.Kind, Handle: d.Metadata.Name}] = secretUser{d, handles, computed || hidden}
	}
}

// dropOldSearch frees the lists that are too old to be shared.
func (l *gate) dropOldSearch() {
	s := &l.search
	s.turn.ifFree(func() {
		if oldest := l.pool.o.Now().Add(-maxSearchAge); s.secretsAt.Before(oldest) && s.usersAt.Before(oldest) {
			s.secrets, s.secretsAt, s.users, s.usersAt = nil, time.Time{}, nil, time.Time{}
		}
	})
}

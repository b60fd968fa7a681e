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
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"maps"
	"net/url"
	"sync"
)

// Limits of a gateway secret, in bytes.
const (
	MaxSecretValue       = 10 << 10
	MaxSecretDescription = 1024
)

// ManagedSecret is an encrypted secret at the gateway, which calls the kind Secret. It never holds
// the value, so it is safe to cache.
type ManagedSecret struct {
	// Name is the handle.
	Name        string
	DisplayName string
	Status      ResourceStatus
	// Unknown has the paths of the fields that this client does not know.
	Unknown []string

	// Detailed is false for an item of a list, which has no description and no digest.
	Detailed    bool
	Description string
	digest      [sha256.Size]byte
}

// HasValue reports whether a detailed secret has a value.
func (s *ManagedSecret) HasValue(v Secret) bool { return s.Detailed && s.digest == digestOf(v) }

// digestKey is new in each process, so that a digest in a dump does not allow guessing the value.
var digestKey = []byte(rand.Text())

func digestOf(v Secret) [sha256.Size]byte {
	mac := hmac.New(sha256.New, digestKey)
	mac.Write([]byte(v.Reveal()))
	return [sha256.Size]byte(mac.Sum(nil))
}

// SameVersion reports whether two reads, detailed or not, show the same write of one secret.
func (s *ManagedSecret) SameVersion(other *ManagedSecret) bool {
	return s.Name == other.Name && s.DisplayName == other.DisplayName &&
		s.Status.CreatedAt.Equal(other.Status.CreatedAt) && s.Status.UpdatedAt.Equal(other.Status.UpdatedAt)
}

// ManagedSecretWrite creates a secret or replaces it as a whole.
type ManagedSecretWrite struct {
	// Name is the handle.
	Name        string
	DisplayName string
	Description string
	Value       Secret
}

// secretBody is a secret in a request or response.
type secretBody struct {
	APIVersion string         `json:"apiVersion"`
	Kind       string         `json:"kind"`
	Metadata   Metadata       `json:"metadata"`
	Spec       secretSpec     `json:"spec"`
	Status     ResourceStatus `json:"status,omitzero"`

	unknown []string
}

type secretSpec struct {
	DisplayName string `json:"displayName"`
	Description string `json:"description,omitempty"`
	Value       string `json:"value"`
}

func (w ManagedSecretWrite) wire(at Endpoint) any {
	return secretBody{
		APIVersion: at.apiVersion(), Kind: "Secret", Metadata: Metadata{Name: w.Name},
		Spec: secretSpec{DisplayName: w.DisplayName, Description: w.Description, Value: w.Value.Reveal()},
	}
}

func (w ManagedSecretWrite) secrets() []Secret { return []Secret{w.Value} }

func managedSecrets() resource[secretBody] {
	return resource[secretBody]{
		kind: KindManagedSecret, path: "secrets", list: "secrets", silentDelete: true,
		id:          func(s *secretBody) string { return s.Metadata.Name },
		gatewayInfo: func(*secretBody) Outcome { return Outcome{} },
	}
}

func (b *secretBody) listed() ManagedSecret {
	return ManagedSecret{Name: b.Metadata.Name, DisplayName: b.Spec.DisplayName, Status: b.Status, Unknown: b.unknown}
}

func (b *secretBody) detailed(value Secret) *ManagedSecret {
	s := b.listed()
	s.Detailed, s.Description, s.digest = true, b.Spec.Description, digestOf(value)
	return &s
}

// secretDetails remembers the last detailed read of each secret.
type secretDetails struct {
	mu       sync.Mutex
	byHandle map[string]ManagedSecret
}

func (d *secretDetails) remember(s *ManagedSecret) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.byHandle == nil {
		d.byHandle = map[string]ManagedSecret{}
	}
	d.byHandle[s.Name] = *s
}

func (d *secretDetails) recall(handle string) (ManagedSecret, bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	s, ok := d.byHandle[handle]
	return s, ok
}

func (d *secretDetails) keepOnly(listed []ManagedSecret) {
	exists := make(map[string]bool, len(listed))
	for _, s := range listed {
		exists[s.Name] = true
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	maps.DeleteFunc(d.byHandle, func(handle string, _ ManagedSecret) bool { return !exists[handle] })
}

// ListManagedSecrets returns all secrets, without details.
func (c *Client) ListManagedSecrets(ctx context.Context) ([]ManagedSecret, error) {
	bodies, err := listAll(ctx, c, managedSecrets(), nil)
	if err != nil {
		return nil, err
	}
	listed := make([]ManagedSecret, len(bodies))
	for i := range bodies {
		listed[i] = bodies[i].listed()
	}
	c.secretDetails.keepOnly(listed)
	return listed, nil
}

// GetManagedSecret returns the detailed secret with a handle. Its 404 proves absence.
func (c *Client) GetManagedSecret(ctx context.Context, handle string) (*ManagedSecret, error) {
	body, err := getOne(ctx, c, managedSecrets(), handle)
	if err != nil {
		return nil, err
	}
	s := body.detailed(Secret(body.Spec.Value))
	c.secretDetails.remember(s)
	return s, nil
}

// DetailManagedSecret returns the detailed form of a listed secret. It reads the secret only if
// the list shows a write since this client last did.
func (c *Client) DetailManagedSecret(ctx context.Context, listed *ManagedSecret) (*ManagedSecret, error) {
	if listed.Detailed {
		return listed, nil
	}
	if known, ok := c.secretDetails.recall(listed.Name); ok && known.SameVersion(listed) {
		return &known, nil
	}
	return c.GetManagedSecret(ctx, listed.Name)
}

// CreateManagedSecret creates a secret under the handle w.Name, and returns it detailed. The
// database may round the times in the response.
func (c *Client) CreateManagedSecret(ctx context.Context, w ManagedSecretWrite) (*ManagedSecret, error) {
	body, err := createOne(ctx, c, managedSecrets(), w.Name, w, &w.Name)
	if err != nil {
		return nil, err
	}
	return body.detailed(w.Value), nil
}

// UpdateManagedSecret replaces the secret with a handle, whatever w.Name is, and returns it
// detailed. Artifacts keep the former value until their own next update.
func (c *Client) UpdateManagedSecret(ctx context.Context, handle string, w ManagedSecretWrite) (*ManagedSecret, error) {
	w.Name = handle
	body, err := updateOne(ctx, c, managedSecrets(), handle, w)
	if err != nil {
		return nil, err
	}
	return body.detailed(w.Value), nil
}

// ManagedSecretURL returns the URL of a secret, for a message that says how to delete it.
func (c *Client) ManagedSecretURL(handle string) string {
	return c.Location().String() + "/" + managedSecrets().path + "/" + url.PathEscape(handle)
}

// DeleteManagedSecret deletes a secret, even if an artifact uses it. The gateway then fails at its
// next start.
func (c *Client) DeleteManagedSecret(ctx context.Context, handle string) error {
	return deleteOne(ctx, c, managedSecrets(), handle)
}

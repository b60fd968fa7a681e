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
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"regexp"
	"strings"
	"time"
)

// defaultAPIKeyQuota is how many keys of one parent a gateway user may have, unless the gateway's
// setting api_key.api_keys_per_user_per_api says otherwise.
const defaultAPIKeyQuota = 10

// An APIKeyParent is the API, LLM provider, LLM proxy or agent that keys belong to.
type APIKeyParent struct {
	Kind   Kind
	Handle string
}

// String names the parent for a message.
func (p APIKeyParent) String() string { return fmt.Sprintf("%s %q", p.Kind, p.Handle) }

// Path returns the parent as kind/handle.
func (p APIKeyParent) Path() string { return string(p.Kind) + "/" + p.Handle }

// An APIKeyID identifies a key at a gateway.
type APIKeyID struct {
	Parent APIKeyParent
	Name   string
}

// NewAPIKeyID returns the ID of a key, given the Path of its parent.
func NewAPIKeyID(parentPath, name string) APIKeyID {
	kind, handle, _ := strings.Cut(parentPath, "/")
	return APIKeyID{APIKeyParent{Kind(kind), handle}, name}
}

// String names the key for a message.
func (id APIKeyID) String() string { return fmt.Sprintf("key %q of %s", id.Name, id.Parent) }

// A key that replaces another is named after it, with a suffix. The format is permanent.
var successorSuffix = regexp.MustCompile(`-r[0-9a-f]{8}$`)

// APIKeyFamily returns the part of a name that a key shares with its successors. Unrelated keys with
// long names can share it too.
func APIKeyFamily(name string) string {
	const longest = 63 - len("-r12345678")
	name = successorSuffix.ReplaceAllString(name, "")
	return strings.TrimRight(name[:min(len(name), longest)], "-_")
}

// APIKeySuccessor returns a name for a key that replaces the named key. Each seed gives another.
func APIKeySuccessor(name, seed string) string {
	sum := sha256.Sum256([]byte(seed))
	return fmt.Sprintf("%s-r%x", APIKeyFamily(name), sum[:4])
}

// Covers reports whether a name is that of the key, or of one of its successors.
func (id APIKeyID) Covers(name string) bool {
	return name == id.Name || successorSuffix.ReplaceAllString(name, "") == APIKeyFamily(id.Name) && successorSuffix.MatchString(name)
}

// APIKey is an API key as a list shows it. The gateway cannot read a single key.
type APIKey struct {
	Name string `json:"name"`
	// Masked is three asterisks and the last five bytes of the value.
	Masked        Secret     `json:"apiKey"`
	ExternalRefID string     `json:"externalRefId"`
	CreatedBy     string     `json:"createdBy"`
	CreatedAt     time.Time  `json:"createdAt"`
	ExpiresAt     *time.Time `json:"expiresAt"`
}

// APIKeyWrite creates a key, or overwrites the key with that name.
type APIKeyWrite struct {
	Name          string
	Value         Secret
	ExternalRefID string
	// Issuer is ignored if the key already has an issuer.
	Issuer string
	// ExpiresAt must be in the future. Nil removes the expiry.
	ExpiresAt *time.Time
}

func (w APIKeyWrite) wire(Endpoint) any {
	return struct {
		Name          string     `json:"name"`
		APIKey        string     `json:"apiKey"`
		ExternalRefID string     `json:"externalRefId,omitempty"`
		Issuer        string     `json:"issuer,omitempty"`
		ExpiresAt     *time.Time `json:"expiresAt,omitempty"`
	}{w.Name, w.Value.Reveal(), w.ExternalRefID, w.Issuer, w.ExpiresAt}
}

func (w APIKeyWrite) secrets() []Secret { return []Secret{w.Value} }

// apiKeysOf describes the keys of a parent, if that can be named in a URL.
func apiKeysOf[T any](c *Client, p APIKeyParent, verb Verb, name func(*T) string) (resource[T], error) {
	err := checkPathID(p.Handle)
	if !p.Kind.HasKeys() {
		err = errors.New("its kind has no API keys")
	}
	if err != nil {
		return resource[T]{}, c.unsafeIDError(Call{Kind: KindAPIKey, Verb: verb}, err)
	}
	return resource[T]{
		kind: KindAPIKey, parent: p.Kind, path: p.Kind.ArtifactPath() + "/" + url.PathEscape(p.Handle) + "/api-keys", list: "apiKeys",
		id: name, gatewayInfo: func(*T) Outcome { return Outcome{} },
	}, nil
}

// ListAPIKeys returns the keys of a parent, expired or not. A user without the role admin gets only
// the keys that this user created. ReasonMissingDependency means that the parent does not exist.
func (c *Client) ListAPIKeys(ctx context.Context, p APIKeyParent) ([]APIKey, error) {
	r, err := apiKeysOf[APIKey](c, p, VerbList, nil)
	if err != nil {
		return nil, err
	}
	return listAll(ctx, c, r, nil)
}

// PostAPIKey creates a key. If the parent has a key with that name, whoever created it, the gateway
// silently overwrites that key. A conflict means that another key has the value. The gateway answers
// a full quota, an invalid name and a past expiry with 500, mostly without a reason.
//
// The router never learns of an overwritten key, so delete a key before posting it again.
// A value that the router still has under one name must not be posted under another: the policy engine
// then drops the rest of its keys, of all parents.
// https://github.com/wso2/api-platform/blob/gateway/v1.2.0/gateway/gateway-runtime/policy-engine/internal/xdsclient/api_key_handler.go
//
// The client has no PUT for keys, because a PUT erases externalRefId.
func (c *Client) PostAPIKey(ctx context.Context, p APIKeyParent, w APIKeyWrite) error {
	type answer struct {
		Key APIKey `json:"apiKey"`
	}
	r, err := apiKeysOf(c, p, VerbCreate, func(a *answer) string { return a.Key.Name })
	if err != nil {
		return err
	}
	_, err = createOne(ctx, c, r, w.Name, w, &w.Name)
	return err
}

// IsAPIKeyQuotaFull reports whether a 500 of PostAPIKey means a full quota, given the parent's keys.
// The gateway says so only for an LLM provider. Otherwise some user must have the default quota of keys.
func IsAPIKeyQuotaFull(failure *Error, keys []APIKey) bool {
	counts := map[string]int{}
	for _, k := range keys {
		if counts[k.CreatedBy]++; counts[k.CreatedBy] == defaultAPIKeyQuota {
			return true
		}
	}
	return strings.Contains(failure.Message, "API key limit exceeded")
}

// DeleteAPIKey deletes a key. It also succeeds if the parent has no key with that name.
func (c *Client) DeleteAPIKey(ctx context.Context, p APIKeyParent, name string) error {
	r, err := apiKeysOf[APIKey](c, p, VerbDelete, nil)
	if err != nil {
		return err
	}
	return deleteOne(ctx, c, r, name)
}

// A verbatim is an artifact with all of its fields, also those that this client does not know.
type verbatim struct {
	APIVersion string `json:"apiVersion,omitempty"`
	Kind       string `json:"kind"`
	Metadata   Params `json:"metadata"`
	Spec       Params `json:"spec"`
}

func (v verbatim) wire(Endpoint) any { return v }
func (verbatim) secrets() []Secret   { return nil }

func verbatimParent(kind Kind) resource[verbatim] {
	return resource[verbatim]{kind: kind, path: kind.ArtifactPath(), gatewayInfo: func(*verbatim) Outcome { return Outcome{} }, id: func(v *verbatim) string {
		var m struct{ Name string }
		_ = json.Unmarshal(v.Metadata, &m) // An answer without a name is refused.
		return m.Name
	}}
}

// GetAPIKeyParent returns the spec of a parent.
func (c *Client) GetAPIKeyParent(ctx context.Context, p APIKeyParent) (Params, error) {
	v, err := getOne(ctx, c, verbatimParent(p.Kind), p.Handle)
	if err != nil {
		return nil, err
	}
	return v.Spec, nil
}

// ResendAPIKeys makes the gateway send the stored keys of a REST API to its router, which it does
// at every update of the API. So it reads the API, and writes it back unchanged.
func (c *Client) ResendAPIKeys(ctx context.Context, handle string) error {
	r := verbatimParent(KindRestAPI)
	v, err := getOne(ctx, c, r, handle)
	if err == nil {
		_, err = updateOne(ctx, c, r, handle, v)
	}
	return err
}

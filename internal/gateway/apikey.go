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
	"slices"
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
	name = APIKeyFirstName(name)
	return strings.TrimRight(name[:min(len(name), longest)], "-_")
}

// APIKeyFirstName returns a name without the suffix of a rotation.
func APIKeyFirstName(name string) string { return successorSuffix.ReplaceAllString(name, "") }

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
	// Holder is the name of the key that holds ExternalRefID for this key, if any.
	Holder string `json:"-"`

	// Unknown has the paths of the fields that this client does not know.
	Unknown []string `json:"-"`
}

// A PUT erases a key's externalRefId. So before a PUT, another key is created to hold that text, after
// this prefix. The holder's name follows from the key's name and creation time. Both formats are permanent.
const heldPrefix = "held:"

func (k APIKey) holderName() string {
	return APIKeySuccessor(k.Name, fmt.Sprintf("%s@%d", k.Name, k.CreatedAt.UnixMicro()))
}

// NewHolder returns the request for the key's holder, whose value nobody should know.
func (k APIKey) NewHolder(value Secret) APIKeyWrite {
	return APIKeyWrite{Name: k.holderName(), Value: value, ExternalRefID: heldPrefix + k.ExternalRefID}
}

// Held returns the externalRefId that the key holds for another key, or "" if it is no holder.
func (k APIKey) Held() string {
	if held, ok := strings.CutPrefix(k.ExternalRefID, heldPrefix); ok {
		return held
	}
	return ""
}

// mergeHolders gives each key the externalRefId from its holder, and drops that holder from the list.
func mergeHolders(keys []APIKey) []APIKey {
	held, merged := map[string]string{}, map[string]bool{}
	for _, k := range keys {
		if id := k.Held(); id != "" {
			held[k.Name] = id
		}
	}
	if len(held) == 0 {
		return keys
	}
	for i, k := range keys {
		name := k.holderName()
		if id, ok := held[name]; ok && (k.ExternalRefID == "" || k.ExternalRefID == id) {
			keys[i].ExternalRefID, keys[i].Holder, merged[name] = id, name, true
		}
	}
	return slices.DeleteFunc(keys, func(k APIKey) bool { return merged[k.Name] })
}

// quotaUsed returns how many keys each gateway user has, holders included.
func quotaUsed(keys []APIKey) map[string]int {
	used := map[string]int{}
	for _, k := range keys {
		if used[k.CreatedBy]++; k.Holder != "" {
			used[k.CreatedBy]++
		}
	}
	return used
}

// HasRoomForHolder reports whether a user has less than half of the default quota of a parent's keys.
// The other half is left for the second keys of rotations.
func HasRoomForHolder(keys []APIKey, user string) bool {
	return quotaUsed(keys)[user] < defaultAPIKeyQuota/2
}

// FreesQuota reports whether the deletion of a key lets a gateway user whose quota is full create one. That user has
// the most keys, because all users have the same quota. So it is certain only if the key's creator has more than any other.
func FreesQuota(keys []APIKey, key APIKey) bool {
	used := quotaUsed(keys)
	for user, n := range used {
		if user != key.CreatedBy && n >= used[key.CreatedBy] {
			return false
		}
	}
	return true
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
		kind: KindAPIKey, parent: p.Kind, path: p.keysPath(), list: "apiKeys",
		id: name, gatewayInfo: func(*T) Outcome { return Outcome{} },
	}, nil
}

// ListAPIKeys returns the keys of a parent, expired or not. A user without the role admin gets only
// the keys that this user created. ReasonMissingDependency means that the parent does not exist.
// A holder is listed as a key of its own only if the key that it was made for is gone.
func (c *Client) ListAPIKeys(ctx context.Context, p APIKeyParent) ([]APIKey, error) {
	r, err := apiKeysOf[APIKey](c, p, VerbList, nil)
	if err != nil {
		return nil, err
	}
	keys, err := listAll(ctx, c, r, nil)
	return mergeHolders(keys), err
}

// PostAPIKey creates a key. If the parent has a key with that name, whoever created it, the gateway
// silently overwrites that key. A conflict means that another key has the value. The gateway answers
// a full quota and an invalid name with 500, mostly without a reason, and before 2026.10.0 a past expiry too.
//
// The router never learns of an overwritten key, so delete a key before posting it again.
// A value that the router still has under one name must not be posted under another: the policy engine
// then drops the rest of its keys, of all parents.
// https://github.com/wso2/api-platform/blob/gateway/v1.2.0/gateway/gateway-runtime/policy-engine/internal/xdsclient/api_key_handler.go
func (c *Client) PostAPIKey(ctx context.Context, p APIKeyParent, w APIKeyWrite) error {
	r, err := apiKeysOf(c, p, VerbCreate, (*apiKeyAnswer).name)
	if err != nil {
		return err
	}
	_, err = createOne(ctx, c, r, w.Name, w, &w.Name)
	return err
}

// PutAPIKey changes the value and expiry of a key, which the router follows without a gap. Only the user
// who created the key may do so. The gateway erases externalRefId, so a key that stays needs a holder first.
// A conflict means that another key has the value, and changes nothing.
func (c *Client) PutAPIKey(ctx context.Context, p APIKeyParent, w APIKeyWrite) error {
	r, err := apiKeysOf(c, p, VerbUpdate, (*apiKeyAnswer).name)
	if err != nil {
		return err
	}
	_, err = updateOne(ctx, c, r, w.Name, w)
	return err
}

type apiKeyAnswer struct {
	Key APIKey `json:"apiKey"`
}

func (a *apiKeyAnswer) name() string { return a.Key.Name }

// IsAPIKeyQuotaFull reports whether a 500 of PostAPIKey means a full quota, given the parent's keys.
// The gateway says so only for an LLM provider. Otherwise some user must have the default quota of keys.
func IsAPIKeyQuotaFull(failure *Error, keys []APIKey) bool {
	for _, used := range quotaUsed(keys) {
		if used >= defaultAPIKeyQuota {
			return true
		}
	}
	return strings.Contains(failure.Message, "API key limit exceeded")
}

// RefusesAPIKeyLength reports whether a write has failed on the length of its value, which 2.0.0-alpha checks.
func RefusesAPIKeyLength(failure *Error) bool {
	return failure.Reason == ReasonInvalid && strings.Contains(failure.Message, "invalid API key value")
}

func (p APIKeyParent) keysPath() string {
	return p.Kind.ArtifactPath() + "/" + url.PathEscape(p.Handle) + "/api-keys"
}

// APIKeyURL returns the URL at which a user can delete a key.
func (c *Client) APIKeyURL(p APIKeyParent, name string) string {
	return c.Location().String() + "/" + p.keysPath() + "/" + url.PathEscape(name)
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

// ParentPredates reports whether the gateway has a parent, and has had it since before a time on the
// cluster's clock. It errs towards yes by the ten minutes that the two clocks may differ.
func (c *Client) ParentPredates(ctx context.Context, p APIKeyParent, t time.Time) (bool, error) {
	status, err := c.parentStatus(ctx, p)
	if IsNotFound(err) {
		return false, nil
	}
	return err == nil && status.CreatedAt.Before(t.Add(10*time.Minute)), err
}

// ParentWrittenAt returns when a parent was created or last updated, on the gateway's clock.
func (c *Client) ParentWrittenAt(ctx context.Context, p APIKeyParent) (time.Time, error) {
	status, err := c.parentStatus(ctx, p)
	if err == nil && status.UpdatedAt.IsZero() {
		err = fmt.Errorf("the %s has no updatedAt", p)
	}
	return status.UpdatedAt, err
}

func (c *Client) parentStatus(ctx context.Context, p APIKeyParent) (ResourceStatus, error) {
	type dated struct {
		Metadata Metadata       `json:"metadata"`
		Status   ResourceStatus `json:"status"`
	}
	r := resource[dated]{kind: p.Kind, path: p.Kind.ArtifactPath(), gatewayInfo: func(*dated) Outcome { return Outcome{} }, id: func(d *dated) string { return d.Metadata.Name }}
	d, err := getOne(ctx, c, r, p.Handle)
	if err != nil {
		return ResourceStatus{}, err
	}
	return d.Status, nil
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

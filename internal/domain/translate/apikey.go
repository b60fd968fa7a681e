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

package translate

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// The fields of an API key that can differ, by the gateway's names.
const (
	APIKeyFieldValue  = "apiKey"
	APIKeyFieldExpiry = "expiresAt"
	APIKeyFieldRecord = "externalRefId"
)

// An APIKeyRecord is what the provider stores in a key's externalRefId. It is written together with
// the value, so it shows after any crash which value the gateway has. Its format is permanent.
type APIKeyRecord struct {
	// Owner is a result of APIKeyOwner.
	Owner string
	// IssuedAt is when the key got its value, in whole seconds.
	IssuedAt time.Time
	// Stale is true if the router may ignore changes under the key's name. It is stored as a zero
	// before the time, which earlier versions read past.
	Stale bool
	// KeepUntil is when a placeholder may be deleted, or zero. It is stored in place of the digest, which
	// nobody needs of a placeholder, as Unix time after eight zeros.
	KeepUntil time.Time

	digest string
}

var apiKeyRecordFormat = regexp.MustCompile(`^crossplane:(\d{1,11}):([0-9a-f]{16}):(.+)$`)

// APIKeyOwner returns the form of an owner annotation that a key stores. A long one is hashed, because
// some databases store only 255 characters of externalRefId.
func APIKeyOwner(owner string) string {
	if len(owner) > 200 {
		return fmt.Sprintf("%x", sha256.Sum256([]byte(owner)))
	}
	return owner
}

// ReadAPIKeyRecord returns a key's record. The record is zero if there is no key, or if the key's
// externalRefId is not from a provider.
func ReadAPIKeyRecord(key *gateway.APIKey) APIKeyRecord {
	if key == nil {
		return APIKeyRecord{}
	}
	parts := apiKeyRecordFormat.FindStringSubmatch(key.ExternalRefID)
	if parts == nil {
		return APIKeyRecord{}
	}
	seconds, _ := strconv.ParseInt(parts[1], 10, 64) // Eleven digits always fit.
	r := APIKeyRecord{IssuedAt: time.Unix(seconds, 0).UTC(), Stale: seconds != 0 && parts[1][0] == '0', digest: parts[2], Owner: parts[3]}
	if until, err := strconv.ParseUint(r.digest, 16, 32); err == nil && r.IsPlaceholder() {
		r.KeepUntil = time.Unix(int64(until), 0).UTC()
	}
	return r
}

// IsOf reports whether the record was written together with a value.
func (r APIKeyRecord) IsOf(value gateway.Secret) bool { return r.digest == r.digestOf(value) }

// digestOf is keyed by the owner, so that it is not a part of the hash that the gateway stores.
func (r APIKeyRecord) digestOf(value gateway.Secret) string {
	mac := hmac.New(sha256.New, []byte(r.Owner))
	mac.Write([]byte(value.Reveal()))
	return fmt.Sprintf("%x", mac.Sum(nil)[:8])
}

// IsPlaceholder reports whether the record is that of an APIKeyPlaceholder.
func (r APIKeyRecord) IsPlaceholder() bool { return r.Owner != "" && r.IssuedAt.Unix() == 0 }

// WithoutPlaceholders returns the keys that callers may have.
func WithoutPlaceholders(keys []gateway.APIKey) []gateway.APIKey {
	return slices.DeleteFunc(slices.Clone(keys), func(k gateway.APIKey) bool { return ReadAPIKeyRecord(&k).IsPlaceholder() })
}

// APIKeyPlaceholder returns the request for a key whose value nobody knows. keepUntil may be zero.
func APIKeyPlaceholder(name, owner string, keepUntil time.Time) gateway.APIKeyWrite {
	return APIKey(name, v1alpha1.ApiKeyParameters{}, NewAPIKeyValue(), APIKeyRecord{Owner: owner, IssuedAt: time.Unix(0, 0), KeepUntil: keepUntil})
}

// NewAPIKeyValue returns a random value.
func NewAPIKeyValue() gateway.Secret { return gateway.Secret(rand.Text() + rand.Text()) }

// Checksum returns 16 bits that tell a key or token from most others, and are too few to confirm a guess.
func Checksum(value gateway.Secret) string {
	return APIKeyRecord{Owner: "checksum"}.digestOf(value)[:4]
}

// APIKey returns the request that gives a key a value, under the record's owner and time.
func APIKey(name string, p v1alpha1.ApiKeyParameters, value gateway.Secret, r APIKeyRecord) gateway.APIKeyWrite {
	issued := strconv.FormatInt(r.IssuedAt.Unix(), 10)
	if r.Stale {
		issued = "0" + issued
	}
	digest := r.digestOf(value)
	if !r.KeepUntil.IsZero() {
		digest = fmt.Sprintf("%016x", r.KeepUntil.Unix())
	}
	return gateway.APIKeyWrite{
		Name: name, Value: value, Issuer: p.Issuer, ExpiresAt: APIKeyExpiry(p, r.IssuedAt),
		ExternalRefID: fmt.Sprintf("crossplane:%s:%s:%s", issued, digest, r.Owner),
	}
}

// APIKeyExpiry returns when a value that was issued at the given time expires, or nil for never.
func APIKeyExpiry(p v1alpha1.ApiKeyParameters, issuedAt time.Time) *time.Time {
	const day = 24 * 60 * 60
	// JSON has no later times.
	last := time.Date(9999, time.January, 1, 0, 0, 0, 0, time.UTC).Unix()
	var seconds int64
	switch {
	case p.ExpiresAt != nil:
		seconds = p.ExpiresAt.Unix()
	case p.ExpiresIn != nil:
		unit := map[string]int64{"seconds": 1, "minutes": 60, "hours": 60 * 60, "days": day, "weeks": 7 * day, "months": 30 * day}[p.ExpiresIn.Unit]
		seconds = issuedAt.Unix() + p.ExpiresIn.Duration*unit
	default:
		return nil
	}
	return new(time.Unix(min(seconds, last), 0).UTC())
}

// APIKeyIsRenewed reports whether a scheduled rotation, with its overlap, ends before a key expires.
func APIKeyIsRenewed(k *v1alpha1.ApiKey) bool {
	at, needed := k.Status.AtProvider, 5*time.Minute // A rotation waits for its turn, and for the router.
	if r := k.Spec.Rotation; r != nil && r.Overlap != nil {
		needed += r.Overlap.Duration
	}
	return k.Spec.ForProvider.ExpiresIn != nil && at.NextRotationAt != nil && at.ExpiresAt != nil && at.ExpiresAt.Sub(at.NextRotationAt.Time) >= needed
}

// DiffAPIKey returns the fields that a request would change. If the request has no value, only the
// expiry is compared. A key without a record differs in externalRefId only if withRecord is true.
func DiffAPIKey(desired gateway.APIKeyWrite, observed *gateway.APIKey, withRecord bool) (fields []string) {
	r := ReadAPIKeyRecord(observed)
	// Another client's POST replaces the value and keeps the record, so the mask counts too.
	if v := desired.Value; v != "" && (!EndsLikeAPIKey(v, observed) || r.Owner != "" && !r.IsOf(v)) {
		fields = append(fields, APIKeyFieldValue)
	}
	if want, has := desired.ExpiresAt, observed.ExpiresAt; (want == nil) != (has == nil) || want != nil && want.Unix() != has.Unix() {
		fields = append(fields, APIKeyFieldExpiry)
	}
	if withRecord && r.Owner == "" {
		fields = append(fields, APIKeyFieldRecord)
	}
	return fields
}

// EndsLikeAPIKey reports whether a value ends in the five characters that the gateway shows of a key. Of a value
// that has no more than five, the gateway shows only that it is so short.
func EndsLikeAPIKey(value gateway.Secret, key *gateway.APIKey) bool {
	v := value.Reveal()
	if len(v) <= 5 {
		return v != "" && key.Masked.Reveal() == "********"
	}
	return key.Masked.Reveal() == "***"+v[len(v)-5:]
}

var apiKeyName = regexp.MustCompile(`^[a-z0-9]+([_-][a-z0-9]+)*$`)

// IsAPIKeyName reports whether the gateway accepts a name. It answers any other name with a bare 500.
func IsAPIKeyName(name string) bool {
	return len(name) >= 3 && len(name) <= 63 && apiKeyName.MatchString(name)
}

// CheckAPIKeyValue returns an error, which quotes nothing of the value, unless the value can be sent in a header.
func CheckAPIKeyValue(value string) error {
	switch {
	case value == "":
		return errors.New("it is blank; put the key there")
	case strings.ContainsFunc(value, func(r rune) bool { return r < ' ' || r > '~' }):
		return errors.New("it has characters outside ASCII; use only printable ASCII characters")
	}
	return nil
}

// CheckAPIKeyLength returns an error unless a value has the length that the gateway documents. Only 2.0.0-alpha
// enforces that length, so customers may have other keys.
func CheckAPIKeyLength(value string) error {
	switch {
	case len(value) < 36:
		return errors.New("it is too short; use 36 to 128 characters")
	case len(value) > 128:
		return errors.New("it is too long; use 36 to 128 characters")
	}
	return nil
}

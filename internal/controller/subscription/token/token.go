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

// Package token has a Subscription's token as a value, with the provider's knowledge of whether the gateway has
// that token. It does no I/O.
package token

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"time"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// A Token is the spec's token. Its value is filled in only when needed.
type Token struct {
	State   State
	Problem *rules.Problem

	// Value is empty unless the Secret had to be read. Uncleaned is the value with its byte order
	// mark and the like, as earlier releases sent it.
	Value, Uncleaned gateway.Secret
	// Version of the Secret that holds the token.
	Version *v1alpha1.TokenVersion
	// IssuedAt is the time that a connection Secret gives for its generated token, or zero.
	IssuedAt time.Time
	// SecondID is the second subscription that a connection Secret names, or empty.
	SecondID string

	// Rotate is true if a new token is to be generated. Lost is true if that is because the Secret has no usable token.
	Rotate, Lost bool
	// Unreadable is true if reading the Secret failed, so that the token may well exist.
	Unreadable bool
	// NoSecret is true if the API server has just answered that the Secret does not exist.
	NoSecret bool
	// Foreign is true if the connection Secret was another resource's when it was read.
	Foreign bool
	// SentBefore is true if this is the token that a legacy gateway last ignored.
	SentBefore bool
	// HoldsResumption is true if the spec resumes the subscription, and asks for a token that the gateway is known to
	// lack. The status alone would let the old token pass again.
	HoldsResumption bool
	// MayBeWithdrawn is true if the token is generated, and the gateway may have got a later token.
	MayBeWithdrawn bool
}

// Is reports whether a leak matches the token, in the form that this or an earlier release sent.
func (t Token) Is(l v1alpha1.Leak) bool {
	return leak.Matches(l, t.Value.Reveal()) || leak.Matches(l, t.Uncleaned.Reveal())
}

// Issued returns the time to publish a token with, which is zero unless the token is newly generated.
func (t Token) Issued(at time.Time) time.Time {
	if t.Rotate {
		return at
	}
	return time.Time{}
}

// A State says how the spec's token relates to the last applied token.
type State int

// The states of a token.
const (
	Unmanaged State = iota // There is no token to apply, and none is missing.
	Applied                // It is the last applied token.
	Changed                // It is known to differ.
	Unknown                // The last applied token is unknown.
	Missing                // The spec names a token that cannot be had.
)

// SameVersion reports whether two versions of a Secret are known and equal.
func SameVersion(a, b *v1alpha1.TokenVersion) bool { return a != nil && b != nil && *a == *b }

// A Key lets a token be compared with an earlier token without keeping either. The key never leaves
// this process, so that a token's MAC is worthless elsewhere.
type Key string

// NewKey returns a random key.
func NewKey() Key { return Key(rand.Text() + rand.Text()) }

// MAC returns the same bytes for the same value.
func (k Key) MAC(value gateway.Secret) []byte {
	h := hmac.New(sha256.New, []byte(k))
	_, _ = h.Write([]byte(value.Reveal()))
	return h.Sum(nil)
}

// Unpublished reports whether a phase has a new token that is yet to be published.
func Unpublished(p v1alpha1.ReplacementPhase) bool {
	return p == v1alpha1.ReplacementPropagating || p == v1alpha1.ReplacementRotating
}

// PublishedInSecond reports whether, in a phase of a replacement, the second subscription has the published token.
func PublishedInSecond(p v1alpha1.ReplacementPhase) bool {
	return p == v1alpha1.ReplacementBridging || p == v1alpha1.ReplacementRotating
}

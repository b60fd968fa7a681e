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

package secrets

import (
	"crypto/hmac"
	"encoding/json"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// A Ledger records which token the gateway has, because the gateway never returns a token. It has four stores:
//
//   - The annotation token-memory has the version of the Secret whose token a create has sent. It survives a
//     restore. On an in-place gateway, a later update of the subscription may have replaced that token.
//   - status.atProvider.token has the version of the Secret whose token the gateway accepted last. It wins over the
//     annotation. A restore loses it.
//   - The MAC of that token tells a new token from another edit of the Secret. A restart loses it.
//   - Trusted is true once this process has applied or verified the token. A restart loses it.
//
// Only these events set the stores, and only in memory. Their callers then store the resource. Status is also cleared
// with all of status.atProvider, by package kubestore: after a create, at a takeover, and when the resource loses its subscription.
//
//	event              annotation  status   MAC      trusted
//	Sending            set
//	Created            set                  set      yes
//	NotSent            removed
//	Accepted                       set      set      yes
//	Replaced           set         set
//	Republished                    set
//	Resume                         set
//	Inherited          set
//	Learnt                                  set
//	Verified                                         yes
//	OtherSubscription                       cleared  no
//	Unknown                        cleared  cleared  no
//	Unconfirm                      marked   cleared
//
// A lost first create leaves only the annotation of Sending. Once its subscription is found, OtherSubscription follows. A
// legacy gateway got no other token meanwhile, so the annotation stays. An in-place gateway may have got a repeated
// create with another token, so NotSent follows too, and the ledger is empty until an update sends the token.
//
// A replacement's create, lost or not, is no event. Its token is Accepted when it is published. If the resource then owns
// the new subscription, as on a legacy gateway, Replaced comes first, and all four stores have the new token. Otherwise
// the annotation keeps the token of the first create. A new plan under the same token is Replaced and Learnt.
//
// A takeover starts with four empty stores, after NotSent and OtherSubscription. If a restored connection Secret names
// the subscription, that Secret's token is Inherited if the spec has the same token, and otherwise Learnt. A generated
// token on a legacy gateway is Inherited without a resource version, so that it gets a token check. An import
// inherits nothing, and a successor gets the annotation and status with the subscription. Nothing is
// inherited if the token is younger than an in-place subscription's last update. If nothing is
// inherited, SentByProvider stays false, and only a token check or an update leads to Accepted.
type Ledger struct {
	cr     *v1alpha1.Subscription
	key    token.Key
	memory *ledgerMemory
}

type ledgerMemory struct {
	mac []byte
	// checksum is of the same token as mac, and may be stored.
	checksum string
	trusted  bool
	// latest is the last version that this process has put into status, and outdated are the few before it.
	latest   *v1alpha1.TokenVersion
	outdated []v1alpha1.TokenVersion
}

// Resume begins a reconcile. If a write of status has failed, it puts the latest version into status again. A spec
// that returns to the stored version would otherwise count as applied.
func (l Ledger) Resume() {
	if at := &l.cr.Status.AtProvider; at.Token != nil && slices.Contains(l.memory.outdated, *at.Token) {
		at.Token = l.memory.latest
	}
}

func (l Ledger) setStatus(version *v1alpha1.TokenVersion) {
	const maxOutdated = 4
	m, at := l.memory, &l.cr.Status.AtProvider
	if at.Token != nil && !token.SameVersion(at.Token, version) {
		m.outdated = append(m.outdated[max(len(m.outdated)+1-maxOutdated, 0):], *at.Token)
	}
	m.outdated = slices.DeleteFunc(m.outdated, func(v v1alpha1.TokenVersion) bool { return token.SameVersion(&v, version) })
	m.latest, at.Token, at.SeenToken = version, version, nil
}

// Sending is for a create that is about to be sent. A nil version changes nothing.
func (l Ledger) Sending(version *v1alpha1.TokenVersion) {
	if version != nil {
		raw, _ := json.Marshal(version) // A struct of strings always encodes.
		meta.AddAnnotations(l.cr, map[string]string{v1alpha1.AnnotationTokenMemory: string(raw)})
	}
}

// Created is for a create or an adoption that has proven its token. The runtime then stores the annotations, but not status.
func (l Ledger) Created(t token.Token) {
	l.Sending(t.Version)
	l.Learnt(t.Value)
	l.Verified()
}

// NotSent is for a subscription that is not known to have its token from a create of this resource. It returns the
// name of the annotation, for a caller that has to patch it away.
func (l Ledger) NotSent() (removed string) {
	meta.RemoveAnnotations(l.cr, v1alpha1.AnnotationTokenMemory)
	return v1alpha1.AnnotationTokenMemory
}

// Accepted is for a token that the gateway has accepted or confirmed, and that a version of its Secret holds.
func (l Ledger) Accepted(value gateway.Secret, version *v1alpha1.TokenVersion) {
	l.Learnt(value)
	l.Verified()
	l.setStatus(version)
}

// Replaced is for a new subscription that a replacement has created, and that the resource now owns.
func (l Ledger) Replaced(version *v1alpha1.TokenVersion) {
	l.Sending(version)
	l.Republished(version)
}

// Republished is for a later version of the Secret that still has the gateway's token.
func (l Ledger) Republished(version *v1alpha1.TokenVersion) { l.setStatus(version) }

// Inherited is for the spec's token, if a restored connection Secret shows that a predecessor has sent it.
func (l Ledger) Inherited(version *v1alpha1.TokenVersion) { l.Sending(version) }

// HandOver gives the annotation to a successor that has got the old resource's status. It returns the function to call
// when a connection Secret has got its new owner, and so a new version with the same token.
func HandOver(old, next *v1alpha1.Subscription) func(before, after *corev1.Secret) {
	l := Ledger{cr: next, memory: &ledgerMemory{}}
	l.NotSent()
	l.Inherited(Ledger{cr: old}.SentVersion())
	return func(before, after *corev1.Secret) {
		was, is := kubestore.VersionOf(before, kubestore.KeyToken), kubestore.VersionOf(after, kubestore.KeyToken)
		if token.SameVersion(next.Status.AtProvider.Token, was) {
			l.Republished(is)
		}
		noteNewVersion(next, was, is)
	}
}

// Learnt is for the value of the gateway's token, if this process has only read it, or could not publish it.
func (l Ledger) Learnt(value gateway.Secret) {
	l.memory.mac, l.memory.checksum = l.key.MAC(value), translate.Checksum(value)
}

// Verified records that the gateway still has the Secret's token.
func (l Ledger) Verified() { l.memory.trusted = true }

// OtherSubscription is for a resource that has got another subscription by a create, an adoption or a takeover.
func (l Ledger) OtherSubscription() { *l.memory = ledgerMemory{} }

// Unknown is for a subscription that may have any token.
func (l Ledger) Unknown() { *l.memory, l.cr.Status.AtProvider.Token = ledgerMemory{}, nil }

// Unconfirm is for a token that an update may have applied, if a legacy gateway may now have an earlier token. Status
// keeps the Secret without its resource version, so that no version counts as applied until the token is Accepted again.
func (l Ledger) Unconfirm() {
	l.memory.mac, l.memory.checksum = nil, ""
	if applied := l.cr.Status.AtProvider.Token; applied != nil {
		l.setStatus(&v1alpha1.TokenVersion{UID: applied.UID, Key: applied.Key})
	}
}

// IsUnconfirmed reports whether Unconfirm was the last event in status.
func (l Ledger) IsUnconfirmed() bool {
	applied := l.cr.Status.AtProvider.Token
	return applied != nil && applied.ResourceVersion == ""
}

// SentVersion returns the version in the annotation, or nil.
func (l Ledger) SentVersion() *v1alpha1.TokenVersion {
	v := &v1alpha1.TokenVersion{}
	if json.Unmarshal([]byte(l.cr.GetAnnotations()[v1alpha1.AnnotationTokenMemory]), v) != nil || v.UID == "" {
		return nil
	}
	return v
}

// SentByProvider reports whether this resource or its predecessor has given the subscription its token. Otherwise
// the only evidence for a user's token may be a token check's 409, which another subscription may have caused.
func (l Ledger) SentByProvider() bool { return l.SentVersion() != nil }

func (l Ledger) checksum() string { return l.memory.checksum }
func (l Ledger) hasMAC() bool     { return l.memory.mac != nil }
func (l Ledger) isTrusted() bool  { return l.memory.trusted }

func (l Ledger) matches(value gateway.Secret) bool { return hmac.Equal(l.memory.mac, l.key.MAC(value)) }

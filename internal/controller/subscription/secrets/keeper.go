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

// Package secrets reads a Subscription's token from its Secret, and publishes it in the connection Secret.
//
// The gateway never returns a token, so ledger.go records which token it has. evidence.go turns those records, and
// the answers from ask.go, into verdicts on the owned and the second subscription.
// Package leakguard has a worked example.
package secrets

import (
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/kubestore"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/remote"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/spec"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/token"
	"github.com/crossplane-contrib/provider-apiplatform/internal/controller/subscription/verdict"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/timing"
)

// A Keeper reads and publishes the token of one Subscription.
type Keeper struct {
	*remote.Env

	Ledger Ledger

	records kubestore.Writer
	key     token.Key
	pacer   *timing.Pacer
	memory  *Memory
}

// NewKeeper returns the keeper for one reconcile. All reconciles share the key and the pacer.
func NewKeeper(env *remote.Env, key token.Key, pacer *timing.Pacer, m *Memory) *Keeper {
	return &Keeper{Env: env, Ledger: Ledger{cr: env.CR, key: key, memory: &m.ledger}, records: kubestore.Writer{Env: env}, key: key, pacer: pacer, memory: m}
}

// A Memory identifies the tokens that a resource has sent, because the gateway never returns a token.
type Memory struct {
	turn timing.Turn

	ledger ledgerMemory
	asked  askMemory
	// ignored is the MAC of the last token that a legacy gateway ignored.
	ignored []byte
	// recalled is the MAC of the spec's token before the commit that diff previews. The provider never sets it.
	recalled []byte
	// withdrawn is true once this process has removed a withdrawn token from the connection Secret.
	withdrawn bool
	// checked is the version of the last usable token that was read. usesPlaceholder is true if that is a placeholder.
	checked         *v1alpha1.TokenVersion
	usesPlaceholder bool

	// secretState identifies the last content that PublishApplied wrote, so that an unchanged Secret is not read.
	secretState string
	// ignoredRotation is the last value of rotate-token that got the event RotationIgnored.
	ignoredRotation string
	// issuedAt is when this process last generated a token. issueTimeRead is true once it has
	// looked for that time in the connection Secret instead.
	issuedAt      time.Time
	issueTimeRead bool
}

// LastApplied returns the version of the Secret whose token was last applied, or nil.
func (k *Keeper) LastApplied(in spec.Inputs, live *gateway.Subscription) *v1alpha1.TokenVersion {
	switch {
	case k.CR.Status.AtProvider.Token != nil:
		return k.CR.Status.AtProvider.Token
	case live != nil && k.records.PendingHere(in):
		// It is unknown which of several creates took effect.
		return nil
	case live != nil && verdict.HistoryOf(live.CreatedAt, live, k.Gateway.UpdatesOnlyStatus()).Changed():
		// An update may have replaced the create's token, and a restore may have lost the status that recorded it.
		return nil
	}
	return k.Ledger.SentVersion()
}

// IsLastApplied reports whether a token that was just read is the last applied token.
func (k *Keeper) IsLastApplied(in spec.Inputs, live *gateway.Subscription, t token.Token) bool {
	return t.Value != "" && (token.SameVersion(k.LastApplied(in, live), t.Version) || k.Ledger.matches(t.Value))
}

// MarkIgnored remembers the token that a legacy gateway ignored, so that it is not sent again.
func (k *Keeper) MarkIgnored(t token.Token) { k.memory.ignored = k.key.MAC(t.Value) }

// Remember computes the MAC of the applied token after a restart. Without the MAC, it would take a create to
// find out whether the next edit of the Secret changed the token.
func (k *Keeper) Remember(ctx context.Context, t token.Token) {
	if k.Ledger.hasMAC() || t.State != token.Applied || spec.GeneratesToken(k.CR) {
		return
	}
	if read, err := k.Load(ctx, t); err == nil && token.SameVersion(read.Version, t.Version) && read.Uncleaned == read.Value {
		k.Ledger.Learnt(read.Value)
	}
}

// Recall learns the applied token from a Secret that still has it. It serves diff, which starts
// without a running provider's memory.
func (k *Keeper) Recall(ctx context.Context, kube client.Reader, cr *v1alpha1.Subscription) {
	t, err := ReadToken(ctx, kube, cr)
	if err != nil {
		return
	}
	at := cr.Status.AtProvider
	ignored := at.IgnoredUpdate != nil && at.IgnoredUpdate.Token != nil
	// After the gateway has ignored a token, recall only the ignored version of the Secret. A later version may have
	// the earlier token again, and needs a token check.
	if !ignored || token.SameVersion(at.IgnoredUpdate.Token, t.Version) {
		k.memory.recalled = k.key.MAC(t.Value)
	}
	if token.SameVersion(t.Version, at.Token) && t.Uncleaned == t.Value {
		k.Ledger.Learnt(t.Value)
		k.Ledger.Verified()
	} else if ignored && at.Token != nil {
		// A legacy gateway has ignored the Secret's token, so the applied token is still the published one.
		if published, _ := k.readCopy(ctx); published != "" {
			k.Ledger.Learnt(published)
		}
	}
}

// Inherit records the spec's token as the last applied token, if the restored Secret has that token. If the
// restored Secret has another token, the spec's token is a new token.
func (k *Keeper) Inherit(ctx context.Context, r kubestore.RestoredSecret, live *gateway.Subscription) error {
	if k.Gateway.UpdatesToken() && k.CR.Status.Replacement == nil && r.IssuedAt().After(verdict.LastChange(live, false)) {
		// The token came with an update that the gateway may have lost, in a restore of its database.
		return nil
	}
	t, err := ReadToken(ctx, k.Kube, k.CR)
	if err != nil || r.Token() == "" {
		return err
	}
	sameToken := t.Problem == nil && (t.Value == r.Token() || t.Uncleaned == r.Token())
	switch {
	case !sameToken:
		k.Ledger.Learnt(r.Token())
	case spec.GeneratesToken(k.CR) && k.Gateway.UpdatesOnlyStatus() && k.MayAsk():
		// A user may have overwritten the generated token, which a legacy gateway ignores. Without a resource
		// version the Secret counts as edited, and so gets a token check, as after the restore of a backup.
		k.Ledger.Inherited(&v1alpha1.TokenVersion{UID: t.Version.UID, Key: t.Version.Key})
	default:
		k.Ledger.Inherited(t.Version)
	}
	return nil
}

// NoteInDoubt makes the resource unready if a failed request, which would have disabled the published token,
// may have been carried out. Other failed requests leave Ready as it is.
func (k *Keeper) NoteInDoubt(err error) {
	if gateway.MayHaveBeenApplied(err) {
		k.Found.Unready = "a request to replace the token or plan failed, but may have taken effect; the gateway may refuse the published token until the provider has repeated that request"
	}
}

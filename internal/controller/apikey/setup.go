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

// Package apikey reconciles ApiKeys. The kind has its own life cycle, because a key's name is unique only
// within its parent, and a POST overwrites an existing key. Each status field is written in one file:
//
//	locate.go      finds the keys, and decides who owns them
//	selector.go    keeps a selector from taking the key to another URL; writes apiAddress
//	moves.go       follows the provider config to another endpoint; writes that endpoint while there is no key
//	keys.go        says which key has which value
//	observe.go     plans the next step
//	create.go      plans the create or import of a key
//	follow.go      moves a key from a soft-deleted API to the renamed API
//	status.go      writes the fields not named below, and clears or restores all of them
//	value.go       reads the desired value from the Secrets
//	ended.go       removes leaked and withdrawn values from the connection Secret
//	publish.go     writes the connection Secret; writes valueChecksum, handledRotation and pastRotations
//	secretname.go  moves the values to a renamed connection Secret
//	rotate.go      times a rotation; writes nextRotationAt, pending and retiring
//	expiry.go      ends access (excluded.go does so in an excluded namespace)
//	named.go       withdraws a key that status does not show; writes accessCheck, which a POST reopens
//	leak.go        ends leaked values; writes the states in leaks
//	stale.go       repairs the names that the router ignores; writes stale
//	write.go       sends a step; has persist set expiryChanging, which the next observation clears
//	taken.go       keeps the old value if the new value is taken, unless keys swap their values
//	delete.go      deletes keys, and ends a new key at the router with a placeholder; writes deletedEarly
//	renamed.go     has this kind's part in a rename; writes suspendedByRename
//	formerowners.go  recognises the keys of a former owner, and rewrites their records; writes formerOwners
//	conditions.go  sets the conditions
package apikey

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/record"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/timing"
)

type apiKey = *v1alpha1.ApiKey

const (
	noun = "API key"
	// indexOwns finds ApiKeys by the endpoint and key in their status.
	indexOwns = "apikey.owns"
)

// A controller is the state that all reconciles of ApiKeys share.
type controller struct {
	// creating has the IDs for which a create is in progress.
	creating sync.Map
	waiters  waiters
	pacer    *timing.Pacer
	rename   rename
}

// A memory carries the state of one ApiKey from reconcile to reconcile. A restart loses it.
type memory struct {
	// lostPost is the time until which an unanswered POST of Update may still create a key.
	lostPost time.Time
	// tryFailed is true if the last tryValue got a 500.
	tryFailed bool
	// noHolder is true once the gateway had no room for a holder with a new record.
	noHolder bool
	// announced is the due time of the last expiry warning, so that each is sent once.
	announced time.Time
	turn      timing.Turn
}

// An external is the client for one reconcile.
type external struct {
	rules.Env

	*controller
	*memory

	// cr is the resource, which Crossplane also passes to each method.
	cr apiKey
	// next is the result of Observe, which Crossplane has no way to pass on.
	next step
	// found is the input of finish, which sets the conditions.
	found findings
	// refused is true while the connection Secret has a value that the gateway does not accept.
	refused bool
	// hasEnded is true if the last read of the keys has shown that a suspension or an expiry is complete.
	hasEnded bool
	// reportedTokenLost is true once this reconcile has removed a restored value, and said so.
	reportedTokenLost bool
	// deletesLeak is true once this reconcile has found a key with a leaked value.
	deletesLeak bool
	// parentIgnoresKeys is true if the resource of the parent asks for no key.
	parentIgnoresKeys bool

	// awaitsPredecessor is true while another ApiKey may hand over to this one.
	awaitsPredecessor bool
}

// Setup adds a controller for ApiKeys.
func Setup(mgr ctrl.Manager, o scheduling.Options) error {
	k := Kind(mgr.GetClient())
	k.Export = o.Metrics.ExportKeyDeadlines
	return k.Setup(mgr, o)
}

// Kind returns what the manager needs to run the ApiKey controller.
func Kind(kube client.Client) *scheduling.Kind[*v1alpha1.ApiKey] {
	c := &controller{pacer: timing.NewPacer(), waiters: waiters{byUID: map[types.UID]waiter{}}}
	k := &scheduling.Kind[apiKey]{
		GroupVersionKind: v1alpha1.ApiKeyGroupVersionKind,
		New:              func() apiKey { return &v1alpha1.ApiKey{} },
		NewList:          func() resource.ManagedList { return &v1alpha1.ApiKeyList{} },
		Client: func(ctx context.Context, cr apiKey, env scheduling.Environment) (managed.TypedExternalClient[apiKey], error) {
			return c.connect(ctx, cr, env)
		},
		MayOwn: func(cr apiKey) bool { return cr.Status.Deployed || record.MayOwn(cr, nil) },
		Due:    dueTimes,
		Leaks:  func(cr apiKey) *[]v1alpha1.Leak { return &cr.Status.Leaks },
		Composable: &scheduling.Composable[apiKey]{
			SetGrant: func(cr apiKey, g *v1alpha1.ProductGrant) { cr.Status.Grant = g },
		},
		Close: c.closeExcluded,
		Secrets: func(cr apiKey) []string {
			names := append([]string{connectionsecret.Name(cr), connectionsecret.NameInSpec(cr)}, connectionsecret.AllFormer(cr)...)
			if ref := cr.Spec.ForProvider.APIKeySecretRef; ref != nil {
				return append(names, ref.Name)
			}
			return names
		},
		// Deleting or replacing any key may free a name, a value or quota, so it wakes all ApiKeys whose problem has one of these reasons.
		Occupies: func(cr apiKey) scheduling.UniqueValues {
			at := cr.Status.AtProvider
			if at.ID == "" {
				return nil
			}
			return scheduling.UniqueValues{string(v1alpha1.ReasonConflict): fmt.Sprint(at.ID, at.CreationStamp), string(v1alpha1.ReasonQuotaExceeded): at.ID}
		},
		Index: func(ctx context.Context, indexer client.FieldIndexer) error {
			return indexer.IndexField(ctx, &v1alpha1.ApiKey{}, indexOwns, func(o client.Object) []string {
				if cr, ok := o.(apiKey); ok && cr.Status.Deployed {
					return []string{cr.Status.AtProvider.Endpoint + idInStatus(cr).String()}
				}
				return nil
			})
		},
	}
	c.rename = newRename(k)
	c.rename.Setup(kube)
	for _, r := range parentReferences {
		rules.AddReferences(k, kube, r)
	}
	rules.WakeObservers(k, kube)
	return k
}

func (c *controller) connect(ctx context.Context, cr apiKey, given scheduling.Environment) (*external, error) {
	uid := cr.UID
	given.Memory.WhenGone("waiters", func() { c.waiters.forget(uid) })
	env, err := rules.NewEnv(ctx, given)
	return &external{Env: env, controller: c, memory: scheduling.Recall[memory](given.Memory), cr: cr}, err
}

// Disconnect does nothing: connections are shared.
func (*external) Disconnect(context.Context) error { return nil }

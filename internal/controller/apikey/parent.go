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

package apikey

import (
	"cmp"
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// parentReferences maps each kind of parent to the reference that resolves it.
var parentReferences = referencesToParents()

func referencesToParents() map[string]rules.Reference[apiKey] {
	all := map[string]rules.Reference[apiKey]{}
	for _, parent := range rules.KindsThatAre[v1alpha1.KeyParent]() {
		all[parent.Kind] = rules.Reference[apiKey]{
			GroupVersionKind: parent.GroupVersionKind, New: parent.New, NewList: parent.NewList,
			NameOrSelector: func(cr apiKey) (*v1alpha1.Reference, *v1alpha1.Selector) {
				if p := cr.Spec.ForProvider.Parent; p.Kind == parent.Kind {
					return p.IDRef, p.IDSelector
				}
				return nil, nil
			},
		}
	}
	return all
}

// statusOfParent says where a parent is deployed. It is empty for nil.
func statusOfParent(parent client.Object) v1alpha1.CommonStatus {
	if mg, ok := parent.(v1alpha1.Managed); ok {
		return mg.CommonStatus()
	}
	return v1alpha1.CommonStatus{}
}

// A resolvedParent is the parent that a spec names.
type resolvedParent struct {
	gateway.APIKeyParent

	// problem is set while a reference leads nowhere. The handle is then the recorded one, if any.
	problem *rules.Problem
	// awaited is the handle that the parent's resource asks for, while that resource is not deployed.
	awaited string
	// note is the message of the condition Applied.
	note string
	// refusal is set if a selector has chosen a parent that the key must not open. Otherwise address is where
	// the gateway serves the selector's choice.
	refusal *rules.Problem
	address string
}

func (e *external) resolveParent(ctx context.Context, l location) (resolvedParent, error) {
	spec := e.cr.Spec.ForProvider.Parent
	p := resolvedParent{APIKeyParent: gateway.APIKeyParent{Kind: gateway.Kind(spec.Kind)}}
	if spec.ID != nil {
		p.Handle = *spec.ID
		return p, nil
	}
	if recorded := l.id.Parent; recorded.Kind == p.Kind {
		p.Handle = recorded.Handle
	}
	mg, issued, err := e.chooseParent(ctx, l)
	const reason = v1alpha1.ReasonParentMissing
	message, isUnsupported := unsupported(mg)
	switch at := statusOfParent(mg); {
	case mg == nil && spec.IDRef != nil:
		p.problem = rules.Problemf(reason, "spec.forProvider.parent.idRef names %s %q, which the provider does not find in namespace %q; for an API of another namespace, replace idRef by id with its handle. Otherwise correct the name or parent.kind, or create it", spec.Kind, spec.IDRef.Name, e.cr.GetNamespace())
	case mg == nil:
		p.problem = rules.Problemf(reason, "spec.forProvider.parent.idSelector matches no %s in namespace %q; create a matching %[1]s, or correct the selector or parent.kind", spec.Kind, e.cr.GetNamespace())
	case isUnsupported:
		p.problem = &rules.Problem{Reason: v1alpha1.ReasonKindUnsupported, Message: message}
	case at.ID == "":
		p.awaited = cmp.Or(meta.GetExternalName(mg), mg.GetName())
		p.problem = rules.Problemf(reason, "waiting for %s %q to be deployed; see its condition Applied", spec.Kind, mg.GetName())
	case !e.Target.Matches(at.Endpoint, at.GatewayID):
		p.problem = rules.Problemf(reason, "%s %q is not deployed on the gateway at %s, which this ApiKey uses; give both a provider config with the same endpoint", spec.Kind, mg.GetName(), e.Target.Endpoint)
	default:
		p.address, p.refusal = e.judgeChoice(issued, at)
		if p.Handle = at.ID; !translate.AsksForKey(mg) {
			e.parentIgnoresKeys = true
			p.note = fmt.Sprintf("%s %q does not ask callers for a key; add the policy api-key-auth to its spec", spec.Kind, mg.GetName())
		}
	}
	return p, err
}

// pollsPerParentRead limits the reads of a parent whose changes no resource reports. Its keys share them.
const pollsPerParentRead = 10

// callDetails returns the keys of a connection Secret that say how to call the parent. They come from the
// gateway, because the parent's spec may have an edit that is not applied.
func (e *external) callDetails(ctx context.Context, s step) (map[string][]byte, error) {
	call, err := e.Gateway.KeyCall(ctx, s.id.Parent, pollsPerParentRead*e.Options.PollInterval)
	isFirst := s.value.stored(keyHeader) == "" && s.value.annotatedTime(v1alpha1.AnnotationTokenIssuedAt).IsZero()
	if err != nil && isFirst && !gateway.IsHidden(err) {
		// The key must not become Ready before its Secret is enough for a call.
		return nil, rules.Unavailable(err)
	}
	if err != nil {
		// The Secret keeps these keys until the next poll, and still gets a new value.
		scheduling.KeepPolling(ctx)
		return map[string][]byte{}, nil //nolint:nilerr // The error must not hold up a rotation.
	}
	return map[string][]byte{keyAPIURL: []byte(connectionsecret.APIURL(e.Gateway.InvocationURL(), call.Path)), keyHeader: []byte(call.Header), keyValuePrefix: []byte(call.ValuePrefix)}, nil
}

// followParent updates only the call details, for consumers who go on using the published value while the
// ApiKey's own edit is not applied.
func (e *external) followParent(ctx context.Context, s step) {
	if s.value.stored(keyValue) == "" || !metav1.IsControlledBy(s.value.connection, e.cr) {
		return
	}
	details, err := e.callDetails(ctx, s)
	if err != nil {
		return // The first publication reads the parent again.
	}
	c := connectionsecret.Change{Data: details}
	written, err := connectionsecret.Write(ctx, e.Kube, e.cr, v1alpha1.ApiKeyGroupVersionKind, s.value.connection, c)
	if err != nil {
		scheduling.KeepPolling(ctx) // An error would hold up the end of an old value.
		return
	}
	*s.value.connection = *written // The step's next write would conflict with this one.
}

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

package lifecycle

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// words are the names that messages use for a kind.
type words struct {
	// noun names the gateway's object, and kind the managed resource.
	noun, kind string
	nameField  string
	reader     remedy.Reader
	// exclusive is true if the provider config's ownership is Exclusive.
	exclusive bool
	// holder is the name of the resource that owns the object, if it is in the same namespace. An owner in
	// another namespace is never named, because it may be another tenant.
	holder string
	// productRemedy is the result of rules.Env.ProductRemedy for the holder.
	productRemedy string
	// otherCluster is the result of rules.Env.OtherCluster for the owner of the object.
	otherCluster string
	// unconfirmed is true if status names no object, so that the baseline may be from another resource.
	unconfirmed bool
}

func (w words) byHolder() string {
	if w.holder == "" {
		return ""
	}
	return fmt.Sprintf(" by %s %q in the same namespace", w.kind, w.holder)
}

// copiedBaseline is for a resource whose baseline names another resource's object. The name in its spec may well be free.
func (w words) copiedBaseline(id string) string {
	return fmt.Sprintf("the annotation %s names the %s %q, which is already owned%s, as after copying a manifest from kubectl get; "+
		"remove that annotation and crossplane.io/external-name to create a new %[2]s, or delete this %[5]s", v1alpha1.AnnotationBaseline, w.noun, id, w.byHolder(), w.kind)
}

func (w words) notObservable(key string) string {
	return fmt.Sprintf("the gateway has no %s %q, or another resource owns it; check the spec and the annotation crossplane.io/external-name%s", w.noun, key, remedy.IfObservedIsOwned(w.kind))
}

func (w words) notCreatable(key string) string {
	return fmt.Sprintf("the gateway has no %s %q; add Create to spec.managementPolicies to have it created", w.noun, key)
}

func (w words) otherCreatePending() string {
	return fmt.Sprintf("waiting for an earlier create with another %s or endpoint: its response was lost, and it may still take effect", w.nameField)
}

func (w words) gatewayChanged() string { return rules.GatewayChanged(w.noun).Message }

func (w words) externalNameChanged(from, to string) string {
	return w.orCopied(fmt.Sprintf("the annotation crossplane.io/external-name cannot be changed from %q to %q once the %s exists; restore the annotation, or %s", from, to, w.noun, remedy.Recreate(w.kind)))
}

// orCopied adds the advice for a resource whose records may be those of another resource.
func (w words) orCopied(message string) string {
	if w.unconfirmed {
		message += ". If this manifest was copied from kubectl get, remove the annotation " + v1alpha1.AnnotationBaseline + " instead"
	}
	return message
}

func (w words) handleTaken(handle string) string {
	if w.otherCluster != "" && w.holder == "" {
		return fmt.Sprintf("the handle %q is taken at the gateway by the cluster %.80q; %s", handle, w.otherCluster, w.reader.OwnedByCluster(w.noun))
	}
	return fmt.Sprintf("the handle %q is taken at the gateway%s; %s", handle, w.byHolder(), cmp.Or(w.productRemedy, w.reader.HandleTaken(w.noun, w.kind, w.holder != "")))
}

func (w words) softDeletedElsewhere(handle, address string) string {
	return fmt.Sprintf("the gateway has the soft-deleted %s %q, whose tokens and keys were issued for %q, and this spec has another context or other hosts; %s",
		w.noun, handle, strings.TrimPrefix(address, "*"), w.reader.SoftDeletedElsewhere(gateway.APIKeyParent{Kind: gateway.Kind(w.kind), Handle: handle}))
}

func (w words) takeoverNeedsUpdate(handle string) string {
	return fmt.Sprintf("the %[1]s %[2]q at the gateway has another owner, and a takeover has to update the %[1]s to change its owner annotation; add Update to spec.managementPolicies, or choose another handle with the annotation crossplane.io/external-name", w.noun, handle)
}

func (w words) formerOwner(handle string) string {
	return fmt.Sprintf("the %s %q at the gateway still has the owner annotation from before its resource moved to another cluster or namespace, or before --cluster-id changed; %s",
		w.noun, handle, w.reader.FormerOwner(w.noun))
}

func (w words) takenOver(handle string) string {
	owner := "another owner"
	if w.otherCluster != "" {
		owner = fmt.Sprintf("the cluster %.80q", w.otherCluster)
	}
	return owner + fmt.Sprintf(" has taken over the %s %q at the gateway; %s", w.noun, handle, w.reader.TakenOver())
}

func (w words) takenAtOtherGateway(handle string) string {
	return fmt.Sprintf("the provider config now leads to another gateway, where the %[1]s %[2]q has another owner; restore the endpoint, "+
		"or set the provider config's annotation apiplatform.crossplane.io/accept-gateway to the new endpoint", w.noun, handle)
}

// notImportable returns the same message whether the object is missing, has another name or has another
// owner, so that a tenant cannot probe for other tenants' objects.
func (w words) notImportable(id, name string) string {
	return fmt.Sprintf("cannot import the %[1]s with the ID %[2]q and the name %[3]q: the gateway has no such %[1]s, or another resource owns it; if you have renamed a resource, delete the old one, which hands the %[1]s over. If another namespace manages the %[1]s, remove this resource and name the %[1]s by spec.forProvider.subscriptionPlanName in your Subscriptions, or export again, which does so. Otherwise correct %[4]s or the annotation crossplane.io/external-name, or remove the annotation to have a %[1]s created", w.noun, id, name, w.nameField)
}

func (w words) nameTaken(name string) string {
	return fmt.Sprintf("the %s name %q is taken at the gateway%s; %s", w.noun, name, w.byHolder(), w.reader.PlanNameTaken(!w.exclusive && w.holder == ""))
}

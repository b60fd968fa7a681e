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

package remedy

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/shell"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// These are the remedies of the kinds with a handle. noun names the gateway's object, and kind its managed resource.

// ObserveFirst says how an object with callers outlives the resource that manages it.
func ObserveFirst(kind string) string {
	return fmt.Sprintf("set that %s's spec.managementPolicies to [Observe] before you delete it, or its calls end", kind)
}

// OfferExisting says how a product gets an API that the gateway has, and that a plain RestApi may manage.
func OfferExisting() string {
	return "To offer the existing API, set externalName to its handle and adoptionPolicy to Takeover. If a RestApi manages it, " + ObserveFirst(v1alpha1.RestApiKind)
}

// HandleTaken is for a handle that another object has. isManaged is true if a resource of the reader's namespace
// manages that object. Otherwise the advice does not depend on who has it, so that a tenant learns only that it is taken.
func (r Reader) HandleTaken(noun, kind string, isManaged bool) string {
	const other = "choose another one with the annotation crossplane.io/external-name, give this object another name, or "
	takeover := fmt.Sprintf(". If no resource in this cluster manages the %s, spec.adoptionPolicy: Takeover replaces it with this spec", noun)
	switch {
	case r == OfComposite:
		return "for a second API, give the entry of spec.apis another name, and no externalName. " + OfferExisting()
	case isManaged:
		return fmt.Sprintf("%sdelete the %s that this object replaces, which passes the %s on if both have the same provider config", other, kind, noun)
	case gateway.Kind(kind).HasCredentials():
		return fmt.Sprintf("%sreplace the %s that has the handle: %s%s", other, kind, ObserveFirst(kind), takeover)
	}
	return fmt.Sprintf("%sdelete the %s that this object replaces%s", other, kind, takeover)
}

// DisplayNameTaken is for a display name and version that an artifact with another handle has.
func (r Reader) DisplayNameTaken(kind string) string {
	if r == OfComposite {
		return "for a second API, change the displayName or the version, and use another context. " + OfferExisting()
	}
	advice := "change the displayName or the version, or set the annotation crossplane.io/external-name to that object's handle if this resource is to replace or import it"
	if gateway.Kind(kind).HasCredentials() {
		advice += fmt.Sprintf(". Another %s of this namespace and provider config then passes it on when it is deleted. "+
			"If any other manages it, also set spec.adoptionPolicy to Takeover, and %s", kind, ObserveFirst(kind))
	}
	return advice
}

// HeldByProduct is for a conflict with the RestApi of a product. It returns "" for any other holder. The usual remedies
// fail there, because the product undoes each edit of its RestApi.
func (r Reader) HeldByProduct(holder *v1alpha1.RestApi) string {
	product := holder.GetLabels()[grant.LabelProduct]
	api, isComposed := strings.CutPrefix(holder.GetName(), product+".")
	if !isComposed {
		return ""
	}
	remove := fmt.Sprintf("take API %q out of APIProduct %q", api, product)
	if grant.KeepsWhileUsed(holder) {
		remove += ", or delete that product"
	}
	list := shell.Command("kubectl apiplatform access list -n %s --product %s --api %s", holder.GetNamespace(), product, api)
	// Most conflicts are no move, so the harmless way out comes first.
	return fmt.Sprintf("to serve both, give this one its own handle, displayName, and context or host. To move the API here with its subscriptions and keys, set %s to %q, and then %s. "+
		"The API moves once no APIAccess uses it, and no Subscription refers to RestApi %q. List its accesses with %s",
		r.handleField(), cmp.Or(holder.Status.AtProvider.ID, meta.GetExternalName(holder)), remove, holder.GetName(), list)
}

// KeptAPI ends the wait of a product's deleted RestApi whose API still has callers. No composite resource undoes an
// edit of that RestApi, so both readers get the same words. The first and the last way create nothing, and so work
// in a Terminating namespace.
func KeptAPI(api metav1.Object, handle string) string {
	return fmt.Sprintf("to keep the API without a resource, set spec.managementPolicies of RestApi %q to [Observe]. "+
		"If the namespace stays, you can instead give the handle %q to another RestApi there, or to a product's API as its externalName. "+
		"To delete the API and end every token and key for good, run %s", api.GetName(), handle,
		shell.Command("kubectl annotate gwapi %s -n %s --overwrite %s=true", api.GetName(), api.GetNamespace(), v1alpha1.AnnotationDeleteCredentials))
}

// LostHandle is for an object that an earlier resource of the same name has made under another handle.
func (r Reader) LostHandle() string {
	return fmt.Sprintf("set %s to that handle to manage it again", r.handleField())
}

// InvalidHandle is for a handle that the gateway cannot use.
func (r Reader) InvalidHandle() string {
	return r.choose("set the annotation crossplane.io/external-name to a valid handle",
		"apply the product once without this API's externalName, because that field cannot be edited. Then apply the product again with a valid handle as externalName")
}

// OwnedByCluster is for a handle whose object another cluster manages.
func (r Reader) OwnedByCluster(noun string) string {
	return fmt.Sprintf("to manage the %s from here, stop the provider of that cluster and set %s to Takeover, or choose another handle with %s", noun, r.adoptionField(), r.handleField())
}

// FormerOwner is for an object whose owner annotation names the resource as it was before a move.
func (r Reader) FormerOwner(noun string) string {
	return fmt.Sprintf("set %[2]s to Takeover to manage the %[1]s from here, or run the provider with the --cluster-id that the %[1]s's annotation %[3]s begins with",
		noun, r.adoptionField(), v1alpha1.AnnotationOwner)
}

// TakenOver asks the reader to remove the baseline by hand. If Takeover alone were enough, two clusters would
// take the object from each other for ever.
func (r Reader) TakenOver() string {
	return fmt.Sprintf("to take it back, set %s to Takeover and remove the annotation %s of %s", r.adoptionField(), v1alpha1.AnnotationBaseline, r.choose("this object", "its RestApi"))
}

// Recreate is the last resort after a change of an immutable field.
func Recreate(kind string) string {
	const another = "delete this object and create another one"
	const observe = ". The deletion locks its callers out, unless you first set spec.managementPolicies to [Observe]"
	switch k := gateway.Kind(kind); {
	case k == gateway.KindAPIKey:
		// An orphaned key would go on working, out of reach of a suspension.
		return rename(kind) + "That keeps the key"
	case k.HasCredentials():
		return another + observe
	}
	return another
}

func rename(kind string) string {
	return "rename the " + kind + ": apply a copy with a new name, the new value, the same Secrets and no external-name, and then delete this one. "
}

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

package convert

import (
	"cmp"
	"fmt"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/input"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func (o *object) draft() draft {
	switch o.kind {
	case gateway.KindSubscriptionPlan:
		return draft{forProvider: o.copySpec(), externalName: o.id}
	case gateway.KindSubscription:
		return o.subscription()
	case gateway.KindAPIKey:
		return o.apiKey()
	case gateway.KindCertificate:
		return o.certificate()
	case gateway.KindManagedSecret:
		return o.managedSecret()
	default:
		return o.artifact()
	}
}

// artifact covers the kinds whose fields are the gateway's, apart from references.
func (o *object) artifact() draft {
	d := draft{externalName: o.handle}
	if listed := input.Field(o.spec, "providers"); o.kind == gateway.KindLLMProxy && !input.IsNull(listed) {
		d.forProvider = o.copySpec("providers")
		o.foldProviders(d.forProvider, listed)
	} else {
		d.forProvider = o.copySpec()
	}
	d.forProvider = o.referToCertificates(d.forProvider)
	o.refer(d.forProvider, "template", gateway.KindLLMProviderTemplate)
	more, _ := d.forProvider["additionalProviders"].([]any)
	for _, provider := range append([]any{d.forProvider["provider"]}, more...) {
		if provider, ok := provider.(fields); ok {
			o.refer(provider, "id", gateway.KindLLMProvider)
		}
	}
	if d.forProvider["managedBy"] == "wso2" {
		d.observeOnly = true
		o.warn(o.path("managedBy"), "marks a built-in template, which can only be observed")
	}
	return d
}

// foldProviders writes the gateway's list providers as provider and additionalProviders, which mean the same.
func (o *object) foldProviders(forProvider fields, listed *yaml.Node) {
	path := o.path("providers")
	if forProvider["provider"] != nil || forProvider["additionalProviders"] != nil {
		o.refuse(path, "cannot stand beside provider or additionalProviders; remove one of the two forms")
		return
	}
	var primary, others []any
	for i, entry := range listed.Content {
		if listed.Kind != yaml.SequenceNode {
			break
		}
		provider := o.copyFields(entry, o.schema().Properties["provider"], fmt.Sprintf("%s[%d]", path, i), "alias", "isPrimary")
		if alias := textOf(entry, "alias"); alias != "" {
			provider["as"] = alias
		}
		if flag := input.Field(entry, "isPrimary"); !input.IsNull(flag) && input.Value(flag, input.YAML11) == any(true) {
			primary = append(primary, provider)
		} else {
			others = append(others, provider)
		}
	}
	if len(primary) != 1 {
		o.refuse(path, "must be a list in which exactly one entry has isPrimary: true; mark the default provider")
		return
	}
	if forProvider["provider"] = primary[0]; len(others) > 0 {
		forProvider["additionalProviders"] = others
	}
	o.note(path, "is written as provider and additionalProviders")
}

// refer replaces a handle with a reference, if the object with that handle was converted too.
func (o *object) refer(parent fields, field string, kind gateway.Kind) {
	handle, _ := parent[field].(string)
	if ref := o.reference(kind, handle); ref != nil {
		delete(parent, field)
		parent[field+"Ref"] = ref
	}
}

func (o *object) subscription() draft {
	except := []string{"apiId", "subscriptionPlanId", "subscriptionToken"}
	if stem(o.text("status")) == stem(gateway.SubscriptionActive) {
		// Without the field, an import keeps the gateway's status, and a new subscription is active.
		except = append(except, "status")
		o.note(o.path("status"), "is dropped, because applying ACTIVE would undo a revocation at the gateway or by kubectl")
	}
	d := draft{forProvider: o.copySpec(except...), externalName: o.id}
	api := gateway.ParseAPIName(o.api)
	if d.forProvider["apiId"] = api.Handle; api.Kind != gateway.KindRestAPI {
		d.forProvider["apiKind"] = string(api.Kind)
	}
	o.refer(d.forProvider, "apiId", api.Kind)
	if !o.batch.create {
		// The external name has the ID, which a legacy gateway did not take from externalRefId.
		if requested := o.text("externalRefId"); requested != "" && requested != o.id {
			o.note(o.path("externalRefId"), "is dropped, because the gateway chose another ID")
		}
		delete(d.forProvider, "externalRefId")
	}

	switch text, plan := o.text("subscriptionPlanId"), o.plan(); {
	case text == "":
	case plan != nil && len(plan.resources) > 0 && plan.namespace == o.namespace:
		d.forProvider["subscriptionPlanIdRef"] = fields{"name": plan.name}
	case plan != nil:
		d.forProvider["subscriptionPlanName"] = plan.planName()
	case o.namesPlanResource():
		d.forProvider["subscriptionPlanIdRef"] = fields{"name": text}
		o.warn(o.path("subscriptionPlanId"), "names the SubscriptionPlan %q, which is not in the input; convert that plan too", text)
	default:
		d.forProvider["subscriptionPlanId"] = text
	}

	switch ref := o.secretRef(o.spec, o.path(""), "subscriptionToken", "token"); {
	case ref != nil:
		d.forProvider["subscriptionTokenSecretRef"] = ref
	case o.batch.create:
		// The gateway refuses a second subscription only if it has the same token.
		o.refuse(o.path("subscriptionToken"), "is missing, so a new subscription could duplicate an existing one; add the token")
	case o.batch.manage:
		d.observeOnly = true
		o.warn(o.path("subscriptionToken"), "is missing, so the subscription is only observed; add the token to manage it")
	}
	return d
}

func (o *object) apiKey() draft {
	d := draft{forProvider: o.copySpec("parentRef", "apiKey", "displayName", "maskedApiKey", "externalRefId"), externalName: o.handle}
	for _, field := range []string{"displayName", "maskedApiKey"} {
		if o.text(field) != "" {
			o.note(o.path(field), "is dropped, because the gateway does not use it")
		}
	}
	if o.text("externalRefId") != "" {
		o.warn(o.path("externalRefId"), "is dropped, and a managed key has the provider's own record in that field; check that no other system reads it at the gateway")
	}
	o.dropOthers(input.Field(o.spec, "parentRef"), o.path("parentRef"), "kind", "name")
	if o.text("parentRef", "name") == "" {
		o.refuse(o.path("parentRef.name"), "is missing; set it to the handle of the key's API")
	}
	// The ap CLI knows only keys of APIs.
	kind := o.spell(cmp.Or(o.text("parentRef", "kind"), v1alpha1.RestApiKind), o.schema().Properties["parent"].Properties["kind"], o.path("parentRef.kind"))
	o.id = inventory.KeyID(gateway.APIKeyParent{Kind: gateway.Kind(kind), Handle: o.text("parentRef", "name")}, o.handle)
	parent := fields{"kind": kind, "id": o.text("parentRef", "name")}
	o.refer(parent, "id", gateway.Kind(kind))
	d.forProvider["parent"] = parent
	if !translate.IsAPIKeyName(o.handle) {
		o.refuse("metadata.name", "must be 3 to 63 lower-case letters and digits, with single hyphens or underscores between them")
	}

	if d.forProvider["expiresIn"] != nil && d.forProvider["expiresAt"] != nil {
		delete(d.forProvider, "expiresIn")
		o.note(o.path("expiresIn"), "is dropped, because the gateway prefers expiresAt")
	}

	if value, ok := literalOf(input.Field(o.spec, "apiKey")); ok {
		if err := translate.CheckAPIKeyValue(strings.TrimSpace(value)); err != nil {
			o.refuse(o.path("apiKey"), "cannot be used: %s", err)
		} else if o.batch.create && translate.CheckAPIKeyLength(strings.TrimSpace(value)) != nil {
			o.note(o.path("apiKey"), "does not have the 36 to 128 characters of a new key; to keep it for its callers, give the ApiKey the annotation crossplane.io/external-name: %s", o.handle)
		}
	}
	switch ref := o.secretRef(o.spec, o.path(""), "apiKey", v1alpha1.DefaultAPIKeyKey); {
	case ref != nil:
		d.forProvider["apiKeySecretRef"] = ref
	case o.batch.create:
		d.connectionSecret = o.secretName()
	default:
		d.observeOnly = true
		o.warn(o.path("apiKey"), "is missing, and the gateway never shows a key again, so the key can only be observed; add the value to manage it")
	}
	return d
}

func (o *object) managedSecret() draft {
	d := draft{forProvider: o.copySpec("value"), externalName: o.handle}
	if ref := o.secretRef(o.spec, o.path(""), "value", "value"); ref != nil {
		d.forProvider["valueSecretRef"] = ref
	} else {
		d.observeOnly = true
		o.warn(o.path("value"), "is missing, so the secret can only be observed; add the value to manage it")
	}
	return d
}

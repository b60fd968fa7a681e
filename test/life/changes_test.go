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

package life

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
)

// This file has the changes that a commit is made of.

// A draft is a commit, with what its author asks for.
type draft struct {
	*repository

	next revision
	// mistaken is true if the commit has a mistake. Such a commit is always reverted.
	mistaken bool
	// disturbed has the roles whose calls may fail while the commit arrives.
	disturbed map[string]bool
	// rotated and leaked have the callers whose value the commit ends in that way.
	rotated, leaked map[string]bool
	// misled has the callers whose reference leads to another caller's API.
	misled map[string]bool
	// before is a revision that is pushed just before the commit, or nil.
	before *revision
}

func (r *repository) newDraft() *draft {
	return &draft{repository: r, next: r.head.clone(), disturbed: map[string]bool{}, rotated: map[string]bool{}, leaked: map[string]bool{}, misled: map[string]bool{}}
}

// size counts the roles whose manifest the commit changes.
func (d *draft) size() (n int) {
	all := maps.Clone(d.head.files)
	maps.Copy(all, d.next.files)
	for role := range all {
		if !reflect.DeepEqual(d.head.files[role], d.next.files[role]) {
			n++
		}
	}
	return n
}

// A change edits the manifest of a role, and those that have to go with it. If it does not apply, it returns false
// and changes nothing.
type change func(d *draft, role string) bool

const (
	pruneAlone, pruneWithCallers = "prune the API", "prune the API and its callers"
	allowDeletion                = "set delete-credentials"
	renameSameHandle             = "rename the API with its external name"
	retitleSameHandle            = "rename the API with its external name and another displayName"
	renameSameTitle              = "rename the API"
	retitle                      = "rename the API with another displayName"
	pruneCaller, suspendCaller   = "prune the caller", "suspend the caller"
	expireCaller, extendCaller   = "let the caller expire", "give the caller another year"
	resumeCaller                 = "resume the caller"
	unknownPolicy                = "name an unknown policy"
	otherAPI                     = "refer to another API"
)

var changes = map[string]change{
	pruneAlone:           ofAPI(func(d *draft, role string, _ *v1alpha1.RestApi) { delete(d.next.files, role) }),
	pruneWithCallers:     ofAPI((*draft).pruneAPIAndCallers),
	renameSameHandle:     renaming(true, false),
	retitleSameHandle:    renaming(true, true),
	renameSameTitle:      renaming(false, false),
	retitle:              renaming(false, true),
	"move the API":       ofAPI((*draft).moveAPI),
	"undeploy or deploy": ofAPI(toggleDeployment),
	allowDeletion: ofAPI(func(_ *draft, _ string, api *v1alpha1.RestApi) {
		annotate(v1alpha1.AnnotationDeleteCredentials, "true")(api)
	}),
	"add a caller":          (*draft).addNewCaller,
	renameCaller:            renamingCaller(true, false),
	renameCallerAndSecret:   renamingCaller(true, true),
	renameCallerOnly:        renamingCaller(false, false),
	renameCallerTwice:       (*draft).renameTwice,
	"copy the caller":       mistake((*draft).copyCaller),
	"import the caller":     (*draft).importCaller,
	pruneCaller:             ofCaller((*draft).pruneCaller),
	suspendCaller:           ofCaller(func(_ *draft, c *caller, o object) { c.kind.Suspend(o, true) }),
	resumeCaller:            ofCaller(func(_ *draft, c *caller, o object) { c.kind.Suspend(o, false) }),
	"revoke the token":      ofSubscription(func(p *v1alpha1.SubscriptionParameters) { p.Status = new(v1alpha1.SubscriptionRevoked) }),
	"remove the status":     ofSubscription(func(p *v1alpha1.SubscriptionParameters) { p.Status = nil }),
	"change the plan":       ofSubscription(func(p *v1alpha1.SubscriptionParameters) { p.SubscriptionPlanIDRef.Name = strings.ToLower(plans[1]) }),
	expireCaller:            ofCaller(func(d *draft, c *caller, o object) { c.kind.expire(o, d.in(-time.Hour)) }),
	extendCaller:            ofCaller(func(d *draft, c *caller, o object) { c.kind.expire(o, d.in(365*24*time.Hour)) }),
	"rotate the value":      (*draft).rotateValue,
	"report the value":      (*draft).reportValue,
	"rename the Secret":     ofCaller((*draft).renameSecret),
	unknownPolicy:           mistake(withPolicy(v1alpha1.Policy{Name: "no-such-policy", Version: new("v1")})),
	"name a missing Secret": mistake(withPolicy(AwaitSecret("missing"))),
	"forget the policies":   mistake(ofAPI(func(_ *draft, _ string, api *v1alpha1.RestApi) { api.Spec.ForProvider.Policies = nil })),
	"misspell the API":      mistake(referring(func(*caller) string { return "misspelt" })),
	otherAPI:                mistake(referring(func(c *caller) string { return apiRoles[1-slices.Index(apiRoles, c.api)] })),
	"misspell the plan":     mistake(ofSubscription(func(p *v1alpha1.SubscriptionParameters) { p.SubscriptionPlanIDRef.Name = "misspelt" })),
	"misspell the config":   mistake((*draft).misspellConfig),
	"prune the own Secret":  mistake((*draft).pruneOwnSecret),
	"prune a plan":          mistake((*draft).prunePlan),
}

// apiDeletions are drawn more often, because Kubernetes cannot undo them.
var apiDeletions = []string{pruneAlone, pruneWithCallers, renameSameHandle, retitleSameHandle, renameSameTitle, retitle}

func mistake(apply change) change {
	return func(d *draft, role string) bool {
		applies := apply(d, role)
		d.mistaken = d.mistaken || applies
		return applies
	}
}

func ofAPI(edit func(d *draft, role string, api *v1alpha1.RestApi)) change {
	return func(d *draft, role string) bool {
		api := d.next.api(role)
		if api != nil {
			d.disturbed[role] = true
			edit(d, role, api)
		}
		return api != nil
	}
}

func ofCaller(edit func(d *draft, c *caller, o object)) change {
	return func(d *draft, role string) bool {
		c := d.caller(role)
		if c == nil || d.next.resource(c) == nil {
			return false
		}
		d.disturbed[role] = true
		edit(d, c, d.next.resource(c))
		return true
	}
}

func ofSubscription(edit func(*v1alpha1.SubscriptionParameters)) change {
	return func(d *draft, role string) bool {
		cr, ok := d.next.files[role].(*v1alpha1.Subscription)
		if ok {
			d.disturbed[role] = true
			edit(&cr.Spec.ForProvider)
		}
		return ok
	}
}

func withPolicy(p v1alpha1.Policy) change {
	return ofAPI(func(_ *draft, _ string, api *v1alpha1.RestApi) {
		api.Spec.ForProvider.Policies = append(api.Spec.ForProvider.Policies, p)
	})
}

func (d *draft) pruneAPIAndCallers(role string, _ *v1alpha1.RestApi) {
	delete(d.next.files, role)
	for _, c := range d.callersOf(role) {
		d.pruneCaller(c, nil)
	}
}

func (d *draft) pruneCaller(c *caller, _ object) {
	delete(d.next.files, c.role)
	delete(d.next.files, c.secretRole())
}

// renaming renames a RestApi together with the references to it.
func renaming(withExternalName, withDisplayName bool) change {
	return func(d *draft, role string) bool {
		api := d.next.api(role)
		if api == nil || api.Name != d.head.api(role).Name {
			return false
		}
		api.Name = d.newName(role)
		if dropExternalName(api); withExternalName {
			meta.SetExternalName(api, d.handleOf(role))
		}
		if withDisplayName {
			api.Spec.ForProvider.DisplayName = api.Name
		}
		keepsHandle := withExternalName || !withDisplayName && d.hasIrreplaceableCaller(role) && !deletesCredentials(d.head.api(role))
		// An API with delete-credentials has no successor, and is created again.
		d.disturbed[role] = d.disturbed[role] || !keepsHandle || deletesCredentials(d.head.api(role))
		for _, c := range d.callersOf(role) {
			if o := d.next.resource(c); o != nil && c.API == byReference {
				byReference.nameAPI(o, api.Name, role)
			}
			if !keepsHandle && (c.API == byValue || withDisplayName && !c.isCreated()) {
				d.next.adrift[c.role] = true
			}
		}
		return true
	}
}

// hasIrreplaceableCaller reports whether an API has a credential whose value no Secret has.
func (d *draft) hasIrreplaceableCaller(api string) bool {
	return slices.ContainsFunc(d.callersOf(api), func(c *caller) bool {
		stays := c.Source == handMade || c.Source == exported && d.next.resource(c) != nil && !d.disturbed[c.role]
		return stays && c.held != "" && c.held != d.published(c) && !d.head.adrift[c.role]
	})
}

func deletesCredentials(api *v1alpha1.RestApi) bool {
	return api != nil && api.Annotations[v1alpha1.AnnotationDeleteCredentials] == "true"
}

func (d *draft) moveAPI(role string, api *v1alpha1.RestApi) {
	api.Spec.ForProvider.Context = "/" + d.newName(role)
	d.contexts = append(d.contexts, api.Spec.ForProvider.Context)
}

func toggleDeployment(_ *draft, _ string, api *v1alpha1.RestApi) {
	p := &api.Spec.ForProvider
	p.DeploymentState = either(p.DeploymentState == nil, new(v1alpha1.DeploymentStateUndeployed), nil)
}

func (d *draft) addNewCaller(api string) bool {
	if d.next.api(api) == nil || len(d.callersOf(api)) > 3 {
		return false
	}
	d.addCaller(d.next, api, castCaller{Source: generated, API: byReference})
	return true
}

func (d *draft) importCaller(role string) bool {
	c := d.caller(role)
	if c == nil || c.Source != handMade || !d.works(c) || d.next.api(c.api) == nil || d.disturbed[c.api] {
		return false
	}
	c.Source, c.API = either(c.isKey(), importedWithValue, exported), byReference
	d.addManifests(d.next, c)
	// The import of a key creates it again, because the gateway takes its record only with a create.
	d.disturbed[role] = d.disturbed[role] || c.isKey()
	return true
}

func (d *draft) rotateValue(role string) bool {
	c := d.caller(role)
	// By default, a legacy gateway keeps the token of an import.
	if c == nil || d.next.resource(c) == nil || !d.works(c) || d.Legacy && !c.isKey() && !c.isCreated() {
		return false
	}
	if own, ok := d.next.files[c.secretRole()].(*corev1.Secret); ok {
		own.Data[c.kind.SecretKey()] = []byte(d.newValue(c))
	} else {
		RequestRotation(d.newName("request"))(d.next.resource(c))
	}
	d.disturbed[role], d.rotated[role] = true, true
	return true
}

func (d *draft) reportValue(role string) bool {
	c := d.caller(role)
	if c == nil || d.next.resource(c) == nil || c.held == "" {
		return false
	}
	Report(c.held)(d.next.resource(c))
	c.reported = append(c.reported, c.held)
	d.disturbed[role], d.leaked[role] = true, true
	return true
}

func (d *draft) renameSecret(c *caller, o object) {
	o.SetWriteConnectionSecretToReference(&xpv2.LocalSecretReference{Name: d.newName(c.role)})
}

// referring edits a reference or selector. The API server refuses a new apiId, and Flux then applies nothing.
func referring(to func(*caller) string) change {
	return func(d *draft, role string) bool {
		c := d.caller(role)
		return c != nil && c.API != byValue && ofCaller(func(d *draft, c *caller, o object) {
			name := to(c)
			if api := d.next.api(name); api != nil {
				name, d.misled[role] = api.Name, true
			}
			c.API.nameAPI(o, name, to(c))
		})(d, role)
	}
}

func (d *draft) misspellConfig(role string) bool {
	o, ok := d.next.files[role].(object)
	if ok {
		d.disturbed[role] = true
		o.GetProviderConfigReference().Name = "misspelt"
	}
	return ok
}

func (d *draft) pruneOwnSecret(role string) bool {
	c := d.caller(role)
	if c == nil || d.next.files[c.secretRole()] == nil {
		return false
	}
	delete(d.next.files, c.secretRole())
	return true
}

func (d *draft) prunePlan(role string) bool {
	_, ok := d.next.files[role].(*v1alpha1.SubscriptionPlan)
	if ok {
		delete(d.next.files, role)
	}
	return ok
}

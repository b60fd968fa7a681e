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

package credential

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
)

// The two forms of an access.
var (
	AccessKind = schema.GroupVersionKind{Group: grant.Group, Version: "v1alpha1", Kind: grant.KindAccess}
	ClaimKind  = schema.GroupVersionKind{Group: grant.LegacyGroup, Version: "v1alpha1", Kind: grant.KindAccess}
)

// A Ref names a Subscription, an ApiKey, an APIAccess or a claim.
type Ref struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Namespace  string `json:"namespace"`
	Name       string `json:"name"`
}

// NewRef returns the Ref of an object of a kind.
func NewRef(kind schema.GroupVersionKind, namespace, name string) Ref {
	return Ref{APIVersion: kind.GroupVersion().String(), Kind: kind.Kind, Namespace: namespace, Name: name}
}

func (r Ref) String() string {
	text := fmt.Sprintf("%s %s/%s", r.Kind, r.Namespace, r.Name)
	if r.APIVersion == ClaimKind.GroupVersion().String() {
		text += " (claim)"
	}
	return text
}

// Empty returns an object with only the kind and the name.
func (r Ref) Empty() client.Object {
	var o client.Object = &unstructured.Unstructured{}
	switch r.Kind {
	case v1alpha1.SubscriptionKind:
		o = &v1alpha1.Subscription{}
	case v1alpha1.ApiKeyKind:
		o = &v1alpha1.ApiKey{}
	}
	o.GetObjectKind().SetGroupVersionKind(schema.FromAPIVersionAndKind(r.APIVersion, r.Kind))
	o.SetNamespace(r.Namespace)
	o.SetName(r.Name)
	return o
}

// An Owner is a Subscription or ApiKey or, for a user who may not read those, an access.
type Owner struct {
	Ref

	// Access is the APIAccess or claim that composed a Subscription or ApiKey. Its namespace is the team's.
	Access  *Ref   `json:"access,omitempty"`
	Product string `json:"product,omitempty"`
	// API is the handle of the API or of the key's parent. For an access, it is the name in the product.
	API   string `json:"api,omitempty"`
	Plan  string `json:"plan,omitempty"`
	State string `json:"state,omitempty"`

	// Object is a *v1alpha1.Subscription, a *v1alpha1.ApiKey or an unstructured access.
	Object client.Object `json:"-"`
	Leaks  leak.Record   `json:"-"`
	// ConnectionSecret is what consumers read, and OwnSecret has the user's own value. Either may be "".
	ConnectionSecret, OwnSecret string `json:"-"`
	// Overlaps is true while a value from before a rotation still works.
	Overlaps bool `json:"-"`

	// subscription is the name of an access's Subscription.
	ownKey, subscription string
	// requested is the own Secret and key that the access names. Its Subscription may not have them yet.
	requested Value
}

// access has the fields that are read of an APIAccess or claim.
type access struct {
	Spec struct {
		ProductRef     grant.Ref                     `json:"productRef"`
		TokenSecretRef v1alpha1.TokenSecretReference `json:"tokenSecretRef"`
	} `json:"spec"`
	Status struct {
		API           string                `json:"api"`
		Plan          string                `json:"plan"`
		State         string                `json:"state"`
		OverlapEndsAt string                `json:"overlapEndsAt"`
		Secret        struct{ Name string } `json:"secret"`
		Subscription  struct{ Name string } `json:"subscription"`
		Leaks         []v1alpha1.Leak       `json:"leaks"`
	} `json:"status"`
}

// Describe returns the Owner that an object of one of the four kinds is.
func Describe(object client.Object) Owner {
	o, kind := Owner{Object: object}, object.GetObjectKind().GroupVersionKind()
	switch r := object.(type) {
	case *v1alpha1.Subscription:
		at := r.Status.AtProvider
		kind, o.Leaks, o.Overlaps = v1alpha1.SubscriptionGroupVersionKind, r.Status.Leaks, at.Retiring != nil
		o.API, o.Plan, o.State = translate.APINameInStatus(r), cmp.Or(at.SubscriptionPlanName, at.SubscriptionPlanID), withdrawal.Judge(r, time.Now()).Show(at.Status)
		if ref := r.Spec.ForProvider.SubscriptionTokenSecretRef; ref != nil {
			o.OwnSecret, o.ownKey = ref.Name, cmp.Or(ref.Key, v1alpha1.DefaultTokenKey)
		}
	case *v1alpha1.ApiKey:
		at := r.Status.AtProvider
		kind, o.Leaks, o.Overlaps = v1alpha1.ApiKeyGroupVersionKind, r.Status.Leaks, at.Retiring != nil
		ended := string(grant.Inactive)
		if r.GetCondition(v1alpha1.TypeApplied).Reason == v1alpha1.ReasonExpired {
			ended = "EXPIRED"
		}
		o.API, o.State = at.ParentID, withdrawal.Judge(r, time.Now()).Show(ended)
		if ref := r.Spec.ForProvider.APIKeySecretRef; ref != nil {
			o.OwnSecret, o.ownKey = ref.Name, cmp.Or(ref.Key, v1alpha1.DefaultAPIKeyKey)
		}
	case *unstructured.Unstructured:
		var a access
		raw, _ := r.MarshalJSON()   // It was decoded from JSON,
		_ = json.Unmarshal(raw, &a) // and the API server has checked its types.
		s, own := a.Status, a.Spec.TokenSecretRef
		o.Product = cmp.Or(a.Spec.ProductRef.Namespace, r.GetNamespace()) + "/" + a.Spec.ProductRef.Name
		o.API, o.Plan, o.State, o.Leaks, o.Overlaps = s.API, s.Plan, s.State, s.Leaks, s.OverlapEndsAt != ""
		o.ConnectionSecret, o.subscription = s.Secret.Name, s.Subscription.Name
		o.OwnSecret, o.ownKey = own.Name, cmp.Or(own.Key, v1alpha1.DefaultTokenKey)
	}
	o.Ref = NewRef(kind, object.GetNamespace(), object.GetName())
	if mg, ok := object.(v1alpha1.Managed); ok {
		if ref := mg.GetWriteConnectionSecretToReference(); ref != nil {
			o.ConnectionSecret = ref.Name
		}
		if a, plan, ok := grant.AccessOf(mg); ok {
			ref := NewRef(AccessKind, a.Namespace, a.Name)
			if grant.IsOfClaim(mg) {
				ref = NewRef(ClaimKind, a.Namespace, a.Name)
			}
			o.Access, o.Product, o.Plan = &ref, cmp.Or(a.Product.Namespace, a.Namespace)+"/"+a.Product.Name, cmp.Or(o.Plan, plan)
		}
	}
	return o
}

// A Role says which of its owner's values a value is.
type Role string

// The roles of a value.
const (
	Current Role = "current"
	// Previous works until the overlap of a rotation ends.
	Previous Role = "previous"
	// Staged is to become the current value. The gateway may have it already.
	Staged Role = "staged"
	// Leaked is in no Secret of the owner any more, but in its record of leaks.
	Leaked Role = "leaked"
)

// A Value is a token or key of an Owner.
type Value struct {
	Role   Role   `json:"role"`
	SHA256 string `json:"sha256"`
	// Secret and Key say where the value is, unless its role is Leaked.
	Secret string `json:"secret,omitempty"`
	Key    string `json:"key,omitempty"`
	// Leak is set if the owner's status has the value as a leak.
	Leak v1alpha1.LeakState `json:"leak,omitempty"`
}

// A secret has the fingerprints of a Secret's values, by key.
type secret struct {
	controller *metav1.OwnerReference
	connection bool
	sums       map[string]string
}

// connectionKeys are the keys of connection Secrets that have credentials.
var connectionKeys = []Value{
	{Role: Current, Key: v1alpha1.DefaultTokenKey},
	{Role: Current, Key: v1alpha1.DefaultAPIKeyKey},
	{Role: Previous, Key: "previousToken"},
	{Role: Previous, Key: "previousApiKey"},
	{Role: Staged, Key: "nextApiKey"},
}

// wrote reports whether a Secret is the owner's connection Secret. A spec may name any Secret.
func (o Owner) wrote(s secret) bool {
	if s.controller == nil {
		return s.connection // As after a restore.
	}
	if o.Kind == grant.KindAccess {
		return s.connection && (s.controller.Name == o.subscription || o.subscription == "" && s.controller.Kind == v1alpha1.ApiKeyKind)
	}
	return s.controller.UID == o.Object.GetUID()
}

// values returns what the owner's Secrets have, each value once.
func (o Owner) values(secrets map[client.ObjectKey]secret) (values []Value) {
	add := func(v Value, s secret) {
		v.SHA256 = s.sums[v.Key]
		if v.SHA256 != "" && !slices.ContainsFunc(values, func(had Value) bool { return had.SHA256 == v.SHA256 }) {
			v.Leak = o.LeakState(v.SHA256)
			values = append(values, v)
		}
	}
	if s := secrets[client.ObjectKey{Namespace: o.Namespace, Name: o.ConnectionSecret}]; o.wrote(s) {
		for _, v := range connectionKeys {
			v.Secret = o.ConnectionSecret
			add(v, s)
		}
	}
	own := Value{Role: Current, Secret: o.OwnSecret, Key: o.ownKey}
	if len(values) > 0 && values[0].Role == Current {
		own.Role = Staged // The connection Secret gets an own value once the gateway has it.
	}
	add(own, secrets[client.ObjectKey{Namespace: o.Namespace, Name: o.OwnSecret}])
	add(o.requested, secrets[client.ObjectKey{Namespace: o.Namespace, Name: o.requested.Secret}])
	return values
}

// mayLack reports whether nothing proves that a value is the owner's at the gateway. The owner's state then says nothing
// of that value, which may be another subscription's, as after an import of the wrong ID.
func (o Owner) mayLack(v Value) bool {
	s, ok := o.Object.(*v1alpha1.Subscription)
	switch {
	case v.Role == Leaked:
		return v.Leak == v1alpha1.LeakReported
	case !ok || o.OwnSecret == "":
		return false
	}
	inForce := s.GetCondition(v1alpha1.TypeTokenInForce).Status == corev1.ConditionTrue
	// Under ownership Exclusive, an import publishes a token without sending it. Only a withdrawal then shows a mistake.
	isTraced := inForce || v.Leak != "" && v.Leak != v1alpha1.LeakReported
	// Only an in-place gateway shows an externalRefId. It takes a token in an update, and a legacy gateway only in a create.
	wasSent := s.Annotations[v1alpha1.AnnotationTokenMemory] != "" || s.Status.AtProvider.ExternalRefID != "" && isTraced
	isPublished := v.Secret == o.ConnectionSecret
	return !wasSent || !isPublished && (v.Role == Staged || !inForce)
}

// hasOpenAPI reports whether the provider has found that calls pass although a value of the owner has ended.
func (o Owner) hasOpenAPI() bool {
	s, isToken := o.Object.(*v1alpha1.Subscription)
	k, isKey := o.Object.(*v1alpha1.ApiKey)
	return isToken && s.Status.AtProvider.UnprotectedAPI || isKey && k.Status.AtProvider.UnprotectedAPI ||
		slices.ContainsFunc(o.Leaks, func(l v1alpha1.Leak) bool { return l.APIOpen })
}

// LeakState returns the state that status has for a fingerprint, or "".
func (o Owner) LeakState(fingerprint string) v1alpha1.LeakState {
	if i := slices.IndexFunc(o.Leaks, func(l v1alpha1.Leak) bool { return l.SHA256 == fingerprint }); i >= 0 {
		return o.Leaks[i].State
	}
	return ""
}

// Reported returns the fingerprints in the owner's status and annotation.
func (o Owner) Reported() []string {
	all, _ := leak.Parse(o.Leaks.Annotation() + "," + o.Object.GetAnnotations()[v1alpha1.AnnotationLeaked])
	return all
}

// ReadsSecretOf reports whether the owner takes its own value from where another owner has its values: the
// same key of the same own Secret, or the other's connection Secret.
func (o Owner) ReadsSecretOf(other Owner) bool {
	if o.OwnSecret == "" || o.Namespace != other.Namespace {
		return false
	}
	return o.OwnSecret == other.OwnSecret && o.ownKey == other.ownKey ||
		o.OwnSecret == other.ConnectionSecret && slices.ContainsFunc(connectionKeys, func(v Value) bool { return v.Key == o.ownKey })
}

// A Holder is an owner with the values in its Secrets.
type Holder struct {
	Owner

	Values []Value
}

// Holds returns those of the holder's values and recorded leaks that have one of these fingerprints.
func (h Holder) Holds(fingerprints []string) (held []Value) {
	for _, v := range h.Values {
		if slices.Contains(fingerprints, v.SHA256) {
			held = append(held, v)
		}
	}
	for _, l := range h.Leaks {
		if slices.Contains(fingerprints, l.SHA256) && !slices.ContainsFunc(held, func(v Value) bool { return v.SHA256 == l.SHA256 }) {
			held = append(held, Value{Role: Leaked, SHA256: l.SHA256, Leak: l.State})
		}
	}
	return held
}

// HasHad reports whether a value is in the holder's Secrets, or was there when it was reported. An access's
// status does not say the latter, so each of its leaks counts.
func (h Holder) HasHad(fingerprint string) bool {
	return slices.ContainsFunc(h.Values, func(v Value) bool { return v.SHA256 == fingerprint }) ||
		slices.ContainsFunc(h.Leaks, func(l v1alpha1.Leak) bool {
			return l.SHA256 == fingerprint && (l.Matched || h.Kind == grant.KindAccess)
		})
}

// IsWaiting reports whether the owner is an access that has never had a token or key.
func (o Owner) IsWaiting() bool {
	return o.Kind == grant.KindAccess && o.subscription == "" && o.ConnectionSecret == ""
}

// Recognize returns the fingerprints of the holders' values and reported leaks that are in a pasted text.
func Recognize(p Pasted, holders []Holder) []string {
	var inSecrets, reported []string
	for _, h := range holders {
		for _, v := range h.Values {
			inSecrets = append(inSecrets, v.SHA256)
		}
		reported = append(reported, h.Reported()...)
	}
	// A bare value means only itself, also if a part of it is another resource's value.
	if whole := leak.Fingerprint(p.text); slices.Contains(inSecrets, whole) {
		return []string{whole}
	}
	return p.Among(append(inSecrets, reported...))
}

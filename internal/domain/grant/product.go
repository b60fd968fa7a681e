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

package grant

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	// ApprovalManual is the approval of a plan that the product's owner grants to each access.
	ApprovalManual = "Manual"
	// RemovalSuspend is the removal policy that suspends the accesses of a removed API or plan.
	RemovalSuspend = "Suspend"
)

// A Ref names an APIProduct. Namespace is empty for the namespace of the access.
type Ref struct {
	Name      string `json:"name"`
	Namespace string `json:"namespace,omitempty"`
}

// String formats the reference for a message.
func (r Ref) String() string {
	if r.Namespace == "" {
		return fmt.Sprintf("%q", r.Name)
	}
	return fmt.Sprintf("%q in namespace %q", r.Name, r.Namespace)
}

// Rules are the fields of an APIProduct's spec that decide about access.
type Rules struct {
	APIs  []API  `json:"apis,omitempty"`
	Plans []Plan `json:"plans,omitempty"`
	// LLM is set if the product offers a model.
	LLM *struct{} `json:"llm,omitempty"`

	AllowedNamespaces *metav1.LabelSelector `json:"allowedNamespaces,omitempty"`
	Approvals         []Approval            `json:"approvals,omitempty"`
	Denials           []Denial              `json:"denials,omitempty"`
	RemovalPolicy     string                `json:"removalPolicy,omitempty"`
}

// An API that a product offers.
type API struct {
	Name        string       `json:"name"`
	Deprecation *Deprecation `json:"deprecation,omitempty"`
}

// A Deprecation retires an API. Successor names another API of the product.
type Deprecation struct {
	Sunset    string `json:"sunset,omitempty"`
	Successor string `json:"successor,omitempty"`
	Link      string `json:"link,omitempty"`
}

// End returns the sunset. The Deprecation may be nil.
func (d *Deprecation) End() Instant {
	if d == nil {
		return ""
	}
	return ParseInstant(d.Sunset)
}

// A Plan that a product offers.
type Plan struct {
	Name     string `json:"name"`
	Approval string `json:"approval,omitempty"`
}

// A Request names an access and a plan.
type Request struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	Plan      string `json:"plan"`
}

// String formats a request as an entry of spec.approvals.
func (r Request) String() string {
	return fmt.Sprintf("{namespace: %s, name: %s, plan: %s}", r.Namespace, r.Name, r.Plan)
}

// An Approval grants a request, for ever or until a time.
type Approval struct {
	Request

	ExpiresAt string `json:"expiresAt,omitempty"`
}

// A Denial declines a request, for ever or until a time.
type Denial struct {
	Request

	Reason    string `json:"reason,omitempty"`
	ExpiresAt string `json:"expiresAt,omitempty"`
}

// Denial returns the denial of a request, unless there is none or it has expired.
func (s Rules) Denial(r Request, now time.Time) (Denial, bool) {
	if i := slices.IndexFunc(s.Denials, func(d Denial) bool { return d.Request == r }); i >= 0 && !ParseInstant(s.Denials[i].ExpiresAt).HasPassed(now) {
		return s.Denials[i], true
	}
	return Denial{}, false
}

// API returns the API of this name, if the product offers it.
func (s Rules) API(name string) (API, bool) {
	if i := slices.IndexFunc(s.APIs, func(a API) bool { return a.Name == name }); i >= 0 {
		return s.APIs[i], true
	}
	return API{}, false
}

func (s Rules) plan(name string) (Plan, bool) {
	if i := slices.IndexFunc(s.Plans, func(p Plan) bool { return p.Name == name }); i >= 0 {
		return s.Plans[i], true
	}
	return Plan{}, false
}

// HasManualPlan reports whether requests can wait for the product's owner.
func (s Rules) HasManualPlan() bool {
	return slices.ContainsFunc(s.Plans, func(p Plan) bool { return p.Approval == ApprovalManual })
}

// NextEnd returns the next time at which an approval or a denial expires, or an API reaches its sunset.
func (s Rules) NextEnd(now time.Time) Instant {
	var ends []Instant
	for _, a := range s.APIs {
		ends = append(ends, a.Deprecation.End())
	}
	for _, a := range s.Approvals {
		ends = append(ends, ParseInstant(a.ExpiresAt))
	}
	for _, d := range s.Denials {
		ends = append(ends, ParseInstant(d.ExpiresAt))
	}
	return Next(now, ends...)
}

// NeedsLabels reports whether Allows needs more than a namespace's name. Only then must the caller
// read Namespaces, which neither Crossplane nor its providers may do by default.
func (s Rules) NeedsLabels() bool {
	if s.AllowedNamespaces == nil {
		return false
	}
	for key := range s.AllowedNamespaces.MatchLabels {
		if key != corev1.LabelMetadataName {
			return true
		}
	}
	return slices.ContainsFunc(s.AllowedNamespaces.MatchExpressions, func(r metav1.LabelSelectorRequirement) bool { return r.Key != corev1.LabelMetadataName })
}

// Allows reports whether the product is open to another namespace than its own. Unlike Kubernetes'
// selectors it cannot fail, so that one misspelt value does not suspend every namespace.
func (s Rules) Allows(labels map[string]string) bool {
	if s.AllowedNamespaces == nil {
		return false
	}
	for key, want := range s.AllowedNamespaces.MatchLabels {
		if got, ok := labels[key]; !ok || got != want {
			return false
		}
	}
	for _, r := range s.AllowedNamespaces.MatchExpressions {
		value, exists := labels[r.Key]
		in := exists && slices.Contains(r.Values, value)
		if !map[metav1.LabelSelectorOperator]bool{
			metav1.LabelSelectorOpIn: in, metav1.LabelSelectorOpNotIn: !in,
			metav1.LabelSelectorOpExists: exists, metav1.LabelSelectorOpDoesNotExist: !exists,
		}[r.Operator] {
			return false
		}
	}
	return true
}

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

// Package conditions builds the conditions that all kinds share.
package conditions

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/remedy"
)

// New returns a condition of a type that only one kind has.
func New(t xpv2.ConditionType, status corev1.ConditionStatus, reason xpv2.ConditionReason, message string) xpv2.Condition {
	return xpv2.Condition{Type: t, Status: status, LastTransitionTime: metav1.Now(), Reason: reason, Message: message}
}

// Applied reports that the gateway matches the spec. The note is an optional message.
func Applied(note string) xpv2.Condition {
	return New(v1alpha1.TypeApplied, corev1.ConditionTrue, v1alpha1.ReasonApplied, note)
}

// JoinNotes joins the notes for a message, leaving out those that are empty.
func JoinNotes(notes ...string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(notes), func(n string) bool { return n == "" }), "; ")
}

// NotApplied reports that the gateway does not match the spec. The message gives the cause and a
// remedy.
func NotApplied(reason xpv2.ConditionReason, message string) xpv2.Condition {
	return New(v1alpha1.TypeApplied, corev1.ConditionFalse, reason, message)
}

// Unknown reports that a request to the gateway failed, or that its response was unreadable.
func Unknown(err error) xpv2.Condition {
	return New(v1alpha1.TypeApplied, corev1.ConditionUnknown, v1alpha1.ReasonGatewayUnavailable, remedy.Complete(err).Error())
}

// Drifted lists the fields in which an observe-only resource differs from its spec. It omits the
// values, which can be secret.
func Drifted(fields []string) xpv2.Condition {
	if len(fields) == 0 {
		return New(v1alpha1.TypeDrifted, corev1.ConditionFalse, "InSync", "")
	}
	return New(v1alpha1.TypeDrifted, corev1.ConditionTrue, "Drifted", differenceMessage(fields))
}

// ValueHeld reports that the user's Secret has a new token or key, which the resource may not send.
func ValueHeld() xpv2.Condition {
	return New(v1alpha1.TypeTokenInForce, corev1.ConditionFalse, v1alpha1.ReasonNotApplied, "the gateway does not have the value in the Secret; add Update to spec.managementPolicies")
}

// Differs reports that a resource is not ready, because the gateway differs from its spec in the
// given fields.
func Differs(fields []string) xpv2.Condition {
	return xpv2.Unavailable().WithMessage(differenceMessage(fields))
}

func differenceMessage(fields []string) string {
	return "the gateway differs from the spec in " + strings.Join(fields, ", ")
}

// Contested reports that the gateway or another client keeps undoing writes to the given fields.
func Contested(fields []string) xpv2.Condition {
	return New(v1alpha1.TypeContested, corev1.ConditionTrue, "Contested", "the gateway or another client keeps undoing writes to "+strings.Join(fields, ", ")+"; stop that client, or change the spec to match the gateway")
}

// RepeatedlyDeleted reports that the gateway object is repeatedly deleted externally, and names likely
// causes.
func RepeatedlyDeleted() xpv2.Condition {
	return New(v1alpha1.TypeContested, corev1.ConditionTrue, "Vanishes", "the external resource was deleted at the gateway more than three times within an hour, so it is recreated only every ten minutes; "+
		"look for a user or tool that deletes it, or a control plane that owns the gateway and prunes unknown resources")
}

// Set conditions on a managed resource, as of its generation.
func Set(mg resource.Managed, cs ...xpv2.Condition) {
	for _, c := range cs {
		mg.SetConditions(c.WithObservedGeneration(mg.GetGeneration()))
	}
}

// Count returns a number with its noun, such as "1 subscription" or "2 subscriptions".
func Count(n int, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return strconv.Itoa(n) + " " + noun
}

// Seconds truncates t to the precision of a metav1.Time. A finer time would differ from the
// stored status, and cause a write on every reconcile.
func Seconds(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	s := metav1.NewTime(t.UTC().Truncate(time.Second))
	return &s
}

// Microseconds truncates t to microseconds, for a time in status that is compared with the gateway's.
func Microseconds(t time.Time) *metav1.MicroTime {
	if t.IsZero() {
		return nil
	}
	m := metav1.NewMicroTime(t.UTC().Truncate(time.Microsecond))
	return &m
}

// HasConflict reports whether the Applied condition says that the desired object already
// exists at the gateway and cannot be adopted.
func HasConflict(c resource.Conditioned) bool {
	r := c.GetCondition(v1alpha1.TypeApplied).Reason
	return r == v1alpha1.ReasonConflict || r == v1alpha1.ReasonAdoptionRefused
}

// Drop removes the conditions of the given types from a status.
func Drop(s *xpv2.ConditionedStatus, types ...xpv2.ConditionType) {
	kept := make([]xpv2.Condition, 0, len(s.Conditions))
	for _, c := range s.Conditions {
		drop := false
		for _, t := range types {
			drop = drop || c.Type == t
		}
		if !drop {
			kept = append(kept, c)
		}
	}
	if len(kept) < len(s.Conditions) {
		s.Conditions = kept
	}
}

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

package rules

import (
	"cmp"
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection/secretaccess"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/progress"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/conditions"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// A Problem is an error that retrying does not cure: the spec, a Secret, a referenced resource
// or the gateway has to change.
type Problem struct {
	// Reason and Message of the Applied condition.
	Reason  xpv2.ConditionReason
	Message string

	// ReadyReason replaces the reason Unavailable of the Ready condition. Optional.
	ReadyReason xpv2.ConditionReason

	// Creating leaves Ready at Creating, where other problems set it to Unavailable.
	Creating bool

	// Conditions to set beside Applied and Ready.
	Conditions []xpv2.Condition

	outlook progress.Outlook
	denied  error
}

// Problemf returns a Problem with a formatted message.
func Problemf(reason xpv2.ConditionReason, format string, args ...any) *Problem {
	return &Problem{Reason: reason, Message: fmt.Sprintf(format, args...)}
}

func (p *Problem) Error() string { return p.Message }

// Unwrap returns the error that Denied was given, by which the scheduler limits the back-off.
func (p *Problem) Unwrap() error { return p.denied }

// IsConflict reports whether an error is the problem of a unique value that is taken.
func IsConflict(err error) bool {
	var p *Problem
	return errors.As(err, &p) && (p.Reason == v1alpha1.ReasonConflict || p.Reason == v1alpha1.ReasonAdoptionRefused)
}

// SetConditions shows the problem on a managed resource.
func (p *Problem) SetConditions(mg resource.Managed) {
	ready := xpv2.Unavailable().WithMessage(p.Message)
	ready.Reason = cmp.Or(p.ReadyReason, ready.Reason)
	if p.Creating {
		// Crossplane sets Creating without a message, so adding one would make the condition flap.
		ready = xpv2.Creating()
	}
	conditions.Set(mg, p.Conditions...)
	conditions.Set(mg, conditions.NotApplied(p.Reason, p.Message), ready)
}

// Final returns a copy of the problem that, as a reconcile's error, fails a deployment at once. Use it only if
// no other object, and no later answer of the gateway, can end the problem.
func (p *Problem) Final() *Problem {
	c := *p
	c.outlook = progress.Final
	return &c
}

// Passing returns a copy of the problem that, as a reconcile's error, lets a deployment wait for as long as it lasts.
func (p *Problem) Passing() *Problem {
	c := *p
	c.outlook = progress.Passing
	return &c
}

// Harmful returns a copy of the problem that, as a reconcile's error, fails a deployment after the grace period
// at the latest, also if it is about a missing object.
func (p *Problem) Harmful() *Problem {
	c := *p
	if c.outlook != progress.Final {
		c.outlook = progress.Harmful
	}
	return &c
}

// Outlook says whether the problem can end without an edit.
func (p *Problem) Outlook() progress.Outlook { return p.outlook }

// WhileCreating returns a copy of the problem with Creating set as given.
func (p *Problem) WhileCreating(creating bool) *Problem {
	c := *p
	c.Creating = creating
	return &c
}

// Contested is the problem of a resource whose writes another client keeps undoing.
func Contested(c xpv2.Condition) *Problem {
	return &Problem{Reason: v1alpha1.ReasonRefused, Message: c.Message, Conditions: []xpv2.Condition{c}}
}

// Denied returns the problem of a Secret or ConfigMap that the provider may not use, or nil for any other error. Its
// reason does not end in Missing, which would tell users and tools to create an object that may exist.
func Denied(err error) *Problem {
	if !secretaccess.IsDenied(err) {
		return nil
	}
	return &Problem{Reason: v1alpha1.ReasonRefused, Message: err.Error(), denied: err}
}

type unavailableError struct{ error }

func (u unavailableError) Unwrap() error { return u.error }

// Unavailable marks a failed gateway request, after which the object's state is unknown.
func Unavailable(err error) error {
	if err == nil {
		return nil
	}
	return unavailableError{err}
}

// Report sets the conditions that follow from an error, and returns the error to give to
// Crossplane's reconciler. A Problem becomes a scheduling.Blocked error.
func Report(mg resource.Managed, err error) error {
	var p *Problem
	if !errors.As(err, &p) {
		p = Denied(err)
	}
	if p != nil {
		p.SetConditions(mg)
		return scheduling.Blocked(err)
	}
	if u := (unavailableError{}); errors.As(err, &u) {
		conditions.Set(mg, conditions.Unknown(u.error))
		return u.error
	}
	return err
}

// pendingCreatePoll is how often the gateway is read while a create may still take effect.
const pendingCreatePoll = 10 * time.Second

// WaitFor returns an error that requeues the resource, unless no time remains.
func WaitFor(remaining time.Duration, message string) error {
	if remaining <= 0 {
		return nil
	}
	return scheduling.RetryAfter(errors.New(message), min(remaining, pendingCreatePoll))
}

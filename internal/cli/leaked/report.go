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

package leaked

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/leak"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
)

// fieldManager must not start with kubectl: Flux takes over the fields of such managers, and removes them.
const fieldManager = "apiplatform-incident"

// maxIdleRounds is how long the command waits for a resource that the provider may only observe. The provider
// records a leak first, and needs a moment to ask the gateway whether the value is gone already.
const maxIdleRounds = 8

// deliver annotates the owner and its access, and reads the owner's status. The access goes first, so that
// Crossplane does not overwrite the owner's annotation with an older one.
func (r *report) deliver(ctx context.Context, cluster client.Client) {
	if access := r.owner.Access; access != nil {
		r.access.Ref = *access
		r.accessErr = annotate(ctx, cluster, &r.access, r.fingerprints)
	}
	r.err = annotate(ctx, cluster, &r.owner, r.fingerprints)
	if r.err == nil && r.owner.Kind == credential.AccessKind.Kind && !r.isEnded() {
		// Only Crossplane copies the provider's answer to the access, and Crossplane may be busy or down.
		if mg, found := credential.GetComposed(ctx, cluster, r.owner); found {
			r.composed = mg
			r.owner.Leaks = slices.Concat(credential.Describe(mg).Leaks, r.owner.Leaks)
		}
	}
	if mg, ok := r.managed(); ok {
		// The provider records the end of a leak before it tries a new value. Until then, these two reasons hide
		// the problem that keeps that value away.
		if c := mg.GetCondition(v1alpha1.TypeApplied); c.Reason != v1alpha1.ReasonReplacing && c.Reason != v1alpha1.ReasonCredentialLeaked {
			r.applied = c
		}
	}
	if r.isRecorded() && lacksUpdate(r.owner.Object) {
		r.idleRounds++
	}
}

// managed returns the owner's Subscription or ApiKey, if that was read.
func (r *report) managed() (v1alpha1.Managed, bool) {
	mg, ok := cmp.Or(r.composed, r.owner.Object).(v1alpha1.Managed)
	return mg, ok
}

// annotate reads an owner again, and adds the fingerprints that it lacks to its annotation.
func annotate(ctx context.Context, cluster client.Client, o *credential.Owner, fingerprints []string) error {
	return retry.RetryOnConflict(retry.DefaultRetry, func() error {
		object, annotated := o.Empty(), o.Empty()
		if err := cluster.Get(ctx, client.ObjectKeyFromObject(object), object); err != nil {
			return err
		}
		*o = credential.Describe(object)
		news := missing(o.Reported(), fingerprints)
		if len(news) == 0 {
			return nil
		}
		// The resourceVersion keeps two people's reports from overwriting each other.
		before := o.Empty()
		before.SetResourceVersion(object.GetResourceVersion())
		annotated.SetAnnotations(map[string]string{v1alpha1.AnnotationLeaked: leak.Join(object.GetAnnotations()[v1alpha1.AnnotationLeaked], strings.Join(news, ","))})
		return cluster.Patch(ctx, annotated, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}), client.FieldOwner(fieldManager))
	})
}

// isEnded reports whether the gateway refuses all reported values.
func (r *report) isEnded() bool {
	return !slices.ContainsFunc(r.fingerprints, func(f string) bool {
		state := r.owner.LeakState(f)
		// No provider settles the leaks of a waiting access. The record keeps its value from being sent later.
		return state == "" || state == v1alpha1.LeakReported && !r.owner.IsWaiting()
	})
}

// isAPIOpen reports whether the provider has ended a reported value, and found that its API checks no credential.
func (r *report) isAPIOpen() bool {
	return slices.ContainsFunc(r.owner.Leaks, func(l v1alpha1.Leak) bool { return l.APIOpen && slices.Contains(r.fingerprints, l.SHA256) })
}

// isUndelivered reports whether neither the owner nor its access has taken the annotation.
func (r *report) isUndelivered() bool {
	return r.err != nil && (r.owner.Access == nil || r.accessErr != nil)
}

// isRecorded reports whether the owner's status has all reported values. Until then they are only in the
// annotation, which a GitOps tool may erase.
func (r *report) isRecorded() bool {
	return !slices.ContainsFunc(r.fingerprints, func(f string) bool { return r.owner.LeakState(f) == "" })
}

func (r *report) isWorthWaiting() bool {
	refused := r.isUndelivered() && (kerrors.IsForbidden(r.err) || kerrors.IsNotFound(r.err))
	return !r.isEnded() && !refused && !meta.IsPaused(r.owner.Object) && !hasNoPolicies(r.owner.Object) && r.idleRounds < maxIdleRounds
}

// hasNoPolicies reports whether an empty spec.managementPolicies pauses a resource. The API server fills in an absent field.
func hasNoPolicies(object client.Object) bool {
	mg, ok := object.(v1alpha1.Managed)
	return ok && len(mg.GetManagementPolicies()) == 0
}

func lacksUpdate(object client.Object) bool { return lacks(object, xpv2.ManagementActionUpdate) }

func lacks(object client.Object, action xpv2.ManagementAction) bool {
	mg, ok := object.(v1alpha1.Managed)
	if !ok {
		return false
	}
	policies := mg.GetManagementPolicies()
	return len(policies) > 0 && !slices.Contains(policies, xpv2.ManagementActionAll) && !slices.Contains(policies, action)
}

// obstacle says why the values are not ended.
func (r *report) obstacle() string {
	switch problems := problemsOf(cmp.Or(r.composed, r.owner.Object)); {
	case r.isUndelivered():
		return fmt.Sprintf("cannot annotate it: %v", r.err)
	case meta.IsPaused(r.owner.Object):
		return "it is paused; remove its annotation " + meta.AnnotationKeyReconciliationPaused
	case hasNoPolicies(cmp.Or(r.composed, r.owner.Object)):
		return `it is paused, because spec.managementPolicies is empty; set that field to ["*"]`
	case !r.isRecorded() && (r.err != nil || r.owner.Kind == credential.AccessKind.Kind):
		return "the report has not reached the provider; check that the provider, Crossplane and the function run, and are as new as this plugin"
	case !r.isRecorded():
		return "the provider has not seen the report; check that it runs, and is as new as this plugin"
	case len(problems) > 0:
		return strings.Join(problems, "; ")
	case lacksUpdate(r.owner.Object):
		return "the provider may not end it, because spec.managementPolicies lacks Update; add it"
	default:
		return "the provider has not ended it in time; check that it runs, that the resource is not paused, and that its managementPolicies allow changes"
	}
}

// problemsOf returns the messages that may say why a recorded leak is still open. Applied can be true
// meanwhile, because the resource may work with a value that has not leaked.
func problemsOf(object client.Object) (messages []string) {
	add := func(message string) {
		if message != "" && !slices.ContainsFunc(messages, func(had string) bool { return strings.Contains(had, message) }) {
			messages = append(messages, message)
		}
	}
	switch o := object.(type) {
	case *unstructured.Unstructured:
		message, _, _ := unstructured.NestedString(o.Object, "status", "message")
		add(message)
	case v1alpha1.Managed:
		if c := o.GetCondition(xpv2.TypeSynced); c.Status == corev1.ConditionFalse {
			add(c.Message)
		}
		add(o.GetCondition(v1alpha1.TypeApplied).Message)
		if c := o.GetCondition(v1alpha1.TypeStaleAtRouter); c.Status == corev1.ConditionTrue {
			add(c.Message)
		}
	}
	return messages
}

// advice returns the lines that say what to do about values that are not ended.
func (r *report) advice(again bool) []string {
	rerun := "run this command again"
	if again {
		rerun += " without --again" // The flag would also end the value that has replaced the leaked one by then.
	}
	if r.isRecorded() {
		return append([]string{"  The report is recorded. To wait until the gateway refuses the value, " + rerun + "."}, r.reminder()...)
	}
	return []string{
		"  The report is not recorded yet, and a GitOps tool may erase the annotation.",
		fmt.Sprintf("  Commit this annotation of %s, and then %s:", r.inGit(), rerun),
		r.annotation(),
	}
}

func (r *report) reminder() []string {
	return []string{fmt.Sprintf("  Commit this annotation of %s, or a rebuild from Git forgets the leak:", r.inGit()), r.annotation()}
}

// inGit returns the resource that users keep in Git.
func (r *report) inGit() credential.Ref { return *cmp.Or(r.owner.Access, &r.owner.Ref) }

// annotation returns the whole annotation as a line of YAML, because it replaces the one in Git.
func (r *report) annotation() string {
	var ofAccess []string
	if r.access.Object != nil {
		ofAccess = r.access.Reported()
	}
	return fmt.Sprintf("    %s: %q", v1alpha1.AnnotationLeaked, leak.Join(slices.Concat(ofAccess, r.owner.Reported(), r.fingerprints)...))
}

// allGaps adds to the gaps of an ended report what only the provider's answer shows.
func (r *report) allGaps() []string {
	mg, ok := r.managed()
	if !ok || !r.isEnded() {
		return r.gaps
	}
	gaps := slices.Clone(r.gaps)
	if c := mg.GetCondition(v1alpha1.TypeStaleAtRouter); c.Status == corev1.ConditionTrue {
		gaps = append(gaps, c.Message)
	}
	return gaps
}

// An incident is the reports of one run.
type incident struct {
	reports []*report
	// partial is true if the user may not read all resources and Secrets.
	partial bool
}

// outcome returns the lines that describe a report's ended values.
func (in incident) outcome(r *report) []string {
	if len(r.fingerprints) == 0 || !r.isEnded() || r.isAPIOpen() {
		return nil
	}
	lines := append([]string{fmt.Sprintf("%s: %s", r.owner, in.verdict(r))}, r.nextSteps()...)
	if r.accessErr != nil {
		lines = append(lines, fmt.Sprintf("  %s was not annotated: %v", r.inGit(), r.accessErr))
	}
	return append(lines, r.reminder()...)
}

// nextSteps says how the owner gets a new value. The command does not wait for that value, so it promises none.
func (r *report) nextSteps() []string {
	if !r.needsSuccessor {
		return []string{"  " + r.next}
	}
	if why := r.whyNoSuccessor(); why != "" {
		return []string{"  " + why, "  After that: " + r.next}
	}
	check := "  Check that the " + r.owner.Kind + " becomes Ready."
	if r.owner.Kind != v1alpha1.ApiKeyKind {
		check += " Before gateway 2026.10.0, a new token needs a plan that takes new subscriptions."
	}
	return []string{"  " + r.next, check}
}

// whyNoSuccessor says what keeps the owner from getting a new value that works, or returns "".
func (r *report) whyNoSuccessor() string {
	mg, ok := r.managed()
	if !ok {
		return ""
	}
	_, isKey := mg.(*v1alpha1.ApiKey)
	noun := "token"
	if isKey {
		noun = "key"
	}
	switch end := withdrawal.Judge(mg, time.Now()).End; {
	case end.Reason != "":
		return fmt.Sprintf("No new %s works until the %s grants access again: %s.", noun, r.owner.Kind, end.Cause)
	case isKey && lacks(mg, xpv2.ManagementActionCreate):
		return "The ApiKey gets no new key until you add Create to spec.managementPolicies."
	case r.applied.Status != corev1.ConditionFalse:
		return ""
	case r.applied.Reason == v1alpha1.ReasonPlanMissing:
		return "The Subscription gets no new token until you open its plan or choose another: " + r.applied.Message
	}
	return fmt.Sprintf("Expect no new %s until this problem is resolved: %s", noun, r.applied.Message)
}

// verdict calls a value ended only if every resource with that value refuses it.
func (in incident) verdict(r *report) string {
	open := slices.IndexFunc(in.reports, func(other *report) bool {
		return len(common(r.fingerprints, other.fingerprints)) > 0 && (!other.isEnded() || other.isAPIOpen() || len(other.allGaps()) > 0)
	})
	switch {
	case len(r.allGaps()) > 0:
		return "the leak is recorded, but the leaked value may still work. Read the warning."
	case r.owner.IsWaiting():
		return "the leak is recorded. This access has no token or key yet, and never gets the leaked value."
	case open >= 0:
		return fmt.Sprintf("this resource refuses the leaked value, but the value may still work for %s.", in.reports[open].owner)
	case in.partial:
		return "the leaked value is ended for the resources that you may read. The gateway's routers refuse it for those within seconds."
	}
	return "the leaked value is ended. The gateway's routers refuse it within seconds."
}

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
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/leak"
)

// fieldManager must not start with kubectl: Flux takes over the fields of such managers, and removes them.
const fieldManager = "apiplatform-incident"

// deliver annotates the owner and its access, and reads the owner's status. The access goes first, so that
// Crossplane does not overwrite the owner's annotation with an older one.
func (r *report) deliver(ctx context.Context, cluster client.Client) {
	if access := r.owner.Access; access != nil {
		r.accessErr = annotate(ctx, cluster, &credential.Owner{Ref: *access}, r.fingerprints)
	}
	r.err = annotate(ctx, cluster, &r.owner, r.fingerprints)
}

// annotate reads an owner again, and adds the fingerprints that it lacks to its annotation.
func annotate(ctx context.Context, cluster client.Client, o *credential.Owner, fingerprints []string) error {
	return retry.RetryOnConflict(retry.DefaultRetry, func() error {
		object, annotated := o.Empty(), o.Empty()
		if err := cluster.Get(ctx, client.ObjectKeyFromObject(object), object); err != nil {
			return err
		}
		*o = credential.Describe(object)
		news := missing(reported(*o), fingerprints)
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
		return state == "" || state == v1alpha1.LeakReported
	})
}

// isUndelivered reports whether neither the owner nor its access has taken the annotation.
func (r *report) isUndelivered() bool {
	return r.err != nil && (r.owner.Access == nil || r.accessErr != nil)
}

func (r *report) isWorthWaiting() bool {
	refused := r.isUndelivered() && (kerrors.IsForbidden(r.err) || kerrors.IsNotFound(r.err))
	return !r.isEnded() && !refused && !meta.IsPaused(r.owner.Object)
}

// obstacle says why the values are not ended.
func (r *report) obstacle() string {
	const stays = "; the report stays, and this command can be run again to wait"
	switch problem := problemOf(r.owner.Object); {
	case r.isUndelivered():
		return fmt.Sprintf("cannot annotate it: %v", r.err)
	case meta.IsPaused(r.owner.Object):
		return "it is paused; remove its annotation " + meta.AnnotationKeyReconciliationPaused + stays
	case slices.ContainsFunc(r.fingerprints, func(f string) bool { return r.owner.LeakState(f) == "" }):
		if r.err != nil || r.owner.Kind == credential.AccessKind.Kind {
			return "the report has not reached the provider; check that Crossplane and the function run, and are as new as this plugin" + stays
		}
		return "the provider has not seen the report; check that it runs, and is as new as this plugin" + stays
	case problem != "":
		return problem + stays
	default:
		return "the provider has not ended it in time; check that it runs, that the resource is not paused, and that its managementPolicies allow changes" + stays
	}
}

// problemOf returns the message of a resource's failing condition, or "".
func problemOf(object client.Object) (message string) {
	switch o := object.(type) {
	case *unstructured.Unstructured:
		message, _, _ = unstructured.NestedString(o.Object, "status", "message")
	case v1alpha1.Managed:
		for _, t := range []xpv2.ConditionType{xpv2.TypeSynced, v1alpha1.TypeApplied} {
			if c := o.GetCondition(t); c.Status == corev1.ConditionFalse && c.Message != "" {
				message = c.Message
			}
		}
	}
	return message
}

// allGaps adds to the gaps what only the provider's answer shows.
func (r *report) allGaps() []string {
	mg, ok := r.owner.Object.(v1alpha1.Managed)
	if !ok {
		return r.gaps
	}
	gaps := slices.Clone(r.gaps)
	if c := mg.GetCondition(v1alpha1.TypeStaleAtRouter); c.Status == corev1.ConditionTrue {
		gaps = append(gaps, c.Message)
	}
	if c := mg.GetCondition(v1alpha1.TypeApplied); mg.CommonStatus().ID == "" && c.Reason != "" {
		gaps = append(gaps, "it owns nothing at the gateway, so a subscription or key from before a rebuild may still have the value; kubectl apiplatform doctor lists those without an owner")
	}
	return gaps
}

// outcome returns the lines that describe ended values.
func (r *report) outcome() []string {
	if len(r.fingerprints) == 0 || !r.isEnded() {
		return nil
	}
	verdict := "the leaked value is ended. The gateway's routers refuse it within seconds."
	if len(r.allGaps()) > 0 {
		verdict = "the leak is recorded, but the leaked value may still work. Read the warning."
	}
	lines := []string{fmt.Sprintf("%s: %s", r.owner, verdict), "  " + r.next}
	inGit := r.owner.Ref
	if r.owner.Access != nil {
		inGit = *r.owner.Access
	}
	if r.accessErr != nil {
		lines = append(lines, fmt.Sprintf("  %s was not annotated: %v", inGit, r.accessErr))
	}
	return append(lines,
		fmt.Sprintf("  Commit this annotation of %s, or a rebuild from Git forgets the leak:", inGit),
		fmt.Sprintf("    %s: %q", v1alpha1.AnnotationLeaked, strings.Join(reported(r.owner), ",")))
}

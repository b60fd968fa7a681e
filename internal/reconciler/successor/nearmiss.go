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

package successor

import (
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/succession"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/connectionsecret"
)

// A NearMiss says why a new resource that is linked to a deleted one gets nothing from it. It is empty if there is none.
type NearMiss string

// FindNearMiss is for a deleted resource whose object passes to no successor. It only explains, so it ignores failed reads.
func (c Credentials[T]) FindNearMiss(ctx context.Context, kube client.Reader, old T) NearMiss {
	related, _ := c.related(ctx, kube, old)
	r := &reader[T]{Credentials: c, kube: kube, old: old}
	for _, next := range related {
		if !c.isNew(next) {
			continue
		}
		_ = r.describeOld(ctx)
		is, _ := r.describe(ctx, next, []string{connectionsecret.NameInSpec(next)})
		v := succession.Judge(r.was, is)
		if v.Link >= succession.ByFormerSecret && is.Source != "" {
			r.was.Value, _ = r.valueOf(ctx, old)
			is.Value, _ = r.ownValueOf(ctx, next)
			v = succession.Judge(r.was, is)
		}
		if v.Objection != "" {
			return NearMiss(fmt.Sprintf("the new %s %q does not get this %s, because %s", c.Kind.GroupVersionKind.Kind, next.GetName(), c.Noun, v.Objection))
		}
	}
	return ""
}

// Notes returns the notes for the step of a deletion.
func (n NearMiss) Notes() []string {
	if n == "" {
		return nil
	}
	return []string{string(n) + "; if that is a mistake, correct its manifest"}
}

// Report records the event, if there is a near miss.
func (n NearMiss) Report(r event.Recorder, old client.Object) {
	if n != "" {
		r.Event(old, event.Warning("NoSuccessor", errors.New(string(n)+"; unless it has the same value of its own, give the callers the one in its connection Secret")))
	}
}

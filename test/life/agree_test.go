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
	"context"
	"encoding/json"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	fnresource "github.com/crossplane/function-sdk-go/resource"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/command"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/credential"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/doctor"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/withdrawal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/function"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// wantOneAnswer checks that whose, the owner's list, doctor and the alert say the same of a resource, and returns
// the list's state. They must agree at any moment, also while the provider is stopped.
func (w *world) wantOneAnswer(c *consumer) grant.State {
	o := w.get(c)
	mg, _ := o.(v1alpha1.Managed)
	alerts, shifted := withdrawal.Judge(mg, w.Now()).Pending != "", w.onRealClock(o)
	listed, reported, whose := w.askOwnersList(shifted), w.askDoctor(shifted), credential.Describe(shifted).State
	answers := fmt.Sprintf("whose says %q, the owner's list %s, doctor's finding %t and the alert %t", whose, listed, reported, alerts)
	if slices.Contains([]string{"", "REVOKED", "EXPIRED"}, whose) {
		whose = string(grant.Inactive)
	}
	// A leak's alert is about one value, which may be in a subscription or key that the resource does not own.
	hasLeaks := len(w.kind.view(o).leaks) > 0 || o.GetAnnotations()[v1alpha1.AnnotationLeaked] != ""
	switch {
	case whose != string(listed), alerts && !reported,
		// doctor also repeats the provider's last answer, which a stopped provider does not take back.
		reported && !alerts && !w.down,
		alerts && listed == grant.Inactive && !hasLeaks,
		!alerts && listed == grant.Active && w.kind.view(o).closed:
		w.fail(c, answers)
	}
	return listed
}

// wantStateOfRouter checks that the router agrees with the state that users are shown.
func (w *world) wantStateOfRouter(c *consumer, state grant.State) {
	o := w.get(c)
	mg, _ := o.(v1alpha1.Managed)
	// A subscription or key that the resource does not own is not that resource's to describe.
	if state == grant.Inactive && *mg.CommonStatus().Deployed && !w.hasForeignSecret(c) {
		for _, value := range w.inSecrets(c) {
			holder, _ := w.holder(c, value)
			if w.passesAsOurs(c, value) && (w.Keys || slices.Contains(w.kind.view(o).ids, holder.ID)) {
				w.fail(c, "the state is INACTIVE, and a value passes", value)
			}
		}
	}
	if state == grant.Active && len(w.Gateway.RouterCredentials(c.api)) == 0 {
		w.fail(c, "the state is ACTIVE, and the router has no value")
	}
}

var timestamp = regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ`)

// onRealClock moves the times in a resource from the life's clock to the one that the plugin and the function read.
func (w *world) onRealClock(o object) object {
	offset, shifted := time.Since(w.Now()), w.kind.Empty()
	framework.Must(w.t, json.Unmarshal([]byte(timestamp.ReplaceAllStringFunc(w.describe(o), func(text string) string {
		at := grant.ParseInstant(text).Time()
		if at.After(w.Now()) {
			at = at.Add(time.Hour) // The real clock does not stand still.
		}
		return string(grant.InstantOf(at.Add(offset)))
	})), shifted))
	// Nobody compares the annotations' times with a clock, and status.accessCheck has a digest of one.
	shifted.SetAnnotations(o.GetAnnotations())
	kind, err := w.Kube.GroupVersionKindFor(o)
	framework.Must(w.t, err)
	shifted.GetObjectKind().SetGroupVersionKind(kind)
	return shifted
}

// askOwnersList runs the function for a product, as if one of its accesses had composed the resource.
func (w *world) askOwnersList(o object) grant.State {
	o, offer := clone(o), `{}`
	if w.Keys {
		offer = `{"llm": {"providerRef": {"name": "model"}}}`
	}
	o.SetLabels(map[string]string{grant.LabelProduct: "books"})
	meta.AddAnnotations(o, map[string]string{grant.AnnotationAccess: "app", grant.AnnotationPlan: "bronze"})
	product := fmt.Sprintf(`{"apiVersion": "%s/%s", "kind": %q, "metadata": {"namespace": %q, "name": "books"}, "spec": %s}`, grant.Group, grant.Version, grant.KindProduct, team, offer)
	rsp, err := (&function.Function{}).RunFunction(w.t.Context(), &fnv1.RunFunctionRequest{
		Observed:          &fnv1.State{Composite: &fnv1.Resource{Resource: fnresource.MustStructJSON(product)}},
		RequiredResources: map[string]*fnv1.Resources{"accesses": {Items: []*fnv1.Resource{{Resource: fnresource.MustStructJSON(w.describe(o))}}}},
	})
	framework.Must(w.t, err)
	var roster grant.Roster
	text, _, _ := unstructured.NestedString(rsp.GetDesired().GetResources()["roster"].GetResource().AsMap(), "data", grant.RosterKey)
	framework.Must(w.t, json.Unmarshal([]byte(text), &roster))
	return roster.Accesses[0].State
}

// askDoctor reports whether doctor, run by a team, finds that access has not ended.
func (w *world) askDoctor(o object, accesses ...*unstructured.Unstructured) bool {
	var commands struct {
		Doctor doctor.Command `cmd:""`
	}
	resource := &unstructured.Unstructured{}
	var out strings.Builder
	framework.Must(w.t, resource.UnmarshalJSON([]byte(w.describe(o))))
	if code := command.Run(w.t.Context(), &commands, command.Process{
		Args: []string{"doctor", "-n", team}, Cluster: teamsCluster(append(accesses, resource)), Stdout: &out, Stderr: io.Discard, Getenv: func(string) string { return "" },
	}); code > 1 {
		w.t.Fatalf("doctor exits with %d", code)
	}
	return strings.Contains(strings.ToLower(out.String()), "access has not ended")
}

// A teamsCluster lists its objects, and hides the provider config.
type teamsCluster []*unstructured.Unstructured

func (teamsCluster) Get(_ context.Context, key client.ObjectKey, _ client.Object, _ ...client.GetOption) error {
	return kerrors.NewForbidden(schema.GroupResource{}, key.Name, nil)
}

func (c teamsCluster) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	for _, o := range c {
		if l, ok := list.(*unstructured.UnstructuredList); ok && l.GetAPIVersion() == o.GetAPIVersion() && l.GetKind() == o.GetKind()+"List" {
			l.Items = append(l.Items, *o)
		}
	}
	return nil
}

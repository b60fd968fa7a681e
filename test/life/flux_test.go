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
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"reflect"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	jsonpatch "github.com/evanphx/json-patch/v5"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/emulator"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// This file stands in for Flux and for Kubernetes' garbage collector.

// A revision is a state of Git.
type revision struct {
	// files has the manifests by role. A role stays the same through all renames.
	files map[string]client.Object
	// adrift has the callers whom a rename has not promised to take along to the new API.
	adrift map[string]bool
}

func (v revision) clone() revision {
	files := map[string]client.Object{}
	for role, o := range v.files {
		files[role], _ = o.DeepCopyObject().(client.Object)
	}
	return revision{files: files, adrift: maps.Clone(v.adrift)}
}

func (v revision) api(role string) *v1alpha1.RestApi {
	api, _ := v.files[role].(*v1alpha1.RestApi)
	return api
}

// resource returns nil if Git has no Subscription or ApiKey for a caller.
func (v revision) resource(c *caller) object {
	o, _ := v.files[c.role].(object)
	return o
}

// inventory returns the manifests by kind and name, which is all that Flux knows them by.
func (v revision) inventory() map[string]client.Object {
	all := map[string]client.Object{}
	for _, o := range v.files {
		all[reflect.TypeOf(o).Elem().Name()+"/"+o.GetName()] = o
	}
	return all
}

// push makes a revision the head. It applies all manifests, and then prunes, without waiting for any result.
// The provider gets some turns between the two.
func (r *repository) push(next revision, p pace) {
	was, is := r.head.inventory(), next.inventory()
	prune := func() {
		for _, key := range slices.Backward(slices.Sorted(maps.Keys(was))) {
			if live := r.live(was[key]); is[key] == nil && live != nil {
				framework.Must(r.t, r.Kube.Delete(r.t.Context(), live))
			}
		}
		r.collectGarbage()
	}
	r.head = next
	r.sync()
	cancel := r.During(cmp.Or(p.PruneAt, math.MaxInt), prune)
	if r.giveTurns(p.BeforePrune); !cancel() {
		prune()
	}
}

// giveTurns lets the provider reconcile one kind in each turn, so that its work is only partly done.
func (r *repository) giveTurns(n int) {
	for i := range n {
		r.Step(r.Order[i%len(r.Order)])
		r.Advance(time.Second)
	}
}

// sync applies the head. A resource that is Terminating only gets the edits, and a later sync creates it again.
func (r *repository) sync() {
	all := r.head.inventory()
	for _, key := range slices.Sorted(maps.Keys(all)) {
		manifest, last := all[key], r.applied[key]
		live := r.live(manifest)
		if live == nil {
			live, _ = manifest.DeepCopyObject().(client.Object)
			r.Add(live)
		} else if !reflect.DeepEqual(manifest, last.manifest) || live.GetResourceVersion() != last.resourceVersion {
			live = r.applyOver(live, last.manifest, manifest)
		}
		r.applied[key] = applied{manifest: manifest, resourceVersion: live.GetResourceVersion()}
	}
}

// applied is the last apply of an object.
type applied struct {
	manifest        client.Object
	resourceVersion string
}

// appliedFields are the parts of an object that a manifest sets.
type appliedFields struct {
	Metadata struct {
		Annotations map[string]string `json:"annotations"`
	} `json:"metadata"`
	Spec json.RawMessage `json:"spec,omitempty"`
	Data json.RawMessage `json:"data,omitempty"`
}

func (r *repository) fieldsOf(o client.Object) []byte {
	// An empty map keeps a merge patch from removing the provider's annotations together with the manifest's last one.
	var f appliedFields
	f.Metadata.Annotations = map[string]string{}
	framework.Must(r.t, json.Unmarshal(mustJSON(r.t, o), &f))
	return mustJSON(r.t, f)
}

// applyOver is a forced server-side apply: it sets the manifest's fields, and removes those that the manifest had.
func (r *repository) applyOver(live client.Object, former, manifest client.Object) client.Object {
	has := r.fieldsOf(manifest)
	edits, err := jsonpatch.CreateMergePatch(r.fieldsOf(former), has)
	framework.Must(r.t, err)
	text := mustJSON(r.t, live)
	for _, patch := range [][]byte{edits, has} {
		text, err = jsonpatch.MergePatch(text, patch)
		framework.Must(r.t, err)
	}
	next := emptyLike(live)
	framework.Must(r.t, json.Unmarshal(text, next))
	if jsonpatch.Equal(r.fieldsOf(next), r.fieldsOf(live)) {
		return live
	}
	if was, is := specOf(r.t, live), specOf(r.t, next); was != is && !jsonpatch.Equal([]byte(was), []byte(is)) {
		next.SetGeneration(live.GetGeneration() + 1)
	}
	framework.Must(r.t, r.Kube.Update(r.t.Context(), next))
	return next
}

func emptyLike(o client.Object) client.Object {
	empty, _ := reflect.New(reflect.TypeOf(o).Elem()).Interface().(client.Object)
	return empty
}

// live returns the object in the cluster that a manifest names, or nil.
func (r *repository) live(manifest client.Object) client.Object {
	o := emptyLike(manifest)
	err := r.Kube.Get(r.t.Context(), client.ObjectKeyFromObject(manifest), o)
	if framework.Must(r.t, client.IgnoreNotFound(err)); err != nil {
		return nil
	}
	return o
}

func (r *repository) secrets() []corev1.Secret {
	l := &corev1.SecretList{}
	framework.Must(r.t, r.Kube.List(r.t.Context(), l))
	return l.Items
}

// resources returns all managed resources, also those that are Terminating.
func (r *repository) resources() (all []v1alpha1.Managed) {
	for _, l := range []resource.ManagedList{&v1alpha1.SubscriptionPlanList{}, &v1alpha1.RestApiList{}, &v1alpha1.SubscriptionList{}, &v1alpha1.ApiKeyList{}} {
		framework.Must(r.t, r.Kube.List(r.t.Context(), l))
		for _, item := range l.GetItems() {
			mg, _ := item.(v1alpha1.Managed)
			all = append(all, mg)
		}
	}
	return all
}

func (r *repository) collectGarbage() {
	resources := r.resources()
	for _, s := range r.secrets() {
		controls := func(mg v1alpha1.Managed) bool { return metav1.IsControlledBy(&s, mg) }
		if metav1.GetControllerOf(&s) != nil && !slices.ContainsFunc(resources, controls) {
			framework.Must(r.t, r.Kube.Delete(r.t.Context(), &s))
		}
	}
}

// settle runs the provider, with a sync after each poll, until two polls have changed nothing.
func (r *repository) settle() {
	before, quiet := r.progress(), 0
	for range 24 {
		r.Run(round)
		r.sync()
		after := r.progress()
		if quiet++; after != before {
			before, quiet = after, 0
		}
		if quiet == 2 {
			r.wantValuesInSecrets()
			return
		}
	}
	r.fail("the provider does not stop writing")
}

// progress changes with each write to the gateway or a Secret, and when a resource comes, goes or gets ready.
func (r *repository) progress() string {
	all := fmt.Sprint(len(slices.DeleteFunc(r.Gateway.Requests(emulator.Match{Writes: true}), func(w emulator.Record) bool { return !w.Committed })))
	for _, s := range r.secrets() {
		all += " " + s.ResourceVersion
	}
	for _, mg := range r.resources() {
		all += fmt.Sprint(mg.GetUID(), mg.GetGeneration(), mg.GetCondition(xpv2.TypeReady).Status)
	}
	return all
}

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
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"pgregory.net/rapid"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/test/framework"
)

// applyAgain is the sync of a GitOps tool. It sets what the manifests have, and leaves the fields of others.
func (w *world) applyAgain() bool {
	if !w.down {
		w.expectNoChange()
	}
	return w.sync()
}

func (w *world) sync() bool {
	for _, c := range w.consumers {
		w.patch(c, func(o object) { w.applyOver(o, c.git) })
	}
	return true
}

// replaceManifests is kubectl replace, which drops the provider's annotations and finalizer, and keeps status.
func (w *world) replaceManifests() bool {
	for _, c := range w.consumers {
		w.patch(c, func(o object) {
			config := o.GetProviderConfigReference() // The API server sets this default again.
			revertTo(clone(c.git), o)
			o.SetProviderConfigReference(config)
			o.SetAnnotations(clone(c.git).GetAnnotations())
			o.SetFinalizers(nil)
		})
	}
	return true
}

// A kubectl replace that changes no spec must not leave the resource without its finalizer.
func TestDeletionAfterReplace(t *testing.T) {
	for name, s := range map[string]setup{"Token": {Own: true, Imported: true}, "Key": {Keys: true, Own: true, Imported: true}} {
		s.Policies = "NoLateInitialize" // The provider leaves the spec as it is in Git.
		liveOnce(t, name, s, func(w *world, c *consumer) {
			w.replaceManifests()
			w.Run(time.Second)
			old := w.get(c)
			w.consumers = nil
			framework.Must(w.t, w.Kube.Delete(w.t.Context(), old))
			if w.awaitGone(old); w.passes(c, w.values[0]) {
				w.t.Fatal("the credential has outlived its resource")
			}
		})
	}
}

// An undo reverts an edit, while the cluster has the resources that it had then.
type undo struct {
	resources []types.UID
	revert    func()
}

func (w *world) resources() (all []types.UID) {
	for _, c := range w.consumers {
		all = append(all, w.get(c).GetUID())
	}
	return all
}

// edit is a commit of a spec or of a request for a rotation, which revertEdit can take back.
func (w *world) edit(change func(object), consumers ...*consumer) {
	var manifests, live []object
	for _, c := range consumers {
		manifests, live = append(manifests, clone(c.git)), append(live, w.get(c))
		w.commit(c, change)
	}
	w.undo = &undo{resources: w.resources(), revert: func() {
		for i, c := range consumers {
			// Without a status in its spec, an import keeps the status that the edit has given it.
			c.foundInactive = c.foundInactive || w.kind.view(w.get(c)).closed && w.kind.view(live[i]).keepsStatus
			revertTo(manifests[i], c.git)
			w.patch(c, func(o object) { revertTo(live[i], o) })
		}
	}}
}

func revertTo(was, o object) {
	spec := func(o object) reflect.Value { return reflect.ValueOf(o).Elem().FieldByName("Spec") }
	spec(o).Set(spec(was))
	meta.RemoveAnnotations(o, v1alpha1.AnnotationRotateToken)
	if request := was.GetAnnotations()[v1alpha1.AnnotationRotateToken]; request != "" {
		RequestRotation(request)(o)
	}
}

// editSecret puts a value into a Secret, which revertEdit can take back.
func (w *world) editSecret(name, value string) {
	set := func(value string) {
		if s := w.secret(name); s.Name != "" {
			s.Data[w.kind.SecretKey()] = []byte(value)
			framework.Must(w.t, w.Kube.Update(w.t.Context(), s))
		}
	}
	was := string(w.secret(name).Data[w.kind.SecretKey()])
	set(value)
	w.undo = &undo{resources: w.resources(), revert: func() { set(was) }}
}

// revertEdit is a revert in Git, or a GitOps tool's self-heal.
func (w *world) revertEdit() bool {
	if w.undo == nil || !slices.Equal(w.undo.resources, w.resources()) {
		return false
	}
	w.giveCause()
	w.askForReturn()
	w.undo.revert()
	w.undo = nil
	return true
}

func (w *world) applyOver(live, manifest object) {
	meta.AddAnnotations(live, manifest.GetAnnotations())
	framework.Must(w.t, json.Unmarshal([]byte(`{"spec":`+specOf(w.t, manifest)+`}`), live))
}

func isInSync(o object) bool { return o.GetCondition(xpv2.TypeSynced).Status == corev1.ConditionTrue }

// expectNoChange expects the gateway and the Ready resources to stay as they are. A resource with a problem may
// take the edit as a cause to repeat a refused write, so the gateway is compared only if there is none.
func (w *world) expectNoChange() {
	credentials := func() string {
		return fmt.Sprintf("%s %s", mustJSON(w.t, w.Gateway.Subscriptions()), mustJSON(w.t, w.Gateway.APIKeys()))
	}
	before := credentials()
	ready := slices.DeleteFunc(slices.Clone(w.consumers), func(c *consumer) bool { return !isReady(w.get(c)) || !isInSync(w.get(c)) })
	w.expect = append(w.expect, func() {
		for _, c := range ready {
			if o := w.get(c); !isReady(o) || !isInSync(o) {
				w.fail(c, "the resource was Ready until its manifest was applied again")
			}
		}
		if len(ready) == len(w.consumers) && credentials() != before {
			w.fail(w.consumers[0], "the unchanged manifests have changed the gateway, which had "+before)
		}
	})
}

func mustJSON[T any](t *rapid.T, v T) []byte {
	text, err := json.Marshal(v)
	framework.Must(t, err)
	return text
}

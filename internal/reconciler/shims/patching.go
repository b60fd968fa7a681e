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

package shims

import (
	"encoding/json"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/persist"
)

// updatePatch is the merge patch from a managed resource as it was read to the changed one.
// Like an update, it fails on any other resource version than that of the changed one.
func updatePatch(read, changed client.Object) ([]byte, error) {
	diff, err := client.MergeFrom(read).Data(changed)
	if err != nil {
		return nil, err
	}
	var p struct {
		Metadata struct {
			UID             types.UID `json:"uid"`
			ResourceVersion string    `json:"resourceVersion"`
			// The first create stores the finalizer with this patch.
			Finalizers  []string           `json:"finalizers,omitempty"`
			Annotations map[string]*string `json:"annotations"`
		} `json:"metadata"`
		Spec json.RawMessage `json:"spec,omitempty"`
	}
	if err := json.Unmarshal(diff, &p); err != nil {
		return nil, err
	}
	m := &p.Metadata
	m.UID, m.ResourceVersion = changed.GetUID(), changed.GetResourceVersion()
	if m.Annotations == nil {
		m.Annotations = map[string]*string{}
	}
	// The reconcile may have stored other records since the read, so all of them are sent.
	for _, k := range persist.OwnAnnotations() {
		if k == meta.AnnotationKeyExternalName {
			continue
		}
		m.Annotations[k] = nil
		if v, ok := changed.GetAnnotations()[k]; ok {
			m.Annotations[k] = &v
		}
	}
	return json.Marshal(p)
}

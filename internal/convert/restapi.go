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

package convert

import (
	"encoding/json"
	"maps"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// annotationArtifactID pins the internal ID of an API. A create with the internal ID of another
// API overwrites that API, so no spec may set the annotation.
const annotationArtifactID = "gateway.api-platform.wso2.com/artifact-id"

// RestAPI returns the body for a spec. Plans are the names of all its plans, with references
// resolved, and owner is the value of the owner annotation, if any.
//
// A spec has the gateway's field names and shapes, so JSON converts it. A test fills every field
// to prove that.
func RestAPI(handle string, p v1alpha1.RestApiParameters, plans []string, owner string) (gateway.RestAPIWrite, error) {
	out := gateway.RestAPIWrite{Name: handle, Labels: maps.Clone(p.Labels), Annotations: maps.Clone(p.Annotations)}
	if out.Annotations == nil {
		out.Annotations = map[string]string{}
	}
	out.Annotations[v1alpha1.AnnotationOwner] = owner
	if owner == "" {
		delete(out.Annotations, v1alpha1.AnnotationOwner)
	}

	raw, err := json.Marshal(p)
	if err != nil {
		return out, errors.Wrap(err, "cannot encode forProvider")
	}
	if err := json.Unmarshal(raw, &out.Spec); err != nil {
		return out, errors.Wrap(err, "cannot decode forProvider")
	}
	out.Spec.SubscriptionPlans = slices.Clone(plans)
	out.Spec.Vhosts = withoutDefaults(out.Spec.Vhosts)
	return out, nil
}

// gatewayDefault stands for the gateway's default host.
const gatewayDefault = "_gateway_default_"

// withoutDefaults leaves out the virtual hosts that ask for the default, which means the same.
// The gateway resolves the placeholder on create only: an update would store it as a host name.
func withoutDefaults(v *gateway.Vhosts) *gateway.Vhosts {
	if v == nil {
		return nil
	}
	out := *v
	if out.Main == gatewayDefault {
		out.Main = ""
	}
	if out.Sandbox == gatewayDefault {
		out.Sandbox = ""
	}
	if out == (gateway.Vhosts{}) {
		return nil
	}
	return &out
}

// KeepArtifactID adds the API's pinned ID to an update, which would otherwise erase it.
func KeepArtifactID(w gateway.RestAPIWrite, observed *gateway.RestAPI) gateway.RestAPIWrite {
	id, ok := observed.Metadata.Annotations[annotationArtifactID]
	if !ok {
		return w
	}
	w.Annotations = maps.Clone(w.Annotations)
	if w.Annotations == nil {
		w.Annotations = map[string]string{}
	}
	w.Annotations[annotationArtifactID] = id
	return w
}

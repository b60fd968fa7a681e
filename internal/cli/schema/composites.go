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

package schema

import (
	"io/fs"
	"sync"

	"github.com/crossplane/crossplane-runtime/v2/pkg/xcrd"
	xpv1 "github.com/crossplane/crossplane/apis/v2/apiextensions/v1"
	kschema "k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	manifests "github.com/crossplane-contrib/provider-apiplatform/package"
)

var composites = sync.OnceValue(func() map[kschema.GroupKind]*Kind {
	kinds := map[kschema.GroupKind]*Kind{}
	files, err := fs.Glob(manifests.XRDs, "configuration/*/definition.yaml")
	must(err)
	for _, file := range files {
		text, err := manifests.XRDs.ReadFile(file)
		must(err)
		// Crossplane, too, reads definitions of v2 as those of v1.
		xrd := &xpv1.CompositeResourceDefinition{}
		must(yaml.Unmarshal(text, xrd))
		crd, err := xcrd.ForCompositeResource(xrd)
		must(err)
		kinds[kschema.GroupKind{Group: crd.Spec.Group, Kind: crd.Spec.Names.Kind}] = kindOf(crd)
		if xrd.OffersClaim() {
			crd, err := xcrd.ForCompositeResourceClaim(xrd)
			must(err)
			kinds[kschema.GroupKind{Group: crd.Spec.Group, Kind: crd.Spec.Names.Kind}] = kindOf(crd)
		}
	}
	return kinds
})

// OfComposite returns the schema that Crossplane gives a composite resource or claim of the
// configuration, or nil for any other kind.
func OfComposite(group, kind string) *Kind {
	return composites()[kschema.GroupKind{Group: group, Kind: kind}]
}

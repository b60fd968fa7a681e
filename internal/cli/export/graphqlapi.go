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

package export

import (
	"cmp"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/translate"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

func (e *exporter) graphQLAPIs() []candidate {
	return artifacts(e, func(d *draft, api *gateway.GraphQLAPI) (err error) {
		mg := &v1alpha1.GraphQLApi{}
		p := &mg.Spec.ForProvider
		d.resource = mg
		if *p, err = translate.GraphQLAPIParameters(api); err != nil {
			return err
		}
		body, err := translate.GraphQLAPI(api.Metadata.Name, *p, "")
		err = cmp.Or(err, d.compared(translate.DiffArtifact(body, api)))
		if s := api.Spec.Summary(); s.DeploymentState == gateway.StateUndeployed {
			// The provider keeps the private segment while the API is undeployed, and no manifest needs it.
			p.Context = s.Context
		}
		return cmp.Or(err, removeSecrets(d, p))
	})
}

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

package restapi

import (
	"iter"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/connection"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/scheduling"
)

// Reports returns the function with which the connection pool finds a provider config's RestApis when it
// counts unowned subscriptions. Each report has the API's handle, and the count that its status shows now.
func Reports(all iter.Seq[*v1alpha1.RestApi]) connection.APIReports {
	return func(config connection.Ref) (reports []connection.APIReport) {
		for mg := range all {
			if at := &mg.Status.AtProvider; at.ID != "" && scheduling.ConfigOf(mg) == config {
				reports = append(reports, connection.APIReport{Resource: client.ObjectKeyFromObject(mg), Handle: at.ID, Unowned: at.UnownedSubscriptions})
			}
		}
		return reports
	}
}

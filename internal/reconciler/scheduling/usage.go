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

package scheduling

import (
	"fmt"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
)

// usageFailed explains a failed write of a ProviderConfigUsage. Its reason is GatewayUnavailable, which alone would
// send the reader to a gateway that is well.
func usageFailed(err error) error {
	remedy := "the provider retries"
	if kerrors.IsForbidden(err) || kerrors.IsInvalid(err) || kerrors.IsBadRequest(err) {
		remedy = "allow ProviderConfigUsages in this namespace's quotas and admission policies, and in the provider's role"
	}
	return fmt.Errorf("the Kubernetes API server did not store this resource's ProviderConfigUsage, so the provider has not asked the gateway: %w; %s", err, remedy)
}

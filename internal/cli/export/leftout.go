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
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/inventory"
	"github.com/crossplane-contrib/provider-apiplatform/internal/cli/terminal"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
)

// reportLeftOut names the objects that no manifest can describe. No other export could have them, so they leave the
// exit code alone.
func reportLeftOut(log *terminal.Log, objects *inventory.Gateway) {
	for _, o := range objects.LeftOut() {
		why := "the provider has no such kind"
		if o.Detail != "" {
			why = "it " + o.Detail + ", which no manifest can say"
		}
		log.Warnf("%s %q is left out: %s", o.Kind, o.Handle, why)
	}
	for _, kind := range []gateway.Kind{gateway.KindModelEndpoint, gateway.KindModel, gateway.KindBudget} {
		if err := objects.Failed[kind]; err != nil {
			log.Warnf("any objects of kind %s are left out, and cannot be named: %s", kind, err)
		}
	}
}

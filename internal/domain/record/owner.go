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

package record

import (
	"slices"
	"strings"
)

// An Owner identifies a managed resource among all clusters that use a gateway.
type Owner struct {
	Cluster, Namespace, Name string
}

// String returns the form that gateways store. It is permanent.
func (o Owner) String() string { return o.Cluster + "/" + o.Namespace + "/" + o.Name }

// ParseOwner reads the result of Owner.String.
func ParseOwner(s string) (Owner, bool) {
	parts := strings.Split(s, "/")
	if len(parts) != 3 || slices.Contains(parts, "") {
		return Owner{}, false
	}
	return Owner{Cluster: parts[0], Namespace: parts[1], Name: parts[2]}, true
}

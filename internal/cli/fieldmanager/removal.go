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

package fieldmanager

import (
	"encoding/json"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/shell"
)

// Removal returns the shell command that removes an entry from a product's list "approvals" or "denials", whoever
// owns it. The command fails if another entry has taken its place.
func Removal(product metav1.Object, list string, index int, entry grant.Request) string {
	type operation struct {
		Op    string `json:"op"`
		Path  string `json:"path"`
		Value string `json:"value,omitempty"`
	}
	path := fmt.Sprintf("/spec/%s/%d", list, index)
	patch, _ := json.Marshal([]operation{ // Strings always have an encoding.
		{"test", path + "/namespace", entry.Namespace}, {"test", path + "/name", entry.Name}, {"test", path + "/plan", entry.Plan}, {Op: "remove", Path: path},
	})
	return PatchCommand(product, patch)
}

// PatchCommand returns the shell command that sends a JSON patch to a product.
func PatchCommand(product metav1.Object, patch []byte) string {
	return shell.Command("kubectl -n %s patch apiproduct %s --type json -p '%s'", product.GetNamespace(), product.GetName(), string(patch))
}

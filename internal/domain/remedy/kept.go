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

package remedy

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/grant"
	"github.com/crossplane-contrib/provider-apiplatform/internal/domain/shell"
)

// KeptAPI ends the wait of a product's deleted RestApi whose API still has callers.
func KeptAPI(api metav1.Object, handle string) string {
	force := shell.Command("kubectl annotate gwapi %s -n %s %s-", api.GetName(), api.GetNamespace(), grant.AnnotationKeepWhileUsed)
	return fmt.Sprintf("to keep the API, give the handle %q to a RestApi of this namespace, or to an entry of a product's spec.apis as its externalName. "+
		"To delete the API and end every token and key for good, run %s", handle, force)
}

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

package progress

import (
	"slices"
	"strconv"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// ownFinalizer is crossplane-runtime's. Importing its package would add controller-runtime to the function.
const ownFinalizer = "finalizer.managedresource.crossplane.io"

// FinalizerAdvice is the way out of a FinalizerWait.
const FinalizerAdvice = "see what that finalizer's controller waits for, or remove the finalizer from metadata.finalizers if that controller is gone"

// FinalizerWait says which finalizers of other controllers a deleted resource waits for, or returns "".
func FinalizerWait(mg metav1.Object) string {
	if !meta.WasDeleted(mg) {
		return ""
	}
	var others []string
	for _, f := range slices.Sorted(slices.Values(meta.NonGCFinalizers(mg))) {
		if f != ownFinalizer {
			others = append(others, strconv.Quote(f))
		}
	}
	if len(others) == 0 {
		return ""
	}
	return "the deletion waits for the finalizer " + strings.Join(others, " and the finalizer ")
}

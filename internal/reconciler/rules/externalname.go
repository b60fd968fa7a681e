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

package rules

import "fmt"

// ChosenIDChanged is the message for an external-name that is not the ID which the gateway chose for the owned object.
// It does not advise a new resource, because deleting this one would end its customers' tokens.
func ChosenIDChanged(noun, owned, named string) string {
	return fmt.Sprintf("the annotation crossplane.io/external-name cannot be changed from %[2]q to %[3]q, because it names the %[1]s that this resource owns; "+
		"set it to %[2]q, also in the manifest, which may have an ID from before the %[1]s was recreated", noun, owned, named)
}

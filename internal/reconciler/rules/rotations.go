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

import "slices"

// maxPastRotations is how many values of the annotation rotate-token a resource remembers.
const maxPastRotations = 5

// WithPastRotation returns status.pastRotations with a value of rotate-token that was handled.
func WithPastRotation(past []string, handled string) []string {
	if handled == "" || slices.Contains(past, handled) {
		return past
	}
	past = append(slices.Clone(past), handled)
	return past[max(len(past)-maxPastRotations, 0):]
}

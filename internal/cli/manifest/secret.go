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

package manifest

import "regexp"

var secretWords = regexp.MustCompile(`(?i)(password|passwd|passphrase|secret|token|credentials?|authorization|cookie|(api|access|private|secret|signing|subscription|functions)[-_]?key)$`)

// NamesSecret reports whether a policy parameter or a header with this name usually holds a secret,
// whose value must stay out of a manifest. The gateway does not mark such parameters.
func NamesSecret(name string) bool { return secretWords.MatchString(name) }

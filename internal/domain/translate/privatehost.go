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

package translate

import (
	"crypto/rand"
	"regexp"
	"strings"
)

var privateHost = regexp.MustCompile(`^[a-z2-7]{26,}\.invalid$`)

// NewPrivateHost returns a host name that no caller can guess, and no other artifact has.
func NewPrivateHost() string { return strings.ToLower(rand.Text()) + ".invalid" }

// IsPrivateHost reports whether a host name comes from NewPrivateHost.
func IsPrivateHost(host string) bool { return privateHost.MatchString(host) }

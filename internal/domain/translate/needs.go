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

import "github.com/crossplane-contrib/provider-apiplatform/internal/gateway"

// Needs returns the test of whether an object keeps the object with a handle from being deleted. It
// returns nil for a kind that no object's spec can hold on to.
func Needs(kind gateway.Kind) func(user gateway.Document, handle string) bool {
	switch kind {
	case gateway.KindManagedSecret:
		return func(user gateway.Document, handle string) bool {
			known, _ := SecretUsers(handle, []gateway.Document{user})
			return len(known) > 0
		}
	case gateway.KindLLMProvider:
		return neededBy(gateway.KindLLMProxy, ProviderUsers)
	case gateway.KindLLMProviderTemplate:
		byProvider, byProxy := neededBy(gateway.KindLLMProvider, TemplateUsers), neededBy(gateway.KindLLMProxy, InboundTemplateUsers)
		return func(user gateway.Document, handle string) bool {
			return byProvider(user, handle) || byProxy(user, handle)
		}
	default:
		return nil
	}
}

func neededBy[S gateway.ArtifactSpec[S]](kind gateway.Kind, users func(string, []gateway.Artifact[S]) []string) func(gateway.Document, string) bool {
	return func(user gateway.Document, handle string) bool {
		return user.Kind == kind && len(users(handle, []gateway.Artifact[S]{gateway.ArtifactIn[S](user)})) > 0
	}
}

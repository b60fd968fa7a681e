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

package spec

import (
	"github.com/crossplane-contrib/provider-apiplatform/apis/gateway/v1alpha1"
	"github.com/crossplane-contrib/provider-apiplatform/internal/gateway"
	"github.com/crossplane-contrib/provider-apiplatform/internal/reconciler/rules"
)

// Erasure describes what is lost if a new subscription takes the place of live. An update merges, and loses nothing.
func Erasure(cr *v1alpha1.Subscription, live *gateway.Subscription) rules.Erasure {
	return rules.Erasure{
		Noun: "subscription", Name: live.ID, Paths: live.Unknown,
		Own: cr.Status.AtProvider.Origin == v1alpha1.OriginCreated, Policy: cr.Spec.UnknownFields,
	}
}

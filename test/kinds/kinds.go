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

// Package kinds lists the provider's kinds for tests, from the generated CRDs.
package kinds

import (
	"io/fs"
	"strings"

	manifests "github.com/crossplane-contrib/provider-apiplatform/package"
)

// Managed returns the plurals of the managed resources, sorted.
func Managed() []string {
	const prefix = "crds/gateway.apiplatform.crossplane.io_"
	files, _ := fs.Glob(manifests.CRDs, prefix+"*.yaml") // The pattern is valid.
	for i, file := range files {
		files[i] = strings.TrimSuffix(strings.TrimPrefix(file, prefix), ".yaml")
	}
	return files
}

// Configs returns the plurals of the other kinds, sorted.
func Configs() []string {
	return []string{"clusterproviderconfigs", "providerconfigs", "providerconfigusages"}
}
